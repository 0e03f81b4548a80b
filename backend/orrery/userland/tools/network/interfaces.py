"""ip, ifconfig, route, netstat and ss."""

from __future__ import annotations

from collections.abc import Mapping
from ipaddress import IPv6Network
from typing import TYPE_CHECKING

from orrery.userland.shell.context import Io
from orrery.userland.tools.tool import Tool, paths_of, prints

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell


def _hardware_address(ip: str) -> str:
    """As the bridge CNI plugin makes it: from the IP address."""
    return ":".join(("0a", "58", *(f"{int(part):02x}" for part in ip.split("."))))


async def _ip(shell: Shell, words: list[str], io: Io) -> int:
    """``ip addr``, ``ip link`` and ``ip route``."""
    context = shell.context
    what, network = next(iter(paths_of(words)), ""), context.ip.rpartition(".")[0]
    ip6 = context.ip6 if "-4" not in words else ""
    if what and "route".startswith(what) and "-6" in words:
        if ip6:
            block = IPv6Network(f"{ip6}/64", strict=False)
            io.out(f"{block} dev eth0  metric 256 \ndefault via {block[1]} dev eth0  metric 1024 \n")
        return 0
    if what and "route".startswith(what):
        io.out(f"default via {network}.1 dev eth0 \n{network}.0/24 dev eth0 scope link  src {context.ip} \n")
        return 0
    if not what or not ("address".startswith(what) or "link".startswith(what)):
        io.err("Usage: ip [OPTIONS] address|link|route\n")
        return 1
    shows, shows6 = "address".startswith(what) and "-6" not in words, "address".startswith(what) and bool(ip6)
    valid = "       valid_lft forever preferred_lft forever\n"
    io.out(
        "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000\n"
        "    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n"
        + f"    inet 127.0.0.1/8 scope host lo\n{valid}" * shows
        + f"    inet6 ::1/128 scope host \n{valid}" * shows6
        + f"2: eth0@if3: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu {context.hardware.pod_mtu} qdisc noqueue \n"
        f"    link/ether {_hardware_address(context.ip)} brd ff:ff:ff:ff:ff:ff\n"
        + f"    inet {context.ip}/24 brd {network}.255 scope global eth0\n{valid}" * shows
        + f"    inet6 {ip6}/64 scope global \n{valid}" * shows6
    )
    return 0


def _ifconfig(shell: Shell, words: list[str]) -> str:
    ip, ip6 = shell.context.ip, shell.context.ip6
    second = f"          inet6 addr: {ip6}/64 Scope:Global\n" if ip6 else ""
    return (
        f"eth0      Link encap:Ethernet  HWaddr {_hardware_address(ip).upper()}  \n"
        f"          inet addr:{ip}  Bcast:{ip.rpartition('.')[0]}.255  Mask:255.255.255.0\n{second}"
        f"          UP BROADCAST RUNNING MULTICAST  MTU:{shell.context.hardware.pod_mtu}  Metric:1\n\n"
        "lo        Link encap:Local Loopback  \n"
        "          inet addr:127.0.0.1  Mask:255.0.0.0\n"
        "          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n\n"
    )


def _route(shell: Shell, words: list[str]) -> str:
    network = shell.context.ip.rpartition(".")[0]
    everywhere, directly = ("0.0.0.0", "0.0.0.0") if "-n" in words else ("default", "*")
    lines = [
        "Kernel IP routing table",
        "Destination     Gateway         Genmask         Flags Metric Ref    Use Iface",
        f"{everywhere:<15} {network + '.1':<15} 0.0.0.0         UG    0      0        0 eth0",
        f"{network + '.0':<15} {directly:<15} 255.255.255.0   U     0      0        0 eth0",
    ]
    return "\n".join(lines) + "\n"


def _netstat(shell: Shell, words: list[str]) -> str:
    """The Pod's open ports; connections last only as long as their request, so none are listed."""
    flags = "".join(word[1:] for word in words[1:] if word.startswith("-"))
    if "r" in flags:
        return _route(shell, words)
    only = "(only servers)" if "l" in flags else "(servers and established)" if "a" in flags else "(w/o servers)"
    owner = "PID/Program name    " if "p" in flags else ""
    lines = [
        f"Active Internet connections {only}",
        f"Proto Recv-Q Send-Q Local Address           Foreign Address         State       {owner}",
    ]
    ports: list[tuple[int, str]] = shell.context.open_ports() if "l" in flags or "a" in flags else []
    if ports:
        lines += [
            f"tcp        0      0 {f'0.0.0.0:{port}':<23} 0.0.0.0:*               LISTEN      "
            + (f"1/{program}" if "p" in flags else "")
            for port, program in ports
        ]
    return "\n".join(lines) + "\n"


def _ss(shell: Shell, words: list[str]) -> str:
    """The Pod's open ports, as ``netstat`` has them."""
    flags = "".join(word[1:] for word in words[1:] if word.startswith("-"))
    ports = shell.context.open_ports() if "l" in flags or "a" in flags else []
    owners = (f'users:(("{program}",pid=1,fd=6))' if "p" in flags else "" for _, program in ports)
    rows = [("State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process"),
            *(("LISTEN", "0", "511", f"0.0.0.0:{port}", "0.0.0.0:*", owner)
              for (port, _), owner in zip(ports, owners, strict=True))]
    return "".join(f"{state:<7}{received:<7}{sent:<7}{here:>20} {there:>18} {who}".rstrip() + "\n"
                   for state, received, sent, here, there, who in rows)


INTERFACE_TOOLS: Mapping[str, Tool] = {
    "ip": _ip, "ifconfig": prints(_ifconfig), "route": prints(_route), "netstat": prints(_netstat), "ss": prints(_ss),
}
