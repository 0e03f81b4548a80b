"""The configuration file of openssl, as ``req -config`` and ``x509 -extfile`` read it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from orrery.machinery.pki import x509
from orrery.machinery.pki.tls import is_address
from orrery.terminal.context import InputError
from orrery.userland.options import UsageError

DEFAULT_SECTION = "default"  # has the lines before the first heading
_PURPOSES = {"serverAuth": x509.SERVER_AUTH, "clientAuth": x509.CLIENT_AUTH}

OpensslSections = Mapping[str, Mapping[str, str]]


class CertificateExtensions(NamedTuple):
    """What a section asks for. ``left_out``: the names of its extensions that are not simulated."""

    hosts: tuple[str, ...] = ()
    purposes: tuple[str, ...] = ()
    is_authority: bool = False
    left_out: tuple[str, ...] = ()


def read_sections(text: str) -> OpensslSections:
    """The values of each section. Raises InputError, UsageError."""
    found: dict[str, dict[str, str]] = {DEFAULT_SECTION: {}}
    section = found[DEFAULT_SECTION]
    for number, written in enumerate(text.splitlines(), 1):
        line = written.partition("#")[0].strip()
        name, equals, value = line.partition("=")
        if line.startswith(".") or "$" in line:
            raise UsageError(f"line {number} of the configuration: variables and directives are not simulated")
        if line.startswith("[") and line.endswith("]"):
            section = found.setdefault(line[1:-1].strip(), {})
        elif equals:
            section[name.strip()] = value.strip().strip('"')
        elif line:
            raise InputError(f"Error on line {number} of the configuration: missing equal sign")
    return found


def section_of(sections: OpensslSections, name: str) -> Mapping[str, str]:
    """Raises InputError."""
    if name not in sections:
        raise InputError(f"Error checking extension section {name}: the configuration has no such section")
    return sections[name]


def extensions_in(sections: OpensslSections, name: str) -> CertificateExtensions:
    """Raises InputError, UsageError."""
    listed = {
        extension: [item.strip() for item in value.split(",") if item.strip() != "critical"]
        for extension, value in section_of(sections, name).items()
    }
    hosts = [host for item in listed.pop("subjectAltName", ()) for host in _hosts(sections, item)]
    purposes = listed.pop("extendedKeyUsage", [])
    if any(purpose not in _PURPOSES for purpose in purposes):
        raise UsageError(f"for extendedKeyUsage, only {' and '.join(_PURPOSES)} are simulated")
    is_authority = "CA:TRUE" in map(str.upper, listed.pop("basicConstraints", []))
    return CertificateExtensions(tuple(hosts), tuple(_PURPOSES[one] for one in purposes), is_authority, tuple(listed))


def _hosts(sections: OpensslSections, item: str) -> list[str]:
    """The names of ``DNS:a``, ``IP:10.0.0.1`` or ``@section``."""
    kind, _, host = item.partition(":")
    named = section_of(sections, item[1:]) if item.startswith("@") else {kind: host.strip()}
    for key, value in named.items():
        kind = key.partition(".")[0]
        if kind not in ("DNS", "IP") or not value.isascii() or not 0 < len(value) <= 253:
            raise UsageError("for subjectAltName, only ASCII DNS names and IP addresses are simulated")
        if kind == "IP" and not is_address(value):
            raise InputError(f"Error in subjectAltName: bad ip address: value={value}")
    return [*named.values()]
