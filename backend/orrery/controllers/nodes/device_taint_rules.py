"""What a DeviceTaintRule has done so far, as its condition ``EvictionInProgress`` says it.

With the effect None a rule does nothing, and the condition says what it would do. Source: Kubernetes,
pkg/controller/devicetainteviction (maybeUpdateRuleStatus).
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from orrery.machinery.objects import Document, dig, namespace_of
from orrery.machinery.workloads.tolerations import NO_EXECUTE

KIND = "EvictionInProgress"


class RuleEffect(NamedTuple):
    """``pods``: those that the rule would evict now; ``evicted``: how many it has evicted. ``published`` and
    ``allocated``: how many devices it selects."""

    pods: Sequence[Document]
    evicted: int = 0
    published: int = 0
    allocated: int = 0


def condition_of(rule: Document, found: RuleEffect) -> Document:
    """The condition without its time."""
    effect, count = dig(rule, "spec", "taint", "effect"), len(found.pods)
    spaces = len({namespace_of(pod) for pod in found.pods})
    status, message = "False", ""
    if effect == NO_EXECUTE and count:
        status, reason = "True", "PodsPendingEviction"
        where = "1 namespace" if spaces == 1 else f"{spaces} different namespaces"
        message = f"{'1 pod needs' if count == 1 else f'{count} pods need'} to be evicted in {where}."
    elif effect == NO_EXECUTE:
        reason = "Completed" if found.evicted else "NotStarted"
    elif effect == "None":
        reason = "NoEffect"
        message = (
            f"{_counted(found.published, 'published device')} selected. "
            f"{_counted(found.allocated, 'allocated device')} selected. {_counted(count, 'pod')} would be evicted in "
            f"{'1 namespace' if spaces == 1 else f'{spaces} different namespaces'} if the effect was NoExecute. This "
            "information will not be updated again. Recreate the DeviceTaintRule to trigger an update."
        )
    else:
        reason, message = "OtherEffect", "Eviction only happens for the NoExecute effect."
    if found.evicted:
        message = f"{message} {_counted(found.evicted, 'pod')} evicted since starting the controller.".strip()
    generation = dig(rule, "metadata", "generation", default=1)
    return {"type": KIND, "status": status, "reason": reason, "message": message, "observedGeneration": generation}


def _counted(count: int, what: str) -> str:
    return f"{count} {what}" if count == 1 else f"{count} {what}s"
