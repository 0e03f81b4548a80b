"""VolumeRestrictions: some disks can be used by one Pod only.

Disks in the Pod's spec (GCE, AWS, iSCSI, RBD) conflict with Pods on the same node. A claim with the access mode
ReadWriteOncePod belongs to one Pod in the whole cluster: while another uses it, no node is accepted. Source:
kube-scheduler ``plugins/volumerestrictions``.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from orrery.machinery.objects import Document, dig
from orrery.scheduler.changes import ASSIGNED_POD, CLAIM, NODE, Action, ClusterEvent
from orrery.scheduler.framework import (
    SKIP,
    SUCCESS,
    EventHint,
    FilterCheck,
    FilterPlugin,
    Status,
    unresolvable,
    unschedulable,
)
from orrery.scheduler.remedies import Remedy, pods_gone
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot
from orrery.scheduler.storage.claims import is_of_pod, make_claim, not_found

DISK_CONFLICT = "node(s) had no available disk"
CLAIM_IN_USE = (
    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
)
_DISKS = ("gcePersistentDisk", "awsElasticBlockStore", "iscsi", "rbd")


def _disks(spec: Document) -> list[Document]:
    return [each for each in spec.get("volumes") or () if any(each.get(kind) for kind in _DISKS)]


def _claims(spec: Document) -> list[str]:
    sources = (each.get("persistentVolumeClaim") for each in spec.get("volumes") or ())
    return [source.get("claimName", "") for source in sources if source]


def _clash(one: Document, other: Document) -> bool:
    """Whether two volumes are the same disk and not both read-only."""
    kind = next((kind for kind in _DISKS if one.get(kind) and other.get(kind)), None)
    if kind is None:
        return False
    first, second = one[kind], other[kind]
    read_only = bool(first.get("readOnly") and second.get("readOnly"))
    if kind == "gcePersistentDisk":
        return bool(first.get("pdName") == second.get("pdName")) and not read_only
    if kind == "awsElasticBlockStore":
        return bool(first.get("volumeID") == second.get("volumeID"))
    if kind == "iscsi":
        return bool(first.get("iqn") == second.get("iqn")) and not read_only
    shared = any(monitor in (second.get("monitors") or ()) for monitor in first.get("monitors") or ())
    same = all(_rbd(first, field) == _rbd(second, field) for field in ("pool", "image"))
    return shared and same and not read_only


def _rbd(disk: Document, field: str) -> str:
    return str(disk.get(field) or ("rbd" if field == "pool" else ""))


class _Check(FilterCheck):
    """``users``: the Pods that use a ReadWriteOncePod claim of this Pod, by UID."""

    __slots__ = ("alone", "disks", "namespace", "users")

    def __init__(self, disks: list[Document], alone: Sequence[str], namespace: str, users: dict[str, str]) -> None:
        self.disks = disks
        self.alone = alone
        self.namespace = namespace
        self.users = users

    def filter(self, node: NodeInfo) -> Status:
        if self.disks and any(True for _ in self._holders(node)):
            return unschedulable(DISK_CONFLICT)
        return unschedulable(CLAIM_IN_USE) if self.users else SUCCESS

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        holders = [pod.key for pod in self._holders(node)] if self.disks else []
        found = (pods_gone("pods-leave", holders),) if holders else ()
        return (*found, pods_gone("pods-go", self.users.values())) if self.users else found

    def with_pod(self, pod: PodInfo, node: NodeInfo) -> FilterCheck:
        return self._seeing({**self.users, pod.uid: pod.key}) if self._uses(pod) else self

    def without_pod(self, pod: PodInfo, node: NodeInfo) -> FilterCheck:
        return self._seeing({uid: key for uid, key in self.users.items() if uid != pod.uid})

    def _seeing(self, users: dict[str, str]) -> FilterCheck:
        return _Check(self.disks, self.alone, self.namespace, users)

    def _uses(self, pod: PodInfo) -> bool:
        return pod.namespace == self.namespace and any(name in self.alone for name in _claims(pod.spec))

    def _holders(self, node: NodeInfo) -> Iterable[PodInfo]:
        return (
            pod for pod in node.pods.values()
            if pod.spec.get("volumes") and any(_clash(one, other) for one in self.disks for other in _disks(pod.spec))
        )


class VolumeRestrictions(FilterPlugin):
    """Rejects nodes where a disk is in use, and all nodes if a ReadWriteOncePod claim is."""

    name = "VolumeRestrictions"
    points = ("PreFilter", "Filter")

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        if not pod.spec.get("volumes"):
            return SKIP
        alone: list[str] = []
        for name in _claims(pod.spec):
            claim = snapshot.volumes.get(CLAIM, name, pod.namespace)
            if claim is None:
                return unresolvable(not_found(name), remedies=make_claim(name))
            if "ReadWriteOncePod" in (dig(claim, "spec", "accessModes", default=None) or ()):
                alone.append(name)
        check = _Check(_disks(pod.spec), alone, pod.namespace, {})
        if alone:
            check.users = {
                other.uid: other.key for node in snapshot.nodes for other in node.pods.values()
                if other.spec.get("volumes") and check._uses(other)
            }
        return check if check.disks or check.users else SKIP

    def hints(self) -> Sequence[EventHint]:
        return (
            EventHint(ASSIGNED_POD, Action.DELETE, _disk_came_free),
            EventHint(NODE, Action.ADD, lambda pod, event: True),
            EventHint(CLAIM, Action.ADD, is_of_pod),
        )


def _disk_came_free(pod: PodInfo, event: ClusterEvent) -> bool:
    gone = event.old
    if gone is None or (gone["metadata"].get("namespace") or "default") != pod.namespace:
        return False
    theirs = gone.get("spec") or {}
    if any(_clash(one, other) for one in _disks(pod.spec) for other in _disks(theirs)):
        return True
    wanted = _claims(pod.spec)
    return any(name in wanted for name in _claims(theirs))
