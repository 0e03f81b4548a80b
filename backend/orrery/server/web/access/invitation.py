"""Chooses the addresses that a server offers to other devices, or explains why it has none."""

from typing import NamedTuple

from orrery.kernel import localized
from orrery.server.web.access.hosts import EVERY_ADDRESS, HostNames, is_loopback
from orrery.system import addresses
from orrery.system.addresses import InterfaceAddress

LOCAL_ONLY = localized(
    "Other devices cannot connect, because the server listens only on this computer: start it with --host 0.0.0.0.",
)
OFFLINE = localized(
    "Other devices cannot connect, because this computer is not on a network: join the same Wi-Fi as your class.",
)
ISOLATED = {
    "wsl": localized(
        "Other devices cannot reach WSL 2's private network. Start Orrery in PowerShell instead, or set "
        "networkingMode=mirrored in .wslconfig, restart WSL, and allow the port in the Hyper-V firewall.",
    ),
    "container": localized(
        "Orrery is running in a container, so it does not know your computer's address. To let other devices connect, "
        "publish the port, and start it with 'serve --class --demo --allow-host YOUR_IP_ADDRESS'.",
    ),
}


class Invitation(NamedTuple):
    """The names or addresses to offer, best first. If there are none, `advice` says what is needed."""

    hosts: list[InterfaceAddress]
    advice: str = ""


def invitation(hosts: HostNames, used_name: str = "localhost") -> Invitation:
    """Returns what to offer to someone whose browser has reached the server by `used_name`."""
    names = [name for name in (used_name, *hosts.allowed, hosts.host) if is_for_others(name)]
    if not hosts.is_public:
        return _of_names(names, {}, LOCAL_ONLY)
    own = {each.address: each for each in addresses.network_addresses()}
    if isolation := addresses.isolation():
        return _of_names([name for name in names if name in hosts.allowed or name not in own], {}, ISOLATED[isolation])
    return _of_names([*names, *own] if hosts.listens_everywhere else names, own, OFFLINE)


def is_for_others(name: str) -> bool:
    """Returns whether a name can mean this machine on another device."""
    return name not in ("", *EVERY_ADDRESS) and not is_loopback(name)


def _of_names(names: list[str], own: dict[str, InterfaceAddress], advice: str) -> Invitation:
    found = [own.get(name, InterfaceAddress(name, "")) for name in dict.fromkeys(names)]
    return Invitation(found, "" if found else advice)
