"""The base class of all interiors."""

from collections.abc import Callable, Iterable

from orrery.kernel import HostCrashed, ProcessExited, ProcessStarted
from orrery.records.interiors import InteriorPart, InteriorRecord
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore

Make = Callable[[], InteriorPart | None]


class InteriorProjection:
    """The interiors of one kind of component. `names`: those that its process can have; none if it is no process."""

    names: tuple[str, ...] = ()

    def __init__(self, store: RecordStore) -> None:
        self._store = store

    def handlers(self) -> Handlers:
        return {}

    def started(self, event: ProcessStarted) -> None:
        """A process of that name has started, with only what is on its disk."""

    def exited(self, event: ProcessExited) -> None:
        """A process of that name has ended, and its memory is gone."""

    def lost_power(self, event: HostCrashed) -> None:
        """A host is down: only what is on its disk remains."""

    def _of(self, host: str, known: Iterable[str]) -> list[str]:
        """Those of the known components that are on a host."""
        return [component for component in known if component.rpartition("/")[0] == host]

    def _touch(self, t_ns: int, of: str, item: str, make: Make) -> None:
        """An item has changed. `make` gives its new state when records are made (None: it is gone)."""
        record_id = f"inside/{of}/{item}"

        def build() -> InteriorRecord | None:
            part = make()
            return None if part is None else InteriorRecord(id=record_id, of=of, part=part)

        self._store.touch(t_ns, record_id, build)
