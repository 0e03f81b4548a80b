"""Connects the projections of `facts`, `diagnosis` and `narration` to the trace and to one another.

A projection turns trace events into records for the page. To add one, write a class with `handlers` (a function for
each type of event that it needs) and one line in `Projections`. Projections only read: they never change what is
simulated. An error in one is caught by `orrery.run.guard`, and `rebuilding` restores its records.
"""

from collections.abc import Callable
from typing import Any

from orrery.cluster import Cluster
from orrery.etcd.events import (
    EtcdApplied,
    EtcdCompacted,
    EtcdRestored,
    EtcdWatchChanged,
    LeaseChanged,
    RaftLogChanged,
    RaftSnapshotInstalled,
    RaftStateChanged,
    VoteCast,
    VotesCounted,
)
from orrery.kernel import TraceEvent
from orrery.run.diagnosis.blockages.evidence import PresentEvidence
from orrery.run.diagnosis.blockages.past_evidence import RunEvidence
from orrery.run.diagnosis.chains.inquiry import Testimony, WhyInquiry
from orrery.run.diagnosis.faults.control_plane import ControlPlane
from orrery.run.diagnosis.faults.machines import MachineFaults
from orrery.run.diagnosis.faults.origins import Origins
from orrery.run.diagnosis.faults.silences import ComponentSilences
from orrery.run.diagnosis.services.availability import Availability
from orrery.run.diagnosis.stalls.held_workloads import HeldWorkloads
from orrery.run.diagnosis.stalls.outages import Outages
from orrery.run.diagnosis.stalls.pending_work import PendingWork
from orrery.run.diagnosis.stalls.stuck import StuckObjects
from orrery.run.diagnosis.stalls.waits import RunningWaits
from orrery.run.facts.causal.recorder import FactRecorder
from orrery.run.facts.causal.writes import controller_behind
from orrery.run.facts.etcd.activity import EtcdActivity
from orrery.run.facts.etcd.consensus import Consensus
from orrery.run.facts.etcd.election_timers import ElectionTimers
from orrery.run.facts.etcd.members import EtcdClusterView, standby_members
from orrery.run.facts.etcd.quorum import Quorum
from orrery.run.facts.etcd.safety import Safety
from orrery.run.facts.etcd.timing import TimingAdvice
from orrery.run.facts.etcd.waiting_writes import WaitingWrites
from orrery.run.facts.handlers import handlers_of
from orrery.run.facts.interiors import Interiors
from orrery.run.facts.machines.active_faults import ActiveFaults
from orrery.run.facts.machines.deleted_machines import DeletedMachines
from orrery.run.facts.machines.hosts import Machines
from orrery.run.facts.machines.settings import settings_of
from orrery.run.facts.messages.flows import Flows
from orrery.run.facts.messages.hops import Hops
from orrery.run.facts.messages.standing_watches import StandingWatches
from orrery.run.facts.messages.watch_requests import WatchRequests
from orrery.run.facts.objects.observations import Observations
from orrery.run.facts.objects.reports import Reports
from orrery.run.facts.objects.secret_values import SecretValues
from orrery.run.facts.objects.versions import ObjectVersions
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.facts.scheduling.schedulers import Scheduling
from orrery.run.facts.timeline.component_logs import ComponentLogs
from orrery.run.facts.timeline.marks import Marks
from orrery.run.facts.timeline.metrics import MetricSamples
from orrery.run.facts.timeline.recent_events import RecentEvents
from orrery.run.facts.traffic.dependencies import Dependencies
from orrery.run.facts.traffic.load import RequestLoad
from orrery.run.facts.traffic.ways import Traffic
from orrery.run.facts.workloads.applications import Applications
from orrery.run.facts.workloads.pods_and_nodes import Workloads
from orrery.run.guard import part_of
from orrery.run.narration.flows.progress import FlowProgress
from orrery.run.narration.moments import Moments
from orrery.run.narration.outline import Outlines
from orrery.run.narration.stories.following import Stories
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.subjects.policies import WorkloadPolicies
from orrery.run.narration.subjects.reconciliations import Reconciliations
from orrery.run.narration.subjects.usage import PodUsage
from orrery.run.narration.subjects.volumes import VolumePlaces
from orrery.run.narration.summaries.consequences import Consequences
from orrery.run.narration.summaries.problems import Problems
from orrery.run.narration.why.answers import WhyStories
from orrery.run.projections.rebuilding import GuardedObjects, Rebuilding
from orrery.run.record_store import RecordStore

