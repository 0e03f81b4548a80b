"""The listeners of one kind in the watch cache.

Each kubelet watches only its own Pods and its own Node. Such listeners are indexed by the value that their field
selector requires, so that a change is offered to one of them and not to all (``indexedWatchers`` in Kubernetes).
"""

from __future__ import annotations

from collections.abc import Iterator

from orrery.machinery.fields import FieldTerm
from orrery.machinery.objects import Document
from orrery.machinery.resource import Reader


class KindListeners[T]:
    """Listeners by their numbers, which grow."""

    __slots__ = ("_by_field", "_of_all", "_terms")

    def __init__(self) -> None:
        self._terms: dict[int, FieldTerm | None] = {}
        self._of_all: dict[int, T] = {}
        self._by_field: dict[Reader, dict[str, dict[int, T]]] = {}

    def __len__(self) -> int:
        return len(self._terms)

    def __iter__(self) -> Iterator[int]:
        return iter(self._terms)

    def add(self, number: int, listener: T, term: FieldTerm | None = None) -> None:
        """With ``term``, an equality, the listener needs only objects that match it before or after a change."""
        self._terms[number] = term
        if term is None:
            self._of_all[number] = listener
        else:
            self._by_field.setdefault(term.read, {}).setdefault(term.value, {})[number] = listener

    def remove(self, number: int) -> None:
        """Does nothing if there is no such listener."""
        term = self._terms.pop(number, None)
        if term is None:
            self._of_all.pop(number, None)
            return
        by_value = self._by_field[term.read]
        del by_value[term.value][number]
        if not by_value[term.value]:
            del by_value[term.value]
        if not by_value:
            del self._by_field[term.read]

    def concerned(self, obj: Document, old: Document | None) -> list[T]:
        """Those that may need a change, in the order in which they were added."""
        found = self._of_all
        for read, by_value in self._by_field.items():
            for version in (obj,) if old is None else (obj, old):
                if (more := by_value.get(read(version))) is not None:
                    found = found | more
        return [*found.values()] if found is self._of_all else [found[number] for number in sorted(found)]
