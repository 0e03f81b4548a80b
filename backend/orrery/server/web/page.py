"""The page's HTML, with the bundle's files and the person's language and theme."""

import json
from importlib.resources import files
from pathlib import Path
from typing import Any

from fastapi import FastAPI, Request, Response
from fastapi.responses import HTMLResponse, RedirectResponse
from fastapi.templating import Jinja2Templates

from orrery import __version__
from orrery.runner.contents import returns
from orrery.server.web.access.guard import Guard
from orrery.server.web.access.voters import Voters
from orrery.server.web.page_files import PageFiles
from orrery.server.web.preferences import preferences
from orrery.server.web.worker_files import WorkerFiles

ENTRY = "src/main.ts"
TEMPLATES = Path(__file__).parent / "templates"


def add_page(app: FastAPI, worker: WorkerFiles | None = None) -> None:
    """To an application of `create_api`. With `worker`, students' clusters run in their browsers."""
    static, templates = static_folder(), Jinja2Templates(TEMPLATES)
    guard: Guard = app.state.guard
    voters: Voters = app.state.voters

    @app.get("/", response_class=HTMLResponse)
    @returns(media_type="text/html")
    async def page(request: Request, branch: str = "", lang: str = "", theme: str = "") -> Response:
        """Returns the page, and sets the cookies that identify a person on a shared server.

        `lang`: The page's language: "en" or "ko".
        `theme`: The page's theme: "dark" or "light".
        307: The branch is private, so the main branch is shown instead.
        """
        if guard.locks.hides(guard.person(request), branch):
            # After a restart, the id of a student's branch may be another student's.
            query = request.url.remove_query_params("branch").query
            return RedirectResponse(f"./?{query}" if query else "./")
        language, theme = preferences(request, lang, theme)
        known = {"bundle": bundle(static), "version": __version__, "language": language, "theme": theme, "files": "."}
        response = templates.TemplateResponse(request, "page.html", known | {"worker": worker and worker.path})
        guard.give_token(request, response)
        voters.give_cookie(request, response)
        return response

    @app.get("/explain")
    @returns(media_type="")
    async def explain_page() -> Response:
        """Redirects to the page's view that explains scheduling decisions.

        307: The Location header has the view's address.
        """
        return RedirectResponse("./#/explain")

    if worker is not None:
        app.get(worker.path + "{name:path}")(worker.send)
    app.mount("/static", PageFiles(directory=static), name="static")


def static_folder() -> Path:
    """The folder that is served at /static: that of the installed package, or of the checkout."""
    packaged = Path(str(files("orrery"))) / "static"
    checkout = Path(__file__).resolve().parents[4] / "static"
    return packaged if packaged.is_dir() else checkout


def bundle(static: Path) -> dict[str, Any] | None:
    """The files of the page's bundle: {"script": path, "styles": [paths], "preloads": [paths]}, and in each language
    the HTML that is shown until the script runs: {"stills": {"ko": HTML, "en": HTML}}. None if it was not built."""
    manifest = static / "build" / ".vite" / "manifest.json"
    if not manifest.is_file():
        manifest = static / "build" / "manifest.json"
    if not manifest.is_file():
        return None
    chunks = json.loads(manifest.read_text("utf-8"))
    entry = chunks.get(ENTRY) or next((chunk for chunk in chunks.values() if chunk.get("isEntry")), None)
    if entry is None:
        return None
    styles = list(entry.get("css", []))
    preloads = []
    for name in entry.get("imports", []):
        preloads.append(chunks[name]["file"])
        styles += chunks[name].get("css", [])
    still = static / "build" / "still.json"
    stills = json.loads(still.read_text(encoding="utf-8")) if still.is_file() else {}
    return {"script": entry["file"], "styles": styles, "preloads": preloads, "stills": stills}
