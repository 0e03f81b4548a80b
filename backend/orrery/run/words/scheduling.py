"""The results of the scheduler's plugins in a few words."""

from orrery.kernel import localized
from orrery.records.figures import Tone
from orrery.run.words.names import cut
from orrery.scheduler.causes.taints import CORDONED
from orrery.scheduler.node_verdict import FilterVerdict

_OTHER_TONES: tuple[Tone, ...] = ("pink", "orange")
_SCORES: dict[str, tuple[str, Tone]] = {
    "TaintToleration": (localized("taints"), "violet"),
    "NodeResourcesFit": (localized("free resources"), "blue"),
    "NodeResourcesBalancedAllocation": (localized("balance"), "teal"),
    "ImageLocality": (localized("image"), "green"),
    "NodeAffinity": (localized("preferred"), "pink"),
    "InterPodAffinity": (localized("Pod affinity"), "orange"),
    "PodTopologySpread": (localized("spread"), "orange"),
}
# By a part of Kubernetes' own reason; the first that matches.
_REASONS = {
    "Insufficient cpu": localized("too little CPU"),
    "Insufficient memory": localized("too little memory"),
    "were unschedulable": CORDONED,
    "untolerated taint": localized("taint"),
    "PersistentVolume's node affinity": localized("volume elsewhere"),
    "node affinity/selector": localized("labels don't match"),
    "existing pods anti-affinity": localized("other Pod's rule"),
    "pod anti-affinity": localized("anti-affinity"),
    "pod affinity": localized("affinity"),
    "topology spread": localized("too uneven"),
}


def refusal_words(verdict: FilterVerdict) -> str:
    """Why a filter refused a node."""
    reasons = ", ".join(verdict.reasons)
    known = (words for part, words in _REASONS.items() if part in reasons)
    return next(known, cut(reasons.removeprefix("node(s) ").removeprefix("are ") or verdict.plugin, 40))


def scorer_words(plugin: str, place: int) -> tuple[str, Tone]:
    """What a plugin gives points for, and its colour. `place`: among the plugins of a picture."""
    return _SCORES.get(plugin, (cut(plugin, 20), _OTHER_TONES[place % len(_OTHER_TONES)]))
