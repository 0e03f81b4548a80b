"""The page's tests in vitest. They run from here so that each tier has one schedule and one summary."""

import json
import os
import subprocess
import sys

import pytest
from live_server import ROOT
from page_recording import record


def run_vitest(project, folder, **variables):
    """Return how many tests of this project in frontend/vitest.config.ts have passed, unless one fails."""
    results = folder / "results.json"
    options = [f"--project={project}", "--reporter=dot", "--reporter=json", f"--outputFile.json={results}"]
    done = subprocess.run(
        [sys.executable, "hatch_build.py", "npm", "exec", "--", "vitest", "run", *options],
        cwd=ROOT, env=os.environ | variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False,
    )  # fmt: skip
    if done.returncode:
        pytest.fail(done.stdout, pytrace=False)
    passed = json.loads(results.read_text())["numPassedTests"]
    assert passed > 0
    return passed


@pytest.mark.vitest
def test_the_unit_tests_of_the_page_pass(tmp_path, record_property):
    passed = run_vitest("units", tmp_path)
    record_property("summary", f"The page's {passed} unit tests (vitest) passed. They count as one test below.")


@pytest.mark.integration
@pytest.mark.vitest
def test_the_mounted_page_shows_a_recording(server, tmp_path, record_property):
    recording = tmp_path / "recording.json"
    recording.write_text(json.dumps(record(server)))
    passed = run_vitest("mounted", tmp_path, ORRERY_PAGE_RECORDING=str(recording))
    record_property("summary", f"{passed} tests of the mounted page (vitest) passed. They count as one test below.")
