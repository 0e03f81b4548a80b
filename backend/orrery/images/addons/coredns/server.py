"""The program: reads its Corefile, answers queries at port 53, and reports its health."""

from __future__ import annotations

import hashlib

from orrery.client import ApiClient
from orrery.images.addons.coredns.corefile import CorefileError, ServerBlock, covers, parse
from orrery.images.addons.coredns.forward import AskServer, Forwarder, PluginFailure, Question
from orrery.images.addons.coredns.metrics import GO_VERSION, MISSING, DnsMetrics
from orrery.images.addons.coredns.plugins import PluginChain, ServiceCaches, not_simulated
from orrery.images.addons.coredns.services import service_of
from orrery.images.addons.events import NameAnswered
from orrery.images.software import launched_version
from orrery.kernel import MILLISECOND, NO_CAUSE, SECOND, Fatal, Process, sleep
from orrery.machinery.digits import is_decimal
from orrery.machinery.ip_families import without_port
from orrery.userland.dns import DNS_PORT, MACHINE_SERVER, REFUSED, SERVFAIL, DnsAnswer, DnsQuery, DnsRecord
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Handler, Launch

RELOAD_NS = 30 * SECOND
STARTUP_NS = 5 * SECOND  # until it warns that it has not heard from the API
_CODES = {SERVFAIL: 2, REFUSED: 5}
_ADDRESSES = {"health": ":8080", "ready": ":8181", "prometheus": "localhost:9153"}  # unless the plugin is given one
_USUAL = ".:53 {\n    whoami\n    log\n}\n"  # without a Corefile
_TOOK_NS = MILLISECOND // 5


