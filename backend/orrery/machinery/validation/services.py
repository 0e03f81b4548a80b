"""Checks of Services (``ValidateService``, ``ValidateServiceUpdate``)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.machinery.ip_families import family_of
from orrery.machinery.objects import annotations_of, dig
from orrery.machinery.validation import addresses, names
from orrery.machinery.validation.actions import port as port_number_or_name
from orrery.machinery.validation.causes import (
    IMMUTABLE,
    by_rule,
    duplicate,
    forbidden,
    invalid,
    named,
    one_of,
    required,
)
from orrery.machinery.validation.container_fields import PROTOCOLS
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.wire import StatusCause

Spec = Mapping[str, Any]

TYPES = ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort")
AFFINITIES = ("ClientIP", "None")
FAMILIES = ("IPv4", "IPv6")
FAMILY_POLICIES = ("PreferDualStack", "RequireDualStack", "SingleStack")
TRAFFIC_POLICIES = ("Cluster", "Local")
DISTRIBUTIONS = ("PreferClose", "PreferSameZone", "PreferSameNode")
TOPOLOGY_HINTS, TOPOLOGY_MODE = "service.kubernetes.io/topology-aware-hints", "service.kubernetes.io/topology-mode"
_MAX_AFFINITY_S = 86400
_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges"
_DUAL_STACK = "must be 'RequireDualStack' or 'PreferDualStack'"
_ONLY_BALANCERS = "may only be used when `type` is 'LoadBalancer'"


def is_external(spec: Spec) -> bool:
    """Whether clients outside the cluster can reach the Service, so that it has an externalTrafficPolicy."""
    return spec.get("type") in ("LoadBalancer", "NodePort") or (
        spec.get("type") == "ClusterIP" and bool(spec.get("externalIPs"))
    )


def needs_health_check(spec: Spec) -> bool:
    """Whether load balancers ask each node if it has a Pod of the Service."""
    return spec.get("type") == "LoadBalancer" and spec.get("externalTrafficPolicy") == "Local"


def is_headless(spec: Spec) -> bool:
    """Whether the Service has no address."""
    return _addresses(spec) == ["None"]


def is_only_name(spec: Spec) -> bool:
    """Whether the Service has neither an address nor a selector, so that the cluster's IP families do not matter."""
    return is_headless(spec) and not spec.get("selector")


def _addresses(spec: Spec) -> list[str]:
    """``clusterIPs``; a client may give only the older ``clusterIP``."""
    return list(spec.get("clusterIPs") or ([spec["clusterIP"]] if spec.get("clusterIP") else ()))


def service(obj: Mapping[str, Any]) -> list[StatusCause]:
    """Validates a Service. Kubernetes looks at its addresses first, and no further if they are wrong."""
    spec: Spec = obj.get("spec") or {}
    if wrong := _cluster_addresses(spec):
        return wrong
    kind, ports, headless, causes = spec.get("type", ""), spec.get("ports") or (), is_headless(spec), _topology(obj)
    if not ports and not headless and kind != "ExternalName":
        causes.append(required("spec.ports"))
    if headless and kind in ("LoadBalancer", "NodePort"):
        causes.append(invalid("spec.clusterIPs[0]", "None", f"may not be set to 'None' for {kind} services"))
    causes += _external_name(spec) if kind == "ExternalName" else []
    causes += _ports(ports) + names.labels("spec.selector", spec.get("selector")) + _affinity(spec)
    for index, address in enumerate(spec.get("externalIPs") or ()):
        causes += by_rule(f"spec.externalIPs[{index}]", address, addresses.external_address)
    causes += choice(kind, TYPES, "spec.type") + _taken_ports(ports, kind) + _source_ranges(obj, spec)
    causes += _load_balancer(spec) + _external_traffic(spec)
    causes += one_of("spec.internalTrafficPolicy", spec.get("internalTrafficPolicy"), TRAFFIC_POLICIES)
    return causes + one_of("spec.trafficDistribution", spec.get("trafficDistribution"), DISTRIBUTIONS)


