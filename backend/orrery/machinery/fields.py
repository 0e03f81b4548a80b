"""Field selectors: parsing and matching.

A selector that is invalid, or names a field that the kind does not support, raises ``ValueError`` with Kubernetes'
message; the API server answers 400.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from orrery.machinery.resource import Reader, Resource


def path_reader(*steps: str, default: str = "") -> Reader:
    """Reads one field as text."""

    def read(obj: Mapping[str, Any]) -> str:
        value: Any = obj
        for step in steps:
            value = value.get(step) if type(value) is dict else None
        if type(value) is str:
            return value or default
        if value is None:
            return default
        if isinstance(value, bool):
            return "true" if value else "false"
        return str(value)

    return read


def readers(*labels: str, **defaults: str) -> dict[str, Reader]:
    """Readers of the fields at these paths; ``defaults`` gives the value of an absent field by its last name."""
    return {
        label: path_reader(*label.split("."), default=defaults.get(label.rpartition(".")[2], "")) for label in labels
    }


_METADATA = readers("metadata.name", "metadata.namespace")


@dataclass(frozen=True, slots=True)
class FieldTerm:
    """A comparison of one field: ``=`` or ``!=``."""

    field: str
    value: str
    equal: bool
    read: Reader

    def __str__(self) -> str:
        escaped = self.value.replace("\\", "\\\\").replace(",", "\\,").replace("=", "\\=")
        return f"{self.field}{'=' if self.equal else '!='}{escaped}"


@dataclass(frozen=True, slots=True)
class FieldSelector:
    """Terms that must all match an object of one kind."""

    terms: tuple[FieldTerm, ...] = ()

    def matches(self, obj: Mapping[str, Any]) -> bool:
        """Whether the object matches."""
        for term in self.terms:  # noqa: SIM110  (asked of every change, for every watcher: a generator takes twice as long)
            if (term.read(obj) == term.value) != term.equal:
                return False
        return True

    @property
    def is_empty(self) -> bool:
        """Whether everything is selected."""
        return not self.terms

    def required(self, field: str) -> str | None:
        """The value that the selector requires of a field; None if it requires none."""
        return next((term.value for term in self.terms if term.field == field and term.equal), None)

    def __str__(self) -> str:
        return ",".join(str(term) for term in self.terms)


def parse_field_selector(resource: Resource, text: str) -> FieldSelector:
    """A selector as clients write it in ``fieldSelector=``, checked against the kind's fields."""
    own = resource.selectable_fields
    terms: list[FieldTerm] = []
    for field, value, equal in field_terms(text):
        read = _METADATA.get(field) or own.get(field)
        if read is None:
            raise ValueError(_unsupported(field, own))
        terms.append(FieldTerm(field, value, equal, read))
    return FieldSelector(tuple(terms))


def field_terms(text: str) -> list[tuple[str, str, bool]]:
    """The comparisons of a selector for any kind: (field, value, whether they must be equal)."""
    terms = []
    for part in _split_terms(text):
        match = re.fullmatch(r"((?:[^=!\\]|\\.)*?)(==|!=|=)(.*)", part, re.DOTALL)
        if match is None:
            raise ValueError(f"invalid selector: '{text}'; can't understand '{part}'")
        field, operator, value = match.groups()
        terms.append((field, _unescape(value), operator != "!="))
    return terms


def _unsupported(field: str, own: Mapping[str, Reader]) -> str:
    if own:
        return f"field label not supported: {field}"
    return f'"{field}" is not a known field selector: only "metadata.name", "metadata.namespace"'


def _split_terms(text: str) -> Iterable[str]:
    return [part for part in re.findall(r"(?:[^,\\]|\\.)+", text, re.DOTALL) if part]


def _unescape(value: str) -> str:
    if re.search(r"(?<!\\)(?:\\\\)*=", value):
        raise ValueError(f"invalid field selector value: {value}: unescaped =")
    return re.sub(r"\\(.)", r"\1", value)
