"""When a run's process collects all of its garbage."""

import subprocess
import sys

PROGRAM = """
import gc
from collections import deque
from orrery.runner.process.collector import collect_rarely

kept = [[number] for number in range(300_000)]
collect_rarely()
recent, before = deque(maxlen=30_000), gc.get_stats()[2]["collections"]
for number in range(60):
    recent.extend([each] for each in range(30_000))
    gc.collect(number % 2)
print(gc.get_stats()[2]["collections"] - before)
for number in range(60):
    crashed = [[each] for each in range(30_000)]
    crashed.append(crashed)
    gc.collect(1)
print(len(gc.get_objects()))
"""


def test_there_is_a_full_collection_only_when_the_memory_has_grown():
    printed = subprocess.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True, check=True).stdout
    while_steady, objects = map(int, printed.split())
    assert while_steady == 0
    assert objects < 1_000_000, "without one, there would be two million"
