"""Rules for ports, name resolution and Services."""

import re

from orrery.check.fields.context import (
    LOOPBACK,
    InputWorkload,
    Remark,
    RoutineRemark,
    UsedField,
    program_of,
    settings_of,
)
from orrery.kernel import localized
from orrery.machinery.objects import dig, key_of
from orrery.run.facts.traffic.named_services import addresses_in, services_at

NODE_PORTS = range(30_000, 32_768)
LOOPBACK_SETTING = re.compile(
    r"(?im)(?:(?<!\S)(?:-b|--?(?:(?:web|http|server)[-.])?(?:host|bind|listen|addr|address|ip)(?:[-_](?:addr|address|ip))?"
    r"|runserver)[= ]|^(?:(?:server|http|app|uvicorn|flask_run)_)?(?:host|bind|listen|addr|address|aspnetcore_urls)"
    r"(?:_(?:addr|address|host))?=)(?:http://)?(?:127\.0\.0\.1|localhost|\[::1\])(?::(?P<port>\d{1,5}))?(?![\w.,:])"
)
RESOLVES_ONCE = re.compile(r"nginx|openresty|haproxy")
_UPSTREAM = re.compile(r"\b(?:\w{1,10}_pass|server) [^;{\n]{1,300}")
_RESOLVES_AGAIN = re.compile(r"\$| resolve(?:rs)?\b")  # a variable, or an option of the server
_TOPOLOGY_ANNOTATIONS = ("service.kubernetes.io/topology-mode", "service.kubernetes.io/topology-aware-hints")
_FIXED_ADDRESS = RoutineRemark(localized(
    "Fixed cluster IPs and node ports are assumed to be available in your cluster.",
))


def _is_undeclared(field: UsedField, workload: InputWorkload, port: object) -> bool:
    """Returns whether a workload declares ports, but neither they nor its configuration mention this port number."""
    if not isinstance(port, int) or not workload.ports or str(port) in _port_numbers(workload):
        return False
    return not re.search(rf"(?<!\d){port}(?!\d)", field.input.configuration_of(workload))


def _port_numbers(workload: InputWorkload) -> list[str]:
    """Returns the distinct port numbers that a workload's containers declare."""
    return [*dict.fromkeys(str(each.get("containerPort")) for each in workload.ports)]


def undeclared_probe_port(field: UsedField) -> Remark:
    """Notes a probe of a port that the program may not open. In a dump, the Pods' readiness has settled this."""
    port = field.value.get("port")
    if field.owner.is_exported or "host" in field.value or "ports" not in field.container:
        return None
    if not _is_undeclared(field, field.owner, port):
        return None
    return localized(
        "container {name} is probed on port {port}, but the Pod declares only {ports}; the probe fails unless the "
        "real program listens there too",
        name=field.container_name, port=port, ports=_port_numbers(field.owner),
    )


def unknown_liveness_port(field: UsedField) -> Remark:
    """Notes a liveness probe whose named port does not exist. The kubelet never runs such a probe."""
    port = dig(field.value, "httpGet", "port") or dig(field.value, "tcpSocket", "port")
    if not isinstance(port, str) or any(each.get("name") == port for each in field.container.get("ports", ())):
        return None
    return localized(
        "container {name} has no port named {port}, so its livenessProbe cannot detect a hung program",
        name=field.container_name, port=port,
    )


def shared_port(field: UsedField) -> Remark:
    """Notes a port that several containers of one Pod declare."""
    wanted = field.value, field.parent.get("protocol", "TCP")
    names = [
        each.get("name", "") for each in field.owner.running
        if any((port.get("containerPort"), port.get("protocol", "TCP")) == wanted for port in each.get("ports", ()))
    ]
    if len(names) < 2 or field.owner.is_exported:
        return None
    return localized(
        "several containers ({names}) declare containerPort {port}, but only one of them can listen on it",
        names=names, port=field.value,
    )


def loopback_server(field: UsedField) -> Remark:
    """Notes a container that receives a Service's requests, but seems to listen only on the loopback address."""
    for found in LOOPBACK_SETTING.finditer(settings_of(field.container)):
        ports = [port for each in field.input.services_of(field.owner) for port in each["spec"].get("ports", ())]
        targets = [port.get("targetPort") or port.get("port") for port in ports]
        served = [
            each.get("containerPort") for each in field.container.get("ports", ())
            if each.get("name") in targets or each.get("containerPort") in targets
        ] + (targets if len(field.owner.running) == 1 else [])
        if served and (not found["port"] or int(found["port"]) in served):
            return localized(
                "container {name} sets {setting}; if it listens only on that address, its Service cannot reach it",
                name=field.container_name, setting=found[0],
            )
    return None


