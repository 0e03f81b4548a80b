"""`orrery grade`: the best attempt, limits, work that could not be checked, copies, its files, and signatures."""

import csv
import json
import os
import re
from concurrent.futures import Future
from concurrent.futures.process import BrokenProcessPool
from pathlib import Path

import pytest
from class_lab import TEXT, played

from orrery.cli.application import run as orrery
from orrery.run.documents import InputDocument, to_code, to_text
from orrery.server.classroom.hand_in_key import KEY_FILE, own_key
from orrery.teaching.exercises.grading import Grade
from orrery.teaching.exercises.hand_in import LONGEST_NS, HandedAttempt, HandIn, parse_hand_in
from orrery.teaching.exercises.signatures import signed, verify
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


def remove_tables():
    """Makes room for the tables of another assignment."""
    for file in ("all.csv", "book.csv"):
        Path(file).unlink()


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
    remove_tables()
    for lesson in ((), ("--lesson", "exam")):
        assert grade("old", lesson=lesson) == 0 and " of 49 " in capsys.readouterr().out

    write("again", second, name="ann", exam="CKA practice exam", sitting=2)
    remove_tables()
    assert grade("ann", "again", write("practice", first), lesson=("--lesson", "exam")) == 1
    _, ann, practice = rows("book.csv")
    assert ann[3:5].count("0") == 1 and practice[2:4] == ["", ""] and "not from this exam" in practice[-1]
    assert orrery(["grade", "ann", "practice", "--ray", "here"]) == 0 and f" of {most} " in capsys.readouterr().out
    assert grade("ann", "practice", lesson=()) != 0 and "--lesson" in capsys.readouterr().err


def test_built_in_exercises_are_set_by_their_ids_or_by_being_begun(replays, capsys):
    write("ann", attempt(1, exercise="bad-rollout"), attempt(1, exercise="blocked-drain"))
    assert grade("ann", lesson=("--exercise", "blocked-drain", "--exercise", "least-privilege")) == 0
    assert rows("book.csv")[0][3:-1] == ["blocked-drain", "least-privilege"] and rows("book.csv")[1][4] == "0"
    remove_tables()
    assert grade("ann", lesson=()) == 0 and sorted(rows("book.csv")[0][3:-1]) == ["bad-rollout", "blocked-drain"]
    assert grade(write("own", WHOLE), lesson=()) != 0 and "--lesson" in capsys.readouterr().err
    assert grade("ann", lesson=("--exercise", "nothing")) != 0 and "--exercise nothing" in capsys.readouterr().err


@pytest.mark.parametrize("book", ["missing/book.csv", "all.csv", "ann"])
def test_a_csv_that_would_lose_something_is_refused_before_grading(replays, capsys, book):
    assert orrery(["grade", write("ann", WHOLE), "--ray", "here", "--csv", "all.csv", "--gradebook", book]) != 0
    assert f"--gradebook {book}" in capsys.readouterr().err and not replays


def test_the_total_is_that_of_the_exercises_in_the_table(replays, capsys):
    write("ann", attempt(1, exercise="bad-rollout"), attempt(1, exercise="blocked-drain"))
    assert grade("ann", write("bob", attempt(2, exercise="least-privilege")), lesson=()) == 0
    head = capsys.readouterr().out.splitlines()[0]
    assert f" of {sum(int(row[2]) for row in rows('all.csv')[1:])} " in head


@pytest.mark.parametrize("option", ["--csv", "--gradebook"])
@pytest.mark.parametrize("name", ["ann.json", "ann.txt"])
def test_a_forgotten_name_does_not_overwrite_the_first_hand_in(replays, capsys, option, name):
    before = Path(write(name, WHOLE)).read_bytes()
    assert orrery(["grade", "--lesson", "scale.yaml", "--ray", "here", option, name, write("bob.json", WHOLE)]) == 2
    assert f"the name of a CSV file after {option}" in capsys.readouterr().err and Path(name).read_bytes() == before


@pytest.mark.parametrize(("option", "content"), [
    ("--csv", "id,name\n1,Ann\n"), ("--gradebook", "id,name,code\n1,Ann,BCDF\n"), ("--csv", "id,name,total,note\n"),
])
def test_a_csv_of_another_kind_is_not_replaced(replays, option, content):
    Path("other.csv").write_text(content)
    assert orrery(["grade", write("ann", WHOLE), "--ray", "here", option, "other.csv"]) == 2
    assert Path("other.csv").read_text() == content and not replays


