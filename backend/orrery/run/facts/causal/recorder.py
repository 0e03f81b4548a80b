"""The projection that gives events and writes to the rules."""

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
from orrery.run.events.causes import CauseChains
from orrery.run.facts.causal.actions import ActionRules
from orrery.run.facts.causal.components import ComponentRules
from orrery.run.facts.causal.log import FactLog
from orrery.run.facts.causal.objects import ObjectRules
from orrery.run.facts.causal.pods import PodRules
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.scheduler.events import SchedulingDecision


class FactRecorder:
    """Records nothing before `begin`, because facts need the causes of events."""

    def __init__(self, cluster: Cluster, objects: Objects) -> None:
        self._kernel = cluster.kernel
        self.log = log = FactLog()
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
        objects.watch(self._changed)

    def begin(self, causes: CauseChains) -> None:
        self.log.causes, self.log.began_ns = causes, self._kernel.now_ns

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
