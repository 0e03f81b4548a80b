"""A process that hangs in one step is ended, and says where."""

import subprocess
import sys

from waiting import HANG_S

HANGING = """
from orrery.runner import step_limit

def hang():
    while True:
        pass

step_limit.MAX_STEP_S = 0.05
step_limit.end_on_limit()
step_limit.begin_step()
hang()
"""


def test_a_process_that_hangs_is_ended_and_says_where() -> None:
    ended = subprocess.run([sys.executable, "-c", HANGING], capture_output=True, text=True, timeout=HANG_S, check=False)
    assert ended.returncode < 0
    assert "in hang" in ended.stderr
