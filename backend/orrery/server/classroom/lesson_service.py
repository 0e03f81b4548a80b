"""Teaches a lesson on a server: gives commands to the state machine (`position`), and carries out its effects."""

import asyncio
import logging
import time
from collections.abc import Callable, Coroutine
from contextlib import suppress
from typing import Any

from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.records.base import Words
from orrery.records.lessons import LessonRequest
from orrery.records.texts import words
from orrery.runner.refusals import UNEXPECTED, Refusal
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom import position
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.live_copy import OF_A_LESSON, LiveCopy, close_soon
from orrery.server.classroom.preparing import Preparer
from orrery.server.classroom.releases import NOT_RELEASED, LessonReleases
from orrery.server.classroom.section_cache import SectionCache
from orrery.server.classroom.teaching import ClassroomFile, Teaching
from orrery.teaching.lessons.outline import Section, file_section, scene_section

log = logging.getLogger("orrery.server.classroom")

FOLLOW_AFTER_S = 1.0  # a presenter who pages through the steps needs no live copy of each
WITHHELD = localized(
    "the class has not reached this part of the lesson: follow the presenter, or come back to this part afterwards",
)


class LessonService:
    """The lesson that this server teaches. `has_class`: people vote on their own devices. `on_change` is called with
    False if only the votes have changed. `copy_id`: the branch with the live copy of the step; "" until it is there."""

    def __init__(
        self, manager: RunManager, library: LessonLibrary, file: ClassroomFile, *, has_class: bool,
        cache: SectionCache | None = None,
    ) -> None:
        self.library, self.file, self.has_class = library, file, has_class
        self.preparer = Preparer(manager, cache or SectionCache())
        self.releases = LessonReleases(library, file.state, has_class=has_class)
        self.on_change: Callable[[bool], object] = lambda is_for_all: None
        self.copy_id = ""
        self._manager = manager
        self._copy = LiveCopy(manager, self._used)
        self._tasks: dict[object, asyncio.Task[None]] = {}  # by what they are for
        self._keys: list[str] = []

    @property
    def teaching(self) -> Teaching | None:
        return self.file.state.teaching

    @property
    def is_copy_due(self) -> bool:
        """Whether the step's live copy is still being made."""
        return "step" in self._tasks and not self._tasks["step"].done()

    def resume(self, *, new: bool) -> None:
        """Continues the lesson of a server that has crashed, unless `new`."""
        for branch in self._manager.branches.values():
            if branch.origin.scene_name == OF_A_LESSON:
                close_soon(self._manager, branch, 0.0)
        if self.teaching is not None:
            self._apply(LessonRequest(action="end") if new else position.Resume())

    def stop(self) -> None:
        """Ends the lesson because the server stops. Only the votes are kept."""
        self.preparer.close()
        if self.teaching is not None or self.file.problem:
            self.file.state.end_lesson()
            self._stop()
            self.file.save_now()

    async def save(self) -> None:
        """Saves the class. The presenter is told when the disk stops or starts working."""
        problem = self.file.problem
        await self.file.save()
        if self.file.problem != problem:
            self.on_change(False)

    async def command(self, asked: LessonRequest | position.Vote) -> None:
        """Applies a command, and returns when its result is saved. Raises ValueError."""
        if isinstance(asked, LessonRequest) and asked.action in ("release", "withdraw"):
            self.releases.set_released(asked.id, asked.action == "release")
            await self.save()
            return
        command: position.Command = asked
        if isinstance(asked, LessonRequest) and asked.action == "start":
            teaching = Teaching(id=asked.id, lesson=self.library.find(asked.id), alone=asked.alone, at=0)
            command = position.StartLesson(teaching, asked.number, asked.step)
        elif isinstance(asked, LessonRequest) and (asked.action == "boot" or (asked.action == "detour" and asked.id)):
            section = scene_section(asked.id) if asked.action == "detour" else file_section(asked.text)
            command = position.VisitSection(section)
        self._apply(command)
        await self.save()

    def check_shown(self, key: str, step: int) -> None:
        """Checks that the class may see this step already. Raises Refusal."""
        teaching = self.teaching
        if teaching is not None:
            if key == self.preparer.key_of(teaching.shown[0]) and step <= teaching.shown[1]:
                return
            places = [at for at, own in enumerate(self._keys_of(teaching)) if own == key]
            if places and all(teaching.withholds(at, step) for at in places):
                raise Refusal(403, WITHHELD, "role")
        if self.is_private(key):
            raise Refusal(403, NOT_RELEASED, "role")

    def is_private(self, key: str) -> bool:
        """Whether a section belongs to a lesson that is neither released nor being taught."""
        return self.releases.withholds_section(key, self._manager.seed)

    def _keys_of(self, teaching: Teaching) -> list[str]:
        """The keys of all its sections. They change with the seed."""
        sections = teaching.outline.all_sections
        if self._keys[:1] != [self.preparer.key_of(sections[0])]:
            self._keys = [self.preparer.key_of(each) for each in sections]
        return self._keys

    def _apply(self, command: position.Command) -> None:
        for effect in position.apply(self.file.state, command, time.time()):
            if isinstance(effect, position.StopLesson):
                self._stop()
            elif isinstance(effect, position.Show):
                self._begin("step", self._show(*effect))
            elif isinstance(effect, position.WaitForEnd):
                self._begin("wait", self._wait(effect.ms))
            elif isinstance(effect, position.GoLive):
                self._begin("live", self._go_live(effect.t_ns))
            else:
                self._begin((effect.place, effect.row), self._try(*effect))
            if isinstance(effect, position.Show):
                self._cancel("wait", "live")
                self.copy_id = ""
                self.releases.note_position()
        is_asked = self.teaching is not None and self.teaching.caption.kind == "question"  # also between two rounds
        self._manager.set_voting(self.has_class and is_asked)
        self.on_change(not isinstance(command, position.Vote))

    async def _show(self, section: Section, step: int) -> None:
        teaching, key = self.teaching, self.preparer.key_of(section)
        assert teaching is not None
        summary = (await self.preparer.summary(key, step)).steps[step]
        self._apply(position.Ready(summary.duration_ms, summary.results))
        keys = self._keys_of(teaching)
        self.preparer.prepare([keys[at] for at in teaching.outline.order_from(teaching.at)])
        await self.save()
        await asyncio.sleep(FOLLOW_AFTER_S)
        if not teaching.showing.is_going_live and not teaching.showing.live:
            with suppress(ValueError):  # the presenter is told when the copy is needed
                if (branch := await self._copy.move_to(key, summary.run)) is not None:
                    self.copy_id = branch.id
                    self.on_change(True)

    async def _wait(self, ms: int | None) -> None:
        if ms is not None:
            await asyncio.sleep(ms / 1000)
            self._apply(position.Played())

    async def _go_live(self, t_ns: int | None, branch_id: str = "") -> None:
        assert self.teaching is not None
        section, step = self.teaching.shown
        key = self.preparer.key_of(section)
        run = (await self.preparer.summary(key, step)).steps[step].run.until(t_ns)
        if branch := self._manager.branches.get(branch_id) or await self._copy.move_to(key, run):
            await branch.connection.request("POST", "/control", "", b'{"action": "play"}')
            self._apply(position.WentLive(branch.id))

    def _used(self) -> None:
        """Goes live, because a program has acted in the copy."""
        if self.teaching is not None and self.copy_id and not self.teaching.showing.live:
            self._begin("live", self._go_live(None, self.copy_id))

    async def _try(self, place: str, row: int, section: Section) -> None:
        try:
            summary = await self.preparer.summary(self.preparer.key_of(section), section.shown_steps - 1)
            found, columns = summary.steps[-1], [each.place for each in section.steps if each.check]
            results = tuple(found.results[each][0] for each in columns)
            lasted_s = tuple(found.lasted_s.get(each, 0) for each in columns)
            tried = position.RowTried(place, row, results, lasted_s=lasted_s)
        except Refusal as refusal:
            tried = position.RowTried(place, row, problem=words(localized(
                "this row could not be tested: {reason}", reason=refusal.message,
            )))
        self._apply(tried)
        await self.save()

    def _begin(self, purpose: object, work: Coroutine[Any, Any, None]) -> None:
        def ended(task: asyncio.Task[None]) -> None:
            if not task.cancelled() and (error := task.exception()) and self._tasks.get(purpose) is task:
                self._apply(position.Failed(_problem_of(error)))

        self._cancel(purpose)
        self._tasks[purpose] = asyncio.ensure_future(work)
        self._tasks[purpose].add_done_callback(ended)

    def _cancel(self, *purposes: object) -> None:
        for purpose in purposes:
            if (task := self._tasks.pop(purpose, None)) is not None:
                task.cancel()

    def _stop(self) -> None:
        self._cancel(*self._tasks)
        self._copy.close()
        self.copy_id, self._keys = "", []


def _problem_of(error: BaseException) -> Words:
    if isinstance(error, Refusal):
        return words(error.message)
    if isinstance(error, ValueError | RunLost | RunCallFailed):
        return words(error_message(error))
    log.error("A step of the lesson could not be shown.", exc_info=error)
    return words(UNEXPECTED)
