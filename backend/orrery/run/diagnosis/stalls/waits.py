"""The countdowns of nodes and Pods: the reasons that have a deadline, while their components stand behind them."""

from collections.abc import Iterator

from orrery.client.reasons import Reason
from orrery.cluster import Cluster
from orrery.controllers.garbage.pod_gc import PodGarbageCollector
from orrery.controllers.garbage.reasons import OrphansAwaited
from orrery.controllers.manager import ControllerManager
from orrery.controllers.nodes.node_lifecycle import NodeLifecycleController
from orrery.controllers.nodes.reasons import EvictionAwaited, HeartbeatAwaited
from orrery.kernel import SECOND
from orrery.machinery.objects import condition_is_true, pod_is_active
from orrery.machinery.resources import NODES, PODS
from orrery.node.kubelet.reasons import RestartBackOff
from orrery.records.stories import WaitKind, WaitRecord
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS
from orrery.run.diagnosis.faults.silences import ComponentSilences
from orrery.run.facts.objects.reports import Report, Reports
from orrery.run.facts.objects.stored import Objects
from orrery.run.record_store import RecordStore
from orrery.run.words import settings

Timer = HeartbeatAwaited | EvictionAwaited | OrphansAwaited | RestartBackOff


class RunningWaits:
    """At most one wait for each node and Pod."""

    def __init__(
        self, store: RecordStore, cluster: Cluster, objects: Objects, reports: Reports, silences: ComponentSilences
    ) -> None:
        self._store, self._cluster, self._objects = store, cluster, objects
        self._reports, self._silences = reports, silences
        self._looked: tuple[int, int] | None = None
        self.by_address: dict[str, WaitRecord] = {}
        store.polls.append(self._look)

    def _look(self) -> None:
        now_ns = self._cluster.kernel.now_ns
        if (now_ns // SECOND, self._reports.changes) == self._looked:
            return
        self._looked, before = (now_ns // SECOND, self._reports.changes), self.by_address
        self.by_address = {wait.address: wait for wait in (*self._of_pods(), *self._of_nodes())}
        for address in before | self.by_address:
            if before.get(address) != self.by_address.get(address):
                self._touch(now_ns, address)

    def _touch(self, now_ns: int, address: str) -> None:
        self._store.touch(now_ns, f"wait/{address}", lambda: self.by_address.get(address))

    def _holding[R: Reason](self, kind: type[R]) -> list[Report[R]]:
        now_ns = self._cluster.kernel.now_ns
        return [each for each in self._reports.current(kind) if self._silences.holds(each, now_ns)]

    def _of_pods(self) -> Iterator[WaitRecord]:
        for restart in filter(self._is_active, self._holding(RestartBackOff)):
            setting = settings.back_off(round(restart.reason.back_off_s * SECOND))
            yield _wait(f"pod:{restart.about.uid}", "restart", restart.reason, setting)
        for eviction in filter(self._is_active, self._holding(EvictionAwaited)):
            setting = settings.toleration(eviction.reason.toleration_s)
            yield _wait(f"pod:{eviction.about.uid}", "eviction", eviction.reason, setting)

    def _is_active(self, report: Report[Timer]) -> bool:
        pod = self._objects.get(PODS, report.about.namespace, report.about.name)
        return pod is not None and pod_is_active(pod.document)

    def _of_nodes(self) -> Iterator[WaitRecord]:
        for name, awaited in self.awaited_heartbeats():
            yield _wait(f"host:{name}", "not-ready", awaited, settings.node_grace(awaited.grace_s * SECOND))
        for orphans in self._holding(OrphansAwaited):
            yield _wait(f"host:{orphans.about.name}", "collection", orphans.reason, PodGarbageCollector.name)

    def awaited_heartbeats(self) -> Iterator[tuple[str, HeartbeatAwaited]]:
        """The controller reports a heartbeat only once it is late, so it is asked about nodes that cannot send one."""
        now_ns = self._cluster.kernel.now_ns
        manager = self._cluster.parts.get(self._silences.leader(CONTROLLERS, now_ns).source)
        if not self._silences.works(CONTROLLERS, now_ns) or not isinstance(manager, ControllerManager):
            return
        if (controller := manager.running(NodeLifecycleController)) is None:
            return
        late = {each.about.name for each in self._holding(HeartbeatAwaited)}
        for node in self._objects.all_of(NODES):
            if node.name in late or self._silences.of_kubelet(node.name, now_ns):
                awaited = controller.awaited_heartbeat(node.name)
                if awaited is not None and condition_is_true(node.document, "Ready"):
                    yield node.name, awaited


def _wait(address: str, kind: WaitKind, timer: Timer, setting: str) -> WaitRecord:
    return WaitRecord(
        id=f"wait/{address}", address=address, kind=kind, from_ns=timer.from_ns, due_ns=timer.due_ns, setting=setting
    )
