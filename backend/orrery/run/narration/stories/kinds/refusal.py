"""A command changes nothing: the API server refuses it, or does not answer."""

from orrery.kernel import LocalizedText, localized
from orrery.run.events.flow_titles import parse_title
from orrery.run.narration.stories.commands import PersonCommand
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import REFUSED, WAITING
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import StepText
from orrery.run.words.names import cut, object_name

_WHY = {
    401: localized("it does not know who is asking"),
    403: localized("a permission, a quota or a policy forbids it"),
    404: localized("something that it names does not exist"),
    409: localized("it conflicts with what is already stored"),
    422: localized("a field is not valid"),
    429: localized("it is not allowed at the moment"),
}
_MALFORMED = localized("the request is malformed")
_WITHOUT_API = ("api", "entry", "quorum")


def is_held_up(sources: StorySources, command: PersonCommand) -> bool:
    """Whether a command to the API gets no answer because the control plane cannot give one."""
    quorum = sources.quorum.now()
    is_broken = any(each.kind in _WITHOUT_API for each in sources.outages.lasting())
    is_write = command.line.startswith(("kubectl ", "etcdctl ")) or bool(parse_title(command.start).what)
    return is_write and (is_broken or (quorum is not None and quorum.state != "held"))


class RefusalTeller(CommandTeller):
    @classmethod
    def accepts(cls, sources: StorySources, command: PersonCommand) -> bool:
        return not command.writes

    def own_outages(self) -> tuple[str, ...]:
        is_waiting = self.command.refusal is None and self.story.state != "done"
        return (*(f"outage/{kind}" for kind in _WITHOUT_API), "leader") if is_waiting else ()

    def opening(self) -> tuple[str, StepText]:
        refusal = self.command.refusal
        sentence: str
        if refusal is None:
            outage = next((each for each in self.sources.outages.lasting() if each.kind in _WITHOUT_API), None)
            why = LocalizedText.of(outage.why.en, outage.why.ko) if outage is not None else ""
            quorum = self.sources.quorum.now()
            sentence = (
                localized("The request cannot be stored, because etcd has no leader with a majority.")
                if quorum is not None and quorum.state != "held"
                else localized("The request cannot be stored, because no API server answers.")
            )
            title = localized("A request without an answer")
            return title, self.story.steps[0].text if self.story.steps else StepText(
                "held", WAITING, sentence, why, "bad"
            )
        subject = cut(object_name(f"{refusal.resource}/{refusal.name}"), 36)
        sentence = localized(
            "The API server refuses to store the change, because {why}.", why=_WHY.get(refusal.code, _MALFORMED),
        )
        background = localized(
            "The answer is {code} {reason}. The command's output has the whole message.",
            code=refusal.code, reason=refusal.reason,
        )
        title = localized("Refused: {subject}", subject=subject)
        return title, StepText("refused", REFUSED, sentence, background, "bad")

    def advance(self) -> None:
        if self.command.refusal is not None:
            self.story.rest("done")
        elif is_held_up(self.sources, self.command):
            self.story.rest("blocked")
        elif self.story.state == "blocked" and not self.is_latest:
            self.story.end(
                StepText(
                    "result", localized("Not stored"),
                    localized("The control plane answers again. So far, the request has not been stored."),
                )
            )
