"""Runs in processes of their own survive the end of a process and a full disk."""

import asyncio
import os
import resource
import signal
import subprocess
import sys
from collections.abc import Awaitable, Callable
from pathlib import Path
from types import SimpleNamespace

import pytest
from waiting import HANG_S, until_async

from orrery.cluster import load
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches import watchdog
from orrery.server.branches.branch import Branch, BranchOrigin
from orrery.server.branches.connection import RunLost
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore

pytestmark = pytest.mark.integration

SMALL = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"


async def crash_host(branch: Branch, host: str) -> None:
    reply = await branch.connection.request("POST", "/fault", "", b'{"fault":"crash-host","host":"%b"}' % host.encode())
    assert reply.status == 200


def play(folder: Path, act: Callable[[RunManager, Branch], Awaitable[None]]) -> None:
    """Starts a run and lets `act` do something with it."""
    (folder / "small.yaml").write_text(SMALL)

    async def run() -> None:
        manager = RunManager(7, load(folder / "small.yaml"), RunStore(folder / "data"), "real-time")
        try:
            await act(manager, await manager.begin())
        finally:
            manager.close()

    asyncio.run(run())


def test_kills_from_outside_cost_no_action(tmp_path: Path) -> None:
    async def act(manager: RunManager, main: Branch) -> None:
        await crash_host(main, "worker-1")
        await crash_host(main, "cp-1")
        for _ in range(2):
            process = main.process
            assert process is not None
            os.kill(process.number, signal.SIGKILL)
            await until_async(lambda ended=process: main.process is not ended and main.state != "making")  # type: ignore[misc]
        assert main.state == "ready" and "was replayed and has resumed" in main.status.message
        assert b'"inputs":2,' in (await main.connection.request("GET", "/run")).body

    play(tmp_path, act)


def test_a_stopped_process_is_reported_and_replaced(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(watchdog, "LOOK_S", 0.05)

    async def act(manager: RunManager, main: Branch) -> None:
        await crash_host(main, "worker-1")
        told: list[bool] = []
        manager.on_silence = lambda: told.append(main.is_silent)
        first = await manager.processes.fork_server()
        assert main.process is not None
        for process in (main.process, first):
            os.kill(process.number, signal.SIGSTOP)
        with pytest.raises(RunLost):
            await asyncio.wait_for(main.connection.request("GET", "/run"), HANG_S)
        assert told[-2:] == [True, False]
        await until_async(lambda: main.state == "ready")
        assert "stopped responding" in main.status.message
        assert b'"inputs":1,' in (await main.connection.request("GET", "/run")).body

    play(tmp_path, act)


def test_a_replay_is_not_reported_as_silent(tmp_path: Path) -> None:
    branch = Branch("main", "main", RunFolder(tmp_path), 7, BranchOrigin())
    branch.process = SimpleNamespace(watchdog=SimpleNamespace(is_silent=True))  # type: ignore[assignment]
    assert branch.state == "making" and not branch.is_silent
    branch.status.change("ready")
    assert branch.is_silent


def test_a_silent_process_that_computes_is_not_ended(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(watchdog, "LOOK_S", 0.001)
    monkeypatch.setattr(watchdog, "IDLE", 3)

    async def watch(process: int) -> None:
        watching = watchdog.Watchdog(lambda: None, lambda: None)
        watching.begin(process)
        await until_async(lambda: watching.is_silent)
        await until_async(lambda: watching._looks > watchdog.SILENT + 3 * watchdog.IDLE or watching.has_ended_it)
        assert not watching.has_ended_it
        watching.hear()
        assert not watching.is_silent

    with subprocess.Popen(["sh", "-c", "while :; do :; done"]) as busy:
        try:
            asyncio.run(watch(busy.pid))
        finally:
            busy.kill()


@pytest.mark.skipif(not sys.platform.startswith("linux"), reason="limits the file size of another process")
def test_a_run_continues_while_the_disk_is_full_and_is_saved_afterwards(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def act(manager: RunManager, main: Branch) -> None:
        assert main.process is not None
        before = resource.prlimit(main.process.number, resource.RLIMIT_FSIZE, (0, resource.RLIM_INFINITY))
        await crash_host(main, "worker-1")
        await until_async(lambda: main.status.problem)
        (view,) = manager.views()
        assert view.state == "ready" and "cannot be saved: File too large" in str(view.message)
        reached_ns = main.now_ns
        await until_async(lambda: main.now_ns > reached_ns)
        resource.prlimit(main.process.number, resource.RLIMIT_FSIZE, before)
        await until_async(lambda: not main.status.problem)
        assert [item.kind for item in main.folder.document().inputs] == ["fault"]

    play(tmp_path, act)


def test_a_branch_that_nobody_uses_makes_room_for_another_one(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    async def act(manager: RunManager, main: Branch) -> None:
        first = manager.fork("main", main.now_ns, "first")
        await until_async(lambda: first.state == "ready")
        await until_async(lambda: first.is_unused)
        digest = first.digest
        monkeypatch.setattr("orrery.server.branches.memory.BRANCH_BYTES", 1 << 60)
        second = manager.fork("main", main.now_ns, "second")
        assert first.state == "stored" and first.process is None
        await until_async(lambda: second.is_unused)
        with pytest.raises(LookupError, match="not ready yet"):
            manager.find(first.id)
        await until_async(lambda: first.state == "ready")
        assert first.digest == digest

    play(tmp_path, act)
