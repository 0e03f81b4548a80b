"""Tells the page when a flow has new causal facts."""

from orrery.kernel.bounded import BoundedDict
from orrery.records.stories import FlowProgressRecord
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.facts.messages.flows import FLOWS_KEPT
from orrery.run.record_store import RecordStore


class FlowProgress:
    def __init__(self, store: RecordStore, log: FactLog) -> None:
        self._store = store
        self._counts = BoundedDict[int, int](FLOWS_KEPT)  # of the facts of the latest flows
        log.listeners.append(self._added)

    def _added(self, fact: CausalFact) -> None:
        for flow in fact.flows:
            count = self._counts.get(flow, 0) + 1
            self._touch(flow, count, fact)
            for oldest, _ in self._counts.put(flow, count):
                self._store.touch(fact.time_ns, f"progress/{oldest}", lambda: None)

    def _touch(self, flow: int, count: int, fact: CausalFact) -> None:
        key = f"progress/{flow}"
        self._store.touch(
            fact.time_ns, key, lambda: FlowProgressRecord(id=key, flow=flow, facts=count, address=fact.subject)
        )
