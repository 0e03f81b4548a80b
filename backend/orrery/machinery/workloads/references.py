"""The ConfigMaps and Secrets that a Pod names in its variables and volumes."""

from collections.abc import Iterator
from typing import NamedTuple

from orrery.machinery.objects import Object, dig

CONFIG_MAP, SECRET = "ConfigMap", "Secret"
CONTAINER_GROUPS = ("initContainers", "containers", "ephemeralContainers")


class ConfigReference(NamedTuple):
    """`source`: the mapping that names the object, at `path` in the spec. `holder`: the container or the volume."""

    kind: str
    path: tuple[str | int, ...]
    source: Object
    holder: Object

    @property
    def name_field(self) -> str:
        return "secretName" if "secretName" in self.source else "name"

    @property
    def name(self) -> str:
        return str(self.source.get(self.name_field) or "")

    @property
    def is_optional(self) -> bool:
        return bool(self.source.get("optional"))

    @property
    def is_volume(self) -> bool:
        return self.path[0] == "volumes"

    @property
    def is_one_variable(self) -> bool:
        return self.path[2] == "env"


def config_references(spec: Object, kind: str) -> Iterator[ConfigReference]:
    """Those to one kind: of each container its single variables and then `envFrom`, and at last those of volumes."""
    word = "secret" if kind == SECRET else "configMap"
    for group in (*CONTAINER_GROUPS, "volumes"):
        for index, holder in enumerate(spec.get(group) or ()):
            for place in _in_volume(holder, word) if group == "volumes" else _in_container(holder, word):
                if (source := dig(holder, *place)) is not None:
                    yield ConfigReference(kind, (group, index, *place), source, holder)


def _in_container(container: Object, word: str) -> Iterator[tuple[str | int, ...]]:
    for at, variable in enumerate(container.get("env") or ()):
        if "valueFrom" in variable:
            yield "env", at, "valueFrom", f"{word}KeyRef"
    yield from (("envFrom", at, f"{word}Ref") for at in range(len(container.get("envFrom") or ())))


def _in_volume(volume: Object, word: str) -> Iterator[tuple[str | int, ...]]:
    yield (word,)
    yield from (("projected", "sources", at, word) for at in range(len(dig(volume, "projected", "sources") or ())))
