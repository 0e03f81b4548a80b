"""The settings of Redis. It reads them once, at its start: from a file, and then from its options."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from orrery.userland.container_image import ServerContainer
from orrery.userland.files.container import ContainerFiles
from orrery.userland.options import UsageError
from orrery.userland.program import Behaviour
from orrery.userland.shell.interpreter import Shell

USUAL = {"maxmemory": "0", "maxmemory-policy": "noeviction", "appendonly": "no", "port": "6379", "dir": "/data"}
_HARMLESS = re.compile(  # they are followed, or change no answer here
    r"(port|replicaof|slaveof|appendonly|appendfsync|loglevel|tcp-keepalive|tcp-backlog|timeout) .*|dir /data/?|"
    r"bind (0\.0\.0\.0|\*).*|(protected-mode|daemonize|cluster-enabled) no|save \d.*"
)


def _file_of(argv: Sequence[str]) -> str:
    is_server = bool(argv) and argv[0].endswith(("redis-server", "valkey-server"))
    return argv[1] if is_server and argv[1:] and not argv[1].startswith("-") else ""


def given_settings(argv: Sequence[str], files: ContainerFiles) -> dict[str, str]:
    text = files.read(_file_of(argv)) if _file_of(argv) else ""
    lines = [*(text or "").splitlines(), *" ".join(argv).split(" --")[1:]]
    found = (re.fullmatch(r"\s*([a-zA-Z][\w-]*)[\s=]*(.*?)\s*", line) for line in lines)
    return {each[1].lower(): each[2] for each in found if each is not None}


def configure(behaviour: Behaviour, files: ContainerFiles) -> Behaviour:
    port = given_settings(behaviour.argv, files).get("port", "")
    return replace(behaviour, ports=(int(port),)) if re.fullmatch(r"[1-9]\d{0,4}", port) else behaviour


async def load(running: ServerContainer, shell: Shell) -> list[str]:
    argv, files = running.behaviour.argv, running.files
    if (path := _file_of(argv)) and running.image.described and files.read(path) is None:
        raise UsageError(f"1:C # Fatal error, can't open config file '{path}': {files.why_not(path)}")
    return [name for name, value in given_settings(argv, files).items() if not _HARMLESS.fullmatch(f"{name} {value}")]
