"""A class's data is not trimmed by count, and limits apply only to one student's practice."""

import asyncio
import time
from types import SimpleNamespace

import pytest
from class_in_process import TASK, ClassInProcess
from fake_runs import FakeRuns

from orrery.runner.refusals import Refusal
from orrery.server.branches.run_links import BranchLink, RunLinks
from orrery.server.classroom.students.class_list import ListedStudent
from orrery.server.classroom.students.exams import ExamClocks
from orrery.server.classroom.students.kept import AttemptKey
from orrery.server.classroom.teaching import ClassroomState
from orrery.server.web.access.branch_limits import FOR_PRESENTER, check_branch_limit, check_place
from orrery.server.web.access.people import ClassRole, People, Person


def begin(clocks: ExamClocks, student: str, exam: str) -> None:
    clocks.begin(student, exam, 1, has_one_sitting=True, points=0)


@pytest.mark.integration
def test_one_students_limit_stops_no_exam_no_other_student_and_not_the_presenter(tmp_path, monkeypatch):
    monkeypatch.setattr("orrery.server.classroom.students.kept.MOST_OF_ONE", 1)
    room = ClassInProcess(tmp_path)
    attempts, device = room.exercises.attempts, room.device()
    student = device.ask("access")["person"]
    room.add_attempt(device, room.exam)
    attempts.check_room(AttemptKey(student, TASK))
    room.add_attempt(device, "")
    with pytest.raises(ValueError, match="orrery class delete"):
        attempts.check_room(AttemptKey(student, "another"))
    for key in (AttemptKey(student, TASK), AttemptKey(student, "another", room.exam), AttemptKey("other", TASK)):
        attempts.check_room(key)
    monkeypatch.setattr("orrery.server.classroom.students.kept.MOST_OF_ONE", 0)
    attempts.check_room(AttemptKey("", TASK))


def test_no_number_of_students_or_exams_stops_or_removes_a_sitting(tmp_path):
    clocks = ExamClocks(tmp_path)
    begin(clocks, "ann", "exam-0")
    for number in range(2_000):
        (tmp_path / "exams" / f"earlier-{number}.json").touch()
    for number in range(60):
        begin(clocks, "bob", f"exam-{number}")
    assert len(ExamClocks(tmp_path).sittings("bob")) == 60


def test_an_unreadable_file_of_sittings_is_not_lost_to_the_next_sitting(tmp_path):
    clocks = ExamClocks(tmp_path)
    begin(clocks, "ann", "midterm")
    (tmp_path / "exams" / "ann.json").write_text('{"midterm": ')
    begin(clocks, "ann", "final")
    assert (tmp_path / "exams" / "damaged" / "ann.json").read_text() == '{"midterm": '


def test_a_closed_sitting_is_not_one_whose_time_is_up(tmp_path, monkeypatch):
    clocks = ExamClocks(tmp_path)
    for student in ("closed", "ended", "late"):
        begin(clocks, student, "midterm")
    clocks.close("closed", "midterm")
    clocks.end("ended", "midterm")
    later_s = time.time() + 61
    monkeypatch.setattr(time, "time", lambda: later_s)
    clocks.close("late", "midterm")
    asyncio.run(clocks.save_again())
    found = [ExamClocks(tmp_path).sitting(each, "midterm") for each in ("closed", "ended", "late")]
    assert [(each.is_closed, each.is_time_up) for each in found] == [(True, False), (False, False), (False, True)]


def test_all_votes_and_decisions_about_exams_are_kept():
    state = ClassroomState(earlier=[(number,) for number in range(6_000)])
    state.end_lesson()
    for number in range(1_100):
        state.set_open(f"exam-{number}", False)
    assert (len(state.rows()), len(state.open_exams)) == (6_000, 1_100)


def test_a_code_comes_back_with_its_student_after_any_number_of_other_lists():
    people = People(is_class=True)
    people.set_list([ListedStudent("1", "Ann")])
    code = people.listed["1"].code
    people.set_list([ListedStudent(f"x{number}", "") for number in range(2_000)])
    people.set_list([])
    people.set_list([ListedStudent("1", "Ann")])
    assert people.listed["1"].code == code


def test_the_task_of_an_exam_takes_the_place_of_a_branch_that_is_not_in_an_exam():
    runs, removed = FakeRuns("b1", "b2"), []
    runs.most, runs.remove = len(runs.branches) + FOR_PRESENTER, removed.append
    for name, ends_s in (("b1", time.time() + 600), ("b2", 0.0)):
        branch = runs.branches[name]
        vars(branch).update(owner=name, is_in_use=True, exercise=SimpleNamespace(ends_s=ends_s))
        branch.usage.give_to(name, "10.0.0.1")
        branch.usage.note_use()
    student = Person("ann", ClassRole.PARTICIPANT, "10.0.0.1", 0.0)
    with pytest.raises(Refusal, match="no room"):
        check_place(runs, student)
    check_place(runs, student, for_exam=True)
    assert removed == ["b2"]


@pytest.mark.parametrize("limit", ["MOST_STORED", "MOST_STORED_BYTES"])
def test_a_participants_stored_branches_limit_only_that_participant_until_one_is_deleted(limit, tmp_path, monkeypatch):
    monkeypatch.setattr(f"orrery.server.web.access.branch_limits.{limit}", 2)
    runs = FakeRuns()
    runs.most, runs.store.links = 100, RunLinks(tmp_path)
    ann, bob = (Person(name, ClassRole.PARTICIPANT, "10.0.0.1", 0.0) for name in ("ann", "bob"))
    for run in ("first", "second"):
        check_branch_limit(runs, ann)
        (tmp_path / run).mkdir()
        (tmp_path / run / "inputs").write_text("\n")
        runs.store.links.write(run, BranchLink(owner="ann", is_closed=True))
    with pytest.raises(Refusal, match="ask the presenter to delete some"):
        check_branch_limit(runs, ann)
    check_branch_limit(runs, bob)
    (tmp_path / "first" / "inputs").unlink()
    check_branch_limit(runs, ann)
