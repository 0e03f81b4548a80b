"""Clients of MySQL, and the programs that copy a server's data: xtrabackup, xbstream, ncat."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

import orjson

from orrery.images.apps.databases.protocol import COMMAND, LOCAL, UNRESOLVED, send
from orrery.machinery.digits import is_decimal
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.context import Io, read_line
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.tool import Tool, tool

_DATA, _BINLOG = "ibdata1", "xtrabackup_binlog_info"
_LOGIN = "--host|-h= --user|-u= --port|-P= --password[=] --ssl-mode="
_HARMLESS = "--protocol= --connect-timeout= --no-defaults --default-character-set= --skip-ssl"


def _port_of(shell: Shell, host: str, options: Mapping[str, str]) -> str:
    """At localhost the real client uses the server's socket, so it finds the server at any port."""
    own = [str(port) for port, program in shell.context.open_ports() if program in ("mysqld", "mariadbd")]
    if host == "localhost" and own and "P" not in options:
        return own[0]
    return options.get("P") or shell.variables.get("MYSQL_TCP_PORT") or "3306"


def _options_of(given: ParsedOptions) -> dict[str, str]:
    if given.last("ssl-mode").upper().startswith("VERIFY"):
        raise UsageError("verifying the server's certificate is not simulated; use --ssl-mode=REQUIRED")
    return dict(given.order)


class _Client:
    """A connection of ``mysql``."""

    def __init__(self, shell: Shell, io: Io, options: Mapping[str, str], database: str) -> None:
        self._shell = shell
        self._io = io
        self._options = options
        self._database = database
        self.host = options.get("h") or shell.variables.get("MYSQL_HOST") or "localhost"
        self._port = _port_of(shell, self.host, options)

    async def run(self, text: str) -> int:
        """Sends statements, and prints the results."""
        code, answer = await send(self._shell, self.host, self._port, text, {
            "text": text, "user": self._options.get("u") or "root", "database": self._database,
            "password": self._options.get("password") or self._shell.variables.get("MYSQL_PWD", ""),
            "client": self._shell.context.ip if self.host not in LOCAL else "localhost",
        })
        if answer is None:
            self._io.err(f"{self._failure(code)}\n")
            return 1
        self._database = answer["database"]
        for result in answer["results"]:
            is_batch, is_silent = self._io.stdin.terminal is None or "B" in self._options, "s" in self._options
            plain = (is_batch or is_silent) and "t" not in self._options
            self._io.out(_table(result, plain=plain, headless="N" in self._options or (is_batch and is_silent)))
        if answer["error"]:
            self._io.err(f"{answer['error']}\n")
        return int(bool(answer["error"]))

    def _failure(self, code: int) -> str:
        if code == UNRESOLVED:
            return f"ERROR 2005 (HY000): Unknown MySQL server host '{self.host}' (-2)"
        if self.host in LOCAL:
            return ("ERROR 2002 (HY000): Can't connect to local MySQL server through socket "
                    "'/var/run/mysqld/mysqld.sock' (2)")
        return f"ERROR 2003 (HY000): Can't connect to MySQL server on '{self.host}:{self._port}' (111)"


def _table(result: Mapping[str, Any], *, plain: bool, headless: bool) -> str:
    rows = [["NULL" if value is None else str(value) for value in row] for row in result["rows"]]
    lines = rows if headless else [result["columns"], *rows]
    if plain:
        return "".join("\t".join(line) + "\n" for line in lines) if rows else ""
    if not rows:
        return "Empty set\n"
    widths = [max(len(line[at]) for line in lines) for at in range(len(lines[0]))]
    rule = "+" + "+".join("-" * (width + 2) for width in widths) + "+\n"
    shown = ["|" + "|".join(f" {text:<{width}} " for text, width in zip(line, widths, strict=True)) + "|\n"
             for line in lines]
    return rule + ("" if headless else shown.pop(0) + rule) + "".join(shown) + rule


@tool(
    f"{_LOGIN} --execute|-e= --database|-D= --table|-t --skip-column-names|-N --batch|-B --silent|-s",
    harmless=f"{_HARMLESS} -A|--no-auto-rehash",
)
async def _mysql(shell: Shell, given: ParsedOptions, io: Io) -> int:
    options, rest = _options_of(given), given.rest
    client = _Client(shell, io, options, options.get("D") or next(iter(rest), ""))
    if "e" in options:
        return await client.run(options["e"])
    if io.stdin.terminal is None:
        return await client.run(await io.stdin.rest())
    if code := await client.run("set autocommit = 1"):  # connects
        return code
    io.out("Welcome to the MySQL monitor.  Commands end with ; or \\g.\n\n")
    begun = ""
    while (line := await read_line(io, "    -> " if begun else "mysql> ")) is not None:
        begun = f"{begun}\n{line}".strip()
        if begun.lower().rstrip("; ") in ("exit", "quit", "\\q"):
            break
        if begun.endswith((";", "\\g")):
            await client.run(begun.removesuffix("\\g"))
            begun = ""
    io.out("Bye\n")
    return 0


