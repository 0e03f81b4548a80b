"""The records of the Raft view: election timers, votes with their reasons, why no member can win an election, and
safety invariants that a planted bug violates."""

from __future__ import annotations

from typing import Any

import pytest
from apart import booted
from terminal_client import default_run
from watched_cluster import WatchedCluster

from orrery.cluster import default_config
from orrery.etcd.events import EtcdMembershipChanged, RaftLogChanged, RaftStateChanged, VoteCast
from orrery.kernel import MILLISECOND, SECOND, Kernel, TraceEvent
from orrery.raft.follower import Follower
from orrery.records.consensus import QuorumRecord, RaftRecord, SafetyRecord, TimerRecord
from orrery.run.events.vote_reasons import reason_words
from orrery.run.facts.etcd.election_timers import LATE_NS, ElectionTimer
from orrery.run.facts.etcd.members import EtcdClusterView
from orrery.run.facts.etcd.quorum import MemberView, judge
from orrery.run.facts.etcd.safety import Safety
from orrery.run.record_store import RecordStore
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

MEMBERS = ["cp-1/etcd", "cp-2/etcd", "cp-3/etcd"]


class RunDriver:
    """A simulation whose records are drained after every step, as a live run does."""

    def __init__(self) -> None:
        self.simulation = Simulation(7, default_config())
        self.kernel = self.simulation.kernel
        self.insight = EtcdClusterView(self.simulation.cluster)
        self.events: list[TraceEvent] = []
        self.kernel.trace.subscribe(self.events.append)
        self.timers: list[TimerRecord] = []
        self.look()

    def look(self) -> None:
        for change in self.simulation.store.drain().changes:
            if isinstance(change.record, TimerRecord):
                self.timers.append(change.record)

    def play(self, seconds: float, step_ns: int = 25 * MILLISECOND) -> None:
        end_ns = self.kernel.now_ns + round(seconds * SECOND)
        while self.kernel.now_ns < end_ns:
            self.kernel.run_for(step_ns)
            self.look()

    def record(self, record_id: str) -> Any:
        return self.simulation.store.records.get(record_id)

    def leader(self) -> str:
        leader = self.simulation.projections.consensus.leader
        assert leader is not None
        return leader

    def followers(self) -> list[str]:
        return [member for member in MEMBERS if member != self.leader()]


def timer_of(record: TimerRecord) -> ElectionTimer:
    return ElectionTimer(record.started_ns, record.timeout_ns, record.beat_ns)


def test_a_quiet_cluster_sends_no_new_timers_and_the_sent_ones_stay_accurate() -> None:
    driver = booted(RunDriver)
    begun = len(driver.timers)
    for _ in range(200):
        driver.play(0.025)
        for member in driver.followers():
            role = driver.insight.raft(member).role  # type: ignore[union-attr]
            assert isinstance(role, Follower)
            believed_ns = timer_of(driver.record(f"timer/{member}")).started_by(driver.kernel.now_ns)
            assert abs(believed_ns - role.heard_ns) <= 100 * MILLISECOND + LATE_NS
    assert len(driver.timers) - begun <= 2
    assert driver.record(f"timer/{driver.leader()}") is None


def test_in_slow_motion_every_timer_start_is_sent_exactly() -> None:
    driver = booted(RunDriver)
    begun = len(driver.timers)
    driver.play(0.5, 5 * MILLISECOND)
    assert len(driver.timers) - begun >= 8
    for member in driver.followers():
        role = driver.insight.raft(member).role  # type: ignore[union-attr]
        assert isinstance(role, Follower)
        assert driver.record(f"timer/{member}").started_ns == role.heard_ns


def test_without_heartbeats_the_first_timer_to_expire_starts_an_election() -> None:
    driver = booted(RunDriver)
    followers = driver.followers()
    driver.simulation.actions.fault("hang-process", component=driver.leader())
    driver.play(0.3)
    timers = {member: driver.record(f"timer/{member}") for member in followers}
    assert all(timer.beat_ns is None for timer in timers.values())
    ends_ns = {member: timer.started_ns + timer.timeout_ns for member, timer in timers.items()}
    driver.play(2.0)
    standing = next(e for e in driver.events if isinstance(e, RaftStateChanged) and e.role == "pre-candidate")
    assert standing.member == min(ends_ns, key=lambda member: ends_ns[member])
    assert 0 <= standing.time_ns - ends_ns[standing.member] < 5 * MILLISECOND


