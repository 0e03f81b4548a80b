"""Why the Pods of a Service do not answer, or why it has none."""

from collections.abc import Iterator, Sequence

from orrery.cluster import Cluster
from orrery.machinery.objects import (
    Object,
    condition_is_true,
    controller_of,
    dig,
    find_condition,
    is_deleting,
    labels_of,
    node_name_of,
    pod_is_active,
    pod_is_ready,
    uid_of,
)
from orrery.machinery.resources import DAEMONSETS, DEPLOYMENTS, LEASES, NODES, PODS, REPLICASETS, SERVICES, STATEFULSETS
from orrery.node.traffic.forecast import Obstacle, Target
from orrery.run.diagnosis.blockages.evidence import PresentEvidence
from orrery.run.diagnosis.blockages.pods import of_pod
from orrery.run.diagnosis.causes.cause import CauseKind, Effect, OutageCause, hitting
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS, SCHEDULER, ControlPlane
from orrery.run.diagnosis.faults.machines import MachineFaults
from orrery.run.diagnosis.faults.origins import Departure, Origins
from orrery.run.diagnosis.faults.programs import program_causes
from orrery.run.facts.objects.stored import Objects, Stored, top_owner
from orrery.run.facts.reach.endpoints import ListedEndpoint
from orrery.run.facts.reach.service import ReachedService
from orrery.run.facts.scheduling.eligible_nodes import selected_nodes
from orrery.scheduler.pod_requirements.node_selector import required_terms
from orrery.userland.image import parse_reference

MOST_PODS = 50  # of one Service that are examined
PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff")
_ON_ITS_WAY = ("ContainerCreating", "PodInitializing")  # reasons for which a container waits


