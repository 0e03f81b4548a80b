"""Records the free choices of a run, so that another release can make the same ones.

Another release runs with other timing, so its scores and random draws come out differently. It therefore *restores*
the recorded choices wherever it may. Things have other names there, too, so a choice does not name its subject but the
subject's *family*: all things that could stand in its place. The members of a family take its choices in order.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from orrery.kernel.units import SECOND

MOST_CHOICES = 20_000  # of a run; later ones are not recorded
MOST_SHIFT_S = 120  # a choice that was made much earlier or later concerned another member of the family


class Choice(NamedTuple):
    """What was chosen for a member of a family, and in which virtual second."""

    family: str
    value: str
    time_s: int


class Choices:
    """The choices that this run has `made`, and the `recorded` ones of another release, which it restores up to the
    instant `until_ns`. A subject is first `decided`, perhaps several times, and then `confirmed`."""

    def __init__(self, now_ns: Callable[[], int]) -> None:
        self._now_ns = now_ns
        self.made: list[Choice] = []
        self.recorded: tuple[Choice, ...] = ()
        self.until_ns = 0
        self._unused: dict[str, list[Choice]] = {}  # by family, oldest first
        self._decided: dict[str, Choice | None] = {}  # by subject: the recorded choice that it has taken

    def restore(self, recorded: Iterable[Choice], until_ns: int) -> None:
        """Sets the choices to restore. Call it before the run begins."""
        self.recorded, self.until_ns = tuple(recorded), until_ns
        for choice in self.recorded:
            self._unused.setdefault(choice.family, []).append(choice)

    def candidates(self, subject: str, family: str) -> Iterator[Choice]:
        """Yields the recorded choices that a subject may take now, the most likely one first."""
        now_ns = self._now_ns()
        if now_ns > self.until_ns:
            return
        if taken := self._decided.get(subject):
            yield taken
        unused = self._unused.get(family, ())
        yield from (each for each in unused if abs(each.time_s - now_ns // SECOND) <= MOST_SHIFT_S)

    def decide(self, subject: str, taken: Choice | None) -> None:
        """Notes a decision, with the candidate that it has taken. An earlier decision gives its choice back."""
        if earlier := self._decided.get(subject):
            self._unused[earlier.family].insert(0, earlier)
        if taken is not None:
            self._unused[taken.family].remove(taken)
        self._decided[subject] = taken

    def is_decided(self, subject: str) -> bool:
        """Tells whether a subject has a decision that is not confirmed yet."""
        return subject in self._decided

    def confirm(self, subject: str, family: str, value: str) -> None:
        """Records a decision that has taken effect."""
        del self._decided[subject]
        if len(self.made) < MOST_CHOICES:
            self.made.append(Choice(family, value, self._now_ns() // SECOND))

    def not_restored(self) -> list[Choice]:
        """Returns the recorded choices up to `until_ns` that nothing has taken, oldest first."""
        unused = (each for family in self._unused.values() for each in family)
        return sorted((each for each in unused if each.time_s * SECOND <= self.until_ns), key=lambda each: each.time_s)
