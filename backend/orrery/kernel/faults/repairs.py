"""Repairs of everything about a disk, a link, all links, or the whole cluster. New faults are repaired too."""
from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from orrery.kernel.faults.containers import CONTAINER_FAULTS
from orrery.kernel.faults.definition import Fault, Repair
from orrery.kernel.faults.hosts import CLOCK_FAULTS, DISK_FAULTS, HOST_FAULTS
from orrery.kernel.faults.links import LINK_FAULTS, NETWORK_FAULTS
from orrery.kernel.faults.processes import PROCESS_FAULTS
from orrery.kernel.faults.targets import Ends
from orrery.kernel.faults.zones import ZONE_FAULTS

if TYPE_CHECKING:
    from orrery.kernel.host import Host
    from orrery.kernel.kernel import Kernel


def _repair(faults: Sequence[Fault], target: Any) -> None:
    """Undoes what the target has of these faults."""
    for fault in faults:
        if fault.repair is not None and fault.present(target):
            fault.repair(target)


def _repair_disk(host: Host) -> None:
    disk = host.disk
    if disk.slow_ns or disk.full or disk.lies or disk.tears:
        host.set_disk(slow_ns=0, full=False, lies=False, tears=False)  # at once, as one change
    _repair(DISK_FAULTS, host)


def _repair_link(ends: Ends) -> None:
    ends.network.heal(ends.a, ends.b)
    _repair(LINK_FAULTS, ends)


def _repair_links(kernel: Kernel) -> None:
    for link in kernel.network.links():
        ends = Ends(kernel.network, link.a, link.b)
        if not link.healthy:
            kernel.network.heal(link.a, link.b)
        _repair(LINK_FAULTS, ends)


def _repair_all(kernel: Kernel) -> None:
    """Links, clocks and disks in order, and every host, process and program running."""
    _repair_links(kernel)
    for container in kernel.faults.targets.faulty_containers():
        _repair(CONTAINER_FAULTS, container)
    for host in kernel.hosts.values():
        _repair((*CLOCK_FAULTS, *HOST_FAULTS), host)
        _repair_disk(host)
        if host.off_by:
            host.crash()  # a shutdown that has begun cannot be called off
        host.start()
        for process in host.processes.values():
            _repair(PROCESS_FAULTS, process)
            process.resume()
            process.start()


_OF_DISKS = tuple(fault.name for fault in DISK_FAULTS)
_OF_LINKS = tuple(fault.name for fault in (*LINK_FAULTS, *NETWORK_FAULTS))
_OF_HOSTS = tuple(
    fault.name for fault in (*PROCESS_FAULTS, *HOST_FAULTS, *CLOCK_FAULTS, *CONTAINER_FAULTS, *ZONE_FAULTS)
)

REPAIRS_OF_ALL = (
    Repair(name="heal-disk", target="disk", run=_repair_disk, undoes=_OF_DISKS),
    Repair(name="heal-link", target="link", run=_repair_link, undoes=_OF_LINKS),
    Repair(name="heal-links", target="network", run=_repair_links, undoes=(*_OF_LINKS, "isolate-zone")),
    Repair(name="heal-all", target="network", run=_repair_all, undoes=(*_OF_HOSTS, *_OF_DISKS, *_OF_LINKS)),
)
