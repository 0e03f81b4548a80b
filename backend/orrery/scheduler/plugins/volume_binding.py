"""VolumeBinding: a Pod runs where its volumes are available.

Bound claims restrict the Pod to the nodes that can use their volumes. Claims with WaitForFirstConsumer are bound for
the chosen node: to an existing volume, or to one that is provisioned there. The choice is kept from Reserve on and
written in PreBind, which waits for the controllers. Nodes with more free storage for new volumes score higher
(``shape``). Source: kube-scheduler ``plugins/volumebinding``.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from orrery.kernel import SECOND, RpcError
from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES
from orrery.machinery.storage.volumes import (
    SELECTED_NODE_ANNOTATION,
    annotated,
    capacity_of,
    class_of,
    requested_by,
    reserved_for,
    volume_name_of,
)
from orrery.machinery.wire import StatusError
from orrery.scheduler.changes import (
    CLAIM,
    CSI_CAPACITY,
    CSI_DRIVER,
    CSI_NODE,
    NODE,
    STORAGE_CLASS,
    VOLUME,
    Action,
    ClusterEvent,
)
from orrery.scheduler.framework import (
    SKIP,
    SUCCESS,
    Attempt,
    EventHint,
    FilterCheck,
    FilterPlugin,
    Handle,
    PreBindPlugin,
    ReservePlugin,
    ScorePlugin,
    Scorer,
    Status,
    failure,
    unresolvable,
)
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.state.assumed import AssumedObjects
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot
from orrery.scheduler.storage.binder import BindingPlan, bind_volumes
from orrery.scheduler.storage.claims import claim_problem, has_claims, is_of_pod, sorted_claims
from orrery.scheduler.storage.search import BIND_CONFLICT, NODE_CONFLICT, NOT_ENOUGH_SPACE, PodVolumes, VolumeSearch
from orrery.scheduler.strategies import by_shape

UNBOUND = "pod has unbound immediate PersistentVolumeClaims"
BIND_TIMEOUT_NS = 600 * SECOND
DEFAULT_SHAPE = ((0, 10), (100, 0))
"""The emptier the storage for a new volume, the better."""


class _Check(FilterCheck):
    """``plan``: the volumes that were reserved."""

    __slots__ = ("plan", "search")

    def __init__(self, search: VolumeSearch) -> None:
        self.search = search
        self.plan: BindingPlan | None = None

    def filter(self, node: NodeInfo) -> Status:
        reasons = self.search.on(node).reasons
        return unresolvable(*reasons) if reasons else SUCCESS

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        blamed = self.search.on(node).blamed or {}
        return tuple(_remedy(reason, claim) for reason, claim in blamed.items())


def _remedy(reason: str, claim: Document) -> Remedy:
    size, name = requested_by(claim), class_of(claim)
    if reason == NODE_CONFLICT:
        return remedy("reach-volume", volume=volume_name_of(claim))
    if reason == BIND_CONFLICT:
        return remedy("offer-volume", size=size, name=name)
    if reason == NOT_ENOUGH_SPACE:
        return remedy("free-storage", size=size, name=name)
    return remedy("make-volume", volume=volume_name_of(claim))


class _Scorer(Scorer):
    """The mean over the classes of ``share``, applied to the used and the existing storage."""

    __slots__ = ("_scores", "_search", "_share")

    def __init__(self, search: VolumeSearch, share: Callable[[int, int], int]) -> None:
        self._search = search
        self._share = share
        self._scores: dict[PodVolumes, int] = {}  # many nodes share a result

    def score(self, node: NodeInfo) -> int:
        found = self._search.on(node)
        score = self._scores.get(found)
        if score is None:
            score = self._scores[found] = self._score(found)
        return score

    def _score(self, found: PodVolumes) -> int:
        used = _storage_use(found)
        if not used:
            return 0
        scores = [self._share(asked, there) if there else self._share(1, 1) for asked, there in used.values()]
        return (2 * sum(scores) + len(scores)) // (2 * len(scores))


def _storage_use(found: PodVolumes) -> dict[str, tuple[int, int]]:
    """(requested bytes, available bytes) of each class: of volumes to be bound, or else of those to be provisioned."""
    use: dict[str, tuple[int, int]] = {}
    for claim, volume in found.bindings:
        asked, there = use.get(class_of(volume), (0, 0))
        size, capacity = quantity.units(requested_by(claim)), quantity.units(capacity_of(volume))
        use[class_of(volume)] = asked + size, there + capacity
    for claim, storage in found.provisions if not found.bindings else ():
        if storage is not None:
            asked, _ = use.get(class_of(claim), (0, 0))
            capacity_bytes = quantity.units(storage.get("capacity") or "0")
            use[class_of(claim)] = asked + quantity.units(requested_by(claim)), capacity_bytes
    return use


class VolumeBinding(FilterPlugin, ScorePlugin, ReservePlugin, PreBindPlugin):
    """Finds, reserves and binds the volumes of a Pod."""

    name = "VolumeBinding"
    points = ("PreFilter", "Filter", "PreScore", "Score", "Reserve", "PreBind")

    def __init__(
        self, bind_timeout_ns: int = BIND_TIMEOUT_NS, shape: Sequence[tuple[int, int]] = DEFAULT_SHAPE
    ) -> None:
        self._bind_timeout_ns = bind_timeout_ns
        self._share = by_shape(shape)
        self._assumed = AssumedObjects()
        self._last: tuple[PodInfo, Snapshot, int, VolumeSearch] | None = None

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        if not has_claims(pod):
            return SKIP
        last = self._last
        if last is not None and last[0] is pod and last[1] is snapshot and last[2] == self._assumed.version:
            return _Check(last[3])  # called again in the same cycle
        known = self._assumed.over(snapshot.volumes)
        why = claim_problem(pod, known)
        if why is not None:
            return why
        claims = sorted_claims(pod, known)
        if claims.immediate:
            names = ", ".join(name_of(claim) for claim in claims.immediate)
            return unresolvable(UNBOUND, remedies=(remedy("bind-claim", claim=names),))
        search = VolumeSearch(claims, known)
        self._last = pod, snapshot, self._assumed.version, search
        return _Check(search)

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        if not has_claims(pod):
            return SKIP
        check = self.pre_filter(pod, snapshot)
        if not isinstance(check, _Check) or check.search.all_bound:
            return SKIP
        return _Scorer(check.search, self._share)

    def keeps(self, pod: PodInfo, attempt: Attempt) -> bool:
        check = attempt.checks.get(self.name)
        return isinstance(check, _Check) and not check.search.all_bound

    def reserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> Status:
        check = attempt.checks.get(self.name)
        if not isinstance(check, _Check) or check.search.all_bound:
            return SUCCESS
        found = check.search.on(node)
        volumes = [(claim, reserved_for(volume, claim)) for claim, volume in found.bindings]
        claims = [annotated(claim, {SELECTED_NODE_ANNOTATION: node.name}) for claim, _ in found.provisions]
        for _, volume in volumes:
            self._assumed.assume(VOLUME, volume)
        for claim in claims:
            self._assumed.assume(CLAIM, claim)
        check.plan = BindingPlan(tuple(volumes), tuple(claims))
        return SUCCESS

    def unreserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> None:
        plan = self.plan_of(attempt)
        if plan is not None:
            self._assumed.restore(VOLUME, [volume for _, volume in plan.volumes])
            self._assumed.restore(CLAIM, plan.claims)

    def has_work(self, pod: PodInfo, node_name: str, attempt: Attempt) -> bool:
        return self.plan_of(attempt) is not None

    async def pre_bind(self, pod: PodInfo, node_name: str, handle: Handle, attempt: Attempt) -> Status:
        plan = self.plan_of(attempt)
        if plan is None:
            return SUCCESS
        try:
            return await bind_volumes(plan, pod, node_name, handle, self._bind_timeout_ns)
        except (StatusError, RpcError) as error:
            return failure(str(error))

    def plan_of(self, attempt: Attempt) -> BindingPlan | None:
        """The volumes reserved in this attempt; None if there are none."""
        check = attempt.checks.get(self.name)
        return check.plan if isinstance(check, _Check) else None

    def started(self, handle: Handle) -> None:
        handle.watch(PERSISTENTVOLUMES)
        handle.watch(PERSISTENTVOLUMECLAIMS)

    def hints(self) -> Sequence[EventHint]:
        return (
            EventHint(STORAGE_CLASS, Action.ADD | Action.UPDATE, _class_reaches_further),
            EventHint(CLAIM, Action.ADD | Action.UPDATE, is_of_pod),
            EventHint(VOLUME, Action.ADD | Action.UPDATE, lambda pod, event: True),
            EventHint(NODE, Action.ADD | Action.UPDATE_LABELS, lambda pod, event: True),
            EventHint(CSI_NODE, Action.ADD, lambda pod, event: True),
            EventHint(CSI_DRIVER, Action.UPDATE, _stopped_counting),
            EventHint(CSI_CAPACITY, Action.ADD | Action.UPDATE, _storage_was_added),
        )


def _class_reaches_further(pod: PodInfo, event: ClusterEvent) -> bool:
    if event.old is None or event.new is None:
        return True
    return event.old.get("allowedTopologies") != event.new.get("allowedTopologies")


def _stopped_counting(pod: PodInfo, event: ClusterEvent) -> bool:
    """Kubernetes looks at volumes in the Pod's spec; the provisioner of a claim's class counts too."""
    before, after = (bool(dig(driver or {}, "spec", "storageCapacity")) for driver in (event.old, event.new))
    return before and not after


def _storage_was_added(pod: PodInfo, event: ClusterEvent) -> bool:
    if event.old is None or event.new is None:
        return True
    before, after = (_limit(storage) for storage in (event.old, event.new))
    return after is not None and (before is None or after > before)


def _limit(storage: Document) -> int | None:
    written = storage.get("maximumVolumeSize") or storage.get("capacity")
    return None if written is None else quantity.units(written)
