"""Asks the rules for a Pod in the order of its life."""

from collections.abc import Iterator

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import Object, condition_is_true, dig, is_deleting, node_name_of, pod_phase
from orrery.run.stories import settings
from orrery.run.stories.evidence import RunEvidence
from orrery.run.stories.names import cut
from orrery.run.stories.wrong_fields import claims, containers, placement, probes, references
from orrery.run.stories.wrong_fields.field import WrongField, containers_of

RECOVERED_NS = 10 * MINUTE  # after that the kubelet, too, forgets that a container has failed


def of_pod(evidence: RunEvidence, pod: Object) -> WrongField | None:
    if is_deleting(pod) or pod_phase(pod) == "Succeeded":
        return None
    return next(filter(None, _placed(evidence, pod) if node_name_of(pod) else _pending(evidence, pod)), None)


def _pending(evidence: RunEvidence, pod: Object) -> Iterator[WrongField | None]:
    decisions = evidence.steps(pod, "unschedulable", "nominated", "scheduled")
    if not decisions:
        yield placement.scheduler_name(pod)
    elif decisions[-1].kind == "unschedulable":
        yield claims.of_volumes(evidence, pod)
        yield placement.of_refusal(evidence, pod, decisions[-1].detail)


def _placed(evidence: RunEvidence, pod: Object) -> Iterator[WrongField | None]:
    last = evidence.steps(pod)[-1:]
    obstacle = last[0].detail if last and last[0].kind == "blocked" else ""
    if obstacle:
        yield references.of_obstacle(evidence, pod, obstacle)
    statuses = {status["name"]: status for status in settings.statuses(pod)}
    for path, spec in containers_of(pod):
        container = containers.PodContainer(pod, path, spec, statuses.get(spec["name"], {}))
        yield containers.image(container, obstacle)
        yield containers.user(container)
        starts = [step for step in evidence.steps(pod, "started", "restarted") if step.part == spec["name"]]
        if not (container.runs and starts and evidence.at_ns - starts[-1].time_ns > RECOVERED_NS):
            yield containers.memory(evidence, container)
            yield probes.of_kill(evidence, container) or containers.command(container)
        yield probes.of_running(evidence, container)
    yield _readiness_gate(pod)


def _readiness_gate(pod: Object) -> WrongField | None:
    for index, gate in enumerate(dig(pod, "spec", "readinessGates", default=())):
        if condition_is_true(pod, "ContainersReady") and not condition_is_true(pod, gate["conditionType"]):
            text = localized(
                "is not ready until a controller sets its condition {name} to True",
                "컨트롤러가 {name} 컨디션을 True로 설정해야 준비 상태가 됩니다", name=cut(gate["conditionType"]),
            )
            return WrongField(pod, ("spec", "readinessGates", index, "conditionType"), text)
    return None
