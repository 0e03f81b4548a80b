"""`ip addr`, `ip link` and `ip route`: the network interfaces of a host, with those that the network plugin adds.
``ip route add`` gives it a gateway for addresses that it has no route to."""

from __future__ import annotations

from ipaddress import IPv4Address, IPv4Network, IPv6Network
from typing import NamedTuple

from orrery.kernel import Host
from orrery.machinery.ip_families import IPV6, as_block, family_of
from orrery.node.proxy.config import IPVS
from orrery.node.traffic.capture import BRIDGE, TUNNEL
from orrery.node.traffic.network import ETHERNET_MTU, PodNetwork
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.userland.resolver import family_asked

SERVICES = "kube-ipvs0"
_UP = "BROADCAST,MULTICAST,UP,LOWER_UP"


class Interface(NamedTuple):
    name: str
    address: str  # several are separated by spaces
    mtu: int
    state: str = "UP"
    queue: str = "noqueue"
    flags: str = _UP


def interfaces(host: Host, network: PodNetwork) -> list[Interface]:
    """A node has a bridge for its Pods, and with an overlay the end of the tunnel to the other nodes. In the
    mode ipvs it also has the addresses of all Services."""
    found = [
        Interface("lo", "127.0.0.1/8" + " ::1/128" * bool(host.ip6), 65536, "UNKNOWN", flags="LOOPBACK,UP,LOWER_UP"),
        Interface("eth0", f"{host.ip}/24" + f" {host.ip6}/64" * bool(host.ip6), ETHERNET_MTU, queue="fq_codel"),
    ]
    node = network.nodes.get(host.name)
    if node is not None and node.pods.num_addresses > 1:
        first = node.pods.network_address
        if network.overlay:
            found.append(Interface(TUNNEL, f"{first}/32", network.mtu, "UNKNOWN"))
        own = " ".join(f"{block[1]}/{block.prefixlen}" for block in (node.pods, node.pods6) if block is not None)
        found.append(Interface(BRIDGE, own, network.mtu))
    if node is not None and node.netfilter.config.mode == IPVS:
        bound = " ".join(as_block(ip) for each in node.netfilters for ip in each.table.addresses if ip != each.ip)
        found.append(Interface(SERVICES, bound, ETHERNET_MTU, "DOWN", "noop", "BROADCAST,NOARP"))
    return found


def routes(host: Host, network: PodNetwork) -> list[str]:
    """Packets for the Pods of another node go into the tunnel, or as they are to that node."""
    subnet, _, own = host.ip.rpartition(".")
    found = [
        f"default via {subnet}.{254 if own == '1' else 1} dev eth0 proto dhcp src {host.ip} metric 100",
        f"{subnet}.0/24 dev eth0 proto kernel scope link src {host.ip}",
    ]
    nodes = [node for node in network.nodes.values() if node.pods.num_addresses > 1 and host.name in network.nodes]
    for node in sorted(nodes, key=lambda node: node.pods):
        first = node.pods.network_address
        if node.host is host:
            found.append(f"{node.pods} dev {BRIDGE} proto kernel scope link src {first + 1}")
        elif network.overlay:
            found.append(f"{node.pods} via {first} dev {TUNNEL} onlink")
        elif network.routes is None:  # otherwise the cloud has them
            found.append(f"{node.pods} via {node.host.ip} dev eth0")
    for block, gateway in sorted(network.added_routes(host).items()):
        if block.prefixlen:
            found.append(f"{str(block).removesuffix('/32')} via {gateway} dev eth0")
        else:
            found.insert(0, f"default via {gateway} dev eth0")
    return found


