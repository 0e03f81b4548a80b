"""Server programs, and interpreters of programming languages."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Mapping
from getopt import GetoptError, gnu_getopt
from typing import TYPE_CHECKING

from orrery.kernel import MILLISECOND
from orrery.machinery.ip_families import with_port
from orrery.userland.shell.context import Io
from orrery.userland.shell.inputs import Pipe
from orrery.userland.tools.clients.databases import DATABASE_CLIENTS, ZOOKEEPER_PORT, asks_if_ok
from orrery.userland.tools.clients.postgres import POSTGRES_CLIENTS
from orrery.userland.tools.clients.queues import QUEUE_CLIENTS
from orrery.userland.tools.python import NotSimple, run_python

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

Server = Callable[["Shell", list[str], Io], Awaitable[int]]

_NOT_REACHED = (6, 7, 28)  # curl's exit codes for failed connections
_PROBLEMS = {7: "Connection refused", 28: "Connection timed out"}
_KERNEL_GIVES_UP_S = "127"
_PRINTED = re.compile(r"""\s*(?:print|console\.log|say)\s*\(?\s*(?:(["'])(.*?)\1|(\d+))\s*\)?;?\s*""")


_PI = re.compile(r"\s*print\s+bpi\s*\(?\s*(\d{1,6})\s*\)?;?\s*")
MAX_DIGITS = 10_000


async def _listen(shell: Shell, ports: tuple[int, ...]) -> int:
    """Answers at ports until it is stopped."""
    if shell.context.listen is not None:
        await shell.settle()
        shell.context.listen(ports)
    await shell.pause(None)
    return 0


async def _nc(shell: Shell, words: list[str], io: Io) -> int:
    try:
        found, rest = gnu_getopt(words[1:], "lkp:zvw:e:nu")
    except GetoptError as error:
        io.err(f"nc: {error}\n")
        return 1
    flags = dict(found)
    port = flags.get("-p") or (rest[-1] if rest else "")
    if "-l" in flags:
        return await _listen(shell, (int(port),) if port.isdecimal() else ())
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


async def _httpd(shell: Shell, words: list[str], io: Io) -> int:
    """busybox's web server."""
    port = next((word.rpartition(":")[2] for at, word in enumerate(words) if words[at - 1] == "-p"), "80")
    if "-f" in words and port.isdecimal():
        return await _listen(shell, (int(port),))
    if shell.context.listen is not None and port.isdecimal():
        shell.context.listen((int(port),))
    return 0


async def _nginx(shell: Shell, words: list[str], io: Io) -> int:
    if "-v" in words or "-V" in words:
        io.err("nginx version: nginx/1.29\n")
    elif "-t" in words or "-T" in words:
        io.err("nginx: the configuration file /etc/nginx/nginx.conf syntax is ok\n"
               "nginx: configuration file /etc/nginx/nginx.conf test is successful\n")
        if "-T" in words:
            text = shell.context.files.read("/etc/nginx/nginx.conf")
            io.out(f"# configuration file /etc/nginx/nginx.conf:\n{text}\n")
    elif "-s" in words:
        if words[-1] in ("quit", "stop"):
            shell.context.signal("TERM", 0)
        elif words[-1] == "reload":
            shell.context.signal("HUP", 0)
    else:
        return await shell.serve(words)
    return 0


async def _interpreter(shell: Shell, words: list[str], io: Io) -> int:
    """python, node, perl and similar: they can serve files and print. Simple programs in Python run; others count as
    servers."""
    name, rest = words[0].rpartition("/")[2], words[1:]
    if shell.context.image.server and name in shell.context.image.programs:
        return await shell.serve(words)
    if rest[:2] == ["-m", "http.server"]:
        return await _listen(shell, (int(rest[2]) if rest[2:] and rest[2].isdecimal() else 8000,))
    at = next((at for at, word in enumerate(rest[:-1]) if re.fullmatch(r"-\w*[ce]", word)), None)
    await shell.pause(50 * MILLISECOND)
    if at is not None:
        return await _one_line(shell, name, rest[at + 1], rest[at + 2:], io)
    script = next((word for word in rest if not word.startswith("-")), "")
    if not script or rest[:1] in (["--version"], ["-V"], ["-v"]):
        return 0  # without a terminal there is no input
    text = shell.context.files.read(shell.path(script))
    if text is None and not shell.context.assumes:
        io.err(f"{name}: can't open file '{shell.path(script)}': [Errno 2] No such file or directory\n")
        return 2
    if text is not None and name.startswith("python"):
        try:
            return await run_python(shell, text, rest[rest.index(script):], io)
        except NotSimple:
            pass
    return await shell.serve(words)


async def _one_line(shell: Shell, name: str, code: str, arguments: list[str], io: Io) -> int:
    """A program on the command line."""
    if name.startswith("python"):
        try:
            return await run_python(shell, code, ["-c", *arguments], io)
        except NotSimple as part:
            io.err(f"{name}: the simulation runs only simple programs, without {part}\n")
            return 0
    digits = _PI.fullmatch(code)
    if digits is not None:
        await shell.pause(int(digits[1]) * 3 * MILLISECOND)
        io.out(f"{pi(min(int(digits[1]), MAX_DIGITS))}\n")
        return 0
    printed = _PRINTED.fullmatch(code)
    io.out(f"{printed[2] or printed[3]}\n" if printed else "")
    return 0


def pi(digits: int) -> str:
    """That many digits of pi, the last one rounded (Machin's formula)."""
    one: int = 10 ** (digits + 10)

    def arctan(part: int) -> int:
        power = total = one // part
        number = 1
        while abs(power) > 1:
            power //= -part * part
            number += 2
            total += power // number
        return total

    text = str((4 * (4 * arctan(5) - arctan(239)) + 5 * 10**10) // 10**11)
    return f"{text[0]}.{text[1:]}"


CLIENTS: Mapping[str, Server] = {"nc": _nc, "telnet": _telnet, **DATABASE_CLIENTS, **POSTGRES_CLIENTS, **QUEUE_CLIENTS}
SERVERS: Mapping[str, Server] = {
    "httpd": _httpd, "nginx": _nginx, **CLIENTS,
    **dict.fromkeys(("python", "python3", "node", "perl", "ruby", "php", "java"), _interpreter),
}
