"""Planted bugs, by name, which show what the tests with random faults and their checkers can find.

A mutant replaces a function of the tested code by a wrong one while its context lasts. There is one file for each part
of the code; a new mutant is a function and a line of that file's MUTANTS.
"""

from orrery.chaos.mutants import (
    api,
    controllers,
    diagnosis,
    elections,
    membership,
    nodes,
    persistence,
    replication,
    scheduling,
    storage,
    store,
)
from orrery.chaos.mutants.mutant import MAX_SEEDS, Hunt, Mutant, hunt, swap

MUTANTS: dict[str, Mutant] = {
    mutant.name: mutant
    for part in (
        elections, replication, membership, persistence, store, scheduling, storage, api, controllers, nodes, diagnosis
    )
    for mutant in part.MUTANTS
}

__all__ = ["MAX_SEEDS", "MUTANTS", "Hunt", "Mutant", "hunt", "swap"]
