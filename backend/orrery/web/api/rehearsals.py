"""The routes with which the page saves a lesson as one file."""

from fastapi import APIRouter

from orrery.branches.run_manager import RunManager
from orrery.classroom.rehearsals import Rehearsals, script_of
from orrery.classroom.shelf import Shelf
from orrery.host.refusals import Refusal
from orrery.kernel import localized
from orrery.records.saved import LessonScript, RehearsalRequest


def add(api: APIRouter, manager: RunManager, shelf: Shelf) -> None:
    rehearsals = Rehearsals(manager)

    @api.get("/lesson/script")
    async def script(id: str) -> LessonScript:
        return script_of(id, shelf.find(id))[0]

    @api.post("/lesson/rehearsal")
    async def begin(asked: RehearsalRequest) -> str:
        _, sections = script_of(asked.id, shelf.find(asked.id))
        if asked.section >= len(sections):
            missing = localized("the lesson has no such section", "수업에 그런 구간이 없습니다.")
            raise Refusal(404, missing, "section")
        return (await rehearsals.begin(sections[asked.section])).id

    @api.post("/lesson/rehearsal/end")
    async def end(branch: str) -> None:
        rehearsals.end(branch)
