"""Members on the kernel: elections, replication, lost quorums, clients."""

from __future__ import annotations

import pytest
from etcd_cluster import Cluster

from orrery.etcd.errors import EtcdError
from orrery.etcd.events import EtcdApplied, RaftLogChanged, RaftStateChanged, VoteCast
from orrery.etcd.requests.kv import Compare, Put, Range
from orrery.kernel import SECOND, Address, FlowStarted, MessageSent

# ------------------------------------------------------------------------------------- elections


def test_a_cluster_elects_a_leader_within_three_seconds() -> None:
    cluster = Cluster()
    cluster.wait(3)
    leader = cluster.leader()
    assert leader
    assert all(member.raft.leader == f"{leader}/etcd" for member in cluster.members.values())


def test_an_election_is_traced_as_one_flow_with_votes_and_role_changes(cluster: Cluster) -> None:
    (flow,) = [event for event in cluster.of(FlowStarted) if event.kind == "election"]
    roles = [
        event.role for event in cluster.of(RaftStateChanged) if event.flow == flow.id and event.member == flow.subject
    ]
    assert roles == ["pre-candidate", "candidate", "leader"]
    ballots = [event for event in cluster.of(VoteCast) if event.flow == flow.id]
    assert [event.pre for event in ballots] == [True, True, False, False]
    assert all(event.granted for event in ballots)


def test_an_idle_cluster_sends_only_heartbeats(cluster: Cluster) -> None:
    cluster.wait(2)
    cluster.events.clear()
    cluster.wait(60)
    assert cluster.events == [] or all(type(event).__name__ == "MessageReceived" for event in cluster.events)


def test_a_crashed_leader_is_replaced_in_a_higher_term(cluster: Cluster) -> None:
    old = cluster.leader()
    term = cluster.members[old].raft.term
    cluster.crash(old)
    new = cluster.wait_for_leader(other_than=old)
    assert cluster.members[new].raft.term > term
    cluster.restart(old)
    cluster.wait(2)
    assert cluster.members[old].raft.leader == f"{new}/etcd"


def test_a_leader_partitioned_from_both_followers_steps_down(cluster: Cluster) -> None:
    old = cluster.leader()
    others = [host for host in cluster.hosts if host != old]
    cluster.fault("partition", groups=[[old], others])
    cluster.wait(4)
    assert cluster.members[old].raft.role.name != "leader"
    assert cluster.leader() in others
    cluster.fault("heal-all")
    cluster.wait(3)
    terms = [member.raft.term for member in cluster.members.values()]
    assert terms == [terms[0]] * 3


def test_leadership_can_be_transferred(cluster: Cluster) -> None:
    old = cluster.leader()
    target = next(host for host in cluster.hosts if host != old)
    assert cluster.members[old].transfer(f"{target}/etcd")
    cluster.wait(0.5)
    assert cluster.leader() == target


# ------------------------------------------------------------------------------------- reads and writes


@pytest.mark.parametrize("host", ["etcd-1", "etcd-2", "etcd-3"])
def test_any_member_accepts_a_write_and_every_member_applies_it(cluster: Cluster, host: str) -> None:
    client = cluster.new_client(host)
    assert cluster.run(client.put(b"a", b"1")).revision == 2
    assert cluster.run(client.range(b"a")).kvs[0].value == b"1"
    cluster.wait(1)
    applied = cluster.of(EtcdApplied)
    assert sorted(event.member for event in applied) == ["etcd-1/etcd", "etcd-2/etcd", "etcd-3/etcd"]
    assert {(event.revision, *event.puts) for event in applied} == {(2, ("a", "1", 2, 1))}
    cluster.agree()


def test_a_write_keeps_its_flow_id_through_log_store_and_watch(cluster: Cluster) -> None:
    seen: list[int] = []

    async def story() -> None:
        stream = await cluster.client.watch(b"a", start_revision=0)
        flow = cluster.client_process.start_flow(kind="test", title="a write", subject="a")
        await cluster.client.put(b"a", b"1")
        seen.append(flow)
        seen.append(cluster.kernel.cause.flow)
        cluster.kernel.cause = cluster.kernel.cause._replace(flow=0)
        await stream.next()
        seen.append(cluster.kernel.cause.flow)

    cluster.run(story())
    cluster.wait(1)
    flow = seen[0]
    assert seen == [flow] * 3
    assert [event.flow for event in cluster.of(EtcdApplied)] == [flow] * 3
    kinds = {event.kind for event in cluster.of(MessageSent) if event.flow == flow}
    assert {"Put", "AppendEntries", "AppendReply", "WatchResponse"} <= kinds
    appended = [event for event in cluster.of(RaftLogChanged) if event.entries and event.flow == flow]
    assert [event.entries for event in appended] == [[(9, 2, "put a")]] * 3


def test_a_txn_with_a_failed_comparison_changes_nothing(cluster: Cluster) -> None:
    created = Compare(b"a", "create", "=", 0)
    first = cluster.run(cluster.client.txn([created], [Put(b"a", b"1")], [Range(b"a")]))
    second = cluster.run(cluster.client.txn([created], [Put(b"a", b"2")], [Range(b"a")]))
    assert (first.succeeded, second.succeeded) == (True, False)
    assert second.responses[0].kvs[0].value == b"1"
    assert second.revision == first.revision == 2


def test_errors_match_etcds(cluster: Cluster) -> None:
    for call, code, message in [
        (cluster.client.put(b"", b""), "InvalidArgument", "etcdserver: key is not provided"),
        (
            cluster.client.range(b"a", revision=99),
            "OutOfRange",
            "etcdserver: mvcc: required revision is a future revision",
        ),
        (cluster.client.put(b"a", b"", lease=5), "NotFound", "etcdserver: requested lease not found"),
        (cluster.client.lease_keep_alive(5), "NotFound", "etcdserver: requested lease not found"),
    ]:
        with pytest.raises(EtcdError) as error:
            cluster.run(call)
        assert (error.value.code, error.value.message) == (code, message)


