"""Checks of people's own files, each in a process of its own. The server keeps nothing of them."""

import asyncio
import os
import signal
from collections.abc import AsyncIterator
from contextlib import suppress

from fastapi import APIRouter, Request
from fastapi.responses import StreamingResponse

from orrery.kernel import localized
from orrery.records.checks import CheckNews, CheckReportView, CheckRequest
from orrery.records.texts import localize
from orrery.runner.contents import reads, returns
from orrery.system import features
from orrery.system.python import python_command

JSON_LINES = "application/x-ndjson"
MOST_AT_ONCE = 2  # a check, and the run for one of its failures
WAITS_S = 5  # for a check that its page has just given up
_BUSY = localized("This server is busy with other checks; try again when they have finished.")
_NEEDS_WSL = localized("The check is not available on Windows: run Orrery in WSL ('wsl --install') to use it.")


def refusal() -> str:
    """Returns why this server cannot run checks, or "" if it can."""
    return "" if features.IS_UNIX else _NEEDS_WSL


def add(api: APIRouter, most_bytes: int) -> None:
    """`most_bytes`: the memory for one check."""
    places = asyncio.Semaphore(MOST_AT_ONCE)

    @api.post("/check")
    @reads(CheckRequest)
    @returns(CheckNews | CheckReportView, JSON_LINES)
    async def check(request: Request) -> StreamingResponse:
        """Checks manifests as `orrery check` does, and streams its progress and reports as lines of JSON.

        A problem with the request is reported in a line of the type "error". Closing the connection ends the check.
        """
        headers = {"cache-control": "no-store", "x-accel-buffering": "no"}
        return StreamingResponse(lines(await request.body()), media_type=JSON_LINES, headers=headers)

    async def lines(body: bytes) -> AsyncIterator[bytes]:
        if reason := refusal():
            yield _error_line(reason)
            return
        try:
            await asyncio.wait_for(places.acquire(), WAITS_S)
        except TimeoutError:
            yield _error_line(_BUSY)
            return
        process = None
        try:
            process = await asyncio.create_subprocess_exec(
                *python_command("orrery.runner.process.check_process", str(most_bytes)), stdin=asyncio.subprocess.PIPE,
                stdout=asyncio.subprocess.PIPE, start_new_session=True,
                env=os.environ | {"OPENBLAS_NUM_THREADS": "1"},  # each thread would reserve a part of that memory
            )
            assert process.stdin is not None and process.stdout is not None
            process.stdin.write(body)
            process.stdin.close()
            while piece := await process.stdout.read(1 << 16):
                yield piece
        finally:
            places.release()
            if process is not None:
                with suppress(ProcessLookupError, PermissionError):
                    os.killpg(process.pid, signal.SIGKILL)  # with its forks


def _error_line(text: str) -> bytes:
    return f"{CheckNews(type='error', text=localize(text)).model_dump_json()}\n".encode()
