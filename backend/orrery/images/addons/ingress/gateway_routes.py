"""Gateway API: which routes belong to which listener of a Gateway, and which rule a request is for.

The listener with the most specific hostname counts. Among the rules of its routes, the most specific hostname comes
first, then an exact path, the longest path, a method, the most headers, the most query parameters, and the oldest
route. A gRPC call is a POST to ``/SERVICE/METHOD``: the longest service counts, then the longest method, and the most
headers. Source: the specification at gateway-api.sigs.k8s.io.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple
from urllib.parse import parse_qsl

from orrery.images.addons.ingress.routing import Backend
from orrery.machinery.objects import Object, dig, key_of, name_of, namespace_of
from orrery.machinery.resource import Resource
from orrery.node.ignored import other_fields

GROUP = "gateway.networking.k8s.io"
GATEWAYCLASSES = Resource(GROUP, "v1", "gatewayclasses", "gatewayclass", "GatewayClass", False)
GATEWAYS = Resource(GROUP, "v1", "gateways", "gateway", "Gateway", True)
ROUTES = (
    Resource(GROUP, "v1", "httproutes", "httproute", "HTTPRoute", True),
    Resource(GROUP, "v1", "grpcroutes", "grpcroute", "GRPCRoute", True),
)


class Attachment(NamedTuple):
    """The names of the listeners that accept a route. Without any, ``reason`` says why."""

    listeners: list[str]
    reason: str


def gateway_named(route: Object, parent: Object) -> tuple[str, str] | None:
    """The namespace and name in one of a route's ``parentRefs``; None if it is no Gateway."""
    is_gateway = (parent.get("group", GROUP), parent.get("kind", "Gateway")) == (GROUP, "Gateway")
    return (parent.get("namespace") or namespace_of(route), parent["name"]) if is_gateway else None


def route_kinds(listener: Object) -> list[str]:
    """The kinds of routes that a listener takes. Only plain HTTP is served."""
    wanted = [each["kind"] for each in dig(listener, "allowedRoutes", "kinds", default=())]
    return [kind.kind for kind in ROUTES if listener["protocol"] == "HTTP" and (not wanted or kind.kind in wanted)]


def attachment(route: Object, parent: Object, gateway: Object, labels: Mapping[str, str]) -> Attachment:
    """``labels`` are those of the route's namespace."""
    checks: dict[str, Callable[[Object], bool]] = {
        "NoMatchingParent": lambda one: (
            parent.get("sectionName", one["name"]) == one["name"] and parent.get("port", one["port"]) == one["port"]
        ),
        "NotAllowedByListeners": lambda one: (
            route["kind"] in route_kinds(one) and _allows(one, namespace_of(route) == namespace_of(gateway), labels)
        ),
        "NoMatchingListenerHostname": lambda one: any(
            covers(one.get("hostname", ""), name) or covers(name, one.get("hostname", "")) for name in _hostnames(route)
        ),
    }
    listeners = gateway["spec"]["listeners"]
    for reason, holds in checks.items():
        if not (listeners := [*filter(holds, listeners)]):
            return Attachment([], reason)
    return Attachment([one["name"] for one in listeners], "Accepted")


def _allows(listener: Object, is_same: bool, labels: Mapping[str, str]) -> bool:
    allowed = dig(listener, "allowedRoutes", "namespaces", default={})
    if allowed.get("from") == "Selector":
        wanted = dig(allowed, "selector", "matchLabels", default={})
        return "selector" in allowed and all(labels.get(key) == value for key, value in wanted.items())
    return is_same or allowed.get("from") == "All"


def _hostnames(route: Object) -> Sequence[str]:
    return route["spec"].get("hostnames") or [""]


def covers(hostname: str, host: str) -> bool:
    """Whether a hostname includes a host. "" includes all; a wildcard stands for one label or more."""
    return hostname in ("", host) or (hostname.startswith("*.") and host.endswith(hostname[1:]))


def _specificity(hostname: str) -> tuple[bool, int]:
    return bool(hostname) and not hostname.startswith("*"), len(hostname)


