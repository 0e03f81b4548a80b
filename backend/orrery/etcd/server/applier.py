"""Applies committed entries and snapshots to a member's state, and emits the trace events."""

from __future__ import annotations

from functools import partial

from orrery.etcd import errors
from orrery.etcd.events import (
    EtcdAlarm,
    EtcdApplied,
    EtcdCompacted,
    LeaseChanged,
    RaftLogChanged,
    RaftSnapshotInstalled,
)
from orrery.etcd.mvcc.state_machine import Applied
from orrery.etcd.requests.cluster import MemberChange, MembersResponse
from orrery.etcd.requests.kv import FROM_KEY, Compaction, DeleteRange, Put, Range, Txn, printable
from orrery.etcd.requests.lease import LeaseGrant, LeaseRevoke
from orrery.etcd.requests.log import Command, InternalRaftRequest, summary
from orrery.etcd.requests.maintenance import AlarmRequest, AlarmResponse
from orrery.etcd.requests.watch import WatchEvent
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.peers import on_removed
from orrery.etcd.server.service import EtcdServer
from orrery.kernel import NO_CAUSE, SECOND, Cause, Fatal
from orrery.raft.entries import Entry, RaftSnapshot
from orrery.raft.membership import ConfChange
from orrery.raft.outputs import Apply, Restore

STOP_NS = 1 * SECOND  # how long a member keeps running after it applied its own removal
SHORTENED_EVERY = 100  # entries: how often the log in memory is shortened (memorySnapshotCount)