def _topology(obj: Mapping[str, Any]) -> list[StatusCause]:
    annotations = annotations_of(obj)
    mode, hints = annotations.get(TOPOLOGY_MODE), annotations.get(TOPOLOGY_HINTS)
    if mode is None or hints is None or mode == hints:
        return []
    detail = f"must match annotations[{TOPOLOGY_HINTS}] when both are specified"
    return [invalid(f"metadata.annotations[{TOPOLOGY_MODE}]", mode, detail)]


def update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """What may not change, except from or to ``ExternalName``."""
    fresh, stored = new.get("spec") or {}, old.get("spec") or {}
    causes: list[StatusCause] = []
    if _cluster_addresses(fresh) and not _cluster_addresses(stored):
        return causes
    if "ExternalName" not in (fresh.get("type"), stored.get("type")):
        if released := _released(fresh, stored):
            return released
        causes += _kept_addresses(fresh, stored) + _kept_families(fresh, stored)
    if fresh.get("type") == stored.get("type") == "LoadBalancer":
        if fresh.get("loadBalancerClass") != stored.get("loadBalancerClass"):
            given = fresh.get("loadBalancerClass")
            causes.append(invalid("spec.loadBalancerClass", given, "may not change once set"))
        both = needs_health_check(fresh) and needs_health_check(stored)
        if both and fresh.get("healthCheckNodePort") != stored.get("healthCheckNodePort"):
            causes.append(forbidden("spec.healthCheckNodePort", IMMUTABLE))
    return causes


def _released(fresh: Spec, stored: Spec) -> list[StatusCause]:
    policy = fresh.get("ipFamilyPolicy")
    return [
        invalid("spec.ipFamilyPolicy", policy, f"must be 'SingleStack' to release the secondary {what}")
        for what, field in (("cluster IP", "clusterIPs"), ("IP family", "ipFamilies"))
        if policy != "SingleStack" and 0 < len(fresh.get(field) or ()) < len(stored.get(field) or ())
    ]


def _kept_addresses(fresh: Spec, stored: Spec) -> list[StatusCause]:
    before, after = _addresses(stored), _addresses(fresh)
    if is_headless(stored) and is_headless(fresh):
        return []
    if before and not after:
        return [invalid("spec.clusterIPs[0]", None, "primary clusterIP can not be unset")]
    return [
        invalid(f"spec.clusterIPs[{index}]", after, "may not change once set")
        for index, (one, other) in enumerate(zip(before, after, strict=False)) if one != other
    ]


def _kept_families(fresh: Spec, stored: Spec) -> list[StatusCause]:
    before, after = stored.get("ipFamilies") or (), fresh.get("ipFamilies") or ()
    if is_headless(stored) or is_headless(fresh) or not before or not after or before[0] == after[0]:
        return []
    return [invalid("spec.ipFamilies[0]", after, "may not change once set")]


def protocols(port: Spec, path: str, between: Sequence[StatusCause] = ()) -> list[StatusCause]:
    """Checks ``protocol`` and ``appProtocol`` of a port; ``between``: errors to list between theirs."""
    causes = [*choice(port.get("protocol", "TCP"), PROTOCOLS, f"{path}.protocol"), *between]
    spoken = port.get("appProtocol")
    return causes if spoken is None else causes + by_rule(f"{path}.appProtocol", spoken, names.qualified)


def _external_name(spec: Spec) -> list[StatusCause]:
    given = {**spec, "clusterIPs": _addresses(spec) or None}
    causes = [
        forbidden(f"spec.{field}", "may not be set for ExternalName services")
        for field in ("clusterIPs", "ipFamilies", "ipFamilyPolicy") if given.get(field) is not None
    ]
    return causes + named("spec.externalName", str(spec.get("externalName") or "").removesuffix("."), names.subdomain)