def test_an_election_shows_each_vote_and_its_reason() -> None:
    driver = booted(RunDriver)
    old = driver.leader()
    driver.simulation.actions.fault("crash-process", component=old)
    driver.play(4.0)
    leader: RaftRecord = driver.record(f"raft/{driver.leader()}")
    assert leader.counting is not None and (leader.counting.outcome, leader.counting.pre) == ("won", False)
    assert leader.ballots[leader.member] == "granted" and leader.ballots[old] == "waiting"
    voters = [driver.record(f"raft/{member}") for member in driver.followers() if member != old]
    voter: RaftRecord = voters[0]
    assert voter.cast is not None and voter.cast.granted and voter.cast.candidate == leader.member
    assert voter.cast.reason.en == "the candidate's log is at least as up-to-date as the voter's"
    match = {peer.member: peer for peer in leader.peers}
    assert match[voter.member].match == leader.last_index and match[voter.member].state == "replicating"
    assert match[old].match == 0


def test_every_vote_reason_is_translated_to_korean() -> None:
    driver = booted(RunDriver)
    driver.simulation.actions.fault("cut-link", a=driver.followers()[0].partition("/")[0],
                                b=driver.leader().partition("/")[0])
    driver.play(5.0)
    reasons = {event.reason: None for event in driver.events if isinstance(event, VoteCast)}
    assert any(reason.startswith("I still hear") for reason in reasons)
    reasons |= dict.fromkeys((
        "I still hear cp-1/etcd", "my term 4 is newer", "I voted for cp-2/etcd", "cp-3/etcd leads this term",
        "its log ends at 4 of term 2, mine at 5 of term 3", "its log is at least as up-to-date as mine",
    ))
    for reason in reasons:
        words = reason_words(reason)
        assert words.ko != words.en and "/etcd" not in words.ko + words.en


def test_a_lost_quorum_is_explained_by_reachability_and_possible_votes() -> None:
    driver = booted(RunDriver)
    first, second = driver.leader(), driver.followers()[0]
    assert driver.record("quorum").state == "held"
    driver.simulation.actions.fault("crash-process", component=first)
    driver.play(4.0)
    assert driver.record("quorum").state == "held"
    driver.simulation.actions.fault("crash-process", component=driver.leader())
    driver.play(3.0)
    quorum: QuorumRecord = driver.record("quorum")
    assert (quorum.state, quorum.together, quorum.needed, quorum.leader) == ("lost", 1, 2, None)
    assert "at most 1 of 3 members can reach one another" in quorum.say.en and "쿼럼이 없습니다" in quorum.say.ko
    alive = next(voter for voter in quorum.voters if voter.state == "running")
    assert (alive.votes, alive.can_win, alive.reaches) == (1, False, (alive.member,))
    assert "Unreachable:" in alive.why.en
    driver.simulation.actions.fault("restart-process", component=second)
    driver.simulation.actions.fault("restart-process", component=first)
    driver.play(6.0)
    assert driver.record("quorum").state == "held"


def test_a_partitioned_leader_is_reported_to_step_down() -> None:
    driver = booted(RunDriver)
    leader = driver.leader().partition("/")[0]
    others = [host for host in ("cp-1", "cp-2", "cp-3") if host != leader]
    driver.simulation.actions.fault("partition", groups=[[leader], others])
    driver.play(0.1)
    quorum: QuorumRecord = driver.record("quorum")
    assert quorum.state == "shaken" and "will step down" in quorum.say.en
    assert sum(voter.can_win for voter in quorum.voters) == 2
    driver.play(6.0)
    quorum = driver.record("quorum")
    assert quorum.state == "held" and quorum.leader != f"{leader}/etcd"


def test_connected_members_with_old_logs_cannot_win() -> None:
    reach = ("b/etcd", "c/etcd")
    quorum = judge([
        MemberView("a/etcd", "down"),
        MemberView("b/etcd", "running", reach, 0, (3, 9)),
        MemberView("c/etcd", "running", reach, 0, (3, 7)),
    ])
    b, c = quorum.voters[1:]
    assert (b.can_win, b.votes, c.can_win, c.votes) == (True, 2, False, 1)
    assert "newer: b" in c.why.en and quorum.state == "open"
    five = judge([
        MemberView("a/etcd", "down"), MemberView("b/etcd", "hung"),
        MemberView("c/etcd", "running", ("c/etcd", "d/etcd"), 0, (1, 1)),
        MemberView("d/etcd", "running", ("c/etcd", "d/etcd", "e/etcd"), 0, (1, 1)),
        MemberView("e/etcd", "running", ("d/etcd", "e/etcd"), 0, (2, 1)),
    ])
    assert five.state == "lost" and "recent enough" in five.say.en


# -- the safety invariants


