"""The certificate of the kubelet's own API, from the cluster's authority. It is computed when it is needed."""

from __future__ import annotations

from orrery.kernel import Host
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import YEAR_S, cluster_authority, issued, subject_for

FILE, KEY_FILE = "/var/lib/kubelet/pki/kubelet.crt", "/var/lib/kubelet/pki/kubelet.key"


def key(host: Host) -> p256.PrivateKey:
    return p256.key_from(host.kernel.seed, host.name, KEY_FILE)


def certificate(host: Host) -> str:
    """As PEM."""
    kernel = host.kernel
    subject = subject_for(f"system:node:{host.name}", (host.name, host.ip), ("system:nodes",))
    authority = cluster_authority(kernel.seed, kernel.epoch_s)
    return issued(authority, subject, key(host), kernel.epoch_s, YEAR_S, x509.SERVER_AUTH)
