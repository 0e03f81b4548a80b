"""The routes for students' clusters that run in their browsers (see `orrery.records.browser_work`)."""

import asyncio
from itertools import takewhile

from fastapi import APIRouter, Request

from orrery.kernel import localized
from orrery.records.access import JoinRequest
from orrery.records.browser_work import (
    AttemptReportRequest,
    BrowserBranch,
    BrowserTask,
    BrowserTaskRequest,
    ShowStudentRequest,
)
from orrery.records.student_work import ExerciseReply
from orrery.run.documents import InputDocument, to_text
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import Branch
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students.browsers import BrowserAttempts
from orrery.server.classroom.students.kept import AttemptKey
from orrery.server.web.access.branch_limits import owner_for
from orrery.server.web.access.people import People, person_of
from orrery.server.web.handlers.forwarding import branch_of
from orrery.server.web.reading import read_step_run

MOST_INPUTS = 20_000  # of a run that a browser repeats


def add(api: APIRouter, manager: RunManager, attempts: BrowserAttempts, people: People) -> None:
    def student_of(request: Request) -> str:
        if not attempts.are_allowed:  # a task has the hints, and a report changes the roster
            raise Refusal(422, localized(
                "this server runs all clusters itself: reload the page, or start the server with --in-browser",
            ))
        if not (student := owner_for(person_of(request))):
            raise Refusal(403, localized("the presenter's clusters run on the server"), "role")
        return student

    @api.post("/browser/task")
    async def task(asked: BrowserTaskRequest, request: Request) -> BrowserTask:
        """Returns an exercise for a student's browser to run.

        The server must have been started with `--in-browser`.

        403: The presenter's clusters run on the server, or the student has not entered a personal code.
        """
        people.check_code(person_of(request))
        found = await attempts.task(AttemptKey(student_of(request), asked.exercise), asked.holder)
        people.enrol(person_of(request))
        return found

    @api.post("/browser/report")
    async def report(asked: AttemptReportRequest, request: Request) -> None:
        """Stores an attempt at an exercise that runs in a student's browser.

        The server must have been started with `--in-browser`.

        403: The presenter's clusters run on the server, or the student has not entered a personal code.
        409: The attempt continues on another device.
        """
        if not person_of(request).is_student:  # work that was begun before the class list is not lost
            people.check_code(person_of(request))
        await attempts.keep(student_of(request), asked)
        people.enrol(person_of(request))

    @api.post("/browser/branch")
    async def own_branch(asked: JoinRequest, request: Request, branch: str = "", fork: bool = False) -> BrowserBranch:
        """Returns a run up to an instant, so that a student's browser can continue it.

        The server must have been started with `--in-browser`.

        `fork`: Whether the name in the body is only the branch's, and not the student's too.
        403: The presenter's clusters run on the server.
        """
        student_of(request)
        if run := await read_step_run(asked.run, asked.t_ns, asked.name):
            text = to_text(run)
        else:
            here = branch_of(manager, branch)
            t_ns = here.now_ns if asked.t_ns is None else asked.t_ns
            here.check_reached(t_ns)
            text = await asyncio.to_thread(_run_until, here, t_ns, asked.name)
        people.join(person_of(request), "" if fork else asked.name)
        return BrowserBranch(text=text)

    @api.post("/roster/show")
    async def show(asked: ShowStudentRequest) -> ExerciseReply:
        """Replays an attempt from a student's browser in a branch on the server."""
        return ExerciseReply(branch=(await attempts.show(asked.exercise, asked.student)).id)


def _run_until(branch: Branch, t_ns: int, name: str) -> str:
    """ "" if the run is private, very long, or needs the server's scheduler plugins."""
    run = branch.folder.header().run
    if branch.exercise.is_private or run.cluster().scheduler_plugins or branch.folder.journal().intact > MOST_INPUTS:
        return ""
    inputs = tuple(
        InputDocument(steps=each.steps, time_ns=each.time_ns, kind=each.kind, payload=each.payload)
        for each in takewhile(lambda each: each.time_ns <= t_ns, branch.folder.inputs())
    )
    return to_text(run.model_copy(update={"name": name, "inputs": inputs, "until_ns": t_ns}))
