"""The class, hand-in, run, lesson and cluster in `9d339b7cb` give what their README states, at any age."""

import csv
import os
import re
import tarfile
import time
from contextlib import closing
from pathlib import Path

import pytest
from terminal_client import TerminalClient
from waiting import until

import classroom
from classroom import Member
from orrery.cli.application import run as orrery
from orrery.cluster.load import load
from orrery.kernel import SECOND
from orrery.run.documents import read_run
from orrery.run.simulation import Simulation
from orrery.runner.storage.checksums import checked, has_checksum, with_checksum
from orrery.runner.storage.recording_files import last_state
from orrery.teaching.lessons.reading import load as load_lesson

pytestmark = pytest.mark.integration

SAMPLES = Path(__file__).with_name("9d339b7cb")
MAIN_RUN = "21f05a6465c950c8"
AGE_S = 200 * 24 * 3600
STORED_TIME = re.compile(rb'("(?:created|begun|opened|end)_s":)(\d+)')
CREATED = (("pods", "default", "hello"), ("deployments", "shop", "api-visitors"),
           ("horizontalpodautoscalers", "shop", "api"))


@pytest.fixture(autouse=True)
def _in_the_folder(monkeypatch):
    monkeypatch.chdir(SAMPLES)


@pytest.fixture
def old_data(tmp_path):
    """The data folder, with its files' times and the times in them moved back by 200 days."""
    with tarfile.open("data.tar.gz") as archive:
        archive.extractall(tmp_path)
    for path in (tmp_path / "data").rglob("*"):
        if path.name.endswith((".json", ".json.copy")):
            text = path.read_bytes()
            older = STORED_TIME.sub(lambda found: b"%s%d" % (found[1], int(found[2]) - AGE_S), checked(text))
            path.write_bytes(with_checksum(older) if has_checksum(text) else older)
        os.utime(path, (time.time() - AGE_S,) * 2)
    return tmp_path / "data"


def graded(tmp_path, file, *options, code=0):
    outputs = ["--csv", str(tmp_path / "out.csv"), "--gradebook", str(tmp_path / "book.csv")]
    for table in tmp_path.glob("*.csv"):
        table.unlink()
    assert orrery(["grade", str(file), "--lesson", "exam.yaml", *outputs, *options]) == code
    (details,), (booked,) = (
        csv.DictReader((tmp_path / name).read_text(encoding="utf-8-sig").splitlines())
        for name in ("out.csv", "book.csv")
    )
    return details, booked


def check_stories(records):
    titles = " | ".join(each["title"]["en"] for each in records if each["type"] == "narrative")
    assert all(word in titles for word in ("hello", "worker-2", "api-visitors", "Autoscaler")), titles


def test_the_hand_in_keeps_its_points_and_is_marked_as_unverified(tmp_path, capsys):
    details, booked = graded(tmp_path, "hand-in.json")
    assert [details[f"three-objects/{goal}"] for goal in ("settings", "scaled", "exposed")] == ["2", "3", "0"]
    assert [booked[key] for key in ("id", "name", "total", "note")] == ["0001", "Student A", "5", "unverified"]
    assert " of 7 " in capsys.readouterr().out


def test_the_run_and_its_link_have_all_four_actions():
    link, document = Path("run.link").read_text().strip(), read_run(Path("run.json").read_text(encoding="utf-8"))
    assert read_run(link.partition("#run=")[2]) == document.model_copy(update={"name": ""})
    assert orrery(["replay", link]) == 0
    run = Simulation(document.seed, document.cluster(), epoch_s=document.epoch_s)
    run.kernel.inbox.replay(document.taken(), until_ns=document.until_ns)
    run.store.settle()
    assert not run.store.records["host/worker-2"].up
    terminal = TerminalClient(run)
    for resource, namespace, name in CREATED:
        assert terminal.run(f"kubectl get {resource} {name} -n {namespace} -o name").strip().endswith(f"/{name}")


def test_the_recorded_lesson_repeats_the_four_actions():
    assert orrery(["lesson", "check", "recorded.yaml", "--seeds", "1"]) == 0
    (part,) = load_lesson(Path("recorded.yaml")).lesson.parts
    first, second, third = (step.model_dump_json(include={"do"}) for step in part.steps)
    assert "hello" in first and "worker-2" in second and "api-visitors" in third and "autoscale" in third


