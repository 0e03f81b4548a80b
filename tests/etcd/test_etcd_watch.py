"""Watches: ids, filters, previous values, progress, fragments, slow readers, and compaction."""

from __future__ import annotations

from typing import Any

import pytest
from etcd_cluster import Cluster, error_message

from orrery.etcd.requests import METHODS
from orrery.etcd.requests.auth import (
    AuthEnable,
    Authenticate,
    AuthRoleAdd,
    AuthRoleGrantPermission,
    AuthUserAdd,
    AuthUserGrantRole,
    Permission,
)
from orrery.etcd.requests.header import Envelope, Secret
from orrery.etcd.requests.kv import FROM_KEY, KeyValue
from orrery.etcd.requests.watch import WatchCancel, WatchEvent, WatchProgress, WatchRequest, WatchResponse
from orrery.etcd.server.watch import MAX_WAITING, PERMISSION_DENIED, fragments
from orrery.kernel import SECOND, Address
from orrery.machinery.etcd_ports import CLIENT_PORT

Plain = tuple[Any, ...]


def watch_all(**how: Any) -> WatchRequest:
    return WatchRequest(FROM_KEY, FROM_KEY, tells=True, **how)


def plain(response: WatchResponse) -> Plain:
    """A response in short form: its id, then its kind or its events."""
    if response.created or response.canceled:
        words = ["created"] * response.created + ["canceled"] * response.canceled
        return (response.watch_id, " ".join(words), response.cancel_reason or response.compact_revision)
    if response.progress:
        return (response.watch_id, "progress", response.revision)
    return (response.watch_id, *(f"{event.type[:3]} {event.kv.key.decode()}" for event in response.events))


async def ask(cluster: Cluster, host: str, body: object, token: str = "") -> Any:
    channel = cluster.client_process.dial(Address(host, CLIENT_PORT), protocol="etcd")
    return await channel.call(METHODS[type(body)], Envelope(body, Secret(token)))


class Watcher:
    """A cluster with a leader, and a stream of watches at one member."""

    def __init__(self, seed: int = 1) -> None:
        self.cluster = Cluster(seed)
        self.leader = self.cluster.wait_for_leader()
        self.stream: Any = None
        self.heard: list[WatchResponse] = []

    def open(self, request: object, host: str = "") -> None:
        async def work() -> None:
            channel = self.cluster.client_process.dial(Address(host or self.leader, CLIENT_PORT), protocol="etcd")
            self.stream = await channel.stream("Watch", request)
            self.cluster.client_process.spawn(self._listen(), name="listener")

        self.cluster.run(work())
        self.cluster.wait(0.05)

    async def _listen(self) -> None:
        while True:
            response = await self.stream.next()
            self.heard.append(response)

    def send(self, item: object) -> None:
        self.stream.send("WatchRequest", item)
        self.cluster.wait(0.05)

    def put(self, *keys: str) -> None:
        for key in keys:
            self.cluster.run(self.cluster.client.put(key.encode(), b"x"))
        self.cluster.wait(0.05)

    def delete(self, key: str) -> None:
        self.cluster.run(self.cluster.client.delete(key.encode()))
        self.cluster.wait(0.05)

    def take(self) -> list[Plain]:
        heard, self.heard = self.heard, []
        return [plain(response) for response in heard]


@pytest.fixture
def watcher() -> Watcher:
    return Watcher()


def test_watches_on_one_stream_are_distinguished_by_their_ids(watcher: Watcher) -> None:
    watcher.open(WatchRequest(b"a", tells=True))
    watcher.send(WatchRequest(b"b", tells=True))
    watcher.send(WatchRequest(b"b", b"d", watch_id=7, tells=True))
    watcher.put("a", "b", "c")
    assert watcher.take() == [
        (0, "created", 0),
        (1, "created", 0),
        (7, "created", 0),
        (0, "PUT a"),
        (1, "PUT b"),
        (7, "PUT b"),
        (7, "PUT c"),
    ]


def test_a_watch_id_in_use_is_refused_and_the_stream_stays_open(watcher: Watcher) -> None:
    watcher.open(WatchRequest(b"a", watch_id=3, tells=True))
    watcher.send(WatchRequest(b"b", watch_id=3, tells=True))
    watcher.put("a")
    assert watcher.take() == [
        (3, "created", 0),
        (-1, "created canceled", "mvcc: duplicate watch ID provided on the WatchStream"),
        (3, "PUT a"),
    ]


def test_a_cancelled_watch_gets_no_more_events(watcher: Watcher) -> None:
    watcher.open(WatchRequest(b"a", tells=True))
    watcher.send(WatchRequest(b"a", tells=True))
    watcher.send(WatchCancel(0))
    watcher.send(WatchCancel(9))  # there is no such watch, so there is no answer
    watcher.put("a")
    assert watcher.take() == [(0, "created", 0), (1, "created", 0), (0, "canceled", 0), (1, "PUT a")]


def test_filters_can_exclude_puts_or_deletes(watcher: Watcher) -> None:
    watcher.open(watch_all(filters=("noput",)))
    watcher.send(watch_all(filters=("nodelete",)))
    watcher.put("a")
    watcher.delete("a")
    assert watcher.take()[2:] == [(1, "PUT a"), (0, "DEL a")]


def test_previous_values_are_sent_on_request_except_for_new_keys(watcher: Watcher) -> None:
    watcher.open(watch_all(prev_kv=True))
    watcher.send(watch_all(prev_kv=False))
    watcher.put("a", "a")
    watcher.delete("a")
    told = [
        (response.watch_id, event.prev_kv and event.prev_kv.version)
        for response in watcher.heard
        for event in response.events
    ]
    assert told == [(0, None), (1, None), (0, 1), (1, None), (0, 2), (1, None)]


