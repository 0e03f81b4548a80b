"""Keeps the records that are built on the components' reasons from the viewers of an exercise that has locked them."""

from collections.abc import Callable

from orrery.records.frames import Record, RecordChange
from orrery.run.record_store import RecordStore

# Types of records, with which their ids begin.
WITH_REASONS = ("wait", "problem", "outage", "narrative", "progress", "consequence")


class WithheldRecords:
    """Filters what is sent and recorded. The run itself keeps all records."""

    def __init__(self, store: RecordStore, shows_reasons: Callable[[], bool]) -> None:
        self._store, self._shows_reasons = store, shows_reasons
        self._were_shown = True

    @property
    def has_changed(self) -> bool:
        """Whether the reasons were locked or unlocked since the last batch."""
        return self._were_shown != self._shows_reasons()

    def records(self) -> tuple[Record, ...]:
        records = self._store.records
        if self._shows_reasons():
            return tuple(records.values())
        self._were_shown = False
        return tuple(record for record_id, record in records.items() if not _has_reasons(record_id))

    def changes(self, changes: list[RecordChange]) -> tuple[RecordChange, ...]:
        """Returns what viewers get of the changes. Unlocking releases the withheld records at once."""
        is_shown, has_changed = self._shows_reasons(), self.has_changed
        self._were_shown = is_shown
        if is_shown and not has_changed:
            return tuple(changes)
        now_ns, records = self._store.clock(), self._store.records if is_shown else {}
        released = (
            RecordChange(t_ns=now_ns, id=key, record=each) for key, each in records.items() if _has_reasons(key)
        )
        return (*(each for each in changes if not _has_reasons(each.id)), *released)


def _has_reasons(record_id: str) -> bool:
    return record_id.partition("/")[0] in WITH_REASONS
