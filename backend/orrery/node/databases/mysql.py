"""MySQL and MariaDB. A replica asks its source for changes when it starts replication; then the source sends it every
statement that writes. The data is in ``/var/lib/mysql``, and therefore in the volume that is mounted there."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

import orjson

from orrery.kernel import SECOND
from orrery.node.databases.protocol import DatabaseReply
from orrery.node.databases.sql import Result, SqlEngine, SqlError, statements

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Running

DATA = "/var/lib/mysql/ibdata1"
PORT = "3306"
_SOURCE = re.compile(r"change\s+(?:master|replication\s+source)\s+to\b.*?(?:master|source)_host\s*=\s*'([^']+)'.*",
                     re.IGNORECASE | re.DOTALL)  # fmt: skip
_START = re.compile(r"start\s+(?:slave|replica)", re.IGNORECASE)
_REPLICA, _COPY = "\x00replica ", "\x00copy "  # statements between servers


def answer(running: Running, body: str) -> DatabaseReply:
    """The answer to a client, or to another server."""
    asked = orjson.loads(body)
    text, files = str(asked["text"]), running.interior.files
    stored: dict[str, Any] = orjson.loads(files.read(DATA) or "null") or _at_first(running)
    copied = text.startswith(_COPY)
    if not copied and not text.startswith(_REPLICA) and (refusal := _refusal(running, asked)):
        return _reply(error=refusal)
    if text.startswith(_REPLICA):
        host = text.removeprefix(_REPLICA)
        stored["replicas"] = [*dict.fromkeys([*stored.get("replicas", []), host])]
        _keep(running, stored)
        return _reply()
    database, results, tells = str(asked.get("database") or ""), list[Result](), list[tuple[str, str, str]]()
    engine = SqlEngine(stored["tables"], _functions(running))
    for statement in statements(text.removeprefix(_COPY)):
        source = _SOURCE.fullmatch(statement)
        if source is not None:
            stored["source"] = source[1]
            continue
        if _START.fullmatch(statement):
            tells.append((str(stored.get("source")), PORT, _message(_REPLICA + running.ip)))
            continue
        try:
            result = engine.run(statement, database)
        except SqlError as error:
            _keep(running, stored)
            return _reply(results, database, str(error), tells)
        if result.writes and not copied and _is_read_only(running):
            why = "ERROR 1290 (HY000): The MySQL server is running with the --super-read-only option so it cannot execute this statement"  # noqa: E501
            return _reply(results, database, why, tells)
        if result.writes:
            statement = statement if "." in statement or not database else f"use {database}; {statement}"
            tells += [(host, PORT, _message(_COPY + statement)) for host in stored.get("replicas", [])]
        database = result.database
        results.append(result)
    _keep(running, stored)
    return _reply(results, database, tells=tells)


def _at_first(running: Running) -> dict[str, Any]:
    """The data of a new server: the database that its variables name."""
    around = running.interior.environment
    name = around.get("MARIADB_DATABASE") or around.get("MYSQL_DATABASE")
    return {"tables": {name: {}} if name else {}}


def _message(text: str) -> str:
    return orjson.dumps({"text": text}).decode()


def _reply(
    results: list[Result] | None = None, database: str = "", error: str = "",
    tells: list[tuple[str, str, str]] | None = None,
) -> DatabaseReply:
    shown = [{"columns": each.columns, "rows": each.rows} for each in results or () if each.columns is not None]
    text = orjson.dumps({"results": shown, "database": database, "error": error}).decode()
    return DatabaseReply(text, tuple(tells or ()))


def _keep(running: Running, stored: dict[str, Any]) -> None:
    files = running.interior.files
    text = orjson.dumps(stored).decode()
    if files.read(DATA) != text:
        files.make_folder("/var/lib/mysql/mysql")
        files.write(DATA, text)


def _refusal(running: Running, asked: dict[str, Any]) -> str:
    """Why the server does not let a client in; "" if it does."""
    around, user = running.interior.environment, str(asked.get("user") or "root")
    given = str(asked.get("password") or "")
    names = {"root": "ROOT_PASSWORD", around.get("MYSQL_USER") or around.get("MARIADB_USER") or "": "PASSWORD"}
    wanted = None
    if user in names:
        wanted = next((around[f"{kind}_{names[user]}"] for kind in ("MARIADB", "MYSQL")
                       if f"{kind}_{names[user]}" in around), "")  # fmt: skip
    if wanted == given:
        return ""
    using = "YES" if given else "NO"
    return f"ERROR 1045 (28000): Access denied for user '{user}'@'{asked.get('client', '')}' (using password: {using})"


def _option(running: Running, name: str) -> str | None:
    """The value of an option in the configuration files; None if it is not there."""
    files, folder = running.interior.files, "/etc/mysql/conf.d"
    for entry in files.entries(folder):
        found = re.search(rf"^\s*{name}\s*(?:=\s*(\S+))?\s*$", files.read(f"{folder}/{entry}") or "", re.MULTILINE)
        if found is not None:
            return found[1] or "ON"
    return None


def _is_read_only(running: Running) -> bool:
    return (_option(running, "super-read-only") or _option(running, "read-only")) is not None


def _functions(running: Running) -> dict[str, Any]:
    version = running.launch.image.rpartition(":")[2]
    return {
        "now()": lambda: f"{datetime.fromtimestamp(running.host.wall_ns() // SECOND, UTC):%Y-%m-%d %H:%M:%S}",
        "@@server_id": lambda: int(_option(running, "server-id") or 1), "@@hostname": lambda: running.interior.hostname,
        "version()": lambda: version, "@@version": lambda: version, "database()": lambda: None,
    }  # fmt: skip
