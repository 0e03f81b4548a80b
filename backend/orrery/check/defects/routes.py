"""Ingresses and other routes that never deliver some or all of their requests."""

from collections.abc import Iterator
from fnmatch import fnmatchcase
from types import UnionType

from orrery.check.defects.defect import Defect, certain, doubt
from orrery.check.input.application import OwnApplication, service_key
from orrery.check.input.routes import GATEWAY_API, RouteBackend, is_granted, mappings_at, port_of, values_at
from orrery.check.phrases import few, kind_and_name, short_name
from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, name_of, namespace_of
from orrery.run.diagnosis.blockages.blockage import with_existing
from orrery.run.trials.layout import ClusterLayout

_ANSWERING_FILTERS = ("RequestRedirect", "ExtensionRef")
# The types of the fields that decide where requests go, by API group.
_TYPES: dict[str, dict[str, type | UnionType]] = {
    GATEWAY_API: {
        **dict.fromkeys(("parentRefs", "hostnames", "rules"), list),
        **dict.fromkeys(("rules.*.matches", "rules.*.filters", "rules.*.backendRefs"), list),
        **dict.fromkeys(("parentRefs.*", "rules.*", "rules.*.matches.*", "rules.*.backendRefs.*"), dict),
        **dict.fromkeys(("parentRefs.*.port", "rules.*.backendRefs.*.weight"), int),
    },
    "route.openshift.io": {"port": dict, "port.targetPort": int | str, "to.weight": int},
    "projectcontour.io": {"routes.*.services.*.port": int, "routes.*.services.*.weight": int},
}


