"""The Lock and Election services. No package on PyPI has their messages, so they are defined here.

Both are built from keys, leases and watches. In etcd a client inside the member carries out the steps; here the process
that sends the calls does, so that each step is visible. A waiting client puts a key with a lease below the name; the
oldest key holds the lock. Errors have the code "Unknown", as in etcd.

A lock lasts only as long as its lease: a client that pauses for longer loses it without noticing.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from orrery.etcd.requests import METHODS
from orrery.etcd.requests.kv import Compare, DeleteRange, KeyValue, Op, Put, Range, Txn, prefix_end, printable
from orrery.etcd.requests.lease import LeaseGrant
from orrery.etcd.requests.watch import WatchRequest, WatchResponse
from orrery.etcd_api import encoding
from orrery.etcd_api.messages import described
from orrery.kernel import Channel, Process, RpcError, RpcFailure, Stream, StreamEnded

SESSION_TTL_S = 60
UNKNOWN = "Unknown"
LOST = "lost watcher waiting for delete"

_HEADER, _KEY_VALUE = ".etcdserverpb.ResponseHeader", ".mvccpb.KeyValue"
LOCK = described("v3lockpb", {
    "LockRequest": {"name": "bytes", "lease": "int64"},
    "LockResponse": {"header": _HEADER, "key": "bytes"},
    "UnlockRequest": {"key": "bytes"},
    "UnlockResponse": {"header": _HEADER},
})
ELECTION = described("v3electionpb", {
    "LeaderKey": {"name": "bytes", "key": "bytes", "rev": "int64", "lease": "int64"},
    "CampaignRequest": {"name": "bytes", "lease": "int64", "value": "bytes"},
    "CampaignResponse": {"header": _HEADER, "leader": ".v3electionpb.LeaderKey"},
    "ProclaimRequest": {"leader": ".v3electionpb.LeaderKey", "value": "bytes"},
    "ProclaimResponse": {"header": _HEADER},
    "LeaderRequest": {"name": "bytes"},
    "LeaderResponse": {"header": _HEADER, "kv": _KEY_VALUE},
    "ResignRequest": {"leader": ".v3electionpb.LeaderKey"},
    "ResignResponse": {"header": _HEADER},
})


@dataclass(slots=True)
class MemberClient:
    """The connection of one call to its member."""

    process: Process
    channel: Channel
    seal: Callable[[object], object]
    hand: Callable[[Any], object]  # sends the client a message, for methods with several answers

    async def ask(self, body: object) -> Any:
        return await self.channel.call(METHODS[type(body)], self.seal(body))

    async def watch(self, key: bytes, end: bytes | None, revision: int, *filters: str) -> KeyWatch:
        """Watches a range of keys, starting at ``revision``."""
        body = WatchRequest(key, end, revision, False, False, filters=filters)
        return KeyWatch(await self.channel.stream("Watch", self.seal(body)))


class KeyWatch:
    """A watch during a Lock or Election call. (Not a generator: asyncio would interfere when it is closed.)"""

    __slots__ = ("_stream",)

    def __init__(self, stream: Stream) -> None:
        self._stream = stream

    async def next(self) -> WatchResponse:
        """The next response with events."""
        while True:
            try:
                response: WatchResponse = await self._stream.next()
            except StreamEnded:
                raise RpcFailure(UNKNOWN, LOST) from None
            if response.canceled or response.compact_revision:
                raise RpcFailure(UNKNOWN, response.cancel_reason or LOST)
            if response.events:
                return response

    def close(self) -> None:
        self._stream.close()


# ---------------------------------------------------------------------------------------------- queueing


async def _queue(member: MemberClient, name: bytes, lease: int, value: bytes) -> tuple[bytes, int, int, Any]:
    """Wait for the client's turn; returns the key, its revision, its lease, and the last answer."""
    if not lease:
        lease = (await member.ask(LeaseGrant(0, SESSION_TTL_S))).id
    prefix = name + b"/"
    key = prefix + f"{lease:x}".encode()
    owner = _oldest(prefix)
    mine = Compare(key, "create", "=", 0)
    put, get = Put(key, value, lease), Range(key)
    answer = await member.ask(Txn((mine,), (put, owner), (get, owner)))
    revision = answer.revision if answer.succeeded else answer.responses[0].kvs[0].create_revision
    if not answer.succeeded and value and answer.responses[0].kvs[0].value != value:
        await member.ask(Put(key, value, lease))
    first = answer.responses[1].kvs
    if not first or first[0].create_revision == revision:
        return key, revision, lease, answer
    try:
        await _wait_for_those_before(member, prefix, revision - 1)
    except BaseException:
        member.process.spawn(_leave(member, key), name="leave the queue")
        raise
    answer = await member.ask(get)
    if not answer.kvs:
        raise RpcFailure(UNKNOWN, "mutex: session is expired")
    return key, revision, lease, answer


async def _leave(member: MemberClient, key: bytes) -> None:
    try:
        await member.ask(DeleteRange(key))
    except RpcError:
        pass  # its lease will delete it


