"""The HTTP API of a run, without a web server: a function for each path.

A function gets the live run, the parts of the path and of the query, and the body, all by name. Types and limits stand
in its signature, and pydantic checks them:

    @routes.get("/flow/{number}")
    def flow(live_run: LiveRun, number: int) -> FlowReply: ...

It returns a record, plain data or a `HttpReply`. A function that waits for the cluster is a coroutine (see `promises`).
To refuse a request, it raises `Refusal` or a ValueError with a sentence for people. Its docstring describes the route
in /openapi.json (see `orrery.server.web.openapi`).
"""

import inspect
import logging
import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any, NamedTuple, get_args, get_origin, get_type_hints
from urllib.parse import parse_qs

from pydantic import BaseModel, ConfigDict, TypeAdapter, ValidationError, create_model

from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.promises import Work, WorkCancelled
from orrery.runner.refusals import UNEXPECTED, HttpReply, Refusal, refuse, refuse_field
from orrery.teaching.exercises.shortcuts import ShortcutRefused

LARGEST = 2**63 - 1

log = logging.getLogger("orrery.run")


class HandlerSignature(NamedTuple):
    """`parameters` has the type and default of each path and query parameter, and `body` the body's name and model."""

    parameters: dict[str, tuple[Any, Any]]
    body: tuple[str, type[BaseModel]] | None


class Route(NamedTuple):
    """`body`: the parameter that gets the body, if any, and its type. `needs_run`: it has a parameter `live_run`."""

    method: str
    path: str
    pattern: re.Pattern[str]
    answer: Callable[..., Any]
    parameters: type[BaseModel]
    lists: frozenset[str]
    body: tuple[str, TypeAdapter[Any]] | None
    result: TypeAdapter[Any]
    needs_run: bool


class Routes:
    """A table of paths, with those of other tables."""

    def __init__(self, *others: Routes) -> None:
        self._routes: list[Route] = [route for other in others for route in other._routes]

    def get[F: Callable[..., Any]](self, path: str) -> Callable[[F], F]:
        return self._adding("GET", path)

    def post[F: Callable[..., Any]](self, path: str) -> Callable[[F], F]:
        return self._adding("POST", path)

    def __iter__(self) -> Iterator[Route]:
        return iter(self._routes)

    def paths(self) -> list[tuple[str, str]]:
        """The method and the path of each route."""
        return [(route.method, route.path) for route in self._routes]

    def answer(
        self,
        live_run: LiveRun | None,
        method: str,
        path: str,
        query: str,
        body: bytes,
        done: Callable[[HttpReply], object],
    ) -> Callable[[], object]:
        """Answers a request: `done` gets the reply, perhaps later. Returns a function that cancels the work."""
        reading = "GET" if method == "HEAD" else method
        found = [(route, match) for route in self._routes if (match := route.pattern.fullmatch(path))]
        route, match = next(((r, m) for r, m in found if r.method == reading), (None, None))
        if route is None or match is None:
            done(refuse(405, "Method Not Allowed") if found else refuse(404, "Not Found"))
            return lambda: None
        try:
            arguments = _arguments(route, match.groupdict(), query, body)
            answer = route.answer(**arguments, live_run=live_run) if route.needs_run else route.answer(**arguments)
        except Exception as error:
            done(_refusal_of(error))
            return lambda: None
        if not inspect.iscoroutine(answer):
            done(_reply(route, answer))
            return lambda: None
        work = Work(answer)

        def finish() -> None:
            try:
                reply = _reply(route, work.result())
            except Exception as error:
                reply = _refusal_of(error)
            done(reply)

        work.when_done(finish)
        return work.cancel

    def _adding[F: Callable[..., Any]](self, method: str, path: str) -> Callable[[F], F]:
        def add(function: F) -> F:
            self._routes.append(_route(method, path, function))
            return function

        return add


def signature_of(function: Callable[..., Any], provided: tuple[type, ...]) -> HandlerSignature:
    """Returns what a client sends to a handler. Arguments of the `provided` types do not come from the client."""
    hints = get_type_hints(function, include_extras=True)
    parameters = {}
    body = None
    for name, parameter in inspect.signature(function).parameters.items():
        hint = hints[name]
        if isinstance(hint, type) and issubclass(hint, BaseModel):
            body = (name, hint)
        elif hint not in provided:
            parameters[name] = (hint, ... if parameter.default is parameter.empty else parameter.default)
    return HandlerSignature(parameters, body)


def parameters_model(parameters: dict[str, Any]) -> type[BaseModel]:
    """Returns the model that validates the parameters of a `HandlerSignature`."""
    return create_model("Parameters", __config__=ConfigDict(protected_namespaces=()), **parameters)


def _route(method: str, path: str, function: Callable[..., Any]) -> Route:
    hints = get_type_hints(function, include_extras=True)
    parameters, body = signature_of(function, (LiveRun,))
    lists = frozenset(name for name, (hint, _) in parameters.items() if _is_list(hint))
    pattern = re.compile(re.sub(r"\{(\w+)\}", r"(?P<\1>[^/]+)", path))
    return Route(
        method, path, pattern, function, parameters_model(parameters), lists, body and (body[0], TypeAdapter(body[1])),
        TypeAdapter(hints.get("return", Any)), LiveRun in hints.values(),
    )


def _is_list(hint: Any) -> bool:
    plain = get_args(hint)[0] if hasattr(hint, "__metadata__") else hint
    return get_origin(plain) in (list, tuple)


def _arguments(route: Route, parts: Mapping[str, str], query: str, body: bytes) -> dict[str, Any]:
    """Validates a request's arguments. Raises pydantic's ValidationError."""
    given: dict[str, Any] = {
        name: values if name in route.lists else values[-1]
        for name, values in parse_qs(query, keep_blank_values=True).items()
    }
    checked = route.parameters.model_validate(given | dict(parts))
    arguments = {name: getattr(checked, name) for name in route.parameters.model_fields}
    if route.body is not None:
        name, adapter = route.body
        arguments[name] = adapter.validate_json(body or b"null")
    return {name: _within_64_bits(value) for name, value in arguments.items()}


def _within_64_bits(value: Any) -> Any:
    """Replaces each integer that does not fit into 64 bits with the nearest one that does. Both are beyond all instants
    and numbers of a run, so they mean the same, but only the second can be divided and sent on."""
    if isinstance(value, BaseModel):
        changed = {name: fitted for name, each in value if (fitted := _within_64_bits(each)) != each}
        return value.model_copy(update=changed)
    if isinstance(value, dict):
        return {name: _within_64_bits(each) for name, each in value.items()}
    if isinstance(value, list | tuple):
        return type(value)(map(_within_64_bits, value))
    return max(-LARGEST, min(value, LARGEST)) if type(value) is int else value


def _reply(route: Route, answer: Any) -> HttpReply:
    return answer if isinstance(answer, HttpReply) else HttpReply(route.result.dump_json(answer))


def _refusal_of(error: Exception) -> HttpReply:
    if isinstance(error, Refusal):
        return refuse(error.code, error.message, error.field)
    if isinstance(error, ShortcutRefused):
        return refuse(403, error_message(error), "exercise")
    if isinstance(error, ValidationError):
        first = error.errors()[0]
        return refuse_field(first["loc"], first)
    if isinstance(error, ValueError):
        return refuse(422, error_message(error), getattr(error, "field", ""))
    if isinstance(error, WorkCancelled):
        return refuse(503, localized("the request was cancelled"))
    log.error("A request to the run failed.", exc_info=error)
    return refuse(
        500,
        UNEXPECTED,
    )
