"""The cinematic pace stays at the lines of a story, and shows every message only on request."""

from collections import Counter

import pytest
from run_viewer import POD, RunViewer

from orrery.kernel import MessageSent
from orrery.run.pace.story_pace import LINGER_S

FRAME_S = 0.025


def _watch(every_message: bool) -> tuple[Counter[str], float, float]:
    """The real time spent at each line of the story of a Pod, on Raft's messages, and in all."""
    seat = RunViewer()
    run = seat.live_run
    run.kernel.run_for(6_000_000_000)
    seat.control(action="mode", mode="cinematic", every_message=every_message)
    flow = run.actions.apply([POD])
    at_line: Counter[str] = Counter()
    on_raft_s = whole_s = 0.0
    while (step := run.projections.stories.log.of_flow(flow)[-1]).kind != "ready":
        is_at_line = run.kernel.now_ns - step.time_ns < 5_000
        moving: list[MessageSent] = list(run.projections.flows.by_number[flow].moving.values())
        at_line[step.kind] += FRAME_S * is_at_line
        on_raft_s += FRAME_S * (not is_at_line and bool(moving) and all(each.protocol == "raft" for each in moving))
        seat.play(FRAME_S)
        whole_s += FRAME_S
        assert whole_s < 90
    return at_line, on_raft_s, whole_s


@pytest.mark.long
def test_the_pace_stays_at_each_line_and_hurries_past_raft() -> None:
    at_line, on_raft_s, whole_s = _watch(every_message=False)
    assert list(at_line) == ["action", "created", "scheduled", "started"]
    assert min(at_line.values()) > LINGER_S - 0.1, at_line
    every_line, every_raft_s, every_whole_s = _watch(every_message=True)
    assert max(every_line.values()) < LINGER_S / 2
    assert on_raft_s < every_raft_s / 2 and whole_s < every_whole_s, (on_raft_s, every_raft_s, whole_s, every_whole_s)
