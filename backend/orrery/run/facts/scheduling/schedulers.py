"""Scheduling: profiles, queues, decisions and bindings as records."""

from collections.abc import Sequence
from dataclasses import dataclass

from orrery.etcd.events import EtcdApplied
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.records.scheduling import (
    BindingRecord,
    Hints,
    NominatedPod,
    PermitPod,
    PermitWait,
    Point,
    ProfileView,
    QueueRecord,
    SchedulerRecord,
    WaitingPod,
)
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.scheduling.decisions import decision_record
from orrery.run.facts.scheduling.placements import Placements
from orrery.run.facts.workloads.pods_and_nodes import Workloads
from orrery.run.record_store import RecordStore
from orrery.scheduler.events import (
    BindingEnded,
    BindingPhase,
    BindingRequested,
    OnPermit,
    PreemptionPhase,
    QueueChanged,
    SchedulerStarted,
    SchedulingDecision,
    Waiting,
)

DECISIONS_KEPT = 60


@dataclass(slots=True)
class _Binding:
    event: BindingRequested
    answer: BindingEnded | None = None
    stored_ns: int | None = None
    revision: int | None = None


class Scheduling:
    """Keeps the records of the last decisions and their bindings."""

    def __init__(self, store: RecordStore, workloads: Workloads, objects: Objects) -> None:
        self._store = store
        self._workloads = workloads
        self._kept: list[int] = []
        self._placements = Placements(store)
        self._profiles: dict[str, dict[str, SchedulerStarted]] = {}  # by component and name, in order
        self._bindings: dict[int, _Binding] = {}  # by the decision's event
        self._binding_of: dict[str, int] = {}  # by the Pod's uid, until it is stored
        objects.watch(self._changed)

    def handlers(self) -> Handlers:
        return {
            SchedulerStarted: self._started,
            SchedulingDecision: self._decided,
            BindingRequested: self._binding_requested,
            BindingEnded: self._binding_ended,
            BindingPhase: self._placements.phase,
            PreemptionPhase: self._placements.preemption,
            QueueChanged: self._queue_changed,
        }

    def forget(self) -> None:
        """Removes all decisions."""
        while self._kept:
            self._drop(0)

    def _drop(self, t_ns: int) -> None:
        number = self._kept.pop(0)
        self._bindings.pop(number, None)
        self._placements.drop(t_ns, number)
        for record in (f"decision/{number}", f"binding/{number}"):
            self._store.touch(t_ns, record, lambda: None)

    def _started(self, event: SchedulerStarted) -> None:
        known = self._profiles.setdefault(event.source, {})
        if event.profile in known:  # the process has restarted
            known.clear()
        known[event.profile] = event
        record = scheduler_record(event.source, tuple(known.values()))
        self._store.touch(event.time_ns, record.id, lambda: record)

    def _decided(self, event: SchedulingDecision) -> None:
        profile = self._profiles.get(event.source, {}).get(event.profile)
        self._store.touch(event.time_ns, f"decision/{event.id}", lambda: decision_record(event, profile))
        self._workloads.decided(event.time_ns, event.uid, f"decision/{event.id}")
        self._kept.append(event.id)
        if len(self._kept) > DECISIONS_KEPT:
            self._drop(event.time_ns)

    # -- bindings

    def _binding_requested(self, event: BindingRequested) -> None:
        self._bindings[event.decision] = _Binding(event)
        self._binding_of[event.uid] = event.decision
        self._placements.asked_to_bind(event)
        self._touch_binding(event.time_ns, event.decision)

    def _binding_ended(self, event: BindingEnded) -> None:
        self._placements.bound(event)
        binding = self._bindings.get(event.decision)
        if binding is not None:
            binding.answer = event
            self._touch_binding(event.time_ns, event.decision)
        if event.error:
            self._binding_of.pop(event.uid, None)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        if either is None or either.resource is not PODS or not self._binding_of:
            return
        number = self._binding_of.get(either.document["metadata"]["uid"])
        if number is None or (after is not None and not dig(after.document, "spec", "nodeName")):
            return
        del self._binding_of[either.document["metadata"]["uid"]]
        binding = self._bindings.get(number)
        if binding is not None and after is not None:
            binding.stored_ns, binding.revision = event.time_ns, event.revision
            self._touch_binding(event.time_ns, number)

    def _touch_binding(self, t_ns: int, number: int) -> None:
        self._store.touch(t_ns, f"binding/{number}", lambda: self._binding(number))

    def _binding(self, number: int) -> BindingRecord | None:
        binding = self._bindings.get(number)
        if binding is None:
            return None
        event, answer = binding.event, binding.answer
        return BindingRecord(
            id=f"binding/{number}", decision=f"decision/{number}", pod=event.pod, node=event.node,
            state="requested" if answer is None else "failed" if answer.error else "bound",
            message=answer.error if answer else "", requested_ns=event.time_ns,
            answered=answer.id if answer else None, answered_ns=answer.time_ns if answer else None,
            stored_ns=binding.stored_ns, revision=binding.revision,
        )

    # -- queues

    def _queue_changed(self, event: QueueChanged) -> None:
        self._store.touch(event.time_ns, f"queue/{event.source}", lambda: queue_record(event))


def scheduler_record(component: str, profiles: Sequence[SchedulerStarted]) -> SchedulerRecord:
    """A scheduler with all its profiles."""
    first = profiles[0]
    hints = {plugin: events for profile in profiles for plugin, events in profile.hints}
    return SchedulerRecord(
        id=f"scheduler/{component}", component=component, profile=first.profile, points=_points(first),
        hints=tuple(Hints(plugin=plugin, events=events) for plugin, events in hints.items()),
        profiles=tuple(
            ProfileView(name=each.profile, points=_points(each), weights=dict(each.weights)) for each in profiles
        ),
    )


def _points(profile: SchedulerStarted) -> tuple[Point, ...]:
    return tuple(Point(point=point, plugins=plugins) for point, plugins in profile.points)


def queue_record(event: QueueChanged) -> QueueRecord:
    """The scheduling queue."""
    return QueueRecord(
        id=f"queue/{event.source}", component=event.source,
        in_hand=_waiting(event.in_hand) if event.in_hand else None,
        active=tuple(_waiting(each) for each in event.active), backoff=tuple(_waiting(each) for each in event.backoff),
        unschedulable=tuple(_waiting(each) for each in event.unschedulable), counts=event.counts,
        nominated=tuple(NominatedPod(node=node, pod=pod) for node, pod in event.nominated),
        permits=tuple(_on_permit(each) for each in event.permits),
    )


def _on_permit(pod: OnPermit) -> PermitPod:
    waits = tuple(PermitWait(plugin=plugin, until_ns=until_ns) for plugin, until_ns in pod.until_ns)
    return PermitPod(pod=pod.pod, uid=pod.uid, node=pod.node, since_ns=pod.since_ns, waits=waits)


def _waiting(pod: Waiting) -> WaitingPod:
    return WaitingPod(
        pod=pod.pod, uid=pod.uid, priority=pod.priority, attempts=pod.attempts, since_ns=pod.since_ns,
        due_ns=pod.due_ns, refused_by=pod.refused_by, woken_by=pod.woken_by,
    )
