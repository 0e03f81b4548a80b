"""One seed of the profile, and the script that reproduces its failure."""

from collections import Counter
from collections.abc import Sequence

from orrery.chaos.outcome import SeedOutcome
from orrery.chaos.script import shrink
from orrery.chaos.values.drawing import random_entries
from orrery.chaos.values.entries import CommandEntry, Entry, FaultEntry, FieldEntry, FormEntry, LiveEntry
from orrery.chaos.values.page import open_page
from orrery.chaos.values.world import ValuesWorld, config_of

_KINDS = {
    FieldEntry: "values in fields", LiveEntry: "values in statuses and etcd", FormEntry: "values in forms",
    CommandEntry: "values in commands", FaultEntry: "values in faults",
}
MOST_TRIALS = 24  # to shorten a failure


def run(seed: int, members: int = 3, entries: Sequence[Entry] | None = None) -> SeedOutcome:
    """Runs one seed, with its own random entries or with the given ones. `members`: control planes."""
    entries = random_entries(seed) if entries is None else entries
    with open_page(seed, config_of(members)) as page:
        world = ValuesWorld(page, entries)
        world.live()
    entered = Counter(_KINDS[type(each)] for each in entries)
    return SeedOutcome(seed, tuple(page.broken.values()), entered, world.verdicts)


def script_for(outcome: SeedOutcome, members: int = 3) -> list[str]:
    """Returns the lines of a Python script with the fewest entries that still cause the seed's first error."""
    def fails(entries: Sequence[Entry]) -> bool:
        return any(_kind(each.text) == _kind(outcome.broken[0].text) for each in run(seed, members, entries).broken)

    seed = outcome.seed
    entries = shrink(random_entries(seed), fails, most_trials=MOST_TRIALS)
    kinds = sorted({type(each).__name__ for each in entries})
    return [
        *(["from math import nan"] if any("nan" in repr(each) for each in entries) else []),
        *(f"from orrery.chaos.values.entries import {kind}" for kind in kinds),
        "from orrery.chaos.values.profile import run", "",
        "entries = [", *(f"    {each!r}," for each in entries), "]",
        f"for error in run({seed}, {members}, entries).broken:", "    print(error.text)",
    ]


def _kind(text: str) -> str:
    """Returns an error's type and place. Its message may have names that depend on the other entries."""
    return text.partition(": ")[0]