async def _wait_for_those_before(member: MemberClient, prefix: bytes, revision: int) -> None:
    while True:
        last = Range(
            prefix, prefix_end(prefix), limit=1, sort_order="descend", sort_target="create",
            max_create_revision=revision,
        )
        answer = await member.ask(last)
        if not answer.kvs:
            return
        watching = await member.watch(answer.kvs[0].key, None, answer.revision, "noput")
        try:
            while all(event.type != "DELETE" for event in (await watching.next()).events):
                pass
        finally:
            watching.close()


def _oldest(prefix: bytes) -> Range:
    return Range(prefix, prefix_end(prefix), limit=1, sort_order="ascend", sort_target="create")


# ---------------------------------------------------------------------------------------------- Lock


async def lock(member: MemberClient, m: Any) -> Any:
    key, _, _, answer = await _queue(member, m.name, m.lease, b"")
    return LOCK["LockResponse"](header=encoding.header(answer), key=key)


async def unlock(member: MemberClient, m: Any) -> Any:
    return LOCK["UnlockResponse"](header=encoding.header(await member.ask(DeleteRange(m.key))))


# ---------------------------------------------------------------------------------------------- Election


async def campaign(member: MemberClient, m: Any) -> Any:
    key, revision, lease, answer = await _queue(member, m.name, m.lease, m.value)
    leader = ELECTION["LeaderKey"](name=m.name, key=key, rev=revision, lease=lease)
    return ELECTION["CampaignResponse"](header=encoding.header(answer), leader=leader)


async def proclaim(member: MemberClient, m: Any) -> Any:
    leader = _leader_of(m)
    answer = await _if_still(member, leader, Put(leader.key, m.value, leader.lease))
    if not answer.succeeded:
        raise RpcFailure(UNKNOWN, "election: not leader")
    return ELECTION["ProclaimResponse"](header=encoding.header(answer))


async def resign(member: MemberClient, m: Any) -> Any:
    leader = _leader_of(m)
    answer = await _if_still(member, leader, DeleteRange(leader.key))
    return ELECTION["ResignResponse"](header=encoding.header(answer))


async def leader(member: MemberClient, m: Any) -> Any:
    answer = await member.ask(_oldest(m.name + b"/"))
    if not answer.kvs:
        raise RpcFailure(UNKNOWN, "election: no leader")
    return _led(answer, answer.kvs[0])


async def observe(member: MemberClient, m: Any) -> None:
    """Reports the leader, and each value that the leader proclaims."""
    prefix = m.name + b"/"
    while True:
        answer = await member.ask(_oldest(prefix))
        if answer.kvs:
            led = answer.kvs[0]
            member.hand(_led(answer, led))
            watching = await member.watch(led.key, None, answer.revision + 1)
        else:
            watching = await member.watch(prefix, prefix_end(prefix), answer.revision + 1, "nodelete")
        try:
            over = False
            while not over:
                response = await watching.next()
                for event in response.events if answer.kvs else ():
                    if event.type == "PUT":
                        member.hand(_led(response, event.kv))
                over = not answer.kvs or response.events[-1].type == "DELETE"
        finally:
            watching.close()


def _led(answer: Any, kv: KeyValue) -> Any:
    return ELECTION["LeaderResponse"](header=encoding.header(answer), kv=encoding.key_value(kv))


def _leader_of(m: Any) -> Any:
    if not m.HasField("leader"):
        raise RpcFailure(UNKNOWN, '"leader" field must be provided')
    return m.leader


async def _if_still(member: MemberClient, leader: Any, op: Op) -> Any:
    still = Compare(leader.key, "create", "=", leader.rev)
    return await member.ask(Txn((still,), (op,), ()))


SERVICES: Sequence[tuple[str, dict[str, Any], str, Any, Any, tuple[str, ...]]] = (
    ("v3lockpb.Lock/Lock", LOCK, "LockRequest", lock, lambda m: f"lock {printable(m.name)}", ("writes",)),
    ("v3lockpb.Lock/Unlock", LOCK, "UnlockRequest", unlock, lambda m: f"unlock {printable(m.key)}", ("writes",)),
    ("v3electionpb.Election/Campaign", ELECTION, "CampaignRequest", campaign,
     lambda m: f"elect {printable(m.name)} {printable(m.value)}", ("writes",)),
    ("v3electionpb.Election/Proclaim", ELECTION, "ProclaimRequest", proclaim,
     lambda m: f"elect {printable(m.leader.name)} {printable(m.value)}", ("writes",)),
    ("v3electionpb.Election/Leader", ELECTION, "LeaderRequest", leader, lambda m: f"elect --listen {printable(m.name)}",
     ()),
    ("v3electionpb.Election/Observe", ELECTION, "LeaderRequest", observe,
     lambda m: f"elect --listen {printable(m.name)}", ("answers",)),
    ("v3electionpb.Election/Resign", ELECTION, "ResignRequest", resign,
     lambda m: f"elect {printable(m.leader.name)}: resign", ("writes",)),
)
