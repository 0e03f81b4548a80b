"""PostgreSQL: databases with tables, and roles with passwords.

The data is in ``PGDATA``, and therefore in the volume that is mounted there. As in the official image, clients in the
same Pod need no password."""

from __future__ import annotations

import re
from typing import Any

import orjson

from orrery.images.apps.databases.dialects import POSTGRES
from orrery.images.apps.databases.protocol import DatabaseReply
from orrery.images.apps.databases.saving import is_too_much
from orrery.images.apps.databases.sql import Result, SqlEngine, SqlError, matters, note_on, statements
from orrery.kernel import SECOND
from orrery.machinery.portable import utc_time
from orrery.userland.container_image import ServerContainer
from orrery.userland.shell.context import Ask

FOLDER = "/var/lib/postgresql/data"
DESCRIBE = "\\describe"  # asks for what \l, \dt, \d and \du show
NEEDS_PASSWORD = "fe_sendauth: no password supplied"
_FILE = "base/1/data"
_QUOTED = re.compile(r'\'(?:[^\']|\'\')*\'|--[^\n]*|"(\w+)"|\bpublic\.|::\s*\w+(?:\[\])?', re.IGNORECASE)
_ROLE = re.compile(
    r"(create|alter|drop)\s+(?:user|role)\s+(?:if\s+exists\s+)?(\w+)(?:.*?password\s+'([^']*)')?.*",
    re.IGNORECASE | re.DOTALL,
)
_OTHER = re.compile(
    r"(?:(?:create|drop|alter)\s+(?:unique\s+)?(extension|index|schema|sequence|view|table|database)|"
    r"(grant|revoke|analyze|vacuum|truncate|comment|set|begin|commit|rollback|start\s+transaction))\b.*",
    re.IGNORECASE | re.DOTALL,
)
_SIMULATED = re.compile(r"(?:create|drop)\s+(?:table|database)\b", re.IGNORECASE)


def answer(running: ServerContainer, body: str) -> DatabaseReply:
    """The answer to a client."""
    asked = orjson.loads(body)
    path, files = _path(running), running.files
    stored: dict[str, Any] = orjson.loads(files.read(path) or "null") or _new(running)
    user = str(asked.get("user") or "postgres")
    database = str(asked.get("database") or user)
    if refusal := _refusal(running, stored, asked, user, database):
        return _reply(error=f"FATAL:  {refusal}" if refusal != NEEDS_PASSWORD else refusal, fatal=True)
    if asked["text"] == DESCRIBE:
        known = {name: table["columns"] for name, table in stored["tables"][database].items()}
        kinds = {name: table.get("types", {}) for name, table in stored["tables"][database].items()}
        about = {"databases": stored["owners"], "roles": [*stored["roles"]], "tables": known, "types": kinds}
        return DatabaseReply(orjson.dumps({**about, "fatal": False, "error": ""}).decode())
    engine, results, error = SqlEngine(stored["tables"], _functions(running, user, database), POSTGRES), [], ""
    for statement in statements(_plain(str(asked["text"]))):
        try:
            results.append(_run(engine, stored, statement, database, user))
        except SqlError as problem:
            error = str(problem)
            break
    after = orjson.dumps(stored).decode()
    if is_too_much(after):
        return _reply([], POSTGRES.errors["full"].format(table="base"))
    _keep(running, after)
    return _reply(results, error)


def initialize(running: ServerContainer, ask: Ask) -> None:
    """The variables count only for an empty data directory."""
    if running.files.read(_path(running)) is None:
        _keep(running, orjson.dumps(_new(running)).decode())


def _keep(running: ServerContainer, text: str) -> None:
    path, files = _path(running), running.files
    files.make_folder(path.rpartition("/")[0])
    files.write(f"{path.partition('/base/')[0]}/PG_VERSION", f"{_version(running).partition('.')[0]}\n")
    files.write(path, text)


def _path(running: ServerContainer) -> str:
    return f"{running.launch.environment.get('PGDATA') or FOLDER}/{_FILE}"


def _new(running: ServerContainer) -> dict[str, Any]:
    """What the image's entrypoint creates: a superuser, and a database for them."""
    around = running.launch.environment
    user = around.get("POSTGRES_USER") or "postgres"
    names = dict.fromkeys(("postgres", around.get("POSTGRES_DB") or user))
    return {"tables": {name: {} for name in names}, "owners": dict.fromkeys(names, user),
            "roles": {user: around.get("POSTGRES_PASSWORD", "")}}


def _refusal(running: ServerContainer, stored: dict[str, Any], asked: dict[str, Any], user: str, database: str) -> str:
    """Why the server does not let a client in; "" if it does."""
    trusts = running.launch.environment.get("POSTGRES_HOST_AUTH_METHOD") == "trust"
    if asked.get("client") != "localhost" and not trusts:
        if not asked.get("password"):
            return NEEDS_PASSWORD
        if stored["roles"].get(user) != asked["password"]:
            return f'password authentication failed for user "{user}"'
    if user not in stored["roles"]:
        return f'role "{user}" does not exist'
    return "" if database in stored["tables"] else f'database "{database}" does not exist'


def _run(engine: SqlEngine, stored: dict[str, Any], text: str, database: str, user: str) -> Result:
    role, other = _ROLE.fullmatch(text), _OTHER.fullmatch(text)
    if role is not None:
        return _change_role(stored["roles"], role[1].lower(), role[2], role[3])
    if other is not None and not _SIMULATED.match(text):
        words = " ".join(text.upper().split()[:1])
        return Result(verb=f"{words} {other[1].upper()}" if other[1] else words, is_ignored=matters(text))
    result = engine.run(text, database)
    for name in engine.tables:
        stored["owners"].setdefault(name, user)
    stored["owners"] = {name: owner for name, owner in stored["owners"].items() if name in engine.tables}
    return result


def _change_role(roles: dict[str, str], verb: str, name: str, password: str | None) -> Result:
    if (name in roles) is (verb == "create"):
        raise SqlError(f'ERROR:  role "{name}" {"already exists" if verb == "create" else "does not exist"}')
    if verb == "drop":
        del roles[name]
    else:
        roles[name] = password if password is not None else roles.get(name, "")
    return Result(verb=f"{verb.upper()} ROLE")


def _plain(text: str) -> str:
    """Without comments, the schema ``public``, casts, and quotes around names."""
    return _QUOTED.sub(lambda found: found[0] if found[0][0] == "'" else found[1] or "", text)


def _version(running: ServerContainer) -> str:
    return running.image.version_of("postgres")


def _functions(running: ServerContainer, user: str, database: str) -> dict[str, Any]:
    def now() -> str:
        return f"{utc_time(running.host.wall_ns() // SECOND):%Y-%m-%d %H:%M:%S}+00"

    version = f"PostgreSQL {_version(running)} on x86_64-pc-linux-gnu, compiled by gcc, 64-bit"
    return {
        "now()": now, "current_timestamp": now, "version()": lambda: version, "current_user": lambda: user,
        "current_database()": lambda: database, "pg_is_in_recovery()": lambda: "f",
        "inet_server_addr()": lambda: running.ip,
    }


def _reply(results: list[Result] | None = None, error: str = "", *, fatal: bool = False) -> DatabaseReply:
    shown = [{"columns": each.columns, "rows": each.rows, "verb": each.verb, "count": each.count}
             for each in results or ()]
    note = note_on(results or ())
    return DatabaseReply(orjson.dumps({"results": shown, "error": error, "fatal": fatal}).decode(), (), note)
