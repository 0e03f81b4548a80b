"""Where the lesson is, and what each command of the presenter does.

The lesson moves from caption to caption. Within a section the scene continues; another section is in another branch.
Going back, starting over and continuing after a crash all prepare the section again, up to the wanted caption.
"""

import asyncio
import contextlib
from collections.abc import Callable, Coroutine
from typing import Any

from orrery.branches.branch import Branch
from orrery.branches.connection import RunCallFailed, RunLost
from orrery.branches.run_manager import RunManager
from orrery.classroom.ballots import MAX_VOTERS, Ballot
from orrery.classroom.section_run import OF_A_LESSON, TO_THE_END, SectionRun, close_soon, play, unexpected
from orrery.classroom.shelf import Shelf
from orrery.classroom.teaching import ClassroomFile, Teaching
from orrery.kernel import localized
from orrery.lessons.format import LessonTable, Prediction
from orrery.lessons.outline import Section, file_section, scene_section
from orrery.lessons.playing import scene_of
from orrery.lessons.reading import check_cluster
from orrery.records.lessons import BallotRequest, LessonRequest
from orrery.records.texts import words
from orrery.scenes import MERGED, SCENES

PREPARED_AHEAD = 2  # sections
TRIED_AT_ONCE = 2  # rows of a table
NOT_NOW = localized("this cannot be done at this step of the lesson", "수업의 이 단계에서는 할 수 없습니다.")


