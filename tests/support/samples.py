"""Samples of many similar cases. The same cases always run in the test's own tier; the others are `long`."""

from collections.abc import Iterable
from typing import Any

import pytest


def one_in(step: int, values: Iterable[Any], *, is_row: bool = False) -> list[object]:
    """Values for `parametrize`; all but the first of each `step` are marked as `long`. `is_row`: each value is a tuple
    for several arguments."""
    long = pytest.mark.long(is_sample=True)
    return [
        pytest.param(*(value if is_row else [value]), marks=long) if at % step else value
        for at, value in enumerate(values)
    ]


def one_of(values: Iterable[object]) -> list[object]:
    values = list(values)
    return one_in(len(values), values)