def without_cluster_dns(field: UsedField) -> Remark:
    """Notes a Pod that uses a Service's name although its DNS policy bypasses the cluster's DNS."""
    is_on_host = field.value == "ClusterFirst" and field.parent.get("hostNetwork")
    if not is_on_host and field.value != "Default":
        return None
    text = field.input.configuration_of(field.owner)
    names = [*field.input.services_named_in(text, field.owner.namespace)]
    names += (each.host for each in addresses_in(text) if each.host.endswith(".svc"))
    if not names:
        return None
    return localized(
        "with dnsPolicy: {policy}, the Pods use the node's DNS servers, which may not resolve the Service {name}",
        policy="ClusterFirst + hostNetwork" if is_on_host else field.value, name=names[0],
    )


def stale_addresses(field: UsedField) -> Remark:
    """Notes a proxy that looks up a headless Service only once, although its addresses change with its Pods."""
    if not RESOLVES_ONCE.search(program_of(field.container)):
        return None
    text = re.sub(r"#.*", "", field.input.configuration_of(field.owner))
    if re.search(r"default-server .{0,300}resolvers ", text):
        return None
    upstreams = (line for line in _UPSTREAM.findall(text) if not _RESOLVES_AGAIN.search(line))
    for host in (each.host for line in upstreams for each in addresses_in(line)):
        for namespace, _, name in (key.partition("/") for key in services_at(host, field.owner.namespace)):
            if dig(field.input.find(namespace, "Service", name), "spec", "clusterIP") == "None":
                return localized(
                    "container {name} looks up the headless Service {service} only as it starts, so it may keep "
                    "using the addresses of Pods that have been replaced",
                    name=field.container_name, service=name,
                )
    return None


def dns_config(field: UsedField) -> Remark:
    """Notes custom resolver settings, and singles out name servers that replace the cluster's."""
    if field.parent.get("dnsPolicy") == "None":
        return localized(
            "dnsConfig replaces the cluster's DNS with {servers}, which may be down or unable to resolve Services",
            servers=field.value.get("nameservers", []),
        )
    return RoutineRemark(localized(
        "Names are assumed to resolve with the settings in dnsConfig.",
    )) if field.value else None


def host_alias(field: UsedField) -> Remark:
    """Notes a host name that is tied to a fixed address outside the Pod."""
    if (address := field.value.get("ip", "")) in LOOPBACK:
        return None
    return localized(
        "hostAliases ties {names} to {address}, so requests fail if that address changes or goes down",
        names=field.value.get("hostnames", []), address=address,
    )


def governing_service(field: UsedField) -> Remark:
    """Notes a StatefulSet whose Pods are addressed by names that its serviceName does not provide."""
    owner, index = field.owner, field.input
    member = re.compile(rf"(?<![-\w]){re.escape(owner.name)}-\d+\.([a-z][-a-z0-9]*)|[)}}]\.{re.escape(field.value)}\b")
    texts = (index.configuration_of(owner), *(each.settings for each in index.workloads.get(owner.namespace, ())))
    service = index.find(owner.namespace, "Service", field.value)
    for name in (each or field.value for text in texts for each in member.findall(text)):
        if name != field.value and index.find(owner.namespace, "Service", name) and name != owner.namespace:
            return localized(
                "its Pods are addressed through the Service {used}, but serviceName is {name}, so those names do not "
                "resolve",
                used=name, name=field.value,
            )
        if name == field.value and dig(service, "spec", "clusterIP") != "None":
            return localized(
                "serviceName is {name}, but the input has no headless Service of that name, so the names of its Pods "
                "may not resolve",
                name=name,
            )
    return None


def target_port(field: UsedField) -> Remark:
    """Notes a Service port whose number or protocol differs from what the Pods declare."""
    target, protocol = field.value.get("targetPort") or field.value.get("port", 0), field.value.get("protocol", "TCP")
    for workload in field.input.behind(field.owner.document):
        ports = (each for each in workload.ports if target in (each.get("name"), each.get("containerPort")))
        if (declared := [each.get("protocol", "TCP") for each in ports]) and protocol not in declared:
            return localized(
                "it sends {protocol} to port {port}, which {name} declares as {declared}, so requests may be lost",
                protocol=protocol, port=target, name=workload.name, declared=declared,
            )
        is_routed = dig(field.owner.document, "spec", "clusterIP") != "None"
        if is_routed and _is_undeclared(field, workload, target):
            return localized(
                "its targetPort is {port}, but {name} declares only {ports}; requests fail unless the real program "
                "listens there too",
                port=target, name=workload.name, ports=_port_numbers(workload),
            )
    return None


