"""The series of the charts: rates and percentiles match the trace, and memory is bounded."""

from __future__ import annotations

import random

import pytest
from terminal_client import default_run

from orrery.apiserver.events import RequestAudited
from orrery.etcd.events import RaftLogChanged
from orrery.kernel import SECOND, MessageSent, TraceEvent
from orrery.records.metrics import MetricsReply
from orrery.run.facts.timeline.time_series import LEVELS, TimeSeries, TimeSeriesSample, percentile_ms
from orrery.teaching.scenes import manifests


class RecordedRun:
    """A booted simulation and all events since then."""

    def __init__(self) -> None:
        self.simulation = default_run()
        self.begun_s = 10  # after boot, at a multiple of every short step length
        self.simulation.kernel.run_until(self.begun_s * SECOND)
        self.events: list[TraceEvent] = []
        self.simulation.kernel.trace.subscribe(self.events.append)

    def run(self, seconds: int) -> None:
        self.simulation.kernel.run_for(seconds * SECOND)

    def series(self, points: int = 1000, from_s: int | None = None) -> MetricsReply:
        begin = self.begun_s if from_s is None else from_s
        return self.simulation.projections.metrics.between(begin * SECOND, self.simulation.kernel.now_ns, points)


@pytest.fixture(scope="module")
def recorded_run() -> RecordedRun:
    recorded_run = RecordedRun()
    recorded_run.simulation.actions.apply([manifests.deployment("web", replicas=3)])
    recorded_run.run(40)
    recorded_run.simulation.kernel.run_for(SECOND // 2)  # so that the last full second is counted, too
    return recorded_run


def total(reply: MetricsReply, prefix: str) -> int:
    columns = [column for name, column in reply.series.items() if name.startswith(prefix)]
    # Every step is complete, so rate times length is the count.
    return round(sum(value or 0 for column in columns for value in column) * reply.step_s)


def latest(reply: MetricsReply, name: str) -> float | None:
    return reply.series[name][-1]


@pytest.mark.integration
@pytest.mark.parametrize("points", [1000, 10])
def test_rates_add_up_to_the_traced_events_at_any_resolution(recorded_run: RecordedRun, points: int) -> None:
    reply = recorded_run.series(points)
    end_ns = (reply.t_s[-1] + reply.step_s) * SECOND
    seen = [
        event for event in recorded_run.events if event.time_ns < min(end_ns, recorded_run.simulation.kernel.now_ns)
    ]
    audited = [event for event in seen if isinstance(event, RequestAudited)]
    messages = [event for event in seen if isinstance(event, MessageSent)]
    commits = [event.commit for event in seen if isinstance(event, RaftLogChanged)]
    assert len(reply.t_s) <= points + 2
    assert abs(total(reply, "verb/") - len(audited)) <= 1 and abs(total(reply, "code/") - len(audited)) <= 1
    assert abs(total(reply, "messages/") - len(messages)) <= 8  # the last second is not complete
    assert abs(total(reply, "commits") - (max(commits) - min(commits))) <= 1
    assert total(reply, "messages/raft") > 400


def test_pod_states_node_states_and_queue_lengths_match_the_cluster(recorded_run: RecordedRun) -> None:
    reply = recorded_run.series()
    assert latest(reply, "pods/Running") == 3 + 12 + 2 + 7, "this test's, static Pods, CoreDNS and kube-proxy"
    assert latest(reply, "nodes/True") == 7
    assert max(value or 0 for value in reply.series["queue/active"]) >= 1
    assert any(name.startswith("work/") and max(v or 0 for v in column) >= 1 for name, column in reply.series.items())
    assert reply.series["nodes/Unknown"][-1] == 0


def test_durations_are_plausible_and_ordered(recorded_run: RecordedRun) -> None:
    reply = recorded_run.series()
    bounds_ms = {"commit": (0.5, 60), "raft": (0.5, 5), "api": (0.1, 500), "scheduling": (0.5, 5000)}
    for name, (least_ms, most_ms) in bounds_ms.items():
        pairs = [
            (low, high)
            for low, high in zip(reply.series[f"{name}/p50"], reply.series[f"{name}/p99"], strict=True)
            if low is not None and high is not None
        ]
        assert pairs, name
        assert all(least_ms <= low <= high <= most_ms for low, high in pairs), (name, pairs)


@pytest.mark.integration
def test_the_commit_rate_is_zero_without_a_quorum() -> None:
    recorded_run = RecordedRun()
    consensus = recorded_run.simulation.projections.consensus
    for _ in range(2):
        leader = consensus.leader
        assert leader is not None
        recorded_run.simulation.actions.fault("crash-process", component=leader)
        recorded_run.run(5)
    recorded_run.run(20)
    commits = recorded_run.series().series["commits"]
    assert any(commits[:4]) and commits[-18:] == (0.0,) * 18


def test_kept_samples_are_bounded_and_any_time_range_can_be_read() -> None:
    series = TimeSeries()
    for second in range(30_000):
        sample = TimeSeriesSample()
        sample.count("commits", 3)
        sample.states["pods/Running"] = second
        series.add(second, sample)
    for level, (_, keep) in zip(series._levels, LEVELS, strict=True):
        assert len(level.kept) <= keep
    whole = series.between(0, 30_000 * SECOND, 300)
    assert whole.step_s == 120 and whole.t_s[0] == 0 and len(whole.t_s) <= 301
    assert set(whole.series["commits"]) == {3.0}
    recent = series.between(29_000 * SECOND, 29_100 * SECOND, 300)
    assert recent.step_s == 1 and len(recent.t_s) == 100
    assert recent.series["pods/Running"][-1] == 29_099
    old = series.between(1_000 * SECOND, 1_100 * SECOND, 300)
    assert old.step_s == 10 and set(old.series["commits"]) == {3.0}
    assert series.between(40_000 * SECOND, 50_000 * SECOND, 10).t_s == ()


def test_percentiles_of_joined_samples_match_those_of_all_durations() -> None:
    chance = random.Random(5)
    whole, parts = TimeSeriesSample(), [TimeSeriesSample() for _ in range(20)]
    durations = sorted(chance.lognormvariate(15, 1.5) for _ in range(5_000))
    for number, duration in enumerate(durations):
        whole.took("api", round(duration))
        parts[number % 20].took("api", round(duration))
    joined = TimeSeriesSample()
    for part in parts:
        joined.join(TimeSeriesSample.unpacked(part.packed()))
    assert joined.durations == whole.durations
    for share in (0.5, 0.99):
        true_ms = durations[round(share * len(durations)) - 1] / 1e6
        assert percentile_ms(joined.durations["api"], share) == pytest.approx(true_ms, rel=0.06)


@pytest.mark.integration
def test_the_requests_of_a_load_generator_are_counted_by_their_outcome() -> None:
    run = RecordedRun()
    container = {"name": "hey", "image": "williamyeh/hey", "args": ["-n", "20", "http://10.0.0.21:81"]}
    spec = {"restartPolicy": "Never", "containers": [container]}
    run.simulation.actions.apply([{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "hey"}, "spec": spec}])
    run.run(8)
    assert total(run.series(), "requests/") == total(run.series(), "requests/refused") == 20
