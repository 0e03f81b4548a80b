"""The servers of one ZooKeeper. They greet each other regularly, and one that is behind takes the other's tree."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

import orjson

from orrery.images.apps.databases.protocol import COMMAND
from orrery.kernel import SECOND, sleep
from orrery.userland.container_image import ServerContainer
from orrery.userland.shell.context import Ask

PORT = "2181"
MAX_SERVERS = 9
GREETS_NS, SILENT_NS = 3 * SECOND, 7 * SECOND
_FIRST_CHANGE = 1 << 32  # a change's number begins with the epoch of the leader
_SERVER = re.compile(r"([a-zA-Z0-9][\w.-]*):\d+:\d+")
_FOLDER = re.compile(r"^dataDir=(\S+)", re.MULTILINE)


@dataclass(slots=True)
class Ensemble:
    """The configuration as it was at the start. ``heard``: by Pod, when each other server was last heard."""

    folder: str
    size: int
    others: list[str]
    heard: dict[str, int] = field(default_factory=dict)


def ensemble_of(running: ServerContainer) -> Ensemble:
    if not isinstance(running.state, Ensemble):
        text = running.files.read("/opt/zookeeper/conf/zoo.cfg") or running.files.read("/conf/zoo.cfg") or ""
        hosts = _SERVER.findall(text or running.launch.environment.get("ZOO_SERVERS", ""))[:MAX_SERVERS]
        others = [host for host in hosts if host.partition(".")[0] != running.hostname and host != "0.0.0.0"]
        folder = _FOLDER.search(text)
        running.state = Ensemble(folder[1] if folder is not None else "/data", len(hosts), others)
    return running.state


def has_majority(running: ServerContainer) -> bool:
    ensemble, since_ns = ensemble_of(running), running.host.kernel.now_ns - SILENT_NS
    ensemble.heard = {pod: at_ns for pod, at_ns in ensemble.heard.items() if at_ns >= since_ns}
    return 2 * (1 + len(ensemble.heard)) > ensemble.size


def stored_by(running: ServerContainer) -> tuple[int, dict[str, Any]]:
    """The number of the last change, and the tree."""
    with suppress(ValueError):  # a server without a readable file gets the others' tree
        match orjson.loads(running.files.read(f"{ensemble_of(running).folder}/tree") or ""):
            case [int(last), dict(tree)]:
                return last, tree
    return _FIRST_CHANGE, {}


def keep(running: ServerContainer, text: str) -> None:
    running.files.make_folder(folder := ensemble_of(running).folder)
    running.files.write(f"{folder}/tree", text)


def greeted(running: ServerContainer, greeting: dict[str, Any]) -> str:
    """The answer to another server."""
    _hear(running, greeting["hello"])
    last, tree = stored_by(running)
    newer = {"stored": [last, tree]} if last > greeting["last"] else {}
    return orjson.dumps({"hello": running.launch.pod, **newer}).decode()


def join(running: ServerContainer, ask: Ask) -> None:
    for host in ensemble_of(running).others:
        work = _greet(running, ask, host)
        running.tasks.append(running.host.kernel.spawn(work, name=f"{running.launch.pod} greets {host}"))


async def _greet(running: ServerContainer, ask: Ask, host: str) -> None:
    boots = running.host.boots
    await sleep(running.image.ready_ns)
    while running.host.up and running.host.boots == boots:
        printed, body = list[str](), orjson.dumps({"hello": running.launch.pod, "last": stored_by(running)[0]})
        code = await ask(COMMAND, (host, PORT, "ping", body.decode()), printed.append, len)
        if code == 0 and (text := "".join(printed)).startswith('{"hello":'):  # another server may have this address
            answer = orjson.loads(text)
            _hear(running, answer["hello"])
            if "stored" in answer and answer["stored"][0] > stored_by(running)[0]:
                keep(running, orjson.dumps(answer["stored"]).decode())
        await sleep(GREETS_NS)


def _hear(running: ServerContainer, pod: str) -> None:
    has_majority(running)  # forgets those that are silent
    if pod != running.launch.pod:
        ensemble_of(running).heard[pod] = running.host.kernel.now_ns
