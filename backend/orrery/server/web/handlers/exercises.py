"""The routes for exercises, exams, hand-ins and the roster (see `orrery.records.student_work`)."""

import asyncio

from fastapi import APIRouter, Request

from orrery.records.chapters import CourseView, StepRequest
from orrery.records.student_work import (
    ExerciseList,
    ExerciseReply,
    ExerciseRequest,
    HandInReply,
    HandInRequest,
    HelpRequest,
    ResumeRequest,
    Roster,
)
from orrery.run.documents import MAX_LINK, to_code, to_text
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students import hand_ins
from orrery.server.classroom.students.courses import course_view
from orrery.server.classroom.students.exam_service import ExamService
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.kept import AttemptKey
from orrery.server.classroom.students.overview import list_for, roster_of
from orrery.server.web.access.branch_limits import check_place, owner_for
from orrery.server.web.access.people import People, person_of
from orrery.server.web.handlers.forwarding import branch_of
from orrery.server.web.reading import read_in_thread
from orrery.teaching.exercises.hand_in import read_hand_in
from orrery.teaching.lessons.library import exam_names


def add(api: APIRouter, manager: RunManager, service: ExerciseService, exams: ExamService, people: People) -> None:
    def meant_by(asked: ExerciseRequest, student: str, branch: str) -> AttemptKey:
        """Without an exam's id, a request may still be about the exam's attempt that the student works on."""
        shown = service.branches.attempt_in(manager.branches.get(branch), or_copy=True)
        for attempt in filter(None, (shown, *service.attempts.of(student)[-1:])):
            key = attempt.key
            if key.student == student and asked.exercise in ("", key.exercise) and asked.exam in ("", key.exam):
                return key
        return AttemptKey(student, asked.exercise, asked.exam)

    @api.get("/exercises")
    async def exercises(request: Request) -> ExerciseList:
        """Lists the exercises and exams, with your progress."""
        service.prepared.expect_any()
        person = person_of(request)
        student, has_name = owner_for(person), bool(person.name or person.student_id)
        catalogue = await service.catalogue_for(student)
        return list_for(service, catalogue, student, has_name=has_name, needs_code=people.needs_code(person))

    @api.post("/exercise")
    async def exercise(asked: ExerciseRequest, request: Request, branch: str = "") -> ExerciseReply:
        """Opens, restarts or rewinds your attempt at an exercise, or begins or ends an exam.

        `branch`: The branch of your attempt, if the body does not name the exercise.
        403: The class has a list, and you have not entered your personal code.
        """
        person = person_of(request)
        student = owner_for(person)
        key = AttemptKey(student, asked.exercise, asked.exam)

        def check() -> None:
            is_set = asked.exam not in exam_names()  # anybody can begin the practice exam at any time
            check_place(manager, person, for_exam=is_set and service.clocks.is_running(student, asked.exam))

        if asked.action != "end-exam":
            exams.check_usable(student, asked.exam)
        if asked.action == "prepare":
            await service.expect(key)
            return ExerciseReply(branch="")
        if asked.action == "begin-exam" or not asked.exam:  # an exam that was begun before the class list goes on
            people.check_code(person)
        if asked.action == "begin-exam":
            await exams.begin(student, asked.exam)
            people.enrol(person)
            return ExerciseReply(branch="")
        if asked.action == "end-exam":
            await exams.end(student, asked.exam)
            return ExerciseReply(branch="")
        if asked.action == "open":
            made = await service.open(key, check)
        elif asked.action in ("restart", "vary"):
            made = await service.restart(meant_by(asked, student, branch), check, varies=asked.action == "vary")
        elif asked.action == "undo":
            made = await service.undo(meant_by(asked, student, branch), asked.t_ns, check)
        else:
            made = await service.copy(meant_by(asked, student, branch), asked.goal, check)
        made.usage.give_to(student, person.address)
        people.enrol(person)
        return ExerciseReply(branch=made.id)

    @api.post("/exercise/help")
    async def help_(asked: HelpRequest, branch: str = "") -> ExerciseReply:
        """Reveals the next hint, or unlocks an aid, in an attempt's branch."""
        here = branch_of(manager, branch)
        await service.help(here, asked.aid)
        return ExerciseReply(branch=here.id)

    @api.post("/exercise/step")
    async def step(asked: StepRequest, branch: str = "") -> ExerciseReply:
        """Continues, makes a prediction or asks for a hint in the current step of a chapter."""
        here = branch_of(manager, branch)
        await service.step(here, asked)
        return ExerciseReply(branch=here.id)

    @api.get("/courses")
    async def courses() -> list[CourseView]:
        """Lists the courses and their chapters."""
        return [course_view(name, course) for name, course in (await service.courses()).items()]

    @api.post("/exercises/hand-in")
    async def hand_in(asked: HandInRequest, request: Request) -> HandInReply:
        """Returns your attempts as a hand-in that `orrery grade` can check."""
        person = person_of(request)
        name = people.listed_name(person) or asked.name
        made = await hand_ins.make(service, owner_for(person), name, asked.exam, person.student_id)
        people.join(person, asked.name)
        text, code = await asyncio.to_thread(lambda: (to_text(made), to_code(made)))
        return HandInReply(text=text, code=code if len(code) <= MAX_LINK else "")

    @api.post("/exercises/resume")
    async def resume(asked: ResumeRequest, request: Request) -> ExerciseList:
        """Restores your attempts from a hand-in.

        403: The class has a list, and you have not entered your personal code.
        """
        person = person_of(request)
        people.check_code(person)
        read = await read_in_thread(read_hand_in, asked.text)
        try:
            await hand_ins.resume(service, owner_for(person), read)
        finally:
            if service.attempts.of(owner_for(person)):
                people.enrol(person)
        return await exercises(request)

    @api.get("/roster")
    async def roster() -> Roster:
        """Returns every student's progress in the exercises and exams."""
        return roster_of(service, await service.catalogue(), people.students())
