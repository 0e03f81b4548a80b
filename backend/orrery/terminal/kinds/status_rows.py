"""Status rows that several kinds share: what the spec asks for next to what the status reports.

Nothing is judged that Kubernetes itself does not say: a count below the wanted one is "moving", and "bad" only if a
condition reports a failure.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import dig, find_condition, meta
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import ObjectLookup

# Conditions that are good when they are False.
BAD_WHEN_TRUE = ("ReplicaFailure", "MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable",
                 "DisruptionTarget", "NamespaceDeletionDiscoveryFailure", "NamespaceDeletionContentFailure")

LIMITED_WHEN_TRUE = ("ScalingLimited",)  # no failure, but not all is as it should be either

NEUTRAL = ("ScaledToZero",)  # either status can be the desired one

BAD_WHEN_FALSE = ("Progressing", "Ready")
BAD_REASONS = ("Unschedulable",)


def count_row(key: Any, wanted: int, actual: int, *, failed: bool = False) -> StatusRow:
    """A number of Pods or endpoints."""
    return StatusRow(
        key=key, wanted=str(wanted), actual=str(actual), wanted_count=wanted, actual_count=actual,
        state="good" if actual == wanted else "bad" if failed else "moving",
    )


def generation_rows(document: Mapping[str, Any]) -> Iterator[StatusRow]:
    """Whether the controller has seen the current generation of the spec."""
    generation = int(meta(document).get("generation") or 0)
    seen = int(dig(document, "status", "observedGeneration", default=0))
    if generation:
        yield StatusRow(
            key="seen", wanted=str(generation), actual=str(seen), state="good" if seen >= generation else "moving"
        )


def image_rows(document: Mapping[str, Any], pods: list[dict[str, Any]], replicas: int) -> Iterator[StatusRow]:
    """Each image of the template with the number of its running containers, then other images that still run."""
    template = dig(document, "spec", "template", "spec", "containers", default=())
    wanted: dict[str, int] = {}
    for container in template:
        wanted[str(container.get("image"))] = wanted.get(str(container.get("image")), 0) + replicas
    running: dict[str, int] = dict.fromkeys(wanted, 0)
    for pod in pods:
        states = {s.get("name"): "running" in (s.get("state") or {})
                  for s in dig(pod, "status", "containerStatuses", default=())}
        for container in dig(pod, "spec", "containers", default=()):
            if states.get(container.get("name")):
                image = str(container.get("image"))
                running[image] = running.get(image, 0) + 1
    for image, count in running.items():
        yield StatusRow(
            key="image", name=image, wanted=str(wanted.get(image, 0)), actual=str(count),
            wanted_count=wanted.get(image, 0), actual_count=count,
            state="good" if count == wanted.get(image, 0) else "moving",
        )


def condition_rows(document: Mapping[str, Any]) -> Iterator[StatusRow]:
    """A row for each condition."""
    for condition in dig(document, "status", "conditions", default=()):
        kind, status = str(condition.get("type")), str(condition.get("status"))
        wanted = "False" if kind in BAD_WHEN_TRUE or kind in LIMITED_WHEN_TRUE else "True"
        if kind in NEUTRAL:
            wanted = status
        why = ": ".join(filter(None, (str(condition.get("reason") or ""), str(condition.get("message") or ""))))
        bad = kind in BAD_WHEN_FALSE or kind in BAD_WHEN_TRUE or condition.get("reason") in BAD_REASONS
        if kind == "Ready" and document.get("kind") != "Node":
            bad = False  # a Pod that starts is not ready: its containers say whether something is wrong
        yield StatusRow(
            key="condition", name=kind, wanted=wanted, actual=status, why=why,
            state="unknown" if status == "Unknown" else "good" if status == wanted else "bad" if bad else "moving",
        )


def condition_is(document: Mapping[str, Any], kind: str, status: str) -> bool:
    """Whether a condition has this status."""
    return (find_condition(document, kind) or {}).get("status") == status


def only_conditions(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    """The status rows of a kind that reports nothing but conditions."""
    return condition_rows(document)
