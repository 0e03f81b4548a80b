"""Damaged files of a run: what can be read is used, the original is kept, and people are told what is missing."""

import errno
import os
import shutil
from pathlib import Path
from types import SimpleNamespace

import orjson
import pytest

from orrery.cluster import default_config
from orrery.kernel import SECOND, Input, in_korean
from orrery.run.documents import new_run
from orrery.runner.refusals import Refusal
from orrery.runner.storage.journal import Journal
from orrery.runner.storage.journal_lines import line_of
from orrery.runner.storage.recording_files import Recorder, chapters_in, last_state
from orrery.runner.storage.run_folder import Position, RunFolder

END = Position(9 * SECOND, 90, "real-time", False, 1.0, "abc")


def action(number: int) -> Input:
    return Input(number, 10 * number, number * SECOND, "apply", {"number": number, "text": "공유"})


def numbers(folder: RunFolder) -> list[int]:
    return [item.payload["number"] for item in folder.inputs()]


def snapshot(seconds: int) -> bytes:
    run = {"seed": 7, "epoch_s": 1_700_000_000, "version": "0.1.0"}
    return orjson.dumps({"seq": 0, "now_ns": seconds * SECOND, "run": run, "records": [], "marks": [], "pace": {}})


def batch(seconds: int) -> bytes:
    stretch = {"to_ns": seconds * SECOND}
    return orjson.dumps({"seq": seconds, "stretch": stretch, "changes": [], "marks": [], "pace": None})


def changed(data: bytes, at: int, byte: int | None = None) -> bytes:
    return data[:at] + bytes([data[at] ^ 1 if byte is None else byte]) + data[at + 1 :]


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> RunFolder:
    """A run with three actions and two chapters, whose process was killed at 9 s."""
    for name in ("fsync", "fdatasync"):
        monkeypatch.setattr(os, name, lambda descriptor: None, raising=False)
    made = RunFolder(tmp_path / "run")
    made.create(new_run(7, default_config(), 1_700_000_000, "Monday"))
    journal, recorder = Journal(made), Recorder(made.recording)
    for number in (1, 2, 3):
        journal.add(action(number))
    journal.reach(END)
    journal.release()
    for begin in (0, 4):
        recorder.begin(begin * SECOND, snapshot(begin))
        for seconds in (begin + 2, begin + 4):
            recorder.add(seconds * SECOND, batch(seconds))
    recorder.release()
    return made


def test_intact_files_and_an_action_that_was_never_answered_are_no_damage(folder: RunFolder) -> None:
    with (folder.path / "inputs").open("ab") as file:
        file.write(b'{"steps":40,"ti')
    folder.repair()
    assert folder.damage == "" and folder.outline().digest == "abc" and not (folder.path / "damaged").exists()


@pytest.mark.parametrize("byte", [None, 0, ord("\n")])
def test_a_changed_byte_anywhere_in_the_journal_costs_at_most_its_own_action(folder: RunFolder, byte: int) -> None:
    path = folder.path / "inputs"
    whole = path.read_bytes()
    for at in range(len(whole)):
        path.write_bytes(changed(whole, at, byte))
        hit = whole[:at].count(b"\n") + 1
        if whole[at] == ord("\n"):
            assert (numbers(folder), folder.journal().lost) == ([1, 2, 3], 0), at
        else:
            assert numbers(folder) == [number for number in (1, 2, 3) if number != hit], at
            assert "1 of 3 actions" in folder.journal().loss(), at


