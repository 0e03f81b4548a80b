"""A mapping with a limit, for whatever would otherwise grow as long as a run lasts."""

from collections import OrderedDict
from copy import copy
from typing import Self


class BoundedDict[K, V](OrderedDict[K, V]):
    """A dictionary that forgets its oldest entry when it has more than `most`. Reading an entry does not renew it."""

    def __init__(self, most: int) -> None:
        super().__init__()
        self.most = most

    def __reduce__(self) -> tuple[object, ...]:
        return type(self), (self.most,), None, None, iter(self.items())

    def copy(self) -> Self:
        return copy(self)

    def __setitem__(self, key: K, value: V) -> None:
        self.put(key, value)

    def put(self, key: K, value: V) -> list[tuple[K, V]]:
        """Store a value, and return the entries that had to make room. A known key keeps its age."""
        super().__setitem__(key, value)
        return [self.popitem(last=False)] if len(self) > self.most else []

    def renew(self, key: K, value: V) -> None:
        """Store a value as the newest entry, even if its key is known."""
        self.put(key, value)
        self.move_to_end(key)
