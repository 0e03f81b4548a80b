"""A whole cluster, seen from outside: what etcd applied, and checkers that inspect every change."""

from collections.abc import Callable
from typing import Any

import orjson
from cluster_lab import ClusterLab, deployment

from orrery.cluster import default_config
from orrery.etcd.events import EtcdApplied
from orrery.machinery.objects import (
    Document,
    annotations_of,
    condition_is_true,
    controller_of,
    dig,
    name_of,
    pod_is_active,
    uid_of,
)
from orrery.machinery.resources import DEPLOYMENTS, EVENTS, PODS, REPLICASETS, Resource

Checker = Callable[[Resource, Document | None, Document | None], None]

REVISION = "deployment.kubernetes.io/revision"
OLD, NEW = "nginx:1.27", "nginx:1.28"


class World(ClusterLab):
    """`store` holds the objects of the watched kinds, as written by the first etcd member to apply them; `checkers` are
    called with each change: kind, old, new. All nodes are workers, and kube-system is left out, so the only Pods are
    those that a test wants."""

    WATCHED = (PODS, REPLICASETS, DEPLOYMENTS)

    def __init__(self, seed: int = 1, checkers: tuple[Checker, ...] = (), **config: Any) -> None:
        usual = default_config().replace(control_plane_nodes=False, dns_installed=False)
        super().__init__(usual.replace(**config), seed, boot=False)
        self.store: dict[Resource, dict[str, Document]] = {kind: {} for kind in self.WATCHED}
        self.checkers = checkers
        self.creations: list[tuple[Document, int]] = []  # the manifest of each created Pod, and its flow
        self._prefixes = [(kind.key_prefix(""), kind) for kind in self.WATCHED]
        self._revision = 0
        self.kernel.trace.subscribe(self._see)
        self.cluster.boot()

    def _see(self, event: Any) -> None:
        if not isinstance(event, EtcdApplied) or event.revision <= self._revision:
            return
        self._revision = event.revision
        for key, value, _, version in event.puts:
            for prefix, kind in self._prefixes:
                if key.startswith(prefix) and "/kube-system/" not in key:
                    self._change(kind, key, orjson.loads(value))
                    if kind is PODS and version == 1:
                        self.creations.append((self.store[PODS][key], event.flow))
        for key in event.deletes:
            for prefix, kind in self._prefixes:
                if key.startswith(prefix) and "/kube-system/" not in key:
                    self._change(kind, key, None)

    def _change(self, kind: Resource, key: str, new: Document | None) -> None:
        old = self.store[kind].pop(key, None)
        if new is not None:
            self.store[kind][key] = new
        for check in self.checkers:
            check(kind, old, new)

    # -- reading the state

    def all(self, kind: Resource) -> list[Document]:
        return list(self.store[kind].values())

    def active(self, image: str = "") -> list[Document]:
        """The active Pods, optionally only those of an image."""
        return [
            pod for pod in self.all(PODS)
            if pod_is_active(pod) and image in ("", dig(pod, "spec", "containers", 0, "image"))
        ]

    def ready(self, image: str = "") -> int:
        return sum(condition_is_true(pod, "Ready") for pod in self.active(image))

    def deployment(self, name: str = "web") -> Document:
        return next(one for one in self.all(DEPLOYMENTS) if name_of(one) == name)

    def condition(self, kind: str = "Progressing") -> tuple[str, str]:
        """(status, reason) of the Deployment's condition."""
        conditions: list[Document] = dig(self.deployment(), "status", "conditions", default=[])
        return next(((c["status"], c["reason"]) for c in conditions if c["type"] == kind), ("", ""))

    def sizes(self) -> dict[int, int]:
        """The desired replicas of each ReplicaSet, by revision."""
        sizes = {int(annotations_of(rs)[REVISION]): dig(rs, "spec", "replicas") for rs in self.all(REPLICASETS)}
        return dict(sorted(sizes.items()))

    def is_settled(self, image: str, replicas: int) -> bool:
        """Whether exactly these Pods exist and are ready, and the Deployment's status says so."""
        status = self.deployment().get("status") or {}
        return (
            len(self.all(PODS)) == len(self.active(image)) == self.ready(image) == replicas
            and status.get("availableReplicas", 0) == status.get("updatedReplicas", 0) == replicas
        )

    def settle(self, image: str, replicas: int, limit_s: int = 120) -> float:
        return self.until(lambda: self.is_settled(image, replicas), limit_s, 0.5)

    def event_messages(self, reason: str) -> list[str]:
        """The messages of the events with this reason."""
        return [event["message"] for event in self.objects(EVENTS) if event["reason"] == reason]

    # -- actions

    def deployed(self, replicas: int = 3, **spec: Any) -> None:
        """Creates the Deployment and waits until all its Pods are ready."""
        self.create(replicas, **spec)
        self.settle(OLD, replicas)

    def create(self, replicas: int = 3, **spec: Any) -> None:
        wanted = deployment(replicas=replicas)
        wanted["spec"].update(spec)
        self.ask(lambda api: api.create(DEPLOYMENTS, wanted))

    def change(self, spec: Document, **metadata: Any) -> None:
        patch = {"spec": spec, **({"metadata": metadata} if metadata else {})}
        self.ask(lambda api: api.patch(DEPLOYMENTS, "web", patch, "default", type="strategic"))

    def set_image(self, image: str, **spec: Any) -> None:
        self.change({"template": {"spec": {"containers": [{"name": "main", "image": image}]}}, **spec})

    def manager(self) -> str:
        """The controller manager that is the leader."""
        leads = [e for e in self.marks if e.TYPE == "LeadershipChanged" and "controller-manager" in e.lease and e.leads]
        return str(leads[-1].source)


