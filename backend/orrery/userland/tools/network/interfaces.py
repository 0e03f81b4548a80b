"""ip (of iproute2 or busybox), ifconfig, route, netstat and ss: the network of a Pod or a machine."""

from __future__ import annotations

import re
from ipaddress import IPv4Address, IPv4Interface, IPv4Network
from typing import TYPE_CHECKING

from orrery.machinery.ip_families import IPV6, family_of
from orrery.userland.network import PORT_NAMES, Interface, NetworkStack, TcpSocket
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.context import Io
from orrery.userland.tools.network.client import family_asked, is_applet, network_of
from orrery.userland.tools.tool import tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_SIMULATED = "only these are simulated: addr|link [show [dev] NAME|type bridge], route [show [default]], route add|del"


def _hardware_address(one: Interface) -> str:
    """As the bridge CNI plugin makes it: from the IPv4 address."""
    parts = next((each.partition("/")[0].split(".") for each in one.addresses if "." in each), ["0"] * 4)
    return "00:00:00:00:00:00" if one.name == "lo" else ":".join(("0a", "58", *(f"{int(part):02x}" for part in parts)))


@tool("-4 -6 -br|-brief -o|-oneline", diagnostics="-d|-details -s|-stats|-statistics", status=255)
async def ip(shell: Shell, given: ParsedOptions, io: Io) -> int:
    network, is_small, (what, *more) = network_of(shell), is_applet(shell, "ip"), given.rest or ["?"]
    if what and "route".startswith(what) and more[:1] in (["add"], ["del"], ["delete"]):
        problem = _change_route(network, more)
        io.err(problem and f"{problem}\n")
        return 0 if not problem else 1 if "expected" in problem or "Usage" in problem else 2
    more = more[1:] if more and ("show".startswith(more[0]) or more[0] in ("list", "ls")) else more
    if what and "route".startswith(what) and more in ([], ["default"]):
        for each in network.routes(ipv6=family_asked(given) == IPV6):
            details = each.details.replace("proto kernel ", "").replace("src", " src") if is_small else each.details
            parts = (each.destination, each.gateway and f"via {each.gateway}", f"dev {each.device}", details)
            io.out(f"{' '.join(filter(None, parts))} \n" * (more in ([], [each.destination])))
        return 0
    names, with_addresses = more[1:] if more[:1] == ["dev"] else more, "address".startswith(what)
    if what and (with_addresses or "link".startswith(what)) and names == ["type", "bridge"]:
        names = [one.name for one in network.interfaces() if one.name == "cni0"]
        if not names:
            return 0
    if not what or not (with_addresses or "link".startswith(what)) or len(names) > 1:
        raise UsageError(_SIMULATED)
    found = [(number, one) for number, one in enumerate(network.interfaces(), 1) if names in ([], [one.name])]
    for number, one in found:
        io.out(_described(number, one, given, with_addresses=with_addresses, is_small=is_small))
    if not found:
        io.err(f"ip: can't find device '{names[0]}'\n" if is_small else f'Device "{names[0]}" does not exist.\n')
    return int(not found)


def _described(number: int, one: Interface, given: ParsedOptions, *, with_addresses: bool, is_small: bool) -> str:
    family, name, is_loopback = family_asked(given), f"{one.name}@{one.peer}".rstrip("@"), one.name == "lo"
    addresses = [each for each in one.addresses if with_addresses and family in ("", family_of(each))]
    if with_addresses and family and not addresses:
        return ""
    if "brief" in given:
        shown = addresses if with_addresses else [_hardware_address(one), f"<{one.flags}>"]
        return f"{name:<16} {one.state:<14} {''.join(f'{each} ' for each in shown)}\n"
    state = "" if is_small else f"state {one.state} {'mode DEFAULT ' * (not with_addresses)}group default "
    head = [f"{number}: {name}: <{one.flags}> mtu {one.mtu} qdisc {one.queue} {state}qlen 1000"]
    if not (with_addresses and family):
        kind, everybody = ("loopback", "00") if is_loopback else ("ether", "ff")
        head.append(f"    link/{kind} {_hardware_address(one)} brd {':'.join([everybody] * 6)}")
    blocks, scope = [], "host" if is_loopback else "global"
    for each in addresses:
        has_broadcast = "." in each and not is_loopback and not each.endswith("/32")
        broadcast = f"brd {IPv4Interface(each).network.broadcast_address} " if has_broadcast else ""
        line = f"inet6 {each} scope {scope} " if ":" in each else f"inet {each} {broadcast}scope {scope} {one.name}"
        blocks.append([f"    {line}", "       valid_lft forever preferred_lft forever"])
    if "oneline" not in given:
        return "".join(f"{line}\n" for block in (head, *blocks) for line in block)
    begin = f"{number}: {one.name}" * with_addresses
    return "".join(begin + "\\".join(block) + "\n" for block in (blocks if with_addresses else [head]))


