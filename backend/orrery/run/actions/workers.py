"""Adds and removes workers while the cluster runs.

A new machine comes with its kubelet's credentials, as after `kubeadm join`, and registers its own Node. A removed one
is switched off without a drain and its Node is deleted; the control plane does the rest.
"""

from collections.abc import Mapping
from typing import Any

from orrery.client import ApiClient
from orrery.cluster import Cluster
from orrery.cluster.build import join_worker
from orrery.cluster.new_workers import free_subnets, next_worker, zone_of
from orrery.kernel import NO_CAUSE, SECOND, RpcError, localized
from orrery.machinery.resources import NODES
from orrery.machinery.wire import StatusError
from orrery.run.actions.chaos import REMOVED
from orrery.run.actions.user_actions import ADMIN, ADMIN_GROUPS

ADD_WORKER, REMOVE_WORKER = "add-worker", "remove-worker"
RETRY_NS = 5 * SECOND


class Workers:
    """Handles the actions "add-worker" and "remove-worker" of one run. A refused action is not recorded."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._kernel = cluster.kernel
        self._leaving: dict[str, bool] = {}  # Nodes to delete, and whether the API server has once found none
        self._kernel.inbox.handle(ADD_WORKER, self._add)
        self._kernel.inbox.handle(REMOVE_WORKER, self._remove)

    def add(self, zone: str = "") -> tuple[int, str]:
        """Adds a worker; returns the flow and its name. Raises ValueError with a user-facing message."""
        name = next_worker(self._cluster, zone).name
        free_subnets(self._cluster)
        return int(self._kernel.inbox.take(ADD_WORKER, {"zone": zone})), name

    def remove(self, name: str) -> int:
        """Removes a worker for good; returns the flow. Raises ValueError with a user-facing message."""
        self._check_present(name)
        return int(self._kernel.inbox.take(REMOVE_WORKER, {"host": name}))

    def _check_present(self, name: str) -> None:
        if all(worker.name != name for worker in self._cluster.present_workers):
            raise ValueError(localized(
                "there is no worker '{host}': 'kubectl get nodes' lists the node names", host=name[:253],
            ))

    def _start_flow(self, verb: str, name: str) -> int:
        """The page and the stories translate this title as they do that of a request."""
        title = f"{verb} nodes/{name}"
        return self._kernel.trace.start_flow(kind="request", title=title, subject=f"nodes/{name}", source="outside")

    def _add(self, payload: Mapping[str, Any]) -> int:
        cluster = self._cluster
        worker, subnets = next_worker(cluster, str(payload["zone"])), free_subnets(cluster)
        flow = self._start_flow("create", worker.name)
        cuts = self._partitions_around(zone_of(worker))
        join_worker(cluster, worker, subnets, cluster.config.machine_ipv6(worker.ip))
        for other, partition in cuts:
            self._kernel.network.cut(worker.name, other, by=partition)
        if cluster.cloud is not None:
            cluster.cloud.add_machine(self._kernel, worker)
        return flow

    def _partitions_around(self, zone: str) -> list[tuple[str, str]]:
        """The hosts that a new worker cannot reach, each with the partition's name. It is on the same side as the best
        connected worker of its zone, so an isolated host or zone stays isolated."""
        workers, cuts = self._cluster.present_workers, dict[str, list[tuple[str, str]]]()
        for link in self._kernel.network.links():
            for host, other in ((link.a, link.b), (link.b, link.a)):
                cuts.setdefault(host, []).extend((other, name) for name in link.cut.get(host, ()) if name)
        neighbours = [each.name for each in workers if zone_of(each) == zone]
        if len(neighbours) in (0, len(workers)):  # the zone does not tell the sides apart
            neighbours.append(self._cluster.config.load_balancer.name)
        return min((cuts.get(name, []) for name in neighbours), key=len)

    def _remove(self, payload: Mapping[str, Any]) -> int:
        name, network = str(payload["host"]), self._kernel.network
        self._check_present(name)
        flow = self._start_flow("delete", name)
        if self._cluster.cloud is not None:
            self._cluster.cloud.forget_machine(self._kernel, name)
        self._kernel.hosts[name].off_by = REMOVED
        self._kernel.hosts[name].delete()
        for link in network.links():
            if name in (link.a, link.b) and not link.healthy:
                network.heal(link.a, link.b)
        self._leaving[name] = False
        self._keep_deleting(name)
        return flow

    def _keep_deleting(self, name: str) -> None:
        """The timer belongs to the kernel, so that it survives a crash of the client."""
        def again() -> None:
            self._kernel.cause = NO_CAUSE
            self._keep_deleting(name)

        if name in self._leaving:
            if self._cluster.client.state == "running":
                self._cluster.client.spawn(self._delete_node(name), name=f"delete node {name}")
            self._kernel.call_at(self._kernel.now_ns + RETRY_NS, again)

    async def _delete_node(self, name: str) -> None:
        api = ApiClient(
            self._cluster.client, self._cluster.api_address, user=ADMIN, groups=ADMIN_GROUPS,
            user_agent="kubectl-delete",
        )
        try:
            await api.delete(NODES, name)
        except RpcError:
            return
        except StatusError as error:
            if error.code != 404:
                return
            if self._leaving.get(name) is False:  # its registration may still be on the way
                self._leaving[name] = True
                return
        finally:
            api.close()
        self._leaving.pop(name, None)
