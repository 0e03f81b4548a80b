"""Checks of ``metadata`` on creation and on update."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.machinery.objects import meta
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import IMMUTABLE, by_rule, forbidden, invalid, required, too_long
from orrery.machinery.wire import StatusCause

ANNOTATIONS_LIMIT_BYTES = 256 * 1024
_ORPHAN, _FOREGROUND = "orphan", "foregroundDeletion"
_TEMPLATE_METADATA = ("annotations", "labels")
_OWN_FINALIZERS = ("kubernetes", _ORPHAN, _FOREGROUND)


def on_create(
    obj: Mapping[str, Any], rule: Callable[[str], list[str]], *, namespaced: bool, loose: bool
) -> list[StatusCause]:
    """``rule`` checks the name. ``loose``: finalizers need no domain."""
    metadata = meta(obj)
    causes: list[StatusCause] = []
    prefix, name = metadata.get("generateName", ""), metadata.get("name", "")
    if prefix:
        shown = prefix[:-1] + "a" if prefix.endswith("-") else prefix
        causes += [invalid("metadata.generateName", prefix, problem) for problem in rule(shown)]
    if name:
        if problems := rule(name):
            causes += [invalid("metadata.name", name, problem) for problem in problems]
    elif not prefix:
        causes.append(required("metadata.name", "name or generateName is required"))
    if namespaced:
        namespace = metadata.get("namespace", "")
        if not namespace:
            causes.append(required("metadata.namespace"))
        elif problems := names.label(namespace):
            causes += [invalid("metadata.namespace", namespace, problem) for problem in problems]
    elif metadata.get("namespace"):
        causes.append(forbidden("metadata.namespace", "not allowed on this type"))
    causes += names.at_least("metadata.generation", metadata.get("generation"))
    return _changeable(metadata, causes, loose)


def changed(new: Mapping[str, Any], old: Mapping[str, Any], *, loose: bool) -> list[StatusCause]:
    """The metadata that a write to a subresource changes."""
    stored = meta(old)
    different = {field: value for field, value in meta(new).items() if value != stored.get(field)}
    return _changeable(different, [], loose) if different else []


def _changeable(metadata: Mapping[str, Any], causes: list[StatusCause], loose: bool) -> list[StatusCause]:
    """Adds the errors of labels, annotations, owners and finalizers to ``causes``."""
    causes += names.labels("metadata.labels", metadata.get("labels"))
    if annotations := metadata.get("annotations"):
        causes += annotation_causes(annotations, "metadata.annotations")
    if owners := metadata.get("ownerReferences"):
        causes += _owners(owners)
    if finalizers := metadata.get("finalizers"):
        causes += _finalizers(finalizers, short=loose)
    return causes


def _finalizers(given: Sequence[str], *, short: bool) -> list[StatusCause]:
    """``short``: names without a domain are allowed."""
    causes: list[StatusCause] = []
    for index, name in enumerate(given):
        causes += by_rule("metadata.finalizers", name, names.qualified)
        causes += [] if short else _with_domain(f"metadata.finalizers[{index}]", name)
    if _ORPHAN in given and _FOREGROUND in given:
        detail = f"finalizer {_ORPHAN} and {_FOREGROUND} cannot be both set"
        causes.append(invalid("metadata.finalizers", [*given], detail))
    return causes


def finalizer(field: str, name: str) -> list[StatusCause]:
    """The name of a finalizer."""
    return by_rule(field, name, names.qualified) + _with_domain(field, name)


def _with_domain(field: str, name: str) -> list[StatusCause]:
    if "/" in name or name in _OWN_FINALIZERS:
        return []
    return [invalid(field, name, "name is neither a standard finalizer name nor is it fully qualified")]


def annotation_causes(given: Mapping[str, str], field: str) -> list[StatusCause]:
    """Their keys and whole size."""
    causes: list[StatusCause] = []
    size_bytes = 0
    for key, value in given.items():
        causes += [invalid(field, key, problem) for problem in names.qualified(key.lower())]
        size_bytes += len(key.encode()) + len(value.encode())
    return [*causes, too_long(field, ANNOTATIONS_LIMIT_BYTES)] if size_bytes > ANNOTATIONS_LIMIT_BYTES else causes


def of_template(metadata: Mapping[str, Any], path: str) -> list[StatusCause]:
    """The metadata in the template of a claim: only labels and annotations."""
    causes = annotation_causes(metadata.get("annotations") or {}, f"{path}.annotations")
    causes += names.labels(f"{path}.labels", metadata.get("labels"))
    return causes + [
        forbidden(f"{path}.{field}", "cannot be set")
        for field, value in metadata.items() if value is not None and field not in _TEMPLATE_METADATA
    ]


def user_annotations(given: Mapping[str, str], field: str) -> list[StatusCause]:
    """What a Pod's author tells a signer of certificates."""
    causes: list[StatusCause] = []
    for key in (each.lower() for each in given):
        problems = names.qualified(key) if key else []
        if key and not problems and "/" not in key:
            problems = ['must be a domain-prefixed key (such as "acme.io/foo")']
        causes += [invalid(field, key, problem) for problem in problems] if key else [required(field)]
    return causes + [cause for cause in annotation_causes(given, field) if cause.reason == "FieldValueTooLong"]


def _owners(references: Sequence[Mapping[str, Any]]) -> list[StatusCause]:
    causes: list[StatusCause] = []
    controller = ""
    for index, reference in enumerate(references):
        path, version = f"metadata.ownerReferences[{index}]", str(reference.get("apiVersion") or "")
        if version.count("/") > 1 or version.endswith("/"):
            causes.append(invalid(f"{path}.apiVersion", version, "must be <group>/<version> or <version>"))
        causes += [
            required(f"{path}.{field}", "must not be empty")
            for field in ("apiVersion", "kind", "name", "uid") if not reference.get(field)
        ]
        if (version, reference.get("kind")) == ("v1", "Event"):
            causes.append(invalid(path, reference, "/v1, Kind=Event is disallowed from being an owner"))
        if reference.get("controller"):
            own = f"{reference.get('kind', '')}/{reference.get('name', '')}"
            if controller:
                detail = (
                    'Only one reference can have Controller set to true. Found "true" in references for '
                    f"{controller} and {own}"
                )
                causes.append(invalid("metadata.ownerReferences", references, detail))
            controller = controller or own
    return causes


def on_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """What may not change in metadata."""
    fresh, stored = meta(new), meta(old)
    causes: list[StatusCause] = []
    for field in ("name", "namespace", "uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds"):
        if fresh.get(field) != stored.get(field):
            causes.append(invalid(f"metadata.{field}", fresh.get(field), IMMUTABLE))
    if (fresh.get("generation") or 0) < (stored.get("generation") or 0):
        causes.append(invalid("metadata.generation", fresh.get("generation"), "must not be decremented"))
    if stored.get("deletionTimestamp"):
        kept = stored.get("finalizers") or ()
        added = [name for name in fresh.get("finalizers") or () if name not in kept]
        if added:
            listed = ", ".join(f'"{name}"' for name in added)
            detail = (
                "no new finalizers can be added if the object is being deleted, "
                f"found new finalizers []string{{{listed}}}"
            )
            causes.append(forbidden("metadata.finalizers", detail))
    return causes
