"""One change of a workload that should make an outage shorter or smaller, and the faults to repeat after it."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from orrery.cluster import Cluster
from orrery.kernel import MINUTE, SECOND, localized
from orrery.kernel.faults import FAULTS
from orrery.kernel.faults.injector import AppliedFault
from orrery.machinery.objects import Object, condition_is_true, dig
from orrery.machinery.policies import quotas
from orrery.machinery.resource import Resource
from orrery.machinery.resources import DEPLOYMENTS, HORIZONTALPODAUTOSCALERS, NODES, PODS, RESOURCEQUOTAS, STATEFULSETS
from orrery.machinery.workloads.own_data import keeps_data
from orrery.records.actions import MOST_REPEATED, RepeatedStep
from orrery.records.availability import Improvement
from orrery.records.texts import localize
from orrery.run.diagnosis.causes.cause import OutageCause
from orrery.run.diagnosis.faults.origins import FieldEdit, Origins
from orrery.run.facts.objects.stored import Objects, Stored, top_owner
from orrery.run.facts.reach.endpoints import ListedEndpoint
from orrery.run.facts.scheduling.eligible_nodes import allowed_nodes, fits_on_any

LONGEST_NS = 15 * MINUTE  # from the first fault that is repeated to the outage
AT_ONCE_NS = 5 * SECOND  # a replica that is lost so soon after the first one would not have helped


class Weakness(NamedTuple):
    """All Pods of a workload were on `node`. `spare`: the other nodes that could have had one. `cordon`: that under
    which they have left."""

    workload: Stored
    node: str
    spare: tuple[str, ...]
    cordon: FieldEdit | None

    @property
    def has_one_replica(self) -> bool:
        return bool(dig(self.workload.document, "spec", "replicas") == 1)


def weakness_of(lost: Sequence[ListedEndpoint], namespace: str, objects: Objects, origins: Origins) -> Weakness | None:
    """When a Service goes down. `lost`: its endpoints that worked last."""
    if not lost or any(each.node != lost[0].node for each in lost):
        return None
    pod = origins.pod_of(lost[0], namespace)
    top = top_owner(pod, objects) if pod is not None else None
    if pod is None or top is None or dig(top.document, "spec", "replicas") != len(lost):
        return None
    nodes = (objects.get(NODES, "", name) for name in allowed_nodes(pod.document, objects) if name != lost[0].node)
    spare = [node.name for node in nodes if node is not None and condition_is_true(node.document, "Ready")]
    if not spare or top.resource not in (DEPLOYMENTS, STATEFULSETS) or not _may_grow(top, pod, objects):
        return None
    if not fits_on_any(pod.document, spare, objects):
        return None
    left = origins.departure(lost[0].uid)
    return Weakness(top, lost[0].node, tuple(spare), left.cordon if left is not None else None)


def _may_grow(workload: Stored, pod: Stored, objects: Objects) -> bool:
    """False if a quota has no room for one more Pod, or an autoscaler would take a second replica away again."""
    def beside(resource: Resource) -> list[Object]:
        return [each.document for each in objects.all_of(resource) if each.namespace == workload.namespace]

    targets = (each["spec"]["scaleTargetRef"] for each in beside(HORIZONTALPODAUTOSCALERS))
    is_scaled = any((each["kind"], each["name"]) == (workload.resource.kind, workload.name) for each in targets)
    if is_scaled and dig(workload.document, "spec", "replicas") == 1:
        return False
    asked = quotas.usage_of(PODS, {"metadata": {}, "spec": pod.document["spec"]}, 0)
    limiting = (each for each in beside(RESOURCEQUOTAS) if quotas.matches(each, PODS, pod.document))
    return not any(quotas.exceeded_by(each, asked) for each in limiting)


def is_due_to(weakness: Weakness, causes: Sequence[OutageCause]) -> bool:
    """Whether an outage came only from the loss of that one node."""
    def hits(cause: OutageCause) -> bool:
        return weakness.node in cause.subject.split("|") and cause.effect not in (
            "pinned",
            "client",
            "old-pod",
            "stale",
        )

    return bool(causes) and all(hits(each) and each.inputs for each in causes if not each.only_prolongs)


def improvement_for(
    weakness: Weakness, causes: Sequence[OutageCause], began_ns: int, cluster: Cluster, *, is_stalled: bool
) -> Improvement | None:
    """`is_stalled`: the control plane did not work when the outage began, so the change has to come before that."""
    workload, applied = weakness.workload, [*filter(_can_be_repeated, cluster.kernel.faults.applied)]
    if (change := _change(weakness)) is None or any(each.kind in ("unschedulable", "refused") for each in causes):
        return None
    is_drained = any(each.kind == "drained" for each in causes)
    drains = [weakness.cordon.time_ns] if weakness.cordon is not None and is_drained else []
    blamed = [flow for each in causes for flow in each.inputs]
    recent = (each for each in applied if began_ns - each.time_ns <= LONGEST_NS)
    times = [*drains, *(each.time_ns for each in recent if is_stalled or each.flow in blamed)]
    if not times or workload.created_ns >= (from_ns := min(times)) or began_ns - from_ns > LONGEST_NS:
        return None
    if any(
        each.time_ns <= began_ns + AT_ONCE_NS and _hits(each, weakness) for each in applied if each.time_ns >= from_ns
    ):
        return None
    steps = [
        RepeatedStep(after_ns=time_ns - from_ns, fault="", arguments={"node": weakness.node}) for time_ns in drains
    ]
    steps += [
        RepeatedStep(
            after_ns=each.time_ns - from_ns, fault=each.name, arguments=FAULTS[each.name].to_request(each.arguments)
        )
        for each in applied
        if from_ns <= each.time_ns <= from_ns + 2 * LONGEST_NS
    ]
    return None if len(steps) > MOST_REPEATED else Improvement(
        label=localize(change[0]), resource=workload.resource.plural, namespace=workload.namespace, name=workload.name,
        spec=change[1], from_ns=from_ns, steps=tuple(sorted(steps, key=lambda step: step.after_ns)),
    )


def _can_be_repeated(fault: AppliedFault) -> bool:
    """A Pod may have a different name in the next try."""
    return FAULTS[fault.name].target != "container"


def _hits(fault: AppliedFault, weakness: Weakness) -> bool:
    """Whether it might have taken the other replica away too."""
    values = fault.arguments
    if "zone" in values:
        return True
    hosts = [str(values[name]).partition("/")[0] for name in ("host", "component", "a", "b") if name in values]
    groups: list[list[str]] = values.get("groups") or [[]]
    hosts += sorted(groups, key=len)[0]
    return weakness.node not in hosts[:2] * ("a" in values) and any(host in weakness.spare for host in hosts)


def _change(weakness: Weakness) -> tuple[str, dict[str, Any]] | None:
    """Its label, and a JSON merge patch for the workload's spec."""
    workload = weakness.workload.document
    if weakness.has_one_replica:
        label = localized("Try again with two replicas")
        return None if keeps_data(workload) else (label, {"replicas": 2})
    spec = dig(workload, "spec", "template", "spec", default={})
    rules = ("nodeName", "nodeSelector", "affinity", "topologySpreadConstraints")
    if weakness.workload.resource is not DEPLOYMENTS or any(map(spec.get, rules)):
        return None
    rule = {
        "maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "ScheduleAnyway",
        "labelSelector": dig(workload, "spec", "selector"), "matchLabelKeys": ["pod-template-hash"],
    }
    label = localized("Try again with the Pods spread out")
    return label, {"template": {"spec": {"topologySpreadConstraints": [rule]}}}
