"""What the plugins said about one node."""

from dataclasses import dataclass

from orrery.scheduler.remedies import Remedy


@dataclass(frozen=True, slots=True)
class FilterVerdict:
    """The result of one filter for a node; ``code`` is Kubernetes' name of the status code."""

    plugin: str
    code: str
    reasons: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class PluginScore:
    """The score of one plugin for a node: raw, normalized to 0..100, and times its weight."""

    plugin: str
    raw: int
    normalized: int
    weight: int
    weighted: int


@dataclass(frozen=True, slots=True)
class NodeVerdict:
    """The results of one node. ``filters`` ends with the first rejection; ``total`` is None if nothing was scored.
    ``remedies``: the changes that, all together, would let the Pod onto a node that rejected it."""

    node: str
    filters: tuple[FilterVerdict, ...] = ()
    scores: tuple[PluginScore, ...] = ()
    total: int | None = None
    remedies: tuple[Remedy, ...] = ()

    @property
    def passed(self) -> bool:
        """Whether the node passed every filter."""
        return all(verdict.code in ("Success", "Skip") for verdict in self.filters)
