"""Indexes over objects in a cache, so that a reader visits only the objects that concern it.

An index function gives the values under which an object is found. An index is built when it is first used.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Mapping, Sequence

from orrery.machinery.objects import Document, labels_of, namespace_of, node_name_of, uid_of
from orrery.machinery.selectors import LabelSelector

IndexFunction = Callable[[Document], list[str]]


class Indexes[K: Hashable]:
    """The indexes of ``objects``. Their owner calls ``note`` for each change."""

    def __init__(self, objects: Mapping[K, Document]) -> None:
        self._objects = objects
        self._indexes: dict[IndexFunction, dict[str, dict[K, None]]] = {}

    def keys(self, function: IndexFunction, value: str) -> Mapping[K, None]:
        """The keys of the objects for which the function gives this value. Their order has no meaning. Pass the same
        function each time: each has an index of its own."""
        index = self._indexes.get(function)
        if index is None:
            index = self._indexes[function] = {}
            for key, obj in self._objects.items():
                for each in function(obj):
                    index.setdefault(each, {})[key] = None
        return index.get(value, {})

    def note(self, key: K, old: Document | None, new: Document | None) -> None:
        """An object was added, replaced or removed."""
        for function, index in self._indexes.items():
            before, after = [] if old is None else function(old), [] if new is None else function(new)
            if before == after:
                continue
            for value in dict.fromkeys(before):
                del index[value][key]
                if not index[value]:
                    del index[value]
            for value in after:
                index.setdefault(value, {})[key] = None


def by_node(obj: Document) -> list[str]:
    """``spec.nodeName``."""
    return [node_name_of(obj)]


def by_uid(obj: Document) -> list[str]:
    return [uid_of(obj)]


def by_label(obj: Document) -> list[str]:
    """The namespace, and each label in that namespace."""
    namespace = namespace_of(obj)
    return [namespace, *(f"{namespace}/{key}={value}" for key, value in labels_of(obj).items())]


def label_choices(namespace: str, selector: LabelSelector) -> Sequence[list[str]]:
    """Lists of values of ``by_label``. An object that the selector matches has a value of every list, so any one list
    finds them all."""
    if selector.nothing:
        return [[]]
    required = (each for each in selector.requirements if each.operator == "in")
    return [[f"{namespace}/{each.key}={value}" for value in each.values] for each in required] or [[namespace]]
