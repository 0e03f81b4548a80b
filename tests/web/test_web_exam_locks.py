"""A student looks for the fix of a Pending Pod: in practice while Why? is locked, and in a class's exam."""

import json
from collections.abc import Iterator
from contextlib import closing
from typing import Any

import pytest
from live_server import SMALL_CLUSTER, LiveServer
from test_web_exercises import Student, kubectl
from waiting import until
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

import classroom

pytestmark = pytest.mark.integration

EXERCISE = """\
format: exercise/1
id: two-pods
title: A Pending Pod
task: Make the Pod run.
allow: [pictures]
start: {cluster: small}
problem:
- {fault: crash-host, host: worker-2}
- run: kubectl taint nodes --all reserved=yes:NoSchedule && kubectl create deployment web --image=nginx:1.27
- wait: apps.web.pending == 1
- wait: 1s
goals: [{id: runs, text: It runs, check: apps.web.ready == 1, expected: SECRET-CHECK}]
hints: [{text: SECRET-HINT}]
worked: [{say: SECRET-WORKED, run: kubectl taint nodes --all reserved-}]
debrief: SECRET-DEBRIEF
"""
EXAM = "format: lesson/1\ntitle: Mock\nexam: true\nparts: [{title: All, minutes: 60, steps: [{exercise: task.yaml}]}]"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveServer]:
    folder = tmp_path_factory.mktemp("exam")
    (folder / "task.yaml").write_text(EXERCISE)
    (folder / "exam.yaml").write_text(EXAM)
    started = classroom.start(folder, SMALL_CLUSTER, f"--lesson={folder}/task.yaml", f"--lesson={folder}/exam.yaml")
    yield started
    started.close()


def terminal_of(student: Student) -> Any:
    cookie = student.http.build_request("GET", "/").headers["cookie"]
    address = f"ws://127.0.0.1:{student.http.base_url.port}/ws/terminal?branch={student.branch}"
    return connect(address, proxy=None, additional_headers={"cookie": cookie})


def typed(student: Student, line: str) -> str:
    with terminal_of(student) as socket:
        socket.send(json.dumps({"type": "line", "text": f"{line}; echo THE''-END"}))
        output = ""
        while "THE-END" not in output:
            output += json.loads(socket.recv()).get("text", "")
        return output


def frame_of(socket: Any, kind: str) -> Any:
    return next(frame for frame in map(json.loads, socket) if frame["type"] == kind)


def test_fixes_belong_to_the_same_aid_as_why(server: LiveServer) -> None:
    def fixes() -> list[bool]:
        chapter = student.get(f"recording/{student.get('recording').json()['chapters'][0]['number']}").json()
        records = (*student.snapshot["records"], *chapter["snapshot"]["records"])
        decisions = [each for each in records if each["type"] == "decision" and not each["selected"]]
        rows = until(lambda: student.get("events", type="SchedulingDecision").json()["rows"])
        found = (*decisions, student.get(f"event/{rows[-1]['event']}").json()["fields"])
        assert len(found) > 2
        return [bool(each["way_in"] or any(node["remedies"] for node in each["nodes"])) for each in found]

    student = Student(server)
    student.ask("open").raise_for_status()
    assert not {"hop", "moment", "flow"} & {each["type"] for each in student.snapshot["records"]}, "of the setup"
    student.scale(2)
    assert any(each["type"] == "component" for each in student.snapshot["records"])
    assert not any(fixes()) and "is an aid" in typed(student, "dropped")
    assert not {"fault", "problem", "availability"} & {each["type"] for each in student.snapshot["records"]}
    for path in ("explain", "answers", "record"):
        assert student.post(path).json()["error"]["field"] == "aid"
    assert student.get("manifest").status_code == 403 and student.card["hints_used"] == 0

    with student.page() as socket:
        frame_of(socket, "snapshot")
        student.post("exercise/help", aid="why").raise_for_status()
        assert student.post("explain", objects=student.get("manifest").json()["text"]).json()["decisions"][0]["fixes"]
        records = frame_of(socket, "snapshot")["records"]
    assert all(fixes()) and "is an aid" not in typed(student, "dropped") and student.card["hints_used"] == 1
    assert "problem" in {each["type"] for each in records}


