"""A cluster without a page: it settles, then meets one failure and tells what that did."""

from collections.abc import Callable, Collection, Iterator
from typing import Any

from orrery.cluster import ClusterConfig, build
from orrery.cluster.program_flags import CONTROLLER_MANAGER
from orrery.etcd.events import EtcdApplied
from orrery.kernel import HOUR, MINUTE, SECOND, Kernel, TraceEvent
from orrery.machinery.objects import key_of, name_of
from orrery.machinery.resources import ENDPOINTSLICES
from orrery.node.events import ContainerChanged
from orrery.run.diagnosis.blockages.evidence import PresentEvidence
from orrery.run.diagnosis.blockages.pods import of_pod
from orrery.run.diagnosis.blockages.workloads import of_refusal
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.facts.traffic.dependencies import Dependencies
from orrery.run.record_store import RecordStore
from orrery.run.trials.actions import TrialActions, key_with_kind
from orrery.run.trials.failures import TrialFailure
from orrery.run.trials.layout import ClusterLayout, has_started, layout_of, owners_in, why_not_ready
from orrery.run.trials.outcome import FailureOutcome, Obstacle, PodStep, StuckWorkload
from orrery.run.trials.pods import WorkloadPod, WorkloadPods
from orrery.run.trials.stretches import ServiceHistory, is_off
from orrery.scheduler.engine_choice import load_for

STEP_NS = 2 * SECOND
STABLE_NS = 35 * SECOND  # in which no Pod changes, before a cluster counts as settled
STARTS_WITHIN_NS = 2 * MINUTE  # beyond the delays that a Pod asks for
PATIENCE_NS = 7 * MINUTE  # longer than any wait of Kubernetes' own: a dead node's disk is detached after six
RETRIES_WITHIN_NS = 17 * MINUTE  # the longest back-off of a controller
LONGEST_NS = 3 * HOUR  # of one failure, or of one node's upgrade


