"""Runs on another machine: their files reach the server, and they continue elsewhere when the machine is lost."""

from __future__ import annotations

import asyncio
import errno
import json
from pathlib import Path

import pytest
import ray
from waiting import HANG_S, until_async

from orrery.cluster import parse
from orrery.kernel import SECOND
from orrery.runner.storage.recording_files import last_state
from orrery.server.branches.connection import RunLost
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore
from orrery.server.remote import machines
from orrery.server.remote.machines import ClusterProcesses, RemoteLink

pytestmark = pytest.mark.integration

CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"
POD = (
    "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: default}, spec: {containers: [{name: a, image: web}]}}"
)


def test_a_run_survives_the_loss_of_its_machine(
    cluster: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(machines, "RETRY_S", 0.0)

    def full_disk(*_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    async def play() -> None:
        manager = RunManager(5, parse(CLUSTER), RunStore(tmp_path), "fastest", processes=ClusterProcesses(cluster))
        try:
            with monkeypatch.context() as other:
                other.setattr(machines, "release", lambda: "another release")
                with pytest.raises(RunLost, match="install the same release on all machines"):
                    await manager.begin()
            main = await manager.begin()
            reply = await main.connection.request("POST", "/apply", "", json.dumps({"text": POD}).encode())
            assert json.loads(reply.body)["results"]
            assert len(main.folder.document().inputs) == 1  # it was written before the reply came
            await until_async(lambda: main.now_ns > main.begun_ns + 100 * SECOND)

            branch = manager.fork("main", main.now_ns - 10 * SECOND, "quick")
            assert branch.making is not None
            await branch.making
            assert branch.state == "ready", branch.status.message
            assert branch.process is not None and branch.process.came_from_checkpoint
            recorded = last_state(branch.folder.recording)
            assert recorded is not None and recorded["now_ns"] >= branch.begun_ns

            with monkeypatch.context() as full:
                full.setattr(machines, "write", full_disk)
                await until_async(lambda: main.status.problem == "No space left on device")
            await until_async(lambda: not main.status.problem)

            assert isinstance(main.process, RemoteLink)
            lost, reached_ns = main.process, main.folder.outline().until_ns
            ray.kill(lost.machine._relay)
            await until_async(lambda: main.state == "making")
            await until_async(lambda: main.state != "making")
            assert main.state == "ready", main.status.message
            assert main.process is not lost and main.now_ns >= reached_ns
            assert len(main.folder.document().inputs) == 1
        finally:
            manager.close()
            ray.shutdown()

    asyncio.run(asyncio.wait_for(play(), HANG_S))
