"""The projection that gives events and writes to the rules, and tells the page how far each flow's story has come."""

from collections.abc import Callable
from typing import Any

from orrery.apiserver.events import RequestAudited
from orrery.client.events import LeadershipChanged
from orrery.cluster import Cluster
from orrery.cluster.events import BackendChanged
from orrery.etcd.events import EtcdApplied, RaftStateChanged
from orrery.kernel import FlowStarted, ProcessStarted, TraceEvent
from orrery.machinery.resources import EVENTS, LEASES, PODS, PRIORITYCLASSES
from orrery.node.events import ContainerChanged, ImagePulled, ProbeResult, ProgramFaultChanged
from orrery.records.stories import StoryRecord
from orrery.run.events.causes import CauseChains
from orrery.run.projections.flows import FLOWS_KEPT
from orrery.run.projections.handlers import Handlers
from orrery.run.projections.objects import Objects, Stored
from orrery.run.record_store import RecordStore
from orrery.run.stories.actions import ActionRules
from orrery.run.stories.components import ComponentRules
from orrery.run.stories.lines import line_of
from orrery.run.stories.objects import ObjectRules
from orrery.run.stories.pods import PodRules
from orrery.run.stories.steps import StepLog, StoryStep
from orrery.scheduler.events import SchedulingDecision


class StoryRecorder:
    """Records nothing before `begin`, because steps need the causes of events."""

    def __init__(self, store: RecordStore, cluster: Cluster, objects: Objects) -> None:
        self._store = store
        self.log = log = StepLog()
        self._actions = ActionRules(log, cluster.kernel)
        self._components = components = ComponentRules(log, cluster)
        self._objects = ObjectRules(log, cluster)
        self._pods = pods = PodRules(log, cluster, objects)
        self._rules: dict[type[TraceEvent], Callable[[Any], None]] = {
            FlowStarted: self._flow_started,
            ProcessStarted: lambda event: self._actions.restarted(event.source, event.time_ns),
            RaftStateChanged: components.raft_changed,
            LeadershipChanged: components.leadership_changed,
            BackendChanged: components.backend_changed,
            RequestAudited: self._answered,
            SchedulingDecision: pods.decided,
            ImagePulled: pods.pulled,
            ContainerChanged: pods.container_changed,
            ProbeResult: pods.probed,
            ProgramFaultChanged: self._actions.program_fault_changed,
        }
        self._counts: dict[int, int] = {}  # of the steps of the latest flows
        log.listeners.append(self._added)
        objects.watch(self._changed)

    def begin(self, causes: CauseChains) -> None:
        self.log.causes, self.log.began_ns = causes, self._store.clock()

    def handlers(self) -> Handlers:
        return dict.fromkeys(self._rules, self._on_event)

    def _on_event(self, event: TraceEvent) -> None:
        if self.log.began_ns is not None:
            self._rules[type(event)](event)

    def _flow_started(self, event: FlowStarted) -> None:
        if event.kind == "election":
            self._components.stood(event)
        else:
            self._actions.started(event)

    def _answered(self, event: RequestAudited) -> None:
        self._components.answered(event)
        self._pods.answered(event)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        if either is None or either.resource is LEASES or self.log.began_ns is None:
            return
        if either.resource not in (EVENTS, PRIORITYCLASSES):
            self._actions.wrote(event.flow, f"{either.resource.plural}/{either.name}")
        if either.resource is PODS:
            self._pods.changed(event, before, after)
        elif either.resource is not EVENTS:
            self._objects.changed(event, before, after)
        elif before is None:
            self._pods.reported(event, either.document)
            self._objects.reported(event, either.document)

    def _added(self, step: StoryStep) -> None:
        for flow in step.flows:
            self._counts[flow] = self._counts.get(flow, 0) + 1
            self._touch(flow, self._counts[flow], step)
        while len(self._counts) > FLOWS_KEPT:
            del self._counts[oldest := next(iter(self._counts))]
            self._store.touch(step.time_ns, f"story/{oldest}", lambda: None)

    def _touch(self, flow: int, count: int, step: StoryStep) -> None:
        key = f"story/{flow}"
        self._store.touch(step.time_ns, key, lambda: StoryRecord(id=key, flow=flow, steps=count, latest=line_of(step)))
