"""The addresses that a client would get for a name: its own resolver asks each name server that it may reach."""

from __future__ import annotations

from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any, NamedTuple

from orrery.node.proxy.rules import Destination, is_in
from orrery.node.traffic.forecast import Forecast, ForecastClient, Obstacle, Target, Way, joined
from orrery.userland.dns import DNS_PORT, DnsAnswer, DnsQuery
from orrery.userland.program import QueryForecast
from orrery.userland.resolver import Resolver, Unresolved

ReadFile = Callable[[str], str | None]


class Lookup(NamedTuple):
    """``addresses``: any of which the client may get. ``obstacles``: what may keep it from getting one."""

    addresses: tuple[str, ...] = ()
    obstacles: tuple[Obstacle, ...] = ()


def forecast_lookup(forecast: Forecast, client: ForecastClient, read: ReadFile, name: str) -> Lookup:
    """``read`` gives the client's files."""
    answering: list[QueryForecast] = []

    async def ask(server: str, query: DnsQuery, timeout_ns: int) -> DnsAnswer:
        answers = [await answering[-1](query.name, kind) for kind in query.types]
        return DnsAnswer(answers[0].code, tuple(record for each in answers for record in each.records))

    def at_server(target: Target) -> Lookup:
        server = forecast.server(target)
        would_answer = next(filter(None, (each.forecasts.get(DNS_PORT) for each in server.containers)), None)
        if server.obstacle is not None or would_answer is None:
            return Lookup((), (server.obstacle or Obstacle("closed", target.node, target=target),))
        answering.append(would_answer)
        try:
            _, answer = _at_once(resolver.search(name))
        except Unresolved:
            return Lookup((), (Obstacle("no-name", target.node, target=target),))
        return Lookup((*(answer.of("A") or answer.of("AAAA")),))

    resolver = Resolver(ask, read)
    if written := resolver.in_hosts_file(name):
        return Lookup((written,))
    way = _way_to(forecast, client, resolver.config.servers)
    found = [forecast.shared(client, (resolver.config, name, each), partial(at_server, each)) for each in way.targets]
    addresses = dict.fromkeys(address for each in found for address in each.addresses)
    return Lookup((*addresses,), (*way.obstacles, *(obstacle for each in found for obstacle in each.obstacles)))


def _way_to(forecast: Forecast, client: ForecastClient, servers: tuple[str, ...]) -> Way:
    """A resolver asks the next server only if the one before has failed."""
    network, ways = forecast.network, list[Way]()
    for ip in servers:
        to = Destination(ip, DNS_PORT, "UDP")
        if network.is_pod(ip):
            ways.append(forecast.directly(client, to))
        elif is_in(ip, network.nodes[client.node].netfilter_for(ip).config.service_cidr):
            ways.append(forecast.through_service(client, to))
        if ways and not ways[-1].obstacles:
            return ways[-1]
    return joined(ways) if ways else Way((), (Obstacle("no-name-server", client.node),))


def _at_once[T](work: Coroutine[Any, Any, T]) -> T:
    """The result of a coroutine that never waits."""
    try:
        work.send(None)
    except StopIteration as end:
        result: T = end.value
        return result
    raise RuntimeError("the forecast of a name server has waited")
