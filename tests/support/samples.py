"""Which of the slow tests run with this commit. Each commit has a *turn*, so that all tests come round."""

import os
import subprocess
import zlib
from collections import Counter
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any

import pytest

# Of the long tests. No step of `one_in` should be a multiple of it, or the two would turn together.
SHARES = 22 if os.environ.get("ORRERY_HALF_SHARE") else 11


@cache
def turn() -> int:
    """ORRERY_TURN, or the number of commits; in a shallow clone the commit's hash, and without git 0."""
    if given := os.environ.get("ORRERY_TURN"):
        return int(given)
    try:
        if _git("rev-parse", "--is-shallow-repository") == "true":
            return int(_git("rev-parse", "HEAD")[:6], 16)
        return int(_git("rev-list", "--count", "HEAD"))
    except (OSError, subprocess.CalledProcessError):
        return 0


def _git(*arguments: str) -> str:
    here = Path(__file__).parent
    return subprocess.run(["git", *arguments], cwd=here, capture_output=True, text=True, check=True).stdout.strip()


def one_in(step: int, values: Iterable[Any], *, is_row: bool = False) -> list[object]:
    """Values for `parametrize`; all but one in `step` are marked as `long`. The next turn takes the next ones.
    `is_row`: each value is a tuple for several arguments."""
    long = pytest.mark.long(is_sample=True)
    return [
        pytest.param(*(value if is_row else [value]), marks=long) if (at - turn()) % step else value
        for at, value in enumerate(values)
    ]


def one_of(values: Iterable[object]) -> list[object]:
    values = list(values)
    return one_in(len(values), values)


def shares_of(ids: Iterable[str]) -> list[int]:
    """The share of each test. The cases of a function are dealt out; other tests stay with their file's fixtures."""
    cases = Counter[str]()
    shares = []
    for name, has_cases, _ in (each.partition("[") for each in ids):
        cases[name] += bool(has_cases)
        shares.append((zlib.crc32(name.partition("::")[0].encode()) + cases[name]) % SHARES)
    return shares
