"""The Pod's claims are missing or unbound, or their volumes are where the Pod cannot run."""

from __future__ import annotations

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import Document, annotations_of, dig, name_of, namespace_of
from orrery.machinery.storage.volumes import (
    NO_PROVISIONER,
    PROVISIONED_BY_ANNOTATION,
    capacity_of,
    claims_of,
    class_of,
    is_bound,
    is_meant_for,
    mismatch,
    requested_by,
    volume_name_of,
)
from orrery.scheduler.causes.diagnosis import Diagnosis, few
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.similar import meant
from orrery.scheduler.changes import CLAIM, STORAGE_CLASS, VOLUME
from orrery.scheduler.remedies import remedy
from orrery.scheduler.remedies.corrections import correction, setting
from orrery.scheduler.remedies.volumes import bound_volumes, differences, volume_terms
from orrery.scheduler.reporting.describe import term_text
from orrery.scheduler.state.nodeinfo import NodeInfo
from orrery.scheduler.storage.claims import existing_claims, is_delayed
from orrery.scheduler.storage.search import BIND_CONFLICT
from orrery.scheduler.storage.volume_candidates import reaches

_PLUGINS = ("VolumeBinding", "VolumeZone", "VolumeRestrictions")
_OBSTACLES = {
    "NodeAffinity": localized("the Pod's nodeSelector or node affinity"),
    "InterPodAffinity": localized("Pod affinity or anti-affinity"),
    "PodTopologySpread": localized("the Pod's topology spread"),
    "NodeResourcesFit": localized("a lack of room"),
    "TaintToleration": localized("an untolerated taint"),
    "NodeUnschedulable": localized("a cordon"),
}


