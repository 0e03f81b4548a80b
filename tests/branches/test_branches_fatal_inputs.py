"""A run returns to before the inputs that crash it. Other crashes cost no input."""

import asyncio
import os
from collections.abc import Awaitable, Callable
from pathlib import Path

import orjson
import pytest
from waiting import until_async

from orrery.cluster import parse
from orrery.kernel import SECOND, Input
from orrery.records.texts import words
from orrery.run.documents import new_run
from orrery.runner.storage.journal import Journal
from orrery.runner.storage.run_folder import Position, RunFolder
from orrery.server.branches.branch import MAIN, Branch
from orrery.server.branches.connection import RunCallFailed
from orrery.server.branches.fatal_inputs import Crash, Trial, inputs_to_keep
from orrery.server.branches.recovery import GIVE_UP_AT, PAUSE_AT, TRIES, Recovery
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore
from orrery.teaching.exercises.exercise_run import BEGIN

SMALL = parse("apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n")
RETURNED = "an action crashed the run"

# For the processes of runs: scaling the Deployment "fatal" crashes the run, after as many seconds as it has replicas.
# The namespace says how.
SITECUSTOMIZE = """
import os
from orrery.kernel.inbox import Inbox

def fatal_take(inbox, kind, payload, take=Inbox.take):
    result, kernel = take(inbox, kind, payload), inbox._kernel
    if kind == "scale" and payload["name"] == "fatal":
        kernel.call_at(kernel.now_ns + payload["replicas"] * 1_000_000_000, {
            "exit": lambda: os._exit(1),
            "digest": lambda: setattr(kernel.trace, "digest", None),  # it is called between two frames
            "raise": lambda: 1 / 0,
        }[payload["namespace"]])
    return result

Inbox.take = fatal_take
"""


def crashing(with_count: int, at_s: int, *, is_error: bool = True) -> Trial:
    """Trials that crash if they have at least this many inputs."""
    async def trial(count: int, until_ns: int) -> Crash | None:
        return Crash(at_s * SECOND, is_error) if count >= with_count and until_ns > at_s * SECOND else None

    return trial


def kept(times_s: list[int], trial: Trial, *, fixed: int = 0, until_s: int = 20) -> int | None:
    return asyncio.run(inputs_to_keep([time_s * SECOND for time_s in times_s], fixed, until_s * SECOND, trial))


@pytest.mark.parametrize("is_error", [True, False])
def test_the_run_returns_to_the_instant_of_the_fatal_input_and_no_further(is_error: bool) -> None:
    times_s = [1, 5, 5, 5, 8, 9, 9, 12]
    found = [kept(times_s, crashing(count, 21, is_error=is_error)) for count in range(1, 9)]
    assert found == [0, 1, 1, 1, 4, 5, 5, 7]


def test_a_crash_in_the_past_removes_the_later_inputs_too() -> None:
    assert kept([1, 5, 300, 900], crashing(2, 6), until_s=1000) == 1


def test_no_input_is_blamed_if_the_run_crashes_without_it_or_if_it_is_old() -> None:
    assert kept([1, 5], crashing(0, 21)) is None
    assert kept([1, 5, 900], crashing(2, 1001), until_s=1000) is None


def test_trials_that_are_killed_from_outside_cost_no_input() -> None:
    crashes = iter([Crash(21 * SECOND, False), Crash(30 * SECOND, False)])

    async def trial(count: int, until_ns: int) -> Crash | None:
        return next(crashes, None)

    assert kept([1, 5], trial) is None


class EndingRun:
    """The files of a run with two actions, and processes that end."""

    def __init__(self, path: Path, first: str = "fault", **header: str) -> None:
        self.folder = RunFolder(path)
        self.folder.create(new_run(1, SMALL, 0).model_copy(update=header))
        journal = Journal(self.folder)
        for number, kind in enumerate((first, "fault"), 1):
            journal.add(Input(number, number, number * SECOND, kind, {}))
        journal.reach(Position(5 * SECOND, 9, paused=False))
        journal.close()
        self.recovery = Recovery(self.folder)

    def end(self, fatal_count: int = 3, *, is_near_end: bool = True) -> str:
        self.recovery.is_near_end = is_near_end
        return str(asyncio.run(self.recovery.prepare(crashing(fatal_count, 6))))

    @property
    def state(self) -> tuple[int, bool]:
        position = self.folder.position()
        assert position is not None
        return len(self.folder.document().inputs), position.paused


def test_a_run_that_keeps_ending_is_paused_with_all_its_actions_and_at_last_given_up(tmp_path: Path) -> None:
    run = EndingRun(tmp_path)
    messages = [run.end() for _ in range(GIVE_UP_AT - 1)]
    assert all("was replayed and has resumed" in message for message in messages[: PAUSE_AT - 1])
    assert all("paused with all its actions" in message for message in messages[PAUSE_AT - 1 :])
    with pytest.raises(RunCallFailed, match="from an earlier moment"):
        run.end()
    assert run.state == (2, True)
    run.folder.write_position(Position(900 * SECOND, 99, inputs=2))
    assert "was replayed and has resumed" in run.end(), "much later, it is another fault"


