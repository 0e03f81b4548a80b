"""A small simulation for workload controllers: etcd, an API server, a manager with only these controllers, a kubelet.

The kubelet here binds every Pod to the next of three nodes, or to the node in its affinity, and makes it Ready after
``ready_after_s``; a Pod that is being deleted disappears after ``gone_after_s``. ``broken`` selects Pods that never
become ready; ``delays_s``, if set, gives each Pod its own delay.
``bounds`` counts Pods after every write to etcd, independently of the code under test.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import kube
import orjson
from simulation_lab import SimulationLab

from orrery.apiserver import ApiServer, ApiServerConfig
from orrery.client import ApiClient, Informer
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.controller import Controller, Informers
from orrery.controllers.events import Reconciled
from orrery.controllers.workloads.deployment import DeploymentController
from orrery.controllers.workloads.replicaset import ReplicaSetController
from orrery.etcd.events import EtcdApplied
from orrery.etcd.member import EtcdMember
from orrery.kernel import SECOND, Address, Kernel, Process, sleep
from orrery.machinery.objects import (
    Document,
    condition_is_true,
    controller_of,
    is_deleting,
    name_of,
    node_name_of,
    uid_of,
)
from orrery.machinery.resources import (
    DEPLOYMENTS,
    EVENTS,
    NODES,
    PODS,
    REPLICASETS,
    SERVICEACCOUNTS,
    Resource,
    by_kind,
)
from orrery.machinery.wire import StatusError

SERVER = Address("cp-1", 6443)
MANAGER = "cp-1/kube-controller-manager"
THREE = ("n1", "n2", "n3")


def template(image: str = "nginx:1") -> Document:
    return kube.template(kube.container(image=image))


def deployment(replicas: int = 3, image: str = "nginx:1", **spec: Any) -> Document:
    return kube.workload("Deployment", "web", kube.container(image=image), replicas=replicas, **spec)


def rolling(surge: int | str, unavailable: int | str) -> Document:
    return {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}


def replica_set(replicas: int = 3, name: str = "web", **spec: Any) -> Document:
    usual = {"selector": {"matchLabels": {"app": "web"}}, "template": template(), "replicas": replicas}
    return kube.workload("ReplicaSet", name, **{**usual, **spec})


def pod(name: str, **labels: str) -> Document:
    return kube.pod(name, kube.container(image="nginx:1"), metadata={"labels": labels})


def daemon_set(image: str = "nginx:1", **spec: Any) -> Document:
    return kube.workload("DaemonSet", "web", kube.container(image=image), **spec)


def _only_node(one: Document) -> str:
    """The node in a Pod's affinity."""
    affinity = (one["spec"].get("affinity") or {}).get("nodeAffinity") or {}
    terms = (affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or {}).get("nodeSelectorTerms") or [{}]
    fields = terms[0].get("matchFields") or [{}]
    return str((fields[0].get("values") or [""])[0])


def image_of(one: Document) -> str:
    return str(one["spec"]["containers"][0]["image"])


class Bounds:
    """The most Pods that were not terminating, and the fewest Ready ones, after any write since `begin`."""

    def __init__(self) -> None:
        self._pods: dict[str, Document] = {}
        self.most = self.fewest_ready = 0
        self.begin()

    def begin(self) -> None:
        self.most, self.fewest_ready = 0, 10**6

    def see(self, event: EtcdApplied) -> None:
        for key, value, *_ in event.puts:
            if key.startswith("/registry/pods/"):
                self._pods[key] = orjson.loads(value)
        for key in event.deletes:
            self._pods.pop(key, None)
        there = [one for one in self._pods.values() if not is_deleting(one)]
        self.most = max(self.most, len(there))
        self.fewest_ready = min(self.fewest_ready, sum(condition_is_true(one, "Ready") for one in there))


