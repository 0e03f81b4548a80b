"""Watches on one gRPC stream get the same responses from a simulated member as from a real one."""

from __future__ import annotations

import queue
import threading
from collections.abc import Callable, Iterator
from contextlib import closing
from typing import Any

import grpc
import pytest
from aetcd.rpc import rpc_pb2, rpc_pb2_grpc
from etcd_sides import OurEtcd
from real_etcd import RealEtcd
from waiting import let_pass, until

pytestmark = pytest.mark.integration

QUIET_S = 0.4
ALL = {"key": b"\0", "range_end": b"\0"}
Heard = dict[int, list[Any]]


class Watcher:
    """A client of one endpoint that records the responses on its watch stream."""

    def __init__(self, endpoint: str) -> None:
        self._channel = grpc.insecure_channel(endpoint)
        self.kv = rpc_pb2_grpc.KVStub(self._channel)
        self._requests: queue.Queue[Any] = queue.Queue()
        self._responses = rpc_pb2_grpc.WatchStub(self._channel).Watch(iter(self._requests.get, None))
        self._heard: list[Any] = []
        threading.Thread(target=self._listen, daemon=True).start()

    def _listen(self) -> None:
        try:
            for response in self._responses:
                self._heard.append(response)
        except grpc.RpcError:
            return

    def settle(self) -> None:
        """Wait until no more responses arrive, even after the server has answered another request."""
        seen = -1
        while len(self._heard) != seen:
            seen = len(self._heard)
            self.kv.Range(rpc_pb2.RangeRequest(key=b"x"))
            let_pass(QUIET_S)

    def until_events(self, watch_id: int) -> None:
        until(lambda: any(response.events for response in self._heard if response.watch_id == watch_id))

    def until_canceled(self, watch_id: int) -> None:
        until(lambda: any(response.canceled for response in self._heard if response.watch_id == watch_id))

    def _ask(self, request: Any) -> None:
        """Send a request and wait for its response, which has no events."""
        count = len(self._heard)
        self._requests.put(request)
        until(lambda: any(not (each.events or each.compact_revision) for each in self._heard[count:]))

    def create(self, **fields: Any) -> None:
        self._ask(rpc_pb2.WatchRequest(create_request=rpc_pb2.WatchCreateRequest(**fields)))

    def cancel(self, watch_id: int) -> None:
        self._requests.put(rpc_pb2.WatchRequest(cancel_request=rpc_pb2.WatchCancelRequest(watch_id=watch_id)))

    def progress(self) -> None:
        self._ask(rpc_pb2.WatchRequest(progress_request=rpc_pb2.WatchProgressRequest()))

    def put(self, *keys: bytes, size_bytes: int = 10) -> None:
        for key in keys:
            self.kv.Put(rpc_pb2.PutRequest(key=key, value=b"x" * size_bytes))

    def delete(self, key: bytes, end: bytes = b"") -> None:
        self.kv.DeleteRange(rpc_pb2.DeleteRangeRequest(key=key, range_end=end))

    def compact(self, revision: int) -> None:
        self.kv.Compact(rpc_pb2.CompactionRequest(revision=revision, physical=True))

    def take(self) -> Heard:
        """The responses to each watch, in order."""
        self.settle()
        told: Heard = {}
        for response in self._heard:
            said = told.setdefault(response.watch_id, [])
            if response.created or response.canceled:
                said.append((response.created, response.canceled, response.cancel_reason, response.compact_revision))
                if response.compact_revision:
                    said.append(("header", response.header.revision))
            elif not response.events:
                said.append(("progress", response.header.revision))
            if response.fragment:
                said.append("more follows")
            said.extend(
                (event.type, event.kv.key, event.kv.mod_revision, event.kv.version, event.prev_kv.mod_revision)
                for event in response.events
            )
        return told

    def close(self) -> None:
        self._requests.put(None)
        self._channel.close()


@pytest.fixture(scope="module")
def endpoints() -> Iterator[tuple[str, str]]:
    ours, real = OurEtcd(hosts=("etcd-1",)), RealEtcd()
    yield f"127.0.0.1:{ours.ports[0]}", real.endpoint
    ours.close()
    real.close()


def ids_and_reasons(watcher: Watcher) -> None:
    watcher.create(key=b"a")
    watcher.create(key=b"b", watch_id=7)
    watcher.create(key=b"c", watch_id=7)
    watcher.create(key=b"b", range_end=b"a")
    watcher.create(key=b"b", range_end=b"b")
    watcher.create(key=b"", range_end=b"")
    watcher.create(key=b"a", range_end=b"\0")
    watcher.put(b"a", b"b", b"c")
    watcher.until_events(0)
    watcher.cancel(55)
    watcher.cancel(0)
    watcher.until_canceled(0)
    watcher.put(b"a")


def filters_and_the_past(watcher: Watcher) -> None:
    watcher.put(b"f/1", b"f/2", b"f/1")
    watcher.delete(b"f/", b"f0")
    first = int(watcher.kv.Range(rpc_pb2.RangeRequest(key=b"x")).header.revision) - 3
    watcher.create(key=b"f/", range_end=b"f0", start_revision=first, prev_kv=True)
    watcher.create(key=b"f/", range_end=b"f0", start_revision=first, filters=["NOPUT"])
    watcher.create(key=b"f/", range_end=b"f0", start_revision=first, filters=["NODELETE"])
    watcher.create(key=b"f/", range_end=b"f0", start_revision=first + 6)
    watcher.put(b"f/1", b"f/2", b"f/3")
    watcher.delete(b"f/3")


def compaction(watcher: Watcher) -> None:
    watcher.put(b"k", b"k", b"k", b"k")
    newest = int(watcher.kv.Range(rpc_pb2.RangeRequest(key=b"x")).header.revision)
    watcher.compact(newest - 1)
    watcher.create(key=b"k", start_revision=newest - 2)
    watcher.create(key=b"k", start_revision=newest - 1, prev_kv=True)
    watcher.put(b"k")


def progress(watcher: Watcher) -> None:
    watcher.create(progress_notify=True, **ALL)
    watcher.put(b"p")
    watcher.until_events(0)
    watcher.progress()


def fragments(watcher: Watcher) -> None:
    """Request more past events than fit into one message."""
    watcher.put(b"l/1", b"l/2", b"l/3", b"l/4", b"l/5", size_bytes=700_000)
    newest = int(watcher.kv.Range(rpc_pb2.RangeRequest(key=b"x")).header.revision)
    watcher.create(key=b"l/", range_end=b"l0", start_revision=newest - 4, fragment=True)


@pytest.mark.parametrize("play", [ids_and_reasons, filters_and_the_past, compaction, progress, fragments])
def test_each_watch_gets_the_same_responses(
    endpoints: tuple[str, str], play: Callable[[Watcher], None]
) -> None:
    with closing(Watcher(endpoints[0])) as ours, closing(Watcher(endpoints[1])) as real:
        play(ours)
        play(real)
        until(lambda: ours.take() == real.take(), lambda: f"ours: {ours.take()}\nreal: {real.take()}")
