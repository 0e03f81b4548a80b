"""A settled cluster, as plain data: where the Pods of each workload are, and why some are not ready."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from orrery.cluster import Cluster
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import (
    Object,
    controller_of,
    dig,
    find_condition,
    labels_of,
    node_name_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import (
    DAEMONSETS,
    DEPLOYMENTS,
    NETWORKPOLICIES,
    NODES,
    PODDISRUPTIONBUDGETS,
    PODS,
    REPLICASETS,
    STATEFULSETS,
    by_kind,
    by_name,
)
from orrery.machinery.storage.csi_migration import OLD_ZONE, ZONE
from orrery.machinery.workloads.commands import probation_s
from orrery.node.containerd.running import Running
from orrery.node.policies.rules import IsolationPolicy, parse_policy
from orrery.run.diagnosis.blockages.blockage import Blockage
from orrery.run.diagnosis.blockages.evidence import PresentEvidence
from orrery.run.diagnosis.blockages.pods import of_pod
from orrery.run.diagnosis.blockages.workloads import MOST_PODS, in_template, of_refusal
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.facts.scheduling.eligible_nodes import allowed_nodes
from orrery.run.facts.workloads.open_ports import running_in
from orrery.run.facts.workloads.status import statuses
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.pods import WorkloadPod, WorkloadPods
from orrery.run.trials.services import PlacedService, placed_services

_KILLED = 128  # exit codes above this stand for signals
WAS_READY = "orrery.dev/was-ready"  # a readiness gate that never opens, for Pods that a dump shows as not ready


@dataclass(frozen=True, slots=True)
class PlacedWorkload:
    """`document`: its last owner, or one of its Pods if the cluster has no owner. `nodes`: one for each Pod; "" for one
    without. `allowed`: the nodes that its selectors, tolerations and volumes permit. `problem`: why it is not ready.
    `start_ns`: how long its slowest Pod took to become ready. `blockage`: the diagnosis of its problem."""

    key: str
    document: Object
    wanted: int
    nodes: tuple[str, ...]
    allowed: tuple[str, ...]
    problem: str
    start_ns: int
    blockage: Blockage | None
    ready: int  # how many of its Pods work
    failing: tuple[str, ...] = ()  # the containers that have run, but have restarted or are not ready

    @property
    def kind(self) -> str:
        return self.key.split("/")[1]

    @property
    def name(self) -> str:
        return self.key.split("/")[2]

    @property
    def is_pod(self) -> bool:
        """Whether nothing in the cluster replaces its Pods."""
        return bool(self.document["kind"] == "Pod")

    @property
    def template(self) -> Object:
        template: Object = self.document if self.is_pod else self.document["spec"]["template"]
        return template


@dataclass(frozen=True, slots=True)
class ClusterLayout:
    """`nodes` and `budgets` are the objects; `refused`: why the API server did not take others. `with_jobs`: the
    nodes on which a Job still runs. `set_aside`: Services whose availability is not judged."""

    nodes: Mapping[str, Object]
    workloads: dict[str, PlacedWorkload]
    services: dict[str, PlacedService]
    budgets: tuple[Object, ...]
    refused: dict[str, str]
    with_jobs: tuple[str, ...]
    policies: tuple[IsolationPolicy, ...]
    set_aside: dict[str, PlacedService] = field(default_factory=dict)

    def services_of(self, workload: str) -> list[PlacedService]:
        return [each for each in self.services.values() if workload in each.workloads]

    def zone_of(self, node: str) -> str:
        labels = labels_of(self.nodes.get(node, {}))
        return labels.get(ZONE) or labels.get(OLD_ZONE, "")

    @property
    def zones(self) -> dict[str, list[str]]:
        zones: dict[str, list[str]] = {}
        for node in filter(self.zone_of, self.nodes):
            zones.setdefault(self.zone_of(node), []).append(node)
        return zones


def owners_in(objects: Objects) -> Iterator[tuple[Object, int]]:
    """Each workload that keeps Pods running, with their wanted number."""
    for resource in (DEPLOYMENTS, STATEFULSETS, DAEMONSETS, REPLICASETS, by_name("replicationcontrollers")):
        for stored in objects.all_of(resource) if resource is not None else ():
            document, owner = stored.document, controller_of(stored.document)
            if owner is None or by_kind(owner["apiVersion"], owner["kind"]) is None:
                scheduled = dig(document, "status", "desiredNumberScheduled", default=0)
                yield document, scheduled if resource is DAEMONSETS else dig(document, "spec", "replicas", default=1)


def layout_of(
    cluster: Cluster, objects: Objects, reach: ServiceReach, pods: WorkloadPods, refused: dict[str, str]
) -> ClusterLayout:
    nodes = {stored.name: stored.document for stored in sorted(objects.all_of(NODES), key=lambda each: each.name)}
    owners = {key_with_kind(document): (document, wanted) for document, wanted in owners_in(objects)}
    for key, followed in pods.by_workload.items():
        if key not in owners and followed:
            owners[key] = next(iter(followed.values())).document, len(followed)
    workloads, evidence = {}, PresentEvidence(cluster, objects)
    for key, (document, wanted) in sorted(owners.items()):
        own = [pod for pod in pods.by_workload.get(key, {}).values() if not pod.is_leaving]
        usable = {name for pod in own for name in (pod.node, *allowed_nodes(pod.document, objects))}
        allowed = tuple(name for name in nodes if name in usable)
        allowed = (named,) if (named := dig(document, "spec", "template", "spec", "nodeName")) else allowed
        problem, blockage = _problem(evidence, key, document, wanted, own, pods)
        start_ns = max((pod.start_ns for pod in own), default=0)
        workloads[key] = PlacedWorkload(
            key, document, wanted, tuple(pod.node for pod in own), allowed, problem, start_ns, blockage,
            sum(has_started(cluster, pod) for pod in own) if problem else len(own),
            tuple(dict.fromkeys(name for pod in own if problem for name in _failing_containers(pod.document))),
        )
    services = placed_services(evidence, objects, reach, pods, {
        key: [pod.document for pod in pods.by_workload.get(key, {}).values()] or [each.template]
        for key, each in workloads.items()
    })
    budgets = tuple(stored.document for stored in sorted(objects.all_of(PODDISRUPTIONBUDGETS), key=lambda b: b.name))
    running = (stored.document for stored in objects.all_of(PODS) if not pod_is_terminal(stored.document))
    with_jobs = tuple(node_name_of(pod) for pod in running if uid_of(pod) not in pods.by_uid)
    policies = tuple(parse_policy(stored.document) for stored in objects.all_of(NETWORKPOLICIES))
    return ClusterLayout(nodes, workloads, services, budgets, dict(refused), with_jobs, policies)


def has_started(cluster: Cluster, pod: WorkloadPod) -> bool:
    """Tells whether a Pod is ready and will stay so. A stand-in without a probe may still be starting, and a
    simulated program may yet fail its liveness probe."""
    def needed_ns(running: Running) -> int:
        if running.image.is_plain:
            return running.behaviour.ready_ns
        spec, behaviour = specs.get(running.launch.container, {}), running.behaviour
        may_fail = dig(spec, "livenessProbe", "exec") or not (behaviour.is_stand_in or behaviour.program)
        return probation_s(spec) * SECOND if may_fail else 0

    now_ns, specs = cluster.kernel.now_ns, {each["name"]: each for each in pod.document["spec"]["containers"]}
    containers = running_in(cluster, pod.document, now_ns)
    return pod.is_ready and all(each.started_ns + needed_ns(each) <= now_ns for each in containers)


def _problem(
    evidence: PresentEvidence, key: str, owner: Object, wanted: int, own: list[WorkloadPod], pods: WorkloadPods
) -> tuple[str, Blockage | None]:
    """Explains why a workload is not ready, in Kubernetes' words and by the diagnosis."""
    if unready := [pod for pod in own if not has_started(evidence.cluster, pod)]:
        found = next(filter(None, (of_pod(evidence, pod.document) for pod in unready[:MOST_PODS])), None)
        problem = why_not_ready(unready[0], pods)
        if line := _last_words(evidence.cluster, unready[0]):
            problem = localized(
                "{problem}; its simulated program last logged: {line}", problem=problem, line=line[:300],
            )
        return problem, in_template(owner, found) if found else None
    if len(own) >= wanted:
        return "", None
    if warning := pods.warnings.get(key):
        return warning, of_refusal(evidence, owner, warning)
    return localized("its Pods were not created"), None


