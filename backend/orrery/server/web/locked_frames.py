"""Removes what is locked for a person from a run's snapshots, batches and recordings before they are sent."""

from collections.abc import Callable
from functools import lru_cache

import orjson

from orrery.records.locks import WHOLE_RUN, Lock
from orrery.records.record_locks import withhold
from orrery.server.branches.feed import PageBatch


def withholds(closed: Lock) -> bool:
    """Whether frames lack anything while these locks are closed."""
    return bool(closed & ~WHOLE_RUN)


@lru_cache(maxsize=8)  # all pages of a branch ask for the same batch, one after the other
def batch_for(batch: PageBatch, closed: Lock) -> PageBatch:
    """Returns a snapshot or a batch without what is locked."""
    frame = orjson.loads(batch.data)
    withhold(frame, closed)
    return PageBatch(batch.seq, orjson.dumps(frame))


def without_branches(batch: PageBatch, is_hidden: Callable[[str], bool]) -> PageBatch:
    """Returns a snapshot or a batch whose list of branches lacks the hidden ones."""
    frame = orjson.loads(batch.data)
    if not frame.get("branches"):
        return batch
    frame["branches"] = [each for each in frame["branches"] if not is_hidden(each["id"])]
    return PageBatch(batch.seq, orjson.dumps(frame))


def chapter_for(text: bytes, closed: Lock) -> bytes:
    """Returns a chapter of a recording without what is locked."""
    chapter = orjson.loads(text)
    for frame in (chapter["snapshot"], *chapter["batches"]):
        withhold(frame, closed)
    return orjson.dumps(chapter)
