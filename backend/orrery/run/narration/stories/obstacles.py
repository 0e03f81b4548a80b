"""Why a workload cannot go on: the root of its chain of reasons, in words that are short enough for a step."""

from collections.abc import Mapping
from typing import NamedTuple

from orrery.controllers.workloads.reasons import (
    CreationRefused,
    JobBackOff,
    JobFailed,
    PodInTurn,
    PodsAwaited,
    ReplicasAwaited,
    RolloutHeld,
    Suspended,
)
from orrery.kernel import LocalizedText, localized
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import Object, dig, find_condition, is_deleting, node_name_of, pod_is_terminal, uid_of
from orrery.run.diagnosis.chains.following import chain_of, in_sentences
from orrery.run.diagnosis.chains.inquiry import NONE_WORKS, WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS, SCHEDULER
from orrery.run.facts.workloads.status import PULL_FAILURES, statuses
from orrery.run.narration.stories.wording import called, image_name, short

CRASHES = "crashes"  # the key of an obstacle that goes away for a moment at each restart
OTHER = "other"  # and of one that has no short words here
OWN, RETRY = "own", "retry"  # their causes are whole statements about the workload
STALLS = ("api", SCHEDULER, CONTROLLERS)  # and those of the control plane
LONGEST_CAUSE = 105
NO_API = localized("the API server is not answering")
NO_CONTROLLERS = NONE_WORKS[CONTROLLERS]


class StoryObstacle(NamedTuple):
    """`cause` is a clause, and `background` adds to it. Unless it `is_lasting`, time may end it."""

    key: str
    cause: str
    background: str
    is_lasting: bool
    pod: Object | None = None


def obstacle_of(inquiry: WhyInquiry, document: Object, refusals: Mapping[str, str]) -> StoryObstacle | None:
    """Returns what an object is waiting for. `refusals` has the scheduler's reason for each Pod that does not fit."""
    chain = chain_of(inquiry, document)
    root = chain[-1]
    if found := next(filter(None, map(_of_workload, chain)), None):
        return StoryObstacle(*found, answer_of(chain[-1:]) if root.outlook == "blocked" else "", found[0] != RETRY)
    if root.outlook in ("settled", "unknown") or isinstance(root.reason, PodsAwaited | ReplicasAwaited | RolloutHeld):
        return None
    pod = next((each.about for each in reversed(chain) if each.about and each.about["kind"] == "Pod"), None)
    key, cause = _of_control_plane(inquiry, document, pod) or _of_reason(root) or _of_pod(chain, pod, refusals)
    return StoryObstacle(
        key, cause, answer_of(chain[:1] if cause == root.text else chain[-1:]),
        root.outlook == "blocked" or key == CRASHES, pod,
    )


def ran_out_of_memory(pod: Object | None) -> bool:
    ends = (dig(each, state, "terminated") for each in statuses(pod or {}) for state in ("state", "lastState"))
    return any(dig(each, "reason") == "OOMKilled" for each in ends)


def answer_of(chain: list[ChainLink]) -> LocalizedText:
    answer = in_sentences(chain)
    return LocalizedText.of(answer.en, answer.ko)


def _of_control_plane(inquiry: WhyInquiry, document: Object, pod: Object | None) -> tuple[str, str] | None:
    if inquiry.silences.of_api(inquiry.at_ns):
        return "api", NO_API
    if pod is not None and not node_name_of(pod) and not inquiry.silences.works(SCHEDULER, inquiry.at_ns):
        return SCHEDULER, NONE_WORKS[SCHEDULER]
    if document["kind"] != "Pod" and not inquiry.silences.works(CONTROLLERS, inquiry.at_ns):
        return CONTROLLERS, NO_CONTROLLERS
    return None


def _of_reason(root: ChainLink) -> tuple[str, str] | None:
    if root.causes and len(root.causes) <= LONGEST_CAUSE:
        return "fault", root.causes
    match root.reason:
        case CreationRefused(_, message) if "quota" in message:
            return "quota", localized("the namespace's ResourceQuota refuses further Pods")
        case CreationRefused():
            return "refused", localized("the API server refuses its Pods")
    return None


def _of_workload(link: ChainLink) -> tuple[str, str] | None:
    """Returns a controller's own reason where it says more than the state of any Pod."""
    match link.reason:
        case Suspended():
            return OWN, link.text
        case JobFailed("BackoffLimitExceeded", _, limit):
            return OWN, localized(
                "the Job has failed for good: its Pods kept failing, and backoffLimit={limit} allows no more retries",
                limit=limit,
            )
        case JobFailed(why):
            return OWN, localized("the Job has failed for good ({why})", why=short(why))
        case JobBackOff():
            return RETRY, localized(
                "a Pod of the Job has failed, so its controller waits a while and then creates another",
            )
        case PodInTurn(pod, True):
            return "outdated", localized(
                "{pod} is not ready on the old template, and is replaced only if you delete it", pod=short(pod),
            )
    return None


def _of_pod(chain: list[ChainLink], pod: Object | None, refusals: Mapping[str, str]) -> tuple[str, str]:
    root = chain[-1]
    if pod is not None and not is_deleting(pod):
        is_refused = (find_condition(pod, "PodScheduled") or {}).get("status") == "False"
        if is_refused and root.about is pod and uid_of(pod) in refusals:
            return "unschedulable", refusals[uid_of(pod)]
        scheduler = dig(pod, "spec", "schedulerName", default="default-scheduler")
        if not node_name_of(pod) and not is_refused and scheduler != "default-scheduler":
            return OTHER, localized("it asks for the scheduler {name}, which has not placed it", name=short(scheduler))
        if found := next(filter(None, (_of_container(pod, each) for each in statuses(pod))), None):
            return found
    own = [each for each in chain if each.about is pod or each is root]
    brief = next(
        (each.text for each in reversed(own) if len(each.text) <= LONGEST_CAUSE and "Orrery" not in each.text), ""
    )
    if brief or pod is None:
        return OTHER, brief or root.text
    if dig(pod, "status", "phase") == "Running" and not is_deleting(pod):
        return "not-ready", localized("{pod} is running, but does not become ready", pod=called(pod))
    return OTHER, localized("{pod} stays in the state {status}", pod=called(pod), status=short(pod_status(pod)))


def _of_container(pod: Object, status: Object) -> tuple[str, str] | None:
    if dig(status, "state", "waiting", "reason") in PULL_FAILURES:
        return "image", localized("the image {image} cannot be pulled", image=image_name(status.get("image", "")))
    end = dig(status, "state", "terminated") or dig(status, "lastState", "terminated")
    if not end or dig(status, "state", "running") or pod_is_terminal(pod) or not status.get("restartCount"):
        return None
    if end.get("reason") == "OOMKilled":
        return CRASHES, localized("{pod} keeps running out of memory", pod=called(pod))
    return CRASHES, localized("{pod} keeps exiting with code {code}", pod=called(pod), code=end.get("exitCode", 0))
