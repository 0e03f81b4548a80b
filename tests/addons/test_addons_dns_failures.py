"""How name resolution fails. The texts are those of a real CoreDNS, BIND 9.18, glibc and busybox."""

import json
import re

import pytest
from addons_lab import run_pods, small
from terminal_client import TerminalClient

from orrery.kernel import SECOND

pytestmark = pytest.mark.integration

NAME = "kubernetes.default.svc.cluster.local"
CLUSTER = "kubernetes cluster.local in-addr.arpa {\nfallthrough in-addr.arpa\n}"
NO_EGRESS = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed, namespace: default}, "


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    terminal = small()
    run_pods(terminal, box="busybox:1.37", old="busybox:1.28", utils="registry.k8s.io/e2e-test-images/agnhost:2.53")
    terminal.run("kubectl scale -n kube-system deployment coredns --replicas=1")
    return terminal


def restart(terminal: TerminalClient, *lines: str) -> None:
    """Starts a new CoreDNS Pod with these lines in its server block."""
    text = "\n".join((".:53 {", *lines, "errors", "health", "ready", "prometheus :9153", "}"))
    data = json.dumps({"data": {"Corefile": text}})
    terminal.run(f"kubectl patch configmap coredns -n kube-system --type merge -p '{data}'")
    terminal.run("kubectl delete pod -n kube-system -l k8s-app=kube-dns", limit_s=60)
    terminal.wait(12)


def log(terminal: TerminalClient) -> str:
    return terminal.run("kubectl logs -n kube-system -l k8s-app=kube-dns --tail=100")


def ask(terminal: TerminalClient, command: str, pod: str = "utils") -> str:
    return terminal.run(f"kubectl exec {pod} -- {command}", limit_s=90)


def test_a_dropped_query_times_out_for_each_try(terminal: TerminalClient) -> None:
    terminal.run(f"echo '{NO_EGRESS}spec: {{podSelector: {{}}, policyTypes: [Egress]}}}}' | kubectl apply -f -")
    terminal.wait(3)
    error, kernel = ";; communications error to 10.96.0.10#53: timed out\n", terminal.simulation.kernel
    for pod, command, seconds, text in (
        ("utils", f"dig +short {NAME}", 15, f"{error * 3};; no servers could be reached\n"),
        ("utils", f"dig +short +tries=1 +time=2 {NAME}", 2, f"{error};; no servers could be reached\n"),
        ("utils", "host kubernetes", 10, f"{error * 2};; no servers could be reached\n"),
        ("box", "wget -qO- kubernetes", 20, "wget: bad address 'kubernetes'\n"),
        ("box", "wget -qO- example.com.", 10, "wget: bad address 'example.com.'\n"),
        ("utils", "curl -sS kubernetes", 5, "curl: (6) Could not resolve host: kubernetes\n"),  # Alpine has musl
        ("box", "nslookup kubernetes", 5, ";; connection timed out; no servers could be reached\n"),
    ):
        begin_ns = kernel.now_ns
        assert ask(terminal, command, pod).startswith(text)
        assert (kernel.now_ns - begin_ns) // SECOND == seconds
    terminal.run("kubectl delete networkpolicy closed")


def test_an_upstream_that_does_not_answer_fails_only_its_names(terminal: TerminalClient) -> None:
    restart(terminal, CLUSTER, "forward consul.local 10.150.0.1", "forward . /etc/resolv.conf {\nexcept github.com\n}")
    assert ask(terminal, f"host {NAME}") == f"{NAME} has address 10.96.0.1\n"
    assert ask(terminal, "host 10.96.0.1") == f"1.0.96.10.in-addr.arpa domain name pointer {NAME}.\n"
    assert "has address" in ask(terminal, "host example.com.")
    assert "status: SERVFAIL" in ask(terminal, "dig db.consul.local")
    assert ask(terminal, "host github.com.").startswith("Host github.com not found: 2(SERVFAIL)\n")
    assert re.search(r"errors: 2 db.consul.local. A: read udp [\d.:]+->10.150.0.1:53: i/o timeout", log(terminal))
    assert "errors: 2 github.com. A: plugin/forward: no next plugin found" in log(terminal)
    page = ask(terminal, "wget -qO- 10.96.0.10:9153/metrics", "box")
    assert 'coredns_proxy_request_duration_seconds_count{proxy_name="forward",rcode="NOERROR",to="10.0.0.1:53"}' in page
    assert 'coredns_proxy_healthcheck_failures_total{proxy_name="forward",to="10.150.0.1:53"}' in page


