"""Redis: texts, numbers and lists. They are saved in ``/data``, and therefore in the volume that is mounted there."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

import orjson

from orrery.images.apps.databases.protocol import DatabaseReply
from orrery.images.apps.databases.redis.settings import USUAL, given_settings
from orrery.images.apps.databases.saving import TOO_MUCH, exhaust_memory, is_too_much
from orrery.kernel import SECOND
from orrery.userland.container_image import ServerContainer

DATA = "/data/dump.rdb"
MAX_KEYS = 10_000
PORT = 6379
REPORT_NS = 10 * SECOND  # how often a replica reports to its leader
_SILENT_NS = 60 * SECOND  # after which the leader forgets it
_WRITES = ("set", "del", "incr", "decr", "rpush", "lpush", "lpop", "rpop", "rpoplpush", "lrem", "flushall", "flushdb")
_REAL = re.compile(  # the usual other commands
    r"[hszx](add|set|get|getall|del|len|range|rem|members|score|card|keys|incrby|read|mset)|m[gs]et|set(ex|nx)|append|"
    r"(in|de)crby|p?(expire|ttl)|auth|acl|cluster|sentinel|replicaof|slaveof|role|(bg)?save|publish|subscribe|scan|type|"
    r"select|shutdown|client|monitor|multi|exec|eval|b[lr]pop"
)
_UNITS = {"": 1, "b": 1, "k": 1000, "kb": 1 << 10, "m": 10**6, "mb": 1 << 20, "g": 10**9, "gb": 1 << 30}


class RedisError(Exception):
    """A failed command; redis-cli prints the message after ``(error)``."""


@dataclass(slots=True)
class RedisState:
    """``settings``: as they were at its start. ``version``: the container that wrote
    the data, and how many changes it had made."""

    settings: dict[str, str]
    version: tuple[str, int]
    replicas: dict[str, int] = field(default_factory=dict)  # by address: when it last reported
    is_linked: bool = False


def state_of(running: ServerContainer) -> RedisState:
    """Without replicas that have been silent for long."""
    if not isinstance(running.state, RedisState):
        running.state = RedisState(USUAL | given_settings(running.behaviour.argv, running.files), (running.id, 0))
    state, since_ns = running.state, running.host.kernel.now_ns - _SILENT_NS
    state.replicas = {ip: at_ns for ip, at_ns in state.replicas.items() if at_ns >= since_ns}
    return state


def leader_of(running: ServerContainer) -> tuple[str, str] | None:
    """The host and port of the server that it replicates."""
    settings = state_of(running).settings
    found = re.fullmatch(r"(\S+)\s+([0-9]{1,5})", settings.get("replicaof") or settings.get("slaveof", ""))
    return (found[1], found[2]) if found is not None else None


def take_copy(running: ServerContainer, text: str) -> bool:
    """Replaces a replica's data, unless it has a later version. Returns whether the text is a leader's copy."""
    try:
        sent = orjson.loads(text)
    except orjson.JSONDecodeError:
        return False
    if not isinstance(sent, dict) or "copy" not in sent:
        return False
    state, (writer, count) = state_of(running), sent["version"]
    if writer != state.version[0] or count > state.version[1]:
        state.version = writer, count
        _save(running, sent["copy"])
    return True


def _save(running: ServerContainer, text: str) -> None:
    running.files.make_folder("/data")
    running.files.write(DATA, text)


def answer(running: ServerContainer, body: str) -> DatabaseReply:
    """The answer to a command, to a replica's report, or to a leader's copy; ``error`` is the message of a failure."""
    asked, state = orjson.loads(body), state_of(running)
    before = running.files.read(DATA) or "{}"
    if "replica" in asked:
        state.replicas[asked["replica"]] = running.host.kernel.now_ns
        return DatabaseReply(_copy(state, before))
    if "copy" in asked:  # another server may have the address of a former replica
        return DatabaseReply(orjson.dumps({"value": leader_of(running) and take_copy(running, body)}).decode())
    stored: dict[str, Any] = orjson.loads(before)
    try:
        value = _run(running, stored, [str(word) for word in asked["words"]])
    except RedisError as error:
        return DatabaseReply(orjson.dumps({"error": str(error)}).decode())
    after, text = orjson.dumps(stored).decode(), orjson.dumps({"value": value}).decode()
    if after == before:
        return DatabaseReply(text)
    if is_too_much(after):
        exhaust_memory(running)
        return DatabaseReply(orjson.dumps({"error": f"OOM {TOO_MUCH}"}).decode())
    _save(running, after)
    state.version = running.id, state.version[1] + 1
    return DatabaseReply(text, tuple((ip, str(PORT), _copy(state, after)) for ip in state.replicas))


def _copy(state: RedisState, data: str) -> str:
    return orjson.dumps({"copy": data, "version": state.version}).decode()


def _run(running: ServerContainer, stored: dict[str, Any], words: list[str]) -> Any:
    name, rest = words[0].lower() if words else "", words[1:]
    if name == "config":
        return _config(running, rest)
    if name == "info":
        return _info(running, len(stored), rest[0].lower() if rest else "")
    least, work = _COMMANDS.get(name, (0, None))
    if work is None and _REAL.fullmatch(name):
        raise RedisError(f"ERR the command '{name}' is not simulated; supported: {' '.join(_COMMANDS)}")
    if work is None:
        given = " ".join(f"'{word}'" for word in rest)
        raise RedisError(f"ERR unknown command '{words[0] if words else ''}', with args beginning with: {given}")
    if len(rest) < least:
        raise RedisError(f"ERR wrong number of arguments for '{name}' command")
    if name in _WRITES and leader_of(running) is not None:
        raise RedisError("READONLY You can't write against a read only replica.")
    if len(stored) >= MAX_KEYS and rest and rest[0] not in stored:
        raise RedisError("OOM command not allowed when used memory > 'maxmemory'.")
    return work(stored, rest)


def _config(running: ServerContainer, rest: list[str]) -> list[str]:
    """``CONFIG GET NAME``"""
    if [word.lower() for word in rest[:1]] != ["get"]:
        raise RedisError("ERR only CONFIG GET is simulated")
    values = dict(state_of(running).settings)
    size = re.fullmatch(r"(\d{1,12})([a-z]*)", values["maxmemory"].lower())
    if size is not None and size[2] in _UNITS:
        values["maxmemory"] = str(int(size[1]) * _UNITS[size[2]])
    wanted = rest[1].lower() if len(rest) > 1 else ""
    return [part for name in sorted(values) if fnmatchcase(name, wanted) for part in (name, values[name])]


def _info(running: ServerContainer, keys: int, wanted: str) -> str:
    """``INFO [SECTION]``"""
    now_ns, version = running.host.kernel.now_ns, running.image.version_of("redis")
    memory = running.memory_bytes()
    state, leader = state_of(running), leader_of(running)
    role = {"role": "master"} if leader is None else {
        "role": "slave", "master_host": leader[0], "master_port": leader[1],
        "master_link_status": "up" if state.is_linked else "down",
    }
    sections: dict[str, dict[str, object]] = {
        "Server": {"redis_version": version, "redis_mode": "standalone", "process_id": 1,
                   "tcp_port": 6379, "uptime_in_seconds": (now_ns - running.started_ns) // SECOND},
        "Clients": {"connected_clients": 1},
        "Memory": {"used_memory": memory, "used_memory_human": f"{memory / (1 << 20):.2f}M",
                   "maxmemory": _config(running, ["get", "maxmemory"])[1]},
        "Replication": {**role, "connected_slaves": len(state.replicas)},
        "Keyspace": {"db0": f"keys={keys},expires=0,avg_ttl=0"} if keys else {},
    }
    shown = [f"# {title}\n" + "".join(f"{name}:{value}\n" for name, value in values.items())
             for title, values in sections.items() if wanted in ("", "all", "everything", title.lower())]
    return "\n".join(shown).rstrip("\n")


def _list(stored: dict[str, Any], key: str) -> list[str]:
    found = stored.get(key, [])
    if not isinstance(found, list):
        raise RedisError("WRONGTYPE Operation against a key holding the wrong kind of value")
    return found


def _text(stored: dict[str, Any], key: str) -> str | None:
    found = stored.get(key)
    if isinstance(found, list):
        raise RedisError("WRONGTYPE Operation against a key holding the wrong kind of value")
    return found


def _push(stored: dict[str, Any], rest: list[str], *, left: bool) -> int:
    kept = _list(stored, rest[0])
    stored[rest[0]] = [*reversed(rest[1:]), *kept] if left else [*kept, *rest[1:]]
    return len(stored[rest[0]])


def _pop(stored: dict[str, Any], rest: list[str], *, left: bool) -> str | None:
    kept = _list(stored, rest[0])
    if not kept:
        return None
    found = kept.pop(0 if left else -1)
    if not kept:
        del stored[rest[0]]
    return found


def _move(stored: dict[str, Any], rest: list[str]) -> str | None:
    """``RPOPLPUSH FROM TO``"""
    _list(stored, rest[1])  # fails before anything is taken
    found = _pop(stored, rest, left=False)
    if found is not None:
        _push(stored, [rest[1], found], left=True)
    return found


def _remove(stored: dict[str, Any], rest: list[str]) -> int:
    """``LREM KEY COUNT VALUE``: that many from the front, from the end if it is negative, or all if it is 0."""
    if not re.fullmatch(r"-?\d{1,9}", rest[1]):
        raise RedisError("ERR value is not an integer or out of range")
    kept, count = _list(stored, rest[0]), int(rest[1])
    places = [at for at, each in enumerate(kept) if each == rest[2]]
    places = places[:count] if count > 0 else places[count:]
    for at in reversed(places):
        del kept[at]
    if not kept:
        stored.pop(rest[0], None)
    return len(places)


def _range(stored: dict[str, Any], rest: list[str]) -> list[str]:
    if not all(re.fullmatch(r"-?\d{1,9}", word) for word in rest[1:3]):
        raise RedisError("ERR value is not an integer or out of range")
    kept, first, last = _list(stored, rest[0]), int(rest[1]), int(rest[2])
    end = last + len(kept) if last < 0 else last
    return kept[first:end + 1] if first >= 0 else kept[max(0, first + len(kept)):end + 1]


def _add(stored: dict[str, Any], rest: list[str], amount: int) -> int:
    text = _text(stored, rest[0]) or "0"
    if not re.fullmatch(r"-?\d{1,18}", text):
        raise RedisError("ERR value is not an integer or out of range")
    stored[rest[0]] = str(int(text) + amount)
    return int(text) + amount


def _set(stored: dict[str, Any], rest: list[str]) -> dict[str, str]:
    stored[rest[0]] = rest[1]
    return {"status": "OK"}


def _flush(stored: dict[str, Any], rest: list[str]) -> dict[str, str]:
    stored.clear()
    return {"status": "OK"}


def _delete(stored: dict[str, Any], rest: list[str]) -> int:
    return sum(stored.pop(key, None) is not None for key in rest)


_COMMANDS: dict[str, tuple[int, Callable[[dict[str, Any], list[str]], Any]]] = {
    "ping": (0, lambda stored, rest: rest[0] if rest else {"status": "PONG"}),
    "echo": (1, lambda stored, rest: rest[0]), "set": (2, _set),
    "get": (1, lambda stored, rest: _text(stored, rest[0])),
    "del": (1, _delete), "exists": (1, lambda stored, rest: sum(key in stored for key in rest)),
    "incr": (1, lambda stored, rest: _add(stored, rest, 1)), "decr": (1, lambda stored, rest: _add(stored, rest, -1)),
    "rpush": (2, lambda stored, rest: _push(stored, rest, left=False)),
    "lpush": (2, lambda stored, rest: _push(stored, rest, left=True)),
    "lpop": (1, lambda stored, rest: _pop(stored, rest, left=True)),
    "rpop": (1, lambda stored, rest: _pop(stored, rest, left=False)),
    "rpoplpush": (2, _move), "lrem": (3, _remove),
    "llen": (1, lambda stored, rest: len(_list(stored, rest[0]))), "lrange": (3, _range),
    "keys": (1, lambda stored, rest: sorted(stored) if rest[0] == "*" else [key for key in rest[:1] if key in stored]),
    "dbsize": (0, lambda stored, rest: len(stored)), "flushall": (0, _flush), "flushdb": (0, _flush),
}
"""By name: the least number of arguments, and what it does."""
