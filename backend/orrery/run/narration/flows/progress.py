"""Tells the page how far the story of each flow has come."""

from orrery.records.stories import StoryRecord
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.facts.messages.flows import FLOWS_KEPT
from orrery.run.narration.flows.lines import line_of
from orrery.run.record_store import RecordStore


class StoryProgress:
    def __init__(self, store: RecordStore, log: FactLog) -> None:
        self._store = store
        self._counts: dict[int, int] = {}  # of the facts of the latest flows
        log.listeners.append(self._added)

    def _added(self, fact: CausalFact) -> None:
        for flow in fact.flows:
            self._counts[flow] = self._counts.get(flow, 0) + 1
            self._touch(flow, self._counts[flow], fact)
        while len(self._counts) > FLOWS_KEPT:
            del self._counts[oldest := next(iter(self._counts))]
            self._store.touch(fact.time_ns, f"story/{oldest}", lambda: None)

    def _touch(self, flow: int, count: int, fact: CausalFact) -> None:
        key = f"story/{flow}"
        self._store.touch(fact.time_ns, key, lambda: StoryRecord(id=key, flow=flow, steps=count, latest=line_of(fact)))
