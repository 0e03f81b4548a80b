"""Checks of a HorizontalPodAutoscaler's metrics (``validateMetricSpec``)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from orrery.machinery import quantity
from orrery.machinery.objects import Object
from orrery.machinery.validation import names
from orrery.machinery.validation.amounts import container_resource_name
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, named, not_supported, required
from orrery.machinery.wire import StatusCause

_TARGETS = ("Utilization", "Value", "AverageValue")
_ORDER = ("Object", "External", "Pods", "Resource", "ContainerResource")


def referenced(reference: Object, path: str, *, core: bool = True) -> Iterator[StatusCause]:
    """The object that is scaled or measured. ``core``: it may be of the group without a name."""
    for field in ("kind", "name"):
        yield from named(f"{path}.{field}", reference.get(field) or "", names.path_segment)
    version = reference.get("apiVersion") or ""
    if version.count("/") > 1:
        yield invalid(f"{path}.apiVersion", version, f"unexpected GroupVersion string: {version}")
    elif not core and not version.rpartition("/")[0]:
        yield invalid(f"{path}.apiVersion", version, "apiVersion must specify API group")


def listed(metrics: Sequence[Object], path: str, sources: Mapping[str, str]) -> Iterator[StatusCause]:
    """All metrics; ``sources`` has the field of each type."""
    for index, given in enumerate(metrics):
        yield from _metric(given, f"{path}[{index}]", sources)


def _metric(given: Object, path: str, sources: Mapping[str, str]) -> Iterator[StatusCause]:
    kind = given.get("type") or ""
    if not kind:
        yield required(f"{path}.type", "must specify a metric source type")
    if kind not in sources:
        yield not_supported(f"{path}.type", kind, tuple(sources))
    present = [one for one in _ORDER if given.get(sources[one]) is not None]
    if present:
        yield from _source(present[0], given[sources[present[0]]], f"{path}.{sources[present[0]]}")
    if kind in sources and kind not in present:
        yield required(f"{path}.{sources[kind]}", "must populate information for the given metric source")
    for other in present if len(present) > 1 else ():
        if other != kind:
            yield forbidden(f"{path}.{sources[other]}", "must populate the given metric source only")


def _source(kind: str, source: Object, path: str) -> Iterator[StatusCause]:
    if kind == "Object":
        yield from referenced(source.get("describedObject") or {}, f"{path}.describedObject")
    if kind in ("Resource", "ContainerResource"):
        name = source.get("name") or ""
        if not name:
            yield required(f"{path}.name", "must specify a resource name")
        elif kind == "ContainerResource":
            yield from container_resource_name(name, f"{path}.name")
    else:
        yield from _identifier(source.get("metric") or {}, f"{path}.metric")
    if kind == "ContainerResource" and not source.get("container"):
        yield required(f"{path}.container", "must specify a container")
    elif kind == "ContainerResource":
        yield from by_rule(f"{path}.container", source["container"], names.label)
    yield from _target(kind, source.get("target") or {}, f"{path}.target")


def _identifier(given: Object, path: str) -> Iterator[StatusCause]:
    name = given.get("name") or ""
    if not name:
        yield required(f"{path}.name", "must specify a metric name")
    yield from by_rule(f"{path}.name", name, names.path_segment) if name else ()


def _target(kind: str, target: Object, path: str) -> Iterator[StatusCause]:
    shape = target.get("type") or ""
    if not shape:
        yield required(f"{path}.type", "must specify a metric target type")
    if shape not in _TARGETS:
        yield invalid(f"{path}.type", shape, "must be either Utilization, Value, or AverageValue")
    utilization, average, value = (target.get(one) for one in ("averageUtilization", "averageValue", "value"))
    for field, amount in (("value", value), ("averageValue", average)):
        if amount is not None and quantity.nano(amount) <= 0:
            yield invalid(f"{path}.{field}", quantity.canonical(amount), "must be positive")
    if utilization is not None and utilization < 1:
        yield invalid(f"{path}.averageUtilization", utilization, "must be greater than 0")
    if kind in ("Resource", "ContainerResource"):
        if utilization is None and average is None:
            yield required(f"{path}.averageUtilization", "must set either a target raw value or a target utilization")
        elif utilization is not None and average is not None:
            yield forbidden(f"{path}.averageValue", "may not set both a target raw value and a target utilization")
    elif kind == "Pods":
        if average is None:
            yield required(f"{path}.averageValue", "must specify a positive target averageValue")
    elif value is None and average is None:
        what = "value for metric or a per-pod target" if kind == "External" else "value or averageValue"
        yield required(f"{path}.averageValue", f"must set either a target {what}")
    elif kind == "External" and value is not None and average is not None:
        yield forbidden(f"{path}.value", "may not set both a target value for metric and a per-pod target")
