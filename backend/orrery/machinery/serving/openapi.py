"""``/openapi/v3``: an index, and one document for each group and version, built from the published schemas.

Clients use it to check objects, to merge lists, and for ``kubectl explain``. kubectl leaves validation to the server
only if the operations have a ``fieldValidation`` parameter. Documents are built on first use and must not be changed.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from functools import lru_cache
from typing import Any

import orjson

from orrery.machinery.definitions import META, Schema, definition_name, definitions, reference_of, reference_to
from orrery.machinery.extract import KUBERNETES_VERSION
from orrery.machinery.patch import MEDIA_TYPES as PATCH_MEDIA_TYPES
from orrery.machinery.patch import OF_CUSTOM_RESOURCES
from orrery.machinery.resource import Resource, Subresource
from orrery.machinery.serving.enumerations import with_choices
from orrery.machinery.serving.served import BUILT_IN, ServedKinds

ROOT = "/openapi/v3"

APPLY_MEDIA_TYPE = "application/apply-patch+yaml"
_BODY_MEDIA_TYPES = ("application/json", "application/yaml")
_ACTIONS = {
    "create": "post",
    "update": "put",
    "patch": "patch",
    "delete": "delete",
    "get": "get",
    "list": "list",
    "deletecollection": "deletecollection",
}
_OPTIONS = ("dryRun", "fieldManager", "fieldValidation")
_OPTION_WORDS = {
    "dryRun": "`All` processes the request completely but stores nothing.",
    "fieldManager": "The name of the client that makes this change.",
    "fieldValidation": "What to do about unknown fields: `Ignore`, `Warn` or `Strict`.",
}


def index(kinds: ServedKinds = BUILT_IN) -> dict[str, Any]:
    """The answer to ``/openapi/v3``: the path and hash of each group and version's document."""
    paths = {}
    for (group, version), served in kinds.described.items():
        path = _relative_path(group, version)
        paths[path] = {"serverRelativeURL": f"{ROOT}/{path}?hash={_hash(served)}"}
    return {"paths": paths}


def document_at(path: str, kinds: ServedKinds = BUILT_IN) -> dict[str, Any] | None:
    """The document at a request path such as ``/openapi/v3/apis/apps/v1``, or None where there is none."""
    if path.rstrip("/") == ROOT:
        return index(kinds)
    for group, version in kinds.described:
        if path == f"{ROOT}/{_relative_path(group, version)}":
            return document(group, version, kinds)
    return None


def document(group: str, version: str, kinds: ServedKinds = BUILT_IN) -> dict[str, Any]:
    """The description of one group and version."""
    return document_of(kinds.described[group, version])


@lru_cache(maxsize=256)
def document_of(served: tuple[Resource, ...]) -> dict[str, Any]:
    """The description of the kinds of one group and version."""
    paths: dict[str, Any] = {}
    roots = [META + name for name in ("DeleteOptions", "Status", "WatchEvent", "Patch", "APIResourceList")]
    own: dict[str, Schema] = {}
    for resource in served:
        paths |= _paths(resource)
        own |= _custom_definitions(resource)
        roots += filter(None, (_definition(resource, kind) for kind in (resource.kind, resource.list_kind)))
        for sub in resource.subresources:
            name = _definition_of(resource, sub)
            if name is not None:
                roots.append(name)
    return {
        "openapi": "3.0.0",
        "info": {"title": "Kubernetes", "version": f"v{KUBERNETES_VERSION}"},
        "paths": paths,
        "components": {"schemas": _reachable(roots, {**definitions(), **own} if own else definitions())},
    }


def _custom_definitions(resource: Resource) -> dict[str, Schema]:
    """The definitions of a custom resource and of its list."""
    custom = resource.custom
    if custom is None:
        return {}
    kind = {"group": resource.group, "kind": custom.list_kind, "version": resource.version}
    items = {"type": "array", "items": dict(reference_to(custom.definition))}
    listed = {
        "description": f"{custom.list_kind} is a list of {resource.kind}",
        "type": "object",
        "required": ["items"],
        "properties": {
            "apiVersion": {"type": "string"},
            "kind": {"type": "string"},
            "metadata": dict(reference_to(META + "ListMeta")),
            "items": items,
        },
        "x-kubernetes-group-version-kind": [kind],
    }
    return {custom.definition: custom.schema, f"{custom.definition}List": listed}


def _definition(resource: Resource, kind: str) -> str | None:
    """The name of the definition of a resource or of its list."""
    if resource.custom is not None and kind in (resource.kind, resource.list_kind):
        return resource.custom.definition + ("List" if kind == resource.list_kind else "")
    return definition_name(resource.group, resource.version, kind)


def _relative_path(group: str, version: str) -> str:
    return f"apis/{group}/{version}" if group else f"api/{version}"


@lru_cache(maxsize=256)
def _hash(served: tuple[Resource, ...]) -> str:
    return hashlib.sha256(orjson.dumps(document_of(served))).hexdigest().upper()


