"""The times in which each Service did not answer all requests by its own fault.

It follows the same paths as the lanes, with rules that are derived from the objects. These change at once, so it adds
the gap in which a server has stopped before every kube-proxy can have removed it.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from orrery.cluster import Cluster
from orrery.kernel import SECOND, Kernel
from orrery.machinery.objects import Object, annotations_of, dig
from orrery.machinery.resources import SERVICES
from orrery.node.containerd.running import Running
from orrery.node.events import ContainerChanged
from orrery.run.projections.objects import Objects
from orrery.run.projections.reach.endpoints import ListedEndpoint
from orrery.run.projections.reach.services import ServiceReach
from orrery.run.trials.outcome import Gap, OutageStretch
from orrery.run.trials.pods import WorkloadPods

LEAST_READY = "orrery.dev/least-ready"  # an annotation: with fewer working Pods, the Service is down
SHORTEST_NS = SECOND // 20  # shorter stretches lie between two writes


class UsedEndpoint(NamedTuple):
    """`gap`: why it does not work, or None; then it does from `listens_ns` on."""

    workload: str
    gap: Gap | None
    listens_ns: int


Change = tuple[int, dict[str, UsedEndpoint]]  # a time, and the endpoints that get requests from then on, by UID


class ServiceHistory:
    def __init__(self, cluster: Cluster, objects: Objects, reach: ServiceReach, pods: WorkloadPods) -> None:
        self._kernel = cluster.kernel
        self._lag_ns = cluster.config.proxy.min_sync_period_ns
        self._objects, self._reach, self._pods = objects, reach, pods
        self._changes: dict[str, list[Change]] = {}
        self._servers: dict[tuple[str, str], list[str]] = {}  # container ids, by Service and UID
        self._unlisted: dict[str, list[tuple[str, str, int]]] = {}  # by container: Service, workload, since when
        self._early: dict[str, list[OutageStretch]] = {}
        self._begun_ns = 0

    def begin(self, services: Sequence[str]) -> None:
        self._begun_ns = self._kernel.now_ns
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
                self._servers[key, endpoint.uid] = [each.id for each in servers]
                listens_ns = max((each.started_ns + each.behaviour.ready_ns for each in servers), default=0)
                used[endpoint.uid] = UsedEndpoint(workload, None, listens_ns - self._begun_ns)
            if endpoint.is_terminating:  # it keeps its routes since no other is ready, however long it waits to stop
                self._servers.pop((key, endpoint.uid), None)
        for uid in (uid for uid, each in before.items() if uid not in used and each.gap is None):
            for container in self._servers.pop((key, uid), ()):
                self._unlisted.setdefault(container, []).append((key, before[uid].workload, now_ns))
        if used != before or not changes:
            changes.append((now_ns, used))

    def container_changed(self, event: ContainerChanged) -> None:
        now_ns = event.time_ns - self._begun_ns
        for key, workload, since_ns in self._unlisted.pop(event.container_id, ()) if event.state == "exited" else ():
            if now_ns < since_ns + self._lag_ns:
                stretch = OutageStretch(now_ns, since_ns + self._lag_ns, False, "stopping", (workload,))
                self._early.setdefault(key, []).append(stretch)

    def stretches(self) -> dict[str, tuple[OutageStretch, ...]]:
        found = {}
        for key, changes in self._changes.items():
            stored = self._objects.get(SERVICES, *key.split("/"))
            service = stored.document if stored is not None else {}
            own = [*stretches_of(changes, least_ready(service))]
            if dig(service, "spec", "publishNotReadyAddresses"):  # its clients expect Pods that do not answer
                own = [each._replace(gap="empty") for each in own if each.is_down]
            early = self._early.get(key, ()) if dig(service, "spec", "clusterIP") != "None" else ()
            for each in early:  # a headless Service has no routes
                if not any(_overlap(each, other) for other in own):
                    own.append(each)
            if lasting := [each for each in own if each.until_ns is None or each.until_ns - each.from_ns > SHORTEST_NS]:
                found[key] = tuple(sorted(lasting, key=lambda each: each.from_ns))
        return found


def is_off(kernel: Kernel, node: str) -> bool:
    return node in kernel.hosts and not kernel.hosts[node].up


def serving(reach: ServiceReach, key: str) -> Iterator[tuple[ListedEndpoint, tuple[Running, ...] | None]]:
    """The endpoints that the clients' requests go to, each with the containers that get them. None: it is dead, or no
    client reaches it. A stand-in's own errors do not count, and a shell may open its port when it likes."""
    if (service := reach.services.get(key)) is None:
        return
    reached = {target.ip for route in service.clients for target in route.way.targets}
    refused = {each.target.ip for route in service.clients for each in route.way.obstacles if each.target is not None}
    member = reach.only_member(key)
    for endpoint in (each for each in service.used if member in ("", each.pod)):
        server = service.server_of(endpoint)
        works = server.obstacle is None or server.obstacle.kind in ("starting", "not-listening", "errors")
        yield endpoint, server.containers if works and (endpoint.ip in reached or endpoint.ip not in refused) else None


def _overlap(one: OutageStretch, other: OutageStretch) -> bool:
    return all(a.until_ns is None or b.from_ns < a.until_ns for a, b in ((one, other), (other, one)))


def least_ready(service: Object) -> int:
    least = annotations_of(service).get(LEAST_READY, "")
    return int(least) if least.isdecimal() and len(least) < 6 else 1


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
