"""Types of option values: seeds, durations, ports."""
from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

import click

from orrery.kernel.units import SECOND
from orrery.machinery.time import duration_setting

MAX_SEED = 2**53 - 1  # the largest whole number that a browser holds exactly
MAX_SPAN_NS = 2**53 - 1
HOUR = 3600 * SECOND
SEED = click.IntRange(0, MAX_SEED)
PORT = click.IntRange(1, 65535)
SEED.name = PORT.name = "integer"  # errors would say "not a valid integer range"

if TYPE_CHECKING:
    from orrery.server.web.access.public_url import PublicUrl

    ParamType = click.ParamType[Any]  # it is generic for type checkers before it is at run time
else:
    ParamType = click.ParamType


class SpanType(ParamType):
    """A duration of virtual time such as 90s, 5m or 1h30m, converted to nanoseconds."""

    name = "SPAN"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:
        if isinstance(value, int):
            return value
        span_ns = duration_setting(value)
        if not span_ns:
            self.fail(f"'{value}' is not a duration: write it as 60s, 5m or 1h30m.", param, ctx)
        if span_ns > MAX_SPAN_NS:
            self.fail(f"'{value}' is too long: a run can last {MAX_SPAN_NS // HOUR}h at most.", param, ctx)
        return span_ns


class ByteSize(ParamType):
    """A number of bytes such as 500Mi or 4Gi."""

    name = "SIZE"
    units = {"": 1, "K": 10**3, "M": 10**6, "G": 10**9, "T": 10**12, "Ki": 1 << 10, "Mi": 1 << 20, "Gi": 1 << 30,
             "Ti": 1 << 40}

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:
        if isinstance(value, int):
            return value
        match = re.fullmatch(r"([0-9]{1,9})([KMGT]i?)?B?", value.strip())
        if match is None:
            self.fail(f"'{value}' is not a size: write it as 500Mi or 4Gi.", param, ctx)
        return int(match[1]) * self.units[match[2] or ""]


class HostName(ParamType):
    """A DNS name or an IP address, without a port."""

    name = "NAME"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> str:
        text = str(value).strip("[]")
        if not re.fullmatch(r"[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*\.?|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*", text):
            self.fail(f"'{value}' is not a name or an address: omit 'http://' and the port.", param, ctx)
        return text


class PageUrl(ParamType):
    """The address of the page at a proxy."""

    name = "URL"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> PublicUrl:
        from orrery.server.web.access.public_url import PublicUrl

        try:
            return PublicUrl.parse(str(value))
        except ValueError as error:
            self.fail(f"'{value}' {error}.", param, ctx)


class EtcdPorts(ParamType):
    """The ports of the etcd members, in order: a list with commas, the first of several consecutive ports, or "off"."""

    name = "PORTS"
    most = 7

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> tuple[int, ...]:
        if isinstance(value, tuple):
            return value
        if value.strip().lower() == "off":
            return ()
        try:
            ports = [PORT.convert(word, param, ctx) for word in value.split(",")]
        except click.BadParameter:
            self.fail(f"'{value}' is not 'off', a port from 1 to 65535, or a comma-separated list of ports.",
                      param, ctx)
        if len(ports) == 1:
            ports = [port for port in range(ports[0], ports[0] + self.most) if port <= 65535]
        if len(set(ports)) < len(ports) or len(ports) > self.most:
            self.fail(f"'{value}' lists a port twice or has more than {self.most} ports.", param, ctx)
        return tuple(ports)
