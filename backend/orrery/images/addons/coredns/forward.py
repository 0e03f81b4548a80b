"""The plugin ``forward``: asks other name servers, and notices when they are down."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Awaitable, Callable
from typing import NamedTuple

from orrery.images.addons.coredns.corefile import Directive, covers, zone_of
from orrery.images.addons.coredns.metrics import DnsMetrics
from orrery.kernel import SECOND, ConnectionRefused, Process
from orrery.node.traffic.connection import EPHEMERAL_COUNT, EPHEMERAL_FIRST
from orrery.userland.dns import DNS_PORT, REFUSED, SERVFAIL, DnsAnswer
from orrery.userland.program import Launch
from orrery.userland.resolver import read_config

READ_NS, GIVE_UP_NS = 2 * SECOND, 5 * SECOND  # for one try, and until no further one begins
MAX_ROUNDS = 50  # of one question through a loop that nothing else ends
_OPTIONS = (
    "except", "expire", "failfast_all_unhealthy_upstreams", "failover", "force_tcp", "health_check", "max_concurrent",
    "max_connect_attempts", "max_fails", "max_idle_conns", "next", "policy", "prefer_udp", "tls", "tls_servername",
)
_ADDRESS = re.compile(r"(?:dns://|tls://)?(\d+\.\d+\.\d+\.\d+|\[?[0-9a-f]*:[0-9a-f]*:[0-9a-f:]*\]?)(?::\d+)?")


class Question(NamedTuple):
    """A name with a dot at its end, and one type."""

    name: str
    kind: str


AskServer = Callable[[str, Question], Awaitable[DnsAnswer | None]]
"""Asks another name server by its IP address; None: no answer within ``READ_NS``. Raises ConnectionRefused."""


class PluginFailure(Exception):
    """A query cannot be answered. The client gets ``code``, and the plugin ``errors`` logs the text."""

    def __init__(self, text: str, code: str = SERVFAIL) -> None:
        super().__init__(text)
        self.code = code


class Forwarder:
    """One ``forward`` line with its options. Raises CorefileError."""

    def __init__(
        self, process: Process, launch: Launch, directive: Directive, ask_server: AskServer, metrics: DnsMetrics
    ) -> None:
        if len(directive.arguments) < 2:
            raise directive.wrong_count(directive)
        self.zone = zone_of(directive.arguments[0])
        self.servers = [server for word in directive.arguments[1:] for server in _servers(launch, directive, word)]
        directive.check_options(_OPTIONS)
        excepted, max_fails = directive.option("except"), directive.number("max_fails")
        self._excepted = [zone_of(word) for word in excepted.arguments] if excepted is not None else []
        self._max_fails = 2 if max_fails is None else max_fails
        self._max_concurrent = directive.number("max_concurrent") or 0
        self._process = process
        self._ip = launch.ip
        self._ask_server = ask_server
        self._metrics = metrics
        self._fails = dict.fromkeys(self.servers, 0)  # in a row
        self._open = Counter[Question]()

    def takes(self, name: str) -> bool:
        return covers(self.zone, name) and not any(covers(zone, name) for zone in self._excepted)

    async def ask(self, question: Question) -> DnsAnswer:
        """Raises PluginFailure."""
        if self._open[question] >= MAX_ROUNDS or 0 < self._max_concurrent <= self._open.total():
            self._metrics.rejects.add()
            raise PluginFailure(f"concurrent queries exceeded maximum {self._max_concurrent or MAX_ROUNDS}", REFUSED)
        self._open[question] += 1
        try:
            return await self._try_servers(question)
        finally:
            self._open -= Counter([question])

    async def _try_servers(self, question: Question) -> DnsAnswer:
        """Tries the healthy servers in turn until the time is up; if all are down, one of them once."""
        end_ns, limit = self._process.now_ns + GIVE_UP_NS, self._max_fails
        for _ in range(MAX_ROUNDS):
            server = min(self.servers, key=self._fails.__getitem__)
            are_down, begin_ns = 0 < limit <= self._fails[server], self._process.now_ns
            if are_down:
                self._metrics.all_down.add()
            try:
                answer, why = await self._ask_server(server, question), "i/o timeout"
            except ConnectionRefused:
                answer, why = None, "read: connection refused"
            if answer is not None:
                self._fails[server] = 0
                self._metrics.count_forwarded(server, answer.code, self._process.now_ns - begin_ns)
                return answer
            self._fails[server] += 1
            self._metrics.count_failure(server)
            if are_down or self._process.now_ns >= end_ns:
                break
        port = EPHEMERAL_FIRST + self._process.random.below(EPHEMERAL_COUNT)
        raise PluginFailure(f"read udp {self._ip}:{port}->{server}:{DNS_PORT}: {why}")


def _servers(launch: Launch, directive: Directive, word: str) -> tuple[str, ...]:
    """An address, or those in a file like resolv.conf."""
    if address := _ADDRESS.fullmatch(word):
        return (address[1],)
    text = launch.read(word)
    if text is None:
        raise directive.error(f'not an IP address or file: "{word}"')
    if not read_config(text).servers:
        raise directive.error("no nameservers found")
    return read_config(text).servers
