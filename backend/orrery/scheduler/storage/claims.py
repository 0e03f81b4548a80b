"""The claims of a Pod's volumes.

Source: kube-scheduler ``plugins/volumebinding`` (podHasPVCs, GetPodVolumeClaims).
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from orrery.machinery.objects import Document, dig, is_deleting
from orrery.machinery.storage.volumes import (
    WAIT_FOR_FIRST_CONSUMER,
    claims_of,
    class_of,
    is_bound,
    made_for,
    volume_name_of,
)
from orrery.scheduler.changes import CLAIM, STORAGE_CLASS, ClusterEvent
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.state.nodeinfo import PodInfo
from orrery.scheduler.state.objects import ObjectsByKind
from orrery.scheduler.verdict import Status, unresolvable


@dataclass(frozen=True, slots=True)
class PodClaims:
    """``bound``: claims with a volume; ``delayed``: claims that wait for the Pod to get a node; ``immediate``: claims
    that should have been bound already."""

    bound: tuple[Document, ...] = ()
    delayed: tuple[Document, ...] = ()
    immediate: tuple[Document, ...] = ()


def not_found(name: str) -> str:
    """The API server's message for a claim that does not exist."""
    return f'persistentvolumeclaim "{name}" not found'


def make_claim(name: str) -> tuple[Remedy, ...]:
    """The remedy for a missing claim."""
    return (remedy("make-claim", claim=name),)


def has_claims(pod: PodInfo) -> bool:
    """Whether any of the Pod's volumes is a claim."""
    return bool(pod.spec.get("volumes")) and any(True for _ in claims_of(pod.object))


def claim_problem(pod: PodInfo, volumes: ObjectsByKind) -> Status | None:
    """The status if the Pod can run on no node, because a claim is missing or invalid."""
    for name, ephemeral in claims_of(pod.object):
        claim = volumes.get(CLAIM, name, pod.namespace)
        if claim is None:
            if ephemeral:
                waiting = f'waiting for ephemeral volume controller to create the persistentvolumeclaim "{name}"'
                return unresolvable(waiting, remedies=make_claim(name))
            return unresolvable(not_found(name), remedies=make_claim(name))
        if dig(claim, "status", "phase") == "Lost":
            lost = f'persistentvolumeclaim "{name}" bound to non-existent persistentvolume "{volume_name_of(claim)}"'
            return unresolvable(lost, remedies=(remedy("make-volume", volume=volume_name_of(claim)),))
        if is_deleting(claim):
            deleting = f'persistentvolumeclaim "{name}" is being deleted'
            return unresolvable(deleting, remedies=make_claim(name))
        if ephemeral and (why := made_for(pod.object, claim)):
            return unresolvable(why, remedies=make_claim(name))
    return None


def sorted_claims(pod: PodInfo, volumes: ObjectsByKind) -> PodClaims:
    """The Pod's claims, all of which exist."""
    bound: list[Document] = []
    delayed: list[Document] = []
    immediate: list[Document] = []
    for claim in existing_claims(pod, volumes):
        if is_bound(claim):
            bound.append(claim)
        elif is_delayed(claim, volumes) and not volume_name_of(claim):
            delayed.append(claim)
        else:
            immediate.append(claim)
    return PodClaims(tuple(bound), tuple(delayed), tuple(immediate))


def existing_claims(pod: PodInfo, volumes: ObjectsByKind) -> Iterator[Document]:
    """The Pod's claims that exist, one for each volume."""
    for name, _ in claims_of(pod.object):
        claim = volumes.get(CLAIM, name, pod.namespace)
        if claim is not None:
            yield claim


def is_delayed(claim: Document, volumes: ObjectsByKind) -> bool:
    """Whether the claim's class waits for the first consumer."""
    name = class_of(claim)
    storage_class = volumes.get(STORAGE_CLASS, name) if name else None
    return storage_class is not None and storage_class.get("volumeBindingMode") == WAIT_FOR_FIRST_CONSUMER


def is_of_pod(pod: PodInfo, event: ClusterEvent) -> bool:
    """Hint: the added or changed claim is one of the Pod's."""
    claim = event.new
    if claim is None or (claim["metadata"].get("namespace") or "default") != pod.namespace:
        return False
    return any(name == claim["metadata"]["name"] for name, _ in claims_of(pod.object))
