"""MySQL and MariaDB. A replica tells its source when it starts replication; the source sends it its databases then
and after every change. The data is in ``/var/lib/mysql``, and therefore in the volume that is mounted there."""

from __future__ import annotations

import re
from typing import Any

import orjson

from orrery.images.apps.databases.dialects import MYSQL
from orrery.images.apps.databases.protocol import DatabaseReply
from orrery.images.apps.databases.saving import is_too_much
from orrery.images.apps.databases.sql import Result, SqlEngine, SqlError, note_on, statements
from orrery.kernel import SECOND
from orrery.machinery.portable import utc_time
from orrery.userland.container_image import ServerContainer
from orrery.userland.shell.interpreter import Shell

DATA = "/var/lib/mysql/ibdata1"
PORT = "3306"
_OWN_DATABASES = ("mysql", "information_schema", "performance_schema", "sys")
_OPTIONS = "/etc/mysql/conf.d"
_OPTION = re.compile(r"^[ \t]*([a-z][\w-]*)[ \t]*(?:=[ \t]*(\S+).*)?$", re.MULTILINE)
_FOLLOWED = re.compile(r"(super-)?read-only|server-id|log-bin")
_SOURCE = re.compile(r"change\s+(?:master|replication\s+source)\s+to\b.*?(?:master|source)_host\s*=\s*'([^']+)'.*",
                     re.IGNORECASE | re.DOTALL)
_ACCOUNT = re.compile(
    r"(?:create|alter)\s+user\s+(if\s+not\s+exists\s+)?['`\"]?([\w.-]+)\S*\s+identified\s+(?:with\s+\S+\s+)?"
    r"by\s+'([^']*)'", re.IGNORECASE,
)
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
    elif refusal := _refusal(stored, asked):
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
    if database and database not in (*stored["tables"], *_OWN_DATABASES):
        return _reply(error=MYSQL.errors["unknown database"].format(database=database))
    for statement in statements(text):
        if source := _SOURCE.fullmatch(statement):
            stored |= {"source": source[1], "replicas": {}, "copied": -1}
            stored.pop("known_as", None)
        elif _START.fullmatch(statement):
            stored["known_as"] = ""
        elif _is_read_only(running) and _WRITES.match(statement):
            error = _READ_ONLY
        elif account := _ACCOUNT.fullmatch(statement):
            if not (account[1] and account[2] in stored["passwords"]):
                stored["passwords"][account[2]] = account[3]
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


async def load(running: ServerContainer, shell: Shell) -> list[str]:
    """The variables count only for an empty data directory, and the options as they are now."""
    if running.files.read(DATA) is None:
        _keep(running, _at_first(running))
    return [name for name in _options(running) if not _FOLLOWED.fullmatch(name)]


def _at_first(running: ServerContainer) -> Stored:
    """The data of a new server: the database and the accounts that its variables name."""
    around = running.launch.environment

    def value(name: str) -> str:
        variables = [f"{kind}_{name}" for kind in ("MARIADB", "MYSQL")]
        in_files = (running.files.read(around[f"{each}_FILE"]) for each in variables if f"{each}_FILE" in around)
        return next((around[each] for each in variables if each in around), (next(in_files, "") or "").strip())

    name, passwords = value("DATABASE"), {value("USER"): value("PASSWORD"), "root": value("ROOT_PASSWORD")}
    return {"tables": {name: {}} if name else {}, "passwords": passwords}


def _message(**fields: object) -> str:
    return orjson.dumps(fields).decode()


def _reply(
    results: list[Result] | None = None, database: str = "", error: str = "",
    tells: list[Tell] | None = None,
) -> DatabaseReply:
    shown = [{"columns": each.columns, "rows": each.rows} for each in results or () if each.columns is not None]
    text = orjson.dumps({"results": shown, "database": database, "error": error}).decode()
    return DatabaseReply(text, tuple(tells or ()), note_on(results or ()))


def _keep(running: ServerContainer, stored: Stored) -> None:
    files = running.files
    text = orjson.dumps(stored).decode()
    if files.read(DATA) != text:
        files.make_folder("/var/lib/mysql/mysql")
        files.write(DATA, text)


def _refusal(stored: Stored, asked: dict[str, Any]) -> str:
    """Why the server does not let a client in; "" if it does."""
    user, given = str(asked.get("user") or "root"), str(asked.get("password") or "")
    if stored["passwords"].get(user) == given:
        return ""
    using = "YES" if given else "NO"
    return f"ERROR 1045 (28000): Access denied for user '{user}'@'{asked.get('client', '')}' (using password: {using})"


def _options(running: ServerContainer) -> dict[str, str]:
    """Those of the configuration files, as they were at its start."""
    if not isinstance(running.state, dict):
        texts = (running.files.read(f"{_OPTIONS}/{entry}") or "" for entry in running.files.entries(_OPTIONS))
        running.state = {
            name.replace("_", "-"): value or "ON" for text in texts for name, value in _OPTION.findall(text)
        }
    return running.state


def _is_read_only(running: ServerContainer) -> bool:
    return any(_options(running).get(name, "0").upper() in ("ON", "1") for name in ("super-read-only", "read-only"))


def _functions(running: ServerContainer) -> dict[str, Any]:
    image = running.image
    version = f"{image.version_of('mariadb')}-MariaDB" if image.software == "mariadb" else image.version_of("mysql")
    return {
        "now()": lambda: f"{utc_time(running.host.wall_ns() // SECOND):%Y-%m-%d %H:%M:%S}",
        "@@server_id": lambda: int(_options(running).get("server-id", 1)), "@@hostname": lambda: running.hostname,
        "version()": lambda: version, "@@version": lambda: version, "database()": lambda: None,
    }
