"""A set of records that is made anew as a whole."""

from collections.abc import Iterable

from orrery.records.frames import Record
from orrery.run.record_store import RecordStore


class PublishedRecords:
    def __init__(self, store: RecordStore) -> None:
        self._store = store
        self._by_id: dict[str, Record] = {}

    def replace(self, records: Iterable[Record]) -> None:
        """Touches the records that are new, have changed or are gone."""
        before, self._by_id = self._by_id, {each.id: each for each in records}
        for key in before | self._by_id:
            if before.get(key) != self._by_id.get(key):
                self._touch(key)

    def _touch(self, key: str) -> None:
        self._store.touch(self._store.clock(), key, lambda: self._by_id.get(key))
