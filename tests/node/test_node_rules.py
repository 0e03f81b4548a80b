"""The rules that kube-proxy writes."""

from typing import Any

import kube

from orrery.node.proxy import Endpoint, ProxyConfig, RuleTable, build_rules, choose
from orrery.node.proxy.iptables import save, tables
from orrery.node.proxy.rules import changed


def saved(table: RuleTable, name: str, **config: Any) -> str:
    """One table of iptables on the node 10.0.0.21."""
    return save({name: tables(table, "10.0.0.21", ProxyConfig(**config))[name]})


def service(name: str = "web", ip: str = "10.96.0.10", **spec: Any) -> Any:
    ports = [{"name": "http", "port": 80, "targetPort": 8080, "protocol": "TCP"}]
    return kube.service(name, **{"clusterIP": ip, "ports": ports, "type": "ClusterIP", **spec})


def endpoint(ip: str, node: str = "worker-1", **conditions: bool) -> Any:
    return {"addresses": [ip], "nodeName": node, "conditions": {"ready": True, **conditions}}


def slice_of(*endpoints: Any, name: str = "web") -> Any:
    labels = {"kubernetes.io/service-name": name}
    return {
        "metadata": {"name": f"{name}-abc", "namespace": "default", "labels": labels},
        "ports": [{"name": "http", "port": 8080, "protocol": "TCP"}],
        "endpoints": list(endpoints),
    }


def route(table: RuleTable, ip: str, port: int, draw: float, *, at_node: bool = False) -> Endpoint | None:
    """The endpoint that a packet is sent to; None if it is rejected."""
    found = table.match(ip, port, at_node=at_node)
    assert found is not None
    jump = choose(found[0].jumps, draw)
    return None if jump is None else jump.endpoint


IPS = ["10.244.1.2", "10.244.2.2", "10.244.3.2", "10.244.4.2"]


def test_every_endpoint_is_equally_likely() -> None:
    table = build_rules([service()], [slice_of(*map(endpoint, IPS))], "worker-1")
    rules = table.services["default/web:http"]
    assert [round(jump.probability, 3) for jump in rules.jumps] == [0.25, 0.333, 0.5, 1.0]
    chosen = [route(table, "10.96.0.10", 80, (step + 0.5) / 400) for step in range(400)]
    assert {ip: sum(c is not None and c.ip == ip for c in chosen) for ip in IPS} == dict.fromkeys(IPS, 100)


def test_endpoints_of_several_slices_are_merged() -> None:
    table = build_rules([service()], [slice_of(endpoint(IPS[0])), slice_of(endpoint(IPS[1]), endpoint(IPS[0]))], "n")
    assert [j.endpoint.ip for j in table.services["default/web:http"].jumps] == IPS[:2]


def test_a_port_without_a_number_has_no_endpoints() -> None:
    item = slice_of(endpoint(IPS[0])) | {"ports": [{"name": "http"}]}
    assert not build_rules([service()], [item], "n").services["default/web:http"].jumps


def test_only_the_first_ipv4_address_of_an_endpoint_counts() -> None:
    others = [slice_of(endpoint(ip)) | {"addressType": kind} for ip, kind in (("fd00::1", "IPv6"), ("a.b", "FQDN"))]
    items = [slice_of({"addresses": IPS[:2]}, endpoint("10.244.1.20")), *others]
    rules = build_rules([service(externalIPs=["2001:db8::1"])], items, "n").services["default/web:http"]
    assert [jump.endpoint.ip for jump in rules.jumps] == ["10.244.1.20", IPS[0]], "in the order of their texts"
    assert not rules.is_external


def test_source_ranges_are_networks_that_exclude_somebody() -> None:
    def sources(*blocks: str, balancer: str = "203.0.113.50") -> list[str]:
        obj = service(loadBalancerSourceRanges=[*blocks])
        obj["status"] = {"loadBalancer": {"ingress": [{"ip": balancer}]}}
        text = saved(build_rules([obj], [slice_of(endpoint(IPS[0]))], "n"), "nat")
        return [line.split()[3] for line in text.splitlines() if line.startswith("-A KUBE-FW-") and " -s " in line]

    assert sources(" 192.0.2.7/24", "fd00::/8") == ["192.0.2.0/24"]
    assert sources("10.0.0.0/24") == ["10.0.0.0/24", "203.0.113.50/32"], "the node may send from that address"
    assert sources("192.0.2.0/24", "0.0.0.0/0") == sources("192.0.2.0/24", balancer="") == []


def test_a_service_without_endpoints_rejects_packets() -> None:
    table = build_rules([service()], [], "worker-1")
    assert route(table, "10.96.0.10", 80, 0.5) is None
    assert (
        '-A KUBE-SERVICES -d 10.96.0.10/32 -p tcp -m comment --comment "default/web:http has no endpoints" '
        "-m tcp --dport 80 -j REJECT --reject-with icmp-port-unreachable\n"
    ) in saved(table, "filter")