def _change_route(network: NetworkStack, words: list[str]) -> str:
    """``add PREFIX via GATEWAY`` or ``del PREFIX``; the machine's own default route stays. Returns what is wrong, in
    the words of ip. Raises UsageError."""
    added, words = network.added_routes(), words[:-2] if words[-2:] == ["dev", "eth0"] else words
    if added is None:
        raise UsageError("changing a Pod's routes is not simulated")
    gateway = words[3] if len(words) == 4 and words[2] == "via" else ""
    if not gateway and (words[0] == "add" or len(words) != 2):
        return "Usage: ip route { add PREFIX via ADDRESS | del PREFIX }; other forms are not simulated"
    try:
        block = IPv4Network("0.0.0.0/0" if words[1] == "default" else words[1], strict=False)
    except ValueError:
        return f'Error: any valid prefix is expected rather than "{words[1]}".'
    if words[1] != "default" and words[1].partition("/")[0] != str(block.network_address):
        return "Error: Invalid prefix for given prefix length."
    if words[0] != "add":
        if added.pop(block, ""):
            return ""
        return f"RTNETLINK answers: {'No such process' if block.prefixlen else 'Operation not permitted'}"
    try:
        is_neighbour = IPv4Address(gateway) in IPv4Interface(network.interfaces()[1].addresses[0]).network
    except ValueError:
        return f'Error: inet address is expected rather than "{gateway}".'
    if not is_neighbour:
        return "Error: Nexthop has invalid gateway."
    if block in added:
        return "RTNETLINK answers: File exists"
    added[block] = gateway
    return ""


