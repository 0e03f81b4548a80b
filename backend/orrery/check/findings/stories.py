"""Tells what happened in one failure to one workload, step by step."""

from collections.abc import Iterator, Sequence

from orrery.check.findings.symptoms import Symptom
from orrery.check.phrases import failure_text, short_name
from orrery.check.report import TimedLine
from orrery.kernel import SECOND, localized
from orrery.run.trials.failures import LOSSES
from orrery.run.trials.outcome import FailureOutcome, PodStep, StuckWorkload

MOST_STEPS = 6  # of Pods
AROUND_NS = 3 * SECOND  # steps so near to an outage belong to it


def story_of(symptom: Symptom, outcome: FailureOutcome) -> tuple[TimedLine, ...]:
    """Lists the steps that led to a symptom, from the failure to the recovery."""
    stretch, service = symptom.stretch, short_name(symptom.service)
    steps = [each for each in outcome.steps.get(symptom.workload, ()) if each.kind != "created"]
    if stretch is not None and stretch.until_ns is not None:
        steps = [each for each in steps if stretch.from_ns - AROUND_NS <= each.at_ns <= stretch.until_ns + AROUND_NS]
    told = [*_pod_steps(steps, outcome.failure.targets if outcome.failure.kind in LOSSES else ())][:MOST_STEPS]
    if stretch is not None:
        told.append(TimedLine(stretch.from_ns, (
            localized("{name} is down", name=service) if stretch.is_down
            else localized("some requests to {name} fail", name=service)
        )))
        if stretch.until_ns is not None:
            again = localized("{name} serves all requests again", name=service)
            told.append(TimedLine(max(stretch.until_ns, (stretch.from_ns // SECOND + 1) * SECOND), again))
    end = [TimedLine(None, _stuck_text(symptom.stuck, symptom.workload))] if symptom.stuck is not None else []
    return (TimedLine(0, failure_text(outcome.failure)), *sorted(told, key=lambda each: each.at_ns or 0), *end)


def _pod_steps(steps: Sequence[PodStep], lost: Sequence[str]) -> Iterator[TimedLine]:
    """Words the steps of Pods, merging equal ones at about the same time. `lost` are the nodes that have failed."""
    groups: list[list[PodStep]] = []
    for step in steps:
        near = (each for each in groups if each[0].kind == step.kind and step.at_ns - each[0].at_ns <= AROUND_NS)
        if (group := next(near, None)) is None:
            groups.append([step])
        else:
            group.append(step)
    for first, *others in groups:
        pod = localized("{pod} and {more} more", pod=first.pod, more=len(others)) if others else first.pod
        yield TimedLine(first.at_ns, {
            "placed": localized("new Pod on {node}: {pod}", pod=pod, node=first.node),
            "ready": localized("ready: {pod}", pod=pod),
            "unready": localized(
                "{node} is marked NotReady, which makes {pod} unready", pod=pod, node=first.node,
            ) if first.node in lost else localized("no longer ready: {pod}", pod=pod),
            "deleted": localized("told to stop: {pod}", pod=pod),
            "evicted": localized("evicted from {node}: {pod}", pod=pod, node=first.node),
            "given-up": localized("the toleration for a dead node expires, and Kubernetes deletes {pod}", pod=pod),
            "preempted": localized("preempted on {node}: {pod}", pod=pod, node=first.node),
        }[first.kind])


def _stuck_text(stuck: StuckWorkload, workload: str) -> str:
    """Returns the last line of a story, which says what a stuck Pod is waiting for."""
    message = stuck.message.rstrip(".")
    if stuck.obstacle == "not-replaced" and "/StatefulSet/" in workload:
        return localized(
            "{pod} is not replaced: a StatefulSet waits until the Node is deleted or gets the out-of-service taint",
            pod=stuck.pod,
        )
    if stuck.is_blocked_by("disk-attached"):
        return localized(
            "{pod} waits on {node} for a disk that is still attached to another node", pod=stuck.pod, node=stuck.node,
        )
    return {
        "no-node": localized("{pod} cannot be scheduled: {message}", pod=stuck.pod, message=message),
        "not-created": localized("no new Pod can be created: {message}", message=message),
        "not-evicted": localized(
            "{pod} stays on {node}: {message}", pod=stuck.pod, node=stuck.node,
            message=message or localized("it does not terminate"),
        ),
        "not-replaced": localized("{pod} is not replaced", pod=stuck.pod),
        "not-ready": localized(
            "{pod} does not become ready: {message}", pod=stuck.pod or short_name(workload), message=message,
        ),
    }[stuck.obstacle]
