"""MySQL and MariaDB. A replica tells its source when it starts replication; the source sends it its databases then
and after every change. The data is in ``/var/lib/mysql``, and therefore in the volume that is mounted there."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from typing import Any

import orjson

from orrery.images.apps.databases.protocol import DatabaseReply
from orrery.images.apps.databases.saving import is_too_much
from orrery.images.apps.databases.sql import Result, SqlEngine, SqlError, statements
from orrery.kernel import SECOND
from orrery.userland.container_image import ServerContainer

DATA = "/var/lib/mysql/ibdata1"
PORT = "3306"
_SOURCE = re.compile(r"change\s+(?:master|replication\s+source)\s+to\b.*?(?:master|source)_host\s*=\s*'([^']+)'.*",
                     re.IGNORECASE | re.DOTALL)
_START = re.compile(r"start\s+(?:slave|replica)", re.IGNORECASE)
_WRITES = re.compile(r"(?:create|drop|insert|update|delete|truncate|alter)\b", re.IGNORECASE)
_FULL = "ERROR 1030 (HY000): Got error 28 - 'No space left on device' from storage engine"
_READ_ONLY = (
    "ERROR 1290 (HY000): The MySQL server is running with the --super-read-only option so it cannot execute this "
    "statement"
)

Stored = dict[str, Any]
Tell = tuple[str, str, str]  # host, port and body of a message to another server


def answer(running: ServerContainer, body: str) -> DatabaseReply:
    """The answer to a client, or to another server."""
    asked = orjson.loads(body)
    stored: Stored = orjson.loads(running.files.read(DATA) or "null") or _at_first(running)
    if "replica" in asked:
        stored.setdefault("replicas", {})[asked["replica"]] = asked["ip"]
        reply = _reply(tells=[_copy(stored, asked["ip"])])
    elif "position" in asked:
        reply = _reply(tells=_take_copy(running, stored, asked))
    elif refusal := _refusal(running, asked):
        return _reply(error=refusal)
    else:
        reply = _run(running, stored, str(asked["text"]), str(asked.get("database") or ""))
    if is_too_much(orjson.dumps(stored).decode()):
        return _reply(error=_FULL)
    _keep(running, stored)
    return reply


def _run(running: ServerContainer, stored: Stored, text: str, database: str) -> DatabaseReply:
    """Runs a client's statements until one fails."""
    engine, results, error = SqlEngine(stored["tables"], _functions(running)), list[Result](), ""
    position = stored.get("position", 0)
    for statement in statements(text):
        if source := _SOURCE.fullmatch(statement):
            stored |= {"source": source[1], "replicas": {}, "copied": -1}
            stored.pop("known_as", None)
        elif _START.fullmatch(statement):
            stored["known_as"] = ""
        elif _is_read_only(running) and _WRITES.match(statement):
            error = _READ_ONLY
        else:
            try:
                results.append(engine.run(statement, database))
                database = results[-1].database
            except SqlError as problem:
                error = str(problem)
        if error:
            break
    tells: list[Tell] = []
    if any(result.writes for result in results):
        stored["position"] = position + 1
        tells += [_copy(stored, ip) for ip in stored.get("replicas", {}).values()]
    if stored.get("known_as", running.id) != running.id:  # the source has sent nothing to this container yet
        tells.append((str(stored.get("source")), PORT, _message(replica=running.launch.pod, ip=running.ip)))
    return _reply(results, database, error, tells)


def _copy(stored: Stored, ip: str) -> Tell:
    return ip, PORT, _message(position=stored.get("position", 0), tables=stored["tables"])


def _take_copy(running: ServerContainer, stored: Stored, copy: Stored) -> list[Tell]:
    """A replica replaces its source's databases by newer ones, and passes them on to its own replicas."""
    if "known_as" not in stored:
        return []
    stored["known_as"] = running.id
    if copy["position"] <= stored.get("copied", -1):
        return []
    own = {name: tables for name, tables in stored["tables"].items() if name not in stored.get("of_source", ())}
    stored |= {"tables": own | copy["tables"], "of_source": [*copy["tables"]], "copied": copy["position"],
               "position": stored.get("position", 0) + 1}
    return [_copy(stored, ip) for ip in stored.get("replicas", {}).values()]


def _at_first(running: ServerContainer) -> Stored:
    """The data of a new server: the database that its variables name."""
    around = running.launch.environment
    name = around.get("MARIADB_DATABASE") or around.get("MYSQL_DATABASE")
    return {"tables": {name: {}} if name else {}}


def _message(**fields: object) -> str:
    return orjson.dumps(fields).decode()


def _reply(
    results: list[Result] | None = None, database: str = "", error: str = "",
    tells: list[Tell] | None = None,
) -> DatabaseReply:
    shown = [{"columns": each.columns, "rows": each.rows} for each in results or () if each.columns is not None]
    text = orjson.dumps({"results": shown, "database": database, "error": error}).decode()
    return DatabaseReply(text, tuple(tells or ()))


def _keep(running: ServerContainer, stored: Stored) -> None:
    files = running.files
    text = orjson.dumps(stored).decode()
    if files.read(DATA) != text:
        files.make_folder("/var/lib/mysql/mysql")
        files.write(DATA, text)


def _refusal(running: ServerContainer, asked: dict[str, Any]) -> str:
    """Why the server does not let a client in; "" if it does."""
    around, user = running.launch.environment, str(asked.get("user") or "root")
    given = str(asked.get("password") or "")
    names = {"root": "ROOT_PASSWORD", around.get("MYSQL_USER") or around.get("MARIADB_USER") or "": "PASSWORD"}
    wanted = None
    if user in names:
        variables = [f"{kind}_{names[user]}" for kind in ("MARIADB", "MYSQL")]
        in_files = (running.files.read(around[f"{each}_FILE"]) for each in variables if f"{each}_FILE" in around)
        wanted = next((around[each] for each in variables if each in around), (next(in_files, "") or "").strip())
    if wanted == given:
        return ""
    using = "YES" if given else "NO"
    return f"ERROR 1045 (28000): Access denied for user '{user}'@'{asked.get('client', '')}' (using password: {using})"


def _option(running: ServerContainer, name: str) -> str | None:
    """The value of an option in the configuration files; None if it is not there."""
    files, folder = running.files, "/etc/mysql/conf.d"
    for entry in files.entries(folder):
        found = re.search(rf"^\s*{name}\s*(?:=\s*(\S+))?\s*$", files.read(f"{folder}/{entry}") or "", re.MULTILINE)
        if found is not None:
            return found[1] or "ON"
    return None


def _is_read_only(running: ServerContainer) -> bool:
    return (_option(running, "super-read-only") or _option(running, "read-only")) is not None


def _functions(running: ServerContainer) -> dict[str, Any]:
    version = running.launch.image.rpartition(":")[2]
    return {
        "now()": lambda: f"{datetime.fromtimestamp(running.host.wall_ns() // SECOND, UTC):%Y-%m-%d %H:%M:%S}",
        "@@server_id": lambda: int(_option(running, "server-id") or 1), "@@hostname": lambda: running.hostname,
        "version()": lambda: version, "@@version": lambda: version, "database()": lambda: None,
    }
