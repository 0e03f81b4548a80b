"""The routes for the class's lesson and its votes, and the lesson's state for all pages."""

import asyncio
import time

from fastapi import APIRouter, Request, Response

from orrery.kernel import localized
from orrery.records.lessons import BallotRequest, LessonRequest, LessonState, OwnVotes
from orrery.records.texts import words
from orrery.runner.contents import returns
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.ballots import as_csv
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.position import Vote
from orrery.server.classroom.views import class_view, presenter_view
from orrery.server.web.access.people import ClassRole, person_of
from orrery.server.web.access.voters import Voters
from orrery.server.web.handlers.forwarding import ask_run, branch_of
from orrery.server.web.viewers import Viewers

COUNT_EVERY_S = 0.15


def add(api: APIRouter, manager: RunManager, lessons: LessonService, viewers: Viewers, voters: Voters) -> None:
    news = _LessonNews(lessons, viewers)

    @api.get("/lesson")
    async def state(request: Request) -> LessonState:
        """Returns the position of the lesson that is being taught."""
        return news.for_programs(person_of(request).role is ClassRole.PRESENTER)

    @api.post("/lesson")
    async def command(asked: LessonRequest) -> LessonState:
        """Starts, ends, releases or withdraws a lesson, or moves within it."""
        await lessons.command(asked)
        return news.for_programs(True)

    @api.post("/scene/hurry")
    async def hurry(request: Request, branch: str = "") -> Response:
        """In the lesson's branch it shows the end of the step."""
        if branch and branch == lessons.copy_id and lessons.teaching and not lessons.teaching.showing.live:
            await lessons.command(LessonRequest(action="seek"))
        return await ask_run(branch_of(manager, branch), request, "scene/hurry", b"")

    @api.get("/lesson/vote")
    async def own_votes(request: Request, response: Response) -> OwnVotes:
        """Returns this device's votes on the current question."""
        voters.give_cookie(request, response)  # a page that was open before this server started may need one
        teaching = lessons.teaching
        if teaching is None or teaching.caption.placed.step.question is None:
            return OwnVotes(question="", options=())
        voter = voters.find(request)
        options = tuple(each.votes.get(voter) for each in teaching.ballot.rounds)
        return OwnVotes(question=teaching.caption.placed.place, options=options)

    @api.post("/lesson/vote")
    async def vote(asked: BallotRequest, request: Request, response: Response) -> OwnVotes:
        """Votes on the current question.

        403: Voting requires the page's cookie, and a personal code if the class has a list.
        """
        await lessons.command(Vote(voters.check(request), asked, voters.device(request)))
        return await own_votes(request, response)

    @api.get("/lesson/votes.csv")
    @returns(media_type="text/csv")
    async def results(lang: str = "en") -> Response:
        """Downloads the results of all votes as CSV.

        `lang`: The language of the questions and options: "en" or "ko".
        """
        return Response(as_csv(lessons.file.state.rows(), lang), media_type="text/csv; charset=utf-8",
                        headers={"content-disposition": 'attachment; filename="votes.csv"'})


class _LessonNews:
    """Sends the lesson's state to the pages. The class is told at once. Votes and the number of pages concern only the
    presenter, who gets several changes together."""

    def __init__(self, lessons: LessonService, viewers: Viewers) -> None:
        self._lessons, self._viewers = lessons, viewers
        self._later: asyncio.TimerHandle | None = None
        lessons.on_change = self._changed
        viewers.lesson_for = lambda is_presenter: self.state(is_presenter).model_dump_json()
        viewers.on_pages = lambda: self._changed(False) if lessons.teaching is not None else None

    def state(self, is_presenter: bool) -> LessonState:
        lessons, teaching = self._lessons, self._lessons.teaching
        if teaching is None:
            return LessonState(playing=None)
        playing = class_view(teaching, lessons.preparer.key_of, lessons.copy_id)
        if is_presenter:
            playing = presenter_view(teaching, playing, self._viewers.pages_of_class, time.time())
            if playing.problem is None and lessons.file.problem:
                problem = words(localized(
                    "The lesson and its votes cannot be saved and would be lost in a crash: {problem}. They will be "
                    "saved as soon as the disk is writable again.",
                    problem=lessons.file.problem,
                ))
                playing = playing.model_copy(update={"problem": problem})
        return LessonState(playing=playing)

    def for_programs(self, is_presenter: bool) -> LessonState:
        """The state over HTTP. A program may use a step's `branch` as soon as the step is not being prepared."""
        playing = self.state(is_presenter).playing
        is_due = playing is not None and not playing.branch and self._lessons.is_copy_due
        return LessonState(playing=playing and playing.model_copy(update={"is_preparing": True} if is_due else {}))

    def _changed(self, is_for_all: bool) -> None:
        if is_for_all:
            self._tell()
        elif self._later is None:
            self._later = asyncio.get_running_loop().call_later(COUNT_EVERY_S, self._tell)

    def _tell(self) -> None:
        if self._later is not None:
            self._later.cancel()
        self._later = None
        self._viewers.tell_lesson()
