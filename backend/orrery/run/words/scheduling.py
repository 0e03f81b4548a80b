"""The results of the scheduler's plugins in a few words."""

from orrery.kernel import localized
from orrery.records.figures import Tone
from orrery.run.words.names import cut
from orrery.scheduler.causes.taints import CORDONED
from orrery.scheduler.node_verdict import FilterVerdict

_OTHER_TONES: tuple[Tone, ...] = ("pink", "orange")
_SCORES: dict[str, tuple[str, Tone]] = {
    "TaintToleration": (localized("taints", "테인트"), "violet"),
    "NodeResourcesFit": (localized("free resources", "여유 리소스"), "blue"),
    "NodeResourcesBalancedAllocation": (localized("balance", "균형"), "teal"),
    "ImageLocality": (localized("image", "이미지"), "green"),
    "NodeAffinity": (localized("preferred", "선호"), "pink"),
    "InterPodAffinity": (localized("Pod affinity", "Pod 어피니티"), "orange"),
    "PodTopologySpread": (localized("spread", "분산"), "orange"),
}
# By a part of Kubernetes' own reason; the first that matches.
_REASONS = {
    "Insufficient cpu": localized("too little CPU", "CPU 부족"),
    "Insufficient memory": localized("too little memory", "메모리 부족"),
    "were unschedulable": CORDONED,
    "untolerated taint": localized("taint", "테인트"),
    "PersistentVolume's node affinity": localized("volume elsewhere", "볼륨이 다른 곳에"),
    "node affinity/selector": localized("labels don't match", "레이블 불일치"),
    "existing pods anti-affinity": localized("other Pod's rule", "기존 Pod의 규칙"),
    "pod anti-affinity": localized("anti-affinity", "안티어피니티"),
    "pod affinity": localized("affinity", "어피니티"),
    "topology spread": localized("too uneven", "차이 초과"),
}


def refusal_words(verdict: FilterVerdict) -> str:
    """Why a filter refused a node."""
    reasons = ", ".join(verdict.reasons)
    known = (words for part, words in _REASONS.items() if part in reasons)
    return next(known, cut(reasons.removeprefix("node(s) ").removeprefix("are ") or verdict.plugin, 40))


def scorer_words(plugin: str, place: int) -> tuple[str, Tone]:
    """What a plugin gives points for, and its colour. `place`: among the plugins of a picture."""
    return _SCORES.get(plugin, (cut(plugin, 20), _OTHER_TONES[place % len(_OTHER_TONES)]))