class ServicePods:
    """Those of one Service, now. `lost`: its endpoints that worked last."""

    def __init__(
        self,
        cluster: Cluster,
        objects: Objects,
        origins: Origins,
        control_plane: ControlPlane,
        service: ReachedService,
        lost: Sequence[ListedEndpoint],
    ) -> None:
        self._cluster, self._objects, self._origins, self._control_plane = cluster, objects, origins, control_plane
        self._faults = MachineFaults(cluster.kernel, origins)
        self._service, self._lost = service, lost
        self._namespace, _, self._name = service.key.partition("/")
        self._selector = dig(service.document, "spec", "selector", default={}).items()
        own = (pod for pod in objects.all_of(PODS) if pod.namespace == self._namespace)
        self.pods = [pod for pod in own if self._belongs(pod.document) and pod_is_active(pod.document)]
        self._shares: dict[str, Effect] = {}  # by node

    def _belongs(self, pod: Object) -> bool:
        return self._selector <= labels_of(pod).items() if self._selector else uid_of(pod) in self._service.endpoints

    def why_unmanaged(self) -> list[OutageCause]:
        """Without a selector, it gets no new endpoint and keeps those whose Pods are gone."""
        service = self._service
        if self._selector or (service.used and not any(map(self._is_outdated, service.used))):
            return []
        return [OutageCause("no-selector", service.key, self._of_own("selector"), service=service.key)]

    def _is_outdated(self, endpoint: ListedEndpoint) -> bool:
        found = self._service.server_of(endpoint).obstacle
        has_moved = found is not None and found.kind in ("no-pod", "other-pod")
        return has_moved or self._origins.departure(endpoint.uid) is not None

    def share_on(self, node: str) -> Effect:
        """Returns how much of the Service is lost with a node."""
        if node not in self._shares:
            self._shares[node] = self._find_share_on(node)
        return self._shares[node]

    def _find_share_on(self, node: str) -> Effect:
        there = [pod for pod in self.pods if node_name_of(pod.document) == node]
        if there and _is_pinned(there[0].document, self._objects):
            return "pinned"
        asked = [route.member for route in self._service.clients]
        if len(there) < len(self.pods) and any(pod.name in asked for pod in there):
            return "named"
        return "some" if not there or len(there) < len(self.pods) else "only" if len(there) == 1 else "all"

    def why_none_works(self) -> list[OutageCause]:
        key = self._service.key
        departures = [*filter(None, (self._origins.departure(each.uid) for each in self._lost[:MOST_PODS]))]
        if self._selector and not self.pods and (unwanted := self._why_unwanted(departures)) is not None:
            return [unwanted]
        found = [cause for each in departures for cause in self.of_departure(each)]
        if unmanaged := self.why_unmanaged():
            return [*unmanaged, *found]
        pods = self._successors()
        found += [cause for pod in pods[:MOST_PODS] for cause in self._of_pod(pod)]
        return [*found, *(() if pods else self._why_not_created()), OutageCause("not-created", service=key)]

    def why_lacking(self, member: str) -> list[OutageCause]:
        """Why the one Pod that some clients ask for is not ready, while others are."""
        key, pod = self._service.key, self._objects.get(PODS, self._namespace, member)
        if pod is not None:
            left = self._origins.departure(uid_of(pod.document))
            return [*(self.of_departure(left) if left is not None else self._of_pod(pod))]
        owner, _, ordinal = member.rpartition("-")
        stored = self._objects.get(STATEFULSETS, self._namespace, owner)
        if int(ordinal) < dig(stored and stored.document, "spec", "replicas", default=0):
            return self._why_not_created()
        inputs = self._origins.of_field(STATEFULSETS, self._namespace, owner, "replicas")
        return [OutageCause("no-member", f"{self._namespace}/{member}", inputs, service=key)]

    def _successors(self) -> list[Stored]:
        """While the ReplicaSet of the lost Pods still wants some, those of a stuck rollout beside it do not matter."""
        lost = (self._origins.pod_of(each, self._namespace) for each in self._lost[:MOST_PODS])
        owners = {_owner_name(pod) for pod in lost if pod is not None}
        replica_sets = (self._objects.get(REPLICASETS, self._namespace, name) for name in sorted(owners))
        wanting = [each.name for each in replica_sets if each is not None and dig(each.document, "spec", "replicas")]
        return [pod for pod in self.pods if _owner_name(pod) in wanting] if wanting else self.pods

    def _workloads(self) -> list[Stored]:
        kinds = (DEPLOYMENTS, STATEFULSETS, DAEMONSETS)
        return [
            each for kind in kinds for each in self._objects.all_of(kind) if each.namespace == self._namespace
            and self._selector <= dig(each.document, "spec", "template", "metadata", "labels", default={}).items()
        ]

    def _why_not_created(self) -> list[OutageCause]:
        key, workloads = self._service.key, self._workloads()
        if any(condition_is_true(each.document, "ReplicaFailure") for each in workloads):
            return [OutageCause("refused", key, service=key)]
        return self._held_up_by(CONTROLLERS) if workloads else []

    def _held_up_by(self, component: str) -> list[OutageCause]:
        lease = self._objects.get(LEASES, "kube-system", component)
        leader = dig(lease and lease.document, "spec", "holderIdentity", default="").partition("_")[0]
        return hitting(self._control_plane.why_idle(component, leader), self._service.key, "unreplaced")

    def _why_unwanted(self, departures: list[Departure]) -> OutageCause | None:
        """None: a workload wants Pods for it, or one without a workload has left."""
        key, workloads = self._service.key, self._workloads()
        if any(dig(each.document, "spec", "replicas") != 0 for each in workloads):
            return None
        if workloads:
            inputs = self._origins.of_field(workloads[0].resource, self._namespace, workloads[0].name, "replicas")
            return OutageCause("no-replicas", f"{self._namespace}/{workloads[0].name}", inputs, service=key)
        if own := [each for each in departures if self._selector <= labels_of(each.pod.document).items()]:
            is_orphan = top_owner(own[0].pod, self._objects) is None
            inputs = (own[0].flow, *self._origins.of_workload(own[0].pod))
            return OutageCause("no-owner", key, inputs, service=key) if is_orphan else None
        return OutageCause("no-match", key, self._of_own("selector"), service=key)

    def _of_own(self, field: str) -> tuple[int, ...]:
        return self._origins.of_field(SERVICES, self._namespace, self._name, field)

    def _of_pod(self, pod: Stored) -> Iterator[OutageCause]:
        key, node, document = self._service.key, node_name_of(pod.document), pod.document
        if not node:
            if find_condition(document, "PodScheduled") is None:
                yield from (*self._held_up_by(SCHEDULER), OutageCause("not-scheduled", service=key))
            else:
                yield OutageCause("unschedulable", key, self._origins.of_template(pod), service=key)
            return
        if lost := self._of_node(node, self.share_on(node)):
            yield from lost
        elif not pod_is_ready(document) and (injected := self._of_program(pod)):
            yield from (*injected, *hitting(self._control_plane.why_unwell(node), key, "unstarted"))
        elif failure := _failure_of(document):
            yield from self._why_failing(pod, *failure)
        elif (listed := self._service.endpoints.get(uid_of(document))) is not None and listed.is_ready:
            yield from self.at_server(self._service.server_of(listed).obstacle, pod)
        elif not pod_is_ready(document):
            yield from self._why_unready(pod, node)

    def _of_program(self, pod: Stored | None) -> list[OutageCause]:
        return program_causes(self._cluster, pod.document, self._service.key) if pod is not None else []

    def _why_failing(self, pod: Stored, reason: str, image: str) -> list[OutageCause]:
        key, inputs = self._service.key, self._origins.of_template(pod)
        if reason not in PULL_ERRORS:
            return [OutageCause("pod-fails", key, inputs, reason, key)]
        if faults := self._control_plane.why_no_images(node_name_of(pod.document)):
            return hitting(faults, key, "unstarted")
        if of_pod(PresentEvidence(self._cluster, self._objects), pod.document) is None:
            return [OutageCause("starting", service=key)]  # nothing is wrong with it: the next pull will succeed
        return [OutageCause("no-image", key, inputs, image, key)]

    def _of_node(self, node: str, share: Effect) -> list[OutageCause]:
        """The faults that have taken a node away."""
        key, stored = self._service.key, self._objects.get(NODES, "", node)
        if off := self._faults.of_host(node):
            return hitting(off, key, share)
        if stored is None or condition_is_true(stored.document, "Ready"):
            return []
        return [
            each._replace(service=key, effect=share if self._faults.isolates(each, node) else "not-ready")
            for each in self._control_plane.why_unwell(node)
        ]

    def _why_unready(self, pod: Stored, node: str) -> Iterator[OutageCause]:
        key, stored = self._service.key, self._objects.get(NODES, "", node)
        statuses = dig(pod.document, "status", "containerStatuses", default=())
        runs = bool(statuses) and all(dig(each, "state", "running") is not None for each in statuses)
        machine = self._cluster.pods.nodes.get(node)
        if runs and machine is not None and not machine.machine.containers_of(uid_of(pod.document)):
            yield from self._why_exited(node)  # its status does not say so yet
        yield from hitting(self._control_plane.why_unwell(node), key, "unstarted")
        if (faults := self._control_plane.why_no_images(node)) and self._has_to_pull(pod.document, node):
            yield from hitting(faults, key, "unstarted")
        yield from self._of_disk(node)
        if stored is not None and not condition_is_true(stored.document, "Ready"):
            yield OutageCause("node-not-ready", node, service=key)
        yield OutageCause("not-ready" if runs else "starting", service=key)

    def _has_to_pull(self, pod: Object, node: str) -> bool:
        """Whether a container that has not started lacks its image, as far as the Node's status lists them."""
        stored = self._objects.get(NODES, "", node)
        images = dig(stored and stored.document, "status", "images") or ()
        held = {name for each in images for name in each.get("names") or ()}
        waiting = (each for each in dig(pod, "status", "containerStatuses") or () if not each.get("imageID"))
        try:
            return any(str(parse_reference(each["image"])) not in held for each in waiting)
        except ValueError:
            return False  # the kubelet will report the wrong name

    def at_server(self, obstacle: Obstacle | None, pod: Stored | None) -> Iterator[OutageCause]:
        """Why an endpoint whose host is on does not answer."""
        key = self._service.key
        if obstacle is None:
            return
        injected = self._of_program(pod) if obstacle.kind in ("hung", "no-pod", "closed", "not-listening") else []
        if obstacle.kind == "closed" and pod is not None and self._all_containers_run(pod.document):
            injected = [each for each in injected if each.kind == "crash-loop"]  # only this one keeps a port closed
        if injected:
            yield from injected
        elif obstacle.kind == "process":
            yield from hitting(self._faults.of_process(obstacle.node, obstacle.names[0]), key, "")
        elif obstacle.target is None:
            kind: CauseKind = "closed-pod" if self._service.working() else "port-name"
            yield OutageCause(kind, key, self._of_own("ports"), service=key)
        elif obstacle.kind in ("closed", "not-listening"):
            edits = (*self._of_own("ports"), *(self._origins.of_template(pod) if pod is not None else ()))
            inputs = tuple(sorted(edits)[-1:])  # the later one has made them differ
            kind = "closed-pod" if self._any_listens(obstacle.target) else "closed"
            kind = kind if obstacle.kind == "closed" else "not-listening"
            yield OutageCause(kind, key, inputs, str(obstacle.target.port), key)
        elif obstacle.kind == "errors":
            yield OutageCause("errors", key, self._origins.of_template(pod) if pod is not None else (), service=key)
        elif obstacle.kind == "starting":
            yield OutageCause("early", key, self._origins.of_template(pod) if pod is not None else (), service=key)
        elif (departure := self._origins.departure(uid_of(pod.document) if pod else obstacle.target.ip)) is not None:
            yield from self.of_departure(departure)
        else:
            yield from self._why_exited(obstacle.node)

    def _any_listens(self, like: Target) -> bool:
        """Whether an endpoint answers at the port of a target."""
        targets = (like._replace(ip=each.ip, node=each.node) for each in self._service.used[:MOST_PODS])
        return any(self._service.server(each).may_answer for each in targets)

    def _all_containers_run(self, pod: Object) -> bool:
        node = self._cluster.pods.nodes.get(node_name_of(pod))
        running = {each.launch.container for each in node.machine.containers_of(uid_of(pod))} if node else set()
        return all(each["name"] in running for each in pod["spec"]["containers"])

    def _why_exited(self, node: str) -> Iterator[OutageCause]:
        key = self._service.key
        yield from hitting(self._faults.of_boot(node), key, self.share_on(node))
        yield from hitting(self._control_plane.why_unwell(node), key, "unstarted")
        yield from (*self._of_disk(node), OutageCause("exited", service=key))

    def _of_disk(self, node: str) -> Iterator[OutageCause]:
        """A kubelet stops a Pod before its status says that it was evicted."""
        if inputs := self._origins.of_fault(f"disk {node}"):
            yield OutageCause("disk-full", node, inputs, "", self._service.key, self.share_on(node))

    def of_departure(self, departure: Departure) -> Iterator[OutageCause]:
        key, node, (pod, _, reason, flow, cordon, full_disk) = self._service.key, departure.node, departure
        top = top_owner(pod, self._objects)
        wanted = dig(top.document, "spec", "replicas", default=1) if top is not None else 1
        is_all = not self._service.working() and [each.node for each in self._lost] == [node] * len(self._lost)
        share: Effect = "some" if not is_all or wanted != len(self._lost) else "only" if wanted == 1 else "all"
        detail = "only" if share == "only" else ""
        share = "pinned" if _is_pinned(pod.document, self._objects) else share
        stored = self._objects.get(NODES, "", node)
        if lost := self._of_node(node, share):  # a StatefulSet waits for its Pod to be gone
            is_held = (controller_of(pod.document) or {}).get("kind") == "StatefulSet" and _exists(pod, self._objects)
            yield from (each._replace(is_past=not is_held) for each in lost)
        elif reason == "EvictionByEvictionAPI" and cordon is not None:
            yield OutageCause("drained", node, (cordon.flow, flow), "", key, share, True)
        elif reason == "TerminationByKubelet" and full_disk:
            yield OutageCause("disk-full", node, full_disk, "", key, share, True)
        elif reason == "TerminationByKubelet" and (injected := self._of_program(pod)):
            yield from injected
        elif reason == "DeletionByTaintManager":
            if taint := _own_taint(stored):
                yield OutageCause(
                    "tainted", node, self._origins.of_field(NODES, "", node, "taints"), taint, key, share, True
                )
        elif reason == "DeletionByPodGC" and stored is None:
            yield OutageCause("node-deleted", node, self._origins.of_field(NODES, "", node), "", key, share, True)
        elif reason == "PreemptionByScheduler":
            yield OutageCause("preempted", key, (flow, *self._origins.of_preemption(departure)), "", key)
        elif reason:
            yield OutageCause("evicted", key, (flow,), "", key)
        elif is_deleting(pod.document) or not _exists(pod, self._objects):
            yield OutageCause("deleted", key, (flow,) if flow else self._origins.of_workload(pod), detail, key)


