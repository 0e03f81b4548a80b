"""Exercises on a server with a class: attempts, what they refuse, the roster, exams, and a restart of the server."""

import contextlib
import json
import ssl
from base64 import b64decode
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
import yaml
from http_clients import http_client
from live_server import SMALL_CLUSTER, LiveServer
from waiting import until
from websockets.sync.client import connect

import classroom
from classroom import Member
from orrery.runner.storage.recording_files import last_state

pytestmark = pytest.mark.integration

EXERCISE = """\
format: exercise/1
id: two-pods
title: Two Pods
vary: {app: [shop, blog]}
task: Run two Pods of ${{ saved.app }}.
start:
  cluster: small
  do: [{run: kubectl create deployment web --image=nginx:1.27}, {wait: apps.web.ready == 1}]
problem: [{run: kubectl scale deployment web --replicas=0 && echo SECRET-CAUSE}, {wait: apps.web.ready == 0}]
goals:
- {id: runs, text: "${{ saved.app }} runs", check: apps.web.ready >= 1}
- id: survives
  text: It survives the loss of a Pod
  needs: [runs]
  after: [{run: "kubectl delete --wait=false $(kubectl get pods -o name | head -1)"}]
  check: objects['deployments/web'].spec.replicas >= 2
hints: [{text: Count the Pods.}, {text: Scale it.}]
"""
LESSON = """\
format: lesson/1
title: With an exercise
parts: [{title: Practice, minutes: 5, steps: [{exercise: exercise.yaml}]}]
"""
QUESTION = """\
format: lesson/1
title: With a question
parts:
- title: Pods
  minutes: 2
  steps:
  - start: {cluster: small}
    question: {ask: "How many?", options: [{text: one, right: "false"}, {text: all, right: "true"}]}
    say: All of them.
"""


class Student(Member):
    """`branch`: that of the last answer."""

    branch = ""

    def ask(self, action: str, **fields: Any) -> httpx.Response:
        reply = self.http.post("/api/exercise", json={"action": action, "exercise": "two-pods", **fields})
        self.branch = reply.json().get("branch") or self.branch
        return reply

    def post(self, path: str, **body: Any) -> httpx.Response:
        return self.http.post(f"/api/{path}?branch={self.branch}", json=body)

    def get(self, path: str, **query: Any) -> httpx.Response:
        return self.http.get(f"/api/{path}", params={"branch": self.branch, **query})

    @property
    def card(self) -> Any:
        return next(each for each in self.get("exercises").json()["exercises"] if each["id"] == "two-pods")

    @contextlib.contextmanager
    def page(self) -> Iterator[Any]:
        address, cookies = f"ws://127.0.0.1:{self.http.base_url.port}/ws", self.http.build_request("GET", "/").headers
        headers = {"cookie": cookies["cookie"]}
        with connect(address, proxy=None, max_size=None, max_queue=None, additional_headers=headers) as socket:
            socket.send(json.dumps({"type": "hello", "branch": self.branch}))
            yield socket

    @property
    def snapshot(self) -> Any:
        with self.page() as socket:
            return next(frame for frame in map(json.loads, socket) if "records" in frame)

    @property
    def record(self) -> Any:
        return next(each for each in self.snapshot["records"] if each["type"] == "exercise")

    def scale(self, replicas: int) -> None:
        self.post("scale", name="web", namespace="default", replicas=replicas).raise_for_status()
        self.post("control", action="factor", factor=10).raise_for_status()


@contextlib.contextmanager
def kubectl(kubeconfig: str) -> Iterator[httpx.Client]:
    config = yaml.safe_load(kubeconfig)
    cluster, token = config["clusters"][0]["cluster"], config["users"][0]["user"]["token"]
    trusted = ssl.create_default_context(cadata=b64decode(cluster["certificate-authority-data"]).decode())
    headers = {"authorization": f"Bearer {token}"}
    address = cluster["server"]
    with http_client(address, verify=trusted, headers=headers) as http:
        yield http


def replicas(kubeconfig: str) -> int | None:
    with kubectl(kubeconfig) as http:
        reply = http.get("/apis/apps/v1/namespaces/default/deployments/web")
    return reply.json()["spec"]["replicas"] if reply.is_success else None


def start(folder: Path, earlier: LiveServer | None = None) -> LiveServer:
    files = {"exercise": EXERCISE, "lesson": LESSON, "exam": LESSON.replace("With an exercise", "Mock\nexam: true")}
    for name, text in files.items():
        (folder / f"{name}.yaml").write_text(text)
    lessons = ("--lesson", str(folder / "lesson.yaml"), "--lesson", str(folder / "exam.yaml"))
    return classroom.start(folder, SMALL_CLUSTER, *lessons, earlier=earlier)


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveServer]:
    started = start(tmp_path_factory.mktemp("exercises"))
    yield started
    started.close()


