"""`orrery check --ray` prints the same as without Ray."""

import subprocess
import sys

import pytest
from own_applications import service, text_of, workload
from waiting import HANG_S

pytestmark = pytest.mark.integration


def report(*arguments):
    command = [sys.executable, "-m", "orrery.cli", "check", "-", "--placements", "1", *arguments]
    text = text_of(workload("cart"), service("cart"))
    done = subprocess.run(command, input=text, capture_output=True, text=True, timeout=HANG_S)
    assert done.returncode == 1, done.stderr
    return done.stdout


def test_failures_are_tried_on_the_cluster_with_the_same_result(cluster):
    here = report()
    assert "Fix: Run two replicas" in here and report("--ray", cluster) == here
