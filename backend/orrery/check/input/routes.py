"""Ingresses and other routes, and the Services that they forward to."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from orrery.machinery.objects import Object, dig, namespace_of

GATEWAY_API = "gateway.networking.k8s.io"
# Where the backends are, by API group and kind. A star stands for every item of a list.
_BACKENDS: dict[tuple[str, str], tuple[str, ...]] = {
    ("networking.k8s.io", "Ingress"): ("spec.defaultBackend.service", "spec.rules.*.http.paths.*.backend.service"),
    ("route.openshift.io", "Route"): ("spec.to", "spec.alternateBackends.*"),
    **{("traefik.io", f"IngressRoute{protocol}"): ("spec.routes.*.services.*",) for protocol in ("", "TCP", "UDP")},
    ("projectcontour.io", "HTTPProxy"): ("spec.routes.*.services.*",),
    **{
        (GATEWAY_API, f"{protocol}Route"): ("spec.rules.*.backendRefs.*",)
        for protocol in ("HTTP", "GRPC", "TLS", "TCP", "UDP")
    },
}
_DEFINED_ELSEWHERE = "use-annotation"  # the port of an action of the AWS load balancer controller


class RouteBackend(NamedTuple):
    """`service` is "namespace/name". `port` is a number or a name, or "" if the route does not choose one."""

    service: str
    port: int | str
    path: str


class InputRoute(NamedTuple):
    """An Ingress or route, reduced to the Services that it forwards to."""

    namespace: str
    backends: tuple[RouteBackend, ...]


def routes_in(objects: Mapping[str, Object], usual_namespace: str) -> dict[str, InputRoute]:
    """Finds the routes among some objects. Custom resources are not validated, so their fields may have any type."""
    routes = {}
    for key, obj in objects.items():
        if patterns := _BACKENDS.get((obj["apiVersion"].partition("/")[0], obj["kind"])):
            namespace = namespace_of(obj) or usual_namespace
            found = (_backend(*each, namespace) for pattern in patterns for each in mappings_at(obj, pattern))
            routes[key] = InputRoute(namespace, (*filter(None, found),))
    return routes


def is_route(obj: Object) -> bool:
    """Tells whether an object is of a kind that forwards to Services."""
    return (obj["apiVersion"].partition("/")[0], obj["kind"]) in _BACKENDS


def port_of(backend: RouteBackend, service: Object) -> Object | None:
    """Returns the port of a Service that a backend asks for."""
    ports = dig(service, "spec", "ports", default=())
    return next((each for each in ports if str(backend.port) in ("", str(each.get("port")), each.get("name"))), None)


def is_granted(grant: Object, kind: str, namespace: str, backend: RouteBackend) -> bool:
    """Tells whether a ReferenceGrant lets routes of this kind and namespace use a backend."""
    where, _, name = backend.service.partition("/")
    sources, targets = ([each for each, _ in mappings_at(grant, f"spec.{side}.*")] for side in ("from", "to"))
    return (
        namespace_of(grant) in ("", where)
        and any((each.get("kind"), each.get("namespace")) == (kind, namespace) for each in sources)
        and any(each.get("kind") == "Service" and each.get("name") in (None, name) for each in targets)
    )


def mappings_at(value: Any, pattern: str) -> Iterator[tuple[Object, str]]:
    """Yields the mappings that match a pattern, each with its path."""
    return ((each, path) for each, path in values_at(value, pattern) if isinstance(each, dict))


def values_at(value: Any, pattern: str, path: str = "") -> Iterator[tuple[Any, str]]:
    """Yields the values that match a pattern such as "spec.rules.*", each with its path."""
    first, _, rest = pattern.partition(".")
    if value is not None and not pattern:
        yield value, path.removeprefix(".")
    elif isinstance(value, dict):
        yield from values_at(value.get(first), rest, f"{path}.{first}")
    elif isinstance(value, list) and first == "*":
        for index, item in enumerate(value):
            yield from values_at(item, rest, f"{path}[{index}]")


def _backend(reference: Object, path: str, namespace: str) -> RouteBackend | None:
    """Reads a route's reference to a backend. Returns None unless it sends traffic to a Service."""
    port = reference.get("port")
    port = port.get("number") or port.get("name") if isinstance(port, dict) else port
    if reference.get("kind", "Service") != "Service" or reference.get("weight") == 0 or port == _DEFINED_ELSEWHERE:
        return None
    service = f"{reference.get('namespace') or namespace}/{reference.get('name')}"
    return RouteBackend(service, port if isinstance(port, int | str) else "", path)
