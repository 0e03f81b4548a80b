"""Rebuilds a projection that has failed, from the cluster's current state.

Most projections need nothing here: their next event has the whole state, or they read it from the cluster when a record
is made. The others, which collect state event by event, are given events that lead to the current state.
"""

from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import Any

from orrery.cluster import Cluster
from orrery.cluster.stored_values import plain_value
from orrery.etcd.events import (
    EtcdApplied,
    EtcdMembershipChanged,
    RaftLogChanged,
    RaftSnapshotInstalled,
    RaftStateChanged,
)
from orrery.etcd.member import EtcdMember
from orrery.etcd.requests.kv import FROM_KEY, KeyValue, Range, printable
from orrery.etcd.requests.log import summary
from orrery.kernel import TraceEvent
from orrery.run.diagnosis.stalls.pending_work import PendingWork
from orrery.run.facts.etcd.consensus import LOG_SHOWN, Consensus
from orrery.run.facts.etcd.election_timers import ElectionTimers
from orrery.run.facts.etcd.members import EtcdClusterView, standby_members
from orrery.run.facts.etcd.timing import TimingAdvice
from orrery.run.facts.handlers import handlers_of
from orrery.run.facts.interiors import Interiors
from orrery.run.facts.interiors.etcd import EtcdMembers
from orrery.run.facts.machines.active_faults import ActiveFaults
from orrery.run.facts.machines.hosts import Machines
from orrery.run.facts.objects.stored import Objects, Stored, Watcher
from orrery.run.facts.workloads.pods_and_nodes import Workloads
from orrery.run.guard import ErrorGuard, part_of
from orrery.run.record_store import RecordStore

ONE_OBJECT = "an object in etcd"  # one that cannot be shown does not affect the others


class GuardedObjects(Objects):
    """Objects whose watchers may fail one by one. A watcher that registers again keeps its place."""

    def __init__(self, store: RecordStore, cluster: Cluster) -> None:
        self._guarded: dict[Watcher, Watcher] = {}
        self._guard = store.guard
        super().__init__(store, partial(plain_value, cluster.parts))

    def watch(self, watcher: Watcher) -> None:
        if watcher not in self._guarded:
            self._guarded[watcher] = _guarded(self._guard, watcher)
            super().watch(self._guarded[watcher])

    def catch_up(self, event: EtcdApplied, stored: Mapping[str, KeyValue]) -> None:
        """Takes over what is stored now; watchers get every change that was missed."""
        for key in [key for key in self.by_key if key not in stored]:
            self._delete(event, key)
        for key, now in stored.items():
            before = self.by_key.get(key)
            if before is None or before.revision != now.mod_revision:
                value = printable(now.value)
                self._guard.call(ONE_OBJECT, self._put, event, key, value, now.mod_revision, otherwise=None)
        self._revision = event.revision

    def replay_to(self, projection: object) -> None:
        """Gives a projection's watcher every object, as if each had just been created. Errors with some objects do not
        affect the others; they count once, so that the projection is rebuilt again later."""
        for watcher in self._guarded:
            if getattr(watcher, "__self__", None) is projection:
                errors = [error for stored in list(self.by_key.values()) if (error := _replay_one(watcher, stored))]
                if errors:
                    self._guard.failed(part_of(watcher), errors[0])


def _replay_one(watcher: Watcher, stored: Stored) -> Exception | None:
    """The watcher's error with an object, if any."""
    event = EtcdApplied(
        time_ns=stored.changed_ns, flow=stored.flow, member="", index=0, term=0, revision=stored.revision, puts=[],
        deletes=[], quiet=True,
    )
    try:
        watcher(event, None, stored)
    except Exception as error:
        return error
    return None


