"""Bugs in the controllers, and in what the API server does for them."""

from __future__ import annotations

from typing import Any

from orrery.apiserver import service_allocation
from orrery.apiserver.subresources import pod_binding, pod_eviction
from orrery.apiserver.verbs import deletion
from orrery.chaos.cluster.schedules import a_worker_is_isolated, a_worker_is_lost, people_change_workloads
from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.controllers.network import endpointslice
from orrery.controllers.nodes import node_taints
from orrery.controllers.storage.attach_detach import AttachDetachController
from orrery.controllers.storage.persistent_volumes import PersistentVolumeBinder
from orrery.controllers.workloads import deployment_plan, job
from orrery.controllers.workloads.daemonset import DaemonSetController
from orrery.controllers.workloads.disruption import DisruptionController
from orrery.controllers.workloads.pod_tally import PodTally
from orrery.controllers.workloads.replicaset import ReplicaSetController
from orrery.machinery.objects import Document, controller_of, name_of, namespace_of, owner_reference
from orrery.machinery.resources import PODS

# -- owners


def replica_sets_take_pods_of_others() -> Planted:
    async def claim(self: ReplicaSetController, mine: Document) -> tuple[PodTally, list[Document]]:
        for pod in self._pods.cache.list(namespace_of(mine)):
            owner = controller_of(pod)
            if not taken and owner is not None and owner["kind"] == "ReplicaSet" and owner["name"] != name_of(mine):
                taken.append(name_of(pod))  # one is enough: its set creates another
                patch = {"metadata": {"ownerReferences": [owner_reference(mine)]}}
                await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="merge")
        return await claimed(self, mine)

    taken: list[str] = []
    claimed = ReplicaSetController._claim
    return swap(ReplicaSetController, _claim=claim)


def pods_can_be_bound_again() -> Planted:
    return swap(pod_binding, node_name_of=lambda pod: "")


def node_ports_given_twice() -> Planted:
    def ports(allocator: Any, service: Document, wanted: list[Document], **_: Any) -> list[Document]:
        return [{**port, "nodePort": 30_080} for port in wanted]

    return swap(service_allocation, _with_node_ports=ports, claims=lambda resource, obj: {})


def volumes_attached_to_two_nodes() -> Planted:
    return swap(AttachDetachController, _is_held_elsewhere=lambda self, pod, volume, node: False)


def pods_deleted_before_they_stop() -> Planted:
    """So a StatefulSet replaces a Pod that still runs on a lost node."""
    def of(document: Document) -> deletion.DeleteOptions:
        return made({**document, "gracePeriodSeconds": 0})

    made = deletion.DeleteOptions.of
    return swap(deletion.DeleteOptions, of=staticmethod(of))


# -- budgets


def evictions_ignore_the_budget() -> Planted:
    return swap(pod_eviction, _budgets_of=lambda cacher, exchange, pod: [])


def evictions_take_no_disruption() -> Planted:
    def same(exchange: Any, budget: Document) -> Document:
        taken(exchange, budget)  # refuses where nothing is left
        return budget

    taken = pod_eviction._with_one_less
    return swap(pod_eviction, _with_one_less=same)


def budgets_do_not_notice_pods() -> Planted:
    return swap(DisruptionController, _pod_changed=lambda self, pod: None)


# -- convergence


def replica_sets_do_not_notice_deleted_pods() -> Planted:
    def changed(self: ReplicaSetController, pod: Document) -> None:
        if "deletionTimestamp" not in pod["metadata"]:
            noticed(self, pod)

    noticed = ReplicaSetController._pod_changed
    return swap(ReplicaSetController, _pod_changed=changed)


def old_replica_sets_stay() -> Planted:
    return swap(deployment_plan, scale_down_old=lambda deployment, new, old: {})


def daemon_sets_do_not_notice_pods() -> Planted:
    return swap(DaemonSetController, _of_a_set=lambda self, obj: None)


def jobs_do_not_notice_ended_pods() -> Planted:
    return swap(job.JobController, _pod_changed=lambda self, pod: None)


def provisioners_are_not_asked() -> Planted:
    async def ask(self: PersistentVolumeBinder, key: str, claim: Document) -> None:
        pass

    return swap(PersistentVolumeBinder, _ask_provisioner=ask)


def unready_pods_are_endpoints() -> Planted:
    return swap(endpointslice, pod_is_ready=lambda pod: True)


def taints_stay_on_ready_nodes() -> Planted:
    def wanted(node: Document, there: list[Document], **options: Any) -> list[Document]:
        found = right(node, there, **options)
        return found + [taint for taint in there if taint["key"] not in {each["key"] for each in found}]

    right = node_taints.wanted_taints
    return swap(node_taints, wanted_taints=wanted)


MUTANTS = (
    *(
        Mutant(plant, sentence, people_change_workloads, "cluster")
        for plant, sentence in (
            (replica_sets_take_pods_of_others, "a ReplicaSet takes over the Pods of another one"),
            (pods_can_be_bound_again, "a Pod with a node can be bound to another node"),
            (node_ports_given_twice, "two Services get the same node port"),
            (volumes_attached_to_two_nodes, "a ReadWriteOnce volume is attached to two nodes"),
            (evictions_ignore_the_budget, "evictions ignore PodDisruptionBudgets"),
            (evictions_take_no_disruption, "an allowed disruption can be used several times"),
            (budgets_do_not_notice_pods, "a budget's status does not follow its Pods"),
            (replica_sets_do_not_notice_deleted_pods, "a ReplicaSet does not replace deleted Pods"),
            (old_replica_sets_stay, "a rollout does not scale down the old ReplicaSets"),
            (daemon_sets_do_not_notice_pods, "a DaemonSet does not replace deleted Pods"),
            (jobs_do_not_notice_ended_pods, "a Job does not count its finished Pods"),
            (provisioners_are_not_asked, "no provisioner learns that a claim needs a volume"),
            (unready_pods_are_endpoints, "an EndpointSlice lists Pods that are not ready as ready"),
        )
    ),
    Mutant(taints_stay_on_ready_nodes, "a Node that is ready again keeps its taints", a_worker_is_isolated, "cluster"),
    Mutant(pods_deleted_before_they_stop, "a Pod's name is released while it is still running",
           a_worker_is_lost, "cluster"),
)