def _is_pinned(pod: Object, objects: Objects) -> bool:
    """Tells whether the Pod's template selects only its node. A DaemonSet adds an affinity of its own to each Pod."""
    if (controller_of(pod) or {}).get("kind") == "DaemonSet":
        pod = {**pod, "spec": {**pod["spec"], "affinity": None}}
    if not (dig(pod, "spec", "nodeSelector") or required_terms(pod["spec"])):
        return False
    return selected_nodes(pod, (node.document for node in objects.all_of(NODES))) == [node_name_of(pod)]


def _owner_name(pod: Stored) -> str:
    return str((controller_of(pod.document) or {}).get("name", ""))


def _exists(pod: Stored, objects: Objects) -> bool:
    now = objects.get(PODS, pod.namespace, pod.name)
    return now is not None and uid_of(now.document) == uid_of(pod.document)


def _failure_of(pod: Object) -> tuple[str, str] | None:
    """The reason for which a container cannot run, such as CrashLoopBackOff, and its image."""
    statuses = (
        each for kind in ("initContainerStatuses", "containerStatuses") for each in dig(pod, "status", kind) or ()
    )
    found = ((dig(each, "state", "waiting", "reason", default=""), each.get("image", "")) for each in statuses)
    return next((each for each in found if each[0] and each[0] not in _ON_ITS_WAY), None)


def _own_taint(node: Stored | None) -> str:
    """The key of a NoExecute taint that no controller has set."""
    taints = (each for each in dig(node and node.document, "spec", "taints") or () if each["effect"] == "NoExecute")
    return next((each["key"] for each in taints if not each["key"].startswith("node.kubernetes.io/")), "")
