"""The store compared with the simplest correct one: a list of dictionaries, one for each revision.

After any operations in any order, every revision can be read as it was, a refused operation changes nothing, watched
events turn an old state into the newest one, and a store restored from its records is the same.
"""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.etcd.auth.store import AuthInfo
from orrery.etcd.errors import EtcdError
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.auth import (
    AuthEnable,
    AuthRoleAdd,
    AuthRoleGrantPermission,
    AuthUserAdd,
    AuthUserGrantRole,
    Permission,
)
from orrery.etcd.requests.header import Secret
from orrery.etcd.requests.kv import FROM_KEY, Compaction, Compare, DeleteRange, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseGrant, LeaseRevoke
from orrery.etcd.server.request_validation import check

pytestmark = pytest.mark.integration

KEYS = st.sampled_from([b"a", b"b", b"b/1", b"b/2", b"c"])
ENDS = st.sampled_from([None, None, b"b", b"b0", b"d", FROM_KEY])
REVISIONS = st.integers(-1, 14)
PUTS = st.builds(
    Put, KEYS, st.binary(max_size=2), st.sampled_from([0, 0, 7, 8]), st.booleans(),
    ignore_lease=st.just(False), ignore_value=st.just(False),
) | st.builds(Put, KEYS, st.just(b""), ignore_value=st.just(True))
DELETES = st.builds(DeleteRange, KEYS, ENDS, st.booleans())
RANGES = st.builds(Range, KEYS, ENDS, revision=REVISIONS, limit=st.integers(0, 3))
TARGETS = st.sampled_from(["mod", "version"])
COMPARES = st.builds(Compare, KEYS, TARGETS, st.sampled_from("<=>"), st.integers(0, 6), ENDS)


def txns(parts: Any) -> Any:
    ops = st.lists(parts, max_size=3).map(tuple)
    return st.builds(Txn, st.lists(COMPARES, max_size=1).map(tuple), ops, ops)


TXNS = txns(PUTS | DELETES | RANGES | txns(PUTS | DELETES | RANGES))
LEASES = st.builds(LeaseGrant, st.sampled_from([7, 8]), st.just(60)) | st.builds(LeaseRevoke, st.sampled_from([7, 8]))
COMMANDS = PUTS | DELETES | TXNS | LEASES | st.builds(Compaction, st.integers(1, 14))

State = dict[bytes, tuple[bytes, int, int, int]]  # value, created, modified, version


def state_of(store: MvccStore, revision: int = 0) -> State:
    kvs = store.range(Range(FROM_KEY, FROM_KEY, revision=revision)).kvs
    return {kv.key: (kv.value, kv.create_revision, kv.mod_revision, kv.version) for kv in kvs}


def do(machine: StateMachine, command: Any, **how: Any) -> bool:
    """Whether the operation was carried out."""
    try:
        check(command)
    except EtcdError:
        return False
    return machine.apply(command, 0, **how).error is None


@given(st.lists(COMMANDS, max_size=20))
@settings(max_examples=75, deadline=None, derandomize=True)
def test_every_revision_reads_as_it_was_until_it_is_compacted(commands: list[Any]) -> None:
    machine = StateMachine()
    store = machine.store
    past = {1: state_of(store)}
    for command in commands:
        before, image = store.revision, machine.image().data
        if not do(machine, command):
            assert machine.image().data == image  # a refused operation changes nothing
        assert store.revision - before in (0, 1)
        past.setdefault(store.revision, state_of(store))
        assert state_of(store) == past[store.revision]
        for revision, state in past.items():
            if revision >= store.compacted:
                assert state_of(store, revision) == state


@given(st.lists(COMMANDS, max_size=20), st.integers(1, 15))
@settings(max_examples=75, deadline=None, derandomize=True)
def test_watched_events_turn_an_old_state_into_the_newest(
    commands: list[Any], start: int
) -> None:
    machine = StateMachine()
    store = machine.store
    past = {1: state_of(store)}
    for command in commands:
        do(machine, command)
        past.setdefault(store.revision, state_of(store))
    start = max(min(start, store.revision), store.compacted, 1)
    state = dict(past[start])
    last = (start, -1)
    for number, events in enumerate(store.revisions_from(start + 1), start=start + 1):
        assert events  # no revision is empty
        for place, event in enumerate(events):
            assert (event.kv.mod_revision, place) > last
            last = (event.kv.mod_revision, place)
            assert event.kv.mod_revision == number
            if event.type == "PUT":
                kv = event.kv
                state[kv.key] = (kv.value, kv.create_revision, kv.mod_revision, kv.version)
            else:
                state.pop(event.kv.key, None)
    assert state == state_of(store)


@given(st.lists(COMMANDS, max_size=20), st.lists(COMMANDS, max_size=8))
@settings(max_examples=50, deadline=None, derandomize=True)
def test_a_restored_state_machine_behaves_like_the_original(commands: list[Any], more: list[Any]) -> None:
    one, other = StateMachine(), StateMachine()
    for command in commands:
        do(one, command)
    other.restore(one.image())
    for command in more:
        assert do(one, command) == do(other, command)
        assert one.store.hash() == other.store.hash()
    assert one.image().data == other.image().data
    again = MvccStore.of(one.store.revision, one.store.compacted, one.store.versions())
    assert again.dump() == one.store.dump()


@given(st.lists(COMMANDS, max_size=25))
@settings(max_examples=50, deadline=None, derandomize=True)
def test_a_user_changes_only_the_keys_it_has_permission_for(commands: list[Any]) -> None:
    machine = StateMachine()
    for setup in (
        AuthUserAdd("root", hashed_password=Secret("x")),
        AuthUserGrantRole("root", "root"),
        AuthUserAdd("ann", no_password=True),
        AuthRoleAdd("some"),
        AuthRoleGrantPermission("some", Permission("READWRITE", b"b", b"b0")),
        AuthUserGrantRole("ann", "some"),
        AuthEnable(),
    ):
        assert machine.apply(setup, 0, asker=AuthInfo("root", machine.auth.revision)).error is None
    ann, root = AuthInfo("ann", machine.auth.revision), AuthInfo("root", machine.auth.revision)
    for key in (b"a", b"b", b"c"):
        assert do(machine, Put(key, b"root's"), asker=root)
    for command in commands:
        if not isinstance(command, Compaction):
            do(machine, command, asker=ann)
    state = state_of(machine.store)
    assert state[b"a"][0] == state[b"c"][0] == b"root's"