def test_an_exam_leaves_only_its_tasks_and_their_terminals(server: LiveServer) -> None:
    student, other, presenter = Student(server), Student(server), Student(server, presents=True)
    exam = student.get("exercises").json()["exams"][0]["id"]
    presenter.post("class/exam", exam=exam, is_open=True).raise_for_status()
    student.ask("open").raise_for_status()
    practice, kubeconfig = student.branch, student.get("kubeconfig").text
    with student.page() as page, terminal_of(student) as terminal, other.page() as watching:
        frame_of(watching, "snapshot")
        assert frame_of(page, "snapshot")["run"]["branch"] == practice
        student.ask("begin-exam", exam=exam).raise_for_status()
        for socket in (page, watching):
            assert frame_of(socket, "locks")["is_exam"]
            shown = frame_of(socket, "snapshot")
            assert [each["id"] for each in shown["branches"]] == [shown["run"]["branch"]] == ["main"]
            assert [each["type"] for each in shown["records"]] == ["settings"]
        with pytest.raises(ConnectionClosed, match="during an exam"):
            terminal.send(json.dumps({"type": "line", "text": "history"}))
            frame_of(terminal, "output")
    with kubectl(kubeconfig) as http:
        assert http.get("/api/v1/pods").status_code == 403
        student.ask("open", exam=exam).raise_for_status()
        assert http.get("/api/v1/pods").status_code == 200
    assert student.get("manifest").json()["error"]["field"] == "exam"
    assert student.post("explain", objects="").status_code == student.post("fork", t_ns=0).status_code == 403
    assert "untolerated taint" in typed(student, "kubectl describe pods")

    presenter.branch = other.branch = student.branch
    presenter.post("access/view", branch=student.branch, route="", t_ns=None).raise_for_status()
    assert other.snapshot["run"]["branch"] == "main" and other.get("info").status_code == 403
    assert "pod" in {each["type"] for each in presenter.snapshot["records"]}

    assert "SECRET" not in json.dumps(student.snapshot)
    typed(student, "kubectl taint nodes --all reserved-")
    student.post("control", action="factor", factor=10).raise_for_status()
    until(lambda: student.record["state"] == "passed")
    assert "SECRET" not in json.dumps(student.snapshot) and student.get("objects").status_code == 403
    assert "is an aid" in typed(student, "dropped"), "solving a task unlocks nothing"

    other.branch = ""
    with other.page() as watching:
        frame_of(watching, "snapshot")
        presenter.post("class/exam", exam=exam, is_open=False).raise_for_status()
        assert not frame_of(watching, "locks")["is_exam"]
        assert "host" in {each["type"] for each in frame_of(watching, "snapshot")["records"]}

    assert student.record["state"] == "passed" and "SECRET" not in json.dumps(student.snapshot), "after the sitting"
    for refused in (student.post("fork", t_ns=0), student.post("exercise/help", aid="why"), student.get("recording")):
        assert refused.status_code == 403 and "stays closed after your sitting" in refused.text
    assert student.get("courses").status_code == 200


def test_only_the_lecturer_learns_why_a_task_could_not_be_prepared(tmp_path) -> None:
    (tmp_path / "task.yaml").write_text(EXERCISE.replace("- wait: 1s", "- run: cat SECRET-SETUP"))
    (tmp_path / "exam.yaml").write_text(EXAM)
    with closing(classroom.start(tmp_path, SMALL_CLUSTER, f"--lesson={tmp_path}/exam.yaml")) as server:
        student, presenter = Student(server), Student(server, presents=True)
        exam = student.get("exercises").json()["exams"][0]["id"]
        presenter.post("class/exam", exam=exam, is_open=True).raise_for_status()
        student.ask("begin-exam", exam=exam).raise_for_status()
        refusal = student.ask("open", exam=exam).text
        assert "tell your lecturer" in refusal and "SECRET" not in refusal and "SECRET-SETUP" in server.log.read_text()
