"""The names and addresses of this server.

A foreign website can give its own name the address of this server (DNS rebinding). The browser then takes the server
for a part of that website, and only the Host header shows the difference. So it must be a name of this server.
"""

import ipaddress
import socket
from collections.abc import Sequence
from urllib.parse import urlsplit

from orrery.server.web.access.public_url import PublicUrl

LOOPBACK_NAMES = ("localhost", "127.0.0.1", "::1")
EVERY_ADDRESS = ("0.0.0.0", "::")


class HostNames:
    """The names at which this server answers. `host`: the address on which it listens; `allowed`: further names;
    `public_url`: its address at a proxy."""

    def __init__(self, host: str, allowed: Sequence[str] = (), public_url: PublicUrl | None = None) -> None:
        self.public_url = public_url
        self.is_public = not is_loopback(host)  # other machines can connect
        self.is_shared = self.is_public or public_url is not None  # they can connect, or a proxy does for them
        self.listens_everywhere = host in EVERY_ADDRESS
        self.allowed = tuple(allowed)
        self.host = host
        self._names = {*LOOPBACK_NAMES, *map(canonical, (host, *allowed))}
        if public_url is not None:
            self._names.add(canonical(public_url.name))
        if self.is_public:
            own = socket.gethostname().lower()
            self._names |= {own, f"{own.partition('.')[0]}.local"}

    def accepts(self, name: str, reached: str) -> bool:
        """Whether a Host header may contain this name. `reached`: the address of this machine that the client used."""
        name = canonical(name)
        return name in self._names or (self.is_public and _is_address(name) and name == canonical(reached))

    def for_clients(self, name: str) -> str:
        """The name or address to put into the URLs of a client that has used `name`."""
        if canonical(name) in (*LOOPBACK_NAMES, *EVERY_ADDRESS, ""):
            name = "127.0.0.1" if self.listens_everywhere or self.host == "localhost" else self.host
        return f"[{name}]" if ":" in name else name


def host_in(header: str) -> str:
    """The name in a Host header, without the port."""
    try:
        return (urlsplit(f"//{header}").hostname or "").lower()
    except ValueError:
        return ""


def canonical(name: str) -> str:
    """A name or address in the form in which it can be compared."""
    try:
        address = ipaddress.ip_address(name)
    except ValueError:
        return name.lower().rstrip(".")
    mapped = address.ipv4_mapped if isinstance(address, ipaddress.IPv6Address) else None
    return str(mapped or address)


def is_loopback(host: str) -> bool:
    """Whether only this machine can connect to a server that listens there."""
    return host == "localhost" or (_is_address(host) and ipaddress.ip_address(host).is_loopback)


def listening_address(host: str) -> str:
    """The address that a server listens on: with `::`, IPv4 clients are served too, as people expect."""
    return "" if host == "::" else host


def loopback_for(host: str) -> str:
    """An address for ports that only this machine may reach, beside those of a server at `host`."""
    return host if is_loopback(host) else "127.0.0.1"


def _is_address(name: str) -> bool:
    try:
        ipaddress.ip_address(name)
    except ValueError:
        return False
    return True
