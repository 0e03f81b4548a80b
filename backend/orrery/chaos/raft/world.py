"""A light simulation for Raft members alone: time, clocks, disks, a network, clients, and a script of faults.

It has no kernel and no processes, and messages are passed as objects, so that many runs fit into a second. The
invariants are checked from outputs, messages and disks only.
"""

from __future__ import annotations

from bisect import insort
from collections.abc import Callable, Sequence
from functools import partial
from itertools import count
from typing import Any, get_args

from orrery.chaos.raft.faults import FAULTS
from orrery.chaos.raft.host import NEVER_NS, RaftHost
from orrery.chaos.raft.invariants import GroupInvariants
from orrery.chaos.raft.network_faults import NetworkFaults
from orrery.chaos.script import ScriptedFault
from orrery.kernel import RandomStream
from orrery.raft.entries import Entry, RaftSnapshot
from orrery.raft.errors import ConfError, RaftError
from orrery.raft.membership import ConfChange, ConfState
from orrery.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    HeartbeatResponse,
    InstallSnapshot,
    RaftMessage,
    VoteRequest,
    VoteResponse,
)
from orrery.raft.node import Raft
from orrery.raft.outputs import Apply, Output, Persist, ReadReady, Restore, RoleChanged, VoteCount, VoteDecision
from orrery.raft.timing import Limits, RaftTiming

MILLISECOND = 1_000_000
SECOND = 1_000_000_000
MIN_DELAY_NS = MILLISECOND  # a message takes this and up to 2^23 ns (8.4 ms) longer
MIN_SYNC_NS = MILLISECOND  # a sync takes this and up to 2^22 ns (4.2 ms) longer
NOTHING = b"the beginning"
LIMITS = Limits(chunk_bytes=12)  # small, so that a snapshot of a few bytes is sent in three chunks
BURST_NS = 10 * MILLISECOND  # a read may follow another this soon, while the first one waits for its heartbeats
KEPT_PART = 3  # compaction keeps one entry in so many, so that a follower slightly behind needs no snapshot


