"""The FastAPI application: /api and the websockets. `page.add_page` adds the page and its bundle.

`access.guard` checks every request first.
"""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from typing import Any

from fastapi import APIRouter, FastAPI, Request, Response, WebSocket, WebSocketDisconnect
from fastapi.responses import PlainTextResponse
from starlette.exceptions import HTTPException

from orrery import __version__
from orrery.records.frames import Hello, PageVisibility, ServerFrame
from orrery.runner.contents import reads, returns
from orrery.runner.refusals import TEXT, Refusal
from orrery.server.branches.branch import MAIN
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.students.attempt_branches import alias_of
from orrery.server.classroom.students.browsers import BrowserAttempts
from orrery.server.classroom.students.exam_service import ExamService
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.running_exams import RunningExams
from orrery.server.classroom.teaching import ClassroomFile
from orrery.server.web import browsers, class_list, exercises, prepared
from orrery.server.web import lessons as lesson_routes
from orrery.server.web.access import routes as access_routes
from orrery.server.web.access.guard import Guard
from orrery.server.web.access.hosts import HostNames, host_in
from orrery.server.web.access.locks import Locks
from orrery.server.web.access.people import People, Person
from orrery.server.web.access.public_url import BehindProxy, is_https, proxy_of
from orrery.server.web.access.voters import Voters
from orrery.server.web.api import (
    branches,
    catalogue,
    checks,
    forwarding,
    general,
    prometheus,
    recording,
    runs,
    scenes,
    schema,
    sharing,
)
from orrery.server.web.api.forwarding import ask_run, branch_of
from orrery.server.web.errors import add_error_answers
from orrery.server.web.json_bodies import JsonRoute
from orrery.server.web.terminals import REFUSED, TerminalOptions, Terminals, close_reason
from orrery.server.web.viewers import Viewers

Serve = Callable[[WebSocket, Person], Awaitable[None]]

MAX_VIEWERS = 500

POLICY = (
    "default-src 'self'; img-src 'self' data:; style-src 'self' 'unsafe-inline'; font-src 'self' data:; "
    "connect-src 'self' https: ws: wss:; frame-ancestors 'none'; base-uri 'none'; form-action 'none'"
)
WORKER = "/static/build/assets/worker-"  # it runs a student's cluster, in WebAssembly
WORKER_POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'"


def create_api(
    manager: RunManager, *, hosts: HostNames, people: People, kubeconfig: Callable[[str, str], str],
    lessons: LessonService | None = None, exercise_service: ExerciseService | None = None,
    in_browsers: BrowserAttempts | None = None, first: APIRouter | None = None,
) -> FastAPI:
    """`kubeconfig` gets the name by which the client has reached this server, and a branch. `first`: further routes."""
    app = FastAPI(title="Orrery", version=__version__, docs_url=None, redoc_url=None, openapi_url=None)
    app.state.manager = manager
    lessons = lessons or LessonService(manager, LessonLibrary(), ClassroomFile(None), has_class=people.is_class)
    exercise_service = app.state.exercises = exercise_service or ExerciseService(manager, lessons)
    exams = RunningExams(exercise_service.clocks)
    locks = Locks(
        lambda branch_id: manager.branches.get(branch_id), exams.binds, exams.is_class_locked, is_class=people.is_class
    )
    viewers = Viewers(manager, MAX_VIEWERS, locks)
    exams.on_change = viewers.check_locks
    manager.on_branches_ended = viewers.branch_ended
    people.on_signed_out = lambda: viewers.dismiss(lambda person: bool(person.code) and not people.is_listed(person))
    manager.on_silence, manager.on_change = viewers.tell_silence, viewers.tell_branches

    def owner_of(branch_id: str) -> str | None:
        branch = manager.branches.get(branch_id or MAIN)
        return branch.owner if branch is not None else None

    guard = app.state.guard = Guard(hosts, people, owner_of)
    guard.waits_for_vote, guard.locks = manager.waits_for_vote, locks
    voters = app.state.voters = Voters(lessons.file.state, people)
    terminals = Terminals(manager, guard.check_branch)

    @app.middleware("http")
    async def answer(request: Request, call_next: Callable[[Request], Awaitable[Response]]) -> Response:
        response = await guard.serve(request, call_next)
        is_worker = request.url.path.startswith(WORKER)
        response.headers.setdefault("content-security-policy", WORKER_POLICY if is_worker else POLICY)
        response.headers.setdefault("x-content-type-options", "nosniff")
        response.headers.setdefault("referrer-policy", "no-referrer")
        if is_https(request):  # behind a proxy
            response.headers.setdefault("strict-transport-security", "max-age=31536000")
        return response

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

    _add_sockets(app, guard, viewers, terminals)
    if first is not None:
        app.include_router(first)
    api = app.state.api = APIRouter(prefix="/api", route_class=JsonRoute)
    access_routes.add(api, manager, guard, viewers)
    lesson_routes.add(api, manager, lessons, viewers, voters)
    exam_service = ExamService(manager, exercise_service, exams.is_class_locked)
    class_list.add(api, lessons, exercise_service, exam_service, people)
    exercises.add(api, manager, exercise_service, exam_service, people)
    browsers.add(api, manager, in_browsers or BrowserAttempts(manager, exercise_service), people)
    prepared.add(api, manager, lessons)
    catalogue.add(api)
    checks.add(api, manager.run_bytes)
    for area in (branches, general, prometheus, recording, runs, scenes, schema, sharing):
        area.add(api, manager)
    forwarding.add(api, manager)  # takes what the others leave
    app.include_router(api)
    add_error_answers(app)
    if hosts.public_url is not None:
        app.add_middleware(BehindProxy, url=hosts.public_url)
    return app


