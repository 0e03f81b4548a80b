"""Follows the calls from Service to Service, and gives each its state.

A request succeeds if it reaches a server that answers, and all requests that this server makes for it succeed. Needs
may form a circle, and that alone fails nothing. But a request never ends if each server on it makes a call for it.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from orrery.node.traffic.forecast import Target
from orrery.records.availability import ServiceState
from orrery.run.facts.reach.callers import DNS
from orrery.run.facts.reach.service import ReachedService, RequestRoute
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.facts.traffic.dependencies import ServiceNeed

Calls = tuple[tuple[RequestRoute, ServiceNeed], ...]  # of one server


class Standing(NamedTuple):
    """`because`: the Service whose trouble it is, if that is another one. `is_assumed`: its trouble comes only through
    calls that are assumed from a name. `blocked`: the routes on which requests fail, those of the worst trouble first;
    if all requests fail, only those that explain it. `circles`: groups of Services in which they go round."""

    state: ServiceState = "up"
    because: str = ""
    is_assumed: bool = False
    blocked: tuple[RequestRoute, ...] = ()
    circles: tuple[tuple[str, ...], ...] = ()


def has_trouble(service: ReachedService) -> bool:
    """Whether a request may fail before one of its servers has it."""
    return not service.working() or any(route.of_lookup or any(service.obstacles(route)) for route in service.clients)


def standings(reach: ServiceReach, troubled: Iterable[str]) -> dict[str, Standing]:
    """Of the Services that are not up. `troubled`: those of which `has_trouble` is true."""
    needed_by: dict[str, list[str]] = {}
    for service in reach.services.values():
        for key in service.needs:
            needed_by.setdefault(key, []).append(service.key)
    circles = on_circles({key: each.called for key, each in reach.services.items() if each.called})
    pending = [*troubled, *filter(reach.is_missing, needed_by), *circles]
    affected = dict.fromkeys(pending)
    for key in pending:  # it grows
        pending += [each for each in needed_by.get(key, ()) if each not in affected]
        affected |= dict.fromkeys(needed_by.get(key, ()))
    graph = _CallGraph(reach, affected, has_circles=bool(circles))
    found = {key: graph.standing(reach.services[key]) for key in affected if key in reach.services}
    return {key: standing for key, standing in found.items() if standing.state != "up"}


def on_circles[T](calls: Mapping[T, Iterable[T]]) -> list[T]:
    """What is left after dropping, again and again, each one that calls nobody or that nobody calls."""
    left = [*calls]
    while True:
        known, called = {*left}, {other for each in left for other in calls[each]}
        kept = [each for each in left if each in called and not known.isdisjoint(calls[each])]
        if len(kept) == len(left):
            return kept
        left = kept


class _CallGraph:
    """The routes to some Services. For each one, `_calls` has the calls of every server that would answer."""

    def __init__(self, reach: ServiceReach, keys: dict[str, None], *, has_circles: bool) -> None:
        self._calls: dict[RequestRoute, dict[Calls, None]] = {}
        self._is_blocked: dict[RequestRoute, bool] = {}
        self._is_down = {key: key not in reach.services for key in keys}
        pending = [route for key in keys if key in reach.services for route in reach.services[key].clients]
        of_target: dict[tuple[str, Target], Calls] = {}  # many routes lead to the same servers
        for route in pending:  # it grows
            if route in self._calls:
                continue
            service, calls = reach.services.get(route.service), self._calls.setdefault(route, {})
            self._is_blocked[route] = service is None or any(service.obstacles(route))
            if service is not None:
                targets = [each for each in route.way.targets if service.server(each).may_answer]
                for target in targets if service.needs or service.called else targets[:1]:
                    if (place := (service.key, target)) not in of_target:
                        of_target[place] = tuple(reach.calls_of(service, service.server(target), keys))
                    calls[of_target[place]] = None
                pending += [other for of_one in calls for other, _ in of_one]
        self._circling = self._going_round() if has_circles else {}
        for route in self._circling:
            self._calls[route], self._is_blocked[route] = {}, True
        for key in keys.keys() & reach.services.keys():
            self._is_down[key] |= not any(self._calls[route] for route in reach.services[key].clients)
        self._succeeds = {route: route.resolves for route in self._calls}
        while failing := [route for route, succeeds in self._succeeds.items() if succeeds and self._must_fail(route)]:
            self._succeeds |= dict.fromkeys(failing, False)

    def _going_round(self) -> dict[RequestRoute, list[RequestRoute]]:
        """The routes of requests that come back to them, whichever server gets them; each with the next routes."""
        made = {
            route: [[other for other, need in calls if need.is_call] for calls in of_servers]
            for route, of_servers in self._calls.items() if of_servers
        }
        while ending := [route for route, each in made.items() if any(made.keys().isdisjoint(one) for one in each)]:
            for route in ending:
                del made[route]
        following = {route: [other for one in each for other in one] for route, each in made.items()}
        return {route: following[route] for route in on_circles(following)}

    def _circle_from(self, first: RequestRoute) -> tuple[str, ...]:
        routes = [first]
        for route in routes:  # it grows
            routes += [each for each in self._circling[route] if each in self._circling and each not in routes]
        return (*sorted({each.service for each in routes}),)

    def _must_fail(self, route: RequestRoute) -> bool:
        return not any(all(self._succeeds[other] for other, _ in calls) for calls in self._calls[route])

    def standing(self, service: ReachedService) -> Standing:
        key, clients = service.key, service.clients
        blocked = sorted(self._blocked_behind(clients, follows_assumed=True), key=self._rank)
        is_assumed = all(map(clients.get, self._blocked_behind(clients, follows_assumed=False)))
        is_assumed &= bool(service.working()) or not service.exists
        if not any(self._succeeds[route] for route in clients):
            blocked = self._decisive(blocked)
        circles = (*dict.fromkeys(self._circle_from(route) for route in blocked if route in self._circling),)
        if self._is_down[key]:
            return Standing("down", "", is_assumed, (*sorted(blocked, key=lambda each: each.service != key),), circles)
        if not blocked:
            return Standing()
        is_partly = any(self._succeeds[route] for route in clients)
        is_own = is_partly and any(self._is_blocked[route] for route in clients)
        root = key if is_own else blocked[0].service if self._rank(blocked[0]) in (0, 2) else DNS
        because = "" if root == key else root
        return Standing("partly" if is_partly else "failing", because, is_assumed, (*blocked,), circles)

    def _decisive(self, blocked: list[RequestRoute]) -> list[RequestRoute]:
        """Those that explain why all requests fail. A failed lookup explains only its own client's requests, so unless
        a Service is down, the routes that reach no server count too."""
        worst = [route for route in blocked if self._rank(route) < 2]
        if not worst or any(self._is_down[route.service] for route in worst):
            return worst or blocked
        return [route for route in blocked if self._rank(route) < 2 or not self._calls[route]]

    def _rank(self, route: RequestRoute) -> int:
        """A Service that is down explains most; then a name that does not resolve; then anything else."""
        return 0 if self._is_down[route.service] else 1 if not route.resolves else 2 if self._is_blocked[route] else 3

    def _blocked_behind(self, clients: Iterable[RequestRoute], *, follows_assumed: bool) -> list[RequestRoute]:
        """The routes with obstacles that requests would take, nearest first."""
        routes = [*clients]
        seen = dict.fromkeys(routes)
        for route in routes:  # it grows
            for other, need in (call for calls in self._calls[route] for call in calls if route.resolves):
                if other not in seen and (follows_assumed or not need.is_assumed):
                    seen[other] = None
                    routes.append(other)
        return [route for route in routes if route.of_lookup or self._is_blocked[route]]
