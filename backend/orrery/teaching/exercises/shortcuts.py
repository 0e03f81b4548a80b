"""The inputs that would solve an exercise without a repair, or change its problem."""

from collections.abc import Collection, Mapping
from typing import Any

from orrery.images.apps.defined import IMAGE_TYPE
from orrery.kernel import localized
from orrery.kernel.faults import FAULTS, Repair
from orrery.records.exercises import Shortcut
from orrery.run.actions.workers import ADD_WORKER, REMOVE_WORKER

SIMULATOR_INPUTS = ("chaos", "repeat", "etcd-join", "raft-timing", ADD_WORKER, REMOVE_WORKER)
_WHY_NOT: Mapping[Shortcut, str] = {
    "repair": localized("Repair is off in this exercise: use kubectl or the terminal, as you would on a real cluster"),
    "faults": localized("faults and simulator settings are disabled until this exercise is solved"),
    "images": localized("images cannot be defined until this exercise is solved: use an image from the registry"),
}


class ShortcutRefused(ValueError):
    """The exercise does not allow this input."""


def refuse_shortcut(kind: str, payload: Any, allowed: Collection[str]) -> None:
    shortcut = _shortcut_of(kind, payload)
    if shortcut is not None and shortcut not in allowed:
        raise ShortcutRefused(_WHY_NOT[shortcut])


def _shortcut_of(kind: str, payload: Any) -> Shortcut | None:
    if kind == "fault":
        return "repair" if isinstance(FAULTS.get(payload["name"]), Repair) else "faults"
    documents = payload["documents"] if kind == "apply" else ()
    if any((each.get("apiVersion"), each.get("kind")) == IMAGE_TYPE for each in documents):
        return "images"
    return "faults" if kind in SIMULATOR_INPUTS else None
