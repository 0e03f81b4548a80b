"""CEL selectors of devices: ``device.attributes["gpu.example.com"].model == "a100"``.

Source: the documentation page "Dynamic Resource Allocation"; ``dynamic-resource-allocation/cel``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.machinery.cel import CelError, program
from orrery.machinery.cel.kubernetes import Quantity, Semver
from orrery.machinery.objects import Document, dig
from orrery.scheduler.devices.pools import OfferedDevice

_TYPES: Mapping[str, Callable[[Any], Any]] = {
    "version": Semver, "versions": lambda values: [Semver(each) for each in values],
}
"""Attributes that are more than a value of JSON."""


class SelectorError(Exception):
    """A selector cannot be evaluated for a device; the message is the scheduler's."""


class _Domains(dict[str, dict[str, Any]]):
    """Attributes or capacities by domain and name. An unknown domain is an empty one."""

    def get(self, domain: str, default: Any = None) -> Any:
        return super().get(domain, {})


def select(selectors: Sequence[Document] | None, device: OfferedDevice, source: str) -> bool:
    """Whether the device meets all selectors of ``source``: "class gpu" or "claim default/one". Raises SelectorError.
    """
    for number, selector in enumerate(selectors or ()):
        try:
            met = program(str(dig(selector, "cel", "expression", default=""))).evaluate({"device": _variable(device)})
        except CelError as error:
            where = f"{source}: selector #{number} on device {'/'.join(device.id)}"
            raise SelectorError(f"{where}: CEL runtime error: {error}") from None
        if met is not True:
            return False
    return True


def _variable(device: OfferedDevice) -> Document:
    """The variable ``device``."""
    driver, attributes, capacity = device.id[0], _Domains(), _Domains()
    for name, value in (device.fields.get("attributes") or {}).items():
        kind, content = next(iter(value.items()))
        _put(attributes, driver, name, _TYPES[kind](content) if kind in _TYPES else content)
    for name, value in (device.fields.get("capacity") or {}).items():
        _put(capacity, driver, name, Quantity(str(value.get("value") or "0")))
    shared = bool(device.fields.get("allowMultipleAllocations"))
    return {"driver": driver, "attributes": attributes, "capacity": capacity, "allowMultipleAllocations": shared}


def _put(found: _Domains, driver: str, name: str, value: Any) -> None:
    """Names without a domain belong to the driver's."""
    domain, slash, short = name.rpartition("/")
    found.setdefault(domain if slash else driver, {})[short] = value
