"""Static Pods: what a control plane's kubelet reads from ``/etc/kubernetes/manifests``, as kubeadm writes it there.

The API server does not control them. The kubelet publishes a *mirror Pod* for each, named after the node; deleting it
does not stop the static Pod. All functions here are pure.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from orrery.kernel import SECOND
from orrery.machinery.objects import Document, annotations_of, uid_of
from orrery.node.containerd.host_root import MANIFESTS
from orrery.node.kubelet.backoff import FIRST_NS, MAX_NS

NAMESPACE = "kube-system"
HASH, SOURCE, _MIRROR = "kubernetes.io/config.hash", "kubernetes.io/config.source", "kubernetes.io/config.mirror"
SEEN = "kubernetes.io/config.seen"
TOLERATION = {"effect": "NoExecute", "operator": "Exists"}  # no taint evicts a static Pod
PRIORITY = 2000001000
PROBE_TIMEOUT_S, LIVENESS_FAILURES, READINESS_FAILURES = 15, 8, 3


class ProbePaths(NamedTuple):
    """Where kubeadm lets the kubelet probe a component; without a path there is no such probe. ``host`` "": the
    Pod's address."""

    host: str
    port: int
    liveness: str
    readiness: str
    startup: str
    scheme: str = "HTTPS"


class HostMount(NamedTuple):
    """A hostPath volume, which has the same path in the container."""

    name: str
    path: str
    kind: str = "DirectoryOrCreate"
    is_writable: bool = False


@dataclass(frozen=True, slots=True)
class StaticPod:
    """One manifest: ``component`` is also the name of the process behind the Pod's container. ``files``: the path and
    text of those that kubeadm writes with it."""

    component: str
    image: str
    command: tuple[str, ...]
    cpu: str
    mounts: tuple[HostMount, ...] = ()
    files: tuple[tuple[str, str], ...] = ()
    annotations: tuple[tuple[str, str], ...] = ()
    probes: ProbePaths | None = None

    @property
    def path(self) -> str:
        return f"{MANIFESTS}/{self.component}.yaml"


def failed_starts(down_s: int) -> tuple[int, int]:
    """A component that somebody keeps down ends again each time the kubelet starts it. Returns how often that has
    happened in this time, and how long the kubelet waits before the next start."""
    count, pause_s, next_s = 1, FIRST_NS // SECOND, FIRST_NS // SECOND
    while next_s <= down_s:
        pause_s = min(2 * pause_s, MAX_NS // SECOND)
        count, next_s = count + 1, next_s + pause_s
    return count, pause_s


def is_mirror(pod: Mapping[str, Any]) -> bool:
    """Whether a Pod is a mirror Pod."""
    return _MIRROR in ((pod.get("metadata") or {}).get("annotations") or {})


def is_static(pod: Mapping[str, Any]) -> bool:
    """Whether the kubelet has the Pod from a file: then its UID is the file's hash."""
    return annotations_of(pod).get(HASH) == uid_of(pod)


def uid_on_node(pod: Mapping[str, Any]) -> str:
    """The UID that the kubelet and the runtime know: for a mirror Pod, that of its static Pod."""
    return annotations_of(pod).get(_MIRROR) or uid_of(pod)


def manifest(pod: StaticPod) -> Document:
    """The Pod in the manifest file."""
    container: Document = {
        "command": list(pod.command), "image": pod.image, "imagePullPolicy": "IfNotPresent", "name": pod.component,
        "resources": {"requests": {"cpu": pod.cpu}},
    }
    if pod.component == "etcd":
        container["resources"]["requests"]["memory"] = "100Mi"
    if pod.mounts:
        container["volumeMounts"] = [
            {"mountPath": each.path, "name": each.name, **({} if each.is_writable else {"readOnly": True})}
            for each in pod.mounts
        ]
    if pod.probes is not None:
        container["ports"] = [{"containerPort": pod.probes.port, "name": "probe-port", "protocol": "TCP"}]
        container |= _probes(pod.probes)
    annotations = {"annotations": dict(pod.annotations)} if pod.annotations else {}
    volumes = [{"hostPath": {"path": each.path, "type": each.kind}, "name": each.name} for each in pod.mounts]
    return {
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {
            "labels": {"component": pod.component, "tier": "control-plane"}, "name": pod.component,
            "namespace": NAMESPACE, **annotations,
        },
        "spec": {
            "containers": [container], "hostNetwork": True, "priority": PRIORITY,
            "priorityClassName": "system-node-critical",
            "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}},
            **({"volumes": volumes} if volumes else {}),
        },
    }


def _probes(paths: ProbePaths) -> Document:
    limits = {
        "livenessProbe": (paths.liveness, {"initialDelaySeconds": 10, "periodSeconds": 10}, LIVENESS_FAILURES),
        "readinessProbe": (paths.readiness, {"periodSeconds": 1}, READINESS_FAILURES),
        "startupProbe": (paths.startup, {"initialDelaySeconds": 10, "periodSeconds": 10}, 24),
    }
    host = {"host": paths.host} if paths.host else {}
    return {
        kind: {
            "httpGet": {**host, "path": path, "port": "probe-port", "scheme": paths.scheme},
            "failureThreshold": failures, "timeoutSeconds": PROBE_TIMEOUT_S, **periods,
        }
        for kind, (path, periods, failures) in limits.items() if path
    }


def mirror_of(pod: Mapping[str, Any], node: Mapping[str, Any], now: str) -> Document:
    """The mirror Pod of a static Pod that has its name on the node, and its checksum."""
    own, annotations = pod["metadata"], pod["metadata"]["annotations"]
    others = {key: value for key, value in annotations.items() if key != SOURCE}
    return {
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {
            "name": own["name"], "namespace": own["namespace"], "labels": own["labels"],
            "annotations": {
                **others, _MIRROR: annotations[HASH], SEEN: now, SOURCE: annotations[SOURCE],
            },
            "ownerReferences": [{
                "apiVersion": "v1", "controller": True, "kind": "Node", "name": node["metadata"]["name"],
                "uid": node["metadata"]["uid"],
            }],
        },
        "spec": pod["spec"],
    }
