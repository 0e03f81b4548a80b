"""The chapter, hand-in, run, checks and class in `30ceabfc` give what their README states.

The page's tests read its progress (`frontend/src/views/course/progress.test.ts`).
"""

import csv
import io
import json
import tarfile
from contextlib import closing
from pathlib import Path

import pytest
from waiting import until

import classroom
from classroom import Member
from orrery.cli.application import run as orrery
from orrery.run.documents import read_run
from orrery.run.simulation import Simulation
from orrery.teaching.chapters.library import built_in_chapters

SAMPLES = Path(__file__).with_name("30ceabfc")
LESSONS = ("--lesson", "vote.yaml", "--lesson", "quiz.yaml", "--lesson", "chapter.yaml")
CODES = ("STVX-DSVC-BLBW", "ZDJS-NNQW-BHFT", "SGQL-QDBV-PMMN")


@pytest.fixture(autouse=True)
def _in_the_folder(monkeypatch):
    monkeypatch.chdir(SAMPLES)


def rows_of(text):
    return list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff"))))


def test_the_stored_predictions_still_have_their_right_options():
    (chapter,) = (each for each in built_in_chapters() if each.id == "pods")
    options = {step.id: step.question.options for step in chapter.steps if step.question}
    missed = json.loads(Path("progress.json").read_text())["missed"]
    assert [options[each["step"]][each["right"]].text.en for each in missed] == [
        "On one of the two workers", "The same Pod gets a new container",
    ]


def test_the_chapter_has_no_mistakes():
    assert orrery(["lesson", "check", "chapter.yaml", "--seeds", "1"]) == 0


def test_the_hand_in_that_names_two_pods_keeps_its_grade(tmp_path):
    files = ["--csv", str(tmp_path / "out.csv"), "--gradebook", str(tmp_path / "book.csv")]
    assert orrery(["grade", "names-pods.json", "--lesson", "quiz.yaml", *files]) == 0
    (row,) = rows_of((tmp_path / "out.csv").read_text(encoding="utf-8"))
    assert [row[key] for key in ("name", "points", "two-pods/kept", "two-pods/gone")] == ["student-1", "5", "2", "3"]
    (booked,) = rows_of((tmp_path / "book.csv").read_text(encoding="utf-8"))
    assert (booked["id"], booked["total"]) == ("0001", "5")


@pytest.mark.integration
def test_the_run_has_the_shop_and_its_crash():
    assert orrery(["replay", "demo-run.json"]) == 0
    document = read_run(Path("demo-run.json").read_text(encoding="utf-8"))
    run = Simulation(document.seed, document.cluster(), epoch_s=document.epoch_s)
    run.kernel.inbox.replay(document.taken(), until_ns=document.until_ns)
    run.store.settle()
    pods = [each for each in run.store.records.values() if each.type == "pod" and each.namespace == "shop"]
    assert len(pods) == 8 and not run.store.records["host/worker-1"].up


@pytest.mark.integration
def test_the_check_document_gives_start_up_times_needs_and_accepted_findings(capsys):
    assert orrery(["check", "app.yaml", "check.yaml", "--placements", "1", "-o", "json"]) == 1
    report = json.loads(capsys.readouterr().out)
    found = {each["services"][0]: each for each in report["findings"] if each["cause"] == "one-replica"}
    search, reports = found["default/search"], found["default/reports"]
    assert report["format"] == "check/1" and search["counts"] and search["dependents"] == []
    assert reports["accepted"] == "reports may wait" and not reports["counts"]
    (row,) = (each for each in report["services"] if each["service"] == "default/search")
    assert 12 <= row["failures"]["drain"]["seconds"] <= 18


@pytest.mark.integration
def test_the_saved_patches_remove_their_finding():
    assert orrery(["check", "app.yaml", "check.yaml", "fixes.yaml", "--quick", "--fail-on", "one-replica"]) == 0


@pytest.fixture
def data(tmp_path):
    with tarfile.open("data.tar.gz") as archive:
        archive.extractall(tmp_path)
    return tmp_path / "data"


@pytest.mark.integration
def test_the_killed_class_continues_with_its_votes_codes_and_points(data, tmp_path):
    with closing(classroom.start(tmp_path, "--demo", *LESSONS, "--data", str(data))) as server:
        presenter = Member(server, presents=True)
        playing = presenter.lesson
        assert (playing["lesson"]["title"]["en"], playing["question"]["phase"]) == ("One vote", "voting")
        listed = presenter.http.post("/api/class/list", content=Path("list.csv").read_bytes()).json()
        assert tuple(each["code"] for each in listed["students"]) == CODES
        assert [exam["is_open"] for exam in listed["exams"] if exam["title"]["en"] == "Quiz"] == [True]
        votes = []
        for code in CODES:
            student = Member(server)
            student.http.post("/api/access/code", json={"code": code}).raise_for_status()
            votes.append(student.http.get("/api/lesson/vote").json()["options"])
        assert votes == [[1], [0], [None]]
        points = rows_of(presenter.http.get("/api/class/points.csv").text)
        assert [row["points"] for row in points if row["exam"] == "Quiz"] == ["5", "", ""]
        assert "own-settings" in presenter.http.get("/api/courses").text
        until(lambda: presenter.http.get("/api/objects").is_success)
        cart = {"resource": "deployments", "namespace": "shop", "name": "cart"}
        assert presenter.http.get("/api/object", params=cart).is_success
        assert any(mark["kind"] == "fault" and "worker-1" in str(mark) for mark in server.get("/api/marks")[1])
