"""The ports of the etcd members, as ordinary etcd clients see them."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from pathlib import Path

import grpc
import pytest
from aetcd.rpc import rpc_pb2, rpc_pb2_grpc
from etcd_sides import HOSTS, OurEtcd
from live_server import LiveServer
from waiting import HANG_S, let_pass, until

from orrery.bench.ports import free_port
from orrery.server.web.etcd.servers import CHECK_S, MAX_CALLS, MAX_CONNECTIONS

pytestmark = pytest.mark.integration


@pytest.fixture
def etcd() -> Iterator[OurEtcd]:
    ours = OurEtcd()
    yield ours
    ours.close()


class Caller:
    def __init__(self, port: int) -> None:
        self.channel = grpc.insecure_channel(f"127.0.0.1:{port}")
        self.kv = rpc_pb2_grpc.KVStub(self.channel)
        self.cluster = rpc_pb2_grpc.ClusterStub(self.channel)
        self.lease = rpc_pb2_grpc.LeaseStub(self.channel)

    def put(self, timeout_s: float = HANG_S) -> str:
        """The status code of a write."""
        try:
            self.kv.Put(rpc_pb2.PutRequest(key=b"/a", value=b"1"), timeout=timeout_s)
        except grpc.RpcError as error:
            return str(error.code().name)
        return "OK"


def test_each_member_has_a_port_that_closes_while_it_is_down(etcd: OurEtcd) -> None:
    assert [Caller(port).put() for port in etcd.ports[:3]] == ["OK", "OK", "OK"]
    etcd.crash(1)
    assert Caller(etcd.ports[1]).put() == "UNAVAILABLE"
    assert Caller(etcd.ports[0]).put() == "OK"
    etcd.start(1)
    assert Caller(etcd.ports[1]).put() == "OK"


def test_a_port_opens_only_when_the_simulated_member_listens(etcd: OurEtcd) -> None:
    etcd.crash(1)
    etcd.live_run.pace.running = False
    etcd.fault("restart-process", component=f"{HOSTS[1]}/etcd")
    assert etcd.members[f"{HOSTS[1]}/etcd"].process.alive
    let_pass(3 * CHECK_S)
    assert Caller(etcd.ports[1]).put() == "UNAVAILABLE"
    etcd.live_run.pace.running = True
    until(lambda: Caller(etcd.ports[1]).put() == "OK")


def test_a_hanging_member_keeps_its_port_but_does_not_answer(etcd: OurEtcd) -> None:
    assert Caller(etcd.ports[2]).put() == "OK"
    etcd.fault("hang-process", component=f"{HOSTS[2]}/etcd")
    assert Caller(etcd.ports[2]).put(timeout_s=0.5) == "DEADLINE_EXCEEDED"
    etcd.fault("resume-process", component=f"{HOSTS[2]}/etcd")
    assert Caller(etcd.ports[2]).put() == "OK"


def test_requests_wait_outside_the_run_while_the_clock_is_paused(etcd: OurEtcd) -> None:
    assert Caller(etcd.ports[0]).put() == "OK"
    etcd.live_run.pace.running = False
    assert Caller(etcd.ports[0]).put(timeout_s=0.4) == "DEADLINE_EXCEEDED"
    until(lambda: etcd.live_run.audience.waiting_requests == 0)
    caller = Caller(etcd.ports[0])
    waiting = caller.kv.Put.future(rpc_pb2.PutRequest(key=b"/a", value=b"1"), timeout=HANG_S)
    until(lambda: etcd.live_run.audience.waiting_requests == 1)
    taken = len(etcd.kernel.inbox.inputs)
    etcd.live_run.pace.running = True
    assert waiting.result(HANG_S).header.revision
    assert len(etcd.kernel.inbox.inputs) == taken + 1  # requests that timed out while waiting are not recorded


def test_a_client_that_gives_up_is_disconnected_in_the_run_too(etcd: OurEtcd) -> None:
    assert Caller(etcd.ports[0]).put() == "OK"
    for number in (1, 2):
        etcd.fault("hang-process", component=f"{HOSTS[number]}/etcd")
    caller, taken = Caller(etcd.ports[0]), len(etcd.kernel.inbox.inputs)
    waiting = caller.kv.Put.future(rpc_pb2.PutRequest(key=b"/a", value=b"1"))
    until(lambda: len(etcd.kernel.inbox.inputs) > taken)
    assert waiting.cancel()
    until(lambda: [item.kind for item in etcd.kernel.inbox.inputs][-1:] == ["etcd-hang-up"])
    for number in (1, 2):
        etcd.fault("resume-process", component=f"{HOSTS[number]}/etcd")


def test_members_publish_the_addresses_that_external_clients_can_reach(etcd: OurEtcd) -> None:
    caller = Caller(etcd.ports[0])

    def urls() -> dict[str, list[str]]:
        members = caller.cluster.MemberList(rpc_pb2.MemberListRequest(linearizable=True), timeout=HANG_S).members
        return {member.peerURLs[0]: list(member.clientURLs) for member in members}

    until(lambda: all(urls().values()))  # a member publishes its address after it has started
    assert urls() == {
        url: [f"http://127.0.0.1:{port}"] for url, port in zip(etcd.peer_urls[:3], etcd.ports[:3], strict=True)
    }


def test_a_client_counts_as_waiting_until_it_gets_its_answer(etcd: OurEtcd) -> None:
    patience = etcd.live_run.pace.patience
    etcd.fault("hang-process", component=f"{HOSTS[0]}/etcd")
    caller = Caller(etcd.ports[0])
    waiting = caller.kv.Put.future(rpc_pb2.PutRequest(key=b"/a", value=b"1"), timeout=HANG_S)
    until(lambda: patience.left_s() is not None)
    etcd.fault("resume-process", component=f"{HOSTS[0]}/etcd")
    assert waiting.result(HANG_S).header.revision
    assert patience.left_s() is None


def test_a_keep_alive_stream_counts_as_waiting_only_while_an_answer_is_due(etcd: OurEtcd) -> None:
    patience = etcd.live_run.pace.patience
    caller = Caller(etcd.ports[0])
    lease = caller.lease.LeaseGrant(rpc_pb2.LeaseGrantRequest(TTL=20), timeout=HANG_S).ID
    asked = threading.Event()

    def requests() -> Iterator[rpc_pb2.LeaseKeepAliveRequest]:
        yield rpc_pb2.LeaseKeepAliveRequest(ID=lease)
        asked.wait()

    answers = caller.lease.LeaseKeepAlive(requests(), timeout=HANG_S)
    assert next(answers).TTL == 20
    assert patience.keeping_alive == 1 and patience.left_s() is None
    asked.set()
    assert list(answers) == []
    until(lambda: patience.keeping_alive == 0)


def test_seven_members_listen_on_seven_ports() -> None:
    ours = OurEtcd(hosts=tuple(f"etcd-{number}" for number in range(1, 8)))
    try:
        *ports, _ = ours.ports
        assert Caller(ports[0]).put() == "OK"
        for port in ports:
            answer = Caller(port).kv.Range(rpc_pb2.RangeRequest(key=b"/a"), timeout=HANG_S)
            assert [kv.value for kv in answer.kvs] == [b"1"]
            assert len(Caller(port).cluster.MemberList(rpc_pb2.MemberListRequest(), timeout=HANG_S).members) == 7
    finally:
        ours.close()


def test_calls_and_connections_are_limited(etcd: OurEtcd) -> None:
    assert Caller(etcd.ports[0]).put() == "OK"
    etcd.live_run.pace.running = False
    caller = Caller(etcd.ports[0])
    request = rpc_pb2.PutRequest(key=b"/a", value=b"1")
    calls = [caller.kv.Put.future(request, timeout=HANG_S) for _ in range(MAX_CALLS + 20)]
    audience = etcd.live_run.audience
    until(lambda: audience.waiting_requests == MAX_CALLS and sum(call.done() for call in calls) == 20)
    etcd.live_run.pace.running = True
    codes = [call.code().name for call in calls]
    assert codes.count("OK") == MAX_CALLS and codes.count("RESOURCE_EXHAUSTED") == 20

    raw = [socket.create_connection(("127.0.0.1", etcd.ports[0]), 5) for _ in range(MAX_CONNECTIONS + 20)]
    for each in raw:
        each.close()
    assert Caller(etcd.ports[0]).put() == "OK"


def test_the_server_explains_how_to_use_etcdctl_and_skips_ports_that_are_in_use(tmp_path: Path) -> None:
    ports = [free_port() for _ in range(3)]
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", ports[1]))
        taken.listen()
        live = LiveServer(tmp_path, "--etcd-ports", ",".join(map(str, ports)))
        try:
            live.real_time()
            until(lambda: Caller(ports[0]).put() == "OK")
            asked = rpc_pb2.RangeRequest(key=b"/registry/", range_end=b"/registry0")
            keys = Caller(ports[2]).kv.Range(asked, timeout=HANG_S)
            assert any(kv.key == b"/registry/minions/worker-1" for kv in keys.kvs)
            said = live.log.read_text()
            assert f"port {ports[1]} on 127.0.0.1 is in use" in said and "--etcd-ports" in said
            assert f"etcdctl --endpoints 127.0.0.1:{ports[0]},127.0.0.1:{ports[1]},127.0.0.1:{ports[2]} get" in said
        finally:
            live.close()
