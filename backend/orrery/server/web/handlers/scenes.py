"""Plays a scene on a live cluster."""

from fastapi import APIRouter, Request

from orrery.records.scenes import SceneRequest
from orrery.records.time import BranchView
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.scene_branches import SceneBranches
from orrery.server.web.access.branch_limits import check_branch_limit, owner_for
from orrery.server.web.access.people import person_of
from orrery.server.web.handlers.forwarding import branch_of
from orrery.teaching.lessons.outline import scene_named


def add(api: APIRouter, manager: RunManager) -> None:
    scene_branches = SceneBranches(manager)

    @api.post("/scene")
    async def scene(asked: SceneRequest, request: Request, branch: str = "") -> BranchView:
        """Plays a scene from GET /api/scenes, and returns the branch in which it plays."""
        here = branch_of(manager, branch)
        wanted = scene_named(asked.id)
        person = person_of(request)
        found = await scene_branches.play(
            wanted, here, asked.name, presented=asked.presented, owner=owner_for(person), person=str(person),
            check=lambda: check_branch_limit(manager, person),
        )
        return found.view(clients=False)
