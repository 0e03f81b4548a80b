"""The files in /etc/kubernetes/pki are real certificates and keys, which openssl and curl use."""

from __future__ import annotations

import base64
from collections.abc import Iterator

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ec import ECDSA
from cryptography.hazmat.primitives.asymmetric.utils import encode_dss_signature
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import load_pem_private_key, load_pem_public_key
from terminal_client import TerminalClient, fresh

PKI = "/etc/kubernetes/pki"
CURL = f"curl -sS --cacert {PKI}/ca.crt"


@pytest.fixture(scope="module")
def terminal() -> Iterator[TerminalClient]:
    yield fresh()


@pytest.mark.integration
def test_each_certificate_fits_its_key_and_is_signed_by_its_authority(terminal: TerminalClient) -> None:
    paths = terminal.run(f"find {PKI} -name '*.crt'").split()
    found = {path: x509.load_pem_x509_certificate(terminal.run(f"cat {path}").encode()) for path in paths}
    assert len(found) == 10
    for path, certificate in found.items():
        key = load_pem_private_key(terminal.run(f"cat {path.removesuffix('.crt')}.key").encode(), None)
        assert key.public_key() == certificate.public_key(), path
        authority = "etcd/ca" if "etcd" in path else "front-proxy-ca" if "front" in path else "ca"
        certificate.verify_directly_issued_by(found[f"{PKI}/{authority}.crt"])
    assert "No such file" in terminal.run(f"ssh worker-1 cat {PKI}/ca.key")
    assert terminal.run(f"ssh worker-1 cat {PKI}/ca.crt") == terminal.run(f"cat {PKI}/ca.crt")


def test_the_key_of_service_accounts_has_signed_their_tokens(terminal: TerminalClient) -> None:
    public = load_pem_public_key(terminal.run(f"cat {PKI}/sa.pub").encode())
    assert load_pem_private_key(terminal.run(f"cat {PKI}/sa.key").encode(), None).public_key() == public
    signed, _, signature = terminal.run("kubectl create token default").strip().rpartition(".")
    pair = base64.urlsafe_b64decode(f"{signature}==")
    encoded = encode_dss_signature(int.from_bytes(pair[:32]), int.from_bytes(pair[32:]))
    public.verify(encoded, signed.encode(), ECDSA(SHA256()))


def test_the_api_servers_certificate_has_the_names_that_it_answers_to(terminal: TerminalClient) -> None:
    shown = terminal.run(f"cat {PKI}/apiserver.crt | openssl x509 -noout -text")
    assert "Subject: CN=kube-apiserver" in shown and "Not After : Jan  1 00:00:00 2027 GMT" in shown
    names = [name.partition(":")[2] for name in shown.splitlines()[-1].strip().split(", ")]
    assert {"cp-1", "k8s-api", "kubernetes.default.svc", "10.96.0.1"} <= {*names}
    served = terminal.simulation.cluster.parts["cp-1/kube-apiserver"]._chain._tls.certificate()
    assert served == terminal.run(f"cat {PKI}/apiserver.crt")


def test_a_worker_has_the_kubeconfig_and_the_certificates_of_its_kubelet(terminal: TerminalClient) -> None:
    shown = terminal.run("ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami")
    assert "system:node:worker-1" in shown
    own = "/var/lib/kubelet/pki/kubelet-client-current.pem"
    ask = f"ssh worker-1 {CURL} --cert {own} https://k8s-api:6443/api/v1/nodes/worker-1"
    assert '"kind": "Node"' in terminal.run(ask)
    serving = terminal.run("ssh worker-1 openssl x509 -in /var/lib/kubelet/pki/kubelet.crt -noout -text")
    assert "Issuer: CN=kubernetes" in serving and "DNS:worker-1" in serving
    assert terminal.run(f"{CURL} https://worker-1:10250/pods").strip() == "Unauthorized"


@pytest.mark.integration
def test_etcd_accepts_a_certificate_that_is_signed_by_hand(terminal: TerminalClient) -> None:
    terminal.run("openssl genrsa -out ann.key; openssl req -new -key ann.key -subj /CN=ann -out ann.csr")
    ask = f"etcdctl --cacert {PKI}/{{}}.crt --cert ann.crt --key ann.key endpoint health"
    for signer, trusted, answer in (
        ("ca", "etcd/ca", "remote error: tls: unknown certificate authority"), ("etcd/ca", "etcd/ca", "is healthy"),
        ("etcd/ca", "ca", "tls: failed to verify certificate: x509: certificate signed by unknown authority"),
    ):
        terminal.run(f"openssl x509 -req -in ann.csr -CA {PKI}/{signer}.crt -CAkey {PKI}/{signer}.key -out ann.crt")
        assert answer in terminal.run(ask.format(trusted), limit_s=30)


def test_a_certificate_that_is_signed_by_hand_names_a_user(terminal: TerminalClient) -> None:
    terminal.run("openssl genrsa -out jane.key; openssl req -new -key jane.key -subj /CN=jane -out jane.csr")
    sign = "openssl x509 -req -in jane.csr -CA {0}/{1}.crt -CAkey {0}/{2}.key -CAcreateserial -days 1 -out jane.crt"
    ask = f"{CURL} --cert jane.crt --key jane.key https://k8s-api:6443/api/v1/nodes"
    assert "do not match" in terminal.run(sign.format(PKI, "ca", "etcd/ca"))
    terminal.run(sign.format(PKI, "etcd/ca", "etcd/ca"))
    assert '"code": 401' in terminal.run(ask)
    terminal.run(sign.format(PKI, "ca", "ca"))
    assert 'User \\"jane\\" cannot list' in terminal.run(ask)


@pytest.mark.parametrize(("name", "answer"), [
    ("apiserver-kubelet-client", '"kind": "PodList"'), ("apiserver-etcd-client", "Unauthorized"),
    ("apiserver", "Unauthorized"),
])
def test_a_kubelet_accepts_client_certificates_of_the_cluster(terminal: TerminalClient, name: str, answer: str) -> None:
    assert answer in terminal.run(f"curl -k --cert {PKI}/{name}.crt --key {PKI}/{name}.key https://worker-1:10250/pods")


@pytest.mark.parametrize(("options", "problem"), [
    ("--cacert {nothing}", "(77) error setting certificate file: {nothing}"),
    (f"--cacert {PKI}/etcd/ca.crt", "(60) SSL certificate problem: unable to get local issuer"),
    ("-k --cert /etc/hosts", "(58) could not load PEM client certificate"),
    (f"-k --cert {PKI}/apiserver.crt --key {PKI}/ca.key", "(58) unable to set private key file"),
])
def test_curl_refuses_files_that_do_not_fit(terminal: TerminalClient, options: str, problem: str) -> None:
    assert problem in terminal.run(f"curl {options} https://cp-1:6443/livez")
