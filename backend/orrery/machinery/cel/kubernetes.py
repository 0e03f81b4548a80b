"""Kubernetes' own types in CEL: quantities, URLs, addresses, networks, versions and name formats."""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Callable
from functools import cached_property, total_ordering
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network
from typing import Any, ClassVar
from urllib.parse import parse_qs, quote, urlsplit

from orrery.machinery import quantity
from orrery.machinery.cel.values import ABSENT, CelError, Optional
from orrery.machinery.digits import is_decimal
from orrery.machinery.expressions.string_formats import fits_format
from orrery.machinery.portable import address_text
from orrery.machinery.validation import names

Function = Callable[..., Any]

_NANO = 10**9


def _can(make: Function) -> Function:
    """Whether a text has the form that ``make`` reads."""

    def function(text: str, *options: Any) -> bool:
        try:
            make(text, *options)
        except (CelError, ValueError):
            return False
        return True

    return function


@total_ordering
class _Comparable(ABC):
    """A value with a key by which it is compared."""

    cel_methods: ClassVar[dict[str, Function]] = {}

    @property
    @abstractmethod
    def key(self) -> Any: ...

    def __eq__(self, other: object) -> bool:
        return type(other) is type(self) and self.key == getattr(other, "key", None)

    def __lt__(self, other: Any) -> bool:
        return bool(self.key < other.key)

    def __hash__(self) -> int:
        return hash(self.key)


_COMPARING: dict[str, Function] = {
    "isLessThan": lambda one, other: one.key < other.key,
    "isGreaterThan": lambda one, other: one.key > other.key,
    "compareTo": lambda one, other: (one.key > other.key) - (one.key < other.key),
}


class Quantity(_Comparable):
    """``quantity('1Gi')``."""

    cel_type = "kubernetes.Quantity"

    def __init__(self, text: str | int) -> None:
        try:
            self._nano = quantity.nano(text) if isinstance(text, str) else text
        except ValueError as error:
            raise CelError(str(error)) from None

    @property
    def key(self) -> int:
        return self._nano

    def __str__(self) -> str:
        return quantity.canonical(f"{self._nano}n")

    cel_methods: ClassVar = {
        **_COMPARING,
        "sign": lambda self: _sign(self),
        "isInteger": lambda self: self.key % _NANO == 0,
        "asInteger": lambda self: _whole(self.key),
        "asApproximateFloat": lambda self: self.key / _NANO,
        "add": lambda self, other: Quantity(self.key + _nano_of(other)),
        "sub": lambda self, other: Quantity(self.key - _nano_of(other)),
    }


def _sign(value: Quantity) -> int:
    return (value.key > 0) - (value.key < 0)


def _nano_of(value: Any) -> int:
    return value.key if isinstance(value, Quantity) else int(value) * _NANO


def _whole(nano: int) -> int:
    if nano % _NANO:
        raise CelError("cannot convert value to integer")
    return nano // _NANO


class Url:
    """``url('https://example.com')``."""

    cel_type = "kubernetes.URL"

    def __init__(self, text: str) -> None:
        self._parts = urlsplit(text)
        self._text = text
        if not text or " " in self._parts.netloc or not (self._parts.scheme or text.startswith("/")):
            raise CelError(f'URL parse error during conversion from string: parse "{text}": invalid URI for request')
        port = re.search(r":[^:\]@]*$", self._parts.netloc)
        if port is not None and not re.fullmatch(r":[0-9]*", port[0]):
            why = f'parse "{text}": invalid port "{port[0]}" after host'
            raise CelError(f"URL parse error during conversion from string: {why}")

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Url) and self._text == other._text

    def __hash__(self) -> int:
        return hash(self._text)

    def __str__(self) -> str:
        return self._text

    cel_methods: ClassVar = {
        "getScheme": lambda self: self._parts.scheme,
        "getHost": lambda self: self._parts.netloc.rpartition("@")[2],
        "getHostname": lambda self: self._parts.hostname or "",
        "getPort": lambda self: str(self._parts.port or ""),
        "getEscapedPath": lambda self: quote(self._parts.path, safe="/%$&+,:;=@!'()*[]"),
        "getQuery": lambda self: parse_qs(self._parts.query, keep_blank_values=True),
    }


