"""Says what changes in a run that is shared without the values of its Secrets."""

import asyncio
from functools import partial
from time import monotonic

from fastapi import APIRouter, Request

from orrery.records.time import SharedOutcome
from orrery.runner.process.helper_process import HelperProcess
from orrery.runner.sharing.outcome import Verdict, compare, verdict_of
from orrery.scheduler.custom.loading import sources_of
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.run_manager import RunManager
from orrery.server.web.handlers.forwarding import branch_of

LONGEST_S = 120.0  # of wall time for the replays
LOOK_S = 0.1


def add(api: APIRouter, manager: RunManager) -> None:
    turn = asyncio.Lock()

    @api.get("/run/outcome")
    async def outcome(request: Request, branch: str = "") -> SharedOutcome:
        """Says whether the run ends differently without the values that people gave to its Secrets.

        The run is replayed with and without them while it plays on. The outcome is "unknown" if that takes more than
        two minutes, or fails.
        """
        async with turn:
            if await request.is_disconnected():
                return SharedOutcome(outcome="unknown")
            try:
                documents = await branch_of(manager, branch).connection.ask("shared-run")
            except (RunLost, RunCallFailed):
                return SharedOutcome(outcome="unknown")
            if documents is None:
                return SharedOutcome(outcome="same")
            replay = _in_a_process if manager.processes.prepares_ahead else _between_other_work
            return SharedOutcome.model_validate({"outcome": await replay(manager, *documents)})


async def _in_a_process(manager: RunManager, original: str, shared: str) -> str:
    work = partial(verdict_of, original, shared, sources_of(manager.config.scheduler_plugins))
    helper = HelperProcess(work, longest_s=LONGEST_S, most_bytes=manager.run_bytes)
    while not helper.done.is_set():
        await asyncio.sleep(LOOK_S)
    return helper.result or "unknown"


async def _between_other_work(manager: RunManager, original: str, shared: str) -> Verdict:
    """For a browser's worker, which cannot start a process."""
    end_s = monotonic() + LONGEST_S
    for verdict in compare(original, shared):
        if verdict != "unknown" or monotonic() > end_s:
            break
        await asyncio.sleep(0)
    return verdict
