"""What a rule returns."""

from collections.abc import Iterable
from dataclasses import dataclass

from orrery.scheduler.remedies import Remedy
from orrery.scheduler.reporting.why import shortlist


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """A cause, and ``remedies`` of which each alone may remove it. ``tentative``: it counts as a cause only if one of
    them lets the Pod in."""

    kind: str
    sentence: str
    remedies: tuple[Remedy, ...] = ()
    tentative: bool = False


def few(names: Iterable[str]) -> str:
    """The first few different names, and how many more there are."""
    return shortlist(list(dict.fromkeys(names)))
