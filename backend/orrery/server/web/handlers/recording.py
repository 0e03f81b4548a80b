"""The recording of a branch's past, from its files."""

import asyncio
from pathlib import Path

from fastapi import APIRouter, Request, Response

from orrery.kernel import localized
from orrery.records.base import Model
from orrery.records.frames import Batch, RecordSnapshot
from orrery.records.locks import Lock
from orrery.records.time import ChapterView, RecordingIndex
from orrery.runner.contents import returns
from orrery.runner.refusals import JSON, Refusal
from orrery.runner.storage.recording_files import chapters_in
from orrery.server.branches.branch import MAIN, Branch
from orrery.server.branches.run_manager import RunManager
from orrery.server.web.locked_frames import chapter_for, withholds


class ChapterContent(Model):
    """The same frames as the websocket sends. A recording from an earlier release may lack newer fields."""

    snapshot: RecordSnapshot
    batches: list[Batch]


def add(api: APIRouter, manager: RunManager) -> None:
    @api.get("/recording")
    async def recording(branch: str = "") -> RecordingIndex:
        """Lists the chapters of a run's recording, oldest first."""
        here = _known(manager, branch)
        return RecordingIndex(
            chapters=tuple(
                ChapterView(number=c.number, from_ns=c.from_ns, to_ns=here.now_ns if c.to_ns is None else c.to_ns)
                for c in chapters_in(here.folder.recording)
            ),
            now_ns=here.now_ns,
        )

    @api.get("/recording/{number}")
    @returns(ChapterContent)
    async def chapter(number: int, request: Request, branch: str = "") -> Response:
        """Returns a chapter of the recording: a snapshot, and the batches that follow it.

        `number`: The chapter's number, from GET /api/recording.
        404: The chapter is no longer stored, or has not started yet.
        410: The chapter's file is damaged.
        """
        closed: Lock = request.state.closed
        packs = "gzip" in request.headers.get("accept-encoding", "") and not withholds(closed)
        data, encoding = await asyncio.to_thread(_read, _known(manager, branch).folder.recording, number, packs)
        if withholds(closed):
            data = await asyncio.to_thread(chapter_for, data, closed)
        return Response(data, media_type=JSON, headers=encoding)


def _known(manager: RunManager, branch: str) -> Branch:
    """The branch of a request, also while its run is being repeated."""
    try:
        return manager.known(branch or MAIN)
    except LookupError as error:
        raise Refusal(404, error.args[0], "branch") from None


def _read(folder: Path, number: int, packs: bool) -> tuple[bytes, dict[str, str]]:
    """`packs`: the client accepts compressed data."""
    for _ in range(2):  # a chapter may be compressed, and so renamed, while it is being read
        found = next((chapter for chapter in chapters_in(folder) if chapter.number == number), None)
        try:
            packed = found.packed() if found is not None and packs else None
            if packed is not None:
                return packed, {"content-encoding": "gzip"}
            if found is not None:
                return found.text(), {}
        except FileNotFoundError:
            pass
    raise Refusal(
        404,
        localized("chapter {number} is no longer stored or has not started yet", number=number),
        "number",
    )
