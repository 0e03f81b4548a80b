"""Random bytes sent to etcd's ports: each request gets a valid gRPC status code, and the members keep running."""

from __future__ import annotations

import random
import socket
from collections.abc import Iterator

import grpc
import pytest
from aetcd.rpc import rpc_pb2, rpc_pb2_grpc
from etcd_sides import OurEtcd
from waiting import HANG_S

from orrery.etcd_api.methods import METHODS

pytestmark = pytest.mark.integration

# Codes that etcd or gRPC returns for invalid or rejected requests. INTERNAL is allowed only because gRPC uses it for
# messages that cannot be decoded.
CODES = (
    "OK", "INVALID_ARGUMENT", "INTERNAL", "NOT_FOUND", "FAILED_PRECONDITION", "OUT_OF_RANGE", "RESOURCE_EXHAUSTED",
    "UNIMPLEMENTED", "UNAVAILABLE", "DEADLINE_EXCEEDED", "PERMISSION_DENIED", "UNAUTHENTICATED", "UNKNOWN",
)


@pytest.fixture(scope="module")
def etcd() -> Iterator[OurEtcd]:
    ours = OurEtcd(hosts=("etcd-1",))
    yield ours
    ours.close()


def is_well(etcd: OurEtcd) -> bool:
    """Whether a valid request still succeeds and no process has crashed."""
    with grpc.insecure_channel(f"127.0.0.1:{etcd.ports[0]}") as channel:
        rpc_pb2_grpc.KVStub(channel).Put(rpc_pb2.PutRequest(key=b"/well", value=b"1"), timeout=HANG_S)
    return etcd.kernel.faults.bugs == []


def payloads(seed: int, example: bytes) -> list[bytes]:
    """Random bytes, a valid message with some bytes changed, a truncated one, and a deeply nested one."""
    rand = random.Random(seed)
    changed = bytearray(example or b"\x0a\x01a")
    for _ in range(1 + rand.randrange(3)):
        changed[rand.randrange(len(changed))] = rand.randrange(256)
    return [
        rand.randbytes(rand.randrange(1, 60)), bytes(changed), bytes(changed)[: rand.randrange(1, len(changed) + 1)],
        b"\x12" + bytes([rand.randrange(128)]) * rand.randrange(1, 200),
    ]


def test_random_messages_to_every_method(etcd: OurEtcd) -> None:
    examples = {
        "RangeRequest": rpc_pb2.RangeRequest(key=b"a", range_end=b"z", limit=3),
        "PutRequest": rpc_pb2.PutRequest(key=b"a", value=b"b", lease=7),
        "TxnRequest": rpc_pb2.TxnRequest(
            compare=[rpc_pb2.Compare(key=b"a", target=rpc_pb2.Compare.VERSION)],  # type: ignore[arg-type]
            success=[rpc_pb2.RequestOp(request_put=rpc_pb2.PutRequest(key=b"a", value=b"1"))],
        ),
    }
    seen: dict[str, int] = {}
    with grpc.insecure_channel(f"127.0.0.1:{etcd.ports[0]}") as channel:
        for number, (name, method) in enumerate(sorted(METHODS.items())):
            if method.shape == "both" or "/Lock" in name or "Campaign" in name or "Observe" in name:
                continue  # streams are tested below; the others would wait for a lock
            example = examples.get(method.message.DESCRIPTOR.name, rpc_pb2.PutRequest(key=b"a")).SerializeToString()
            for payload in payloads(number, example):
                ask = channel.unary_stream(name, request_serializer=None, response_deserializer=None)
                try:
                    for _ in ask(payload, timeout=HANG_S):
                        pass
                    code = "OK"
                except grpc.RpcError as error:
                    code = str(error.code().name)
                assert code in CODES, (name, payload, code)
                seen[code] = seen.get(code, 0) + 1
    assert sum(seen.values()) >= 100
    assert "DEADLINE_EXCEEDED" not in seen, seen
    assert is_well(etcd)


def test_random_items_on_streams(etcd: OurEtcd) -> None:
    watch = rpc_pb2.WatchRequest(create_request=rpc_pb2.WatchCreateRequest(key=b"a", start_revision=1))
    with grpc.insecure_channel(f"127.0.0.1:{etcd.ports[0]}") as channel:
        for name in ("/etcdserverpb.Watch/Watch", "/etcdserverpb.Lease/LeaseKeepAlive"):
            for seed in range(6):
                items = payloads(seed, watch.SerializeToString())
                talk = channel.stream_stream(name, request_serializer=None, response_deserializer=None)
                try:
                    for _ in talk(iter(items), timeout=3):
                        pass
                except grpc.RpcError as error:
                    assert str(error.code().name) in CODES
    assert is_well(etcd)


def test_random_bytes_instead_of_a_connection_preface(etcd: OurEtcd) -> None:
    rand = random.Random(5)
    preface = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
    beginnings = [rand.randbytes(400) for _ in range(6)] + [preface + rand.randbytes(400) for _ in range(6)]
    for beginning in [*beginnings, b"GET / HTTP/1.1\r\nHost: a\r\n\r\n", b"\x16\x03\x01" + rand.randbytes(200)]:
        with socket.create_connection(("127.0.0.1", etcd.ports[0]), timeout=HANG_S) as connection:
            connection.sendall(beginning)
            connection.settimeout(0.2)
            try:
                while connection.recv(4096):
                    pass
            except OSError:
                pass  # the server closed the connection, or sends nothing more
    assert is_well(etcd)
