"""`orrery grade`: the best attempt, limits, work that could not be checked, copies, and the CSV for gradebooks."""

import csv
import os
from concurrent.futures import Future
from concurrent.futures.process import BrokenProcessPool
from pathlib import Path

import pytest
from class_lab import TEXT, played

from orrery.cli.application import run as orrery
from orrery.run.documents import InputDocument, to_text
from orrery.teaching.exercises.grading import Grade
from orrery.teaching.exercises.hand_in import LONGEST_NS, HandedAttempt, HandIn
from orrery.teaching.lessons.library import built_in_exams

NOTHING, HALF, WHOLE, DOUBTFUL, SLOW = range(5)
GRADES = {
    NOTHING: Grade(goals=(0, 0), hints=1), HALF: Grade(goals=(1, 0)), WHOLE: Grade(goals=(1, 2)),
    DOUBTFUL: Grade(goals=(1, None), doubt="kubectl delete pod web-4ctwx"), SLOW: Grade(problem="it is slow"),
}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("scale.yaml").write_text(TEXT)


@pytest.fixture
def replays(monkeypatch):
    """Attempts are graded by their seeds, one at a time, and a slow one takes all the time that it gets."""
    seeds = []

    class Cluster:
        cpus = 1

        def __init__(self, address):
            pass

        def submit(self, function, exercise, handed, runs_on_s, longest_s):
            seeds.append((handed.seed, runs_on_s))
            found, points = Future(), Grade(goals=tuple(goal.points for goal in exercise.goals))
            slow_s = longest_s if handed.seed == SLOW else 1.0
            found.set_result((GRADES[handed.seed] if exercise.id == "scale" else points, slow_s))
            return found

        def shutdown(self, cancel_futures):
            pass

    monkeypatch.setattr("orrery.server.remote.seeds.ClusterExecutor", Cluster)
    return seeds


def attempt(seed, *times_ns, exercise="scale"):
    line = {"session": 1, "text": "kubectl scale deployment web --replicas=2"}
    inputs = tuple(InputDocument(steps=0, time_ns=each, kind="terminal-line", payload=line) for each in times_ns)
    return HandedAttempt(exercise=exercise, seed=seed, epoch_s=1, inputs=inputs, until_ns=10**11, until_steps=0)


def write(file, *attempts, **fields):
    attempts = tuple(attempt(each) if isinstance(each, int) else each for each in attempts)
    Path(file).write_text(to_text(HandIn(**{"orrery": "hand-in/1", "name": file, "attempts": attempts} | fields)))
    return file


def grade(*arguments, lesson=("--lesson", "scale.yaml")):
    return orrery(["grade", *arguments, *lesson, "--ray", "here", "--csv", "all.csv", "--gradebook", "book.csv"])


def rows(file):
    return list(csv.reader(Path(file).read_text(encoding="utf-8-sig").splitlines()))


@pytest.mark.integration
def test_the_best_of_several_attempts_counts():
    (begun, _), (half, _), _ = played()
    assert orrery(["grade", write("ann", begun, half, begun), "--lesson", "scale.yaml"]) == 0
    assert rows("grades.csv")[1] == ["ann", "ann", "1", "0", "1", "0", "0", ""]


@pytest.mark.integration
def test_a_file_with_200_endless_attempts_ends_at_its_limit(capsys):
    endless = played()[0][0].model_copy(update={"until_ns": LONGEST_NS})
    assert orrery(["grade", write("bob", *[endless] * 200), "--lesson", "scale.yaml", "--cpu-minutes", "0.02"]) == 1
    assert rows("grades.csv")[1][2:6] == ["0?", "0", "?", "?"] and "--cpu-minutes" in capsys.readouterr().out


@pytest.mark.parametrize(("failures", "points"), [(1, "3"), (2, "0?")])
def test_a_replay_whose_process_ends_is_repeated_once(monkeypatch, failures, points):
    def ends_at_first(*_):
        with Path("tries").open("a") as file:
            file.write("x")
        return os._exit(1) if len(Path("tries").read_text()) <= failures else GRADES[WHOLE]

    monkeypatch.setattr("orrery.cli.grade_replays.grade", ends_at_first)
    monkeypatch.setattr("orrery.cli.grade_replays.worker_pool", lambda _: Broken())
    assert orrery(["grade", write("ann", WHOLE), "--lesson", "scale.yaml"]) == failures - 1
    assert rows("grades.csv")[1][2] == points


class Broken:
    """A pool after the system has ended one of its processes."""

    def submit(self, *_):
        raise BrokenProcessPool

    def shutdown(self, cancel_futures):
        pass


def test_files_take_turns_and_each_has_a_budget(replays):
    assert grade(write("bob", *[SLOW] * 200), write("ann", WHOLE, HALF)) == 1
    assert [seed for seed, _ in replays] == [SLOW, HALF, WHOLE, SLOW, SLOW]
    assert [row[2] for row in rows("all.csv")[1:]] == ["0?", "3"] and len(rows("all.csv")[1][-1]) < 400


def test_hints_of_later_attempts_count_and_only_the_last_one_runs_on(replays):
    assert grade(write("ann", WHOLE, SLOW, NOTHING, runs_on_s=60), write("bob", SLOW, WHOLE)) == 0
    assert [row[2:4] for row in rows("all.csv")[1:]] == [["3", "1"], ["3", "0"]]
    assert replays == [(NOTHING, 60), (WHOLE, 0), (WHOLE, 0)]


