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
            "opening", localized("Replicated", "복제"),
            localized(
                "The write goes straight to etcd. Its leader adds it to its log and sends it to any followers.",
                "쓰기가 etcd로 바로 갑니다. 리더는 이를 자기 로그에 추가하고 팔로워에게 보냅니다.",
            ),
            localized("No API server has checked it.", "API 서버의 검사는 거치지 않습니다."),
        )

    def advance(self) -> None:
        if (quorum := self.sources.quorum.now()) is not None:
            self.conclude(
                localized("Committed", "커밋"),
                localized(
                    "A majority, at least {needed} of {size}, has the write on disk, so it is committed and applied.",
                    "과반, 즉 {size}개 중 {needed}개 이상이 디스크에 기록해 쓰기가 커밋되고 적용됩니다.",
                    needed=quorum.needed, size=len(quorum.voters),
                ),
            )
