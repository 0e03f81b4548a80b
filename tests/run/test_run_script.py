"""Scripts define the user actions of a headless run and their times."""

import hashlib
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from orrery.cli.commands.run import command
from orrery.cli.trace_file import trace_file
from orrery.kernel import MINUTE, SECOND
from orrery.run.script import ScriptError, read_script

ROOT = Path(__file__).parents[2]
DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
"""
SCRIPT = """
- at: 1m
  scale: {namespace: default, name: web, replicas: 3}
- at: 10s
  apply: web.yaml
- at: 30s
  fault: crash-process
  component: cp-2/etcd
"""


def script(folder: Path, text: str) -> Path:
    path = folder / "script.yaml"
    path.write_text(text)
    (folder / "web.yaml").write_text(DEPLOYMENT)
    return path


def test_steps_are_sorted_by_time(tmp_path: Path) -> None:
    assert [step.at_ns for step in read_script(script(tmp_path, SCRIPT))] == [10 * SECOND, 30 * SECOND, MINUTE]


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("at: 1s", "a script must be a list of steps"),
        ("- 5", "step 1 is not an object"),
        ("- at: 1s", "step 1 needs exactly one of apply, fault, scale, delete"),
        ("- at: 1s\n  fault: heal-all\n- fault: heal-all", "step 2: 'at' must be a time such as 500ms"),
        ("- at: soon\n  fault: heal-all", "step 1: 'at' must be a time .* not 'soon'"),
        ("- at: 1s\n  fault: explode", "step 1: unknown fault 'explode'"),
        ("- at: 1s\n  fault: crash-host", "step 1: crash-host needs host"),
        ("- at: 1s\n  fault: slow-disk\n  host: cp-1\n  extra_ms: 1e9",
         "step 1: extra_ms must be a number of milliseconds from 0 to 60000"),
        ("- at: 1s\n  apply: nothing.yaml", "step 1: nothing.yaml cannot be read"),
        ("- at: 1s\n  apply: 5", "step 1: apply needs a file name"),
        ("- at: 1s\n  scale: {name: web}", "step 1: scale needs namespace, name, replicas"),
        ("- at: 1s\n  apply: web.yaml\n  twice: yes", "step 1 has an unknown field 'twice'"),
        ("- at: 1s\n  run: [ls]", "step 1: run needs a command line"),
        ("- at: 1s\n  addWorker: {cpu: 2}", "step 1: addWorker needs {}, or a zone"),
        ("- at: 1s\n  removeWorker:", "step 1: removeWorker needs a worker name"),
        ("- at: [", "line"),
    ],
)
def test_the_error_for_a_bad_script_names_the_step(tmp_path: Path, text: str, sentence: str) -> None:
    with pytest.raises(ScriptError, match=sentence):
        read_script(script(tmp_path, text))


@pytest.mark.integration
def test_an_object_whose_metadata_is_a_number_does_not_end_the_run(tmp_path: Path) -> None:
    path = script(tmp_path, "- {at: 0s, apply: {kind: Pod, metadata: 3}}")
    assert CliRunner().invoke(command, ["--for", "1s", "--script", str(path)]).exit_code == 0


@pytest.mark.integration
def test_a_script_changes_the_workers_and_prints_the_output_of_its_lines(tmp_path: Path) -> None:
    steps = """
- {at: 0s, addWorker: {zone: zone-b}}
- {at: 10s, removeWorker: worker-3}
- {at: 15s, run: kubectl get nodes -o name -l topology.kubernetes.io/zone=zone-b}
- {at: 16s, run: hostname, host: worker-5}
- {at: 16s, fault: crash-zone, zone: zone-a}
"""
    result = CliRunner().invoke(command, ["--for", "17s", "--script", str(script(tmp_path, steps))])
    assert [one for one in result.stderr.split() if "worker" in one] == ["node/worker-4", "node/worker-5", "worker-5"]
    assert json.loads(result.stdout)["virtual_s"] == 17


def run(*arguments: str, hash_seed: str = "0") -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-m", "orrery.cli", "run", *arguments],
        env={**os.environ, "PYTHONPATH": str(ROOT / "backend"), "PYTHONHASHSEED": hash_seed}, capture_output=True,
        text=True, check=False,
    )


@pytest.mark.integration
def test_a_scripted_headless_run_always_has_the_digest_of_its_trace_file(tmp_path: Path) -> None:
    path, trace = script(tmp_path, SCRIPT), tmp_path / "run.jsonl"
    one = run("--seed", "5", "--for", "90s", "--script", str(path), "--trace", str(trace), hash_seed="1")
    two = run("--seed", "5", "--for", "90s", "--script", str(path), hash_seed="2")
    first, second = (json.loads(result.stdout.splitlines()[-1]) for result in (one, two))
    assert first["virtual_s"] == 90 and first["events"] > 10_000
    assert first["sha256"] == second["sha256"] == hashlib.sha256(trace.read_bytes()).hexdigest()
    lines = trace.read_text().splitlines()
    assert len(lines) == first["events"] and json.loads(lines[0])["id"] == 1
    assert any('"type":"InputTaken"' in line and '"scale"' in line for line in lines)
    other = json.loads(run("--seed", "6", "--for", "90s", "--script", str(path)).stdout)
    assert other["sha256"] != first["sha256"]


def test_events_after_the_end_of_a_run_are_not_written_to_the_trace_file(tmp_path: Path) -> None:
    with trace_file(tmp_path / "run.jsonl", ()) as write:
        assert write is not None
        write(b"one\n")
    write(b"two\n")
    assert (tmp_path / "run.jsonl").read_bytes() == b"one\n"


@pytest.mark.integration
def test_a_fault_on_an_unknown_host_ends_the_run_with_a_clear_error(tmp_path: Path) -> None:
    path = script(tmp_path, "- at: 1s\n  fault: crash-host\n  host: moon")
    result = run("--for", "5s", "--script", str(path))
    assert result.returncode == 2 and "there is no host 'moon'" in result.stderr and "Traceback" not in result.stderr