class Applier:
    def __init__(self, member: LocalMember, server: EtcdServer) -> None:
        self._server = server
        self._gate = member.gate
        self._member = member
        self._process = member.process
        self._kernel = member.process.kernel
        self._state = member.state
        self._storage = member.storage
        self.traced_last = 0  # last index in the latest RaftLogChanged event: what is durable

    # -------------------------------------------------------------------------------------------- entries

    def apply(self, output: Apply, quiet: bool) -> None:
        if self._gate.held is not None:
            self._gate.held.append((partial(self.apply, output, quiet), self._kernel.cause))
            return
        last_index = output.entries[-1].index
        self._storage.note_commit(last_index)
        self.trace_log((), 0, quiet, applied=last_index)
        cause = self._kernel.cause
        for entry in output.entries:
            mine = entry.cause if isinstance(entry.cause, Cause) else NO_CAUSE
            if entry.index <= self._state.applied_index:
                continue  # the saved state includes it already
            self._kernel.cause = cause if cause.flow == mine.flow else mine
            self._state.applied_index = entry.index
            if isinstance(entry.data, InternalRaftRequest):
                self._apply_request(entry, entry.data)
            elif isinstance(entry.data, ConfChange):
                self._apply_change(entry, entry.data)
        self._kernel.cause = cause
        self._server.reads.applied(last_index)

    def _apply_request(self, entry: Entry, request: InternalRaftRequest) -> None:
        machine = self._state.machine
        full = self._is_full_for(request.command)
        version = self._state.cluster.version
        applied = self._state.apply(request, self._kernel.now_ns, index=entry.index)
        if self._state.cluster.version != version:
            self._cluster_version_changed(version)
        self._count(request.command)
        if applied.events:
            revision = machine.store.revision
            if self._kernel.trace.enabled or EtcdApplied in self._kernel.trace.kept:
                self._trace_applied(entry, revision, applied.events, quiet=request.quiet)
            self._server.watches.notify(applied.events, revision, quiet=request.quiet)
        command = request.command
        if type(command) is Txn:
            pass  # nearly all commands; they have no further effects
        elif applied.error is None and isinstance(command, Compaction):
            self._process.emit(EtcdCompacted(member=self._member.name, revision=command.revision))
        elif applied.error is None and isinstance(command, (LeaseGrant, LeaseRevoke)):
            granted = isinstance(command, LeaseGrant)
            ttl_s = command.ttl_s if isinstance(command, LeaseGrant) else 0
            change = "granted" if granted else "revoked"
            lease = f"{command.id:x}"
            self._process.emit(LeaseChanged(member=self._member.name, lease=lease, ttl_s=ttl_s, change=change))
            self._server.lease_service.changed()
        elif applied.error is None and isinstance(command, AlarmRequest) and command.action != "GET":
            self._alarm_changed(command, applied.response)
        if full and applied.error is None:
            applied = Applied(None, errors.no_space(), ())
            self._process.spawn(self._server.maintenance.raise_no_space(), name="alarm")
        self._server.proposer.complete(request.id, applied)

    def _is_full_for(self, command: Command) -> bool:
        """Whether a command exceeds this member's quota although another member, whose file is smaller, accepted it. It
        is applied as on every member, and the alarm is raised (quotaApplierV3)."""
        return not self._server.maintenance.fits_quota(command) and isinstance(command, Put | Txn | LeaseGrant)

    def _trace_applied(self, entry: Entry, revision: int, events: tuple[WatchEvent, ...], *, quiet: bool) -> None:
        self._process.emit(
            EtcdApplied(
                member=self._member.name,
                index=entry.index,
                term=entry.term,
                revision=revision,
                puts=[
                    (printable(kv.key), printable(kv.value), kv.create_revision, kv.version)
                    for kv in (event.kv for event in events if event.type == "PUT")
                ],
                deletes=[printable(event.kv.key) for event in events if event.type == "DELETE"],
                quiet=quiet,
            )
        )

    def _apply_change(self, entry: Entry, conf_change: ConfChange) -> None:
        """Apply a change of the membership. A refused change has no effect. A removed member stops a little later, so
        that its last messages still leave."""
        member, state = self._member, self._state
        change = conf_change.context
        refusal = state.change_members(change) if isinstance(change, MemberChange) else None
        state.conf = member.raft.apply_change(entry, self._kernel.now_ns, veto=refusal is not None)
        member.senders.clear()
        member.arm()
        if not isinstance(change, MemberChange):
            return
        self._server.cluster_service.trace_change(
            entry.index, change, str(conf_change), refusal.message if refusal else ""
        )
        response = MembersResponse(state.cluster.members, state.machine.store.revision)
        if change.kind == "add":
            response.member = change.member
        self._server.proposer.complete(change.request, Applied(None if refusal else response, refusal, ()))
        if refusal is None and change.kind == "remove" and change.member.id == member.id:
            self._process.call_later(STOP_NS, on_removed)

    def _cluster_version_changed(self, old: str) -> None:
        known, new = old.rpartition(".")[0], self._state.cluster.version.rpartition(".")[0]
        changed = f"updated cluster version: from {known}, to {new}" if known else f"set initial cluster version: {new}"
        self._member.say("info", changed)

    def _alarm_changed(self, request: AlarmRequest, response: object) -> None:
        assert isinstance(response, AlarmResponse)
        raised = request.action == "ACTIVATE"
        for alarm in response.alarms:
            self._member.say(
                "warning", f"alarm {'raised' if raised else 'disarmed'}: {alarm.alarm} from {alarm.member_id:x}"
            )
            self._process.emit(
                EtcdAlarm(
                    member=self._member.name,
                    of=self._state.cluster.name_of(alarm.member_id) or f"{alarm.member_id:x}",
                    alarm=alarm.alarm,
                    raised=raised,
                )
            )

    def _count(self, command: Command) -> None:
        count = self._member.metrics
        match command:
            case Txn():
                count.txns += 1
            case Put():
                count.puts += 1
            case DeleteRange():
                count.deletes += 1
            case LeaseGrant():
                count.leases_granted += 1
            case LeaseRevoke():
                count.leases_revoked += 1

    # -------------------------------------------------------------------------------------------- snapshots

    async def maybe_snapshot(self) -> None:
        """Save a snapshot once enough entries were applied since the last one. In memory, only the newest entries are
        kept, for followers that are a little behind."""
        if self._gate.held is not None:
            return
        member = self._member
        log, options = member.raft.log, member.options
        last = log.snapshot.index if log.snapshot else 0
        index = self._state.applied_index
        catch_up = min(options.catch_up_entries, options.snapshot_entries // 2)
        if index - last < options.snapshot_entries:
            if index - log.base_index >= catch_up + SHORTENED_EVERY:
                member.raft.shorten(index - catch_up + 1)
                self._storage.compress_before(log.first_index)
            return
        await self.save_snapshot(catch_up)

    async def save_snapshot(self, catch_up: int) -> RaftSnapshot:
        """Saves a snapshot and returns it. Only the last `catch_up` entries stay in memory."""
        member, index, begun_ns = self._member, self._state.applied_index, self._kernel.now_ns
        log = member.raft.log
        last = log.snapshot.index if log.snapshot else 0
        member.say("info", f"triggering snapshot: applied index {index}, snapshot index {last}")
        snapshot = self.snapshot()
        await self._storage.save_snapshot(snapshot)
        member.metrics.snapshot.observe(self._kernel.now_ns - begun_ns)
        member.say("info", f"saved snapshot: index {index}")
        member.raft.compact(snapshot, index - catch_up + 1)
        self._storage.compress_before(log.first_index)
        member.say("info", f"compacted Raft logs: compact index {log.base_index}")
        self.trace_log((), 0, True)
        return snapshot

    def snapshot(self) -> RaftSnapshot:
        """The state as it is now."""
        index = self._state.applied_index
        term = self._member.raft.log.term_at(index)
        assert term is not None
        return RaftSnapshot(index, term, self._state.image(), self._member.raft.conf)

    def install(self, output: Restore) -> None:
        if self._gate.held is not None:
            self._gate.held.append((partial(self.install, output), self._kernel.cause))
            return
        snapshot = output.snapshot
        old_revision = self._state.machine.store.revision
        assert isinstance(snapshot.data, bytes)
        self.restore(snapshot.data)
        store, lessor = self._state.machine.store, self._state.machine.lessor
        self._process.emit(
            RaftSnapshotInstalled(
                member=self._member.name,
                index=snapshot.index,
                term=snapshot.term,
                revision=store.revision,
                keys=[printable(kv.key) for kv in store.range(Range(FROM_KEY, FROM_KEY)).kvs],
                leases=[(f"{lease.id:x}", lease.ttl_s) for lease in lessor.leases.values()],
            )
        )
        self.traced_last = snapshot.index
        self.trace_log((), 0, False)
        self._server.watches.store_replaced(old_revision)
        self._server.reads.applied(snapshot.index)

    def restore(self, image: bytes) -> None:
        try:
            self._state.restore(image)
        except ValueError as error:
            raise Fatal(f"failed to open database: {error}") from None
        self._member.senders.clear()

    def trace_log(
        self, entries: tuple[Entry, ...], truncated_from: int, quiet: bool, *, applied: int | None = None
    ) -> None:
        if not self._kernel.trace.enabled:
            return
        log = self._member.raft.log
        self._process.emit(
            RaftLogChanged(
                member=self._member.name,
                first_index=log.first_index,
                last_index=self.traced_last,
                commit=self._member.raft.commit,
                applied=self._state.applied_index if applied is None else applied,
                entries=[(entry.index, entry.term, summary(entry.data)) for entry in entries],
                truncated_from=truncated_from,
                quiet=quiet,
            ),
            follow=False,
        )