def test_a_loop_ends_coredns_and_clients_are_refused(terminal: TerminalClient) -> None:
    restart(terminal, CLUSTER, "forward . 127.0.0.53", "loop")
    assert re.search(r'\[FATAL\] plugin/loop: Loop \(.* -> :53\) detected for zone "\.", see', log(terminal))
    assert re.search("Error|CrashLoopBackOff", terminal.run("kubectl get pod -n kube-system -l k8s-app=kube-dns"))
    refused = ";; communications error to 10.96.0.10#53: connection refused\n"
    assert ask(terminal, "nslookup kubernetes").startswith(f"{refused * 3};; no servers could be reached\n")
    assert "nslookup: write to '10.96.0.10': Connection refused" in ask(terminal, "nslookup kubernetes", "box")
    assert ask(terminal, "nslookup kubernetes.default", "old").startswith(
        "Server:    10.96.0.10\nAddress 1: 10.96.0.10\n\nnslookup: can't resolve 'kubernetes.default'\n"
    )


def test_a_loop_that_nobody_looks_for_ends_each_query(terminal: TerminalClient) -> None:
    restart(terminal, CLUSTER, "forward . 10.96.0.10 {", "max_concurrent 10", "}")
    assert "status: REFUSED" in ask(terminal, "dig example.com")
    assert "errors: 5 example.com. A: concurrent queries exceeded maximum 10" in log(terminal)


def test_verified_names_need_their_pod(terminal: TerminalClient) -> None:
    restart(terminal, "kubernetes cluster.local {", "pods verified", "}")
    ip = terminal.run("kubectl get pod box -o jsonpath='{.status.podIP}'").strip()
    assert ask(terminal, f"dig +short {ip.replace('.', '-')}.default.pod.cluster.local") == f"{ip}\n"
    assert "NXDOMAIN" in ask(terminal, f"dig {ip.replace('.', '-')}.kube-system.pod.cluster.local")


@pytest.mark.parametrize(("lines", "error"), [
    ("forward", "Corefile:2 - Error during parsing: Wrong argument count or unexpected line ending after 'forward'"),
    ("forward . ns.example.com", 'plugin/forward: not an IP address or file: "ns.example.com"'),
    ("kubernetes {\nttl x\n}", 'plugin/kubernetes: strconv.Atoi: parsing "x": invalid syntax'),
    ("kubernetes {\npods\n}", "Corefile:3 - Error during parsing: Wrong argument count or unexpected line ending"),
    ("kubernetes {\nupstream\n}", "Corefile:3 - Error during parsing: unknown property 'upstream'"),
])
def test_a_wrong_option_ends_coredns(terminal: TerminalClient, lines: str, error: str) -> None:
    restart(terminal, lines)
    assert error in log(terminal)


def test_without_permissions_coredns_is_not_ready_and_fails(terminal: TerminalClient) -> None:
    terminal.run("kubectl delete clusterrolebinding system:coredns")
    restart(terminal, CLUSTER)
    assert "plugin/kubernetes: Failed to watch: failed to list *v1.Service: services is forbidden" in log(terminal)
    assert "starting server with unsynced Kubernetes API" in log(terminal)
    pods = terminal.run("kubectl get pod -n kube-system -l k8s-app=kube-dns -o wide --no-headers").split()
    assert pods[1:3] == ["0/1", "Running"]
    assert f"** server can't find {NAME}: SERVFAIL" in ask(terminal, f"nslookup {NAME}. {pods[5]}")
