"""The ``apiVersion``, ``kind`` and ``metadata`` of an object within a custom resource."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.definitions import META, reference_to
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, invalid, required
from orrery.machinery.validation.metadata import annotation_causes
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.schema import Walk, WrongType

_METADATA = reference_to(META + "ObjectMeta")


def known_metadata(given: Any, path: str, unknown: list[str]) -> Any:
    """Metadata without unknown fields, whose paths are added to ``unknown``. Malformed metadata stays as it is."""
    walk = Walk()
    try:
        known = walk.value(given, _METADATA, path, "", "")
    except WrongType:
        return given
    unknown += [problem.split('"')[1] for problem in walk.unknown]
    return known


def problems(obj: Mapping[str, Any], path: str) -> Iterator[StatusCause]:
    """What is wrong with these three fields."""
    start = f"{path}." if path else ""
    for field in ("apiVersion", "kind"):
        text = obj.get(field)
        if field not in obj:
            yield required(start + field)
        elif not isinstance(text, str):
            yield invalid(start + field, text, "must be a string")
        elif not text:
            yield invalid(start + field, text, "must not be empty")
        elif field == "apiVersion" and text.count("/") > 1:
            yield invalid(start + field, text, f"unexpected GroupVersion string: {text}")
        elif field == "kind" and (wrong := names.dns_1035(text.lower())):
            yield invalid(start + field, text, f"may have mixed case, but should otherwise match: {','.join(wrong)}")
    if obj.get("metadata") is not None:
        yield from _metadata(obj["metadata"], f"{start}metadata")


def _metadata(given: Any, path: str) -> list[StatusCause]:
    try:
        metadata = Walk().value(given, _METADATA, path, "", "")
    except WrongType as error:
        return [invalid(path, given, str(error))]
    causes: list[StatusCause] = []
    for field, rule in (("name", names.path_segment), ("namespace", names.label)):
        causes += by_rule(f"{path}.{field}", metadata[field], rule) if metadata.get(field) else []
    causes += names.labels(f"{path}.labels", metadata.get("labels"))
    return causes + annotation_causes(metadata.get("annotations") or {}, f"{path}.annotations")
