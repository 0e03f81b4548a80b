"""The page's HTML, with the bundle's files and the person's language and theme."""

from fastapi import FastAPI, Request, Response
from fastapi.responses import HTMLResponse, RedirectResponse
from fastapi.templating import Jinja2Templates

from orrery import __version__
from orrery.runner.contents import returns
from orrery.server.web.access.guard import Guard
from orrery.server.web.access.voters import Voters
from orrery.server.web.page import TEMPLATES, bundle, static_folder
from orrery.server.web.page_files import PageFiles
from orrery.server.web.preferences import preferences
from orrery.server.web.worker_files import WorkerFiles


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