@pytest.mark.parametrize("source", ["hand-isn", "hand-isn/*.json", "empty"])
def test_nothing_is_written_without_a_readable_hand_in(replays, capsys, source):
    Path("empty").mkdir()
    assert grade(write("ann", WHOLE)) == 0
    before = {path: path.read_bytes() for path in Path().glob("*.csv")}
    assert grade(source) == orrery(["grade", source]) == 1
    assert {path: path.read_bytes() for path in Path().glob("*.csv")} == before
    printed = capsys.readouterr().err
    assert f"{source}: " in printed and "nothing was written" in printed


def test_a_gradebook_keeps_its_grades_if_no_hand_in_counts_or_a_column_would_be_lost(replays, capsys):
    assert grade(write("ann", WHOLE)) == 0
    book = Path("book.csv").read_bytes()
    assert grade("ann", lesson=("--lesson", "exam")) == 2
    assert re.search("(?s)ann: .*exam.*no hand-in counts", capsys.readouterr().err)
    assert Path("book.csv").read_bytes() == book
    Path("book.csv").write_bytes(extended := book.replace(b",note", b",Homework,note"))
    assert grade("ann") == 2 and "only the columns and students" in capsys.readouterr().err
    assert Path("book.csv").read_bytes() == extended


def test_a_late_hand_in_does_not_replace_the_grades_of_the_others(replays, capsys):
    assert grade(write("ann", WHOLE)) == 0
    assert grade(write("late", HALF)) == 2 and "only the columns and students" in capsys.readouterr().err
    assert [row[0] for row in rows("book.csv")[1:]] == ["ann"]
    assert grade("ann", "late") == 0 and len(rows("book.csv")) == 3


def test_corrections_by_hand_survive_grading_again(replays, capsys):
    assert grade(write("ann", WHOLE)) == grade("ann", write("late", HALF)) == 0
    assert not [*Path().glob("*-earlier-*")], "no row has changed"
    graded = Path("book.csv").read_bytes()
    for number in (1, 2):
        Path("book.csv").write_bytes(corrected := graded.replace(b"ann,3", f"ann,{6 + number}".encode()))
        assert grade("ann", "late") == 0 and f"kept as book-earlier-{number}.csv" in capsys.readouterr().out
        assert Path(f"book-earlier-{number}.csv").read_bytes() == corrected != Path("book.csv").read_bytes() == graded


def test_a_folder_is_graded_with_its_subfolders(replays, capsys):
    Path("in/bob").mkdir(parents=True)
    write("in/ann.json", WHOLE)
    write("in/bob/renamed", HALF)
    for name in ("in/cut.json", "in/cat.pdf", "in/.DS_Store"):
        Path(name).write_text("{")
    for _ in range(2):
        assert orrery(["grade", "in", "--lesson", "scale.yaml", "--ray", "here", "--csv", "in/all.csv"]) == 1
        points = {Path(row[1]).name: row[2] for row in rows("in/all.csv")[1:]}
        assert points == {"ann.json": "3", "cut.json": "", "renamed": "1"}
    printed = capsys.readouterr().err
    assert "cat.pdf" in printed and "DS_Store" not in printed


# -- signatures

QUIZ = ("--lesson", "quiz.yaml")
PASTED = 'echo \'{"a":\u00a01}\' ```\u00a0 # 한글'  # what the reader of manifests would tidy up


@pytest.fixture
def key(monkeypatch, tmp_path):
    """The key in the default data folder, and an exam."""
    parts = "[{title: All, minutes: 5, steps: [{exercise: scale.yaml}]}]"
    Path("quiz.yaml").write_text(f"format: lesson/1\ntitle: Quiz\nexam: true\nparts: {parts}\n")
    Path("orrery").mkdir()
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    return own_key(Path("orrery"))


def of_the_exam(key, seed=HALF):
    typed = InputDocument(steps=0, time_ns=1, kind="terminal-line", payload={"text": PASTED, "factor": 1e-7})
    handed = attempt(seed).model_copy(update={"inputs": (typed,)})
    made = HandIn(orrery="hand-in/1", name="김하나", student_id="71", exam="Quiz", sitting=1, attempts=(handed,))
    return signed(made, key)


