"""Remedies for a Pod's volumes: claims, volumes, classes, and the CSI drivers of nodes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, drop, labels_of, name_of, put
from orrery.machinery.selectors import from_object
from orrery.machinery.storage.volumes import (
    CLASS_ANNOTATION,
    NO_PROVISIONER,
    annotated,
    capacity_of,
    class_of,
    has_modes,
    has_volume_mode,
    is_bound,
    is_default_class,
    mismatch,
    requested_by,
    volume_name_of,
)
from orrery.scheduler.changes import CLAIM, CSI_CAPACITY, CSI_NODE, STORAGE_CLASS, VOLUME
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.remedies.draft import Draft
from orrery.scheduler.remedies.kind import Arguments, FixTarget, RemedyKind
from orrery.scheduler.remedies.missing import has_no_class
from orrery.scheduler.remedies.safety import is_local
from orrery.scheduler.state.nodeinfo import PodInfo
from orrery.scheduler.state.objects import ObjectsByKind
from orrery.scheduler.storage.claims import existing_claims, has_claims, is_delayed
from orrery.scheduler.storage.provisioning import HOSTNAME, ZONE, bound, provisioned

_DEFAULT_SIZE = "1Gi"
_ZONE_LABELS = (ZONE, "failure-domain.beta.kubernetes.io/zone")


def _claims(draft: Draft) -> Iterator[Document]:
    yield from existing_claims(draft.info, draft.cluster.snapshot().volumes)


def _put(draft: Draft, obj: Document) -> bool:
    return draft.put(obj["kind"], obj["metadata"].get("namespace") or "", name_of(obj), obj)


def bound_volumes(pod: PodInfo, volumes: ObjectsByKind) -> list[Document]:
    """The volumes that the Pod's claims are bound to."""
    names = dict.fromkeys(volume_name_of(claim) for claim in existing_claims(pod, volumes) if is_bound(claim))
    return [volume for name in names if (volume := volumes.get(VOLUME, name)) is not None]


def volume_terms(volume: Document) -> list[Document]:
    """The node selector terms of which a node must match one to use the volume: its affinity, or else its zone."""
    zones = next((labels_of(volume)[key] for key in _ZONE_LABELS if key in labels_of(volume)), "")
    values = zones.split("__")
    by_zone = [{"matchExpressions": [{"key": key, "operator": "In", "values": values}]} for key in _ZONE_LABELS]
    return dig(volume, "spec", "nodeAffinity", "required", "nodeSelectorTerms") or (by_zone if zones else [])


def differences(volume: Document, claim: Document) -> dict[str, str]:
    """The fields of the claim's spec that keep it from the volume, each with what the volume has there."""
    modes, selector = dig(volume, "spec", "accessModes", default=[]), dig(claim, "spec", "selector")
    try:
        selected = selector is None or from_object(selector).matches(labels_of(volume))
    except ValueError:
        selected = False
    size = capacity_of(volume)
    fields = (
        ("resources", f"storage: {size}", quantity.compare(size, requested_by(claim)) >= 0),
        ("storageClassName", f'storageClassName: "{class_of(volume)}"', class_of(volume) == class_of(claim)),
        ("accessModes", f"accessModes: [{', '.join(modes)}]", has_modes(volume, claim)),
        ("volumeMode", f"volumeMode: {dig(volume, 'spec', 'volumeMode', default='Filesystem')}",
         has_volume_mode(volume, claim)),
        ("selector", "selector: null", selected),
    )
    return {field: text for field, text, agrees in fields if not agrees}


def _with_class(claim: Document, name: str) -> Document:
    plain = annotated(claim, {CLASS_ANNOTATION: None}) if dig(claim, "metadata", "annotations") else claim
    return put(plain, "spec", "storageClassName", value=name)


class CreateClaim(RemedyKind):
    name = "make-claim"
    text = localized("create a PersistentVolumeClaim {claim}")
    effort = 200

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        """A claim of a class that waits for the Pod, the default one first; else one that is bound to a new volume."""
        volumes = draft.cluster.snapshot().volumes
        classes = sorted(volumes.all(STORAGE_CLASS), key=lambda each: not is_default_class(each))
        spec: Document = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": _DEFAULT_SIZE}}}
        claim: Document = {
            "apiVersion": "v1", "kind": CLAIM, "spec": spec, "status": {"phase": "Pending"},
            "metadata": {"name": arguments["claim"], "namespace": draft.info.namespace},
        }
        for each in classes:
            spec["storageClassName"] = name_of(each)
            if is_delayed(claim, volumes):
                return _put(draft, claim)
        spec["storageClassName"] = ""
        return all(_put(draft, obj) for obj in bound(claim, provisioned(f"for-{arguments['claim']}", claim)))


class BindClaim(RemedyKind):
    name = "bind-claim"
    text = localized("bind {claim} to a volume")
    effort = 300

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        wanted = str(arguments["claim"]).split(", ")
        claims = [claim for claim in _claims(draft) if name_of(claim) in wanted]
        made = [obj for claim in claims for obj in bound(claim, provisioned(f"for-{name_of(claim)}", claim))]
        return bool(made) and all(_put(draft, obj) for obj in made)


class ProvideVolume(BindClaim):
    name = "provide-volume"
    text = localized("create a default StorageClass with a provisioner, or create a PersistentVolume for {claim}")
    effort = 250
    replaces = ("bind-claim",)

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        claim = dict(other.arguments)["claim"]
        return [{"claim": claim}] if has_no_class(target.cluster, target.pod, str(claim)) else ()


class CreateVolume(RemedyKind):
    name = "make-volume"
    text = localized("create a PersistentVolume {volume}")
    effort = 300

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        claim = next((each for each in _claims(draft) if dig(each, "spec", "volumeName") == arguments["volume"]), None)
        if claim is None:
            return False
        return all(_put(draft, obj) for obj in bound(claim, provisioned(str(arguments["volume"]), claim)))


