"""A held clock makes a run's pace independent of the machine."""

import itertools
import json

import pytest
from apart import booted
from run_viewer import RunViewer

from orrery.kernel import SECOND
from orrery.runner.api import ROUTES
from orrery.runner.process import run_clock
from orrery.runner.process.run_clock import RunClock


def move(run, **request):
    replies = []
    ROUTES.answer(run, "POST", "/clock", "", json.dumps(request).encode(), replies.append)
    return replies[0].status, json.loads(replies[0].body)


def test_it_stands_still_while_it_is_held_and_never_goes_back(monkeypatch):
    machine = [100.0]
    monkeypatch.setattr(run_clock, "monotonic", lambda: machine[0])
    clock = RunClock()
    clock.advance(5)
    machine[0] = 101.0
    assert clock.now_s() == 105
    clock.release()
    machine[0] = 102.0
    assert clock.now_s() == 106


def test_a_frame_covers_the_same_virtual_time_on_a_machine_of_any_speed(monkeypatch):
    reached = []
    for slow_s in (0.0, 60.0):
        monkeypatch.setattr(run_clock, "monotonic", itertools.count(0.0, slow_s).__next__)
        viewer = RunViewer()
        viewer.control(action="mode", mode="fastest")
        viewer.play(0.025)
        reached.append(viewer.live_run.kernel.now_ns - viewer.live_run.begun_ns)
    assert reached[0] == reached[1] > SECOND


def test_a_request_moves_real_or_virtual_time_and_is_limited():
    viewer = booted(RunViewer)
    run, begun_ns = viewer.live_run, viewer.live_run.kernel.now_ns
    viewer.control(action="mode", mode="real-time")
    viewer.control(action="factor", factor=4)
    assert move(run, real_s=0.25)[1]["now_ns"] - begun_ns == pytest.approx(SECOND)
    viewer.control(action="pause")
    _, reading = move(run, real_s=0.25, virtual_s=2)
    assert reading["now_ns"] - begun_ns == pytest.approx(3 * SECOND) and reading["is_paused"]
    assert (viewer.batches[-1].seq, viewer.batches[-1].stretch.to_ns) == (reading["seq"], reading["now_ns"])
    assert move(run, real_s=1)[0] == move(run, virtual_s=11)[0] == 422


def test_a_branch_has_the_machines_clock_again():
    run = booted(RunViewer).live_run
    run.leave_clients()
    assert not run.clock.is_held
