"""Answers to refused requests: one clear sentence, never a traceback."""

from fastapi import FastAPI, Request, Response
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect

from orrery.kernel.localized import error_message
from orrery.runner.pasted_documents import PasteError
from orrery.runner.refusals import UNEXPECTED, HttpReply, Refusal, refuse, refuse_field
from orrery.runner.storage.private_files import NOT_WRITABLE, NotSaved
from orrery.server.branches.run_store import StoreNotWritable

INSUFFICIENT_STORAGE = 507


def response_of(reply: HttpReply) -> Response:
    return Response(reply.body, reply.status, dict(reply.headers), reply.kind)


def _error(code: int, message: str, field: str = "") -> Response:
    return response_of(refuse(code, message, field))


def add_error_answers(app: FastAPI) -> None:
    @app.exception_handler(Refusal)
    async def refused(request: Request, error: Refusal) -> Response:
        return _error(error.code, error.message, error.field)

    @app.exception_handler(PasteError)
    async def pasted(request: Request, error: PasteError) -> Response:
        return _error(422, error_message(error), error.field)

    @app.exception_handler(ValueError)
    async def refused_value(request: Request, error: ValueError) -> Response:
        return _error(422, error_message(error))

    @app.exception_handler(StoreNotWritable)
    async def not_stored(request: Request, error: StoreNotWritable) -> Response:
        return _error(INSUFFICIENT_STORAGE, error_message(error))

    @app.exception_handler(OSError)
    async def not_saved(request: Request, error: OSError) -> Response:
        if error.errno not in NOT_WRITABLE:
            raise error
        return _error(INSUFFICIENT_STORAGE, error_message(NotSaved(error)))

    @app.exception_handler(RequestValidationError)
    async def invalid(request: Request, error: RequestValidationError) -> Response:
        first = error.errors()[0]
        return response_of(refuse_field(first["loc"][1:], first))

    @app.exception_handler(HTTPException)
    async def http_error(request: Request, error: HTTPException) -> Response:
        return _error(error.status_code, str(error.detail))

    @app.exception_handler(ClientDisconnect)
    async def gone(request: Request, error: ClientDisconnect) -> Response:
        return Response(status_code=400)  # nobody gets it

    @app.exception_handler(Exception)
    async def internal_error(request: Request, error: Exception) -> Response:
        return _error(500, UNEXPECTED)
