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
    "고정된 클러스터 IP와 노드 포트를 실제 클러스터에서 쓸 수 있다고 가정합니다.",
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
        "{name} 컨테이너의 프로브는 {port} 포트를 쓰지만 Pod에 선언된 포트는 {ports}뿐입니다. 실제 프로그램이 그 "
        "포트를 열지 않으면 프로브가 실패합니다",
        name=field.container_name, port=port, ports=_port_numbers(field.owner),
    )


def unknown_liveness_port(field: UsedField) -> Remark:
    """Notes a liveness probe whose named port does not exist. The kubelet never runs such a probe."""
    port = dig(field.value, "httpGet", "port") or dig(field.value, "tcpSocket", "port")
    if not isinstance(port, str) or any(each.get("name") == port for each in field.container.get("ports", ())):
        return None
    return localized(
        "container {name} has no port named {port}, so its livenessProbe cannot detect a hung program",
        "{name} 컨테이너에 이름이 {port}인 포트가 없어서 livenessProbe가 멈춘 프로그램을 감지할 수 없습니다",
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
        "여러 컨테이너({names})가 containerPort {port}(을/를) 선언하지만 그 포트는 하나만 열 수 있습니다",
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
                "{name} 컨테이너에 {setting} 설정이 있습니다. 그 주소에서만 연결을 받으면 Service로 접근할 수 없습니다",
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
        "dnsPolicy: {policy} 설정에서는 Pod가 노드의 DNS 서버를 쓰므로 {name} Service를 조회하지 못할 수 있습니다",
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
                    "{name} 컨테이너가 헤드리스 Service {service}(을/를) 시작할 때만 조회하므로, 교체된 Pod의 옛 "
                    "주소를 계속 쓸 수 있습니다", name=field.container_name, service=name,
                )
    return None


def dns_config(field: UsedField) -> Remark:
    """Notes custom resolver settings, and singles out name servers that replace the cluster's."""
    if field.parent.get("dnsPolicy") == "None":
        return localized(
            "dnsConfig replaces the cluster's DNS with {servers}, which may be down or unable to resolve Services",
            "dnsConfig가 클러스터 DNS 대신 지정한 서버({servers})는 중단되거나 Service를 조회하지 못할 수 있습니다",
            servers=field.value.get("nameservers", []),
        )
    return RoutineRemark(localized(
        "Names are assumed to resolve with the settings in dnsConfig.",
        "dnsConfig의 설정으로 이름을 조회할 수 있다고 가정합니다.",
    )) if field.value else None


def host_alias(field: UsedField) -> Remark:
    """Notes a host name that is tied to a fixed address outside the Pod."""
    if (address := field.value.get("ip", "")) in LOOPBACK:
        return None
    return localized(
        "hostAliases ties {names} to {address}, so requests fail if that address changes or goes down",
        "hostAliases가 {names}의 주소를 고정하므로({address}) 그 주소가 바뀌거나 중단되면 요청이 실패합니다",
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
                "Pod 주소에 {used} Service를 쓰지만 serviceName은 {name}이므로 그 이름은 조회되지 않습니다",
                used=name, name=field.value,
            )
        if name == field.value and dig(service, "spec", "clusterIP") != "None":
            return localized(
                "serviceName is {name}, but the input has no headless Service of that name, so the names of its Pods "
                "may not resolve",
                "serviceName은 {name}인데 입력에 그 이름의 헤드리스 Service가 없어서 Pod 이름이 조회되지 않을 수 "
                "있습니다", name=name,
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
                "{port} 포트로 {protocol} 트래픽을 보내지만 {name}의 선언은 {declared}여서 응답이 없을 수 있습니다",
                protocol=protocol, port=target, name=workload.name, declared=declared,
            )
        is_routed = dig(field.owner.document, "spec", "clusterIP") != "None"
        if is_routed and _is_undeclared(field, workload, target):
            return localized(
                "its targetPort is {port}, but {name} declares only {ports}; requests fail unless the real program "
                "listens there too",
                "targetPort는 {port}인데 {name}에 선언된 포트는 {ports}뿐입니다. 실제 프로그램이 그 포트를 열지 않으면 "
                "요청이 실패합니다", port=target, name=workload.name, ports=_port_numbers(workload),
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
        "{name}도 선택하지만, 거기에는 이름이 {port}인 포트가 없어서 그 포트의 요청을 받지 못합니다",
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
        "셀렉터가 {one}, {other} 모두와 일치해서 일부 요청이 이를 처리할 수 없는 Pod로 갈 수 있습니다",
        one=one, other=other,
    )


def versioned_selector(field: UsedField) -> Remark:
    """Notes a selector that changes with every release. The simulated rollouts keep the Pods' labels."""
    for label in (each for each in ("app.kubernetes.io/version", "helm.sh/chart", "chart") if each in field.value):
        return localized(
            "its selector includes {label}, so a new version leaves it without endpoints until a new Pod is ready",
            "셀렉터에 {label}(이/가) 있어서 버전을 올리면 새 Pod가 준비될 때까지 엔드포인트가 없습니다", label=label,
        )
    return None


