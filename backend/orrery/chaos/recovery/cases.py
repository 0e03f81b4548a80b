"""The combinations of faults from which a cluster must recover."""

from collections.abc import Iterable, Iterator
from itertools import combinations, product
from typing import NamedTuple

from orrery.chaos.recovery.add_ons import ADD_ONS
from orrery.chaos.recovery.trial import COMPONENTS, KINDS, Fault


class RecoveryCase(NamedTuple):
    """Faults that begin and end together. `only_one`: each hits only the component's leader, or its first process."""

    faults: tuple[Fault, ...]
    only_one: bool = False

    @property
    def needs_add_ons(self) -> bool:
        return any(component in ADD_ONS for component, _ in self.faults)

    def __str__(self) -> str:
        return " and ".join(f"{'one ' * self.only_one}{component} {kind}" for component, kind in self.faults)


def _in_all_ways(pairs: Iterable[tuple[str, str]]) -> Iterator[RecoveryCase]:
    for (first, second), (of_first, of_second) in product(pairs, product(KINDS, KINDS)):
        yield RecoveryCase(((first, of_first), (second, of_second)))


def _in_three_ways(pairs: Iterable[tuple[str, str]]) -> Iterator[RecoveryCase]:
    """Let each side of a pair fail once in each way. Which ways meet changes from pair to pair."""
    for shift, (first, second) in enumerate(pairs):
        for at, kind in enumerate(KINDS):
            yield RecoveryCase(((first, kind), (second, KINDS[(at + shift) % len(KINDS)])))


CASES = (
    *(RecoveryCase((fault,), only_one=True) for fault in product(COMPONENTS, KINDS)),
    *(RecoveryCase((fault,)) for fault in product(COMPONENTS | ADD_ONS, KINDS)),
    *_in_all_ways(combinations(COMPONENTS, 2)),
    *_in_three_ways([*combinations(ADD_ONS, 2), *product(ADD_ONS, COMPONENTS)]),
)
