"""Names in a whole cluster, by Kubernetes' DNS specification and its page "DNS for Services and Pods"."""

import json
from collections.abc import Iterator

import pytest
from addons_lab import run_pods, small
from terminal_client import TerminalClient

from orrery.images.addons.proportional_autoscaler import replicas

pytestmark = pytest.mark.integration

SERVICES = """
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: bare}
spec: {clusterIP: None, selector: {app: web}, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: outside}
spec: {type: ExternalName, externalName: registry}
---
apiVersion: v1
kind: Pod
metadata: {name: first, labels: {app: web}}
spec: {hostname: first, subdomain: bare, containers: [{name: nginx, image: "nginx:1.27"}]}
"""
OWN_SERVERS = """
apiVersion: v1
kind: Pod
metadata: {name: own}
spec:
  dnsPolicy: None
  dnsConfig: {nameservers: [10.96.0.10], options: [{name: ndots, value: "1"}]}
  containers: [{name: box, image: "busybox:1.37", command: [sleep, "9999"]}]
"""
SUFFIX = "default.svc.cluster.local"


@pytest.fixture(scope="module")
def terminal() -> Iterator[TerminalClient]:
    terminal = small()
    terminal.run(f"cat > services.yaml <<'END'\n{SERVICES.strip()}\nEND")
    terminal.run("kubectl apply -f services.yaml")
    run_pods(terminal, box="busybox:1.37", old="busybox:1.28", utils="registry.k8s.io/e2e-test-images/agnhost:2.53")
    terminal.run("kubectl wait --for=condition=Ready pod first", limit_s=60)
    terminal.wait(3)
    yield terminal


def dig(terminal: TerminalClient, *words: str) -> list[str]:
    return terminal.run(f"kubectl exec utils -- dig +short {' '.join(words)}").splitlines()


def field(terminal: TerminalClient, what: str, path: str) -> str:
    return terminal.run(f"kubectl get {what} -o jsonpath='{{{path}}}'").strip()


def test_services_pods_and_endpoints_have_names(terminal: TerminalClient) -> None:
    service, pod = field(terminal, "svc web", ".spec.clusterIP"), field(terminal, "pod first", ".status.podIP")
    assert dig(terminal, f"web.{SUFFIX}") == [service]
    assert dig(terminal, f"bare.{SUFFIX}") == dig(terminal, f"first.bare.{SUFFIX}") == [pod]
    assert dig(terminal, f"{pod.replace('.', '-')}.default.pod.cluster.local") == [pod]
    assert dig(terminal, f"-t SRV _http._tcp.web.{SUFFIX}") == [f"0 100 80 web.{SUFFIX}."]
    assert dig(terminal, f"-t SRV _http._tcp.bare.{SUFFIX}") == [f"0 100 80 first.bare.{SUFFIX}."]
    assert dig(terminal, f"outside.{SUFFIX}") == ["registry.", "203.0.113.10"]
    assert dig(terminal, f"part.outside.{SUFFIX}") == []
    terminal.run("kubectl create service externalname numeric --external-name 192.0.2.1")
    assert "NXDOMAIN" in terminal.run(f"kubectl exec utils -- dig numeric.{SUFFIX}")
    assert dig(terminal, "-x", service) == [f"web.{SUFFIX}."]


def test_a_pod_without_ipv6_reaches_no_such_name_server_or_endpoint(terminal: TerminalClient) -> None:
    terminal.run("""kubectl apply -f - <<'END'
{apiVersion: v1, kind: Service, metadata: {name: six}, spec: {clusterIP: None}}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv6, endpoints: [{addresses: ["fd00::2"]}],
 metadata: {name: six, labels: {kubernetes.io/service-name: six}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: six}, spec: {dnsPolicy: None,
 dnsConfig: {nameservers: ["fd00::a", 10.96.0.10]}, containers: [{name: main, image: nginx}]}}
END""")
    terminal.run("kubectl wait --for=condition=Ready pod/six")
    ask = "kubectl exec six -- getent hosts {}.default.svc.cluster.local"
    assert field(terminal, "svc web", ".spec.clusterIP") in terminal.run(ask.format("web"))
    assert terminal.run(ask.format("six")).startswith("fd00::2 ")
    assert "exit code 7" in terminal.run("kubectl exec six -- curl -s six.default.svc.cluster.local")
    spoil = "echo nameserver none > /etc/resolv.conf; echo nothing web >> /etc/hosts"
    assert "Could not resolve host: web" in terminal.run(f"kubectl exec six -- sh -c '{spoil}; curl -sS web'")


