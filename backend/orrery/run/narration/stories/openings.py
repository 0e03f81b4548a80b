"""The two ways in which a story begins: with a person's command, or with a fault."""

from dataclasses import replace

from orrery.controllers.common.reports import has_pods
from orrery.kernel import localized
from orrery.run.diagnosis.causes.sentences import MOST_NAMES
from orrery.run.diagnosis.chains.following import chain_of
from orrery.run.narration.stories.commands import PersonCommand, PersonWrite
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.obstacles import answer_of
from orrery.run.narration.stories.phrases import DONE
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_PERSON, LiveStory, StepText
from orrery.run.narration.stories.teller import OUTAGE, Storyteller
from orrery.run.narration.stories.wording import both, called, names, short
from orrery.run.narration.stories.workload import OWNERS, FollowedWorkload, nodes_of


class CommandTeller(Storyteller):
    """`writes` are those of the command that this kind of story is about."""

    def __init__(self, sources: StorySources, story: LiveStory, command: PersonCommand) -> None:
        super().__init__(sources, story)
        self.command = command
        self.writes: list[PersonWrite] = []
        self.command_went_on(command)

    @classmethod
    def takes(cls, sources: StorySources, write: PersonWrite) -> bool:
        return True

    @classmethod
    def accepts(cls, sources: StorySources, command: PersonCommand) -> bool:
        return any(cls.takes(sources, write) for write in command.writes)

    def opening(self) -> tuple[str, StepText]:
        """Returns the title of the story and its first step."""
        raise NotImplementedError

    def take(self, write: PersonWrite) -> None:
        """Called once with each write that the story is about."""
        self.follow([FollowedWorkload(self.sources, write.stored)])

    def command_went_on(self, command: PersonCommand) -> None:
        known = {each.stored.id: at for at, each in enumerate(self.writes)}
        for write in command.writes:
            if (at := known.get(write.stored.id)) is not None:
                if self.takes(self.sources, write):
                    self.writes[at] = replace(write, before=self.writes[at].before)
            elif self.takes(self.sources, write):
                known[write.stored.id] = len(self.writes)
                self.writes.append(write)
                self.take(write)
        others = (each for each in command.writes if each.stored.id not in known and each.kind in OWNERS)
        self.follow([FollowedWorkload(self.sources, each.stored) for each in others if not each.is_deletion])
        self.command = command
        self.story.title, first = self.opening()
        self.story.retell(replace(first, by=first.by or BY_PERSON))

    def subject(self) -> str:
        """Returns "Deployment web" for the first write, and counts the others."""
        first = self.writes[0]
        name = f"{first.kind} {called(first.stored.document) if first.kind == 'Pod' else short(first.stored.name)}"
        more = len({each.stored.id for each in self.command.writes}) - 1
        return localized("{name} and {more} more", name=name, more=more) if more else name

    def conclude_ready(self, title: str = DONE, background: str = "", remark: str = "") -> None:
        """Ends the story by counting the Pods that are ready."""
        ready = [pod for each in self.workloads for pod in each.ready]
        sentence = (
            localized("{name} now has {pods} ready, on {nodes}. That took {time}.")
            if len(self.workloads) == 1
            else localized("{name} now have {pods} ready. That took {time}.")
        )
        parts = {"name": names(each.name for each in self.workloads), "pods": has_pods(len(ready)), "time": self.took}
        if not ready:
            document = self.workloads[0].document
            background = answer_of(chain_of(self.sources.inquire(), document)) if document is not None else ""
            sentence = localized("{name} has no running Pods.")
        filled = sentence.filled(parts | {"nodes": _places(nodes_of(ready))})
        self.conclude(title, both(both(filled, self.recovery()), remark), background)


class InjectionTeller(Storyteller):
    def __init__(self, sources: StorySources, story: LiveStory, fault: ObservedFault) -> None:
        super().__init__(sources, story)
        self.fault, story.title = fault, fault.title
        self.news = "" if story.steps else fault.sentence  # what the first step has to say about the fault itself

    @property
    def has_opened(self) -> bool:
        return self.story.has("opening", OUTAGE)

    @classmethod
    def accepts(cls, sources: StorySources, fault: ObservedFault) -> bool:
        return True


def _places(nodes: list[str]) -> str:
    return (
        names(nodes) if 0 < len(nodes) <= MOST_NAMES else localized("{count} nodes", count=len(nodes))
    )
