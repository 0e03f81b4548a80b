"""The packets of a connection, and the stops on their way."""

from __future__ import annotations

from typing import NamedTuple

from orrery.kernel import Host
from orrery.userland.http import HttpPage, Segment


class Stop(NamedTuple):
    """A process, machine or Pod on a packet's way. ``socket``: the address to reach it; ``sends_as``: the source
    address of packets that it forwards."""

    id: str
    host: Host
    socket: str
    sends_as: str = ""


class PacketContents(NamedTuple):
    """The contents of one packet."""

    protocol: str
    kind: str
    part: str
    body: Segment = Segment()


SYN = PacketContents("tcp", "SYN", "syn")
SYN_ACK = PacketContents("tcp", "SYN-ACK", "syn-ack")
RST = PacketContents("tcp", "RST", "reset")
FIN = PacketContents("tcp", "FIN", "fin")
ACK = PacketContents("tcp", "ACK", "ack")
NO_HOST = PacketContents("tcp", "ICMP host unreachable", "reset")


def answer_packet(page: HttpPage | None) -> PacketContents:
    """None: the server closes the connection."""
    kind = "closed" if page is None else f"{page.code} {page.reason}"
    return PacketContents("traffic", kind, "response", page or Segment())
