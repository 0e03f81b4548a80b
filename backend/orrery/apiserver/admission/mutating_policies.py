"""MutatingAdmissionPolicy: CEL expressions that change a write, put into force by bindings.

An ``ApplyConfiguration`` is merged into the object like a server-side apply; a ``JSONPatch`` is a list of operations.
Source: ``apiserver/pkg/admission/plugin/policy/mutating``.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.apiserver.admission import conditions
from orrery.apiserver.admission.bound_policies import Misconfigured, Variables, in_force, params_of
from orrery.apiserver.admission.cel_authorizer import evaluate
from orrery.apiserver.admission.plugin import DELETE, AdmissionPlugin, Write
from orrery.apiserver.admission.versions import as_plain, seen_as, take_changes
from orrery.machinery.apply import field_merging
from orrery.machinery.cel import CelError
from orrery.machinery.objects import Document, Object, name_of
from orrery.machinery.patch import PatchError, json_patch
from orrery.machinery.resources import MUTATINGADMISSIONPOLICIES, MUTATINGADMISSIONPOLICYBINDINGS
from orrery.machinery.wire import StatusError


async def _admit(write: Write) -> None:
    for policy, binding, version in in_force(write, MUTATINGADMISSIONPOLICIES, MUTATINGADMISSIONPOLICYBINDINGS):
        spec, key = policy["spec"], (name_of(binding),)
        if write.new is None or not write.is_due(key):
            continue
        try:
            await _apply(write, await seen_as(write, version), spec, binding["spec"].get("paramRef"))
        except (Misconfigured, CelError, PatchError) as error:
            if spec.get("failurePolicy") != "Ignore":
                raise _denied(write, policy, binding, str(error)) from None
        write.note_asked(key, spec)


async def _apply(write: Write, seen: Write, spec: Object, reference: Object | None) -> None:
    """Changes the object once for each parameter object. Raises CelError, PatchError, Misconfigured."""
    ignored = spec.get("failurePolicy") == "Ignore"
    for params in params_of(seen, spec, reference):
        given = {"params": params} if spec.get("paramKind") is not None else {}
        if not await conditions.all_hold(seen, spec.get("matchConditions") or (), ignored=ignored, more=given):
            continue
        for mutation in spec["mutations"]:
            names = {**conditions.variables_of(seen), **given, "Object": None, "JSONPatch": None}
            names["variables"] = Variables(spec.get("variables") or (), names)
            await take_changes(write, seen, await _mutated(seen, mutation, names))


async def _mutated(write: Write, mutation: Object, names: Mapping[str, Any]) -> Document:
    if mutation["patchType"] == "JSONPatch":
        operations = await evaluate(mutation["jsonPatch"]["expression"], names)
        patched: Document = json_patch(write.obj, operations)
        return patched
    applied = as_plain(await evaluate(mutation["applyConfiguration"]["expression"], names))
    schema = write.resource.schema
    atomic = field_merging.atomic_parts(applied, schema)
    if atomic:
        what = f"may not mutate atomic arrays, maps or structs: {', '.join(atomic)}"
        raise PatchError(f"error applying patch: invalid ApplyConfiguration: {what}")
    merged: Document = field_merging.merge(write.obj, applied, schema)
    return merged


def _denied(write: Write, policy: Document, binding: Document, why: str) -> StatusError:
    message = f"policy '{name_of(policy)}' with binding '{name_of(binding)}' denied request: {why}"
    named = name_of(write.new or {}) or write.exchange.info.name
    details = StatusError.forbidden(write.exchange.resource, named, message).status.get("details") or {}
    return StatusError.of(403, "Invalid", message, {**details, "causes": [{"message": message}]})  # kubectl shows these


PLUGIN = AdmissionPlugin(
    "MutatingAdmissionPolicy", lambda operation, what: operation != DELETE, admit=_admit,
    needs=MUTATINGADMISSIONPOLICYBINDINGS.plural,
)
