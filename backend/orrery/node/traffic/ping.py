"""``ping``, as busybox has it: one round trip a second to a Pod or a machine.

The simulation has no ICMP: ping measures how long it takes until a connection is refused.
"""

from __future__ import annotations

import re

from orrery.kernel import SECOND, ConnectionRefused, RpcError, TimeoutExpired, sleep
from orrery.machinery.portable import float_sum
from orrery.node.traffic.connection import PodConnection
from orrery.node.traffic.names import address_of
from orrery.node.traffic.network import PodNetwork
from orrery.userland.program import Command, Execution
from orrery.userland.resolver import Unresolved, family_asked

_ECHO_PORT = 7  # nothing listens there
_ALLOWED_GROUPS = "/proc/sys/net/ipv4/ping_group_range"
_OPTION = re.compile(r"-([cwW])(\d{1,6})?")


def ping(network: PodNetwork) -> Command:
    """The command for machines of this Pod network."""

    async def run(execution: Execution) -> int:
        options, names = _read(execution.arguments)
        if len(names) != 1:
            execution.stderr("Usage: ping [-c CNT] [-W SEC] HOST\n")
            return 1
        try:
            ip = await address_of(network, execution, names[0], family_asked(execution.arguments))
        except Unresolved:
            execution.stderr(f"ping: bad address '{names[0]}'\n")
            return 1
        execution.stdout(f"PING {names[0]} ({ip}): 56 data bytes\n")
        if not _is_allowed(execution):
            execution.stderr("ping: permission denied (are you root?)\n")
            return 1
        if not network.source_for(execution.process.host, execution.ip, ip):
            execution.stderr("ping: sendto: Network is unreachable\n")
            return 1
        return await _repeat(network, execution, ip, names[0], options)

    return run


def _is_allowed(execution: Execution) -> bool:
    """It needs the capability NET_RAW, or a group in the range that the kernel allows to send echo requests."""
    allowed = re.fullmatch(r"\s*(\d{1,10})\s+(\d{1,10})\s*", execution.read(_ALLOWED_GROUPS) or "")
    return execution.user.can("NET_RAW") or (
        allowed is not None and any(int(allowed[1]) <= group <= int(allowed[2]) for group in execution.user.all_groups)
    )


def _read(arguments: tuple[str, ...]) -> tuple[dict[str, int], list[str]]:
    options, names, words = dict[str, int](), list[str](), [*arguments]
    while words:
        word = words.pop(0)
        found = _OPTION.fullmatch(word)
        if found is not None:
            value = found[2] or (words.pop(0) if words else "")
            options[found[1]] = int(value) if value.isdecimal() else 1
        elif not word.startswith("-"):
            names.append(word)
    return options, names


async def _repeat(
    network: PodNetwork, execution: Execution, ip: str, name: str, options: dict[str, int]
) -> int:
    process, sent, times = execution.process, 0, list[float]()
    end_ns = process.now_ns + options["w"] * SECOND if "w" in options else None
    try:
        while sent < options.get("c", 1 << 30) and (end_ns is None or process.now_ns < end_ns):
            begin_ns = process.now_ns
            if await _answers(network, execution, ip, options.get("W", 10)):
                times.append((process.now_ns - begin_ns) / 1e6)
                execution.stdout(f"64 bytes from {ip}: seq={sent} ttl=64 time={times[-1]:.3f} ms\n")
            sent += 1
            if sent < options.get("c", 1 << 30):
                await sleep(max(0, begin_ns + SECOND - process.now_ns))
    finally:
        lost = 100 * (sent - len(times)) // sent if sent else 0
        execution.stdout(
            f"\n--- {name} ping statistics ---\n"
            f"{sent} packets transmitted, {len(times)} packets received, {lost}% packet loss\n"
        )
        if times:
            mean = float_sum(times) / len(times)
            execution.stdout(f"round-trip min/avg/max = {min(times):.3f}/{mean:.3f}/{max(times):.3f} ms\n")
    return int(not times)


async def _answers(network: PodNetwork, execution: Execution, ip: str, limit_s: int) -> bool:
    """Whether the machine or Pod answers in time. Addresses of Services answer in no mode of kube-proxy."""
    node = network.nodes.get(execution.process.host.name)
    if node is not None and node.netfilter_for(ip).closed(ip):
        return False
    connection = PodConnection(network, execution.process, execution.ip, ip, _ECHO_PORT)
    try:
        with execution.process.timeout(max(1, limit_s) * SECOND):
            await connection.open(connection.aim())
    except ConnectionRefused:
        return True
    except (RpcError, TimeoutExpired):
        return False
    connection.close()
    return True
