"""Why a scene failed, in one sentence for people: it names what is wrong in the cluster."""

from orrery.kernel import localized
from orrery.machinery.objects import dig, find_condition, name_of
from orrery.machinery.resources import PODS
from orrery.records.base import Words
from orrery.records.texts import words
from orrery.run.words.fault_texts import FAULT_TEXTS
from orrery.teaching.scenes import state
from orrery.teaching.scenes.scene import Expect, SceneRun, Wait


def of_failure(run: SceneRun, step: Wait | Expect | None) -> Words:
    """`step` is the one that failed; None: an error came before its check."""
    problem = _problem(run) or localized("no fault was found, so try playing the scene again in a new run")
    if isinstance(step, Wait):
        return words(localized(
            "This step did not finish within {limit} seconds of cluster time: {problem}.",
            limit=step.limit_ns // 10**9, problem=problem,
        ))
    return words(localized("The cluster is not in the state that this step expects: {problem}.", problem=problem))


def _problem(run: SceneRun) -> str:
    """The first thing that is broken, hosts first; "" if nothing is."""
    fault = next(run.projections.active_faults.present(), None)
    if fault is not None:
        return FAULT_TEXTS[fault.fault].title.filled({"subject": fault.subject.replace("|", " – ")})
    if state.etcd_leader(run) is None:
        return localized("etcd has no leader")
    for pod in (stored.document for stored in run.projections.objects.all_of(PODS)):
        condition = find_condition(pod, "PodScheduled") or {}
        if condition.get("status") == "False" and dig(pod, "status", "phase") == "Pending":
            message = str(condition.get("message", "")).rstrip(".")
            return localized("Pod {pod} cannot be scheduled ({message})", pod=name_of(pod), message=message)
    return ""
