"""Requests for certificates: approval by people and for kubelets, signing, and what is refused."""

import base64
from collections.abc import Iterator

import pytest
from certificate_requests import certificate_request
from terminal_client import TerminalClient, fresh

from orrery.cluster import default_config
from orrery.cluster.config import worker_hosts
from orrery.controllers.identity.certificates import problem
from orrery.kernel import MINUTE
from orrery.machinery.objects import condition_is_true
from orrery.machinery.pki import library, plain, x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.resources import NODES
from orrery.run.simulation import Simulation

MANIFEST = """cat > csr.yaml <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {{name: {name}}}
spec: {{request: {request}, signerName: {signer}, usages: [{usages}], expirationSeconds: {seconds}}}
EOF
kubectl apply -f csr.yaml"""
EXPIRED = "tls: failed to verify certificate: x509: certificate has expired or is not yet valid"
CLIENT, KUBELET = "kubernetes.io/kube-apiserver-client", "kubernetes.io/kube-apiserver-client-kubelet"


@pytest.fixture(scope="module")
def terminal() -> Iterator[TerminalClient]:
    yield fresh()


def ask(
    terminal: TerminalClient, name: str, signer: str, subject: str, *groups: str, usages: str = "client auth",
    seconds: int = 3600,
) -> str:
    request = certificate_request(subject, *groups)
    text = MANIFEST.format(name=name, request=request, signer=signer, usages=usages, seconds=seconds)
    said = [terminal.run(line) for line in text.splitlines()]
    terminal.wait(1)
    return said[-1]


def condition(terminal: TerminalClient, name: str) -> str:
    return terminal.run(f"kubectl get csr {name} --no-headers").split()[-1]


@pytest.mark.integration
def test_an_approved_request_gets_a_certificate_of_the_clusters_authority(terminal: TerminalClient) -> None:
    ask(terminal, "jane", CLIENT, "jane", "developers")
    assert condition(terminal, "jane") == "Pending"
    assert terminal.run("kubectl certificate approve jane") == (
        "certificatesigningrequest.certificates.k8s.io/jane approved\n"
    )
    terminal.wait(1)
    assert condition(terminal, "jane") == "Approved,Issued"
    text = terminal.run("kubectl get csr jane -o jsonpath={.status.certificate}")
    made = x509.read_certificate(x509.from_pem(x509.CERTIFICATE, base64.b64decode(text).decode()))
    kernel = terminal.simulation.kernel
    assert x509.is_issued_with(made.data, cluster_authority(kernel.seed, kernel.epoch_s).key.public.der)
    assert made.subject == x509.CertificateSubject("jane", ("developers",)) and made.purposes == (x509.CLIENT_AUTH,)
    assert made.not_after_s - made.not_before_s == 3600 + 300, "it is backdated by five minutes"
    assert "Common Name:    jane" in terminal.run("kubectl describe csr jane")


@pytest.mark.parametrize(("uses", "seconds", "valid_s"), [
    ((), 8 * 3600 - 1, 8 * 3600 + 299), (("digital signature",), 8 * 3600, 8 * 3600),
    (("key encipherment",), 86400, 86400),
])
def test_a_certificate_has_the_usages_and_the_lifetime_that_were_asked_for(
    terminal: TerminalClient, uses: tuple[str, ...], seconds: int, valid_s: int
) -> None:
    name = f"for-{seconds}"
    ask(terminal, name, CLIENT, "jane", usages=", ".join((*uses, "client auth")), seconds=seconds)
    terminal.run(f"kubectl certificate approve {name}")
    terminal.wait(1)
    text = terminal.run(f"kubectl get csr {name} -o jsonpath={{.status.certificate}}")
    made = x509.certificate_in(base64.b64decode(text).decode())
    assert (made.key_uses, made.not_after_s - made.not_before_s) == (uses, valid_s)
    assert plain.read_certificate(made.data) == made
    assert plain.certificate(made, 5) == library.certificate(made, 5)


@pytest.mark.parametrize(("signer", "usages", "why"), [
    (CLIENT, ["server auth"], "invalid usage for client certificate: server auth"),
    (CLIENT, ["digital signature"], "missing required usage for client certificate: client auth"),
    (KUBELET, ["client auth"], "usages did not match [client auth digital signature key encipherment]"),
])
def test_a_signer_says_which_usage_is_wrong(signer: str, usages: list[str], why: str) -> None:
    assert problem(signer, x509.CertificateSubject("system:node:new", ("system:nodes",)), usages) == why


def test_a_denied_request_gets_none(terminal: TerminalClient) -> None:
    ask(terminal, "denied", CLIENT, "jane")
    terminal.run("kubectl certificate deny denied")
    assert condition(terminal, "denied") == "Denied"
    assert "mutually exclusive" in terminal.run("kubectl certificate approve denied")


def test_nobody_gets_a_certificate_for_the_group_of_masters(terminal: TerminalClient) -> None:
    assert "system:masters group is not allowed" in ask(terminal, "root", CLIENT, "root", "system:masters")


def test_a_request_for_a_kubelet_is_approved_if_its_user_has_the_permission(terminal: TerminalClient) -> None:
    ask(terminal, "node", KUBELET, "system:node:new", "system:nodes", usages="digital signature, client auth")
    assert condition(terminal, "node") == "Approved,Issued"  # the administrator has every permission


