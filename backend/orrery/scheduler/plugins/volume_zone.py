"""VolumeZone: a volume with a zone or region label can only be used there.

Nodes without such labels are accepted: the cluster has no zones. The old label names of a volume also match the new
ones of a node. Source: kube-scheduler ``plugins/volumezone``.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from orrery.machinery.objects import Document, labels_of, name_of
from orrery.machinery.storage.volumes import class_of, volume_name_of
from orrery.scheduler.changes import CLAIM, NODE, STORAGE_CLASS, VOLUME, Action, ClusterEvent
from orrery.scheduler.framework import (
    SKIP,
    SUCCESS,
    EventHint,
    FilterCheck,
    FilterPlugin,
    Status,
    unresolvable,
)
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot
from orrery.scheduler.storage.claims import is_delayed, is_of_pod, make_claim, not_found

REASON = "node(s) had no available volume zone"
_GENERAL = {
    "failure-domain.beta.kubernetes.io/zone": "topology.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region": "topology.kubernetes.io/region",
}
_LABELS = (*_GENERAL, *_GENERAL.values())
_SEPARATOR = "__"


@dataclass(frozen=True, slots=True)
class _VolumeTopology:
    """The location of a volume: one of ``values`` of a label."""

    volume: str
    key: str
    values: tuple[str, ...]


def _places(volume: Document) -> tuple[_VolumeTopology, ...]:
    labels = labels_of(volume)
    found = ((key, tuple(labels[key].split(_SEPARATOR))) for key in _LABELS if key in labels)
    return tuple(_VolumeTopology(name_of(volume), key, values) for key, values in found if all(values))


class _Check(FilterCheck):
    __slots__ = ("places",)

    def __init__(self, places: tuple[_VolumeTopology, ...]) -> None:
        self.places = places

    def filter(self, node: NodeInfo) -> Status:
        return unresolvable(REASON) if self._elsewhere(node) is not None else SUCCESS

    def _elsewhere(self, node: NodeInfo) -> _VolumeTopology | None:
        labels = node.labels
        if not any(key in labels for key in _LABELS):
            return None
        for place in self.places:
            value = labels.get(place.key, labels.get(_GENERAL.get(place.key, place.key)))
            if value not in place.values:
                return place
        return None

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        place = self._elsewhere(node)
        return () if place is None else (remedy("reach-volume", volume=place.volume),)


class VolumeZone(FilterPlugin):
    """Rejects nodes outside the zones of the Pod's volumes."""

    name = "VolumeZone"
    points = ("PreFilter", "Filter")

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        volumes = snapshot.volumes
        found: list[_VolumeTopology] = []
        for each in pod.spec.get("volumes") or ():
            source = each.get("persistentVolumeClaim")
            if not source:
                continue
            name = source.get("claimName", "")
            if not name:
                return unresolvable("PersistentVolumeClaim had no name")
            claim = volumes.get(CLAIM, name, pod.namespace)
            if claim is None:
                return unresolvable(not_found(name), remedies=make_claim(name))
            bound = volume_name_of(claim)
            if not bound:
                if is_delayed(claim, volumes):
                    continue
                return _never_bound(claim, snapshot)
            volume = volumes.get(VOLUME, bound)
            if volume is None:
                missing = f'persistentvolume "{bound}" not found'
                return unresolvable(missing, remedies=(remedy("make-volume", volume=bound),))
            found += _places(volume)
        return _Check(tuple(found)) if found else SKIP

    def hints(self) -> Sequence[EventHint]:
        return (
            EventHint(STORAGE_CLASS, Action.ADD, _binds_later),
            EventHint(NODE, Action.ADD | Action.UPDATE_LABELS, lambda pod, event: True),
            EventHint(CLAIM, Action.ADD | Action.UPDATE, is_of_pod),
            EventHint(VOLUME, Action.ADD | Action.UPDATE, _was_moved),
        )


def _never_bound(claim: Document, snapshot: Snapshot) -> Status:
    name, wanted = name_of(claim), class_of(claim)
    bind = (remedy("bind-claim", claim=name),)
    if not wanted:
        return unresolvable("PersistentVolumeClaim had no pv name and storageClass name", remedies=bind)
    if snapshot.volumes.get(STORAGE_CLASS, wanted) is None:
        missing = f'storageclass.storage.k8s.io "{wanted}" not found'
        return unresolvable(missing, remedies=(remedy("make-class", name=wanted),))
    return unresolvable("PersistentVolume had no name", remedies=bind)


def _binds_later(pod: PodInfo, event: ClusterEvent) -> bool:
    return event.new is not None and event.new.get("volumeBindingMode") == "WaitForFirstConsumer"


def _was_moved(pod: PodInfo, event: ClusterEvent) -> bool:
    if event.old is None or event.new is None:
        return True
    return _places(event.old) != _places(event.new)
