"""Tells a person which settings the programs of the cluster ignore. Like bash's lines about jobs that have ended, a
notice comes before the next prompt, so it is never a part of a command's output."""

from __future__ import annotations

from orrery.kernel import LocalizedText, localized
from orrery.node.ignored import SettingsIgnored

MAX_WAITING = 8
MAX_REMEMBERED = 500


class Notices:
    """Those of one session. Each setting of a program is named once, however many Pods or nodes have it."""

    def __init__(self) -> None:
        self._told: dict[tuple[str, str], None] = {}
        self._waiting: list[LocalizedText] = []

    def add(self, event: SettingsIgnored) -> None:
        new = [name for name in event.names if (event.program, name) not in self._told]
        if not new or len(self._waiting) >= MAX_WAITING:
            return
        if len(self._told) >= MAX_REMEMBERED:
            self._told.clear()
        self._told |= dict.fromkeys((event.program, name) for name in new)
        self._waiting.append(localized(
            "[orrery] {place}: {program} ignores what is not simulated: {names}",
            "[orrery] {place}: {program}의 다음 설정은 시뮬레이션하지 않으므로 효과가 없습니다: {names}",
            place=event.pod or event.source.partition("/")[0], program=event.program, names=", ".join(new),
        ))

    def note_output(self, text: str) -> None:
        """A client, such as curl, may have said the same."""
        if self._waiting:
            self._waiting = [each for each in self._waiting if each not in text]

    def take(self) -> list[LocalizedText]:
        waiting, self._waiting = self._waiting, []
        return waiting
