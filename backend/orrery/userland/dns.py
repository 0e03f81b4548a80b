"""Queries for a name server, and its answers."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

NOERROR, NXDOMAIN, SERVFAIL, REFUSED = "NOERROR", "NXDOMAIN", "SERVFAIL", "REFUSED"
DNS_PORT = 53
MACHINE_SERVER = "10.0.0.1"
"""The name server outside the cluster, in the machines' own resolv.conf: it knows the machines, and a few websites."""
MACHINE_RESOLV_CONF = f"nameserver {MACHINE_SERVER}\n"


class DnsRecord(NamedTuple):
    """One resource record; ``data`` as ``dig`` prints it. Names end with a dot."""

    name: str
    type: str
    data: str
    ttl: int = 30


def address_record(name: str, ip: str, ttl: int = 30) -> DnsRecord:
    """An A or AAAA record."""
    return DnsRecord(name, "AAAA" if ":" in ip else "A", ip, ttl)


def question_size(name: str) -> int:
    """The bytes of a query for a full name."""
    return 17 + len(name.lstrip("."))


def _data_size(record: DnsRecord) -> int:
    names = sum(len(word) + 1 for word in record.data.split() if word.endswith("."))
    return names + {"A": 4, "AAAA": 16, "SRV": 6, "SOA": 20, "TXT": len(record.data) - 1}.get(record.type, 0)


@dataclass(frozen=True, slots=True)
class DnsQuery:
    """The question for the records of a name. ``types`` has two for the pair of queries, A and AAAA, that a program
    sends at once to look up an address. ``server``: the address that the client has sent it to."""

    name: str
    types: tuple[str, ...]
    server: str = ""

    def __str__(self) -> str:
        return f"{'+'.join(self.types)}? {self.name}"


@dataclass(frozen=True, slots=True)
class DnsAnswer:
    """``own``: the server is an authority for the name. ``zone``: the SOA record in an answer without records."""

    code: str = NOERROR
    records: tuple[DnsRecord, ...] = ()
    own: bool = False
    zone: DnsRecord | None = None
    extra: tuple[DnsRecord, ...] = ()

    @property
    def flags(self) -> tuple[str, ...]:
        """The bits of its header. "ra": the server has asked others."""
        if self.own:
            return ("qr", "aa", "rd")
        return ("qr", "rd") if self.code in (SERVFAIL, REFUSED) else ("qr", "rd", "ra")

    def size(self, name: str) -> int:
        """Its bytes as the answer for a name, as CoreDNS sends it: without compressed names."""
        records = [*self.records, *([self.zone] if self.zone is not None else ()), *self.extra]
        return question_size(name) + sum(len(one.name) + 11 + _data_size(one) for one in records)

    def of(self, kind: str) -> list[str]:
        """The data of all records of a type."""
        return [record.data for record in self.records if record.type == kind]
