"""The owners of an object, and what it owns."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from orrery.records.objects import ObjectRow, Relative
from orrery.run.dashboard.health import WORST_FIRST

MOST_LEVELS = 12
MOST_SIBLINGS = 20
MOST_RELATIVES = 60


class Ownership:
    """Which object owns which, at one instant. Owner references may form a circle."""

    def __init__(self, rows: Iterable[ObjectRow]) -> None:
        self._by_uid = {row.uid: row for row in rows}
        self._owned: dict[str | None, list[ObjectRow]] = defaultdict(list)
        for row in self._by_uid.values():
            self._owned[row.owner_uid].append(row)

    def owned_by(self, uid: str) -> list[ObjectRow]:
        """Unhealthy objects come first, then the newest."""
        return sorted(self._owned[uid], key=lambda row: (WORST_FIRST.index(row.health), -row.created_ns, row.id))

    def family(self, row: ObjectRow) -> tuple[tuple[Relative, ...], int]:
        """The owners from the top, the object and what it owns; and how many objects were left out."""
        chain = {row.uid: row}
        top = row
        while len(chain) < MOST_LEVELS and (top := self._by_uid.get(top.owner_uid or "", row)).uid not in chain:
            chain[top.uid] = top
        below = list(self._below(row, len(chain), set(chain), is_shown=True))
        shown = [*enumerate(reversed(chain.values())), *filter(None, below)][:MOST_RELATIVES]
        return tuple(relative(each, depth) for depth, each in shown), len(chain) + len(below) - len(shown)

    def _below(
        self, row: ObjectRow, depth: int, listed: set[str], *, is_shown: bool
    ) -> Iterator[tuple[int, ObjectRow] | None]:
        """Yields None for an object that is only counted."""
        for place, child in enumerate(self.owned_by(row.uid) if depth <= MOST_LEVELS else ()):
            if child.uid not in listed:
                has_room = is_shown and place < MOST_SIBLINGS
                yield (depth, child) if has_room else None
                yield from self._below(child, depth + 1, listed, is_shown=has_room)


def relative(row: ObjectRow, depth: int = 0) -> Relative:
    """The part of a row that a link to its object needs."""
    return Relative(
        id=row.id, uid=row.uid, resource=row.resource, kind=row.kind, name=row.name, summary=row.summary,
        health=row.health, depth=depth,
    )
