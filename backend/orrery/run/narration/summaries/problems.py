"""What does not work now, for the headline and the list of problems."""

from collections.abc import Iterator
from itertools import chain, islice

from orrery.kernel import SECOND
from orrery.records.availability import ProblemRecord
from orrery.records.texts import words
from orrery.run.diagnosis.causes.cause import FIELDS
from orrery.run.diagnosis.causes.sentences import with_causes
from orrery.run.diagnosis.services.availability import Availability
from orrery.run.diagnosis.services.downtime import Downtime
from orrery.run.diagnosis.stalls.outages import Outages
from orrery.run.diagnosis.stalls.stuck import READY_WITHIN_NS, STARTS_WITHIN_NS, StuckObjects
from orrery.run.narration.summaries.harm import harm_of, matters
from orrery.run.record_store import RecordStore

MOST_PROBLEMS = 50


class Problems:
    """Services that fail because of one and the same Service are one problem."""

    def __init__(self, store: RecordStore, availability: Availability, outages: Outages, stuck: StuckObjects) -> None:
        self._store, self._availability, self._outages, self._stuck = store, availability, outages, stuck
        self._shown: dict[str, ProblemRecord] = {}
        self._looked_s: int | None = None
        availability.listeners.append(self._changed)
        store.polls.append(self._look)

    def _changed(self, downtime: Downtime) -> None:
        self._looked_s = None

    def _look(self) -> None:
        now_ns = self._store.clock()
        if now_ns // SECOND == self._looked_s:
            return
        self._looked_s, before = now_ns // SECOND, self._shown
        found = sorted(self._of_services(now_ns), key=lambda each: not each.is_outage)
        self._shown = {each.id: each for each in islice(chain(found, self._stuck.problems()), MOST_PROBLEMS)}
        for record_id in before | self._shown:
            if before.get(record_id) != self._shown.get(record_id):
                self._touch(now_ns, record_id)

    def _touch(self, now_ns: int, record_id: str) -> None:
        self._store.touch(now_ns, record_id, lambda: self._shown.get(record_id))

    def _of_services(self, now_ns: int) -> Iterator[ProblemRecord]:
        groups: dict[object, list[Downtime]] = {}
        for each in self._availability.lasting():
            if now_ns - each.from_ns > _patience_ns(each) if each.is_starting else matters(each, now_ns):
                groups.setdefault(each.causes[0].key if each.causes else each.service, []).append(each)
        for downtimes in groups.values():
            own = [each for each in downtimes if not each.service.startswith("kube-system/")] or downtimes
            if (harm := harm_of(own, self._availability.services)) is not None:
                first = harm.downtimes[0]
                yield ProblemRecord(
                    id=f"problem/{first.service}",
                    address=f"object:object/services/{first.service}",
                    title=words(with_causes(harm.title, ())),
                    text=words(*harm.texts, self._outages.outlook(harm.causes)),
                    downtime=f"downtime/{first.number}",
                    is_outage=harm.is_outage,
                    needs_edit=any(
                        each.kind in FIELDS and not (each.only_prolongs or each.is_past) for each in harm.causes
                    ),
                )


def _patience_ns(start: Downtime) -> int:
    """A Service that does not exist will not start by itself, unlike one that is slow."""
    return READY_WITHIN_NS if any(each.kind == "no-service" for each in start.causes) else STARTS_WITHIN_NS
