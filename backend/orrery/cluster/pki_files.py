"""The files in /etc/kubernetes/pki and those of the kubelet, as X.509 certificates and keys in PEM.

They follow from the seed and the configuration, and are computed when somebody reads them: a large cluster never needs
most of them. A certificate that was renewed is a file on the disk.
"""

from __future__ import annotations

from ipaddress import IPv4Network

from orrery.cluster import pki
from orrery.cluster.config import ClusterConfig
from orrery.cluster.kubeconfig import SUPER_ADMIN, SUPER_ADMIN_PATH, kubeconfig
from orrery.etcd.server.tls import certificate_of
from orrery.kernel import SECOND, Certificate, Host
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority, issued, subject_for
from orrery.machinery.pki.pem_files import private_key_pem
from orrery.machinery.policies.account_secrets import signing_key
from orrery.node.kubelet.api import serving_certificate

_SERVICE = ("kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local")
_OF_A_KUBELET = (serving_certificate.FILE, serving_certificate.KEY_FILE)
_REMOVED = "/var/lib/misc/.kubeadm-reset"  # computed files cannot be deleted, so this one says that they are gone


def remove_all(host: Host) -> None:
    """Raises DiskFull."""
    host.disk.install(_REMOVED, b"")


def restore_all(host: Host) -> None:
    host.disk.delete(_REMOVED)


def paths(config: ClusterConfig, host: Host) -> list[str]:
    """Those that a host has."""
    if host.disk.exists(_REMOVED):
        return []
    is_control_plane = any(one.name == host.name for one in config.control_planes)
    has_etcd, is_node = "etcd" in host.processes, "kubelet" in host.processes
    names = [name for name in pki.FILES if is_control_plane or (has_etcd and name.startswith("etcd/"))]
    files = [file for name in names for file in (name, name.removesuffix(".crt") + ".key")]
    if is_control_plane:
        files += ["sa.key", "sa.pub"]
    elif is_node:
        files.append("ca.crt")
    others = [*_OF_A_KUBELET * is_node, *[SUPER_ADMIN_PATH] * (host.name == config.control_planes[0].name)]
    return [*(f"{pki.DIRECTORY}/{file}" for file in files), *others]


def text(config: ClusterConfig, host: Host, path: str) -> str | None:
    """A file as kubeadm created it; None if the host has no such file."""
    if not path.startswith((pki.DIRECTORY, SUPER_ADMIN_PATH, *_OF_A_KUBELET)) or path not in paths(config, host):
        return None
    if path == SUPER_ADMIN_PATH:
        return kubeconfig(host.kernel, config, SUPER_ADMIN).decode()
    if path == serving_certificate.FILE:
        return serving_certificate.certificate(host)
    if path == serving_certificate.KEY_FILE:
        return private_key_pem(serving_certificate.key(host))
    if path.endswith(("/sa.key", "/sa.pub")):
        key = signing_key(host.kernel.seed)
        return x509.pem(x509.PUBLIC_KEY, key.public.der) if path.endswith(".pub") else private_key_pem(key)
    return certificate_or_key(config, host, path)


def certificate_or_key(config: ClusterConfig, host: Host, path: str) -> str | None:
    """One of those in /etc/kubernetes/pki, also on a host that does not list it; None for another path."""
    stem, _, suffix = path.removeprefix(f"{pki.DIRECTORY}/").rpartition(".")
    name = f"{stem}.crt"
    if not path.startswith(f"{pki.DIRECTORY}/") or name not in pki.FILES:
        return None
    if suffix == "key":
        return private_key_pem(_key(host, name))
    return current(config, host, name) if suffix == "crt" else None


def current(config: ClusterConfig, host: Host, name: str) -> str:
    """The certificate in a file such as etcd/server.crt: the renewed one, or one as old as the cluster."""
    found = host.disk.read(f"{pki.DIRECTORY}/{name}")
    return issue(config, host, name, host.kernel.epoch_s) if found is None else found.decode("ascii", "replace")


def for_etcd(config: ClusterConfig, host: Host, name: str) -> Certificate:
    """What a process with this file shows to etcd, which it checks with etcd's authority."""
    return certificate_of(current(config, host, name), issue(config, host, "etcd/ca.crt", 0))


def issue(config: ClusterConfig, host: Host, name: str, now_s: int) -> str:
    """The certificate for a file, valid from an instant in unix seconds."""
    known = pki.FILES[name]
    authority = cluster_authority(host.kernel.seed, host.kernel.epoch_s, known.authority)
    if known.common_name == authority.name:
        return authority.pem
    hosts: tuple[str, ...] = () if known.common_name else (host.name, "localhost", host.ip, "127.0.0.1")
    if name == "apiserver.crt":
        service_ip = str(IPv4Network(config.service_subnet)[1])
        hosts = (host.name, *_SERVICE, service_ip, host.ip, config.endpoint.host, *config.cert_sans)
    subject = subject_for(known.common_name or host.name, hosts, known.organizations)
    lifetime_s = config.certificate_validity_ns // SECOND
    return issued(authority, subject, _key(host, name), now_s, lifetime_s, *known.purposes)


def _key(host: Host, name: str) -> p256.PrivateKey:
    known = pki.FILES[name]
    if known.common_name == known.authority:
        return cluster_authority(host.kernel.seed, host.kernel.epoch_s, known.authority).key
    return p256.key_from(host.kernel.seed, host.name, name)