def missing_claims(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """A claim does not exist in the Pod's namespace. A claim that another Pod uses is never meant."""
    pod, volumes = inquiry.pod, inquiry.snapshot.volumes
    for index, volume in enumerate(pod.spec.get("volumes") or () if inquiry.rejected_by(*_PLUGINS) else ()):
        name = dig(volume, "persistentVolumeClaim", "claimName")
        if not name or volumes.get(CLAIM, name, pod.namespace) is not None:
            continue
        users = [pod, *(other for _, other in inquiry.placed() if other.namespace == pod.namespace)]
        used = dict.fromkeys(claim for user in users for claim, _ in claims_of(user.object))
        claims = volumes.all(CLAIM)
        here = (name_of(each) for each in claims if namespace_of(each) == pod.namespace and name_of(each) not in used)
        if elsewhere := [namespace_of(each) for each in claims if name_of(each) == name]:
            yield Diagnosis("claim", localized(
                "The claim {claim} is in the namespace {other}, but the Pod can only use claims in its own namespace, "
                "{own}.",
                claim=name, other=few(elsewhere), own=pod.namespace,
            ))
        elif right := meant(name, here):
            change = setting(("spec", "volumes", index, "persistentVolumeClaim", "claimName"), right)
            yield Diagnosis("claim", localized(
                "There is no claim {claim}; the closest match is {right}.", claim=name, right=right,
            ), (correction("claimName", name, right, [change]),))


def unbound_claims(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """Why a claim has no volume."""
    volumes = inquiry.snapshot.volumes
    unmatched = any(BIND_CONFLICT in node.filters[-1].reasons for node in inquiry.decision.nodes if node.filters)
    for claim in existing_claims(inquiry.pod, volumes) if inquiry.rejected_by(*_PLUGINS) else ():
        if not is_bound(claim) and (unmatched or not is_delayed(claim, volumes)):
            found = _unbound(inquiry, claim)
            if found is not None:
                yield found
                yield from _taken(inquiry, claim)


def _taken(inquiry: Inquiry, claim: Document) -> Iterator[Diagnosis]:
    """A volume that somebody made by hand would match, but another claim got it first."""
    for volume in inquiry.snapshot.volumes.all(VOLUME):
        owner = dig(volume, "spec", "claimRef", "name")
        by_hand = PROVISIONED_BY_ANNOTATION not in annotations_of(volume) and not _is_released(volume)
        if owner and by_hand and not is_meant_for(volume, claim) and not differences(volume, claim):
            yield Diagnosis("volume-taken", localized(
                "The volume {volume} would match, but it is taken by the claim {owner}. A volume serves only one "
                "claim. To reserve a volume in advance, set its claimRef.",
                volume=name_of(volume), owner=owner,
            ))
            return


def _allowed_places(storage_class: Document | None) -> list[str]:
    terms = dig(storage_class, "allowedTopologies") or ()
    rules = [rule for term in terms for rule in dig(term, "matchLabelExpressions") or ()]
    return [f"{dig(rule, 'key')}={value}" for rule in rules for value in dig(rule, "values") or ()]


def _unbound(inquiry: Inquiry, claim: Document) -> Diagnosis | None:
    volumes, name, wanted = inquiry.snapshot.volumes, name_of(claim), class_of(claim)
    storage_class, named = volumes.get(STORAGE_CLASS, wanted), volume_name_of(claim)
    provisioner = dig(storage_class, "provisioner", default="")
    if provisioner not in ("", NO_PROVISIONER) and not named:
        if is_delayed(claim, volumes) and (places := _allowed_places(storage_class)):
            return Diagnosis("storage-class", localized(
                "The claim {claim} uses the StorageClass {name}, whose allowedTopologies restrict volumes to "
                "{places}. The Pod cannot run on any node there.",
                claim=name, name=wanted, places=few(places),
            ))
        return None if is_delayed(claim, volumes) else Diagnosis("provisioner", localized(
            "The claim {claim} is waiting for the provisioner {provisioner} to create its volume. If this persists, "
            "check that the provisioner is running.",
            claim=name, provisioner=provisioner,
        ))
    every = volumes.all(VOLUME)
    classes = [name_of(each) for each in volumes.all(STORAGE_CLASS)]
    unknown = bool(wanted) and storage_class is None and not any(class_of(each) == wanted for each in every)
    if unknown and (right := meant(wanted, classes)):
        return Diagnosis("storage-class", localized(
            "The claim {claim} specifies the StorageClass {name}, which does not exist; the closest match is {right}.",
            claim=name, name=wanted, right=right,
        ), (remedy("change-class", claim=name, name=right),))
    unused = [
        each for each in every if named in ("", name_of(each))
        and (not dig(each, "spec", "claimRef") or is_meant_for(each, claim) or _is_released(each))
    ]
    closest = min(unused, key=lambda each: len(differences(each, claim)) + _is_released(each), default=None)
    if closest is not None and len(differences(closest, claim)) + _is_released(closest) <= 2:
        return _unmatched(inquiry, claim, closest)
    if unknown:
        return Diagnosis("storage-class", localized(
            "The claim {claim} specifies the StorageClass {name}, which does not exist.", claim=name, name=wanted,
        ), tuple(remedy("change-class", claim=name, name=each) for each in classes[:1]))
    return Diagnosis("no-volume", localized(
        "No free volume matches the claim {claim}, and the claim has no StorageClass that creates volumes.", claim=name,
    ))


def _is_released(volume: Document) -> bool:
    return bool(dig(volume, "status", "phase") == "Released")


def _unmatched(inquiry: Inquiry, claim: Document, volume: Document) -> Diagnosis | None:
    """What keeps the claim from the unused volume that is most like it."""
    name, offered = name_of(claim), name_of(volume)
    if fields := differences(volume, claim):
        return Diagnosis("volume-mismatch", localized(
            "The claim {claim} ({asked}) does not match the volume {volume} ({size}): {why}.",
            claim=name, asked=requested_by(claim), volume=offered, size=capacity_of(volume),
            why=mismatch(volume, claim) or "selector",
        ), () if _is_released(volume) else (
            remedy("match-volume", claim=name, volume=offered, fields=", ".join(fields.values())),
        ))
    if _is_released(volume):
        return Diagnosis("volume-released", localized(
            "The volume {volume} would match the claim {claim}, but its status is Released: the volume still refers "
            "to a deleted claim.",
            volume=offered, claim=name,
        ), (remedy("reuse-volume", claim=name, volume=offered),))
    return _out_of_reach(inquiry, volume)


def distant_volumes(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """Bound volumes tie the Pod to nodes that do not exist, that differ, or that reject it for another reason."""
    if not inquiry.rejected_by(*_PLUGINS):
        return
    tied = [each for each in bound_volumes(inquiry.pod, inquiry.snapshot.volumes) if volume_terms(each)]
    each_usable = all(_users(inquiry, each) for each in tied)
    if tied and each_usable and not any(all(_reaches(each, node) for each in tied) for node in inquiry.nodes):
        yield Diagnosis("volumes-apart", localized(
            "No node can use all of the Pod's volumes: {volumes}.",
            volumes=few(f"{name_of(each)} [{_place(each)}]" for each in tied),
        ))
        return
    yield from (found for each in tied if (found := _out_of_reach(inquiry, each)) is not None)


def _reaches(volume: Document, node: NodeInfo) -> bool:
    required = {"required": {"nodeSelectorTerms": volume_terms(volume)}}
    return not volume_terms(volume) or reaches({"spec": {"nodeAffinity": required}}, node.labels)


def _users(inquiry: Inquiry, volume: Document) -> list[NodeInfo]:
    return [node for node in inquiry.nodes if _reaches(volume, node)]


def _place(volume: Document) -> str:
    return " | ".join(term_text(term) for term in volume_terms(volume))


def _out_of_reach(inquiry: Inquiry, volume: Document) -> Diagnosis | None:
    nodes = _users(inquiry, volume)
    if not nodes:
        return Diagnosis("volume-place", localized(
            "The volume {volume} needs a node with {place}, and there is none.",
            volume=name_of(volume), place=_place(volume),
        ))
    obstacles = dict.fromkeys(each for node in nodes for each in inquiry.obstacles(node) if each not in _PLUGINS)
    if not obstacles or len(nodes) == len(inquiry.nodes):
        return None
    return Diagnosis("volume-place", localized(
        "The volume {volume} ({place}) ties the Pod to {nodes}, but the Pod cannot run there because of {obstacles}.",
        volume=name_of(volume), place=_place(volume), nodes=few(node.name for node in nodes),
        obstacles=[_OBSTACLES.get(each, each) for each in obstacles],
    ))
