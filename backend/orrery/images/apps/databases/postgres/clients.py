"""Clients of PostgreSQL: psql, pg_isready, createdb, dropdb, pg_dump."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import unquote, urlsplit

from orrery.images.apps.databases.postgres.server import DESCRIBE, NEEDS_PASSWORD
from orrery.images.apps.databases.protocol import LOCAL, UNRESOLVED, send
from orrery.userland.files.users import user_name
from orrery.userland.options import ParsedOptions
from orrery.userland.shell.context import Io, read_line
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.tool import Tool, tool

_SOCKET = "/var/run/postgresql"
_LOGIN, _HARMLESS = "--host|-h= --port|-p= --username|-U=", "-w|--no-password"
_HELP = """General
  \\q                     quit psql
Informational
  \\d [NAME]              describe table
  \\dt                    list tables
  \\du                    list roles
  \\l                     list databases
Connection
  \\c DBNAME              connect to new database
  \\conninfo              display information about current connection
"""


def _address(text: str) -> dict[str, str]:
    """Options from the name of a database, a URL (``postgresql://…``), or words like ``host=db``."""
    if text.startswith(("postgres://", "postgresql://")):
        url = urlsplit(text)
        given = {"h": url.hostname, "p": url.netloc.rpartition("@")[2].partition(":")[2], "U": url.username,
                 "password": url.password, "d": url.path[1:]}
        return {name: unquote(value or "") for name, value in given.items() if value or name == "d"}
    if "=" in text:
        words = dict(word.partition("=")[::2] for word in text.split())
        names = {"host": "h", "port": "p", "user": "U", "password": "password", "dbname": "d"}
        return {"d": "", **{names[name]: value.strip("'") for name, value in words.items() if name in names}}
    return {"d": text}


class _Connection:
    """A client's connection. ``options`` by their short letter."""

    def __init__(
        self, program: str, shell: Shell, io: Io, options: Mapping[str, str], database: str = ""
    ) -> None:
        self._io, self._program, self._shell, self._options = io, program, shell, options
        mode = f"{options.get('d') or database} sslmode={shell.variables.get('PGSSLMODE')}"
        if re.search("sslmode=(require|verify)", mode):
            io.err("[orrery] TLS for PostgreSQL is not simulated, so sslmode has no effect\n")
        options, around = {**options, **_address(options.get("d") or database)}, shell.variables
        self.host = options.get("h") or around.get("PGHOST") or ""
        self.port = options.get("p") or around.get("PGPORT") or "5432"
        files = shell.context.files
        self.user = options.get("U") or around.get("PGUSER") or user_name(files, files.user.uid)
        self.database = options.get("d") or around.get("PGDATABASE") or self.user
        self._password = options.get("password") or around.get("PGPASSWORD", "")

    async def ask(self, text: str) -> Any:
        """The answer; None after a failure, which is printed."""
        while True:
            code, answer = await send(self._shell, self.host or "localhost", self.port, text, {
                "text": text, "user": self.user, "database": self.database, "password": self._password,
                "client": "localhost" if self.host in LOCAL else self._shell.context.ip,
            })
            if answer is None:
                self._io.err(f"{self._program}: error: {self._failure(code)}\n")
                return None
            if answer["error"] == NEEDS_PASSWORD and self._io.stdin.terminal is not None and not self._password:
                self._password = await read_line(self._io, f"Password for user {self.user}: ") or ""
                if self._password:
                    continue
            if answer["fatal"]:
                why = f"connection to server {self._where} failed: {answer['error']}"
                self._io.err(f"{self._program}: error: {why}\n")
                return None
            return answer

    @property
    def _where(self) -> str:
        return f'at "{self.host}", port {self.port}' if self.host else f'on socket "{_SOCKET}/.s.PGSQL.{self.port}"'

    def _failure(self, code: int) -> str:
        if code == UNRESOLVED:
            return f'could not translate host name "{self.host}" to address: Name or service not known'
        if not self.host:
            return (f"connection to server {self._where} failed: No such file or directory\n\tIs the server running "
                    "locally and accepting connections on that socket?")
        return (f"connection to server {self._where} failed: Connection refused\n\tIs the server running on that host "
                "and accepting TCP/IP connections?")

    # -- psql

    async def run(self, text: str) -> int:
        """Runs statements, and prints their results."""
        answer = await self.ask(text)
        if answer is None:
            return 2
        for result in answer["results"]:
            self._io.out(self._shown(result))
        if answer["error"]:
            self._io.err(f"{answer['error']}\n")
        return int(bool(answer["error"]))

    def _shown(self, result: Mapping[str, Any]) -> str:
        if result["columns"] is not None:
            bare = "t" in self._options
            return table(result["columns"], result["rows"], bare=bare, plain="A" in self._options)
        counted = {"INSERT": f"INSERT 0 {result['count']}", "UPDATE": f"UPDATE {result['count']}",
                   "DELETE": f"DELETE {result['count']}"}
        return "" if "q" in self._options else f"{counted.get(result['verb'], result['verb'])}\n"

    async def meta(self, line: str) -> int:
        """A command of psql itself, which begins with a backslash."""
        name, _, rest = line.rstrip("; ").partition(" ")
        rest = rest.strip().strip('"')
        if name in ("\\?", "\\h", "\\help"):
            self._io.out(_HELP)
            return 0
        if name in ("\\c", "\\connect") and rest:
            before, self.database = self.database, rest.split()[0]
            if await self.ask(DESCRIBE) is None:
                self.database = before
                self._io.err("Previous connection kept\n")
                return 1
            self._io.out(f'You are now connected to database "{self.database}" as user "{self.user}".\n')
            return 0
        about = await self.ask(DESCRIBE)
        if about is None:
            return 2
        return self._describe(name, rest, about)

    def _describe(self, name: str, rest: str, about: Mapping[str, Any]) -> int:
        if name == "\\conninfo":
            how = f'on host "{self.host}"' if self.host else f'via socket in "{_SOCKET}"'
            where = f'{how} at port "{self.port}"'
            self._io.out(f'You are connected to database "{self.database}" as user "{self.user}" {where}.\n')
            return 0
        if name in ("\\l", "\\list"):
            rows = [[each, owner, "UTF8", "en_US.utf8"] for each, owner in sorted(about["databases"].items())]
            return self._list("List of databases", ["Name", "Owner", "Encoding", "Collate"], rows)
        if name == "\\du":
            return self._list("List of roles", ["Role name", "Attributes"], [[role, ""] for role in about["roles"]])
        tables = about["tables"]
        if name in ("\\dt", "\\d") and not rest:
            if not tables:
                self._io.err("Did not find any relations.\n" if name == "\\d" else "Did not find any tables.\n")
                return 0
            rows = [["public", each, "table", self.user] for each in sorted(tables)]
            return self._list("List of relations", ["Schema", "Name", "Type", "Owner"], rows)
        if name in ("\\d", "\\d+") and rest in tables:
            types = about["types"][rest]
            rows = [[column, types.get(column, "")] for column in tables[rest]]
            return self._list(f'Table "public.{rest}"', ["Column", "Type"], rows)
        problem = f'Did not find any relation named "{rest}".' if name[:2] == "\\d" else f"invalid command {name}"
        self._io.err(f"{problem}\n")
        return 1

    def _list(self, title: str, columns: list[str], rows: list[list[str]]) -> int:
        text = table(columns, rows)
        self._io.out(f"{title:^{len(text.partition(chr(10))[0])}}".rstrip() + f"\n{text}")
        return 0


def table(columns: Sequence[str], rows: Sequence[Sequence[Any]], *, bare: bool = False, plain: bool = False) -> str:
    """As psql prints a result. ``bare``: only the rows; ``plain``: without padding."""
    shown = [["" if value is None else str(value) for value in row] for row in rows]
    end = f"({len(rows)} row{'s' * (len(rows) != 1)})\n"
    if plain:
        return "".join("|".join(row) + "\n" for row in (shown if bare else [columns, *shown])) + ("" if bare else end)
    widths = [max(len(each) for each in (name, *(row[at] for row in shown))) for at, name in enumerate(columns)]
    numbers = [bool(rows) and all(isinstance(row[at], int) or row[at] is None for row in rows)
               for at in range(len(columns))]
    head = "|".join(f" {name:^{width}} " for name, width in zip(columns, widths, strict=True))
    lines = [
        "|".join(f" {text:>{width}} " if number else f" {text:<{width}} "
                 for text, width, number in zip(row, widths, numbers, strict=True)).rstrip()
        for row in shown
    ]
    rule = "+".join("-" * (width + 2) for width in widths)
    body = "".join(f"{line}\n" for line in lines)
    return f"{body}\n" if bare else f"{head}\n{rule}\n{body}{end}\n"


@tool(
    f"{_LOGIN} --dbname|-d= --command|-c= --file|-f= --tuples-only|-t --no-align|-A --quiet|-q --list|-l",
    harmless=f"{_HARMLESS} -X|--no-psqlrc -v|--set=",
)
async def _psql(shell: Shell, given: ParsedOptions, io: Io) -> int:
    options, rest = dict(given.order), given.rest
    if rest[1:]:
        options.setdefault("U", rest[1])
    connection = _Connection(given.command, shell, io, options, next(iter(rest), "postgres" if "l" in options else ""))
    if "l" in options:
        return await connection.meta("\\l")
    if "c" in options:
        return [await _one(connection, text) for text in given.all("c")][-1]
    if "f" in options:
        text = shell.context.files.read(shell.path(options["f"]))
        if text is None:
            io.err(f"psql: error: {options['f']}: No such file or directory\n")
            return 1
        return await connection.run(text)
    if io.stdin.terminal is None:
        return await _one(connection, await io.stdin.rest())
    if await connection.ask(DESCRIBE) is None:
        return 2
    io.out(f'psql ({shell.context.image.version_of("postgres")})\nType "help" for help.\n\n')
    begun = ""
    while (line := await read_line(io, f"{connection.database}{'-' if begun else '='}# ")) is not None:
        begun = f"{begun}\n{line}".strip()
        if begun in ("\\q", "exit", "quit"):
            break
        if begun == "help":
            io.out(_HELP)
            begun = ""
        elif begun[:1] == "\\" or begun.endswith(";"):
            await _one(connection, begun)
            begun = ""
    return 0


async def _one(connection: _Connection, text: str) -> int:
    return await (connection.meta(text.strip()) if text.strip()[:1] == "\\" else connection.run(text))


@tool(f"{_LOGIN} --quiet|-q", harmless="-d|--dbname= -t|--timeout=", status=3)
async def _is_ready(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """Whether the server accepts connections, also if it would refuse the user."""
    options = dict(given.order)
    host, port = options.get("h") or shell.variables.get("PGHOST") or "", options.get("p")
    port = port or shell.variables.get("PGPORT") or "5432"
    code, _ = await send(shell, host or "localhost", port, "ready?", {"text": DESCRIBE, "client": "localhost"})
    state = "no response" if code else "accepting connections"
    if "q" not in options:
        io.out(f"{host or _SOCKET}:{port} - {state}\n")
    return 2 if code else 0


def _statement(text: str) -> Tool:
    """A program that runs one statement about the database that it is given."""

    @tool(_LOGIN, harmless=_HARMLESS)
    async def run(shell: Shell, given: ParsedOptions, io: Io) -> int:
        options, rest = dict(given.order), given.rest
        connection = _Connection(given.command, shell, io, {**options, "d": "postgres", "q": ""})
        return int(await connection.run(f"{text} {next(iter(rest), connection.user)}") != 0)

    return run


@tool(f"{_LOGIN} --dbname|-d= --file|-f=", harmless=f"{_HARMLESS} --inserts -O|--no-owner")
async def _dump(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """The tables of a database as SQL, which ``psql`` reads again."""
    options, rest = dict(given.order), given.rest
    connection = _Connection(given.command, shell, io, {**options, "f": ""}, next(iter(rest), ""))
    about = await connection.ask(DESCRIBE)
    if about is None:
        return 1
    parts = ["--\n-- PostgreSQL database dump\n--\n"]
    for name, columns in about["tables"].items():
        defined = ",\n".join(f"    {column} {about['types'][name].get(column, 'text')}" for column in columns)
        parts.append(f"CREATE TABLE public.{name} (\n{defined}\n);\n")
        found = await connection.ask(f"select * from {name}")
        rows = found["results"][0]["rows"] if found is not None and found["results"] else []
        parts += [f"INSERT INTO public.{name} VALUES ({', '.join(map(_literal, row))});" for row in rows]
    text = "\n".join([*parts, "\n--\n-- PostgreSQL database dump complete\n--\n"])
    if options.get("f"):
        problem = shell.context.files.write(shell.path(options["f"]), text)
        if problem:
            io.err(f'pg_dump: error: could not open output file "{options["f"]}": {problem}\n')
        return int(bool(problem))
    io.out(text)
    return 0


def _literal(value: Any) -> str:
    if value is None:
        return "NULL"
    return str(value) if isinstance(value, int) else "'" + str(value).replace("'", "''") + "'"


TOOLS: Mapping[str, Tool] = {
    "psql": _psql, "pg_isready": _is_ready, "pg_dump": _dump, "createdb": _statement("create database"),
    "dropdb": _statement("drop database"),
}