def test_short_names_are_searched_and_others_fail(terminal: TerminalClient) -> None:
    assert terminal.run("kubectl exec box -- wget -qO- http://web").startswith("<!DOCTYPE html>")
    assert f"kubernetes.{SUFFIX}" in terminal.run("kubectl exec utils -- getent hosts kubernetes.default")
    assert "** server can't find web.nowhere: NXDOMAIN" in terminal.run("kubectl exec utils -- nslookup web.nowhere")
    assert "bad address 'web.nowhere'" in terminal.run("kubectl exec box -- wget -qO- http://web.nowhere")


def test_busybox_searches_only_names_without_a_dot(terminal: TerminalClient) -> None:
    """Since 1.30. The documentation uses 1.28 for this reason."""
    assert f"Name:\tkubernetes.{SUFFIX}" in terminal.run("kubectl exec box -- nslookup kubernetes")
    assert "can't find kubernetes.default: NXDOMAIN" in terminal.run("kubectl exec box -- nslookup kubernetes.default")
    assert terminal.run("kubectl exec old -- nslookup kubernetes.default").splitlines()[-2:] == [
        "Name:      kubernetes.default", f"Address 1: 10.96.0.1 kubernetes.{SUFFIX}",
    ]


def test_the_steps_of_debug_services_work(terminal: TerminalClient) -> None:
    run_pods(terminal, google="gcr.io/google-containers/busybox", debian="python:3.12")
    ip = field(terminal, "svc web", ".spec.clusterIP")
    assert f"Address 1: {ip} web.{SUFFIX}" in terminal.run("kubectl exec google -- nslookup web.default")
    assert f"Address: {ip}" in terminal.run(f"ssh worker-1 nslookup web.{SUFFIX} 10.96.0.10")
    assert "NXDOMAIN" in terminal.run(f"ssh worker-1 dig web.{SUFFIX}"), "a node asks its own name server"
    assert terminal.run("kubectl exec debian -- wget -O- missing").splitlines()[1:] == [
        "Resolving missing (missing)... failed: Name or service not known.",
        "wget: unable to resolve host address 'missing'", "command terminated with exit code 4",
    ]
    text = terminal.run("kubectl exec debian -- wget -O- web/none")
    assert f"Connecting to web (web)|{ip}|:80... connected." in text and text.endswith("exit code 8\n")


def test_a_pods_policy_decides_about_its_name_servers(terminal: TerminalClient) -> None:
    terminal.run("kubectl create namespace shop")
    terminal.run("kubectl run -n shop far --image=busybox:1.37 --command -- sleep 9999")
    terminal.run(f"cat > own.yaml <<'END'\n{OWN_SERVERS.strip()}\nEND")
    terminal.run("kubectl apply -f own.yaml")
    terminal.wait(10)
    assert terminal.run("kubectl exec -n shop far -- cat /etc/resolv.conf").splitlines()[0] == (
        "search shop.svc.cluster.local svc.cluster.local cluster.local"
    )
    assert terminal.run("kubectl exec own -- cat /etc/resolv.conf") == "nameserver 10.96.0.10\noptions ndots:1\n"
    assert "bad address" in terminal.run("kubectl exec own -- wget -qO- http://web")


def test_a_changed_corefile_is_loaded_and_an_error_keeps_the_old_one(terminal: TerminalClient) -> None:
    logs = "kubectl logs -n kube-system -l k8s-app=kube-dns --tail=30"
    text = terminal.run("kubectl get configmap coredns -n kube-system -o jsonpath='{.data.Corefile}'")

    def change(old: str, new: str) -> None:
        data = json.dumps({"data": {"Corefile": text.replace(old, new)}})
        terminal.run(f"kubectl patch configmap coredns -n kube-system --type merge -p '{data}'")
        terminal.wait(130)

    ip = terminal.run("kubectl get pod -n kube-system -l k8s-app=kube-dns -o jsonpath='{.items[0].status.podIP}'")

    def metrics(port: int) -> str:
        return terminal.run(f"kubectl exec box -- wget -qO- {ip}:{port}/metrics")

    assert "coredns_build_info" in metrics(9153)
    change("prometheus :9153", "prometheus :9253")
    assert "refused" in metrics(9153) and "coredns_build_info" in metrics(9253)
    change("prometheus :9153", "log")
    assert "refused" in metrics(9153) and "refused" in metrics(9253)
    dig(terminal, f"web.{SUFFIX}")
    assert f'"A IN web.{SUFFIX}. udp ' in terminal.run(logs)
    change("errors", "lgo")
    assert "Error during parsing: Unknown directive 'lgo'" in terminal.run(logs)
    assert dig(terminal, f"web.{SUFFIX}")