def not_simulated(route: Object) -> Iterator[str]:
    """What the published definitions allow in a route, beyond Orrery's own."""
    for rule in route["spec"].get("rules") or ():
        yield from other_fields(rule, "name matches backendRefs")
        for each in rule.get("backendRefs") or ():
            yield from other_fields(each, "group kind name namespace port weight")
        for match in rule.get("matches") or ():
            parts = (match.get("path"), match.get("method"), *match.get("headers", ()), *match.get("queryParams", ()))
            if any(isinstance(part, Mapping) and part.get("type") == "RegularExpression" for part in parts):
                yield "RegularExpression"


def backend_problem(route: Object, reference: Object, exists: Callable[[str, str], object]) -> str:
    """The reason why one of the ``backendRefs`` cannot be used; "" if it can. ``exists`` finds a Service."""
    if (reference.get("group", ""), reference.get("kind", "Service")) != ("", "Service"):
        return "InvalidKind"
    if reference.get("namespace", namespace_of(route)) != namespace_of(route):
        return "RefNotPermitted"
    return "" if exists(namespace_of(route), reference["name"]) else "BackendNotFound"


def weighted_backend(route: Object, rule: Object, below: Callable[[int], int]) -> tuple[Object, Backend] | None:
    """One of a rule's ``backendRefs``, by their weights. ``below`` gives a random number."""
    references = rule.get("backendRefs") or ()
    total = sum(each.get("weight", 1) for each in references)
    place = below(total) if total > 0 else 0
    for each in references:
        if (place := place - each.get("weight", 1)) < 0:
            return each, Backend(namespace_of(route), each["name"], each.get("port", 0))
    return None


def listener_for(gateway: Object, port: int, host: str) -> str:
    """The name of the listener that gets a request; "" if none does."""
    names = {
        one.get("hostname", ""): str(one["name"]) for one in reversed(gateway["spec"]["listeners"])
        if one["port"] == port and route_kinds(one) and covers(one.get("hostname", ""), host)
    }
    return names[max(names, key=_specificity)] if names else ""


def rule_for(
    routes: Iterable[Object], host: str, method: str, target: str, headers: Mapping[str, str]
) -> tuple[Object, Object] | None:
    """The route and its rule for a request. ``target``: the path with its query; ``headers`` by name in lower case."""
    path, _, query = target.partition("?")
    given = dict(reversed(parse_qsl(query, keep_blank_values=True)))
    found = [
        ((_specificity(hostname), rank), route, rule)
        for route in sorted(routes, key=lambda one: (one["metadata"].get("creationTimestamp", ""), key_of(one)))
        for hostname in _hostnames(route) if covers(hostname, host)
        for rule in route["spec"].get("rules") or ()
        for match in rule.get("matches") or [{}] if _headers_of(match).items() <= headers.items()
        if (rank := _grpc(match, method, path) if route["kind"] == "GRPCRoute" else _http(match, method, path, given))
    ]
    return max(found, key=lambda each: each[0])[1:] if found else None


def _headers_of(match: Object) -> dict[str, str]:
    """The headers that a match asks for. Names have no case, and of two with one name the first counts."""
    return {each["name"].lower(): each["value"] for each in reversed(match.get("headers") or ())}


def _http(match: Object, method: str, path: str, parameters: Mapping[str, str]) -> tuple[int, ...]:
    """The rank of a match whose headers hold; empty if the rest does not."""
    value, is_exact = dig(match, "path", "value", default="/"), dig(match, "path", "type") == "Exact"
    wanted = match.get("queryParams") or ()
    holds = (
        (path == value if is_exact else f"{path}/".startswith(f"{value.rstrip('/')}/"))
        and match.get("method", method) == method
        and all(parameters.get(each["name"]) == each["value"] for each in wanted)
    )
    return (is_exact, len(value), "method" in match, len(_headers_of(match)), len(wanted)) if holds else ()


def _grpc(match: Object, method: str, path: str) -> tuple[int, ...]:
    parts = path.split("/")[1:]
    if method != "POST" or len(parts) != 2 or not all(parts):
        return ()
    wanted = [dig(match, "method", field, default="") for field in ("service", "method")]
    holds = all(name in ("", part) for name, part in zip(wanted, parts, strict=True))
    return (True, *map(len, wanted), len(_headers_of(match))) if holds else ()


def service_name(gateway: Object) -> str:
    """The name of the Service that gives a Gateway its address."""
    return f"gateway-{name_of(gateway).replace('.', '-')}"[:63].rstrip("-")
