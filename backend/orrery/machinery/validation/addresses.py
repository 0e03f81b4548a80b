"""IP addresses and networks (``apimachinery/pkg/util/validation/ip.go``): what is wrong with them, and what to warn of.

Older versions of Kubernetes read ``010.0.0.1`` as ``10.0.0.1``, other programs as ``8.0.0.1``. Such texts are refused.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network

from orrery.machinery.digits import is_decimal

_V4 = re.compile(r"[0-9]{1,40}(\.[0-9]{1,40}){3}")
_NEAR = (ip_network("224.0.0.0/24"), ip_network("ff02::/16"))
_NO_ADDRESS = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
_NO_NETWORK = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"


def parsed(text: str) -> IPv4Address | IPv6Address | None:
    """The address that Kubernetes reads; None if it is none. Leading zeros have no meaning."""
    if _V4.fullmatch(text):
        parts = [int(part) for part in text.split(".")]
        return IPv4Address(bytes(parts)) if max(parts) < 256 else None
    try:
        found = ip_address(text)
    except ValueError:
        return None
    if isinstance(found, IPv6Address):
        return None if found.scope_id else found.ipv4_mapped or found
    return found


def version(text: str) -> int | None:
    """4 or 6; None if the text is no address."""
    found = parsed(text)
    return None if found is None else found.version


def address(text: str) -> list[str]:
    """Validates an IP address."""
    found = parsed(text)
    if found is None:
        return [_NO_ADDRESS]
    if found.version == 4 and ":" in text:
        return ["must not be an IPv4-mapped IPv6 address"]
    return [] if found.version == 6 or str(found) == text else ["must not have leading 0s"]


def canonical_address(text: str) -> list[str]:
    """An address in the only form that is allowed."""
    found = parsed(text)
    if found is None:
        return [_NO_ADDRESS]
    return address(text) or ([] if str(found) == text else [f'must be in canonical form ("{found}")'])


def interface_address(text: str) -> list[str]:
    """An address with the length of its subnet's prefix, in the only form that is allowed."""
    start, _, bits = text.partition("/")
    found, longest = parsed(start), 128 if ":" in start else 32
    if found is None or not re.fullmatch("[0-9]{1,9}", bits) or int(bits) > longest:
        return ["must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)"]
    canonical = f"{found}/{int(bits) - 96 if int(bits) > found.max_prefixlen else int(bits)}"
    return [] if canonical == text else [f'must be in canonical form ("{canonical}")']


def external_address(text: str) -> list[str]:
    """An address that other machines can reach."""
    return address(text) or reachable(text)


def reachable(text: str) -> list[str]:
    """Like `external_address`, in whichever form it is written."""
    found = parsed(text)
    if found is None:
        return ["must be a valid IP address"]
    if found.is_unspecified:
        return [f"may not be unspecified ({text})"]
    if found.is_loopback:
        return ["may not be in the loopback range (127.0.0.0/8, ::1/128)"]
    if found.is_link_local:
        return ["may not be in the link-local range (169.254.0.0/16, fe80::/10)"]
    if any(found in each for each in _NEAR if each.version == found.version):
        return ["may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)"]
    return []


def network(text: str) -> list[str]:
    """Validates a CIDR range."""
    start, _, bits = text.partition("/")
    found = parsed(start)
    if found is None or not is_decimal(bits) or int(bits) > found.max_prefixlen:
        return [_NO_NETWORK]
    if found.version == 4 and ":" in text:
        return ["must not have an IPv4-mapped IPv6 address"]
    if address(start) or bits != str(int(bits)):
        return ["must not have leading 0s in IP or prefix length"]
    whole = ip_network(text, strict=False)
    return [] if whole.network_address == found else ["must not have bits set beyond the prefix length"]


def canonical_network(text: str) -> list[str]:
    """A range in the only form that is allowed."""
    problems = network(text)
    if problems or str(ip_network(text)) == text:
        return problems
    return [f'must be in canonical form ("{ip_network(text)}")']


def address_warnings(path: str, text: str) -> Iterator[str]:
    """Addresses in an unusual form."""
    found = parsed(text)
    if found is None:
        return
    if address(text):
        yield f'{path}: non-standard IP address "{text}" is invalid: use "{found}"'
    elif str(found) != text:
        yield f'{path}: IPv6 address "{text}" should be in RFC 5952 canonical format ("{found}")'


def network_warnings(path: str, text: str) -> Iterator[str]:
    """Ranges in an unusual form, or that could be meant as one address."""
    start, _, bits = text.partition("/")
    found = parsed(start)
    if found is None or not is_decimal(bits) or int(bits) > found.max_prefixlen:
        return
    whole = ip_network(f"{found}/{int(bits)}", strict=False)
    if whole.network_address != found:
        single = f"{found}/{int(bits)}"
        yield f'{path}: CIDR value "{text}" is ambiguous in this context (should be "{whole}" or "{single}"?)'
    if address(start) or bits != str(int(bits)):
        yield f'{path}: non-standard CIDR value "{text}" is invalid: use "{whole}"'
    elif whole.network_address == found and whole.version == 6 and str(whole) != text:
        yield f'{path}: IPv6 CIDR value "{text}" should be in RFC 5952 canonical format ("{whole}")'