def _address(text: str, what: str) -> IPv4Address | IPv6Address:
    """An address. Raises CelError with the reason that Go's package ``netip`` gives."""
    try:
        found = ip_address(text)
    except ValueError:
        reason = f'ParseAddr("{text}"): {_address_problem(text)}'
        raise CelError(f"{what} parse error during conversion from string: {reason}") from None
    if isinstance(found, IPv6Address) and found.scope_id:
        raise CelError(f'IP address "{text}" with zone value is not allowed')
    if isinstance(found, IPv6Address) and found.ipv4_mapped:
        raise CelError(f'IPv4-mapped IPv6 address "{text}" is not allowed')
    return found


def _address_problem(text: str) -> str:
    first = next((letter for letter in text if letter in ".:%"), "")
    if first != ".":
        return "unable to parse IP" if first != "%" else "missing IPv6 address"
    parts = text.split(".")
    if any(part and not is_decimal(part) for part in parts):
        return f'unexpected character (at "{text.lstrip("0123456789.")}")'
    if any(int(part or 0) > 255 for part in parts):
        return "IPv4 field has value >255"
    if "" in parts:
        return "IPv4 field must have at least one digit"
    if len(parts) != 4:
        return "IPv4 address too short" if len(parts) < 4 else "IPv4 address too long"
    return "IPv4 field has octet with leading zero"


class Ip(_Comparable):
    """``ip('10.0.0.1')``."""

    cel_type = "net.IP"

    def __init__(self, text: str) -> None:
        self.address = _address(text, f'IP Address "{text}"')

    @property
    def key(self) -> tuple[int, int]:
        return self.address.version, int(self.address)

    def __str__(self) -> str:
        return str(self.address)

    cel_methods: ClassVar = {
        "family": lambda self: self.address.version,
        "isUnspecified": lambda self: self.address.is_unspecified,
        "isLoopback": lambda self: self.address.is_loopback,
        "isLinkLocalMulticast": lambda self: self.address in ip_network("224.0.0.0/24" if self.address.version == 4
                                                                        else "ff02::/16"),
        "isLinkLocalUnicast": lambda self: self.address.is_link_local,
        "isGlobalUnicast": lambda self: not (
            self.address.is_unspecified or self.address.is_loopback or self.address.is_multicast
            or self.address.is_link_local or str(self.address) == "255.255.255.255"
        ),
    }


class Cidr:
    """``cidr('10.0.0.0/8')``."""

    cel_type = "net.CIDR"

    def __init__(self, text: str) -> None:
        self.address, slash, bits = text.rpartition("/")
        reason = "no '/'" if not slash else "bad bits after slash: " + bits
        try:
            self.network = ip_network(text, strict=False)
        except ValueError:
            slash = ""
        if not slash or not is_decimal(bits) or bits != str(int(bits)):
            why = f'netip.ParsePrefix("{text}"): {reason}'
            raise CelError(f"network address parse error during conversion from string: {why}")

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Cidr) and str(self) == str(other)

    def __hash__(self) -> int:
        return hash(str(self))

    def __str__(self) -> str:
        return f"{self.address}/{self.network.prefixlen}"

    def contains(self, other: Any) -> bool:
        """Whether an address or a smaller network lies within this one."""
        other = _as(other, Cidr if "/" in str(other) else Ip)
        if isinstance(other, Ip):
            return other.address.version == self.network.version and other.address in self.network
        inner = other.network
        return (
            inner.version == self.network.version
            and inner.prefixlen >= self.network.prefixlen
            and inner.network_address in self.network
        )

    cel_methods: ClassVar = {
        "containsIP": lambda self, other: self.contains(other),
        "containsCIDR": lambda self, other: self.contains(other),
        "ip": lambda self: Ip(self.address),
        "masked": lambda self: Cidr(f"{address_text(self.network.network_address)}/{self.network.prefixlen}"),
        "prefixLength": lambda self: self.network.prefixlen,
    }


