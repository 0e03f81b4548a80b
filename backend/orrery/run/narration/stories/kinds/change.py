"""The general story of a command: who changed what, who reacted, and how it ended."""

from collections.abc import Iterator, Mapping

from orrery.controllers.nodes.reasons import EvictionAwaited
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, dig, is_deleting
from orrery.run.diagnosis.chains.following import chain_of
from orrery.run.diagnosis.remarks import with_remark
from orrery.run.narration.stories.commands import PersonCommand, PersonWrite
from orrery.run.narration.stories.obstacles import answer_of
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import BLOCKED, CREATE, DELETE, DONE, IN_EFFECT, IS_GONE, STORED, WAITING
from orrery.run.narration.stories.reactions import SETTLES_NS, StoryReactions
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import LiveStory, StepText
from orrery.run.narration.stories.teller import PATIENCE_NS
from orrery.run.narration.stories.wording import (
    as_sentence,
    both,
    called,
    duration,
    fitting,
    names,
    pod_addresses,
    short,
)
from orrery.run.narration.stories.workload import workloads_of
from orrery.run.words import settings
from orrery.run.words.names import cut

CLEANS_UP_NS = 60 * SECOND
_BOOKKEEPING = ("status", "resourceVersion", "generation", "managedFields")
_WATCHED = localized("The API server only stores objects. Other components watch it, and react to what concerns them.")
# What an object of a kind means, when it is created or changed.
_MEANINGS = {
    "NetworkPolicy": localized(
        "In the directions that a policy covers, its Pods only have the traffic that some policy allows.",
    ),
    "ResourceQuota": localized("The API server checks a quota when something is created, so existing Pods stay."),
}


class ChangeTeller(CommandTeller):
    def __init__(self, sources: StorySources, story: LiveStory, command: PersonCommand) -> None:
        super().__init__(sources, story, command)
        story.topic = "budget" if self.writes[0].kind == "PodDisruptionBudget" else ""
        self._reactions = StoryReactions(self)
        self._first = [each.text for each in chain_of(sources.inquire(), self.writes[0].stored.document)]

    def take(self, write: PersonWrite) -> None:
        """Workloads are followed only if their Pods react."""

    def opening(self) -> tuple[str, StepText]:
        write, subject = self.writes[0], self.subject()
        sentence: str
        if write.before is None:
            title, sentence = (
                CREATE.filled({"subject": subject}),
                localized("The API server checks the request and stores {subject} in etcd.", subject=subject),
            )
        elif write.is_deletion:
            title = DELETE.filled({"subject": subject})
            sentence = (
                localized("The API server removes {subject} from etcd.", subject=subject)
                if write.after is None
                else localized(
                    "The API server marks {subject} for deletion. It stays until its clean-up is finished.",
                    subject=subject,
                )
            )
        else:
            title = localized("Change {subject}", subject=subject)
            sentence = _of_node(write) or localized(
                "The API server stores a change to {subject}: {fields}.",
                subject=subject, fields=cut(", ".join(_changed(write.before, write.after, "")) or "metadata", 50),
            )
        about = [_address(each) for each in self.writes]
        return title, StepText("opening", STORED, sentence, _WATCHED, about=about)

    def advance(self) -> None:
        self._reactions.tell()
        self._await_evictions()
        if (
            not self._reactions.are_over
            or self.sources.now_ns - self.command.last_ns < SETTLES_NS
            or not self.is_over()
        ):
            return
        write = self.writes[0]
        now = self.sources.objects.get(write.stored.resource, write.stored.namespace, write.stored.name)
        if now is None:
            gone = IS_GONE.filled({"subject": self.subject()})
            if self.has_recovered():
                self.conclude(DONE, both(gone, self.recovery() or self._effect()))
        elif self.has_recovered():
            self._conclude(now.document)

    def _await_evictions(self) -> None:
        """Keeps the story open while Pods tolerate a new taint for a limited time. It does not wait for their
        replacements, which may land on the same node for ever."""
        inquiry, now_ns = self.sources.inquire(), self.sources.now_ns
        for pod in self.sources.pods_on(*(each.stored.name for each in self.writes if each.kind == "Node")):
            report = inquiry.report(pod, EvictionAwaited)
            if report is None or not 0 <= report.reason.from_ns - self.story.began_ns <= SETTLES_NS:
                continue
            self.follow(workloads_of(self.sources, [pod]))
            self._reactions.last_ns = now_ns
            if self.story.quiet_ns >= SETTLES_NS and not self.story.has("toleration"):
                is_soon = report.reason.due_ns - now_ns <= PATIENCE_NS
                (self.story.tell if is_soon else self.story.block)(_tolerating(pod, report.reason))

    def _effect(self) -> str:
        if self.workloads and all(each.is_gone for each in self.workloads):
            return localized("The Pods that it affected are gone too.")
        if self.workloads:
            return localized(
                "All Pods of {names} are ready.", names=names(each.name for each in self.workloads if not each.is_gone),
            )
        if self.story.has("bind"):
            return localized("A Pod that was waiting has a node now.")
        return localized("No Pod had to be started or stopped.")

    def _conclude(self, document: Object) -> None:
        inquiry, about = self.sources.inquire(), [_address(self.writes[0])]
        chain = with_remark(inquiry, document, chain_of(inquiry, document))
        known = [each for each in chain if each.outlook != "unknown" and not each.is_implied]
        is_news = self.writes[0].before is None or [each.text for each in chain[: len(self._first)]] != self._first
        state = fitting(*(as_sentence(each.text) for each in known[:1] if is_news or is_deleting(document)), "")
        background = answer_of(chain) if known else ""
        if not is_deleting(document):
            done = state or _meaning(self.writes[0]) or IN_EFFECT
            self.conclude(DONE, both(done, self.recovery() or self._effect()), background if state else "", about)
        elif chain[-1].outlook == "blocked" or self.story.quiet_ns > CLEANS_UP_NS:
            self.story.block(
                StepText("held", BLOCKED, state or self.story.steps[0].text.sentence, background, "wait", about)
            )


