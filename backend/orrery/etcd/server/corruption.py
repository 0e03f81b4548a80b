"""Checks that all members hold the same keys by comparing checksums, at start and periodically
(server/etcdserver/corrupt.go)."""

from __future__ import annotations

from orrery.etcd import errors
from orrery.etcd.requests.cluster import Member
from orrery.etcd.requests.maintenance import AlarmRequest, HashKv, HashKvResponse
from orrery.etcd.server.alarms import CORRUPT
from orrery.etcd.server.linearizable_reads import LinearizableReads
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.maintenance_service import MaintenanceService
from orrery.etcd.server.membership import address_of
from orrery.etcd.server.peers import Peers
from orrery.etcd.server.proposer import Proposer
from orrery.kernel import SECOND, Fatal, RpcError, sleep


class CorruptionChecker:
    def __init__(
        self, member: LocalMember, proposer: Proposer, reads: LinearizableReads, peers: Peers,
        maintenance: MaintenanceService,
    ) -> None:
        self._member = member
        self._proposer = proposer
        self._reads = reads
        self._peers = peers
        self._maintenance = maintenance

    # -------------------------------------------------------------------------------------------- at the start

    async def check_at_start(self) -> None:
        """Compare this member's keys with its peers' before it takes part in Raft or serves clients. Peers that do not
        answer are skipped. Raises Fatal if keys differ."""
        member = self._member
        local = f"local-member-id {member.id:x}"
        timeout_s = self._proposer.request_timeout_ns // SECOND
        member.say("info", f"starting initial corruption check: {local}, timeout {timeout_s}s")
        mine = self._maintenance.hash_kv(0)
        differ = 0
        for peer, theirs in await self._hashes(mine.revision):
            remote = f"{local}, remote-peer-id {peer.id:x}"
            if isinstance(theirs, HashKvResponse):
                if theirs.hash == mine.hash:
                    continue
                if theirs.compact_revision == mine.compact_revision:
                    member.say("warning", f"found different hash values from remote peer: {remote}")
                    differ += 1
                else:
                    member.say("warning", f"found different compact revision values from remote peer: {remote}")
            elif str(theirs) == errors.future_revision().message:
                member.say("warning", f"cannot fetch hash from slow remote peer: {remote}")
            elif str(theirs) == errors.compacted().message:
                member.say("warning", f"cannot fetch hash from remote peer; local member is behind: {remote}")
        if differ:
            raise Fatal(f"{member.id:x} found data inconsistency with peers")
        member.say("info", f"initial corruption checking passed; no corruption: {local}")

    async def _hashes(self, revision: int) -> list[tuple[Member, HashKvResponse | RpcError]]:
        """The answer of each peer, asked one after the other."""
        found: list[tuple[Member, HashKvResponse | RpcError]] = []
        for peer in self._member.state.cluster.members:
            if peer.id == self._member.id:
                continue
            url = peer.peer_urls[0]
            try:
                answer = await self._peers.ask(
                    address_of(url), "HashKV", HashKv(revision), timeout_ns=self._proposer.peer_dial_timeout_ns
                )
                assert isinstance(answer, HashKvResponse)
                found.append((peer, answer))
            except RpcError as error:
                self._member.say(
                    "warning",
                    f"failed hash kv request: requested-revision {revision}, remote-peer-endpoint {url}, error {error}",
                )
                found.append((peer, error))
        return found

    # -------------------------------------------------------------------------------------------- now and then

    async def watch(self) -> None:
        """While this member leads, check every `corrupt_check_ns`."""
        while True:
            await sleep(self._member.options.corrupt_check_ns)
            if self._proposer.leader == self._member.name:
                try:
                    await self.check()
                except errors.EtcdError as error:
                    self._member.say("warning", f"failed to check hash KV: {error.message}")

    async def check(self) -> None:
        """Compare all members' checksums with this one's, and raise the alarm for the first that differs. Raises
        EtcdError."""
        member = self._member
        mine = self._maintenance.hash_kv(0)
        answers = await self._hashes(mine.revision)
        await self._reads.barrier(quiet=True)
        now = self._maintenance.hash_kv(0)
        if now.hash != mine.hash and (now.revision, now.compact_revision) == (mine.revision, mine.compact_revision):
            member.say("warning", "found hash mismatch")
            await self._alarm(member.id)
            return
        hashes = [(peer, theirs) for peer, theirs in answers if isinstance(theirs, HashKvResponse)]
        for peer, theirs in hashes:
            why = _mismatch(mine, now, theirs)
            if why:
                member.say("warning", f"{why}: follower-peer-id {peer.id:x}")
                await self._alarm(peer.id)
                return
        member.say("info", f"finished peer corruption check: number-of-peers-checked {len(hashes)}")

    async def _alarm(self, member_id: int) -> None:
        await self._maintenance.alarm(AlarmRequest("ACTIVATE", member_id, CORRUPT), quiet=False)


def _mismatch(mine: HashKvResponse, now: HashKvResponse, theirs: HashKvResponse) -> str:
    if theirs.revision > now.revision:
        return "revision from follower must be less than or equal to leader's"
    if theirs.compact_revision > now.compact_revision:
        return "compact revision from follower must be less than or equal to leader's"
    if theirs.compact_revision == mine.compact_revision and theirs.hash != mine.hash:
        return "same compact revision then hashes must match"
    return ""
