"""The class server signs the hand-ins of exams, after the sitting, and nothing else."""

import json
from pathlib import Path

import pytest
from class_in_process import TASK, ClassInProcess

from orrery.server.classroom.hand_in_key import KEY_FILE, own_key, read_key
from orrery.server.classroom.students.kept import KeptAttempt
from orrery.teaching.exercises.hand_in import HandedAttempt, parse_hand_in
from orrery.teaching.exercises.signatures import verify

pytestmark = pytest.mark.integration


@pytest.fixture
def room(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ClassInProcess:
    def handed(attempt: KeptAttempt) -> HandedAttempt:
        return HandedAttempt(exercise=attempt.key.exercise, seed=1, epoch_s=1, inputs=(), until_ns=0, until_steps=0)

    monkeypatch.setattr(KeptAttempt, "handed", handed)
    made = ClassInProcess(tmp_path)
    made.presenter.do("class/exam", exam=made.exam, is_open=True).raise_for_status()
    return made


def hand_in(device, exam: str) -> dict:
    return device.do("exercises/hand-in", name="Hana", exam=exam).raise_for_status().json()


def test_the_file_and_the_link_of_an_exam_are_signed_with_a_key_that_outlasts_the_server(room, tmp_path):
    key = read_key(tmp_path / KEY_FILE)
    student = room.device(code=room.load_list()[0])
    room.take_exam(student)
    reply = hand_in(ClassInProcess(tmp_path).device(student.cookies), room.exam)
    for text in (reply["text"], reply["code"]):
        read, document = parse_hand_in(text)
        assert (read.student_id, verify(document, key)) == ("0071", "verified")
    assert key.hex() not in reply["text"]


def test_practice_is_neither_signed_nor_part_of_a_signed_file(room):
    """Only practice can come from a resumed hand-in or from a browser."""
    student = room.device()
    room.begin_exam(student).raise_for_status()
    room.add_attempt(student, "", "bad-rollout")
    room.take_exam(student)
    assert json.loads(hand_in(student, "")["text"])["signature"] == ""
    assert [each["exercise"] for each in json.loads(hand_in(student, room.exam)["text"])["attempts"]] == [TASK]


def test_a_server_without_a_class_signs_nothing(room):
    room.take_exam(student := room.device())
    room.lessons.has_class = False
    assert json.loads(hand_in(student, room.exam)["text"])["signature"] == ""


@pytest.mark.parametrize("ender", ["student", "lecturer"])
def test_there_is_no_hand_in_before_the_sitting_has_ended(room, ender):
    student = room.device()
    room.begin_exam(student).raise_for_status()
    room.add_attempt(student, room.exam)
    refused = student.do("exercises/hand-in", name="Hana", exam=room.exam)
    assert refused.is_client_error and "during" in refused.text and "seed" not in refused.text
    if ender == "student":
        room.begin_exam(room.device()).raise_for_status()  # somebody else is still working
        student.do("exercise", action="end-exam", exam=room.exam).raise_for_status()
    else:
        room.presenter.do("class/exam", exam=room.exam, is_open=False).raise_for_status()
    assert json.loads(hand_in(student, room.exam)["text"])["exam"] == "Midterm"


def test_a_damaged_key_is_kept_and_replaced(tmp_path, caplog):
    (tmp_path / KEY_FILE).write_text("0123")
    assert own_key(tmp_path) == own_key(tmp_path) and "was damaged" in caplog.text
    assert (tmp_path / "damaged" / KEY_FILE).read_text() == "0123"


def test_an_earlier_exam_cannot_be_handed_in_during_another(room):
    room.take_exam(student := room.device(), "exam")
    assert hand_in(student, "exam")["text"]
    room.begin_exam(student).raise_for_status()
    assert "during the exam" in student.do("exercises/hand-in", name="Hana", exam="exam").text
