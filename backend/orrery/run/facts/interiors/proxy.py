"""Inside a kube-proxy: the rules that it has written. They are in the node's kernel, so they survive the process."""

from typing import Any

from orrery.kernel import HostCrashed, ProcessStarted
from orrery.machinery.ip_families import IPV6
from orrery.node.events import ProxyRulesChanged, ProxyRulesDeleted
from orrery.node.proxy.costs import COMPARED, lookup_steps
from orrery.records.interiors import EndpointView, LookupCost, ProxyPart, ServiceRulesPart
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.interior import InteriorProjection
from orrery.run.record_store import RecordStore

ENDPOINTS_SHOWN = 8
COMPARED_SERVICES = (10, 100, 1_000, 10_000)


class Proxies(InteriorProjection):
    names = ("kube-proxy",)

    def __init__(self, store: RecordStore) -> None:
        super().__init__(store)
        self._services: dict[str, dict[str, None]] = {}  # by component

    def handlers(self) -> Handlers:
        return {ProxyRulesChanged: self._changed, ProxyRulesDeleted: self._deleted}

    def started(self, event: ProcessStarted) -> None:
        """A new kube-proxy replaces all rules."""
        self._forget(event.time_ns, event.source)

    def lost_power(self, event: HostCrashed) -> None:
        for component in self._of(event.source, self._services):
            self._forget(event.time_ns, component)

    def _forget(self, t_ns: int, component: str) -> None:
        for service in self._services.pop(component, {}):
            self._touch(t_ns, component, f"rules/{service}", lambda: None)
        self._touch(t_ns, component, "proxy", lambda: None)

    def _deleted(self, event: ProxyRulesDeleted) -> None:
        for component in self._of(event.source, self._services):
            known = self._services[component]
            for service in [name for name in known if name.endswith(f"({IPV6})") == (event.family == IPV6)]:
                del known[service]
                self._touch(event.time_ns, component, f"rules/{service}", lambda: None)
            if not known:
                self._forget(event.time_ns, component)

    def _changed(self, event: ProxyRulesChanged) -> None:
        known = self._services.setdefault(event.source, {})
        for service, rules in event.services.items():
            if rules is None:
                known.pop(service, None)
            else:
                known[service] = None
            part = _rules(service, rules, event.time_ns)
            self._touch(event.time_ns, event.source, f"rules/{service}", lambda part=part: part)  # type: ignore[misc]
        numbers = (max(1, len(known)), *COMPARED_SERVICES)
        proxy = ProxyPart(
            chains=event.chains, rules=event.rules, synced_ns=event.time_ns, mode=event.mode, services=numbers,
            costs=tuple(
                LookupCost(mode=mode, steps=tuple(lookup_steps(mode, number) for number in numbers))
                for mode in COMPARED
            ),
        )
        self._touch(event.time_ns, event.source, "proxy", lambda: proxy)


def _rules(service: str, rules: Any, t_ns: int) -> ServiceRulesPart | None:
    if rules is None:
        return None
    endpoints = rules["endpoints"]
    return ServiceRulesPart(
        service=service, chain=rules["chain"], destinations=tuple(rules["destinations"]),
        node_port=rules["node_port"], count=len(endpoints), changed_ns=t_ns, affinity_s=rules["affinity_s"],
        endpoints=tuple(
            EndpointView(endpoint=each["endpoint"], node=each["node"], probability=round(each["probability"], 3))
            for each in endpoints[:ENDPOINTS_SHOWN]
        ),
    )
