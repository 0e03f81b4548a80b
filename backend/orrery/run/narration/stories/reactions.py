"""Who has reacted to an action that has no kind of story of its own."""

from orrery.kernel import SECOND, localized
from orrery.machinery.objects import uid_of
from orrery.machinery.resources import PODS
from orrery.records.stories import StepActor
from orrery.run.diagnosis.causes.sentences import with_causes
from orrery.run.facts.causal.log import ORIGINS, CausalFact
from orrery.run.narration.stories.story import StepText
from orrery.run.narration.stories.teller import Storyteller
from orrery.run.narration.stories.wording import LONGEST_TITLE, as_sentence, fits
from orrery.run.narration.stories.workload import workloads_of
from orrery.run.words import names

MOST_REACTIONS = 3
SETTLES_NS = 2 * SECOND  # of quiet, after which a general story ends
_ROLES: dict[str, StepActor] = {
    "kubelet": "kubelet", "kube-proxy": "kube-proxy", "scheduler": "kube-scheduler",
    **dict.fromkeys(("controller", "collector", "binder", "autoscaler"), "kube-controller-manager"),
}


class StoryReactions:
    """Tells the first thing that each component does because of the action, and follows the Pods that it affects."""

    def __init__(self, teller: Storyteller) -> None:
        self._teller = teller
        self._seen = 0  # the number of the latest fact
        self._actors: dict[str, None] = {}
        self.last_ns = teller.story.began_ns

    @property
    def has_any(self) -> bool:
        return bool(self._actors)

    @property
    def are_over(self) -> bool:
        return self._teller.sources.now_ns - self.last_ns >= SETTLES_NS

    def tell(self) -> None:
        sources, story = self._teller.sources, self._teller.story
        if self._seen == sources.facts.count:
            return
        found = (fact for flow in story.flows for fact in sources.facts.of_flow(flow) if fact.number > self._seen)
        facts = [fact for fact in found if _is_reaction(fact)]
        self._seen = sources.facts.count
        for fact in facts:
            self.last_ns = max(self.last_ns, fact.time_ns)
            if not fact.minor and fact.actor not in self._actors and len(self._actors) < MOST_REACTIONS:
                self._tell(fact)
        uids = {fact.subject.removeprefix("pod:") for fact in facts if fact.subject.startswith("pod:")}
        if uids:
            pods = [each.document for each in sources.objects.all_of(PODS) if uid_of(each.document) in uids]
            self._teller.follow(workloads_of(sources, pods))

    def _tell(self, fact: CausalFact) -> None:
        actor = fact.actor if " on " in fact.actor else names.with_article(fact.actor)
        said = names.did(actor, fact.text)
        sentence = with_causes(said, ()) if actor is fact.actor else as_sentence(said)
        if fits(sentence):
            self._actors[fact.actor] = None
            title = fact.actor if len(fact.actor) <= LONGEST_TITLE else localized("Reaction")
            about = [fact.subject] if fact.subject else []
            self._teller.story.tell(StepText(fact.actor, title, sentence, fact.setting, about=about, by=_roles(fact)))


def _roles(fact: CausalFact) -> list[StepActor]:
    """Returns the role on the map that a fact's actor belongs to, if it has one."""
    return [role for word, role in _ROLES.items() if word in fact.actor.lower()][:1]


def _is_reaction(fact: CausalFact) -> bool:
    """The action itself is none, nor is the orderly end of a container, or what happens to the cluster's own Pods."""
    is_orderly = fact.kind == "exited" and fact.tone != "bad"
    is_action = fact.kind in ORIGINS or fact.actor == names.API_SERVER
    return not is_action and not is_orderly and not fact.name.startswith("kube-system/")
