"""The addresses at which phones may reach this machine. Their order is a guess, since only a phone could test them."""

import ipaddress
import os
import platform
import re
import socket
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Literal, NamedTuple

import psutil

Isolation = Literal["wsl", "container"]

# These interfaces lead only to this machine's own containers and virtual machines.
INTERNAL = re.compile(
    r"lo\d*$|loopback|docker|podman|cni|flannel|br-[0-9a-f]{12}|veth(?!ernet)|virbr|lx[cd]br|vmnet|vboxnet|vmware"
    r"|virtualbox|vnic|vmenet|vethernet \((wsl|default switch|nat|docker)", re.IGNORECASE,
)
TUNNEL = re.compile(r"u?tun|tap|wg|ppp|ipsec|zt|feth|cscotun|.*(vpn|tailscale|zerotier|wireguard|warp)", re.IGNORECASE)
WIRELESS = re.compile(r"wl|.*(wi-?fi|wireless|무선)", re.IGNORECASE)
HOTSPOTS = ("192.168.137.1", "192.168.2.1", "10.42.0.1")  # when Windows, macOS or NetworkManager shares its connection
BRIDGE = re.compile(r"br(idge)?\d")  # usually for virtual machines, but it may include a real network
OUTSIDE = ("203.0.113.1", 9)  # reserved for documentation, so only the default route leads there


class InterfaceAddress(NamedTuple):
    address: str
    interface: str
    is_tunnel: bool = False


def network_addresses() -> list[InterfaceAddress]:
    """Returns this machine's IPv4 addresses: a hotspot, Wi-Fi and the default route first, bridges and VPNs last."""
    routed = _routed_address()
    return sorted(_addresses(), key=lambda each: (
        each.is_tunnel, each.address not in HOTSPOTS, not WIRELESS.match(each.interface), each.address != routed,
        bool(BRIDGE.match(each.interface)),
    ))


def _addresses() -> Iterator[InterfaceAddress]:
    try:
        interfaces = psutil.net_if_addrs()
    except OSError:
        return
    down = []
    with suppress(OSError):
        down = [name for name, state in psutil.net_if_stats().items() if not state.isup]
    for name, entries in interfaces.items():
        if name in down or INTERNAL.match(name):
            continue
        for entry in (each for each in entries if each.family == socket.AF_INET):
            address = ipaddress.ip_address(entry.address)
            if not (address.is_loopback or address.is_link_local or address.is_unspecified):
                is_tunnel = bool(TUNNEL.match(name) or entry.ptp) or entry.netmask == "255.255.255.255"
                yield InterfaceAddress(entry.address, name, is_tunnel)


def _routed_address() -> str:
    """Returns the source address of the default route, if there is one. Connecting a UDP socket sends nothing."""
    with suppress(OSError), socket.socket(type=socket.SOCK_DGRAM) as probe:
        probe.connect(OUTSIDE)
        return str(probe.getsockname()[0])
    return ""


@cache
def isolation(root: Path = Path("/")) -> Isolation | None:
    """Returns what hides this machine's addresses from the network, if anything does. `root` holds /sys."""
    kernel = _linux_kernel()
    if not kernel:
        return None
    if (root / ".dockerenv").exists() or (root / "run/.containerenv").exists() or "KUBERNETES_PORT" in os.environ:
        # A container on the host's network sees real devices. But under Docker Desktop, the host is a hidden VM.
        has_device = any((each / "device").exists() for each in root.glob("sys/class/net/*"))
        return None if has_device and not (is_wsl() or "linuxkit" in kernel) else "container"
    is_wsl_2 = "microsoft-standard" in kernel or "wsl2" in kernel
    return "wsl" if is_wsl_2 and _wsl_network() not in ("mirrored", "bridged") else None


def is_wsl() -> bool:
    return "microsoft" in _linux_kernel()


def _linux_kernel() -> str:
    return platform.release().lower() if psutil.LINUX else ""


def _wsl_network() -> str:
    """Returns WSL's networking mode. Releases without wslinfo use NAT."""
    try:
        command = ["wslinfo", "--networking-mode"]
        return subprocess.check_output(command, stderr=subprocess.DEVNULL, text=True, timeout=5).strip()
    except (OSError, subprocess.SubprocessError):
        return "nat"
