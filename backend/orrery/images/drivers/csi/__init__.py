"""A CSI driver and its sidecars."""

from __future__ import annotations

from functools import partial

from orrery.images.building import program_image
from orrery.images.drivers.csi import sidecars
from orrery.images.drivers.csi.driver import DRIVER, csi_driver
from orrery.images.drivers.csi.placement import HOSTNAME
from orrery.kernel import SECOND, Process, RpcError, sleep
from orrery.machinery.objects import labels_of
from orrery.machinery.resources import NODES
from orrery.machinery.storage.csi_migration import ZONE, zone_key_of
from orrery.machinery.wire import StatusError
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch


async def _topology(process: Process, launch: Launch) -> dict[str, str]:
    """The zone of the driver's node, also under the label that a real driver of this name has for it; without zones
    each node is its own."""
    api, driver = launch.client(process, "csi-driver"), launch.flag("driver-name") or DRIVER
    while True:
        try:
            labels = labels_of(await api.get(NODES, process.host.name))
        except (StatusError, RpcError) as error:
            process.log(f'"Failed to get the node" err="{error}"', level="error")
            await sleep(SECOND)
            continue
        if ZONE not in labels:
            return {HOSTNAME: labels.get(HOSTNAME, process.host.name)}
        return dict.fromkeys((ZONE, zone_key_of(driver)), labels[ZONE])


IMAGES = (
    program_image("orrery.dev/csi-driver", 24, Executable(
        "csi-driver", partial(csi_driver, _topology), flags="driver-name volume-limit",
    )),
    *sidecars.IMAGES,
)