def test_a_run_whose_replays_keep_ending_early_is_given_up_with_all_its_actions(tmp_path: Path) -> None:
    run = EndingRun(tmp_path)
    assert all("was replayed and has resumed" in run.end(is_near_end=False) for _ in range(TRIES - 1))
    with pytest.raises(RunCallFailed, match="opening it again later"):
        run.end(is_near_end=False)
    assert run.state == (2, False)


def test_a_run_can_return_more_than_once(tmp_path: Path) -> None:
    run = EndingRun(tmp_path)
    assert [RETURNED in run.end(2) for _ in range(2)] == [False, True]
    assert run.state == (1, True) and Recovery(run.folder).has_left_out
    run.recovery.note_error()
    assert RETURNED in run.end(1) and run.state == (0, True)


@pytest.mark.parametrize("given", [{"first": BEGIN}, {"version": "0.0.1"}])
def test_the_preparation_of_an_exercise_and_the_run_of_another_release_stay(tmp_path: Path, given: dict) -> None:
    run = EndingRun(tmp_path, **given)
    run.recovery.note_error()
    assert RETURNED not in run.end(1) and run.state == (2, False)


async def post(branch: Branch, path: str, **body: object) -> None:
    reply = await branch.connection.request("POST", path, "", orjson.dumps(body))
    assert reply.status < 300, reply.body


async def queue_inputs(main: Branch, how: str, after_s: int) -> None:
    """Takes a harmless input. Later, during a pause, it takes a fatal one between two others."""
    await post(main, "/fault", fault="crash-host", host="worker-1")
    taken_ns = main.folder.input_times_ns()[0]
    await until_async(lambda: main.now_ns > taken_ns)
    await post(main, "/control", action="pause")
    for name in ("before", "fatal", "after"):
        await post(main, "/scale", namespace=how, name=name, replicas=after_s)


async def expect_return(main: Branch) -> None:
    await until_async(lambda: main.state == "failed" or (main.state == "ready" and RETURNED in main.status.message))
    assert main.state == "ready", main.status.message
    assert "작업은 제거했으며" in words(main.status.message).ko
    assert [item.kind for item in main.folder.inputs()] == ["fault"]
    removed = [orjson.loads(line) for line in main.folder.left_out.read_bytes().splitlines()]
    assert [each["payload"]["name"] for each in removed] == ["before", "fatal", "after"]
    assert main.now_ns == removed[0]["time_ns"]
    process = main.process
    await post(main, "/control", action="mode", mode="fastest")
    await post(main, "/control", action="play")
    await until_async(lambda: main.now_ns > removed[0]["time_ns"] + 10 * SECOND)
    assert main.process is process


@pytest.fixture
def serve(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """Starts a server's runs, with the planted faults, and leaves the data folder as a killed server would."""
    (tmp_path / "sitecustomize.py").write_text(SITECUSTOMIZE)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.setattr(RunStore, "forget_server", lambda store, folder: None)

    async def run(act: Callable[[Branch], Awaitable[None]]) -> None:
        manager = RunManager(7, SMALL, RunStore(tmp_path / "data"), "real-time", checkpoint_memory=0)
        try:
            await manager.start()
            await until_async(lambda: manager.branches[MAIN].state != "making")
            await act(manager.branches[MAIN])
        finally:
            manager.close()

    return lambda act: asyncio.run(run(act))


@pytest.mark.integration
@pytest.mark.parametrize(("how", "after_s"), [("digest", 0), ("exit", 2)])
def test_inputs_of_a_pause_that_crash_the_run_are_left_out(serve, caplog, how: str, after_s: int) -> None:
    async def act(main: Branch) -> None:
        await queue_inputs(main, how, after_s)
        await post(main, "/control", action="play")
        await expect_return(main)
        assert f"{main.folder.path}: {RETURNED}" in caplog.text

    serve(act)


@pytest.mark.integration
def test_they_are_left_out_after_a_restart_of_the_server(serve) -> None:
    async def play(main: Branch) -> None:
        await post(main, "/control", action="play")
        await expect_return(main)

    serve(lambda main: queue_inputs(main, "digest", 2))
    serve(play)


@pytest.mark.integration
def test_they_are_left_out_if_the_replay_after_a_restart_fails(serve) -> None:
    async def play(main: Branch) -> None:
        await queue_inputs(main, "raise", 0)
        await post(main, "/control", action="play")
        await until_async(lambda: main.folder.position().now_ns > main.folder.input_times_ns()[-1])

    serve(play)
    serve(expect_return)
