"""cloud: lists what the cluster has in its cloud, and deletes machines."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.cluster.cloud.provider import PORT, PROTOCOL
from orrery.kernel import SECOND, Address, RpcError, localized
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.userland.options import UsageError

_LIMIT_NS = 30 * SECOND
_LISTS = {"instances": "ListInstances", "load-balancers": "ListLoadBalancers", "routes": "ListRoutes"}


async def cloud(shell: ShellState, invocation: Invocation) -> int:
    settings, words = shell.services.config.cloud, invocation.arguments
    if settings is None:
        invocation.stderr(shell.translated(localized(
            "This cluster is not running in a cloud: add cloud: {} to its configuration",
        )) + "\n")
        return 1
    kind, body = _request(words)
    channel = invocation.process.dial(Address(settings.host.name, PORT), protocol=PROTOCOL)
    try:
        answer = await channel.call(kind, body, timeout_ns=_LIMIT_NS)
    except RpcError as error:
        invocation.stderr(f"cloud: {error}\n")
        return 1
    finally:
        channel.close()
    if kind == "TerminateInstance":
        invocation.stdout(f"instance {body['name']} deleted\n")
    else:
        invocation.stdout(_table(_rows(kind, answer)))
    return 0


def _request(words: Sequence[str]) -> tuple[str, dict[str, str]]:
    if len(words) == 1 and words[0] in _LISTS:
        return _LISTS[words[0]], {}
    if len(words) == 2 and words[0] == "delete":
        return "TerminateInstance", {"name": words[1]}
    raise UsageError("usage: cloud instances | load-balancers | routes | delete INSTANCE")


def _rows(kind: str, answer: Any) -> list[list[str]]:
    if kind == "ListRoutes":
        return [["DESTINATION", "INSTANCE"], *([cidr, node] for cidr, node in answer.items())]
    if kind == "ListLoadBalancers":
        return [["SERVICE", "ADDRESS", "PORTS", "NODES"], *(
            [each["service"], each["ip"], ",".join(map(str, each["ports"])), str(len(each["nodes"]))]
            for each in answer)]
    shown = ("name", "state", "zone", "type", "ip", "externalIP")
    return [["NAME", "STATE", "ZONE", "TYPE", "INTERNAL-IP", "EXTERNAL-IP"], *(_fields(each, shown) for each in answer)]


def _fields(item: Mapping[str, Any], names: Sequence[str]) -> list[str]:
    return [str(item[name]) for name in names]


def _table(rows: list[list[str]]) -> str:
    widths = [max(len(row[column]) for row in rows) for column in range(len(rows[0]))]
    return "".join(
        "   ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip() + "\n" for row in rows
    )
