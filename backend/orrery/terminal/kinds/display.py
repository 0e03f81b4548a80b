"""How the terminal and the page show one kind of object."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from orrery.machinery.resources import Resource
from orrery.records.objects import ObjectRow, StatusRow
from orrery.terminal.kubectl.describe.context import DescribeContext


class ObjectLookup(Protocol):
    """Other objects at an instant, for status rows that count Pods or endpoints."""

    def children(self, uid: str, time_ns: int, resource: Resource) -> Iterator[tuple[ObjectRow, dict[str, Any]]]:
        """The objects of one kind that an object owns."""

    def all_of(self, resource: Resource, time_ns: int) -> Iterator[tuple[ObjectRow, dict[str, Any]]]:
        """All objects of a kind."""

    def ns_of(self, timestamp: object) -> int:
        """A timestamp of an object as virtual time."""


@dataclass(frozen=True, slots=True)
class Display:
    """``describe`` is the text of ``kubectl describe``: ``describe_generic`` where kubectl itself has nothing special.

    The rest is for the page. ``status_rows`` compares spec and status, ``summary`` is the object in a few words,
    ``controllers`` names the programs that act on such objects (their last actions are listed).
    """

    resource: Resource
    describe: Callable[[DescribeContext, Mapping[str, Any]], Awaitable[str]]
    status_rows: Callable[[Mapping[str, Any], ObjectLookup, int], Iterator[StatusRow]] | None = None
    summary: Callable[[Mapping[str, Any]], str] | None = None
    controllers: tuple[str, ...] = ()
