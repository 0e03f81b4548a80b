"""A cluster with IPv4 and IPv6: addresses, names, and requests that travel through the rules of both families."""

from pathlib import Path

import pytest
from terminal_client import Simulation, TerminalClient

from orrery.cluster.load import parse

pytestmark = pytest.mark.integration

EXAMPLE = Path(__file__).parents[2] / "examples" / "dual-stack.yaml"
SMALL = "controlPlanes: 1\nworkers: 2\n"
PROXY = "---\n{apiVersion: kubeproxy.config.k8s.io/v1alpha1, kind: KubeProxyConfiguration, mode: %s}"
WEB, CLIENT, NODE = "fd00:10:244:1::3", "fd00:10:244:2::3", "fc00::10:0:0:22"
OBJECTS = """
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {nodeName: worker-1, containers: [
  {name: a, image: traefik/whoami, ports: [{containerPort: 80, hostPort: 8088}]}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: c}, spec: {nodeName: worker-2, containers: [
  {name: a, image: nicolaka/netshoot, command: [sleep, infinity], env: [
    {name: MY_POD, valueFrom: {fieldRef: {fieldPath: status.podIPs}}},
    {name: MY_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIPs}}}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: six}, spec: {selector: {app: web}, ports: [{port: 80}],
  clusterIP: "fd00:10:96::a", sessionAffinity: ClientIP}}
---
{apiVersion: v1, kind: Service, metadata: {name: both}, spec: {selector: {app: web}, type: LoadBalancer,
  ipFamilyPolicy: PreferDualStack, ports: [{port: 80, nodePort: 30080}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: head}, spec: {selector: {app: web}, clusterIP: None,
  ipFamilyPolicy: PreferDualStack}}
"""
POLICY = """{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: some}, spec: {podSelector: {
  matchLabels: {app: web}}, ingress: [{from: [{ipBlock: {cidr: "::/0", except: ["fd00:10:244:2::/64"]}}]}]}}"""


def apply(terminal: TerminalClient, objects: str) -> None:
    assert "rror" not in terminal.run(f"kubectl apply -f - <<'END'\n{objects}\nEND")
    terminal.wait(20)


def started(mode: str = "iptables") -> TerminalClient:
    terminal = TerminalClient(Simulation(7, parse(EXAMPLE.read_text() + SMALL + PROXY % mode)))
    terminal.wait(20)
    apply(terminal, OBJECTS)
    return terminal


def seen_as(terminal: TerminalClient, arguments: str, where: str = "kubectl exec c --") -> str:
    """The client's address as the server sees it; "" without an answer."""
    page = terminal.run(f"{where} curl -s -m 5 {arguments}")
    return page.partition("RemoteAddr: ")[2].partition("\n")[0].rpartition(":")[0].strip("[]")


