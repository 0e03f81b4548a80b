"""A lesson on a server: its steps, its votes, and what survives a crash."""

import contextlib
import csv
import gzip
import io
import json
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest
from live_server import SMALL_CLUSTER, LiveServer
from waiting import HANG_S, until
from websockets.sync.client import connect

import classroom
from classroom import Member

pytestmark = pytest.mark.integration

LESSON = """\
format: lesson/1
title: =SUM(A1)
parts:
- title: Pods
  minutes: 2
  detours: [rest-api]
  steps:
  - do: [{run: kubectl run a --image=nginx:1.27}, {wait: apps.a.ready == 1}]
    say: A Pod runs.
    notes: PRIVATE-NOTE
  - question:
      ask: Does it survive?
      options:
      - text: "no"
        right: apps.a.running == 0
        why: PRIVATE-REASON
        instead: {say: It stops., do: [{fault: crash-host, host: "worker-*"}]}
      - {text: "yes", right: apps.a.running == 1}
    do: [{fault: crash-host, host: "cp-*"}, {wait: 2s}]
    say: PRIVATE-OUTCOME
- title: Table
  minutes: 1
  steps:
  - say: What works?
    table:
      title: Down
      rows: [{title: etcd, do: [{fault: crash-process, component: "*/etcd"}]}]
      columns: [{title: leader, check: "leaders.etcd != ''"}, {title: members, check: size(etcd.members) == 3}]
"""


@contextlib.contextmanager
def watching(server: LiveServer, branch: str) -> Iterator[object]:
    """Time passes in a branch only while a page shows it."""
    with connect(f"ws://127.0.0.1:{server.port}/ws", proxy=None, max_size=None, max_queue=None) as socket:
        socket.send(json.dumps({"type": "hello", "branch": branch}))
        yield socket


