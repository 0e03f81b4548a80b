"""The schemas of kinds, for the page's editor."""

from collections.abc import Mapping
from typing import Annotated, Any

from fastapi import APIRouter, Query

from orrery.machinery.definitions import definition_name, reference_of
from orrery.machinery.resources import by_kind
from orrery.machinery.serving import openapi
from orrery.records.objects import SchemaReply
from orrery.runner.refusals import Refusal
from orrery.server.branches.run_manager import RunManager

Text = Annotated[str, Query(max_length=300)]


def add(api: APIRouter, manager: RunManager) -> None:
    @api.get("/schema")
    async def schema(api_version: Text, kind: Text) -> SchemaReply:
        """Returns the schema of a built-in Kubernetes kind, with all schemas that it refers to.

        `api_version`: The group and version, such as "apps/v1".
        `kind`: The kind, such as "Deployment".
        404: There is no such kind in that version.
        """
        resource = by_kind(api_version, kind)
        root = definition_name(resource.group, resource.version, kind) if resource is not None else None
        if resource is None or root is None:
            raise Refusal(404, f'no matches for kind "{kind}" in version "{api_version}"', "kind")
        document = openapi.document(resource.group, resource.version)
        return SchemaReply(root=root, schemas=_reachable(document["components"]["schemas"], root))


def _reachable(schemas: Mapping[str, Any], root: str) -> dict[str, Any]:
    found: dict[str, Any] = {}
    pending: list[Any] = [root]
    while pending:
        name = pending.pop()
        if name in found or name not in schemas:
            continue
        found[name] = schemas[name]
        pending += _references(schemas[name])
    return found


def _references(schema: object) -> list[str]:
    if isinstance(schema, list):
        return [name for item in schema for name in _references(item)]
    if not isinstance(schema, Mapping):
        return []
    name = reference_of(schema)
    inner = [found for value in schema.values() for found in _references(value)]
    return [name, *inner] if name is not None else inner