def test_a_write_without_a_known_leader_waits_for_one_and_succeeds(cluster: Cluster) -> None:
    survivor = next(host for host in cluster.hosts if host != cluster.leader())
    others = [host for host in cluster.hosts if host != survivor]
    for host in others:
        cluster.crash(host)
    cluster.wait(3)
    assert cluster.members[survivor].raft.leader == ""
    begun = cluster.kernel.now_ns
    write = cluster.client_process.spawn(cluster.new_client(survivor).put(b"a", b"1"), name="write")
    cluster.wait(1)
    assert not write.done
    cluster.restart(others[0])
    cluster.wait_for_leader()
    cluster.wait(0.1)
    assert write.done and write.result.revision == 2
    assert cluster.kernel.now_ns - begun > SECOND
    cluster.restart(others[1])
    cluster.wait(2)
    cluster.agree()


def test_a_write_forwarded_to_a_dead_leader_fails_with_etcds_error(cluster: Cluster) -> None:
    """The follower does not know yet that its leader is dead, and forwards the write to it: etcd does not repeat it."""
    old = cluster.leader()
    survivor = next(host for host in cluster.hosts if host != old)
    cluster.crash(old)
    with pytest.raises(EtcdError) as error:
        cluster.run(cluster.new_client(survivor).put(b"a", b"1"))
    assert error.value.message == "etcdserver: request timed out, possibly due to previous leader failure"
    assert cluster.leader() not in ("", old)
    assert cluster.run(cluster.new_client(survivor).put(b"a", b"2")).revision == 2


def test_without_a_quorum_writes_and_reads_time_out_and_serializable_reads_answer(cluster: Cluster) -> None:
    cluster.run(cluster.client.put(b"a", b"1"))
    cluster.wait(1)
    leader = cluster.leader()
    survivor = next(host for host in cluster.hosts if host != leader)
    for host in cluster.hosts:
        if host != survivor:
            cluster.crash(host)
    cluster.wait(3)
    client = cluster.new_client(survivor)
    for call, words in (
        # etcd has no specific message for a write without a leader
        (client.put(b"a", b"2"), "context deadline exceeded"),
        (client.range(b"a"), "etcdserver: request timed out"),
    ):
        begun = cluster.kernel.now_ns
        with pytest.raises(EtcdError) as error:
            cluster.run(call)
        assert error.value.message == words
        assert 7 * SECOND <= cluster.kernel.now_ns - begun < 7.1 * SECOND
    assert cluster.run(client.range(b"a", serializable=True)).kvs[0].value == b"1"
    status = cluster.run(client.status(Address(survivor, 2379)))
    assert (status.leader, status.errors) == ("", ("etcdserver: no leader",))

    for host in cluster.hosts:
        if host != survivor:
            cluster.restart(host)
    cluster.wait_for_leader()
    cluster.run(client.put(b"a", b"3"))
    assert cluster.run(client.range(b"a")).kvs[0].value == b"3"
    cluster.wait(1)
    cluster.agree()


def test_repeated_election_attempts_are_traced_as_one_flow(cluster: Cluster) -> None:
    leader = cluster.leader()
    survivor = next(host for host in cluster.hosts if host != leader)
    for host in cluster.hosts:
        if host != survivor:
            cluster.crash(host)
    cluster.events.clear()
    cluster.wait(30)
    assert len([event for event in cluster.of(FlowStarted) if event.kind == "election"]) == 1
    assert cluster.members[survivor].raft.term == 2  # pre-votes start no terms


# ------------------------------------------------------------------------------------- clients and determinism


def test_a_client_switches_to_a_member_that_answers(cluster: Cluster) -> None:
    first = cluster.client.endpoint.host
    cluster.crash(first)
    cluster.wait_for_leader()
    assert cluster.run(cluster.client.put(b"a", b"1")).revision == 2
    assert cluster.client.endpoint.host != first


def test_a_client_switches_away_from_a_member_without_a_leader(cluster: Cluster) -> None:
    lonely = cluster.client.endpoint.host
    cluster.fault("partition", groups=[[lonely], [host for host in cluster.hosts if host != lonely]])
    cluster.wait_for_leader(other_than=lonely)
    with pytest.raises(EtcdError, match="etcdserver: request timed out"):
        cluster.run(cluster.client.put(b"a", b"1"))
    assert cluster.run(cluster.client.put(b"a", b"2")).revision >= 2


def test_a_client_that_reaches_no_member_fails_in_time(cluster: Cluster) -> None:
    for host in cluster.hosts:
        cluster.crash(host)
    begun = cluster.kernel.now_ns
    with pytest.raises(EtcdError, match="connection refused") as error:
        cluster.run(cluster.client.range(b"a"))
    assert error.value.code == "Unavailable"
    assert cluster.kernel.now_ns - begun <= 10.1 * SECOND


def scenario(seed: int) -> str:
    cluster = Cluster(seed)
    cluster.wait_for_leader()
    for number in range(10):
        cluster.run(cluster.client.put(b"k%d" % number, b"v"))
    cluster.crash(cluster.leader())
    cluster.wait(5)
    cluster.fault("heal-all")
    cluster.wait(5)
    return cluster.kernel.trace.digest()


def test_the_same_seed_gives_the_same_trace_and_another_seed_another() -> None:
    assert scenario(5) == scenario(5) != scenario(6)
