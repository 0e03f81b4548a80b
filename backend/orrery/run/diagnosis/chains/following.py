"""Follows the links from one object to the next, and puts a chain into two sentences."""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace

from orrery.controllers.workloads.reasons import CreationRefused
from orrery.kernel import in_korean, localized
from orrery.machinery.objects import Object, is_deleting, name_of, namespace_of
from orrery.machinery.resources import by_name
from orrery.records.base import Words
from orrery.run.diagnosis.chains import autoscalers, nodes, objects, pods, workloads
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, reported
from orrery.run.words.names import capitalized
from orrery.run.words.reasons.objects import with_next_attempt

MOST_CANDIDATES = 10  # that are examined for one link: replicas fail alike
MOST_OBJECTS = 60  # that are examined for one chain
_SEVERITY = ("settled", "unknown", "waits", "blocked")
_INNER_STOP = re.compile(r"“.*?”|\. ([A-Z]\w*)")
_FORGOTTEN = localized("Orrery no longer has the components' reasons for this instant")
_RULES: dict[str, Callable[[WhyInquiry, Object], list[ChainLink]]] = {
    "Pod": pods.of_pod,
    "Node": nodes.of_node,
    "Deployment": workloads.of_deployment,
    **dict.fromkeys(("ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet"), workloads.of_set),
    "Job": workloads.of_job,
    "CronJob": workloads.of_cron_job,
    "HorizontalPodAutoscaler": autoscalers.of_autoscaler,
    "PodDisruptionBudget": workloads.of_budget,
    "Service": objects.of_service,
    "PersistentVolumeClaim": objects.of_claim,
    "PersistentVolume": objects.of_volume,
    "Lease": objects.of_lease,
}


def chain_of(inquiry: WhyInquiry, obj: Object) -> list[ChainLink]:
    """Returns why an object is as it is, from its own reason to the root, whose outlook is that of the whole."""
    if inquiry.is_forgotten:
        return [ChainLink(_FORGOTTEN, "unknown")]
    chain = _follow(inquiry, obj, set())
    causes = [each.causes for each in chain]
    return [each for at, each in enumerate(chain) if not each.causes or each.causes not in causes[:at]]


def _follow(inquiry: WhyInquiry, obj: Object, seen: set[tuple[str, str, str]]) -> list[ChainLink]:
    """`seen` has the objects that are examined already, which also ends circles."""
    seen.add(_name(obj))
    links = [replace(each, about=obj) for each in _with_failure(inquiry, obj, _links(inquiry, obj))]
    worst: list[ChainLink] = []
    for other in links[-1].leads_to[:MOST_CANDIDATES]:
        if _name(other) not in seen and len(seen) < MOST_OBJECTS and _severity(worst) < _SEVERITY.index("blocked"):
            worst = max(worst, _follow(inquiry, other, seen), key=_severity)
    return [*links, *([each for each in worst if not each.is_implied] or worst[-1:])]


def _links(inquiry: WhyInquiry, obj: Object) -> list[ChainLink]:
    if is_deleting(obj) and obj["kind"] != "Pod":
        return objects.of_deletion(inquiry, obj)
    is_built_in = "." not in obj.get("apiVersion", "").partition("/")[0] or obj["kind"] == "Lease"
    return (_RULES.get(obj["kind"], objects.of_other) if is_built_in else objects.of_other)(inquiry, obj)


def _with_failure(inquiry: WhyInquiry, obj: Object, links: list[ChainLink]) -> list[ChainLink]:
    """A failed sync replaces the other reasons, which it may have left out of date. Known faults stay."""
    failure = inquiry.failure(obj)
    if failure is None:
        return links
    if isinstance(links[0].reason, CreationRefused):
        return [replace(links[0], text=with_next_attempt(links[0].text, failure.reason))]
    return [reported(failure), *(each for each in links if each.causes)]


def _name(obj: Object) -> tuple[str, str, str]:
    return obj["kind"], namespace_of(obj), name_of(obj)


def _severity(chain: Sequence[ChainLink]) -> int:
    return _SEVERITY.index(chain[-1].outlook) if chain else 0


def in_sentences(chain: Sequence[ChainLink]) -> Words:
    """Returns the first link as one sentence, and the next one with the root as another."""
    first, *rest = (each.text for each in chain)
    rest = [*rest[:1], *rest[1:][-1:]]
    english = [first, "; ".join(each.removesuffix(".") for each in rest)]
    return Words(
        en=" ".join(_sentence(_INNER_STOP.sub(_as_semicolon, capitalized(each))) for each in english if each),
        ko=" ".join(_sentence(in_korean(each)) for each in (first, *rest)),
    )


def _as_semicolon(stop: re.Match[str]) -> str:
    """Joins the sentences of a diagnosis. Kinds keep their capitals, and quotations stay as they are."""
    word = stop[1]
    if word is None:
        return stop[0]
    is_name = by_name(word.lower()) is not None or word[1:] != word[1:].lower() or word == "Kubernetes"
    return f"; {word if is_name else word.lower()}"


def _sentence(text: str) -> str:
    return text if text.endswith((".", "?")) else f"{text}."