def wrong_backends(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports routes that forward to a port which their Service lacks, or to a Service that was not checked."""
    grants = application.valid_objects("ReferenceGrant").values()
    for key, route in application.routes.items():
        for backend in route.backends:
            name, service = short_name(backend.service), layout.services.get(backend.service)
            if service_key(backend.service) not in application.given:
                yield doubt(application, key, backend.path, localized(
                    "its backend, the Service {name}, is not in the input; requests fail unless it exists elsewhere",
                    name=name,
                ), backend.service)
            elif service is None:
                yield doubt(application, key, backend.path, localized(
                    "its backend {name} is not among the Services that were checked", name=name,
                ), backend.service)
            elif port_of(backend, service.document) is None:
                ports = [f"{each['port']} {each.get('name', '')}".strip() for each in service.spec.get("ports") or ()]
                yield certain(application, "never-works", key, f"{backend.path}.port", localized(
                    "{route} forwards to port {port} of the Service {name}, which has no such port (found: {ports}).",
                    route=kind_and_name(key), port=str(backend.port), name=name, ports=few(ports),
                ), localized(
                    "Use the Service's port, not the container's. Only some controllers accept a targetPort here.",
                ), aspect=f"{name}:{backend.port}")
            elif problem := _unusable_port(application.document_of(key), backend, service.document):
                yield doubt(application, key, backend.path, problem, f"{backend.service} port")
            elif namespace_of(service.document) != route.namespace and not any(
                is_granted(each, application.document_of(key)["kind"], route.namespace, backend) for each in grants
            ):
                yield doubt(application, key, backend.path, localized(
                    "its backend {name} is in another namespace, and the input has no ReferenceGrant that allows this",
                    name=name,
                ), backend.service)


def _unusable_port(route: Object, backend: RouteBackend, service: Object) -> str:
    """Explains why a route of this kind cannot use the port that it asks for. Returns "" if it can."""
    group, name = route["apiVersion"].partition("/")[0], name_of(service)
    if not isinstance(backend.port, int) if group == GATEWAY_API else not backend.port and route["kind"] != "Route":
        return localized("its backend {name} has no port number, so the route is likely to be rejected", name=name)
    target = dig(route, "spec", "port", "targetPort") if route["kind"] == "Route" else None
    offered = [each.get(field) for each in service["spec"]["ports"] for field in ("name", "targetPort")]
    is_named = any(isinstance(each["targetPort"], str) for each in service["spec"]["ports"])  # its number is unknown
    if target not in offered and (isinstance(target, str) or (isinstance(target, int) and not is_named)):
        return localized(
            "its targetPort {port} is neither the name nor the target of a port of {name}", port=str(target), name=name,
        )
    protocol = "UDP" if "UDP" in route["kind"] else "TCP"
    usable = [each for each in service["spec"]["ports"] if each["protocol"] == protocol]
    return "" if port_of(backend, {"spec": {"ports": usable}}) else localized(
        "it forwards {protocol} to a port of {name} that has a different protocol", protocol=protocol, name=name,
    )


def missing_backends(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the routes, and the rules of Gateway API routes, that forward to no Service."""
    for key, route in application.routes.items():
        obj = application.document_of(key)
        rules = [*mappings_at(obj, "spec.rules.*")] if obj["apiVersion"].startswith(GATEWAY_API) else []
        if any(str(each.get("name")).endswith("@internal") for each, _ in mappings_at(obj, "spec.routes.*.services.*")):
            continue  # Traefik answers these requests itself
        for rule, path in rules or [({}, "spec")]:
            answers = any(each.get("type") in _ANSWERING_FILTERS for each, _ in mappings_at(rule, "filters.*"))
            if not answers and not any(each.path.startswith(path) for each in route.backends):
                yield doubt(application, key, path, localized(
                    "{field} forwards to no Service; if it should, check the spelling and the weights of its backends",
                    field=path,
                ))


def wrong_types(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the fields of custom routes that have the wrong type."""
    for key in application.routes:
        route = application.document_of(key)
        for pattern, wanted in _TYPES.get(route["apiVersion"].partition("/")[0], {}).items():
            for path in (path for value, path in values_at(route, f"spec.{pattern}") if not isinstance(value, wanted)):
                yield doubt(application, key, path, localized(
                    "{field} has the wrong type, so the route is likely to be rejected; check its dashes and quotes",
                    field=path,
                ))


def unknown_parents(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the routes without a parent, and those that no Gateway of the input in the parent's namespace accepts."""
    gateways: dict[str, dict[str, list[Object]]] = {}
    for obj in application.valid_objects("Gateway").values():
        if listeners := [each for each, _ in mappings_at(obj, "spec.listeners.*")]:
            gateways.setdefault(namespace_of(obj) or application.usual_namespace, {})[name_of(obj)] = listeners
    for key, route in application.routes.items():
        document = application.document_of(key)
        if document["apiVersion"].startswith(GATEWAY_API) and not dig(document, "spec", "parentRefs"):
            yield doubt(application, key, "spec", localized(
                "it has no parentRefs, so no Gateway sends it any requests",
            ), "parentRefs")
        for parent, path in mappings_at(document, "spec.parentRefs.*"):
            namespace, name = str(parent.get("namespace") or route.namespace), str(parent.get("name"))[:253]
            if namespace not in gateways or parent.get("kind", "Gateway") != "Gateway":
                continue
            if name not in gateways[namespace]:
                yield doubt(application, key, path, with_existing(localized(
                    "it attaches to the Gateway {name}, which is not in the input", name=name,
                ), gateways[namespace]), name)
            elif not any(
                _accepts(each, parent, document, is_local=namespace == route.namespace)
                for each in gateways[namespace][name]
            ):
                yield doubt(application, key, path, localized(
                    "no listener of the Gateway {name} matches its kind, sectionName, port, host names and namespace",
                    name=name,
                ), f"{name} listener")


def _accepts(listener: Object, parent: Object, route: Object, *, is_local: bool) -> bool:
    """Tells whether a listener may accept a route. A namespace selector is assumed to match."""
    own, hosts = listener.get("hostname"), dig(route, "spec", "hostnames")
    pairs = [(str(own), str(each)) for each in hosts] if own and isinstance(hosts, list) else []
    kinds = [each for each, _ in values_at(listener, "allowedRoutes.kinds.*.kind")]
    return (not kinds or route["kind"] in kinds) and (
        parent.get("sectionName") in (None, listener.get("name")) and parent.get("port") in (None, listener.get("port"))
        and (listener.get("protocol") not in ("TCP", "UDP", "TLS") or route["kind"] not in ("HTTPRoute", "GRPCRoute"))
        and (is_local or dig(listener, "allowedRoutes", "namespaces", "from", default="Same") != "Same")
        and (not pairs or any(fnmatchcase(one, other) or fnmatchcase(other, one) for one, other in pairs))
    )