def test_the_clusters_images_work_and_fail_as_defined():
    terminal = TerminalClient(Simulation(7, load(Path("cluster.yaml"))))

    def start(name, image):
        terminal.run(f"kubectl run {name} --image={image} --port=8080 --expose")
        terminal.run(f"kubectl wait --for=condition=Ready pod/{name} --timeout=60s", limit_s=70)

    def ask(address):
        line = f"kubectl exec client -- curl -s -o /dev/null -w '%{{http_code}} %{{time_total}}' {address}"
        status, seconds = terminal.run(line).split()[:2]
        return int(status), float(seconds)

    start("client", "nginx:1.27")
    start("front", "course/front:v1")
    start("broken", "course/front:v3")
    terminal.wait(3)
    assert (ask("front:8080")[0], ask("front:8080/healthz")[0]) == (500, 200)
    start("back", "course/back:v1")
    terminal.wait(10)
    status, seconds = ask("front:8080")
    assert status == 200 and ask("broken:8080")[0] == 500
    assert seconds >= 0.2 / 4 > ask("front:8080/healthz")[1], "a worker's four CPUs share the work"


def test_the_killed_class_has_everything_after_200_days(old_data, tmp_path, capsys):
    lessons = ("--lesson", "exam.yaml", "--lesson", "vote.yaml")
    with closing(classroom.start(tmp_path, "--demo", *lessons, "--data", str(old_data))) as server:
        presenter, student = Member(server, presents=True).http, Member(server).http
        for path, name in (("class/points.csv", "points.csv"), ("lesson/votes.csv", "votes.csv")):
            assert presenter.get(f"/api/{path}").content.splitlines() == Path(name).read_bytes().splitlines()
        listed = presenter.get("/api/class").json()
        assert [each["code"] for each in listed["students"]] == ["WCQC-VKVP-SCDM", "VJVS-DNZF-CVPD"]
        (task,) = presenter.get("/api/roster").json()["exercises"]
        assert [(row["name"], row["met"]) for row in task["rows"]] == [("Student A", ["settings", "scaled"])]

        branches = {each["id"]: each for each in presenter.get("/api/branches").json()}
        assert (branches["b3"]["name"], branches["b3"]["parent"]) == ("No crash", "main")
        assert 14 * SECOND < branches["b3"]["forked_ns"] < 14.3 * SECOND
        assert "Three objects" not in student.get("/api/branches").text, "the closed exam's task"
        assert "b1" in branches and student.get("/api/objects?branch=b1").is_client_error

        def has(branch, resource, namespace, name):
            until(lambda: presenter.get(f"/api/objects?branch={branch}").is_success)
            asked = {"branch": branch, "resource": resource, "namespace": namespace, "name": name}
            return presenter.get("/api/object", params=asked).is_success

        objects = (*CREATED, ("configmaps", "default", "only-here"))
        assert [has("main", *each) for each in objects] == [True, True, True, False]
        assert [has("b3", *each) for each in objects] == [True, False, False, True]
        presenter.post("/api/clock?branch=main", json={"virtual_s": 2}).raise_for_status()

        student.post("/api/access/code", json={"code": "WCQC-VKVP-SCDM"}).raise_for_status()
        handed = student.post("/api/exercises/hand-in", json={"name": "A", "exam": listed["exams"][0]["id"]})
        (tmp_path / "again.json").write_text(handed.raise_for_status().json()["text"], encoding="utf-8")
        assert "default/web-*" in handed.json()["text"], "the placements, from the recording"

    state = last_state(old_data / "runs" / MAIN_RUN / "recording")
    assert state["now_ns"] > 32 * SECOND
    assert not next(each for each in state["records"] if each["id"] == "host/worker-2")["up"]
    check_stories(state["records"])

    with_key = ("--data", str(old_data))
    booked = graded(tmp_path, tmp_path / "again.json", *with_key)[1]
    assert (booked["id"], booked["total"], booked["note"]) == ("0001", "5", "")
    assert graded(tmp_path, "hand-in.json", *with_key, code=1)[1]["total"] == ""
    assert "--allow-unverified" in capsys.readouterr().out
