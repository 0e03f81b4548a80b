"""The static Pod manifests that kubeadm writes to ``/etc/kubernetes/manifests`` on a control plane.

Source of the flags: getEtcdCommand in kubeadm's phases/etcd/local.go, and phases/controlplane/manifests.go.
"""

from __future__ import annotations

from collections.abc import Mapping

from orrery.client.component_server import ANYWHERE, CONTROLLER_MANAGER_PORT, LOCAL, SCHEDULER_PORT
from orrery.cluster.config import API_PORT, ClusterConfig, HostConfig
from orrery.cluster.scheduling import CONFIG_PATH
from orrery.etcd import version
from orrery.etcd.disk.storage import DATA_DIRECTORY
from orrery.etcd.server.membership import address_of, client_url, initial_member
from orrery.node.kubelet.manifests.static_pods import ProbePaths, StaticPod

CONTROL_PLANE_LABELS = (
    "node-role.kubernetes.io/control-plane", "node.kubernetes.io/exclude-from-external-load-balancers",
)
PKI = "/etc/kubernetes/pki"
_MOUNTS = {
    "etcd": (("etcd-certs", f"{PKI}/etcd"), ("etcd-data", DATA_DIRECTORY)),
    "kube-apiserver": (("k8s-certs", PKI),),
    "kube-controller-manager": (("k8s-certs", PKI), ("kubeconfig", "/etc/kubernetes/controller-manager.conf")),
    "kube-scheduler": (("kubeconfig", "/etc/kubernetes/scheduler.conf"),),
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
    own = [] if config.etcd else [_pod(config, "etcd", version.IMAGE, _etcd(config, host), "100m")]
    return (*own, *(
        _pod(config, component, f"registry.k8s.io/{component}:{config.kubernetes_version}", arguments, cpu)
        for component, arguments, cpu in (
            ("kube-apiserver", _api_server(config, host), "250m"),
            ("kube-controller-manager", _controller_manager(config), "200m"),
            ("kube-scheduler", _scheduler(config), "100m"),
        )
    ))


def _pod(config: ClusterConfig, component: str, image: str, arguments: Mapping[str, str], cpu: str) -> StaticPod:
    """As kubeadm writes it: extraArgs replace its own flags, and all are sorted."""
    every = {**arguments, **config.extra_args.get(component, {})}
    if component == "kube-scheduler" and config.scheduler is not None:
        every["config"] = CONFIG_PATH  # it was copied there from wherever the user had it
    name, address = _ADDRESSES.get(component, ("", ""))
    return StaticPod(
        component, image, (component, *(f"--{flag}={every[flag]}" for flag in sorted(every))), cpu,
        mounts=_MOUNTS[component], written=component == "etcd",
        annotations=((name, address.format_map(every)),) if name else (), probes=_probes(component, every),
    )


def _probes(component: str, flags: Mapping[str, str]) -> ProbePaths:
    if component == "etcd":
        port = address_of(flags["listen-metrics-urls"].split(",")[0]).port
        return ProbePaths("127.0.0.1", port, "/livez", "/readyz", "/readyz", scheme="HTTP")
    if component == "kube-apiserver":
        return ProbePaths(flags["advertise-address"], int(flags["secure-port"]), "/livez", "/readyz", "/livez")
    address = "" if flags["bind-address"] in ANYWHERE else flags["bind-address"]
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
    sealed = {"encryption-provider-config": "/etc/kubernetes/enc/enc.yaml"} if config.encryption else {}
    return {
        "advertise-address": host.ip, "allow-privileged": "true", "authorization-mode": "Node,RBAC",
        "client-ca-file": f"{PKI}/ca.crt", "enable-admission-plugins": "NodeRestriction",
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
        "tls-private-key-file": f"{PKI}/apiserver.key", **sealed,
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
