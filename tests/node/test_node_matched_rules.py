"""The printed rules that a packet matched, in each mode of kube-proxy."""

import re
from itertools import product
from typing import Any

import pytest

from orrery.kernel import Kernel, TraceEvent
from orrery.node.events import ServiceRouted
from orrery.node.proxy import MODES, Netfilter, ProxyConfig, RuleTable, build_rules
from orrery.node.proxy.matched import NodeRules, RoutedPacket, matched_rules
from orrery.node.proxy.rules import Destination

CLUSTER_IP, NODE, POD, OUTSIDE = "10.96.0.20", "10.0.0.21", "10.244.1.9", "10.0.0.200"
EXTERNAL, BALANCER = "198.51.100.7", "203.0.113.50"


def table_with(pods: range, **spec: Any) -> RuleTable:
    """The rules of worker-1. ``pods``: the numbers of the nodes that have one."""
    about = {"name": "web", "namespace": "default", "labels": {"kubernetes.io/service-name": "web"}}
    ports = [{"port": 80, "nodePort": 30080, "protocol": "TCP"}]
    service = {"metadata": about, "spec": {"type": "NodePort", "clusterIP": CLUSTER_IP, "ports": ports, **spec},
               "status": {"loadBalancer": {"ingress": [{"ip": BALANCER}]}}}
    endpoints = [{"addresses": [f"10.244.{at}.2"], "nodeName": f"worker-{at}"} for at in pods]
    piece = {"metadata": about, "addressType": "IPv4", "ports": [{"port": 8080, "protocol": "TCP"}]}
    return build_rules([service], [piece | {"endpoints": endpoints}], "worker-1")


def node_with(table: RuleTable, config: ProxyConfig) -> tuple[Netfilter, list[TraceEvent]]:
    kernel, seen = Kernel(3), list[TraceEvent]()
    netfilter = Netfilter(kernel.add_host("worker-1", ip=NODE, role="worker"))
    kernel.trace.subscribe(seen.append)
    netfilter.restore(table, config)
    return netfilter, seen


def routed(
    mode: str, client: str, to: str, *, port: int = 0, times: int = 1, pods: int = 2, **spec: Any
) -> ServiceRouted:
    """The last decision of worker-1, which has the first of the Service's Pods."""
    netfilter, seen = node_with(table_with(range(1, pods + 1), **spec), ProxyConfig(mode=mode))
    port = port or (30080 if to == NODE else 80)
    for _ in range(times):
        netfilter.route(client, to, port, at_node=to == NODE, from_outside=client == OUTSIDE)
    return [event for event in seen if isinstance(event, ServiceRouted)][-1]


def chains_of(event: ServiceRouted) -> str:
    """The chain and the target of each rule of iptables, without hashes."""
    ends = ((rule.split()[1], rule.rpartition("-j ")[2].split()[0]) for rule in event.rules)
    return " ".join(">".join(re.sub(r"KUBE-|-\w{16}", "", name) for name in pair) for pair in ends)


@pytest.mark.parametrize("every", [False, True])
@pytest.mark.parametrize("mode", [mode for mode in MODES if mode != "userspace"])  # there, kube-proxy itself decides
def test_the_printed_rules_do_with_each_packet_what_the_node_does(mode: str, every: bool) -> None:
    config, policies = ProxyConfig(mode=mode, masquerade_all=every), ("Cluster", "Local")
    targets = [*product((CLUSTER_IP, EXTERNAL, BALANCER), (80, 81)), (NODE, 30080), (NODE, 30081), ("10.96.7.7", 80)]
    for pods, inside, outside, ranges in product(
        (range(0), range(1, 3), range(2, 3)), policies, policies, ([], ["10.244.0.0/16"], ["10.0.0.0/24"])
    ):
        table = table_with(pods, internalTrafficPolicy=inside, externalTrafficPolicy=outside, externalIPs=[EXTERNAL],
                           loadBalancerSourceRanges=ranges)
        netfilter, seen = node_with(table, config)
        printed, jumps = NodeRules(table, "worker-1", NODE, config), table.services["default/web"].every
        for client, (ip, port) in product(("10.244.1.2", NODE, OUTSIDE), targets):
            verdict = netfilter.route(client, ip, port, at_node=ip == NODE, from_outside=client == OUTSIDE)
            event, case = seen[-1], (client, ip, port, pods, inside, outside, ranges)
            assert isinstance(event, ServiceRouted) and event.destination == f"{ip}:{port}"
            jump = next((each for each in jumps if str(each.endpoint) == event.endpoint), None)
            walk = printed.walk(RoutedPacket(client, Destination(ip, port, "TCP"), jump))
            assert walk.translated == (event.verdict == "DNAT"), case
            if mode != "kernelspace":
                assert walk.refusal == (event.verdict if event.verdict in ("DROP", "REJECT") else ""), case
                assert walk.masqueraded == (verdict is not None and verdict.masquerades) or not walk.translated, case


