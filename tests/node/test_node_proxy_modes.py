"""kube-proxy's modes: how they choose endpoints, and how the real tools would print their rules."""

from collections import Counter
from collections.abc import Iterator
from typing import Any
from unittest.mock import Mock
from uuid import UUID

import pytest
from test_node_rules import endpoint, saved, service, slice_of
from test_node_traffic import TrafficLab

from orrery.kernel import SECOND, Kernel
from orrery.node.proxy import Netfilter, PacketVerdict, ProxyConfig, RuleTable, build_rules, hns, ipvs, nft
from orrery.node.proxy.costs import COMPARED, counted_steps, lookup_steps
from orrery.node.proxy.hashing import maglev_table, sip_hash
from orrery.node.proxy.ipsets import members
from orrery.node.proxy.metrics import _without_local
from orrery.node.traffic.access import NetworkAccess

IPS = ["10.244.1.2", "10.244.2.2", "10.244.3.2"]


def rules(*ips: str, **spec: Any) -> RuleTable:
    obj = service(type="LoadBalancer", **spec)
    obj["spec"]["ports"][0]["nodePort"] = 30080
    obj["status"] = {"loadBalancer": {"ingress": [{"ip": "203.0.113.50"}]}}
    items = [slice_of(*(endpoint(ip, f"worker-{ip.split('.')[2]}") for ip in ips))]
    return build_rules([obj], items, "worker-1")


class Node:
    """The rules of one node, without a network."""

    def __init__(self, table: RuleTable, **config: Any) -> None:
        self.kernel = Kernel(1)
        self.netfilter = Netfilter(self.kernel.add_host("worker-1", ip="10.0.0.21", role="worker"))
        self.netfilter.restore(table, ProxyConfig(**config))

    def ask(self, client: str = "10.244.1.9", ip: str = "10.96.0.10", port: int = 80, **more: Any) -> PacketVerdict:
        verdict = self.netfilter.route(client, ip, port, **more)
        assert verdict is not None
        return verdict


def test_ipvs_takes_turns_and_prefers_endpoints_with_few_connections() -> None:
    node = Node(rules(*IPS), mode="ipvs", scheduler="rr")
    assert [node.ask().ip for _ in range(6)] == IPS * 2
    node = Node(rules(*IPS), mode="ipvs", scheduler="lc")
    for port in range(1, 7):
        node.ask(client_port=port)
        node.netfilter.note(("TCP", "10.244.1.9", port, "10.96.0.10", 80), "ESTABLISHED")
    assert [*ipvs.Connections(node.netfilter.conntrack.entries(0)).active.values()] == [2, 2, 2]
    node = Node(rules(*IPS), mode="ipvs", scheduler="sh")
    assert len({node.ask().ip for _ in range(6)}) == 1 < len({node.ask(f"10.244.1.{n}").ip for n in range(2, 30)})


def short_connections(node: Node, ports: range) -> list[str]:
    found = []
    for port in ports:
        found.append(node.ask(client_port=port).ip)
        for state in ("ESTABLISHED", "TIME_WAIT"):
            node.netfilter.note(("TCP", "10.244.1.9", port, "10.96.0.10", 80), state)
    return found


@pytest.mark.parametrize(("scheduler", "used"), [("lc", 3), ("wlc", 3), ("mh", 3), ("sed", 1), ("nq", 1), ("lblc", 1)])
def test_which_schedulers_spread_the_short_connections_of_one_client(scheduler: str, used: int) -> None:
    assert len({*short_connections(Node(rules(*IPS), mode="ipvs", scheduler=scheduler), range(1, 30))}) == used


