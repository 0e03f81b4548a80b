"""DeviceClasses: kinds of devices that a ResourceClaim can request."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.resource import Resource
from orrery.machinery.validation.amounts import is_extended
from orrery.machinery.validation.causes import invalid
from orrery.machinery.validation.devices import device_configuration, each, selectors
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

_MAX_CONFIGURATIONS = 32


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = selectors(spec.get("selectors"), "spec.selectors")
    causes += each(spec.get("config"), "spec.config", _MAX_CONFIGURATIONS, device_configuration)
    name = spec.get("extendedResourceName")
    if name is not None and not is_extended(name):
        causes.append(invalid("spec.extendedResourceName", name, "must be a valid extended resource name"))
    return causes


class DeviceClassStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)


DEVICECLASSES = Resource(
    group="resource.k8s.io",
    version="v1",
    plural="deviceclasses",
    singular="deviceclass",
    kind="DeviceClass",
    namespaced=False,
    validate=_validate,
    strategy=DeviceClassStrategy,
)
