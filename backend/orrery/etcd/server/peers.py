"""Requests between members, besides Raft's messages, and what happens to removed members.

They use the same port as Raft: the list of members (/members), checksums (/members/hashkv), promotion
(/members/promote) and leases (/leases). etcd serves these over HTTP.
"""

from __future__ import annotations

from collections.abc import Iterable

from orrery.etcd.requests.cluster import Member, MemberList, MembersResponse
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.membership import address_of, peer_url, raft_name
from orrery.kernel import SECOND, Address, Fatal, Message, RpcError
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

    async def cluster_to_join(self, hosts: tuple[str, ...]) -> tuple[int, int]:
        """This member's id and the cluster's, as existing members know them. Raises Fatal with etcd's message."""
        own = self._process.host
        for host in hosts:
            if host == own.name:
                continue
            try:
                answer = await self.ask(Address(host, PEER_PORT), "MemberList", MemberList(False))
            except RpcError:
                continue
            assert isinstance(answer, MembersResponse)
            for member in answer.members:
                if self._process.id in (raft_name(url, own) for url in member.peer_urls):
                    return member.id, answer.header.cluster_id
            raise Fatal(
                f"error validating peerURLs {{ClusterID:{answer.header.cluster_id:x}}}: "
                f"unmatched member while checking PeerURLs ({peer_url(own.ip)})"
            )
        raise Fatal(
            "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs"
        )
