"""The rules of a Pod about its place, each in a few words."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, labels_of
from orrery.records.figures import Line
from orrery.scheduler.pod_requirements.node_selector import preferred_terms, required_terms
from orrery.scheduler.reporting.describe import term_text
from orrery.teaching.pictures.scheduling.placing import HOSTNAME, ZONE, label_words
from orrery.teaching.pictures.things import shortened

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
BUILT_IN_TAINTS = "node.kubernetes.io/"


def rule_lines(pod: Object) -> Iterator[Line]:
    """A selector that only names a node is left out: the picture shows the Pod there."""
    spec = dict(pod.get("spec") or {})
    required = [_wanted(key, [value]) for key, value in (spec.get("nodeSelector") or {}).items() if key != HOSTNAME]
    for words in (*required, *map(_term, required_terms(spec) or ())):
        yield Line(text=localized("requires {what}", what=words), tone="violet")
    for _, preferred in preferred_terms(spec):
        yield Line(text=localized("prefers {what}", what=_term(preferred)), tone="teal")
    for each in spec.get("tolerations") or ():
        if not each.get("key", "").startswith(BUILT_IN_TAINTS):
            taint = label_words(each.get("key") or "*", each.get("value", ""))
            yield Line(text=localized("tolerates {taint}", taint=taint), tone="orange")
    for term in _pod_terms(pod, "podAffinity"):
        yield Line(text=localized("near {pods}", pods=_selected(term)), tone="teal")
    for term in _pod_terms(pod, "podAntiAffinity"):
        yield Line(text=localized("avoids {pods}", pods=_selected(term)), tone="pink")
    for each in spec.get("topologySpreadConstraints") or ():
        yield Line(text=f"maxSkew={each.get('maxSkew')}", tone="teal")


def avoided_labels(pod: Object, others: list[Object]) -> Iterator[Line]:
    """The Pod's labels that the anti-affinity of other Pods names."""
    for other in others:
        for term in _pod_terms(other, "podAntiAffinity"):
            for key, value in (dig(term, "labelSelector", "matchLabels") or {}).items():
                if labels_of(pod).get(key) == value:
                    yield Line(text=label_words(key, value), tone="pink", mono=True)


def node_keys(pod: Object) -> list[str]:
    """The keys of the node labels that the Pod's rules depend on."""
    spec = dict(pod.get("spec") or {})
    terms = [*(required_terms(spec) or ()), *(term for _, term in preferred_terms(spec))]
    domains = [
        *_pod_terms(pod, "podAffinity"), *_pod_terms(pod, "podAntiAffinity"),
        *(spec.get("topologySpreadConstraints") or ()),
    ]
    return [
        *(spec.get("nodeSelector") or {}), *(each.get("topologyKey", "") for each in domains),
        *(each.get("key", "") for term in terms for each in term.get("matchExpressions") or ()),
    ]


def _pod_terms(pod: Object, kind: str) -> list[Object]:
    return list(dig(pod, "spec", "affinity", kind, REQUIRED) or ())


def _selected(term: Object) -> str:
    values = (dig(term, "labelSelector", "matchLabels") or {}).values()
    return shortened(", ".join(values) or term_text(term.get("labelSelector") or {}) or "*", 24)


def _wanted(key: str, values: list[str]) -> str:
    return shortened(", ".join(values), 28) if key in (ZONE, HOSTNAME) else label_words(key, ",".join(values))


def _term(term: Object) -> str:
    found: list[Object] = term.get("matchExpressions") or []
    if len(found) == 1 and found[0].get("operator") == "In":
        return _wanted(found[0].get("key", ""), found[0].get("values") or [])
    return shortened(term_text(dict(term)), 40)
