"""What all parts of a member share: its state, its files, and Raft with its timer and inputs."""

from __future__ import annotations

from dataclasses import replace
from typing import Protocol

from orrery.etcd.disk.storage import MemberStorage
from orrery.etcd.events import RaftTimingChanged
from orrery.etcd.mvcc.state import MemberState
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.options import MemberOptions
from orrery.etcd.requests.header import Header
from orrery.etcd.requests.log import InternalRaftRequest
from orrery.etcd.server.apply_gate import ApplyGate
from orrery.etcd.server.membership import (
    ClusterStore,
)
from orrery.etcd.server.metrics import MemberMetrics
from orrery.etcd.startup import MemberStartup
from orrery.kernel import NO_CAUSE, DatagramSender, Process, Timer, localized
from orrery.raft.leader import Leader
from orrery.raft.membership import ConfChange
from orrery.raft.node import Raft
from orrery.raft.timing import RaftTiming, instabilities

NEVER_NS = 1 << 62


class _Drive(Protocol):
    def __call__(self, *, quiet: bool) -> None: ...


class LocalMember:
    """`EtcdMember` sets `raft` once it has read the disk, and `drive`, which carries out what Raft has asked for."""

    raft: Raft
    drive: _Drive

    def __init__(self, process: Process, options: MemberOptions, startup: MemberStartup) -> None:
        self.process = process
        self.name = process.id
        self.options = options
        self.startup = startup
        self.id = 0
        self.state = MemberState(ClusterStore())
        self.storage = MemberStorage(
            process.disk, self.say, directory=startup.directory, segment_bytes=options.segment_bytes
        )
        self.leader_since_ns = 0  # when the current leader became known
        self.metrics = MemberMetrics()
        self.gate = ApplyGate(process.kernel)
        self.senders: dict[str, DatagramSender] = {}  # to peers, by name; emptied when the membership changes
        self._kernel = process.kernel
        self._header = Header(0, 0, 0)  # the last one: it rarely changes
        self._started = False  # whether Raft gets messages and timer events
        self._timer: Timer | None = None
        self._armed_ns = NEVER_NS
        self._campaign = NO_CAUSE  # the flow of the current election

    @property
    def is_up(self) -> bool:
        """Whether it has restored its state from disk."""
        return hasattr(self, "raft")

    @property
    def machine(self) -> StateMachine:
        return self.state.machine

    def header(self) -> Header:
        fields = (self.state.cluster.id, self.id, self.raft.term)
        if fields != self._header:
            self._header = Header(*fields)
        return self._header

    def say(self, level: str, text: str) -> None:
        """Write a line to the member's log."""
        self.process.log(text, level)

    # -------------------------------------------------------------------------------------------- inputs to Raft

    def _on_timer(self) -> None:
        self._armed_ns = NEVER_NS
        raft, now_ns = self.raft, self._kernel.now_ns
        self._kernel.cause = NO_CAUSE
        if now_ns >= raft.deadline_ns and raft.role.name != "leader":
            self._kernel.fault_causes.no_answer_for(self.process, raft.leader)
            self._begin_election(raft.role.name)
        raft.tick(now_ns)
        self.drive(quiet=False)
        self.arm()

    def arm(self) -> None:
        """A follower's deadline only moves later: its timer is left as it is, and set again when it fires."""
        if not self._started:
            return
        if self._timer is not None:
            self._timer.cancel()
        self._armed_ns = self.raft.deadline_ns
        if self._kernel.parking.is_on and self.raft.role.name == "leader":  # a run that parks has one member
            return
        self._timer = self.process.call_at(self._armed_ns, self._on_timer)

    def _begin_election(self, role: str) -> None:
        """Start a flow for the election. Repeated attempts without a majority belong to the same flow."""
        if role == "follower" or self._campaign == NO_CAUSE:
            title = localized("{member} stands for election", member=self.name)
            self.process.start_flow(kind="election", title=title, subject=self.name)
            self._campaign = self._kernel.cause
        else:
            self._kernel.cause = self._campaign

    def propose(self, request: InternalRaftRequest) -> bool:
        """Pass a request to Raft under the current cause; False while no leader is known."""
        taken = self.raft.propose(request, self._kernel.now_ns, cause=self._kernel.cause)
        self.drive(quiet=request.quiet)
        return taken

    def propose_change(self, change: ConfChange) -> bool:
        """Pass a membership change to Raft; False while no leader is known, or if Raft refuses it."""
        taken = self.raft.propose_change(change, self._kernel.now_ns, cause=self._kernel.cause)
        self.drive(quiet=False)
        return taken

    def match_of(self, name: str) -> int:
        """The last index known to be on a follower, at the leader; 0 if unknown."""
        role = self.raft.role
        progress = role.progress.get(name) if isinstance(role, Leader) else None
        return progress.match if progress is not None else 0

    def set_timing(self, timing: RaftTiming) -> None:
        """Change the heartbeat interval and the election timeout."""
        self.options = replace(self.options, heartbeat_ns=timing.heartbeat_ns, election_ns=timing.election_ns)
        if not self.is_up:
            return  # it will start with them
        warnings = [instability.code for instability in instabilities(timing)]
        change = self.process.emit(
            RaftTimingChanged(
                member=self.name, heartbeat_ns=timing.heartbeat_ns, election_ns=timing.election_ns, warnings=warnings
            )
        )
        self._kernel.fault_causes.note(f"settings {self.name}", change if warnings else 0)
        self.raft.set_timing(timing, self._kernel.now_ns)
        self.drive(quiet=False)
        self.arm()

    def read(self, context: str, *, quiet: bool) -> bool:
        """Request a read index from Raft; `LinearizableReads.ready` receives it. False while no leader is known."""
        taken = self.raft.read(context, self._kernel.now_ns)
        self.drive(quiet=quiet)
        return taken

    def transfer(self, target: str) -> bool:
        """Hand leadership to another member; False unless this member leads and the target is a member."""
        begun = self.raft.transfer(target, self._kernel.now_ns)
        self.drive(quiet=False)
        return begun