class RaftWorld:
    """`script` is the list of faults. `run` runs it; `invariants` has what was broken. For `limits`, every
    entry has one byte."""

    raft_class: type[Raft] = Raft

    def __init__(
        self,
        seed: int,
        *,
        members: int = 3,
        spares: int = 0,
        lease_reads: bool = False,
        timing: RaftTiming | None = None,
        script: Sequence[ScriptedFault] = (),
        compact_after: int = 0,
        proposals_s: float = 0.0,
        reads_s: float = 0.0,
        limits: Limits = LIMITS,
        short_appends: float = 0.0,
    ) -> None:
        self.limits = limits
        self.timing = timing or RaftTiming()
        self.names = [f"n{number + 1}" for number in range(members + spares)]
        self.hosts = {name: RaftHost(name) for name in self.names}
        self.lease_reads = lease_reads
        # the entries that the bytes of a snapshot stand for
        self.images: dict[bytes, tuple[Entry, ...]] = {NOTHING: ()}
        voters = self.names[:members]
        for name in voters:
            self.hosts[name].disk.found(RaftSnapshot(1, 1, NOTHING, ConfState(tuple(voters))))
        self.invariants = GroupInvariants(voters)
        self.now_ns = 0
        self.compact_after = compact_after  # number of entries; 0 for never
        self.injected: dict[str, int] = {}
        self.elections = self.committed = self.reads_done = self.snapshots = 0
        self.noise = NetworkFaults(seed, self.injected, short_appends)
        self._cut = self.noise.cut
        # What is due, in order. There are few at a time, so a heap would be slower.
        self._agenda: list[tuple[int, int, Callable[[Any], object], Any]] = []
        self._order = count(1)  # for what is due at the same time
        self._proposed = 0
        self._wire = RandomStream(seed, "wire").bits
        self._sync = RandomStream(seed, "disk").bits
        self._clients = RandomStream(seed, "clients")
        self._between = {name: RandomStream(seed, name).between for name in self.names}
        self._deliver = self.deliver_now
        self._open = True  # whether clients send requests
        self._commands = self._duties()
        # Outputs that are checked at once instead of in their turn. But a single voter elects itself before its term is
        # durable, and nobody knows of a log that was lost with it. In larger groups others may know of a leader's log
        # before it is written.
        self._output_handlers: dict[type, Callable[[RaftHost, Any], None]] = {RoleChanged: self._role_changed}
        self._alone = members == 1
        if not self._alone:
            self._output_handlers[Persist] = self._wrote
        for name in self.names:
            self.start(name)
        self._script = iter(script)
        self._next_fault()
        for rate, act in ((proposals_s, self._some_proposal), (reads_s, self._some_read)):
            if rate:
                self._repeat((int(SECOND / rate), act))

    # -------------------------------------------------------------------------------------------- time

    def at(self, time_ns: int, act: Callable[[Any], object], argument: Any = None) -> None:
        insort(self._agenda, (time_ns, next(self._order), act, argument))

    def run(self, until_ns: int) -> None:
        """Run until this time, or until the code under test stops with an error, which breaks an invariant."""
        # a marker before everything else that is due at that time; it is never called
        end = (until_ns + 1, 0, self.run, None)
        insort(self._agenda, end)
        try:
            for now_ns, _, act, argument in iter(partial(self._agenda.pop, 0), end):
                self.now_ns = now_ns
                act(argument)
        except FATAL_ERRORS as error:
            self.fatal_error(error)
        self.now_ns = until_ns

    def fatal_error(self, error: Exception) -> None:
        self.invariants.broke("NoCrash", f"{type(error).__name__}: {error}")
        self._agenda.clear()

    def _next_fault(self) -> None:
        for fault in self._script:
            self.at(fault.at_ns, self.begin_fault, fault)
            return

    def begin_fault(self, fault: ScriptedFault) -> None:
        """Begin a fault of the script, if it can have an effect."""
        self._next_fault()
        if FAULTS[fault.kind](self, fault):
            self.injected[fault.kind] = self.injected.get(fault.kind, 0) + 1

    # -------------------------------------------------------------------------------------------- members

    def start(self, name: str) -> None:
        host = self.hosts[name]
        if host.node is not None:
            return
        disk = host.disk
        host.life += 1
        host.queue, host.writing, host.armed_ns, host.paused, host.backlog = [], None, NEVER_NS, False, []
        host.state = list(self.images[_key(disk.snapshot)]) if disk.snapshot else []
        host.applied = disk.snapshot.index if disk.snapshot else 0
        log = disk.log()
        self.invariants.restarted(name, disk, log.first_index)
        host.node = self.raft_class(
            name, ConfState(), between=self._between[name], now_ns=host.local_ns(self.now_ns), hard=disk.hard, log=log,
            commit=disk.commit, timing=self.timing, limits=self.limits, lease_reads=self.lease_reads,
            size_of=lambda data: 1,
        )
        self.after_input(host, host.node)

    def crash(self, name: str, torn: float = 0.0) -> None:
        """Power fails; `torn` (0 to 1) of a write in progress has reached the disk."""
        host = self.hosts[name]
        if host.node is not None:
            host.node.outputs = []
        host.node, host.trap, host.paused = None, "", False
        self.invariants.crashed(name)
        if host.writing:
            host.disk.write_torn(host.writing, torn)
        host.queue, host.writing, host.backlog = [], None, []
        if host.permille == 1000:
            host.offset_ns = 0

    def crashes_at(self, host: RaftHost, place: str) -> bool:
        """Whether the member was to crash at this point of its driver; then it is down now."""
        if host.trap != place or self.now_ns > host.trap_until_ns:
            return False
        self.injected[f"crash-{place}"] = self.injected.get(f"crash-{place}", 0) + 1
        self.crash(host.name, host.trap_torn)
        self.at(self.now_ns + host.trap_for_ns, self.start, host.name)
        return True

    def pause(self, name: str) -> None:
        self.hosts[name].paused = True

    def resume(self, name: str) -> None:
        host = self.hosts[name]
        if host.paused:
            host.paused = False
            backlog, host.backlog = host.backlog, []
            for act in backlog:
                if host.node is not None:
                    act()

    def _wake(self, host: RaftHost) -> None:
        node = host.node
        if node is None or self.now_ns < host.armed_ns:
            return
        if host.paused:
            host.backlog.append(lambda: self._wake(host))
            return
        host.armed_ns = NEVER_NS
        node.tick(host.local_ns(self.now_ns))
        self.after_input(host, node)

    def after_input(self, host: RaftHost, node: Raft) -> None:
        """After an input, carry out the member's outputs and set its timer."""
        while outputs := node.outputs:
            node.outputs = []
            for output in outputs:
                if type(output) in self._output_handlers:
                    self._output_handlers[type(output)](host, output)
            if host.writing is None:
                self.carry_out(host, outputs)
            else:
                host.queue += outputs
        if node.deadline_ns < host.armed_ns and host.node is node:
            self.arm(host, node.deadline_ns)

    def arm(self, host: RaftHost, deadline_ns: int) -> None:
        """`armed_ns` is by the simulation's clock, deadlines are by the member's."""
        if host.permille == 1000:
            at_ns = deadline_ns - host.offset_ns
        else:
            at_ns = self.now_ns + max((deadline_ns - host.local_ns(self.now_ns)) * 1000 // host.permille, 0) + 1
        if at_ns < host.armed_ns:
            host.armed_ns = at_ns
            self.at(at_ns, self._wake, host)

    # -------------------------------------------------------------------------------------------- commands

    def _duties(self) -> dict[type, Callable[[RaftHost, Any], bool | None]]:
        """What a driver does for each command. True: the following ones must wait."""
        return {
            **dict.fromkeys(get_args(RaftMessage), self.send),
            AppendEntriesResponse: self._promise, VoteResponse: self._vote, VoteRequest: self._vote,
            AppendEntries: self._append, HeartbeatResponse: self._answer_heartbeat,
            **dict.fromkeys((RoleChanged, VoteDecision, VoteCount), self._nothing), Persist: self.write,
            Apply: self._apply, Restore: self._restore, ReadReady: self._read_ready,
        }

    def carry_out(self, host: RaftHost, outputs: list[Output]) -> None:
        """Carry out outputs in order, until one takes time: the following ones wait."""
        rest = iter(outputs)
        for output in rest:
            if self._commands[type(output)](host, output):
                host.queue = list(rest)
                return

    def write(self, host: RaftHost, persist: Persist) -> bool:
        host.writing = persist
        if persist.snapshot is not None and self.crashes_at(host, "in-snapshot"):
            return True
        time_ns = self.now_ns + MIN_SYNC_NS + self._sync(22) + host.slow_ns
        self.at(time_ns, self._synced, (host, persist))
        return True

    def _synced(self, written: tuple[RaftHost, Persist]) -> None:
        host, persist = written
        node = host.node
        if node is None or host.writing is not persist:
            return  # it has crashed meanwhile
        if host.paused:
            host.backlog.append(lambda: self._synced(written))
            return
        if host.trap and self.crashes_at(host, "in-write"):
            return
        host.disk.write(persist)
        host.writing = None
        if self._alone:
            self._wrote(host, persist)
        if host.trap and self.crashes_at(host, "after-write"):
            return
        if persist.entries:
            node.persisted(persist.entries[-1], host.local_ns(self.now_ns))
        queue, host.queue = host.queue, []
        self.carry_out(host, queue)
        self.after_input(host, node)

    def _apply(self, host: RaftHost, apply: Apply) -> bool:
        if host.trap and self.crashes_at(host, "before-apply"):
            return True
        entries = apply.entries
        self.invariants.applies(host.name, entries, host.applied, self.hosts)
        for entry in entries:
            host.applied = entry.index
            host.state.append(entry)
            if type(entry.data) is ConfChange and self._apply_change(host, entry):
                return True
        if host.applied > self.committed:
            self.committed = host.applied
        if self.compact_after:
            self.maybe_compact(host)
        return False

    def _apply_change(self, host: RaftHost, entry: Entry) -> bool:
        if host.trap and self.crashes_at(host, "at-change"):
            return True
        node = host.node
        assert node is not None
        node.apply_change(entry, host.local_ns(self.now_ns))
        return False

    def _restore(self, host: RaftHost, restore: Restore) -> None:
        snapshot = restore.snapshot
        entries = self.images[_key(snapshot)]
        self.snapshots += 1
        self.invariants.restored(host.name, entries, snapshot.index, host.applied)
        host.state, host.applied = list(entries), snapshot.index

    def _read_ready(self, host: RaftHost, ready: ReadReady) -> None:
        self.reads_done += 1
        self.invariants.read_answered(host.name, ready.context, ready.index)
        if not self.lease_reads:
            self.invariants.read_confirmed(ready.context, {name: each.answered_ns for name, each in self.hosts.items()})

    def _nothing(self, host: RaftHost, output: object) -> None:
        """It was checked already, or needs no check."""

    def _wrote(self, host: RaftHost, persist: Persist) -> None:
        self.invariants.wrote(host.name, persist, host.applied)

    def _role_changed(self, host: RaftHost, change: RoleChanged) -> None:
        self.elections += change.role == "leader"
        self.invariants.role_changed(host.name, change)

    def maybe_compact(self, host: RaftHost) -> None:
        """After enough entries, save the state machine and shorten the log, in memory and on the disk."""
        node, disk = host.node, host.disk
        if node is None or not host.state:
            return
        last = host.state[-1]
        before = disk.snapshot.index if disk.snapshot else 0
        if last.index - before >= self.compact_after and disk.last_index >= last.index:
            self.compact(host, node, last)

    def compact(self, host: RaftHost, node: Raft, last: Entry) -> None:
        image = f"{host.name} in its life {host.life}, {last.index} of {last.term}".encode()
        self.images[image] = tuple(host.state)
        snapshot = RaftSnapshot(last.index, last.term, image, node.conf)
        keep_from = last.index - self.compact_after // KEPT_PART
        if not node.compact(snapshot, keep_from):
            return
        host.disk.compact(snapshot, keep_from)
        self.invariants.compacted(host.name, node.log.first_index, host.applied, snapshot.index)

    # -------------------------------------------------------------------------------------------- network

    def _promise(self, host: RaftHost, answer: AppendEntriesResponse) -> None:
        self.invariants.promised(host.name, answer, host.disk)
        self.send(host, answer)

    def _vote(self, host: RaftHost, message: VoteRequest | VoteResponse) -> None:
        self.invariants.voted(message)
        if isinstance(message, VoteResponse):
            self.invariants.promised(host.name, message, host.disk)
        self.send(host, message)

    def _append(self, host: RaftHost, message: AppendEntries) -> None:
        overlaps = message.prev_index < self.hosts[message.target].disk.last_index
        self.send(host, self.noise.shortened(message) if overlaps else message)

    def _answer_heartbeat(self, host: RaftHost, answer: HeartbeatResponse) -> None:
        host.answered_ns[answer.target] = self.now_ns
        self.send(host, answer)

    def send(self, host: RaftHost, message: Any) -> None:
        if self._cut and (host.name, message.target) in self._cut:
            return
        time_ns = self.now_ns + MIN_DELAY_NS + self._wire(23)
        if self.noise.on:
            for copy_ns in self.noise.arrivals(host.name, time_ns):
                self.at(copy_ns, self._deliver, message)
        else:
            insort(self._agenda, (time_ns, next(self._order), self._deliver, message))

    def deliver_now(self, message: Any) -> None:
        host = self.hosts[message.target]
        node = host.node
        if node is None:
            return
        if host.paused:
            host.backlog.append(lambda: self.deliver_now(message))
            return
        if host.trap and type(message) is InstallSnapshot and self.crashes_at(host, "at-snapshot"):
            return
        node.step(message, self.now_ns + host.offset_ns if host.permille == 1000 else host.local_ns(self.now_ns))
        self.after_input(host, node)

    # -------------------------------------------------------------------------------------------- clients

    def stop_clients(self) -> None:
        self._open = False

    def _repeat(self, work: tuple[int, Callable[[], object]]) -> None:
        if not self._open:
            return
        mean_ns, act = work
        act()
        self.at(self.now_ns + 1 + self._clients.below(2 * mean_ns), self._repeat, work)

    def _some_proposal(self) -> None:
        self.propose(self._clients.choice(self.names))

    def _some_read(self) -> None:
        name = self._clients.choice(self.names)
        self.read(name)
        if self._clients.chance(0.25):
            self.at(self.now_ns + self._clients.below(BURST_NS), self.read, name)

    def propose(self, name: str) -> bool:
        host = self.hosts[name]
        node = host.node
        self._proposed += 1
        if node is None or host.paused:
            return False
        taken = node.propose(f"x{self._proposed}", host.local_ns(self.now_ns))
        self.after_input(host, node)
        return taken

    def read(self, name: str) -> None:
        host = self.hosts[name]
        node = host.node
        if node is None or host.paused:
            return
        node.read(self.invariants.read_asked(self.committed, self.now_ns), host.local_ns(self.now_ns))
        self.after_input(host, node)

    # -------------------------------------------------------------------------------------------- at the end

    def leader(self) -> str:
        """The leader of the highest term, "" for none."""
        leading = [
            (host.node.term, name) for name, host in self.hosts.items() if host.node and host.node.role.name == "leader"
        ]
        return max(leading)[1] if leading else ""

    def make_peace(self) -> None:
        """End all faults and start all members."""
        self.noise.heal()
        for host in self.hosts.values():
            host.slow_ns, host.trap = 0, ""
            if host.permille != 1000:
                host.run_clock(1000, self.now_ns)
                host.armed_ns = NEVER_NS
            if host.paused:
                self.resume(host.name)
            self.start(host.name)
            if host.node is not None:
                self.after_input(host, host.node)

    def agreed(self) -> bool:
        """Whether there is a leader, and all members of the group have applied the same, and at least one entry."""
        hosts = [self.hosts[name] for name in self.invariants.group.members]
        first = hosts[0].state
        return bool(first) and self.leader() != "" and all(host.state == first for host in hosts)


def _key(snapshot: RaftSnapshot) -> bytes:
    assert isinstance(snapshot.data, bytes)
    return snapshot.data


FATAL_ERRORS = (RaftError, ConfError, IndexError, AssertionError, KeyError, ValueError)
