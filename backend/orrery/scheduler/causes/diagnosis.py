"""What a rule returns."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import NamedTuple

from orrery.scheduler.remedies import Remedy
from orrery.scheduler.remedies.corrections import Path
from orrery.scheduler.reporting.why import shortlist


class QuotaShortage(NamedTuple):
    """``asked``: the Pod's amounts for which the quota has no room, by the quota's names."""

    name: str
    asked: tuple[tuple[str, str], ...]


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """A cause, and ``remedies`` of which each alone may remove it. ``tentative``: it counts as a cause only if one of
    them lets the Pod in. ``path``: the field of the Pod that is wrong, if it is one field."""

    kind: str
    sentence: str
    remedies: tuple[Remedy, ...] = ()
    tentative: bool = False
    path: Path = ()
    quota: QuotaShortage | None = None


def few(names: Iterable[str]) -> str:
    """The first few different names, and how many more there are."""
    return shortlist(list(dict.fromkeys(names)))
