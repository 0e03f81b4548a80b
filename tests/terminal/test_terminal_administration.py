"""What administrators type: their own certificates, a backup of etcd, a second scheduler, and common add-ons."""

from __future__ import annotations

import pytest
from terminal_client import TerminalClient

from orrery.cluster.load import parse
from orrery.run.simulation import Simulation

CONFIG = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1}"
ETCD = "/etc/kubernetes/pki/etcd"
INGRESS = "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider"
SCHEDULER = "--image=registry.k8s.io/kube-scheduler:v1.37.0 --restart=Never --command -- kube-scheduler"
START = rf"""
k run web --image=nginx:alpine; k apply -f https://k8s.io/examples/admin/dns/dnsutils.yaml
k run old {SCHEDULER} --port=10251; k run other {SCHEDULER} --leader-elect=false --kube-api-qps=5
printf '[req]\nprompt = no\ndistinguished_name = dn\nreq_extensions = e\n[dn]\nCN = shop\n[ e ]\n' > c
printf 'keyUsage = cRLSign\nextendedKeyUsage = serverAuth\nsubjectAltName = @n\n[n]\nDNS.1 = a\nIP.1 = 10.1.1.1\n' >> c
openssl req -new -keyout ca.key -subj /CN=own -out ca.csr; openssl x509 -req -in ca.csr -signkey ca.key -out ca.crt
openssl req -new -keyout a.key -config c -out a.csr; k wait --for=condition=Ready pod/web pod/dnsutils pod/other
"""
SIGN = "openssl x509 -req -in a.csr -CA ca.crt -CAkey ca.key -out a.crt"
SAVE = f"etcdctl snapshot save s.db --cert {ETCD}/ca.crt --key {ETCD}/ca.key --cacert"


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    client = TerminalClient(Simulation(7, parse(CONFIG)), page=True)
    for line in START.strip().splitlines():
        client.run(line, limit_s=60)
    return client


@pytest.mark.parametrize(("line", "part"), [
    (f"{SAVE} {ETCD}/server.crt", "Snapshot saved at s.db"),
    (f"{SAVE} {ETCD}/healthcheck-client.crt", "unknown authority"),
    (f"{SIGN}; openssl verify -CAfile ca.crt a.crt; openssl x509 -in a.crt -noout -subject", "OK\nsubject=CN=shop"),
    (f"{SIGN} -extfile c -extensions e; openssl x509 -in a.crt -noout -ext extendedKeyUsage,subjectAltName",
     "Server Authentication\nX509v3 Subject Alternative Name:\n    DNS:a, IP Address:10.1.1.1"),
    (f"{SIGN} -extfile c -extensions e", "keyUsage: not simulated"),
    (f"{SIGN} -extfile c -extensions x", "no such section"),
    (f"echo subjectAltName=IP:1.2 > bad; {SIGN} -extfile bad", "bad ip address"),
    (f"echo words > bad; {SIGN} -extfile bad", "missing equal sign"),
    ("iptables -t net -L", "table 'net' does not exist"),
    ("iptables-save -t net", "table 'net' does not exist"),
    ("k logs old", "unknown flag: --port"),
    ("k logs other", "misspelt): --kube-api-qps\n"),
    ("k exec web -- nslookup kubernetes.default.svc.cluster.local", "10.96.0.1\n"),
    ("k exec dnsutils -- nslookup kubernetes.default", "10.96.0.1\n"),
    ("k port-forward web 8080:80 & sleep 1; curl -sI localhost:8080; kill $!", "Content-Length: 117"),
    (f"k create -f {INGRESS}/baremetal/deploy.yaml --dry-run=client -o yaml", "type: NodePort"),
    (f"k create -f {INGRESS}/cloud/deploy.yaml --dry-run=client -o yaml", "type: LoadBalancer"),
])
def test_a_line_gives_its_real_result(terminal: TerminalClient, line: str, part: str) -> None:
    assert part in terminal.run(line)
