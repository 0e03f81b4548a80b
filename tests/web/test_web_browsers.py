"""A class whose clusters run in browsers. The browser's server runs here, in CPython, and the test is the page."""

import asyncio
import json
from typing import Any

import pytest
from waiting import HANG_S, until, until_async
from websockets.sync.client import connect

import classroom
from classroom import Member
from orrery.run.documents import new_run
from orrery.site.browser.server import BrowserServer
from orrery.site.browser.settings import SiteSettings
from orrery.teaching.lessons.clusters import cluster_of

pytestmark = pytest.mark.integration

EXERCISE = """
format: exercise/1
id: label
title: A label
task: Label cp-1.
start: {cluster: small}
goals: [{id: has, text: It has the label, check: "'done' in objects['nodes/cp-1'].metadata.labels"}]
hints: [{text: Use kubectl label.}]
solutions: [[{run: kubectl label node cp-1 done=SECRET}]]
"""


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    folder = tmp_path_factory.mktemp("class")
    (folder / "label.yaml").write_text(EXERCISE)
    (folder / "small.yaml").write_text("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1}")
    files = ("--lesson", str(folder / "label.yaml"), "--config", str(folder / "small.yaml"))
    live = classroom.start(folder, "--in-browser", *files)
    yield live
    live.close()


@pytest.fixture(scope="module")
def presenter(server):
    return Member(server, presents=True)


class Browser:
    def __init__(self, student: Member, folder, holder: str) -> None:
        self.http, self.holder, self.replies, self.frames = student.http, holder, {}, []
        settings = SiteSettings(run=new_run(1, cluster_of("small"), 0)).text()
        self.worker = BrowserServer(settings, str(folder), self, student.http.get("/api/access").json()["person"])

    def reply(self, number, status, headers, body):
        self.replies[number] = status, json.loads(body)

    def text(self, number, text):
        self.frames.append(text)

    def closed(self, number, code, reason):
        pass

    async def ask(self, address: str, body: Any = None) -> Any:
        self.worker.request("1", "GET" if body is None else "POST", address, "" if body is None else json.dumps(body))
        await until_async(lambda: self.replies)
        status, answer = self.replies.pop("1")
        assert status == 200, answer
        return answer

    async def has_passed(self) -> bool:
        return "passed_at=None" not in (await self.ask("/api/own/attempts"))["label"]

    async def made_branch(self) -> Any:
        first = (await self.ask("/api/branches"))[0]
        return first["state"] != "making" and first

    async def report(self, *, takes: bool = False):
        report = await self.ask("/api/own/report?exercise=label")
        return self.http.post("/api/browser/report", json={"holder": self.holder, "takes": takes, "report": report})

    async def take(self) -> str:
        task = self.http.post("/api/browser/task", json={"exercise": "label", "holder": self.holder})
        assert "SECRET" not in task.raise_for_status().text
        branch = (await self.ask("/api/own/take", task.json()))["branch"]
        (await self.report(takes=True)).raise_for_status()
        return branch

    async def type(self, branch: str, line: str, printed: str) -> None:
        self.frames.clear()
        self.worker.open(line, f"/ws/terminal?branch={branch}")
        self.worker.send(line, json.dumps({"type": "line", "text": line}))
        await until_async(lambda: printed in "".join(self.frames))


def row_of(presenter: Member, student: Member) -> dict[str, Any]:
    number = student.http.get("/api/exercises").json()["student"]
    rows = presenter.http.get("/api/roster").json()["exercises"][0]["rows"]
    return next(row for row in rows if row["student"] == number)


def labels_in(member: Member, branch: str) -> str:
    return member.http.get("/api/object", params={"resource": "nodes", "name": "cp-1", "branch": branch}).text


