"""Which permissions a request needs, checked when it is applied (server/etcdserver/apply_auth.go).

This is stricter than etcd 3.5 in one point: etcd does not look into a Txn inside a Txn, this does.
"""

from __future__ import annotations

from orrery.etcd.auth.store import READ, WRITE, AuthInfo, AuthStore
from orrery.etcd.mvcc.lease import Lessor
from orrery.etcd.requests.kv import DeleteRange, Op, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseRevoke
from orrery.etcd.requests.log import Command


def check(auth: AuthStore, lessor: Lessor, asker: AuthInfo, command: Command) -> None:
    """Raises EtcdError unless the user may do this. Commands of the Auth service are checked where they are carried
    out."""
    if not auth.enabled:
        return
    match command:
        case Put():
            auth.check(asker, command.key, None, WRITE)
            _check_lease(auth, lessor, asker, command.lease)
            if command.prev_kv:
                auth.check(asker, command.key, None, READ)
        case DeleteRange(key, range_end, prev_kv):
            auth.check(asker, key, range_end, WRITE)
            if prev_kv:
                auth.check(asker, key, range_end, READ)
        case Range(key, range_end):
            auth.check(asker, key, range_end, READ)
        case Txn():
            _check_txn(auth, asker, command)
        case LeaseRevoke(id):
            _check_lease(auth, lessor, asker, id)


def _check_txn(auth: AuthStore, asker: AuthInfo, txn: Txn) -> None:
    """Both branches are checked, whichever will be taken."""
    for compare in txn.compare:
        auth.check(asker, compare.key, compare.range_end, READ)
    for op in (*txn.success, *txn.failure):
        _check_op(auth, asker, op)


def _check_op(auth: AuthStore, asker: AuthInfo, op: Op) -> None:
    match op:
        case Range(key, range_end):
            auth.check(asker, key, range_end, READ)
        case Put(key):
            auth.check(asker, key, None, WRITE)
        case DeleteRange(key, range_end, prev_kv):
            if prev_kv:
                auth.check(asker, key, range_end, READ)
            auth.check(asker, key, range_end, WRITE)
        case Txn():
            _check_txn(auth, asker, op)


def _check_lease(auth: AuthStore, lessor: Lessor, asker: AuthInfo, id: int) -> None:
    """Revoking a lease deletes its keys, so attaching a key to it or revoking it needs write permission on all of
    them."""
    lease = lessor.leases.get(id)
    for key in sorted(lease.keys) if lease is not None else ():
        auth.check(asker, key, None, WRITE)