class Testbed:
    """`longest_wait_ns`: the longest delay that the application asks for, such as a grace period. `parks`: periodic
    work that changes nothing waits; with `keeps_leases` also the renewal of Leases, and without `has_traffic` the
    network's daemons (`orrery.kernel.parking`)."""

    __test__ = False  # for pytest, which would take it for a test

    def __init__(
        self, seed: int, config: ClusterConfig, longest_wait_ns: int = 0, *, parks: bool = False,
        keeps_leases: bool = False, has_traffic: bool = True,
    ) -> None:
        self.kernel = kernel = Kernel(seed)
        kernel.trace.hashing = False
        kernel.parking.is_on, kernel.parking.keeps_leases = parks, keeps_leases
        kernel.parking.has_traffic = has_traffic
        if parks:
            config = _without_idle_work(config)
        self.cluster = cluster = build(kernel, config)
        self.actions = TrialActions(cluster)
        store = RecordStore()
        self.objects = Objects(store)
        self._pods = WorkloadPods(self.objects)
        self._reach = ServiceReach(cluster, self.objects, Dependencies(store, cluster, self.objects), is_derived=True)
        self._history = ServiceHistory(cluster, self._reach, self._pods)
        self._longest_wait_ns = longest_wait_ns
        self.patience_ns = max(PATIENCE_NS, longest_wait_ns + STARTS_WITHIN_NS)
        self.settling_ns = 0  # how long the last `settle` took
        self._handlers: dict[type[TraceEvent], list[Callable[[Any], object]]] = {
            ContainerChanged: [self._history.container_changed]
        }
        for handlers in (self.objects.handlers(), self._reach.handlers()):
            for kind, handler in handlers.items():
                self._handlers.setdefault(kind, []).append(handler)
        self.objects.watch(self._object_changed)
        kernel.trace.subscribe(self._on_event)
        load_for(len(config.workers))
        cluster.boot()
        kernel.trace.enabled, kernel.trace.kept = not parks, dict.fromkeys(self._handlers)

    def _on_event(self, event: TraceEvent) -> None:
        if (handlers := self._handlers.get(type(event))) is not None:
            for handler in handlers:
                handler(event)
            if type(event) is not EtcdApplied:
                self.kernel.parking.note_change()

    def _object_changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if after is not None and after.resource is ENDPOINTSLICES:
            self.kernel.parking.note_change()

    @property
    def ready_ns(self) -> int:
        """When the last Pod has become ready."""
        return self._pods.progress_ns

    def settle(self) -> ClusterLayout:
        """Runs until every workload is ready and stays so, or none makes progress any more."""
        kernel, pods = self.kernel, self._pods
        begun_ns = kernel.now_ns
        while kernel.now_ns - begun_ns < LONGEST_NS:
            kernel.run_for(STEP_NS)
            if self.actions.is_busy or kernel.now_ns - max(begun_ns, pods.progress_ns) < STABLE_NS:
                continue
            if kernel.now_ns - max(begun_ns, pods.progress_ns) > STARTS_WITHIN_NS + self._longest_wait_ns:
                break
            if kernel.now_ns - pods.changed_ns >= STABLE_NS and self._is_all_ready():
                break
        self.settling_ns = kernel.now_ns - begun_ns
        return layout_of(self.cluster, self.objects, self._reach, pods, self.actions.refused)

    def _is_all_ready(self) -> bool:
        by_workload = self._pods.by_workload
        return all(has_started(self.cluster, pod) and not pod.is_leaving for pod in self._pods.by_uid.values()) and all(
            len(by_workload.get(key_with_kind(owner), ())) >= wanted for owner, wanted in owners_in(self.objects)
        )

    def attempt(self, failure: TrialFailure, layout: ClusterLayout) -> FailureOutcome:
        """Runs until everything that was ready has recovered, or nothing more will change."""
        kernel, pods, actions = self.kernel, self._pods, self.actions
        wanted = {key: each.wanted for key, each in layout.workloads.items() if not each.problem}
        rolled = failure.targets if failure.kind == "rollout" else ()
        begun_ns = ended_ns = kernel.now_ns
        patience_ns, looked_ns = self.patience_ns, -1
        pods.forget_history()
        self._history.begin(layout.services)
        actions.begin(failure, patience_ns // SECOND)
        while kernel.now_ns - ended_ns < LONGEST_NS:
            kernel.run_for(STEP_NS)
            if actions.is_busy:
                ended_ns, looked_ns = kernel.now_ns if failure.kind == "upgrade" else ended_ns, -1
                continue
            if looked_ns < pods.changed_ns + STEP_NS:
                looked_ns = kernel.now_ns
                if not self._history.has_dead_endpoints() and not any(self._lacking(wanted, rolled, begun_ns)):
                    kernel.run_for(STEP_NS)  # for the last endpoints
                    break
            is_retried = any(key in wanted for key in pods.warnings)
            if kernel.now_ns - max(begun_ns, pods.progress_ns) > max(patience_ns, RETRIES_WITHIN_NS * is_retried):
                break
        stuck = (*self._not_evicted(), *(self._stuck(key) for key in self._lacking(wanted, rolled, begun_ns)))
        return FailureOutcome(
            failure, kernel.now_ns - begun_ns, self._history.stretches(), stuck, self._steps(begun_ns),
            (*pods.has_waited,), actions.stopped or self._bug(), (*pods.all_stopped,),
        )

    def _bug(self) -> str:
        bugs = self.kernel.faults.bugs
        return f"internal error in {bugs[0][0]}: {bugs[0][1]!r}"[:300] if bugs else ""

    def _steps(self, begun_ns: int) -> dict[str, tuple[PodStep, ...]]:
        steps = self._pods.steps
        return {key: tuple(step._replace(at_ns=step.at_ns - begun_ns) for step in steps[key]) for key in steps}

    def _alive(self, workload: str) -> list[WorkloadPod]:
        return [pod for pod in self._pods.by_workload.get(workload, {}).values() if not is_off(self.kernel, pod.node)]

    def _lacking(self, wanted: dict[str, int], rolled: Collection[str], begun_ns: int) -> Iterator[str]:
        """The workloads that have not recovered. A DaemonSet needs no Pod for a node that is lost."""
        for key, count in wanted.items():
            alive = self._alive(key)
            old = key in rolled and any(pod.created_ns < begun_ns for pod in alive)
            is_short = len(alive) < count and (key in rolled or "/DaemonSet/" not in key)
            if old or is_short or not all(pod.is_ready and not pod.is_leaving for pod in alive):
                yield key

    def _not_evicted(self) -> Iterator[StuckWorkload]:
        staying = self.actions.staying
        for pod in self._pods.by_uid.values() if staying else ():
            if (message := staying.get(key_of(pod.document))) is not None:
                yield StuckWorkload(pod.workload, "not-evicted", name_of(pod.document), pod.node, message)

    def _stuck(self, workload: str) -> StuckWorkload:
        pods, evidence = self._pods, PresentEvidence(self.cluster, self.objects)
        for pod in (each for each in self._alive(workload) if not each.is_ready):
            obstacle: Obstacle = "not-ready" if pod.node else "no-node"
            message, found = why_not_ready(pod, pods), of_pod(evidence, pod.document)
            return StuckWorkload(workload, obstacle, name_of(pod.document), pod.node, message, found)
        if workload in pods.warnings:
            owner = next((each for each, _ in owners_in(self.objects) if key_with_kind(each) == workload), None)
            found = of_refusal(evidence, owner, pods.warnings[workload]) if owner is not None else None
            return StuckWorkload(workload, "not-created", "", "", pods.warnings[workload], found)
        dead = next((pod for pod in pods.by_workload.get(workload, {}).values() if is_off(self.kernel, pod.node)), None)
        if dead is not None:
            return StuckWorkload(workload, "not-replaced", name_of(dead.document), dead.node, "")
        if "/Pod/" in workload:
            return StuckWorkload(workload, "not-replaced", workload.rpartition("/")[2], "", "")
        return StuckWorkload(workload, "not-ready", "", "", "")


def _without_idle_work(config: ClusterConfig) -> ClusterConfig:
    """Nothing in a check reads the Endpoints that EndpointSlices have replaced."""
    flags = {**config.extra_args.get(CONTROLLER_MANAGER, {})}
    flags["controllers"] = f"-endpoints,-endpointslice-mirroring,{flags.get('controllers', '*')}"
    return config.replace(extra_args={**config.extra_args, CONTROLLER_MANAGER: flags})