class CoreDns:
    """``run`` is the main coroutine. ``ask_server`` reaches other name servers for the plugin ``forward``."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch, ask_server: AskServer) -> None:
        self._process = process
        self._launch = launch
        self._path = launch.flag("conf") or "/etc/coredns/Corefile"
        self._ask_server = ask_server
        self._caches = ServiceCaches(api, service_of)
        self._text = ""
        self._chains: list[PluginChain] = []
        self._metrics = DnsMetrics(process, launched_version(launch, "coredns"))
        self._answered = 0
        self._ports: list[int] = []  # for HTTP
        self._probes: dict[str, int] = {}  # the names that the plugin loop has asked for, and how often each arrived
        self._looped = process.event()
        self._last_words = ""

    async def run(self) -> None:
        self._text = self._read()
        try:
            self._chains = self._start(self._text)
        except CorefileError as error:
            raise Fatal(str(error)) from None
        if self._has("kubernetes"):
            self._caches.start()
            self._process.call_later(STARTUP_NS, self._warn_if_unsynced)
        self._launch.receive(DNS_PORT, self.answer)
        self._launch.forecast(DNS_PORT, self.would_answer)
        self._listen()
        self._greet()
        self._look_for_loops()
        self._process.spawn(self._follow_file(), name="reload")
        await self._looped.wait()
        raise Fatal(self._last_words)

    def _warn_if_unsynced(self) -> None:
        if not self._caches.have_synced:
            self._process.log("[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API", "warning")

    async def _follow_file(self) -> None:
        while self._has("reload"):
            await sleep(RELOAD_NS + self._process.random.below(RELOAD_NS // 2))
            self._process.kernel.cause = NO_CAUSE
            self._reload()

    def _read(self) -> str:
        text = self._launch.read(self._path)
        if text is None and self._launch.flag("conf") is not None:
            raise Fatal(f"open {self._path}: no such file or directory")
        return _USUAL if text is None else text

    def _start(self, text: str) -> list[PluginChain]:
        """The server blocks of a configuration, the most specific zones first."""
        blocks: list[ServerBlock] = parse(text, self._path)
        chains = [
            PluginChain(self._process, block, self._caches, [
                Forwarder(self._process, self._launch, one, self._ask_server, self._metrics)
                for one in block.directives if one.name == "forward"
            ], self._metrics) for block in blocks
        ]
        self._launch.ignore(name for block in blocks for name in not_simulated(block))
        return sorted(chains, key=lambda chain: -max(len(zone) for zone in chain.block.zones))

    def _has(self, plugin: str) -> bool:
        return any(plugin in chain.block.plugins for chain in self._chains)

    def _listen(self) -> None:
        """Opens the HTTP ports of the configured plugins, and no others. Nobody reaches a port at localhost."""
        while self._ports:
            self._launch.close(self._ports.pop())
        handlers: dict[str, Handler] = {"health": self._health, "ready": self._readiness, "prometheus": self._metrics}
        for chain in self._chains:
            for plugin in (one for name, one in chain.block.plugins.items() if name in handlers):
                host, _, port = (*plugin.arguments, _ADDRESSES[plugin.name])[0].rpartition(":")
                is_open = is_decimal(port) and len(port) <= 5 and host not in ("localhost", "127.0.0.1", "[::1]")
                if is_open and int(port) not in self._ports:
                    self._ports.append(int(port))
                    self._launch.serve(int(port), handlers[plugin.name])

    def _greet(self) -> None:
        for chain in self._chains:
            for zone in chain.block.zones:
                self._process.log(f"{zone}:{chain.block.port}")
        if self._has("reload"):
            digest = hashlib.sha512(self._text.encode()).hexdigest()
            self._process.log(f"[INFO] plugin/reload: Running configuration SHA512 = {digest}")
        for line in (f"CoreDNS-{launched_version(self._launch, 'coredns')}", f"linux/amd64, {GO_VERSION}"):
            self._process.log(line)

    def _reload(self) -> None:
        """Uses a changed file; keeps the old configuration if the new one has an error."""
        text = self._launch.read(self._path)
        if text is None or text == self._text:
            return
        self._process.log("[INFO] Reloading")
        try:
            chains = self._start(text)
        except CorefileError as error:
            self._metrics.failed_reloads.add()
            self._process.log(f"[ERROR] Restart failed: {error}", "error")
            self._process.log(f"[ERROR] plugin/reload: Corefile changed but reload failed: {error}", "error")
            return
        self._text, self._chains = text, chains
        if self._has("kubernetes"):
            self._caches.start()
        self._listen()
        self._greet()
        self._look_for_loops()
        self._process.log("[INFO] Reloading complete")

    # -- the plugin loop

    def _look_for_loops(self) -> None:
        """Asks itself for a random name. The name server outside the cluster never passes a question back."""
        self._probes.clear()
        for chain in self._chains:
            servers = {server for forwarder in chain.forwarders for server in forwarder.servers}
            if "loop" in chain.block.plugins and chain.block.zones and servers - {MACHINE_SERVER}:
                first, second = (self._process.random.below(1 << 31) for _ in range(2))
                name = f"{first}.{second}.{chain.block.zones[0].lstrip('.')}"
                self._probes[name] = 0
                self._process.spawn(self._probe(name), name="loop")

    async def _probe(self, name: str) -> None:
        await self.answer(DnsQuery(name, ("HINFO",)), "127.0.0.1:0")

    def _count_probe(self, name: str, source: str) -> None:
        self._probes[name] += 1
        if self._probes[name] > 2:
            zone = name.split(".", 2)[2] or "."
            self._last_words = (
                f'[FATAL] plugin/loop: Loop ({source} -> :{DNS_PORT}) detected for zone "{zone}", '
                f'see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO {name}"'
            )
            self._looped.set()

    # -- queries

    async def answer(self, query: DnsQuery, source: str) -> DnsAnswer:
        """Answers the questions of a query, as if each had come alone."""
        answer = await self._look_up(query, source)
        if self._process.tracing:
            self._process.emit(NameAnswered(
                client=without_port(source) or source, name=query.name, types=query.types, code=answer.code,
                records=[record.data for record in answer.records],
            ), follow=False)
        return answer

    async def would_answer(self, name: str, kind: str) -> DnsAnswer:
        """The answer from its own records. It never waits, and changes nothing."""
        chain = self._chain_for(name)
        return DnsAnswer(REFUSED) if chain is None else await chain.would_answer(Question(name, kind))

    def _chain_for(self, name: str) -> PluginChain | None:
        return next((one for one in self._chains if any(covers(zone, name) for zone in one.block.zones)), None)

    async def _look_up(self, query: DnsQuery, source: str) -> DnsAnswer:
        name = query.name.lower()
        if (chain := self._chain_for(name)) is None:
            return DnsAnswer(REFUSED)
        if name in self._probes:
            self._count_probe(name, source)
        await sleep(_TOOK_NS)
        answers = []
        for kind in query.types:
            begin_ns = self._process.now_ns
            answer = await self._answer_one(chain, Question(name, kind))
            answers.append(answer)
            zone = next(zone for zone in chain.block.zones if covers(zone, name))
            took_ns = self._process.now_ns - begin_ns + _TOOK_NS
            self._answered += 1
            if "prometheus" in chain.block.plugins:
                self._metrics.count_answer(zone, kind, answer.code, took_ns)
            if "log" in chain.block.plugins:
                flags = ",".join(answer.flags)
                question = f'"{kind} IN {query.name} udp {len(name) + 17} false 512"'
                self._process.log(
                    f"[INFO] {source} - {self._answered} {question} {answer.code} {flags} "
                    f"{answer.size(query.name)} {took_ns / SECOND:.9f}s"
                )
            if answer.code in _CODES:
                break  # the other questions would fail at the same time
        first = answers[0]
        records: dict[DnsRecord, None] = dict.fromkeys(record for one in answers for record in one.records)
        extra = tuple(record for one in answers for record in one.extra)
        soa = next((one.zone for one in answers if not one.records), None)
        return DnsAnswer(first.code, tuple(records), first.own, soa, extra)

    async def _answer_one(self, chain: PluginChain, question: Question) -> DnsAnswer:
        try:
            return await chain.answer(question)
        except PluginFailure as failure:
            if "errors" in chain.block.plugins:
                asked = f"{_CODES[failure.code]} {question.name} {question.kind}"
                self._process.log(f"[ERROR] plugin/errors: {asked}: {failure}", "error")
            return DnsAnswer(failure.code)

    # -- health

    async def _health(self, request: Request) -> HttpPage:
        return HttpPage(code=200, text="OK") if request.path == "/health" else MISSING

    async def _readiness(self, request: Request) -> HttpPage:
        if request.path != "/ready":
            return MISSING
        if self._has("kubernetes") and not self._caches.have_synced:
            self._process.log('[INFO] plugin/ready: Plugins not ready: "kubernetes"')
            return HttpPage(code=503, text="kubernetes")
        return HttpPage(code=200, text="OK")
