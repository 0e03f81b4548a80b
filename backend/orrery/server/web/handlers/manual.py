"""GET /manual/: the manual, which is rendered when it is first requested."""

import asyncio
from functools import cache
from pathlib import PurePosixPath

from fastapi import FastAPI, Request, Response
from fastapi.responses import HTMLResponse, RedirectResponse
from starlette.exceptions import HTTPException

from orrery.runner.contents import returns
from orrery.server.web.manual.sources import HOME_PAGE
from orrery.server.web.page_files import MEDIA_TYPES


def add_manual(app: FastAPI) -> None:
    """Adds the manual's routes."""
    one_at_a_time = asyncio.Lock()

    @cache
    def render() -> dict[str, bytes]:
        from orrery.server.web.manual.rendering import manual_files  # the start does not wait for this import

        return manual_files()

    @app.get("/manual")
    @returns(media_type="")
    async def manual_folder() -> Response:
        """Redirects to the manual's first page.

        307: The Location header has its address.
        """
        return RedirectResponse("./manual/")

    @app.get("/manual/{path:path}")
    @returns(media_type="*/*")
    async def manual(path: str, request: Request) -> Response:
        """Returns a page of the manual, or a picture or an example that it links to.

        `path`: The file's path, which may contain slashes. The first page has an empty path.
        404: There is no such file. A browser gets a page that says so.
        """
        async with one_at_a_time:
            files = await asyncio.to_thread(render)
        address = path if path.rpartition("/")[2] else path + HOME_PAGE
        if address not in files:
            if "text/html" in request.headers.get("accept", ""):
                from orrery.server.web.manual.rendering import missing_page

                return HTMLResponse(missing_page(address), 404)
            raise HTTPException(404, "the manual has no such page: start from its first page, at manual/")
        return Response(files[address], media_type=MEDIA_TYPES.get(PurePosixPath(address).suffix, "text/plain"))
