"""A script: the list of faults of a run, drawn from a seed before it starts; and shortening it.

Any part of a list is a valid script too. Leaving faults out changes nothing else, because each kind of randomness has a
stream of its own.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

MILLISECOND = 1_000_000


@dataclass(frozen=True, slots=True)
class ScriptedFault:
    """`kind` begins at `at_ns`, affects `members`, and ends after `for_ns`; the meaning of `amount` depends on the
    kind."""

    at_ns: int
    kind: str
    members: tuple[str, ...] = ()
    for_ns: int = 0
    amount: float = 0.0

    def __str__(self) -> str:
        text = f"{self.at_ns // MILLISECOND:>6} ms  {self.kind}"
        text += f" {' '.join(self.members)}" if self.members else ""
        text += f" {self.amount:g}" if self.amount else ""
        return text + (f" for {self.for_ns // MILLISECOND} ms" if self.for_ns else "")


def shrink[T](items: Sequence[T], fails: Callable[[Sequence[T]], bool], *, most_trials: int = 400) -> list[T]:
    """The shortest list that still fails, found by leaving parts out (Zeller and Hildebrandt's ddmin).

    `items` itself must fail. No single item of the result can be left out, unless `most_trials` was reached.
    """
    left, parts, trials = list(items), 2, 0
    if fails([]):
        return []
    while len(left) >= 2 and trials < most_trials:
        size = -(-len(left) // parts)
        for start in range(0, len(left), size):
            without = left[:start] + left[start + size :]
            trials += 1
            if fails(without):
                left, parts = without, max(parts - 1, 2)
                break
            if trials >= most_trials:
                break
        else:
            if size == 1:
                break
            parts = min(2 * parts, len(left))
    return left
