"""The batches of one run, for any number of pages.

A page that reconnects gets the batches that it missed, if they are still kept, or else a snapshot; so does one that is
too slow. While a run is being replayed, pages get its last recorded instant.
"""

import asyncio
import zlib
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from typing import Any, Literal

import orjson

from orrery.records.frames import Batch
from orrery.records.time import BranchView, PlaybackSegment
from orrery.server.branches.connection import RunConnection

MAX_KEPT = 8 << 20  # bytes
KEPT_FOR_ONE = 512 << 10  # of a student's branch: a snapshot for one page costs little, and a class has many branches

PageState = Literal["hidden", "watching", "animating"]


class PageBatch:
    """A batch in the forms in which pages get it: as text, or compressed, which is done once for all pages. It is kept
    as bytes: a text with one Korean letter in it would take twice the memory."""

    def __init__(self, seq: int, data: bytes) -> None:
        self.seq = seq
        self.data = data

    @property
    def text(self) -> str:
        return self.data.decode()

    @cached_property
    def packed(self) -> bytes:
        return zlib.compress(self.data, 1)


class Batches(ABC):
    """The latest batches of a run, and the pages that listen. `run_id` changes when another run begins."""

    def __init__(self, run_id: str, seq: int = 0) -> None:
        self.run_id = run_id
        self.listeners: dict[Callable[[PageBatch], object], PageState] = {}
        self._kept: deque[PageBatch] = deque()
        self._kept_size = 0
        self._most_bytes = MAX_KEPT
        self._seq = seq

    def take(self, seq: int, text: bytes) -> None:
        batch = PageBatch(seq, text)
        self._seq = seq
        self._kept.append(batch)
        self._kept_size += len(batch.data)
        while self._kept_size > self._most_bytes:
            self._kept_size -= len(self._kept.popleft().data)
        for listener in list(self.listeners):
            listener(batch)

    def since(self, run_id: str | None, seq: int | None) -> list[PageBatch] | None:
        """The batches after `seq`; None if some are no longer kept, so that a snapshot is needed."""
        if run_id != self.run_id or seq is None or seq > self._seq:
            return None
        if seq < self._seq and (not self._kept or self._kept[0].seq > seq + 1):
            return None
        return [batch for batch in self._kept if batch.seq > seq]

    @abstractmethod
    async def snapshot(self) -> PageBatch:
        """The current state, with the number of the last batch that it contains. Raises RunLost."""

    def listen(self, listener: Callable[[PageBatch], object], *, hidden: bool, animates: bool = False) -> None:
        """Adds a page, or changes whether it is `hidden` in the background, or `animates` by itself."""
        state: PageState = "hidden" if hidden else "animating" if animates else "watching"
        if self.listeners.get(listener) != state:
            self.listeners[listener] = state
            self._count()

    def leave(self, listener: Callable[[PageBatch], object]) -> None:
        if self.listeners.pop(listener, None) is not None:
            self._count()

    @abstractmethod
    def _count(self) -> None:
        """Is called when the number of pages has changed."""


class Feed(Batches):
    """The batches of a run that plays. Pages that need a snapshot at the same time get the same one."""

    def __init__(self, connection: RunConnection, run_id: str, *, is_for_one: bool = False) -> None:
        super().__init__(run_id)
        self._most_bytes = KEPT_FOR_ONE if is_for_one else MAX_KEPT
        self._connection = connection
        self._snapshot: asyncio.Future[PageBatch] | None = None

    async def snapshot(self) -> PageBatch:
        if self._snapshot is None:
            self._snapshot = asyncio.ensure_future(self._fetch())
            # If the run ends meanwhile, the pages that have asked may be gone too.
            self._snapshot.add_done_callback(lambda task: task.cancelled() or task.exception())
            self._snapshot.add_done_callback(self._forget)
        return await asyncio.shield(self._snapshot)

    def _count(self) -> None:
        if not self._connection.is_lost:
            states = list(self.listeners.values())
            counts = {"all": len(states), "hidden": states.count("hidden"), "animating": states.count("animating")}
            self._connection.call("viewers", counts)

    async def _fetch(self) -> PageBatch:
        seq, text = await self._connection.ask("snapshot")
        return PageBatch(seq, text)

    def _forget(self, done: object) -> None:
        self._snapshot = None


class RecordedFeed(Batches):
    """The last recorded instant of a run that is being replayed; its batches tell only how far that is. `state`: the
    snapshot (`orrery.runner.storage.recording_files.last_state`)."""

    def __init__(self, state: Mapping[str, Any], branch: str) -> None:
        super().__init__(state["run"]["id"], state["seq"])
        pace = state["pace"] | {"paused": True, "rate": 0.0, "focus": None}
        self._state = {**state, "run": state["run"] | {"branch": branch}, "pace": pace}

    async def snapshot(self) -> PageBatch:
        return PageBatch(self._seq, orjson.dumps(self._state | {"seq": self._seq}))

    def _count(self) -> None:
        """Does nothing: no run has to know."""

    def announce(self, branches: Sequence[BranchView]) -> None:
        now_ns = self._state["now_ns"]
        self._state["branches"] = [branch.model_dump(mode="json") for branch in branches]
        still = PlaybackSegment(from_ns=now_ns, to_ns=now_ns, wall_ms=0.0)
        batch = Batch(seq=self._seq + 1, stretch=still, branches=tuple(branches)).model_dump(mode="json")
        self.take(self._seq + 1, orjson.dumps(batch | {"pace": self._state["pace"]}))
