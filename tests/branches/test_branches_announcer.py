"""In a class with many branches, a change is told at once only to the runs whose pages may wait for it."""

import asyncio
from pathlib import Path

from waiting import skip_time

from orrery.runner.process.protocol import RunSettings
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.announcer import LATER_S, Announcer
from orrery.server.branches.branch import MAIN, Branch, BranchOrigin
from orrery.server.branches.run_process import ProcessLink


def test_other_runs_hear_of_several_changes_together(tmp_path: Path) -> None:
    told: list[str] = []
    names = (MAIN, *(f"b{n}" for n in range(40)))
    branches = {name: Branch(name, name, RunFolder(tmp_path), 1, BranchOrigin()) for name in names}
    for name, branch in branches.items():
        branch.attach(ProcessLink(lambda link, key: None))
        branch.status.change("ready")
        branch.connection.write = lambda data, name=name: told.append(name)  # type: ignore[misc]
    branches["b9"].change_origin(parent="b2")

    async def run() -> None:
        announcer = Announcer(
            lambda: branches, lambda: [each.view(clients=False) for each in branches.values()],
            lambda branch: RunSettings(),
        )
        announcer.announce()
        told.clear()
        for name in ("first", "second"):
            branches["b9"].rename(name)
            announcer.announce()
        assert told == [MAIN, "b2", "b9"] * 2
        await skip_time(LATER_S)
        assert told[6:] == list(branches)

    asyncio.run(run())