def partly_named_port(field: UsedField) -> Remark:
    """Notes a named targetPort that only some of the selected servers have."""
    target, behind = field.value.get("targetPort"), field.input.behind(field.owner.document)
    lacking = [each for each in behind if all(port.get("name") != target for port in each.ports)]
    if not isinstance(target, str) or len(lacking) == len(behind) or not any(each.ports for each in lacking):
        return None
    return localized(
        "it also selects {name}, which has no port named {port} and therefore gets none of that port's requests",
        name=next(each.name for each in lacking if each.ports), port=target,
    )


def unrelated_backends(field: UsedField) -> Remark:
    """Notes a Service that sends requests to workloads of different kinds. A canary resembles the main workload."""
    targets = [each.get("targetPort", 0) for each in field.parent.get("ports", ())]
    backends = {
        (each.kind in ("Job", "CronJob"), bool(each.ports), *map(program_of, each.running[:1])): each
        for each in field.input.behind(field.owner.document)
        if any(isinstance(one, int) or any(port.get("name") == one for port in each.ports) for one in targets)
    }
    if len(backends) < 2:
        return None
    one, other, *_ = (f"{each.kind} {each.name}" for each in backends.values())
    return localized(
        "its selector matches both {one} and {other}, so some requests may reach Pods that cannot serve them",
        one=one, other=other,
    )


def versioned_selector(field: UsedField) -> Remark:
    """Notes a selector that changes with every release. The simulated rollouts keep the Pods' labels."""
    for label in (each for each in ("app.kubernetes.io/version", "helm.sh/chart", "chart") if each in field.value):
        return localized(
            "its selector includes {label}, so a new version leaves it without endpoints until a new Pod is ready",
            label=label,
        )
    return None


def node_port(field: UsedField) -> Remark:
    """Notes a fixed node port that the API server may refuse to allocate."""
    if field.owner.is_exported or not field.value:
        return None
    if other := next((each for each in field.input.node_ports[field.value] if each is not field.owner.document), None):
        return localized(
            "the Service {name} also asks for nodePort {port}, so the API server will reject one of the two",
            name=key_of(other), port=field.value,
        )
    if field.value not in NODE_PORTS:
        return localized(
            "nodePort {port} is outside the default range, so the API server may reject the Service", port=field.value,
        )
    return _FIXED_ADDRESS


def fixed_cluster_ip(field: UsedField) -> Remark:
    """Notes a cluster IP that a manifest chooses for itself."""
    return None if field.owner.is_exported or field.value in ("None", ["None"]) else _FIXED_ADDRESS


def external_ips(field: UsedField) -> Remark:
    """Notes external addresses, which Kubernetes does not move between nodes."""
    return localized(
        "its externalIPs ({addresses}) were ignored; if an address belongs to one node, it is lost with that node",
        addresses=field.value,
    )


def required_ipv6(field: UsedField) -> Remark:
    """Notes a manifest that only a cluster with IPv6 accepts."""
    if field.owner.is_exported or not (field.value == "RequireDualStack" or "IPv6" in field.value):
        return None
    return localized(
        "its ipFamilies or ipFamilyPolicy require IPv6, which was not simulated; an IPv4-only cluster rejects it",
    )


def load_balancer(field: UsedField) -> Remark:
    """Notes a Service that receives requests from outside the cluster."""
    if field.parent.get("type") not in ("LoadBalancer", "NodePort"):
        return None
    return RoutineRemark(localized(
        "External load balancers are assumed to be set up correctly and to deregister Pods and nodes promptly. A real "
        "one may take 30 s or more, which calls for a longer preStop hook.",
    ))


def local_external_traffic(field: UsedField) -> Remark:
    """Notes node-local external traffic without a load balancer, whose health check would find the right nodes."""
    if field.value != "Local" or field.parent.get("type") == "LoadBalancer":
        return None
    return localized(
        "with externalTrafficPolicy: Local, a node without a ready Pod drops requests, and external clients may keep "
        "using that node",
    )


def session_affinity(field: UsedField) -> Remark:
    """Notes a Service that keeps each client on one Pod."""
    if field.parent.get("sessionAffinity") != "ClientIP" or not field.input.behind(field.owner.document):
        return None
    return localized(
        "sessionAffinity: ClientIP keeps each client on one Pod, which may overload that Pod or lose sessions when it "
        "stops",
    )


def nearby_traffic(field: UsedField) -> Remark:
    """Notes a Service that prefers endpoints close to the client."""
    return localized(
        "{field}: {value} keeps requests close to their clients, which may overload the few Pods there; load is not "
        "simulated",
        field=field.name, value=field.value,
    )


def topology_hints(field: UsedField) -> Remark:
    """Notes an annotation that works like trafficDistribution."""
    for name in _TOPOLOGY_ANNOTATIONS if field.owner.kind == "Service" else ():
        if field.value.get(name, "").lower() == "auto":
            return nearby_traffic(field._replace(name=name, value=field.value[name]))
    return None
