"""ping, curl, nslookup, dig, dropped: over the simulated network, with its faults and delays."""

from __future__ import annotations

from datetime import UTC, datetime

from orrery.kernel import SECOND, Address, ConnectionRefused, RpcError, Unreachable, localized, sleep
from orrery.machinery.ip_families import canonical
from orrery.machinery.portable import float_sum
from orrery.node import curl as run_curl
from orrery.node.policies import explain
from orrery.node.proxy.rules import is_in
from orrery.node.traffic import LOOKUPS
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.userland.http_client import parse
from orrery.userland.options import UsageError, read
from orrery.userland.program import Execution

_ECHO_PORT = 7  # no process listens there: the other host refuses the connection after one round trip


async def ping(shell: ShellState, invocation: Invocation) -> int:
    """One round trip a second. The simulation has no ICMP, so ping measures a refused connection."""
    options = read(
        [word for word in invocation.arguments if word not in ("-4", "-6")],
        {"count": True, "interval": True, "timeout": True, "quiet": False, "numeric": False},
        {"c": "count", "i": "interval", "W": "timeout", "q": "quiet", "n": "numeric"},
    )
    if len(options.rest) != 1:
        raise UsageError("usage error: Destination address required")
    name, process = options.rest[0], invocation.process
    inner = shell.services.pods.public.get(name)
    try:
        target = process.kernel.network.resolve(inner or canonical(name))
    except Unreachable:
        invocation.stderr(f"ping: {name}: Name or service not known\n")
        return 2
    ip = name if inner else target.ip6 if "-6" in invocation.arguments else target.ip_for(name)
    if not ip:
        invocation.stderr(f"ping: {name}: Address family for hostname not supported\n")
        return 2
    most, sent, times = options.number("count", 1 << 30), 0, []
    begin_ns = process.now_ns
    invocation.stdout(f"PING {name} ({ip}) {'56 data bytes' if ':' in ip else '56(84) bytes of data.'}\n")
    try:
        while sent < most:
            if sent:
                await sleep(SECOND)
            sent += 1
            sent_ns = process.now_ns
            try:
                end = await process.connect(Address(target.name, _ECHO_PORT), timeout_ns=SECOND)
                end.close()
            except ConnectionRefused:
                pass
            except RpcError:
                continue
            times.append((process.now_ns - sent_ns) / 1e6)
            invocation.stdout(
                f"64 bytes from {name} ({ip}): icmp_seq={sent} ttl=64 time={_short(times[-1])} ms\n"
            )
    finally:
        lost = 100 * (sent - len(times)) / sent if sent else 0.0
        took_ms = (process.now_ns - begin_ns) // 1_000_000
        invocation.stdout(f"\n--- {name} ping statistics ---\n")
        invocation.stdout(
            f"{sent} packets transmitted, {len(times)} received, {lost:g}% packet loss, time {took_ms}ms\n"
        )
        if times:
            mean = float_sum(times) / len(times)
            spread = (float_sum((t - mean) ** 2 for t in times) / len(times)) ** 0.5
            invocation.stdout(f"rtt min/avg/max/mdev = {min(times):.3f}/{mean:.3f}/{max(times):.3f}/{spread:.3f} ms\n")
    return 0 if times else 1


def _short(milliseconds: float) -> str:
    return (
        f"{milliseconds:.3f}"
        if milliseconds < 1
        else f"{milliseconds:.2f}"
        if milliseconds < 10
        else f"{milliseconds:.1f}"
    )


async def curl(shell: ShellState, invocation: Invocation) -> int:
    """Sends an HTTP request to a Pod, a Service or a host; to an API server as an anonymous user."""
    process, services = invocation.process, shell.services
    if process.host.name not in services.pods.nodes and any(_is_service(shell, word) for word in invocation.arguments):
        where, node = process.host.name, next(iter(services.pods.nodes), "")
        invocation.stderr(
            shell.translated(
                localized(
                    "-- {host} runs no kube-proxy, so it has no rules for addresses of Services: ssh {node} --",
                    "-- {host}에는 kube-proxy가 없어 서비스 주소로 가는 규칙도 없습니다: ssh {node} --",
                    host=where,
                    node=node,
                )
            )
            + "\n"
        )
    line = " ".join(invocation.arguments)
    process.start_flow(kind="request", title=f"curl {line}"[:120], subject=line.rpartition(" ")[2][:80])
    return await run_curl(services.pods)(_on_machine(shell, invocation))


def _on_machine(shell: ShellState, invocation: Invocation) -> Execution:
    process = invocation.process
    return Execution(
        process, invocation.arguments, invocation.stdout, invocation.stderr, process.host.ip, read=shell.files.text
    )


async def nslookup(shell: ShellState, invocation: Invocation) -> int:
    """Asks the machine's name server, or the one that is named."""
    return await LOOKUPS["nslookup"](shell.services.pods)(_on_machine(shell, invocation))


async def dig(shell: ShellState, invocation: Invocation) -> int:
    """Like ``nslookup``, with the whole answer."""
    return await LOOKUPS["dig"](shell.services.pods)(_on_machine(shell, invocation))


async def dropped(shell: ShellState, invocation: Invocation) -> int:
    """Lists the last connections that NetworkPolicies refused, with the reason."""
    wanted = [word for word in invocation.arguments if not word.startswith("-")]
    if shell.services.config.network_plugin != "kindnet":
        invocation.stderr(shell.translated(localized(
            "The network plugin {plugin} does not enforce NetworkPolicies",
            "네트워크 플러그인 {plugin}은(는) 네트워크 정책을 적용하지 않습니다",
            plugin=shell.services.config.network_plugin,
        )) + "\n")
        return 1
    for time_ns, node, decision in shell.services.pods.dropped:
        names = [name for end in (decision.pod, decision.other) for name in (end, end.partition("/")[2])]
        if not wanted or any(name.startswith(word) for name in names for word in wanted):
            when = datetime.fromtimestamp(time_ns // SECOND, UTC)
            invocation.stdout(f"{when:%H:%M:%S} {node} {decision.ends}: {shell.translated(explain(decision))}\n")
    return 0


def _is_service(shell: ShellState, url: str) -> bool:
    """Whether a URL has a Service's address, and this host has no route to it."""
    try:
        ip, services = parse(url).hostname or "", shell.services
        is_service = any(is_in(ip, subnet) for subnet in services.config.service_subnets.split(","))
        return is_service and services.pods.gateway(ip, shell.host) is None
    except ValueError:
        return False
