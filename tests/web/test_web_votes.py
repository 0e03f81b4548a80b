"""Who can vote, how often, and that an accepted vote is kept."""

import hashlib
import json
from pathlib import Path

import pytest
from class_in_process import ClassInProcess
from full_disk import full_disk
from live_server import SMALL_CLUSTER
from waiting import until
from websockets.sync.client import connect

import classroom
from classroom import Member

LESSON = """\
format: lesson/1
title: Week 1
parts:
- title: Pods
  minutes: 2
  steps:
  - start: {cluster: small}
    question: {ask: "How many?", options: [{text: 1/2, right: "false"}, {text: all, right: "true"}]}
    say: All of them.
"""


@pytest.fixture
def room(tmp_path: Path) -> ClassInProcess:
    return ClassInProcess(tmp_path)


def test_a_class_votes_and_its_data_folder_has_the_votes(tmp_path):
    (tmp_path / "week.yaml").write_text(LESSON)
    server = classroom.start(tmp_path, SMALL_CLUSTER, "--lesson", str(tmp_path / "week.yaml"))
    try:
        presenter, first, second = Member(server, presents=True), Member(server), Member(server)
        presenter.send("start", id=presenter.http.get("/api/lessons").json()["lessons"][0]["id"])
        assert presenter.arrive(0)["question"]["phase"] == "voting"
        assert first.vote(0).is_success and first.vote(1).is_success
        kept = tmp_path / f"data/orrery/classes/{server.port}/lessons.json"
        kept.with_suffix(".json.partial").mkdir()  # the file cannot be written now
        assert second.vote(1).is_success and presenter.lesson["problem"]
        kept.with_suffix(".json.partial").rmdir()
        until(lambda: not presenter.lesson["problem"])
        [ballot] = json.loads(kept.read_text())["teaching"]["ballots"].values()
        assert [*ballot["rounds"][0]["votes"].values()] == [1, 1]
        with connect(f"ws://127.0.0.1:{server.port}/ws", proxy=None, max_size=None, max_queue=None) as page:
            page.send(json.dumps({"type": "hello", "branch": "main"}))
            assert until(lambda: presenter.lesson["desk"]["pages"]) == 1
        assert presenter.send("next")["question"]["phase"] == "closed" and first.vote(0).status_code == 422
        assert [each["votes"] for each in first.lesson["question"]["options"]] == [[0], [2]]
        assert ",A,'1/2,,0," in presenter.http.get("/api/lesson/votes.csv").text
    finally:
        server.close()
    assert "How many?" in kept.read_text()
    assert not list((tmp_path / "state").glob("*.json"))


@pytest.mark.integration
def test_made_up_cookies_do_not_vote(room):
    device = room.device()
    given = device.cookies["orrery-voter-8000"]
    assert device.vote(1).is_success
    for made_up in ("x", "x.y", f"x{given}", f"{given}x", "x."):
        device.cookies.clear()
        device.cookies.set("orrery-voter-8000", made_up)
        assert device.vote(0).status_code == 403
    assert room.presenter.split == [0, 1]


def test_a_device_of_an_earlier_release_keeps_its_vote_and_can_vote_again(room):
    room.lessons.teaching.ballot.cast(hashlib.sha256(b"voted").hexdigest()[:24], 1, 0)
    voted, waiting = (room.device({"orrery-voter-8000": name}) for name in ("voted", "waiting"))
    assert [each.ask("lesson/vote")["options"] for each in (voted, waiting)] == [[0], [None]]
    assert voted.vote(1).is_success and room.presenter.split == [0, 1]


@pytest.mark.integration
def test_a_class_that_moves_to_another_port_knows_its_devices(room, tmp_path):
    device = room.device()
    room.take_exam(device)
    device.vote(1).raise_for_status()
    moved = ClassInProcess(tmp_path).device(device.cookies, port=8001)
    assert moved.ask("lesson/vote")["options"] == [1]
    assert moved.ask("access")["person"] == device.ask("access")["person"]


@pytest.mark.integration
def test_each_code_has_one_vote_which_is_stored_without_its_student(room, tmp_path):
    early, other = room.device(), room.device()
    assert early.vote(0).is_success and other.vote(0).is_success
    hana, bo = room.load_list()
    assert room.device().vote(1).json()["error"]["field"] == "code"
    early.do("access/code", code=hana).raise_for_status()
    for device in (early, room.device(code=hana), room.device(code=bo)):
        device.vote(1).raise_for_status()
    assert room.presenter.split == [1, 2] and room.device(code=hana).ask("lesson/vote")["options"] == [1]
    votes, people = ((tmp_path / name).read_text() for name in ("lessons.json", "people.json"))
    assert not any(each in votes for each in (hana, '"0071"', "김하나", early.ask("access")["person"]))
    assert not any(voter in people for voter in room.lessons.teaching.ballot.rounds[0].votes)


@pytest.mark.integration
def test_a_vote_on_a_full_disk_is_saved_when_there_is_room(room, tmp_path):
    device = room.device()
    with full_disk():
        device.vote(1).raise_for_status()
        room.save_again()
        assert "No space" in room.presenter.ask("lesson")["playing"]["problem"]["en"]
    room.save_again()
    assert room.presenter.ask("lesson")["playing"]["problem"] is None
    assert ClassInProcess(tmp_path).presenter.split == [0, 1]


@pytest.mark.integration
def test_votes_that_were_not_saved_are_saved_when_the_server_stops(room, tmp_path):
    with full_disk():
        room.device().vote(1).raise_for_status()
        room.presenter.do("lesson", action="end").raise_for_status()
    room.lessons.stop()
    assert ",B,all,,1," in ClassInProcess(tmp_path).presenter.get("/api/lesson/votes.csv").text