def test_a_class_votes_and_the_lesson_survives_a_crash(tmp_path: Path) -> None:
    (tmp_path / "mine.yaml").write_text(LESSON)
    arguments = (SMALL_CLUSTER, "--lesson", str(tmp_path / "mine.yaml"))
    server = classroom.start(tmp_path, *arguments)
    try:
        presenter, (first, second) = Member(server, presents=True), (Member(server), Member(server))
        own = second.http.post("/api/access/branch", json={"name": "mine"}).json()["id"]
        mine = presenter.http.get("/api/lessons").json()["lessons"][0]["id"]
        assert first.http.post("/api/lesson", json={"action": "start", "id": mine}).status_code == 403
        presenter.send("start", id=mine)
        assert presenter.arrive(0)["desk"]["notes"]["en"] == "PRIVATE-NOTE"
        presenter.send("next")
        playing = presenter.arrive(1)
        script = presenter.http.get("/api/lesson/script", params={"id": mine}).json()
        pods, table, *branches = (f"/api/prepared/{each['key']}" for each in script["sections"])
        sent = [gzip.decompress(first.http.get(f"{pods}/{name}").content) for name in ("0", "1", "1-details")]
        assert b"Does it survive?" in sent[1] and not any(b"PRIVATE" in each or b"crash-host" in each for each in sent)
        later = [f"{pods}/2", f"{pods}/2-details", f"{table}/0", *(f"{each}/0" for each in branches)]
        assert {first.http.get(each).status_code for each in (*later, f"/api/lesson/script?id={mine}")} == {403}
        assert first.http.get("/api/lesson/script?id=raft").is_success

        assert [each.status_code for each in (first.vote(1), first.vote(0), second.vote(0))] == [200] * 3
        assert first.vote(2).status_code == 422
        asked = {"question": playing["question"]["id"], "round": 1, "option": 0}
        assert httpx.post(f"{server.address}/api/lesson/vote", json=asked, trust_env=False).status_code == 403
        assert presenter.lesson["desk"]["split"] == [[2, 0]]
        with watching(server, playing["branch"]) as socket:
            told = socket.recv() + socket.recv() + first.http.get("/api/lesson").text
        assert "Does it survive?" in told and "PRIVATE" not in told + first.http.get("/api/lessons").text
        assert [(each["votes"], each["right"]) for each in first.lesson["question"]["options"]] == [([], None)] * 2
        assert first.http.get("/api/lesson/votes.csv").status_code == 403
        assert "lesson/vote" not in server.log.read_text()
        fault = {"fault": "crash-host", "host": "cp-1"}
        assert "while the class votes" in second.http.post(f"/api/fault?branch={own}", json=fault).text
        cookie = {"cookie": "; ".join(map("=".join, second.http.cookies.items()))}
        address = f"ws://127.0.0.1:{server.port}/ws/terminal?branch={own}"
        with connect(address, proxy=None, additional_headers=cookie) as terminal:
            terminal.send(json.dumps({"type": "line", "text": "kubectl get nodes"}))
            assert any("while the class votes" in terminal.recv(timeout=HANG_S) for _ in range(10))
        with watching(server, own) as socket:
            stopped_ns = json.loads(next(text for text in socket if '"snapshot"' in text[:30]))["now_ns"]
            presenter.send("again")
            assert first.vote(1, round=1).status_code == 422 and first.vote(1).status_code == 200
            assert second.http.get(f"/api/recording?branch={own}").json()["now_ns"] == stopped_ns

        server.process.kill()
        server.process.wait()
        server = classroom.start(tmp_path, *arguments, earlier=server)
        first.http.get("/")
        assert first.http.get("/api/lesson/vote").json()["options"] == [0, 1]
        assert first.vote(1).status_code == second.vote(1).status_code == 200
        assert presenter.arrive(1)["desk"]["split"] == [[2, 0], [0, 2]]

        assert presenter.send("next")["question"]["phase"] == "closed" and first.vote(0).status_code == 422
        assert "while the class votes" in second.http.post(f"/api/fault?branch={own}", json=fault).text
        assert [each["votes"] for each in first.lesson["question"]["options"]] == [[2, 0], [0, 2]]
        presenter.send("next")
        answered = presenter.arrive(2)
        wrong, right = first.lesson["question"]["options"]
        assert (wrong["right"], wrong["why"]["en"], right["right"]) == (False, "PRIVATE-REASON", True)
        rows = list(csv.reader(io.StringIO(presenter.http.get("/api/lesson/votes.csv").content.decode("utf-8-sig"))))
        assert [row[1:2] + row[4:] for row in rows[1:]] == [
            ["'=SUM(A1)", "A", "no", "no", "2", "0"], ["'=SUM(A1)", "B", "yes", "yes", "0", "2"],
        ]

        assert first.http.get(f"{pods}/2").is_success and first.http.get(f"{branches[0]}/0").status_code == 403
        assert presenter.send("branch")["away"]["en"] == "no" and first.http.get(f"{branches[0]}/0").is_success
        assert presenter.send("return")["shown"]["key"] == answered["shown"]["key"]
        copy = presenter.arrive(2)["branch"]
        presenter.send("leave")
        assert until(lambda: (found := presenter.lesson)["is_live"] and found)["branch"] == copy
        assert not presenter.send("return")["is_live"]
        presenter.send("next")
        presenter.arrive(3)
        assert presenter.send("guess", column=1)["table"]["rows"][0]["guesses"] == [None, True]
        presenter.send("next")
        assert until(lambda: presenter.lesson["table"]["rows"][0]["results"]) == [False, True]
        branch = presenter.arrive(3)["branch"]
        presenter.http.post(f"/api/fault?branch={branch}", json=fault).raise_for_status()
        until(lambda: presenter.lesson["is_live"])
        presenter.send("restart")
        assert presenter.arrive(3)["branch"] != branch
        assert presenter.send("next")["is_over"] and presenter.send("next") is None
        until(lambda: [each["id"] for each in presenter.http.get("/api/branches").json()] == ["main", own])
        assert presenter.http.get("/api/lessons").json()["has_votes"]
    finally:
        server.close()
