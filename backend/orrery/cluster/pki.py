"""The certificates that kubeadm creates: their files, subjects and authorities.

etcd has its own authority and does not accept certificates of the cluster's others.
"""

from __future__ import annotations

from typing import NamedTuple

from orrery.etcd.server.tls import certificate_of
from orrery.kernel import Certificate, Kernel
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import FRONT_PROXY, NAME, VALID_S, cluster_authority, issued

DIRECTORY = "/etc/kubernetes/pki"
ETCD_CA, KUBERNETES_CA, FRONT_PROXY_CA = "etcd-ca", NAME, FRONT_PROXY


class CertificateFile(NamedTuple):
    """``common_name``: "" for the name of the host."""

    common_name: str
    authority: str
    purposes: tuple[str, ...] = (x509.CLIENT_AUTH,)
    organizations: tuple[str, ...] = ()


_OF_A_MEMBER = CertificateFile("", ETCD_CA, (x509.SERVER_AUTH, x509.CLIENT_AUTH))
FILES = {
    "ca.crt": CertificateFile(KUBERNETES_CA, KUBERNETES_CA),
    "etcd/ca.crt": CertificateFile(ETCD_CA, ETCD_CA),
    "front-proxy-ca.crt": CertificateFile(FRONT_PROXY_CA, FRONT_PROXY_CA),
    "etcd/healthcheck-client.crt": CertificateFile("kube-etcd-healthcheck-client", ETCD_CA),
    "apiserver-etcd-client.crt": CertificateFile("kube-apiserver-etcd-client", ETCD_CA),
    "apiserver.crt": CertificateFile("kube-apiserver", KUBERNETES_CA, (x509.SERVER_AUTH,)),
    "apiserver-kubelet-client.crt": CertificateFile(
        "kube-apiserver-kubelet-client", KUBERNETES_CA, organizations=("kubeadm:cluster-admins",)
    ),
    "front-proxy-client.crt": CertificateFile("front-proxy-client", FRONT_PROXY_CA),
    "etcd/server.crt": _OF_A_MEMBER,
    "etcd/peer.crt": _OF_A_MEMBER,
}


def terminal_certificate(kernel: Kernel) -> Certificate:
    """For people who use etcd and give no file. It lasts as long as its authority, and they do not check the server.
    It names no user, so with authentication enabled they must log in."""
    authority, key = cluster_authority(kernel.seed, kernel.epoch_s, ETCD_CA), p256.key_from(kernel.seed, "terminal")
    subject = x509.CertificateSubject("", ("orrery:terminal",))
    return certificate_of(issued(authority, subject, key, kernel.epoch_s, VALID_S, x509.CLIENT_AUTH))
