"""A run's files: what is written survives a crash, and a full disk does not end the run."""

import errno
import os
from pathlib import Path

import orjson
import pytest

from orrery.cluster import default_config
from orrery.kernel import Input
from orrery.run.documents import new_run
from orrery.runner.storage import journal as journal_file
from orrery.runner.storage import private_files, recording_files, run_folder
from orrery.runner.storage.journal import Journal
from orrery.runner.storage.recording_files import Recorder, chapters_in, last_state
from orrery.runner.storage.run_folder import Position, RunFolder


def action(number: int, more: str = "") -> Input:
    return Input(number, 10 * number, 1_000 * number, "apply", {"text": f"공유 {number}{more}"})


@pytest.fixture
def folder(tmp_path: Path) -> RunFolder:
    made = RunFolder(tmp_path / "runs" / "first")
    made.create(new_run(7, default_config(), 1_700_000_000))
    return made


class FullDisk:
    """Writes fail after half of the data while `is_full`."""

    is_full = False

    def write(self, descriptor: int, data: memoryview) -> int:
        if not self.is_full:
            return os.write(descriptor, data)
        os.write(descriptor, data[: len(data) // 2])
        raise OSError(errno.ENOSPC, "No space left on device")


@pytest.fixture
def disk(monkeypatch: pytest.MonkeyPatch) -> FullDisk:
    full = FullDisk()

    def write_all(descriptor: int, data: bytes) -> None:
        full.write(descriptor, memoryview(data))

    for module in (private_files, run_folder, journal_file, recording_files):
        monkeypatch.setattr(module, "write_all", write_all)
        if hasattr(module, "RETRY_S"):
            monkeypatch.setattr(module, "RETRY_S", 0.0)
    return full


def test_the_journal_continues_after_an_incomplete_line(folder: RunFolder) -> None:
    journal = Journal(folder)
    journal.add(action(1))
    journal.flush()
    with (folder.path / "inputs").open("ab") as file:
        file.write(b'{"steps":20,"ti')
    assert len(folder.document().inputs) == 1
    again = Journal(folder)
    again.add(action(2))
    again.close()
    assert [item.payload["text"] for item in folder.document().inputs] == ["공유 1", "공유 2"]


def test_a_run_continues_from_its_last_position_or_a_later_action(folder: RunFolder) -> None:
    assert folder.position() is None and folder.document().until_ns == 0
    journal = Journal(folder)
    journal.add(action(1))
    journal.flush()
    journal.reach(Position(5_000, 50, "real-time", False, 20.0, "abc"))
    document = folder.document()
    assert (document.until_ns, document.until_steps, document.digest) == (5_000, 50, "abc")
    assert folder.position() == Position(5_000, 50, "real-time", False, 20.0, "abc", 1)
    journal.add(action(9))
    journal.flush()  # and the process is killed before the next frame
    document = folder.document()
    assert (document.until_ns, document.until_steps, document.digest) == (9_000, 90, "")


def test_a_branch_gets_the_actions_up_to_its_instant(folder: RunFolder) -> None:
    journal = Journal(folder)
    for number in range(1, 40):
        journal.add(action(number, "x" * (number * 7 % 50)))
    journal.close()
    for t_ns in (0, 999, 1_000, 17_500, 39_000, 1 << 40):
        branch = RunFolder(folder.path.parent / str(t_ns))
        branch.create_until(folder, t_ns, "what if")
        document = branch.document()
        assert [item.time_ns for item in document.inputs] == [n * 1_000 for n in range(1, 40) if n * 1_000 <= t_ns]
        assert (document.until_ns, document.name, document.seed) == (t_ns, "what if", 7)


def test_the_last_actions_can_be_left_out(folder: RunFolder) -> None:
    journal = Journal(folder)
    for number in (1, 2, 3):
        journal.add(action(number))
    journal.reach(Position(9_000, 90, "fastest", paused=False, digest="abc"))
    journal.close()
    lines = list(folder.lines())
    folder.leave_out_after(1)
    assert list(folder.lines()) == lines[:1] and folder.left_out.read_bytes() == b"".join(lines[1:])
    assert folder.position() == Position(2_000, 20, "fastest", paused=True, inputs=1) and not folder.find_damage()
    folder.leave_out_after(0)
    assert folder.left_out.read_bytes() == b"".join([*lines[1:], lines[0]])


def test_actions_wait_while_the_disk_is_full(folder: RunFolder, disk: FullDisk) -> None:
    journal = Journal(folder)
    journal.add(action(1))
    journal.flush()
    assert journal.problem == ""
    disk.is_full = True
    for number in (2, 3):
        journal.add(action(number))
        journal.flush()
        assert journal.problem == "No space left on device"
    disk.is_full = False
    journal.flush()
    assert journal.problem == ""
    journal.add(action(4))
    journal.flush()
    assert [item.steps for item in folder.document().inputs] == [10, 20, 30, 40]


def _batch(seq: int, to_ns: int, record: str | None) -> bytes:
    change = {"t_ns": to_ns, "id": "pod/a", "record": record and {"id": "pod/a", "phase": record}}
    return orjson.dumps({"seq": seq, "stretch": {"to_ns": to_ns}, "changes": [change], "marks": [], "pace": None})


def _snapshot(now_ns: int) -> bytes:
    return orjson.dumps({"seq": 0, "now_ns": now_ns, "records": [], "marks": [], "messages": [], "pace": {}})


def test_the_recording_has_a_gap_while_the_disk_is_full(tmp_path: Path, disk: FullDisk) -> None:
    recorder = Recorder(tmp_path / "recording")
    recorder.begin(1, _snapshot(1))
    recorder.add(2, _batch(1, 2, "Pending"))
    disk.is_full = True
    recorder.add(3, _batch(2, 3, "Running"))
    assert recorder.problem == "No space left on device"
    recorder.begin(4, _snapshot(4))
    recorder.add(5, _batch(3, 5, None))
    disk.is_full = False
    assert recorder.is_due
    recorder.begin(6, _snapshot(6))
    assert recorder.problem == ""
    assert [(c.from_ns, c.to_ns) for c in chapters_in(tmp_path / "recording")] == [(1, 2), (6, None)]


def test_the_last_recorded_instant_can_be_shown_and_later_ones_are_cut_off(tmp_path: Path) -> None:
    recorder = Recorder(tmp_path)
    recorder.begin(1, _snapshot(1))
    for seq, phase in enumerate(("Pending", "Running"), 1):
        recorder.add(seq * 10, _batch(seq, seq * 10, phase))
    state = last_state(tmp_path)
    assert state is not None and (state["seq"], state["now_ns"]) == (2, 20)
    assert state["records"] == [{"id": "pod/a", "phase": "Running"}]
    again = Recorder(tmp_path, until_ns=15)
    again.begin(15, _snapshot(15))
    assert [(c.from_ns, c.to_ns) for c in chapters_in(tmp_path)] == [(1, 10), (15, None)]


def test_files_that_end_anywhere_are_continued(folder: RunFolder, monkeypatch: pytest.MonkeyPatch) -> None:
    for module in (private_files, run_folder, journal_file):
        monkeypatch.setattr(module, "sync", lambda descriptor: None)
    recorder = Recorder(folder.recording)
    recorder.begin(1, _snapshot(1))
    recorder.add(10, _batch(1, 10, "Pending"))
    journal = Journal(folder)
    for number in (1, 2):
        journal.add(action(number))
    journal.close()
    (chapter,) = chapters_in(folder.recording)
    files = [(folder.path / "inputs"), chapter.path]
    whole = [file.read_bytes() for file in files]
    for file, data in zip(files, whole, strict=True):
        for size in range(0, len(data), 7):
            for rest in (b"", bytes(20)):  # a power cut may leave zeros
                file.write_bytes(data[:size] + rest)
                again = Journal(folder)
                again.add(action(3))
                again.close()
                assert folder.document().inputs[-1].steps == 30
                state = last_state(folder.recording)
                assert state is None or state["now_ns"] in (1, 10)
                Recorder(folder.recording).begin(20, _snapshot(20))
                assert chapters_in(folder.recording)[-1].from_ns == 20
                for left in chapters_in(folder.recording):
                    left.path.unlink()
                for each, content in zip(files, whole, strict=True):
                    each.write_bytes(content)


def test_only_their_owner_may_read_them(folder: RunFolder) -> None:
    Journal(folder).close()
    recorder = Recorder(folder.recording)
    recorder.begin(1, _snapshot(1))
    recorder.begin(2, _snapshot(2))
    for path in (folder.path.parent, *folder.path.parent.rglob("*")):
        assert path.stat().st_mode & 0o777 == (0o700 if path.is_dir() else 0o600), path
