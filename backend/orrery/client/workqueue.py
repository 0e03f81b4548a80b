"""A controller's work queue: it contains keys of objects, and only one worker processes a key at a time.

A key that is added twice is processed once; a key that is added while it is processed is processed again. Each key
carries the cause of the change that added it. Source: client-go, util/workqueue.
"""

from __future__ import annotations

from collections import deque

from orrery.kernel import MILLISECOND, SECOND, Cause, Process
from orrery.machinery.serving.metrics import Histogram

BACKOFF_FIRST_NS = 5 * MILLISECOND
MAX_BACKOFF_NS = 1_000 * SECOND
RETRY_EVERY_NS = 100 * MILLISECOND  # of all keys together, after the first RETRIES_AT_ONCE
RETRIES_AT_ONCE = 100
_DURATIONS_S = tuple(10.0**exponent for exponent in range(-8, 2))


class WorkQueue[K]:
    """Keys in the order in which they were added. ``backoff_ns``: the first and the longest delay of a retry."""

    def __init__(self, process: Process, backoff_ns: tuple[int, int] = (BACKOFF_FIRST_NS, MAX_BACKOFF_NS)) -> None:
        self._backoff_ns = backoff_ns
        self._process = process
        self._queue: deque[K] = deque()
        self._dirty: dict[K, Cause] = {}  # to process, with its cause
        self._since: dict[K, int] = {}  # when it was added
        self._processing: dict[K, int] = {}  # since when
        self._delayed: dict[K, int] = {}  # due at
        self._failures: dict[K, int] = {}
        self._retries_until_ns = -RETRIES_AT_ONCE * RETRY_EVERY_NS  # until when the retries so far use up the rate
        self.adds = self.retries = 0
        self.waits, self.works = Histogram(_DURATIONS_S), Histogram(_DURATIONS_S)  # in the queue, and with a worker
        self.waits.begin()
        self.works.begin()
        self._changed = process.event()

    def __len__(self) -> int:
        return len(self._queue)

    def add(self, key: K) -> None:
        """Adds a key with the current cause. If the key is already there, its first cause stays."""
        if key in self._dirty:
            return
        self._dirty[key] = self._process.kernel.cause
        self._since[key] = self._process.now_ns
        self.adds += 1
        if key not in self._processing:
            self._queue.append(key)
            self._changed.set()

    def add_after(self, key: K, delay_ns: int) -> None:
        """Adds the key after a delay, unless it is already due earlier."""
        if delay_ns <= 0:
            self.add(key)
            return
        due_ns = self._process.now_ns + delay_ns
        known_ns = self._delayed.get(key)
        if known_ns is None or due_ns < known_ns:
            self._delayed[key] = due_ns
            self._process.call_at(due_ns, self._due, key, due_ns)

    def add_rate_limited(self, key: K) -> None:
        """Adds the key after a delay that doubles with each failure: 5 ms, 10 ms … 1,000 s. If very many keys fail,
        all retries together are limited to ten a second."""
        failures = self._failures.get(key, 0)
        self._failures[key] = failures + 1
        self.retries += 1
        now_ns = self._process.now_ns
        earliest_ns = now_ns - RETRIES_AT_ONCE * RETRY_EVERY_NS
        self._retries_until_ns = max(self._retries_until_ns, earliest_ns) + RETRY_EVERY_NS
        first_ns, longest_ns = self._backoff_ns
        delay_ns = min(first_ns << min(failures, 40), longest_ns)
        self.add_after(key, max(delay_ns, self._retries_until_ns - now_ns))

    def forget(self, key: K) -> None:
        """Resets the failures of a key that was processed successfully."""
        self._failures.pop(key, None)

    def due_ns(self, key: K) -> int:
        """Returns when a delayed key is added; 0 if it is not delayed."""
        return self._delayed.get(key, 0)

    def failures(self, key: K) -> int:
        return self._failures.get(key, 0)

    def working_ns(self) -> list[int]:
        """For how long each key has been processed that is not done yet."""
        return [self._process.now_ns - begun_ns for begun_ns in self._processing.values()]

    async def get(self) -> K:
        """Waits for a key, and sets its cause. Call `done` afterwards."""
        while not self._queue:
            self._changed.clear()
            await self._changed.wait()
        key = self._queue.popleft()
        now_ns = self._processing[key] = self._process.now_ns
        self.waits.observe(now_ns - self._since.pop(key))
        self._process.kernel.cause = self._dirty.pop(key)
        return key

    def done(self, key: K) -> None:
        """The key was processed. If it was added meanwhile, it is queued again."""
        begun_ns = self._processing.pop(key, None)
        if begun_ns is not None:
            self.works.observe(self._process.now_ns - begun_ns)
        if key in self._dirty:
            self._queue.append(key)
            self._changed.set()

    def _due(self, key: K, due_ns: int) -> None:
        if self._delayed.get(key) == due_ns:
            del self._delayed[key]
            self.add(key)
