"""A lecturer's own exams and lessons stay private until the lecturer opens them."""

from pathlib import Path

import pytest
from class_in_process import EXAM, ClassInProcess, Device

from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.preparing import Preparer
from orrery.server.web.viewers import Viewers
from orrery.teaching.lessons.library import built_in
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

TASK = "{id: hidden-task, title: HIDDEN-TITLE, task: Do it., goals: [{id: done, text: Done, check: 'false'}]}"
OWN_EXAM = read(f"""\
format: lesson/1
title: Final
exam: true
parts: [{{title: Tasks, minutes: 30, steps: [{{exercise: {TASK}}}]}}]
""").lesson
LESSON = f"""\
format: lesson/1
title: HIDDEN-WEEK
parts:
- title: Pods
  minutes: 2
  steps:
  - {{say: A Pod runs., notes: FOR-THE-PRESENTER, explanation: FOR-STUDENTS}}
  - scene: rest-api
- {{title: Practice, minutes: 2, steps: [{{exercise: {TASK}}}, {{exercise: blocked-drain}}]}}
- {{title: End, minutes: 1, steps: [{{say: That is all.}}]}}
"""


@pytest.fixture(autouse=True)
def no_simulation(monkeypatch: pytest.MonkeyPatch) -> None:
    async def nothing(*_: object) -> bytes:
        return b""

    monkeypatch.setattr(LessonService, "_show", nothing)
    monkeypatch.setattr(Preparer, "file", nothing)
    monkeypatch.setattr("orrery.server.classroom.recorders.Recorders.expect", lambda *_: None)


def with_lesson(folder: Path, text: str = LESSON) -> tuple[ClassInProcess, Device, str]:
    room = ClassInProcess(folder, read(text).lesson)
    room.presenter.do("lesson", action="end").raise_for_status()
    return room, room.device(), room.exam


def what_is_open(room: ClassInProcess, student: Device, lesson: str) -> set[str]:
    key = room.presenter.ask(f"lesson/script?id={lesson}")["sections"][0]["key"]
    found = {
        "title": "HIDDEN-WEEK" in student.get("/api/lessons").text,
        "script": student.get(f"/api/lesson/script?id={lesson}").is_success,
        "steps": student.get(f"/api/prepared/{key}/0").is_success,
        "card": "HIDDEN-TITLE" in student.get("/api/exercises").text,
        "exercise": student.do("exercise", action="prepare", exercise="hidden-task").is_success,
    }
    return {name for name, is_open in found.items() if is_open}


EVERYTHING = {"title", "script", "steps", "card", "exercise"}


def test_an_exam_without_a_class_list_starts_closed_and_shows_only_the_number_of_its_tasks(tmp_path):
    room = ClassInProcess(tmp_path, OWN_EXAM, opens_exam=False)
    student = room.device()
    exam = student.ask("exercises")["exams"][0]
    assert (exam["is_open"], exam["task_count"], exam["exercises"]) == (False, 1, [])
    assert "not open" in room.begin_exam(student).text
    for path in ("exercises", "lessons", "courses", "branches", f"lesson/script?id={room.exam}"):
        assert "hidden-t" not in student.get(f"/api/{path}").text.lower()
    assert "HIDDEN-TITLE" in room.presenter.get("/api/exercises").text

    room.presenter.do("class/exam", exam=room.exam, is_open=True).raise_for_status()
    assert room.begin_exam(student).is_success and "HIDDEN-TITLE" in student.get("/api/exercises").text
    room.load_list()
    assert "HIDDEN-TITLE" not in room.device().get("/api/exercises").text


@pytest.mark.parametrize("action", ["prepare", "open", "restart", "undo", "copy"])
def test_a_closed_exams_task_gets_the_same_answer_as_one_that_does_not_exist(tmp_path, action):
    room = ClassInProcess(tmp_path, OWN_EXAM, opens_exam=False)
    student = room.device()
    for exam in (room.exam, ""):
        real, other = (student.do("exercise", action=action, exercise=one, exam=exam) for one in ("hidden-task", "zz9"))
        assert real.status_code == 422 and real.text.replace("hidden-task", "zz9") == other.text


