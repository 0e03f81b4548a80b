"""nc (of OpenBSD or busybox) and telnet. Of data, only an HTTP request and the health check ``ruok`` are simulated."""

from __future__ import annotations

import re
from contextlib import suppress
from typing import TYPE_CHECKING

import orjson

from orrery.kernel import RpcError, TimeoutExpired
from orrery.machinery.ip_families import with_port
from orrery.userland.http import QUERY, Request
from orrery.userland.http_client import HttpTarget, header_of, parse
from orrery.userland.network import REFUSED, ClientSockets, connect_error
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.resolver import Unresolved
from orrery.userland.shell.context import Io
from orrery.userland.tools.network.client import (
    NetCall,
    client,
    family_asked,
    is_applet,
    network_of,
    run_client,
    span_ns,
)
from orrery.userland.tools.tool import tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

UNKNOWN_NAME = "Name or service not known"
_REQUEST_LINE = re.compile(r"(GET|HEAD) (/\S*) HTTP/1\.[01]")
_NEVER_NS = 1 << 60
_MAX_LINES = 100  # of a request


def _port(text: str) -> int:
    if not re.fullmatch("[0-9]{1,5}", text) or not 0 < int(text) < 1 << 16:
        raise UsageError(f"bad port '{text}'; port names and ranges are not simulated")
    return int(text)


async def _connect(sockets: ClientSockets, host: str, port: int, limit_ns: int, family: str = "") -> tuple[str, str]:
    """The host's address, and the error; "" if the port is open."""
    try:
        ip = await sockets.resolve(host, family)
    except Unresolved:
        return "", UNKNOWN_NAME
    try:
        with sockets.process.timeout(limit_ns):
            await sockets.connect(ip, port)
    except (RpcError, TimeoutExpired) as error:
        return ip, connect_error(error)
    return ip, ""


async def why_not_connected(shell: Shell, host: str, port: str, name: str = "bash", limit_ns: int = _NEVER_NS) -> str:
    """Connects to a port for the program ``name``; returns the error, or "" if the port is open."""
    problems = ["Network is unreachable"]

    async def work(sockets: ClientSockets) -> int:
        problems.append((await _connect(sockets, host, _port(port), limit_ns))[1])
        return 0

    await shell.settle()
    with suppress(UsageError):
        await network_of(shell).run([name], len, work)
    return problems[-1]


@tool("-4 -6 -z -v -w= -l -p= -k -e=", harmless="-n -N -q=")
async def nc(shell: Shell, given: ParsedOptions, io: Io) -> int:
    if "l" not in given:
        return await run_client(shell, given, io, _talk)
    port = _port(given.last("p") or "".join(given.rest[-1:]))
    if shell.context.listen is None:
        raise UsageError("listening is simulated only in the main program of a container")
    io.err(f"nc: port {port} is open, but data is not simulated: HTTP requests get a standard response\n")
    await shell.settle()
    shell.context.listen((port,))
    await shell.pause(None)
    return 0


async def _talk(call: NetCall) -> int:
    given, err, is_small = call.given, call.io.err, is_applet(call.shell, "nc")
    if len(given.rest) != 2 or "e" in given or "p" in given:
        raise UsageError("usage: nc [-z] [-v] [-w SECONDS] HOST PORT; -e and -p are simulated only with -l")
    host, port = given.rest[0], _port(given.rest[1])
    verbosity, limit_ns = len(given.all("v")), span_ns(given, "w") or _NEVER_NS
    ip, problem = await _connect(call.sockets, host, port, limit_ns, family_asked(given))
    if not ip:
        raise UsageError(f"bad address '{host}'" if is_small else
                         f'getaddrinfo for host "{host}" port {port}: {problem}')
    named = f"{host} ({with_port(ip, port)})" if is_small else host if host == ip else f"{host} ({ip})"
    if is_small and verbosity > (problem == REFUSED):
        err(f"nc: {named}: {problem}\n" if problem else f"{named} open\n")
    elif verbosity and not is_small:
        err(f"nc: connect to {named} port {port} (tcp) failed: {problem}\n" if problem else
            f"Connection to {named} {port} port [tcp/*] succeeded!\n")
    if problem or "z" in given:
        return int(bool(problem))
    lines = list[str]()
    with suppress(TimeoutExpired), call.sockets.process.timeout(limit_ns):
        while len(lines) <= _MAX_LINES and (line := (await call.io.stdin.line() or "").strip()):
            lines.append(line)
    try:
        call.io.out(await _answer(call.sockets, ip, port, lines) if lines else "")
    except RpcError as error:
        raise UsageError(f"the response from {named} is not simulated: {type(error).__name__}") from None
    return 0


async def _answer(sockets: ClientSockets, ip: str, port: int, lines: list[str]) -> str:
    """Raises RpcError, UsageError."""
    if lines == ["ruok"]:
        asked = Request(method=QUERY, path="ruok", host=ip, body='{"words":["ruok"]}')
        page = await sockets.connect(ip, port, asked)
        return str(orjson.loads(page.text)["text"]) if page is not None and page.code == 200 and page.text else ""
    if (first := _REQUEST_LINE.fullmatch(lines[0])) is None or len(lines) > _MAX_LINES:
        raise UsageError("the port is open, but only sending an HTTP GET or HEAD request is simulated")
    url = parse(with_port(ip, port) + first[2])
    answer = await sockets.fetch(HttpTarget(url, first[1], headers=dict(map(header_of, lines[1:]))))
    return "".join(f"{line}\r\n" for line in (*answer.head, "")) + answer.text * (first[1] == "GET")


@client("")
async def telnet(call: NetCall) -> int:
    """Connects and, without input, ends."""
    if len(call.given.rest) not in (1, 2):
        raise UsageError("usage: telnet HOST [PORT]")
    host, port = (*call.given.rest, "23")[:2]
    ip, problem = await _connect(call.sockets, host, _port(port), _NEVER_NS)
    if problem:
        raise UsageError(f"can't connect to remote host ({ip}): {problem}" if ip else f"bad address '{host}'")
    call.io.out(f"\nConnected to {host}\n")
    raise UsageError("the port is open; an interactive session is not simulated")
