"""Branches: a new run, a fork, an opened run, and changes of a branch."""

import time

from fastapi import APIRouter, Request

from orrery.cluster import parse
from orrery.records.time import BranchRequest, BranchView, ForkRequest, OpenRequest, RunInfo, RunRequest
from orrery.run.documents import RunDocument, new_run, read_run
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import MAIN
from orrery.server.branches.run_manager import RunManager
from orrery.server.web.access.branch_limits import check_branch_limit, hand_over
from orrery.server.web.access.people import person_of
from orrery.server.web.reading import read_in_thread, read_step_run


def add(api: APIRouter, manager: RunManager) -> None:
    @api.get("/branches")
    async def branches() -> tuple[BranchView, ...]:
        """Lists the server's branches."""
        return manager.views()

    @api.post("/fork")
    async def fork(asked: ForkRequest, request: Request, branch: str = "") -> BranchView:
        """Creates a branch from an instant in another branch's past.

        The branch is prepared in the background: wait until GET /api/branches shows it as "ready".
        """
        run = await read_step_run(asked.run, asked.t_ns, asked.name)
        check_branch_limit(manager, person_of(request))
        try:
            made = manager.open(run) if run else manager.fork(branch, asked.t_ns, asked.name)
        except LookupError as error:
            raise Refusal(404, error.args[0], "branch") from None
        return await hand_over(manager, made, person_of(request))

    @api.post("/branch")
    async def change(request: BranchRequest) -> tuple[BranchView, ...]:
        """Renames a branch, closes it, or attaches real clients to it.

        Only the presenter can attach clients.

        404: There is no such branch.
        """
        try:
            if request.action == "rename":
                manager.rename(request.id, request.name)
            elif request.action == "attach":
                manager.attach(request.id)
            else:
                manager.remove(request.id)
        except LookupError as error:
            raise Refusal(404, error.args[0], "id") from None
        return manager.views()

    def new_cluster(text: str) -> RunDocument:
        config = parse(text)
        return new_run(manager.branches[MAIN].seed, config, int(time.time()), config.name)

    @api.post("/open")
    async def open_(asked: OpenRequest, request: Request) -> BranchView:
        """Opens a run's link or file, or a cluster's configuration, as a new branch.

        The branch is prepared in the background: wait until GET /api/branches shows it as "ready".
        """
        document = await read_in_thread(new_cluster if asked.is_cluster else read_run, asked.text)
        check_branch_limit(manager, person_of(request))
        return await hand_over(manager, manager.open(document), person_of(request))

    @api.post("/run")
    async def run(request: RunRequest) -> RunInfo:
        """Replaces the main run with a new run of the same cluster."""
        main = await manager.begin(request.seed)
        return RunInfo.model_validate_json((await main.connection.request("GET", "/info")).body)
