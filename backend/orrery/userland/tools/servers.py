"""busybox's web server, and interpreters of programming languages."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from html import escape
from urllib.parse import quote

from orrery.kernel import MILLISECOND
from orrery.machinery.digits import is_decimal
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.context import Io
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.python import NotSimple, run_python
from orrery.userland.tools.tool import Tool, tool
from orrery.userland.web_files import WebServer, path_of, status_text

_PRINTED = re.compile(r"""\s*(?:print|console\.log|say)\s*\(?\s*(?:(["'])(.*?)\1|(\d+))\s*\)?;?\s*""")


_PI = re.compile(r"\s*print\s+bpi\s*\(?\s*(\d{1,6})\s*\)?;?\s*")
MAX_DIGITS = 10_000
_PYTHON_OPTION = re.compile(r"-[bBdEhiIOPqRsSuvVx]*([cmWX].*)?|--(version|help.*|check-hash-based-pycs|)")


def _busybox_error(code: int, location: str) -> str:
    status, why = status_text(code), "The requested URL was not found"
    page = f"<HTML><HEAD><TITLE>{status}</TITLE></HEAD>\n<BODY><H1>{status}</H1>\n{why}\n</BODY></HTML>\n"
    return "" if location else page


def _python_page(title: str, body: str) -> str:
    head = f'<head>\n<meta charset="utf-8">\n<title>{title}</title>\n</head>'
    return f'<!DOCTYPE HTML>\n<html lang="en">\n{head}\n<body>\n<h1>{title}</h1>\n{body}</body>\n</html>\n'


def _python_error(code: int, location: str) -> str:
    why = "<p>Error code: 404</p>\n<p>Message: File not found.</p>\n"
    return "" if location else _python_page("Error response", why)


def _python_listing(path: str, names: list[str]) -> str:
    items = "".join(f'<li><a href="{quote(name)}">{escape(name)}</a></li>\n' for name in sorted(names, key=str.lower))
    return _python_page(f"Directory listing for {escape(path)}", f"<hr>\n<ul>\n{items}</ul>\n<hr>\n")


_BUSYBOX = WebServer("", _busybox_error, no_index=404, moved=302, unreadable=404, names_host=False)
_PYTHON = WebServer("SimpleHTTP/0.6", _python_error, _python_listing, unreadable=404, names_host=False)


async def _serve(shell: Shell, server: WebServer, address: str, folder: str, io: Io, *, waits: bool = True) -> int:
    """Answers at a port with the files of a folder; if it ``waits``, only until it is stopped."""
    context, root = shell.context, shell.path(folder).rstrip("/")
    host, _, port = address.rpartition(":")
    if not is_decimal(port) or not 0 < int(port) < 65536:
        raise UsageError(f"bad port '{port}'")
    await shell.settle()
    if int(port) in context.sites or int(port) in dict(context.open_ports()):
        raise UsageError("bind: Address already in use")
    note = f"[orrery] Listening only on {host} is not simulated: {context.hostname} responds on every address\n"
    note = "" if host in ("", "0.0.0.0", "::", "[::]") else note
    context.sites[int(port)] = lambda request: replace(
        server.page(context.files, root + path_of(request), request), note=note
    )
    io.err(note)
    if waits:
        try:
            await shell.pause(None)
        finally:
            del context.sites[int(port)]
    return 0


@tool("-f -p= -h=", harmless="-v")
async def _httpd(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """busybox's web server."""
    home = given.last("h", ".")
    if not shell.context.files.is_folder(shell.path(home)):
        raise UsageError(f"can't change directory to '{home}': No such file or directory")
    return await _serve(shell, _BUSYBOX, given.last("p", "80"), home, io, waits="f" in given)


@tool("-d|--directory= -b|--bind=", status=2)
async def _http_server(shell: Shell, given: ParsedOptions, io: Io) -> int:
    address = f"{given.last('bind')}:{next(iter(given.rest), '8000')}"
    server = _PYTHON._replace(name=f"{_PYTHON.name} Python/{shell.context.image.version_of('python')}")
    return await _serve(shell, server, address, given.last("directory", "."), io)


async def _interpreter(shell: Shell, words: list[str], io: Io) -> int:
    """python, node, perl and similar: they can serve files and print. Simple programs in Python run; others count as
    servers."""
    name, rest = words[0].rpartition("/")[2], words[1:]
    if shell.context.image.server and name in shell.context.image.programs:
        return await shell.serve(words)
    if name.startswith("python") and rest[:1] and rest[0][:1] == "-" and not _PYTHON_OPTION.fullmatch(rest[0]):
        io.err(f"unknown option {rest[0]}\nTry `python -h' for more information.\n")
        return 2
    if "http.server" in rest and rest[rest.index("http.server") - 1] == "-m":
        return await _http_server(shell, rest[rest.index("http.server"):], io)
    at = next((at for at, word in enumerate(rest[:-1]) if re.fullmatch(r"-\w*[ce]", word)), None)
    await shell.pause(50 * MILLISECOND)
    if at is not None:
        return await _one_line(shell, name, rest[at + 1], rest[at + 2:], io)
    script = next((word for word in rest if not word.startswith("-")), "")
    if not script or rest[:1] in (["--version"], ["-V"], ["-v"]):  # without a terminal there is no input
        io.err(f"{name}: {' '.join(rest)} is not simulated\n" * bool(rest))
        return int(bool(rest) and shell.context.is_typed)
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
            return int(shell.context.is_typed)
    digits = _PI.fullmatch(code)
    if digits is not None:
        await shell.pause(int(digits[1]) * 3 * MILLISECOND)
        io.out(f"{pi(min(int(digits[1]), MAX_DIGITS))}\n")
        return 0
    printed = _PRINTED.fullmatch(code)
    if printed is None:
        io.err(f"{name}: this program is not simulated, so it did nothing\n")
        return int(shell.context.is_typed)
    io.out(f"{printed[2] or printed[3]}\n")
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


SERVERS: Mapping[str, Tool] = {
    "httpd": _httpd, **dict.fromkeys(("python", "python3", "node", "perl", "ruby", "php", "java"), _interpreter),
}
