"""The plugins of one server block, each in front of the next, in CoreDNS' own order (plugin.cfg)."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator
from dataclasses import replace

from orrery.client import ApiClient, Informer
from orrery.images.addons.coredns.corefile import Directive, ServerBlock, covers, zone_of
from orrery.images.addons.coredns.forward import Forwarder, PluginFailure, Question
from orrery.images.addons.coredns.metrics import DnsMetrics
from orrery.images.addons.coredns.services import ServiceRecords
from orrery.kernel import SECOND, Process
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.digits import is_decimal
from orrery.machinery.resource import Resource
from orrery.machinery.resources import ENDPOINTSLICES, NAMESPACES, PODS, SERVICES
from orrery.userland.dns import DNS_PORT, NOERROR, NXDOMAIN, SERVFAIL, DnsAnswer, DnsRecord, address_record

CACHE_S, MAX_CACHE = 3600, 9984  # the longest time and the most answers that `cache` keeps by default
MAX_TTL_S = 3600
_MAX_LINKS = 7  # CNAME records that are followed
_POD_MODES = ("disabled", "verified", "insecure")
_KUBERNETES_OPTIONS = (
    "apiserver_burst", "apiserver_max_inflight", "apiserver_qps", "endpoint", "endpoint_pod_names", "fallthrough",
    "ignore", "kubeconfig", "labels", "multicluster", "namespace_labels", "namespaces", "noendpoints", "pods",
    "startup_timeout", "tls", "ttl",
)
_FOLLOWED = {
    "cache": "disable", "forward": "except max_fails max_concurrent", "health": "lameduck",
    "kubernetes": "pods ttl fallthrough endpoint_pod_names", "hosts": "fallthrough",
    **dict.fromkeys(("errors", "loadbalance", "log", "loop", "prometheus", "ready", "reload", "rewrite"), ""),
}  # the plugins that have an effect, with such options

Ask = Callable[[Question], Awaitable[DnsAnswer]]
"""Raises PluginFailure."""


def not_simulated(block: ServerBlock) -> Iterator[str]:
    """The port, plugins and options of a server block that have no effect."""
    if block.port != DNS_PORT:
        yield f"port {block.port}"
    for plugin in block.directives:
        if plugin.name not in _FOLLOWED:
            yield plugin.name
            continue
        if plugin.name == "rewrite" and not _rewrite_rule(plugin):
            yield " ".join(("rewrite", *plugin.arguments[:3]))
            continue
        options = (one.name for one in plugin.options if plugin.name != "hosts" or not _is_entry(one))
        yield from (f"{plugin.name} {name}" for name in options if name not in _FOLLOWED[plugin.name].split())
        if (wait := plugin.option("lameduck")) is not None and wait.arguments != ("5s",):
            yield "health lameduck (always 5s)"
        if plugin.name == "hosts":
            yield from (f"hosts {path}" for path in plugin.arguments[:1])


def _rewrite_rule(directive: Directive) -> list[str]:
    """The words of ``rewrite name [exact] FROM TO`` or ``rewrite name suffix FROM TO``; none for other rules."""
    words = [word for word in directive.arguments if word not in ("stop", "continue", "exact")]
    return words if words[:-2] in (["name"], ["name", "suffix"]) else []


def _is_entry(line: Directive) -> bool:
    return line.name[:1].isdigit() or ":" in line.name


class ServiceCaches:
    """The objects that the plugin ``kubernetes`` has cached, shared by all server blocks."""

    def __init__(self, api: ApiClient, by_service: Callable[[dict[str, object]], list[str]]) -> None:
        self._api = api
        self._all: list[Informer] = []
        self._pods: Informer | None = None
        self.services = self._add(SERVICES)
        self.slices = self._add(ENDPOINTSLICES)
        self.slices.cache.add_index("service", by_service)
        self.namespaces = self._add(NAMESPACES)

    def _add(self, resource: Resource) -> Informer:
        informer = Informer(self._api, resource, quiet=True)
        informer.error_prefix = f"[ERROR] plugin/kubernetes: Failed to watch: failed to list *v1.{resource.kind}"
        self._all.append(informer)
        return informer

    def pods(self) -> Informer:
        """Pods are only watched if a configuration needs them."""
        if self._pods is None:
            self._pods = self._add(PODS)
        return self._pods

    def start(self) -> None:
        for informer in self._all:
            informer.start()

    @property
    def have_synced(self) -> bool:
        return all(informer.has_synced for informer in self._all)


class PluginChain:
    """Answers questions for the zones of one server block."""

    def __init__(
        self, process: Process, block: ServerBlock, caches: ServiceCaches, forwarders: list[Forwarder],
        metrics: DnsMetrics,
    ) -> None:
        self.block = block
        self.forwarders = forwarders
        self._metrics = metrics
        self._process = process
        self._caches = caches
        self._cached = BoundedDict[Question, tuple[int, DnsAnswer]](MAX_CACHE)
        self._asks = self._built(_ORDER)
        self._would_ask = self._built(_ORDER | _WITHOUT_EFFECTS)

    async def would_answer(self, question: Question) -> DnsAnswer:
        """The answer without the cache and other servers. It never waits, and changes nothing."""
        try:
            return await self._would_ask(question)
        except PluginFailure as failure:
            return DnsAnswer(failure.code)

    async def answer(self, question: Question) -> DnsAnswer:
        """The answer, with the addresses to which a CNAME record leads. Raises PluginFailure."""
        found = await self._asks(question)
        records, last = list(found.records), found
        for _ in range(_MAX_LINKS):
            if question.kind not in ("A", "AAAA") or not last.records or last.records[-1].type != "CNAME":
                break
            try:
                last = await self._asks(Question(last.records[-1].data, question.kind))
            except PluginFailure:
                break
            records += last.records
        if "loadbalance" in self.block.plugins:
            records = self._shuffled(records)
        return DnsAnswer(found.code, tuple(records), found.own, found.zone, found.extra)

    def _shuffled(self, records: list[DnsRecord]) -> list[DnsRecord]:
        """CNAME records first, then the addresses in a random order."""
        links = [record for record in records if record.type == "CNAME"]
        others = [record for record in records if record.type != "CNAME"]
        if len(others) > 1 and others[0].type in ("A", "AAAA"):
            begin = self._process.random.below(len(others))
            others = [*others[begin:], *others[:begin]]
        return [*links, *others]

    def _built(self, plugins: dict[str, Plugin]) -> Ask:
        last = next((name for name in reversed(_ORDER) if name in self.block.plugins), "errors")

        async def nobody(question: Question) -> DnsAnswer:
            raise PluginFailure(f"plugin/{last}: no next plugin found")

        asks: Ask = nobody
        for name, make in reversed(plugins.items()):
            lines = [one for one in self.block.directives if one.name == name]
            for directive in reversed(lines if name == "rewrite" else lines[-1:]):
                asks = make(self, directive, asks)
        return asks

    # -- the plugins

    def _cache(self, directive: Directive, then: Ask) -> Ask:
        most_s = int(directive.arguments[0]) if directive.arguments and is_decimal(directive.arguments[0]) else CACHE_S
        if not most_s:
            raise directive.error("cache TTL can not be zero or negative: 0")
        zones = [zone_of(word) for word in directive.arguments if not is_decimal(word)] or self.block.zones
        disabled = {
            (option.arguments[0], zone_of(zone)) for option in directive.options if option.name == "disable"
            for zone in option.arguments[1:] or (".",) if option.arguments
        }

        async def ask(question: Question) -> DnsAnswer:
            now_ns = self._process.now_ns
            until_ns, known = self._cached.get(question, (0, None))
            if known is not None and until_ns > now_ns:
                self._metrics.count_lookup(",".join(zones), "success" if known.records else "denial")
                left_s = -((now_ns - until_ns) // SECOND)
                return replace(known, records=tuple(one._replace(ttl=left_s) for one in known.records))
            self._metrics.count_lookup(",".join(zones), "")
            answer = await then(question)
            which = "success" if answer.code == NOERROR and answer.records else "denial"
            is_off = any(which == kind and covers(zone, question.name) for kind, zone in disabled)
            if answer.code in (NOERROR, NXDOMAIN) and not is_off and any(covers(zone, question.name) for zone in zones):
                lives_s = min([most_s, *(record.ttl for record in answer.records)])
                self._cached[question] = (self._process.now_ns + lives_s * SECOND, answer)
            return answer

        return ask

    def _rewrite(self, directive: Directive, then: Ask) -> Ask:
        if not (words := _rewrite_rule(directive)):
            return then
        old, new = zone_of(words[-2]), zone_of(words[-1])

        async def ask(question: Question) -> DnsAnswer:
            matches = question.name == old if len(words) == 3 else covers(old, question.name)
            if not matches:
                return await then(question)
            name = f"{question.name.removesuffix(old)}{new}"
            answer = await then(question._replace(name=name))
            records = tuple(one._replace(name=question.name) if one.name == name else one for one in answer.records)
            return DnsAnswer(answer.code, records, answer.own, answer.zone, answer.extra)

        return ask

    def _hosts(self, directive: Directive, then: Ask) -> Ask:
        """Entries as in /etc/hosts: an address and its names."""
        entries = filter(_is_entry, directive.options)
        known = [address_record(zone_of(name), entry.name, 3600) for entry in entries for name in entry.arguments]
        falls_through = directive.option("fallthrough") is not None

        async def ask(question: Question) -> DnsAnswer:
            if records := [record for record in known if record.name == question.name]:
                return DnsAnswer(NOERROR, tuple(one for one in records if one.type == question.kind), own=True)
            return await then(question) if falls_through else DnsAnswer(SERVFAIL)

        return ask

    def _kubernetes(self, directive: Directive, then: Ask) -> Ask:
        zones = [zone_of(word) for word in directive.arguments] or [*self.block.zones]
        directive.check_options(_KUBERNETES_OPTIONS)
        pods, ttl = directive.value("pods") or "disabled", directive.number("ttl")
        if pods not in _POD_MODES:
            raise directive.error(f"wrong value for pods: {pods},  must be one of: {', '.join(_POD_MODES)}")
        if ttl is not None and ttl > MAX_TTL_S:
            raise directive.error(f"ttl must be in range [0, {MAX_TTL_S}]: {ttl}", directive.option("ttl"))
        through = directive.option("fallthrough")
        falls = [zone_of(zone) for zone in through.arguments or (".",)] if through is not None else []
        primary = next((zone for zone in zones if not zone.endswith("arpa.")), "cluster.local.")
        caches = self._caches
        records = ServiceRecords(
            primary, caches.services, caches.slices, caches.namespaces, pods=pods, ttl=5 if ttl is None else ttl,
            pod_names=directive.option("endpoint_pod_names") is not None,
            known_pods=caches.pods() if pods == "verified" else None,
        )

        async def ask(question: Question) -> DnsAnswer:
            zone = next((zone for zone in zones if covers(zone, question.name)), None)
            if zone is None:
                return await then(question)
            if not caches.have_synced:
                return DnsAnswer(SERVFAIL, own=True, zone=records.soa())
            answer = records.answer(question.name, question.kind) if zone == primary else records.reverse(question.name)
            if answer is None or answer.code == NXDOMAIN:
                if any(covers(fall, question.name) for fall in falls):
                    return await then(question)
                return answer or DnsAnswer(NXDOMAIN, own=True, zone=records.soa())
            return answer

        return ask

    def _forward(self, directive: Directive, then: Ask) -> Ask:
        async def ask(question: Question) -> DnsAnswer:
            forwarder = next((one for one in self.forwarders if one.takes(question.name)), None)
            return await (then(question) if forwarder is None else forwarder.ask(question))

        return ask


async def _unknown(question: Question) -> DnsAnswer:
    return DnsAnswer(NXDOMAIN)


Plugin = Callable[[PluginChain, Directive, Ask], Ask]
_WITHOUT_EFFECTS: dict[str, Plugin] = {
    "cache": lambda chain, directive, then: then, "forward": lambda chain, directive, then: _unknown,
}
_ORDER: dict[str, Plugin] = {
    "cache": PluginChain._cache, "rewrite": PluginChain._rewrite, "hosts": PluginChain._hosts,
    "kubernetes": PluginChain._kubernetes, "forward": PluginChain._forward,
}
