"""Leases, and the validation of requests."""

from __future__ import annotations

import pytest
from etcd_cluster import Cluster

from orrery.cluster.document import Field
from orrery.cluster.etcd_flags import EtcdFlags, read_flags
from orrery.etcd.errors import EtcdError
from orrery.etcd.mvcc.lease import Lessor
from orrery.etcd.mvcc.ranges import in_range
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.requests.kv import Compare, DeleteRange, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseCheckpoint, LeaseGrant, LeaseRevoke
from orrery.etcd.requests.log import Command, InternalRaftRequest, pack, summary, unpack
from orrery.etcd.server.request_validation import check
from orrery.kernel import MILLISECOND, SECOND


@pytest.mark.parametrize(
    ("heartbeat_ms", "election_ms", "ttl_s"), [(100, 1000, 2), (100, 500, 1), (100, 2000, 3), (1000, 5000, 7)]
)
def test_the_minimum_ttl_follows_the_election_timeout(heartbeat_ms: int, election_ms: int, ttl_s: int) -> None:
    cluster = Cluster(members=1, heartbeat_ns=heartbeat_ms * MILLISECOND, election_ns=election_ms * MILLISECOND)
    leader = cluster.wait_for_leader()
    assert [cluster.ask(leader, LeaseGrant(0, asked_s)).ttl_s for asked_s in (-1, 1, 8)] == [ttl_s, ttl_s, 8]


@pytest.mark.parametrize(("options", "recorded_s"), [({}, 0), ({"lease_checkpoints": True}, 700)])
def test_lease_checkpoints_are_only_written_with_their_feature_gate(options: dict[str, bool], recorded_s: int) -> None:
    cluster = Cluster(members=1, **options)
    leader = cluster.wait_for_leader()
    cluster.ask(leader, LeaseGrant(7, 1000))
    cluster.wait(302)
    assert cluster.members[leader].machine.lessor.leases[7].remaining_s == recorded_s


def test_the_feature_gate_for_lease_checkpoints_is_read_and_shown() -> None:
    gates = "InitialCorruptCheck=true,LeaseCheckpoint=true"
    flags = read_flags({"feature-gates": Field(gates, 1, "etcd")}, EtcdFlags())
    assert flags.lease_checkpoints and flags.arguments()["feature-gates"] == gates
    assert not read_flags({}, EtcdFlags()).lease_checkpoints


def test_a_lease_that_exists_cannot_be_granted_again() -> None:
    lessor = Lessor()
    lessor.grant(1, 10, 0)
    with pytest.raises(EtcdError, match="etcdserver: lease already exists"):
        lessor.grant(1, 10, 0)


def primary() -> Lessor:
    lessor = Lessor()
    lessor.promote(0, 0)
    return lessor


def test_a_lease_needs_an_id_and_a_ttl_within_the_limit() -> None:
    with pytest.raises(EtcdError, match="etcdserver: requested lease not found"):
        Lessor().grant(0, 10, 0)
    with pytest.raises(EtcdError, match="etcdserver: too large lease TTL"):
        Lessor().grant(1, 9_000_000_001, 0)


def test_the_primary_reports_an_expired_lease_again_only_after_a_pause() -> None:
    lessor = Lessor()
    lessor.grant(1, 10, 0)
    lessor.promote(5 * SECOND, SECOND)
    assert lessor.expired(15 * SECOND, SECOND) == []
    assert lessor.expired(16 * SECOND, SECOND) == [1]
    assert lessor.expired(16 * SECOND, SECOND) == []
    assert lessor.expired(17 * SECOND, SECOND) == [1]


def test_renewing_a_lease_restores_its_full_ttl() -> None:
    lessor = primary()
    lessor.grant(1, 10, 0)
    assert lessor.renew(1, 9 * SECOND) == 10
    assert lessor.expired(18 * SECOND, SECOND) == []
    assert lessor.renew(2, 0) == 0


def test_an_expired_lease_cannot_be_renewed_even_before_it_is_revoked() -> None:
    lessor = primary()
    lessor.grant(1, 10, 0)
    assert lessor.renew(1, 10 * SECOND) == 0


def test_a_new_leader_continues_a_long_lease_from_its_last_checkpoint() -> None:
    old, new = StateMachine(), StateMachine()
    old.lessor.promote(0, 0)
    for machine in (old, new):
        machine.apply(LeaseGrant(1, 1000), 0)
        machine.apply(LeaseGrant(2, 60), 0)  # too short for a checkpoint
    assert old.lessor.due_checkpoints(299 * SECOND) is None
    checkpoint = old.lessor.due_checkpoints(300 * SECOND)
    assert checkpoint == LeaseCheckpoint(((1, 700),))
    for machine in (old, new):
        machine.apply(checkpoint, 300 * SECOND)
    assert old.image().data == new.image().data
    assert old.lessor.due_checkpoints(599 * SECOND) is None
    assert old.lessor.due_checkpoints(600 * SECOND) == LeaseCheckpoint(((1, 400),))
    again = StateMachine()
    again.restore(new.image())
    again.lessor.promote(700 * SECOND, SECOND)
    assert again.lessor.remaining_s(1, 700 * SECOND) == 701
    assert again.lessor.remaining_s(2, 700 * SECOND) == 61


