"""``/openapi/v2``: one document for all kinds. ``kubectl explain --output=plaintext-openapiv2`` and older clients read
it. It is made from the documents of version 3 and must not be changed.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from itertools import groupby
from typing import Any

from orrery.machinery.definitions import definitions
from orrery.machinery.extract import KUBERNETES_VERSION, REF_PREFIX
from orrery.machinery.resource import Resource
from orrery.machinery.serving import openapi
from orrery.machinery.serving.enumerations import with_choices
from orrery.machinery.serving.served import BUILT_IN, ServedKinds

_REF_PREFIX = "#/definitions/"
_METHODS = ("get", "put", "post", "delete", "patch")


def document(kinds: ServedKinds = BUILT_IN) -> dict[str, Any]:
    """The description of every group and version."""
    whole = dict(part(BUILT_IN.all))
    if kinds.own:
        more = part(kinds.own)
        whole["paths"] = whole["paths"] | more["paths"]
        whole["definitions"] = more["definitions"] | whole["definitions"]
    return whole


@lru_cache(maxsize=16)
def part(served: tuple[Resource, ...]) -> dict[str, Any]:
    """The description of some kinds."""
    paths: dict[str, Any] = {}
    schemas: dict[str, Any] = {}
    by_version = groupby(sorted(served, key=lambda kind: kind.api_version), lambda kind: kind.api_version)
    for _, group in by_version:
        described = openapi.document_of(tuple(group))
        paths |= {path: _path(item) for path, item in described["paths"].items()}
        schemas |= described["components"]["schemas"]
    schemas |= {name: schema for name, schema in definitions().items() if name in schemas}
    return {
        "swagger": "2.0",
        "info": {"title": "Kubernetes", "version": f"v{KUBERNETES_VERSION}"},
        "paths": {path: paths[path] for path in sorted(paths)},
        "definitions": {name: _referring(with_choices(name, schemas[name])) for name in sorted(schemas)},
    }


def _referring(schema: Any) -> Any:
    """A schema whose references lead to this document's definitions."""
    if isinstance(schema, list):
        return [_referring(item) for item in schema]
    if not isinstance(schema, Mapping):
        return schema
    return {
        key: _REF_PREFIX + value.removeprefix(REF_PREFIX)
        if key == "$ref" and isinstance(value, str)
        else _referring(value)
        for key, value in schema.items()
    }


def _path(item: Mapping[str, Any]) -> dict[str, Any]:
    found = {method: _operation(item[method]) for method in _METHODS if method in item}
    return found | {"parameters": [_parameter(parameter) for parameter in item["parameters"]]}


def _operation(operation: Mapping[str, Any]) -> dict[str, Any]:
    parameters = [_parameter(parameter) for parameter in operation.get("parameters", ())]
    body = operation.get("requestBody")
    result = {key: value for key, value in operation.items() if key.startswith("x-") or key == "operationId"}
    if body is not None:
        result["consumes"] = list(body["content"])
        required = bool(body.get("required"))
        parameters.append({"name": "body", "in": "body", "required": required, "schema": _content_schema(body)})
    answer = operation["responses"]["200"]
    return result | {
        "produces": list(answer["content"]),
        "parameters": parameters,
        "responses": {"200": {"description": answer["description"], "schema": _content_schema(answer)}},
    }


def _content_schema(described: Mapping[str, Any]) -> Any:
    """The schema of a body. All its media types have the same."""
    return _referring(next(iter(described["content"].values()))["schema"])


def _parameter(parameter: Mapping[str, Any]) -> dict[str, Any]:
    """A parameter of the path or the query: its type stands beside its name."""
    return {**{key: value for key, value in parameter.items() if key != "schema"}, **parameter["schema"]}
