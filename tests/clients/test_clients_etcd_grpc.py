"""Valid and invalid gRPC requests get the same answers from simulated members as from a real etcd."""

from __future__ import annotations

import random
import re
import socket
from collections.abc import Iterator
from typing import Any

import grpc
import pytest
from aetcd.rpc import rpc_pb2
from etcd_pair import Pair
from etcd_sides import OurEtcd
from waiting import HANG_S, until

from orrery.etcd_api.concurrency import ELECTION, LOCK
from orrery.etcd_api.methods import METHODS

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("etcd", "etcdctl"),
]

Answer = tuple[str, str]


class Wire:
    """A connection to the first leader of each cluster."""

    def __init__(self, pair: Pair) -> None:
        options = [("grpc.max_send_message_length", -1), ("grpc.max_receive_message_length", -1)]
        self.sides = [
            grpc.insecure_channel(pair.endpoints(side, "1"), options=options) for side in (pair.ours, pair.real)
        ]

    def ask(self, method: str, request: bytes, side: int = 0, metadata: Any = ()) -> bytes:
        call = self.sides[side].unary_unary(method)
        answer: bytes = call(request, timeout=HANG_S, metadata=metadata)
        return answer

    def errors(self, method: str, request: bytes, metadata: Any = ()) -> list[Answer]:
        """Each side's error code and message; "OK" and "" where the request succeeds."""
        found = []
        for side in range(2):
            try:
                self.ask(method, request, side, metadata)
                found.append(("OK", ""))
            except grpc.RpcError as error:
                found.append((error.code().name, error.details()))
        return found

    def close(self) -> None:
        for channel in self.sides:
            channel.close()


@pytest.fixture
def wire(pair: Pair) -> Any:
    both = Wire(pair)
    yield both
    both.close()


KV, LEASE = "/etcdserverpb.KV", "/etcdserverpb.Lease"
PUT = rpc_pb2.RequestOp(request_put=rpc_pb2.PutRequest(key=b"/g/a", value=b"1"))
RANGE = rpc_pb2.RequestOp(request_range=rpc_pb2.RangeRequest(key=b"/g/a"))
REFUSED: dict[str, tuple[str, Any]] = {
    "no key": (f"{KV}/Range", rpc_pb2.RangeRequest()),
    "a key that is put is empty": (f"{KV}/Put", rpc_pb2.PutRequest(value=b"1")),
    "a key that is deleted is empty": (f"{KV}/DeleteRange", rpc_pb2.DeleteRangeRequest()),
    "a value is given and ignored": (f"{KV}/Put", rpc_pb2.PutRequest(key=b"/g/a", value=b"1", ignore_value=True)),
    "a lease is given and ignored": (f"{KV}/Put", rpc_pb2.PutRequest(key=b"/g/a", lease=1, ignore_lease=True)),
    "a lease that is none": (f"{KV}/Put", rpc_pb2.PutRequest(key=b"/g/a", lease=12345)),
    "a value that is ignored and is not there": (f"{KV}/Put", rpc_pb2.PutRequest(key=b"/g/none", ignore_value=True)),
    "a revision of the future": (f"{KV}/Range", rpc_pb2.RangeRequest(key=b"/g/a", revision=1 << 40)),
    "two puts of one key": (f"{KV}/Txn", rpc_pb2.TxnRequest(success=[PUT, PUT])),
    "129 operations": (f"{KV}/Txn", rpc_pb2.TxnRequest(success=[RANGE] * 129)),
    "an empty key in a transaction": (f"{KV}/Txn", rpc_pb2.TxnRequest(success=[rpc_pb2.RequestOp(
        request_range=rpc_pb2.RangeRequest())])),
    "a comparison without a key": (f"{KV}/Txn", rpc_pb2.TxnRequest(compare=[rpc_pb2.Compare()], success=[RANGE])),
    "an operation that is none": (f"{KV}/Txn", rpc_pb2.TxnRequest(success=[rpc_pb2.RequestOp()])),
    "compaction of the future": (f"{KV}/Compact", rpc_pb2.CompactionRequest(revision=1 << 40)),
    "a request of more than 1.5 MiB": (f"{KV}/Put", rpc_pb2.PutRequest(key=b"/g/a", value=b"x" * (1536 << 10))),
    "a message of more than 2 MiB": (f"{KV}/Put", rpc_pb2.PutRequest(key=b"/g/a", value=b"x" * (2 << 20))),
    "a lease to revoke that is none": (f"{LEASE}/LeaseRevoke", rpc_pb2.LeaseRevokeRequest(ID=7)),
}


@pytest.mark.parametrize("what", REFUSED)
def test_invalid_requests_get_the_same_errors(wire: Wire, what: str) -> None:
    method, message = REFUSED[what]
    ours, real = wire.errors(method, message.SerializeToString())
    assert ours == real


