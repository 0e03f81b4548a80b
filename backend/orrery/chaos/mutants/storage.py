"""Bugs in the scheduler's plugins for volumes."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.machinery.objects import Document, drop
from orrery.machinery.storage import volumes as reading
from orrery.scheduler.framework import SUCCESS, Status
from orrery.scheduler.plugins import node_volume_limits, volume_restrictions, volume_zone
from orrery.scheduler.state.assumed import AssumedObjects
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo
from orrery.scheduler.storage import search as volume_search
from orrery.scheduler.storage import volume_candidates
from orrery.scheduler.storage.search import VolumeSearch


def largest_volume_taken() -> Planted:
    def fitting(claim: Document, volumes: Iterable[Document]) -> tuple[list[Document], list[Document]]:
        meant, free = right(claim, volumes)
        return meant, free[::-1]

    right = reading.fitting
    return swap(volume_candidates, fitting=fitting)


def released_volume_bound_again() -> Planted:
    def is_free_for(volume: Document, *rest: Any) -> bool:
        return right(drop(volume, "status", "phase"), *rest)

    right = reading.is_free_for
    return swap(reading, is_free_for=is_free_for)


def access_modes_ignored() -> Planted:
    return swap(reading, has_modes=lambda volume, claim: True)


def volume_node_affinity_ignored() -> Planted:
    return swap(volume_search, reaches=lambda volume, labels: True)


def one_volume_for_two_claims() -> Planted:
    def find(self: volume_candidates.VolumeCandidates, labels: Any, taken: Any) -> Document | None:
        return right(self, labels, ())

    right = volume_candidates.VolumeCandidates.find
    return swap(volume_candidates.VolumeCandidates, find=find)


def volume_reservation_ignored() -> Planted:
    return swap(AssumedObjects, assume=lambda self, kind, obj: None)


def allowed_topologies_ignored() -> Planted:
    return swap(volume_search, _matches=lambda term, labels: True)


def storage_capacity_ignored() -> Planted:
    return swap(VolumeSearch, _storage_for=lambda self, claim, storage_class, node: (True, None))


def storage_capacity_of_other_zones_counted() -> Planted:
    return swap(volume_search, _has_access=lambda node, storage: True)


def read_write_once_pod_claim_shared() -> Planted:
    return swap(volume_restrictions._Check, _uses=lambda self, pod: False)


def read_only_disk_not_shared() -> Planted:
    def clash(one: Document, other: Document) -> bool:
        return bool(one.get("gcePersistentDisk") and other.get("gcePersistentDisk"))

    return swap(volume_restrictions, _clash=clash)


def volume_limit_exceeded_by_one() -> Planted:
    def limits(csi_node: Document | None) -> dict[str, int]:
        return {name: count + 1 for name, count in right(csi_node).items()}

    right = node_volume_limits._limits
    return swap(node_volume_limits, _limits=limits)


def existing_attachments_not_counted() -> Planted:
    def init(self: Any, pod: PodInfo, volumes: Any) -> None:
        right(self, pod, volumes)
        self._attachments = {}

    right = node_volume_limits._Check.__init__
    return swap(node_volume_limits._Check, __init__=init)


def shared_volumes_counted_twice() -> Planted:
    def counts(self: Any, node: NodeInfo) -> dict[str, int] | Status:
        found = right(self, node)
        if isinstance(found, Status):
            return found
        return {driver: count + len(node.pods) for driver, count in found.items()}

    right = node_volume_limits._Check._counts
    return swap(node_volume_limits._Check, _counts=counts)


def missing_driver_ignored() -> Planted:
    return swap(node_volume_limits, _keeps_off=lambda driver: False)


def volume_zones_ignored() -> Planted:
    return swap(volume_zone._Check, filter=lambda self, node: SUCCESS)


def multiple_volume_zones_not_split() -> Planted:
    return swap(volume_zone, _SEPARATOR="|")


_LIST = (
    (largest_volume_taken, "a claim gets the largest suitable volume"),
    (released_volume_bound_again, "a released volume is bound again"),
    (access_modes_ignored, "the claim's access modes are ignored"),
    (volume_node_affinity_ignored, "a volume's node affinity is ignored"),
    (one_volume_for_two_claims, "two claims of a Pod get the same volume"),
    (volume_reservation_ignored, "a volume reserved for one claim is chosen for another"),
    (allowed_topologies_ignored, "volumes are provisioned outside of allowedTopologies"),
    (storage_capacity_ignored, "volumes are provisioned without enough capacity"),
    (storage_capacity_of_other_zones_counted, "capacity in another zone counts"),
    (read_write_once_pod_claim_shared, "a ReadWriteOncePod claim is used by two Pods"),
    (read_only_disk_not_shared, "Pods that only read a disk exclude each other"),
    (volume_limit_exceeded_by_one, "a node attaches one volume more than its limit"),
    (existing_attachments_not_counted, "volumes still attached do not count"),
    (shared_volumes_counted_twice, "a volume counts once for each of its Pods"),
    (missing_driver_ignored, "Pods run on nodes without their CSI driver"),
    (volume_zones_ignored, "a labelled volume is used in every zone"),
    (multiple_volume_zones_not_split, "a volume with two zones fits in neither"),
)
_FIRST = {one_volume_for_two_claims: 150, released_volume_bound_again: 40}
MUTANTS = tuple(
    Mutant(plant, sentence, profile="volumes", first=_FIRST.get(plant, 0)) for plant, sentence in _LIST
)
