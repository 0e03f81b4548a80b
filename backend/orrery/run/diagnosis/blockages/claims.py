"""Why a Pod cannot use a claim. For one without a volume: the first of its fields after which no volume is left."""

from collections.abc import Callable, Iterator

from orrery.controllers.storage.attach_detach import MULTI_ATTACH
from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig, labels_of, name_of, namespace_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, STORAGECLASSES
from orrery.machinery.selectors import from_labels, from_object
from orrery.machinery.storage import volumes
from orrery.run.diagnosis.blockages.blockage import Blockage, FieldPath, listed, missing, with_existing
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.diagnosis.blockages.references import has_not_begun
from orrery.run.words.names import cut

CLASS = ("spec", "storageClassName")


def of_volumes(evidence: Evidence, pod: Object) -> Blockage | None:
    """A Pod's first claim that does not exist or gets no volume."""
    for index, volume in enumerate(dig(pod, "spec", "volumes", default=())):
        name = volumes.claim_name(pod, volume)
        claim = evidence.get(PERSISTENTVOLUMECLAIMS, namespace_of(pod), name) if name else None
        if claim is None and "persistentVolumeClaim" in volume:
            text = missing("PersistentVolumeClaim", name, evidence.all_of(PERSISTENTVOLUMECLAIMS, namespace_of(pod)))
            return Blockage(pod, ("spec", "volumes", index, "persistentVolumeClaim", "claimName"), text)
        if claim is not None and (found := of_claim(evidence, claim)):
            return found
    return None


def held_elsewhere(evidence: Evidence, pod: Object) -> Blockage | None:
    """Whether the attach-detach controller's last report on a waiting Pod is that another node has its disk."""
    reasons = ("FailedAttachVolume", "SuccessfulAttachVolume") if has_not_begun(pod) else ()
    reports = [each for reason in reasons for each in evidence.events(pod, reason)]
    if not reports or MULTI_ATTACH not in max(reports, key=lambda each: each[0])[1].get("message", ""):
        return None
    text = localized("is waiting for a disk that is attached to another node and cannot be shared")
    return Blockage(pod, (), text, "disk-attached", needs_edit=False)


def of_claim(evidence: Evidence, claim: Object) -> Blockage | None:
    """Nothing if a volume fits, or a provisioner is to create one."""
    if dig(claim, "status", "phase") != "Pending":
        return None
    existing, classes = evidence.all_of(PERSISTENTVOLUMES), evidence.all_of(STORAGECLASSES)
    if name := volumes.volume_name_of(claim):
        named = [volume for volume in existing if name_of(volume) == name]
        if not named:
            return Blockage(claim, ("spec", "volumeName"), missing("PersistentVolume", name, existing))
        if volumes.class_of(named[0]) != volumes.class_of(claim):
            text = localized(
                "refers to volume {name}, whose class is {other}",
                name=cut(name), other=cut(volumes.class_of(named[0])) or '""',
            )
            return Blockage(claim, CLASS, text)
        return _unfit(claim, named, ("spec", "volumeName"))
    name = volumes.class_of(volumes.with_default_class(dict(claim), classes))
    own_class = next((each for each in classes if name_of(each) == name), None)
    is_provisioned = own_class is not None and own_class.get("provisioner") != volumes.NO_PROVISIONER
    if is_provisioned or any(volumes.fitting(claim, existing)):
        return None
    if alike := [volume for volume in existing if volumes.class_of(volume) == name]:
        return _unfit(claim, alike, CLASS)
    if own_class is not None:
        text = localized(
            "needs a volume of class {name}, but none exists and this class does not provision volumes", name=cut(name),
        )
        return Blockage(claim, CLASS, text)
    if name:
        return Blockage(claim, CLASS, missing("StorageClass", name, classes))
    text = (
        localized("has an empty storageClassName, so it needs a volume with no class, but none is available")
        if volumes.has_class(claim)
        else localized("specifies no class, and there is no default StorageClass")
    )
    if classes:
        text = localized("{text} (classes: {names})", text=text, names=listed(map(name_of, classes)))
    return Blockage(claim, CLASS, text)


def _unfit(claim: Object, candidates: list[Object], chosen_by: FieldPath) -> Blockage | None:
    """`candidates`: the volumes that the field `chosen_by` admits."""
    left = [
        volume for volume in candidates if not dig(volume, "spec", "claimRef") or volumes.is_meant_for(volume, claim)
    ]
    if not left:
        taken = localized(
            "finds no free volume, because these are bound to other claims: {names}",
            names=listed(map(name_of, candidates)),
        )
        return Blockage(claim, chosen_by, taken)
    for path, text, fits, offer in _demands(claim):
        if not any(map(fits, left)):
            return Blockage(claim, path, with_existing(text, map(offer, left)))
        left = list(filter(fits, left))
    return None


def _demands(claim: Object) -> Iterator[tuple[FieldPath, str, Callable[[Object], bool], Callable[[Object], str]]]:
    """A field, the sentence if no volume satisfies it, whether a volume does, and what a volume offers."""
    size, selector = volumes.requested_by(claim), dig(claim, "spec", "selector")
    yield (
        ("spec", "resources", "requests", "storage"),
        localized("is larger than every free volume of its class"),
        lambda volume: quantity.compare(volumes.capacity_of(volume), size) >= 0,
        volumes.capacity_of,
    )
    yield (
        ("spec", "accessModes"),
        localized("needs an access mode that none of the candidate volumes supports"),
        lambda volume: volumes.has_modes(volume, claim),
        lambda volume: "+".join(dig(volume, "spec", "accessModes", default=())),
    )
    yield (
        ("spec", "volumeMode"),
        localized("needs a volume mode that none of the candidate volumes has"),
        lambda volume: volumes.has_volume_mode(volume, claim),
        lambda volume: str(dig(volume, "spec", "volumeMode")),
    )
    if selector is not None and not volumes.volume_name_of(claim):
        yield (
            ("spec", "selector"),
            localized("has a selector that matches none of the candidate volumes"),
            lambda volume: from_object(selector).matches(labels_of(volume)),
            lambda volume: str(from_labels(labels_of(volume))) or "{}",
        )
