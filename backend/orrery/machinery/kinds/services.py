"""Services."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.ip_families import family_of, other_family
from orrery.machinery.objects import Document, dig, drop, name_of, put
from orrery.machinery.resource import PROXY_VERBS, Resource, Subresource, status_of
from orrery.machinery.serving.columns import AGE, NAME, NONE, SELECTOR, Cells, Column, age, labels_cell
from orrery.machinery.validation import names
from orrery.machinery.validation import services as rules
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

_WITH_PORTS = ("NodePort", "LoadBalancer")


def _fill_defaults(service: Document) -> None:
    spec = part_of(service, "spec")
    set_defaults(spec, sessionAffinity="None", type="ClusterIP")
    if spec["sessionAffinity"] == "None":
        spec.pop("sessionAffinityConfig", None)
    if spec["sessionAffinity"] == "ClientIP":
        set_defaults(part_of(part_of(spec, "sessionAffinityConfig"), "clientIP"), timeoutSeconds=10800)
    for port in spec.get("ports") or ():
        set_defaults(port, protocol="TCP")
        if port.get("targetPort") in (None, "", 0):
            port["targetPort"] = port.get("port") or 0
    if spec["type"] == "ExternalName":
        if spec.get("internalTrafficPolicy") in rules.TRAFFIC_POLICIES:  # validation refuses the others
            del spec["internalTrafficPolicy"]
        return
    set_defaults(spec, internalTrafficPolicy="Cluster")
    if spec["type"] in ("NodePort", "LoadBalancer") or spec.get("externalIPs"):
        set_defaults(spec, externalTrafficPolicy="Cluster")
    if spec["type"] == "LoadBalancer":
        set_defaults(spec, allocateLoadBalancerNodePorts=True)


def _cells(service: Mapping[str, Any], now_s: int) -> Cells:
    spec = service.get("spec") or {}
    addresses = spec.get("clusterIPs") or ([spec["clusterIP"]] if spec.get("clusterIP") else [NONE])
    return [
        name_of(service),
        spec.get("type", ""),
        addresses[0],
        _external_address(service),
        ",".join(_service_port(port) for port in spec.get("ports") or ()) or NONE,
        age(service, now_s),
        labels_cell(spec.get("selector")),
    ]


def _external_address(service: Mapping[str, Any]) -> str:
    spec = service.get("spec") or {}
    kind = spec.get("type")
    if kind == "ExternalName":
        return str(spec.get("externalName", ""))
    external = list(spec.get("externalIPs") or ())
    if kind == "LoadBalancer":
        ingress = dig(service, "status", "loadBalancer", "ingress", default=())
        given = [str(point.get("ip") or point.get("hostname") or "") for point in ingress]
        return ",".join(given + external) or "<pending>"
    return ",".join(external) or NONE


def _service_port(port: Mapping[str, Any]) -> str:
    number = f"{port.get('port')}:{port['nodePort']}" if port.get("nodePort") else f"{port.get('port')}"
    return f"{number}/{port.get('protocol', 'TCP')}"


_COLUMNS = (
    NAME,
    Column("Type", "How the Service is reached."),
    Column("Cluster-IP", "The address inside the cluster."),
    Column("External-IP", "Addresses outside the cluster."),
    Column("Port(s)", "The ports that are served, with their node ports."),
    AGE,
    SELECTOR,
)


class ServiceStrategy(Strategy):
    """What the API server sets and keeps when a Service or its status is written."""

    create_on_update = True
    returns_deleted = True
    changes_first = True

    def check_status(self, new: Document, old: Document) -> list[StatusCause]:
        return super().check_status(new, old) + rules.status(new, old)

    def prepare_for_create(self, obj: Document) -> Document:
        return super().prepare_for_create({**obj, "spec": _with_families(obj.get("spec") or {}, {})})

    def initial_status(self, obj: Document) -> Document:
        return {**obj, "status": {"loadBalancer": {}}}

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        new = super().prepare_for_status(new, old)
        new = {**new, "status": {"loadBalancer": {}, **new["status"]}}
        listed = dig(new, "status", "loadBalancer", "ingress", default=())
        if all("ipMode" in one or not one.get("ip") for one in listed):
            return new
        ingress = [{"ipMode": "VIP", **one} if one.get("ip") else one for one in listed]
        return put(new, "status", "loadBalancer", "ingress", value=ingress)

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        """Keeps allocated addresses and ports that the new version omits, and drops those that its type does not
        use."""
        new = super().prepare_for_update(new, old)
        stored = old.get("spec") or {}
        spec = _without_unused(_with_address(new.get("spec") or {}, stored), stored)
        if spec.get("type") == "ExternalName":
            return {**new, "spec": spec}
        if stored.get("type") == "ExternalName":
            return {**new, "spec": _with_families(spec, {})}
        allocated = ("clusterIP", "clusterIPs", *(("healthCheckNodePort",) if rules.needs_health_check(spec) else ()))
        kept = {key: stored[key] for key in allocated if not spec.get(key) and key in stored}
        if spec.get("ports"):
            kept["ports"] = [_keep_port(port, spec, stored) for port in spec["ports"]]
        return {**new, "spec": _with_families({**spec, **kept}, stored)}


def _with_families(spec: Document, stored: Document) -> Document:
    """The spec with its IP families and their policy. A headless Service without a selector has both by default."""
    if spec.get("type") == "ExternalName":
        return spec
    only_name = rules.is_only_name(spec)
    usual = stored.get("ipFamilyPolicy", "RequireDualStack" if only_name else "SingleStack")
    policy = spec.get("ipFamilyPolicy", usual)
    listed = spec.get("clusterIPs") or [spec.get("clusterIP") or ""]
    families = spec.get("ipFamilies") or []
    if policy == "SingleStack":  # the second family is released, unless the client has changed these fields too
        families = families[:1] if families == stored.get("ipFamilies") else families
        if listed == stored.get("clusterIPs"):
            spec, listed = {**spec, "clusterIPs": listed[:1]}, listed[:1]
    before = len(stored.get("ipFamilies") or ())
    if not 0 < len(families) < before:  # validation refuses fewer than before, unless the policy is SingleStack
        inferred = [family_of(address) for address in listed[len(families) : 1 if policy == "SingleStack" else 2]]
        families = [*families, *(family for family in dict.fromkeys(inferred) if family not in families)]
        if policy != "SingleStack" and len(families) == 1 and (only_name or before == 2):
            families = [*families, other_family(families[0])]
    return {**spec, "ipFamilyPolicy": policy, "ipFamilies": families}


def _with_address(spec: Document, stored: Document) -> Document:
    """A client that knows only ``clusterIP`` and changes it means ``clusterIPs`` too."""
    address, listed = spec.get("clusterIP"), spec.get("clusterIPs")
    if address == stored.get("clusterIP") or (listed and listed != stored.get("clusterIPs")):
        return spec
    return {**spec, "clusterIPs": [address]} if address else drop(spec, "clusterIPs")


def _without_unused(spec: Document, stored: Document) -> Document:
    """The spec without fields of the earlier type that the new one does not use, unless they were changed too."""
    unused: tuple[str, ...] = ()
    if spec.get("type") == "ExternalName":
        unused += ("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "internalTrafficPolicy")
    if spec.get("type") != "LoadBalancer":
        unused += ("allocateLoadBalancerNodePorts", "loadBalancerClass")
    if not rules.is_external(spec):
        unused += ("externalTrafficPolicy",)
    if not rules.needs_health_check(spec):
        unused += ("healthCheckNodePort",)
    return {key: value for key, value in spec.items() if key not in unused or value != stored.get(key)}


def _keep_port(port: Document, spec: Document, stored: Document) -> Document:
    if spec.get("type") not in _WITH_PORTS:
        given = [known.get("nodePort") for known in stored.get("ports") or ()]
        return drop(port, "nodePort") if port.get("nodePort") in given else port
    if port.get("nodePort"):
        return port
    taken = [each.get("nodePort") for each in spec["ports"]]
    for known in stored.get("ports") or ():
        if known.get("name") == port.get("name") and known.get("nodePort") and known["nodePort"] not in taken:
            return {**port, "nodePort": known["nodePort"]}
    return port


SERVICES = Resource(
    group="",
    version="v1",
    plural="services",
    singular="service",
    kind="Service",
    namespaced=True,
    storage_prefix="services/specs",
    short_names=("svc",),
    categories=("all",),
    subresources=(Subresource("proxy", "ServiceProxyOptions", PROXY_VERBS), status_of("Service")),
    name_rule=names.label,
    defaults=_fill_defaults,
    validate=rules.service,
    validate_update=rules.update,
    columns=_COLUMNS,
    cells=_cells,
    selectable_fields=readers("spec.clusterIP", "spec.type"),
    strategy=ServiceStrategy,
)
