"""The data folder: several servers share it, and the oldest runs without a name make room for new ones."""

import os
from pathlib import Path

import pytest

from orrery.cluster import default_config
from orrery.run.documents import new_run
from orrery.runner.run_folder import RunFolder
from orrery.server.branches.run_store import RunStore, StoreError
from orrery.server.branches.server_state import BranchState, ServerState

CONFIG = default_config()


def stored(store: RunStore, seed: int, size: int = 0) -> RunFolder:
    """A run with a recording of this size, used `seed` seconds after 1970."""
    folder = store.new_folder()
    folder.create(new_run(seed, CONFIG, 0))
    (folder.path / "recording").mkdir()
    (folder.path / "recording" / "chapter").write_bytes(bytes(size))
    os.utime(folder.path / "run.json", (seed, seed))
    return folder


def seeds(store: RunStore) -> list[int]:
    return sorted(run.seed for run in store.list({}).runs)


def test_two_servers_do_not_touch_each_others_runs(tmp_path: Path) -> None:
    ours, theirs = RunStore(tmp_path), RunStore(tmp_path)
    folder = stored(ours, 1)
    (view,) = theirs.list({}).runs
    assert view.busy and not ours.list({}).runs[0].busy
    with pytest.raises(StoreError, match="another Orrery server"):
        theirs.take(folder.id)
    with pytest.raises(StoreError, match="another Orrery server"):
        theirs.delete(folder.id)
    with pytest.raises(StoreError, match="close its branch first"):
        ours.delete(folder.id)
    ours.close()
    assert theirs.take(folder.id).header().run.seed == 1
    theirs.release(folder)
    theirs.delete(folder.id)
    assert seeds(ours) == []


@pytest.mark.parametrize("run", ["", "..", "../../x", "0" * 16, "0123456789abcdeg"])
def test_there_is_no_run_outside_the_folder(run: str, tmp_path: Path) -> None:
    store = RunStore(tmp_path)
    for act in (store.take, store.delete, lambda run: store.rename(run, "x")):
        with pytest.raises(LookupError, match="there is no run"):
            act(run)


def test_the_oldest_runs_without_a_name_are_deleted_but_no_open_one(tmp_path: Path) -> None:
    store = RunStore(tmp_path, most_bytes=250_000)
    folders = {seed: stored(store, seed, 100_000) for seed in (1, 2, 3, 4, 5)}
    for seed in (2, 3, 4, 5):
        store.release(folders[seed])
    store.rename(folders[2].id, "Monday")
    store.trim()
    assert seeds(store) == [1, 2], "the first is open and the second has a name"
    assert store.list({}).runs[0].name in ("", "Monday")


def test_a_recording_that_branches_share_counts_once(tmp_path: Path) -> None:
    store = RunStore(tmp_path, most_bytes=250_000)
    first, second = stored(store, 1, 200_000), stored(store, 2)
    os.link(first.path / "recording" / "chapter", second.path / "recording" / "shared")
    store.close()
    store.trim()
    assert seeds(store) == [1, 2]


def test_the_latest_crashed_server_with_the_same_command_is_continued_once(tmp_path: Path) -> None:
    store = RunStore(tmp_path)
    for seed, address in ((7, "127.0.0.1:1"), (7, "127.0.0.1:2"), (8, "127.0.0.1:1"), (8, "127.0.0.1:3")):
        folder = stored(store, seed)
        branches = (BranchState(id="main", run=folder.id, name="main"),)
        store.keep_server(folder, ServerState(seed=seed, address=address, clients="main", branches=branches))
    other = RunStore(tmp_path)
    assert other.left_by_crash(7, CONFIG, "127.0.0.1:2") is None, "that server still runs"
    store.close()
    first = other.left_by_crash(7, CONFIG, "127.0.0.1:1")
    assert first is not None and first.address == "127.0.0.1:1"
    second = RunStore(tmp_path).left_by_crash(7, CONFIG, "127.0.0.1:1")
    assert second is not None and second.address == "127.0.0.1:2"
    third = RunStore(tmp_path).left_by_crash(8, CONFIG, "127.0.0.1:1")
    assert third is not None and third.address == "127.0.0.1:3", "only the next start at an address continues its run"
    assert RunStore(tmp_path).left_by_crash(7, CONFIG, "127.0.0.1:1", new=True) is None
    assert RunStore(tmp_path).left_by_crash(9, CONFIG, "127.0.0.1:1") is None


def test_a_folder_of_a_later_release_is_refused(tmp_path: Path) -> None:
    (tmp_path / "data.json").write_text('{"orrery": "data/9"}')
    with pytest.raises(StoreError, match="later release"):
        RunStore(tmp_path)


def test_a_damaged_format_file_is_kept_and_written_again(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    stored(RunStore(tmp_path), 1)
    (tmp_path / "data.json").write_text('{"orrery":"da')
    assert seeds(RunStore(tmp_path)) == [1] and "data.json was damaged" in caplog.text
    assert (tmp_path / "damaged" / "data.json").read_text() == '{"orrery":"da'


@pytest.mark.parametrize(("has_copy", "ids", "said"), [
    (True, ["main", "b1"], "restored from its copy"), (False, ["main"], "from the list of earlier runs"),
])
def test_a_crashed_server_with_a_damaged_list_of_branches_is_continued(
    tmp_path: Path, has_copy: bool, ids: list[str], said: str
) -> None:
    store = RunStore(tmp_path)
    main, other = stored(store, 7), stored(store, 7)
    branches = (BranchState(id="main", run=main.id, name="main"), BranchState(id="b1", run=other.id, name="what if"))
    store.keep_server(main, ServerState(seed=7, address="here", clients="main", branches=branches))
    store.close()
    damaged = (main.path / "server.json").read_bytes().replace(b'"seed":7', b'"seed":6')
    (main.path / "server.json").write_bytes(damaged)
    if not has_copy:
        (main.path / "server.json.copy").unlink()
    left = store.left_by_crash(7, CONFIG, "here")
    assert left is not None and [branch.id for branch in left.branches] == ids
    assert said in store.take(main.id).damage and (main.path / "damaged" / "server.json").read_bytes() == damaged


@pytest.mark.parametrize(("text", "said"), [("\0\0", "run.json is damaged"), ('{"orrery":"data/2"}', "later release")])
def test_a_run_that_cannot_be_read_is_listed_with_the_reason_and_can_be_deleted(
    tmp_path: Path, text: str, said: str
) -> None:
    store = RunStore(tmp_path)
    folder = stored(store, 1)
    store.close()
    for name in ("run.json", "run.json.copy"):
        (folder.path / name).write_text(text)
    (view,) = store.list({}).runs
    assert view.damaged and said in str(view.message)
    with pytest.raises(ValueError, match=said):
        store.take(folder.id)
    store.delete(folder.id)
    assert not folder.path.exists()


def test_a_run_that_has_lost_its_header_is_restored_and_not_taken_for_a_leftover(tmp_path: Path) -> None:
    store = RunStore(tmp_path)
    folder = stored(store, 1)
    store.close()
    (folder.path / "run.json").unlink()
    os.utime(folder.path, (1, 1))
    store.trim()
    assert "restored from its copy" in store.take(folder.id).damage and (folder.path / "run.json").exists()
