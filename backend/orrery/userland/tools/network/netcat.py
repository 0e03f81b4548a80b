"""nc and telnet."""

from __future__ import annotations

from collections.abc import Mapping
from getopt import GetoptError, gnu_getopt
from typing import TYPE_CHECKING

from orrery.machinery.ip_families import with_port
from orrery.userland.shell.context import Io
from orrery.userland.shell.inputs import Pipe
from orrery.userland.tools.clients.databases import ZOOKEEPER_PORT, asks_if_ok
from orrery.userland.tools.tool import Tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_NOT_REACHED = (6, 7, 28)  # curl's exit codes for failed connections
_PROBLEMS = {7: "Connection refused", 28: "Connection timed out"}
_KERNEL_GIVES_UP_S = "127"


async def _nc(shell: Shell, words: list[str], io: Io) -> int:
    try:
        found, rest = gnu_getopt(words[1:], "lkp:zvw:e:nu")
    except GetoptError as error:
        io.err(f"nc: {error}\n")
        return 1
    flags = dict(found)
    port = flags.get("-p") or (rest[-1] if rest else "")
    if "-l" in flags:
        if shell.context.listen is not None:
            await shell.settle()
            shell.context.listen((int(port),) if port.isdecimal() else ())
        await shell.pause(None)
    if len(rest) < 2:
        io.err("BusyBox v1.37.0 multi-call binary.\n\nUsage: nc [OPTIONS] HOST PORT\n")
        return 1
    if rest[1] == ZOOKEEPER_PORT and isinstance(io.stdin, Pipe) and await asks_if_ok(shell, rest[0], io):
        return 0
    limit = flags.get("-w", "30")
    await shell.settle()
    code, ip = await _connect(shell, rest[0], rest[1], limit if limit.isdecimal() else "30")
    if code == 6:
        io.err(f"nc: bad address '{rest[0]}'\n")
    elif code in _NOT_REACHED:
        io.err(f"nc: {rest[0]} ({with_port(ip, rest[1])}): {_PROBLEMS[code]}\n")
    elif "-v" in flags:
        io.err(f"{rest[0]} ({with_port(ip, rest[1])}) open\n")
    return int(code in _NOT_REACHED)


async def _connect(shell: Shell, host: str, port: str, limit: str) -> tuple[int, str]:
    """Connects to a port; returns curl's exit code and the host's address."""
    printed: list[str] = []
    url = f"http://{with_port(host, port)}"
    asked = ("-s", "-o", "/dev/null", "-w", "%{remote_ip}", "--connect-timeout", limit, url)
    code = await shell.context.ask("curl", asked, printed.append, len)
    return code, "".join(printed) or host


async def why_not_connected(shell: Shell, host: str, port: str) -> str:
    """Connects to a port as bash does for ``/dev/tcp/HOST/PORT``; returns the error, or "" if it is open."""
    await shell.settle()
    code, _ = await _connect(shell, host, port, _KERNEL_GIVES_UP_S)
    return "Name or service not known" if code == 6 else _PROBLEMS.get(code, "")


async def _telnet(shell: Shell, words: list[str], io: Io) -> int:
    """Connects and, without input, ends."""
    rest = [word for word in words[1:] if not word.startswith("-")]
    if not rest:
        io.err("BusyBox v1.37.0 multi-call binary.\n\nUsage: telnet [-a] [-l USER] HOST [PORT]\n")
        return 1
    await shell.settle()
    code, ip = await _connect(shell, rest[0], rest[1] if rest[1:] else "23", _KERNEL_GIVES_UP_S)
    if code == 6:
        io.err(f"telnet: bad address '{rest[0]}'\n")
    elif code in _NOT_REACHED:
        io.err(f"telnet: can't connect to remote host ({ip}): {_PROBLEMS[code]}\n")
    else:
        io.out(f"\nConnected to {rest[0]}\n")
        io.err("Connection closed by foreign host\n")
    return 1


NETCAT_TOOLS: Mapping[str, Tool] = {"nc": _nc, "telnet": _telnet}
