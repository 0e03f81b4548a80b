"""The routes with which a page plays a lesson or a scene: its script, its prepared steps, and a live copy of one."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Path, Request, Response

from orrery.kernel import localized
from orrery.records.lessons import LessonFileRequest, LessonList, LessonView
from orrery.records.prepared import BootRequest, CopyRequest, Preparation, PrepareRequest
from orrery.records.saved import LessonScript, ScriptSection
from orrery.run.documents import read_run
from orrery.runner.refusals import Refusal
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.live_copy import LiveCopy, close_oldest
from orrery.server.classroom.script import lesson_view, script_of, section_view
from orrery.server.web.access.people import ClassRole, person_of
from orrery.server.web.reading import read_in_thread
from orrery.teaching.lessons.outline import Outline, file_section
from orrery.teaching.lessons.reading import read

MOST_COPIES = 3  # for pages that play a lesson by themselves, unless more are in use
BEING_TAUGHT = localized(
    "this lesson is being taught now: follow the presenter, and study it on your own afterwards",
    "지금 진행 중인 수업입니다. 발표자를 따라가고, 수업이 끝난 뒤에 혼자 공부하세요.",
)


def add(api: APIRouter, manager: RunManager, lessons: LessonService) -> None:
    preparer = lessons.preparer
    copies: dict[str, LiveCopy] = {}

    @api.get("/lessons")
    async def listed() -> LessonList:
        preparer.recorders.expect(manager.seed)
        found = await asyncio.to_thread(lessons.library.all)
        views = tuple(lesson_view(name, Outline(lesson)) for name, lesson in found.items())
        return LessonList(lessons=views, has_votes=bool(lessons.file.state.rows()))

    @api.post("/lessons")
    async def add_lesson(asked: LessonFileRequest) -> LessonView:
        lesson = (await asyncio.to_thread(read, asked.text)).lesson
        return lesson_view(lessons.library.add(lesson), Outline(lesson))

    @api.get("/lesson/script")
    async def script(id: str, request: Request) -> LessonScript:
        lesson, teaching = await asyncio.to_thread(lessons.library.find, id), lessons.teaching
        if _is_student(request) and teaching is not None and teaching.id == id and teaching.outline.has_answers:
            raise Refusal(403, BEING_TAUGHT, "role")
        return script_of(id, lesson, preparer.key_of)

    @api.post("/lesson/prepare")
    async def prepare(asked: PrepareRequest) -> Preparation:
        outline = Outline(await asyncio.to_thread(lessons.library.find, asked.id))
        return preparer.prepare([preparer.key_of(outline.all_sections[at]) for at in outline.order_from(asked.step)])

    @api.post("/lesson/boot")
    async def boot(asked: BootRequest) -> ScriptSection:
        section = file_section(asked.text)
        return section_view(section, preparer.key_of(section))

    @api.get("/prepared/{key}/{name}")
    async def step(key: str, name: Annotated[str, Path(pattern=r"^\d{1,4}(-details)?$")], request: Request) -> Response:
        if _is_student(request):
            lessons.check_shown(key, int(name.removesuffix("-details")))
        return Response(await preparer.file(key, name), media_type="application/octet-stream")

    @api.post("/lesson/copy")
    async def copy(asked: CopyRequest) -> str:
        """Its branch; "" if the holder has asked for another moment meanwhile."""
        run = await read_in_thread(read_run, asked.run) if asked.run else None
        own = copies.pop(asked.holder, None) or LiveCopy(manager)
        if run is None:
            own.close()
            return ""
        copies[asked.holder] = own
        close_oldest(copies, MOST_COPIES)
        branch = await own.move_to(asked.key, run.until(asked.t_ns))
        return branch.id if branch is not None else ""


def _is_student(request: Request) -> bool:
    return person_of(request).role is not ClassRole.PRESENTER
