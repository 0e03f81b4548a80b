"""A branch that begins at a checkpoint is the same run as one that is repeated from the start."""

import asyncio
import json
import signal
import socket
import subprocess
from pathlib import Path

import pytest
from waiting import HANG_S, until_async

from orrery.cluster import parse
from orrery.kernel import SECOND
from orrery.runner.process.checkpoints import Checkpoint
from orrery.server.branches.branch import Branch, BranchOrigin
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore

pytestmark = pytest.mark.integration

CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"
POD = (
    "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: default}, spec: {containers: [{name: a, image: web}]}}"
)


def test_checkpoints_and_repeated_runs_have_the_same_digest(tmp_path: Path) -> None:
    async def run() -> None:
        manager = RunManager(5, parse(CLUSTER), RunStore(tmp_path), "fastest")
        try:
            main = await manager.begin()
            asked = json.dumps({"text": POD}).encode()
            # Clients whose requests are still open at the checkpoint, and get no answer in the branch.
            waiting = [asyncio.ensure_future(main.connection.request("POST", "/apply", "", asked)) for _ in range(3)]
            terminal = main.connection.call("terminal", {"language": "en", "host": ""})
            terminal.send(json.dumps({"type": "line", "text": "kubectl get pods -w", "columns": 80}))
            await until_async(lambda: main.now_ns >= main.begun_ns + 200 * SECOND)
            assert all(json.loads(reply.body)["results"] for reply in await asyncio.gather(*waiting))
            t_ns = main.now_ns - 20 * SECOND
            quick = manager.fork("main", t_ns, "quick")
            assert quick.making is not None
            await quick.making
            assert quick.state == "ready", quick.status.message
            assert quick.process is not None and quick.process.came_from_checkpoint
            repeated = manager.open(quick.folder.document())
            assert repeated.making is not None
            await repeated.making
            assert (repeated.now_ns, repeated.digest) == (quick.now_ns, quick.digest)
            assert repeated.process is not None and not repeated.process.came_from_checkpoint
        finally:
            manager.close()

    asyncio.run(asyncio.wait_for(run(), HANG_S))


def test_a_branch_keeps_its_past_when_a_new_main_run_begins(tmp_path: Path) -> None:
    async def made(branch: Branch) -> Branch:
        assert branch.making is not None
        await branch.making
        return branch

    async def run() -> None:
        manager = RunManager(5, parse(CLUSTER), RunStore(tmp_path), "real-time")
        try:
            main = await manager.begin()
            await main.connection.request("POST", "/control", "", b'{"action":"mode","mode":"fastest"}')
            await until_async(lambda: main.now_ns >= main.begun_ns + 20 * SECOND)
            t_ns = main.begun_ns + 20 * SECOND
            own = await made(manager.fork("main", t_ns, "own"))
            digest = (await made(manager.fork(own.id, t_ns - SECOND, "before"))).digest
            await manager.begin(6)
            assert own.origin.parent is None
            assert (await made(manager.fork(own.id, t_ns - SECOND, "after"))).digest == digest
            own.usage.give_to("p1")
            manager.rename(own.id, "mine")
            assert own.folder.header().run.name == "mine" and not own.folder.header().named
        finally:
            manager.close()

    asyncio.run(asyncio.wait_for(run(), HANG_S))


def test_a_checkpoint_that_does_not_answer_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("orrery.runner.process.checkpoints.ANSWER_S", 0.01)
    ours, theirs = socket.socketpair()
    with ours, theirs, subprocess.Popen(["sleep", "60"]) as process:
        assert not Checkpoint(0, 0.0, process.pid, ours).resume("key")
        assert process.wait() == -signal.SIGKILL


def test_the_number_of_branches_is_limited(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("orrery.server.branches.run_manager.MAX_BRANCHES", 1)
    manager = RunManager(5, parse(CLUSTER), RunStore(tmp_path), "fastest")
    manager._add("one", 5, BranchOrigin())
    with pytest.raises(ValueError, match=r"the branch limit \(1\) has been reached"):
        manager._add("two", 5, BranchOrigin())
    monkeypatch.setattr("orrery.server.branches.run_manager.MAX_BRANCHES", 2)
    monkeypatch.setattr("orrery.server.branches.memory.BRANCH_BYTES", 1 << 60)
    with pytest.raises(ValueError, match="not have enough memory"):
        manager._add("two", 5, BranchOrigin())
    manager.close()


def test_a_new_branch_takes_no_memory_from_the_checkpoint_that_it_begins_at(tmp_path: Path) -> None:
    async def run() -> None:
        manager = RunManager(5, parse(CLUSTER), RunStore(tmp_path), "real-time", checkpoint_memory=300 << 20)
        try:
            main = await manager.begin()
            branch = manager.fork("main", main.now_ns, "new")
            assert manager.settings_of(main).checkpoint_bytes == 300 << 20
            await branch.making
            shares = [manager.settings_of(each).checkpoint_bytes for each in (main, branch)]
            assert all(shares) and sum(shares) == 300 << 20
        finally:
            manager.close()

    asyncio.run(asyncio.wait_for(run(), HANG_S))
