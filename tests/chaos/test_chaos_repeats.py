"""A run depends only on its seed: two processes with different hash seeds get the same result."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from waiting import HANG_S

pytestmark = pytest.mark.integration

PROGRAM = """
from orrery.chaos.etcd.profile import run as etcd
from orrery.chaos.raft.profile import run as raft
print([raft(seed) for seed in range(6)], etcd(1))
"""


def seen(hash_seed: str) -> str:
    backend = Path(__file__).parents[2] / "backend"
    environment = {**os.environ, "PYTHONHASHSEED": hash_seed, "PYTHONPATH": str(backend)}
    run = subprocess.run(
        [sys.executable, "-c", PROGRAM], env=environment, capture_output=True, text=True, check=True, timeout=HANG_S
    )
    return run.stdout


def test_results_do_not_depend_on_the_hash_seed() -> None:
    assert seen("1") == seen("2")
