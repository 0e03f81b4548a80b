"""Clients of databases: mysql, redis-cli, mongosh; and the programs that copy a MySQL server: xtrabackup, xbstream,
ncat."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import orjson

from orrery.kernel import MILLISECOND
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import AssumedToWork
from orrery.userland.tools.tool import Tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

QUERY = "query database"  # the command of the machines that sends a query
LOCAL = ("localhost", "127.0.0.1", "")
_DATA, _BINLOG = "ibdata1", "xtrabackup_binlog_info"
UNRESOLVED, _OTHER_PROTOCOL = 6, 52


async def send(shell: Shell, host: str, port: str, summary: str, body: Mapping[str, Any]) -> tuple[int, Any]:
    """The exit code of the request, and the answer. Raises AssumedToWork."""
    answers: list[str] = []
    await shell.settle()
    shown = " ".join(summary.split())[:80]
    code = await shell.context.ask(QUERY, (host, port, shown, orjson.dumps(body).decode()), answers.append, len)
    if not shell.context.image.described and (code == _OTHER_PROTOCOL or (code and host in LOCAL)):
        raise AssumedToWork
    return code, orjson.loads("".join(answers)) if code == 0 else None


async def read_line(io: Io, prompt: str) -> str | None:
    """A line that a person types, or one of a file; None at the end."""
    terminal = io.stdin.terminal
    if terminal is None:
        return await io.stdin.line()
    io.err(prompt)
    terminal.edits = True
    try:
        return await io.stdin.line()
    finally:
        terminal.edits = False


def options_of(words: Sequence[str], valued: Mapping[str, str]) -> tuple[dict[str, str], list[str]]:
    """Options by their short letter, and the other arguments. ``valued``: letters by the long names of options with a
    value."""
    found, rest, left = dict[str, str](), list[str](), [*words]
    while left:
        word = left.pop(0)
        name, equals, value = word.partition("=")
        if name.startswith("--") and name[2:] in valued:
            found[valued[name[2:]]] = value if equals else (left.pop(0) if left else "")
        elif word.startswith("--") or len(word) < 2 or word[0] != "-":
            rest += [word] if not word.startswith("--") else []
        else:
            _letters(word[1:], left, valued, found)
    return found, rest


def _letters(letters: str, left: list[str], valued: Mapping[str, str], found: dict[str, str]) -> None:
    """Short options that are written together; the last one may have a value, which may be the next word."""
    for at, letter in enumerate(letters, start=1):
        if letter == "p" and "password" in valued:  # its value follows without a space
            found["p"] = letters[at:]
            return
        if letter in valued.values():
            found[letter] = letters[at:] or (left.pop(0) if left else "")
            return
        found[letter] = ""


# -- MySQL

_MYSQL = {"host": "h", "user": "u", "password": "p", "port": "P", "execute": "e", "database": "D"}


class _Client:
    """A connection of ``mysql``."""

    def __init__(self, shell: Shell, io: Io, options: Mapping[str, str], database: str) -> None:
        self._shell = shell
        self._io = io
        self._options = options
        self._database = database
        self.host = options.get("h") or shell.variables.get("MYSQL_HOST") or "localhost"
        self._port = options.get("P") or "3306"

    async def run(self, text: str) -> int:
        """Sends statements, and prints the results."""
        code, answer = await send(self._shell, self.host, self._port, text, {
            "text": text, "user": self._options.get("u") or "root", "database": self._database,
            "password": self._options.get("p") or self._shell.variables.get("MYSQL_PWD", ""),
            "client": self._shell.context.ip if self.host not in LOCAL else "localhost",
        })
        if answer is None:
            self._io.err(f"{self._failure(code)}\n")
            return 1
        self._database = answer["database"]
        for result in answer["results"]:
            as_table = self._io.stdin.terminal is not None or "t" in self._options
            self._io.out(_table(result, plain=not as_table, headless="N" in self._options))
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


async def _mysql(shell: Shell, words: list[str], io: Io) -> int:
    options, rest = options_of(words[1:], _MYSQL)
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


async def _mysqladmin(shell: Shell, words: list[str], io: Io) -> int:
    """``ping``: whether the server answers, also if it refuses the password."""
    options, _ = options_of(words[1:], _MYSQL)
    host = options.get("h") or "localhost"
    code, _ = await send(shell, host, options.get("P") or "3306", "ping", {"text": "select 1"})
    if code:
        io.err(f"mysqladmin: connect to server at '{host}' failed\nerror: 'Can't connect to MySQL server on '{host}' "
               "(111)'\n")
        return 1
    io.out("mysqld is alive\n")
    return 0


async def _xtrabackup(shell: Shell, words: list[str], io: Io) -> int:
    """``--backup`` writes a copy of the server's data to its output; ``--prepare`` checks one."""
    files = shell.context.files
    if "--backup" in words:
        text = files.read(f"/var/lib/mysql/{_DATA}")
        if text is None:
            io.err("[ERROR] [MY-011825] [Xtrabackup] Failed to connect to MySQL server\n")
            return 1
        io.out(orjson.dumps({"tables": orjson.loads(text)["tables"]}).decode())
        return 0
    folder = next((word.partition("=")[2] for word in words if word.startswith("--target-dir=")), "/var/lib/mysql")
    if files.read(f"{folder}/{_DATA}") is None:
        io.err(f"[ERROR] [MY-011825] [Xtrabackup] cannot open {folder}/xtrabackup_checkpoints\n")
        return 1
    return 0