def _failing_containers(pod: Object) -> Iterator[str]:
    """Yields the containers that have run, but have restarted or are not ready."""
    for status in statuses(pod):
        has_run = status.get("lastState") or "waiting" not in status.get("state", {})
        if status.get("restartCount") or (has_run and not status.get("ready")):
            yield status["name"]


def _last_words(cluster: Cluster, pod: WorkloadPod) -> str:
    """Returns the last error message, or else the last line, in the log of a container that has failed by itself."""
    node = cluster.pods.nodes.get(pod.node)
    for status in (each for each in statuses(pod.document) if not each.get("ready")):
        ended = dig(status, "state", "terminated") or dig(status, "lastState", "terminated", default={})
        name = ended.get("containerID", "").rpartition("/")[2]
        if node and 0 < ended.get("exitCode", 0) < _KILLED and (log := node.machine.log_of(name)):
            lines = log.tail().strip().split("\n")[-5:]
            first = next((number for number, line in enumerate(lines) if re.search("(?i)error|fatal", line)), -1)
            return " ".join(" ".join(lines[first:]).split()).removesuffix(".")
    return ""


def why_not_ready(pod: WorkloadPod, pods: WorkloadPods) -> str:
    """In Kubernetes' own words, where it has some."""
    document = pod.document
    if not pod.node:
        unplaced = str(dig(find_condition(document, "PodScheduled"), "message", default=""))
        return re.split(r"\. (?:no new claims|preemption:)", unplaced)[0] or localized(
            "no scheduler has placed its Pod"
        )
    if {"conditionType": WAS_READY} in dig(document, "spec", "readinessGates", default=()):
        return localized("the dump shows one of its Pods as not ready")
    for group in ("initContainerStatuses", "containerStatuses"):
        for status in (each for each in dig(document, "status", group, default=()) if not each.get("ready")):
            if (ended := dig(status, "lastState", "terminated") or dig(status, "state", "terminated")) is not None:
                return localized(
                    "container {name} keeps exiting ({reason}, exit code {code})",
                    name=status["name"], reason=str(ended.get("reason")), code=ended.get("exitCode", 0),
                )
            if group == "initContainerStatuses" and "running" in status.get("state", {}) and not status.get("started"):
                break
            if group == "initContainerStatuses" and "running" in status.get("state", {}):
                return localized("init container {name} does not finish", name=status["name"])
    warning = pods.warnings.get(key_with_kind(document), "").strip().partition("\n")[0]
    return warning[:300] or localized("its Pod does not become ready")