def test_a_signed_file_is_verified_in_any_layout_and_as_a_link(replays, capsys, key):
    made = of_the_exam(key)
    Path("saved").write_text(to_text(made), encoding="utf-8")
    Path("notepad").write_text(to_text(made), encoding="utf-16", newline="\r\n")
    Path("sorted").write_text(json.dumps(json.loads(to_text(made)), indent=8, sort_keys=True), encoding="utf-8-sig")
    assert grade("saved", "notepad", "sorted", f"http://localhost/#/hand-in/{to_code(made)}", lesson=QUIZ) == 0
    printed = capsys.readouterr().out
    assert printed.count(" verified ") == 4 and str(Path("orrery", KEY_FILE)) in printed
    assert rows("book.csv")[1][2] == "1" and "unverified" not in rows("book.csv")[1][-1]


@pytest.mark.parametrize("change", [
    {"name": "Bob"}, {"student_id": "72"}, {"exam": "Mock"}, {"sitting": 2}, {"runs_on_s": 60}, {"version": "1.0.0"},
    {"attempts": [attempt(WHOLE).model_dump()]}, {"added": 1},
], ids=lambda change: next(iter(change)))
def test_an_edited_file_earns_nothing_even_if_unverified_files_are_allowed(replays, key, change):
    Path("edited").write_text(json.dumps(json.loads(to_text(of_the_exam(key))) | change))
    assert grade("edited", "--allow-unverified", lesson=QUIZ) == 1 and not replays
    assert rows("all.csv")[1][2] == "0" and "changed after" in rows("all.csv")[1][-1]
    assert rows("book.csv")[1][2] == ""


@pytest.mark.parametrize("version", ["1.0.0+bf59fb4604af", "9.0.0"])
def test_practice_that_claims_to_be_an_exam_earns_nothing_with_the_key_and_is_unverified_without(
    replays, capsys, key, version
):
    write("forged", WHOLE, exam="Quiz", sitting=1, version=version)
    assert grade("forged", lesson=QUIZ) == 1 and "--allow-unverified" in capsys.readouterr().out
    assert (rows("all.csv")[1][2], rows("book.csv")[1][2]) == ("0", "")

    def check_unverified(*options):
        assert grade("forged", *options, lesson=QUIZ) == 0 and "unverified" in capsys.readouterr().out.splitlines()[1]
        assert all(rows(name)[1][2] == "3" and "unverified" in rows(name)[1][-1] for name in ("all.csv", "book.csv"))

    check_unverified("--allow-unverified")
    Path("orrery", KEY_FILE).unlink()
    check_unverified()


@pytest.mark.parametrize("options", [(), ("--allow-unverified",)])
def test_an_unsigned_file_does_not_displace_a_students_signed_one(replays, key, options):
    Path("own").write_text(to_text(of_the_exam(key)), encoding="utf-8")
    grade(write("forged", WHOLE, exam="Quiz", student_id="71"), "own", *options, lesson=QUIZ)
    assert rows("book.csv")[1][:3] == ["71", "김하나", "1"]


def test_the_key_of_another_data_folder_can_be_given(replays, capsys, key):
    Path("course").mkdir()
    Path("own").write_text(to_text(of_the_exam(own_key(Path("course")))), encoding="utf-8")
    assert grade("own", lesson=QUIZ) == 1 and "a different key" in capsys.readouterr().out
    for options in (("--data", "course"), ("--key", f"course/{KEY_FILE}")):
        assert grade("own", *options, lesson=QUIZ) == 0 and str(Path("course", KEY_FILE)) in capsys.readouterr().out
    for options in (("--data", "coarse"), ("--key", "absent"), ("--key", "scale.yaml")):
        assert grade("own", *options, lesson=QUIZ) == 2 and options[1] in capsys.readouterr().err


def test_practice_needs_no_signature(replays, capsys, key):
    assert grade(write("ann", WHOLE)) == 0 and "verified" not in capsys.readouterr().out


def test_every_later_release_verifies_this_signature():
    """The file lacks fields that have defaults, and has one that this release does not know."""
    text = """{
        "orrery": "hand-in/1", "name": "김하나", "later": [1.5, null], "attempts": [],
        "signature": "66687aad:e73572225a20adbc4f2be336c31776a1a13494ed01cb0988e0d1aabaa0133e6a"
    }"""
    assert verify(parse_hand_in(text)[1], bytes(32)) == "verified"