def test_maglev_shares_its_slots_evenly_and_moves_few_when_an_endpoint_goes() -> None:
    endpoints = tuple(jump.endpoint for jump in rules(*IPS).services["default/web:http"].jumps)
    before, after = maglev_table(endpoints), maglev_table(endpoints[:2])
    assert sorted(Counter(before).values()) == [1364, 1364, 1365]
    assert sum(old not in (new, 2) for old, new in zip(before, after, strict=True)) < len(before) // 100
    assert sip_hash(0x03020100, 0x0706050403020100, 0x0F0E0D0C0B0A0908) == 0x88D38328, "SipHash-1-3's test vector"


def test_source_hashing_deals_out_256_buckets_from_the_last_endpoint_on() -> None:
    node = Node(rules(*IPS), mode="ipvs", scheduler="sh")
    assert [node.ask(f"0.0.0.{n}").ip for n in (0, 1, 2)] == [IPS[2], IPS[1], IPS[2]], "the buckets 0, 97 and 195"


@pytest.mark.parametrize("mode", COMPARED)
def test_the_chart_has_the_steps_that_a_packet_takes_through_the_rules(mode: str) -> None:
    assert [lookup_steps(mode, n) for n in (3, 10, 300)] == [counted_steps(mode, n) for n in (3, 10, 300)]
    assert counted_steps(mode, 300) - counted_steps(mode, 10) == (290 if mode in ("iptables", "userspace") else 0)


def test_each_virtual_server_counts_its_own_connections_and_drains_removed_endpoints() -> None:
    node = Node(rules(*IPS), mode="ipvs")
    assert short_connections(node, range(1, 2)) == [node.ask(ip="203.0.113.50").ip] == IPS[:1]
    text = ipvs.listing(rules(*IPS[1:]), "10.0.0.21", "rr", node.netfilter.conntrack.entries(0))
    assert [line.split()[3:] for line in text.splitlines() if IPS[0] in line] == [["0", "0", "1"]]


def test_ipvs_without_local_endpoints_serves_only_clients_in_the_cluster() -> None:
    table = rules(IPS[1], externalTrafficPolicy="Local")
    assert ipvs.listing(table, "10.0.0.21", "rr").count(IPS[1]) == 3
    node = Node(table, mode="ipvs")
    assert node.ask(ip="203.0.113.50").ip == IPS[1]
    assert node.ask("192.0.2.7", "203.0.113.50", from_outside=True).action == "DROP"
    node = Node(rules(*IPS, externalTrafficPolicy="Local"), mode="ipvs")
    assert {node.ask(ip="203.0.113.50").ip for _ in range(3)} == {IPS[0]}


def test_userspace_ignores_the_external_traffic_policy() -> None:
    node = Node(rules(IPS[1], externalTrafficPolicy="Local"), mode="userspace")
    assert node.ask("192.0.2.7", "203.0.113.50", from_outside=True).ip == IPS[1]


def test_a_service_that_is_only_local_has_no_chain_for_the_cluster() -> None:
    table = build_rules([service(internalTrafficPolicy="Local")], [slice_of(
        endpoint(IPS[0], "worker-1"), endpoint(IPS[1], "worker-2"))], "worker-1")
    text = saved(table, "nat")
    assert IPS[0] in text and IPS[1] not in text and "KUBE-SVC-" not in text


