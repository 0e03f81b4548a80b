"""Generates the OpenAPI document from the route table, the handlers and the models."""

import re
from collections.abc import Iterator
from http import HTTPStatus
from typing import Any

from fastapi import FastAPI
from pydantic import TypeAdapter
from pydantic.json_schema import GenerateJsonSchema, JsonSchemaMode, JsonSchemaValue
from pydantic_core import core_schema

from orrery import __version__
from orrery.records.actions import ErrorReply
from orrery.records.locks import PICTURES, WHOLE_RUN, WHY, Lock
from orrery.runner.api.routes import parameters_model
from orrery.runner.contents import Content
from orrery.runner.refusals import JSON
from orrery.server.web.openapi.handlers import Handler, handlers_of
from orrery.server.web.routes import ROUTES, Need, RouteRule, RouteScope

Json = dict[str, Any]

INTRODUCTION = """\
The HTTP API of `orrery serve`. Later releases may add fields to responses. Names that end in `_ns` are virtual times in
nanoseconds, counted from the start of the run.

Roles apply only to a server that was started with `--class`; otherwise everybody is a presenter. The server recognizes
a person by a cookie, which `GET /` and `POST /api/access/presenter` set. `x-role` names the permission that a route
needs, and `x-max-body-bytes` limits the size of its request body. `x-locks` lists what keeps it from a student: a
route with any lock is refused during an exam.

A websocket is described as a GET request with the status 101. `x-websocket` has the schemas of its frames.
`x-gateways` lists the ports for kubectl and etcdctl, which serve the APIs of Kubernetes and etcd."""
GATEWAYS = {
    "kubernetes": "Serves the Kubernetes API of the simulated cluster, at the address in GET /api/kubeconfig.",
    "etcd": "Serves the API of each simulated etcd member, on the ports of --etcd-ports.",
}
# These mean the same in most routes. A handler's docstring may say something else.
LOCKED = {
    PICTURES: "The exercise has not unlocked the pictures.",
    WHY: "The exercise has not unlocked *Why?*.",
    WHOLE_RUN: "In a class, only the presenter can do this in an exercise.",
}
COMMON_PARAMETERS = {
    "branch": "The id of a branch, from GET /api/branches. The default is the main branch.",
    "at_ns": "An instant of the run's past. The default is now.",
}


def document_of(app: FastAPI) -> Json:
    handlers, schemas = handlers_of(app), _Schemas()
    paths: dict[str, Json] = {}
    gateways = {}
    for key, rule in ROUTES.items():
        method, path = key.split()
        if method == "GATEWAY":
            gateways[path] = {"summary": GATEWAYS[path], "description": _allowed(rule), "x-role": _name(rule.need)}
        else:
            operation = _operation(method, path, rule, handlers[key], schemas)
            paths.setdefault(path, {})["post" if method == "POST" else "get"] = operation
    return {
        "openapi": "3.1.0",
        "info": {"title": "Orrery", "version": __version__, "description": INTRODUCTION},
        "servers": [{"url": "."}],  # a proxy may put a prefix before the paths
        "tags": [{"name": _name(scope), "description": scope.value} for scope in RouteScope],
        "paths": paths,
        "components": {"schemas": schemas.generate()},
        "x-gateways": gateways,
    }


def _operation(method: str, path: str, rule: RouteRule, handler: Handler, schemas: _Schemas) -> Json:
    description = handler.description
    operation: Json = {
        "operationId": "_".join(re.findall(r"[a-z]+", f"{method.lower()} {path}".replace("{", "by "))),
        "tags": [_name(rule.scope)],
        "summary": description.summary,
        "description": f"{description.details}\n\n{_allowed(rule)}".strip(),
        "x-role": _name(rule.need),
        "x-locks": [_name(lock) for lock in rule.lock],
        "parameters": list(_parameters(path, handler)),
    }
    if method == "WEBSOCKET":
        assert handler.body is not None and handler.result is not None
        operation["x-websocket"] = {
            "client": schemas.of(handler.body.model, "validation"),
            "server": schemas.of(handler.result.model, "serialization"),
        }
        operation["responses"] = {
            "101": {"description": "The websocket is open. If the server refuses it, the close frame says why."},
            "403": {"description": "The Host or Origin header names a different server."},
        }
        return operation
    if method == "POST":
        operation["x-max-body-bytes"] = rule.most_bytes
    if handler.body is not None:
        operation["requestBody"] = {"required": True, "content": schemas.content(handler.body, "validation")}
    operation["responses"] = _responses(method, rule, handler, schemas)
    return operation


def _name(member: Need | RouteScope | Lock) -> str:
    return str(member.name).lower().replace("_", "-")


