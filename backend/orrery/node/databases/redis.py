"""Redis: texts, numbers and lists. They are saved in ``/data``, and therefore in the volume that is mounted there."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

import orjson

from orrery.kernel import SECOND
from orrery.node.databases.protocol import DatabaseReply

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Running

DATA = "/data/dump.rdb"
MAX_KEYS = 10_000
_UNITS = {"": 1, "b": 1, "k": 1000, "kb": 1 << 10, "m": 10**6, "mb": 1 << 20, "g": 10**9, "gb": 1 << 30}
_USUAL = {"maxmemory": "0", "maxmemory-policy": "noeviction", "appendonly": "no", "port": "6379", "dir": "/data"}


class RedisError(Exception):
    """A failed command; redis-cli prints the message after ``(error)``."""


def answer(running: Running, body: str) -> DatabaseReply:
    """The answer to a command; ``error`` is its message."""
    words = [str(word) for word in orjson.loads(body)["words"]]
    files = running.interior.files
    before = files.read(DATA) or "{}"
    stored: dict[str, Any] = orjson.loads(before)
    try:
        value = _run(running, stored, words)
    except RedisError as error:
        return DatabaseReply(orjson.dumps({"error": str(error)}).decode())
    after = orjson.dumps(stored).decode()
    if after != before:
        files.make_folder("/data")
        files.write(DATA, after)
    return DatabaseReply(orjson.dumps({"value": value}).decode())


def _run(running: Running, stored: dict[str, Any], words: list[str]) -> Any:
    name, rest = words[0].lower() if words else "", words[1:]
    if name == "config":
        return _config(running, rest)
    if name == "info":
        return _info(running, len(stored), rest[0].lower() if rest else "")
    least, work = _COMMANDS.get(name, (0, None))
    if work is None:
        given = " ".join(f"'{word}'" for word in rest)
        raise RedisError(f"ERR unknown command '{words[0] if words else ''}', with args beginning with: {given}")
    if len(rest) < least:
        raise RedisError(f"ERR wrong number of arguments for '{name}' command")
    if len(stored) >= MAX_KEYS and rest and rest[0] not in stored:
        raise RedisError("OOM command not allowed when used memory > 'maxmemory'.")
    return work(stored, rest)


def _config(running: Running, rest: list[str]) -> list[str]:
    """``CONFIG GET NAME``: the values of the file that the server was started with."""
    path = next((word for word in running.behaviour.argv if word.endswith(".conf")), "")
    lines = (line.split(None, 1) for line in (running.interior.files.read(path) or "").splitlines())
    values = _USUAL | {line[0].lower(): line[1].strip() for line in lines if len(line) == 2}
    size = re.fullmatch(r"(\d{1,12})([a-z]*)", values["maxmemory"].lower())
    if size is not None and size[2] in _UNITS:
        values["maxmemory"] = str(int(size[1]) * _UNITS[size[2]])
    wanted = rest[1].lower() if len(rest) > 1 and rest[0].lower() == "get" else ""
    return [part for name in sorted(values) if wanted in ("*", name) for part in (name, values[name])]


def _info(running: Running, keys: int, wanted: str) -> str:
    """``INFO [SECTION]``"""
    now_ns, tag = running.host.kernel.now_ns, running.launch.image.rpartition(":")[2].partition("-")[0]
    memory = running.meter.memory_bytes(now_ns)
    sections: dict[str, dict[str, object]] = {
        "Server": {"redis_version": tag if "." in tag else "8.2.3", "redis_mode": "standalone", "process_id": 1,
                   "tcp_port": 6379, "uptime_in_seconds": (now_ns - running.started_ns) // SECOND},
        "Clients": {"connected_clients": 1},
        "Memory": {"used_memory": memory, "used_memory_human": f"{memory / (1 << 20):.2f}M",
                   "maxmemory": _config(running, ["get", "maxmemory"])[1]},
        "Replication": {"role": "master", "connected_slaves": 0},
        "Keyspace": {"db0": f"keys={keys},expires=0,avg_ttl=0"} if keys else {},
    }  # fmt: skip
    shown = [f"# {title}\n" + "".join(f"{name}:{value}\n" for name, value in values.items())
             for title, values in sections.items() if wanted in ("", "all", "everything", title.lower())]  # fmt: skip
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
    "llen": (1, lambda stored, rest: len(_list(stored, rest[0]))), "lrange": (3, _range),
    "keys": (1, lambda stored, rest: sorted(stored) if rest[0] == "*" else [key for key in rest[:1] if key in stored]),
    "dbsize": (0, lambda stored, rest: len(stored)), "flushall": (0, _flush), "flushdb": (0, _flush),
}  # fmt: skip
"""By name: the least number of arguments, and what it does."""
