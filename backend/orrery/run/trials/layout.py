"""A settled cluster, as plain data: where the Pods of each workload are, and why some are not ready."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from orrery.cluster import Cluster
from orrery.kernel import localized
from orrery.machinery import selectors
from orrery.machinery.objects import (
    Object,
    controller_of,
    dig,
    find_condition,
    labels_of,
    name_of,
    node_name_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import (
    DAEMONSETS,
    DEPLOYMENTS,
    NODES,
    PERSISTENTVOLUMECLAIMS,
    PERSISTENTVOLUMES,
    PODDISRUPTIONBUDGETS,
    PODS,
    REPLICASETS,
    SERVICES,
    STATEFULSETS,
    by_kind,
    by_name,
)
from orrery.machinery.storage.csi_migration import OLD_ZONE, ZONE
from orrery.machinery.storage.volumes import claims_of, volume_name_of
from orrery.machinery.workloads.tolerations import untolerated
from orrery.run.diagnosis.blockages.claims import held_elsewhere
from orrery.run.diagnosis.blockages.evidence import PresentEvidence
from orrery.run.projections.dependencies import behind_alias
from orrery.run.projections.objects import Objects
from orrery.run.projections.reach.services import ServiceReach
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.pods import WorkloadPod, WorkloadPods
from orrery.run.trials.stretches import least_ready, serving

WAS_READY = "orrery.dev/was-ready"  # a readiness gate that never opens, for Pods that a dump shows as not ready


@dataclass(frozen=True, slots=True)
class PlacedWorkload:
    """`document`: its last owner, or one of its Pods if the cluster has no owner. `nodes`: one for each Pod; "" for one
    without. `allowed`: the nodes that its selectors, tolerations and volumes permit. `problem`: why it is not ready.
    `start_ns`: how long its slowest Pod took to become ready. `waits_for_disk`: one that another node holds."""

    key: str
    document: Object
    wanted: int
    nodes: tuple[str, ...]
    allowed: tuple[str, ...]
    problem: str
    start_ns: int
    waits_for_disk: bool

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
class PlacedService:
    """`problem`: why it does not work, although its workloads are ready. `member`: the one of several Pods that all
    clients ask for, if they do."""

    key: str
    workloads: tuple[str, ...]
    needs: tuple[str, ...]
    ports: tuple[int, ...]
    problem: str
    least_ready: int
    member: str


@dataclass(frozen=True, slots=True)
class ClusterLayout:
    """`nodes` and `budgets` are the objects; `refused`: why the API server did not take others. `with_jobs`: the
    nodes on which a Job still runs."""

    nodes: Mapping[str, Object]
    workloads: dict[str, PlacedWorkload]
    services: dict[str, PlacedService]
    budgets: tuple[Object, ...]
    refused: dict[str, str]
    with_jobs: tuple[str, ...]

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
        allowed = tuple(name for name, node in nodes.items() if any(_permits(node, pod, objects) for pod in own))
        workloads[key] = PlacedWorkload(
            key, document, wanted, tuple(pod.node for pod in own), allowed, _problem(key, wanted, own, pods),
            max((pod.start_ns for pod in own), default=0),
            any(held_elsewhere(evidence, pod.document) for pod in own if pod.node and not pod.is_ready),
        )
    services = {each.key: each for each in _services(objects, reach, pods, workloads)}
    budgets = tuple(stored.document for stored in objects.all_of(PODDISRUPTIONBUDGETS))
    running = (stored.document for stored in objects.all_of(PODS) if not pod_is_terminal(stored.document))
    with_jobs = tuple(node_name_of(pod) for pod in running if uid_of(pod) not in pods.by_uid)
    return ClusterLayout(nodes, workloads, dict(sorted(services.items())), budgets, dict(refused), with_jobs)


def _services(
    objects: Objects, reach: ServiceReach, pods: WorkloadPods, workloads: dict[str, PlacedWorkload]
) -> Iterator[PlacedService]:
    reach.update()
    labels: dict[str, list[tuple[str, dict[str, str]]]] = {}
    for key, workload in workloads.items():
        templates = [pod.document for pod in pods.by_workload.get(key, {}).values()] or [workload.template]
        labels.setdefault(key.partition("/")[0], []).extend((key, labels_of(each)) for each in templates)
    for stored in objects.all_of(SERVICES):
        key, selector = f"{stored.namespace}/{stored.name}", dig(stored.document, "spec", "selector")
        if not selector or dig(stored.document, "spec", "type") == "ExternalName":
            continue
        behind = dict.fromkeys(
            name for name, has in labels.get(stored.namespace, ()) if has.items() >= selector.items()
        )
        used, problem = [*serving(reach, key)], ""
        if not any(workloads[name].wanted for name in behind):
            problem = localized(
                "no Pod in the input matches its selector", "입력에 셀렉터와 맞는 Pod가 없습니다"
            )
        elif refusal := _refusal(reach, key):
            problem = refusal
        elif not used or any(servers is None for _, servers in used):
            problem = localized("its Pods do not listen on its targetPort", "Pod가 targetPort에서 연결을 받지 않습니다")
        ports = tuple(port for endpoint, _ in used[:1] for _, protocol, port in endpoint.ports if protocol == "TCP")
        needs = dict.fromkeys(name for each in reach.needs_of(key) for name in behind_alias(each, objects))
        member = reach.only_member(key) if len(reach.services[key].used) > 1 else ""
        yield PlacedService(key, tuple(behind), (*needs,), ports, problem, least_ready(stored.document), member)


def _refusal(reach: ServiceReach, key: str) -> str:
    """Why requests to a Service fail although nothing is broken; "" if they succeed."""
    service, asked = reach.services[key], reach.asked_of(key)
    ways = [route.way for route in service.clients]
    policy = next((each.names[0] for way in ways for each in way.obstacles if each.kind == "policy"), "")
    if policy and not any(way.targets for way in ways):
        return localized(
            "the NetworkPolicy {name} blocks all of its client Pods",
            "NetworkPolicy {name}(이/가) 이 Service를 지정한 Pod를 모두 차단합니다", name=policy,
        )
    if missing := next(filter(reach.is_missing, service.called), ""):
        return localized(
            "its program calls the Service {name}, which is not in the input",
            "이미지가 호출하는 {name} Service가 입력에 없습니다", name=missing,
        )
    if service.cluster_ip and asked and not any(need.member or service.port_for(need) for need in asked):
        return localized(
            "its clients use port {port}, which it does not expose",
            "클라이언트가 요청하는 {port} 포트가 Service에 없습니다", port=asked[0].port,
        )
    if service.used and service.lacks(member := reach.only_member(key)):
        return localized(
            "its clients ask for {pod}, which is not one of its ready Pods",
            "클라이언트가 찾는 {pod}(은/는) 이 Service의 준비된 Pod가 아닙니다", pod=member,
        )
    is_local = dig(service.document, "spec", "internalTrafficPolicy") == "Local"
    if is_local and service.used and any(each.kind == "no-endpoint" for way in ways for each in way.obstacles):
        return localized(
            "it has internalTrafficPolicy: Local but no Pod on a client's node",
            "internalTrafficPolicy가 Local인데 클라이언트의 노드에 Pod가 없습니다",
        )
    return ""


def _permits(node: Object, pod: WorkloadPod, objects: Objects) -> bool:
    spec, name, labels = pod.document["spec"], name_of(node), labels_of(node)
    required = [dig(spec, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution")]
    for claim_name in (name for name, ends_with_it in claims_of(pod.document) if not ends_with_it):
        claim = objects.get(PERSISTENTVOLUMECLAIMS, pod.document["metadata"]["namespace"], claim_name)
        volume = objects.get(PERSISTENTVOLUMES, "", volume_name_of(claim.document)) if claim is not None else None
        required.append(dig(volume.document, "spec", "nodeAffinity", "required") if volume is not None else None)
    taints = dig(node, "spec", "taints", default=())
    return name == pod.node or (
        labels.items() >= (spec.get("nodeSelector") or {}).items()
        and untolerated(taints, spec.get("tolerations") or [], ("NoSchedule", "NoExecute")) is None
        and all(selectors.node_selector(each).matches(labels, name) for each in required if each)
    )


def _problem(key: str, wanted: int, own: list[WorkloadPod], pods: WorkloadPods) -> str:
    if (unready := next((pod for pod in own if not pod.is_ready), None)) is not None:
        return why_not_ready(unready, pods)
    if len(own) < wanted:
        return pods.warnings.get(key) or localized("its Pods were not created", "Pod가 만들어지지 않았습니다")
    return ""


def why_not_ready(pod: WorkloadPod, pods: WorkloadPods) -> str:
    """In Kubernetes' own words, where it has some."""
    document = pod.document
    if not pod.node:
        unplaced = str(dig(find_condition(document, "PodScheduled"), "message", default=""))
        return re.split(r"\. (?:no new claims|preemption:)", unplaced)[0] or localized(
            "no scheduler has placed its Pod", "어떤 스케줄러도 Pod를 배치하지 않았습니다"
        )
    if {"conditionType": WAS_READY} in dig(document, "spec", "readinessGates", default=()):
        return localized("the dump shows one of its Pods as not ready", "덤프에서 Pod가 준비되지 않은 상태입니다")
    for field in ("initContainerStatuses", "containerStatuses"):
        for status in (each for each in dig(document, "status", field, default=()) if not each.get("ready")):
            if (ended := dig(status, "lastState", "terminated") or dig(status, "state", "terminated")) is not None:
                return localized(
                    "container {name} keeps exiting ({reason}, exit code {code})",
                    "{name} 컨테이너가 계속 종료됩니다({reason}, 종료 코드 {code})",
                    name=status["name"], reason=str(ended.get("reason")), code=ended.get("exitCode", 0),
                )
            if field == "initContainerStatuses" and "running" in status.get("state", {}) and not status.get("started"):
                break
            if field == "initContainerStatuses" and "running" in status.get("state", {}):
                return localized(
                    "init container {name} does not finish", "초기화 컨테이너 {name}(이/가) 끝나지 않습니다",
                    name=status["name"]
                )
    warning = pods.warnings.get(key_with_kind(document), "").strip().partition("\n")[0]
    return warning[:300] or localized("its Pod does not become ready", "Pod가 준비 상태가 되지 않습니다")
