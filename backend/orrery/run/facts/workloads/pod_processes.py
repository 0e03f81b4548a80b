"""What a host really runs of a Pod, which may differ from the Pod's status."""

from orrery.cluster import Cluster
from orrery.records.workloads import ActualState


class PodProcesses:
    """Reads the hosts directly: containers keep running without containerd, kubelet or network."""

    def __init__(self, cluster: Cluster) -> None:
        self._hosts = cluster.kernel.hosts
        self._nodes = cluster.pods.nodes

    def look(self, node: str, pod: str, uid: str) -> tuple[ActualState | None, int]:
        """The state of the Pod's processes on its node, and how many containers are running."""
        host = self._hosts.get(node)
        if host is None:
            return None, 0
        if not host.up:
            return "off", 0
        component = pod.removesuffix(f"-{node}")
        if component != pod and component in host.processes:  # a static Pod of the control plane
            process = host.processes[component]
            states = [process.state] if process.alive else []
        else:
            containers = self._nodes[node].machine.containers_of(uid) if node in self._nodes else []
            states = [each.process.state if each.process is not None else "running" for each in containers]
        return ("hung" if "hung" in states else "running" if states else "stopped"), len(states)
