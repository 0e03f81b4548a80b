"""Ray's workers do not import code from the folder in which Orrery was started."""

import subprocess
import sys

import pytest
from waiting import HANG_S

PROGRAM = """
import sys
from orrery.server.remote.cluster import connect
ray = connect(sys.argv[1])
print(*ray.get(ray.remote(lambda: __import__("sys").path).remote()), sep="\\n")
"""


@pytest.mark.integration
def test_the_current_folder_is_not_on_a_workers_path(cluster, tmp_path):
    command = [sys.executable, "-P", "-c", PROGRAM, cluster]
    paths = subprocess.check_output(command, cwd=tmp_path, text=True, timeout=HANG_S).splitlines()
    assert any("site-packages" in each for each in paths) and str(tmp_path) not in paths