def _as(value: Any, kind: type) -> Any:
    return value if isinstance(value, (Ip, Cidr)) else kind(value)


class Semver(_Comparable):
    """``semver('1.2.3')``."""

    cel_type = "kubernetes.Semver"
    _FORM = re.compile(r"(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?")

    def __init__(self, text: str, normalize: bool = False) -> None:
        self._text = text
        if normalize:
            numbers, dash, rest = text.removeprefix("v").partition("-")
            parts = [str(int(part)) if is_decimal(part) else part for part in numbers.split(".")]
            text = ".".join([*parts, "0", "0"][: max(len(parts), 3)]) + dash + rest
        match = self._FORM.fullmatch(text)
        if match is None or any(re.fullmatch(r"(0\d+)?", part) for part in (match[4] or "a").split(".")):
            raise CelError(f'Semver "{self._text}" parse error during conversion from string')
        self.numbers = tuple(int(match[at]) for at in (1, 2, 3))
        self._early = match[4] or ""

    @cached_property
    def key(self) -> Any:
        parts = [(0, int(part), "") if is_decimal(part) else (1, 0, part) for part in self._early.split(".")]
        return (*self.numbers, not self._early, parts if self._early else [])

    def __str__(self) -> str:
        return self._text

    cel_methods: ClassVar = {
        **_COMPARING,
        "major": lambda self: self.numbers[0],
        "minor": lambda self: self.numbers[1],
        "patch": lambda self: self.numbers[2],
    }


class NamedFormat:
    """``format.dns1123Label()``: ``validate`` lists what is wrong with a text, or is absent."""

    cel_type = "kubernetes.NamedFormat"

    def __init__(self, problems: Callable[[str], list[str]]) -> None:
        self._problems = problems

    def validate(self, text: str) -> Optional:
        """The problems of a text."""
        found = self._problems(text)
        return Optional(True, found) if found else ABSENT

    cel_methods: ClassVar = {"validate": lambda self, text: self.validate(text)}


def _schema_format(name: str, problem: str) -> Callable[[str], list[str]]:
    return lambda text: [] if fits_format(name, text) else [problem]


def _prefix(problems: Callable[[str], list[str]]) -> Callable[[str], list[str]]:
    """For the start of a generated name, which may end with a dash."""
    return lambda text: problems(f"{text[:-1]}a" if len(text) > 1 and text.endswith("-") else text)


FORMATS: dict[str, Callable[[str], list[str]]] = {
    "dns1123Label": names.label,
    "dns1123Subdomain": names.subdomain,
    "dns1035Label": names.dns_1035,
    "dns1123LabelPrefix": _prefix(names.label),
    "dns1123SubdomainPrefix": _prefix(names.subdomain),
    "dns1035LabelPrefix": _prefix(names.dns_1035),
    "qualifiedName": names.qualified,
    "labelValue": names.label_value,
    "uri": lambda text: [] if _can(Url)(text) else [f'parse "{text}": invalid URI for request'],
    "uuid": _schema_format("uuid", "does not match the UUID format"),
    "byte": _schema_format("byte", "invalid base64"),
    "date": _schema_format("date", "invalid date"),
    "datetime": _schema_format("datetime", "invalid datetime"),
}


def _named(name: str) -> Optional:
    return Optional(True, NamedFormat(FORMATS[name])) if name in FORMATS else ABSENT


def _formats() -> dict[str, Function]:
    def maker(problems: Callable[[str], list[str]]) -> Function:
        return lambda: NamedFormat(problems)

    return {f"format.{name}": maker(problems) for name, problems in FORMATS.items()}


FUNCTIONS: dict[str, Function] = {
    "quantity": Quantity, "isQuantity": _can(Quantity), "sign": _sign,
    "url": Url, "isURL": _can(Url),
    "ip": Ip, "isIP": _can(Ip), "ip.isCanonical": lambda text: str(Ip(text)) == text,
    "cidr": Cidr, "isCIDR": _can(Cidr),
    "semver": Semver, "isSemver": _can(Semver),
    "format.named": _named, **_formats(),
}
