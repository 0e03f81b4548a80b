"""Causes that come before any node: the API server refuses the Pod, or no scheduler takes it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from orrery.kernel import localized
from orrery.scheduler.causes.diagnosis import Diagnosis
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.similar import meant
from orrery.scheduler.remedies import remedy
from orrery.scheduler.state.nodeinfo import PodInfo


def refusals(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """What admission has against the Pod."""
    if not inquiry.decision.admitted:
        yield from (each.diagnosis for each in inquiry.cluster.checks.refusals(inquiry.pod))


def unknown_scheduler(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """The Pod names a scheduler that is not configured."""
    found = scheduler_named(inquiry.pod, inquiry.schedulers)
    if found is not None and inquiry.decision.admitted and not inquiry.decision.all_nodes:
        yield found


def scheduler_named(pod: PodInfo, known: Sequence[str]) -> Diagnosis | None:
    """Nothing if the Pod names one of the known schedulers."""
    name = pod.scheduler_name
    if not known or name in known:
        return None
    sentence = localized(
        "Only a scheduler named {name} would pick up the Pod. If no such scheduler is running, the Pod stays pending "
        "without any events.",
        name=name,
    )
    naming = remedy("name-scheduler", scheduler=meant(name, known) or known[0])
    return Diagnosis("scheduler", sentence, (naming,), path=("spec", "schedulerName"))


def gates(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """Scheduling gates keep the Pod out of the queue."""
    names = ", ".join(gate.get("name", "") for gate in inquiry.pod.spec.get("schedulingGates") or ())
    if names and inquiry.decision.refused_by and not inquiry.decision.all_nodes:
        sentence = localized(
            "The scheduler does not look for a node while the Pod has the scheduling gates {gates}.", gates=names,
        )
        yield Diagnosis("gates", sentence, (remedy("ungate", gates=names),))