async def _xbstream(shell: Shell, words: list[str], io: Io) -> int:
    """``-x -C FOLDER``: unpacks a copy."""
    folder = next((after for word, after in zip(words, words[1:], strict=False) if word == "-C"), shell.directory)
    text = await io.stdin.rest()
    if not text:
        return 0
    files = shell.context.files
    files.make_folder(f"{folder}/mysql")
    problem = files.write(f"{folder}/{_DATA}", text) or files.write(f"{folder}/{_BINLOG}", "mysql-bin.000003\t154\n")
    if problem:
        io.err(f"xbstream: {folder}: {problem}\n")
    return int(bool(problem))


async def _ncat(shell: Shell, words: list[str], io: Io) -> int:
    """``--listen PORT -c SCRIPT`` answers connections with the output of a script; ``HOST PORT`` reads an answer."""
    options, rest = options_of(words[1:], {"sh-exec": "c", "exec": "e", "wait": "w"})
    if "--listen" in words or "l" in options:
        if rest and rest[0].isdecimal() and shell.context.offer is not None:
            await shell.settle()
            shell.context.offer(int(rest[0]), options.get("c") or options.get("e") or "")
        await shell.pause(None)
    if len(rest) < 2:
        io.err("Ncat: You must specify a host to connect to. QUITTING.\n")
        return 2
    await shell.settle()
    code = await shell.context.ask(QUERY, (rest[0], rest[1], "read", ""), io.out, io.err)
    if code:
        why = f'Could not resolve hostname "{rest[0]}": Name or service not known' if code == UNRESOLVED else \
            "Connection refused."
        io.err(f"Ncat: {why}\n")
    return int(code != 0)


# -- Redis


async def _redis(shell: Shell, words: list[str], io: Io) -> int:
    options, rest = dict[str, str](), words[1:]
    while rest and rest[0].startswith("-"):  # they come before the command
        name = rest.pop(0)
        if name in ("-h", "-p", "-a", "-n", "-u") and rest:
            options[name] = rest.pop(0)
    host, port = options.get("-h", "127.0.0.1"), options.get("-p", "6379")
    if rest:
        return await _redis_command(shell, host, port, rest, io)
    while (line := await read_line(io, f"{host}:{port}> ")) is not None:
        asked = [one or two or plain for one, two, plain in re.findall(r'"([^"]*)"|\'([^\']*)\'|(\S+)', line)]
        if asked[:1] in (["exit"], ["quit"]):
            break
        if asked:
            await _redis_command(shell, host, port, asked, io)
    return 0


