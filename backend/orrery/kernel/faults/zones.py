"""Faults of all machines of a zone at once."""
from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.kernel.faults.definition import Fault
from orrery.kernel.faults.targets import TargetZone
from orrery.kernel.localized import localized

if TYPE_CHECKING:
    from orrery.kernel.host import Host


def _already_off(zone: TargetZone) -> str:
    if any(host.up for host in zone.hosts):
        return ""
    return localized("every machine in zone {zone} is already off", zone=zone.name)


def _crash(zone: TargetZone) -> None:
    """A machine that is already off keeps its own fault."""
    for host in zone.hosts:
        if host.up:
            host.off_by = zone.tag
            host.crash()


def _crashed(zone: TargetZone) -> list[Host]:
    return [host for host in zone.kernel.hosts.values() if host.off_by == zone.tag and not host.deleted]


def _start(zone: TargetZone) -> None:
    for host in _crashed(zone):
        host.start()


def _isolate(zone: TargetZone) -> None:
    inside = [host.name for host in zone.hosts]
    for other in (name for name in zone.kernel.hosts if name not in inside):
        for host in inside:
            zone.kernel.network.cut(host, other, by=zone.tag)


def _cut_links(zone: TargetZone) -> list[tuple[str, str]]:
    return [(link.a, link.b) for link in zone.kernel.network.links() if zone.tag in link.cut.get(link.a, ())]


def _reconnect(zone: TargetZone) -> None:
    for a, b in _cut_links(zone):
        zone.kernel.network.join(a, b, by=zone.tag)


ZONE_FAULTS = (
    Fault(
        name="crash-zone",
        target="zone",
        run=_crash,
        refusal=_already_off,
        present=lambda zone: [{}] if _crashed(zone) else [],
        repair=_start,
    ),
    Fault(
        name="isolate-zone",
        target="zone",
        run=_isolate,
        present=lambda zone: [{}] if _cut_links(zone) else [],
        repair=_reconnect,
    ),
)