def test_renewing_a_lease_resets_its_checkpoint_through_the_log() -> None:
    machine = StateMachine()
    machine.lessor.promote(0, 0)
    machine.apply(LeaseGrant(1, 1000), 0)
    assert machine.lessor.outdated(1) is None
    machine.apply(LeaseCheckpoint(((1, 700), (9, 5))), 0)
    outdated = machine.lessor.outdated(1)
    assert outdated == LeaseCheckpoint(((1, 0),))
    machine.apply(outdated, 0)
    assert machine.lessor.outdated(1) is None
    assert machine.lessor.renew(1, 10 * SECOND) == 1000


def test_a_new_leader_spreads_the_expiry_of_many_leases() -> None:
    lessor = Lessor()
    for id in range(1, 3001):
        lessor.grant(id, 10, 0)
    lessor.promote(0, 0)
    assert len(lessor.expired(10 * SECOND, SECOND)) == 500  # half a second's worth of revocations
    ends = [lease.expires_ns for lease in lessor.leases.values()]
    assert min(ends) == 10 * SECOND and max(ends) > 12 * SECOND


def test_revoking_a_lease_deletes_its_keys_in_one_revision() -> None:
    machine = StateMachine()
    machine.apply(LeaseGrant(7, 10), 0)
    machine.apply(Put(b"b", b"", 7), 0)
    machine.apply(Put(b"a", b"", 7), 0)
    machine.apply(Put(b"c", b"", 7), 0)
    machine.apply(Put(b"c", b""), 0)  # it no longer belongs to the lease
    applied = machine.apply(LeaseRevoke(7), 0)
    assert [event.kv.key for event in applied.events] == [b"a", b"b"]
    assert machine.store.get(b"c") is not None


def test_a_put_with_an_unknown_lease_fails() -> None:
    applied = StateMachine().apply(Put(b"a", b"", 9), 0)
    assert applied.error is not None
    assert applied.error.message == "etcdserver: requested lease not found"


def test_a_state_machine_restored_from_its_image_is_the_same() -> None:
    machine, again = StateMachine(), StateMachine()
    machine.apply(LeaseGrant(7, 10), 0)
    machine.apply(Put(b"a", b"x", 7), 0)
    again.restore(machine.image())
    assert again.image().data == machine.image().data
    assert again.lessor.leases[7].keys == {b"a": True}


@pytest.mark.parametrize(
    ("command", "message"),
    [
        (Put(b"", b""), "etcdserver: key is not provided"),
        (Put(b"a", b"x" * 1536 * 1024), "etcdserver: request is too large"),
        (Txn((), (Put(b"a", b""), Put(b"a", b"")), ()), "etcdserver: duplicate key given in txn request"),
        (Txn((), (Put(b"a", b""), DeleteRange(b"a", b"c")), ()), "etcdserver: duplicate key given in txn request"),
        (Txn((), (Range(b"a"),) * 129, ()), "etcdserver: too many operations in txn request"),
        (Txn((Compare(b"", "mod", "=", 0),), (), ()), "etcdserver: key is not provided"),
    ],
)
def test_invalid_requests_are_refused_before_they_enter_the_log(command: Command, message: str) -> None:
    with pytest.raises(EtcdError) as error:
        check(command)
    assert error.value.message == message


def test_a_valid_txn_passes_validation() -> None:
    check(Txn((), (Put(b"a", b""), DeleteRange(b"b", b"c"), Range(b"a")), (Put(b"a", b""),)))


def test_range_ends_mean_the_same_as_in_etcd() -> None:
    assert in_range(b"a", b"a", None) and not in_range(b"ab", b"a", None)
    assert in_range(b"ab", b"a", b"b") and not in_range(b"b", b"a", b"b")
    assert in_range(b"zzz", b"a", b"\0") and not in_range(b"A", b"a", b"\0")


def test_a_request_can_be_serialized_and_parsed() -> None:
    txn = Txn((Compare(b"k", "value", "=", b"\xff"),), (Put(b"k", b"\x00", 3), Range(b"k", b"l")), (DeleteRange(b"k"),))
    for command in (txn, Put(b"a", b"b"), LeaseGrant(1, 2), LeaseRevoke(1)):
        request = InternalRaftRequest("m.1.2", command, True)
        assert unpack(pack(request)) == request
    assert unpack(pack(None)) is None


def test_a_request_has_a_readable_summary() -> None:
    txn = Txn((), (Put(b"/registry/pods/default/web", b""), Range(b"x")), ())
    assert summary(InternalRaftRequest("", txn)) == "txn put /registry/pods/default/web"
    assert summary(None) == "no-op"