def test_menus_undo_a_students_own_changes_but_not_the_preparation(tmp_path):
    def offers(name):
        groups = student.get("actions", of=f"object/services/default/{name}").json()
        return {each["id"]: each["line"] for each in groups[0]["offers"]}

    prepared = "kubectl expose deploy web --port=80 --name=$s; done; kubectl delete svc gone; kubectl set selector"
    text = EXERCISE.replace("echo SECRET-CAUSE", f"for s in web gone; do {prepared} svc web app=wrong")
    text += "allow: [pictures]\n"
    (tmp_path / "own.yaml").write_text(text)
    with contextlib.closing(classroom.start(tmp_path, SMALL_CLUSTER, f"--lesson={tmp_path}/own.yaml")) as server:
        student, web = Student(server), "object/services/default/web"
        student.ask("open").raise_for_status()
        assert "restore-selector" not in offers("web") and offers("gone") == {}
        assert student.post("action", action="restore-selector", of=web).status_code == 422
        assert student.post("action", action="add-worker", of="cluster").status_code == 403
        student.post("action", action="selector", of=web, values={"value": "own"}).raise_for_status()
        assert until(lambda: offers("web").get("restore-selector")).endswith("app=wrong")


def test_an_attempt_refuses_shortcuts_and_keeps_its_hints(server: LiveServer) -> None:
    student = Student(server)
    student.ask("open").raise_for_status()
    first, snapshot, begun_ns = student.branch, student.snapshot, student.record["begun_ns"]
    assert snapshot["pace"]["mode"] == "real-time" and snapshot["run"]["horizon_ns"] >= begun_ns
    assert student.get("branches").json()[-1]["same"] is True
    assert all(mark["t_ns"] >= begun_ns for mark in snapshot["marks"])
    assert student.post("fork", t_ns=begun_ns - 1).status_code == 422
    assert student.post("fault", fault="crash-host", host="worker-1").status_code == 403
    assert student.get("story/why", subject="host:worker-1").status_code == 403
    assert student.get("picture", name="any").status_code == 403
    web = {"resource": "deployments", "namespace": "default", "name": "web"}
    assert student.get("object/logs", **web).status_code == 403
    student.post("exercise/help", aid="pictures").raise_for_status()
    versions = student.get("object/history", **web).json()["versions"]
    assert [each["changed"] for each in versions if each["t_ns"] <= begun_ns] == [[]]
    assert student.get("object", **web, at_ns=0).json()["object"]["spec"]["replicas"] == 0
    assert "SECRET-CAUSE" not in json.dumps(student.snapshot)
    assert not student.get("events", to_ns=begun_ns).json()["rows"]
    kubeconfig = student.get("kubeconfig").text
    student.scale(1)
    assert replicas(kubeconfig) == 1
    student.post("exercise/help").raise_for_status()
    student.post("exercise/help", aid="why").raise_for_status()
    assert student.get("story/why", subject="host:worker-1").status_code != 403
    assert student.get("events", to_ns=begun_ns).json()["rows"]

    other, presenter = Student(server), Student(server, presents=True)
    other.branch = presenter.branch = first
    assert other.get("objects").status_code == other.post("access/branch", name="x").status_code == 403
    assert other.snapshot["run"]["branch"] == "main" and presenter.snapshot["run"]["branch"] == first
    assert student.get("run/file").status_code == 403 and presenter.get("run/file").is_success
    presenter.post("access/view", branch=first, route="", t_ns=None).raise_for_status()
    assert other.snapshot["run"]["branch"] == first

    student.ask("undo", t_ns=student.record["last_action"]["t_ns"]).raise_for_status()
    assert student.branch != first and replicas(kubeconfig) == 0 and student.record["hints_used"] == 3
    student.scale(1)
    student.ask("restart").raise_for_status()
    assert student.snapshot["run"]["seed"] == snapshot["run"]["seed"] and replicas(kubeconfig) == 0
    assert student.record["hints"] == [{"en": "Count the Pods.", "ko": "Count the Pods."}]
    assert student.card["hints_used"] == 3 and Student(server).card["state"] == "new"


