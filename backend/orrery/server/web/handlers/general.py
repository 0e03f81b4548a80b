"""Work on request that belongs to no run."""

import asyncio

from fastapi import APIRouter, Request, Response

from orrery.kernel import localized
from orrery.machinery.encoding.text import decoded
from orrery.records.text_files import TextFileRequest
from orrery.runner.contents import returns
from orrery.runner.refusals import TEXT, HttpReply, Refusal
from orrery.server.branches.run_manager import RunManager
from orrery.server.web.access.people import person_of
from orrery.server.web.errors import response_of

MAX_WAITING = 8


def add(api: APIRouter, manager: RunManager) -> None:
    busy = asyncio.Semaphore(1)
    waiting: list[Request] = []
    losses: list[HttpReply] = []

    @api.post("/explain")
    async def explain(request: Request) -> Response:
        """Scheduling decisions about given objects (`orrery.runner.api.explain`)."""
        return response_of(await compute(request))

    @api.post("/text")
    @returns(media_type=TEXT)
    async def text_of_file(asked: TextFileRequest) -> Response:
        """Returns the text of a file in UTF-8, whichever of the supported encodings it has. Nothing is kept.

        422: The file is not text.
        """
        return Response(await asyncio.to_thread(decoded, asked.data), media_type=TEXT)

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
                localized("too many requests at once; try again in a moment"),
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