def routes6(host: Host, network: PodNetwork) -> list[str]:
    """The same for IPv6."""
    found = [f"{IPv6Network(f'{host.ip6}/64', strict=False)} dev eth0 proto kernel metric 256"] if host.ip6 else []
    for node in network.nodes.values() if host.name in network.nodes else ():
        if node.pods6 is not None and node.host is host:
            found.append(f"{node.pods6} dev {BRIDGE} proto kernel metric 256")
        elif node.pods6 is not None and network.overlay:
            found.append(f"{node.pods6} via {node.pods6[0]} dev {TUNNEL} metric 1024 onlink")
        elif node.pods6 is not None and network.routes is None:
            found.append(f"{node.pods6} via {node.host.ip6} dev eth0 metric 1024")
    if host.ip6:
        found.append("default via fe80::1 dev eth0 proto ra metric 100")
    return [f"{route} pref medium" for route in found]


async def ip(shell: ShellState, invocation: Invocation) -> int:
    what, *more = [word for word in invocation.arguments if not word.startswith("-")] or ["?"]
    brief = "-br" in invocation.arguments or "-brief" in invocation.arguments
    host, network, with_address = shell.host, shell.services.pods, "address".startswith(what)
    family = family_asked(invocation.arguments)
    if with_address or "link".startswith(what):
        for number, each in enumerate(interfaces(host, network), start=1):
            shown = " ".join(one for one in each.address.split() if family in ("", family_of(one)))
            each = each._replace(address=shown)
            invocation.stdout(_brief(each, with_address) if brief else _long(number, each, with_address))
    elif "route".startswith(what) and more[:1] in (["add"], ["del"], ["delete"]):
        problem = _change_route(host, network, more)
        invocation.stderr(problem and f"{problem}\n")
        return 0 if not problem else 1 if "expected" in problem or "Usage" in problem else 2
    elif "route".startswith(what):
        invocation.stdout("".join(f"{route}\n" for route in (routes6 if family == IPV6 else routes)(host, network)))
    else:
        invocation.stderr("Usage: ip [ -br ] { addr | link | route }\n")
        return 255
    return 0


def _change_route(host: Host, network: PodNetwork, words: list[str]) -> str:
    """``add PREFIX via GATEWAY`` or ``del PREFIX``; the machine's own default route stays. Returns what is wrong, in
    the words of ip."""
    gateway = words[words.index("via") + 1] if "via" in words[:-1] else ""
    if len(words) < 2 or (words[0] == "add" and not gateway):
        return "Usage: ip route { add PREFIX via ADDRESS | del PREFIX }"
    try:
        block = IPv4Network("0.0.0.0/0" if words[1] == "default" else words[1], strict=False)
    except ValueError:
        return f'Error: any valid prefix is expected rather than "{words[1]}".'
    if words[1] != "default" and words[1].partition("/")[0] != str(block.network_address):
        return "Error: Invalid prefix for given prefix length."
    added = network.added_routes(host)
    if words[0] != "add":
        if added.pop(block, ""):
            return ""
        return f"RTNETLINK answers: {'No such process' if block.prefixlen else 'Operation not permitted'}"
    try:
        is_neighbour = IPv4Address(gateway) in IPv4Network(f"{host.ip}/24", strict=False)
    except ValueError:
        return f'Error: inet address is expected rather than "{gateway}".'
    if not is_neighbour:
        return "Error: Nexthop has invalid gateway."
    if block in added:
        return "RTNETLINK answers: File exists"
    added[block] = gateway
    return ""


def _brief(one: Interface, with_address: bool) -> str:
    return f"{one.name:<16} {one.state:<14} {one.address if with_address else f'<{one.flags}>'}\n"


def _long(number: int, one: Interface, with_address: bool) -> str:
    head = f"{number}: {one.name}: <{one.flags}> mtu {one.mtu} qdisc {one.queue} state {one.state} group default"
    scope = "host" if one.name == "lo" else "global"
    addresses = "".join(
        f"    inet6 {each} scope {scope}\n" if ":" in each else f"    inet {each} scope {scope} {one.name}\n"
        for each in one.address.split()
    )
    return f"{head} qlen 1000\n{addresses * with_address}"