def test_nodes_pods_and_services_have_addresses_and_names_of_both_families() -> None:
    terminal = started()
    node = terminal.run("kubectl get node worker-2 -o jsonpath='{.spec.podCIDRs[*]} {.status.addresses[*].address}'")
    assert node.split()[:4] == ["10.244.2.0/24", "fd00:10:244:2::/64", "10.0.0.22", NODE]
    inside = terminal.run("kubectl exec c -- sh -c 'env; cat /etc/hosts; ip addr'")
    for line in (f"MY_POD=10.244.2.3,{CLIENT}\n", f"MY_HOST=10.0.0.22,{NODE}\n", f"{CLIENT}\tc\n", f"{CLIENT}/64"):
        assert line in inside
    slices = "kubectl get endpointslices -l kubernetes.io/service-name=both -o jsonpath='{..addresses[0]}'"
    assert sorted(terminal.run(slices).split()) == ["10.244.1.3", WEB]
    endpoints = terminal.run("kubectl get endpoints both six")
    assert "10.244.1.3:80" in endpoints and endpoints.count(f"[{WEB}]:80") == 1
    for question, answer in (
        ("AAAA six.default.svc.cluster.local", "fd00:10:96::a"), ("A six.default.svc.cluster.local", ""),
        ("AAAA head.default.svc.cluster.local", WEB), ("-x fd00:10:96::a", "six.default.svc.cluster.local."),
    ):
        assert terminal.run(f"kubectl exec c -- dig +short {question}").strip() == answer
    assert "fd00-10-244-1--3.head.default.svc" in terminal.run(f"kubectl exec c -- dig +short -x {WEB}")
    assert f"[{WEB}]:80" in terminal.run("kubectl describe service six")
    assert ["exit code" in terminal.run(f"kubectl exec c -- nc -z {WEB} {port}") for port in (80, 81)] == [False, True]
    assert "1 received" in terminal.run(f"kubectl exec c -- ping -c 1 {WEB}")
    assert seen_as(terminal, "'[fc00::10:0:0:21]:8088'") == CLIENT, "a hostPort"

    apply(terminal, POLICY)
    assert seen_as(terminal, "six") == seen_as(terminal, "-4 both") == ""
    assert seen_as(terminal, f"'[{WEB}]'", "ssh cp-1") == "fc00::10:0:0:11"
    terminal.run("""kubectl patch service both -p '{"spec": {"ipFamilyPolicy": "SingleStack"}}'""")
    terminal.wait(5)
    assert terminal.run(slices) == "10.244.1.3" and "2001:db8" not in terminal.run("kubectl get service both")


@pytest.mark.parametrize("cloud", ["cloud: {}", ""])
def test_a_kubelet_keeps_reporting_a_node_with_two_internal_addresses(cloud: str) -> None:
    terminal = TerminalClient(Simulation(7, parse(EXAMPLE.read_text().replace("cloud: {}", cloud) + SMALL)))
    terminal.wait(20)
    kept = "" if cloud else ', "addresses": [{"type": "InternalIP", "address": "10.0.0.22"}]'
    change = f'{{"status": {{"capacity": {{"pods": "1"}}{kept}}}}}'
    assert "patched" in terminal.run(f"kubectl patch node worker-2 --subresource=status --type=merge -p '{change}'")
    terminal.wait(15)
    fields = "{.status.capacity.pods} {.status.addresses[*].address}"
    assert terminal.run(f"kubectl get node worker-2 -o jsonpath='{fields}'").split()[:3] == ["110", "10.0.0.22", NODE]


@pytest.mark.parametrize(("mode", "tool", "rule", "flush"), [
    ("iptables", "ip6tables-save", f"-j DNAT --to-destination [{WEB}]:80", "ip6tables -t nat -F"),
    ("nftables", "nft list table ip6 kube-proxy", "fd00:10:96::a . tcp . 80 : goto", "nft delete table ip6 kube-proxy"),
    ("ipvs", "ipvsadm -Ln", "TCP  [fd00:10:96::a]:80 rr persistent", ""),
])
def test_requests_follow_the_rules_of_their_family(mode: str, tool: str, rule: str, flush: str) -> None:
    terminal = started(mode)
    assert rule in terminal.run(f"ssh worker-2 {tool}")
    assert [seen_as(terminal, url) for url in ("six", "-6 both", "both")] == [CLIENT, CLIENT, "10.244.2.3"]
    assert seen_as(terminal, f"'[{NODE}]:30080'", "") == NODE
    assert seen_as(terminal, "'[2001:db8:100::1]'", "").startswith("fc00::10:0:0:")
    if flush:
        terminal.run(f"ssh worker-2 {flush}")
        assert [seen_as(terminal, url) for url in ("-6 both", "both")] == ["", "10.244.2.3"]


def test_without_ipv6_a_connection_to_such_an_address_fails_at_once() -> None:
    terminal = TerminalClient(Simulation(7, parse(f"apiVersion: orrery.dev/v1\nkind: Cluster\n{SMALL}")))
    assert "(7) Failed to connect to fd00::a port 80 after 0 ms" in terminal.run("curl 'http://[fd00::a]'")
