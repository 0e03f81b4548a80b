"""The routes with which a page plays a lesson or a scene: its script, its prepared steps, and a live copy of one."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Path, Request, Response

from orrery.kernel import localized
from orrery.records.lessons import LessonFileRequest, LessonList, LessonView
from orrery.records.prepared import BootRequest, CopyRequest, Preparation, PrepareRequest
from orrery.records.saved import LessonScript, ScriptSection
from orrery.records.texts import words
from orrery.run.documents import read_run
from orrery.runner.contents import returns
from orrery.runner.refusals import Refusal
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.live_copy import LiveCopy, close_oldest
from orrery.server.classroom.releases import NOT_RELEASED
from orrery.server.classroom.script import lesson_view, script_of, section_view
from orrery.server.web.access.people import ClassRole, person_of
from orrery.server.web.reading import read_in_thread
from orrery.teaching.exercises.publishing import public_tasks_warning, without_notes
from orrery.teaching.lessons.outline import Outline, file_section
from orrery.teaching.lessons.reading import read

MOST_COPIES = 3  # for pages that play a lesson by themselves, unless more are in use
BEING_TAUGHT = localized("this lesson is being taught now: follow the presenter, and study it on your own afterwards")


def add(api: APIRouter, manager: RunManager, lessons: LessonService) -> None:
    preparer = lessons.preparer
    copies: dict[str, LiveCopy] = {}

    @api.get("/lessons")
    async def listed(request: Request) -> LessonList:
        """Lists the lessons that the server can teach. Students get the lecturer's own once they are released."""
        preparer.recorders.expect(manager.seed)
        found = await asyncio.to_thread(lessons.library.all)
        hidden = lessons.releases.withheld() if _is_student(request) else set()
        releases = {} if _is_student(request) else lessons.releases.all()
        views = tuple(lesson_view(name, Outline(lesson)) for name, lesson in found.items() if name not in hidden)
        return LessonList(lessons=views, has_votes=bool(lessons.file.state.rows()), releases=releases)

    @api.post("/lessons")
    async def add_lesson(asked: LessonFileRequest) -> LessonView:
        """Adds a lesson to the list, from the text of its file."""
        lesson = (await asyncio.to_thread(read, asked.text)).lesson
        view, warning = lesson_view(lessons.library.add(lesson), Outline(lesson)), public_tasks_warning(lesson)
        return view.model_copy(update={"warning": words(warning)}) if warning else view

    @api.get("/lesson/script")
    async def script(id: str, request: Request) -> LessonScript:
        """Returns a lesson's steps, sections and questions. Students get no notes if it has explanations.

        `id`: The lesson's id, from GET /api/lessons.
        403: Students cannot read a lesson before it is released, nor one with answers while it is being taught.
        """
        lesson, teaching = await asyncio.to_thread(lessons.library.find, id), lessons.teaching
        if _is_student(request):
            if teaching is not None and teaching.id == id and teaching.outline.has_answers:
                raise Refusal(403, BEING_TAUGHT, "role")
            if id in lessons.releases.withheld():
                raise Refusal(403, NOT_RELEASED, "role")
            lesson = without_notes(lesson)
        return script_of(id, lesson, preparer.key_of)

    @api.post("/lesson/prepare")
    async def prepare(asked: PrepareRequest) -> Preparation:
        """Starts recording a lesson's sections in the background, and returns how many are done."""
        outline = Outline(await asyncio.to_thread(lessons.library.find, asked.id))
        return preparer.prepare([preparer.key_of(outline.all_sections[at]) for at in outline.order_from(asked.step)])

    @api.post("/lesson/boot")
    async def boot(asked: BootRequest) -> ScriptSection:
        """Returns a section that shows how a cluster starts from the given configuration."""
        section = file_section(asked.text)
        return section_view(section, preparer.key_of(section))

    @api.get("/prepared/{key}/{name}")
    @returns(media_type="application/octet-stream")
    async def step(key: str, name: Annotated[str, Path(pattern=r"^\d{1,4}(-details)?$")], request: Request) -> Response:
        """Returns the recording of one step as gzipped JSON, and records it first if necessary.

        `key`: The section's key, from GET /api/lesson/script.
        `name`: The step's number in its section. Add "-details" for the answers that the page needs about it.
        403: The class has not reached this step yet, or its lesson has not been released.
        404: The key is unknown.
        """
        if _is_student(request):
            lessons.check_shown(key, int(name.removesuffix("-details")))
        return Response(await preparer.file(key, name), media_type="application/octet-stream")

    @api.post("/lesson/copy")
    async def copy(asked: CopyRequest) -> str:
        """Creates a paused branch at an instant of a prepared step, and returns its id.

        The id is empty if the branch was closed, or if the same holder has since asked for another instant.
        """
        run = await read_in_thread(read_run, asked.run) if asked.run else None
        own = copies.pop(asked.holder, None) or LiveCopy(manager)
        if run is None:
            own.close()
            return ""
        copies[asked.holder] = own
        close_oldest(copies, MOST_COPIES)
        branch = await own.move_to(asked.key, run.until(asked.t_ns))
        if branch is not None:
            branch.exercise.is_private = lessons.is_private(asked.key)
        return branch.id if branch is not None else ""


def _is_student(request: Request) -> bool:
    return person_of(request).role is not ClassRole.PRESENTER
