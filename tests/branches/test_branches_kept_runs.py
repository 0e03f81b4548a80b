"""Runs outlive a full disk, the data limit and their server, with their actions and their relations."""

import asyncio
import json
import os
import signal
import sys
from contextlib import asynccontextmanager

import psutil
import pytest
from waiting import until_async

from orrery.cluster import parse
from orrery.runner.storage.recording_files import chapters_in
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore

pytestmark = pytest.mark.integration

SMALL = parse("apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n")


@asynccontextmanager
async def serving(folder, **limit):
    """Yields the branches of a server that is then stopped as by Ctrl-C."""
    manager = RunManager(7, SMALL, RunStore(folder, **limit), "real-time", checkpoint_memory=0)
    try:
        await manager.start()
        yield manager
    finally:
        manager.close()


async def ready(branch):
    await until_async(lambda: branch.state != "making")
    assert branch.state == "ready", branch.status.message
    return branch


async def apply(branch, name):
    text = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}})
    reply = await branch.connection.request("POST", "/apply", "", json.dumps({"text": text}).encode())
    assert reply.status in (200, 202), reply.body


async def actions_of(branch):
    return json.loads((await branch.connection.request("GET", "/run")).body)["inputs"]


def relations(manager):
    names = {view.id: view.name for view in manager.views()}
    return {view.name: (names.get(view.parent), view.forked_ns) for view in manager.views() if view.id != "main"}


def test_related_runs_return_together_and_their_recordings_are_rebuilt(tmp_path, caplog):
    async def visit():
        async with serving(tmp_path) as manager:
            main = manager.branches["main"]
            await apply(main, "first")
            await until_async(lambda: main.now_ns >= main.folder.input_times_ns()[0])
            manager.rename_run(main.folder.id, "Monday")
            t_ns = main.now_ns
            what_if, closed, students = (manager.fork("main", t_ns, name) for name in ("what if", "closed", "mine"))
            students.usage.give_to("a student")
            for each in (what_if, closed, students):
                await ready(each)
            manager.remove(closed.id)
            assert manager.store.links.of(students.folder.id).owner == "a student"
        for run in (what_if.folder.id, main.folder.id):
            async with serving(tmp_path, most_bytes=1) as manager:
                assert not chapters_in(main.folder.recording) and "Their actions are kept" in caplog.text
                manager.open_stored(run)
                assert relations(manager) == {"Monday": (None, None), "what if": ("Monday", t_ns)}
                for branch in [*manager.branches.values()][1:]:
                    assert await actions_of(await ready(branch)) == 1
                    assert chapters_in(branch.folder.recording)[0].from_ns == main.begun_ns

    asyncio.run(visit())


@pytest.mark.skipif(sys.platform != "linux", reason="limits the file size of other processes")
def test_actions_survive_a_full_disk_and_the_end_of_their_process(tmp_path):
    def fill_disk(process):
        psutil.Process(process.number).rlimit(psutil.RLIMIT_FSIZE, (300, psutil.RLIM_INFINITY))

    async def visit():
        async with serving(tmp_path) as manager:
            main = manager.branches["main"]
            killed = main.process
            for process in (killed, await manager.processes.fork_server()):
                fill_disk(process)
            await asyncio.gather(*(apply(main, f"map-{number}") for number in range(45)))
            os.kill(killed.number, signal.SIGKILL)
            await until_async(lambda: main.process is not killed)
            assert await actions_of(await ready(main)) == 45
            listed = await main.connection.request("GET", "/run/file")
            assert b"map-44" in listed.body and "missing" not in main.status.notice
            (elsewhere,) = RunStore(tmp_path).list({}).runs
            assert "of 45 actions are missing" in str(elsewhere.message), "what a killed server would have left"
            assert not manager.store.list({}).runs[0].damaged
        assert len(RunStore(tmp_path).take(main.folder.id).document().inputs) == 45, "the server saves them"

    asyncio.run(visit())


def test_an_earlier_run_that_has_lost_actions_says_how_many_and_is_never_the_same(tmp_path):
    async def visit():
        async with serving(tmp_path) as manager:
            main = manager.branches["main"]
            await apply(main, "first")
            await until_async(lambda: main.folder.position().inputs == 1)
            number = main.process.number
            await manager.begin()
            await until_async(lambda: not psutil.pid_exists(number))
            (main.folder.path / "inputs").write_bytes(b"")
            header, until_ns = main.folder.header(), main.folder.outline().until_ns
            main.folder.write_header(header.model_copy(update={"run": header.run.model_copy(update={"version": "0"})}))
            for _ in range(2):  # the second time, its position has the digest of the run without the action
                branch = await ready(manager.open_stored(main.folder.id))
                assert branch.status.same is False and "1 of 1 actions are missing" in branch.folder.damage
                assert main.folder.header().earlier_ns == until_ns, "so far, another release has recorded it"
                await until_async(lambda: main.folder.position().digest)
                manager.remove(branch.id)

    asyncio.run(visit())