async def _redis_command(shell: Shell, host: str, port: str, words: list[str], io: Io) -> int:
    await shell.pause(MILLISECOND)
    code, answer = await send(shell, host, port, " ".join(words), {"words": words})
    if answer is None:
        why = "Name or service not known" if code == UNRESOLVED else "Connection refused"
        io.err(f"Could not connect to Redis at {host}:{port}: {why}\n")
        return 1
    if "error" in answer:
        io.out(f"(error) {answer['error']}\n" if io.stdin.terminal is not None else f"{answer['error']}\n")
        return 0
    shown: Callable[[Any], str] = _typed if io.stdin.terminal is not None else _bare
    io.out(f"{shown(answer['value'])}\n")
    return 0


def _typed(value: Any) -> str:
    """Formats a reply for a terminal."""
    if isinstance(value, list):
        return "\n".join(f"{at}) {_typed(each)}" for at, each in enumerate(value, start=1)) or "(empty array)"
    if isinstance(value, dict):
        return str(value["status"])
    return "(nil)" if value is None else f"(integer) {value}" if isinstance(value, int) else f'"{value}"'


def _bare(value: Any) -> str:
    """Formats a reply for a pipe or file."""
    if isinstance(value, list):
        return "\n".join(map(_bare, value))
    return str(value["status"]) if isinstance(value, dict) else "" if value is None else str(value)


# -- MongoDB


async def _mongo(shell: Shell, words: list[str], io: Io) -> int:
    """``mongosh [URL] [--host HOST] [--port PORT] --eval SCRIPT``. Of all scripts only ``ping`` is simulated."""
    line = " ".join(words[1:])
    place = re.search(r"(?:mongodb://(?:\S*@)?|--host[ =])([\w.-]+)(?::(\d{1,5}))?", line)
    given = re.search(r"--port[ =](\d{1,5})", line)
    host, port = place[1] if place else "127.0.0.1", given[1] if given else (place and place[2]) or "27017"
    code, answer = await send(shell, host, port, "ping", {"mongo": "ping"})
    if answer is None:
        why = f"getaddrinfo ENOTFOUND {host}" if code == UNRESOLVED else f"connect ECONNREFUSED {host}:{port}"
        io.err(f"MongoNetworkError: {why}\n")
        return 1
    if "ping" in line:
        io.out("1\n" if ".ok" in line else "{ ok: 1 }\n")
    else:
        io.err(f"{words[0]}: the server answers, but only the command ping is simulated\n")
    return 0


# -- ZooKeeper

ZOOKEEPER_PORT = "2181"


async def _zookeeper(shell: Shell, words: list[str], io: Io) -> int:
    """``zkCli.sh [-server HOST:PORT] COMMAND``."""
    rest, host = words[1:], f"localhost:{ZOOKEEPER_PORT}"
    if rest[:1] == ["-server"] and len(rest) > 1:
        host, rest = rest[1], rest[2:]
    name, _, port = host.partition(":")
    io.out(f"Connecting to {host}\n")
    code, answer = await send(shell, name, port or ZOOKEEPER_PORT, " ".join(rest), {"words": rest})
    if answer is None:
        io.err(f"KeeperErrorCode = ConnectionLoss for {rest[1] if len(rest) > 1 else '/'}\n")
        return 1
    io.out(f"\nWATCHER::\n\nWatchedEvent state:SyncConnected type:None path:null\n{answer['text']}")
    return int(answer["code"])


DATABASE_CLIENTS: Mapping[str, Tool] = {
    "mysql": _mysql, "mariadb": _mysql, "mysqladmin": _mysqladmin, "mariadb-admin": _mysqladmin, "redis-cli": _redis,
    "xtrabackup": _xtrabackup, "xbstream": _xbstream, "ncat": _ncat,
    "zkCli.sh": _zookeeper, "mongo": _mongo, "mongosh": _mongo,
}
