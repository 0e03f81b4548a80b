"""The data folder: several servers share it, and only recordings that can be rebuilt make room."""

import os
from pathlib import Path

import pytest

from orrery.cluster import default_config
from orrery.run.documents import new_run
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.run_store import RunStore, StoreError
from orrery.server.branches.server_state import BranchState, ServerState

CONFIG = default_config()
CHAPTER = "00000001-0-0.json.gz"


def stored(store: RunStore, seed: int, size: int = 0) -> RunFolder:
    """A run with a recording of this size, used `seed` seconds after 1970."""
    folder = store.new_folder()
    folder.create(new_run(seed, CONFIG, 0))
    (folder.path / "recording").mkdir()
    (folder.path / "recording" / CHAPTER).write_bytes(bytes(size))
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


def test_the_oldest_recordings_make_room_and_every_run_stays(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    store = RunStore(tmp_path, most_bytes=350_000)
    folders = {seed: stored(store, seed, 100_000) for seed in (1, 2, 3, 4, 5)}
    for seed in (2, 3, 4, 5):
        store.release(folders[seed])
    store.rename(folders[2].id, "Monday")
    os.utime(folders[2].path / "run.json", (2, 2))
    store.trim()
    assert seeds(store) == [1, 2, 3, 4, 5]
    assert [seed for seed, each in folders.items() if each.recording.exists()] == [1, 2, 5], "open, named, newest"
    assert {run.seed for run in store.list({}).runs if "is rebuilt when you open" in str(run.message)} == {3, 4}
    assert "the recordings of 2 of them were removed" in caplog.text and "To make room" not in caplog.text


@pytest.mark.parametrize("case", ["earlier release", "resumed from one", "branch of that", "lost actions"])
def test_a_recording_that_cannot_be_rebuilt_stays(case: str, tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    store = RunStore(tmp_path, most_bytes=1000)
    folder = stored(store, 1, 100_000)
    header = folder.header()
    if case == "earlier release":
        folder.write_header(header.model_copy(update={"run": header.run.model_copy(update={"version": "1.0.0+a"})}))
    elif case == "lost actions":
        (folder.path / "inputs").write_text("damaged\n")
    else:
        folder.write_header(header.model_copy(update={"earlier_ns": 5}))
    if case == "branch of that":
        parent, folder = folder, store.new_folder()
        folder.create_until(parent, 3, "what if")
        (folder.recording / CHAPTER).touch()
    store.close()
    store.trim()
    assert (folder.recording / CHAPTER).exists() and "To make room, delete runs" in caplog.text


def test_actions_are_kept_even_if_both_headers_are_lost(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    store = RunStore(tmp_path)
    folder = store.new_folder()
    (folder.path / "inputs").write_text("an action\n")
    store.close()
    os.utime(folder.path, (1, 1))
    store.trim()
    assert (folder.path / "inputs").exists() and "lacks run.json" in caplog.text


def test_a_recording_that_branches_share_counts_once(tmp_path: Path) -> None:
    store = RunStore(tmp_path, most_bytes=250_000)
    first, second = stored(store, 1, 200_000), stored(store, 2)
    os.link(first.recording / CHAPTER, second.recording / "shared")
    store.close()
    store.trim()
    assert first.recording.exists()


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


def test_the_branches_of_an_earlier_releases_server_stay_related(tmp_path: Path) -> None:
    store = RunStore(tmp_path)
    main, what_if, students = (stored(store, 7) for _ in range(3))
    store.keep_server(main, ServerState(seed=7, address="here", clients="main", branches=(
        BranchState(id="main", run=main.id, name="main"),
        BranchState(id="b1", run=what_if.id, name="what if", parent="main", forked_ns=5),
        BranchState(id="b2", run=students.id, name="mine", parent="main", forked_ns=5, owner="a student"),
    )))
    store.close()
    assert store.left_by_crash(7, CONFIG, "here", new=True) is None
    assert store.links.family(main.id) == store.links.family(what_if.id) == [main.id, what_if.id]
    assert store.links.family(students.id) == [main.id, students.id, what_if.id]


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
