"""The same run has the same digest with every Python version and hash seed."""

import os
import subprocess
import sys
from functools import cache
from pathlib import Path

import every_input
import pytest
from pythons import ROOT, environment, installed

pytestmark = pytest.mark.integration

OTHERS = installed()


@cache
def own_digest() -> str:
    return every_input.digest()


def digest_under(python: str | Path) -> str:
    variables = {**os.environ, "PYTHONPATH": str(ROOT / "backend"), "PYTHONHASHSEED": "4242"}
    done = subprocess.run([python, every_input.__file__], env=variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


def test_another_process_gives_the_same_digest() -> None:
    assert digest_under(sys.executable) == own_digest()


@pytest.mark.parametrize("version", OTHERS)
def test_another_python_version_gives_the_same_digest(version: str) -> None:
    python, problem = environment(version)
    if problem:
        pytest.skip(f"Python {version} ({OTHERS[version]}): {problem}")
    assert digest_under(python) == own_digest()
