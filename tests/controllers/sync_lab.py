"""Controllers alone, with objects in memory (``memory_lab``): nothing happens that they do not do."""

from typing import Any

import kube
from memory_lab import MemoryLab, at, condition

from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.controller import Controller, Informers
from orrery.machinery.objects import Document, find_condition, name_of
from orrery.machinery.resources import PODS, Resource

TERMINATING_NAMESPACE = {"causes": [{"reason": "NamespaceTerminating"}]}


class SyncLab(MemoryLab):
    """The controller finds ``objects`` when it starts. ``failing``: requests that are refused from the beginning."""

    def __init__(self, kind: type[Controller], *objects: Document, failing: str = "", **config: Any) -> None:
        super().__init__(*objects)
        if failing:
            self.fail(failing)
        informers = Informers(self.api)
        self.controller = kind(self.process, self.api, informers, ControllerManagerConfig(**config))

        async def start() -> None:
            self.controller.start()
            await informers.start()
            self.controller.run()

        self.process.spawn(start(), name="start")
        self.run(0.02)

    def status(self, resource: Resource, name: str = "web") -> Document:
        return self.get(resource, name).get("status") or {}

    def condition(self, resource: Resource, name: str, kind: str, *fields: str) -> tuple[Any, ...]:
        """The status and the reason of a condition, or these fields."""
        found = find_condition(self.get(resource, name), kind) or {}
        return tuple(found.get(field) for field in fields or ("status", "reason"))

    def start_pods(self, *names: str, node: str = "n1") -> None:
        """These Pods, or all, run and are ready from now on."""
        for name in names or self.names(PODS):
            status = {"phase": "Running", "conditions": [condition("Ready", since_s=self.now_s)]}
            bound = self.get(PODS, name)["spec"].get("nodeName") or node
            self.change(PODS, name, {"spec": {"nodeName": bound}, "status": status})

    def reports(self) -> list[tuple[str, str, list[str]]]:
        """What the page shows of each reconciliation."""
        return [(each.observed, each.difference, each.actions) for each in self.traced("Reconciled")]

    def failed_syncs(self) -> list[str]:
        return [each.key for each in self.traced("WorkChanged") if each.change == "failed"]


def owned_by(*owners: Document, **more: Any) -> Document:
    """Metadata; the first owner is the controller."""
    references = [
        {"apiVersion": each["apiVersion"], "kind": each["kind"], "name": name_of(each),
         "uid": each["metadata"].get("uid", name_of(each)), "controller": each is owners[0], "blockOwnerDeletion": True}
        for each in owners
    ]
    return {"ownerReferences": references, **more}


def pod(
    name: str, state: str = "ready", *, node: str = "n1", owner: Document | None = None, since_s: float = -1000,
    metadata: Document | None = None, status: Document | None = None, **spec: Any,
) -> Document:
    """``state``: ready, unready or deleting (which is still ready), or a phase."""
    phase = state if state[0].isupper() else "Running"
    marks = {
        "uid": name, "creationTimestamp": at(-2000), "labels": {"app": "web"}, **(owned_by(owner) if owner else {})
    }
    if state == "deleting":
        marks |= {"deletionTimestamp": at(30), "deletionGracePeriodSeconds": 30}
    ready = condition("Ready", str(state in ("ready", "deleting")), since_s)
    return kube.pod(
        name, metadata=marks | (metadata or {}), status={"phase": phase, "conditions": [ready], **(status or {})},
        **({"nodeName": node} if node else {}), **spec,
    )


def node(
    name: str = "n1", ready: str = "True", *, labels: Document | None = None, status: Document | None = None,
    **spec: Any
) -> Document:
    conditions = [condition("Ready", ready, lastHeartbeatTime=at(-5))] if ready else []
    return kube.node(
        name, metadata={"labels": labels or {}}, status={"conditions": conditions, **(status or {})}, **spec
    )


def deleting(obj: Document, *finalizers: str) -> Document:
    marks = {"deletionTimestamp": at(0), "deletionGracePeriodSeconds": 0, "finalizers": [*finalizers] or ["test/keep"]}
    return {**obj, "metadata": {**obj["metadata"], **marks}}
