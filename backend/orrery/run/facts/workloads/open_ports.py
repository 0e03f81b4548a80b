"""The ports on which the programs of a Pod listen. Only a container that still runs tells them."""

from orrery.cluster import Cluster
from orrery.machinery.objects import Object, dig, node_name_of, uid_of
from orrery.node.containerd.running import Running
from orrery.run.facts.workloads.status import statuses


def running_in(cluster: Cluster, pod: Object, at_ns: int) -> list[Running]:
    """The containers that ran at an instant; none if one of them has ended since."""
    node = cluster.pods.nodes.get(node_name_of(pod))
    containers = node.machine.observed_in(uid_of(pod)) if node is not None else []
    containers = [container for container in containers if container.started_ns <= at_ns]
    reported = {status["name"] for status in statuses(pod) if dig(status, "state", "running") is not None}
    return containers if reported <= {container.launch.container for container in containers} else []


def open_ports(containers: list[Running]) -> tuple[int, ...] | None:
    """Includes those that a server opens when it has finished starting. None: unknown, or every port."""
    if not containers or any(each.behaviour.ports is None for each in containers):
        return None
    ports = {port for each in containers for port in (*each.handlers, *each.sites, *(each.behaviour.ports or ()))}
    return tuple(sorted(ports))
