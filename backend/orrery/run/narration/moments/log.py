"""The latest moments, each with its span of virtual time."""

from collections import Counter, deque
from itertools import takewhile
from typing import Any

from orrery.kernel import Kernel
from orrery.records.moments import MomentKind, MomentRecord
from orrery.records.texts import localize
from orrery.run.record_store import RecordStore

MOMENTS_KEPT = 80
MOST_OF_A_FLOW = 50
SPAN_NS = 1000
DURATIONS_MS: dict[MomentKind, int] = {
    "fault": 0, "vote": 600, "message": 900, "stored": 900, "asks": 1200, "filter": 1300, "fits": 800, "score": 1000,
    "lot": 1600, "choice": 1200, "refused": 1500, "preemption": 1800, "bound": 1000, "sandbox": 1000, "image": 1000,
    "container": 1000,
}


class MomentLog:
    """`count`: how many were ever added."""

    def __init__(self, store: RecordStore, kernel: Kernel) -> None:
        self._store = store
        self._kernel = kernel
        self._kept: deque[MomentRecord] = deque()
        self._counts = Counter[int]()
        self.count = 0

    @property
    def end_ns(self) -> int:
        """The end of the latest span."""
        return self._kept[-1].to_ns if self._kept else 0

    def since(self, from_ns: int) -> list[MomentRecord]:
        """Returns the moments that begin at or after an instant, oldest first."""
        return [*takewhile(lambda each: each.from_ns >= from_ns, reversed(self._kept))][::-1]

    def add(
        self, kind: MomentKind, event: int, *, flow: int, label: str = "", until_ns: int = 0, **fields: Any
    ) -> None:
        """`until_ns`: the end of its span, for something that takes virtual time."""
        if self._counts[flow] >= MOST_OF_A_FLOW:
            return
        now_ns = self._kernel.now_ns
        from_ns = max(now_ns, self.end_ns)
        moment = MomentRecord(**{
            "id": f"moment/{from_ns}", "kind": kind, "flow": flow, "event": event, "time_ns": now_ns,
            "from_ns": from_ns, "to_ns": max(until_ns, from_ns + SPAN_NS), "ms": DURATIONS_MS[kind],
            "label": localize(label), **fields,
        })
        self.count += 1
        self._counts[flow] += 1
        self._kept.append(moment)
        self._store.touch(now_ns, moment.id, lambda: moment)
        if len(self._kept) > MOMENTS_KEPT:
            self._drop_oldest()

    def forget(self) -> None:
        while self._kept:
            self._drop_oldest()

    def _drop_oldest(self) -> None:
        oldest = self._kept.popleft()
        self._counts -= Counter([oldest.flow])
        self._store.touch(self._kernel.now_ns, oldest.id, lambda: None)
