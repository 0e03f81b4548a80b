"""A scheduling decision with all its reasons: what each plugin said about each node, which node won, or why none
did."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from orrery.scheduler.causes import PendingCause
from orrery.scheduler.node_verdict import NodeVerdict
from orrery.scheduler.remedies import CheapestFix
from orrery.scheduler.reporting.document import document_of

if TYPE_CHECKING:
    from orrery.scheduler.remedies.fix import Fix


@dataclass(frozen=True, slots=True)
class Victim:
    """A Pod that is evicted, or could be, for another."""

    pod: str
    uid: str
    priority: int


@dataclass(frozen=True, slots=True)
class PreemptionCandidate:
    """A node where preemption would have worked too, and the criterion by which it lost."""

    node: str
    victims: tuple[Victim, ...] = ()
    budget_violations: int = 0
    why_not: str = ""


@dataclass(frozen=True, slots=True)
class Preemption:
    """The Pods to evict from ``node``, those that can stay after all, and the other candidates."""

    node: str
    victims: tuple[Victim, ...] = ()
    reprieved: tuple[Victim, ...] = ()
    budget_violations: int = 0
    candidates: tuple[PreemptionCandidate, ...] = ()


@dataclass(frozen=True, slots=True)
class Timing:
    """How long a plugin took at one extension point, over all its ``calls``."""

    point: str
    plugin: str
    ns: int
    calls: int


@dataclass(frozen=True, slots=True)
class Decision:
    """The result of one scheduling cycle.

    ``nodes``: the nodes that were checked, in that order. ``tied``: the nodes that share the highest total, if there
    are several; one was picked at random. ``refused_by``: the plugins whose events may make the Pod schedulable.
    ``failed``: the cycle failed with an error. ``skipped``: (extension point, plugin) of plugins that the Pod did not
    concern. ``way_in``: the least work that would make the Pod fit. ``nominated``: the node that the Pod waits for from
    now on, "" for none, None if that does not change. ``timings``: only with a clock. ``fixes``: remedies that were
    tried and let the Pod in, the least work first; ``causes``: why it needs them; ``admitted``: an API server would
    create the Pod (only ``explain`` finds these three). ``recorded``: the Pod's node in a run of another release, if
    the cycle alone chose a different one; it is ``selected`` if the filters have allowed it (``restoring``).
    """

    pod: str
    uid: str
    selected: str | None
    nodes: Sequence[NodeVerdict] = ()
    all_nodes: int = 0
    evaluated: int = 0
    feasible: int = 0
    tied: tuple[str, ...] = ()
    refused_by: tuple[str, ...] = ()
    message: str = ""
    failed: bool = False
    next_start: int = 0
    skipped: tuple[tuple[str, str], ...] = ()
    way_in: CheapestFix | None = None
    preemption: Preemption | None = None
    nominated: str | None = None
    timings: tuple[Timing, ...] = ()
    fixes: tuple[Fix, ...] = ()
    causes: tuple[PendingCause, ...] = ()
    admitted: bool = True
    recorded: str = ""

    def document(self) -> dict[str, Any]:
        """The decision as JSON (``reporting.document``)."""
        return document_of(self)


NO_NODES_MESSAGE = "no nodes available to schedule pods"


def fit_error(
    all_nodes: int, reasons: Iterable[str] | Mapping[str, int], pre_filter: str = "", post_filter: str = ""
) -> str:
    """The message of a FailedScheduling event: each reason with the number of nodes that gave it, and the result of
    preemption. ``reasons`` may be counted already.

    Source: kube-scheduler ``framework/types.go``, FitError. Reasons are sorted as text including their count, as there.
    """
    start = f"0/{all_nodes} nodes are available:"
    after = f" {post_filter}" if post_filter else ""
    if pre_filter:
        return f"{start} {pre_filter}.{after}"
    counts = dict(reasons) if isinstance(reasons, Mapping) else Counter(reasons)
    listed = ", ".join(sorted(f"{count} {reason}" for reason, count in counts.items()))
    return f"{start} {listed}.{after}" if listed else f"{start}{after}"