@tool(_LOGIN, harmless=f"{_HARMLESS} -s|--silent")
async def _mysqladmin(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """``ping``: whether the server answers, also if it refuses the password. Probes may ask that with ``status``."""
    options = _options_of(given)
    if given.rest not in (["ping"], ["status"]):
        raise UsageError("only the ping command is simulated")
    host = options.get("h") or "localhost"
    code, _ = await send(shell, host, _port_of(shell, host, options), "ping", {"text": "select 1"})
    if code:
        io.err(f"mysqladmin: connect to server at '{host}' failed\nerror: 'Can't connect to MySQL server on '{host}' "
               "(111)'\n")
        return 1
    if given.rest == ["status"]:
        io.err(f"{given.command}: the server is responding, but only the ping command is simulated\n")
        return int(shell.context.is_typed)
    io.out("mysqld is alive\n")
    return 0


@tool("--backup --prepare --target-dir=", harmless="--slave-info --stream= --host= --user= --password=")
async def _xtrabackup(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """``--backup`` writes a copy of the server's data to its output; ``--prepare`` checks one."""
    files = shell.context.files
    if "backup" in given:
        text = files.read(f"/var/lib/mysql/{_DATA}")
        if text is None:
            io.err("[ERROR] [MY-011825] [Xtrabackup] Failed to connect to MySQL server\n")
            return 1
        io.out(orjson.dumps({key: orjson.loads(text).get(key, {}) for key in ("tables", "passwords")}).decode())
        return 0
    folder = given.last("target-dir", "/var/lib/mysql")
    if files.read(f"{folder}/{_DATA}") is None:
        io.err(f"[ERROR] [MY-011825] [Xtrabackup] cannot open {folder}/xtrabackup_checkpoints\n")
        return 1
    return 0


@tool("-x -C=")
async def _xbstream(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """``-x -C FOLDER``: unpacks a copy."""
    folder = shell.path(given.last("C", "."))
    text = await io.stdin.rest()
    if not text:
        return 0
    files = shell.context.files
    files.make_folder(f"{folder}/mysql")
    problem = files.write(f"{folder}/{_DATA}", text) or files.write(f"{folder}/{_BINLOG}", "mysql-bin.000003\t154\n")
    if problem:
        io.err(f"xbstream: {folder}: {problem}\n")
    return int(bool(problem))


@tool(
    "--listen|-l --sh-exec|-c= --exec|-e=", harmless="-k|--keep-open --send-only --recv-only -m|--max-conns= -w|--wait="
)
async def _ncat(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """``--listen PORT -c SCRIPT`` answers connections with the output of a script; ``HOST PORT`` reads an answer."""
    options, rest = dict(given.order), given.rest
    if "l" in options:
        if rest and is_decimal(rest[0]) and shell.context.offer is not None:
            await shell.settle()
            shell.context.offer(int(rest[0]), options.get("c") or options.get("e") or "")
        await shell.pause(None)
    if len(rest) < 2:
        io.err("Ncat: You must specify a host to connect to. QUITTING.\n")
        return 2
    await shell.settle()
    code = await shell.context.ask(COMMAND, (rest[0], rest[1], "read", ""), io.out, io.err)
    if code:
        why = f'Could not resolve hostname "{rest[0]}": Name or service not known' if code == UNRESOLVED else \
            "Connection refused."
        io.err(f"Ncat: {why}\n")
    return int(code != 0)


def _with_password(client: Tool) -> Tool:
    """The value of ``-p`` follows it without a space, or is left out."""
    return lambda shell, words, io: client(shell, [re.sub("^-p", "--password=", word) for word in words], io)


TOOLS: Mapping[str, Tool] = {
    **dict.fromkeys(("mysql", "mariadb"), _with_password(_mysql)),
    **dict.fromkeys(("mysqladmin", "mariadb-admin"), _with_password(_mysqladmin)),
    "xtrabackup": _xtrabackup, "xbstream": _xbstream, "ncat": _ncat,
}