class Limits:
    """The most active Pods and the fewest ready ones since `begin`."""

    def __init__(self) -> None:
        self._pods: dict[str, tuple[bool, bool]] = {}
        self.begin()

    def begin(self) -> None:
        self.most, self.fewest_ready = 0, 10**6

    def __call__(self, kind: Resource, old: Document | None, new: Document | None) -> None:
        if kind is not PODS:
            return
        if new is None:
            assert old is not None
            self._pods.pop(uid_of(old), None)
        else:
            self._pods[uid_of(new)] = (pod_is_active(new), condition_is_true(new, "Ready"))
        active = [ready for counts, ready in self._pods.values() if counts]
        self.most = max(self.most, len(active))
        self.fewest_ready = min(self.fewest_ready, sum(active))


class Ownership:
    """Checks that no Pod has two controllers or moves from one to another; `excess` is the most Pods that a
    ReplicaSet had beyond its desired replicas."""

    def __init__(self) -> None:
        self.broken: list[str] = []
        self.excess = 0
        self._owned: dict[str, dict[str, None]] = {}  # active Pods by the uid of their set
        self._wanted: dict[str, int] = {}

    def __call__(self, kind: Resource, old: Document | None, new: Document | None) -> None:
        if kind is REPLICASETS and new is not None:
            self._wanted[uid_of(new)] = dig(new, "spec", "replicas")
        if kind is PODS:
            self._see_pod(old, new)

    def _see_pod(self, old: Document | None, new: Document | None) -> None:
        pod = new or old
        assert pod is not None
        owners = [o["uid"] for o in dig(pod, "metadata", "ownerReferences", default=[]) if o.get("controller")]
        if len(owners) > 1:
            self.broken.append(f"{name_of(pod)} has {len(owners)} controllers")
        if old is not None and new is not None:
            before, after = controller_of(old), controller_of(new)
            if before is not None and after is not None and before["uid"] != after["uid"]:
                self.broken.append(f"{name_of(pod)} went from {before['name']} to {after['name']}")
        for pods in self._owned.values():
            pods.pop(uid_of(pod), None)
        if new is not None and owners and pod_is_active(new):
            pods = self._owned.setdefault(owners[0], {})
            pods[uid_of(new)] = None
            if old is None:
                self.excess = max(self.excess, len(pods) - self._wanted.get(owners[0], 0))