FORWARD = "FORWARD>PROXY-FIREWALL FORWARD>FORWARD"
UNMARKED = f"{FORWARD} FORWARD>SERVICES FORWARD>EXTERNAL-SERVICES POSTROUTING>POSTROUTING POSTROUTING>RETURN"


@pytest.mark.parametrize(("client", "to", "port", "pods", "expected"), [
    (POD, CLUSTER_IP, 80, 2, f"PREROUTING>SERVICES SERVICES>SVC SVC>SEP SEP>DNAT {UNMARKED}"),
    (POD, CLUSTER_IP, 81, 2, f"PREROUTING>SERVICES {UNMARKED}"),
    (POD, CLUSTER_IP, 80, 0, f"PREROUTING>SERVICES {FORWARD} FORWARD>SERVICES SERVICES>REJECT"),
    (OUTSIDE, NODE, 30080, 2,
     "PREROUTING>SERVICES SERVICES>NODEPORTS NODEPORTS>EXT EXT>MARK-MASQ MARK-MASQ>MARK EXT>SVC SVC>SEP SEP>DNAT "
     f"{FORWARD} FORWARD>ACCEPT POSTROUTING>POSTROUTING POSTROUTING>MARK POSTROUTING>MASQUERADE"),
    (NODE, BALANCER, 80, 0,
     "OUTPUT>SERVICES OUTPUT>FIREWALL OUTPUT>PROXY-FIREWALL OUTPUT>SERVICES POSTROUTING>POSTROUTING "
     "POSTROUTING>RETURN"),
])
def test_the_list_is_that_of_a_real_kernels_trace(client: str, to: str, port: int, pods: int, expected: str) -> None:
    assert chains_of(routed("iptables", client, to, port=port, pods=pods)) == expected


def test_a_port_without_a_service_shows_the_rule_that_closes_it() -> None:
    assert "invalid ports of ClusterIPs" in routed("nftables", POD, CLUSTER_IP, port=81).rules[-1]
    assert "unallocated ClusterIPs" in routed("nftables", POD, "10.96.7.7").rules[-1]
    assert "KUBE-IPVS-IPS dst -j REJECT" in routed("ipvs", POD, CLUSTER_IP, port=81).rules[-1]


@pytest.mark.parametrize(
    ("client", "to", "spec", "chains"),
    [
        (POD, CLUSTER_IP, {}, "SERVICES SVC SEP"),
        (POD, CLUSTER_IP, {"internalTrafficPolicy": "Local"}, "SERVICES SVL SEP"),
        (OUTSIDE, NODE, {}, "SERVICES NODEPORTS EXT SVC SEP"),
        (OUTSIDE, NODE, {"externalTrafficPolicy": "Local"}, "SERVICES NODEPORTS EXT SVL SEP"),
        (POD, NODE, {"externalTrafficPolicy": "Local"}, "SERVICES NODEPORTS EXT SVC SEP"),
        (NODE, NODE, {"externalTrafficPolicy": "Local"}, "SERVICES NODEPORTS EXT SVC SEP"),
    ],
)
def test_the_rules_lead_to_the_chosen_endpoint(client: str, to: str, spec: dict[str, Any], chains: str) -> None:
    event = routed("iptables", client, to, **spec)
    hook = "OUTPUT" if client == NODE else "PREROUTING"
    assert event.rules[0] == f'-A {hook} -m comment --comment "kubernetes service portals" -j KUBE-SERVICES'
    rules = [rule for rule in event.rules if re.match("-A KUBE-(?!POST|FORWARD)", rule) and "MASQ" not in rule]
    assert [rule.split()[1].split("-")[1] for rule in rules] == chains.split()
    assert rules[-1].endswith(f"-j DNAT --to-destination {event.endpoint}")
    event = routed("nftables", client, to, **spec)
    assert event.rules[1] == f"chain nat-{hook.lower()} {{ jump services }}"
    rules = [rule for rule in event.rules if "masquerad" not in rule and not rule.startswith("chain ")]
    assert rules[0].endswith("@service-nodeports" if to == NODE else "@service-ips")
    assert len(rules) == len(chains.split()) - (to == NODE)
    assert ("goto local-" in rules[-2]) == ("SVL" in chains)
    assert event.endpoint in rules[-1].replace(" . ", ":")


