"""What an administrator requests during a test: another leader, a compaction, defragmentation, and adding (as a
learner), promoting and removing a member."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from orrery.etcd.requests.cluster import Member, MemberAdd, MemberPromote, MemberRemove
from orrery.etcd.requests.kv import Compaction
from orrery.etcd.requests.maintenance import Defragment, MoveLeader
from orrery.etcd.server.membership import peer_url, raft_name
from orrery.kernel import SECOND, Address, RpcError
from orrery.machinery.etcd_ports import CLIENT_PORT

if TYPE_CHECKING:
    from orrery.chaos.etcd.world import EtcdWorld

MAX_SPARES = 2
LEFT = 15  # how many revisions a compaction keeps
PATIENCE_NS = 5 * SECOND

AdminRequest = tuple[str, object]  # the host of the member, and the request


def move_leader(world: EtcdWorld, host: str) -> AdminRequest | None:
    leader = world.leader()
    return (leader, MoveLeader(world.members[host].id)) if leader and leader != host else None


def compact(world: EtcdWorld, host: str) -> AdminRequest | None:
    newest = max(world.history.revisions, default=0)
    return (host, Compaction(newest - LEFT)) if newest > LEFT else None


def defragment(world: EtcdWorld, host: str) -> AdminRequest | None:
    return host, Defragment()


def grow(world: EtcdWorld, host: str) -> AdminRequest | None:
    if len(world.spares) >= MAX_SPARES:
        return None
    return host, MemberAdd((peer_url(world.kernel.hosts[world.add_spare()].ip),), True)


def promote(world: EtcdWorld, host: str) -> AdminRequest | None:
    member = _spare(world, learner=True)
    return (host, MemberPromote(member.id)) if member is not None else None


def shrink(world: EtcdWorld, host: str) -> AdminRequest | None:
    member = _spare(world)
    return (host, MemberRemove(member.id)) if member is not None else None


def _spare(world: EtcdWorld, *, learner: bool = False) -> Member | None:
    """An added member, as the leader knows it."""
    leader = world.leader()
    if not leader:
        return None
    cluster = world.members[leader].state.cluster
    return next(
        (
            member
            for member in cluster.members
            if cluster.name_of(member.id).partition("/")[0] in world.spares and (member.is_learner or not learner)
        ),
        None,
    )


ADMIN_REQUESTS: dict[str, Callable[[EtcdWorld, str], AdminRequest | None]] = {
    "ask-move-leader": move_leader,
    "ask-compact": compact,
    "ask-defragment": defragment,
    "ask-grow": grow,
    "ask-promote": promote,
    "ask-shrink": shrink,
}


def send_admin_request(world: EtcdWorld, name: str, host: str) -> bool:
    """Send a request; returns whether there was anything to request. Nobody waits for the answer."""
    asked = ADMIN_REQUESTS[name](world, host)
    if asked is None:
        return False
    to, body = asked

    async def work() -> None:
        channel = world.process.dial(Address(to, CLIENT_PORT), protocol="etcd")
        try:
            await channel.call(KINDS[type(body)], body, timeout_ns=PATIENCE_NS)
        except RpcError:
            pass
        finally:
            channel.close()
        if isinstance(body, MemberAdd):
            world.join(raft_name(body.peer_urls[0], world.process.host).partition("/")[0])

    world.process.spawn(work(), name=name)
    return True


KINDS: dict[type, str] = {
    MoveLeader: "MoveLeader", Compaction: "Compact", Defragment: "Defragment", MemberAdd: "MemberAdd",
    MemberPromote: "MemberPromote", MemberRemove: "MemberRemove",
}
