"""The routes for lessons and votes, and the lesson's state for all pages."""

import asyncio

from fastapi import APIRouter, Request, Response

from orrery.classroom import views
from orrery.classroom.ballots import as_csv
from orrery.classroom.conductor import Conductor
from orrery.lessons.outline import Outline
from orrery.lessons.reading import read
from orrery.records.lessons import (
    BallotRequest,
    KeywordView,
    LessonFileRequest,
    LessonList,
    LessonRequest,
    LessonState,
    LessonView,
    OwnVotes,
)
from orrery.records.texts import words
from orrery.scenes.atlas.keywords import KEYWORDS
from orrery.web.access.people import ClassRole, person_of
from orrery.web.access.voters import Voters
from orrery.web.viewers import Viewers

COUNT_EVERY_S = 0.15


def router(conductor: Conductor, viewers: Viewers, voters: Voters) -> APIRouter:
    api = APIRouter(prefix="/api")
    conductor.on_change = _Teller(conductor, viewers).changed

    @api.get("/lessons")
    async def lessons() -> LessonList:
        found = await asyncio.to_thread(conductor.shelf.all)
        listed = tuple(views.lesson_view(name, lesson, Outline(lesson)) for name, lesson in found.items())
        return LessonList(lessons=listed, has_votes=bool(conductor.file.state.rows()))

    @api.post("/lessons")
    async def add(asked: LessonFileRequest) -> LessonView:
        lesson = (await asyncio.to_thread(read, asked.text)).lesson
        return views.lesson_view(conductor.shelf.add(lesson), lesson, Outline(lesson))

    @api.get("/lesson")
    async def state(request: Request) -> LessonState:
        is_presenter = person_of(request).role is ClassRole.PRESENTER
        return views.state_of(conductor, viewers.pages_of_class, for_presenter=is_presenter)

    @api.post("/lesson")
    async def command(asked: LessonRequest) -> LessonState:
        await conductor.command(asked)
        return views.state_of(conductor, viewers.pages_of_class, for_presenter=True)

    @api.get("/lesson/vote")
    async def own_votes(request: Request, response: Response) -> OwnVotes:
        voters.give_cookie(request, response)  # a page that was open before this server started may need one
        teaching = conductor.teaching
        if teaching is None or teaching.caption.placed.step.question is None:
            return OwnVotes(question="", options=())
        voter = voters.find(request)
        options = tuple(each.votes.get(voter) for each in teaching.ballot.rounds)
        return OwnVotes(question=teaching.caption.placed.place, options=options)

    @api.post("/lesson/vote")
    async def vote(asked: BallotRequest, request: Request, response: Response) -> OwnVotes:
        await conductor.vote(voters.check(request), asked, voters.device(request))
        return await own_votes(request, response)

    @api.get("/lesson/votes.csv")
    async def results(lang: str = "en") -> Response:
        return Response(as_csv(conductor.file.state.rows(), lang), media_type="text/csv; charset=utf-8",
                        headers={"content-disposition": 'attachment; filename="votes.csv"'})

    @api.get("/keywords")
    async def keywords() -> list[KeywordView]:
        return [
            KeywordView(id=each.id, group=words(each.group), title=words(each.title), concepts=each.concepts)
            for each in KEYWORDS
        ]

    return api


class _Teller:
    """The class is told at once. Votes and the number of pages concern only the presenter, who gets several
    changes together."""

    def __init__(self, conductor: Conductor, viewers: Viewers) -> None:
        self._conductor = conductor
        self._viewers = viewers
        self._later: asyncio.TimerHandle | None = None
        viewers.lesson_for = self._text
        viewers.on_pages = lambda: self.changed(False) if conductor.teaching is not None else None

    def changed(self, is_for_all: bool) -> None:
        if is_for_all:
            self._tell()
        elif self._later is None:
            self._later = asyncio.get_running_loop().call_later(COUNT_EVERY_S, self._tell)

    def _tell(self) -> None:
        if self._later is not None:
            self._later.cancel()
        self._later = None
        self._viewers.tell_lesson()

    def _text(self, is_presenter: bool) -> str:
        pages = self._viewers.pages_of_class
        return views.state_of(self._conductor, pages, for_presenter=is_presenter).model_dump_json()
