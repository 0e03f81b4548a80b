"""Invalid files and arguments: each gives one clear sentence and an exit code, never a traceback or an empty
output."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from waiting import HANG_S

from orrery.bench.ports import free_port
from orrery.cli import application

needs_full_disk = pytest.mark.skipif(not Path("/dev/full").exists(), reason="this system has no /dev/full")

CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"
READERS = {
    "--config": ["run", "--for", "1s", "--config"],
    "--script": ["run", "--for", "1s", "--script"],
    "--scheduler-plugin": ["run", "--for", "1s", "--scheduler-plugin"],
    "replay": ["replay"],
    "explain -f": ["explain", "-f"],
    "explain --config": ["explain", "-f", "cluster.yaml", "--config"],
}
ODD = {
    "missing": "cannot be read: No such file or directory",
    "folder/file": "cannot be read: No such file or directory",
    "x" * 5000: "",
    "binary": "it is not a text file",
    "huge": "it is larger than",
    "half": "",
    "number": "",
}


def refused(arguments: list[str], capsys: pytest.CaptureFixture[str]) -> str:
    """The one-line error message of a command that must fail."""
    assert application.run(arguments) == 2
    said = capsys.readouterr()
    assert said.out == ""
    assert said.err.count("\n") == 1 and said.err.startswith("orrery"), said.err
    assert "Traceback" not in said.err and "codec" not in said.err
    return said.err


@pytest.fixture
def files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "folder").mkdir()
    (tmp_path / "binary").write_bytes(bytes(range(256)))
    (tmp_path / "half").write_text('{"a": ')
    (tmp_path / "number").write_text("5")
    (tmp_path / "cluster.yaml").write_text(CLUSTER)
    with (tmp_path / "huge").open("wb") as huge:
        huge.truncate(600 << 20)  # a sparse file: it takes no disk space
    return tmp_path


@pytest.mark.parametrize("odd", ODD, ids=lambda odd: odd[:12])
@pytest.mark.parametrize("reader", READERS)
def test_an_unusable_file_is_rejected_in_one_sentence(
    reader: str, odd: str, files: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert ODD[odd] in refused([*READERS[reader], odd], capsys)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_files_saved_by_windows_are_read(
    encoding: str, files: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (files / "mine.yaml").write_text(CLUSTER.replace("\n", "\r\n"), encoding=encoding)
    assert application.run(["run", "--for", "10ms", "--config", "mine.yaml"]) == 0
    assert '"virtual_s": 0.01' in capsys.readouterr().out


@pytest.mark.parametrize(
    ("arguments", "sentence"),
    [
        pytest.param(
            ["run", "--for", "1s", "--trace", "/dev/full"], "/dev/full cannot be written: No space left on device.",
            marks=needs_full_disk,
        ),
        (["run", "--for", "1s", "--trace", "folder"], "--trace folder cannot be written: Is a directory."),
        (["run", "--for", "99999999999999h"], "a run can last 2501h at most."),
    ],
)
def test_impossible_arguments_are_reported(
    arguments: list[str], sentence: str, files: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert sentence in refused(arguments, capsys)


def test_a_damaged_run_link_is_rejected(files: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert "the link: this is not a valid run link" in refused(["replay", "A" * 5000], capsys)
    assert "the link: this is not a valid run link" in refused(["replay", f"http://x/#run={'A' * 300}"], capsys)


def test_after_a_failure_the_kubeconfig_command_prints_an_unusable_file(capsys: pytest.CaptureFixture[str]) -> None:
    port = free_port()
    assert application.run(["kubeconfig", "--port", str(port)]) == 2
    said = capsys.readouterr()
    assert said.err.startswith(f"orrery: no Orrery server is responding at http://127.0.0.1:{port}")
    cluster = yaml.safe_load(said.out)["clusters"][0]["cluster"]
    assert cluster["server"] and cluster["certificate-authority"].startswith("/orrery-kubeconfig-failed")


def test_an_internal_error_is_one_sentence_too(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(application.application, "main", lambda *arguments, **named: {}["nothing"])
    assert application.run(["run"]) == 70
    assert capsys.readouterr().err == (
        "orrery: internal error: KeyError: 'nothing'. Set ORRERY_TRACEBACK=1 to see the traceback.\n"
    )


@needs_full_disk
def test_a_full_disk_and_a_closed_output_leave_no_traceback() -> None:
    for where, code in (("> /dev/full", 2), (">&-", 0), ("| head -c1", 0)):
        done = subprocess.run(
            ["sh", "-c", f'"$0" -m orrery.cli --help {where}', sys.executable], env=os.environ, capture_output=True,
            text=True, timeout=HANG_S, check=False,
        )
        assert (done.returncode, done.stderr.count("\n")) == (code, 1 if code else 0), done.stderr
