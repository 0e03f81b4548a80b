"""ping: that of iputils, and that of busybox."""

from __future__ import annotations

import math
import re

from orrery.kernel import MILLISECOND, SECOND, Task
from orrery.userland.options import UsageError
from orrery.userland.resolver import Unresolved, is_address
from orrery.userland.tools.network.client import NetCall, client, family_asked, is_applet, network_of, span_ns

MIN_INTERVAL_NS = 20 * MILLISECOND  # every packet is simulated
_ALLOWED_GROUPS = "/proc/sys/net/ipv4/ping_group_range"


@client("-4 -6 -c= -i= -w= -W= -q -n", diagnostics="-v", status=2)
async def ping(call: NetCall) -> int:
    given, is_small = call.given, is_applet(call.shell, "ping")
    if len(given.rest) != 1:
        raise UsageError("usage error: Destination address required")
    if given.number("c", 1) < 1 or span_ns(given, "i", 1) < MIN_INTERVAL_NS:
        raise UsageError("the count must be at least 1, and intervals below 0.02 seconds are not simulated")
    name = given.rest[0]
    try:
        ip = await call.sockets.resolve(name, family_asked(given))
    except Unresolved as error:
        why = "Name or service not known" if error.answered else "Temporary failure in name resolution"
        call.io.err(f"ping: bad address '{name}'\n" if is_small else f"ping: {name}: {why}\n")
        return 1 if is_small else 2
    size = ": 56 data bytes" if is_small else " 56 data bytes" if ":" in ip else " 56(84) bytes of data."
    call.io.out(f"PING {name} ({ip}){size}\n")
    has_route = ":" not in ip or network_of(call.shell).routes(ipv6=True)
    if not _is_allowed(call) or not has_route:
        call.io.err(f"ping: {'permission denied (are you root?)' if has_route else 'sendto: Network is unreachable'}\n")
        return 1 if is_small else 2
    return await _Echoes(call, name, ip, is_small=is_small).run()


def _is_allowed(call: NetCall) -> bool:
    """It needs the capability NET_RAW, or a group in the range that the kernel allows to send echo requests."""
    user = call.shell.context.files.user
    allowed = re.fullmatch(r"\s*(\d{1,10})\s+(\d{1,10})\s*", call.read(_ALLOWED_GROUPS) or "")
    return user.can("NET_RAW") or (
        allowed is not None and any(int(allowed[1]) <= group <= int(allowed[2]) for group in user.all_groups)
    )


class _Echoes:
    """Requests leave at fixed intervals, whether or not the earlier ones are answered."""

    def __init__(self, call: NetCall, name: str, ip: str, *, is_small: bool) -> None:
        self._call, self._name, self._ip, self._is_small = call, name, ip, is_small
        self._woken = call.sockets.process.event()
        self._lines, self._received = list[str](), 0
        self._least, self._most, self._sum, self._squares = 1e300, 0.0, 0.0, 0.0  # of the milliseconds
        self._count, self._wait_ns = call.given.number("c", 1 << 62), span_ns(call.given, "W", 10)

    async def run(self) -> int:
        call, sent, interval_ns = self._call, 0, span_ns(self._call.given, "i", 1)
        end_ns, echoes = call.now_ns + span_ns(call.given, "w", 1 << 32), list[Task]()
        try:
            while sent < self._count and call.now_ns < end_ns:
                echoes = [each for each in echoes if not each.done]
                echoes.append(call.sockets.process.spawn(self._echo(sent), name="echo"))
                sent += 1
                linger_ns = max(SECOND, 2 * int(self._most * MILLISECOND)) if self._received else self._wait_ns
                await self._listen(min(end_ns, call.now_ns + (interval_ns if sent < self._count else linger_ns)))
        finally:
            for each in echoes:
                each.kill()
            call.io.out(self._statistics(sent, (sent - 1) * interval_ns))
        return int(self._received < (self._count if "w" in call.given and "c" in call.given else 1))

    async def _echo(self, number: int) -> None:
        begin_ns, ip = self._call.now_ns, self._ip
        if not await self._call.sockets.echo(ip, max(self._wait_ns, 10 * SECOND)):
            return
        ms = (self._call.now_ns - begin_ns) / MILLISECOND
        self._received, self._sum, self._squares = self._received + 1, self._sum + ms, self._squares + ms * ms
        self._least, self._most = min(self._least, ms), max(self._most, ms)
        if self._is_small:
            self._lines.append(f"64 bytes from {ip}: seq={number} ttl=64 time={ms:.3f} ms\n")
        else:
            sender = ip if "n" in self._call.given or is_address(self._name) else f"{self._name} ({ip})"
            digits = 3 if ms < 1 else 2 if ms < 10 else 1 if ms < 100 else 0
            self._lines.append(f"64 bytes from {sender}: icmp_seq={number + 1} ttl=64 time={ms:.{digits}f} ms\n")
        self._woken.set()

    async def _listen(self, until_ns: int) -> None:
        """Prints answers until a time, or until all are there."""
        timer = self._call.sockets.process.call_at(until_ns, self._woken.set)
        while self._call.now_ns < until_ns and self._received < self._count:
            self._woken.clear()
            await self._woken.wait()
            lines, self._lines = self._lines, []
            if lines and "q" not in self._call.given:
                self._call.io.out("".join(lines))
        timer.cancel()

    def _statistics(self, sent: int, took_ns: int) -> str:
        received, lost = self._received, 100 * (sent - self._received) / (sent or 1)
        text = f"\n--- {self._name} ping statistics ---\n{sent} packets transmitted, {received} " + (
            f"packets received, {int(lost)}% packet loss\n" if self._is_small else
            f"received, {lost:g}% packet loss, time {took_ns // MILLISECOND}ms\n"
        )
        if not received:
            return text
        mean = self._sum / received
        spread = math.sqrt(max(0.0, self._squares / received - mean * mean))
        figures = f"{self._least:.3f}/{mean:.3f}/{self._most:.3f}"
        if self._is_small:
            return f"{text}round-trip min/avg/max = {figures} ms\n"
        return f"{text}rtt min/avg/max/mdev = {figures}/{spread:.3f} ms\n"
