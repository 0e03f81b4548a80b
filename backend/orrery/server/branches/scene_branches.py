"""Finds a branch for each scene, or opens one."""

from collections.abc import Callable

from orrery.server.branches.branch import MAIN, Branch
from orrery.server.branches.run_manager import MAX_BRANCHES, RunManager
from orrery.teaching.scenes import Scene


class SceneBranches:
    def __init__(self, manager: RunManager) -> None:
        self._manager = manager

    async def play(
        self, scene: Scene, branch: Branch, name: str = "", *, presented: bool = False, owner: str = "",
        person: str = "", check: Callable[[], object] = lambda: None,
    ) -> Branch:
        """Starts a scene and returns its branch: this one, if the scene can use its cluster and nobody has created or
        broken anything there, or else another one called `name`. Only branches of `owner` are used. `check` is called
        before a branch is opened. Raises ValueError if there are too many branches."""
        name = name or scene.id
        found = await self._find(scene, branch, owner) or await self._open(scene, branch, name, owner, check)
        if found.origin.scene and found.name == found.origin.scene_name != name:  # nobody has renamed it
            found.rename(name)
            found.change_origin(scene_name=name)
            self._manager.announce()
        await found.connection.ask("scene", {"id": scene.id, "presented": presented}, person)
        return found

    async def _find(self, scene: Scene, here: Branch, owner: str) -> Branch | None:
        """A branch for a scene that needs no cluster of its own: this one if possible. The scene that plays here is
        stopped."""
        free_here = await here.connection.ask("is-free", {"stop": True})
        if scene.config is not None:
            return None
        for branch in sorted(self._manager.branches.values(), key=lambda branch: branch is not here):
            if branch.state != "ready" or branch.origin.has_own_cluster or branch.owner != owner:
                continue
            if branch is here and free_here:
                return branch
            if branch is not here and (branch.origin.scene or branch.id == MAIN) and await branch.connection.ask(
                "is-free", {"stop": False}
            ):
                return branch
        return None

    async def _open(
        self, scene: Scene, here: Branch, name: str, owner: str, check: Callable[[], object]
    ) -> Branch:
        """A new branch. It replaces branches that were opened for scenes and that nobody else looks at or has used: for
        a participant of a class all of them, else those of the same scene, and the oldest one if there are too many."""
        manager = self._manager
        opened = [branch for branch in manager.branches.values() if branch.origin.scene and branch.owner == owner]
        left = [branch for branch in opened if not branch.usage.is_used and branch.pages <= int(branch is here)]
        for old in left:
            if owner or old.origin.scene == scene.id or (old is left[0] and len(manager.branches) >= MAX_BRANCHES):
                manager.remove(old.id)
        check()
        config = scene.config() if scene.config is not None else manager.config
        branch = await manager.begin_branch(here.seed, config, name, owner)
        branch.change_origin(scene=scene.id, scene_name=name)
        manager.announce()
        return branch