def _tolerating(pod: Object, reason: EvictionAwaited) -> StepText:
    sentence = localized(
        "{pod} tolerates the taint for only {time}, and is evicted after that.",
        pod=called(pod), time=duration(reason.toleration_s * SECOND),
    )
    setting = settings.toleration(reason.toleration_s)
    return StepText("toleration", WAITING, sentence, setting, "wait", pod_addresses([pod]))


def _meaning(write: PersonWrite) -> str:
    if write.kind in ("ConfigMap", "Secret") and write.before is not None:
        return localized(
            "Environment variables keep their old values until a container restarts; mounted files follow later.",
        )
    return _MEANINGS.get(write.kind, "")


def _address(write: PersonWrite) -> str:
    return f"host:{write.stored.name}" if write.kind == "Node" else f"object:{write.stored.id}"


def _of_node(write: PersonWrite) -> str:
    """Returns what a cordon or a taint means; "" for other changes."""
    node = short(write.stored.name)
    was, now = (dig(each, "spec", "unschedulable", default=False) for each in (write.before, write.after))
    if write.kind == "Node" and was != now:
        return (
            localized("{node} is cordoned, so the scheduler gives it no new Pods. Its running Pods stay.", node=node)
            if now
            else localized(
                "{node} is uncordoned, so it can get new Pods again. Running Pods do not move there.", node=node,
            )
        )
    had, has = (dig(each, "spec", "taints", default=()) for each in (write.before, write.after))
    taint = next((each for each in has if each not in had), None) if write.kind == "Node" else None
    if taint is None:
        return ""
    form = (
        localized("{node} gets the taint {key}, which deletes all Pods there that do not tolerate it.")
        if taint.get("effect") == "NoExecute"
        else localized("{node} gets the taint {key}, so new Pods avoid it unless they tolerate that.")
    )
    return form.filled({"node": node, "key": short(str(taint.get("key")))})


def _changed(before: object, after: object, path: str) -> Iterator[str]:
    """Yields the paths of the fields that differ, two levels deep."""
    if isinstance(before, Mapping) and isinstance(after, Mapping) and "." not in path:
        for key in dict.fromkeys((*before, *after)):
            if key not in _BOOKKEEPING:
                yield from _changed(before.get(key), after.get(key), f"{path}.{key}" if path else key)
    elif before != after and path != "metadata.annotations":
        yield path
