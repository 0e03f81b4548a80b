"""The base class of all kinds of remedy."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from orrery.kernel import LocalizedText
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.remedies.draft import Draft, GivenObjects
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

Arguments = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class FixTarget:
    """The Pod that has to fit, and the node to get it onto (None: a node that would be added)."""

    cluster: GivenObjects
    pod: PodInfo
    node: NodeInfo | None


class RemedyKind:
    """One kind of change, such as ``allow-skew``. Subclasses say everything about it."""

    name: str
    """Its name in ``orrery explain -o json``."""

    text: LocalizedText
    """What to do, as an instruction. The arguments and ``{node}`` are filled in."""

    command: str = ""
    """The kubectl command that does it."""

    effort: int
    """How much work it is; adding a node is 1000."""

    replaces: tuple[str, ...] = ()
    """The kinds that ``instead_of`` can replace."""

    varies_by_node: bool = False
    """Whether the arguments differ from node to node and the plugin's reason already names the problem. Of many nodes
    they are not listed."""

    ends_pods: bool = False
    """Whether the Pods that it removes are meant to go, and so need no other node."""

    def text_for(self, arguments: Arguments) -> LocalizedText:
        """The text, where it depends on the arguments."""
        return self.text

    def effort_for(self, arguments: Arguments) -> int:
        """The effort, where it depends on the arguments."""
        return self.effort

    def is_advice(self, arguments: Arguments) -> bool:
        """Whether people should ever do this. Otherwise it only explains why a node was rejected."""
        return True

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        """Whether this could cost somebody a workload, data or a protection. Such a fix is never suggested."""
        return False

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        """The arguments of remedies of this kind that solve the same problem as ``other``, one of ``replaces``."""
        return ()

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        """Makes the change in copies of the objects. False where it cannot be made: then no fix is suggested."""
        return False
