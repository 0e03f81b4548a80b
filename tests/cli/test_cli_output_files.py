"""Commands write their output in one step, and never over an input or a file of another kind."""

import os
import subprocess
import sys
from pathlib import Path

import click
import pytest

from orrery.cli.application import run as orrery
from orrery.cli.output_files import FileKind, OutputFile

TABLE = FileKind("a table", lambda start: start.startswith(b"table"))
CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"
RUN = ["run", "--for", "10ms", "--config", "cluster.yaml"]
unix_only = pytest.mark.skipif(sys.platform == "win32", reason="needs links, modes and /dev/stdout")


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("cluster.yaml").write_text(CLUSTER)


def contents():
    return {each.name: each.read_bytes() for each in Path().iterdir()}


@pytest.mark.parametrize("before", [None, b"", b"table 1"])
def test_a_new_file_an_empty_one_and_one_of_the_same_kind_are_written(before):
    if before is not None:
        Path("out").write_bytes(before)
    OutputFile(Path("out"), TABLE, [None, "cluster.yaml", "https://example.org/#run=" + "A" * 9000]).write(b"table 2")
    assert contents() == {"cluster.yaml": CLUSTER.encode(), "out": b"table 2"}


@unix_only
@pytest.mark.parametrize("name", ["input", "below/../input", "symbolic", "hard"])
def test_an_input_is_refused_under_any_name(name):
    Path("input").write_bytes(b"table 1")
    Path("below").mkdir()
    Path("symbolic").symlink_to("input")
    Path("hard").hardlink_to("input")
    with pytest.raises(click.ClickException, match="already uses this file"):
        OutputFile(Path(name), TABLE, [Path("input").absolute()])


def test_two_outputs_cannot_share_a_new_name():
    with pytest.raises(click.ClickException, match="already uses this file"):
        OutputFile(Path("out"), TABLE, [Path("out").absolute()])


def test_a_file_that_appears_during_the_work_is_kept():
    output = OutputFile(Path("out"), TABLE)
    Path("out").write_bytes(b"notes")
    with pytest.raises(click.ClickException, match="is not a table"):
        output.write(b"table 2")
    assert Path("out").read_bytes() == b"notes"


@pytest.mark.parametrize(("failure", "raised"), [(ValueError, ValueError), (KeyboardInterrupt, click.Abort)])
def test_work_that_fails_leaves_the_earlier_output(failure, raised):
    Path("out").write_bytes(b"table 1")
    before = contents()
    with pytest.raises(raised), OutputFile(Path("out"), TABLE).opened() as file:
        file.write(b"tab")
        raise failure
    assert contents() == before


@unix_only
def test_a_replaced_file_stays_private_and_its_link_stays_a_link():
    Path("private").touch(0o600)
    Path("out").symlink_to("private")
    OutputFile(Path("out"), TABLE).write(b"table")
    assert Path("private").read_bytes() == b"table" and Path("private").stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize(("arguments", "cause"), [
    ([*RUN, "--trace", "./cluster.yaml"], "--trace cluster.yaml was not written: the command already uses this file"),
    ([*RUN, "--trace", "run.html"], "is not a trace"),
    (["replay", "run.html", "--trace", "run.html"], "already uses this file"),
    (["lesson", "export", "cluster.yaml", "cluster.yaml"], "already uses this file"),
    (["lesson", "export", "lecture", "cluster.yaml"], "is not an exported lesson"),
    (["lesson", "export", "lecture", "run.html"], "is not an exported lesson"),
    (["lesson", "new"], "lesson.schema.json was not written: it already exists and is not Orrery's schema"),
])
def test_a_command_names_the_cause_and_changes_nothing(arguments, cause, capsys):
    Path("run.html").write_text('<!doctype html>\n<html>\n<body data-saved="run">')
    Path("lesson.schema.json").write_text('{"$defs": {"Mine": {}}}')
    before = contents()
    assert orrery(arguments) == 2
    assert cause in capsys.readouterr().err and contents() == before


def test_commands_replace_their_own_earlier_output():
    assert orrery(["lesson", "new", "a.yaml"]) == orrery(["lesson", "new", "b.yaml"]) == 0
    assert orrery([*RUN, "--trace", "trace"]) == 0
    first = Path("trace").read_bytes()
    assert orrery([*RUN, "--trace", "trace", "--seed", "2"]) == 0
    assert Path("trace").read_bytes() != first


@unix_only
@pytest.mark.integration
def test_a_trace_on_stdout_is_appended_to_the_file_that_stdout_goes_to():
    Path("log").write_text("earlier\n")
    with open("log", "ab") as log:
        subprocess.run([sys.executable, "-m", "orrery", *RUN, "--trace", "/dev/stdout"], stdout=log, check=True)
    lines = Path("log").read_text().splitlines()
    assert lines[0] == "earlier" and lines[1].startswith('{"type"') and lines[-1].startswith('{"virtual_s"')
    assert orrery([*RUN, "--trace", os.devnull]) == 0


INTERRUPTED_IN_THE_COLLECTOR = """
import gc, glob, signal
from orrery.cli import main

def interrupt(phase, details):
    if glob.glob(".orrery-*/*"):
        gc.callbacks.remove(interrupt)
        raise KeyboardInterrupt

signal.signal(signal.SIGINT, signal.default_int_handler)
gc.callbacks.append(interrupt)
main()
"""


@pytest.mark.integration
def test_ctrl_c_during_a_garbage_collection_still_stops_a_command():
    arguments = ["run", "--for", "10m", "--config", "cluster.yaml", "--trace", "trace.jsonl"]
    ended = subprocess.run(
        [sys.executable, "-c", INTERRUPTED_IN_THE_COLLECTOR, *arguments], capture_output=True, text=True, check=False
    )
    assert ended.returncode == 130 and "Traceback" not in ended.stderr and not Path("trace.jsonl").exists()