def test_affinity_ends_with_its_timeout_or_its_endpoint() -> None:
    kept: dict[str, Any] = {"sessionAffinity": "ClientIP", "sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 9}}}
    node = Node(rules(*IPS), mode="ipvs")
    node.netfilter.restore(rules(*IPS, **kept))
    for wait_s, expected in ((0, IPS[0]), (8, IPS[0]), (8, IPS[0]), (10, IPS[1])):
        node.kernel.run_for(wait_s * SECOND)
        assert node.ask().ip == expected
    node.netfilter.restore(rules(IPS[0], **kept))
    node.netfilter.restore(rules(*IPS, **kept))
    assert node.ask().ip == IPS[2]


def test_windows_has_a_load_balancer_for_each_address_and_names_endpoints_by_id() -> None:
    table = rules(*IPS[:2])
    rows = [line.split("|") for line in hns.load_balancers(table, "10.0.0.21").splitlines()[1:]]
    assert [row[1].strip() for row in rows] == ["10.96.0.10", "203.0.113.50", ""]
    assert len({UUID(row[0].strip()) for row in rows}) == 3
    assert rows[0][2].split() == [line.split()[1] for line in hns.endpoints(table, "10.0.0.21").splitlines()[1:]]


def test_ipvsadm_lists_a_virtual_server_for_each_address() -> None:
    table = rules(IPS[0], sessionAffinity="ClientIP")
    text = ipvs.listing(table, "10.0.0.21", "rr")
    assert [line for line in text.splitlines()[3:] if not line.startswith("  ")] == [
        "TCP  10.0.0.21:30080 rr persistent 10800", "TCP  10.96.0.10:80 rr persistent 10800",
        "TCP  203.0.113.50:80 rr persistent 10800",
    ]
    assert "  -> 10.244.1.2:8080              Masq    1      0          0         " in text.splitlines()


def test_iptables_save_leads_from_the_address_to_the_pod() -> None:
    table = rules(*IPS[:2])
    text, rule = saved(table, "nat"), table.services["default/web:http"]
    external = rule.chain.replace("-SVC-", "-EXT-")
    for line in (
        f'-A KUBE-SERVICES -d 10.96.0.10/32 -p tcp -m comment --comment "default/web:http cluster IP" -m tcp '
        f"--dport 80 -j {rule.chain}",
        f'-A KUBE-NODEPORTS -p tcp -m comment --comment "default/web:http" -m tcp --dport 30080 -j {external}',
        f'-A {rule.chain} -m comment --comment "default/web:http -> 10.244.1.2:8080" -m statistic --mode random '
        f"--probability 0.50000000000 -j {rule.jumps[0].chain}",
        f'-A {rule.jumps[0].chain} -p tcp -m comment --comment "default/web:http" -m tcp -j DNAT '
        "--to-destination 10.244.1.2:8080",
    ):
        assert f"{line}\n" in text
    chains = [line.split()[0][1:] for line in text.splitlines() if line.startswith(":")]
    used = {line.rpartition("-j ")[2].split()[0] for line in text.splitlines() if " -j KUBE-" in line}
    assert used <= {*chains}, "every rule leads to a chain that exists"


def test_iptables_prints_probabilities_as_the_kernel_keeps_them_and_chains_by_name() -> None:
    text = saved(rules(*IPS), "nat")
    chains = [line.split()[1] for line in text.splitlines() if line.startswith("-A KUBE-")]
    assert "--probability 0.33333333349 " in text and chains == sorted(chains)


def test_nft_prints_values_in_its_own_way() -> None:
    kept = {"sessionAffinity": "ClientIP", "sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 3690}}}
    text = nft.ruleset(rules(IPS[0], loadBalancerSourceRanges=["192.0.2.7/32"], **kept), "", "10.0.0.21", ProxyConfig())
    assert "timeout 1h1m30s\n" in text and "ip saddr != 192.0.2.7 drop\n" in text and text.endswith("\t}\n}\n")


def test_nft_prints_maps_and_one_chain_for_a_service() -> None:
    text = nft.ruleset(rules(*IPS[:2]), "worker-1", "10.0.0.21", ProxyConfig())
    chain = nft.chain_of("service", rules(IPS[0]).services["default/web:http"])
    assert f"10.96.0.10 . tcp . 80 : goto {chain}" in text and chain.endswith("-default/web/tcp/http")
    assert "numgen random mod 2 map { 0 : 10.244.1.2 . 8080, 1 : 10.244.2.2 . 8080 }" in text
    assert "update @affinity-" in nft.ruleset(
        rules(IPS[0], sessionAffinity="ClientIP"), "worker-1", "10.0.0.21", ProxyConfig()
    )
    assert "{ 10.244.1.2 . 10.244.1.2 . tcp . 8080 }" in text, "the Pod on this node may reach itself"


@pytest.mark.parametrize(("mode", "wrong_port", "no_service"), [
    ("iptables", None, None), ("ipvs", "REJECT", None), ("nftables", "REJECT", "DROP"),
])
def test_other_ports_of_a_cluster_ip_are_closed(mode: str, wrong_port: str | None, no_service: str | None) -> None:
    netfilter = Node(rules(*IPS), mode=mode).netfilter
    found = [netfilter.route("10.244.1.9", ip, 81) for ip in ("10.96.0.10", "10.96.7.7", "10.244.1.2", "cp-1")]
    assert [verdict and verdict.action for verdict in found] == [wrong_port, no_service, None, None]


def test_only_allowed_clients_reach_the_load_balancers_address() -> None:
    node = Node(rules(*IPS, loadBalancerSourceRanges=["198.51.100.0/24"]))
    assert node.ask("198.51.100.7", "203.0.113.50", from_outside=True).action == "DNAT"
    assert node.ask("192.0.2.7", "203.0.113.50", from_outside=True).action == "DROP"
    assert node.ask("192.0.2.7", "10.0.0.21", 30080, at_node=True, from_outside=True).action == "DNAT"


def test_an_external_address_follows_the_external_policy() -> None:
    table = rules(IPS[1], externalIPs=["192.0.2.80"], internalTrafficPolicy="Local")
    node = Node(table)
    assert node.ask(ip="192.0.2.80").masquerades and node.ask(ip="192.0.2.80").ip == IPS[1]
    assert node.ask().action == "DROP", "internal traffic stays on the node"


def test_datagrams_follow_their_entry_until_kube_proxy_deletes_it() -> None:
    ports = [{"name": "http", "port": 80, "protocol": "UDP"}]
    items = slice_of(endpoint(IPS[0]), endpoint(IPS[1]))
    items["ports"][0]["protocol"] = "UDP"
    node = Node(build_rules([service(ports=ports)], [items], "worker-1"))
    first = node.ask(protocol="UDP", client_port=5000)
    assert {node.ask(protocol="UDP", client_port=5000) for _ in range(20)} == {first}
    assert len({node.ask(protocol="UDP", client_port=port).ip for port in range(20)}) == 2
    for one in items["endpoints"]:
        if one["addresses"] == [first.ip]:
            one["conditions"] = {"ready": False, "serving": True, "terminating": True}
    node.netfilter.restore(build_rules([service(ports=ports)], [items], "worker-1"))
    assert node.ask(protocol="UDP", client_port=5000) == first, "a terminating Pod keeps its clients"
    items["endpoints"] = [one for one in items["endpoints"] if one["addresses"] != [first.ip]]
    node.netfilter.restore(build_rules([service(ports=ports)], [items], "worker-1"))
    assert node.ask(protocol="UDP", client_port=5000).ip != first.ip
    node.kernel.run_for(31 * SECOND)
    assert node.netfilter.conntrack.entries(node.kernel.now_ns) == []


@pytest.mark.parametrize(("mode", "lost"), [("iptables", True), ("userspace", True), ("ipvs", False)])
def test_an_entry_from_before_the_rules_leads_nowhere_until_kube_proxy_deletes_it(mode: str, lost: bool) -> None:
    items = slice_of(endpoint(IPS[0]))
    items["ports"][0]["protocol"] = "UDP"
    table = build_rules([service(ports=[{"name": "http", "port": 80, "protocol": "UDP"}])], [items], "worker-1")
    node, flow = Node(table, mode=mode), ("10.244.1.9", "10.96.0.10", 80, "UDP")
    for port in (5000, 5001):
        node.netfilter.track(("UDP", "10.244.1.9", port, "10.96.0.10", 80), "10.96.0.10", 80)
    for _ in range(3):  # each datagram extends it
        node.kernel.run_for(20 * SECOND)
        assert (node.netfilter.route(*flow, client_port=5000) is None) == lost
    assert node.netfilter.route(*flow, client_port=5001) is not None, "that one has expired"
    node.netfilter.restore(table)
    assert node.ask(protocol="UDP", client_port=5000).ip == IPS[0]
    node.netfilter.restore(RuleTable())
    assert node.ask(protocol="UDP", client_port=5000).ip == IPS[0], "a deleted Service keeps its entries"


def test_datagrams_that_go_on_with_answers_are_remembered_longer() -> None:
    node, key = Node(RuleTable()), ("UDP", "10.244.1.9", 5000, "10.244.2.2", 53)
    for expected in ("udp      17 30 ", "udp      17 120 "):
        node.netfilter.track(key, "10.244.2.2", 53)
        node.netfilter.note(key, "UDP")
        (line,) = (entry.line(node.kernel.now_ns) for entry in node.netfilter.conntrack.entries(node.kernel.now_ns))
        assert line.startswith(expected) and ("[ASSURED]" in line) == ("120" in expected)
        node.kernel.run_for(3 * SECOND)


@pytest.fixture
def lab() -> Iterator[TrafficLab]:
    yield TrafficLab()


def test_in_userspace_mode_kube_proxy_itself_forwards_and_hides_the_client(lab: TrafficLab) -> None:
    lab.rules("10.244.2.2")
    node = lab.network.nodes["worker-1"]
    node.netfilter.restore(node.netfilter.table, ProxyConfig(mode="userspace"))
    assert lab.ask("10.96.0.10")[0] == 7, "without kube-proxy, nothing listens"
    proxy = node.host.add_process("kube-proxy", lambda process: process.event().wait())
    assert lab.who("10.96.0.10") == "web-a"
    assert lab.way() == ["worker-1/client:curl worker-1/kube-proxy", "worker-1/kube-proxy worker-2/web-a"]
    proxy.hang()
    assert lab.ask("-m", "2", "10.96.0.10")[0] == 28


@pytest.mark.parametrize(("mode", "code"), [("iptables", 0), ("ipvs", 7), ("nftables", 7)])
def test_node_ports_answer_at_localhost_only_with_iptables(lab: TrafficLab, mode: str, code: int) -> None:
    lab.rules("10.244.2.2")
    node = lab.network.nodes["worker-1"]
    node.netfilter.restore(node.netfilter.table, ProxyConfig(mode=mode))
    assert lab.ask("localhost:30080", pod=False)[0] == code
    assert lab.who("10.0.0.21:30080", pod=False) == "web-a"
    interfaces = NetworkAccess(lab.network, node.host, node.host.ip, Mock()).interfaces()
    bound = [each.addresses for each in interfaces if each.name == "kube-ipvs0"]
    assert bound == ([("10.96.0.10/32",)] if mode == "ipvs" else [])


def test_the_loop_back_set_lists_all_endpoints_on_the_node_even_if_they_are_not_ready() -> None:
    endpoints = (
        endpoint("10.244.1.2"), endpoint("10.244.1.3", ready=False), endpoint("10.244.2.2", "worker-2", ready=False),
        endpoint("10.244.1.4", ready=False, serving=True, terminating=True),
    )
    found = members(build_rules([service()], [slice_of(*endpoints)], "worker-1"), "10.0.0.21")["KUBE-LOOP-BACK"]
    assert [entry.partition(",")[0] for entry in found] == ["10.244.1.2", "10.244.1.3", "10.244.1.4"]


def test_ipvs_counts_services_without_local_endpoints_and_other_modes_count_their_ports() -> None:
    (one,) = rules("10.244.2.2", externalTrafficPolicy="Local").services.values()
    tables = {"IPv4": RuleTable({"default/web:http": one, "default/web:https": one})}
    assert [_without_local(tables, by_port=each)["IPv4", "external"] for each in (False, True)] == [1, 2]
