"""The steps of a scheduling decision. A Pod that fits gets them only where its creation is the subject."""

from dataclasses import replace

from orrery.kernel import localized
from orrery.machinery.objects import dig, pod_is_terminal
from orrery.machinery.quantity import milli
from orrery.run.narration.stories.preemption import preempting, room_made
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_SCHEDULER, LiveStory, StepText
from orrery.run.narration.stories.wording import fitting, short
from orrery.run.words.names import pod_name
from orrery.run.words.scheduling import refusal_words, scorer_words
from orrery.scheduler.events import SchedulingDecision
from orrery.scheduler.node_verdict import NodeVerdict
from orrery.scheduler.reporting.why import deciding_scores

REFUSALS_KEPT = 500
MOST_COMPARED = 20  # nodes whose bars a class could compare
_FILTERING = ("asks", "filter", "fits", "refused")
_FILTER = localized("Filter")
_ON_FILTERS = localized(
    "Filters compare what the Pod requests with the room left by other Pods' requests, not with actual use.",
)
_ON_SCORES = localized("Several plugins score each node that passed the filters, and the highest sum wins.")
_MOST_ROOM = localized(
    "{node} scores highest: by the scheduler's count, which differs from the bars, it would have most room left.",
)
_ON_ROOM = localized("It counts the new Pod too, and 0.1 CPU and 200 MiB for each container without requests.")
_LEADS = {
    "NodeResourcesFit": localized("the smallest share of its CPU and memory is requested"),
    "NodeResourcesBalancedAllocation": localized("its CPU and memory stay best balanced with this Pod"),
    "ImageLocality": localized("it already has the image"),
    "PodTopologySpread": localized("it spreads the replicas most evenly"),
    "NodeAffinity": localized("the Pod prefers its labels"),
    "InterPodAffinity": localized("the Pod prefers the neighbours there"),
    "TaintToleration": localized("other nodes have taints that the Pod avoids"),
}


class PlacementSteps:
    """`refusals` says for each Pod that does not fit why not. `followed` is the uid of the steps' Pod."""

    def __init__(self, sources: StorySources, story: LiveStory) -> None:
        self._sources, self._story = sources, story
        self.is_subject = False
        self.refusals: dict[str, str] = {}
        self.followed = ""

    def decided(self, event: SchedulingDecision) -> None:
        self.refusals.pop(event.uid, None)
        if event.failed or not event.nodes:
            return
        if event.selected is None:
            self._refused(event)
        elif self._story.has("preempt") and event.uid == self.followed:
            self._story.tell(room_made(event))
        elif self.is_subject and not self.followed:
            self.followed = event.uid
            self._tell(self._filter(event), event, _FILTERING)
            if event.feasible > 1:
                self._tell(_score(self._sources, event, event.selected), event, ("score", "lot", "choice"))

    def _refused(self, event: SchedulingDecision) -> None:
        cause = self._why_none(event)
        if len(self.refusals) < REFUSALS_KEPT:
            self.refusals[event.uid] = cause
        is_first = not self.followed
        if is_first or (event.preemption is not None and not self._story.has("preempt")):
            self.followed = event.uid
        if is_first and self._story.state == "running":
            background = _ON_FILTERS if "Insufficient" in event.message else ""
            sentence = localized(
                "The scheduler looks for a node for {pod}, but {cause}.", pod=short(pod_name(event.pod)), cause=cause,
            )
            self._tell(
                StepText("filter", _FILTER, sentence, background, "wait", [f"pod:{event.uid}"]), event, _FILTERING
            )
        if event.preemption is not None and event.preemption.victims and event.uid == self.followed:
            self._tell(preempting(event, event.preemption), event, ("preemption",))

    def _tell(self, text: StepText, event: SchedulingDecision, kinds: tuple[str, ...]) -> None:
        moments = self._sources.moments.since(event.time_ns)
        ends = (each.to_ns for each in moments if each.event == event.id and each.kind in kinds)
        if not self._story.has(text.key):
            self._story.tell(replace(text, by=BY_SCHEDULER), until_ns=max(ends, default=0))

    def _refused_workers(self, event: SchedulingDecision) -> list[NodeVerdict]:
        return [each for each in event.nodes if not each.passed and self._sources.is_worker(each.node)]

    def _why_none(self, event: SchedulingDecision) -> str:
        """Returns a clause. It names what the Pod requests if that is in the way on all workers that would take it."""
        refused = self._refused_workers(event) or list(event.nodes)
        reasons = [reason for each in refused for verdict in each.filters[-1:] for reason in verdict.reasons]
        requests = dict(event.requests)
        amounts = {
            "Insufficient cpu": f"{milli(requests.get('cpu', '0')) / 1000:g} CPU",
            "Insufficient memory": localized("{amount} of memory", amount=requests.get("memory", "")),
        }
        for reason, amount in amounts.items():
            if reasons.count(reason) == len(refused):
                return localized("no worker has the requested {amount} left", amount=amount)
        return localized("no worker will take the Pod ({reasons})", reasons=_reasons(refused))

    def _filter(self, event: SchedulingDecision) -> StepText:
        refused = self._refused_workers(event)
        sentence: str
        if event.feasible == 1:
            sentence = localized(
                "The scheduler sees a Pod without a node. Only {node} can take it, so no scores are needed.",
                node=short(event.selected or ""),
            )
        elif not refused and event.evaluated == event.all_nodes:
            sentence = localized(
                "The scheduler sees a Pod without a node. All {count} workers have room for it.", count=event.feasible,
            )
        else:
            sentence = localized(
                "The scheduler sees a Pod without a node, and finds {count} nodes that can take it.",
                count=event.feasible,
            )
        if refused:
            sentence = fitting(
                localized("{found} Ruled out: {reasons}.", found=sentence, reasons=_reasons(refused)),
                sentence,
            )
        return StepText("filter", _FILTER, sentence, _ON_FILTERS, about=[f"pod:{event.uid}"])


