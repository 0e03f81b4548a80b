"""Serves Python and Orrery to the browsers of a class. All of them fetch these megabytes at the same moment."""

import asyncio
import gzip
import hashlib
from collections.abc import AsyncIterator, Mapping
from pathlib import PurePath

from fastapi import HTTPException, Request, Response
from fastapi.responses import StreamingResponse

KINDS = {".js": "text/javascript", ".wasm": "application/wasm", ".json": "application/json"}  # not compressed yet
PIECE = 128 << 10  # a slow client's connection would hold a copy of all that it is given at once
AT_ONCE = 4  # pieces in one round of the event loop, so that votes do not wait for downloads


class WorkerFiles:
    """`files`: by their names. `path`: below which they are; it changes with them, so that browsers can keep them."""

    def __init__(self, files: Mapping[str, bytes]) -> None:
        self._files, self._turn = files, asyncio.Semaphore(AT_ONCE)
        self._packed = {name: gzip.compress(data, 6) for name, data in files.items() if PurePath(name).suffix in KINDS}
        self.path = f"/static/worker-{hashlib.sha256(b''.join(files.values())).hexdigest()[:12]}/"

    async def send(self, name: str, request: Request) -> Response:
        if name not in self._files:
            raise HTTPException(404)
        is_packed = name in self._packed and "gzip" in request.headers.get("accept-encoding", "")
        data = (self._packed if is_packed else self._files)[name]
        headers = {
            "cache-control": "public, max-age=31536000, immutable", "vary": "accept-encoding",
            "content-length": str(len(data)), **({"content-encoding": "gzip"} if is_packed else {}),
        }
        kind = KINDS.get(PurePath(name).suffix, "application/octet-stream")
        return StreamingResponse(self._pieces(data), headers=headers, media_type=kind)

    async def _pieces(self, data: bytes) -> AsyncIterator[bytes]:
        for at in range(0, len(data), PIECE):
            async with self._turn:
                await asyncio.sleep(0)
            yield data[at : at + PIECE]
