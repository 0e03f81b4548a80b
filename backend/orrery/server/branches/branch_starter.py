"""Starts the process of a branch, and another one if it ends by itself."""

import asyncio
import contextlib
import logging
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, NamedTuple, Protocol

from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.machinery.quantity import format_bytes
from orrery.run.pace.controller import Mode
from orrery.runner.process.cores import usable_cores
from orrery.runner.process.protocol import RunSettings
from orrery.runner.refusals import UNEXPECTED
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.branch import Branch, BranchOrigin
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.fatal_inputs import Crash
from orrery.server.branches.run_process import ProcessLink, RunProcesses
from orrery.server.branches.run_store import RunStore

SIDE_WORK_AT_ONCE = max(2, usable_cores() // 2)

log = logging.getLogger("orrery.server.branches")


class RunCopy(NamedTuple):
    """Describes a new branch's run as a copy of another one at some moment. `write` fills its folder. Its process is a
    fork of an ancestor's checkpoint, or else of the `prepared` process, or else a new one; it replays what it lacks."""

    seed: int
    write: Callable[[RunFolder], object]
    origin: BranchOrigin = BranchOrigin()
    prepared: ProcessLink | None = None


class Owner(Protocol):
    """What the starter needs from the `RunManager`."""

    branches: dict[str, Branch]
    store: RunStore
    processes: RunProcesses
    on_branches_ended: Callable[[], object]
    on_silence: Callable[[], object]
    on_shop: Callable[[], object]
    run_bytes: int

    async def opened(self, branch: Branch) -> None: ...
    def is_wanted(self, branch: Branch) -> bool: ...
    def settings_of(self, branch: Branch) -> RunSettings: ...
    def progressed(self) -> None: ...
    def announce(self) -> None: ...


class BranchStarter:
    """Opens the runs of branches. `pace`: at which runs begin; `plugins`: the names and sources of the scheduler's."""

    def __init__(self, pace: Mode, plugins: list[tuple[str, str]], owner: Owner) -> None:
        self._pace, self._plugins, self._owner = pace, plugins, owner
        self._side_work = asyncio.Semaphore(SIDE_WORK_AT_ONCE)
        self._tasks: set[asyncio.Task[None]] = set()

    def make(self, branch: Branch, copy: RunCopy | None = None) -> None:
        """Opens the branch's run in the background: a new copy, or else what its folder has."""
        writing = asyncio.ensure_future(asyncio.to_thread(copy.write, branch.folder)) if copy is not None else None

        async def make() -> None:
            try:
                if writing is not None:
                    await writing
                await asyncio.to_thread(branch.show_recording)
            except Exception as error:
                is_expected = isinstance(error, OSError | ValueError)
                if not is_expected:
                    log.error("The folder of branch '%s' could not be written.", branch.name, exc_info=error)
                branch.status.change("failed", error_message(error) if is_expected else UNEXPECTED)
                self._owner.announce()
                return
            self._owner.announce()
            await self.open(branch, copy)
            await self._owner.opened(branch)

        branch.make(make(), writing)

    async def open(self, branch: Branch, copy: RunCopy | None = None, *, demo: bool = False) -> None:
        """Starts a process that replays the branch's run up to its last instant, and another one if it ends. `demo`: a
        new run begins with the shop."""
        while branch.state == "making":
            try:
                forked, copy = await self._fork_for(branch, copy) if copy is not None else None, None
                process = forked or await self._owner.processes.start()
            except RunLost as error:
                branch.status.change("failed", error_message(error))
                break
            branch.attach(process)
            process.watchdog.limit_memory(self._owner.run_bytes)
            process.on_news = partial(self._take_news, branch)
            process.on_silence = lambda: self._owner.on_silence()
            try:
                branch.begin(await process.connection.ask("open", {
                    "folder": await process.open_folder(branch.folder), "pace": self._pace, "plugins": self._plugins,
                    "settings": self._owner.settings_of(branch), "help": branch.exercise.help.model_dump_json(),
                    "demo": demo, "unsaved": branch.folder.unsaved,
                }))
                process.on_end = lambda: self._lost(branch)
            except RunLost:
                await self._recover(branch)
            except (RunCallFailed, OSError, ValueError) as error:
                process.end()
                await self._recover_replay(branch, error_message(error))
        self._owner.announce()
        await asyncio.to_thread(self._owner.store.trim)

    async def _fork_for(self, branch: Branch, copy: RunCopy) -> ProcessLink | None:
        """A process that continues from an instant before the copy's; None if there is none."""
        for process, t_ns in [*self._ancestors(branch.origin), *([(copy.prepared, 0)] if copy.prepared else [])]:
            with contextlib.suppress(RunLost, RunCallFailed):
                if (forked := await self._owner.processes.resume(process, t_ns)) is not None:
                    return forked
        return None

    def _ancestors(self, origin: BranchOrigin) -> Iterator[tuple[ProcessLink, int]]:
        """The processes of a new branch's ancestors, each with the last instant that it shares with the branch."""
        t_ns = origin.forked_ns
        while t_ns is not None and (parent := self._owner.branches.get(origin.parent or "")) is not None:
            if parent.state == "ready" and parent.process is not None:
                yield parent.process, t_ns
            origin = parent.origin
            if origin.forked_ns is None or parent.recovery.has_left_out or self._has_left_out(origin.parent):
                return
            # The next one may have got further inputs at the instant at which this one has left it.
            t_ns = min(t_ns, origin.forked_ns - 1)

    def _has_left_out(self, branch_id: str | None) -> bool:
        branch = self._owner.branches.get(branch_id or "")
        return branch is not None and branch.recovery.has_left_out

    async def _recover(self, branch: Branch) -> None:
        if branch.process is not None and (most_bytes := branch.process.watchdog.exceeded_bytes):
            log.error("The run of branch '%s' reached its memory limit and was stopped.", branch.name)
            branch.status.change("failed", localized(
                "the run needed more than {size} of memory and was stopped. Create a branch from a moment before the "
                "problem began, or start the server with a larger --run-memory",
                size=format_bytes(most_bytes),
            ))
            return
        has_hung = branch.process is not None and branch.process.watchdog.has_ended_it
        try:
            branch.status.tell(await branch.recovery.prepare(partial(self._try_inputs, branch), has_hung=has_hung))
        except (RunCallFailed, OSError, ValueError) as error:
            branch.status.change("failed", error_message(error))

    async def _recover_replay(self, branch: Branch, problem: str) -> None:
        """Fails a branch that could not be opened, unless its run can return to before inputs that crash it."""
        message = ""
        if branch.recovery.has_error:
            with contextlib.suppress(RunCallFailed, OSError, ValueError):  # the first problem says more
                message = await branch.recovery.leave_out_fatal_inputs(partial(self._try_inputs, branch))
        branch.status.change("making" if message else "failed", message or problem)

    async def _try_inputs(self, branch: Branch, count: int, until_ns: int) -> Crash | None:
        """Replays the branch's first inputs in a process of their own. Raises RunLost if none can be started."""
        reached_ns = 0

        def take_news(name: str, data: Any) -> None:
            nonlocal reached_ns
            if name == "reached":
                reached_ns = data
                self._take_news(branch, "progress", min(1.0, reached_ns / until_ns))

        branch.status.change("making")
        process = await self._owner.processes.start()
        process.watchdog.limit_memory(self._owner.run_bytes)
        process.on_news = take_news
        try:
            has_error = await process.connection.ask("try-inputs", {
                "folder": await process.open_folder(branch.folder), "plugins": self._plugins, "count": count,
                "until_ns": until_ns,
            })
        except RunLost:
            return Crash(reached_ns, is_error=False)
        finally:
            process.end()
        return Crash(reached_ns, is_error=True) if has_error else None

    def _take_news(self, branch: Branch, name: str, data: Any) -> None:
        branch.take_news(name, data)
        if name == "progress":
            self._owner.progressed()
        elif name == "shop":
            self._owner.on_shop()
        elif name == "problem":
            if data:
                log.warning("Branch '%s' cannot be saved: %s. Its run continues.", branch.name, data)
            self._owner.announce()
        elif name == "side-work" and branch.process is not None:
            task = asyncio.ensure_future(self._allow_side_work(branch.process))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    async def _allow_side_work(self, process: ProcessLink) -> None:
        """Lets a few runs at a time do their side work (`side_fork`), in the order in which they ask."""
        async with self._side_work:
            with contextlib.suppress(RunLost, RunCallFailed):
                await process.connection.ask("side-work")

    def _lost(self, branch: Branch) -> None:
        """Replays the run of a process that has ended by itself, unless it has taken too much memory."""
        if not self._owner.is_wanted(branch):
            return
        log.error("The process of branch '%s' exited unexpectedly.", branch.name)
        branch.lose_process()
        self._owner.on_branches_ended()
        self._owner.announce()

        async def recover() -> None:
            await self._recover(branch)
            await self.open(branch)
            self._owner.on_branches_ended()

        branch.make(recover())
