"""The routes for tools outside the page: health checks, Prometheus and kubectl."""

from collections.abc import Callable

from fastapi import FastAPI, Request, Response
from fastapi.responses import PlainTextResponse
from starlette.exceptions import HTTPException

from orrery.runner.contents import returns
from orrery.runner.refusals import TEXT
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students.attempt_branches import alias_of
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.web.access.hosts import host_in
from orrery.server.web.access.public_url import proxy_of
from orrery.server.web.handlers.forwarding import ask_run, branch_of


def add(
    app: FastAPI, manager: RunManager, exercise_service: ExerciseService, kubeconfig: Callable[[str, str], str]
) -> None:
    @app.get("/healthz")
    async def healthz() -> dict[str, str]:
        """Says that the server is up."""
        return {"status": "ok"}

    @app.get("/metrics")
    @returns(media_type=TEXT)
    async def metrics(request: Request, branch: str = "") -> Response:
        """Returns the same as GET /api/components/metrics, at Prometheus' default path."""
        return await ask_run(branch_of(manager, branch), request, "components/metrics", b"")

    @app.get("/api/kubeconfig", response_class=PlainTextResponse)
    @returns(media_type=TEXT)
    async def kubeconfig_(request: Request, branch: str = "") -> str:
        """Returns a kubeconfig for kubectl and other real clients.

        The kubeconfig of an exercise always leads to the attempt that its student opened last.

        `branch`: The id of a branch. Without it, the kubeconfig leads to the branch that real clients are attached to.
        404: The Kubernetes port is turned off.
        """
        name = proxy.name if (proxy := proxy_of(request)) else host_in(request.headers["host"])
        attempt = exercise_service.branches.attempt_in(branch_of(manager, branch)) if branch else None
        text = kubeconfig(name, branch if attempt is None else alias_of(attempt.key.student))
        if not text:
            raise HTTPException(404, "the Kubernetes port is off")
        return text
