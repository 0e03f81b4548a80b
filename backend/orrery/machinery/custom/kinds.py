"""From a CustomResourceDefinition to the kinds that the API server serves for it: one ``Resource`` a version.

All versions share their objects in etcd, which have the version with ``storage: true``. They are converted by changing
``apiVersion`` (strategy ``None``), or by a webhook (``conversion.py``).
"""

from __future__ import annotations

import re
from typing import Any

from orrery.machinery.custom import columns, paths
from orrery.machinery.custom.kind import CustomKind, accepted_names
from orrery.machinery.custom.strategy import CustomStrategy
from orrery.machinery.fields import path_reader
from orrery.machinery.objects import Object
from orrery.machinery.resource import SCALE, Reader, Resource, status_of


def kinds_of(crd: Object) -> tuple[Resource, ...]:
    """A resource for each served version, the preferred one first."""
    versions = [version for version in crd["spec"]["versions"] if version.get("served")]
    return tuple(_resource(crd, version) for version in sorted(versions, key=lambda one: version_order(one["name"])))


_VERSION = re.compile(r"v(\d+)(?:(alpha|beta)(\d+))?")


def version_order(name: str) -> tuple[Any, ...]:
    """Sorts ``v10, v2, v1, v11beta2, v3beta1, v12alpha1, foo1``."""
    match = _VERSION.fullmatch(name)
    if match is None:
        return (3, name)
    stage = {None: 0, "beta": 1, "alpha": 2}[match[2]]
    return (stage, -int(match[1]), -int(match[3] or 0))


def _resource(crd: Object, version: Object) -> Resource:
    spec, names = crd["spec"], accepted_names(crd)
    custom = CustomKind(crd, version)
    parts: Object = version.get("subresources") or {}
    subresources = [status_of(custom.kind)] if parts.get("status") is not None else []
    shown = version.get("additionalPrinterColumns") or ()
    return Resource(
        group=spec["group"],
        version=version["name"],
        plural=names["plural"],
        singular=names.get("singular") or names["kind"].lower(),
        kind=names["kind"],
        namespaced=spec["scope"] == "Namespaced",
        storage_prefix=f"{spec['group']}/{names['plural']}",
        short_names=tuple(names.get("shortNames") or ()),
        categories=tuple(names.get("categories") or ()),
        subresources=(*subresources, *((SCALE,) if parts.get("scale") is not None else ())),
        defaults=custom.fill,
        validate=lambda obj: custom.check(obj, None),
        columns=columns.columns(shown),
        cells=columns.cells(shown),
        selectable_fields=_selectable(version.get("selectableFields") or ()),
        strategy=_strategy(crd, version),
        custom=custom,
    )


def _selectable(given: Any) -> dict[str, Reader]:
    names = [str(one["jsonPath"]).strip(".") for one in given]
    return {name: path_reader(*paths.fields(name)) for name in names}


def _strategy(crd: Object, version: Object) -> type[CustomStrategy]:
    if not version.get("deprecated"):
        return CustomStrategy
    group, kind = crd["spec"]["group"], accepted_names(crd)["kind"]
    text = version.get("deprecationWarning") or f"{group}/{version['name']} {kind} is deprecated"
    others = [one["name"] for one in crd["spec"]["versions"] if one.get("served") and not one.get("deprecated")]
    newest = min(others, key=version_order, default="")
    if newest and not version.get("deprecationWarning") and version_order(newest) <= version_order(version["name"]):
        text += f"; use {group}/{newest} {kind}"
    return type("DeprecatedStrategy", (CustomStrategy,), {"warning": text})
