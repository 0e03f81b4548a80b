"""The routes with which a program plays a section of a lesson live, in a branch of its own."""

import asyncio

from fastapi import APIRouter

from orrery.kernel import localized
from orrery.records.saved import RehearsalRequest
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import Branch
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.live_copy import OF_A_LESSON, close_soon
from orrery.teaching.lessons.outline import Outline

MOST_OPEN = 4  # the oldest one makes room
KEPT_S = 600.0  # if the program never ends it


def add(api: APIRouter, manager: RunManager, lessons: LessonService) -> None:
    opened: list[Branch] = []

    @api.post("/lesson/rehearsal")
    async def begin(asked: RehearsalRequest) -> str:
        """Prepares a section of a lesson in a new branch, and returns the branch's id.

        Play it with POST /api/scene/rehearse. The branch is closed after ten minutes.

        404: The lesson has no such section.
        """
        sections = Outline(await asyncio.to_thread(lessons.library.find, asked.id)).all_sections
        if asked.section >= len(sections):
            missing = localized("the lesson has no such section")
            raise Refusal(404, missing, "section")
        section, seed = sections[asked.section], manager.seed
        opened.append(await manager.begin_branch(seed, section.config(), section.title.en[:80], scene_name=OF_A_LESSON))
        branch = opened[-1]
        branch.exercise.is_private = asked.id in lessons.releases.withheld()
        close_soon(manager, branch, KEPT_S)
        if len(opened) > MOST_OPEN:
            close_soon(manager, opened.pop(0), 0.0)
        await branch.connection.ask("section", {"section": section.model_dump_json()})
        return branch.id

    @api.post("/lesson/rehearsal/end")
    async def end(branch: str) -> None:
        """Closes the branch of a rehearsal.

        `branch`: The id that POST /api/lesson/rehearsal returned.
        """
        for each in opened:
            if each.id == branch:
                close_soon(manager, each, 0.0)
