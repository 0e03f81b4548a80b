"""The certificates that kubeadm creates, their authorities and their files.

Nothing is encrypted in the simulation, so a certificate is its subject and its authority. etcd has its own authority
and does not accept certificates of the cluster's others.
"""

from __future__ import annotations

from orrery.etcd.tls import TrustedAuthorities
from orrery.kernel import SECOND, Certificate, Host
from orrery.machinery.pki import x509

DIRECTORY = "/etc/kubernetes/pki"
ETCD_CA_FILE = f"{DIRECTORY}/etcd/ca.crt"
ETCD_CA, KUBERNETES_CA, FRONT_PROXY_CA = "etcd-ca", "kubernetes", "kubernetes-front-proxy-ca"

OF_A_MEMBER = ("etcd/server.crt", "etcd/peer.crt")

ETCD_TRUST = TrustedAuthorities(clients=ETCD_CA, peers=ETCD_CA)
APISERVER_TO_ETCD = Certificate("kube-apiserver-etcd-client", ETCD_CA)
# For people at a terminal who give no file. It names no user, so with authentication enabled they must log in.
TERMINAL = Certificate("", ETCD_CA)


def etcd_member(host: str, ip: str) -> Certificate:
    """A member's certificate, for its peers and as a client of other members."""
    return Certificate(host, ETCD_CA, (), (host, "localhost", ip, "127.0.0.1"))


def expires_s(host: Host, file: str, validity_ns: int) -> int:
    """When a certificate in a file of kubeadm's expires, in unix seconds. One that was never renewed is no file, and as
    old as the cluster."""
    found = host.disk.read(f"{DIRECTORY}/{file}")
    if found is None:
        return host.kernel.epoch_s + validity_ns // SECOND
    return x509.read_certificate(x509.from_pem(x509.CERTIFICATE, found.decode())).not_after_s


def certificate_in(path: str, host: str) -> Certificate | None:
    """The certificate in a file that kubeadm created on a host; None: there is no such file."""
    name = path.removeprefix(DIRECTORY + "/")
    if name in OF_A_MEMBER:
        return Certificate(host, ETCD_CA, (), (host,))
    return _FILES.get(name) if name != path else None


def key_file(path: str) -> str:
    """The file with the key of the certificate in this file."""
    return path.removesuffix(".crt") + ".key" if path.endswith(".crt") else ""


def is_file(path: str) -> bool:
    """Whether kubeadm created this certificate or key."""
    return certificate_in(path.removesuffix(".key") + ".crt" if path.endswith(".key") else path, "") is not None


_FILES = {
    "ca.crt": Certificate(KUBERNETES_CA, KUBERNETES_CA),
    "etcd/ca.crt": Certificate(ETCD_CA, ETCD_CA),
    "front-proxy-ca.crt": Certificate(FRONT_PROXY_CA, FRONT_PROXY_CA),
    "etcd/healthcheck-client.crt": Certificate("kube-etcd-healthcheck-client", ETCD_CA),
    "apiserver-etcd-client.crt": APISERVER_TO_ETCD,
    "apiserver.crt": Certificate("kube-apiserver", KUBERNETES_CA),
    "apiserver-kubelet-client.crt": Certificate(
        "kube-apiserver-kubelet-client", KUBERNETES_CA, ("kubeadm:cluster-admins",)
    ),
    "front-proxy-client.crt": Certificate("front-proxy-client", FRONT_PROXY_CA),
}
NAMES = (*_FILES, *OF_A_MEMBER)  # of all certificates in the directory