@pytest.mark.parametrize(("client", "to", "policy", "marks"), [
    (POD, CLUSTER_IP, "Cluster", ""), (OUTSIDE, NODE, "Local", ""), (POD, NODE, "Local", ""),
    (NODE, CLUSTER_IP, "Cluster", "SVC"), (OUTSIDE, NODE, "Cluster", "EXT"), (NODE, NODE, "Local", "EXT"),
    ("10.244.1.2", CLUSTER_IP, "Cluster", "SEP"),
])
def test_a_marked_packet_is_masqueraded_last(client: str, to: str, policy: str, marks: str) -> None:
    rules = routed("iptables", client, to, pods=1, externalTrafficPolicy=policy).rules
    assert [rule.split()[1].split("-")[1] for rule in rules if rule.endswith("MARK-MASQ")] == marks.split()
    assert ("-j MASQUERADE" in rules[-1]) == bool(marks)
    rules = routed("nftables", client, to, pods=1, externalTrafficPolicy=policy).rules
    assert rules[-1].endswith("masquerade fully-random") == bool(marks)
    assert ("@hairpin" in rules[-1]) == (marks == "SEP")
    assert any("mark | 0x" in rule for rule in rules) == (marks in ("SVC", "EXT"))


def test_windows_names_the_load_balancer_and_its_endpoint() -> None:
    balancer, endpoint = routed("kernelspace", POD, CLUSTER_IP).rules
    assert CLUSTER_IP in balancer and endpoint.split()[1] in balancer.split("|")[2].split()
    lost = routed("kernelspace", POD, CLUSTER_IP, pods=0)
    assert (lost.verdict, lost.rules) == ("DROP", ()), "a Service without endpoints has no load balancer"


@pytest.mark.parametrize(("mode", "remembers"), [("iptables", "--rcheck"), ("nftables", "ip saddr @affinity-")])
def test_only_a_known_client_matches_the_rule_of_affinity(mode: str, remembers: str) -> None:
    for times in (1, 2):
        event = routed(mode, POD, CLUSTER_IP, times=times, sessionAffinity="ClientIP")
        assert any(remembers in rule for rule in event.rules) == (times == 2)
        assert any(rule.endswith(event.endpoint) for rule in event.rules)


@pytest.mark.parametrize("to", [CLUSTER_IP, NODE])
@pytest.mark.parametrize("mode", ["iptables", "nftables"])
def test_a_service_without_endpoints_matches_a_rule_that_rejects(mode: str, to: str) -> None:
    rules = routed(mode, POD, to, pods=0).rules
    jump, rule = (rules[-2], rules[-1]) if mode == "iptables" else (rules[-4], rules[-2])
    assert ("input " if to == NODE else "forward ") in jump.lower()
    assert "reject" in rule and ("30080" in rule) == (to == NODE)


