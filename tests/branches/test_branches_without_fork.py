"""Without fork, a waiting process takes the next job itself, so that no start or boot is wasted."""

import asyncio
import os

import pytest
from test_branches_recovery import play

from orrery.cluster import default_config
from orrery.server.branches import memory
from orrery.server.classroom.recorders import Recorders


@pytest.mark.integration
def test_the_spare_and_the_booted_recorder_are_each_used_once(tmp_path, monkeypatch):
    async def act(manager, main):
        spare = await manager.processes.fork_server()
        started = await asyncio.gather(manager.processes.start(), manager.processes.start())
        assert [each.number for each in started].count(spare.number) == 1
        recorders = Recorders(manager)
        recorders.expect(7)
        booted = await recorders._booted
        started.append(await recorders.start(7, default_config()))
        assert started[-1].number == booted.number
        recorders.close()
        await manager.processes.fork_server()
        for process in started:
            await process.connection.ask("ping")
            process.end()

    (tmp_path / "sitecustomize.py").write_text("import os\ndel os.fork\n")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    play(tmp_path, act)


@pytest.mark.parametrize("forks", [True, False])
def test_ten_starting_branches_fit_into_a_gigabyte_only_if_they_share_memory(forks, monkeypatch):
    monkeypatch.setattr(memory, "has_fork", lambda: forks)
    monkeypatch.setattr(memory, "_of_containers", list)
    available = memory.psutil.virtual_memory()._replace(available=1 << 30)
    monkeypatch.setattr(memory.psutil, "virtual_memory", lambda: available)
    assert memory.is_enough_for_a_branch(10) == forks