def test_nested_transactions_get_the_same_answers(wire: Wire) -> None:
    """Transactions that etcdctl cannot send: nested ones, and comparisons over a range of keys."""
    def compare(**fields: Any) -> Any:
        return rpc_pb2.Compare(key=b"/g/n", range_end=b"/g/o", **fields)

    many = [
        rpc_pb2.RequestOp(request_put=rpc_pb2.PutRequest(key=b"/g/n%d" % number, value=b"%d" % number, prev_kv=True))
        for number in range(4)
    ]
    read = rpc_pb2.RequestOp(request_range=rpc_pb2.RangeRequest(key=b"/g/n", range_end=b"/g/o", limit=3, sort_order=2))
    gone = rpc_pb2.RequestOp(request_delete_range=rpc_pb2.DeleteRangeRequest(key=b"/g/n2", prev_kv=True))
    nested = rpc_pb2.RequestOp(request_txn=rpc_pb2.TxnRequest(
        compare=[compare(target=0, result=1, version=0)], success=[gone, read], failure=[read]))
    for message in (
        rpc_pb2.TxnRequest(success=many), rpc_pb2.TxnRequest(success=[nested, *many[3:]]),
        rpc_pb2.TxnRequest(compare=[compare(target=3, result=3, value=b"x")], success=[nested], failure=[read]),
        rpc_pb2.TxnRequest(compare=[compare(target=9, result=2)], success=[read], failure=[nested, nested]),
        rpc_pb2.TxnRequest(compare=[compare(target=9)], success=[read]), rpc_pb2.TxnRequest(),
        rpc_pb2.TxnRequest(compare=[compare(result=9)], success=[read]),
    ):
        told = [rpc_pb2.TxnResponse.FromString(wire.ask(f"{KV}/Txn", message.SerializeToString(), n)) for n in range(2)]
        assert _unsigned(told[0]) == _unsigned(told[1])


def _unsigned(message: Any) -> str:
    """A response without its header, and with revisions relative to the header's."""
    base = message.header.revision
    message.ClearField("header")
    return re.sub(r"revision: (\d+)", lambda found: f"revision: {int(found[1]) - base}", str(message))


BROKEN = (
    b"\x0a\xff", b"\xff\xff\xff", b"\x0a\x05ab", b"\x00\x01", b"\x0f", b"\x08\x01", b"\x0c", b"\x0b\x0c", b"\x0d\x01",
    b"\x18", b"\x0a" + b"\xff" * 10 + b"\x01", b"\x1a\x01a", b"\xfa\x01\x01a", b"\xfa\x01\x05a", b"\x0a\x01a\x0b",
    b"\xff" * 12, b"\x0a" + b"\xff" * 9 + b"\x01", b"\xfb\x01\xfa\x01\x01a\xfc\x01", b"\xff\x01", b"\xf9\x01abc",
)


@pytest.mark.parametrize("data", BROKEN)
def test_malformed_messages_get_the_same_errors(wire: Wire, data: bytes) -> None:
    for method in (f"{KV}/Range", f"{KV}/Txn"):
        ours, real = wire.errors(method, data)
        assert ours == real


@pytest.mark.parametrize("method", [f"{KV}/Nothing", "/etcdserverpb.Nothing/Range", "/x", "/a/b/c", "/"])
def test_unknown_methods_get_the_same_errors(wire: Wire, method: str) -> None:
    ours, real = wire.errors(method, b"")
    assert ours == real


def test_the_lock_and_election_services_behave_like_etcds(wire: Wire) -> None:
    """Tests the members' own gRPC services: etcdctl does not use them, but builds locks from leases and watches."""
    lock, unlock = "/v3lockpb.Lock/Lock", "/v3lockpb.Lock/Unlock"
    campaign, resign = "/v3electionpb.Election/Campaign", "/v3electionpb.Election/Resign"
    for side in range(2):
        wanted = LOCK["LockRequest"](name=b"/g/l").SerializeToString()
        lease_suffixes = LOCK["LockResponse"].FromString(wire.ask(lock, wanted, side))
        assert lease_suffixes.key.startswith(b"/g/l/") and lease_suffixes.header.revision
        waiting = wire.sides[side].unary_unary(lock).future(wanted)
        with pytest.raises(grpc.FutureTimeoutError):
            waiting.result(0.3)
        wire.ask(unlock, LOCK["UnlockRequest"](key=lease_suffixes.key).SerializeToString(), side)
        theirs = LOCK["LockResponse"].FromString(waiting.result(HANG_S))
        assert theirs.key.startswith(b"/g/l/") and theirs.key != lease_suffixes.key

        asked = ELECTION["CampaignRequest"](name=b"/g/e", value=b"me").SerializeToString()
        led = ELECTION["CampaignResponse"].FromString(wire.ask(campaign, asked, side)).leader
        seen = wire.sides[side].unary_stream("/v3electionpb.Election/Observe")(
            ELECTION["LeaderRequest"](name=b"/g/e").SerializeToString()
        )
        assert ELECTION["LeaderResponse"].FromString(next(seen)).kv.value == b"me"
        said = ELECTION["ProclaimRequest"](leader=led, value=b"still me").SerializeToString()
        wire.ask("/v3electionpb.Election/Proclaim", said, side)
        assert ELECTION["LeaderResponse"].FromString(next(seen)).kv.value == b"still me"
        wire.ask(resign, ELECTION["ResignRequest"](leader=led).SerializeToString(), side)
        seen.cancel()
    for method, message in (
        (f"{campaign}", ELECTION["CampaignRequest"](name=b"/g/x", lease=77)),
        ("/v3electionpb.Election/Proclaim", ELECTION["ProclaimRequest"]()),
        ("/v3electionpb.Election/Leader", ELECTION["LeaderRequest"](name=b"/g/none")),
        (lock, LOCK["LockRequest"](name=b"/g/x", lease=77)),
    ):
        ours, real = wire.errors(method, message.SerializeToString())
        assert ours == real