def _allowed(rule: RouteRule) -> str:
    return f"Allowed for {rule.need.value}."


def _parameters(path: str, handler: Handler) -> Iterator[Json]:
    model = parameters_model(handler.parameters).model_json_schema(schema_generator=_Generator)
    meanings = COMMON_PARAMETERS | handler.description.parameters
    for name, schema in model["properties"].items():
        yield {
            "name": name, "in": "path" if f"{{{name}}}" in path else "query", "description": meanings.get(name, ""),
            "required": name in model.get("required", ()), "schema": _without_null(schema),
        }


def _without_null(schema: Json) -> Json:
    """Removes null from a parameter's schema. A query cannot contain null: the parameter is left out instead."""
    if "anyOf" not in schema:
        return schema
    (other,) = (each for each in schema["anyOf"] if each != {"type": "null"})
    return dict(other)


def _responses(method: str, rule: RouteRule, handler: Handler, schemas: _Schemas) -> Json:
    assert handler.result is not None
    meanings: dict[int, list[str]] = {200: []} if handler.result.media_type else {}
    for status, meaning in (*handler.description.statuses.items(), *_common_errors(method, rule, handler)):
        meanings.setdefault(status, []).append(meaning)
    responses: Json = {}
    for status in sorted(meanings):
        responses[str(status)] = {"description": " ".join(meanings[status]) or HTTPStatus(status).phrase}
        if not 300 <= status < 400:
            content = handler.result if status < 300 else Content(ErrorReply)
            responses[str(status)]["content"] = schemas.content(content, "serialization")
    return responses


def _common_errors(method: str, rule: RouteRule, handler: Handler) -> Iterator[tuple[int, str]]:
    """Yields the errors that any route with this rule and these parameters can return."""
    if rule.need is not Need.LOOK:
        yield 403, "Your role does not allow this."
    if rule.need in (Need.ACT, Need.MAKE_BRANCH):
        yield 403, "Students' branches are paused while the class votes."
    if rule.scope is RouteScope.CHANGE:
        yield 403, "The exercise forbids this action, or its exam is over."
    if rule.lock:
        yield 403, "You are in an exam, and the request names none." if rule.serves_exams else "You are in an exam."
    for lock, meaning in LOCKED.items():
        if lock in rule.lock:
            yield 403, meaning
    if "branch" in handler.parameters:
        yield 403, "The branch has another student's exercise."
        yield 404, "There is no such branch."
        yield 503, "The branch is not ready, or its run was interrupted."
    if handler.parameters or method == "POST":
        yield 422, "A value is invalid, or the request is not possible now. The error names the field if it can."
    if method == "POST":
        yield 403, "The Origin header names a different server."
        yield 411, "The Content-Length header is missing."
        yield 413, f"The body is larger than {rule.most_bytes:,} bytes."
        yield 507, "The server cannot write to its data folder."
    yield 421, "The server does not recognize the name in the Host header."
    yield 429, "You have sent too many requests to a shared server."


class _Generator(GenerateJsonSchema):
    """Leaves out the titles of fields, and lets responses have further fields, which later releases may add."""

    def field_title_should_be_set(self, schema: Any) -> bool:
        return False

    def model_schema(self, schema: core_schema.ModelSchema) -> JsonSchemaValue:
        generated = super().model_schema(schema)
        if self.mode == "serialization" and generated.get("additionalProperties") is False:
            del generated["additionalProperties"]
        return generated


class _Schemas:
    """Collects the document's types, and generates their schemas together so that they share their definitions."""

    def __init__(self) -> None:
        self._wanted: dict[tuple[Any, JsonSchemaMode], Json] = {}

    def of(self, model: Any, mode: JsonSchemaMode) -> Json:
        """Returns the schema of a type, which stays empty until `generate` is called."""
        return self._wanted.setdefault((model, mode), {})

    def content(self, content: Content, mode: JsonSchemaMode) -> Json:
        media_type = content.media_type.partition(";")[0]
        if content.model is None:
            return {media_type: {}}
        # OpenAPI 3.1 has no keyword for the items of a stream.
        return {media_type: {"schema" if media_type == JSON else "x-item-schema": self.of(content.model, mode)}}

    def generate(self) -> Json:
        """Fills in the schemas, and returns the definitions that they refer to."""
        schemas, shared = TypeAdapter.json_schemas(
            [(model, mode, TypeAdapter(model)) for model, mode in self._wanted],
            ref_template="#/components/schemas/{model}", schema_generator=_Generator,
        )
        for key, schema in schemas.items():
            self._wanted[key].update(schema)
        return dict(shared["$defs"])
