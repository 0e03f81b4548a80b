"""A variable of conditions that has a value for any key."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any


class ComputedMap(Mapping[str, Any]):
    """A map that computes only the values that a condition asks for, and lists no keys."""

    def __init__(self, value_of: Callable[[str], Any]) -> None:
        self._value_of = value_of

    def __getitem__(self, key: str) -> Any:
        return self._value_of(key)

    def __contains__(self, key: object) -> bool:
        return isinstance(key, str)

    def __iter__(self) -> Iterator[str]:
        return iter(())

    def __len__(self) -> int:
        return 0

    def __repr__(self) -> str:
        return "{…}"
