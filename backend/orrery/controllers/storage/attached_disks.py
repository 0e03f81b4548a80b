"""Which iSCSI, Fibre Channel and FlexVolume disks a Pod needs, and whether it can share them (pure).

These disks have no VolumeAttachment: the attach-detach controller lists them in the Node's ``volumesAttached``.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import NamedTuple

from orrery.machinery.objects import Object, dig, name_of
from orrery.machinery.storage.flex_volumes import flex_disk, flex_options
from orrery.machinery.storage.volumes import claim_name, disk_name, is_read_only

SHARED_MODES = ("ReadWriteMany", "ReadOnlyMany")


class DiskUse(NamedTuple):
    """``volume``: its name in events. ``is_shared``: other nodes may have the disk at the same time.
    ``driver`` and ``options``: those of a FlexVolume."""

    pod: Object
    disk: str
    volume: str
    is_shared: bool
    driver: str = ""
    options: str = ""


def disks_of(pod: Object, volume_of: Callable[[str], Object | None]) -> Iterator[DiskUse]:
    """``volume_of``: the PersistentVolume of a claim."""
    for volume in dig(pod, "spec", "volumes", default=None) or ():
        source, name, is_shared = volume, str(volume.get("name")), is_read_only(volume) or "flexVolume" in volume
        if (claim := claim_name(pod, volume)) and (bound := volume_of(claim)):
            source, name = bound["spec"], name_of(bound)
            is_shared = any(mode in SHARED_MODES for mode in source.get("accessModes") or ())
        if disk := disk_name(source):
            yield DiskUse(pod, disk, name, is_shared)
        elif (flex := source.get("flexVolume")) is not None:
            options = flex_options(flex, name, is_read_only=is_read_only(volume) or is_read_only(source))
            yield DiskUse(pod, flex_disk(flex, name), name, is_shared, str(flex.get("driver")), options)
