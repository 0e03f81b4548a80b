"""The class of release 94ab0748 that was killed during a vote. Its votes and people were in the state folder."""

import json
import shutil
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from types import SimpleNamespace

import pytest
from live_server import LiveServer
from waiting import HANG_S, until
from websockets.sync.client import ClientConnection, connect

import classroom
from classroom import Member
from orrery.bench.ports import free_port
from orrery.server.classroom.teaching import ClassroomFile
from orrery.server.classroom.views import class_view, presenter_view

pytestmark = pytest.mark.integration

SAMPLES = Path(__file__).with_name("94ab0748")
COMMAND = ("--config", str(SAMPLES / "cluster.yaml"), "--lesson", str(SAMPLES / "week.yaml"))


def student(server: LiveServer, name: str) -> Member:
    """Their page is still open."""
    member = Member(server)
    member.http.cookies.clear()
    for cookie, value in json.loads((SAMPLES / "cookies.json").read_text())[name].items():
        member.http.cookies.set(cookie.replace("19400", str(server.port)), value, domain="127.0.0.1")
    return member


@contextmanager
def typed(member: Member, branch: str, line: str) -> Iterator[ClientConnection]:
    cookie = {"cookie": member.http.build_request("GET", "/").headers["cookie"]}
    address = f"ws://127.0.0.1:{member.http.base_url.port}/ws/terminal?branch={branch}"
    with connect(address, proxy=None, additional_headers=cookie) as terminal:
        terminal.send(json.dumps({"type": "line", "text": line}))
        yield terminal


def roster(presenter: Member) -> list[tuple]:
    [exercise] = presenter.http.get("/api/roster").json()["exercises"]
    return [(row["name"], row["is_passed"], row["met"], row["hints_used"]) for row in exercise["rows"]]


def check_class(server: LiveServer) -> tuple[Member, Member]:
    presenter, hana, bo = Member(server, presents=True), student(server, "solved"), student(server, "unsolved")
    playing = presenter.lesson
    assert (playing["lesson"]["title"]["en"], playing["question"]["phase"]) == ("Week 3", "voting")
    assert [each.http.get("/api/lesson/vote").json()["options"] for each in (bo, hana)] == [[0], [1]]
    assert bo.vote(0).is_success and presenter.lesson["desk"]["split"] == [[1, 1]]
    assert roster(presenter) == [("김하나", True, ["serves", "spare"], 0), ("Bo O'Neil", False, ["serves"], 1)]
    return presenter, bo


def test_votes_stay_with_their_options_although_the_built_in_lesson_has_changed(tmp_path: Path) -> None:
    """A class keeps its own copy of the lesson. Here that copy claims to be the lecture, whose options differ."""
    with tarfile.open(SAMPLES / "class.tar.gz") as archive:
        state = json.load(archive.extractfile(next(each for each in archive if "lessons-19400" in each.name)))
    state["teaching"]["id"] = "lecture"
    [ballot] = state["teaching"]["ballots"].values()
    ballot["rounds"][0]["hands"] = [0, 5]
    (tmp_path / "lessons.json").write_text(json.dumps(state))
    kept = ClassroomFile(tmp_path / "lessons.json").state
    view = presenter_view(kept.teaching, class_view(kept.teaching, lambda section: "", ""), 0, 0.0)
    assert view.question.options[1].text.en == "Three" and view.desk.split == ((1, 6),)
    kept.end_lesson()
    assert [(row[5].en, row[7]) for row in kept.rows()][-1] == ("Three", 6)


def test_the_killed_class_continues_and_a_copy_of_its_data_has_everything(tmp_path: Path) -> None:
    with tarfile.open(SAMPLES / "class.tar.gz") as archive:
        archive.extractall(tmp_path / "archive")
    ports = SimpleNamespace(port=free_port(), kube_port=free_port())
    (tmp_path / "state").mkdir()
    for path in (tmp_path / "archive/state/orrery").iterdir():
        shutil.copy(path, tmp_path / "state" / path.name.replace("19400", str(ports.port)))
    data = tmp_path / "archive/data"

    server = classroom.start(tmp_path, *COMMAND, "--data", str(data), earlier=ports)
    try:
        check_class(server)
    finally:
        server.process.kill()
        server.process.wait()

    elsewhere = tmp_path / "another machine"
    shutil.copytree(data, elsewhere / "copy")
    server = classroom.start(elsewhere, *COMMAND, "--data", str(elsewhere / "copy"))
    try:
        presenter, bo = check_class(server)
        presenter.send("end")
        opened = bo.http.post("/api/exercise", json={"action": "open", "exercise": "bakery"})
        branch = opened.raise_for_status().json()["branch"]
        bo.http.post(f"/api/control?branch={branch}", json={"action": "factor", "factor": 10}).raise_for_status()
        with typed(bo, branch, "kubectl scale deployment -l shop=yes --replicas=2"):
            until(lambda: roster(presenter)[1] == ("Bo O'Neil", True, ["serves", "spare"], 1))
        until(lambda: presenter.http.get("/api/objects").is_success)
        for resource, name in (("deployments", "hello"), ("configmaps", "note"), ("pods", "own")):
            asked = {"resource": resource, "name": name, "namespace": "default"}
            assert presenter.http.get("/api/object", params=asked).is_success
        presenter.http.post("/api/control", json={"action": "mode", "mode": "real-time"}).raise_for_status()
        with typed(presenter, "main", "kubectl wait --for=condition=Ready pod/own; kubectl logs own") as terminal:
            assert any("ready to serve" in terminal.recv(HANG_S) for _ in range(20)), "the run defines its image"
    finally:
        server.close()
