"""Which copies of earlier instants are kept."""

from itertools import pairwise

import pytest

from orrery.kernel import SECOND
from orrery.runner.process import checkpoints
from orrery.runner.process.checkpoints import BUSY_S, EVERY_S, MAX_KEPT, NEAR_NS, NEAR_S, SIZE, Checkpoints, ProcessSize


@pytest.fixture
def kept(monkeypatch: pytest.MonkeyPatch) -> Checkpoints:
    """Checkpoints without processes."""
    monkeypatch.setattr(checkpoints, "fork", lambda work: 1)
    monkeypatch.setattr(checkpoints, "size_of", lambda process: ProcessSize(SIZE, SIZE))
    monkeypatch.setattr(checkpoints, "process_time", lambda: 0.0)
    return Checkpoints(lambda: None)


def play(kept: Checkpoints, monkeypatch: pytest.MonkeyPatch, minutes: int, speed: float, most: int = 1 << 40) -> int:
    """A run that computes `speed` virtual seconds in a second, with `most` bytes for checkpoints; returns its end."""
    now_ns, step_s = 0, 1 / 16
    for step in range(round(minutes * 60 / speed / step_s)):
        now_ns = round(step * step_s * speed * SECOND)
        monkeypatch.setattr(checkpoints, "process_time", lambda computed_s=step * step_s: computed_s)
        kept.count(now_ns)
        kept.limit(most, now_ns)
        if step == 0 or kept.is_due(now_ns):
            kept.take(now_ns)
    return now_ns


def longest_replay_s(kept: Checkpoints, now_ns: int, speed: float) -> float:
    """Of a branch from the last ten minutes."""
    times = [0, *(each.time_ns for each in kept._kept), now_ns]
    return max(after - before for before, after in pairwise(times) if after > now_ns - NEAR_NS) / SECOND / speed


def test_an_idle_run_needs_few_checkpoints(
    kept: Checkpoints, monkeypatch: pytest.MonkeyPatch
) -> None:
    now_ns = play(kept, monkeypatch, minutes=60, speed=100.0, most=10 * SIZE)
    assert len(kept._kept) <= 3 and longest_replay_s(kept, now_ns, 100.0) <= NEAR_S


def test_a_busy_run_keeps_most_checkpoints_near_the_present(
    kept: Checkpoints, monkeypatch: pytest.MonkeyPatch
) -> None:
    now_ns = play(kept, monkeypatch, minutes=30, speed=4.0)
    assert len(kept._kept) == MAX_KEPT
    assert sum(each.time_ns > now_ns - NEAR_NS for each in kept._kept) > MAX_KEPT / 2


@pytest.mark.parametrize("minutes", [20, 43, 60])
def test_few_checkpoints_cover_the_last_ten_minutes_evenly(
    kept: Checkpoints, monkeypatch: pytest.MonkeyPatch, minutes: int
) -> None:
    now_ns = play(kept, monkeypatch, minutes, speed=10.0, most=10 * SIZE)
    assert len(kept._kept) >= 9 and longest_replay_s(kept, now_ns, 10.0) < 9


def test_a_replay_takes_few_checkpoints_until_it_is_near_its_end(kept, monkeypatch):
    kept.limit(1 << 40, 2 * NEAR_NS)
    monkeypatch.setattr(checkpoints, "process_time", lambda: BUSY_S)
    kept.count(SECOND)
    assert kept.is_due(NEAR_NS) and not kept.is_due(NEAR_NS - 1)


def test_a_busy_run_takes_its_checkpoint_when_it_calms_down(kept, monkeypatch):
    monkeypatch.setattr(checkpoints, "process_time", lambda: 2 * EVERY_S)
    kept.count(1)
    assert not kept.is_due(1)
    kept.count(2, is_calm=True)
    assert kept.is_due(2)


@pytest.mark.parametrize(("now_ns", "is_calm"), [(1, True), (0, False)])
def test_waking_up_in_a_calm_or_paused_run_counts_for_less(kept, monkeypatch, now_ns, is_calm):
    monkeypatch.setattr(checkpoints, "process_time", lambda: 2 * EVERY_S)
    kept.count(now_ns, is_calm=is_calm)
    assert not kept.is_due(now_ns)


def test_checkpoints_are_ended_when_their_memory_is_lowered_or_they_grow(
    kept: Checkpoints, monkeypatch: pytest.MonkeyPatch
) -> None:
    now_ns = play(kept, monkeypatch, minutes=10, speed=30.0)
    kept.limit(4 * SIZE, now_ns)
    assert len(kept._kept) == 4
    monkeypatch.setattr(checkpoints, "size_of", lambda process: ProcessSize(2 * SIZE, 2 * SIZE))
    monkeypatch.setattr(checkpoints, "MEASURE_EVERY_S", 0.0)
    kept.limit(4 * SIZE, now_ns)
    assert len(kept._kept) == 2
    kept.limit(0, now_ns)
    kept.take(now_ns)
    assert not kept._kept
