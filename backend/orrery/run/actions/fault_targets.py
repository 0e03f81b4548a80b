"""Finds the containers and zones that faults name.

It reads etcd's data directly: a fault needs no API server, and must not depend on a projection.
"""

from collections.abc import Sequence

import orjson

from orrery.cluster import Cluster
from orrery.cluster.stored_values import decrypted
from orrery.controllers.nodes.node_taints import ZONE
from orrery.etcd.member import EtcdMember
from orrery.etcd.requests.kv import Range
from orrery.kernel import localized
from orrery.kernel.faults import ClusterTargets, TargetContainer
from orrery.machinery.objects import Document, key_of, labels_of, node_name_of
from orrery.machinery.resources import NODES, PODS
from orrery.node.containerd.program_faults import ContainerOnMachine
from orrery.node.kubelet.manifests.static_pods import uid_on_node
from orrery.terminal.kubectl.verbs.logs import container_names, main_container


class FaultTargets(ClusterTargets):
    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    def container(self, pod: str, name: str) -> TargetContainer:
        if (document := self._stored(PODS.key(*pod.partition("/")[::2]))) is None:
            # After a forced deletion, its containers may still run on a node that is cut off.
            left = (each for each in self.faulty_containers() if each.pod == pod and name in ("", each.name))
            return next(left, None) or super().container(pod, name)
        if name and name not in container_names(document):
            raise ValueError(localized(
                "the Pod {pod} has no container '{name}': choose one of {names}",
                pod=pod, name=name, names=", ".join(container_names(document)),
            ))
        if (node := self._cluster.pods.nodes.get(node_name_of(document))) is None:
            raise ValueError(localized("the Pod {pod} is not on a machine yet: try again when it is running", pod=pod))
        for component in node.machine.components.values():
            if component.pod is not None and key_of(component.pod) == pod:
                raise ValueError(localized(
                    "the Pod {pod} mirrors the component {component}: crash or hang that component instead",
                    pod=pod, component=component.process.id,
                ))
        return ContainerOnMachine(node.machine.faults, pod, uid_on_node(document), name or main_container(document))

    def faulty_containers(self) -> Sequence[ContainerOnMachine]:
        machines = (node.machine for node in self._cluster.pods.nodes.values())
        return [*dict.fromkeys(fault.container for machine in machines for fault in machine.faults.present)]

    def hosts_in(self, zone: str) -> Sequence[str]:
        """The label of its Node decides. A worker without a Node is in the zone that it was created in."""
        created_in = {worker.name: worker.zone for worker in self._cluster.workers}

        def zone_of(name: str) -> str | None:
            node = self._stored(NODES.key("", name))
            return created_in.get(name) if node is None else labels_of(node).get(ZONE)

        nodes = self._cluster.pods.nodes
        return [name for name, node in nodes.items() if zone and not node.host.deleted and zone_of(name) == zone]

    def _stored(self, key: str) -> Document | None:
        """Read from the most up-to-date etcd member, preferring running ones. Return None if missing or unreadable."""
        cluster = self._cluster
        standby = [host.name for host in cluster.config.standby]
        parts = (cluster.parts.get(f"{host}/etcd") for host in cluster.kernel.hosts if host not in standby)
        members = (part for part in parts if isinstance(part, EtcdMember) and part.is_up)
        newest = max(members, key=lambda each: (each.process.alive, each.machine.store.revision), default=None)
        found = newest.machine.store.range(Range(key.encode(errors="replace"))).kvs if newest is not None else ()
        try:
            document = orjson.loads(decrypted(cluster.parts, key, found[0].value)) if found else None
        except ValueError:
            return None
        return document if isinstance(document, dict) else None
