"""RabbitMQ: queues of messages. They are saved in ``/var/lib/rabbitmq``, and therefore in the volume that is mounted
there. What is not durable is lost when the server restarts; messages that a consumer still had are delivered again."""

from __future__ import annotations

from typing import Any

import orjson

from orrery.images.apps.databases.protocol import DatabaseReply
from orrery.images.apps.databases.saving import TOO_MUCH, exhaust_memory, is_too_much
from orrery.userland.container_image import ServerContainer
from orrery.userland.shell.interpreter import Shell

FOLDER = "/var/lib/rabbitmq"
DATA, STARTED = f"{FOLDER}/queues", "/run/rabbitmq.pid"
MAX_MESSAGES = 10_000


class RabbitError(Exception):
    """The message of the server's error."""


def answer(running: ServerContainer, body: str) -> DatabaseReply:
    """``do``: declare, publish, take, settle or delete; ``error`` is the message of an error."""
    asked, files = orjson.loads(body), running.files
    before = files.read(DATA) or '{"count":0,"queues":{}}'
    stored: dict[str, Any] = orjson.loads(before)
    if files.read(STARTED) is None:
        files.write(STARTED, "1\n")
        _restart(stored)
    try:
        _log_in(running, asked)
        value = _ACTIONS[asked["do"]](stored, asked)
    except RabbitError as error:
        return DatabaseReply(orjson.dumps({"error": str(error)}).decode())
    after = orjson.dumps(stored).decode()
    if is_too_much(after):
        exhaust_memory(running)
        return DatabaseReply(orjson.dumps({"error": TOO_MUCH}).decode())
    if after != before:
        files.make_folder(FOLDER)
        files.write(DATA, after)
    return DatabaseReply(orjson.dumps({"value": value}).decode())


async def load(running: ServerContainer, shell: Shell) -> list[str]:
    """The variables for the user count only at the first start under a host name."""
    path, around = f"{FOLDER}/rabbit@{running.hostname}.user", running.launch.environment
    given = "\n".join(around.get(f"RABBITMQ_DEFAULT_{each}", "guest") for each in ("USER", "PASS"))
    running.state = running.files.read(path)
    if running.state is None:
        running.state = given
        running.files.make_folder(FOLDER)
        running.files.write(path, given)
    return []


def _log_in(running: ServerContainer, asked: dict[str, Any]) -> None:
    if f"{asked['user']}\n{asked['password']}" != running.state:
        raise RabbitError(
            "logging in to AMQP server: server connection error 403, message: ACCESS_REFUSED - Login was refused using "
            "authentication mechanism PLAIN. For details see the broker logfile."
        )


def _restart(stored: dict[str, Any]) -> None:
    stored["queues"] = {name: queue for name, queue in stored["queues"].items() if queue["durable"]}
    for queue in stored["queues"].values():
        messages = [*queue["held"].values(), *queue["messages"]]
        queue["messages"], queue["held"] = [each for each in messages if each["persistent"]], {}


def _queue(stored: dict[str, Any], asked: dict[str, Any], action: str) -> dict[str, Any]:
    found = stored["queues"].get(asked["queue"])
    if found is None:
        raise RabbitError(
            f"{action}: server channel error 404, message: NOT_FOUND - no queue '{asked['queue']}' in vhost '/'"
        )
    queue: dict[str, Any] = found
    return queue


def _declare(stored: dict[str, Any], asked: dict[str, Any]) -> str:
    stored["count"] += 1
    name = asked["queue"] or f"amq.gen-{stored['count']}"
    queue = stored["queues"].setdefault(name, {"durable": asked["durable"], "messages": [], "held": {}})
    if queue["durable"] != asked["durable"]:
        raise RabbitError(
            "queue.declare: server channel error 406, message: PRECONDITION_FAILED - inequivalent arg 'durable' for "
            f"queue '{name}' in vhost '/': received '{str(asked['durable']).lower()}' but current is "
            f"'{str(queue['durable']).lower()}'"
        )
    return str(name)


def _publish(stored: dict[str, Any], asked: dict[str, Any]) -> None:
    """A message for a queue that does not exist is dropped."""
    queue = stored["queues"].get(asked["queue"])
    if queue is not None and len(queue["messages"]) < MAX_MESSAGES:
        queue["messages"].append({"text": asked["text"], "persistent": asked["persistent"]})


def _take(stored: dict[str, Any], asked: dict[str, Any]) -> list[str]:
    """The number and text of the next message; nothing if the queue is empty. The consumer has it until ``settle``."""
    queue = _queue(stored, asked, "basic.consume")
    if not queue["messages"]:
        return []
    message = queue["messages"].pop(0)
    stored["count"] += 1
    queue["held"][str(stored["count"])] = message
    return [str(stored["count"]), message["text"]]


def _settle(stored: dict[str, Any], asked: dict[str, Any]) -> None:
    """The consumer is done with a message, or gives it back."""
    queue = _queue(stored, asked, "basic.ack")
    message = queue["held"].pop(asked["number"], None)
    if message is not None and not asked["done"]:
        queue["messages"].insert(0, message)


def _delete(stored: dict[str, Any], asked: dict[str, Any]) -> int:
    return len(stored["queues"].pop(asked["queue"], {"messages": []})["messages"])


_ACTIONS = {"declare": _declare, "publish": _publish, "take": _take, "settle": _settle, "delete": _delete}
