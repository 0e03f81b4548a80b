"""Nothing that a student does removes a record; class lists; exams that the lecturer opens and closes."""

import csv
import io
import json
import shutil
from pathlib import Path

import pytest
from class_in_process import CLASS_LIST, EXAM, TASK, ClassInProcess
from full_disk import full_disk

from orrery.server.classroom.students.kept import KeptAttempt
from orrery.teaching.exercises.hand_in import HandedAttempt

pytestmark = pytest.mark.integration


@pytest.fixture
def room(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ClassInProcess:
    handed = HandedAttempt(exercise=TASK, seed=1, epoch_s=1, inputs=(), until_ns=0, until_steps=0)
    monkeypatch.setattr(KeptAttempt, "handed", lambda attempt: handed)
    return ClassInProcess(tmp_path)


def hand_in(room: ClassInProcess, device, name: str) -> dict:
    return json.loads(device.do("exercises/hand-in", name=name, exam=room.exam).raise_for_status().json()["text"])


def set_open(room: ClassInProcess, is_open: bool) -> None:
    room.presenter.do("class/exam", exam=room.exam, is_open=is_open).raise_for_status()


def test_a_student_who_leaves_stays_in_the_roster_and_cannot_repeat_the_exam(room, tmp_path):
    student = room.device()
    room.take_exam(student)
    hand_in(room, student, "Hana")
    token = student.cookies["orrery-person-8000"]
    assert student.do("access/leave").json()["role"] == "viewer" and not room.people.knows(token)
    assert room.roster == ["Hana"] and "only once" in room.begin_exam(student).text
    room.people.close()
    again = ClassInProcess(tmp_path)
    assert again.roster == ["Hana"] and "only once" in again.begin_exam(again.device(student.cookies)).text


def test_a_student_who_becomes_the_presenter_stays_in_the_roster(room, tmp_path):
    student = room.device()
    room.take_exam(student)
    assert student.do("access/presenter", secret=room.secrets[-1]).json()["role"] == "presenter"
    assert room.roster == ClassInProcess(tmp_path).roster == [""]


def test_new_cookies_push_out_neither_students_nor_the_presenter(room, monkeypatch):
    monkeypatch.setattr("orrery.server.web.access.people.MAX_PEOPLE", 3)
    student = room.device()
    room.take_exam(student)
    tokens = []
    for number in range(8):
        tokens.append(room.people.admit("10.0.0.9"))
        room.people.join(room.people.find(tokens[-1], ""), f"guest {number}")
    assert room.roster == [""] and "only once" in room.begin_exam(student).text
    assert not room.people.knows(tokens[0]) and room.people.knows(tokens[-1])


def test_the_roster_has_the_name_that_a_student_gave_last(room):
    student = room.device()
    room.take_exam(student)
    for name in ("my branch", "김하나"):
        hand_in(room, student, name)
    assert room.roster == ["김하나"]


def test_repeating_the_practice_exam_keeps_the_earlier_result(room):
    student = room.device()
    practice = student.ask("exercises")["exams"][-1]
    room.take_exam(student, practice["id"], practice["exercises"][0]["id"])
    room.begin_exam(student, practice["id"]).raise_for_status()
    [row] = room.presenter.ask("class")["exams"][-1]["rows"]
    assert (row["sitting"], row["earned"], row["earlier_best"]) == (2, 0, 1)


def test_the_lecturer_opens_and_closes_an_exam(room, tmp_path):
    early, late = room.device(), room.device()
    room.begin_exam(early).raise_for_status()
    assert early.do("class/exam", exam=room.exam, is_open=False).status_code == 403
    set_open(room, False)
    seen = early.ask("exercises")["exams"][0]
    assert (seen["is_open"], seen["left_s"], seen["is_time_up"], seen["is_closed"]) == (False, 0, False, True)
    assert "is over" in early.do("exercise", action="open", exam=room.exam, exercise=TASK).text
    assert "not open" in room.begin_exam(late).text and room.begin_exam(room.presenter).is_success

    room = ClassInProcess(tmp_path)
    early, late = room.device(early.cookies), room.device()
    assert "not open" in room.begin_exam(late).text
    set_open(room, True)
    assert room.begin_exam(late).is_success and "only once" in room.begin_exam(early).text
    assert [row["left_s"] > 0 for row in room.presenter.ask("class")["exams"][0]["rows"]] == [False, True]


def test_the_lecturer_saves_the_points_of_all_students(room):
    hana, _ = room.load_list()
    set_open(room, True)
    room.take_exam(student := room.device(code=hana))
    file = room.presenter.get("/api/class/points.csv").content.decode("utf-8-sig")
    assert [*csv.reader(io.StringIO(file))] == [
        ["id", "name", "exam", "points", "of", "note"], ["'0071", "김하나", "Midterm", "1", "3", ""],
        ["'0072", "Bo O'Neil", "Midterm", "", "3", "not begun"],
    ]
    assert student.get("/api/class/points.csv").status_code == 403


def test_results_stay_when_the_exams_file_is_changed(room, tmp_path):
    student = room.device()
    room.take_exam(student)
    hand_in(room, student, "Hana")
    later = ClassInProcess(tmp_path, EXAM.model_copy(update={"title": "Mid-term"}))
    student, other = later.device(student.cookies), later.device()
    exams = later.presenter.ask("class")["exams"]
    shown = {each["title"]["en"]: [row["earned"] for row in each["rows"]] for each in exams}
    assert shown == {"Mid-term": [], "CKA practice exam": [], "Midterm (earlier file)": [1]}
    assert later.roster == ["Hana"]
    assert [len(each.ask("exercises")["exams"]) for each in (student, other)] == [3, 2]
    assert hand_in(room, student, "Hana")["exam"] == "Midterm" and "not open" in later.begin_exam(other, room.exam).text
    assert "open the exam's lesson file" in later.presenter.do("class/exam", exam=room.exam, is_open=True).text


@pytest.mark.parametrize("has_copy", [True, False], ids=["this-release", "94ab0748"])
def test_an_exam_stays_the_same_in_a_release_that_changes_its_built_in_task(room, tmp_path, has_copy):
    student = room.device()
    room.take_exam(student)
    if not has_copy:
        shutil.rmtree(tmp_path / "exams" / "files")
    text = EXAM.model_dump()
    text["parts"][0]["steps"][0]["exercise"]["minutes"] += 1
    later = ClassInProcess(tmp_path, type(EXAM).model_validate(text))
    assert later.exam != room.exam
    assert [(each["id"], len(each["rows"])) for each in later.presenter.ask("class")["exams"]] == [
        (room.exam, 1), ("exam", 0),
    ]
    later.presenter.do("class/exam", exam=room.exam, is_open=True).raise_for_status()
    assert "only once" in later.begin_exam(later.device(student.cookies), room.exam).text


def test_a_code_is_the_same_student_on_every_device(room, tmp_path):
    set_open(room, False)
    hana, _ = room.load_list()
    laptop = room.device(code=hana)
    assert "not open" in room.begin_exam(laptop).text
    set_open(room, True)
    room.take_exam(laptop)
    handed = hand_in(room, laptop, "Somebody else")
    assert (handed["name"], handed["student_id"], room.roster) == ("김하나", "0071", ["김하나"])
    assert laptop.do("access/leave").json()["student_id"] == ""
    for refused in (room.begin_exam(laptop), laptop.do("exercise", action="open", exercise=TASK)):
        assert (refused.status_code, refused.json()["error"]["field"]) == (403, "code")
    assert laptop.do("access/code", code="BBBB-BBBB-BBBB").status_code == 403

    room.people.close()
    room = ClassInProcess(tmp_path)
    phone = room.device(code=f" {hana.lower().replace('-', ' ')} ")
    assert "only once" in room.begin_exam(phone).text and room.roster == ["김하나"]


def test_work_from_before_the_list_goes_to_the_code(room):
    student = room.device()
    room.take_exam(student)
    hana, bo = room.load_list()
    set_open(room, True)
    student.do("access/code", code=hana).raise_for_status()
    student.do("access/code", code=bo).raise_for_status()
    assert room.roster == ["김하나"] and "only once" in room.begin_exam(room.device(code=hana)).text
    assert room.begin_exam(student).is_success


def test_codes_stay_when_the_list_changes_until_one_is_replaced(room):
    hana, bo = room.load_list()
    student = room.device(code=hana)
    set_open(room, True)
    room.take_exam(student)
    assert room.load_list(b"9,Wrong File\n") not in ([hana], [bo]) and room.roster == ["김하나"]
    assert room.device().do("access/code", code=hana).status_code == student.vote(0).status_code == 403
    assert room.load_list(CLASS_LIST.replace(b"0072", b"72")) == [hana, bo] and student.vote(0).is_success

    renewed = room.presenter.do("class/code", student_id="0071").json()["students"][0]["code"]
    assert room.device().do("access/code", code=hana).status_code == student.vote(0).status_code == 403
    assert "only once" in room.begin_exam(room.device(code=renewed)).text
    room.presenter.do("class/list/remove").raise_for_status()
    assert room.begin_exam(room.device()).is_success


def test_only_the_lecturer_gets_the_codes(room, caplog):
    caplog.set_level("INFO", "orrery.access")
    hana, bo = room.load_list()
    student = room.device(code=hana)
    file = room.presenter.get("/api/class/codes.csv").content
    assert list(csv.reader(io.StringIO(file.decode("utf-8-sig")))) == [
        ["id", "name", "code"], ["'0071", "김하나", hana], ["'0072", "Bo O'Neil", bo],
    ]
    assert room.load_list(file) == [hana, bo] and "access/code" in caplog.text and hana not in caplog.text
    assert [student.get(f"/api/{path}").status_code for path in ("class", "class/codes.csv")] == [403, 403]


def test_a_student_has_at_most_ten_devices(room):
    code = room.load_list()[0]
    devices = [room.device(code=code) for _ in range(11)]
    assert [each.ask("access")["student_id"] for each in devices] == ["", *["0071"] * 10]


def test_a_damaged_file_of_people_is_restored_from_its_copy(room, tmp_path):
    codes = room.load_list()
    (tmp_path / "people.json").write_text("{")
    assert [each["code"] for each in ClassInProcess(tmp_path).presenter.ask("class")["students"]] == codes


def test_what_was_accepted_on_a_full_disk_is_saved_when_there_is_room(room, tmp_path):
    student = room.device()
    room.begin_exam(student).raise_for_status()
    room.add_attempt(student, room.exam)
    [attempt] = room.exercises.attempts
    with full_disk():
        attempt.note(attempt.progress.model_copy(update={"points": 2}))
        codes = room.load_list()
        set_open(room, False)
        room.save_again()
        assert "No space" in room.presenter.ask("class")["problem"]["en"]
    room.save_again()
    assert room.presenter.ask("class")["problem"] is None
    stored = ClassInProcess(tmp_path).presenter.ask("class")
    assert [each["code"] for each in stored["students"]] == codes
    assert [(row["left_s"], row["earned"]) for row in stored["exams"][0]["rows"]] == [(0, 2)]
