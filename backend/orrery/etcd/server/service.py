"""Answers the requests of clients.

Writes go through the log. A linearizable read first gets a read index from Raft (linearizable_reads.py); a serializable
read returns what this member has, however old.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from orrery.etcd import errors
from orrery.etcd.auth.service import AuthService, is_old_revision
from orrery.etcd.auth.store import NOBODY, AuthInfo
from orrery.etcd.events import EtcdWatchChanged
from orrery.etcd.mvcc.lease import min_ttl_s
from orrery.etcd.mvcc.state_machine import Applied
from orrery.etcd.requests import (
    METHODS,
    AlarmRequest,
    AuthCommand,
    Command,
    Compaction,
    Defragment,
    DeleteRange,
    Envelope,
    Hash,
    HashKv,
    Header,
    InternalRaftRequest,
    LeaseGrant,
    LeaseKeepAlive,
    LeaseLeases,
    LeaseRevoke,
    LeasesResponse,
    LeaseTimeToLive,
    MemberAdd,
    MemberList,
    MemberPromote,
    MemberRemove,
    MemberUpdate,
    MoveLeader,
    Put,
    Range,
    Response,
    SnapshotRequest,
    StatusRequest,
    Txn,
    WatchRequest,
)
from orrery.etcd.server.cluster_service import ClusterService
from orrery.etcd.server.corruption import CorruptionChecker
from orrery.etcd.server.lease_service import LEASE_CHECK_NS, LeaseService
from orrery.etcd.server.linearizable_reads import LinearizableReads
from orrery.etcd.server.maintenance_service import MaintenanceService
from orrery.etcd.server.request_validation import check
from orrery.etcd.server.watch import WatchHub
from orrery.kernel import NO_CAUSE, SECOND, Call, Cause, Event, RpcFailure, TimeoutExpired, sleep, timeout

if TYPE_CHECKING:
    from orrery.etcd.member import EtcdMember

MAX_BEHIND = 5_000  # committed entries that may wait to be applied before requests are refused


@dataclass(slots=True)
class _Proposed:
    """A request from this member that is on its way through the log."""

    done: Event
    applied: Applied | None = None
    cause: Cause = NO_CAUSE


class EtcdServer:
    def __init__(self, member: EtcdMember) -> None:
        self.member = member
        self._process = member.process
        self._kernel = member.process.kernel
        self.leader = ""
        self.leader_known = Event(self._kernel)
        self.watches = WatchHub(
            member.process, lambda: member.machine.store, self.header, member.options.progress_notify_ns
        )
        self.authority = AuthService(self)
        self.reads = LinearizableReads(self)
        self.lease_service = LeaseService(self)
        self.maintenance = MaintenanceService(self)
        self.cluster_service = ClusterService(self)
        self.corruption = CorruptionChecker(self)
        self._proposed: dict[str, _Proposed] = {}
        self._numbers = 0
        self._header = Header(0, 0, 0)  # the last one: it rarely changes

    @property
    def request_timeout_ns(self) -> int:
        """Five seconds for queues and disks, plus two election timeouts (ServerConfig.ReqTimeout)."""
        return 5 * SECOND + 2 * self.member.raft.timing.election_ns

    @property
    def peer_dial_timeout_ns(self) -> int:
        """One second for queues, plus one election timeout (ServerConfig.peerDialTimeout)."""
        return SECOND + self.member.raft.timing.election_ns

    @property
    def pending(self) -> int:
        """How many requests of this member are on their way through the log."""
        return len(self._proposed)

    # -------------------------------------------------------------------------------------------- every request

    async def answer(self, call: Call) -> object:
        """Handle a request at the client port."""
        body = call.body
        if isinstance(body, Envelope):
            envelope, body = body, body.body
        else:
            envelope = None
        method = METHODS.get(type(body), "")
        started, handled = self.member.metrics.started, self.member.metrics.handled
        started[method] = started.get(method, 0) + 1
        code = "Canceled"  # unless the handler finishes
        try:
            self._check_caller(body, envelope)
            asker = await self.authority.asker(envelope, call.certificate)
            answer = self.with_header(await self._answer(call, body, asker))
            code = "OK"
            return answer
        except errors.EtcdError as error:
            code = error.code
            raise RpcFailure(code, error.message) from None
        finally:
            handled[code, method] = handled.get((code, method), 0) + 1

    def _check_caller(self, body: object, envelope: Envelope | None) -> None:
        """Checks that apply to every request (v3rpc/interceptor.go). Raises EtcdError."""
        own = self.member.state.cluster.get(self.member.id)
        if own is not None and own.is_learner and not for_learners(body):
            raise errors.not_for_learners()
        if envelope is not None and envelope.require_leader and not self.leader:
            raise self.no_leader()

    def with_header(self, answer: object) -> object:
        """The answer with the header of this member."""
        if hasattr(answer, "header"):
            answer.header = self.header()
        return answer

    def header(self) -> Header:
        member = self.member
        fields = (member.state.cluster.id, member.id, member.raft.term)
        if fields != self._header:
            self._header = Header(*fields)
        return self._header

    async def _answer(self, call: Call, body: object, asker: AuthInfo) -> object:
        member, quiet, authority = self.member, call.quiet, self.authority
        authority.check(body, asker)
        match body:
            case Range():
                check(body)
                if not body.serializable:
                    await self.read_barrier(quiet=quiet)
                await member.applier.free()
                authority.check(body, asker)
                member.metrics.ranges += 1
                return member.machine.store.range(body)
            case Txn() if only_reads(body):
                await self.maintenance.check_quota(body)
                check(body)
                await self.read_barrier(quiet=quiet)
                await member.applier.free()
                member.metrics.txns += 1
                return member.machine.store.txn(body)
            case Txn() | Put():
                await self.maintenance.check_quota(body)
                check(body)
                return await self.propose(body, quiet=quiet, asker=asker)
            case DeleteRange() | Compaction() | LeaseRevoke():
                check(body)
                return await self.propose(body, quiet=quiet, asker=asker)
            case LeaseGrant(id, ttl_s):
                await self.maintenance.check_quota(body)
                grant = LeaseGrant(id or self._process.random.bits(62) + 1, max(ttl_s, min_ttl_s(member.raft.timing)))
                return await self.propose(grant, quiet=quiet, asker=asker)
            case _ if isinstance(body, AuthCommand):
                return await authority.carry_out(body, asker, quiet=quiet)
            case LeaseKeepAlive() | LeaseTimeToLive():
                return await self.lease_service.ask_lessor(call.kind, body)
            case LeaseLeases():
                return LeasesResponse(member.machine.lessor.by_expiry(), member.machine.store.revision)
            case MemberList() | MemberAdd() | MemberRemove() | MemberUpdate() | MemberPromote():
                return await self.cluster_service.answer(body, quiet=quiet)
            case WatchRequest():
                if body.require_leader and not self.leader:
                    raise self.no_leader()
                await self._watch(call, body, asker)
                return None
            case AlarmRequest() | StatusRequest() | Defragment() | Hash() | HashKv() | SnapshotRequest() | MoveLeader():
                return await self.maintenance.answer(call, body)
        raise errors.unimplemented(call.kind)

    async def read_barrier(self, *, quiet: bool) -> None:
        """Wait until this member has applied everything that was committed when the read arrived. Raises EtcdError."""
        await self.reads.barrier(quiet=quiet)

    async def _watch(self, call: Call, request: WatchRequest, asker: AuthInfo) -> None:
        self._trace_watch(call, request, open=True)
        try:
            await self.watches.serve(call, request, lambda wanted: self.authority.may_watch(asker, wanted))
        finally:
            if self._process.alive:
                self._trace_watch(call, request, open=False)

    def _trace_watch(self, call: Call, request: WatchRequest, *, open: bool) -> None:
        key, end = (part.decode("utf-8", "backslashreplace") for part in (request.key, request.range_end or b""))
        event = EtcdWatchChanged(
            member=self.member.name, call=call.number, peer=call.peer, key=key, range_end=end, open=open
        )
        self._process.emit(event, follow=False)

    # -------------------------------------------------------------------------------------------- writes

    async def propose(self, command: Command, *, quiet: bool, asker: AuthInfo = NOBODY) -> Response:
        """Send a checked command through the log, and wait until this member has applied it. Repeats if users have
        changed meanwhile, as etcd does. Raises EtcdError."""
        member = self.member
        if member.raft.commit > member.state.applied_index + MAX_BEHIND:
            raise errors.too_many_requests()
        request = InternalRaftRequest(self.next_id(), command, quiet, asker.user, asker.auth_revision)
        begun_ns = self._kernel.now_ns
        taken = False

        def propose() -> bool:
            nonlocal taken
            taken = member.propose(request)
            return taken

        try:
            with timeout(self._kernel, self.request_timeout_ns):
                return await self.wait_for(request.id, propose)
        except TimeoutExpired:
            member.metrics.proposals_failed += 1
            raise (self.timed_out(begun_ns) if taken else errors.never_taken()) from None
        except errors.EtcdError as error:
            if not is_old_revision(error):
                raise
        return await self.propose(command, quiet=quiet, asker=self.authority.renewed(asker))

    def next_id(self) -> str:
        """An id for a request of this member in the log."""
        self._numbers += 1
        return f"{self.member.name}.{self._process.incarnation}.{self._numbers}"

    async def wait_for(self, id: str, propose: Callable[[], bool]) -> Response:
        """Propose until a leader accepts it, then wait until it is applied, for as long as the caller waits. Raises
        EtcdError."""
        waiting = self._proposed[id] = _Proposed(Event(self._kernel))
        try:
            while not propose():
                await self.wait_for_leader()
            await waiting.done.wait()
        finally:
            del self._proposed[id]
        applied = waiting.applied
        assert applied is not None
        self._kernel.cause = waiting.cause
        if applied.error is not None:
            raise applied.error
        assert applied.response is not None
        return applied.response

    def complete(self, id: str, applied: Applied) -> None:
        """A request was applied: if it came from this member, its caller continues."""
        waiting = self._proposed.get(id)
        if waiting is not None:
            waiting.applied, waiting.cause = applied, self._kernel.cause
            waiting.done.set()

    def no_leader(self) -> errors.EtcdError:
        self._kernel.fault_causes.no_answer_for(self._process)
        return errors.no_leader()

    def no_answer_of_leader(self) -> errors.EtcdError:
        """The error for a request that the leader should have answered."""
        self._kernel.fault_causes.no_answer_for(self._process)
        return errors.timed_out() if self.leader else errors.no_leader()

    def timed_out(self, begun_ns: int) -> errors.EtcdError:
        self._kernel.fault_causes.no_answer_for(self._process)
        elected_ns = self.member.leader_since_ns
        if elected_ns - 2 * self.member.raft.timing.election_ns < begun_ns < elected_ns:
            return errors.timed_out_by_leader_failure()
        return errors.timed_out()

    async def wait_for_leader(self) -> None:
        if self.leader:
            await sleep(LEASE_CHECK_NS)  # there is a leader, but it accepts nothing while it hands over leadership
        else:
            await self.leader_known.wait()

    # -------------------------------------------------------------------------------------------- leadership

    def leader_changed(self, leader: str) -> None:
        member, election_ns = self.member, self.member.raft.timing.election_ns
        self.leader = leader
        if leader:
            member.metrics.leader_changes += 1
            self.leader_known.set()
        elif self.leader_known.is_set():
            self.leader_known.clear()
            self._process.call_later(3 * election_ns, self._still_no_leader, self._kernel.now_ns)
        lessor = member.machine.lessor
        if leader == member.name:
            if not lessor.primary:
                lessor.promote(self._kernel.now_ns, election_ns)
                self._process.spawn(self.cluster_service.set_version(), name="cluster version")
                self.lease_service.changed()
        else:
            lessor.demote()

    def _still_no_leader(self, since_ns: int) -> None:
        if not self.leader and self.member.leader_since_ns <= since_ns:
            self._kernel.fault_causes.no_answer_for(self._process)
            self.watches.no_leader()


def for_learners(body: object) -> bool:
    """Whether a learner answers this request."""
    return isinstance(body, StatusRequest | SnapshotRequest) or (isinstance(body, Range) and body.serializable)


def only_reads(txn: Txn) -> bool:
    for op in (*txn.success, *txn.failure):
        if type(op) is not Range and not (isinstance(op, Txn) and only_reads(op)):
            return False
    return True
