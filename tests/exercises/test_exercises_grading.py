"""`orrery grade`."""

import csv
import io
import json

import pytest
from exercise_lab import SOLUTION, TEXT, exercise, types

from orrery.cli import grades
from orrery.cli.application import run as orrery
from orrery.run.documents import to_code, to_text
from orrery.teaching.exercises.checking import prepared
from orrery.teaching.exercises.hand_in import HandIn, handed_attempt

pytestmark = pytest.mark.integration


def test_only_actions_earn_points(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    run = prepared(exercise(), 5)
    run.help([0])
    types(run, SOLUTION.replace("=2", "=1"))
    half = HandIn(orrery="hand-in/1", name="=cmd|x", attempts=(handed_attempt(run),))
    types(run, SOLUTION)
    types(run, "kubectl delete deployment ${{ saved.app }}")  # after the end
    whole = HandIn(orrery="hand-in/1", name="학생 하나", version="0.0.1", attempts=(handed_attempt(run),))

    forged = json.loads(to_text(half).replace('"unmet"', '"met"')) | {"name": "0071"}
    inputs = forged["attempts"][0]["inputs"]
    last = {"steps": inputs[-1]["steps"], "time_ns": inputs[-1]["time_ns"]}
    inputs += [
        last | {"kind": "exercise-copy", "payload": {"goal": "survives"}},
        last | {"kind": "fault", "payload": {"name": "crash-host", "arguments": {"host": "cp-1"}}},
        last | {"kind": "exercise-help", "payload": 7}, last | {"kind": "nonsense", "payload": None},
    ]
    files = {
        "whole.txt": f"http://localhost/#/hand-in/{to_code(whole)}\r\n", "cut.json": to_text(half)[:300],
        "half.json": "\ufeff" + to_text(half), "forged.json": json.dumps(forged), "lesson.yaml": TEXT,
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text, encoding="utf-8")

    assert orrery(["grade", *list(files)[:-1], "absent.json", "--lesson", "lesson.yaml"]) == 1
    printed = capsys.readouterr().out
    assert "cut.json: this is not a hand-in, or it is damaged" in printed
    assert "absent.json: it cannot be read" in printed
    data = (tmp_path / "grades.csv").read_bytes()
    rows = list(csv.reader(io.StringIO(data.decode("utf-8-sig"))))
    assert data.startswith(b"\xef\xbb\xbf")
    assert [row[:-1] for row in rows] == [
        ["name", "file", "points", "hints", "shop/serves", "shop/survives", "shop/hints"],
        ["학생 하나", "whole.txt", "3", "1", "2", "1", "1"],
        ["", "cut.json", "", "", "", "", ""],
        ["'=cmd|x", "half.json", "2", "1", "2", "0", "1"],
        ["'0071", "forged.json", "2", "1", "2", "0", "1"],
        ["", "absent.json", "", "", "", "", ""],
    ]
    assert "another release of Orrery (0.0.1)" in rows[1][-1]

    assert orrery(["grade", "half.json", "--lesson", "lesson.yaml"]) == 0
    assert "Wrote grades-2.csv." in capsys.readouterr().out and (tmp_path / "grades.csv").read_bytes() == data


def test_an_exam_counts_only_its_own_hand_ins(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    run = prepared(exercise(), 5)
    types(run, SOLUTION)
    whole = handed_attempt(run)
    last = max(each.time_ns for each in whole.inputs if not each.kind.startswith("exercise"))
    inputs = tuple(each for each in whole.inputs if each.time_ns <= last)
    late = whole.model_copy(update={"inputs": inputs, "until_ns": last, "met": ()})
    fields = {
        "own": {"exam": "Quiz", "sitting": 1}, "practice": {}, "other": {"exam": "Mock", "sitting": 2},
        "late": {"exam": "Quiz", "attempts": (late,), "runs_on_s": 60}, "cut": {"exam": "Quiz", "attempts": (late,)},
    }
    for name, own in fields.items():
        (tmp_path / name).write_text(to_text(HandIn(orrery="hand-in/1", name=name, **{"attempts": (whole,)} | own)))
    (tmp_path / "shop.yaml").write_text(TEXT)
    parts = "[{title: All, minutes: 5, steps: [{exercise: shop.yaml}]}]"
    (tmp_path / "quiz.yaml").write_text(f"format: lesson/1\ntitle: Quiz\nexam: true\nparts: {parts}\n")

    assert orrery(["grade", *fields, "--lesson", "quiz.yaml"]) == 1
    rows = list(csv.reader(io.StringIO((tmp_path / "grades.csv").read_text(encoding="utf-8-sig"))))[1:]
    assert [row[2] for row in rows] == ["3", "0", "3", "3", "0"]
    assert "exam" not in rows[0][-1] and "no points" in rows[1][-1]
    assert "'Mock'" in rows[2][-1] and "sitting 2" in rows[2][-1]
    assert orrery(["grade", "own", "--lesson", "quiz.yaml"]) == 0


def test_a_hand_in_from_a_korean_windows_and_a_later_release_is_read(tmp_path):
    attempt = {"exercise": "shop", "seed": 1, "epoch_s": 1, "inputs": [], "until_ns": 0, "until_steps": 0, "new": 1}
    handed = {"orrery": "hand-in/1", "version": "9.0", "name": "김철수", "attempts": [attempt], "new": 1}
    (tmp_path / "a.json").write_text(json.dumps(handed, ensure_ascii=False), encoding="cp949")
    found = grades.read_source(str(tmp_path / "a.json"))
    assert found.name == "김철수" and len(found.notes) == 1 and "another release" in found.notes[0]