class RolloutLab(SimulationLab):
    """`do(coro)` runs a user's request to its end; `until(...)` advances time until a condition is true."""

    def __init__(
        self, *, seed: int = 1, ready_after_s: float = 1, gone_after_s: float = 1,
        kinds: tuple[type[Controller], ...] = (DeploymentController, ReplicaSetController),
    ) -> None:
        self.kernel = Kernel(seed)
        self.ready_after_s = ready_after_s
        self.gone_after_s = gone_after_s
        self.broken: Callable[[Document], bool] = lambda one: False
        self.delays_s: Iterator[float] | None = None
        self.bounds = Bounds()
        self.acted: list[Reconciled] = []
        self._kinds = kinds
        self._next_node = 0
        self.kernel.trace.subscribe(self._see)
        control = self.kernel.add_host("cp-1", ip="10.0.0.11")
        worker = self.kernel.add_host("worker-1", ip="10.0.0.21")
        client = self.kernel.add_host("client", ip="10.0.0.100")
        config = ApiServerConfig(etcd_endpoints=(Address("cp-1", 2379),))
        control.add_process("etcd", lambda process: EtcdMember(process, ["cp-1"]).run())
        control.add_process("kube-apiserver", lambda process: ApiServer(process, config).run())
        control.add_process("kube-controller-manager", self._manager)
        self.client: Process = client.add_process("kubectl", lambda process: process.event().wait())
        self.api = self._api(self.client, "kubernetes-admin")
        self.run(20)
        account = {"metadata": {"name": "default", "namespace": "default"}}
        self.do(self.api.create(SERVICEACCOUNTS, account))
        worker.add_process("kubelet", self._kubelet)

    def _see(self, event: Any) -> None:
        if isinstance(event, EtcdApplied):
            self.bounds.see(event)
        elif isinstance(event, Reconciled):
            self.acted.append(event)

    def _api(self, process: Process, user: str) -> ApiClient:
        return ApiClient(process, SERVER, user=user, groups=("system:masters",))

    # -- processes

    async def _manager(self, process: Process) -> None:
        api = self._api(process, "system:kube-controller-manager")
        informers = Informers(api)
        controllers = [kind(process, api, informers, ControllerManagerConfig()) for kind in self._kinds]
        for controller in controllers:
            controller.start()
        await informers.start()
        for controller in controllers:
            controller.run()
        await process.event().wait()

    async def _kubelet(self, process: Process) -> None:
        api = self._api(process, "kubelet")
        known: dict[str, str] = {}

        def seen(one: Document) -> None:
            stage = "going" if is_deleting(one) else "there"
            if known.get(uid_of(one)) != stage:
                known[uid_of(one)] = stage
                process.spawn(self._end(api, one) if stage == "going" else self._begin(api, one), name=name_of(one))

        informer = Informer(api, PODS)
        informer.add_handlers(seen, lambda _, new: seen(new), lambda one: known.pop(uid_of(one), None))
        informer.start()
        await process.event().wait()

    async def _begin(self, api: ApiClient, one: Document) -> None:
        if self.broken(one):
            return
        try:
            if not node_name_of(one):
                self._next_node += 1
                await api.bind(one, _only_node(one) or THREE[self._next_node % len(THREE)])
            delay_s = next(self.delays_s) if self.delays_s is not None else self.ready_after_s
            await sleep(int(delay_s * SECOND))
            await self._set_ready(api, one, "True")
        except StatusError:
            pass  # it was deleted in the meantime

    async def _set_ready(self, api: ApiClient, one: Document, ready: str) -> None:
        condition = {"type": "Ready", "status": ready, "lastTransitionTime": api.process.timestamp()}
        status = {"status": {"phase": "Running", "conditions": [condition]}}
        await api.patch(PODS, name_of(one), status, "default", type="strategic", subresource="status")

    async def _end(self, api: ApiClient, one: Document) -> None:
        await sleep(int(self.gone_after_s * SECOND))
        try:
            await api.delete(PODS, name_of(one), "default", grace_period_s=0, uid=uid_of(one))
        except StatusError:
            pass

    # -- actions

    def until(self, holds: Callable[[], bool], limit_s: float = 120, step_s: float = 0.5) -> None:
        end_ns = self.kernel.now_ns + int(limit_s * SECOND)
        while not holds():
            assert self.kernel.now_ns < end_ns, f"not so after {limit_s} s"
            self.run(step_s)

    def apply(self, obj: Document) -> Document:
        resource = by_kind(obj["apiVersion"], obj["kind"])
        assert resource is not None
        made: Document = self.do(self.api.create(resource, obj))
        return made

    def add_node(self, name: str, *taints: Document, **labels: str) -> None:
        """Adds a ready node, without the not-ready taint that the API server gives every new node."""
        self.do(self.api.create(NODES, {"metadata": {"name": name, "labels": labels}}))
        self.change_node(name, *taints)

    def change_node(self, name: str, *taints: Document) -> None:
        """Replaces the taints of a node."""
        self.do(self.api.patch(NODES, name, {"spec": {"taints": list(taints)}}, type="merge"))

    def change(self, patch: Document, resource: Resource = DEPLOYMENTS, name: str = "web") -> None:
        self.do(self.api.patch(resource, name, patch, "default", type="strategic"))

    def update(self, image: str, **spec: Any) -> None:
        containers = [{"name": "main", "image": image}]
        self.change({"spec": {**spec, "template": {"spec": {"containers": containers}}}})

    def scale(self, replicas: int, resource: Resource = DEPLOYMENTS, name: str = "web") -> None:
        self.change({"spec": {"replicas": replicas}}, resource, name)

    def delete(self, resource: Resource, name: str, propagation: str = "Background") -> None:
        self.do(self.api.delete(resource, name, "default", propagation=propagation))

    def make_ready(self, name: str, ready: bool) -> None:
        self.do(self._set_ready(self.api, {"metadata": {"name": name}}, str(ready)))

    def crash_manager(self) -> None:
        self.kernel.faults.apply("crash-process", component=MANAGER)

    def restart_manager(self) -> None:
        self.kernel.faults.apply("restart-process", component=MANAGER)

    # -- reading the state

    def get(self, resource: Resource = DEPLOYMENTS, name: str = "web") -> Document:
        found: Document = self.do(self.api.get(resource, name, "default"))
        return found

    def list(self, resource: Resource) -> list[Document]:
        items, _ = self.do(self.api.list(resource, "default"))
        return list(items)

    def pods(self) -> list[Document]:
        """The Pods that are not terminating."""
        return [one for one in self.list(PODS) if not is_deleting(one)]

    def sets(self) -> dict[str, Document]:
        """The ReplicaSets by the image of their template."""
        return {image_of(rs["spec"]["template"]): rs for rs in self.list(REPLICASETS)}

    def sizes(self) -> dict[str, int]:
        return {image: int(rs["spec"]["replicas"]) for image, rs in self.sets().items()}

    def rolled_out(self, image: str, replicas: int) -> bool:
        """All Pods have this image and are Ready, the old ones are gone, and the Deployment reports completion."""
        status = self.get()["status"]
        return (
            len(self.list(PODS)) == replicas
            and all(image_of(one) == image and condition_is_true(one, "Ready") for one in self.pods())
            and [status.get(f"{name}eplicas", 0) for name in ("r", "updatedR", "availableR")] == [replicas] * 3
        )

    def owned(self, owner: Document) -> list[str]:
        """The names of the Pods that this object controls."""
        pods = [(one, controller_of(one)) for one in self.pods()]
        return sorted(name_of(one) for one, ref in pods if ref is not None and ref["uid"] == uid_of(owner))

    def messages(self, reason: str = "") -> list[str]:
        """The messages of the events, oldest first, repeated as often as they were counted."""
        self.run(1)
        events = sorted(self.list(EVENTS), key=lambda one: int(one["metadata"]["resourceVersion"]))
        return [one["message"] for one in events if reason in ("", one["reason"]) for _ in range(one.get("count", 1))]

    def condition(self, kind: str) -> tuple[str, str, str]:
        """(status, reason, message) of the Deployment's condition; empty if it has none."""
        for one in self.get().get("status", {}).get("conditions") or []:
            if one["type"] == kind:
                return one["status"], one["reason"], one["message"]
        return "", "", ""