def _definition_of(resource: Resource, sub: Subresource) -> str | None:
    if sub.version:
        return definition_name(sub.group, sub.version, sub.kind)
    return _definition(resource, sub.kind)


# Schemas


def _reachable(roots: list[str], known: Mapping[str, Schema]) -> dict[str, Any]:
    """The definitions that the roots refer to, directly or not, sorted by name."""
    found: dict[str, Any] = {}
    pending = [name for name in roots if name in known]
    while pending:
        name = pending.pop()
        if name not in found:
            references: list[str] = []
            found[name] = _published(with_choices(name, known[name]), references)
            pending += references
    return {name: found[name] for name in sorted(found)}


def _published(schema: Any, references: list[str]) -> Any:
    """A schema as OpenAPI 3.0 allows it: a reference with anything beside it goes into ``allOf``."""
    if isinstance(schema, list):
        return [_published(item, references) for item in schema]
    if not isinstance(schema, Mapping):
        return schema
    result: dict[str, Any] = {}
    for key, value in schema.items():
        if key == "properties":
            result[key] = {name: _published(item, references) for name, item in value.items()}
        elif key != "$ref":
            result[key] = _published(value, references)
    if "$ref" in schema:
        name = reference_of(schema)
        assert name is not None
        references.append(name)
        result |= {"allOf": [dict(reference_to(name))]} if result else dict(reference_to(name))
    return result


# Operations


def _paths(resource: Resource) -> dict[str, Any]:
    namespace = "{namespace}" if resource.namespaced else ""
    collection, item = resource.path(namespace), resource.path(namespace, "{name}")
    paths: dict[str, Any] = {collection: {}, item: {}}
    if resource.namespaced:
        paths[resource.path()] = {"get": _operation(resource, "list", "get", resource.list_kind)}
    methods = {
        "list": (collection, "get"),
        "create": (collection, "post"),
        "deletecollection": (collection, "delete"),
        "get": (item, "get"),
        "update": (item, "put"),
        "patch": (item, "patch"),
        "delete": (item, "delete"),
    }
    for verb, (path, method) in methods.items():
        if verb in resource.verbs:
            answered = resource.list_kind if verb == "list" else resource.kind
            paths[path][method] = _operation(resource, verb, method, answered)
    for path, operations in paths.items():
        operations["parameters"] = _path_parameters(path)
    for sub in resource.subresources:
        path = resource.path(namespace, "{name}", sub.name)
        paths[path] = {
            method: _operation(resource, verb, method, sub.kind, sub)
            for verb, method in (("create", "post"), ("get", "get"), ("update", "put"), ("patch", "patch"))
            if verb in sub.verbs
        }
        paths[path]["parameters"] = _path_parameters(path)
    return paths


def _operation(
    resource: Resource, verb: str, method: str, answered: str, sub: Subresource | None = None
) -> dict[str, Any]:
    kind = {"group": resource.group, "version": resource.version, "kind": resource.kind}
    if sub is not None:
        own = bool(sub.version)
        kind = {
            "group": sub.group if own else resource.group,
            "version": sub.version if own else resource.version,
            "kind": sub.kind,
        }
    own_kind = sub is None or not sub.version
    found = _definition(resource, answered) if own_kind else definition_name(kind["group"], kind["version"], answered)
    name = found or META + "Status"
    operation: dict[str, Any] = {
        "operationId": f"{verb}{resource.group_kind}{'/' + sub.name if sub else ''}",
        "responses": {"200": {"description": "OK", "content": _content(_BODY_MEDIA_TYPES, name)}},
        "x-kubernetes-action": _ACTIONS[verb],
        "x-kubernetes-group-version-kind": kind,
    }
    if method in ("post", "put", "patch"):
        operation["parameters"] = [_query_parameter(option) for option in _OPTIONS]
        patches = (*PATCH_MEDIA_TYPES, APPLY_MEDIA_TYPE) if resource.custom is None else OF_CUSTOM_RESOURCES
        media_types = patches if method == "patch" else _BODY_MEDIA_TYPES
        body = META + "Patch" if method == "patch" else name
        operation["requestBody"] = {"required": True, "content": _content(media_types, body)}
    elif method == "delete":
        operation["parameters"] = [_query_parameter("dryRun")]
        operation["requestBody"] = {"content": _content(_BODY_MEDIA_TYPES, META + "DeleteOptions")}
    return operation


def _content(media_types: tuple[str, ...], name: str) -> dict[str, Any]:
    return {media_type: {"schema": dict(reference_to(name))} for media_type in media_types}


def _query_parameter(option: str) -> dict[str, Any]:
    return {
        "name": option,
        "in": "query",
        "description": _OPTION_WORDS[option],
        "schema": {"type": "string", "uniqueItems": True},
    }


def _path_parameters(path: str) -> list[dict[str, Any]]:
    return [
        {
            "name": name,
            "in": "path",
            "description": f"The {name} of the object.",
            "required": True,
            "schema": {"type": "string", "uniqueItems": True},
        }
        for name in ("name", "namespace")
        if f"{{{name}}}" in path
    ]
