"""An action is left out only if two processes have ended at exactly the same step."""

import asyncio
import os
from pathlib import Path

import pytest
from waiting import until_async

from orrery.cluster import default_config, parse
from orrery.kernel import SECOND, Input, Kernel
from orrery.run.documents import new_run
from orrery.runner.run_folder import Journal, Position, RunFolder
from orrery.runner.step_marker import StepMarker
from orrery.server.branches.connection import RunCallFailed
from orrery.server.branches.recovery import GIVE_UP_AT, PAUSE_AT, Recovery
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore

# For the processes of runs: each ends at the first event that is two virtual seconds later than the first action.
SITECUSTOMIZE = """
import os
from orrery.runner.live_run import LiveRun

def fatal_init(run, *arguments, init=LiveRun.__init__, **named):
    init(run, *arguments, **named)

    def end(event):
        first = next(iter(run.kernel.inbox.inputs), None)
        if first is not None and event.time_ns > first.time_ns + 2_000_000_000:
            os._exit(1)

    run.kernel.trace.subscribe(end)

LiveRun.__init__ = fatal_init
"""


class EndingRun:
    """The files of a run with two actions, and processes that end."""

    def __init__(self, path: Path) -> None:
        self.folder = RunFolder(path)
        self.folder.create(new_run(1, default_config(), 0))
        journal = Journal(self.folder)
        for number in (1, 2):
            journal.add(Input(number, number, number * SECOND, "fault", {}))
        journal.reach(Position(5 * SECOND, 9, paused=False))
        self.recovery = Recovery(self.folder)

    def end(self, after_events: int | None = None) -> str:
        """A process ends after some events of a frame, or after the frame."""
        kernel = Kernel(1)
        kernel.inbox.handle("count", id)
        marker = StepMarker(kernel, self.folder.path)
        self.recovery.is_near_end = True
        try:
            with marker.frame():
                for _ in range(after_events or 1):
                    kernel.inbox.take("count", None)
                if after_events is not None:
                    marker.release()
        finally:
            marker.release()
        return str(self.recovery.prepare())

    @property
    def state(self) -> tuple[int, bool]:
        position = self.folder.position()
        assert position is not None
        return len(self.folder.document().inputs), position.paused


@pytest.mark.parametrize("steps", [(None, None, None), (3, 4, 5), (3, None, 3)])
def test_ends_at_other_steps_or_between_frames_cost_nothing(tmp_path: Path, steps: tuple[int | None, ...]) -> None:
    run = EndingRun(tmp_path)
    assert all("was replayed and has resumed" in run.end(step) for step in steps)
    assert run.state == (2, False)


def test_a_run_that_keeps_ending_is_paused_with_all_its_actions_and_at_last_given_up(tmp_path: Path) -> None:
    run = EndingRun(tmp_path)
    messages = [run.end() for _ in range(GIVE_UP_AT - 1)]
    assert all("paused with all its actions" in message for message in messages[PAUSE_AT - 1 :])
    with pytest.raises(RunCallFailed, match="from an earlier moment"):
        run.end()
    assert run.state == (2, True)
    run.folder.write_position(Position(900 * SECOND, 99, inputs=2))
    assert "was replayed and has resumed" in run.end(), "much later, it is another fault"


def test_the_same_step_costs_one_action_at_most(tmp_path: Path) -> None:
    run = EndingRun(tmp_path)
    assert "the last action (fault) was dropped" in [run.end(3) for _ in range(3)][-1]
    assert run.state == (1, True) and run.folder.outline().until_ns == 2 * SECOND
    assert "paused with all its actions" in [run.end(3) for _ in range(2)][-1]
    assert run.state == (1, True)


@pytest.mark.long
def test_an_action_that_ends_the_process_each_time_is_left_out(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "sitecustomize.py").write_text(SITECUSTOMIZE)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    config = parse("apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n")

    async def run() -> None:
        manager = RunManager(7, config, RunStore(tmp_path / "data"), "real-time")
        try:
            main = await manager.begin()
            await main.connection.request("POST", "/fault", "", b'{"fault":"crash-host","host":"worker-1"}')
            await until_async(
                lambda: main.state == "failed" or (main.state == "ready" and "was dropped" in main.status.message)
            )
            assert main.state == "ready", main.status.message
            assert b'"inputs":0,' in (await main.connection.request("GET", "/run")).body
        finally:
            manager.close()

    asyncio.run(run())
