"""Server programs, and interpreters of programming languages."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Mapping
from typing import TYPE_CHECKING

from orrery.kernel import MILLISECOND
from orrery.userland.shell.context import Io
from orrery.userland.tools.clients.databases import DATABASE_CLIENTS
from orrery.userland.tools.clients.postgres import POSTGRES_CLIENTS
from orrery.userland.tools.clients.queues import QUEUE_CLIENTS
from orrery.userland.tools.python import NotSimple, run_python

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

Server = Callable[["Shell", list[str], Io], Awaitable[int]]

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


CLIENTS: Mapping[str, Server] = {**DATABASE_CLIENTS, **POSTGRES_CLIENTS, **QUEUE_CLIENTS}
SERVERS: Mapping[str, Server] = {
    "httpd": _httpd, "nginx": _nginx, **CLIENTS,
    **dict.fromkeys(("python", "python3", "node", "perl", "ruby", "php", "java"), _interpreter),
}