def _cluster_addresses(spec: Spec) -> list[StatusCause]:
    """``clusterIP``, ``clusterIPs``, ``ipFamilies`` and ``ipFamilyPolicy``."""
    if spec.get("type") == "ExternalName":
        return []
    listed, first, families = _addresses(spec), spec.get("clusterIP"), spec.get("ipFamilies") or ()
    causes = list[StatusCause]()
    if first and listed[0] != first:
        causes.append(invalid("spec.clusterIPs", listed, "first value must match `clusterIP`"))
    elif listed and not first:
        causes.append(invalid("spec.clusterIPs", listed, "must be empty when `clusterIP` is not specified"))
    for index, family in enumerate(families):
        path = f"spec.ipFamilies[{index}]"
        causes += one_of(path, family, FAMILIES)
        if family in families[:index]:
            causes.append(duplicate(path, family))
    causes += one_of("spec.ipFamilyPolicy", spec.get("ipFamilyPolicy"), FAMILY_POLICIES)
    if listed[:1] == ["None"]:
        detail = "'None' must be the first and only value"
        causes += [] if len(listed) == 1 else [invalid("spec.clusterIPs", listed, detail)]
        return causes or _single_stack(spec)
    wrong = [
        cause for index, address in enumerate(listed)
        for cause in by_rule(f"spec.clusterIPs[{index}]", address, addresses.address)
    ]
    causes += wrong
    if len(listed) > 2:
        causes.append(invalid("spec.clusterIPs", listed, "may only hold up to 2 values"))
    causes += [] if wrong else _matching_families(listed, families if first else ())
    return causes or _single_stack(spec)


def _single_stack(spec: Spec) -> list[StatusCause]:
    return [
        invalid("spec.ipFamilyPolicy", "SingleStack", f"{_DUAL_STACK} when multiple {what} are specified")
        for what, field in (("cluster IPs", "clusterIPs"), ("IP families", "ipFamilies"))
        if spec.get("ipFamilyPolicy") == "SingleStack" and len(spec.get(field) or ()) == 2
    ]


def _matching_families(listed: Sequence[str], families: Sequence[str]) -> list[StatusCause]:
    own = [family_of(address) for address in listed]
    causes = []
    if len(own) > 1 and len(set(own)) == 1:
        causes.append(invalid("spec.clusterIPs", listed, "may specify no more than one IP for each IP family"))
    for index, (address, is_one, wanted) in enumerate(zip(listed, own, families, strict=False)):
        if wanted in FAMILIES and is_one != wanted:
            detail = f"expected an {wanted} value as indicated by `ipFamilies[{index}]`"
            causes.append(invalid(f"spec.clusterIPs[{index}]", address, detail))
    return causes


def _ports(ports: Sequence[Spec]) -> list[StatusCause]:
    causes: list[StatusCause] = []
    taken = list[str]()
    for index, port in enumerate(ports):
        path, name = f"spec.ports[{index}]", port.get("name", "")
        if name or len(ports) > 1:
            causes += named(f"{path}.name", name, names.label)
        if name and name in taken:
            causes.append(duplicate(f"{path}.name", name))
        taken.append(name)
        number = port.get("port") or 0
        causes += port_number_or_name(number, f"{path}.port")
        causes += protocols(port, path, port_number_or_name(port.get("targetPort", number), f"{path}.targetPort"))
    return causes


def _taken_ports(ports: Sequence[Spec], kind: str) -> list[StatusCause]:
    """Ports that are given twice, or that this type of Service does not have."""
    on_nodes = [(port.get("protocol", "TCP"), port.get("nodePort")) for port in ports]
    served = [(port.get("protocol", "TCP"), port.get("port") or 0) for port in ports]
    causes = [
        forbidden(f"spec.ports[{index}].nodePort", "may not be used when `type` is 'ClusterIP'")
        for index, (_, number) in enumerate(on_nodes) if number and kind == "ClusterIP"
    ]
    causes += [
        duplicate(f"spec.ports[{index}].nodePort", each[1])
        for index, each in enumerate(on_nodes) if each[1] and each in on_nodes[:index]
    ]
    for index, each in enumerate(served):
        if each in served[:index]:
            shown = {"Name": "", "Protocol": each[0], "AppProtocol": None, "Port": each[1], "TargetPort": 0}
            causes.append(duplicate(f"spec.ports[{index}]", {**shown, "NodePort": 0}))
    return causes


