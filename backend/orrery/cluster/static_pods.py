"""The static Pod manifests that kubeadm writes to ``/etc/kubernetes/manifests`` on a control plane.

Source of the flags: getEtcdCommand in kubeadm's phases/etcd/local.go, and phases/controlplane/manifests.go.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache

import orjson
import yaml

from orrery.client.component_server import CONTROLLER_MANAGER_PORT, LOCAL, SCHEDULER_PORT
from orrery.cluster.config import API_PORT, ClusterConfig, HostConfig
from orrery.cluster.written_flags import written_flags
from orrery.etcd import version
from orrery.etcd.disk.storage import DATA_DIRECTORY
from orrery.etcd.server.membership import address_of, client_url, initial_member
from orrery.node.kubelet.manifests.static_pods import HostMount, ProbePaths, StaticPod, manifest

CONTROL_PLANE_LABELS = (
    "node-role.kubernetes.io/control-plane", "node.kubernetes.io/exclude-from-external-load-balancers",
)
PKI = "/etc/kubernetes/pki"
_CERTIFICATES = HostMount("k8s-certs", PKI)
_MOUNTS = {
    "etcd": (
        HostMount("etcd-certs", f"{PKI}/etcd", is_writable=True),
        HostMount("etcd-data", DATA_DIRECTORY, is_writable=True),
    ),
    "kube-apiserver": (_CERTIFICATES,),
    "kube-controller-manager": (
        _CERTIFICATES, HostMount("kubeconfig", "/etc/kubernetes/controller-manager.conf", "FileOrCreate"),
    ),
    "kube-scheduler": (HostMount("kubeconfig", "/etc/kubernetes/scheduler.conf", "FileOrCreate"),),
}
# kubeadm finds the addresses of the components in these annotations.
_ADDRESSES = {
    "etcd": ("kubeadm.kubernetes.io/etcd.advertise-client-urls", "{advertise-client-urls}"),
    "kube-apiserver": (
        "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint", "{advertise-address}:{secure-port}",
    ),
}


def static_pods(config: ClusterConfig, host: HostConfig) -> tuple[StaticPod, ...]:
    """The static Pods of one control plane, sorted by name; etcd is one of them unless it is external."""
    own = [] if config.etcd else [_pod(config, host, "etcd", version.IMAGE, _etcd(config, host), "100m")]
    return (*own, *(
        _pod(config, host, component, f"registry.k8s.io/{component}:{config.kubernetes_version}", arguments, cpu)
        for component, arguments, cpu in (
            ("kube-apiserver", _api_server(config, host), "250m"),
            ("kube-controller-manager", _controller_manager(config), "200m"),
            ("kube-scheduler", _scheduler(config), "100m"),
        )
    ))


def manifest_text(pod: StaticPod) -> str:
    return _as_yaml(orjson.dumps(manifest(pod)))


@lru_cache(maxsize=64)
def _as_yaml(document: bytes) -> str:
    """Writing YAML would take a tenth of every boot."""
    return yaml.safe_dump(orjson.loads(document))


def _pod(
    config: ClusterConfig, host: HostConfig, component: str, image: str, arguments: Mapping[str, str], cpu: str
) -> StaticPod:
    """As kubeadm writes it: extraArgs replace its own flags, and all are sorted."""
    written = written_flags(config, component, host.name)
    every = {**arguments, **written.flags}
    name, address = _ADDRESSES.get(component, ("", ""))
    mounts = {mount.path: mount for mount in (*_MOUNTS[component], *written.mounts)}
    return StaticPod(
        component, image, (component, *(f"--{flag}={every[flag]}" for flag in sorted(every))), cpu,
        mounts=tuple(mounts.values()), files=tuple(written.files.items()),
        annotations=((name, address.format_map(every)),) if name else (), probes=_probes(component, every),
    )


def _probes(component: str, flags: Mapping[str, str]) -> ProbePaths:
    if component == "etcd":
        port = address_of(flags["listen-metrics-urls"].split(",")[0]).port
        return ProbePaths("127.0.0.1", port, "/livez", "/readyz", "/readyz", scheme="HTTP")
    if component == "kube-apiserver":
        address = LOCAL if flags.get("bind-address", "").startswith("127.") else flags["advertise-address"]
        return ProbePaths(address, int(flags["secure-port"]), "/livez", "/readyz", "/livez")
    address = LOCAL if flags["bind-address"].startswith("127.") else ""
    if component == "kube-scheduler":
        return ProbePaths(address, SCHEDULER_PORT, "/livez", "/readyz", "/livez")
    return ProbePaths(address, CONTROLLER_MANAGER_PORT, "/healthz", "", "/healthz")


def _etcd(config: ClusterConfig, host: HostConfig) -> dict[str, str]:
    hosts = config.control_planes[: config.control_planes.index(host) + 1]  # each joins those before it
    members = [initial_member(each.name, each.ip) for each in hosts]
    joins = {"initial-cluster-state": "existing"} if len(members) > 1 else {}
    (client,), (peer,) = members[-1].client_urls, members[-1].peer_urls
    return {
        "advertise-client-urls": client, "cert-file": f"{PKI}/etcd/server.crt", "client-cert-auth": "true",
        "data-dir": DATA_DIRECTORY, "initial-advertise-peer-urls": peer,
        "initial-cluster": ",".join(f"{member.name}={member.peer_urls[0]}" for member in members), **joins,
        "key-file": f"{PKI}/etcd/server.key", "listen-client-urls": f"{client_url('127.0.0.1')},{client}",
        "listen-peer-urls": peer, "name": host.name, "peer-cert-file": f"{PKI}/etcd/peer.crt",
        "peer-client-cert-auth": "true", "peer-key-file": f"{PKI}/etcd/peer.key",
        "peer-trusted-ca-file": f"{PKI}/etcd/ca.crt", "trusted-ca-file": f"{PKI}/etcd/ca.crt",
        **config.etcd_flags.arguments(),
    }


def _api_server(config: ClusterConfig, host: HostConfig) -> dict[str, str]:
    return {
        "advertise-address": host.ip, "allow-privileged": "true",
        "client-ca-file": f"{PKI}/ca.crt",
        "enable-bootstrap-token-auth": "true", "etcd-cafile": f"{PKI}/etcd/ca.crt",
        "etcd-certfile": f"{PKI}/apiserver-etcd-client.crt", "etcd-keyfile": f"{PKI}/apiserver-etcd-client.key",
        "etcd-servers": ",".join(config.external_etcd_urls or [client_url("127.0.0.1")]),
        "kubelet-client-certificate": f"{PKI}/apiserver-kubelet-client.crt",
        "kubelet-client-key": f"{PKI}/apiserver-kubelet-client.key",
        "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
        "proxy-client-cert-file": f"{PKI}/front-proxy-client.crt",
        "proxy-client-key-file": f"{PKI}/front-proxy-client.key", "requestheader-allowed-names": "front-proxy-client",
        "requestheader-client-ca-file": f"{PKI}/front-proxy-ca.crt",
        "requestheader-extra-headers-prefix": "X-Remote-Extra-", "requestheader-group-headers": "X-Remote-Group",
        "requestheader-username-headers": "X-Remote-User", "secure-port": str(API_PORT),
        "service-account-issuer": f"https://kubernetes.default.svc.{config.dns_domain}",
        "service-account-key-file": f"{PKI}/sa.pub", "service-account-signing-key-file": f"{PKI}/sa.key",
        "service-cluster-ip-range": config.service_subnets, "tls-cert-file": f"{PKI}/apiserver.crt",
        "tls-private-key-file": f"{PKI}/apiserver.key",
    }


def _controller_manager(config: ClusterConfig) -> dict[str, str]:
    """The hostpath provisioner is not kubeadm's: it makes the volumes of the default StorageClass."""
    return {
        **_connection("controller-manager"), "allocate-node-cidrs": "true", "client-ca-file": f"{PKI}/ca.crt",
        "cluster-cidr": config.pod_subnets, "cluster-name": config.name, "cluster-signing-cert-file": f"{PKI}/ca.crt",
        "cluster-signing-key-file": f"{PKI}/ca.key", "controllers": "*,bootstrapsigner,tokencleaner",
        "enable-hostpath-provisioner": "true", "leader-elect": "true",
        "requestheader-client-ca-file": f"{PKI}/front-proxy-ca.crt", "root-ca-file": f"{PKI}/ca.crt",
        "service-account-private-key-file": f"{PKI}/sa.key", "service-cluster-ip-range": config.service_subnets,
        "use-service-account-credentials": "true",
    }


def _scheduler(config: ClusterConfig) -> dict[str, str]:
    elects = dict((config.scheduler or {}).get("leaderElection") or {}).get("leaderElect", True)
    return {**_connection("scheduler"), "leader-elect": str(elects).lower()}


def _connection(component: str) -> dict[str, str]:
    """Where a component listens, and how it reaches the API server."""
    kubeconfig = f"/etc/kubernetes/{component}.conf"
    flags = dict.fromkeys(("authentication-kubeconfig", "authorization-kubeconfig", "kubeconfig"), kubeconfig)
    return {"bind-address": LOCAL, **flags}
