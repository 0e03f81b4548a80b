"""What a DRA driver offers, and the arguments that change it.

``--driver`` is its name, ``--count`` (or the variable ``NUM_DEVICES``) the number of devices. ``--model`` and
``--memory`` describe each device; ``--attributes=type=gpu,cores=8`` and ``--capacity=slots=4`` add to that.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from orrery.kernel import Fatal
from orrery.machinery import quantity
from orrery.userland.program import Launch

DRIVER = "gpu.orrery.dev"
MAX_DEVICES = 128  # in one ResourceSlice
_VERSION = "570.86.15"

Attribute = Mapping[str, str | int | bool]
"""The value by the name of its type, as in a ResourceSlice."""


@dataclass(frozen=True, slots=True)
class DeviceOffer:
    """What a driver is called, and its devices: ``prefix`` begins their names. ``variable`` tells a container the name
    of one; with a number, if there may be several."""

    driver: str = DRIVER
    prefix: str = "gpu"
    amount: int = 2
    variable: str = "GPU_VISIBLE_DEVICES"
    attributes: Mapping[str, Attribute] = field(default_factory=dict)
    capacity: Mapping[str, str] = field(default_factory=dict)


EXAMPLE = DeviceOffer("gpu.example.com", "gpu-", 9, "GPU_DEVICE_{}")
"""The driver of the tutorials, ``dra-example-kubeletplugin``."""


def with_arguments(offer: DeviceOffer, launch: Launch) -> DeviceOffer:
    """The offer of one container. Raises Fatal if an argument is invalid."""
    count = launch.flag("count") or launch.environment.get("NUM_DEVICES") or str(offer.amount)
    if not re.fullmatch(r"[0-9]{1,3}", count) or int(count) > MAX_DEVICES:
        raise Fatal(f'invalid number of devices "{count}": must be from 0 to {MAX_DEVICES}')
    attributes: dict[str, Attribute] = {
        "model": {"string": launch.flag("model") or "orrery-80"}, "driverVersion": {"version": _VERSION},
        **{name: _attribute(value) for name, value in _pairs(launch, "attributes").items()},
    }
    capacity = {"memory": launch.flag("memory") or "80Gi", **_pairs(launch, "capacity")}
    for name, amount in capacity.items():
        if not quantity.is_valid(amount):
            raise Fatal(f'invalid capacity {name} "{amount}": must be a quantity, such as 64Gi')
    return replace(
        offer, driver=launch.flag("driver") or offer.driver, amount=int(count), attributes=attributes,
        capacity={name: quantity.stored(amount) for name, amount in capacity.items()},
    )


def _pairs(launch: Launch, flag: str) -> dict[str, str]:
    written = launch.flag(flag)
    pairs = [each.partition("=") for each in written.split(",")] if written else []
    if not all(name and value for name, _, value in pairs):
        raise Fatal(f'invalid argument "{written}" for "--{flag}" flag: must be NAME=VALUE,NAME=VALUE')
    return {name: value for name, _, value in pairs}


def _attribute(text: str) -> Attribute:
    """The type follows from how the value is written."""
    if text in ("true", "false"):
        return {"bool": text == "true"}
    if re.fullmatch(r"-?[0-9]{1,18}", text):
        return {"int": int(text)}
    return {"version" if re.fullmatch(r"[0-9]+\.[0-9]+\.[0-9]+", text) else "string": text}