def test_an_attempt_moves_between_browser_and_server_and_is_checked_by_replay(server, presenter, tmp_path):
    async def work():
        student = Member(server)
        browser = Browser(student, tmp_path, "laptop")
        await browser.worker.start()
        branch = await browser.take()
        assert len(presenter.http.get("/api/branches").json()) == 1
        await browser.type(branch, "kubectl label node cp-1 first=step", "labeled")
        await browser.ask(f"/api/exercise/help?branch={branch}", {})
        (await browser.report()).raise_for_status()
        row = row_of(presenter, student)
        assert (row["is_in_browser"], row["branch"], row["hints_used"], row["is_passed"]) == (True, "", 1, False)
        shown = presenter.http.post("/api/roster/show", json={"exercise": "label", "student": row["student"]})
        assert "first" in labels_in(presenter, shown.json()["branch"])
        assert "Move to the server" in student.http.post("/api/exercise", json={"action": "undo"}).text

        on_server = student.http.post("/api/exercise", json={"action": "open", "exercise": "label"}).json()["branch"]
        assert "first" in labels_in(student, on_server) and row_of(presenter, student)["hints_used"] == 1
        assert (await browser.report()).status_code == 409

        back = await browser.take()
        assert back != branch and row_of(presenter, student)["branch"] == ""
        await browser.type(back, "kubectl get node cp-1 --show-labels", "first=step")
        await browser.type(back, "kubectl label node cp-1 done=yes", "labeled")
        await until_async(browser.has_passed)
        await browser.ask("/api/exercise", {"action": "restart", "exercise": "label"})  # before the server knows
        (await browser.report()).raise_for_status()
        assert row_of(presenter, student)["check"] == "waiting"
        until(lambda: row_of(presenter, student)["check"] != "waiting")
        (await browser.report()).raise_for_status()
        row = row_of(presenter, student)
        assert (row["check"], row["is_passed"], row["met"]) == ("", True, ["has"])
        handed = student.http.post("/api/exercises/hand-in", json={"name": "A"})
        (tmp_path / "in.json").write_text(handed.json()["text"])
        browser.worker._manager.close()

    asyncio.run(work())
    files = (tmp_path / "in.json", "--lesson", server.folder / "label.yaml", "--csv", tmp_path / "grades.csv")
    graded = server.cli("grade", *map(str, files))
    assert graded.stdout.splitlines()[1].split()[:2] == ["A", "1"], graded


def test_a_student_has_the_name_of_their_last_own_branch_but_not_that_of_a_fork(server):
    student = Member(server)
    for query, name in (("", "first"), ("", "Hana"), ("?fork=true", "what if")):
        student.http.post(f"/api/browser/branch{query}", json={"name": name}).raise_for_status()
    assert student.http.get("/api/access").json()["name"] == "Hana"


def test_a_branch_in_the_browser_has_the_digest_of_one_on_the_server(server, tmp_path):
    async def work():
        student = Member(server)
        browser = Browser(student, tmp_path, "laptop")
        await browser.worker.start()
        asked = {"name": "mine", "t_ns": student.http.get("/api/branches").json()[0]["now_ns"]}
        made = await browser.ask("/api/open", student.http.post("/api/browser/branch", json=asked).json())
        own = await until_async(browser.made_branch)
        browser.worker._manager.close()
        assert (own["id"], own["name"]) == (made["id"], "mine")
        assert own["owner"] == student.http.get("/api/access").json()["person"]
        student.http.post("/api/fork", json=asked).raise_for_status()
        assert own["digest"] == until(lambda: student.http.get("/api/branches").json()[-1]["digest"])

    asyncio.run(work())


def test_a_claim_that_the_replay_does_not_confirm_earns_nothing(server, presenter):
    student = Member(server)
    attempt = {"exercise": "label", "seed": 1, "epoch_s": 10**9, "inputs": [], "until_ns": 10**9, "until_steps": 0}
    progress = {"met": ["has", "made-up"], "points": 99, "passed_at": [1, 1, 1], "help": {"hints": [0, 0, 7]}}

    def report(member, holder, **changed):
        texts = {"attempt": json.dumps(attempt | changed), "progress": json.dumps(progress)}
        return member.http.post("/api/browser/report", json={"holder": holder, "takes": False, "report": texts})

    report(student, "laptop").raise_for_status()
    row = row_of(presenter, student)
    assert (row["met"], row["claimed"], row["hints_used"], row["check"]) == ([], ["has"], 1, "waiting")
    until(lambda: row_of(presenter, student)["check"] == "differs")
    report(student, "laptop").raise_for_status()
    assert not row_of(presenter, student)["is_passed"] and row_of(presenter, student)["check"] == "differs"
    refused = [report(student, "phone"), report(presenter, "desk"), report(student, "laptop", seed=-1)]
    assert [each.status_code for each in refused] == [409, 403, 422]
    assert "no exercise 'other'" in report(student, "laptop", exercise="other").text


def test_a_page_that_is_away_gets_the_lesson_and_the_branches_but_no_run(server, presenter):
    with connect(f"ws://127.0.0.1:{server.port}/ws") as socket:
        socket.send(json.dumps({"type": "hello", "is_away": True}))
        assert {json.loads(socket.recv(HANG_S))["type"] for _ in range(2)} == {"lesson", "branches"}
        presenter.http.post("/api/branch", json={"id": "main", "action": "rename", "name": "today"}).raise_for_status()
        assert json.loads(socket.recv(HANG_S))["branches"][0]["name"] == "today"
