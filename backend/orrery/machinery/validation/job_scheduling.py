"""Checks of ``scheduling`` in a Job (the feature gate ``WorkloadWithJob``)."""

from __future__ import annotations

from orrery.machinery.objects import Object, dig
from orrery.machinery.validation.causes import invalid
from orrery.machinery.wire import StatusCause


def check(spec: Object, path: str) -> list[StatusCause]:
    """A gang cannot need more Pods than run at a time."""
    least, most = dig(spec, "scheduling", "schedulingPolicy", "gang", "minCount"), dig(spec, "parallelism", default=1)
    if least is None or least <= most:
        return []
    detail = f"must not be greater than parallelism ({most})"
    return [invalid(f"{path}.schedulingPolicy.gang.minCount", least, detail)]


def update(new: Object, old: Object) -> list[StatusCause]:
    """A Job keeps its type of policy."""
    fresh, stored = (dig(job, "spec", "scheduling", "schedulingPolicy") for job in (new, old))
    if fresh is None or stored is None or ("basic" in fresh) == ("basic" in stored):
        return []
    detail = (
        "the basic/gang policy variant is immutable after creation; only schedulingPolicy.gang.minCount may be updated"
    )
    return [invalid("spec.scheduling.schedulingPolicy", None, detail)]