@pytest.mark.integration
def test_kubelets_renew_their_certificates_and_others_stop_working_when_theirs_expire() -> None:
    config = default_config().replace(
        certificate_validity_ns=30 * MINUTE, kubelet_certificate_ns=30 * MINUTE, workers=worker_hosts(1)
    )
    terminal = TerminalClient(Simulation(7, config))
    assert terminal.run("kubectl get nodes").count("Ready") == 4
    terminal.wait(28 * 60)
    renewed = terminal.run("kubectl get csr --no-headers").splitlines()
    assert {line.split()[3] for line in renewed} == {f"system:node:{name}" for name in config.node_names}
    assert all(line.endswith("Approved,Issued") for line in renewed)
    terminal.wait(4 * 60)
    assert terminal.run("kubectl get nodes").startswith(f"Unable to connect to the server: {EXPIRED}: current time ")
    unchecked = terminal.run("kubectl get nodes --insecure-skip-tls-verify")
    assert unchecked == "error: You must be logged in to the server (Unauthorized)\n"
    terminal.run("ssh cp-1")
    terminal.run("systemctl restart kube-proxy")  # its open watches would go on
    terminal.wait(2)
    processes = terminal.simulation.kernel.hosts["cp-1"].processes
    for name in ("kubelet", "kube-scheduler", "kube-controller-manager", "kube-proxy"):
        assert any(EXPIRED in line for _, line in processes[name].output), name
    _renew_all(terminal)
    objects = terminal.simulation.projections.objects.all_of(NODES)
    assert all(condition_is_true(node.document, "Ready") for node in objects)


def test_kubectl_accepts_the_api_server_only_under_a_name_in_its_certificate(terminal: TerminalClient) -> None:
    refused = terminal.run("kubectl get nodes --tls-server-name=other")
    assert "tls: failed to verify certificate: x509: certificate is valid for " in refused
    assert refused.endswith(", not other\n")
    assert "Ready" in terminal.run("kubectl get nodes --tls-server-name=kubernetes.default")


def _renew_all(terminal: TerminalClient) -> None:
    """With kubeadm, everything works again after the next start of the components."""
    terminal.run("ssh worker-1")
    assert "this host is not a control-plane node" in terminal.run("kubeadm certs check-expiration")
    terminal.run("ssh cp-1")
    expired = terminal.run("kubeadm certs check-expiration").splitlines()
    assert len(expired) == 16 and [line.split()[0] for line in expired if "<invalid>" in line] == [
        "admin.conf", "apiserver", "apiserver-etcd-client", "apiserver-kubelet-client", "controller-manager.conf",
        "etcd-healthcheck-client", "etcd-peer", "etcd-server", "front-proxy-client", "scheduler.conf",
    ]
    assert expired[-3].split() == ["ca", "Dec", "30,", "2035", "00:00", "UTC", "9y", "no"]
    assert terminal.run("kubeadm certs renew nothing").startswith("kubeadm: usage")
    assert terminal.run("kubeadm certs renew all").count(" renewed\n") == 10
    assert "<invalid>" not in terminal.run("kubeadm certs check-expiration")
    assert EXPIRED in terminal.run("kubectl get nodes")
    ask = "curl -s -S --cacert /etc/kubernetes/pki/ca.crt https://cp-1:6443/livez"
    assert "certificate has expired" in terminal.run(ask)
    logs = "kubectl --server https://cp-1:6443 --insecure-skip-tls-verify logs -n kube-system etcd-cp-1"
    assert "the server has asked for the client to provide credentials" in terminal.run(logs)
    terminal.run("systemctl restart kube-apiserver")
    terminal.wait(5)
    assert terminal.run(ask) == "ok"
    assert "credentials" not in terminal.run(logs)
    for host in ("cp-1", "cp-2", "cp-3"):
        terminal.run(f"ssh {host}")
        terminal.run("kubeadm certs renew all")
        for component in ("etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager"):
            terminal.run(f"systemctl restart {component}")
    terminal.wait(15)
    terminal.run("kubectl create deployment web --image=nginx")
    terminal.wait(60)
    assert terminal.run("kubectl get pods --no-headers").split()[2] == "Running"


def test_a_machine_can_check_the_cluster_that_it_joins(terminal: TerminalClient) -> None:
    """The token signs the address in cluster-info, which everybody may read."""
    join = terminal.run("kubeadm token create abcdef.0123456789abcdef --ttl 1h --print-join-command")
    assert join.startswith("kubeadm join ")
    assert " --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash sha256:" in join
    assert "authentication,signing" in terminal.run("kubeadm token list")
    terminal.wait(1)
    info = terminal.run("kubectl get cm -n kube-public cluster-info -o yaml --as=system:anonymous")
    assert "jws-kubeconfig-abcdef" in info
    assert terminal.run("kubeadm token delete abcdef") == 'bootstrap token "abcdef" deleted\n'
    assert terminal.run("kubeadm token list") == ""
    assert terminal.run("kubeadm token create nonsense").startswith("kubeadm: the bootstrap token")