def test_a_damaged_journal_is_continued_and_keeps_all_its_bytes(
    folder: RunFolder, caplog: pytest.LogCaptureFixture
) -> None:
    path = folder.path / "inputs"
    damaged = changed(path.read_bytes(), path.read_bytes().index(b"\n") + 1)
    path.write_bytes(damaged)
    folder.repair()
    assert "1 of 3 actions cannot be read" in folder.damage and "3개 중 1개" in in_korean(folder.damage)
    assert "between 'apply' at 00:00:01.000 and 'apply' at 00:00:03.000" in folder.damage
    assert "00:00:01.000의 apply 작업과 00:00:03.000의 apply 작업 사이" in in_korean(folder.damage)
    assert folder.damage in caplog.text and str(folder.path) in caplog.text
    journal = Journal(folder)
    journal.add(action(10))
    journal.reach(END._replace(now_ns=10 * SECOND, steps=100))
    assert numbers(folder) == [1, 3, 10] and path.read_bytes().startswith(damaged)
    assert "1 of 4 actions" in folder.find_damage(), "it stays known"
    folder.leave_out_after(2)
    assert path.read_bytes() == damaged
    assert "1 of 3 actions" in folder.find_damage()


@pytest.mark.parametrize(("lines", "more", "lost"), [(2, 0, 1), (1, 30, 2), (0, 0, 3)])
def test_a_journal_that_is_shorter_than_its_position_says_so(
    folder: RunFolder, lines: int, more: int, lost: int, caplog: pytest.LogCaptureFixture
) -> None:
    path = folder.path / "inputs"
    whole = path.read_bytes()
    short = whole[: len(b"".join(whole.splitlines(keepends=True)[:lines])) + more]
    path.write_bytes(short)
    if not short:
        path.unlink()
    assert f"truncated: {lost} of 3 actions are missing" in folder.find_damage()
    Journal(folder).close()
    assert f"{lost} of 3 actions" in caplog.text and path.read_bytes().startswith(short)
    assert numbers(folder) == [1, 2, 3][:lines] and folder.outline().until_ns == END.now_ns


def test_no_time_is_claimed_for_a_line_that_was_removed(folder: RunFolder) -> None:
    path = folder.path / "inputs"
    path.write_bytes(path.read_bytes().partition(b"\n")[2])
    said = folder.find_damage()
    assert "has no timestamp for 1 of the lost actions; the last surviving action is 'apply' at 00:00:03.000" in said
    assert "after" not in said
    branch = RunFolder(folder.path.with_name("branch"))
    branch.create_until(folder, 2 * SECOND, "")
    assert "1 of 2 actions are missing" in branch.find_damage()


def test_the_first_damaged_places_are_named_and_the_others_counted(folder: RunFolder) -> None:
    lines = (b"?\n" + line_of(action(number)) for number in (1, 657, 3700, 3701))
    (folder.path / "inputs").write_bytes(b"".join(lines) + b"?\n")
    assert folder.find_damage().split("; ")[:5] == [
        "the run's journal is damaged: 5 of 9 actions cannot be read",
        "the damage is before 'apply' at 00:00:01.000",
        "the damage is between 'apply' at 00:00:01.000 and 'apply' at 00:10:57.000",
        "the damage is between 'apply' at 00:10:57.000 and 'apply' at 01:01:40.000",
        "other damaged sections: 2",
    ]


