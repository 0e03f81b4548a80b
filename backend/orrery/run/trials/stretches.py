"""The times in which each Service did not answer all requests by its own fault.

It follows the same paths as the lanes, with rules that are derived from the objects. These change instantly, so
`shutdown_gaps` adds the time that real routes need to catch up.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from orrery.cluster import Cluster
from orrery.kernel import SECOND, Kernel
from orrery.node.events import ContainerChanged
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.trials.outcome import Gap, OutageStretch
from orrery.run.trials.pods import WorkloadPods
from orrery.run.trials.services import PlacedService, serving, stranded_nodes
from orrery.run.trials.shutdown_gaps import ShutdownGaps

SHORTEST_NS = SECOND // 20  # shorter stretches lie between two writes


class UsedEndpoint(NamedTuple):
    """`gap`: why it does not work, or None; then it does from `listens_ns` on."""

    workload: str
    gap: Gap | None
    listens_ns: int


Change = tuple[int, dict[str, UsedEndpoint]]  # a time, and the endpoints that get requests from then on, by UID


class ServiceHistory:
    def __init__(self, cluster: Cluster, reach: ServiceReach, pods: WorkloadPods) -> None:
        self._kernel = cluster.kernel
        self._reach, self._pods = reach, pods
        self._shutdowns = ShutdownGaps(cluster)
        self._services: Mapping[str, PlacedService] = {}
        self._changes: dict[str, list[Change]] = {}
        self._stranded: dict[str, dict[str, OutageStretch]] = {}  # at present, by Service and node
        self._were_stranded: dict[str, list[OutageStretch]] = {}
        self._begun_ns = 0

    def begin(self, services: Mapping[str, PlacedService]) -> None:
        self._begun_ns, self._services = self._kernel.now_ns, services
        self._changes = {key: [] for key in services}
        self._reach.on_change = self._changed
        self._reach.update()
        for key in services:
            self._note(key)

    def _changed(self, goes_on: bool) -> None:
        for key in self._reach.update():
            self._note(key)

    def has_dead_endpoints(self) -> bool:
        return any(each.gap for changes in self._changes.values() for each in changes[-1][1].values())

    def _note(self, key: str) -> None:
        if (changes := self._changes.get(key)) is None:
            return
        now_ns, used = self._kernel.now_ns - self._begun_ns, {}
        before = changes[-1][1] if changes else {}
        for endpoint, servers in serving(self._reach, key):
            known, pod = before.get(endpoint.uid), self._pods.by_uid.get(endpoint.uid)
            workload = pod.workload if pod is not None else known.workload if known else ""
            if servers is None:
                used[endpoint.uid] = UsedEndpoint(
                    workload, "dead" if is_off(self._kernel, endpoint.node) else "stopping", 0
                )
            elif known is not None and known.gap is None:
                used[endpoint.uid] = known
            else:
                if pod is not None:
                    self._shutdowns.routed(key, pod, servers)
                listens_ns = max((each.started_ns + each.behaviour.ready_ns for each in servers), default=0)
                used[endpoint.uid] = UsedEndpoint(workload, None, listens_ns - self._begun_ns)
            if endpoint.is_terminating:  # it keeps its routes since no other is ready, however long it waits to stop
                self._shutdowns.forget(key, endpoint.uid)
        for uid in (uid for uid, each in before.items() if uid not in used and each.gap is None):
            nodes = (pod.node for pod in map(self._pods.by_uid.get, used) if pod is not None)
            self._shutdowns.unrouted(self._services[key], uid, now_ns, nodes)
        if used != before or not changes:
            changes.append((now_ns, used))
        self._note_stranded(key, now_ns)

    def _note_stranded(self, key: str, now_ns: int) -> None:
        nodes, present = stranded_nodes(self._reach, key), self._stranded.setdefault(key, {})
        for node in [node for node in present if node not in nodes]:
            self._were_stranded.setdefault(key, []).append(present.pop(node)._replace(until_ns=now_ns))
        for node in nodes:
            present.setdefault(node, OutageStretch(now_ns, None, False, "stranded", self._services[key].workloads))

    def container_changed(self, event: ContainerChanged) -> None:
        if event.state == "exited":
            self._shutdowns.exited(event.container_id, event.time_ns - self._begun_ns)

    def stretches(self) -> dict[str, tuple[OutageStretch, ...]]:
        found = {}
        for key, changes in self._changes.items():
            service = self._services[key]
            own = [*stretches_of(changes, service.least_ready)]
            if service.spec.get("publishNotReadyAddresses"):
                own = [
                    each._replace(gap="empty" if each.is_down else "unready")
                    for each in own if each.is_down or not service.is_for_discovery
                ]
            own += (*self._were_stranded.get(key, ()), *self._stranded[key].values())
            for each in self._shutdowns.gaps.get(key, ()):
                if not any(_overlap(each, other) for other in own):
                    own.append(each)
            if lasting := [each for each in own if each.until_ns is None or each.until_ns - each.from_ns > SHORTEST_NS]:
                found[key] = tuple(sorted(lasting, key=lambda each: each.from_ns))
        return found


def is_off(kernel: Kernel, node: str) -> bool:
    return node in kernel.hosts and not kernel.hosts[node].up


def _overlap(one: OutageStretch, other: OutageStretch) -> bool:
    return all(a.until_ns is None or b.from_ns < a.until_ns for a, b in ((one, other), (other, one)))


def stretches_of(changes: Sequence[Change], least: int) -> Iterator[OutageStretch]:
    """`least`: how many endpoints must work. A stretch keeps the gap with which it began."""
    present: OutageStretch | None = None
    worked: tuple[str, ...] = ()
    for at_ns, used in _instants(changes):
        gaps = [(each.gap or "starting", each.workload) for each in used if each.gap or each.listens_ns > at_ns]
        is_down = len(used) - len(gaps) < least
        if present is not None and (is_down != present.is_down or not (is_down or gaps)):
            yield present._replace(until_ns=at_ns)
            present = None
        if present is None and (is_down or gaps):
            gap: Gap = min((gap for gap, _ in gaps), default="empty")
            blamed = worked if is_down and gap != "starting" else ()
            present = OutageStretch(at_ns, None, is_down, gap, blamed or tuple(dict.fromkeys(name for _, name in gaps)))
        if not is_down:
            worked = tuple(dict.fromkeys(each.workload for each in used))
    if present is not None:
        yield present


def _instants(changes: Sequence[Change]) -> Iterator[tuple[int, list[UsedEndpoint]]]:
    """The changes, and between them the instants at which a server begins to listen."""
    for (from_ns, used), (until_ns, _) in pairwise((*changes, (1 << 62, {}))):
        starts = sorted(each.listens_ns for each in used.values() if from_ns < each.listens_ns < until_ns)
        yield from ((at_ns, [*used.values()]) for at_ns in (from_ns, *starts) if from_ns < until_ns)
