"""The kubeconfigs that kubeadm writes, with client certificates of the cluster's authority: ``admin.conf``, and those
of the scheduler and the controller manager, on each control plane. The client has a copy of the first. A kubelet's
names the file that the kubelet renews."""

from __future__ import annotations

import base64
from functools import lru_cache
from typing import Any

import orjson
import yaml

from orrery.cluster.config import ClusterConfig
from orrery.cluster.document import ConfigError
from orrery.kernel import SECOND, Address, Kernel
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.pki.pem_files import private_key_pem
from orrery.node.kubelet.registration import client_certificate as of_kubelet

KUBECONFIG_PATH = "/root/.kube/config"
ADMIN_PATH, SUPER_ADMIN_PATH = "/etc/kubernetes/admin.conf", "/etc/kubernetes/super-admin.conf"
ADMIN = x509.CertificateSubject("kubernetes-admin", ("kubeadm:cluster-admins",))
SUPER_ADMIN = x509.CertificateSubject("kubernetes-super-admin", ("system:masters",))


def client_certificate(
    kernel: Kernel, lifetime_ns: int, subject: x509.CertificateSubject, now_s: int | None = None
) -> tuple[str, str]:
    """A certificate and its key, as PEM, valid from now on; by default from the beginning of the run."""
    key = p256.key_from(kernel.seed, subject.common_name)
    authority = cluster_authority(kernel.seed, kernel.epoch_s)
    made = authority.sign(
        subject, key.public.der, kernel.epoch_s if now_s is None else now_s, lifetime_ns // SECOND, (x509.CLIENT_AUTH,)
    )
    return x509.pem(x509.CERTIFICATE, made), private_key_pem(key)


def kubeconfig(
    kernel: Kernel, config: ClusterConfig, subject: x509.CertificateSubject = ADMIN, server: Address | None = None, *,
    now_s: int | None = None,
) -> bytes:
    """The file's content. ``server``: by default the control-plane endpoint."""
    certificate, key = client_certificate(kernel, config.certificate_validity_ns, subject, now_s)
    credentials = {"client-certificate-data": _encoded(certificate), "client-key-data": _encoded(key)}
    return _document(kernel, server or config.endpoint, subject.common_name, credentials).encode()


def kubelet_kubeconfig(kernel: Kernel, endpoint: Address) -> str:
    """The content of kubelet.conf, which is the same on all nodes."""
    credentials = {"client-certificate": of_kubelet.FILE, "client-key": of_kubelet.FILE}
    return _document(kernel, endpoint, "default-auth", credentials)


def _document(kernel: Kernel, server: Address, user: str, credentials: dict[str, str]) -> str:
    context = f"{user}@kubernetes"
    return _as_yaml(orjson.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": context,
        "clusters": [{"name": "kubernetes", "cluster": cluster_entry(kernel, server)}],
        "contexts": [{"name": context, "context": {"cluster": "kubernetes", "user": user}}],
        "users": [{"name": user, "user": credentials}],
    }))


@lru_cache(maxsize=8)
def _as_yaml(document: bytes) -> str:
    """Many hosts have the same file, and writing YAML is slow."""
    return yaml.safe_dump(orjson.loads(document), sort_keys=True)


def cluster_entry(kernel: Kernel, server: Address) -> dict[str, str]:
    """Where the API is, and how to check it."""
    return {
        "certificate-authority-data": _encoded(cluster_authority(kernel.seed, kernel.epoch_s).pem),
        "server": f"https://{server.host}:{server.port}",
    }


def kubeconfig_entry(document: object, kind: str, name: object) -> dict[str, Any]:
    """A cluster, context or user of a kubeconfig. Raises ConfigError."""
    entries = document.get(f"{kind}s") if isinstance(document, dict) else None
    for entry in entries if isinstance(entries, list) else ():
        if isinstance(entry, dict) and entry.get("name") == name and isinstance(found := entry.get(kind), dict):
            return found
    raise ConfigError(f'invalid configuration: {kind} "{name or ""}" was not found')


def _encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