@pytest.mark.parametrize(("client", "to", "policy", "sets", "masquerades"), [
    (POD, CLUSTER_IP, "Cluster", "CLUSTER-IP:ACCEPT", False),
    (NODE, CLUSTER_IP, "Cluster", "CLUSTER-IP:KUBE-MARK-MASQ CLUSTER-IP:ACCEPT", True),
    ("10.244.1.2", CLUSTER_IP, "Cluster", "CLUSTER-IP:ACCEPT LOOP-BACK:MASQUERADE", True),
    (OUTSIDE, NODE, "Cluster", "NODE-PORT-TCP:KUBE-MARK-MASQ", True),
    (OUTSIDE, NODE, "Local", "NODE-PORT-LOCAL-TCP:RETURN", False),
    (NODE, NODE, "Local", "NODE-PORT-LOCAL-TCP:RETURN", False),
    (OUTSIDE, EXTERNAL, "Cluster", "EXTERNAL-IP:KUBE-MARK-MASQ EXTERNAL-IP:ACCEPT", True),
    (POD, EXTERNAL, "Local", "EXTERNAL-IP-LOCAL:ACCEPT", False),
    (OUTSIDE, BALANCER, "Cluster", "LOAD-BALANCER:KUBE-LOAD-BALANCER LOAD-BALANCER:ACCEPT", True),
    (OUTSIDE, BALANCER, "Local", "LOAD-BALANCER:KUBE-LOAD-BALANCER LOAD-BALANCER-LOCAL:RETURN LOAD-BALANCER:ACCEPT",
     False),
])
def test_ipvs_masquerades_with_iptables_and_ipsets(
    client: str, to: str, policy: str, sets: str, masquerades: bool
) -> None:
    event = routed("ipvs", client, to, pods=1, externalTrafficPolicy=policy, externalIPs=[EXTERNAL])
    assert event.rules[0].startswith("-A OUTPUT " if client == NODE else "-A PREROUTING ")
    nat = [rule for rule in event.rules if "--match-set" in rule and "IPVS-FILTER" not in rule]
    assert [f"{rule.split('--match-set KUBE-')[1].split()[0]}:{rule.split()[-1]}" for rule in nat] == sets.split()
    at = event.rules.index(f"TCP {event.destination} rr")
    assert event.rules[at + 1] == f"-> {event.endpoint} Masq 1"
    assert ("-j MASQUERADE" if masquerades else "-j RETURN") in event.rules[-1]


def test_ipvs_drops_clients_outside_the_source_ranges_before_the_virtual_server() -> None:
    refused = routed("ipvs", OUTSIDE, BALANCER, loadBalancerSourceRanges=["192.0.2.0/24"])
    assert (refused.verdict, refused.rules[-1]) == ("DROP", "-A KUBE-SOURCE-RANGES-FIREWALL -j DROP")
    allowed = routed("ipvs", OUTSIDE, BALANCER, loadBalancerSourceRanges=["10.0.0.0/24"])
    assert any(rule.endswith("SOURCE-CIDR dst,dst,src -j RETURN") for rule in allowed.rules)
    assert f"TCP {BALANCER}:80 rr" in allowed.rules


def test_userspace_names_the_port_of_the_proxy() -> None:
    event = routed("userspace", POD, CLUSTER_IP)
    assert chains_of(event) == "PREROUTING>PORTALS-CONTAINER PORTALS-CONTAINER>REDIRECT"
    assert event.rules[1].endswith(event.chain)
    assert chains_of(routed("userspace", NODE, NODE)) == "OUTPUT>PORTALS-HOST OUTPUT>NODEPORT-HOST NODEPORT-HOST>DNAT"


@pytest.mark.parametrize("mode", ["iptables", "nftables", "ipvs"])
def test_a_packet_for_a_pod_passes_the_rules_of_services_unchanged(mode: str) -> None:
    event = routed(mode, POD, "10.244.2.2", port=8080)
    assert (event.chain, event.verdict, event.endpoint) == ("direct", "ACCEPT", "")
    matched = "\n".join(event.rules).lower()
    assert re.search("-j kube-services|jump services", matched) and "dnat --to" not in matched


@pytest.mark.parametrize("affinity", ["None", "ClientIP"])
def test_a_large_service_gives_the_same_list_although_only_the_chosen_endpoint_is_printed(affinity: str) -> None:
    config, policies = ProxyConfig(mode="iptables"), ("Cluster", "Local")
    for pods, inside, outside in product((range(1, 13), range(2, 14)), policies, policies):
        table = table_with(pods, internalTrafficPolicy=inside, externalTrafficPolicy=outside, sessionAffinity=affinity)
        printed, service = NodeRules(table, "worker-1", NODE, config), table.services["default/web"]
        places = (Destination(CLUSTER_IP, 80, "TCP"), Destination(NODE, 30080, "TCP"))
        for fields in product((POD, NODE, OUTSIDE), places, (None, *service.every[::5]), (False, True)):
            packet = RoutedPacket(*fields)
            assert matched_rules(service, "worker-1", NODE, config, packet) == (*printed.walk(packet).matched,)