def test_the_class_does_not_follow_the_presenter_into_a_private_task(tmp_path, monkeypatch):
    shown = []
    monkeypatch.setattr(Viewers, "present", lambda _, view: shown.append(view.route))
    room = ClassInProcess(tmp_path, OWN_EXAM, opens_exam=False)
    for task in ("hidden-task", "blocked-drain"):
        room.presenter.do("access/view", branch="main", route=f"/exercise/{task}", t_ns=None).raise_for_status()
    assert shown == ["/exercises", "/exercise/blocked-drain"]


def test_the_lecturer_is_told_that_built_in_tasks_have_public_solutions(tmp_path):
    room = ClassInProcess(tmp_path, EXAM)
    added = [room.presenter.do("lessons", text=each.model_dump_json(by_alias=True, exclude_defaults=True)).json()
             for each in (EXAM, OWN_EXAM)]
    assert "solutions are public" in added[0]["warning"]["en"] and "blocked-drain" in added[0]["warning"]["ko"]
    warned = [each["title"]["en"] for each in room.presenter.ask("class")["exams"] if each["warning"]]
    assert warned == ["Midterm"] and added[1]["warning"] is None


def test_a_lesson_is_withheld_until_it_is_released_which_survives_a_restart(tmp_path):
    room, student, lesson = with_lesson(tmp_path)
    assert what_is_open(room, student, lesson) == set() and room.presenter.ask("lessons")["releases"] == {lesson: False}
    scene = room.presenter.ask(f"lesson/script?id={lesson}")["sections"][1]["key"]
    assert student.get(f"/api/prepared/{scene}/0").is_success and "blocked-drain" in student.get("/api/exercises").text
    assert student.do("lesson", action="release", id=lesson).status_code == 403

    room.presenter.do("lesson", action="release", id=lesson).raise_for_status()
    room, student, _ = with_lesson(tmp_path)
    assert what_is_open(room, student, lesson) == EVERYTHING
    room.add_attempt(student, "", "hidden-task")
    room.presenter.do("lesson", action="withdraw", id=lesson).raise_for_status()
    assert what_is_open(room, student, lesson) == {"card", "exercise"}
    assert what_is_open(room, room.device(), lesson) == set()
    assert "always open" in room.presenter.do("lesson", action="withdraw", id="raft").text


def test_a_lesson_is_released_when_the_class_reaches_its_end(tmp_path):
    room, student, lesson = with_lesson(tmp_path)
    for part, alone, expected in (
        (0, False, {"steps"}), (1, False, {"steps", "card", "exercise"}), (2, True, {"steps", "card", "exercise"}),
    ):
        room.presenter.do("lesson", action="start", id=lesson, number=part, alone=alone).raise_for_status()
        assert what_is_open(room, student, lesson) == expected
        room.presenter.do("lesson", action="end").raise_for_status()
        assert what_is_open(room, student, lesson) == set()
    room.presenter.do("lesson", action="start", id=lesson, number=2).raise_for_status()
    room, student, _ = with_lesson(tmp_path)
    assert what_is_open(room, student, lesson) == EVERYTHING


@pytest.mark.parametrize("has_explanations", [True, False])
def test_students_get_the_notes_only_in_place_of_explanations(tmp_path, has_explanations):
    text = LESSON if has_explanations else LESSON.replace(", explanation: FOR-STUDENTS", "")
    room, student, lesson = with_lesson(tmp_path, text)
    room.presenter.do("lesson", action="release", id=lesson).raise_for_status()
    own, whole = (each.ask(f"lesson/script?id={lesson}") for each in (student, room.presenter))
    assert ("FOR-THE-PRESENTER" in str(own), "FOR-STUDENTS" in str(own)) == (not has_explanations, has_explanations)
    assert "FOR-THE-PRESENTER" in str(whole) and own["sections"] == whole["sections"]


def test_a_private_copy_of_a_built_in_lesson_does_not_lock_the_original(tmp_path):
    room = ClassInProcess(tmp_path, built_in("raft").lesson.model_copy(update={"title": "My Raft"}))
    student = room.device()
    keys = [each["key"] for each in student.ask("lesson/script?id=raft")["sections"]]
    assert {student.get(f"/api/prepared/{key}/0").status_code for key in keys} == {200}
