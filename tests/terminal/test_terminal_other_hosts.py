"""Probes that go to another machine, and datagrams that come in at a hostPort."""

import pytest
from terminal_client import fresh

pytestmark = pytest.mark.integration

PROBES = {
    "tcpSocket: {host: cp-1, port: 6443}": "",
    "httpGet: {host: 10.96.0.1, port: 443, scheme: HTTPS, path: /healthz}": "",
    "httpGet: {host: 10.0.0.21, port: 10256, path: /nothing}": "HTTP probe failed with statuscode: 404",
    "tcpSocket: {host: 10.0.0.21, port: 1}": "dial tcp 10.0.0.21:1: connect: connection refused",
    "tcpSocket: {host: 10.9.9.9, port: 1}": "dial tcp 10.9.9.9:1: i/o timeout",
    "httpGet: {host: kubernetes.default.svc, port: 80}": "lookup kubernetes.default.svc on 10.0.0.1:53: no such host",
}


def test_the_kubelet_probes_another_machine_from_its_node() -> None:
    terminal = fresh()
    containers = ", ".join(
        f"{{name: c{at}, image: busybox, command: [sleep, infinity], readinessProbe: {{{probe}}}}}"
        for at, probe in enumerate(PROBES)
    )
    spec = f"{{nodeName: worker-2, containers: [{containers}]}}"
    pod = f"{{apiVersion: v1, kind: Pod, metadata: {{name: p}}, spec: {spec}}}"
    terminal.run(f"kubectl apply -f - <<'END'\n{pod}\nEND")
    terminal.wait(30)
    ready = terminal.run("kubectl get pod p -o jsonpath='{.status.containerStatuses[*].ready}'").split()
    assert ready == ["false" if problem else "true" for problem in PROBES.values()]
    events = terminal.run("kubectl get events -o jsonpath='{.items[*].message}'")
    assert [problem for problem in PROBES.values() if problem not in events] == []


def test_a_host_port_for_udp_leads_to_the_pod() -> None:
    terminal = fresh()
    change = '[{"op": "add", "path": "/spec/template/spec/containers/0/ports/0/hostPort", "value": 53}]'
    terminal.run(f"kubectl -n kube-system patch deployment coredns --type=json -p '{change}'")
    terminal.wait(40)
    ip = terminal.run("kubectl -n kube-system get pod -l k8s-app=kube-dns -o jsonpath='{.items[0].status.hostIP}'")
    assert terminal.run(f"dig +short @{ip} kubernetes.default.svc.cluster.local") == "10.96.0.1\n"
    assert "connection refused" in terminal.run("dig +short @10.0.0.100 kubernetes.default.svc.cluster.local")
