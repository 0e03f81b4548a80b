"""StorageClasses."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.storage.volumes import is_default_class
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, duplicate, invalid, not_supported, required, too_long, unchanged
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import Strategy

BINDING_MODES = ("Immediate", "WaitForFirstConsumer")
_MODE, _EXPRESSIONS = "volumeBindingMode", "matchLabelExpressions"
_MAX_PARAMETERS, _LARGEST_BYTES = 512, 256 * 1024


def _fill_defaults(storage_class: Document) -> None:
    set_defaults(storage_class, reclaimPolicy="Delete", volumeBindingMode="Immediate")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes = driver("provisioner", obj.get("provisioner") or "") + parameters(obj.get("parameters") or {})
    policy = obj.get("reclaimPolicy")
    if policy and policy not in ("Delete", "Retain"):
        causes.append(not_supported("reclaimPolicy", policy, ("Delete", "Retain")))
    mode = obj.get("volumeBindingMode")
    if mode not in BINDING_MODES:
        causes.append(required(_MODE) if mode is None else not_supported(_MODE, mode, BINDING_MODES))
    terms: list[Mapping[str, set[str]]] = []
    for index, term in enumerate(obj.get("allowedTopologies") or ()):
        path = f"allowedTopologies[{index}].matchLabelExpressions"
        causes += _topology(term, path)
        allowed = {each.get("key", ""): set(each.get("values") or ()) for each in term.get(_EXPRESSIONS) or ()}
        causes += [duplicate(path, "")] if allowed in terms or not allowed else []
        terms.append(allowed)
    return causes


def driver(field: str, name: str) -> list[StatusCause]:
    """The name of a storage driver; capitals are allowed."""
    return [invalid(field, name.lower(), problem) for problem in names.qualified(name.lower())] if name else [
        required(field)
    ]


def parameters(given: Mapping[str, str]) -> list[StatusCause]:
    """The parameters of a storage driver."""
    if len(given) > _MAX_PARAMETERS:
        return [too_long("parameters", _MAX_PARAMETERS)]
    causes = [invalid("parameters", "", "field can not be empty.")] if "" in given else []
    size_bytes = sum(len(key.encode()) + len(value.encode()) for key, value in given.items())
    return [*causes, too_long("parameters", _LARGEST_BYTES)] if size_bytes > _LARGEST_BYTES else causes


def _topology(term: Mapping[str, Any], field: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    taken: list[str] = []
    for index, expression in enumerate(term.get("matchLabelExpressions") or ()):
        key, values, path = expression.get("key", ""), expression.get("values") or (), f"{field}[{index}]"
        causes += [] if values else [required(f"{path}.values")]
        for place, value in enumerate(values):
            causes += [duplicate(f"{path}.values[{place}]", value)] if value in values[:place] else []
        causes += by_rule(f"{path}.key", key, names.qualified)
        causes += [duplicate(f"{path}.key", key)] if key in taken else []
        taken.append(key)
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Provisioner, parameters, reclaim policy and binding mode are immutable."""
    return unchanged(new, old, "parameters", "provisioner", "reclaimPolicy", "volumeBindingMode")


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    name = name_of(obj) + (" (default)" if is_default_class(obj) else "")
    return [
        name, obj.get("provisioner", ""), obj.get("reclaimPolicy") or "Delete",
        obj.get("volumeBindingMode") or "Immediate", bool(obj.get("allowVolumeExpansion")), age(obj, now_s),
    ]


_COLUMNS = (
    NAME,
    Column("Provisioner", "The provisioner that creates its volumes."),
    Column("ReclaimPolicy", "What happens to a volume when its claim is deleted."),
    Column("VolumeBindingMode", "Whether claims are bound immediately or when a Pod uses them."),
    Column("AllowVolumeExpansion", "Whether claims may request more storage later.", "boolean"),
    AGE,
)


class StorageClassStrategy(Strategy):
    """A deletion returns the deleted object."""

    returns_deleted = True


STORAGECLASSES = Resource(
    group="storage.k8s.io",
    version="v1",
    plural="storageclasses",
    singular="storageclass",
    kind="StorageClass",
    namespaced=False,
    short_names=("sc",),
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=StorageClassStrategy,
)
