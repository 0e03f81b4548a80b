"""The input's objects in decoded form: without secrets, with a namespace, and in a current API version."""

from collections.abc import Sequence
from dataclasses import replace

from orrery.check.input.application import OwnApplication
from orrery.check.input.documents import GivenObject
from orrery.check.input.kinds import misspelling_in
from orrery.check.input.old_versions import RemovedVersion, converted, removed_version
from orrery.check.input.places import CoverageEntry
from orrery.check.input.redaction.redactor import Redactor
from orrery.check.input.release_namespace import guessed_namespace
from orrery.kernel import localized
from orrery.machinery.objects import Document, dig, uid_of
from orrery.machinery.resources import by_kind
from orrery.machinery.wire import StatusError
from orrery.machinery.writing import schema
from orrery.node.policies.rules import parse_policy
from orrery.run.trials.actions import key_with_kind


def in_present_version(written: Document) -> Document:
    """Returns an object without its bookkeeping, and converted if its API version has been removed."""
    obj = _without_bookkeeping(written)
    old = removed_version(obj)
    return obj if old is None else converted(obj, old.present) or obj


def with_objects(application: OwnApplication, found: Sequence[GivenObject], redactor: Redactor) -> OwnApplication:
    """Returns the application with these objects, and with whatever is wrong with them."""
    redacted = [
        (GivenObject(redactor.redacted(in_present_version(obj)), origin), removed_version(obj)) for obj, origin in found
    ]
    decoded = _decoded(application, redacted)
    if not (namespace := guessed_namespace(decoded, found)):
        return decoded
    return _decoded(replace(application, usual_namespace=namespace), redacted).assuming(localized(
        "Objects without a namespace were placed in {namespace}, because the rest of the input points there.",
        namespace=namespace,
    ))


def _decoded(
    application: OwnApplication, found: Sequence[tuple[GivenObject, RemovedVersion | None]]
) -> OwnApplication:
    """Decodes each object, which comes with the removed version that it was written in. If one is defined several
    times, the last definition is used."""
    given, invalid, unknown = dict[str, GivenObject](), dict[str, str](), dict[str, list[str]]()
    removed, earlier = dict[str, RemovedVersion](), list[tuple[str, GivenObject]]()
    for each, old in found:
        obj = {**each.document, "metadata": {**each.document["metadata"]}}
        resource, metadata = by_kind(obj["apiVersion"], obj["kind"]), obj["metadata"]
        metadata["name"] = metadata.get("name") or f"{metadata['generateName']}1"
        namespace = metadata.pop("namespace", None)
        if namespace if resource is None else resource.namespaced:
            metadata["namespace"] = str(namespace or application.usual_namespace)
        key = key_with_kind(obj)
        if key in given:
            earlier.append((key, given[key]))
            for problems in (invalid, unknown, removed):
                problems.pop(key, None)
        try:
            if resource is not None:
                obj, warnings = schema.decode(obj, obj["apiVersion"], obj["kind"], field_validation="Warn")
                if warnings and old is None and not uid_of(obj):
                    unknown[key] = [warning.split('"')[1] for warning in warnings]
                if obj["kind"] == "NetworkPolicy" and uid_of(obj):  # the API server does not validate a dump
                    parse_policy(obj)
            elif old is None and not uid_of(obj) and (misspelling := misspelling_in(obj)):
                invalid[key] = misspelling
        except StatusError as error:
            invalid[key] = error.message
        except ValueError as error:
            invalid[key] = str(error)
        if old is not None and not uid_of(obj):
            removed[key] = old
        given[key] = GivenObject(obj, each.origin)
    not_given = (*application.not_given, *(_superseded(key, each, given[key]) for key, each in earlier))
    return replace(application, given=given, invalid=invalid, unknown=unknown, removed=removed, not_given=not_given)


def _superseded(key: str, earlier: GivenObject, last: GivenObject) -> CoverageEntry:
    """Accounts for a definition that a later one with the same name replaces."""
    place = earlier.origin.place_of()
    if _compared(earlier.document) == _compared(last.document):
        reason = localized("it repeats another definition")
        return CoverageEntry(key, "irrelevant", reason, place)
    return CoverageEntry(key, "not-checked", localized(
        "it is defined more than once, and the definition at {place} was used; check each environment separately",
        place=str(last.origin.place_of()),
    ), place)


def _compared(obj: Document) -> Document:
    """Returns what tells two definitions apart. Of a Secret, only the keys matter to the check."""
    return {**obj, "data": sorted(obj.get("data") or ())} if obj["kind"] == "Secret" else obj


def _without_bookkeeping(obj: Document) -> Document:
    """Drops the managed fields and most of the status, which is large and may quote secrets."""
    metadata = {key: value for key, value in obj["metadata"].items() if key != "managedFields"}
    new = {**obj, "metadata": metadata}
    if isinstance(status := new.pop("status", None), dict) and obj["kind"] in ("Pod", "Node"):
        listed = status["conditions"] if isinstance(status.get("conditions"), list) else ()
        conditions = [each for each in listed if dig(each, "type") == "Ready"]
        new["status"] = {key: status[key] for key in ("phase", "capacity", "allocatable") if key in status}
        new["status"]["conditions"] = [{"type": "Ready", "status": str(each.get("status"))} for each in conditions]
    return new
