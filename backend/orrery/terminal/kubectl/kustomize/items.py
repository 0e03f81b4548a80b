"""The objects of a build, and the names by which they refer to each other."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from orrery.machinery.objects import Document
from orrery.machinery.resources import by_kind

_KIND_BY_PARENT = {
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), "ConfigMap"),
    **dict.fromkeys(("secret", "secretRef", "secretKeyRef", "imagePullSecrets"), "Secret"), "service": "Service",
}
_KIND_BY_FIELD = {
    "secretName": "Secret", "claimName": "PersistentVolumeClaim", "serviceAccountName": "ServiceAccount",
    "serviceName": "Service", "volumeName": "PersistentVolume", "storageClassName": "StorageClass",
    "priorityClassName": "PriorityClass",
}
_WITH_KIND = ("roleRef", "subjects", "scaleTargetRef")
_FREE_TEXT = ("data", "stringData", "labels", "annotations")


@dataclass(slots=True)
class KustomizedObject:
    """``former``: the names that it has had. ``is_hashed``: its name will end with a hash of its content."""

    document: Document
    former: list[str] = field(default_factory=list)
    is_hashed: bool = False

    @property
    def kind(self) -> str:
        return str(self.document["kind"])

    @property
    def name(self) -> str:
        return str(self.document["metadata"]["name"])

    @property
    def namespace(self) -> str:
        return str(self.document["metadata"].get("namespace") or "")

    @property
    def names(self) -> list[str]:
        return [*self.former, self.name]

    def rename(self, name: str) -> None:
        self.former.append(self.name)
        self.document["metadata"]["name"] = name


def mappings(value: Any, key: str = "") -> Iterator[tuple[str, Document]]:
    """Every mapping in a document, with the field that holds it or its list."""
    if isinstance(value, list):
        for each in value:
            yield from mappings(each, key)
    elif isinstance(value, dict) and key not in _FREE_TEXT:
        yield key, value
        for name, each in value.items():
            yield from mappings(each, name)


def follow_names(items: list[KustomizedObject]) -> None:
    """Makes the built-in kinds refer to renamed objects by their present names."""
    named: dict[tuple[str, str], list[KustomizedObject]] = {}
    for item in items:
        for name in item.names:
            named.setdefault((item.kind, name), []).append(item)

    def present(kind: str, name: str, namespace: str) -> str:
        near = [each for each in named.get((kind, name), ()) if each.namespace in ("", namespace) or not namespace]
        return near[0].name if near and all(each.name != name for each in near) else name

    for item in items:
        if by_kind(str(item.document.get("apiVersion")), item.kind) is None:
            continue
        for parent, mapping in mappings(item.document):
            own_kind = mapping.get("kind") if parent in _WITH_KIND else _KIND_BY_PARENT.get(parent)
            for key, value in mapping.items():
                if isinstance(value, str) and (kind := own_kind if key == "name" else _KIND_BY_FIELD.get(key)):
                    mapping[key] = present(kind, value, mapping.get("namespace") or item.namespace)
