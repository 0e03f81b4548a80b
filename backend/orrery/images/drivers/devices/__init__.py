"""A device plugin and a driver for dynamic resource allocation, which offer simulated GPUs."""

from __future__ import annotations

from functools import partial

from orrery.images.building import anywhere, program_image
from orrery.images.drivers.devices.device_plugin import device_plugin
from orrery.images.drivers.devices.dra_driver import dra_driver
from orrery.images.drivers.devices.dra_offer import EXAMPLE, DeviceOffer
from orrery.userland.container_image import Executable

_DRA_FLAGS = "driver count model memory attributes capacity"
_EXAMPLE = Executable("dra-example-kubeletplugin", partial(dra_driver, EXAMPLE), (51515,), flags=_DRA_FLAGS)
_DRIVER = Executable("dra-driver", partial(dra_driver, DeviceOffer()), flags=_DRA_FLAGS)

IMAGES = (
    program_image("orrery.dev/device-plugin", 18, Executable("device-plugin", device_plugin, flags="resource count")),
    program_image("orrery.dev/dra-driver", 26, _DRIVER),
    anywhere("dra-example-driver", executable=_EXAMPLE),
)
