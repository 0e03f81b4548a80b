"""Somebody writes to etcd directly."""

from orrery.kernel import localized
from orrery.run.narration.stories.commands import PersonCommand
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import StepText
from orrery.run.words.names import cut


def is_for_etcd(command: PersonCommand) -> bool:
    return command.start.title.startswith("etcdctl ")


class EtcdWriteTeller(CommandTeller):
    @classmethod
    def accepts(cls, sources: StorySources, command: PersonCommand) -> bool:
        return is_for_etcd(command) and command.is_answered

    def opening(self) -> tuple[str, StepText]:
        return cut(self.command.start.title), StepText(
            "opening", localized("Replicated"),
            localized("The write goes straight to etcd. Its leader adds it to its log and sends it to any followers."),
            localized("No API server has checked it."),
        )

    def advance(self) -> None:
        if (quorum := self.sources.quorum.now()) is not None:
            self.conclude(
                localized("Committed"),
                localized(
                    "A majority, at least {needed} of {size}, has the write on disk, so it is committed and applied.",
                    needed=quorum.needed, size=len(quorum.voters),
                ),
            )