def _reasons(refused: list[NodeVerdict]) -> list[str]:
    """Returns the most common reasons for which filters have refused nodes."""
    words = [refusal_words(each.filters[-1]) for each in refused if each.filters]
    return sorted(dict.fromkeys(words), key=lambda each: -words.count(each))[:3]


def _requested_share(sources: StorySources, name: str) -> float:
    """Returns the sum of a node's two bars on the map."""
    offered = dig(sources.node(name), "status", "allocatable", default={})
    pods = [pod for pod in sources.pods_on(name) if not pod_is_terminal(pod)]
    containers = [each for pod in pods for each in pod["spec"]["containers"]]
    return sum(
        sum(milli(dig(each, "resources", "requests", resource, default="0")) for each in containers)
        / max(1, milli(offered.get(resource, "0")))
        for resource in ("cpu", "memory")
    )


def _score(sources: StorySources, event: SchedulingDecision, node: str) -> StepText:
    scored = [each for each in event.nodes if each.total is not None]
    plugins = [*deciding_scores(node, scored)] if any(each.node == node for each in scored) else []
    background = _ON_SCORES
    sentence: str
    if event.is_restored:
        sentence = localized(
            "The Pod goes to {node}, as it did in the stored run. This decision was restored, not made by the scores.",
            node=short(node),
        )
    elif event.ties > 1:
        sentence = localized(
            "{count} workers tie for the highest score, so the scheduler picks one at random: {node}.",
            count=event.ties, node=short(node),
        )
    elif plugins == ["NodeResourcesFit"] and _requested_share(sources, node) > min(
        _requested_share(sources, each.node) for each in scored[:MOST_COMPARED]
    ):
        sentence, background = _MOST_ROOM.filled({"node": short(node)}), _ON_ROOM
    elif len(plugins) == 1 and plugins[0] in _LEADS:
        sentence = localized("{node} scores highest, because {lead}.", node=short(node), lead=_LEADS[plugins[0]])
    else:
        sentence = localized(
            "{node} has the highest total score. What decides: {scores}.",
            node=short(node), scores=[scorer_words(each, 0)[0] for each in plugins[:3]],
        )
    return StepText(
        "score", localized("Score"), sentence, background, about=[f"host:{node}", f"pod:{event.uid}"]
    )
