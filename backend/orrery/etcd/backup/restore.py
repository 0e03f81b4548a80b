"""Converts between a member's state machine and the contents of a database file.

A restored cluster keeps its keys, revisions, versions and leases, but none of its members.
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.etcd.auth.store import AuthStore, EtcdUser, Role
from orrery.etcd.backup.snapshot_file import DatabaseContents
from orrery.etcd.disk.schema import StoredLease, StoredRole, StoredUser
from orrery.etcd.mvcc.lease import Lessor
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.cluster import Member


def contents_of(machine: StateMachine, *, index: int, term: int, members: Sequence[Member]) -> DatabaseContents:
    """The contents of a member's database after applying the log up to `index`."""
    store, auth = machine.store, machine.auth
    return DatabaseContents(
        versions=tuple(store.versions()),
        revision=store.revision,
        compacted=store.compacted,
        leases=[StoredLease(lease.id, lease.ttl_s, lease.remaining_s) for lease in machine.lessor.leases.values()],
        consistent_index=index,
        term=term,
        members=members,
        auth_enabled=auth.enabled,
        auth_revision=auth.revision,
        users=[StoredUser(one.name, one.password.encode(), one.roles, one.no_password) for one in auth.users.values()],
        roles=[StoredRole(role.name, role.permissions) for role in auth.roles.values()],
    )


def machine_of(contents: DatabaseContents) -> StateMachine:
    """The state machine from the contents of a database."""
    machine = StateMachine()
    store = machine.store = _store_of(contents)
    holders: dict[int, dict[bytes, bool]] = {lease.id: {} for lease in contents.leases}
    for version in contents.versions:
        kv = store.get(version.kv.key)
        if kv is not None and kv.lease in holders:
            holders[kv.lease][kv.key] = True
    machine.lessor = Lessor.load(
        [[lease.id, lease.ttl_s, sorted(holders[lease.id]), lease.remaining_s] for lease in contents.leases]
    )
    machine.auth = _auth_of(contents)
    return machine


def _auth_of(contents: DatabaseContents) -> AuthStore:
    """Password hashes are copied as they are. Those of a real etcd (bcrypt) do not work here, and these do not work
    there."""
    auth = AuthStore()
    auth.enabled, auth.revision = contents.auth_enabled, contents.auth_revision
    for user in contents.users:
        password = user.password.decode("latin-1")
        auth.users[user.name] = EtcdUser(user.name, password, tuple(user.roles), user.no_password)
    for role in contents.roles:
        auth.roles[role.name] = Role(role.name, tuple(role.permissions))
    return auth


def _store_of(contents: DatabaseContents) -> MvccStore:
    if contents.scheduled <= contents.compacted:
        return MvccStore.of(contents.revision, contents.compacted, contents.versions)
    base = [version for version in contents.versions if version.main <= contents.scheduled]
    store = MvccStore.of(max(base[-1].main if base else 1, contents.compacted), contents.compacted, base)
    if store.revision > store.compacted:
        store.compact(store.revision)
    survivors = [version for version in store.versions() if not version.tombstone]
    later = contents.versions[len(base) :]
    return MvccStore.of(contents.revision, contents.scheduled, [*survivors, *later])
