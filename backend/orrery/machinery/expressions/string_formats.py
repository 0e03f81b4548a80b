"""The values of ``format`` that OpenAPI schemas and CEL can require of a text."""

from __future__ import annotations

import re
from collections.abc import Callable
from ipaddress import IPv4Address, IPv6Address, ip_network
from typing import Any

from orrery.machinery.portable import strict_base64
from orrery.machinery.time import parse_go_duration, parse_time


def fits_format(name: str, text: str) -> bool:
    """Whether the text has this format. Every text has a format that is not known here."""
    try:
        return name not in _FORMATS or _FORMATS[name](text) is not False
    except ValueError:
        return False


def _matching(pattern: str) -> Callable[[str], bool]:
    return lambda text: re.fullmatch(pattern, text) is not None


_HEX = "[0-9a-f]"
_FORMATS: dict[str, Callable[[str], Any]] = {
    "date-time": parse_time,
    "datetime": parse_time,
    "date": lambda text: parse_time(f"{text}T00:00:00Z"),
    "duration": parse_go_duration,
    "ipv4": IPv4Address,
    "ipv6": IPv6Address,
    "cidr": lambda text: "/" in text and ip_network(text, strict=False) is not None,
    "byte": strict_base64,
    "email": _matching(r"[^@\s]+@[^@\s]+"),
    "hostname": _matching(r"[a-zA-Z0-9]([-a-zA-Z0-9]{0,62}(\.[a-zA-Z0-9][-a-zA-Z0-9]{0,62})*)?"),
    "uri": _matching(r"([a-zA-Z][-+.a-zA-Z0-9]*:\S+|/\S*)"),
    "uuid": _matching(rf"(?i){_HEX}{{8}}(-?{_HEX}{{4}}){{3}}-?{_HEX}{{12}}"),
    "mac": _matching(rf"(?i){_HEX}{{2}}([:-]{_HEX}{{2}}){{5}}"),
}