def node_port(field: UsedField) -> Remark:
    """Notes a fixed node port that the API server may refuse to allocate."""
    if field.owner.is_exported or not field.value:
        return None
    if other := next((each for each in field.input.node_ports[field.value] if each is not field.owner.document), None):
        return localized(
            "the Service {name} also asks for nodePort {port}, so the API server will reject one of the two",
            "{name} Service도 nodePort {port}(을/를) 요청하므로 API 서버가 둘 중 하나를 거부합니다",
            name=key_of(other), port=field.value,
        )
    if field.value not in NODE_PORTS:
        return localized(
            "nodePort {port} is outside the default range, so the API server may reject the Service",
            "nodePort {port}(은/는) 기본 범위 밖이어서 API 서버가 Service를 거부할 수 있습니다", port=field.value,
        )
    return _FIXED_ADDRESS


def fixed_cluster_ip(field: UsedField) -> Remark:
    """Notes a cluster IP that a manifest chooses for itself."""
    return None if field.owner.is_exported or field.value in ("None", ["None"]) else _FIXED_ADDRESS


def external_ips(field: UsedField) -> Remark:
    """Notes external addresses, which Kubernetes does not move between nodes."""
    return localized(
        "its externalIPs ({addresses}) were ignored; if an address belongs to one node, it is lost with that node",
        "externalIPs({addresses})는 무시했습니다. 주소가 한 노드에 속해 있으면 그 노드와 함께 사라집니다",
        addresses=field.value,
    )


def required_ipv6(field: UsedField) -> Remark:
    """Notes a manifest that only a cluster with IPv6 accepts."""
    if field.owner.is_exported or not (field.value == "RequireDualStack" or "IPv6" in field.value):
        return None
    return localized(
        "its ipFamilies or ipFamilyPolicy require IPv6, which was not simulated; an IPv4-only cluster rejects it",
        "ipFamilies나 ipFamilyPolicy가 요구하는 IPv6는 시뮬레이션하지 않았습니다. IPv4 전용 클러스터는 이를 거부합니다",
    )


def load_balancer(field: UsedField) -> Remark:
    """Notes a Service that receives requests from outside the cluster."""
    if field.parent.get("type") not in ("LoadBalancer", "NodePort"):
        return None
    return RoutineRemark(localized(
        "External load balancers are assumed to be set up correctly and to deregister Pods and nodes promptly. A real "
        "one may take 30 s or more, which calls for a longer preStop hook.",
        "외부 로드 밸런서가 올바르게 설정되어 있고 Pod와 노드를 바로 등록 해제한다고 가정합니다. 실제로는 30초 이상 "
        "걸릴 수 있으며, 그 경우 더 긴 preStop 훅이 필요합니다.",
    ))


def local_external_traffic(field: UsedField) -> Remark:
    """Notes node-local external traffic without a load balancer, whose health check would find the right nodes."""
    if field.value != "Local" or field.parent.get("type") == "LoadBalancer":
        return None
    return localized(
        "with externalTrafficPolicy: Local, a node without a ready Pod drops requests, and external clients may keep "
        "using that node",
        "externalTrafficPolicy가 Local이면 준비된 Pod가 없는 노드는 요청을 버리는데, 외부 클라이언트는 그 노드를 계속 "
        "쓸 수 있습니다",
    )


def session_affinity(field: UsedField) -> Remark:
    """Notes a Service that keeps each client on one Pod."""
    if field.parent.get("sessionAffinity") != "ClientIP" or not field.input.behind(field.owner.document):
        return None
    return localized(
        "sessionAffinity: ClientIP keeps each client on one Pod, which may overload that Pod or lose sessions when it "
        "stops",
        "sessionAffinity: ClientIP는 클라이언트를 한 Pod에 고정하므로 그 Pod에 부하가 몰리거나 Pod가 멈출 때 세션이 "
        "사라질 수 있습니다",
    )


def nearby_traffic(field: UsedField) -> Remark:
    """Notes a Service that prefers endpoints close to the client."""
    return localized(
        "{field}: {value} keeps requests close to their clients, which may overload the few Pods there; load is not "
        "simulated",
        "{field}: {value} 설정은 요청을 가까운 Pod로만 보내므로 일부 Pod에 부하가 몰릴 수 있습니다. 부하는 "
        "시뮬레이션하지 않습니다", field=field.name, value=field.value,
    )


def topology_hints(field: UsedField) -> Remark:
    """Notes an annotation that works like trafficDistribution."""
    for name in _TOPOLOGY_ANNOTATIONS if field.owner.kind == "Service" else ():
        if field.value.get(name, "").lower() == "auto":
            return nearby_traffic(field._replace(name=name, value=field.value[name]))
    return None
