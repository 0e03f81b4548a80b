"""What may change in a Pod (``ValidatePodUpdate``, ``ValidatePodEphemeralContainersUpdate``)."""

from __future__ import annotations

from typing import Any

from orrery.machinery.encoding.internal_json import difference, internal
from orrery.machinery.objects import Object, annotations_of, dig, with_old
from orrery.machinery.validation.causes import forbidden, invalid
from orrery.machinery.validation.pod_annotations import APPARMOR, MIRROR
from orrery.machinery.wire import StatusCause

_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_MUTABLE = (
    "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,"
    "`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),"
    "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)"
)


def update(new: Object, old: Object) -> list[StatusCause]:
    """An update of a Pod."""
    fresh, stored = new.get("spec") or {}, old.get("spec") or {}
    causes = annotation_updates(new, old)
    if fresh == stored:
        return causes
    for group in ("containers", "initContainers"):
        if len(fresh.get(group) or ()) != len(stored.get(group) or ()):
            return [*causes, forbidden(f"spec.{group}", "pod updates may not add or remove containers")]
    causes += _deadline(fresh.get("activeDeadlineSeconds"), stored.get("activeDeadlineSeconds"))
    if causes and causes[-1].message.endswith(("previous value", "inclusive")):
        return causes
    kept, wanted = stored.get("tolerations") or [], fresh.get("tolerations") or []
    if not all(any(_is_kept(toleration, candidate) for candidate in wanted) for toleration in kept):
        detail = "existing toleration can not be modified except its tolerationSeconds"
        causes.append(forbidden("spec.tolerations", detail))
    gates = [gate.get("name") for gate in stored.get("schedulingGates") or ()]
    for index, gate in enumerate(fresh.get("schedulingGates") or ()):
        if gate.get("name") not in gates:
            detail = f"only deletion is allowed, but found new scheduling gate '{gate.get('name', '')}'"
            causes.append(forbidden(f"spec.schedulingGates[{index}].name", detail))
    if gates:
        causes += _gated(fresh, stored)
    compared = _without_allowed(fresh, stored)
    if compared != stored:
        causes.append(forbidden("spec", f"{_MUTABLE}\n{difference(stored, compared, 'PodSpec')}"))
    return causes


def annotation_updates(new: Object, old: Object) -> list[StatusCause]:
    """Reports changes to immutable annotations."""
    fresh, stored = annotations_of(new), annotations_of(old)
    causes = []
    for key in dict.fromkeys((*stored, *fresh)):
        if fresh.get(key) == stored.get(key):
            continue
        did = "remove or update" if key in stored else "add"
        if key == MIRROR:
            causes.append(forbidden(f"metadata.annotations[{key}]", f"may not {did} mirror pod annotation"))
        elif key.startswith(APPARMOR):
            causes.append(forbidden(f"metadata.annotations[{key}]", f"may not {did} AppArmor annotations"))
    return causes


def debugging(new: Object, old: Object) -> list[StatusCause]:
    """An update of ``ephemeralcontainers``: containers can only be added."""
    if MIRROR in annotations_of(old):
        return [forbidden("[]", "static pods do not support ephemeral containers")]
    there = {each.get("name"): each for each in dig(new, "spec", "ephemeralContainers") or ()}
    causes = []
    for container in dig(old, "spec", "ephemeralContainers") or ():
        name = container.get("name")
        wanted = there.get(name)
        if wanted != container:
            did = "removed\n" if wanted is None else f"changed\n{difference(container, wanted, 'EphemeralContainer')}"
            detail = f'existing ephemeral containers "{name}" may not be {did}'
            causes.append(forbidden("spec.ephemeralContainers", detail))
    return causes


def _deadline(new: int | None, old: int | None) -> list[StatusCause]:
    field = "spec.activeDeadlineSeconds"
    if new is None:
        detail = "must not update from a positive integer to nil value"
        return [] if old is None else [invalid(field, None, detail)]
    if not 0 <= new < 2**31:
        return [invalid(field, new, "must be between 0 and 2147483647, inclusive")]
    if old is not None and new > old:
        return [invalid(field, new, "must be less than or equal to previous value")]
    return []


def _is_kept(old: Object, new: Object) -> bool:
    return {**old, "tolerationSeconds": None} == {**new, "tolerationSeconds": None}


def _gated(new: Object, old: Object) -> list[StatusCause]:
    """A Pod with scheduling gates may choose its nodes more narrowly."""
    causes = []
    fresh, stored = new.get("nodeSelector") or {}, old.get("nodeSelector") or {}
    if any(fresh.get(key) != value for key, value in stored.items()):
        detail = "only additions to spec.nodeSelector are allowed (no mutations or deletions)"
        causes.append(invalid("spec.nodeSelector", fresh or None, detail))
    terms, before = (
        dig(spec, "affinity", "nodeAffinity", _REQUIRED, "nodeSelectorTerms") or [] for spec in (new, old)
    )
    field = f"spec.affinity.nodeAffinity.{_REQUIRED}.nodeSelectorTerms"
    if before and len(terms) != len(before):
        detail = "no additions/deletions to non-empty NodeSelectorTerms list are allowed"
        return [*causes, invalid(field, [internal(term, "NodeSelectorTerm") for term in terms] or None, detail)]
    for index, (term, earlier) in enumerate(zip(terms, before, strict=False)):
        if not _only_adds(term, earlier):
            detail = "only additions are allowed (no mutations or deletions)"
            causes.append(invalid(f"{field}[{index}]", internal(term, "NodeSelectorTerm"), detail))
    return causes


def _only_adds(new: Object, old: Object) -> bool:
    lists = [(new.get(part) or [], old.get(part) or []) for part in ("matchExpressions", "matchFields")]
    if not any(before for _, before in lists):  # it matched no node
        return not any(after for after, _ in lists)
    return all(after[:len(before)] == before for after, before in lists)


def _without_allowed(new: Object, old: Object) -> dict[str, Any]:
    """The new spec with the old values of what may change."""
    kept = with_old(new, old, "activeDeadlineSeconds", "tolerations", "schedulingGates")
    for group in ("containers", "initContainers"):
        if kept.get(group):
            pairs = zip(kept[group], old[group], strict=True)
            kept[group] = [with_old(container, before, "image") for container, before in pairs]
    if (old.get("terminationGracePeriodSeconds") or 0) < 0 and kept.get("terminationGracePeriodSeconds") == 1:
        kept["terminationGracePeriodSeconds"] = old["terminationGracePeriodSeconds"]
    if old.get("schedulingGates"):
        kept = with_old(kept, old, "nodeSelector")
        if dig(kept, "affinity", "nodeAffinity") != dig(old, "affinity", "nodeAffinity"):
            affinity = with_old(kept.get("affinity") or {}, old.get("affinity") or {}, "nodeAffinity")
            kept = {**kept, "affinity": affinity} if affinity or "affinity" in old else with_old(kept, old, "affinity")
    return kept