def test_a_click_counts_like_a_typed_command_and_cannot_add_a_worker(server: LiveServer) -> None:
    student, other = Student(server), Student(server)
    student.ask("open").raise_for_status()
    student.post("exercise/help", aid="pictures").raise_for_status()
    other.branch, web = student.branch, "object/deployments/default/web"
    assert student.post("action", action="add-worker", of="cluster").status_code == 403
    assert other.post("action", action="scale-up", of=web).status_code == 403
    assert "--replicas=2" not in student.get("actions", of=web, at_ns=0).text
    number = student.post("action", action="scale-up", of=web).json()["number"]
    until(lambda: student.get(f"action/{number}").json()["status"] == 0)
    last = until(lambda: student.record["last_action"])
    assert last["text"] == "kubectl scale deployment/web --replicas=1"
    student.ask("undo", t_ns=last["t_ns"]).raise_for_status()
    assert replicas(student.get("kubeconfig").text) == 0


def test_a_goal_about_the_future_is_tried_beside_the_run(server: LiveServer) -> None:
    student, presenter = Student(server), Student(server, presents=True)
    student.ask("open").raise_for_status()
    own = student.branch
    assert student.ask("copy", goal="survives").status_code == 422
    student.scale(1)
    until(lambda: student.record["goals"][1]["has_copy"])
    roster = presenter.get("roster").json()["exercises"][0]
    assert next(row["met"] for row in roster["rows"] if row["branch"] == own) == ["runs"]
    assert roster["goals"][0]["text"]["en"] == "<app> runs" and roster["goals"][0]["met"] >= 1
    assert student.get("roster").status_code == 403
    student.ask("copy", goal="survives").raise_for_status()
    assert student.record["state"] == "copy" and student.get("picture", name="any").status_code == 403
    student.post("exercise/help", aid="pictures").raise_for_status()
    assert student.get("picture", name="any").status_code == 404 and student.card["hints_used"] == 1
    student.ask("open")
    assert student.branch == own
    student.scale(2)
    until(lambda: student.card["state"] == "passed")

    handed = student.post("exercises/hand-in", name="Kim").json()
    other = Student(server)
    other.post("exercises/resume", text=handed["code"]).raise_for_status()
    assert other.card == student.card
    rows = presenter.get("roster").json()["exercises"][0]["rows"]
    assert [row["name"] for row in rows if row["is_passed"]] == ["Kim"]
    other.ask("open").raise_for_status()
    assert other.record["state"] == "passed"


def test_other_branches_are_no_way_round(server: LiveServer) -> None:
    student = Student(server)
    student.ask("open").raise_for_status()
    own, begun_ns = student.branch, student.record["begun_ns"]
    text = Student(server, presents=True).get("run/file", branch=own).text
    made = [student.post("fork", t_ns=begun_ns).json()["id"], student.post("open", text=text).json()["id"]]
    made.append(student.post("scene", id="rest-api").json()["id"])
    assert own not in made and student.post("fork", t_ns=begun_ns).status_code == 422
    for student.branch in made[:2]:
        until(lambda: student.get("info").is_success)
        assert student.get("info").json()["horizon_ns"] >= begun_ns
        assert student.post("exercise/help").status_code == 422
        assert student.post("chaos", on=True).status_code == 403
    student.ask("restart").raise_for_status()


def test_another_variant_has_other_names_and_hides_the_hints_that_stay_counted(server: LiveServer) -> None:
    student = Student(server)
    student.ask("open").raise_for_status()
    student.post("exercise/help").raise_for_status()
    task = student.record["task"]
    student.ask("vary").raise_for_status()
    record = student.record
    assert record["task"] != task and (record["hints"], record["hints_used"], student.card["hints_used"]) == ([], 1, 1)


def test_a_chapter_is_listed_apart_and_only_its_student_takes_its_steps(server: LiveServer) -> None:
    student, other = Student(server), Student(server)
    (course,), listed = student.get("courses").json(), student.get("exercises").json()
    assert [each["id"] for each in course["chapters"]] == [each["id"] for each in listed["chapters"]]
    assert "pods" not in [each["id"] for each in listed["exercises"]]
    assert course["id"] not in [each["id"] for each in student.get("lessons").json()["lessons"]]
    student.ask("open", exercise="pods").raise_for_status()
    other.branch = student.branch
    assert other.post("exercise/step", action="next", number=0).status_code in (403, 404)
    for _ in range(2):
        student.post("exercise/step", action="next", number=0).raise_for_status()
    until(lambda: student.record["step"] == 1)
    assert "nothing to hand in" in student.post("exercises/hand-in", name="A").text


