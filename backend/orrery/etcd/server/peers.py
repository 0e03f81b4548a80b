"""Requests between members, besides Raft's messages, and what happens to removed members.

They use the same port as Raft: the list of members (/members), checksums (/members/hashkv), promotion
(/members/promote) and leases (/leases). etcd serves these over HTTP.
"""

from __future__ import annotations

from collections.abc import Iterable

from orrery.etcd.requests.cluster import Member, MemberList, MembersResponse
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.membership import address_of, peer_url, raft_name
from orrery.kernel import SECOND, Address, Fatal, Message, Process, RpcError
from orrery.machinery.etcd_ports import PEER_PORT

REMOVED = "MemberRemoved"
ASK_NS = 7 * SECOND
PROBE_NS = 1 * SECOND


def on_removed() -> None:
    """This member was removed from the cluster: it has applied that, or a peer says so (410 Gone)."""
    raise Fatal("the member has been permanently removed from the cluster")


class Peers:
    def __init__(self, member: LocalMember) -> None:
        self._member = member
        self._process = member.process
        self._kernel = member.process.kernel
        self._senders: dict[str, Process] = {}
        self._strangers: dict[str, int] = {}  # with the cluster that the log has named

    def is_stranger(self, source: str) -> bool:
        """Whether a message comes from a member of another cluster."""
        sender = self._senders.get(source)
        if sender is None:
            sender = self._senders[source] = self._kernel.process(source)
        own, other = self._process.group_id, sender.group_id
        if other in (own, 0):
            return False
        if self._strangers.get(source) != other:
            self._strangers[source] = other
            ids = f"local-member-cluster-id {own:x}, remote-peer-cluster-id {other:x}"
            self._member.say("warning", f"request cluster ID mismatch: {source}, {ids}")
        return True

    # -------------------------------------------------------------------------------------------- those removed

    def reject_removed(self, message: Message) -> bool:
        """Whether a message comes from a removed member. The sender gets an answer that says so, and the message is
        ignored."""
        if not self._member.state.cluster.was_removed(message.source):
            return False
        self._process.send(
            Address(message.source.partition("/")[0], PEER_PORT), "raft", REMOVED, None, quiet=message.quiet
        )
        return True

    # -------------------------------------------------------------------------------------------- questions

    async def reachable(self, members: Iterable[Member]) -> dict[int, bool]:
        """Which members can be reached now. (etcd looks at how long its permanent connections have existed; here the
        members are asked.)"""
        members = tuple(members)
        async with self._process.task_group() as group:
            tasks = [group.spawn(self._probe(member), name="probe") for member in members]
        return {member.id: bool(task.result) for member, task in zip(members, tasks, strict=True)}

    async def _probe(self, member: Member) -> bool:
        if member.id == self._member.id:
            return True
        try:
            await self.ask(address_of(member.peer_urls[0]), "Version", MemberList(False), timeout_ns=PROBE_NS)
        except RpcError:
            return False
        return True

    async def ask(self, to: Address, kind: str, body: object, *, timeout_ns: int = ASK_NS) -> object:
        """Sends one RPC to another member and returns its answer. Raises RpcError."""
        channel = self._process.dial(to, protocol="etcd")
        try:
            return await channel.call(kind, body, timeout_ns=timeout_ns, quiet=True)
        finally:
            channel.close()

    async def known_cluster(self, hosts: Iterable[str]) -> tuple[int, Member | None] | None:
        """The cluster of the first of the other hosts that answers, and this member in it."""
        own = self._process.host
        for host in hosts:
            if host == own.name:
                continue
            try:
                answer = await self.ask(Address(host, PEER_PORT), "MemberList", MemberList(False))
            except RpcError:
                continue
            assert isinstance(answer, MembersResponse)
            name = self._process.id
            found = (each for each in answer.members for url in each.peer_urls if raft_name(url, own) == name)
            return answer.header.cluster_id, next(found, None)
        return None

    async def cluster_to_join(self, hosts: Iterable[str]) -> tuple[int, int]:
        """This member's id and the cluster's, as existing members know them. Raises Fatal with etcd's message."""
        known = await self.known_cluster(hosts)
        if known is None:
            raise Fatal(
                "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs"
            )
        cluster, member = known
        if member is None:
            raise Fatal(
                f"error validating peerURLs {{ClusterID:{cluster:x}}}: "
                f"unmatched member while checking PeerURLs ({peer_url(self._process.host.ip)})"
            )
        return member.id, cluster
