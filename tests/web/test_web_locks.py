"""Every route, frame, record and terminal command has a lock, and an exam leaves open only what is listed here."""

import re
import time
from pathlib import Path
from typing import Any, get_args

import pytest
from class_in_process import TASK, ClassInProcess
from fake_runs import FakeRuns, application
from pydantic import BaseModel
from starlette.testclient import TestClient

from orrery.records.exercises import ExerciseRecord
from orrery.records.frames import Batch, Record, RecordSnapshot, ServerFrame
from orrery.records.locks import OPEN, PICTURES, WHY, closed_by
from orrery.records.record_locks import FRAME_FIELDS, FRAMES, RECORD_FIELDS, RECORDS, withhold
from orrery.server.web.access.locks import Locks
from orrery.server.web.access.people import ClassRole, Person
from orrery.server.web.routes import ROUTES
from orrery.terminal.commands import COMMANDS

IN_AN_EXAM = {
    "GET": """
        / /explain /healthz /openapi.json /static/{path} /manual /manual/{path} /api/access /api/access/code.svg
        /api/kubeconfig /api/exercises /api/faults /api/schema /api/info
    """,
    "POST": """
        /api/access/presenter /api/access/code /api/access/leave /api/browser/report /api/text /api/control /api/clock
        /api/apply /api/scale /api/delete
    """,
    "WEBSOCKET": "/ws /ws/terminal",
    "GATEWAY": "kubernetes etcd",
}
LOCKED = [key for key, rule in ROUTES.items() if rule.lock]


def models_of(union: Any) -> dict[str, type[BaseModel]]:
    return {each.model_fields["type"].default: each for each in get_args(get_args(union)[0])}


def refused(client: TestClient, field: str, branch: str = "") -> set[str]:
    """Returns the routes with a lock that are refused for this reason."""
    def is_refused(key: str) -> bool:
        method, path = re.sub(r"\{\w+\}", "1", key).split()
        reply = client.request(method, path, params={"branch": branch}, json={} if method == "POST" else None)
        return reply.status_code == 403 and reply.json()["error"]["field"] == field

    return set(filter(is_refused, LOCKED))


def is_in_exam(device: TestClient) -> bool:
    return device.get("/api/courses").status_code == 403


def test_only_these_routes_are_allowed_in_an_exam() -> None:
    listed = {f"{method} {path}" for method, paths in IN_AN_EXAM.items() for path in paths.split()}
    assert {*ROUTES} - {*LOCKED} == listed, "an open route must give a student no answer and nobody else's work"


def test_every_frame_and_record_declares_its_lock() -> None:
    assert {*FRAMES} == {*models_of(ServerFrame)} and {*RECORDS} == {*models_of(Record)}
    assert {*FRAME_FIELDS} == {*RecordSnapshot.model_fields, *Batch.model_fields}
    assert [name for name, lock in RECORDS.items() if not lock] == ["exercise", "settings"]
    in_an_exam = {*ExerciseRecord.model_fields} - {each.path for each in RECORD_FIELDS["exercise"]}
    reviewed = """
        type id exercise title task state tried begun_ns passed_ns goals rules has_hint hints_used allowed setback
        last_action show next_hint_solves has_variants steps step
    """
    assert in_an_exam == {*reviewed.split()}


def test_every_locked_field_exists() -> None:
    def has(hint: Any, path: list[str]) -> bool:
        if isinstance(hint, type) and issubclass(hint, BaseModel):
            field = hint.model_fields.get(path[0])
            return field is not None and (len(path) == 1 or has(field.annotation, path[1:]))
        return any(has(each, path) for each in get_args(hint))

    for name, fields in RECORD_FIELDS.items():
        assert all(has(models_of(Record)[name], each.path.split(".")) for each in fields), name


def test_only_the_simulators_own_diagnosis_is_a_locked_command() -> None:
    assert {name: tool.lock for name, tool in COMMANDS.items() if tool.lock is not OPEN} == {"dropped": WHY}


@pytest.mark.parametrize(("allowed", "kept"), [
    ((), []), (("pictures",), ["host/a"]), (("why",), ["fault/a", "problem/a"]), (("repair",), ["fault/a"]),
])
def test_what_is_locked_or_undeclared_is_withheld(allowed: tuple[str, ...], kept: list[str]) -> None:
    changes = [{"id": each, "record": None} for each in ("host/a", "fault/a", "problem/a")]
    changes.append({"id": "new/a", "record": {"type": "new"}})
    frame = {"changes": changes, "marks": [1], "new": [1]}
    withhold(frame, closed_by(allowed))
    assert [each["id"] for each in frame["changes"]] == kept
    assert not frame["new"] and bool(frame["marks"]) == ("pictures" in allowed)


