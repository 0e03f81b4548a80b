"""ConfigMaps that others read when they join the cluster: new nodes, and the servers of aggregated APIs."""

from __future__ import annotations

import json
from typing import Any

import yaml

from orrery.cluster.config import ClusterConfig
from orrery.cluster.kubeconfig import cluster_entry
from orrery.cluster.pki import FRONT_PROXY_CA
from orrery.kernel import Kernel
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.policies.rbac import GROUP

_NODES = ("system:nodes", "system:bootstrappers:kubeadm:default-node-token")
Objects = tuple[dict[str, Any], ...]


def joining_objects(kernel: Kernel, config: ClusterConfig) -> Objects:
    """As the API server and kubeadm create them, with who may read them."""
    return (
        _map("extension-apiserver-authentication", "kube-system", _authentication(kernel)),
        _map("kubelet-config", "kube-system", {"kubelet": _text(kubelet_configuration(config))}),
        *_readable("kubeadm:kubelet-config", "kube-system", "kubelet-config", *_NODES),
        *_readable("kubeadm:nodes-kubeadm-config", "kube-system", "kubeadm-config", *_NODES),
        _map("cluster-info", "kube-public", {"kubeconfig": _text({
            "apiVersion": "v1", "kind": "Config", "preferences": {}, "current-context": "", "contexts": None,
            "users": None, "clusters": [{"name": "", "cluster": cluster_entry(kernel, config.endpoint)}],
        })}),
        *_readable("kubeadm:bootstrap-signer-clusterinfo", "kube-public", "cluster-info", user="system:anonymous"),
    )


def _text(document: dict[str, Any]) -> str:
    return yaml.safe_dump(document, sort_keys=True)


def _map(name: str, namespace: str, data: dict[str, str]) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": namespace}, "data": data}


def _readable(name: str, namespace: str, config_map: str, *groups: str, user: str = "") -> Objects:
    """A Role to read one ConfigMap, and its binding."""
    rule = {"apiGroups": [""], "resources": ["configmaps"], "resourceNames": [config_map], "verbs": ["get"]}
    metadata, version = {"name": name, "namespace": namespace}, {"apiVersion": f"{GROUP}/v1"}
    subjects = [("Group", group) for group in groups] + ([("User", user)] if user else [])
    return (
        {**version, "kind": "Role", "metadata": metadata, "rules": [rule]},
        {**version, "kind": "RoleBinding", "metadata": metadata,
         "roleRef": {"apiGroup": GROUP, "kind": "Role", "name": name},
         "subjects": [{"apiGroup": GROUP, "kind": kind, "name": subject} for kind, subject in subjects]},
    )


def _authentication(kernel: Kernel) -> dict[str, str]:
    """How a server of an aggregated API recognizes clients, and the requests that an API server passes on."""
    return {
        "client-ca-file": cluster_authority(kernel.seed, kernel.epoch_s).pem,
        "requestheader-allowed-names": json.dumps(["front-proxy-client"]),
        "requestheader-client-ca-file": cluster_authority(kernel.seed, kernel.epoch_s, FRONT_PROXY_CA).pem,
        "requestheader-extra-headers-prefix": json.dumps(["X-Remote-Extra-"]),
        "requestheader-group-headers": json.dumps(["X-Remote-Group"]),
        "requestheader-username-headers": json.dumps(["X-Remote-User"]),
    }


def kubelet_configuration(config: ClusterConfig) -> dict[str, Any]:
    """The KubeletConfiguration that kubeadm writes, with the settings of the user."""
    zero = "0s"
    return {
        "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
        "authentication": {"anonymous": {"enabled": False}, "webhook": {"cacheTTL": zero, "enabled": True},
                           "x509": {"clientCAFile": "/etc/kubernetes/pki/ca.crt"}},
        "authorization": {"mode": "Webhook", "webhook": {"cacheAuthorizedTTL": zero, "cacheUnauthorizedTTL": zero}},
        "cgroupDriver": "systemd", "clusterDNS": [config.dns.server], "clusterDomain": config.dns.domain,
        "healthzBindAddress": "127.0.0.1", "healthzPort": 10248, "rotateCertificates": True,
        "staticPodPath": "/etc/kubernetes/manifests",
        "shutdownGracePeriod": zero, "shutdownGracePeriodCriticalPods": zero, **config.kubelet_document,
    }
