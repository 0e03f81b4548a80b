"""The files in /etc/kubernetes/pki, as X.509 certificates and keys in PEM.

They follow from the seed and the configuration, and are computed when somebody reads them: signing is slow, and most
runs never need them. A certificate that was renewed is a file on the disk.
"""

from __future__ import annotations

from ipaddress import IPv4Network

from orrery.cluster import pki
from orrery.cluster.config import ClusterConfig
from orrery.kernel import SECOND, Host
from orrery.machinery.account_secrets import signing_key
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.pki.tls import is_address

_SERVICE = ("kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local")


def paths(config: ClusterConfig, host: Host) -> list[str]:
    """Those that a host has."""
    is_control_plane = any(one.name == host.name for one in config.control_planes)
    has_etcd = any(one.name == host.name for one in config.etcd_hosts)
    names = [name for name in pki.NAMES if is_control_plane or (has_etcd and name.startswith("etcd/"))]
    files = [file for name in names for file in (name, pki.key_file(name))]
    if is_control_plane:
        files += ["sa.key", "sa.pub"]
    elif any(one.name == host.name for one in config.workers):
        files.append("ca.crt")
    return [f"{pki.DIRECTORY}/{file}" for file in files]


def text(config: ClusterConfig, host: Host, path: str) -> str | None:
    """A file as kubeadm created it; None if the host has no such file."""
    if not path.startswith(pki.DIRECTORY) or path not in paths(config, host):
        return None
    name = path.removeprefix(f"{pki.DIRECTORY}/")
    if name.endswith(".crt"):
        return issue(config, host, name, host.kernel.epoch_s)
    is_of_accounts = name.startswith("sa.")
    key = signing_key(host.kernel.seed) if is_of_accounts else _key(host, name.removesuffix(".key") + ".crt")
    if name.endswith(".pub"):
        return x509.pem(x509.PUBLIC_KEY, key.public.der)
    return x509.pem(x509.PRIVATE_KEY, x509.private_key_der(key))


def issue(config: ClusterConfig, host: Host, name: str, now_s: int) -> str:
    """The certificate for a file such as etcd/server.crt, valid from an instant in unix seconds."""
    known = pki.certificate_in(f"{pki.DIRECTORY}/{name}", host.name)
    assert known is not None
    authority = cluster_authority(host.kernel.seed, host.kernel.epoch_s, known.authority)
    if known.common_name == authority.name:
        return authority.pem
    names: tuple[str, ...] = ()
    purposes: tuple[str, ...] = (x509.CLIENT_AUTH,)
    if name == "apiserver.crt":
        service_ip = str(IPv4Network(config.service_subnet)[1])
        names = (host.name, *_SERVICE, service_ip, host.ip, config.endpoint.host, *config.cert_sans)
        purposes = (x509.SERVER_AUTH,)
    elif name in pki.OF_A_MEMBER:
        names, purposes = pki.etcd_member(host.name, host.ip).names, (x509.SERVER_AUTH, x509.CLIENT_AUTH)
    addresses = tuple(dict.fromkeys(filter(is_address, names)))
    dns_names = tuple(dict.fromkeys(one for one in names if one not in addresses))
    subject = x509.CertificateSubject(known.common_name, known.organisations, dns_names, addresses)
    lifetime_s = config.certificate_validity_ns // SECOND
    return x509.pem(x509.CERTIFICATE, authority.sign(subject, _key(host, name).public.der, now_s, lifetime_s, purposes))


def _key(host: Host, name: str) -> p256.PrivateKey:
    known = pki.certificate_in(f"{pki.DIRECTORY}/{name}", host.name)
    assert known is not None
    if known.common_name == known.authority:
        return cluster_authority(host.kernel.seed, host.kernel.epoch_s, known.authority).key
    return p256.key_from(host.kernel.seed, name)
