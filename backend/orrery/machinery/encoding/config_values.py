"""Values of a configuration that know their place, so that every error names it and says what to write instead.

The cluster's and the scheduler's configuration each have a subclass with their own error and their own examples."""

from __future__ import annotations

import difflib
from collections.abc import Callable, Mapping
from typing import Any, Self

from orrery.machinery.time import duration_setting, go_duration

MAX_INT32 = 2**31 - 1
HOUR_NS = 3600 * 10**9


class ConfigValue:
    """One value: a scalar, a mapping of such values or a list of them. ``path``: such as ``workers[0].cpu``; ``line``:
    0 if it is not known."""

    __slots__ = ("_read", "line", "path", "value")

    # parts of messages that differ between configurations
    close_name = "perhaps {} is meant"
    known_names = "expected one of {}"
    text_hint = "; put it in quotes"
    list_hint = "begin each of its lines with '- '"
    durations = "400us, 12ms or 5s"

    def __init__(self, value: Any, line: int = 0, path: str = "") -> None:
        self.value = value
        self.line = line
        self.path = path
        self._read: dict[str, None] = {}

    @classmethod
    def of(cls, plain: Any, path: str = "", line_of: Callable[[str], int] = lambda path: 0) -> Self:
        """The value for plain data, with everything in it. ``line_of``: the line of a path."""
        value = plain
        if isinstance(plain, Mapping):
            value = {key: cls.of(item, f"{path}.{key}" if path else str(key), line_of) for key, item in plain.items()}
        elif isinstance(plain, (list, tuple)):
            value = [cls.of(item, f"{path}[{index}]", line_of) for index, item in enumerate(plain)]
        return cls(value, line_of(path), path)

    def error(self, problem: str) -> ValueError:
        """The exception for a problem with this value."""
        return ValueError(f"{self.path}: {problem}" if self.path else problem)

    # -- mappings

    def _fields(self) -> dict[str, Self]:
        if not isinstance(self.value, dict):
            raise self.error(f"must be a mapping of fields, not {self._kind()}")
        return self.value

    def has(self, name: str) -> bool:
        """Whether the field exists, even if it is null."""
        return isinstance(self.value, dict) and name in self.value

    def get(self, name: str) -> Self | None:
        """The field of that name; None where it is missing or null."""
        found = self._fields().get(name)
        self._read[name] = None
        return None if found is None or found.value is None else found

    def need(self, name: str, example: str) -> Self:
        found = self.get(name)
        if found is None:
            raise self.error(f"{name} is missing; for example, add {example}")
        return found

    def ignore(self, *names: str) -> None:
        """Accepts known fields that have no effect here."""
        self._read.update(dict.fromkeys(names))

    def has_read(self, name: str) -> bool:
        """Whether somebody has asked for a field."""
        return name in self._read

    def done(self) -> None:
        """Raises the error of the first field that was not read."""
        for name, found in self._fields().items():
            if name not in self._read:
                close = difflib.get_close_matches(str(name), self._read, n=1)
                hint = self.close_name.format(close[0]) if close else self.known_names.format(", ".join(self._read))
                raise found.error(f"unknown field; {hint}")

    def items(self) -> list[tuple[str, Self]]:
        return list(self._fields().items())

    # -- values

    def text(self) -> str:
        if not isinstance(self.value, str):
            raise self.error(f"must be a string, not {self._kind()}{self.text_hint}")
        return self.value

    def integer(self, low: int, high: int = MAX_INT32) -> int:
        if isinstance(self.value, bool) or not isinstance(self.value, int) or not low <= self.value <= high:
            span = f"of {low} or more" if high == MAX_INT32 else f"from {low} to {high}"
            raise self.error(f"must be a whole number {span}, not {self._shown()}")
        return self.value

    def flag(self) -> bool:
        if not isinstance(self.value, bool):
            raise self.error(f"must be true or false, not {self._shown()}")
        return self.value

    def choice(self, *options: str) -> str:
        if self.value not in options:
            raise self.error(f"must be one of {', '.join(options)}, not {self._shown()}")
        return str(self.value)

    def span_ns(self, low_ns: int = 0, high_ns: int | None = HOUR_NS) -> int:
        """A duration as Go writes it, such as 400us, 12ms or 1m30s, in nanoseconds; ``high_ns`` None: of any length."""
        span_ns = duration_setting(self.value)
        if span_ns is None:
            raise self.error(f"must be a duration such as {self.durations}, not {self._shown()}")
        if span_ns < low_ns or high_ns is not None and span_ns > high_ns:
            end = "upwards" if high_ns is None else f"to {go_duration(high_ns)}"
            raise self.error(f"{self.value} is out of range; it must be from {go_duration(low_ns)} {end}")
        return span_ns

    def list(self) -> list[Self]:
        if not isinstance(self.value, list):
            raise self.error(f"must be a list, not {self._kind()}; {self.list_hint}")
        return self.value

    def plain(self) -> Any:
        """The plain data."""
        if isinstance(self.value, dict):
            return {key: item.plain() for key, item in self.value.items()}
        if isinstance(self.value, list):
            return [item.plain() for item in self.value]
        return self.value

    def _kind(self) -> str:
        kinds = {dict: "a mapping", list: "a list", str: "a string", bool: "true or false", int: "a number",
                 float: "a number", type(None): "nothing"}
        return kinds.get(type(self.value), "this")

    def _shown(self) -> str:
        return repr(self.value) if isinstance(self.value, (str, int, float)) else self._kind()
