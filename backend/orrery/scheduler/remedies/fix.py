"""A fix: remedies with which a Pod that fits nowhere would fit."""

from __future__ import annotations

from dataclasses import dataclass

from orrery.machinery.objects import Document
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.remedies.draft import Edit
from orrery.scheduler.remedies.kinds import command_of, text_of


@dataclass(frozen=True, slots=True)
class Fix:
    """Changes that were made to copies of the objects (``edits``) and let the Pod onto ``node``.

    ``at``: the node that the changes are about. ``effort``: how much work it is; adding a node is 1000.
    """

    node: str
    changes: tuple[Remedy, ...]
    effort: int
    edits: tuple[Edit, ...] = ()
    at: str = ""

    @property
    def sentence(self) -> str:
        """The suggested changes as one sentence."""
        *others, last = [str(text_of(each, self.at)) for each in self.changes]
        text = f"{', '.join(others)} and {last}" if others else last
        return f"{text[0].upper()}{text[1:]}."

    @property
    def commands(self) -> tuple[str, ...]:
        """The kubectl commands that do it; empty unless there is one for each change."""
        commands = tuple(command_of(each, self.at) for each in self.changes)
        return commands if all(commands) else ()

    def document(self) -> Document:
        """As JSON. ``kind`` and ``arguments`` are those of the first change."""
        first = self.changes[0]
        return {
            "kind": first.kind,
            "arguments": dict(first.arguments),
            "sentence": self.sentence,
            "effort": self.effort,
            "node": self.node,
            "commands": list(self.commands),
            "changes": [
                {"kind": each.kind, "arguments": dict(each.arguments), "plugin": each.plugin, "node": self.at}
                for each in self.changes
            ],
        }
