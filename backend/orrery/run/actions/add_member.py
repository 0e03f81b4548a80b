"""Adds hosts with an etcd member while the cluster runs.

The new member starts with --initial-cluster-state=existing. Like a real one it exits and is restarted by its kubelet
until somebody runs `etcdctl member add`.
"""

from collections.abc import Mapping
from typing import Any

from orrery.cluster import Cluster
from orrery.cluster.build import join_etcd
from orrery.cluster.config import HostConfig
from orrery.kernel import localized

MOST = 9


class EtcdHosts:
    """Handles the action "etcd-join" of one run."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._kernel = cluster.kernel
        self._kernel.inbox.handle("etcd-join", self._perform)

    def add(self) -> tuple[int, str]:
        """Adds a host; returns the flow and its name. Raises ValueError with a sentence for people."""
        name = self._free_name()
        return int(self._kernel.inbox.take("etcd-join", {"host": name})), name

    def _free_name(self) -> str:
        names = (f"etcd-new-{number}" for number in range(1, MOST + 1))
        free = next((name for name in names if name not in self._kernel.hosts), None)
        if free is None:
            raise ValueError(localized("the limit of {count} added hosts has been reached", count=MOST))
        return free

    def _perform(self, payload: Mapping[str, Any]) -> int:
        host = payload["host"]
        if host in self._kernel.hosts:
            raise ValueError(localized("host '{host}' already exists", host=host))
        flow = self._kernel.trace.start_flow(
            kind="other",
            title=localized("add host {host} with an etcd member", host=host),
            subject=host,
            source="outside",
        )
        taken = [each.ip for each in self._kernel.hosts.values()]
        ip = next(ip for ip in (f"10.0.0.{number}" for number in range(61, 100)) if ip not in taken)
        join_etcd(self._cluster, HostConfig(host, ip))
        return flow
