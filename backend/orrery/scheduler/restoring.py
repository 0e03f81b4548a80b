"""Puts Pods on the nodes that they had in a run of another release, wherever the filters allow (`kernel.choices`)."""

from collections.abc import Sequence
from dataclasses import fields
from typing import Any

from orrery.kernel.choices import Choice
from orrery.machinery.generated_names import stem_of
from orrery.scheduler.decision import Decision


def family_of(namespace: str, name: str) -> str:
    """Returns what a Pod has in common with its replicas in any release: "shop/cart-*", or else its whole name."""
    stem = stem_of(name)
    return f"{namespace}/{stem}*" if stem and stem != name else f"{namespace}/{name}"


def restore(decision: Decision, candidates: Sequence[Choice]) -> tuple[Decision, Choice | None]:
    """Returns the decision for the first recorded placement whose node has passed the filters, and that placement.
    A decision that already agrees with it stays unchanged, so that the trace does too."""
    if decision.selected == candidates[0].value:
        return decision, candidates[0]
    passed = {each.node for each in decision.nodes if each.passed}
    taken = next((each for each in candidates if each.value in passed), None)
    if taken is None:
        return _changed(decision, recorded=candidates[0].value), None
    if taken.value == decision.selected:
        return decision, taken
    return _changed(decision, selected=taken.value, recorded=taken.value, tied=()), taken


def _changed(decision: Decision, **changes: Any) -> Decision:
    """Returns a changed copy. `dataclasses.replace` would keep the class of a lazy decision, but not its columns."""
    return Decision(**{each.name: getattr(decision, each.name) for each in fields(Decision)} | changes)
