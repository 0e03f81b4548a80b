"""Transactions: choose the branch, check that it can be carried out, carry it out.

Each step covers the whole Txn with its inner ones: comparisons see the store as it was before, and nothing is written
until every operation is known to be possible. So a Txn is never half applied (server/etcdserver/apply.go:
compareToPath, checkRequests, applyTxn).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING, Any

from orrery.etcd import errors
from orrery.etcd.mvcc.ranges import in_range
from orrery.etcd.requests.kv import (
    Compare,
    DeleteRange,
    DeleteResponse,
    KeyValue,
    Op,
    Put,
    PutResponse,
    Range,
    RangeResponse,
    Txn,
    TxnResponse,
)

if TYPE_CHECKING:
    from orrery.etcd.mvcc.store import MvccStore

_NOTHING = KeyValue(b"", b"", 0, 0, 0)
_FIELDS = {"mod": "mod_revision", "create": "create_revision", "version": "version", "value": "value", "lease": "lease"}


def any_lease(id: int) -> bool:
    """For a store without leases."""
    return True


def holds(compare: Compare, kvs: Sequence[KeyValue]) -> bool:
    """Whether a comparison holds for all of `kvs`. A missing key counts as zeros and has no value."""
    if not kvs:
        return compare.target != "value" and _compared(compare, _NOTHING)
    return _compared(compare, kvs[0]) if len(kvs) == 1 else all(_compared(compare, kv) for kv in kvs)


def _compared(compare: Compare, kv: KeyValue) -> bool:
    actual: Any = getattr(kv, _FIELDS[compare.target])
    match compare.op:
        case "=":
            return bool(actual == compare.operand)
        case "!=":
            return bool(actual != compare.operand)
        case "<":
            return bool(actual < compare.operand)
        case _:
            return bool(actual > compare.operand)


def path_of(store: MvccStore, request: Txn) -> list[bool]:
    """Which branch of the Txn, and of each inner Txn on the way, is taken, in order."""
    succeeded = all(map(store.holds, request.compare))
    path = [succeeded]
    for op in request.success if succeeded else request.failure:
        if isinstance(op, Txn):
            path += path_of(store, op)
    return path


def plain_put(store: MvccStore, request: Txn) -> Put | None:
    """The only operation of the Txn's path, if it is a put that cannot fail: nearly every write of an API server."""
    if len(request.success) == 1:
        op = request.success[0]
        if type(op) is Put and not op.lease and not _keeps(op) and all(map(store.holds, request.compare)):
            return op
    return None


def check(store: MvccStore, request: Txn, path: Iterator[bool], lease_exists: Callable[[int], bool]) -> None:
    """Raises EtcdError if an operation on the path is impossible: puts are checked first, then ranges.

    Finally refuses a put that keeps the value of a key that the Txn deletes before it. A real etcd crashes on this.
    """
    ops = list(_on(request, path))
    for op in ops:
        if isinstance(op, Put):
            check_put(store, op)
            if op.lease and not lease_exists(op.lease):
                raise errors.lease_not_found()
    for op in ops:
        if isinstance(op, Range):
            store.readable(op.revision)
    deletes: list[DeleteRange] = []
    for op in ops:
        if isinstance(op, DeleteRange):
            deletes.append(op)
        elif isinstance(op, Put) and _keeps(op) and any(in_range(op.key, gone.key, gone.range_end) for gone in deletes):
            raise errors.key_not_found()


def _on(request: Txn, path: Iterator[bool]) -> Iterator[Op]:
    """All operations on the path except the Txns themselves."""
    for op in request.success if next(path) else request.failure:
        if isinstance(op, Txn):
            yield from _on(op, path)
        else:
            yield op


def check_put(store: MvccStore, op: Put) -> None:
    """Raises EtcdError if a put keeps a value or lease that does not exist."""
    if _keeps(op) and store.get(op.key) is None:
        raise errors.key_not_found()


def _keeps(op: Put) -> bool:
    return op.ignore_value or op.ignore_lease


def carry_out(store: MvccStore, request: Txn, path: Iterator[bool]) -> TxnResponse:
    """Carry out the branches on the path as a part of the current write. As in etcd, the responses of inner Txns have
    no revision."""
    succeeded = next(path)
    responses: list[RangeResponse | PutResponse | DeleteResponse | TxnResponse] = []
    for op in request.success if succeeded else request.failure:
        if isinstance(op, Put):
            responses.append(store.write(op))
        elif isinstance(op, DeleteRange):
            responses.append(store.erase(op))
        elif isinstance(op, Range):
            responses.append(store.range(op))
        else:
            responses.append(carry_out(store, op, path))
    return TxnResponse(succeeded, tuple(responses), 0)