def test_no_route_or_record_carries_a_reason_while_why_is_locked(server: LiveServer) -> None:
    def with_reasons(frame: Any) -> set[str]:
        changed = (each["record"] for each in frame.get("changes", ()) if each["record"])
        types = {each["type"] for each in (*frame.get("records", ()), *changed)}
        return types & {"wait", "problem", "outage", "story", "consequence"}

    def details(kind: str) -> list[Any]:
        rows = student.get("events", type=kind, quiet=True).json()["rows"]
        return [student.get(f"event/{row['event']}").json() for row in rows]

    student = Student(server)
    student.ask("open").raise_for_status()
    student.post("exercise/help", aid="pictures").raise_for_status()
    web = {"resource": "deployments", "namespace": "default", "name": "web"}
    with student.page() as socket, kubectl(student.get("kubeconfig").text) as http:
        frames = map(json.loads, socket)
        student.post("control", action="factor", factor=10).raise_for_status()
        crashing = {"name": "nginx", "image": "nginx:1.27", "command": ["false"]}
        http.patch(
            "/apis/apps/v1/namespaces/default/deployments/web",
            headers={"content-type": "application/merge-patch+json"},
            json={"spec": {"replicas": 1, "template": {"spec": {"containers": [crashing]}}}},
        ).raise_for_status()
        for frame in frames:
            assert with_reasons(frame) == set()
            if "CrashLoopBackOff" in json.dumps(frame.get("changes", ())):
                break
        assert with_reasons(student.snapshot) == set()
        for kind in ("Waiting", "Reconciled"):
            assert details(kind) and not any(each["fields"]["reason"] for each in details(kind))
        assert student.get("object", **web).json()["rollout"]["state"] != "stuck"
        assert student.get("picture", name="story").status_code == 403
        student.post("exercise/help", aid="why").raise_for_status()
        assert any("problem" in with_reasons(frame) for frame in frames)
    assert any((each["fields"]["reason"] or {}).get("kind") == "RestartBackOff" for each in details("Waiting"))
    answer = student.get("story/why", subject="object:object/deployments/default/web").json()["answer"]
    assert "Deployment web" in answer["en"] and "Deployment web의" in answer["ko"]


def test_an_exam_has_no_help_and_an_end(server: LiveServer) -> None:
    student = Student(server)
    exam = student.get("exercises").json()["exams"][0]
    assert exam["left_s"] is None and exam["id"] not in student.get("lessons").text
    assert student.ask("open", exam=exam["id"]).status_code == 422
    Student(server, presents=True).post("class/exam", exam=exam["id"], is_open=True).raise_for_status()
    student.ask("begin-exam", exam=exam["id"]).raise_for_status()
    student.ask("open", exam=exam["id"]).raise_for_status()
    assert 200 < student.get("exercises").json()["exams"][0]["left_s"] < 300 and not student.record["has_hint"]
    assert student.post("exercise/help", aid="why").status_code == 403
    student.scale(1)
    until(lambda: student.record["goals"][0]["state"] == "met")
    student.ask("end-exam", exam=exam["id"]).raise_for_status()
    assert student.post("scale", name="web", namespace="default", replicas=2).status_code == 403
    with kubectl(student.get("kubeconfig").text) as http:
        assert http.delete("/api/v1/namespaces/default/pods").status_code == 403
    assert student.ask("restart").status_code == 422
    over = student.get("exercises").json()["exams"][0]
    assert (over["left_s"], over["exercises"][0]["earned"], student.card["state"]) == (0, 1, "new")
    assert over["has_one_sitting"] and over["runs_on"] and not over["is_time_up"]
    assert over["branches"] == [student.branch]
    again = student.ask("begin-exam", exam=exam["id"])
    assert again.status_code == 422 and "only once" in again.text

    student.ask("open").raise_for_status()
    number, presenter = student.get("exercises").json()["student"], Student(server, presents=True)
    rosters = {each["id"]: each for each in presenter.get("roster").json()["exercises"]}
    task, practice = rosters[f"{exam['id']}/two-pods"], rosters["two-pods"]
    met = [row["met"] for each in (task, practice) for row in each["rows"] if row["student"] == number]
    assert met == [["runs"], []] and (task["exam"]["en"], practice["exam"]) == ("Mock", None)
    assert not any(goal["stuck"] for goal in task["goals"])
    handed = json.loads(student.post("exercises/hand-in", name="Park", exam=exam["id"]).json()["text"])
    assert (handed["exam"], handed["sitting"]) == ("Mock", 1) and handed["runs_on_s"] > 0
    assert not json.loads(student.post("exercises/hand-in", name="Park").json()["text"]).get("exam")
    assert student.get("exercises").json()["student"] == 0

    for person, repeated in ((student, "exam"), (presenter, exam["id"])):
        for action in ("begin-exam", "end-exam", "begin-exam", "end-exam"):
            person.ask(action, exam=repeated).raise_for_status()


