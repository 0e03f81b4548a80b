"""The address that a name has for a program in a Pod, or on a machine."""

from __future__ import annotations

from functools import partial

from orrery.kernel import Host, TimeoutExpired, Unreachable
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.ip_families import IPV6
from orrery.node.traffic.datagram import ask_name_server
from orrery.node.traffic.network import PodNetwork, SilentFailure
from orrery.node.traffic.websites import addresses_of_site
from orrery.userland.program import Execution
from orrery.userland.resolver import (
    HOSTS,
    RECORD_TYPES,
    Resolver,
    Unresolved,
    address_in_hosts,
    is_address,
    is_loopback,
    preferred_address,
)


async def look_up(network: PodNetwork, execution: Execution, name: str, family: str = "") -> str:
    """The IP address of a name; with ``family`` only one of that. Raises Unresolved."""
    if name == "localhost":
        ip = "::1" if family == IPV6 else "127.0.0.1"
    elif is_loopback(name) or is_address(name):
        ip = preferred_address([name], family)
    elif not execution.pod:
        ip = written_address(execution.process.host, name, family) or _outside(execution.process.host, name, family)
    else:
        resolver = Resolver(partial(ask_name_server, network, execution.process, execution.ip), execution.read)
        if not (ip := resolver.in_hosts_file(name, family)):
            sent_ns = execution.process.kernel.now_ns
            try:
                _, answer = await resolver.search(name, RECORD_TYPES[family])
            except (Unresolved, TimeoutExpired):
                network.silent_failures.append(SilentFailure(sent_ns, execution.ip, name))
                raise
            ip = preferred_address([*answer.of("A"), *answer.of("AAAA")], family)
    if not ip:
        raise Unresolved(name)
    return ip


def written_address(host: Host, name: str, family: str = "") -> str:
    """That of a name in a machine's /etc/hosts, if somebody has changed this file; otherwise ""."""
    return address_in_hosts(text_of(host.disk.read(HOSTS) or b""), name, family)


def _outside(host: Host, name: str, family: str) -> str:
    """What the name server of the machines answers."""
    try:
        return preferred_address(host.kernel.network.resolve(name).ips, family)
    except Unreachable:
        return preferred_address(addresses_of_site(name), family)


def routable(network: PodNetwork, execution: Execution, ip: str) -> str:
    """The address, or for one of loopback the program's own."""
    return (network.source_for(execution.process.host, execution.ip, ip) or execution.ip) if is_loopback(ip) else ip


async def address_of(network: PodNetwork, execution: Execution, name: str, family: str = "") -> str:
    """The address to which packets for a name are sent. Raises Unresolved."""
    return routable(network, execution, await look_up(network, execution, name, family))
