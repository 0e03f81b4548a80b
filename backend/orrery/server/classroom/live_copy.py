"""A live run at the moment of a prepared step, for when somebody acts."""

import asyncio
from collections.abc import Callable
from contextlib import suppress

from orrery.run.documents import RunDocument
from orrery.server.branches.branch import Branch
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import StoreError

OF_A_LESSON = "lesson"  # as the `scene_name` of a branch without a scene
LINGER_S = 2.0  # until pages have left a branch


class LiveCopy:
    """A paused branch that follows a presenter: within a section it continues, otherwise it is replayed anew.
    `on_use` is called when somebody acts in it."""

    def __init__(self, manager: RunManager, on_use: Callable[[], object] = lambda: None) -> None:
        self._manager, self._on_use = manager, on_use
        self._branch: Branch | None = None
        self._key, self._reached = "", (0, 0)  # the instant, and the number of inputs
        self._wanted: object = None
        self._turn = asyncio.Lock()

    async def move_to(self, key: str, run: RunDocument) -> Branch | None:
        """Moves the copy to the end of `run`. None if another moment was asked for meanwhile. Raises ValueError."""
        wanted = self._wanted = (key, run.until_ns)
        moving = asyncio.ensure_future(self._move(wanted, key, run))
        moving.add_done_callback(lambda task: task.cancelled() or task.exception())
        return await asyncio.shield(moving)  # a replay that was cut short could not be continued

    @property
    def is_shown(self) -> bool:
        return self._branch is not None and self._manager.is_wanted(self._branch) and self._branch.pages > 0

    def close(self) -> None:
        self._wanted = None
        self._drop()

    async def _move(self, wanted: object, key: str, run: RunDocument) -> Branch | None:
        async with self._turn:
            if wanted == self._wanted and not (key == self._key and await self._continues(run)):
                self._drop()
                await self._open(key, run)
            return self._branch if wanted == self._wanted else None

    async def _continues(self, run: RunDocument) -> bool:
        branch, (reached_ns, inputs) = self._branch, self._reached
        if branch is None or branch.usage.is_used or not self._manager.is_wanted(branch) or run.until_ns < reached_ns:
            return False
        with suppress(RunLost, RunCallFailed):
            rest = run.model_copy(update={"inputs": run.inputs[inputs:]})
            if await branch.connection.ask("continue", {"from_ns": reached_ns, "run": rest.model_dump_json()}):
                self._reached = (run.until_ns, len(run.inputs))
                return True
        return False

    async def _open(self, key: str, run: RunDocument) -> None:
        branch = self._branch = self._manager.open(run, scene_name=OF_A_LESSON)
        branch.usage.on_first_use(self._on_use)
        self._key, self._reached = key, (run.until_ns, len(run.inputs))
        assert branch.making is not None
        await asyncio.wait([branch.making])
        if branch.state != "ready" and branch is self._branch:
            self._drop()
            raise ValueError(branch.status.message)

    def _drop(self) -> None:
        if self._branch is not None:
            self._branch.usage.on_first_use(lambda: None)
            close_soon(self._manager, self._branch, LINGER_S if self._branch.pages else 0.0)
        self._branch = None


def close_oldest(copies: dict[str, LiveCopy], most: int) -> None:
    """Reduces the copies to `most`, but keeps the newest one and every one that a page shows."""
    for holder, copy in list(copies.items())[:-1]:
        if len(copies) > most and not copy.is_shown:
            copies.pop(holder).close()


def close_soon(manager: RunManager, branch: Branch, delay_s: float) -> None:
    """Closes a branch after a delay. Its run is deleted, unless somebody has acted in it."""
    def close() -> None:
        if manager.is_wanted(branch):
            manager.remove(branch.id)
            if not branch.usage.is_used:
                with suppress(LookupError, OSError, StoreError):
                    manager.store.delete(branch.folder.id)

    asyncio.get_running_loop().call_later(delay_s, close)