@tool(harmless="-a", diagnostics="-v")
async def ifconfig(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """As busybox prints it, without the counters."""
    if len(given.rest) > 1:
        raise UsageError("changing an interface is not simulated")
    found = sorted(one for one in network_of(shell).interfaces() if given.rest in ([], [one.name]))
    if not found:
        raise UsageError(f"{given.rest[0]}: error fetching interface information: Device not found")
    for one in found:
        is_loopback = one.name == "lo"
        lines = ["Local Loopback" if is_loopback else f"Ethernet  HWaddr {_hardware_address(one).upper()}"]
        for own in [IPv4Interface(each) for each in one.addresses if "." in each][:1]:
            broadcast = "" if is_loopback else f"Bcast:{own.network.broadcast_address}  "
            lines.append(f"inet addr:{own.ip}  {broadcast}Mask:{own.netmask}")
        lines += [f"inet6 addr: {each} Scope:{'Host' if is_loopback else 'Global'}" for each in one.addresses
                  if ":" in each]
        flags = "UP LOOPBACK RUNNING" if is_loopback else "UP BROADCAST RUNNING MULTICAST"
        lines.append(f"{'BROADCAST NOARP' if one.state == 'DOWN' else flags}  MTU:{one.mtu}  Metric:1")
        io.out("\n          ".join((f"{one.name:<9} Link encap:{lines[0]}  ", *lines[1:])) + "\n\n")
    return 0


def _routing_table(network: NetworkStack, given: ParsedOptions, columns: str, figures: str) -> str:
    if given.rest:
        raise UsageError("only listing is simulated; on a machine, use ip route add or del")
    lines = ["Kernel IP routing table", f"Destination     Gateway         Genmask         Flags {columns} Iface"]
    for each in network.routes():
        block = IPv4Network(each.destination.replace("default", "0.0.0.0/0"))
        where = str(block.network_address) if block.prefixlen or "n" in given else "default"
        gateway = each.gateway or ("0.0.0.0" if "n" in given else "*")
        flags = "U" + "G" * bool(each.gateway) + "H" * (block.prefixlen == 32)
        lines.append(f"{where:<15} {gateway:<15} {block.netmask!s:<15} {flags:<5} {figures} {each.device}")
    return "\n".join(lines) + "\n"


@tool("-n", diagnostics="-v")
async def route(shell: Shell, given: ParsedOptions, io: Io) -> int:
    io.out(_routing_table(network_of(shell), given, "Metric Ref    Use", "0      0        0"))
    return 0


def _sockets(shell: Shell, given: ParsedOptions) -> list[TcpSocket]:
    """Those that the options select. No program that a tool can see keeps a UDP socket. Raises UsageError."""
    if given.rest:
        raise UsageError("filters are not simulated; use grep")

    def shown(end: str) -> str:
        address, colon, port = end.rpartition(":")
        return end if "n" in given else address + colon + PORT_NAMES.get(port, port)

    return [
        one._replace(local=shown(one.local), peer=shown(one.peer)) for one in network_of(shell).sockets()
        if ("a" in given or ("l" in given) != bool(one.peer)) and ("t" in given or "u" not in given)
    ]


_SOCKET_OPTIONS = "--listening|-l --all|-a --tcp|-t --udp|-u --numeric|-n --processes|-p"


@tool(f"{_SOCKET_OPTIONS} -r", diagnostics="-v|--verbose -e|--extend -o|--timers")
async def netstat(shell: Shell, given: ParsedOptions, io: Io) -> int:
    if "r" in given:
        io.out(_routing_table(network_of(shell), given, "  MSS Window  irtt", "    0 0          0"))
        return 0
    only = "servers and established" if "a" in given else "only servers" if "l" in given else "w/o servers"
    is_small, has_owners = is_applet(shell, "netstat"), "p" in given
    owners = "PID/Program name    " * has_owners
    rows = [("Proto Recv-Q Send-Q", "Local Address", "Foreign Address", "State", owners)]
    for one in sorted(_sockets(shell, given), key=lambda one: one.local.startswith("*")):
        is_six = one.local.startswith("*")  # one socket for both families
        anyone = "0.0.0.0" if not is_six else "::" if is_small or "n" in given else "[::]"
        owner = f"{one.pid}/{one.program}"[:19] if one.pid else "-"
        rows.append((f"{'tcp6' if is_six and not is_small else 'tcp':<5}      0      0", one.local.replace("*", anyone),
                     one.peer or f"{anyone}:*", "ESTABLISHED" if one.peer else "LISTEN",
                     f"{owner:<{0 if is_small else 20}}" * has_owners))
    gap = " " * (is_small or has_owners)
    io.out(f"Active Internet connections ({only})\n" + "".join(
        f"{begin} {local:<23} {peer:<23} {state:<11}{gap}{owner}\n" for begin, local, peer, state, owner in rows
    ))
    if "t" not in given and "u" not in given:
        io.out(f"Active UNIX domain sockets ({only})\nProto RefCnt Flags       Type       State         I-Node "
               f"{owners if is_small else f'  {owners}{gap}'}Path\n")
    return 0


@tool(f"{_SOCKET_OPTIONS} --no-header|-H", diagnostics="-e|--extended -i|--info -m|--memory -o|--options")
async def ss(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """Each column is as wide as its longest cell; an address and its port are two columns."""
    rows = [("Netid", "State", "Recv-Q", "Send-Q", "Local Address", "Port", "Peer Address", "Port", "Process")]
    for one in _sockets(shell, given):
        state, queue = ("ESTAB", "0") if one.peer else ("LISTEN", "4096")
        local, _, port = one.local.rpartition(":")
        peer, _, peer_port = (one.peer or f"{'*' if local == '*' else '0.0.0.0'}:*").rpartition(":")
        name = re.split("[: ]", one.program)[0][:15]  # as the kernel keeps it
        owner = f' users:(("{name}",pid={one.pid},fd=3))' if "p" in given and one.pid else ""
        rows.append(("tcp", state, "0", queue, local, port, peer, peer_port, owner))
    widths = [max(len(row[at]) for row in rows["H" in given:] or rows) for at in range(len(rows[0]))]
    widths[2:4] = 6, 6
    for row in rows["H" in given:]:
        cells = [cell.rjust(widths[at]) if at in (4, 6) else cell.ljust(widths[at]) for at, cell in enumerate(row)]
        io.out(f"{cells[0]} " * (("t" in given) == ("u" in given)) + "{} {} {} {}:{} {}:{}{}\n".format(*cells[1:]))
    return 0
