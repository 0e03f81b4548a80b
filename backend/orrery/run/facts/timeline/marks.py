"""The marks of the timeline: important events, such as an election or a fault.

The page has the text for each kind of mark.
"""

from orrery.apiserver.events import BudgetExceeded
from orrery.etcd.events import EtcdApplied, RaftStateChanged, VotesCounted
from orrery.images.addons.events import AlertsNotified
from orrery.kernel import MINUTE, FlowStarted, HostDeleted, ProcessExited, ProcessStarted
from orrery.machinery.objects import dig, find_condition, pod_is_ready
from orrery.machinery.resources import DEPLOYMENTS, NODES, PODS
from orrery.node.events import ProgramFaultChanged
from orrery.node.kubelet.registration import shutdown
from orrery.records.flows import Mark, MarkKind
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.machines.open_faults import OpenFaults, is_repair
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.run.record_store import RecordStore
from orrery.scheduler.events import BindingPhase, SchedulingDecision


class Marks:
    """Turns events into marks."""

    def __init__(self, store: RecordStore, objects: Objects) -> None:
        self._store = store
        self._count = 0
        self._troubles = OpenFaults()
        self._leaders: dict[str, int] = {}  # leader: its term
        self._candidates: dict[str, int] = {}  # member: term of its last election
        self._pending: dict[str, str] = {}  # Pod: the last reason why it has no node
        self._budget_ns: dict[str, int] = {}  # what the run has too much of: when that was last marked
        objects.watch(self._changed)

    def handlers(self) -> Handlers:
        return {
            FlowStarted: self._flow_started,
            HostDeleted: self._host_deleted,
            ProcessStarted: self._process_started,
            ProcessExited: self._process_exited,
            ProgramFaultChanged: self._program_fault_changed,
            RaftStateChanged: self._raft_changed,
            VotesCounted: self._votes_counted,
            SchedulingDecision: self._decided,
            BindingPhase: self._phase,
            AlertsNotified: self._notified,
            BudgetExceeded: self._over_budget,
        }

    def _mark(
        self, t_ns: int, flow: int, kind: MarkKind, subject: str, *, prominent: bool = False,
        over: tuple[int, ...] = (), **args: str | int,
    ) -> None:
        self._count += 1
        self._store.mark(
            Mark(
                id=self._count, t_ns=t_ns, kind=kind, flow=flow, subject=subject, args=args, over=over,
                prominent=prominent,
            )
        )

    # -- people

    def _flow_started(self, event: FlowStarted) -> None:
        if event.kind == "fault":
            fault = event.title.partition(" ")[0]
            self._mark(
                event.time_ns, event.flow, "heal" if is_repair(fault) else "fault", event.subject, prominent=True,
                over=self._troubles.follow(self._count + 1, fault, event.subject), fault=fault,
            )
        elif event.kind == "request":
            self._mark(event.time_ns, event.flow, "request", event.subject, title=event.title)

    def _host_deleted(self, event: HostDeleted) -> None:
        over = self._troubles.end_on(event.source)
        self._mark(event.time_ns, event.flow, "delete", event.source, prominent=True, over=over, what="Node")

    def _process_started(self, event: ProcessStarted) -> None:
        """A supervisor restarts a process that hangs: nobody had to repair it."""
        if self._troubles.has(event.source):
            over = self._troubles.follow(self._count + 1, "restart-process", event.source)
            self._mark(event.time_ns, event.flow, "heal", event.source, over=over, fault="restart-process")

    def _program_fault_changed(self, event: ProgramFaultChanged) -> None:
        """Such a fault also ends without a repair, with its container or Pod."""
        repair, place = f"heal-{event.fault}", f"{event.pod}/{event.container}"
        if not event.is_present and (over := self._troubles.follow(self._count + 1, repair, place)):
            ended = "memory" if event.is_out_of_memory else "container"
            self._mark(event.time_ns, event.flow, "heal", place, over=over, fault=repair, ended=ended)

    def _process_exited(self, event: ProcessExited) -> None:
        if event.source in self._leaders:
            term = self._leaders.pop(event.source)
            self._mark(event.time_ns, event.flow, "no-leader", event.source, prominent=True, term=term)
        if not event.crashed and event.restart_ns:
            self._mark(event.time_ns, event.flow, "component-crash", event.source, prominent=True, reason=event.reason)

    # -- consensus

    def _raft_changed(self, event: RaftStateChanged) -> None:
        member = event.member
        if event.role == "leader":
            self._leaders = {member: event.term}
            self._mark(event.time_ns, event.flow, "leader", member, prominent=True, term=event.term)
        elif self._leaders.pop(member, None) is not None:
            self._mark(event.time_ns, event.flow, "no-leader", member, prominent=True, term=event.term)

    def _votes_counted(self, event: VotesCounted) -> None:
        if not event.pre and self._candidates.get(event.member) != event.term:
            self._candidates[event.member] = event.term
            self._mark(event.time_ns, event.flow, "election", event.member, term=event.term, needed=event.needed)

    # -- objects

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is DEPLOYMENTS:
            self._deployment(event, before, after)
        elif either.resource is NODES and before is not None and after is not None:
            self._node(event, before, after)
        elif either.resource is PODS:
            self._pod(event, before, after)

    def _deployment(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if after is None:
            assert before is not None
            self._mark(event.time_ns, event.flow, "delete", _key(before), prominent=True, what="Deployment")
            return
        replicas = dig(after.document, "spec", "replicas", default=1)
        if before is None:
            self._mark(event.time_ns, event.flow, "deploy", _key(after), prominent=True, replicas=replicas)
        elif (was := dig(before.document, "spec", "replicas", default=1)) != replicas:
            self._mark(event.time_ns, event.flow, "scale", _key(after), prominent=True, replicas=replicas, before=was)

    def _node(self, event: EtcdApplied, before: Stored, after: Stored) -> None:
        was, now = readiness(before.document), readiness(after.document)
        if was == now:
            return
        kind: MarkKind = "node-ready" if now == "True" else "node-not-ready"
        self._mark(event.time_ns, event.flow, kind, after.name, prominent=True, status=now)

    def _pod(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if after is None:
            assert before is not None
            self._pending.pop(_key(before), None)
            return
        pod = after.document
        if pod_is_ready(pod) and (before is None or not pod_is_ready(before.document)):
            node = str(dig(pod, "spec", "nodeName", default=""))
            self._mark(event.time_ns, event.flow, "pod-running", _key(after), node=node)
        target = find_condition(pod, "DisruptionTarget")
        if target is not None and (before is None or find_condition(before.document, "DisruptionTarget") is None):
            self._mark(
                event.time_ns, event.flow, "eviction", _key(after), prominent=True,
                node=str(dig(pod, "spec", "nodeName", default="")), reason=str(target.get("reason", "")),
                shutdown=int(target.get("message") == shutdown.ENDED.message),
            )

    def _over_budget(self, event: BudgetExceeded) -> None:
        """Controllers try again and again, so there is at most one mark a minute."""
        if event.time_ns >= self._budget_ns.get(event.what, -MINUTE) + MINUTE:
            self._budget_ns[event.what] = event.time_ns
            self._mark(event.time_ns, event.flow, "budget", event.what, prominent=True, limit=event.limit)

    # -- scheduling

    def _decided(self, event: SchedulingDecision) -> None:
        """Each retry ends in a decision, but a Pod that stays pending for the same reason gets only one mark."""
        if event.selected is None:
            preemption = event.preemption
            if preemption is not None and preemption.victims:
                self._pending[event.pod] = event.message
                self._mark(
                    event.time_ns, event.flow, "nominated", event.pod, prominent=True, node=preemption.node,
                    victims=len(preemption.victims),
                )
                return
            if self._pending.get(event.pod) == event.message:
                return
            self._pending[event.pod] = event.message
            self._mark(
                event.time_ns, event.flow, "unschedulable", event.pod, prominent=True, nodes=event.all_nodes,
                message=event.message,
            )
            return
        self._pending.pop(event.pod, None)
        total = next((node.total for node in event.nodes if node.node == event.selected), None)
        self._mark(
            event.time_ns, event.flow, "scheduled", event.pod, node=event.selected, score=total or 0,
            nodes=event.feasible, ties=event.ties, restored=int(event.is_restored),
        )

    def _phase(self, event: BindingPhase) -> None:
        if event.code == "Wait":
            self._mark(
                event.time_ns, event.flow, "permit-wait", event.pod, prominent=True, node=event.node,
                plugin=", ".join(plugin for plugin, _ in event.plugins),
            )

    # -- add-ons

    def _notified(self, event: AlertsNotified) -> None:
        alerts = ", ".join(event.names)
        self._mark(
            event.time_ns, event.flow, "alert" if event.status == "firing" else "alert-resolved", alerts,
            prominent=True, receiver=event.receiver, alerts=alerts, summary=event.summary,
        )


def _key(stored: Stored) -> str:
    return f"{stored.namespace}/{stored.name}"
