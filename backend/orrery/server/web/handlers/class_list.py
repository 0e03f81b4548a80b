"""The routes with which the presenter manages a class: its list, its codes and its exams."""

import asyncio
from collections.abc import Iterable, Iterator

from fastapi import APIRouter, Depends, Request, Response

from orrery.kernel import localized
from orrery.records.class_list import ClassView, ListedStudentView, NewCodeRequest, OpenExamRequest, SittingRow
from orrery.records.texts import words
from orrery.runner.contents import reads, returns
from orrery.runner.refusals import NO_CLASS, Refusal
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.students.class_list import read_class_list
from orrery.server.classroom.students.exam_service import ExamService
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.overview import exam_rosters
from orrery.server.web.access.people import People
from orrery.teaching.lessons.spreadsheet import spreadsheet


def add(api: APIRouter, lessons: LessonService, exercises: ExerciseService, exams: ExamService, people: People) -> None:
    async def check_class() -> None:
        if not people.is_class:
            raise Refusal(404, NO_CLASS)

    in_a_class = [Depends(check_class)]

    @api.get("/class", dependencies=in_a_class)
    async def view() -> ClassView:
        """Returns the class list with its personal codes, and the results of the exams.

        404: The server was not started with `--class`.
        """
        catalogue, entered = await exercises.catalogue(), people.with_device()
        problem = people.problem or lessons.file.problem or exercises.clocks.problem
        return ClassView(
            students=tuple(
                ListedStudentView(student_id=one.student_id, name=one.name, code=one.code, has_entered=one in entered)
                for one in people.listed.values()
            ),
            exams=exam_rosters(exercises, catalogue, people.students()),
            problem=words(localized(
                "The latest changes are not saved: {problem}. They will be saved as soon as the server can write to "
                "its disk.",
                problem=problem,
            )) if problem else None,
        )

    @api.post("/class/list", dependencies=in_a_class)
    @reads(media_type="text/csv")
    async def load(request: Request) -> ClassView:
        """Replaces the class list with a CSV file of student ids and names.

        404: The server was not started with `--class`.
        """
        people.set_list(await asyncio.to_thread(read_class_list, await request.body()))
        return await view()

    @api.post("/class/list/remove", dependencies=in_a_class)
    async def remove() -> ClassView:
        """Removes the class list.

        404: The server was not started with `--class`.
        """
        people.set_list(())
        return await view()

    @api.post("/class/code", dependencies=in_a_class)
    async def new_code(asked: NewCodeRequest) -> ClassView:
        """Gives a student a new personal code, and signs out their devices.

        404: The server was not started with `--class`.
        """
        people.replace_code(asked.student_id)
        return await view()

    @api.get("/class/codes.csv", dependencies=in_a_class)
    @returns(media_type="text/csv")
    async def codes() -> Response:
        """Downloads the students' personal codes as CSV.

        404: The server was not started with `--class`.
        """
        rows = [("id", "name", "code"), *((each.student_id, each.name, each.code) for each in people.listed.values())]
        return _download("codes.csv", rows)

    @api.get("/class/points.csv", dependencies=in_a_class)
    @returns(media_type="text/csv")
    async def points() -> Response:
        """Downloads the students' exam points as CSV.

        404: The server was not started with `--class`.
        """
        return _download("points.csv", _point_rows(await view()))

    @api.post("/class/exam", dependencies=in_a_class)
    async def open_exam(asked: OpenExamRequest) -> ClassView:
        """Opens an exam, or closes it for everybody who is taking it.

        404: The server was not started with `--class`.
        """
        catalogue = await exercises.catalogue()
        catalogue.exam(asked.exam)
        if asked.is_open and asked.exam in catalogue.earlier_exams:
            raise ValueError(localized(
                "only the results of this exam are stored: to hold the exam again, open the exam's lesson file",
            ))
        lessons.file.state.set_open(asked.exam, asked.is_open)
        if not asked.is_open:
            await exams.close(asked.exam, people.students())
        await lessons.file.save()
        return await view()


def _point_rows(shown: ClassView) -> Iterator[tuple[str | int, ...]]:
    """Of the exams that somebody has begun. Listed students who have not begun one have an empty cell."""
    yield "id", "name", "exam", "points", "of", "note"
    for exam in (each for each in shown.exams if each.rows):
        present = {row.student_id for row in exam.rows}
        for row in exam.rows:
            name = row.name or f"student {row.student}"
            yield row.student_id, name, exam.title.en, row.earned, exam.points, "; ".join(_notes(row))
        for absent in (each for each in shown.students if each.student_id not in present):
            yield absent.student_id, absent.name, exam.title.en, "", exam.points, "not begun"


def _notes(row: SittingRow) -> Iterator[str]:
    if row.left_s:
        yield "still working"
    if row.check == "waiting":
        yield "may still rise: save this file again in a few minutes"
    if row.check == "unchecked":
        yield "a goal could not be checked: grade the hand-in"
    if row.sitting > 1:
        yield f"sitting {row.sitting}; previous best: {row.earlier_best}"


def _download(name: str, rows: Iterable[Iterable[str | int]]) -> Response:
    return Response(spreadsheet(rows), media_type="text/csv; charset=utf-8", headers={
        "content-disposition": f'attachment; filename="{name}"', "cache-control": "no-store",
    })
