"""Starts the process of a branch, and another one if it ends by itself."""

import asyncio
import contextlib
import logging
from collections.abc import Callable
from typing import Any, Protocol

from orrery.branches.branch import Branch
from orrery.branches.connection import RunCallFailed, RunLost
from orrery.branches.run_process import ProcessLink, RunProcesses
from orrery.kernel.localized import error_message
from orrery.pace.controller import Mode

log = logging.getLogger("orrery.branches")


class Owner(Protocol):
    """What the starter needs from the manager of the branches."""

    on_branches_ended: Callable[[], object]
    on_silence: Callable[[], object]

    async def opened(self, branch: Branch) -> None:
        """The branch's process has opened its run, or has failed to."""

    def is_wanted(self, branch: Branch) -> bool:
        """Whether the branch is still shown."""

    def progressed(self) -> None:
        """More of a run has been replayed."""

    def announce(self) -> None:
        """Something about a branch has changed."""

    def trim(self) -> None:
        """A run was opened: there may be too many on the disk."""


class BranchStarter:
    """`pace`: at which runs begin; `plugins`: the names and sources of the scheduler's."""

    def __init__(self, processes: RunProcesses, pace: Mode, plugins: list[tuple[str, str]], owner: Owner) -> None:
        self._processes = processes
        self._pace = pace
        self._plugins = plugins
        self._owner = owner

    def make(self, branch: Branch, prepare: Callable[[], object], source: Branch | None = None) -> None:
        """Opens the branch's run in the background, after `prepare` has written its folder. `source`: a branch whose
        process may have kept a copy of an instant shortly before."""

        async def make() -> None:
            try:
                await asyncio.to_thread(prepare)
                await asyncio.to_thread(branch.show_recording)
            except (OSError, ValueError) as error:
                branch.state, branch.message = "failed", error_message(error)
                self._owner.announce()
                return
            self._owner.announce()
            await self.open(branch, source)
            await self._owner.opened(branch)

        branch.making = asyncio.ensure_future(make())

    async def open(self, branch: Branch, source: Branch | None = None) -> None:
        """Starts a process that replays the branch's run up to its last instant, and another one if it ends."""
        while branch.state == "making":
            try:
                process = await self._copy_of(source, branch.forked_ns) or await self._processes.start()
                source = None
            except RunLost as error:
                branch.state, branch.message = "failed", error_message(error)
                break
            branch.process = process
            process.on_news = lambda name, data: self._take_news(branch, name, data)
            process.on_silence = lambda: self._owner.on_silence()
            try:
                opened = await process.connection.ask("open", {
                    "folder": await process.open_folder(branch.folder), "branch": branch.id, "name": branch.name,
                    "pace": self._pace, "plugins": self._plugins,
                })
                branch.begin(opened)
                process.on_end = lambda: self._lost(branch)
            except RunLost:
                await self._recover(branch)
            except (RunCallFailed, OSError, ValueError) as error:
                process.end()
                branch.state, branch.message = "failed", error_message(error)
        self._owner.announce()
        await asyncio.to_thread(self._owner.trim)

    async def _copy_of(self, source: Branch | None, t_ns: int | None) -> ProcessLink | None:
        """A process that continues from an earlier instant of a branch; None if there is none."""
        if source is None or source.process is None or t_ns is None:
            return None
        with contextlib.suppress(RunLost, RunCallFailed):
            return await self._processes.resume(source.process, t_ns)
        return None

    async def _recover(self, branch: Branch) -> None:
        """Prepares another start of a run whose process has ended by itself."""
        has_hung = branch.process is not None and branch.process.watchdog.has_ended_it
        try:
            branch.message = await asyncio.to_thread(branch.recovery.prepare, has_hung=has_hung)
        except (RunCallFailed, OSError, ValueError) as error:
            branch.state, branch.message = "failed", error_message(error)

    def _take_news(self, branch: Branch, name: str, data: Any) -> None:
        if name != "progress":
            branch.take_news(name, data)
            if name == "problem":
                if data:
                    log.warning("Branch '%s' cannot be saved: %s. Its run continues.", branch.name, data)
                self._owner.announce()
            return
        branch.progress = data
        self._owner.progressed()

    def _lost(self, branch: Branch) -> None:
        """The branch's process has ended by itself: its run is replayed."""
        if not self._owner.is_wanted(branch):
            return
        log.error("The process of branch '%s' ended unexpectedly; its run is replayed.", branch.name)
        branch.state, branch.progress, branch.etcd, branch.feed = "making", 0.0, [], None
        branch.scene_progress = None
        branch.on_scene()
        branch.show_recording()
        self._owner.on_branches_ended()
        self._owner.announce()

        async def recover() -> None:
            await self._recover(branch)
            await self.open(branch)
            self._owner.on_branches_ended()

        branch.making = asyncio.ensure_future(recover())
