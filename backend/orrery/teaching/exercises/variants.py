"""The values that an exercise has with a seed, and seeds that give other ones."""

from collections.abc import Iterable, Sequence
from typing import Any

from orrery.kernel.randomness import RandomStream
from orrery.teaching.lessons.format import Exercise

FIRST_VARIANT_SEED = 1 << 31  # a first attempt has a seed below this
TRIED_SEEDS = 64


def values_of(exercise: Exercise, seed: int) -> dict[str, Any]:
    def chosen(name: str, values: Sequence[Any]) -> Any:
        return RandomStream(seed, f"exercise/{name}").choice(values)

    return {name: chosen(name, values) for name, values in exercise.vary.items()} | {
        name: chosen(name, values) if seed >= FIRST_VARIANT_SEED else values[0]
        for name, values in exercise.variants.items()
    }


def seed_unlike(exercise: Exercise, known: Iterable[int], salt: int = 0) -> int:
    """A seed whose values differ from those of the known seeds as much as possible; first from those of the last."""
    seeds = list(known)
    had = [values_of(exercise, seed) for seed in reversed(seeds)]
    first = FIRST_VARIANT_SEED + (sum(seeds) + salt + 1) * TRIED_SEEDS % FIRST_VARIANT_SEED

    def shared(seed: int) -> list[int]:
        values = values_of(exercise, seed)
        return [sum(values[name] == each[name] for name in values) for each in had]

    return min(range(first, first + TRIED_SEEDS), key=shared)


def checked_seeds(exercise: Exercise, seeds: Iterable[int]) -> list[int]:
    """The seeds for a check. With `variants`, each but the first gives another variant than those before it."""
    found: list[int] = []
    for seed in seeds:
        found.append(seed_unlike(exercise, found) if exercise.variants and found else seed)
    return found
