"""One etcd member: a process that drives Raft with messages and timers, and serves clients.

    raft_driver.py   carries out what Raft asks for: disk, messages, applying
    applier.py       applies committed entries to the state
    server.py        answers clients
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from orrery.etcd.backup import data_directory
from orrery.etcd.disk.storage import MemberStorage, Recovered
from orrery.etcd.events import RaftTimingChanged
from orrery.etcd.mvcc.state import MemberState
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.options import MemberOptions
from orrery.etcd.requests import InternalRaftRequest
from orrery.etcd.server.alarms import cost_bytes
from orrery.etcd.server.applier import Applier
from orrery.etcd.server.http import EtcdMetricsServer
from orrery.etcd.server.membership import (
    ClusterStore,
    cluster_id,
    conf_change,
    founding_change,
    initial_member,
)
from orrery.etcd.server.metrics import MemberMetrics
from orrery.etcd.server.peers import REMOVED, Peers
from orrery.etcd.server.raft_driver import RaftDriver
from orrery.etcd.server.service import EtcdServer
from orrery.etcd.server.tls import CertificateVerifier
from orrery.etcd.version import VERSION
from orrery.kernel import NO_CAUSE, Fatal, Message, Process, Timer, localized
from orrery.machinery.etcd_ports import CLIENT_PORT, PEER_PORT
from orrery.raft import ConfChange, Raft, RaftSnapshot, RaftTiming, instabilities
from orrery.raft.leader import Leader

NEVER_NS = 1 << 62


class EtcdMember:
    """The member on `process`. `hosts` are those of all members; each runs a process named "etcd"."""

    def __init__(self, process: Process, hosts: Sequence[str], *, options: MemberOptions | None = None) -> None:
        self.process = process
        self.name = process.id
        self.hosts = tuple(hosts)
        self.options = options or MemberOptions()
        self.id = 0
        self.state = MemberState(ClusterStore())
        self.storage = MemberStorage(process.disk, self.say, segment_bytes=self.options.segment_bytes)
        self.leader_since_ns = 0  # when the current leader became known
        self.metrics = MemberMetrics(self)
        self.peers = Peers(self)
        self.driver = RaftDriver(self)
        self.applier = Applier(self)
        self.server = EtcdServer(self)
        self._verifier = CertificateVerifier(process, self.options.trust)
        self._kernel = process.kernel
        self._started = False  # whether Raft gets messages and timer events
        self._timer: Timer | None = None
        self._armed_ns = NEVER_NS
        self._campaign = NO_CAUSE  # the flow of the current election
        self.raft: Raft

    @property
    def is_up(self) -> bool:
        """Whether it has restored its state from disk."""
        return hasattr(self, "raft")

    @property
    def machine(self) -> StateMachine:
        return self.state.machine

    async def run(self) -> None:
        """The main coroutine of the process."""
        initialized = bool(self.storage.segments())
        if initialized and self.options.force_new_cluster:
            await data_directory.force_new_cluster(self.process, self.storage)
        await self._restore(initialized)
        if initialized and self.options.initial_corrupt_check:
            await self.server.corruption.check_at_start()
            self.raft.become_follower(self.raft.term, "", self._kernel.now_ns)  # restart the election timer
        self._start_raft()
        self.process.serve(CLIENT_PORT, self.server.answer, protocol="etcd", admit=self._verifier.admit)
        EtcdMetricsServer(self).start()
        self.process.spawn(self.server.cluster_service.publish(), name="publish")
        if self.options.corrupt_check_ns:
            self.process.spawn(self.server.corruption.watch(), name="corruption check")
        await self.server.reads.loop()

    async def _restore(self, initialized: bool) -> None:
        """Read the state and the log from the disk, or begin with an empty disk."""
        recovered = self.storage.recover() if initialized else await self._begin()
        await self.storage.secure()
        self.id, self.state.cluster.id = recovered.identity
        if recovered.image is not None:
            self.applier.restore(recovered.image)
            data_directory.announce(self.process, self.state)
        self._check_recovered(recovered)
        self.raft = Raft(
            self.name,
            self.state.conf,
            between=self.process.random.between,
            now_ns=self._kernel.now_ns,
            hard=recovered.hard,
            log=recovered.log,
            commit=recovered.commit,
            applied=self.state.applied_index,
            timing=self.options.timing(),
            size_of=size_of,
            lease_reads=self.options.lease_reads,
            make_snapshot=self.applier.snapshot,
        )
        self.process.group = lambda: self.raft.conf.members
        log = recovered.log
        self.applier.traced_last = log.last_index
        fresh = log.last_index <= len(self.hosts) and not log.base_index
        self.applier.trace_log(log.slice(1, log.last_index) if fresh else (), 0, False)
        self.driver.drive(quiet=False)
        if recovered.image is None:
            self.process.disk.write(self.storage.db_path, self.state.image())
        self.process.disk.map(self.storage.db_path, self.process, self._on_bit_flip)

    def _start_raft(self) -> None:
        """Start receiving messages from peers, and start the election timer."""
        known = self.state.cluster.version.rpartition(".")[0] or "to_be_decided"
        self.say(
            "info",
            f"starting etcd server: local-member-id {self.id:x}, local-server-version {VERSION}, "
            f"cluster-version {known}",
        )
        self.process.listen(PEER_PORT, self._on_peer)
        self.process.serve(PEER_PORT, self.peers.answer, protocol="etcd", admit=self._verifier.admit_peer)
        self._started = True
        self.arm()

    async def _begin(self) -> Recovered:
        """The disk is empty: create a new cluster, or join the existing one."""
        if self.options.existing:
            return self.storage.begin(*await self.peers.cluster_to_join(self.hosts))
        hosts = self._kernel.hosts
        members = [initial_member(host, hosts[host].ip) for host in self.hosts]
        own = initial_member(self.process.host.name, self.process.host.ip).id
        founding = [conf_change(founding_change(member)) for member in members]
        return self.storage.begin(own, cluster_id(member.id for member in members), founding)

    def _check_recovered(self, recovered: Recovered) -> None:
        """The saved state may be newer than the snapshot at which the log begins. Then the log must reach it, and the
        saved state becomes the snapshot."""
        log, index = recovered.log, self.state.applied_index
        term = log.term_at(index)
        if term is None:
            reached = f"[prevApplied({log.base_index}), committed({log.last_index})]"
            raise Fatal(f"applied({index}) is out of range {reached}")
        if log.snapshot is not None and log.snapshot.index < index:
            assert recovered.image is not None
            log.compact(RaftSnapshot(index, term, recovered.image, self.state.conf), log.first_index)

    def _on_bit_flip(self, offset: int) -> None:
        """A bit of the database file flipped. bbolt maps the file into memory, so the keys change at once."""
        self.machine.store.flip_bit(offset)

    def say(self, level: str, text: str) -> None:
        """Write a line to the member's log."""
        self.process.log(text, level)

    # -------------------------------------------------------------------------------------------- inputs to Raft

    def _on_peer(self, message: Message) -> None:
        if not self._verifier.knows(message.source):
            return
        raft = self.raft
        if self.state.cluster.removed_names and self.peers.reject_removed(message):
            return
        if message.kind == REMOVED:
            self.peers.on_removed()
        raft.step(message.body, self._kernel.now_ns)  # type: ignore[arg-type]  # peers send nothing else
        if raft.outputs:
            self.driver.drive(quiet=message.quiet)
        if raft.deadline_ns < self._armed_ns:
            self.arm()

    def _on_timer(self) -> None:
        self._armed_ns = NEVER_NS
        raft, now_ns = self.raft, self._kernel.now_ns
        self._kernel.cause = NO_CAUSE
        if now_ns >= raft.deadline_ns and raft.role.name != "leader":
            self._kernel.fault_causes.no_answer_for(self.process, raft.leader)
            self._begin_election(raft.role.name)
        raft.tick(now_ns)
        self.driver.drive(quiet=False)
        self.arm()

    def arm(self) -> None:
        """A follower's deadline only moves later: its timer is left as it is, and set again when it fires."""
        if not self._started:
            return
        if self._timer is not None:
            self._timer.cancel()
        self._armed_ns = self.raft.deadline_ns
        self._timer = self.process.call_at(self._armed_ns, self._on_timer)

    def _begin_election(self, role: str) -> None:
        """Start a flow for the election. Repeated attempts without a majority belong to the same flow."""
        if role == "follower" or self._campaign == NO_CAUSE:
            title = localized("{member} stands for election", "{member} 출마", member=self.name)
            self.process.start_flow(kind="election", title=title, subject=self.name)
            self._campaign = self._kernel.cause
        else:
            self._kernel.cause = self._campaign

    def propose(self, request: InternalRaftRequest) -> bool:
        """Pass a request to Raft under the current cause; False while no leader is known."""
        taken = self.raft.propose(request, self._kernel.now_ns, cause=self._kernel.cause)
        self.driver.drive(quiet=request.quiet)
        return taken

    def propose_change(self, change: ConfChange) -> bool:
        """Pass a membership change to Raft; False while no leader is known, or if Raft refuses it."""
        taken = self.raft.propose_change(change, self._kernel.now_ns, cause=self._kernel.cause)
        self.driver.drive(quiet=False)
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
        self.driver.drive(quiet=False)
        self.arm()

    def read(self, context: str, *, quiet: bool) -> bool:
        """Request a read index from Raft; `LinearizableReads.ready` receives it. False while no leader is known."""
        taken = self.raft.read(context, self._kernel.now_ns)
        self.driver.drive(quiet=quiet)
        return taken

    def transfer(self, target: str) -> bool:
        """Hand leadership to another member; False unless this member leads and the target is a member."""
        begun = self.raft.transfer(target, self._kernel.now_ns)
        self.driver.drive(quiet=False)
        return begun


def size_of(data: object) -> int:
    """Roughly how many bytes an entry's data take."""
    return cost_bytes(data.command) if isinstance(data, InternalRaftRequest) else 0
