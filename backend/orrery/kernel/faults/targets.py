"""What a fault can break, and how it is found by its name."""
from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Literal, NamedTuple

from orrery.kernel.faults.arguments import Argument, Name
from orrery.kernel.localized import localized

if TYPE_CHECKING:
    from orrery.kernel.host import Host
    from orrery.kernel.kernel import Kernel
    from orrery.kernel.link import Link
    from orrery.kernel.network import Network
    from orrery.kernel.process import Process

Target = Literal["process", "host", "clock", "disk", "link", "network", "container", "zone"]
_OF_ZONE = "zone "

_HOST = (Name(name="host", request_name="host"),)
NAMED_BY: Mapping[Target, tuple[Argument, ...]] = {
    "process": (Name(name="component", request_name="component"),),
    "host": _HOST,
    "clock": _HOST,
    "disk": _HOST,
    "link": (Name(name="a", request_name="host"), Name(name="b", request_name="peer")),
    "network": (),
    "container": (Name(name="pod"), Name(name="container", default="")),
    "zone": (Name(name="zone"),),
}
"""The arguments that name a target."""


class Ends(NamedTuple):
    """A link as a fault sees it: from host `a` to host `b`."""

    network: Network
    a: str
    b: str

    @property
    def link(self) -> Link:
        return self.network.link(self.a, self.b)


class TargetZone(NamedTuple):
    kernel: Kernel
    name: str

    @property
    def hosts(self) -> list[Host]:
        return [self.kernel.hosts[name] for name in self.kernel.faults.targets.hosts_in(self.name)]

    @property
    def tag(self) -> str:
        """Marks the hosts that are off, and the links that are cut, because of this zone."""
        return f"{_OF_ZONE}{self.name}"


def tagged_zone(tag: str) -> str:
    """The zone that a host's `off_by` or the name of a cut refers to; "" if it refers to none."""
    return tag.removeprefix(_OF_ZONE) if tag.startswith(_OF_ZONE) and " / " not in tag else ""


def faulty_zones(kernel: Kernel) -> list[TargetZone]:
    """The zones that have a fault."""
    cuts = (name for link in kernel.network.links() for name in link.cut.get(link.a, ()))
    tags = dict.fromkeys((*(host.off_by for host in kernel.hosts.values()), *cuts))
    return [TargetZone(kernel, name) for name in map(tagged_zone, tags) if name]


def find_target(kernel: Kernel, target: Target, values: Mapping[str, Any]) -> tuple[str, Any]:
    """The target's name in the trace, and what the functions of a fault get: the process, the host (also for its clock
    and its disk), the Ends of the link, the container, the zone, or the kernel for the whole network. Raises
    ValueError with a sentence."""
    if target == "container":
        container = kernel.faults.targets.container(values["pod"], values.get("container", ""))
        return container.place, container
    if target == "zone":
        return values["zone"], _zone(kernel, values["zone"])
    if target == "process":
        return values["component"], _process(kernel, values["component"])
    if target == "link":
        a, b = values["a"], values["b"]
        find_host(kernel, a), find_host(kernel, b)
        if a == b:
            raise ValueError(localized("a link needs two different hosts, but both ends are {host}", host=a))
        return f"{a}|{b}", Ends(kernel.network, a, b)
    if target == "network":
        groups = values.get("groups")
        if groups is not None:
            _check_groups(kernel, groups)
        return partition_name(groups or ()), kernel
    return values["host"], find_host(kernel, values["host"])


def partition_name(groups: Sequence[Sequence[str]]) -> str:
    return " / ".join(",".join(group) for group in groups)


def partition_groups(name: str) -> list[list[str]]:
    return [group.split(",") for group in name.split(" / ")]


def _process(kernel: Kernel, component: str) -> Process:
    try:
        return kernel.process(component)
    except KeyError:
        raise ValueError(localized("there is no component '{component}'", component=component)) from None


def _zone(kernel: Kernel, name: str) -> TargetZone:
    zone = TargetZone(kernel, name)
    if not zone.hosts and zone not in faulty_zones(kernel):
        raise ValueError(localized(
            "there is no zone '{zone}': use a value of the Nodes' topology.kubernetes.io/zone label", zone=name,
        ))
    return zone


def find_host(kernel: Kernel, host: str) -> Host:
    """Raises ValueError with a sentence."""
    if host not in kernel.hosts:
        raise ValueError(localized("there is no host '{host}'", host=host))
    return kernel.hosts[host]


def _check_groups(kernel: Kernel, groups: Sequence[Sequence[str]]) -> None:
    seen: set[str] = set()
    for host in (host for group in groups for host in group):
        find_host(kernel, host)
        if host in seen:
            raise ValueError(localized("host '{host}' is in two groups of the partition", host=host))
        seen.add(host)
