"""Finds the subresource ``scale`` of any kind of workload, also of a custom resource."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.client import ApiClient
from orrery.machinery.resources import RESOURCES, by_kind
from orrery.machinery.wire import StatusError


async def scale_path(api: ApiClient, namespace: str, reference: Mapping[str, Any]) -> str:
    """Where the scale of the object that a reference names would be. Raises StatusError if the cluster has no such
    kind. Of a built-in kind, only the group counts, not the version."""
    version, kind, name = reference.get("apiVersion", ""), reference["kind"], reference["name"]
    group = version.rpartition("/")[0]
    built_in = by_kind(version, kind) or next((r for r in RESOURCES if (r.group, r.kind) == (group, kind)), None)
    if built_in is not None:
        return built_in.path(namespace, name, "scale")
    plural, _ = await discover(api, version, kind)
    return f"{_root(version)}/namespaces/{namespace}/{plural}/{name}/scale"


async def discover(api: ApiClient, version: str, kind: str) -> tuple[str, bool]:
    """The plural of a kind, and whether it has a scale. Raises StatusError if the cluster has no such kind."""
    try:
        served = (await api.ask("GET", _root(version))).get("resources") or ()
    except StatusError as error:
        if error.code != 404:
            raise
        served = ()
    for each in served:
        if each["kind"] == kind and "/" not in each["name"]:
            return each["name"], any(other["name"] == f"{each['name']}/scale" for other in served)
    raise StatusError.of(404, "NotFound", f'no matches for kind "{kind}" in group "{version.rpartition("/")[0]}"')


def _root(version: str) -> str:
    return f"/apis/{version}" if "/" in version else "/api/v1"
