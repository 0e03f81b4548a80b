"""A run depends only on its seed, not on anything that differs between Python processes."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from waiting import HANG_S

pytestmark = pytest.mark.integration

HERE = Path(__file__).parent
SCENARIO = """
from faulty_cluster import cluster_after_faults
print(cluster_after_faults(2, 20).kernel.trace.digest())
"""


def digest(hash_seed: str) -> str:
    path = os.pathsep.join([str(HERE), str(HERE.parents[1] / "backend")])
    environment = {**os.environ, "PYTHONHASHSEED": hash_seed, "PYTHONPATH": path}
    done = subprocess.run(
        [sys.executable, "-c", SCENARIO], env=environment, capture_output=True, text=True, check=True, timeout=HANG_S
    )
    return done.stdout.strip()


def test_random_faults_give_the_same_trace_with_any_hash_seed() -> None:
    first, second = digest("1"), digest("2")
    assert len(first) == 64
    assert first == second
