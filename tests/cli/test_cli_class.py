"""`orrery class`, on the data folder of a real class and a second class beside it."""

import io
import json
import shutil
import tarfile
from pathlib import Path

import pytest

from orrery.cli.application import run as orrery
from orrery.server.branches.run_links import BranchLink, RunLinks
from orrery.server.classroom.hand_in_key import own_key
from orrery.system.locks import lock_folder

ARCHIVE = Path(__file__).parents[1] / "compat" / "9d339b7cb" / "data.tar.gz"
CLASS, STUDENT, ATTEMPT, EXAM = "18800", "p5-5185494a", "30a23a4cc46af5b5", "401379ad051d"
BRANCH = "9b14c85ac8090eaa"


@pytest.fixture
def data(tmp_path):
    with tarfile.open(ARCHIVE) as archive:
        archive.extractall(tmp_path, [each for each in archive if "recording" not in each.name])
    own_key(tmp_path / "data")
    return tmp_path / "data"


def copy_work(data, student, run):
    """Gives somebody else the same attempt and sitting."""
    shutil.copytree(data / "runs" / ATTEMPT, data / "runs" / run)
    label = json.loads((data / "runs" / run / "attempt.json").read_text())
    (data / "runs" / run / "attempt.json").write_text(json.dumps(label | {"key": [student, *label["key"][1:]]}))
    shutil.copy(data / "exams" / f"{STUDENT}.json", data / "exams" / f"{student or 'own'}.json")


def add_class(data, student):
    (data / "classes" / "9000").mkdir()
    person = {"key": "", "id": student, "role": "participant", "name": "", "address": "", "is_student": True}
    (data / "classes" / "9000" / "people.json").write_text(json.dumps({"people": [person]}))


def files(data):
    found = (path for path in data.rglob("*") if path.is_file() and path.name != "lock")
    return {path.relative_to(data).as_posix(): path.read_bytes() for path in found}


def without(before, *starts):
    return {name: content for name, content in before.items() if not name.startswith(starts)}


def delete(data, name=CLASS, *options):
    return orrery(["class", "delete", name, "--data", str(data), *options])


def test_the_list_counts_what_a_class_has_and_changes_nothing(data, capsys):
    before = files(data)
    assert orrery(["class", "list", "--data", str(data)]) == 0
    _, row = map(str.split, capsys.readouterr().out.splitlines())
    assert [row[0], *row[3:]] == [CLASS, "2", "1", "1", "1", "no"] and files(data) == before


def test_everything_of_a_class_is_deleted(data, capsys, monkeypatch):
    RunLinks(data / "runs").write(BRANCH, BranchLink(owner=STUDENT))
    before = files(data)
    monkeypatch.setattr("sys.stdin", io.StringIO("y\n"))
    assert delete(data) == 0
    printed = capsys.readouterr().out
    assert all(words in printed for words in ("2 students", "1 attempt and 1 exam sitting", "1 run", "1 question"))
    assert files(data) == without(before, "classes/", "exams/", f"runs/{ATTEMPT}/", f"runs/{BRANCH}/")
    assert not (data / "classes" / CLASS).exists()


def test_other_classes_and_the_presenter_keep_their_work_and_the_copy_of_their_exam(data):
    add_class(data, "p1-other")
    copy_work(data, "p1-other", "a" * 16)
    RunLinks(data / "runs").write(BRANCH, BranchLink(owner="p1-other"))
    copy_work(data, "", "b" * 16)
    before = files(data)
    assert delete(data, CLASS, "--yes") == 0
    assert files(data) == without(before, f"classes/{CLASS}/", f"exams/{STUDENT}.", f"runs/{ATTEMPT}/")
    assert f"exams/files/{EXAM}.json" in files(data)


def test_a_student_who_is_also_in_another_class_keeps_their_work(data):
    add_class(data, STUDENT)
    before = files(data)
    assert delete(data, CLASS, "--yes") == 0 and files(data) == without(before, f"classes/{CLASS}/")


@pytest.mark.parametrize("answer", ["n\n", "\n", ""])
def test_nothing_is_deleted_without_a_yes(data, capsys, monkeypatch, answer):
    before = files(data)
    monkeypatch.setattr("sys.stdin", io.StringIO(answer))
    assert delete(data) == 2 and "--yes" in capsys.readouterr().err and files(data) == before


def test_a_class_that_a_server_is_using_is_refused(data, capsys):
    before, lock = files(data), lock_folder(data / "classes" / CLASS)
    assert delete(data, CLASS, "--yes") == 2 and "stop that server" in capsys.readouterr().err
    assert orrery(["class", "list", "--data", str(data)]) == 0 and capsys.readouterr().out.endswith("yes\n")
    lock.release()
    assert files(data) == before


@pytest.mark.parametrize("name", ["188", "..", "../runs", ""])
def test_only_the_exact_name_of_a_class_is_accepted(data, capsys, name):
    before = files(data)
    assert delete(data, name, "--yes") == 2 and "orrery class list" in capsys.readouterr().err
    assert files(data) == before
