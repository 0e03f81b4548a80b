"""Tells a person what the programs of the cluster do not simulate. Like bash's lines about jobs that have ended, a
notice comes before the next prompt, so it is never a part of a command's output."""

from __future__ import annotations

import re

from orrery.kernel import LocalizedText, LogLine, TraceEvent, localized
from orrery.node.ignored import SettingsIgnored, ignored_line, printable

MAX_WAITING = 8
MAX_REMEMBERED = 500
MAX_REASON = 400
_REPLICA = re.compile(r"(-[b-df-hj-np-tv-z2-9]{8,10})?-[b-df-hj-np-tv-z2-9]{5}$|-\d+$")  # the end of a Pod's name


def is_notice(event: TraceEvent) -> bool:
    """Whether it names ignored settings, or says that a program fails because of something that is not simulated."""
    if isinstance(event, LogLine):
        return event.level in ("error", "fatal") and "not simulated" in event.text
    return isinstance(event, SettingsIgnored)


class Notices:
    """Those of one session. Each is given once for a workload or a kind of component, however many replicas it has."""

    def __init__(self) -> None:
        self._told: dict[tuple[str, str], None] = {}
        self._waiting: list[tuple[str, LocalizedText]] = []  # with the Pod or the host

    def add(self, event: TraceEvent) -> None:
        """Takes an event for which `is_notice` holds."""
        host, _, process = event.source.partition("/")
        if len(self._waiting) >= MAX_WAITING:
            return
        if isinstance(event, SettingsIgnored):
            if new := self._new(f"{event.pod and _REPLICA.sub('', event.pod)}/{event.program}", event.names):
                self._waiting.append((event.pod or host, ignored_line(event.program, new)))
        elif isinstance(event, LogLine):
            for reason in self._new(_REPLICA.sub("", process), [printable(event.text[-MAX_REASON:])]):
                self._waiting.append((host, localized(
                    "{program} failed: {reason}", program=process, reason=reason.removeprefix("[orrery] "),
                )))

    def _new(self, subject: str, texts: list[str]) -> list[str]:
        if len(self._told) >= MAX_REMEMBERED:
            self._told.clear()
        new = [text for text in texts if (subject, text) not in self._told]
        self._told |= dict.fromkeys((subject, text) for text in new)
        return new

    def note_output(self, text: str) -> None:
        """A client, such as curl, may have said the same."""
        if self._waiting:
            self._waiting = [each for each in self._waiting if ": ".join(each) not in text]

    def take(self) -> list[tuple[str, LocalizedText]]:
        waiting, self._waiting = self._waiting, []
        return waiting
