"""The FastAPI application: /api and the websockets. `handlers.page` adds the page and its bundle.

`access.guard` checks every request first.
"""

from collections.abc import Awaitable, Callable

from fastapi import APIRouter, FastAPI, Request, Response

from orrery import __version__
from orrery.server.branches.branch import MAIN
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.students.browsers import BrowserAttempts
from orrery.server.classroom.students.exam_service import ExamService
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.running_exams import RunningExams
from orrery.server.classroom.teaching import ClassroomFile
from orrery.server.web.access.guard import Guard
from orrery.server.web.access.hosts import HostNames
from orrery.server.web.access.locks import Locks
from orrery.server.web.access.people import People
from orrery.server.web.access.public_url import BehindProxy, is_https
from orrery.server.web.access.voters import Voters
from orrery.server.web.errors import add_error_answers
from orrery.server.web.handlers import (
    access,
    branches,
    browsers,
    catalogue,
    checks,
    class_list,
    exercises,
    forwarding,
    general,
    outside_tools,
    prepared,
    prometheus,
    recording,
    runs,
    scenes,
    schema,
    sharing,
    sockets,
)
from orrery.server.web.handlers import lessons as lesson_routes
from orrery.server.web.json_bodies import JsonRoute
from orrery.server.web.terminals import Terminals
from orrery.server.web.viewers import Viewers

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

    outside_tools.add(app, manager, exercise_service, kubeconfig)
    sockets.add(app, guard, viewers, terminals)
    if first is not None:
        app.include_router(first)
    api = app.state.api = APIRouter(prefix="/api", route_class=JsonRoute)
    access.add(api, manager, guard, viewers)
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
