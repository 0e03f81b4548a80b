"""The page's unit tests. They run from here so that `make test` has one schedule and one summary."""

import json
import subprocess
import sys

import pytest
from live_server import ROOT


@pytest.mark.vitest
def test_the_unit_tests_of_the_page_pass(tmp_path, record_property):
    results = tmp_path / "results.json"
    reporters = ["--reporter=dot", "--reporter=json", f"--outputFile.json={results}"]
    command = [sys.executable, "hatch_build.py", "npm", "test", "--", *reporters]
    done = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode:
        pytest.fail(done.stdout, pytrace=False)
    passed = json.loads(results.read_text())["numPassedTests"]
    assert passed > 0
    record_property("summary", f"The page's {passed} unit tests (vitest) passed. They count as one test below.")