def test_a_watch_from_an_old_revision_first_gets_past_events_in_whole_revisions(watcher: Watcher) -> None:
    watcher.put("a", "b", "c")
    watcher.open(watch_all(start_revision=3))
    watcher.put("d")
    assert watcher.take() == [(0, "created", 0), (0, "PUT b", "PUT c"), (0, "PUT d")]


def test_a_watch_from_a_future_revision_waits_for_it(watcher: Watcher) -> None:
    watcher.open(watch_all(start_revision=4))
    watcher.put("a", "b", "c")
    assert watcher.take() == [(0, "created", 0), (0, "PUT c")]


def test_a_watch_from_a_compacted_revision_is_cancelled_with_the_compact_revision(watcher: Watcher) -> None:
    watcher.put("a", "a", "a")
    watcher.cluster.run(watcher.cluster.client.compact(4))
    watcher.open(watch_all(start_revision=3))
    watcher.send(watch_all(start_revision=4))
    assert [response.revision for response in watcher.heard] == [4, 0, 4, 4]
    assert watcher.take() == [(0, "created", 0), (0, "canceled", 4), (1, "created", 0), (1, "PUT a")]
    watcher.send(watch_all(start_revision=-1))
    assert watcher.take() == [(-1, "created canceled", "etcdserver: mvcc: required revision has been compacted")]


def test_a_watch_on_an_empty_range_is_cancelled(watcher: Watcher) -> None:
    watcher.open(WatchRequest(b"b", b"a", tells=True))
    for end in (b"b", b"b\0", FROM_KEY):
        watcher.send(WatchRequest(b"b", end, tells=True))
    refused = (-1, "created canceled", "mvcc: watcher range is empty")
    assert watcher.take() == [refused, refused, (0, "created", 0), (1, "created", 0)]

    async def without_ids() -> None:
        await (await watcher.cluster.client.watch(b"b", b"a", start_revision=0)).next()

    assert watcher.cluster.run(error_message(without_ids())) == "mvcc: watcher range is empty"


@pytest.mark.integration
def test_progress_is_sent_on_request_and_periodically_when_idle(watcher: Watcher) -> None:
    watcher.put("a")
    watcher.open(watch_all(progress_notify=True))
    watcher.send(WatchProgress())
    assert watcher.take() == [(0, "created", 0), (-1, "progress", 2)]
    watcher.cluster.kernel.run_for(661 * SECOND)
    assert watcher.take() == [(0, "progress", 2)]
    watcher.put("b")
    watcher.cluster.kernel.run_for(661 * SECOND)
    assert watcher.take() == [(0, "PUT b")]  # a watch with recent events gets no progress notification
    watcher.cluster.kernel.run_for(661 * SECOND)
    assert watcher.take() == [(0, "progress", 3)]


def test_a_hung_reader_has_a_bounded_queue_and_misses_no_events(watcher: Watcher) -> None:
    watcher.open(watch_all())
    hub = watcher.cluster.members[watcher.leader].server.watches
    writer = watcher.cluster.kernel.add_host("writer", ip="10.0.0.101", role="client").add_process("writer", _idle)
    client = type(watcher.cluster.client)(writer, [Address(watcher.leader, CLIENT_PORT)])
    watcher.cluster.wait(0.1)
    watcher.cluster.fault("hang-process", component="client/tester")

    async def write() -> None:
        for number in range(3 * MAX_WAITING):
            await client.put(b"k", b"%d" % number)

    task = writer.spawn(write(), name="write")
    while not task.done:
        watcher.cluster.wait(0.1)
    assert hub.behind == 1
    waiting = sum(len(watch.stream.call._end.peer.process.frozen) for watch in hub._watches)
    assert waiting < 2 * MAX_WAITING
    watcher.cluster.fault("resume-process", component="client/tester")
    watcher.cluster.wait(2)
    assert hub.behind == 0
    values = [event.kv.value for response in watcher.heard for event in response.events]
    assert values == [b"%d" % number for number in range(3 * MAX_WAITING)]


async def _idle(process: Any) -> None:
    await process.event().wait()


def test_a_watch_needs_read_permission_for_its_keys(watcher: Watcher) -> None:
    machine = watcher.cluster.members[watcher.leader].machine
    cluster = watcher.cluster
    for body in (
        AuthUserAdd("root", Secret("secret")),
        AuthUserGrantRole("root", "root"),
        AuthUserAdd("ann", Secret("secret")),
        AuthRoleAdd("reader"),
        AuthRoleGrantPermission("reader", Permission("READ", b"a", b"c")),
        AuthUserGrantRole("ann", "reader"),
        AuthEnable(),
    ):
        cluster.run(ask(cluster, watcher.leader, body))
    token = cluster.run(ask(cluster, watcher.leader, Authenticate("ann", Secret("secret")))).token
    assert machine.auth.enabled
    watcher.open(Envelope(WatchRequest(b"a", b"c", tells=True), Secret(token)))
    watcher.send(WatchRequest(b"b", b"d", tells=True))
    assert watcher.take() == [(0, "created", 0), (-1, "created canceled", PERMISSION_DENIED)]


def test_a_large_response_is_sent_in_marked_fragments() -> None:
    events = tuple(WatchEvent("PUT", KeyValue(b"%d" % n, b"x" * 400, 2, 2, 1), None) for n in range(10))
    whole = WatchResponse(events, 2)
    assert fragments(whole) == [whole]
    parts = fragments(whole, most_bytes=1000)
    assert [part.fragment for part in parts] == [True, True, True, True, False]
    assert tuple(event for part in parts for event in part.events) == events
    assert len(fragments(whole, most_bytes=10)) == 10
