"""The profile `recovery`: a seed boots a cluster, and selects one combination of faults."""

from collections import Counter

from orrery.chaos.outcome import BrokenInvariant, SeedOutcome
from orrery.chaos.profiles import case_for
from orrery.chaos.recovery.add_ons import AddOnTrial
from orrery.chaos.recovery.cases import CASES
from orrery.chaos.recovery.trial import RecoveryTrial


def run(seed: int, members: int = 3) -> SeedOutcome:
    """Run one seed. `members`: control planes."""
    case = case_for(seed, CASES)
    trial = (AddOnTrial if case.needs_add_ons else RecoveryTrial)(seed, members)
    problems = trial.recovers(case.faults, only_one=case.only_one)
    broken = tuple(BrokenInvariant("Recovery", f"with {case}: {problem}") for problem in problems)
    facts = {"clusters with add-ons" if case.needs_add_ons else "plain clusters": 1}
    return SeedOutcome(seed, broken, Counter(kind for _, kind in case.faults), facts)
