"""One run of an application with its mishaps, and what its page was told."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial

from orrery.chaos.diagnosis.applications import NAMESPACE, application_of
from orrery.chaos.diagnosis.endings import EndingWitness
from orrery.chaos.diagnosis.mishaps import CLICKS, KINDS, Mishap, Saboteur, random_mishaps
from orrery.chaos.diagnosis.reasons import ReasonWitness
from orrery.chaos.diagnosis.requests import Witness
from orrery.chaos.script import ScriptedFault
from orrery.cluster import parse
from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND, FlowStarted, TraceEvent
from orrery.machinery.resources import LEASES
from orrery.records.availability import ConsequenceRecord, DowntimeRecord
from orrery.records.frames import Record
from orrery.run.simulation import Simulation

WORKERS = 4
STARTS_S = 22  # until the application runs
AFTER_S = 95  # the last mishap: a lost node's Pods are evicted, and their successors start


@dataclass(slots=True)
class Second:
    """What the page shows at the end of one second. `heartbeats_ns`: when each Lease was last renewed."""

    time_ns: int
    records: dict[str, Record]
    heartbeats_ns: dict[str, int]


class WitnessedRun:
    """`flows`: of the mishaps that have happened."""

    def __init__(self, seed: int, members: int, *, has_witness: bool = True) -> None:
        cluster = f"{{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: {members}, workers: {WORKERS}}}"
        self.run = run = Simulation(seed, parse(cluster), has_digest=False)
        self.application = application_of(seed)
        self.witness = Witness(run, self.application) if has_witness else None
        self.reasons = ReasonWitness(run)
        self.endings = EndingWitness(run)
        if has_witness:
            _ = run.history  # stories need the causes of events
        self.seconds: list[Second] = []
        self.flows: dict[int, ScriptedFault] = {}
        self._effective: set[int] = set()  # flows that have injected a fault or written to etcd
        self._due: list[tuple[int, Callable[[], object]]] = []
        self._clicked: tuple[int, ScriptedFault] | None = None
        run.kernel.trace.subscribe(self._note_flow)
        run.actions.apply(self.application.documents)
        run.kernel.run_for(STARTS_S * SECOND)
        self.begun_ns = run.kernel.now_ns

    def random_script(self) -> list[ScriptedFault]:
        config = self.run.config
        workers, planes = [each.name for each in config.workers], [each.name for each in config.control_planes]
        return random_mishaps(self.run.seed, self.application.services, workers, planes)

    def plan(self, script: Sequence[ScriptedFault]) -> None:
        self._due += [(self.begun_ns + SECOND + fault.at_ns, partial(self._begin, fault)) for fault in script]

    def cancel_plan(self) -> None:
        self._due = []

    def _begin(self, fault: ScriptedFault) -> None:
        self._expect_flows(fault)
        mishap = {**KINDS, **CLICKS}[fault.kind][1](Saboteur(self.run, self.application), *fault.members)
        self.flows[mishap.flow] = fault
        if fault.for_ns:
            self._due.append((self.run.kernel.now_ns + fault.for_ns, partial(self._repair, fault, mishap)))

    def _repair(self, fault: ScriptedFault, mishap: Mishap) -> None:
        self._expect_flows(fault)
        mishap.repair()

    def _expect_flows(self, fault: ScriptedFault) -> None:
        """Credits the flows of the next second to a click. Its repair is a click too, and can cause an outage."""
        if fault.kind in CLICKS:
            self._clicked = (self.run.kernel.now_ns, fault)

    def _note_flow(self, event: TraceEvent) -> None:
        if type(event) is FlowStarted and self._clicked is not None and event.time_ns - self._clicked[0] < SECOND:
            self.flows.setdefault(event.flow, self._clicked[1])
        if type(event) is EtcdApplied or (type(event) is FlowStarted and event.kind == "fault"):
            self._effective.add(event.flow)

    def has_taken_effect(self, fault: ScriptedFault) -> bool:
        """An edit has none if the API server has never got it."""
        return any(each == fault and flow in self._effective for flow, each in self.flows.items() if flow)

    def play_until(self, end_ns: int) -> None:
        kernel = self.run.kernel
        while kernel.now_ns < end_ns:
            due = [work for at_ns, work in self._due if at_ns <= kernel.now_ns]
            self._due = [each for each in self._due if each[0] > kernel.now_ns]
            for work in due:
                work()
            if self.witness is not None:
                self.witness.join_new_clients()
            kernel.run_for(SECOND)
            self.run.store.drain()
            self.reasons.look()
            heartbeats_ns = {each.name: each.changed_ns for each in self.run.projections.objects.all_of(LEASES)}
            self.seconds.append(Second(kernel.now_ns, dict(self.run.store.records), heartbeats_ns))

    def downtimes(self, service: str) -> list[DowntimeRecord]:
        """Oldest first, without those that only count failed requests."""
        found = (each for each in self.run.store.records.values() if isinstance(each, DowntimeRecord))
        own = (each for each in found if each.service == f"{NAMESPACE}/{service}" and not each.is_erring)
        return sorted(own, key=lambda each: each.from_ns)

    def down_ns(self, service: str, from_ns: int, until_ns: int) -> int:
        """For how much of a period all requests to a Service have failed."""
        outages = (each for each in self.downtimes(service) if each.state != "partly")
        return sum(max(0, min(until_ns, each.until_ns or until_ns) - max(from_ns, each.from_ns)) for each in outages)

    @property
    def closing_line(self) -> ConsequenceRecord | None:
        record = self.run.store.records.get("consequence")
        return record if isinstance(record, ConsequenceRecord) else None
