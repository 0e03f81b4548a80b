"""ConfigMaps."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, too_long
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

LIMIT_BYTES = 1024 * 1024


KEYS = Column("Data", "The number of keys.")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    data, binary = obj.get("data") or {}, obj.get("binaryData") or {}
    causes: list[StatusCause] = []
    for key in data:
        causes += by_rule(f"data[{key}]", key, names.config_key)
        if key in binary:
            causes.append(invalid(f"data[{key}]", key, "duplicate of key present in binaryData"))
    for key in binary:
        causes += by_rule(f"binaryData[{key}]", key, names.config_key)
    size_bytes = sum(len(text.encode()) for text in data.values()) + sum(map(decoded_bytes, binary.values()))
    return [*causes, too_long("[]", LIMIT_BYTES)] if size_bytes > LIMIT_BYTES else causes


def decoded_bytes(base64_text: str) -> int:
    """The size of the data."""
    return len(base64_text) * 3 // 4 - base64_text[-2:].count("=")


def immutable_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """An immutable ConfigMap or Secret keeps its data, and stays immutable."""
    if not old.get("immutable"):
        return []
    causes: list[StatusCause] = []
    if not new.get("immutable"):
        causes.append(forbidden("immutable", "field is immutable when `immutable` is set"))
    for field in ("data", "binaryData"):
        if (new.get(field) or {}) != (old.get(field) or {}):
            causes.append(forbidden(field, "field is immutable when `immutable` is set"))
    return causes


def _cells(config_map: Mapping[str, Any], now_s: int) -> Cells:
    keys = len(config_map.get("data") or ()) + len(config_map.get("binaryData") or ())
    return [name_of(config_map), keys, age(config_map, now_s)]


_COLUMNS = (NAME, KEYS, AGE)


class DataStrategy(Strategy):
    """For ConfigMaps and Secrets: changes to immutable ones are reported before other errors."""

    changes_first = True


CONFIGMAPS = Resource(
    group="",
    version="v1",
    plural="configmaps",
    singular="configmap",
    kind="ConfigMap",
    namespaced=True,
    short_names=("cm",),
    validate=_validate,
    validate_update=immutable_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=DataStrategy,
)