class OfferVolume(RemedyKind):
    name = "offer-volume"
    text = localized("create a {size} PersistentVolume of class {name} that {node} can use")
    effort = 400

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        wanted = arguments["name"], arguments["size"]
        claim = next((each for each in _claims(draft) if (class_of(each), requested_by(each)) == wanted), None)
        return claim is not None and _put(draft, provisioned(f"for-{name_of(claim)}", claim))


class ChangeClass(RemedyKind):
    name = "change-class"
    text = localized("recreate the claim {claim} with storageClassName: {name}")
    effort = 110

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        """A class that does not wait for the Pod creates the volume at once."""
        volumes = draft.cluster.snapshot().volumes
        claim = _with_class(draft.get(CLAIM, draft.info.namespace, arguments["claim"]), arguments["name"])
        if is_delayed(claim, volumes):
            return _put(draft, claim)
        provisioner = draft.get(STORAGE_CLASS, "", arguments["name"]).get("provisioner", "")
        made = bound(claim, provisioned(f"for-{name_of(claim)}", claim))
        return provisioner not in ("", NO_PROVISIONER) and all(_put(draft, obj) for obj in made)


class MatchVolume(RemedyKind):
    name = "match-volume"
    text = localized("if the claim {claim} is meant to use the volume {volume}, recreate the claim with {fields}")
    effort = 130

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        claim = draft.get(CLAIM, draft.info.namespace, arguments["claim"])
        volume = drop(draft.get(VOLUME, "", arguments["volume"]), "spec", "claimRef")
        for field in differences(volume, claim):
            if field == "resources":
                claim = put(claim, "spec", field, "requests", "storage", value=capacity_of(volume))
            elif field == "storageClassName":
                claim = _with_class(claim, class_of(volume))
            elif field in volume["spec"]:
                claim = put(claim, "spec", field, value=volume["spec"][field])
            else:
                claim = drop(claim, "spec", field)
        return not mismatch(volume, claim) and all(_put(draft, obj) for obj in bound(claim, volume))


class ReuseVolume(MatchVolume):
    name = "reuse-volume"
    text = localized(
        "remove the claimRef from the volume {volume}, but only if the claim {claim} is meant to have access to the "
        "data",
    )
    effort = 200


class CopyVolume(RemedyKind):
    name = "copy-volume"
    text = localized(
        "copy the data from the volume {volume} to a new volume that {node} can use (with WaitForFirstConsumer, a "
        "StorageClass creates the volume where the Pod runs)",
    )
    effort = 850
    replaces = ("reach-volume",)

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        """Not the disk of a node, which may be gone, and not a volume that another Pod uses."""
        snapshot = target.cluster.snapshot()
        volume = snapshot.volumes.get(VOLUME, arguments["volume"])
        others = (pod for node in snapshot.nodes for pod in node.pods.values() if pod.namespace == target.pod.namespace)
        shared = any(volume in bound_volumes(pod, snapshot.volumes) for pod in others if has_claims(pod))
        return volume is None or is_local(volume) or shared

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        yield dict(other.arguments)

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        node = draft.cluster.snapshot().node(draft.node_name)
        claim = next((each for each in _claims(draft) if volume_name_of(each) == arguments["volume"]), None)
        if claim is None:
            return False
        return all(_put(draft, obj) for obj in bound(claim, provisioned(f"copy-of-{arguments['volume']}", claim, node)))


class CreateClass(RemedyKind):
    name = "make-class"
    text = localized("create a StorageClass {name}")
    effort = 300


class ReachVolume(RemedyKind):
    name = "reach-volume"
    text = localized("make volume {volume} available on {node}")
    effort = 800


class FreeStorage(RemedyKind):
    name = "free-storage"
    text = localized("free {size} of {name} storage for {node}")
    effort = 500

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        labels = labels_of(draft.node)
        key = next((key for key in (HOSTNAME, ZONE) if key in labels), None)
        return key is not None and _put(draft, {
            "apiVersion": "storage.k8s.io/v1", "kind": CSI_CAPACITY, "capacity": arguments["size"],
            "metadata": {"name": f"room-{draft.node_name}", "namespace": "kube-system"},
            "storageClassName": arguments["name"], "nodeTopology": {"matchLabels": {key: labels[key]}},
        })


def _change_drivers(draft: Draft, change: Callable[[list[Document]], list[Document]]) -> bool:
    """Changes the list of CSI drivers on the node."""
    blank: Document = {"apiVersion": "storage.k8s.io/v1", "kind": CSI_NODE, "metadata": {"name": draft.node_name}}
    there = draft.cluster.snapshot().volumes.get(CSI_NODE, draft.node_name) or blank
    before = dig(there, "spec", "drivers", default=None) or []
    return _put(draft, put(there, "spec", "drivers", value=change(before)))


class InstallDriver(RemedyKind):
    name = "install-driver"
    text = localized("install the CSI driver {driver} on {node}")
    effort = 500

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        new = {"name": arguments["driver"], "nodeID": draft.node_name}
        return _change_drivers(draft, lambda there: [*there, new])


class AttachMore(RemedyKind):
    name = "attach-more"
    text = localized("raise the limit of {driver} volumes on {node} by {count}")
    effort = 500

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        def raised(driver: Document) -> Document:
            if driver.get("name") != arguments["driver"]:
                return driver
            count = int(dig(driver, "allocatable", "count", default=0)) + int(arguments["count"])
            return put(driver, "allocatable", "count", value=count)

        return _change_drivers(draft, lambda there: [raised(driver) for driver in there])
