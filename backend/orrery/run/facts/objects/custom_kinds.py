"""The kinds of custom resources in etcd, as far as the page needs them: names and columns.

A definition may come later than its objects, as after a restore. Then the object itself says enough.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.custom.kinds import kinds_of
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS, STORAGE_ROOT, Resource, lookup

Place = tuple[Resource, str, str]  # with namespace and name


def label_of(resource: Resource) -> str:
    """The name by which the page knows a kind. A custom one has its group in it, since others may have its plural."""
    built_in = lookup(resource.group, resource.version, resource.plural) is not None
    return resource.plural if built_in else resource.group_resource


class CustomKindsByPrefix:
    """Custom kinds by their prefix in etcd."""

    def __init__(self) -> None:
        self._known: dict[str, Resource] = {}

    def all(self) -> tuple[Resource, ...]:
        """Every kind that has been seen."""
        return tuple(self._known.values())

    def note(self, resource: Resource, document: Mapping[str, Any]) -> None:
        """Takes over the names and columns of a definition."""
        if resource is CUSTOMRESOURCEDEFINITIONS:
            kinds = kinds_of(document)
            stored = next((one for one in kinds if one.custom and one.custom.stored_version == one.api_version), None)
            if stored is not None:
                self._known[stored.key_prefix()] = stored

    def place(self, key: str, document: Mapping[str, Any]) -> Place | None:
        """The kind, namespace and name of a custom resource; None if the key is another one."""
        group, _, rest = key.removeprefix(f"{STORAGE_ROOT}/").partition("/")
        plural, *names = rest.split("/")
        api_version, kind = str(document.get("apiVersion") or ""), str(document.get("kind") or "")
        if "." not in group or len(names) not in (1, 2) or api_version.partition("/")[0] != group or not kind:
            return None
        prefix = f"{STORAGE_ROOT}/{group}/{plural}/"
        if prefix not in self._known:
            self._known[prefix] = Resource(
                group, api_version.partition("/")[2], plural, kind.lower(), kind, namespaced=len(names) == 2,
                storage_prefix=f"{group}/{plural}",
            )
        return self._known[prefix], names[0] if len(names) == 2 else "", names[-1]
