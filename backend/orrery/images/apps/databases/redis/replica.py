"""The side of a Redis replica: it copies its leader's data, and from then on the leader sends each change. It reports
to the leader again now and then, which finds a new leader behind the same name and repairs lost changes."""

from __future__ import annotations

import orjson

from orrery.images.apps.databases.protocol import COMMAND
from orrery.images.apps.databases.redis import server as redis
from orrery.kernel import SECOND, sleep
from orrery.machinery.time import format_time
from orrery.userland.container_image import ServerContainer
from orrery.userland.shell.context import Ask

_RETRY_NS = 2 * SECOND


def follow_leader(running: ServerContainer, ask: Ask) -> None:
    """Starts the replication, if the container's server is a Redis with a leader."""
    is_redis = running.behaviour.argv and running.behaviour.argv[0].endswith(("redis-server", "valkey-server"))
    leader = redis.leader_of(running) if is_redis else None
    if leader is not None:
        work = _follow(running, ask, *leader)
        running.tasks.append(running.host.kernel.spawn(work, name=f"{running.launch.pod} replication"))


async def _follow(running: ServerContainer, ask: Ask, host: str, port: str) -> None:
    def log(text: str) -> None:
        running.log.write(f"1:S {format_time(running.host.wall_ns())} {text}\n")

    await sleep(running.image.ready_ns)
    state, boots = redis.state_of(running), running.host.boots
    body = orjson.dumps({"replica": running.ip}).decode()
    while running.host.up and running.host.boots == boots:
        if not state.is_linked:
            log(f"* Connecting to MASTER {host}:{port}")
        printed: list[str] = []
        await ask(COMMAND, (host, port, "PSYNC", body), printed.append, len)
        was_linked, state.is_linked = state.is_linked, redis.take_copy(running, "".join(printed))
        if state.is_linked and not was_linked:
            log("* MASTER <-> REPLICA sync: Finished with success")
        elif not state.is_linked:
            log("* Connection with master lost." if was_linked else "# Unable to connect to MASTER")
        await sleep(redis.REPORT_NS if state.is_linked else _RETRY_NS)
