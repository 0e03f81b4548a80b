"""The Maintenance service: status, snapshot, defragmentation, alarms and leadership transfer of one member."""

from __future__ import annotations

from orrery.etcd import errors
from orrery.etcd.backup import snapshot_stream
from orrery.etcd.mvcc.hashing import crc32c
from orrery.etcd.requests.log import Command
from orrery.etcd.requests.maintenance import (
    AlarmRequest,
    AlarmResponse,
    Defragment,
    DefragmentResponse,
    Hash,
    HashKv,
    HashKvResponse,
    HashResponse,
    MoveLeader,
    MoveLeaderResponse,
    SnapshotRequest,
    StatusRequest,
    StatusResponse,
)
from orrery.etcd.server import alarms
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.proposer import Proposer
from orrery.kernel import MILLISECOND, Call, sleep

DEFRAGMENT_BYTES_PER_S = 100 << 20
PLENTY_BYTES = 256 << 20  # more than any request can need: with so much left the cost is not calculated
TRANSFER_CHECK_NS = 100 * MILLISECOND

MaintenanceRequest = AlarmRequest | StatusRequest | Defragment | Hash | HashKv | SnapshotRequest | MoveLeader


class MaintenanceService:
    def __init__(self, member: LocalMember, proposer: Proposer) -> None:
        self._member = member
        self._proposer = proposer
        self._process = member.process

    async def answer(self, call: Call, request: MaintenanceRequest) -> object:
        member = self._member
        store = member.machine.store
        match request:
            case StatusRequest():
                return self.status()
            case AlarmRequest():
                return await self.alarm(request, quiet=call.quiet)
            case HashKv(revision):
                return self.hash_kv(revision)
            case Hash():
                return HashResponse(crc32c(snapshot_stream.database_of(member)), store.revision)
            case Defragment():
                await self.defragment()
                return DefragmentResponse(store.revision)
            case MoveLeader(target_id):
                await self._move_leader(target_id)
                return MoveLeaderResponse(store.revision)
            case SnapshotRequest():
                member.say("info", "sending database snapshot to client")
                snapshot_stream.send(call, member)
                member.say("info", "successfully sent database snapshot to client")
                return None

    # -------------------------------------------------------------------------------------------- status

    def status(self) -> StatusResponse:
        member, raft = self._member, self._member.raft
        cluster = member.state.cluster
        raised = [f"memberID:{alarm.member_id} alarm:{alarm.alarm} " for alarm in member.state.alarms.raised()]
        own = cluster.get(member.id)
        return StatusResponse(
            member=member.name,
            leader=raft.leader,
            term=raft.term,
            raft_index=raft.commit,
            raft_applied_index=member.state.applied_index,
            revision=member.machine.store.revision,
            db_size_bytes=member.state.size_bytes,
            errors=(*((errors.no_leader().message,) if not raft.leader else ()), *raised),
            leader_id=cluster.id_of(raft.leader),
            db_size_in_use_bytes=member.state.used_bytes,
            is_learner=own is not None and own.is_learner,
            quota_bytes=member.options.quota_bytes,
        )

    def hash_kv(self, revision: int) -> HashKvResponse:
        """Raises EtcdError for a revision that is compacted or in the future."""
        store = self._member.machine.store
        return HashKvResponse(store.hash(revision), store.compacted, store.revision, revision or store.revision)

    # -------------------------------------------------------------------------------------------- alarms and quota

    async def alarm(self, request: AlarmRequest, *, quiet: bool) -> AlarmResponse:
        response = await self._proposer.propose(request, quiet=quiet)
        assert isinstance(response, AlarmResponse)
        return response

    def fits_quota(self, command: Command) -> bool:
        """Whether the quota allows a command. A file above its quota does not even allow a transaction that needs no
        space."""
        quota_bytes = self._member.options.quota_bytes
        left_bytes = quota_bytes - self._member.state.size_bytes
        return not quota_bytes or left_bytes > PLENTY_BYTES or alarms.cost_bytes(command) < left_bytes

    async def check_quota(self, command: Command) -> None:
        """Raise the alarm and EtcdError if a command exceeds the quota (quotaKVServer)."""
        if not self.fits_quota(command):
            await self.raise_no_space()
            raise errors.no_space()

    async def raise_no_space(self) -> None:
        """Raise the alarm NOSPACE for this member."""
        try:
            await self.alarm(AlarmRequest("ACTIVATE", self._member.id, alarms.NOSPACE), quiet=False)
        except errors.EtcdError:
            pass  # the next request raises it

    # -------------------------------------------------------------------------------------------- the file

    async def defragment(self) -> None:
        """Rewrite the file without free pages. Nothing is applied or read meanwhile; Raft continues."""
        member = self._member
        before_bytes, used_bytes = member.state.size_bytes, member.state.used_bytes
        member.say("info", f"defragmenting: size {before_bytes} bytes, in use {used_bytes} bytes")
        begun_ns = self._process.now_ns
        member.gate.pause()
        try:
            member.metrics.defragmenting = True
            await sleep(used_bytes * 1_000_000_000 // DEFRAGMENT_BYTES_PER_S)
            await member.storage.save_db(member.state.image())
            member.state.defragment()
        finally:
            member.metrics.defragmenting = False
            member.gate.resume()
        member.metrics.defragment.observe(self._process.now_ns - begun_ns)
        took_ms = (self._process.now_ns - begun_ns) // MILLISECOND
        member.say(
            "info", f"finished defragmenting directory: size {member.state.size_bytes} bytes, took {took_ms} ms"
        )

    # -------------------------------------------------------------------------------------------- who leads

    async def _move_leader(self, target_id: int) -> None:
        """Hand leadership to another member. Only the leader can. Raises EtcdError."""
        member = self._member
        raft = member.raft
        if raft.leader != member.name:
            raise errors.not_leader()
        target = member.state.cluster.get(target_id)
        if target is None or target.is_learner:
            raise errors.bad_leader_transferee()
        name = member.state.cluster.name_of(target_id)
        member.say("info", f"leadership transfer starting: from {member.id:x} to {target_id:x}")
        if name != member.name:
            member.transfer(name)
            await self._until_led_by(name)
        member.say("info", f"leadership transfer finished: from {member.id:x} to {target_id:x}")

    async def _until_led_by(self, name: str) -> None:
        """etcd checks every 100 ms, as long as the client waits."""
        while self._member.raft.leader != name:
            await sleep(TRANSFER_CHECK_NS)