def _guarded(guard: ErrorGuard, watcher: Watcher) -> Watcher:
    def watch(event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        try:
            watcher(event, before, after)
        except Exception as error:
            guard.failed(part_of(watcher), error)

    return watch


class Rebuilding:
    """Creates projections, and rebuilds one after it has failed."""

    def __init__(self, store: RecordStore, cluster: Cluster) -> None:
        self._store = store
        self._cluster = cluster
        self._made: dict[str, tuple[Any, tuple[Any, ...]]] = {}
        self._standby_members = standby_members(cluster)
        rebuild: Mapping[type, Callable[[], object]] = {
            EtcdClusterView: self._etcd_cluster,
            Consensus: lambda: self._feed(Consensus),
            Interiors: lambda: self._feed(Interiors),
            EtcdMembers: lambda: self._feed(Interiors),
            Machines: lambda: self._get(Machines).show_all(),
            ActiveFaults: lambda: self._get(ActiveFaults).check_everything(),
            GuardedObjects: self._objects,
            Workloads: lambda: self._replay(Workloads, "_decisions", "_ready_since_ns"),
            PendingWork: lambda: self._replay(PendingWork),
            ElectionTimers: lambda: self._reset(ElectionTimers),
            TimingAdvice: lambda: self._reset(TimingAdvice),
        }
        self._rebuild = {ONE_OBJECT: self._objects} | {kind.__name__: how for kind, how in rebuild.items()}

    def make[P](self, kind: Callable[..., P], *arguments: Any) -> P:
        """Creates a projection, and keeps its arguments to create it again."""
        made = kind(*arguments)
        self._made[type(made).__name__] = (made, arguments)
        return made

    def rebuild(self, part: str) -> None:
        """Rebuilds the projection of this name, if it needs it."""
        self._rebuild.get(part, lambda: None)()

    def _get[P](self, kind: type[P]) -> P:
        made: P = self._made[kind.__name__][0]
        return made

    def _reset[P](self, kind: type[P]) -> P:
        """Gives a projection its first state. The object stays the same, because others refer to it."""
        made, arguments = self._made[kind.__name__]
        kind.__init__(made, *arguments)
        self._store.polls[:] = dict.fromkeys(self._store.polls)  # it has registered twice
        return self._get(kind)

    # -- etcd

    def _members(self) -> Iterator[EtcdMember]:
        """The running members."""
        for name, part in self._cluster.parts.items():
            running = isinstance(part, EtcdMember) and part.is_up and part.process.state == "running"
            if running and name not in self._standby_members:
                yield part  # type: ignore[misc]

    def _etcd_cluster(self) -> None:
        etcd = self._reset(EtcdClusterView)
        members = sorted(self._members(), key=lambda member: member.state.applied_index)
        for member in members[-1:]:
            conf = member.raft.conf
            event = EtcdMembershipChanged(
                member=member.name, index=max(1, member.raft.change_index), change="", voters=list(conf.voters),
                learners=list(conf.learners), outgoing=list(conf.outgoing), refused="",
            )
            self._replay_event(etcd, event, member)

    def _feed(self, kind: type) -> None:
        """Gives a projection events that lead to each running member's state."""
        for member in self._members():
            for event in _events_of(member):
                self._replay_event(self._get(kind), event, member)

    def _replay_event(self, projection: object, event: TraceEvent, member: EtcdMember) -> None:
        for handler in handlers_of(projection).get(type(event), ()):
            handler(self._stamped(event, member.name))

    def _stamped(self, event: TraceEvent, source: str) -> TraceEvent:
        kernel = self._cluster.kernel
        event.id, event.time_ns, event.source = kernel.trace.count, kernel.now_ns, source
        return event

    # -- objects

    def _objects(self) -> None:
        newest = max(self._members(), key=lambda member: member.machine.store.revision, default=None)
        if newest is None:
            return
        store = newest.machine.store
        change = _nothing_applied(newest)
        self._stamped(change, newest.name)
        stored = {printable(each.key): each for each in store.range(Range(FROM_KEY, FROM_KEY)).kvs}
        self._get(GuardedObjects).catch_up(change, stored)

    def _replay(self, kind: type, *kept: str) -> None:
        """Resets a projection that watches objects, and gives it all of them again. The fields in `kept` came from
        other events and stay."""
        old = {field: dict(getattr(self._get(kind), field)) for field in kept}
        made: object = self._reset(kind)
        try:
            self._get(GuardedObjects).replay_to(made)
        finally:
            vars(made).update({field: getattr(made, field) | known for field, known in old.items()})


def _events_of(member: EtcdMember) -> Iterator[TraceEvent]:
    raft, state = member.raft, member.state
    store, log = state.machine.store, raft.log
    yield RaftSnapshotInstalled(
        member=member.name, index=state.applied_index, term=raft.term, revision=store.revision,
        keys=[printable(each.key) for each in store.range(Range(FROM_KEY, FROM_KEY)).kvs],
        leases=[(f"{lease.id:x}", lease.ttl_s) for lease in state.machine.lessor.leases.values()],
    )
    yield RaftStateChanged(
        member=member.name, role=raft.role.name, term=raft.term, leader=raft.role.leader, vote=raft.vote,
        election_deadline_ns=0, election_timeout_ns=0,
    )
    last = member.applier.traced_last
    first = max(log.first_index, last - LOG_SHOWN + 1)
    yield RaftLogChanged(
        member=member.name, first_index=log.first_index, last_index=last, commit=raft.commit,
        applied=state.applied_index, truncated_from=1, quiet=True,
        entries=[(entry.index, entry.term, summary(entry.data)) for entry in log.slice(first, last)],
    )


def _nothing_applied(member: EtcdMember) -> EtcdApplied:
    revision = member.machine.store.revision
    return EtcdApplied(
        member=member.name, index=member.state.applied_index, term=member.raft.term, revision=revision, puts=[],
        deletes=[], quiet=True,
    )
