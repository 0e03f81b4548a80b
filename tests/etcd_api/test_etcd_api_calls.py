"""Requests to etcd's ports are inputs of the run: a simulated member answers them, and a replay repeats them
exactly."""

from __future__ import annotations

from typing import Any

import pytest
from aetcd.rpc import rpc_pb2
from terminal_client import default_run

from orrery.cluster import default_config
from orrery.etcd_api.calls import CallListener, CallMetadata
from orrery.etcd_api.methods import METHODS
from orrery.etcd_api.wire import MalformedRequest
from orrery.kernel import SECOND, FlowStarted, MessageSent
from orrery.run.simulation import Simulation

NOBODY = CallMetadata()
KV, WATCH, LEASE = "/etcdserverpb.KV", "/etcdserverpb.Watch/Watch", "/etcdserverpb.Lease"


class CallResult:
    """The answer to one call."""

    def __init__(self) -> None:
        self.number = 0
        self.items: list[Any] = []
        self.end: tuple[str, str] | None = None
        self.listener = CallListener(self.items.append, self._end)

    def _end(self, code: str, text: str) -> None:
        self.end = (code, text)


class Client:
    """A client outside of the simulation."""

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation
        self.calls = simulation.etcd_calls

    def call(self, method: str, message: Any, member: str = "cp-1", sender: CallMetadata = NOBODY) -> CallResult:
        told = CallResult()
        told.number = self.calls.call(member, method, message.SerializeToString(), sender, told.listener)
        return told

    def open(self, method: str, member: str = "cp-1") -> CallResult:
        told = CallResult()
        told.number = self.calls.open(member, method, NOBODY, told.listener)
        return told

    def wait(self, seconds: float = 0.5) -> None:
        self.simulation.kernel.run_for(int(seconds * SECOND))


def put(key: bytes, value: bytes) -> Any:
    return rpc_pb2.PutRequest(key=key, value=value)


def test_a_call_is_traced_as_one_flow_and_answered_by_the_member_it_went_to() -> None:
    simulation = default_run()
    seen: list[Any] = []
    simulation.kernel.trace.subscribe(seen.append)
    client = Client(simulation)
    told = client.call(f"{KV}/Put", put(b"/a", b"1"), "cp-2")
    client.wait()
    assert told.end == ("OK", "")
    (answer,) = told.items
    assert answer.header.revision > 1 and answer.header.member_id and answer.header.cluster_id
    (flow,) = [event for event in seen if isinstance(event, FlowStarted) and event.title == "etcdctl put /a"]
    assert (flow.kind, flow.subject, flow.source) == ("request", "/a", "client/kubectl")
    sent = [event for event in seen if isinstance(event, MessageSent) and event.flow == flow.flow]
    assert (sent[0].source, sent[0].target) == ("client/kubectl", "cp-2/etcd")
    assert {event.protocol for event in sent} >= {"etcd", "raft"}


@pytest.mark.integration
def test_a_run_with_calls_from_etcd_clients_replays_exactly() -> None:
    simulation = default_run()
    client = Client(simulation)
    client.call(f"{KV}/Put", put(b"/a", b"1"))
    client.wait(0.003)
    client.call("/v3lockpb.Lock/Lock", METHODS["/v3lockpb.Lock/Lock"].message(name=b"/l"), "cp-3")
    watching = client.open(WATCH, "cp-2")
    created = rpc_pb2.WatchCreateRequest(key=b"/a", start_revision=1)
    client.calls.send(watching.number, rpc_pb2.WatchRequest(create_request=created).SerializeToString())
    client.wait(0.1)
    gone = client.call(f"{KV}/Range", rpc_pb2.RangeRequest(key=b"/a"))
    client.calls.hang_up(gone.number)
    client.call(f"{KV}/DeleteRange", rpc_pb2.DeleteRangeRequest(key=b"/a"), sender=CallMetadata("", True))
    keeping = client.open(f"{LEASE}/LeaseKeepAlive")
    client.calls.send(keeping.number, rpc_pb2.LeaseKeepAliveRequest(ID=7).SerializeToString())
    client.wait(0.1)
    client.calls.end(keeping.number)
    client.wait(0.1)
    client.calls.hang_up(watching.number)
    client.wait()
    assert keeping.items[0].TTL == 0 and keeping.end == ("OK", "")
    assert gone.end is None and watching.end is None
    events = [event for item in watching.items for event in item.events]
    assert [(event.type, event.kv.key) for event in events] == [(0, b"/a"), (1, b"/a")]

    again = Simulation(7, default_config())
    again.kernel.inbox.replay(simulation.kernel.inbox.inputs, until_ns=simulation.kernel.now_ns)
    assert again.kernel.trace.digest() == simulation.kernel.trace.digest()


def test_kubernetes_objects_have_their_usual_keys_in_etcd() -> None:
    client = Client(default_run())
    told = client.call(f"{KV}/Range", rpc_pb2.RangeRequest(key=b"/registry/minions/", range_end=b"/registry/minions0"))
    client.wait()
    (answer,) = told.items
    nodes = [f"cp-{n}" for n in range(1, 4)] + [f"worker-{n}" for n in range(1, 5)]
    assert [kv.key for kv in answer.kvs] == [f"/registry/minions/{node}".encode() for node in nodes]
    assert b'"kind":"Node"' in answer.kvs[0].value


def test_calls_to_a_dead_member_fail_and_calls_to_a_hung_one_wait() -> None:
    simulation = default_run()
    client = Client(simulation)
    simulation.actions.fault("hang-process", component="cp-2/etcd")
    silent = client.call(f"{KV}/Put", put(b"/a", b"1"), "cp-2")
    client.wait(3)
    assert silent.end is None
    simulation.actions.fault("crash-process", component="cp-2/etcd")
    client.wait()
    down = client.call(f"{KV}/Put", put(b"/a", b"1"), "cp-2")
    client.wait()
    assert silent.end is not None and silent.end[0] == "Unavailable"
    assert down.end is not None and down.end[0] == "Unavailable" and "refused" in down.end[1]
    simulation.actions.fault("crash-process", component="client/kubectl")
    nobody = client.call(f"{KV}/Put", put(b"/a", b"1"))
    assert nobody.end is not None and nobody.end[0] == "Unavailable"


@pytest.mark.parametrize("method", METHODS.values(), ids=lambda method: method.name)
def test_every_method_accepts_an_empty_message_and_has_a_title(method: Any) -> None:
    message = method.parse(b"")
    assert method.title(message).startswith("etcdctl ")
    with pytest.raises(MalformedRequest):
        method.parse(b"\x00")


def test_every_method_of_etcds_services_is_served() -> None:
    wanted = {
        f"/etcdserverpb.{service.name}/{method.name}"
        for service in rpc_pb2.DESCRIPTOR.services_by_name.values()
        for method in service.methods
    }
    assert wanted <= set(METHODS)