# A second, standby etcd is shown only inside its own members: these events of it say nothing about the cluster's etcd.
OF_ONE_ETCD: tuple[type[TraceEvent], ...] = (
    EtcdApplied, EtcdCompacted, EtcdRestored, EtcdWatchChanged, LeaseChanged, RaftLogChanged, RaftSnapshotInstalled,
    RaftStateChanged, VoteCast, VotesCounted,
)


class Projections:
    """All projections of one run. Handlers are called in the order of the lines here."""

    def __init__(self, store: RecordStore, cluster: Cluster) -> None:
        self._store = store
        self._cluster = cluster
        kernel = cluster.kernel
        store.clock = lambda: kernel.now_ns
        self._rebuilding = Rebuilding(store, cluster)
        self._handlers: dict[type[TraceEvent], tuple[Callable[[Any], None], ...]] = {}
        etcd = self._add(EtcdClusterView, cluster)
        self.machines = self._add(Machines, store, kernel)
        self.active_faults = self._add(ActiveFaults, store, kernel)
        self.consensus = self._add(Consensus, store, etcd, self.machines)
        self._add(ElectionTimers, store, etcd)
        self._add(TimingAdvice, store, etcd)
        self.quorum = self._add(Quorum, store, etcd)
        self._add(WaitingWrites, store, kernel)
        self.safety = self._add(Safety, store, kernel)
        self.objects = self._add(GuardedObjects, store, cluster)
        self.object_versions = self._add(ObjectVersions, self.objects)
        self.secrets = self._add(SecretValues, kernel, self.objects)
        self.logs = self._add(ComponentLogs, kernel)
        self.observations = self._add(Observations)
        self._add(DeletedMachines, kernel, self.objects, self.machines)
        self.metrics = self._add(MetricSamples, self.objects, self.machines)
        self.load = self._add(RequestLoad, store)
        self.workloads = self._add(Workloads, store, cluster, self.objects, self.machines)
        self.scheduling = self._add(Scheduling, store, self.workloads, self.objects)
        self._add(Applications, store, self.objects)
        self.traffic = self._add(Traffic, store, cluster, self.objects)
        origins = self._add(Origins, kernel, self.objects)
        self.machine_faults = faults = MachineFaults(kernel, origins)
        self.control_plane = plane = ControlPlane(cluster, self.quorum, faults)
        self.reports = self._add(Reports, self.objects)
        silences = self._add(ComponentSilences, store, cluster, faults, plane)
        self.recent = self._add(RecentEvents)
        self._testimony = Testimony(self.reports, silences, self.recent, self.objects.custom)
        self.outages = self._add(Outages, store, cluster, self.machines, self.quorum, plane, self.reports, self.inquire)
        dependencies = self._add(Dependencies, store, cluster, self.objects)
        reach = self._add(ServiceReach, cluster, self.objects, dependencies)
        self.availability = self._add(Availability, store, cluster, self.objects, reach, origins, plane, self.traffic)
        self.availability.on_look = self.outages.update
        self.consequences = self._add(Consequences, store, cluster, self.objects, self.availability, self.outages)
        self.flows = self._add(Flows, store)
        self.hops = self._add(Hops, store, kernel, lambda request: controller_behind(self.causal.log, request))
        self.moments = self._add(Moments, store, kernel, self.objects, self.flows, self.hops, self.availability).log
        self.outlines = self._add(Outlines, self.hops, self.moments)
        self._add(StandingWatches, store)
        self.etcd_activity = self._add(EtcdActivity)
        self.marks = self._add(Marks, store, self.objects)
        self.causal: FactRecorder = self._add(FactRecorder, cluster, self.objects)
        self._add(FlowProgress, store, self.causal.log)
        held = HeldWorkloads(self.objects, self.reports, self.inquire)
        stuck = self._add(StuckObjects, cluster, self.objects, faults, plane, self.causal.log, held, self.inquire)
        self._add(Problems, store, self.availability, self.outages, stuck)
        self.waits = self._add(RunningWaits, store, cluster, self.objects, self.reports, silences)
        self._add(Reconciliations, store, self.reports, silences, self.waits)
        self._add(PodUsage, store, cluster, self.objects)
        self._add(WorkloadPolicies, store, self.objects, self.reports, self.inquire)
        self._add(VolumePlaces, store, self.objects)
        self.pending_work = self._add(PendingWork, self.objects, self.consensus, plane)
        sources = StorySources(
            cluster, self.objects, self.causal.log, self.moments, self.inquire, self.reports, self.availability,
            self.outages, self.quorum, plane, dependencies,
        )
        self.stories = self._add(Stories, store, sources)
        self.watch_requests = self._add(WatchRequests)
        self.interiors = self._add(Interiors, store, self.objects)
        store.touch(kernel.now_ns, "settings", lambda: settings_of(cluster))
        self._all_handlers = self._handlers
        self._standby_members = standby_members(cluster)
        self._standby_handlers = self.interiors.of_etcd_members()
        store.guard.rebuild = self._rebuild
        kernel.trace.sink_failed = lambda sink, error: store.guard.failed(part_of(sink), error)
        kernel.trace.subscribe(self._on_event)

    def begin(self) -> None:
        """Called after the boot: drops the flows and decisions of the boot, and shows the cluster as it is."""
        self.flows.by_number.clear()
        self.scheduling.forget()
        self.hops.forget()
        self.moments.forget()
        self.machines.show_all()
        self._store.begin()

    def why_at(self, at_ns: int) -> WhyStories:
        """Returns the answers of *Why?* for one instant."""
        return WhyStories(
            self.inquire(at_ns), self.objects, self.object_versions, self.causal.log, self.availability, self.outages
        )

    def inquire(self, at_ns: int | None = None) -> WhyInquiry:
        """Returns what is known about the reasons at an instant, or now."""
        if at_ns is None:
            return WhyInquiry(PresentEvidence(self._cluster, self.objects, self.causal.log), self._testimony)
        evidence = RunEvidence(self._cluster, self.objects, self.object_versions, self.causal.log, at_ns)
        return WhyInquiry(evidence, self._testimony)

    def repeat_began(self, until_ns: int) -> None:
        """No event reports that "Try again" begins to repeat faults."""
        tell = self.consequences.repeat_began
        self._store.guard.call(part_of(tell), tell, until_ns, otherwise=None)

    def _add[P](self, kind: Callable[..., P], *arguments: Any) -> P:
        projection = self._rebuilding.make(kind, *arguments)
        for event_type, handlers in handlers_of(projection).items():
            self._handlers[event_type] = (*self._handlers.get(event_type, ()), *handlers)
        return projection

    def _on_event(self, event: TraceEvent) -> None:
        if event.source in self._standby_members and type(event) in OF_ONE_ETCD:
            inside = self._standby_handlers.get(type(event))
            if inside is not None:
                self._store.guard.call(part_of(inside), inside, event, otherwise=None)
            return
        for handler in self._handlers.get(type(event), ()):
            try:
                handler(event)
            except Exception as error:
                self._failed(part_of(handler), error)

    def _failed(self, part: str, error: Exception) -> None:
        guard = self._store.guard
        guard.failed(part, error)
        if guard.is_off(part):
            self._handlers = {
                kind: tuple(handler for handler in handlers if part_of(handler) != part)
                for kind, handlers in self._handlers.items()
            }

    def _rebuild(self, part: str) -> None:
        guard = self._store.guard
        self._handlers = {
            kind: tuple(handler for handler in handlers if not guard.is_off(part_of(handler)))
            for kind, handlers in self._all_handlers.items()
        }
        self._rebuilding.rebuild(part)