def test_the_practice_exam_without_a_class_refuses_every_locked_route(tmp_path: Path) -> None:
    runs = FakeRuns("task", "other")
    runs.store.root, runs.branches["task"].exercise.ends_s = tmp_path, time.time() + 600
    client = TestClient(app := application(runs), base_url="http://127.0.0.1")
    app.state.exercises.clocks.begin("", "exam", 10, has_one_sitting=False, points=0)
    assert refused(client, "exam", "task") == {*LOCKED}
    assert client.post("/api/new?branch=task", json={}).status_code == 403
    assert client.get("/static/worker-0123/python/lessons.pack").status_code == 403
    assert client.get("/api/courses", headers={"host": "127.0.0.1:80/api/faults?"}).is_client_error
    assert [client.get(f"/api/info?branch={each}").status_code for each in ("task", "other", "")] == [200, 403, 403]
    assert runs.asked == [("task", "GET", "/info", runs.asked[0][3])]


@pytest.mark.integration
@pytest.mark.parametrize(("allowed", "closed"), [((), PICTURES | WHY), (("pictures",), WHY), (("why",), PICTURES)])
def test_an_exercise_refuses_the_routes_of_its_locked_aids(allowed: tuple[str, ...], closed: Any) -> None:
    runs = FakeRuns()
    runs.branches["main"].exercise.allowed = allowed
    client = TestClient(application(runs), base_url="http://127.0.0.1", raise_server_exceptions=False)
    assert refused(client, "aid") == {key for key in LOCKED if ROUTES[key].lock & closed}
    assert ("POST /api/explain" in refused(client, "aid")) == (WHY in closed)


def test_a_lecturers_exam_binds_the_whole_class_while_anybody_takes_it(tmp_path: Path, monkeypatch: Any) -> None:
    room = ClassInProcess(tmp_path)
    first, second = (room.device(code=code) for code in room.load_list())
    assert not is_in_exam(first)
    for each in (first, second):
        room.begin_exam(each).raise_for_status()
    assert refused(first, "exam") | refused(first, "role") == {*LOCKED}
    assert first.do("exercise", action="open", exercise=TASK).status_code == 403, "the practice version"
    first.do("exercise", action="end-exam", exam=room.exam).raise_for_status()
    second.do("access/leave").raise_for_status()
    assert all(map(is_in_exam, (first, second, room.device()))) and not is_in_exam(room.presenter)
    assert is_in_exam(ClassInProcess(tmp_path).device()), "after a restart"
    later_s = time.time() + 31 * 60
    monkeypatch.setattr(time, "time", lambda: later_s)
    assert not any(map(is_in_exam, (first, second, room.device())))


def test_the_practice_exam_and_the_presenters_trial_bind_nobody_else(tmp_path: Path) -> None:
    room = ClassInProcess(tmp_path)
    student, other = room.device(), room.device()
    room.begin_exam(student, "exam").raise_for_status()
    room.begin_exam(room.presenter).raise_for_status()
    assert [is_in_exam(each) for each in (student, other, room.presenter)] == [True, False, False]


def test_the_presenter_is_told_which_exams_lock_the_class(tmp_path: Path) -> None:
    room = ClassInProcess(tmp_path)
    room.begin_exam(room.device(), "exam").raise_for_status()
    locks = {each["id"]: each["locks_class"] for each in room.presenter.ask("class")["exams"]}
    assert locks == {room.exam: True, "exam": False}


def test_the_practice_exam_neither_begins_nor_goes_on_during_a_lecturers_exam(tmp_path: Path) -> None:
    room = ClassInProcess(tmp_path)
    room.begin_exam(student := room.device(), "exam").raise_for_status()
    room.begin_exam(student).raise_for_status()
    assert "another exam is running" in student.do("exercise", action="open", exercise=TASK, exam="exam").text
    assert all("another exam is running" in room.begin_exam(each, "exam").text for each in (student, room.device()))


@pytest.mark.parametrize("is_class_locked", [False, True])
def test_an_open_task_of_the_practice_exam_is_hidden_during_a_lecturers_exam(is_class_locked: bool) -> None:
    runs, ann = FakeRuns("practice", "midterm"), Person("ann", ClassRole.PARTICIPANT, "", 0.0)
    for name in ("practice", "midterm"):
        branch = runs.branches[name]
        branch.owner, branch.exercise.ends_s, branch.exercise.is_sealed = "ann", time.time() + 600, name == "midterm"
    locks = Locks(runs.branches.get, lambda student: True, lambda: is_class_locked, is_class=True)
    assert (locks.hides(ann, "practice"), locks.hides(ann, "midterm")) == (is_class_locked, False)
