"""Passes requests on to the run of their branch."""

from fastapi import APIRouter, Request, Response

from orrery.kernel import localized
from orrery.records.actions import ApplyRequest
from orrery.records.objects import TryRequest
from orrery.runner.refusals import Refusal, cannot_answer
from orrery.server.branches.branch import Branch
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.run_manager import NotReady, RunManager
from orrery.server.web.access.people import person_of
from orrery.server.web.access.secret_values import check_secret_values
from orrery.server.web.errors import response_of
from orrery.server.web.reading import as_json
from orrery.server.web.routes import CHANGE, route_of

WITH_OBJECTS: dict[str, type[ApplyRequest] | type[TryRequest]] = {
    "apply": ApplyRequest,
    "try": TryRequest,
}  # their texts are read here, so that a long one does not delay the run


def add(api: APIRouter, manager: RunManager) -> None:
    @api.api_route("/{path:path}", methods=["GET", "POST"], include_in_schema=False)
    async def forward(path: str, request: Request, branch: str = "") -> Response:
        here = branch_of(manager, branch)
        check_secret_values(request, here)
        if request.method == "POST" and route_of("POST", f"/api/{path}").scope is CHANGE:
            here.usage.note_use()
        body = await request.body()
        if path in WITH_OBJECTS:
            body = await as_json(body, WITH_OBJECTS[path])
        return await ask_run(here, request, path, body)


async def ask_run(branch: Branch, request: Request, path: str, body: bytes) -> Response:
    """The answer of a branch's run to a request, which it gets with this path and body."""
    try:
        reply = await branch.connection.request(
            request.method, f"/{path}", request.url.query, body, person=str(person_of(request))
        )
    except RunLost:
        raise Refusal(503, localized(
            "the run was interrupted before it could respond; once it resumes, check whether your request took effect",
        )) from None
    except RunCallFailed as error:
        raise Refusal(503, cannot_answer(error)) from None
    return response_of(reply)


def branch_of(manager: RunManager, branch: str) -> Branch:
    """The branch of a request: `?branch=ID`, or the main one."""
    try:
        return manager.find(branch)
    except NotReady as error:
        raise Refusal(503, error.args[0], "branch") from None
    except LookupError as error:
        raise Refusal(404, error.args[0], "branch") from None