@pytest.mark.parametrize(("seeds", "note"), [((DOUBTFUL,), "kubectl delete pod web-4ctwx"), ((SLOW, HALF), "is slow")])
def test_what_could_not_be_checked_is_no_zero(replays, capsys, seeds, note):
    assert grade(write("ann", *seeds)) == 1
    printed = capsys.readouterr().out
    assert printed.splitlines()[1].split()[:3] == ["ann", "1?", "1?"] and note in printed
    assert rows("all.csv")[1][2:6] == ["1?", "0", "1", "?"] and "could not be checked" in rows("all.csv")[1][-1]
    assert rows("book.csv")[1] == ["ann", "ann", "", "", "could not be checked: scale"]


def test_copies_get_a_note_and_equal_solutions_do_not(replays):
    files = [
        write("ann", attempt(WHOLE, 10**6, 8_123_456_789)), write("bob", attempt(WHOLE, 10**6, 8_123_456_789)),
        write("went-on", attempt(WHOLE, 8_123_456_789, 9_000_000_017)),
        write("honest", attempt(WHOLE, 10**6, 8_123_456_790)), write("idle", NOTHING), write("idle-too", NOTHING),
        write("own", attempt(HALF, 7_000_000_001)), write("own-again", attempt(HALF, 7_000_000_001), name="own"),
    ]
    assert grade(*files) == 0
    notes = {row[1]: row[-1] for row in rows("all.csv")[1:]}
    assert [file for file in files if "same times" in notes[file]] == ["ann", "bob", "went-on"]
    assert "bob, went-on" in notes["ann"] and not notes["honest"] and "own-again" in notes["own"]
    assert [row[0] for row in rows("book.csv") if "same attempt" in row[-1]] == ["ann", "bob", "went-on"]


def test_the_gradebook_has_each_id_once_and_as_given(replays, capsys):
    files = [
        write("a", HALF, name="김하나", student_id="0012345"), write("b", WHOLE, name="Hana", student_id="0012345"),
        write("c", HALF, attempt(1, exercise="bad-rollout"), name="20260001"), write("d", name="=cmd"), "absent",
    ]
    assert grade(*files) == 1
    assert rows("book.csv") == [
        ["id", "name", "total", "scale", "note"],
        ["0012345", "김하나", "3", "3", "the best of 2 hand-ins with this id"],
        ["20260001", "20260001", "1", "1", ""], ["'=cmd", "'=cmd", "0", "0", ""],
    ]
    assert rows("all.csv")[0][-2:] == ["id", "note"] and rows("all.csv")[1][-2] == "'0012345"
    assert "\n0012345 김하나 " in capsys.readouterr().out


def test_the_built_in_exam_has_the_points_that_the_page_shows(replays, capsys):
    tasks = list(built_in_exams()["exam"].exercises.values())
    most = sum(goal.points for each in tasks for goal in each.goals)
    first, second = (attempt(1, exercise=each.id) for each in tasks[:2])
    write("ann", first, exam="CKA practice exam", sitting=1)
    for lesson in ((), ("--lesson", "exam")):
        assert grade("ann", lesson=lesson) == 0 and f" of {most} " in capsys.readouterr().out
        assert rows("book.csv")[0][3:-1] == [each.id for each in tasks]

    write("old", first, exam="Practice exam", sitting=1)
    for lesson in ((), ("--lesson", "exam")):
        assert grade("old", lesson=lesson) == 0 and " of 49 " in capsys.readouterr().out

    write("again", second, name="ann", exam="CKA practice exam", sitting=2)
    assert grade("ann", "again", write("practice", first), lesson=("--lesson", "exam")) == 1
    _, ann, practice = rows("book.csv")
    assert ann[3:5].count("0") == 1 and practice[2:4] == ["", ""] and "not from this exam" in practice[-1]
    assert orrery(["grade", "ann", "practice", "--ray", "here"]) == 0 and f" of {most} " in capsys.readouterr().out
    assert grade("ann", "practice", lesson=()) != 0 and "--lesson" in capsys.readouterr().err


def test_built_in_exercises_are_set_by_their_ids_or_by_being_begun(replays, capsys):
    write("ann", attempt(1, exercise="bad-rollout"), attempt(1, exercise="blocked-drain"))
    assert grade("ann", lesson=("--exercise", "blocked-drain", "--exercise", "least-privilege")) == 0
    assert rows("book.csv")[0][3:-1] == ["blocked-drain", "least-privilege"] and rows("book.csv")[1][4] == "0"
    assert grade("ann", lesson=()) == 0 and sorted(rows("book.csv")[0][3:-1]) == ["bad-rollout", "blocked-drain"]
    assert grade(write("own", WHOLE), lesson=()) != 0 and "--lesson" in capsys.readouterr().err
    assert grade("ann", lesson=("--exercise", "nothing")) != 0 and "--exercise nothing" in capsys.readouterr().err


@pytest.mark.parametrize("book", ["missing/book.csv", "all.csv", "ann"])
def test_a_csv_that_would_lose_something_is_refused_before_grading(replays, capsys, book):
    assert orrery(["grade", write("ann", WHOLE), "--ray", "here", "--csv", "all.csv", "--gradebook", book]) != 0
    assert f"--gradebook {book}" in capsys.readouterr().err and not replays