# ---------------------------------------------------------------------------------------------- random input


@pytest.fixture(scope="module")
def our_etcd() -> Iterator[OurEtcd]:
    """One simulated member. Closing it fails the test if the member has stopped."""
    one = OurEtcd(hosts=("etcd-1",))
    yield one
    one.close()


def _answers(etcd: OurEtcd) -> bool:
    with grpc.insecure_channel(f"127.0.0.1:{etcd.ports[0]}") as channel:
        asked = rpc_pb2.RangeRequest(key=b"a").SerializeToString()
        return bool(channel.unary_unary(f"{KV}/Range")(asked, timeout=HANG_S, wait_for_ready=True))


def test_random_bytes_on_the_port_do_not_stop_the_member(our_etcd: OurEtcd) -> None:
    chance = random.Random(3)
    preface = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
    for number in range(60):
        with socket.create_connection(("127.0.0.1", our_etcd.ports[0]), 5) as raw:
            noise = chance.randbytes(chance.randrange(1, 4000))
            try:
                raw.sendall(preface + noise if number % 2 else noise)
            except OSError:
                pass  # the member may close the connection
    assert _answers(our_etcd)


def test_random_requests_to_every_method_get_an_answer_or_an_error(our_etcd: OurEtcd) -> None:
    chance = random.Random(5)
    with grpc.insecure_channel(f"127.0.0.1:{our_etcd.ports[0]}") as channel:
        for _ in range(12):
            calls = []
            for method in METHODS.values():
                noise = chance.random() < 0.3 or method.name.endswith("MemberAdd")  # a second member loses the quorum
                data = chance.randbytes(chance.randrange(40)) if noise else _random_request(method, chance)
                ask = channel.stream_stream(method.name)
                calls.append(ask(iter([data]), timeout=20 if method.shape == "call" and not method.recipe else 0.5))
            for call in calls:
                try:
                    for _answer in call:
                        pass
                except grpc.RpcError as error:
                    assert "Unexpected" not in error.details() and "Exception" not in error.details(), error
    assert _answers(our_etcd)
    until(lambda: our_etcd.do(lambda: not our_etcd.calls._listeners))  # no call is left open
    assert not our_etcd.kernel.faults.bugs


def _random_request(method: Any, chance: random.Random) -> bytes:
    """A well-formed message with random and extreme values."""
    message = method.message()
    _fill(message, chance)
    data: bytes = message.SerializeToString()
    return data


def _fill(message: Any, chance: random.Random, depth: int = 0) -> None:
    numbers = (0, 1, 2, 7, 9, -1, 1 << 40, (1 << 63) - 1, -(1 << 63))
    for field in message.DESCRIPTOR.fields:
        if chance.random() < 0.4 or (field.message_type and depth > 4):
            continue
        if field.message_type:
            inner = getattr(message, field.name)
            _fill(inner.add() if field.is_repeated else inner, chance, depth + 1)
            continue
        kind = field.cpp_type
        value: Any
        if kind == field.CPPTYPE_STRING:
            text = chance.choice(("", "a", "http://127.0.0.1:1", "\x00", "x" * 300))
            value = text if field.type == field.TYPE_STRING else text.encode()
        elif kind == field.CPPTYPE_BOOL:
            value = chance.random() < 0.5
        else:
            least = 0 if kind in (field.CPPTYPE_UINT64, field.CPPTYPE_UINT32) else -(1 << 63)
            value = max(least, chance.choice(numbers))
            if kind == field.CPPTYPE_ENUM:
                value = chance.choice((0, 1, 2, 3, 9, -1))
        if field.is_repeated:
            getattr(message, field.name).append(value)
        else:
            setattr(message, field.name, value)