def test_a_vote_pauses_no_exercise(server: LiveServer) -> None:
    student, presenter = Student(server), Student(server, presents=True)
    presenter.send("start", id=presenter.post("lessons", text=QUESTION).raise_for_status().json()["id"])
    try:
        assert presenter.arrive(0)["question"]["phase"] == "voting"
        student.ask("open").raise_for_status()
        student.scale(1)
        until(lambda: student.record["goals"][0]["state"] == "met")
    finally:
        presenter.send("end")


def test_a_lesson_tells_its_exercise(server: LiveServer) -> None:
    presenter = Student(server, presents=True)
    lessons = presenter.get("lessons").json()["lessons"]  # other tests add theirs
    presenter.send("start", id=next(each["id"] for each in lessons if each["title"]["en"] == "With an exercise"))
    assert presenter.arrive(0)["exercise"] == Member(server).lesson["exercise"] == "two-pods"
    presenter.send("end")


def test_without_a_class_real_clients_follow_the_attempt(tmp_path: Path) -> None:
    (tmp_path / "exercise.yaml").write_text(EXERCISE)
    server = LiveServer(tmp_path, "--lesson", str(tmp_path / "exercise.yaml"))
    try:
        student = Student(server)
        kubeconfig = student.get("kubeconfig").text
        student.ask("prepare").raise_for_status()
        student.ask("open").raise_for_status()
        student.scale(1)
        assert replicas(kubeconfig) == 1
        student.ask("restart").raise_for_status()
        assert replicas(kubeconfig) == 0
        assert student.branch not in [each["branch"] for each in student.get("runs").json()["runs"]]
    finally:
        server.close()


@pytest.mark.parametrize("crashes", [False, True])
def test_progress_survives_the_server(tmp_path: Path, crashes: bool) -> None:
    server = start(tmp_path)
    try:
        student = Student(server)
        student.ask("open").raise_for_status()
        kubeconfig = student.get("kubeconfig").text
        student.scale(1)
        student.post("exercise/help").raise_for_status()
        card = until(lambda: (found := student.card)["earned"] and found)
        if crashes:
            server.process.kill()
        server.close()
        server = start(tmp_path, server)
        assert student.card == card
        handed = json.loads(student.post("exercises/hand-in", name="Lee").json()["text"])
        assert "scale" in [each["kind"] for each in handed["attempts"][0]["inputs"]]
        assert all(each["state"] == "stored" for each in student.get("branches").json()[1:])
        assert until(lambda: replicas(kubeconfig)) == 1
        student.ask("open").raise_for_status()
        assert student.record["hints_used"] == 1
        student.ask("undo", t_ns=student.record["last_action"]["t_ns"]).raise_for_status()
        assert replicas(kubeconfig) == 0
        until(lambda: len(list(tmp_path.glob("data/**/attempt.json"))) == 1)
        assert last_state(next(tmp_path.glob("data/**/attempt.json")).parent / "recording") is not None
    finally:
        server.close()


def test_without_in_browser_no_student_gets_an_exercise_or_reports_progress(server: LiveServer) -> None:
    http, report = Member(server).http, {"attempt": "{}", "progress": "{}"}
    task = http.post("/api/browser/task", json={"exercise": "two-pods", "holder": "laptop"})
    told = http.post("/api/browser/report", json={"holder": "laptop", "takes": True, "report": report})
    assert all(reply.status_code == 422 and "--in-browser" in reply.text for reply in (task, told))


def test_open_attempts_keep_their_clusters_and_the_newcomer_is_told_at_the_limit(server):
    student, branches = Student(server), []
    with contextlib.ExitStack() as pages:
        for chapter in ("pods", "kubectl", "yaml", "deployments", "volumes", "namespaces"):
            student.ask("open", exercise=chapter).raise_for_status()
            page = pages.enter_context(student.page())
            next(frame for frame in map(json.loads, page) if "records" in frame)
            branches.append(student.branch)
        assert "close one of their tabs" in student.ask("open").text
        assert all(student.get("info", branch=each).is_success for each in branches)
        page.close()
        until(lambda: student.ask("open").is_success)
        assert [student.get("info", branch=each).is_success for each in branches] == [True] * 5 + [False]
