"""Actions that a full disk has refused are read as part of the journal, and written exactly once."""

import asyncio
from unittest import mock

import pytest
from full_disk import full_disk

from orrery.cluster import default_config
from orrery.kernel import Input
from orrery.run.documents import new_run
from orrery.runner.storage import unsaved_actions
from orrery.runner.storage.journal import Journal, save_unsaved
from orrery.runner.storage.journal_lines import line_of
from orrery.runner.storage.recording_files import Recorder, chapters_in
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.run_store import RunStore, StoreError
from orrery.server.remote.machines import RemoteLink
from orrery.server.remote.relay import RunOutput
from orrery.server.remote.run_files import JOURNAL, FileChange


@pytest.fixture
def store(tmp_path):
    return RunStore(tmp_path)


def refused(store, count):
    """Returns a server's folder with one saved action and further unsaved ones, and the journal of its process."""
    folder = store.new_folder()
    folder.create(new_run(7, default_config(), 0))
    journal = Journal(RunFolder(folder.path))
    journal.add(Input(0, 0, 0, "note", {}))
    journal.flush()
    with full_disk():
        for number in range(1, count + 1):
            journal.add(Input(number, number, number, "note", {}))
            journal.flush()
            folder.keep_unsaved(journal.take_unsaved())
    return folder, journal


def steps(folder):
    return [each.steps for each in folder.document().inputs]


@pytest.mark.parametrize("written_bytes", [0, 20, 100, 1000])
def test_they_count_once_however_much_of_them_was_written(store, written_bytes):
    folder, journal = refused(store, 3)
    journal.release()
    with (folder.path / "inputs").open("ab") as file:
        file.write(folder.unsaved.data[:written_bytes])
    assert steps(folder) == [0, 1, 2, 3] and not folder.find_damage()
    assert save_unsaved(folder) and steps(RunFolder(folder.path)) == [0, 1, 2, 3]


def test_a_closed_run_stays_locked_until_its_actions_are_saved(store, tmp_path):
    folder, journal = refused(store, 2)
    store.release(folder)
    with full_disk():
        store.save_actions()
    with pytest.raises(StoreError, match="another Orrery server"):
        RunStore(tmp_path).take(folder.id)
    store.save_actions()
    journal.close()  # its process writes them too, as it exits
    assert steps(RunStore(tmp_path).take(folder.id)) == [0, 1, 2]


def test_a_server_that_stops_says_how_many_are_lost(store, caplog):
    folder, journal = refused(store, 2)
    journal.release()
    with full_disk():
        store.close()
    assert f"2 of the 3 actions of run {folder.id} could not be written" in caplog.text


def test_beyond_the_limit_they_are_counted(store, monkeypatch):
    monkeypatch.setattr(unsaved_actions, "MOST_BYTES", 1)
    folder, journal = refused(store, 3)
    journal.release()
    assert steps(folder) == [0, 1] and "2 of 4 actions are missing" in folder.find_damage()


def test_the_server_keeps_the_actions_of_another_machine_that_it_cannot_write(store):
    folder = store.new_folder()
    folder.create(new_run(7, default_config(), 0))
    first, second = (line_of(Input(number, number, number, "note", {})) for number in (1, 2))

    async def receive():
        link = RemoteLink(mock.Mock(), mock.AsyncMock(), 1)
        await link.open_folder(folder)
        with full_disk():
            for change in (FileChange(JOURNAL, 0, first), FileChange(JOURNAL, len(first), second)):
                link.write_files(RunOutput(1, [change], False, b""))

    asyncio.run(receive())
    assert steps(folder) == [1, 2] and steps(RunFolder(folder.path)) == []


def test_a_long_recording_keeps_the_chapters_of_an_earlier_release(tmp_path):
    recorder = Recorder(tmp_path, kept_bytes=1, earlier_ns=15)
    for now_ns in (0, 10, 20, 30, 40):
        recorder.begin(now_ns, b"{}")
    recorder.close()
    assert [chapter.from_ns for chapter in chapters_in(tmp_path)] == [0, 10, 40]