def _add_sockets(app: FastAPI, guard: Guard, viewers: Viewers, terminals: Terminals) -> None:
    async def admit(socket: WebSocket, language: str, serve: Serve) -> None:
        with suppress(WebSocketDisconnect):  # the client may leave at any moment, even while it is being refused
            await check_and_serve(socket, language, serve)

    async def check_and_serve(socket: WebSocket, language: str, serve: Serve) -> None:
        try:
            person = guard.check_socket(socket)
        except Refusal as error:
            if error.code == 403 and error.field == "Origin" or error.code == 421:
                await socket.close(1008, "this page does not belong to this server")
                return
            await socket.accept()
            await socket.close(REFUSED, close_reason(error, language))
            return
        await socket.accept()
        person.sockets += 1
        try:
            await serve(socket, person)
        finally:
            person.sockets -= 1

    @app.websocket("/ws")
    @reads(Hello | PageVisibility)
    @returns(ServerFrame)
    async def websocket(socket: WebSocket, lang: str = "en") -> None:
        """Streams a run: first a snapshot of all records, then batches of changes.

        Frames are JSON. Send `{"type": "hello"}` within 10 seconds, with a `branch` unless you want the main one. To
        continue after a lost connection, add the `run` id and the last `seq` that you received. A client that falls
        behind gets a new snapshot.

        `lang`: The language of the reason in a close frame: "en" or "ko".
        """
        await admit(socket, lang, viewers.serve)

    @app.websocket("/ws/terminal")
    @reads(dict[str, Any])
    @returns(dict[str, Any])
    async def terminal(
        socket: WebSocket, branch: str = "", lang: str = "en", host: str = "", downloads: str | None = None,
        screens: str | None = None,
    ) -> None:
        """Opens a session of the page's terminal.

        Frames are JSON. Send `{"type": "line", "text": "kubectl get nodes"}` to run a command, and `{"type":
        "interrupt"}` for Ctrl-C. The server sends `{"type": "output", "text": ...}`, and a frame of the type "prompt"
        when it waits for a line. The type "moved" means that a new session has begun in another run. Other types serve
        the page's editor and completion.

        `lang`: The language of Orrery's own messages: "en" or "ko".
        `host`: The simulated machine on which the session starts.
        `downloads`: If present, the server may ask the client to download a URL.
        `screens`: If present, less and watch send their output in frames of the type "screen".
        """
        options = TerminalOptions(branch, lang, host, downloads is not None, screens is not None)
        await admit(socket, lang, partial(terminals.serve, options))
