"""The decisions that controllers stand behind now, by the address of the thing that each is about."""

from collections.abc import Iterator
from itertools import islice

from orrery.client.reasons import ObjectRef
from orrery.kernel import SECOND
from orrery.machinery.resources import by_name
from orrery.records.subjects import Reconciliation, ReconciliationRecord
from orrery.run.diagnosis.faults.silences import ComponentSilences
from orrery.run.diagnosis.stalls.waits import RunningWaits
from orrery.run.facts.objects.reports import Reports
from orrery.run.narration.subjects.phrases import PHRASED, heartbeat_missed, reconciliation_of, waits_for
from orrery.run.narration.subjects.published import PublishedRecords
from orrery.run.record_store import RecordStore

MOST_OF_A_REASON = 100


class Reconciliations:
    def __init__(self, store: RecordStore, reports: Reports, silences: ComponentSilences, waits: RunningWaits) -> None:
        self._store, self._reports, self._silences, self._waits = store, reports, silences, waits
        self._published = PublishedRecords(store)
        self._looked: tuple[int, int] | None = None
        store.polls.append(self._look)

    def _look(self) -> None:
        now_ns = self._store.clock()
        if (now_ns // SECOND, self._reports.changes) != self._looked:
            self._looked = (now_ns // SECOND, self._reports.changes)
            self._published.replace(
                ReconciliationRecord(id=f"reconciliation/{address}", decision=decision)
                for address, decision in self._decisions(now_ns)
            )

    def _decisions(self, now_ns: int) -> Iterator[tuple[str, Reconciliation]]:
        for kind in PHRASED:
            holding = (each for each in self._reports.current(kind) if self._silences.holds(each, now_ns))
            for report in islice(holding, MOST_OF_A_REASON):
                if decision := reconciliation_of(report.about.kind, report.reason):
                    yield _address(report.about), decision
        for name, awaited in self._waits.awaited_heartbeats():
            yield f"host:{name}", heartbeat_missed(waits_for(round(awaited.grace_s)))


def _address(ref: ObjectRef) -> str:
    if ref.kind in ("Pod", "Node"):
        return f"pod:{ref.uid}" if ref.kind == "Pod" else f"host:{ref.name}"
    resource = by_name(ref.kind.lower())
    return f"object:object/{resource.plural if resource else ref.kind}/{ref.namespace}/{ref.name}"
