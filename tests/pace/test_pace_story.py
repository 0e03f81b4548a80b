"""The cinematic pace stays at the lines of a story, and shows every message only on request."""

from collections import Counter

import pytest
from apart import booted
from run_viewer import POD, RunViewer

from orrery.kernel import MessageSent
from orrery.run.pace.story_pace import LINGER_S

pytestmark = pytest.mark.integration

FRAME_S = 0.025


def _watch(every_message: bool) -> tuple[Counter[str], float, float]:
    """The real time spent at each line of the story of a Pod, on Raft's messages, and in all."""
    seat = booted(RunViewer)
    run = seat.live_run
    run.kernel.run_for(6_000_000_000)
    seat.control(action="mode", mode="cinematic", every_message=every_message)
    flow = run.actions.apply([POD])
    at_line: Counter[str] = Counter()
    on_raft_s = whole_s = 0.0
    while (step := run.projections.causal.log.of_flow(flow)[-1]).kind != "ready":
        is_at_line = run.kernel.now_ns - step.time_ns < 5_000
        moving: list[MessageSent] = list(run.projections.flows.by_number[flow].moving.values())
        at_line[step.kind] += FRAME_S * is_at_line
        on_raft_s += FRAME_S * (not is_at_line and bool(moving) and all(each.protocol == "raft" for each in moving))
        seat.play(FRAME_S)
        whole_s += FRAME_S
        assert whole_s < 90
    return at_line, on_raft_s, whole_s


def test_the_pace_stays_at_each_line_and_hurries_past_raft() -> None:
    at_line, on_raft_s, whole_s = _watch(every_message=False)
    assert list(at_line) == ["action", "created", "scheduled", "started"]
    assert min(at_line.values()) > LINGER_S - 0.1, at_line
    every_line, every_raft_s, every_whole_s = _watch(every_message=True)
    assert max(every_line.values()) < LINGER_S / 2
    assert on_raft_s < every_raft_s / 2 and whole_s < every_whole_s, (on_raft_s, every_raft_s, whole_s, every_whole_s)


def test_pages_that_animate_by_themselves_delay_neither_a_request_nor_a_client() -> None:
    seat = booted(RunViewer)
    run = seat.live_run
    run.audience.count_viewers(2, hidden=1, animating=1)
    began_ns = run.kernel.now_ns
    flow = run.actions.apply([POD])
    took_s = seat.play_until(lambda: run.projections.causal.log.last(f"flow {flow}", "ready"))
    assert took_s <= (run.kernel.now_ns - began_ns) / 1e9 + 0.1
    changes = [(change.t_ns, change.record) for batch in seat.batches for change in batch.changes if change.record]
    asks = next(record for _, record in changes if getattr(record, "kind", "") == "asks")
    pods = [record for t_ns, record in changes if record.type == "pod" and t_ns <= asks.time_ns]
    assert pods[-1].node is None, "the recording has the Pod as it was at that moment"

    run.audience.count_viewers(2, animating=1)
    began_ns = run.kernel.now_ns
    run.actions.delete("pods", "default", "solo")
    seat.play(0.5)
    assert run.kernel.now_ns - began_ns < 0.1e9, "another page needs the slow motion"
    run.audience.count_viewers(1, animating=1)
    run.actions.fault("crash-host", host="worker-1")
    waiting, began_ns = run.pace.patience.wait(), run.kernel.now_ns
    seat.play(0.5)
    waiting.end()
    assert run.kernel.now_ns - began_ns > 0.45e9
