"""Bugs on the nodes: kubelet, container runtime, kube-proxy."""

from __future__ import annotations

from typing import Any

from orrery.chaos.cluster.schedules import all_workers_are_isolated, kubelets_are_killed, people_change_workloads
from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.node.containerd.network import LAST, NETWORKS, CniPlugins
from orrery.node.kubelet.kubelet import Kubelet
from orrery.node.kubelet.pods.status_manager import StatusManager
from orrery.node.kubelet.volumes.claims import VolumeClaims
from orrery.node.proxy.proxy import KubeProxy


def pod_addresses_given_twice() -> Planted:
    def reserve(self: CniPlugins, sandbox_id: str) -> str:
        for path in (*self._process.disk.list(NETWORKS), LAST):
            self._process.disk.delete(path)
        return reserved(self, sandbox_id)

    reserved = CniPlugins._reserve
    return swap(CniPlugins, _reserve=reserve)


def pod_addresses_never_released() -> Planted:
    return swap(CniPlugins, _free=lambda self, address: "")


def volumes_mounted_before_they_are_attached() -> Planted:
    async def attached(self: VolumeClaims, volume: Any, driver: str) -> bool:
        return True

    return swap(VolumeClaims, is_attached=attached)


def proxy_does_not_notice_changes() -> Planted:
    def changed(self: KubeProxy, *objects: Any) -> None:
        if len(objects) == 1:  # new and deleted ones
            noticed(self, *objects)

    noticed = KubeProxy._changed
    return swap(KubeProxy, _changed=changed)


def failed_status_updates_are_not_repeated() -> Planted:
    return swap(StatusManager, _retry=lambda self, uid: None, reconcile=lambda self, pod: None)


def pods_deleted_during_an_outage_remain() -> Planted:
    return swap(Kubelet, _end_orphan=lambda self, uid: None)


MUTANTS = (
    *(
        Mutant(plant, sentence, people_change_workloads, "cluster")
        for plant, sentence in (
            (pod_addresses_given_twice, "two Pods get the same address"),
            (pod_addresses_never_released, "the addresses of deleted Pods stay in use"),
            (volumes_mounted_before_they_are_attached, "a kubelet mounts a volume that another node is still using"),
            (proxy_does_not_notice_changes, "kube-proxy does not notice changed EndpointSlices"),
        )
    ),
    Mutant(failed_status_updates_are_not_repeated, "a Pod's status is sent once", all_workers_are_isolated, "cluster"),
    Mutant(pods_deleted_during_an_outage_remain, "a new kubelet keeps deleted Pods", kubelets_are_killed, "cluster"),
)