def test_without_coredns_lookups_fail(terminal: TerminalClient) -> None:
    terminal.run("kubectl scale -n kube-system deployment coredns --replicas=0")
    terminal.wait(15)
    assert ";; connection timed out; no servers could be reached" in terminal.run("kubectl exec box -- nslookup web")
    assert "bad address 'web'" in terminal.run("kubectl exec box -- wget -qO- http://web", limit_s=60)


@pytest.mark.parametrize(
    ("data", "count"),
    [
        ({"linear": '{"coresPerReplica": 4, "nodesPerReplica": 1, "max": 3}'}, 3),
        ({"linear": '{"nodesPerReplica": 16, "preventSinglePointFailure": true}'}, 2),
        ({"linear": '{"coresPerReplica": 5, "includeUnschedulableNodes": true}'}, 4),
        ({"ladder": '{"coresToReplicas": [[1, 1], [9, 5]], "nodesToReplicas": [[1, 2], [99, 7]]}'}, 5),
    ],
)
def test_replicas_follow_the_size_of_the_cluster(data: dict[str, str], count: int) -> None:
    node = {"status": {"allocatable": {"cpu": "4"}}}
    assert replicas(data, [node, node, node, node, {**node, "spec": {"unschedulable": True}}]) == count


def test_a_stale_conntrack_entry_loses_queries_until_kube_proxy_deletes_it() -> None:
    terminal = small()
    run_pods(terminal, utils="registry.k8s.io/e2e-test-images/agnhost:2.53")
    node, ask = field(terminal, "pod utils", ".spec.nodeName"), f"-b 0.0.0.0#5300 kubernetes.{SUFFIX}"
    assert [dig(terminal, ask) for _ in range(2)] == [["10.96.0.1"]] * 2
    (entry,) = [line for line in terminal.run(f"ssh {node} conntrack -L -p udp --sport 5300").splitlines()
                if line.startswith("udp")]
    assert "UNREPLIED" not in entry
    terminal.run(f"ssh {node} systemctl stop kube-proxy")
    terminal.run("kubectl delete pod -n kube-system -l k8s-app=kube-dns", limit_s=60)
    assert "no servers could be reached" in terminal.run(f"kubectl exec utils -- dig {ask}", limit_s=60)
    assert "dport=5300" in terminal.run(f"ssh {node} conntrack -L -d 10.96.0.10")
    terminal.run(f"ssh {node} systemctl start kube-proxy")
    terminal.wait(5)
    assert dig(terminal, ask) == ["10.96.0.1"]
    assert " 1 flow entries have been deleted" in terminal.run(f"ssh {node} conntrack -D --sport 5300")
    assert "dport=5300" not in terminal.run(f"ssh {node} conntrack -L")


def test_queries_from_before_a_services_rules_are_lost_and_outsiders_need_a_route() -> None:
    terminal = small()
    run_pods(terminal, utils="registry.k8s.io/e2e-test-images/agnhost:2.53")
    node, ask = field(terminal, "pod utils", ".spec.nodeName"), f"@10.96.0.53 kubernetes.{SUFFIX}"
    terminal.run(f"kubectl exec utils -- dig -b 0.0.0.0#5300 {ask}", limit_s=60)
    assert "[UNREPLIED] src=10.96.0.53 " in terminal.run(f"ssh {node} conntrack -L --sport 5300")
    terminal.run("""kubectl apply -n kube-system -f - <<EOF
apiVersion: v1
kind: Service
metadata: {name: dns}
spec: {clusterIP: 10.96.0.53, externalIPs: [192.0.2.53], selector: {k8s-app: kube-dns},
       ports: [{port: 53, protocol: UDP}]}
EOF""")
    terminal.wait(3)
    assert dig(terminal, f"-b 0.0.0.0#5300 {ask}") == ["10.96.0.1"]
    outside = f"ssh client dig +short @192.0.2.53 kubernetes.{SUFFIX}"
    assert "no servers could be reached" in terminal.run(outside, limit_s=60)
    terminal.run(f"ssh client ip route add 192.0.2.53 via {field(terminal, 'pod utils', '.status.hostIP')}")
    assert terminal.run(outside) == "10.96.0.1\n"
    assert "UNREPLIED" not in terminal.run(f"ssh {node} conntrack -L -d 192.0.2.53")
