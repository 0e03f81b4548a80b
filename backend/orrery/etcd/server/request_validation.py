"""Refuses invalid requests before they reach the log (server/etcdserver/api/v3rpc/key.go)."""

from __future__ import annotations

from collections.abc import Iterable

from orrery.etcd import errors
from orrery.etcd.mvcc.ranges import in_range
from orrery.etcd.requests.kv import FROM_KEY, DeleteRange, Op, Put, Range, Txn
from orrery.etcd.requests.log import Command

MAX_REQUEST_BYTES = 1536 * 1024  # --max-request-bytes
MAX_TXN_OPS = 128  # --max-txn-ops


def check(command: Command) -> None:
    """Raises EtcdError if the command is invalid, such as a transaction with too many operations."""
    if isinstance(command, Txn):
        _check_txn(command, MAX_TXN_OPS)
        for ops in (command.success, command.failure):
            if len(ops) > 1 or (ops and isinstance(ops[0], Txn)):
                _check_intervals(ops)
    elif isinstance(command, (Range, Put, DeleteRange)):
        _check_op(command, 0)
    if size_bytes(command) > MAX_REQUEST_BYTES:
        raise errors.too_large()


def _check_txn(txn: Txn, most: int) -> None:
    """`most` is the number of operations allowed on this level; inner Txns may use what is left."""
    count = max(len(txn.compare), len(txn.success), len(txn.failure))
    if count > most:
        raise errors.too_many_operations()
    for compare in txn.compare:
        if not compare.key:
            raise errors.empty_key()
    for op in (*txn.success, *txn.failure):
        _check_op(op, most - count)


def _check_op(op: Op, most: int) -> None:
    if type(op) is Txn:
        _check_txn(op, most)
        return
    if not op.key:  # type: ignore[union-attr]  # it is no Txn
        raise errors.empty_key()
    if type(op) is Put:
        if op.ignore_value and op.value:
            raise errors.value_provided()
        if op.ignore_lease and op.lease:
            raise errors.lease_provided()


_Puts = dict[bytes, bool]
_Deletes = list[DeleteRange]


def _check_intervals(ops: Iterable[Op]) -> tuple[_Puts, _Deletes]:
    """No key may be put twice, or put and deleted, on any path. The two branches of an inner Txn exclude each other and
    may put the same key. As in etcd, deletes without an end are not checked."""
    deletes = [op for op in ops if isinstance(op, DeleteRange)]
    puts: _Puts = {}
    for op in ops:
        if isinstance(op, Txn):
            then_puts, then_deletes = _check_intervals(op.success)
            else_puts, else_deletes = _check_intervals(op.failure)
            for key in then_puts:
                if key in puts:
                    raise errors.duplicate_key()
            for key in else_puts:
                if key in puts and key not in then_puts:
                    raise errors.duplicate_key()
            _check_overlap({**then_puts, **else_puts}, deletes)
            puts |= then_puts | else_puts
            deletes += then_deletes + else_deletes
    for op in ops:
        if isinstance(op, Put):
            if op.key in puts:
                raise errors.duplicate_key()
            _check_overlap({op.key: True}, deletes)
            puts[op.key] = True
    return puts, deletes


def _check_overlap(puts: _Puts, deletes: _Deletes) -> None:
    for key in puts if deletes else ():
        if any(op.range_end != FROM_KEY and in_range(key, op.key, op.range_end) for op in deletes):
            raise errors.duplicate_key()


def size_bytes(command: Command) -> int:
    """Roughly the size of the request in bytes."""
    if isinstance(command, Put):
        return len(command.key) + len(command.value)
    if not isinstance(command, Txn):
        return 0
    size = 0
    for op in (*command.success, *command.failure):
        if type(op) is Put:
            size += len(op.key) + len(op.value)
        elif type(op) is Txn:
            size += size_bytes(op)
    return size
