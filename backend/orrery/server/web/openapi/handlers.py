"""Finds the handlers of each route in the table, and what they read and return."""

import inspect
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple, get_type_hints

from fastapi import FastAPI, Request, Response, WebSocket
from starlette.routing import Mount, Route, WebSocketRoute

from orrery.runner.api import GENERAL_ROUTES
from orrery.runner.api import ROUTES as RUN_ROUTES
from orrery.runner.api.routes import signature_of
from orrery.runner.contents import Content, declared
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import HttpReply
from orrery.server.web.openapi.docstrings import Description, description_of

CATCH_ALL = "/api/{path}"
PROVIDED = (LiveRun, Request, Response, WebSocket)  # a client does not send the arguments of these types


class Handler(NamedTuple):
    """What answers a route. `functions` are called in this order; the last one gives the answer.

    `parameters` has the type and the default of each path and query parameter. `body` and `result` are None if the
    functions do not declare them.
    """

    functions: tuple[Callable[..., Any], ...]
    description: Description
    parameters: dict[str, tuple[Any, Any]]
    body: Content | None
    result: Content | None


def handlers_of(app: FastAPI) -> dict[str, Handler]:
    """Returns the handlers by their keys in the route table."""
    found = dict(_of_server(app))
    catch_all = found.pop(f"GET {CATCH_ALL}")
    del found[f"POST {CATCH_ALL}"], catch_all.parameters["path"]
    for route in (*RUN_ROUTES, *GENERAL_ROUTES):
        key = f"{route.method} /api{route.path}"
        first, last = found.get(key, catch_all), _handler(route.answer)
        found[key] = last._replace(
            functions=first.functions + last.functions, parameters=last.parameters | first.parameters
        )
    return found


def _of_server(app: FastAPI) -> Iterator[tuple[str, Handler]]:
    for route in (*app.routes, *app.state.api.routes):
        if isinstance(route, Route):
            for method in route.methods or ():
                yield f"{method} {route.path_format}", _handler(route.endpoint)
        elif isinstance(route, WebSocketRoute):
            yield f"WEBSOCKET {route.path_format}", _handler(route.endpoint)
        elif isinstance(route, Mount):  # a folder of files
            files = Content(media_type="*/*")
            yield f"GET {route.path_format}", Handler((), description_of(route.app), {"path": (str, ...)}, None, files)


def _handler(function: Callable[..., Any]) -> Handler:
    signature = signature_of(function, PROVIDED)
    body = Content(signature.body[1]) if signature.body else declared(function, "reads")
    return Handler(
        (function,), description_of(function), signature.parameters, body,
        declared(function, "returns") or _result_in_signature(function),
    )


def _result_in_signature(function: Callable[..., Any]) -> Content | None:
    result = get_type_hints(function)["return"]
    is_plain_bytes = inspect.isclass(result) and issubclass(result, Response | HttpReply)
    return None if is_plain_bytes else Content(result)