def _affinity(spec: Spec) -> list[StatusCause]:
    kind, field, config = spec.get("sessionAffinity"), "spec.sessionAffinityConfig", spec.get("sessionAffinityConfig")
    causes = choice(kind, AFFINITIES, "spec.sessionAffinity")
    if kind != "ClientIP":
        detail = "must not be set when session affinity is None"
        return [*causes, forbidden(field, detail)] if config is not None and kind == "None" else causes
    timeout_s = ((config or {}).get("clientIP") or {}).get("timeoutSeconds")
    if timeout_s is None:
        return [*causes, required(f"{field}.clientIP.timeoutSeconds", "when session affinity type is ClientIP")]
    if 0 < timeout_s <= _MAX_AFFINITY_S:
        return causes
    detail = f"must be greater than 0 and less than {_MAX_AFFINITY_S}"
    return [*causes, invalid(f"{field}.clientIP.timeoutSeconds", timeout_s, detail)]


def _source_ranges(obj: Mapping[str, Any], spec: Spec) -> list[StatusCause]:
    """Which clients a load balancer lets in."""
    listed, annotation = spec.get("loadBalancerSourceRanges") or (), annotations_of(obj).get(_RANGES)
    if not listed and annotation is None:
        return []
    field = "spec.LoadBalancerSourceRanges" if listed else f"metadata.annotations[{_RANGES}]"
    causes = [] if spec.get("type") == "LoadBalancer" else [forbidden(field, _ONLY_BALANCERS)]
    for index, text in enumerate(listed or (annotation.split(",") if annotation and annotation.strip() else ())):
        where = f"{field}[{index}]" if listed else field
        causes += by_rule(where, text.strip(), addresses.network)
    return causes


def _load_balancer(spec: Spec) -> list[StatusCause]:
    """Fields that only a Service of type LoadBalancer has."""
    chosen = spec.get("loadBalancerClass")
    if spec.get("type") == "LoadBalancer":
        return [] if chosen is None else by_rule("spec.loadBalancerClass", chosen, names.qualified)
    fields = ("allocateLoadBalancerNodePorts", "loadBalancerClass")
    return [forbidden(f"spec.{field}", _ONLY_BALANCERS) for field in fields if spec.get(field) is not None]


def status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Where a load balancer can be reached."""
    path, causes = "status.loadBalancer.ingress", list[StatusCause]()
    ingress = dig(new, "status", "loadBalancer", "ingress", default=())
    if ingress and dig(new, "spec", "type") != "LoadBalancer":
        return [forbidden(path, "may only be used when `spec.type` is 'LoadBalancer'")]
    for index, one in enumerate(ingress):
        address, mode, host = one.get("ip") or "", one.get("ipMode"), one.get("hostname") or ""
        causes += by_rule(f"{path}[{index}].ip", address, addresses.address) if address else []
        if mode is not None and not address:
            causes.append(forbidden(f"{path}[{index}].ipMode", "may not be specified when `ip` is not set"))
        causes += one_of(f"{path}[{index}].ipMode", mode, ("Proxy", "VIP")) if address else []
        causes += host_name(f"{path}[{index}].hostname", host) if host else []
    return causes


def host_name(field: str, host: str) -> list[StatusCause]:
    """The name of a machine, which is no address."""
    causes = by_rule(field, host, names.subdomain)
    if addresses.parsed(host) is not None:
        causes.append(invalid(field, host, "must be a DNS name, not an IP address"))
    return causes


def _external_traffic(spec: Spec) -> list[StatusCause]:
    causes: list[StatusCause] = []
    field, policy, health = "spec.externalTrafficPolicy", spec.get("externalTrafficPolicy"), "spec.healthCheckNodePort"
    if not is_external(spec):
        if policy:
            causes.append(invalid(field, policy, "may only be set for externally-accessible services"))
    else:
        causes += choice(policy or "", TRAFFIC_POLICIES, field)
    port = spec.get("healthCheckNodePort")
    if port and not needs_health_check(spec):
        detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
        causes.append(invalid(health, port, detail))
    elif port:
        causes += port_number_or_name(port, health)
    return causes
