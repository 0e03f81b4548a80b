"""Specs of Pods that were seen before.

Pods of one template have the same spec, byte for byte. The API server keeps one copy for all of them, and remembers
what was computed from it. Nobody may change such a copy.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any

import orjson

from orrery.machinery.objects import Document

MAX_SPECS = 1_000
LONGEST = 32 * 1024  # bytes of JSON; longer specs are not kept

_by_json: dict[bytes, Document] = {}
_results: dict[int, dict[object, Any]] = {}  # by the identity of the kept copies


def shared(spec: Document) -> Document:
    """The kept copy of an equal spec; the given one if it cannot be kept."""
    if id(spec) in _results:
        return spec
    try:
        text = orjson.dumps(spec)
    except TypeError:  # numbers beyond 64 bits
        return spec
    found = _by_json.get(text)
    if found is None:
        if len(text) > LONGEST:
            return spec
        if len(_by_json) >= MAX_SPECS:
            forget()
        found = _by_json[b"".join((text, b""))] = orjson.loads(text)
        _results[id(found)] = {}
    return found


def with_shared(pod: Document) -> Document:
    """The Pod with the kept copy of its spec."""
    spec = pod.get("spec")
    return {**pod, "spec": shared(spec)} if spec and id(spec) not in _results else pod


def results_of(spec: Document) -> dict[object, Any]:
    """What was computed from a kept copy, by any key; of another spec nothing is remembered."""
    return _results.get(id(spec)) or {}


def once[T](compute: Callable[[Document], T]) -> Callable[[Document], T]:
    """Remembers the results of a function for the kept copies."""

    @wraps(compute)
    def remembered(spec: Document) -> T:
        results = _results.get(id(spec))
        if results is None:
            return compute(spec)
        if compute not in results:
            results[compute] = compute(spec)
        found: T = results[compute]
        return found

    return remembered


def forget() -> None:
    """Drops everything that is kept."""
    _by_json.clear()
    _results.clear()


def check() -> None:
    """Raises AssertionError if a kept copy has been changed (for tests)."""
    for text, spec in _by_json.items():
        if orjson.dumps(spec) != text:
            raise AssertionError(f"a spec that Pods share has been changed: {text.decode()} is now {spec}")
