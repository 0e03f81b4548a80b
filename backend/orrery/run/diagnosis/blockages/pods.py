"""Asks the rules for a Pod in the order of its life."""

from collections.abc import Iterator

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import (
    Object,
    condition_is_true,
    dig,
    find_condition,
    is_deleting,
    node_name_of,
    pod_phase,
)
from orrery.run.diagnosis.blockages import claims, containers, placement, probes, references
from orrery.run.diagnosis.blockages.blockage import Blockage, containers_of
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.diagnosis.faults.programs import SYMPTOMS_OF, fault_behind, fault_in
from orrery.run.facts.workloads.status import statuses
from orrery.run.words.names import cut

RECOVERED_NS = 10 * MINUTE  # after that the kubelet, too, forgets that a container has failed


def of_pod(evidence: Evidence, pod: Object) -> Blockage | None:
    if is_deleting(pod) or pod_phase(pod) == "Succeeded":
        return None
    return next(filter(None, _placed(evidence, pod) if node_name_of(pod) else _pending(evidence, pod)), None)


def _pending(evidence: Evidence, pod: Object) -> Iterator[Blockage | None]:
    if (verdict := find_condition(pod, "PodScheduled")) is None:
        yield placement.unknown_scheduler(evidence, pod)
    elif verdict.get("reason") == "Unschedulable":
        yield claims.of_volumes(evidence, pod)
        yield placement.of_refusal(evidence, pod)


def _placed(evidence: Evidence, pod: Object) -> Iterator[Blockage | None]:
    last = evidence.facts(pod)[-1:]
    obstacle = last[0].detail if last and last[0].kind == "blocked" else ""
    yield references.of_pod(evidence, pod)
    yield claims.held_elsewhere(evidence, pod)
    status_by_name = {status["name"]: status for status in statuses(pod)}
    for path, spec in containers_of(pod):
        container = containers.PodContainer(pod, path, spec, status_by_name.get(spec["name"], {}))
        yield containers.image(container, obstacle)
        yield containers.user(container)
        if (fault := fault_behind(evidence.cluster, pod, container.status, evidence.at_ns)) is not None:
            if not container.runs or fault.until_ns is None or fault.until_ns > evidence.at_ns:
                yield Blockage(pod, (), SYMPTOMS_OF[fault.name], needs_edit=False)
            continue
        starts = [fact for fact in evidence.facts(pod, "started", "restarted") if fact.part == spec["name"]]
        has_recovered = container.runs and starts and evidence.at_ns - starts[-1].time_ns > RECOVERED_NS
        if not has_recovered and fault_in(evidence.cluster, pod, container.last_end) is None:
            yield containers.memory(evidence, container)
            yield probes.of_kill(evidence, container) or containers.command(container)
        yield probes.of_running(evidence, container)
    yield _readiness_gate(pod)


def _readiness_gate(pod: Object) -> Blockage | None:
    for index, gate in enumerate(dig(pod, "spec", "readinessGates", default=())):
        if condition_is_true(pod, "ContainersReady") and not condition_is_true(pod, gate["conditionType"]):
            text = localized(
                "is not ready until a controller sets its condition {name} to True", name=cut(gate["conditionType"]),
            )
            return Blockage(pod, ("spec", "readinessGates", index, "conditionType"), text)
    return None
