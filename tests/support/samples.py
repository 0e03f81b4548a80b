"""Samples for slow tests: some values are tested each time, all of them by `make test-long`."""

from collections.abc import Iterable

import pytest


def first_of(values: Iterable[object]) -> list[object]:
    """Values for `parametrize`; all but the first are marked as `long`."""
    first, *others = values
    return [first, *(pytest.param(value, marks=pytest.mark.long) for value in others)]


def one_in(step: int, values: Iterable[object]) -> list[object]:
    """Values for `parametrize`; all but one in `step` are marked as `long`."""
    return [pytest.param(value, marks=pytest.mark.long) if at % step else value for at, value in enumerate(values)]
