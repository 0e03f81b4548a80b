"""The page's own files. Code is sent compressed: a whole class loads it at the same moment."""

import gzip
import os
from functools import lru_cache
from pathlib import Path

from fastapi import Response
from fastapi.staticfiles import StaticFiles
from starlette.datastructures import Headers
from starlette.types import Scope

COMPRESSED = (".js", ".css")
# On Windows, Python takes media types from the registry, where .js is often text/plain. Browsers refuse such scripts.
MEDIA_TYPES = {
    ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".svg": "image/svg+xml; charset=utf-8",
    ".json": "application/json", ".woff2": "font/woff2", ".html": "text/html; charset=utf-8", ".png": "image/png",
}
OF_THE_PLAIN_FILE = ("content-length", "accept-ranges")


class PageFiles(StaticFiles):
    """Returns one of the page's scripts, styles, fonts or images.

    `path`: The file's path, which may contain slashes.
    304: The file has not changed.
    404: There is no such file.
    """

    def file_response(
        self, full_path: str | os.PathLike[str], stat_result: os.stat_result, scope: Scope, status_code: int = 200
    ) -> Response:
        response = super().file_response(full_path, stat_result, scope, status_code)
        path, asked = Path(full_path), Headers(scope=scope)
        if "content-type" in response.headers and path.suffix in MEDIA_TYPES:
            response.headers["content-type"] = MEDIA_TYPES[path.suffix]
        if path.suffix not in COMPRESSED:
            return response
        response.headers["vary"] = "accept-encoding"
        if response.status_code != 200 or "gzip" not in asked.get("accept-encoding", "") or "range" in asked:
            return response
        kept = {name: value for name, value in response.headers.items() if name not in OF_THE_PLAIN_FILE}
        return Response(_packed(path, stat_result.st_mtime_ns), headers={**kept, "content-encoding": "gzip"})


@lru_cache(maxsize=256)
def _packed(path: Path, changed_ns: int) -> bytes:
    return gzip.compress(path.read_bytes())
