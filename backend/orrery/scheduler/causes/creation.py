"""Causes that come before any node: the API server refuses the Pod, or no scheduler takes it."""

from __future__ import annotations

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.scheduler.causes.diagnosis import Diagnosis
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.similar import meant
from orrery.scheduler.remedies import remedy


def refusals(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """What admission has against the Pod."""
    if not inquiry.decision.admitted:
        yield from (each.diagnosis for each in inquiry.cluster.checks.refusals(inquiry.pod))


def unknown_scheduler(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """The Pod names a scheduler that is not configured."""
    name, known = inquiry.pod.scheduler_name, inquiry.schedulers
    if known and name not in known and inquiry.decision.admitted and not inquiry.decision.all_nodes:
        sentence = localized(
            "Only a scheduler named {name} would take the Pod. If none runs, the Pod stays pending without any event.",
            "{name} 스케줄러만 이 Pod를 맡습니다. 그런 스케줄러가 없으면 Pod는 이벤트 없이 계속 대기합니다.",
            name=name,
        )
        yield Diagnosis("scheduler", sentence, (remedy("name-scheduler", scheduler=meant(name, known) or known[0]),))


def gates(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """Scheduling gates keep the Pod out of the queue."""
    names = ", ".join(gate.get("name", "") for gate in inquiry.pod.spec.get("schedulingGates") or ())
    if names and inquiry.decision.refused_by and not inquiry.decision.all_nodes:
        sentence = localized(
            "The scheduler does not look for a node while the Pod has the scheduling gates {gates}.",
            "Pod에 스케줄링 게이트 {gates}(이/가) 있는 동안 스케줄러는 노드를 찾지 않습니다.",
            gates=names,
        )
        yield Diagnosis("gates", sentence, (remedy("ungate", gates=names),))
