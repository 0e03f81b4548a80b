"""Earlier runs: the list, and opening, naming or deleting one; and what is missing in one that is opened."""

import asyncio

from fastapi import APIRouter

from orrery.kernel import localized
from orrery.records.runs import RunList, RunsRequest
from orrery.runner.refusals import Refusal
from orrery.runner.storage.damage import joined
from orrery.runner.storage.recording_files import recording_loss
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.run_manager import RunManager

LOOK_S = 1.0  # between two looks for damage that was found while a run is open


def add(api: APIRouter, manager: RunManager) -> None:
    manager.store.on_open = lambda folder: asyncio.get_running_loop().call_soon(_watch, manager, folder)

    @api.get("/runs")
    async def runs() -> RunList:
        """Lists the runs in the data folder, including those of other servers."""
        shown = {branch.folder.id: branch.id for branch in manager.branches.values()}
        return await asyncio.to_thread(manager.store.list, shown)

    @api.post("/runs")
    async def change(request: RunsRequest) -> RunList:
        """Opens a stored run as a branch, renames it, or deletes it.

        404: There is no such run.
        """
        if manager.store.is_attempt(request.id):
            raise ValueError(localized("this run is an exercise attempt: the student can open it under Exercises"))
        try:
            if request.action == "open":
                manager.open_stored(request.id)
            elif request.action == "rename":
                manager.rename_run(request.id, request.name)
            else:
                await asyncio.to_thread(manager.store.delete, request.id)
        except LookupError as error:
            raise Refusal(404, error.args[0], "id") from None
        return await runs()


def _watch(manager: RunManager, folder: RunFolder) -> None:
    """Keeps the damage of a run in the message of its branch, for as long as it is open. A replay sets a message of its
    own, and the run's process or a reader of the recording may find more damage."""

    def tell(*_: object) -> None:
        for branch in manager.branches.values():
            if branch.folder is folder and branch.state in ("making", "ready"):
                for damage in (folder.damage, recording_loss(folder.recording)):
                    if damage not in branch.status.message:
                        branch.status.tell(joined(damage, branch.status.message))
                        manager.announce()

    def look() -> None:
        if manager.store.is_open(folder):
            tell()
            asyncio.get_running_loop().call_later(LOOK_S, look)

    look()
    for branch in manager.branches.values():
        if branch.folder is folder and branch.making is not None:
            branch.making.add_done_callback(tell)