class Conductor:
    """`has_class`: people vote on their own devices. `on_change` is called with False if only the votes have changed.
    Commands raise ValueError."""

    def __init__(self, manager: RunManager, shelf: Shelf, file: ClassroomFile, *, has_class: bool) -> None:
        self.shelf = shelf
        self.file = file
        self.on_change: Callable[[bool], object] = lambda is_for_all: None
        self.current: SectionRun | None = None
        self.detour: SectionRun | None = None
        self.live: Branch | None = None  # a copy of the lesson's cluster, to answer a question on
        self.tried: dict[tuple[str, int], SectionRun | None] = {}  # rows that are being tried, by table
        self.problem = ""
        self.is_over = False  # Page Down was pressed at the last step; another one ends the lesson
        self._manager = manager
        self.has_class = has_class
        self._runs: dict[int, SectionRun] = {}
        self._spare: SectionRun | None = None  # the start of the part once more, to restore it at once
        self._moving: asyncio.Task[None] | None = None
        self._target: int | None = None
        self._tasks: set[asyncio.Task[None]] = set()
        self._trying = asyncio.Semaphore(TRIED_AT_ONCE)
        self._commands = asyncio.Lock()

    @property
    def teaching(self) -> Teaching | None:
        return self.file.state.teaching

    @property
    def is_preparing(self) -> bool:
        return self._moving is not None

    def resume(self, *, new: bool) -> None:
        """Continues the lesson of a server that has crashed, unless `new`."""
        for branch in self._manager.branches.values():
            if branch.scene_name == OF_A_LESSON:
                close_soon(self._manager, branch, 0.0)
        if self.teaching is not None and new:
            self.file.state.end_lesson()
        elif self.teaching is not None:
            self._go(self.teaching.at, hurry=True)
        self._changed()

    def stop(self) -> None:
        """The server stops. Only the votes are kept."""
        if self.teaching is not None or self.file.problem:
            self._end()
            self.file.save_now()

    async def save(self) -> None:
        """The presenter is told when the disk stops or starts working."""
        problem = self.file.problem
        await self.file.save()
        if self.file.problem != problem:
            self.on_change(False)

    async def command(self, asked: LessonRequest) -> None:
        async with self._commands:
            teaching = self.teaching
            if asked.action == "start":
                self._start(asked)
            elif teaching is None:
                raise ValueError(localized("no lesson is being taught", "진행 중인 수업이 없습니다."))
            elif asked.action == "next":
                await self._next(teaching)
            elif asked.action in ("again", "reset", "hands"):
                self._change_ballot(teaching, asked)
            elif asked.action in ("try", "look", "guess"):
                self._use_table(teaching, asked)
            elif asked.action in ("leave", "detour", "boot", "branch"):
                self._leave(teaching, asked)
            else:
                self._navigate(teaching, asked)
            self._changed()
        await self.save()

    async def vote(self, voter: str, asked: BallotRequest, device: str) -> None:
        teaching = self.teaching
        if teaching is None or teaching.caption.kind != "question" or teaching.caption.placed.place != asked.question:
            raise ValueError(localized("this question is over", "이미 지나간 질문입니다."))
        if asked.option >= len(_question(teaching).options):
            raise ValueError(NOT_NOW)
        teaching.ballot.cast(voter, asked.round, asked.option, device)
        self.on_change(False)
        await self.save()

    # -- moving

    def _start(self, asked: LessonRequest) -> None:
        teaching = Teaching(id=asked.id, lesson=self.shelf.find(asked.id), alone=asked.alone, at=0)
        teaching.at = _start_of_part(teaching, asked.number) + asked.step
        if teaching.at >= len(teaching.outline.captions) or teaching.caption.part != asked.number:
            raise ValueError(localized("this part has no such step", "이 부분에 그런 단계가 없습니다."))
        self._end()
        self.file.state.teaching = teaching
        self._go(teaching.at)

    def _end(self) -> None:
        self._cancel_move()
        self._close_detours()
        self._close_spare()
        for task in self._tasks:
            task.cancel()
        for run in filter(None, (self.current, *self._runs.values())):
            run.close()
        self._runs, self.current, self.problem = {}, None, ""
        self.file.state.end_lesson()

    def _navigate(self, teaching: Teaching, asked: LessonRequest) -> None:
        at = teaching.at if self._target is None else self._target
        is_away = self.detour is not None or self.live is not None
        if asked.action == "end":
            self._end()
        elif asked.action == "return" or (asked.action == "previous" and is_away):
            self._come_back()
        elif asked.action == "previous":
            if at > 0:
                self._go(at - 1, hurry=True)
        else:
            self._go(_start_of_part(teaching, asked.number if asked.action == "part" else teaching.caption.part))

    async def _next(self, teaching: Teaching) -> None:
        run = self.detour or self.current
        progress = run.progress if run is not None else None
        if self._moving is not None:
            return
        teaching.start_clock()
        captions, caption = teaching.outline.captions, teaching.caption
        if self.live is not None or run is None:
            self._come_back()
        elif progress is not None and progress.state == "playing" and not progress.waits:
            await run.tell("hurry")
        elif run is self.detour:
            is_over = progress is None or progress.state != "playing"
            if progress is None or is_over or progress.step + 1 >= scene_of(run.section).captions:
                self._come_back()
            else:
                await run.tell("next")
        elif progress is None and not run.problem:
            self._go(teaching.at, hurry=True)
        elif progress is None or progress.state != "playing":
            later = (at for at, each in enumerate(captions) if each.section > caption.section)
            self._go_or_end(teaching, next(later, len(captions)))
        elif self._stays(teaching):
            pass
        elif teaching.at + 1 < len(captions) and captions[teaching.at + 1].section == caption.section:
            teaching.at += 1  # the class is told before the run sends it all that follows
            self._changed()
            await run.tell("next")
        else:
            self._go_or_end(teaching, teaching.at + 1)

    def _stays(self, teaching: Teaching) -> bool:
        """Before the lesson goes on, it shows the votes on a question, and tries the rows of a table."""
        if teaching.is_voting:
            teaching.ballot.is_closed = True
            return teaching.ballot.has_votes and not teaching.alone
        table, place = teaching.caption.placed.step.table, teaching.caption.placed.place
        left = [at for at in range(len(table.rows)) if at not in teaching.table.results] if table else []
        untried = [at for at in left if (place, at) not in self.tried]
        if untried and not self.problem:
            self._try(teaching, untried[0])
        return bool(left) and not self.problem

    def _go_or_end(self, teaching: Teaching, at: int) -> None:
        if at < len(teaching.outline.captions):
            self._go(at)
        elif self.is_over:
            self._end()
        else:
            self.is_over = True

    def _go(self, at: int, *, hurry: bool = False) -> None:
        """`hurry`: shows the caption's finished picture at once."""
        self._move(self._show(at, hurry))
        self._target = at

    def _move(self, work: Coroutine[Any, Any, None]) -> None:
        """One move at a time: a later one replaces the earlier."""
        self._cancel_move()
        self.problem = ""
        self._moving = task = self._spawn(work)

        def arrived(_: object) -> None:
            if self._moving is task:
                self._moving = self._target = None
                if not task.cancelled() and (error := task.exception()) is not None:
                    self.problem = unexpected(error)
                self._changed()
                self._spawn(self.save())

        task.add_done_callback(arrived)

    def _cancel_move(self) -> None:
        if self._moving is not None:
            self._moving.cancel()
        self._moving = self._target = None
        self.is_over = False

    async def _show(self, at: int, hurry: bool) -> None:
        teaching = self.teaching
        assert teaching is not None
        caption, sections = teaching.outline.captions[at], teaching.outline.sections
        run = self._prepare(caption.section, caption.number)
        await run.prepared()
        if run.progress is not None and run.progress.is_held:
            await run.tell("next")
            if hurry:
                await run.tell("hurry")
        self._close_detours()
        if self.current is not None and self.current not in self._runs.values():
            self.current.close()
        self.current, teaching.at, self.problem = run, at, run.problem
        if caption.placed.step.exercise is not None:
            teaching.start_clock()
        teaching.reopen_empty_ballots()
        self._progressed()
        for section in [each for each in self._runs if not -1 <= each - caption.section <= PREPARED_AHEAD]:
            self._runs.pop(section).close()
        if not self._manager.processes.prepares_ahead:
            return
        for section in range(caption.section + 1, min(len(sections), caption.section + 1 + PREPARED_AHEAD)):
            run = self._prepare(section, 0, after=run)
        start = sections[teaching.outline.captions[teaching.outline.start_of_part(caption.part)].section]
        if self._spare is None or self._spare.section is not start:
            self._close_spare()
            self._spare = SectionRun(self._manager, start, 0, self._progressed, run)

    def _prepare(self, section: int, caption: int, after: SectionRun | None = None) -> SectionRun:
        assert self.teaching is not None
        run = self._runs.get(section)
        if run is None or not run.is_at(caption):
            if run is not None and run is not self.current:
                run.close()
            wanted = self.teaching.outline.sections[section]
            if self._spare is not None and self._spare.section is wanted and self._spare.is_at(caption):
                run, self._spare = self._spare, None
            else:
                run = SectionRun(self._manager, wanted, caption, self._progressed, after)
            self._runs[section] = run
        return run

    def _close_spare(self) -> None:
        if self._spare is not None:
            self._spare.close()
        self._spare = None

    # -- detours

    def _leave(self, teaching: Teaching, asked: LessonRequest) -> None:
        if asked.action == "leave":
            run = self.detour or self.current
            branch = run.branch if run is not None and run.progress is not None else None
            if branch is None or self.live is not None:
                raise ValueError(NOT_NOW)
            self._move(self._go_live(self._manager.fork(branch.id, branch.now_ns, f"{branch.name[:76]} (2)")))
        elif asked.action == "boot":
            check_cluster(asked.text)
            self._take_detour(file_section(asked.text, words(localized(
                "This cluster was booted from the edited file.", "수정한 파일로 부팅한 클러스터입니다."
            ))))
        elif asked.action == "detour":
            if asked.id not in SCENES and asked.id not in MERGED:
                raise ValueError(NOT_NOW)
            self._take_detour(scene_section(asked.id))
        else:
            options = _question(teaching).options if teaching.caption.kind == "answer" else ()
            if asked.number >= len(options) or options[asked.number].instead is None:
                raise ValueError(NOT_NOW)
            self._take_detour(teaching.outline.alternative(teaching.caption, asked.number))

    def _take_detour(self, section: Section) -> None:
        async def take() -> None:
            run = SectionRun(self._manager, section, section.first, self._progressed)
            try:
                await run.prepared()
                await run.tell("next")
                self.problem = run.problem
                if not run.problem:
                    self._close_detours()
                    self.detour = run
            finally:
                if self.detour is not run:
                    run.close()

        self._move(take())

    async def _go_live(self, branch: Branch) -> None:
        try:
            if branch.making is not None:
                await asyncio.wait([branch.making])
            with contextlib.suppress(RunLost, RunCallFailed):
                branch.is_running = False
                await play(branch)
                self.live = branch
            self.problem = branch.message if self.live is None else ""
        finally:
            if self.live is not branch:
                close_soon(self._manager, branch)

    def _come_back(self) -> None:
        if self.current is not None:
            self._cancel_move()
        self._close_detours()

    def _close_detours(self) -> None:
        if self.detour is not None:
            self.detour.close()
        if self.live is not None:
            close_soon(self._manager, self.live)
        self.detour = self.live = None

    # -- questions and tables

    def _change_ballot(self, teaching: Teaching, asked: LessonRequest) -> None:
        if teaching.caption.kind != "question":
            raise ValueError(NOT_NOW)
        if asked.action == "again":
            teaching.ballot.again()
        elif asked.action == "reset":
            teaching.ballots[teaching.caption.placed.place] = Ballot()
        else:
            teaching.ballot.rounds[-1].hands = tuple(min(max(count, 0), MAX_VOTERS) for count in asked.hands)

    def _use_table(self, teaching: Teaching, asked: LessonRequest) -> None:
        table = _table(teaching)
        if asked.number >= len(table.rows) or asked.column >= len(table.columns):
            raise ValueError(NOT_NOW)
        if asked.action == "look":
            self._take_detour(teaching.outline.row(teaching.caption, asked.number))
        elif asked.action == "try":
            self._try(teaching, asked.number)
        else:  # yes, no, and empty again
            guesses = teaching.table.guesses.setdefault(asked.number, {})
            before = guesses.pop(asked.column, None)
            if before is not False:
                guesses[asked.column] = before is None

    def _try(self, teaching: Teaching, row: int) -> None:
        key, answers = (teaching.caption.placed.place, row), teaching.table
        section = teaching.outline.row(teaching.caption, row)

        async def work() -> None:
            try:
                async with self._trying:
                    run = self.tried[key] = SectionRun(self._manager, section, TO_THE_END, lambda: None)
                    await run.prepared()
                progress = run.progress
                if progress is not None and progress.state == "done":
                    columns = [each for each in section.steps[section.first :] if each.check]
                    answers.results[row] = tuple(progress.results[each.place][0] for each in columns)
                else:
                    reason = progress.reason.en if progress is not None and progress.reason else run.problem
                    self.problem = localized(
                        "this row could not be tried: {reason}", "이 행을 시험하지 못했습니다: {reason}", reason=reason
                    )
            finally:
                if (tried := self.tried.pop(key)) is not None:
                    tried.close()
                self._changed()
            await self.save()

        if key not in self.tried:
            self.tried[key], self.problem = None, ""
            self._spawn(work()).add_done_callback(lambda _: self.tried.pop(key, None))

    # -- news

    def _progressed(self) -> None:
        """The scene decides at which caption its section is."""
        teaching = self.teaching
        progress = self.current.progress if self.current is not None else None
        if teaching is not None and progress is not None:
            teaching.at = teaching.outline.index(teaching.caption.section, progress.step)
            if teaching.caption.kind == "answer":
                teaching.ballot.is_closed = True
                teaching.ballot.right = progress.results.get(teaching.caption.placed.place, teaching.ballot.right)
            self._spawn(self.save())
        self._changed()

    def _changed(self) -> None:
        is_asked = self.teaching is not None and self.teaching.caption.kind == "question"  # also between two rounds
        self._manager.set_voting(self.has_class and is_asked)
        self.on_change(True)

    def _spawn(self, work: Coroutine[Any, Any, None]) -> "asyncio.Task[None]":
        task = asyncio.ensure_future(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task


def _start_of_part(teaching: Teaching, part: int) -> int:
    if part >= len(teaching.lesson.parts):
        raise ValueError(localized("the lesson has no such part", "수업에 그런 부분이 없습니다."))
    return teaching.outline.start_of_part(part)


def _question(teaching: Teaching) -> Prediction:
    question = teaching.caption.placed.step.question
    if question is None:
        raise ValueError(NOT_NOW)
    return question


def _table(teaching: Teaching) -> LessonTable:
    table = teaching.caption.placed.step.table
    if table is None:
        raise ValueError(NOT_NOW)
    return table
