"""How often a run's process makes a frame, and what it does when the machine is too slow."""

from itertools import count, pairwise

import pytest

from orrery.cluster import parse
from orrery.kernel import SECOND
from orrery.records.time import ControlRequest
from orrery.runner.process.frame_times import CALM_S, FRAME_S, FrameTimes, FrameWork
from orrery.runner.process.live_run import LiveRun

SMALL = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 3, workers: 1}"


def played(frames, seconds, busy_share=0.1, rate=1.0, chosen_rate=1.0):
    """Returns the length of each frame."""
    lengths = []
    while sum(lengths) < seconds:
        lengths.append(real_s := frames.frame_s)
        frames.note(FrameWork(real_s, busy_share * real_s, rate * real_s), chosen_rate)
    return lengths


def test_frames_become_rarer_in_small_steps_until_something_happens():
    frames = FrameTimes()
    lengths = played(frames, 6)
    assert (lengths[0], lengths[-1]) == (FRAME_S, CALM_S)
    assert max(later - earlier for earlier, later in pairwise(lengths)) == pytest.approx(FRAME_S)
    frames.wake()
    assert set(played(frames, 0.9)) == {FRAME_S}


@pytest.mark.parametrize(("busy_share", "rate", "chosen_rate", "most_rate"), [
    (0.9, 0.4, 1, 0.4), (0.9, 4, 10, 4), (0.9, 0.95, 1, None), (0.1, 0.001, 1, None),
])
def test_the_machine_is_only_blamed_if_it_is_busy_and_time_passes_too_slowly(busy_share, rate, chosen_rate, most_rate):
    frames = FrameTimes()
    played(frames, 3, busy_share, rate, chosen_rate)
    assert frames.most_rate == most_rate
    played(frames, 5, 0.1, chosen_rate, chosen_rate)
    assert frames.most_rate is None


@pytest.fixture
def run():
    made = LiveRun(7, parse(SMALL), epoch_s=1_700_000_000)
    made.audience.count_viewers(1)
    made.control(ControlRequest(action="mode", mode="real-time"))
    made.kernel.run_for(10 * SECOND)
    made.tick(FRAME_S)
    return made


@pytest.mark.integration
def test_later_frames_make_up_for_the_time_that_a_busy_moment_has_cost(run):
    begin_ns, own_clock = run.kernel.now_ns, run.pace._clock
    run.pace._clock = count().__next__  # every slice takes a second
    run.tick(0.5)
    assert run.kernel.now_ns - begin_ns < SECOND // 10
    run.pace._clock = own_clock
    for _ in range(60):
        run.tick(FRAME_S)
    assert (run.kernel.now_ns - begin_ns) / SECOND == pytest.approx(2, abs=0.02)


@pytest.mark.integration
def test_a_run_is_not_calm_while_an_action_has_consequences_or_time_is_slowed(run):
    assert run.pace.is_calm
    run.actions.fault("crash-process", component=run.projections.consensus.leader)
    calm = [run.tick(0.1) or run.pace.is_calm for _ in range(30)]
    assert not all(calm)
    run.control(ControlRequest(action="factor", factor=0.5))
    run.kernel.run_for(60 * SECOND)
    run.tick(FRAME_S)
    assert not run.pace.is_calm


@pytest.mark.integration
def test_long_frames_draw_as_many_heartbeats_as_short_ones(run):
    def heartbeats(frame_s):
        batches = []
        run.batches.listeners[:] = [batches.append]
        run.frames.frame_s = frame_s
        for _ in range(round(20 / frame_s)):
            run.tick(frame_s)
        return sum(batch.text.count(b'"protocol":"raft"') for batch in batches)

    assert heartbeats(CALM_S) == pytest.approx(heartbeats(FRAME_S), rel=0.05)
