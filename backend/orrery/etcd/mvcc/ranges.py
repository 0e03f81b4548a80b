"""Which keys are in a range, and the sorting and revision filters of a Range request (server/etcdserver/apply.go).

As in etcd, `count` ignores the revision filters; and sorting by a target other than the key is ascending by default,
but is applied after the limit.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from orrery.etcd.requests.kv import FROM_KEY, KeyValue, Range

_TARGETS: dict[str, Callable[[KeyValue], Any]] = {
    "key": lambda kv: kv.key,
    "version": lambda kv: kv.version,
    "create": lambda kv: kv.create_revision,
    "mod": lambda kv: kv.mod_revision,
    "value": lambda kv: kv.value,
}


def in_range(key: bytes, start: bytes, range_end: bytes | None) -> bool:
    """Whether `key` is in a range of a request."""
    if not range_end:
        return key == start
    return key >= start and (range_end == FROM_KEY or key < range_end)


def is_arranged(request: Range) -> bool:
    """Whether the result differs from the keys in their order."""
    return (
        request.sort_order != "none"
        or request.sort_target != "key"
        or request.min_mod_revision != 0
        or request.max_mod_revision != 0
        or request.min_create_revision != 0
        or request.max_create_revision != 0
    )


def filtered_and_sorted(kvs: Iterable[KeyValue], request: Range) -> list[KeyValue]:
    """The keys that pass the revision filters, in the requested order."""
    bounded = (
        request.min_mod_revision or request.max_mod_revision
        or request.min_create_revision or request.max_create_revision
    )
    found = list(kvs)
    if request.limit > 0 and request.sort_order == "none" and not bounded:
        found = found[: request.limit + 1]
    if bounded:
        found = [kv for kv in found if _within(kv, request)]
    if request.sort_order != "none" or request.sort_target != "key":
        found.sort(key=_TARGETS[request.sort_target], reverse=request.sort_order == "descend")
    return found


def _within(kv: KeyValue, request: Range) -> bool:
    return (
        (not request.max_mod_revision or kv.mod_revision <= request.max_mod_revision)
        and (not request.min_mod_revision or kv.mod_revision >= request.min_mod_revision)
        and (not request.max_create_revision or kv.create_revision <= request.max_create_revision)
        and (not request.min_create_revision or kv.create_revision >= request.min_create_revision)
    )
