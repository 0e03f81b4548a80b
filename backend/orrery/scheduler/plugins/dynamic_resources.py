"""DynamicResources: a Pod runs where the devices of its ResourceClaims are.

An allocated claim ties its Pods to the nodes that can use its devices. For the others the structured-parameters
allocator searches devices on each node. The choice is in flight from Reserve on, and written in PreBind. If no node
fits because an idle claim is allocated elsewhere, that claim is deallocated (PostFilter). Nodes where a better
alternative of ``firstAvailable`` is possible score higher. Source: kube-scheduler
``plugins/dynamicresources``.
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import Document, dig, name_of, put, uid_of
from orrery.machinery.resources import RESOURCECLAIMS
from orrery.machinery.workloads.resource_claims import (
    MAX_ALTERNATIVES,
    MAX_CONSUMERS,
    ClaimProblem,
    allocation_of,
    consumers_of,
    is_reserved_for,
    results_of,
)
from orrery.scheduler.changes import (
    DEVICE_CLASS,
    DEVICE_TAINT_RULE,
    NODE,
    RESOURCE_CLAIM,
    RESOURCE_SLICE,
    UNSCHEDULED_POD,
    Action,
)
from orrery.scheduler.devices.allocator import AllocationError, Allocator, TimedOut
from orrery.scheduler.devices.assumed import AssumedClaims
from orrery.scheduler.devices.claims import existing_claims, has_all_claims, may_help
from orrery.scheduler.devices.pools import pools_of
from orrery.scheduler.devices.requests import missing_class
from orrery.scheduler.devices.selectors import SelectorError
from orrery.scheduler.devices.writing import WriteFailed, deallocate, release_claim, reserve_claim
from orrery.scheduler.framework import (
    SKIP,
    SUCCESS,
    Attempt,
    EventHint,
    FilterCheck,
    FilterPlugin,
    Handle,
    PostFilterPlugin,
    PreBindPlugin,
    ReservePlugin,
    ScorePlugin,
    Scorer,
    Status,
    default_normalize,
    failure,
    unresolvable,
    unschedulable,
)
from orrery.scheduler.pod_requirements.node_selector import term_matches
from orrery.scheduler.release import Release
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot

NOT_ENOUGH = "cannot allocate all claims"
ELSEWHERE = "resourceclaim not available on the node"
BY_DEFAULT: Release = (1, 34)
QUIET_POST_FILTER: Release = (1, 37)  # from this release on, it gives a reason only if it has deallocated a claim
"""Since then the plugin is part of the default profile, and the messages of other Pods name its PostFilter too."""


class ClaimsCheck(FilterCheck):
    """The claims of a Pod. ``claims``: as they are stored. ``planned``: the allocations for the chosen node, by uid."""

    minds_pods = False

    def __init__(self, claims: list[Document], allocator: Allocator | None) -> None:
        self.claims = claims
        self.planned: dict[str, Document] = {}
        self._allocator = allocator
        self._by_node: dict[str, list[Document] | Status] = {}

    def filter(self, node: NodeInfo) -> Status:
        found = self.allocations(node)
        if isinstance(found, Status):
            return found
        return SUCCESS if all(is_usable(claim, node) for claim in self.claims) else unresolvable(ELSEWHERE)

    def allocations(self, node: NodeInfo) -> list[Document] | Status:
        """The allocations of the claims that have none, on this node; or why there are none."""
        if self._allocator is None:
            return []
        if node.name not in self._by_node:
            self._by_node[node.name] = self._search(self._allocator, node)
        return self._by_node[node.name]

    def allocated(self, node: NodeInfo) -> list[Document]:
        """The claims that have to be allocated, with their devices of this node."""
        found = self.allocations(node)
        wanted = [claim for claim in self.claims if allocation_of(claim) is None]
        if isinstance(found, Status) or len(found) != len(wanted):
            return []
        return [put(claim, "status", "allocation", value=each) for claim, each in zip(wanted, found, strict=True)]

    @staticmethod
    def _search(allocator: Allocator, node: NodeInfo) -> list[Document] | Status:
        try:
            return allocator.allocate(node) or unresolvable(NOT_ENOUGH)
        except TimedOut:
            return unresolvable("timed out trying to allocate devices")
        except (AllocationError, SelectorError) as error:
            return failure(str(error))

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        return (remedy("free-device", claims=", ".join(name_of(claim) for claim in self.claims)),)


def is_usable(claim: Document, node: NodeInfo) -> bool:
    """Whether Pods on the node can use the claim, as far as it is allocated."""
    terms = dig(claim, "status", "allocation", "nodeSelector", "nodeSelectorTerms", default=None)
    return not terms or any(term_matches(term, node.name, node.labels) for term in terms)


class _Scorer(Scorer):
    """The rank of the chosen alternatives, added up: 8 for each first one, 7 for a second one, and so on."""

    def __init__(self, check: ClaimsCheck) -> None:
        self._check = check

    def score(self, node: NodeInfo) -> int:
        allocated = [claim for claim in self._check.claims if allocation_of(claim)]
        return sum(_rank(claim) for claim in (*allocated, *self._check.allocated(node)))

    def normalize(self, scores: list[int]) -> list[int]:
        return default_normalize(scores)


def _rank(claim: Document) -> int:
    chosen = {result["request"]: None for result in results_of(claim)}
    return sum(
        MAX_ALTERNATIVES - place for request in dig(claim, "spec", "devices", "requests", default=None) or ()
        for place, option in enumerate(request.get("firstAvailable") or ())
        if f"{request['name']}/{option['name']}" in chosen
    )


class DynamicResources(FilterPlugin, PostFilterPlugin, ScorePlugin, ReservePlugin, PreBindPlugin):
    """Finds, reserves and allocates the devices of a Pod."""

    name = "DynamicResources"
    weight = 2
    points = ("PreEnqueue", "PreFilter", "Filter", "PostFilter", "Score", "NormalizeScore", "Reserve", "PreBind")

    def __init__(self) -> None:
        self._assumed = AssumedClaims()
        self._handle: Handle | None = None
        self._is_default = self._is_quiet = True
        self._last: tuple[PodInfo, Snapshot, ClaimsCheck] | None = None

    def as_of(self, release: Release) -> None:
        self._is_default = release >= BY_DEFAULT
        self._is_quiet = release >= QUIET_POST_FILTER

    def started(self, handle: Handle) -> None:
        self._handle = handle
        self._assumed = handle.shared(AssumedClaims)

    def pre_enqueue(self, pod: PodInfo) -> Status:
        if not pod.spec.get("resourceClaims") or self._handle is None:
            return SUCCESS
        try:
            existing_claims(pod, self._handle.watch(RESOURCECLAIMS).get)
        except ClaimProblem as problem:
            return unresolvable(str(problem))
        return SUCCESS

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        if not pod.spec.get("resourceClaims"):
            return SKIP
        last = self._last
        if last is not None and last[0] is pod and last[1] is snapshot:
            return last[2]  # called again in the same cycle
        answer = self._prepare(pod, snapshot)
        if isinstance(answer, ClaimsCheck):
            self._last = pod, snapshot, answer
        return answer

    def _prepare(self, pod: PodInfo, snapshot: Snapshot) -> ClaimsCheck | Status:
        known = self._assumed.over(snapshot.devices)
        classes = {name_of(each): each for each in known.all(DEVICE_CLASS)}
        try:
            claims = existing_claims(pod, lambda namespace, name: known.get(RESOURCE_CLAIM, name, namespace))
        except ClaimProblem as problem:
            return unresolvable(str(problem))
        if not claims:
            return SKIP
        wanted = [claim for claim in claims if allocation_of(claim) is None]
        full = [claim for claim in claims if len(consumers_of(claim)) >= MAX_CONSUMERS]
        if not all(is_reserved_for(claim, pod.object) for claim in full):
            return unresolvable("resourceclaim in use")
        for claim in wanted:
            if self._assumed.is_in_flight(claim):
                key = f"{pod.namespace}/{name_of(claim)}"
                return unresolvable(f"resource claim {key} is in the process of being allocated")
            if missing := missing_class(claim, classes):
                return unresolvable(missing)
        if not wanted:
            return ClaimsCheck(claims, None)
        pools = pools_of(known.all(RESOURCE_SLICE), known.all(DEVICE_TAINT_RULE))
        return ClaimsCheck(claims, Allocator(wanted, classes, pools, self._assumed.taken(known)))

    def post_filter(self, pod: PodInfo, snapshot: Snapshot, attempt: Attempt) -> Status:
        check = attempt.checks.get(self.name)
        if not isinstance(check, ClaimsCheck):
            has_reason = self._is_default and not self._is_quiet
            return unschedulable("no new claims to deallocate") if has_reason else unschedulable()
        idle = [claim for claim in check.claims if allocation_of(claim) and _is_idle(claim, pod)]
        if idle and self._handle is not None and any(ELSEWHERE in each.reasons for each in attempt.failed.values()):
            for claim in idle:
                if not all(is_usable(claim, node) for node in snapshot.nodes):
                    self._handle.start(deallocate(self._handle, claim))
                    return unschedulable("deallocation of ResourceClaim completed")
        return unschedulable() if self._is_quiet else unschedulable("still not schedulable")

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        check = self.pre_filter(pod, snapshot)
        return _Scorer(check) if isinstance(check, ClaimsCheck) else SKIP

    def keeps(self, pod: PodInfo, attempt: Attempt) -> bool:
        return isinstance(attempt.checks.get(self.name), ClaimsCheck)

    def reserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> Status:
        check = attempt.checks.get(self.name)
        if not isinstance(check, ClaimsCheck):
            return SUCCESS
        if isinstance(check.allocations(node), Status):
            return failure("claim allocation not found for node")
        for claim in check.allocated(node):
            check.planned[uid_of(claim)] = allocation_of(claim) or {}
            self._assumed.begin(claim)
        return SUCCESS

    def unreserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> None:
        check = attempt.checks.get(self.name)
        if not isinstance(check, ClaimsCheck):
            return
        for claim in check.claims:
            if uid_of(claim) in check.planned:
                self._assumed.end(claim)
            if is_reserved_for(claim, pod.object) and self._handle is not None:
                self._handle.start(release_claim(self._handle, pod, claim))

    def has_work(self, pod: PodInfo, node_name: str, attempt: Attempt) -> bool:
        return self.keeps(pod, attempt)

    async def pre_bind(self, pod: PodInfo, node_name: str, handle: Handle, attempt: Attempt) -> Status:
        check = attempt.checks.get(self.name)
        if not isinstance(check, ClaimsCheck):
            return SUCCESS
        for place, claim in enumerate(check.claims):
            if is_reserved_for(claim, pod.object):
                continue
            try:
                written = await reserve_claim(handle, pod, claim, check.planned.get(uid_of(claim)))
            except WriteFailed as problem:
                return failure(str(problem))
            check.claims[place] = written
            if check.planned.pop(uid_of(claim), None) is not None:
                self._assumed.end(claim, written)
        return SUCCESS

    def hints(self) -> Sequence[EventHint]:
        return (
            EventHint(NODE, Action.ADD | Action.UPDATE_LABELS | Action.UPDATE_ALLOCATABLE, lambda pod, event: True),
            EventHint(RESOURCE_CLAIM, Action.ADD | Action.UPDATE, may_help),
            EventHint(UNSCHEDULED_POD, Action.UPDATE_GENERATED_CLAIMS, has_all_claims),
            EventHint(DEVICE_CLASS, Action.ADD | Action.UPDATE, lambda pod, event: True),
            EventHint(RESOURCE_SLICE, Action.ADD | Action.UPDATE, lambda pod, event: True),
        )


def _is_idle(claim: Document, pod: PodInfo) -> bool:
    """Whether no other Pod uses it."""
    return all(each.get("uid") == pod.uid for each in consumers_of(claim))
