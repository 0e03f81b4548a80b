"""Starts the process of a branch, and another one if it ends by itself."""

import asyncio
import contextlib
import logging
import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, Protocol

from orrery.branches.branch import Branch
from orrery.branches.connection import RunCallFailed, RunLost
from orrery.branches.run_process import ProcessLink, RunProcesses
from orrery.branches.side_turns import SideTurns
from orrery.branches.time_left import TimeLeft
from orrery.host.protocol import RunSettings
from orrery.host.refusals import UNEXPECTED
from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.machinery.quantity import format_bytes
from orrery.pace.controller import Mode

log = logging.getLogger("orrery.branches")


class Owner(Protocol):
    """What the starter needs from the manager of the branches."""

    branches: dict[str, Branch]
    on_branches_ended: Callable[[], object]
    on_silence: Callable[[], object]

    async def opened(self, branch: Branch) -> None:
        """The branch's process has opened its run, or has failed to."""

    def is_wanted(self, branch: Branch) -> bool:
        """Whether the branch is still shown."""

    def settings_of(self, branch: Branch) -> RunSettings:
        """What the branch's run must know about itself."""

    def progressed(self) -> None:
        """More of a run has been replayed."""

    def announce(self) -> None:
        """Something about a branch has changed."""

    def trim(self) -> None:
        """A run was opened: there may be too many on the disk."""


class BranchStarter:
    """`pace`: at which runs begin; `plugins`: the names and sources of the scheduler's; `run_bytes`: the memory at
    which a run is stopped."""

    def __init__(
        self, processes: RunProcesses, pace: Mode, plugins: list[tuple[str, str]], run_bytes: int, owner: Owner
    ) -> None:
        self._run_bytes = run_bytes
        self._processes = processes
        self._pace = pace
        self._plugins = plugins
        self._owner = owner
        self._side_turns = SideTurns()

    def make(self, branch: Branch, prepare: Callable[[], object]) -> None:
        """Opens the branch's run in the background, after `prepare` has written its folder."""
        writing = branch.writing = asyncio.ensure_future(asyncio.to_thread(prepare))

        async def make() -> None:
            try:
                await writing
                await asyncio.to_thread(branch.show_recording)
            except Exception as error:
                is_expected = isinstance(error, OSError | ValueError)
                if not is_expected:
                    log.error("The folder of branch '%s' could not be written.", branch.name, exc_info=error)
                branch.state, branch.message = "failed", error_message(error) if is_expected else UNEXPECTED
                self._owner.announce()
                return
            self._owner.announce()
            await self.open(branch)
            await self._owner.opened(branch)

        branch.making = asyncio.ensure_future(make())

    async def open(self, branch: Branch) -> None:
        """Starts a process that replays the branch's run up to its last instant, and another one if it ends."""
        is_new, branch.is_new = branch.is_new, False
        while branch.state == "making":
            try:
                process = (await self._copy_for(branch) if is_new else None) or await self._processes.start()
                is_new = False
            except RunLost as error:
                branch.state, branch.message = "failed", error_message(error)
                break
            branch.process, branch.left_s = process, None
            process.watchdog.limit_memory(self._run_bytes)
            process.on_news = partial(self._take_news, branch, TimeLeft())
            process.on_silence = lambda: self._owner.on_silence()
            try:
                opened = await process.connection.ask("open", {
                    "folder": await process.open_folder(branch.folder), "pace": self._pace, "plugins": self._plugins,
                    "settings": self._owner.settings_of(branch), "help": branch.help.model_dump_json(),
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

    async def _copy_for(self, branch: Branch) -> ProcessLink | None:
        """A process that continues from an instant before a new branch begins; None if there is none."""
        prepared, branch.prepared = [(branch.prepared, 0)] if branch.prepared is not None else [], None
        for process, t_ns in [*self._sources(branch), *prepared]:
            with contextlib.suppress(RunLost, RunCallFailed):
                if (copy := await self._processes.resume(process, t_ns)) is not None:
                    return copy
        return None

    def _sources(self, branch: Branch) -> Iterator[tuple[ProcessLink, int]]:
        """The processes of a new branch's ancestors, each with the last instant that it shares with the branch."""
        t_ns = branch.forked_ns
        while t_ns is not None and (parent := self._owner.branches.get(branch.parent or "")) is not None:
            if parent.state == "ready" and parent.process is not None:
                yield parent.process, t_ns
            if parent.forked_ns is None or parent.recovery.has_left_out or self._has_left_out(parent.parent):
                return
            # The next one may have got further inputs at the instant at which this one has left it.
            branch, t_ns = parent, min(t_ns, parent.forked_ns - 1)

    def _has_left_out(self, branch_id: str | None) -> bool:
        branch = self._owner.branches.get(branch_id or "")
        return branch is not None and branch.recovery.has_left_out

    async def _recover(self, branch: Branch) -> None:
        """Prepares another start of a run whose process has ended by itself."""
        if branch.process is not None and (most_bytes := branch.process.watchdog.exceeded_bytes):
            log.error("The run of branch '%s' has reached its memory limit and was stopped.", branch.name)
            branch.state, branch.message = "failed", localized(
                "the run needed more than {size} of memory and was stopped: go back to a moment before the cause and "
                "create a branch there, or start the server with a larger --run-memory",
                "실행이 메모리를 {size} 넘게 써서 중지했습니다. 원인이 생기기 전 순간으로 돌아가 브랜치를 만들거나, "
                "--run-memory 값을 늘려 서버를 시작하세요.",
                size=format_bytes(most_bytes),
            )
            return
        has_hung = branch.process is not None and branch.process.watchdog.has_ended_it
        try:
            branch.message = await asyncio.to_thread(branch.recovery.prepare, has_hung=has_hung)
        except (RunCallFailed, OSError, ValueError) as error:
            branch.state, branch.message = "failed", error_message(error)

    def _take_news(self, branch: Branch, left: TimeLeft, name: str, data: Any) -> None:
        if name == "side-work" and branch.process is not None:
            self._side_turns.wanted_by(branch.process.connection)
        if name != "progress":
            branch.take_news(name, data)
            if name == "problem":
                if data:
                    log.warning("Branch '%s' cannot be saved: %s. Its run continues.", branch.name, data)
                self._owner.announce()
            return
        branch.progress, branch.left_s = data, left.seconds(data, time.monotonic())
        self._owner.progressed()

    def _lost(self, branch: Branch) -> None:
        """The branch's process has ended by itself: its run is replayed, unless it has taken too much memory."""
        if not self._owner.is_wanted(branch):
            return
        log.error("The process of branch '%s' ended unexpectedly.", branch.name)
        branch.state, branch.progress, branch.etcd, branch.feed = "making", 0.0, [], None
        branch.show_recording()
        self._owner.on_branches_ended()
        self._owner.announce()

        async def recover() -> None:
            await self._recover(branch)
            await self.open(branch)
            self._owner.on_branches_ended()

        branch.making = asyncio.ensure_future(recover())
