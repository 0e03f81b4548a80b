"""Answers the requests of clients.

Writes go through the log. A linearizable read first gets a read index from Raft (linearizable_reads.py); a serializable
read returns what this member has, however old.
"""

from __future__ import annotations

from orrery.etcd import errors
from orrery.etcd.auth.service import AuthService
from orrery.etcd.auth.store import AuthInfo
from orrery.etcd.events import EtcdWatchChanged
from orrery.etcd.mvcc.lease import min_ttl_s
from orrery.etcd.requests import METHODS
from orrery.etcd.requests.auth import AuthCommand
from orrery.etcd.requests.cluster import MemberAdd, MemberList, MemberPromote, MemberRemove, MemberUpdate
from orrery.etcd.requests.header import Envelope
from orrery.etcd.requests.kv import Compaction, DeleteRange, Put, Range, Txn
from orrery.etcd.requests.lease import (
    LeaseGrant,
    LeaseKeepAlive,
    LeaseLeases,
    LeaseRevoke,
    LeasesResponse,
    LeaseTimeToLive,
)
from orrery.etcd.requests.maintenance import (
    AlarmRequest,
    Defragment,
    Hash,
    HashKv,
    MoveLeader,
    SnapshotRequest,
    StatusRequest,
)
from orrery.etcd.requests.watch import WatchRequest
from orrery.etcd.server.cluster_service import ClusterService
from orrery.etcd.server.corruption import CorruptionChecker
from orrery.etcd.server.lease_service import LeaseService
from orrery.etcd.server.linearizable_reads import LinearizableReads
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.maintenance_service import MaintenanceService
from orrery.etcd.server.peers import Peers
from orrery.etcd.server.proposer import Proposer
from orrery.etcd.server.request_validation import check
from orrery.etcd.server.watch import WatchHub
from orrery.kernel import Call, RpcFailure


class EtcdServer:
    def __init__(self, member: LocalMember, peers: Peers) -> None:
        self.member = member
        self._process = member.process
        self._kernel = member.process.kernel
        self.watches = WatchHub(
            member.process, lambda: member.machine.store, member.header, member.options.progress_notify_ns
        )
        self.proposer = proposer = Proposer(member)
        self.reads = reads = LinearizableReads(member, proposer)
        self.authority = AuthService(member, proposer, reads)
        self.lease_service = LeaseService(member, proposer, self.authority)
        self.maintenance = MaintenanceService(member, proposer)
        self.cluster_service = ClusterService(member, proposer, reads, peers)
        self.corruption = CorruptionChecker(member, proposer, reads, peers, self.maintenance)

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

    async def answer_peer(self, call: Call) -> object:
        """Handle a request of another member."""
        try:
            match call.body:
                case MemberList():
                    return self.with_header(self.cluster_service.listed())
                case HashKv(revision):
                    return self.with_header(self.maintenance.hash_kv(revision))
                case LeaseKeepAlive() | LeaseTimeToLive():
                    return self.with_header(await self.lease_service.ask_lessor(call.kind, call.body))
                case MemberPromote():
                    return self.with_header(await self.cluster_service.answer(call.body, quiet=call.quiet))
        except errors.EtcdError as error:
            raise RpcFailure(error.code, error.message) from None
        raise RpcFailure(errors.UNIMPLEMENTED, f"unknown method {call.kind}")

    def _check_caller(self, body: object, envelope: Envelope | None) -> None:
        """Checks that apply to every request (v3rpc/interceptor.go). Raises EtcdError."""
        own = self.member.state.cluster.get(self.member.id)
        if own is not None and own.is_learner and not for_learners(body):
            raise errors.not_for_learners()
        if envelope is not None and envelope.require_leader and not self.proposer.leader:
            raise self.proposer.no_leader()

    def with_header(self, answer: object) -> object:
        """The answer with the header of this member."""
        if hasattr(answer, "header"):
            answer.header = self.member.header()
        return answer

    async def _answer(self, call: Call, body: object, asker: AuthInfo) -> object:
        member, quiet, authority = self.member, call.quiet, self.authority
        authority.check(body, asker)
        match body:
            case Range():
                check(body)
                if not body.serializable:
                    await self.reads.barrier(quiet=quiet)
                await member.gate.free()
                authority.check(body, asker)
                member.metrics.ranges += 1
                return member.machine.store.range(body)
            case Txn() if only_reads(body):
                await self.maintenance.check_quota(body)
                check(body)
                await self.reads.barrier(quiet=quiet)
                await member.gate.free()
                member.metrics.txns += 1
                return member.machine.store.txn(body)
            case Txn() | Put():
                await self.maintenance.check_quota(body)
                check(body)
                return await self.proposer.propose(body, quiet=quiet, asker=asker)
            case DeleteRange() | Compaction() | LeaseRevoke():
                check(body)
                return await self.proposer.propose(body, quiet=quiet, asker=asker)
            case LeaseGrant(id, ttl_s):
                await self.maintenance.check_quota(body)
                grant = LeaseGrant(id or self._process.random.bits(62) + 1, max(ttl_s, min_ttl_s(member.raft.timing)))
                return await self.proposer.propose(grant, quiet=quiet, asker=asker)
            case _ if isinstance(body, AuthCommand):
                return await authority.carry_out(body, asker, quiet=quiet)
            case LeaseKeepAlive() | LeaseTimeToLive():
                return await self.lease_service.ask_lessor(call.kind, body)
            case LeaseLeases():
                return LeasesResponse(member.machine.lessor.by_expiry(), member.machine.store.revision)
            case MemberList() | MemberAdd() | MemberRemove() | MemberUpdate() | MemberPromote():
                return await self.cluster_service.answer(body, quiet=quiet)
            case WatchRequest():
                if body.require_leader and not self.proposer.leader:
                    raise self.proposer.no_leader()
                await self._watch(call, body, asker)
                return None
            case AlarmRequest() | StatusRequest() | Defragment() | Hash() | HashKv() | SnapshotRequest() | MoveLeader():
                return await self.maintenance.answer(call, body)
        raise errors.unimplemented(call.kind)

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

    # -------------------------------------------------------------------------------------------- leadership

    def leader_changed(self, leader: str) -> None:
        member, election_ns = self.member, self.member.raft.timing.election_ns
        self.proposer.leader = leader
        if leader:
            member.metrics.leader_changes += 1
            self.proposer.leader_known.set()
        elif self.proposer.leader_known.is_set():
            self.proposer.leader_known.clear()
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
        if not self.proposer.leader and self.member.leader_since_ns <= since_ns:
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