def test_a_branch_knows_of_actions_that_are_lost_in_its_past_and_does_not_warn_again(
    folder: RunFolder, caplog: pytest.LogCaptureFixture
) -> None:
    path = folder.path / "inputs"
    path.write_bytes(changed(path.read_bytes(), path.read_bytes().index(b"\n") + 20))
    before, after = (RunFolder(folder.path.with_name(name)) for name in ("before", "after"))
    before.create_until(folder, SECOND // 2, "")
    after.create_until(folder, 5 * SECOND, "")
    Journal(after).close()
    assert (numbers(before), before.find_damage()) == ([], "")
    assert numbers(after) == [1, 3] and "1 of 3 actions cannot be read" in after.find_damage()
    assert (after.damage, caplog.text) == ("", "")


def test_the_files_stay_plain_json(folder: RunFolder) -> None:
    path = folder.path / "inputs"
    lines = [orjson.loads(line) for line in path.read_bytes().splitlines()]
    assert lines[0] == {"steps": 10, "time_ns": SECOND, "kind": "apply", "payload": action(1).payload}
    assert Position(*orjson.loads((folder.path / "position").read_bytes())) == END._replace(inputs=3)
    path.write_bytes(b"".join(orjson.dumps(line) + b"\n" for line in lines).replace(b'"kind"', b'"kine"', 1))
    assert numbers(folder) == [2, 3], "without checksums too"


@pytest.mark.parametrize("at", [0, 1, 20, None])
def test_a_damaged_position_is_taken_from_the_recording(folder: RunFolder, at: int | None) -> None:
    path = folder.path / "position"
    damaged = b"" if at is None else changed(path.read_bytes(), at)
    path.write_bytes(damaged)
    folder.repair()
    assert "'position' file was damaged" in folder.damage
    assert (folder.path / "damaged" / "position").read_bytes() == damaged
    assert folder.position() == Position(8 * SECOND, 0, inputs=3) and folder.find_damage() == ""


def test_a_changed_byte_anywhere_in_the_header_is_restored_from_its_copy(folder: RunFolder) -> None:
    path, header = folder.path / "run.json", folder.header()
    whole = path.read_bytes()
    for at in range(len(whole)):
        path.write_bytes(changed(whole, at))
        assert folder.header() == header, at
    folder.repair()
    assert "restored from its copy" in folder.damage and path.read_bytes() == whole
    assert (folder.path / "damaged" / "run.json").read_bytes() == changed(whole, len(whole) - 1)


def test_a_header_without_a_copy_is_restored_from_the_recording(folder: RunFolder) -> None:
    path, run = folder.path / "run.json", folder.header().run
    (folder.path / "run.json.copy").unlink()
    path.write_bytes(changed(path.read_bytes(), 0))
    assert folder.header().run == run.model_copy(update={"version": "0.1.0"})
    assert "restored from the recording" in folder.find_damage()
    shutil.rmtree(folder.recording)
    with pytest.raises(ValueError, match="restore the file from a backup"):
        folder.repair()


def test_a_damaged_last_chapter_is_kept_and_shown_up_to_the_damage(folder: RunFolder) -> None:
    path = chapters_in(folder.recording)[-1].path
    damaged = path.read_bytes().replace(b'"seq":8', b'"seq":9')
    path.write_bytes(damaged)
    (folder.recording / "notes.lines").touch()
    folder.repair()
    assert "a section after 00:00:06.000 cannot be shown" in folder.damage
    Recorder(folder.recording)
    assert (last_state(folder.recording) or {})["now_ns"] == 6 * SECOND
    assert [kept.read_bytes() for kept in (folder.path / "damaged").iterdir()] == [damaged]


def test_a_damaged_earlier_chapter_is_refused_in_one_sentence(folder: RunFolder) -> None:
    first, second = chapters_in(folder.recording)
    first.path.write_bytes(changed(first.path.read_bytes(), 40))
    for read in (first.packed, first.text):
        with pytest.raises(Refusal, match=r"a section after 00:00:00\.000 cannot be shown"):
            read()
    assert len(orjson.loads(second.text())["batches"]) == 2 and "after 00:00:00.000" in folder.find_damage()


def test_on_macos_files_and_folders_are_synced_to_the_drive(folder: RunFolder, monkeypatch: pytest.MonkeyPatch) -> None:
    calls: list[object] = []
    failure: list[OSError] = []

    def fcntl(descriptor: int, command: int) -> None:
        if failure:
            raise failure[0]
        calls.append(command)

    monkeypatch.setattr("orrery.system.files.fcntl", SimpleNamespace(F_FULLFSYNC=51, fcntl=fcntl))
    monkeypatch.delattr(os, "fdatasync", raising=False)
    monkeypatch.setattr(os, "fsync", lambda descriptor: calls.append("fsync"))
    journal = Journal(folder)
    journal.add(action(4))
    journal.close()
    folder.write_position(END)
    assert calls == [51, 51, 51], "the journal; a file and its folder"
    failure.append(OSError(errno.ENOTSUP, "a network drive"))
    folder.write_position(END)
    assert calls[3:] == ["fsync", "fsync"]
    failure[0] = OSError(errno.EIO, "Input/output error")
    with pytest.raises(OSError, match="Input/output"):
        folder.write_position(END)