def test_an_address_without_a_service_matches_no_rule() -> None:
    assert build_rules([], [], "n").match("10.96.0.10", 80) is None


def test_endpoints_that_are_not_ready_get_no_traffic() -> None:
    table = build_rules([service()], [slice_of(endpoint(IPS[0], ready=False), endpoint(IPS[1]))], "n")
    assert route(table, "10.96.0.10", 80, 0.1) == Endpoint(IPS[1], 8080, "worker-1")


def test_terminating_endpoints_are_used_while_none_is_ready() -> None:
    leaving = endpoint(IPS[0], ready=False, terminating=True)  # it serves unless it says otherwise
    assert route(build_rules([service()], [slice_of(leaving)], "n"), "10.96.0.10", 80, 0.1) is not None


def test_an_internal_policy_of_local_keeps_traffic_on_the_node() -> None:
    items = [slice_of(endpoint(IPS[0], "worker-1"), endpoint(IPS[1], "worker-2"))]
    table = build_rules([service(internalTrafficPolicy="Local")], items, "worker-2")
    assert [j.endpoint.ip for j in table.services["default/web:http"].jumps] == [IPS[1]]


def test_an_internal_policy_of_local_drops_packets_without_a_local_endpoint_but_allows_external_traffic() -> None:
    items = [slice_of(endpoint(IPS[0], "worker-1"))]
    table = build_rules([service(internalTrafficPolicy="Local", externalIPs=["192.0.2.80"])], items, "worker-2")
    rules = table.services["default/web:http"]
    assert rules.jumps == () and rules.exist and "has no local endpoints" in saved(table, "filter")
    assert [jump.endpoint.ip for jump in rules.cluster] == IPS[:1]


def test_an_internal_policy_of_local_uses_terminating_endpoints_if_the_node_has_no_others() -> None:
    leaving = endpoint(IPS[1], "worker-2", ready=False, serving=True, terminating=True)
    items = [slice_of(endpoint(IPS[0], "worker-1"), leaving)]
    table = build_rules([service(internalTrafficPolicy="Local")], items, "worker-2")
    assert [j.endpoint.ip for j in table.services["default/web:http"].jumps] == [IPS[1]]


def test_an_external_policy_of_local_applies_only_to_external_traffic() -> None:
    items = [slice_of(endpoint(IPS[0], "worker-1"), endpoint(IPS[1], "worker-2"))]
    rules = build_rules([service(externalTrafficPolicy="Local")], items, "worker-2").services["default/web:http"]
    assert [jump.endpoint.ip for jump in rules.jumps] == IPS[:2]
    assert [jump.endpoint.ip for jump in rules.local] == [IPS[1]]


def test_a_node_port_uses_the_same_chain() -> None:
    the_service = service(type="NodePort")
    the_service["spec"]["ports"][0]["nodePort"] = 30080
    table = build_rules([the_service], [slice_of(endpoint(IPS[0]))], "worker-1")
    assert route(table, "10.0.0.21", 30080, 0.1, at_node=True) == Endpoint(IPS[0], 8080, "worker-1")


def test_headless_services_have_no_rules() -> None:
    assert build_rules([service(ip="None")], [slice_of(endpoint(IPS[0]))], "n").services == {}


def test_only_changed_services_are_reported() -> None:
    old = build_rules([service(), service("api", "10.96.0.11")], [slice_of(endpoint(IPS[0]))], "n")
    new = build_rules([service()], [slice_of(endpoint(IPS[0]), endpoint(IPS[1]))], "n")
    difference = changed(old, new)
    assert list(difference) == ["default/web:http", "default/api:http"]
    assert difference["default/api:http"] is None


def test_chain_names_are_stable_hashes() -> None:
    table = build_rules([service()], [slice_of(endpoint(IPS[0]))], "n")
    rules = table.services["default/web:http"]
    assert rules.chain.startswith("KUBE-SVC-") and len(rules.chain) == 25
    assert table == build_rules([service()], [slice_of(endpoint(IPS[0]))], "n")


def test_hints_keep_traffic_on_the_node_or_else_in_its_zone() -> None:
    places = (("n1", "a"), ("n2", "a"), ("n3", "b"))
    hinted = [
        {**endpoint(ip, node), "hints": {"forNodes": [{"name": node}], "forZones": [{"name": zone}]}}
        for ip, (node, zone) in zip(IPS, places, strict=False)
    ]
    for node, zone, used in (("n2", "a", IPS[1:2]), ("n4", "a", IPS[:2]), ("n4", "c", IPS[:3])):
        table = build_rules([service()], [slice_of(*hinted)], node, zone)
        assert [jump.endpoint.ip for jump in table.services["default/web:http"].jumps] == used
