"""Priority: sets a Pod's priority and preemption policy from its PriorityClass.

A Pod without a class gets the ``globalDefault`` class, or priority 0. Only one class may be the default. Source:
``plugin/pkg/admission/priority``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.machinery.objects import Document, name_of, put
from orrery.machinery.priorities import PREEMPT_LOWER, SYSTEM_CLASSES
from orrery.machinery.resources import PODS, PRIORITYCLASSES
from orrery.machinery.wire import StatusError

_SET = ("priority", "preemptionPolicy")


async def _admit(write: Write) -> None:
    pod = write.obj
    if write.exchange.resource is not PODS:
        return
    spec = pod.get("spec") or {}
    if write.old is not None:  # clients may leave out what this plugin has set
        before = write.old.get("spec") or {}
        kept = {field: before[field] for field in _SET if spec.get(field) is None and before.get(field) is not None}
        write.new = put(pod, "spec", value={**spec, **kept}) if kept else pod
        return
    wanted = spec.get("priorityClassName") or ""
    found = await _class_of(write, wanted)
    value, policy = (0, PREEMPT_LOWER) if found is None else (found["value"], found.get("preemptionPolicy"))
    policy = policy or PREEMPT_LOWER
    if spec.get("priority") not in (None, value):
        why = (
            f"the integer value of priority ({spec['priority']}) must not be provided in pod spec; "
            f"priority admission controller computed {value} from the given PriorityClass name"
        )
        raise StatusError.forbidden(PODS, name_of(pod), why)
    if spec.get("preemptionPolicy") not in (None, policy):
        why = (
            f"the string value of PreemptionPolicy ({spec['preemptionPolicy']}) must not be provided in pod spec; "
            f"priority admission controller computed {policy} from the given PriorityClass name"
        )
        raise StatusError.forbidden(PODS, name_of(pod), why)
    named = {"priorityClassName": name_of(found)} if found is not None else {}
    write.new = put(pod, "spec", value={**spec, **named, "priority": value, "preemptionPolicy": policy})


async def _class_of(write: Write, wanted: str) -> Document | None:
    """The class called ``wanted``, or the default class if the Pod names none; None if there is no default."""
    if not wanted:
        return _default(write.cacher.listed(PRIORITYCLASSES))
    if wanted in SYSTEM_CLASSES:
        return SYSTEM_CLASSES[wanted]
    found = write.cacher.find(PRIORITYCLASSES, "", wanted)
    if found is None:
        found = await write.tools.registry.storage.get(PRIORITYCLASSES, "", wanted)
    if found is None:
        raise write.refusal(f"no PriorityClass with name {wanted} was found")
    return found


def _default(classes: list[Document]) -> Document | None:
    """The default class. A race can create several: then the one with the lowest value."""
    return min((one for one in classes if one.get("globalDefault")), key=lambda one: int(one["value"]), default=None)


async def _validate(write: Write) -> None:
    if not write.obj.get("globalDefault"):
        return
    default = _default(write.cacher.listed(PRIORITYCLASSES))
    if default is not None and (write.operation == CREATE or name_of(default) != name_of(write.obj)):
        why = f"PriorityClass {name_of(default)} is already marked as default. Only one default can exist"
        raise write.refusal(why)


def _handles(operation: str, what: str) -> bool:
    return operation in (CREATE, UPDATE) and what in ("pods", "priorityclasses")


PLUGIN = AdmissionPlugin("Priority", _handles, admit=_admit, validate=_validate)
