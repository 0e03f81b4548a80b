"""What does not depend on a run: the atlas, faults, schemas, and simulations on request."""

import asyncio

from fastapi import APIRouter, Request, Response

from orrery.branches.run_manager import RunManager
from orrery.host.refusals import HttpReply, Refusal
from orrery.kernel import localized
from orrery.records.actions import FaultDefinition
from orrery.records.lessons import KeywordView
from orrery.records.scenes import ConceptView
from orrery.records.texts import words
from orrery.run.actions.fault_definitions import fault_definitions
from orrery.scenes import SCENES
from orrery.scenes.atlas import ATLAS
from orrery.scenes.atlas.keywords import KEYWORDS
from orrery.web.access.people import person_of
from orrery.web.api.forwarding import response_of

MAX_WAITING = 8


def add(api: APIRouter, manager: RunManager) -> None:
    busy = asyncio.Semaphore(1)
    waiting: list[Request] = []
    losses: list[HttpReply] = []

    @api.get("/atlas")
    async def atlas() -> list[ConceptView]:
        """Every concept that a scene shows, in the lecture's order."""
        return [
            ConceptView(id=each.id, title=words(each.title), text=words(each.text), scene=each.scene,
                        scene_title=words(SCENES[each.scene].title), page=each.page, step=each.step)
            for each in ATLAS.values()
        ]

    @api.get("/keywords")
    async def keywords() -> list[KeywordView]:
        return [
            KeywordView(id=each.id, group=words(each.group), title=words(each.title), concepts=each.concepts)
            for each in KEYWORDS
        ]

    @api.get("/faults")
    async def faults() -> tuple[FaultDefinition, ...]:
        """Every fault and repair: its target, arguments, undo and texts."""
        return fault_definitions()

    @api.post("/explain")
    async def explain(request: Request) -> Response:
        """Scheduling decisions about given objects (`orrery.host.api.explain`)."""
        return response_of(await compute(request))

    @api.get("/raft/losses")
    async def member_losses(request: Request) -> Response:
        """How many failures each size of an etcd cluster survives. The result never changes, so it is kept."""
        if not losses:
            losses.append(await compute(request))
        return response_of(losses[0])

    async def compute(request: Request) -> HttpReply:
        """Answers a request in a process of its own, one at a time, so that nothing else waits for it."""
        if len(waiting) >= MAX_WAITING:
            raise Refusal(
                503,
                localized(
                    "too many requests at once; try again in a moment", "요청이 너무 많습니다. 잠시 뒤 다시 시도하세요."
                ),
            )
        waiting.append(request)
        try:
            async with busy:
                process = await manager.processes.start()
                try:
                    path = request.url.path.removeprefix("/api")
                    return await process.connection.request(
                        request.method, path, request.url.query, await request.body(), person=str(person_of(request))
                    )
                finally:
                    process.end()
        finally:
            waiting.remove(request)
