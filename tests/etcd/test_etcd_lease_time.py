"""The exact times of leases: expiry, checkpoints and spreading at the lessor, and questions at any member."""

from __future__ import annotations

from collections import Counter
from itertools import pairwise

import pytest
from etcd_cluster import Cluster

from orrery.etcd.errors import EtcdError
from orrery.etcd.mvcc.lease import Lease, Lessor, min_ttl_s
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.requests.kv import Put
from orrery.etcd.requests.lease import LeaseCheckpoint, LeaseGrant, LeaseKeepAlive, LeaseRevoke, LeaseTimeToLive
from orrery.kernel import MILLISECOND, SECOND, MessageSent
from orrery.raft.timing import RaftTiming


def lessor_with(*ttls_s: int, at_ns: int = 0) -> Lessor:
    """A primary lessor; the ids begin with 1."""
    lessor = Lessor()
    lessor.promote(0, 0)
    for id, ttl_s in enumerate(ttls_s, start=1):
        lessor.grant(id, ttl_s, at_ns)
    return lessor


def test_the_limits_of_ids_and_ttls_are_etcds() -> None:
    assert Lessor().grant(-1, 9_000_000_000, 5) == Lease(-1, 9_000_000_000, 0, {}, 0, 0)
    timings = (RaftTiming(1000 * MILLISECOND, 5999 * MILLISECOND), RaftTiming(1, 10), RaftTiming(SECOND, SECOND // 2))
    assert [min_ttl_s(timing) for timing in timings] == [7, 1, 1]


def test_a_lease_ends_exactly_its_ttl_after_its_grant_or_renewal() -> None:
    lessor = lessor_with(10, 7, 7, at_ns=3 * SECOND)
    assert lessor.by_expiry() == (2, 3, 1)
    assert [lessor.remaining_s(1, at_ns) for at_ns in (3 * SECOND, 3 * SECOND + 1, 20 * SECOND)] == [10, 9, 0]
    assert lessor.remaining_s(4, 0) == -1
    assert lessor.expired(10 * SECOND - 1, SECOND) == []
    assert lessor.renew(3, 10 * SECOND - 1) == 7 and lessor.renew(2, 11 * SECOND) == 0
    assert lessor.expired(10 * SECOND, 60 * SECOND) == [2]
    assert lessor.expired(17 * SECOND - 2, 60 * SECOND) == [1]
    assert lessor.expired(17 * SECOND - 1, 60 * SECOND) == [3]
    assert lessor.expired(72 * SECOND, 60 * SECOND) == [2]


def test_a_former_primary_forgets_all_times() -> None:
    lessor = lessor_with(1000)
    lessor.demote()
    assert not lessor.primary and lessor.leases[1] == Lease(1, 1000)
    lessor.checkpoint(LeaseCheckpoint(((1, 700),)), 0)
    assert lessor.leases[1] == Lease(1, 1000, remaining_s=700) == Lessor.load(lessor.dump()).leases[1]


def test_checkpoints_are_for_leases_with_more_than_five_minutes_left_and_round_up() -> None:
    lessor = lessor_with(300, 301, 1000, at_ns=7 * SECOND)
    assert [lease.checkpoint_ns for lease in lessor.leases.values()] == [0, 307 * SECOND, 307 * SECOND]
    assert lessor.due_checkpoints(307 * SECOND - 1) is None
    assert lessor.due_checkpoints(307 * SECOND + 1) == LeaseCheckpoint(((2, 1), (3, 700)))
    assert lessor.due_checkpoints(308 * SECOND) is None and lessor.leases[3].checkpoint_ns == 0
    assert lessor_with(301).due_checkpoints(301 * SECOND) is None, "it has expired"
    assert lessor_with(301).due_checkpoints(309 * SECOND) is None
    for extend_s in (300, 301):
        lessor.promote(0, extend_s * SECOND)
        assert lessor.due_checkpoints(300 * SECOND) is None, "it has its whole time left"


def test_one_entry_has_at_most_1000_checkpoints() -> None:
    lessor = lessor_with(*[1000] * 1001)
    assert [len(lessor.due_checkpoints(300 * SECOND).remaining) for _ in range(2)] == [1000, 1]


@pytest.mark.parametrize(("count", "delayed"), [(999, 0), (1000, 250), (1001, 251)])
def test_from_1000_leases_on_only_750_expire_in_the_same_second(count: int, delayed: int) -> None:
    lessor = lessor_with(*[10] * count)
    lessor.promote(3 * SECOND, 5 * SECOND)
    delays_ns = [lease.expires_ns - 18 * SECOND for lease in lessor.leases.values()]
    assert delays_ns == [0] * (count - delayed) + [SECOND * number // 750 for number in range(751, 751 + delayed)]


def test_each_second_of_expiries_is_spread_by_itself() -> None:
    lessor = lessor_with(*[10] * 750, 11, *[13] * 750, 14, *[16] * 750)
    lessor.promote(0, 0)
    late_ns = SECOND * 751 // 750
    assert Counter(lease.expires_ns for lease in lessor.leases.values()) == {
        10 * SECOND: 750, 10 * SECOND + late_ns: 1, 13 * SECOND: 750, 13 * SECOND + late_ns: 1, 16 * SECOND: 750,
    }


def test_the_state_machine_answers_lease_commands_and_moves_keys_between_leases() -> None:
    machine = StateMachine()
    commands = (LeaseGrant(1, 9), LeaseGrant(2, 9), Put(b"a", b"", 1), Put(b"a", b"", 2), Put(b"b", b"", 2))
    for command in (*commands, Put(b"b", b"", 1)):
        machine.apply(command, 0)
    assert [list(lease.keys) for lease in machine.lessor.leases.values()] == [[b"b"], [b"a"]]
    answers = [machine.apply(command, 0).response for command in (LeaseRevoke(2), LeaseCheckpoint(()))]
    assert [(answer.id, answer.ttl_s, answer.revision) for answer in answers] == [(2, 0, 6), (0, 0, 6)]
    assert machine.apply(LeaseRevoke(2), 0).error.message == "etcdserver: requested lease not found"


def test_every_member_answers_about_a_lease_and_followers_ask_the_leader_quietly(cluster: Cluster) -> None:
    leader = cluster.leader()
    cluster.ask(leader, LeaseGrant(7, 60))
    cluster.ask(leader, Put(b"a", b"", 7))
    cluster.wait(5)
    for host in cluster.hosts:
        questions = (LeaseTimeToLive(7), LeaseTimeToLive(7, keys=False), LeaseTimeToLive(8))
        answers = [cluster.ask(host, question) for question in questions]
        told = [(each.ttl_s, each.granted_s, each.keys) for each in answers]
        assert told == [(54, 60, (b"a",)), (54, 60, ()), (-1, 0, ())]
        assert answers[0].header.member_id == cluster.members[host].id
    assert [cluster.ask(host, LeaseKeepAlive(7)).ttl_s for host in cluster.hosts] == [60] * 3
    visible = [(each.source, each.target) for each in cluster.of(MessageSent) if each.kind == "Ask"]
    assert visible and all(cluster.client_process.id in ends for ends in visible)


@pytest.mark.parametrize("question", [LeaseKeepAlive(7), LeaseTimeToLive(7)])
def test_a_forwarded_question_is_not_forwarded_again(cluster: Cluster, question: LeaseKeepAlive) -> None:
    leader = cluster.leader()
    follower = next(host for host in cluster.hosts if host != leader)
    sent: list[MessageSent] = []
    cluster.kernel.trace.subscribe(lambda event: type(event) is MessageSent and sent.append(event))
    cluster.members[leader].machine.lessor.demote()
    with pytest.raises(EtcdError, match="timed out"):
        cluster.ask(follower, question)
    times_ns = [event.time_ns for event in sent if (event.source, event.kind) == (f"{follower}/etcd", "Ask")]
    assert len(times_ns) > 100 and all(50 <= (b - a) / MILLISECOND < 55 for a, b in pairwise(times_ns))


def test_a_question_waits_for_the_next_leader(cluster: Cluster) -> None:
    leader = cluster.leader()
    cluster.ask(leader, LeaseGrant(7, 60))
    cluster.crash(leader)
    assert cluster.ask(next(host for host in cluster.hosts if host != leader), LeaseKeepAlive(7)).ttl_s == 60


def test_the_leader_revokes_a_lease_within_half_a_second_and_counts_it(cluster: Cluster) -> None:
    member = cluster.members[cluster.leader()]
    for id in (7, 8):
        cluster.ask(cluster.leader(), LeaseGrant(id, 2))
        cluster.wait(1.9)
        assert id in member.machine.lessor.leases
        cluster.wait(0.65)
        assert id not in member.machine.lessor.leases
    assert member.metrics.leases_expired == 2


def test_a_renewal_clears_the_checkpoint_at_every_member(cluster: Cluster) -> None:
    leader = cluster.leader()
    cluster.ask(leader, LeaseGrant(7, 1000))
    for member in cluster.members.values():
        member.machine.lessor.leases[7].remaining_s = 700
    cluster.ask(leader, LeaseKeepAlive(7))
    cluster.wait(0.2)
    assert [member.machine.lessor.leases[7].remaining_s for member in cluster.members.values()] == [0] * 3