def invariant(record: SafetyRecord, name: str) -> Any:
    return next(invariant for invariant in record.lamps if invariant.property == name)


def test_all_invariants_hold_while_members_crash_and_leaders_change() -> None:
    driver = booted(RunDriver)
    before = {invariant.property: invariant.checks for invariant in driver.record("safety").lamps}
    for _ in range(2):
        leader = driver.leader()
        driver.simulation.actions.fault("crash-process", component=leader)
        driver.play(5.0)
        driver.simulation.actions.fault("restart-process", component=leader)
        driver.play(7.0)
    after: SafetyRecord = driver.record("safety")
    assert all(invariant.broken_ns is None for invariant in after.lamps)
    assert all(invariant.checks > before[invariant.property] for invariant in after.lamps)


def test_a_planted_bug_violates_its_invariant_and_shows_a_counterexample() -> None:
    kernel, store = Kernel(1), RecordStore()
    safety = Safety(store, kernel)
    handlers = safety.handlers()

    def happens(event: TraceEvent, t_ns: int) -> None:
        event.time_ns, event.id = t_ns, t_ns
        handlers[type(event)](event)

    def becomes(member: str, role: str, term: int, t_ns: int) -> None:
        happens(RaftStateChanged(
            member=member, role=role, term=term, leader="", vote="", election_deadline_ns=0, election_timeout_ns=0
        ), t_ns)

    def writes(member: str, entries: list[tuple[int, int, str]], applied: int, t_ns: int, cut: int = 0) -> None:
        happens(RaftLogChanged(
            member=member, first_index=1, last_index=entries[-1][0], commit=applied, applied=applied, entries=entries,
            truncated_from=cut, quiet=False,
        ), t_ns)

    becomes("a/etcd", "leader", 3, 10)
    writes("a/etcd", [(1, 3, "put x")], 1, 20)
    store.settle()
    assert all(invariant.broken_ns is None for invariant in store.records["safety"].lamps)  # type: ignore[union-attr]
    becomes("b/etcd", "leader", 3, 30)
    store.settle()
    record = store.records["safety"]
    assert isinstance(record, SafetyRecord)
    red = invariant(record, "ElectionSafety")
    assert (red.broken_ns, red.event) == (30, 30)
    assert red.example.en == "a and b were both elected in term 3" and "임기 3" in red.example.ko
    assert [invariant.property for invariant in record.lamps if invariant.broken_ns is not None] == ["ElectionSafety"]
    becomes("c/etcd", "leader", 4, 40)
    writes("c/etcd", [(1, 4, "put y")], 1, 50)
    becomes("c/etcd", "leader", 5, 60)
    writes("c/etcd", [(1, 5, "put z")], 1, 70, cut=1)
    store.settle()
    record = store.records["safety"]
    assert isinstance(record, SafetyRecord)
    assert {invariant.property for invariant in record.lamps if invariant.broken_ns is not None} == {
        "ElectionSafety", "LeaderAppendOnly", "LeaderCompleteness", "StateMachineSafety",
    }
    assert invariant(record, "ElectionSafety").broken_ns == 30


def test_a_member_that_applies_old_changes_does_not_revert_the_membership() -> None:
    insight = EtcdClusterView(default_run().cluster)
    changed: Any = insight.handlers()[EtcdMembershipChanged]

    def tell(member: str, index: int, voters: list[str], learners: list[str]) -> None:
        changed(EtcdMembershipChanged(
            member=member, index=index, change="", voters=voters, learners=learners, outgoing=[], refused="",
        ))

    two = ["cp-1/etcd", "cp-2/etcd"]
    assert insight.standing("cp-3/etcd") == "voter"
    tell("cp-1/etcd", 10, two, [])
    assert (insight.standing("cp-3/etcd"), insight.voters) == ("outside", two)
    tell("cp-1/etcd", 11, two, ["cp-3/etcd"])
    assert insight.standing("cp-3/etcd") == "learner"
    tell("cp-1/etcd", 12, [*two, "cp-3/etcd"], [])
    tell("cp-3/etcd", 10, two, [])  # the new member applies the log from the start
    assert (insight.standing("cp-3/etcd"), insight.voters) == ("voter", [*two, "cp-3/etcd"])


def test_writes_wait_while_etcd_does_not_answer() -> None:
    cluster = WatchedCluster()
    assert cluster.records("waiting-writes") == []
    cluster.fault("hang-process", 3, component="cp-1/etcd")
    assert cluster.records("waiting-writes")[0].count >= 2, "scheduler and controller manager renew their Leases"
    cluster.fault("resume-process", 3, component="cp-1/etcd")
    assert cluster.records("waiting-writes") == []
