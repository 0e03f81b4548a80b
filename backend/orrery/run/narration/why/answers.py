"""*Why?* for any address: an answer of one or two sentences, and then the history."""

from collections.abc import Sequence

from orrery.controllers.autoscaling.reasons import AutoscalerReason
from orrery.controllers.workloads.reasons import CronJobReason, JobReason
from orrery.kernel import localized
from orrery.machinery.objects import Object, controller_of, is_deleting, uid_of
from orrery.machinery.resources import NODES, PODS, Resource, by_name
from orrery.records.figures import Tone
from orrery.records.stories import Story
from orrery.run.diagnosis.chains.following import chain_of, in_sentences
from orrery.run.diagnosis.chains.link import ChainLink
from orrery.run.diagnosis.remarks import with_remark
from orrery.run.diagnosis.services.downtime import Downtime
from orrery.run.facts.causal.log import ORIGINS, CausalFact
from orrery.run.facts.objects.custom_kinds import label_of
from orrery.run.narration.flows.lines import story_of
from orrery.run.narration.why.histories import Histories, why_gone
from orrery.run.words import names
from orrery.run.words.reasons import clause

_TONES: dict[str, Tone] = {"settled": "ok", "waits": "wait", "blocked": "bad", "unknown": "unknown"}


class WhyStories(Histories):
    """The answers at one instant."""

    def about(self, address: str) -> Story | None:
        """`address`: "pod:UID", "host:NAME", "object:ID" or "downtime:NUMBER". None: there is no such thing."""
        kind, _, name = address.partition(":")
        if kind == "pod":
            return self._about_pod(name)
        if kind == "host":
            story = self._host(name)
            return story and _answered(story, self._of_host(name))
        if kind == "downtime":
            story = self._downtime(name)
            return story and _answered(story, self._outage(self._availability.downtimes[int(name)]))
        parts = name.split("/")
        resource = self._resource(parts[1]) if kind == "object" and len(parts) == 4 else None
        if resource is None:
            return None
        document = self._document(resource, parts[2], parts[3])
        if resource is NODES:
            return self.about(f"host:{parts[3]}")
        if document is None:
            return self._about_deleted(address, parts[3])
        if resource is PODS:
            return self._about_pod(uid_of(document))
        return self._about_object(address, resource, document)

    def _resource(self, label: str) -> Resource | None:
        return by_name(label) or next((each for each in self._objects.custom.all() if label_of(each) == label), None)

    def _of_host(self, name: str) -> list[ChainLink]:
        """A fault is named even if Kubernetes does not notice it."""
        node, faults = self._inquiry.node(name), self._faults_of(name, silencing=False)
        chain = chain_of(self._inquiry, node)
        if chain[-1].outlook != "settled" or not faults:
            return with_remark(self._inquiry, node, chain)
        text = localized("its status does not show that {did}", did=_did(faults[-1]))
        return [chain[0], ChainLink(text)]

    def _about_pod(self, uid: str) -> Story | None:
        pod = self._pod_at(uid)
        chain = [_unknown_end()] if pod is None else with_remark(self._inquiry, pod, chain_of(self._inquiry, pod))
        story = self._pod(uid, chain[-1].outlook)
        if story is None:
            return None
        deletion = self._deletion(f"pod:{uid}", ("deleted", "evicted"))
        if pod is None:
            return _answered(story, [*deletion, *self._replacement(uid)] if deletion else chain)
        return _answered(story, [*chain[:1], *deletion[:1], *chain[1:]] if is_deleting(pod) else chain, chain)

    def _replacement(self, uid: str) -> list[ChainLink]:
        """Says of a deleted Pod without a controller that nothing replaces it."""
        ends = [fact for fact in self._log.of(f"pod:{uid}", self._at_ns) if fact.kind in ("deleted", "evicted")]
        past = self._versions.past(PODS, *self._key_of(uid).partition("/")[::2])
        version = past.at(ends[0].time_ns - 1) if past is not None and ends else None
        if past is None or version is None or controller_of(self._versions.document(past, version)) is not None:
            return []
        text = localized("no controller owned it, so nothing replaces it")
        return [ChainLink(text, "settled")]

    def _about_object(self, address: str, resource: Resource, document: Object) -> Story:
        chain = chain_of(self._inquiry, document)
        if resource.kind == "Service" and resource.custom is None:
            downtime = self._lasting_downtime(address)
            if downtime is not None:
                own = [each for each in chain[1:2] if each.outlook != "settled" and not each.is_implied]
                own = chain[:1] if self._inquiry.silences.of_api(self._at_ns) else [] if downtime.because else own
                if downtime.is_erring:  # no cause is known
                    own = own or with_remark(self._inquiry, document, chain)[1:]
                chain = [*self._outage(downtime), *own]
                return _answered(self._service(address, document), chain, chain[:1])
            told = chain[1:] if chain[0].is_implied else chain
            return _answered(self._service(address, document), with_remark(self._inquiry, document, told))
        if chain[0].is_implied and chain[0].outlook == "settled":  # anything else says more
            first = [ChainLink(clause(fact.reason), "settled") for fact in self._scaled_first(address) if fact.reason]
            chain = chain[1:] or [*chain, *first[:1]]
        chain = with_remark(self._inquiry, document, chain)
        return _answered(self._other(address, resource, document, chain), chain)

    def _about_deleted(self, address: str, name: str) -> Story | None:
        if (missed := self._lasting_downtime(address)) is not None:  # a Service that is deleted, but still called
            return self.about(f"downtime:{missed.number}")
        own = [fact for fact in self._log.of(address, self._at_ns) if fact.subject == address]
        if not own or not own[-1].kind.startswith("deleted"):
            return None
        title = why_gone(names.cut(name))
        return _answered(story_of(title, self._with_causes(own[-1:], address)), self._deletion(address, [own[-1].kind]))

    def _deletion(self, address: str, kinds: Sequence[str]) -> list[ChainLink]:
        """Returns who deleted a thing and why, and what set that off."""
        facts = [fact for fact in self._log.of(address, self._at_ns) if fact.kind in kinds and fact.subject == address]
        if not facts:
            return []
        fact, causes = facts[-1], [*self._log.chain(facts[-1])]
        origin = next((each for each in causes if each.kind in ORIGINS), None)
        if fact.actor == names.API_SERVER and origin is not None:
            asked = localized("it was deleted because {did}", did=_did(origin))
            return [ChainLink(asked, "settled")]
        told = _did(fact)
        if fact.reason is not None:
            told = localized("{did}: {why}", did=told, why=clause(fact.reason))
        scaled = next((each.reason for each in causes if isinstance(each.reason, AutoscalerReason)), None)
        if scaled is not None:
            return [ChainLink(told, "settled"), ChainLink(clause(scaled), "settled")]
        if origin is None or isinstance(fact.reason, JobReason | CronJobReason):  # a timer has ended it
            return [ChainLink(told, "settled")]
        return [
            ChainLink(told, "settled"),
            ChainLink(localized("it began when {did}", did=_did(origin)), "settled"),
        ]

    def _outage(self, downtime: Downtime) -> list[ChainLink]:
        """Returns why a Service is or was down, and then why the one that it needs is."""
        lasts = downtime.until_ns is None or downtime.until_ns > self._at_ns
        return [
            ChainLink(
                names.said_of(fact.actor, fact.text),
                "blocked" if lasts else "settled",
            )
            for fact in reversed(self._lines_of(downtime))
        ]


def _answered(story: Story, chain: Sequence[ChainLink], judged: Sequence[ChainLink] = ()) -> Story:
    """`judged`: the chain whose root gives the tone, if that is not the one that is told."""
    return story.model_copy(update={"answer": in_sentences(chain), "tone": _TONES[(judged or chain)[-1].outlook]})


def _did(fact: CausalFact) -> str:
    """Returns a fact as a clause."""
    if fact.actor == names.YOU:
        return localized("you {text}", text=fact.text)
    return names.did(names.with_article(fact.actor), fact.text)


def _unknown_end() -> ChainLink:
    text = localized("the Pod does not exist at this instant, and Orrery has no record of why")
    return ChainLink(text, "unknown")
