"""Causes in the programs of containers: injected crashes, hangs and leaks."""

from orrery.cluster import Cluster
from orrery.kernel import SECOND, localized
from orrery.kernel.faults import ContainerFault
from orrery.machinery.objects import Object, dig, is_deleting, node_name_of, uid_of
from orrery.node.containerd.program_faults import InjectedFault
from orrery.run.diagnosis.causes.cause import OutageCause
from orrery.run.facts.workloads.status import container_of, statuses

LINGERS_NS = 30 * SECOND  # for so long after a fault, failed probes are still put down to it
SYMPTOMS_OF: dict[ContainerFault, str] = {
    "crash-container": localized("crashed because of an injected fault"),
    "crash-loop": localized("kept crashing because of an injected fault"),
    "hang-container": localized("stopped responding because of an injected fault"),
    "leak-memory": localized("ran out of memory after an injected leak"),
}


def fault_in(cluster: Cluster, pod: Object, state: Object) -> InjectedFault | None:
    """The fault that has hit the container which a status, or its terminated state, refers to."""
    node = cluster.pods.nodes.get(node_name_of(pod))
    return node.machine.faults.hits.get(state.get("containerID", "").rpartition("/")[2]) if node else None


def fault_behind(cluster: Cluster, pod: Object, status: Object, at_ns: int) -> InjectedFault | None:
    """The fault that has ended a container, or that it has, or from which it is just recovering."""
    fault = fault_in(cluster, pod, status)
    if dig(status, "state", "terminated") is None:
        fault = fault or fault_in(cluster, pod, dig(status, "lastState", "terminated", default={}))
    if fault is None or fault.from_ns > at_ns:
        return None
    is_over = fault.until_ns is not None and at_ns - fault.until_ns > LINGERS_NS
    return None if is_over and dig(status, "state", "running") is not None else fault


def program_causes(cluster: Cluster, pod: Object, service: str) -> list[OutageCause]:
    """The faults that keep a Pod from answering. Its status may lag behind its machine, so both are asked."""
    node = cluster.pods.nodes.get(node_name_of(pod))
    present = [each for each in node.machine.faults.of(uid_of(pod)) if each.name != "leak-memory"] if node else []
    earlier = (fault_behind(cluster, pod, each, cluster.kernel.now_ns) for each in statuses(pod))
    return [
        OutageCause(
            fault.name, service, (fault.flow,), service=service,
            effect="unnoticed" if why_not_restarted(fault, pod) else "", is_past=fault.until_ns is not None,
        )
        for fault in present or filter(None, earlier)
    ]


def why_not_restarted(fault: InjectedFault, pod: Object) -> str:
    """Why nothing restarts a program that hangs; "" if something may, or if it does not hang."""
    running = fault.container.running
    if fault.name != "hang-container" or fault.until_ns is not None or running is None or is_deleting(pod):
        return ""
    spec = container_of(pod, fault.container.name)
    has_started = any(each["name"] == fault.container.name and each.get("started") for each in statuses(pod))
    if running.has_postponed_signal or (spec.get("startupProbe") and not has_started):
        return ""
    if not (probe := spec.get("livenessProbe")):
        return localized("Its container has no liveness probe.")
    if probe.get("tcpSocket"):
        return localized("Its liveness probe only opens a TCP connection, which still succeeds.")
    round_s = max(probe.get("periodSeconds", 10), probe.get("timeoutSeconds", 1))
    notices_s = probe.get("initialDelaySeconds", 0) + (probe.get("failureThreshold", 3) + 1) * round_s
    if running.host.kernel.now_ns - fault.from_ns > notices_s * SECOND:
        return localized("Its liveness probe has not detected the hang.")
    return ""
