"""`orrery runs` lists, names and deletes earlier runs without a server."""

import json
from pathlib import Path

import click
import pytest
from click.testing import CliRunner, Result
from full_disk import full_disk

from orrery.cli.commands import runs
from orrery.cli.data_folder import usable_data_folder
from orrery.cluster import default_config
from orrery.run.documents import new_run
from orrery.server.branches.run_store import RunStore


@pytest.fixture
def data(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> RunStore:
    """The user's data folder with two runs."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    store = RunStore(tmp_path / "orrery")
    for seed in (7, 8):
        store.new_folder().create(new_run(seed, default_config(), 0))
    store.close()
    return store


def run(*arguments: str) -> Result:
    return CliRunner().invoke(runs.command, arguments)


def test_runs_can_be_listed_named_and_deleted(data: RunStore) -> None:
    listed = json.loads(run("list", "-o", "json").stdout)["runs"]
    wanted = next(each["id"] for each in listed if each["seed"] == 7)
    assert run("rename", wanted[:8], "월요일 수업").exit_code == 0
    table = run().stdout
    assert "월요일 수업" in table and table.count("\n") == 3
    assert run("delete", "월요일 수업").exit_code == 0
    assert [each.seed for each in data.list({}).runs] == [8]


@pytest.mark.parametrize(
    ("arguments", "sentence"),
    [
        (("delete", "nothing"), "there is no run 'nothing': see 'orrery runs list'"),
        (("delete", ""), "there is no run ''"),
        (("list", "--data", "/does/not/exist"), "there are no runs in /does/not/exist"),
    ],
)
def test_a_wrong_run_is_refused_in_one_sentence(data: RunStore, arguments: tuple[str, ...], sentence: str) -> None:
    result = run(*arguments)
    assert result.exit_code == 1 and sentence in result.stderr and result.stderr.count("\n") == 1


def test_without_a_usable_folder_the_server_keeps_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "file").touch()
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "file"))
    assert usable_data_folder(None) is None
    assert "Runs are not kept after the server stops" in capsys.readouterr().err
    with pytest.raises(click.ClickException, match="--data"):
        usable_data_folder(tmp_path / "file" / "runs")
    assert usable_data_folder(tmp_path / "new") == tmp_path / "new"


def test_the_list_says_what_is_missing(data: RunStore) -> None:
    folder = data.take(data.list({}).runs[0].id)
    (folder.path / "inputs").write_text("damaged\n")
    assert run("list").stderr.startswith(f"orrery: warning: {folder.id}: the run's journal is damaged: 1 of 1 actions")


def test_a_full_disk_refuses_a_name_in_one_sentence_and_allows_deleting(data: RunStore) -> None:
    wanted = data.list({}).runs[0].id
    with full_disk():
        refused = run("rename", wanted, "Monday")
        assert refused.exit_code == 1 and "No space left on device; free some space" in refused.stderr
        assert run("delete", wanted).exit_code == 0
