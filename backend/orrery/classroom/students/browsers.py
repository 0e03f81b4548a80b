"""Attempts that run in students' browsers. The server keeps their inputs, so that they can continue anywhere, and
checks each one that is said to be solved by repeating them. Exams always run on the server. Requests raise ValueError.
"""

import asyncio
import logging

from pydantic import ValidationError

from orrery.branches.branch import Branch
from orrery.branches.run_manager import RunManager
from orrery.classroom.students.desk import NOT_BEGUN, ExerciseDesk, name_of
from orrery.classroom.students.kept import AttemptKey, KeptAttempt
from orrery.exercises.hand_in import HandedAttempt
from orrery.exercises.progress import AttemptProgress, TakenHelp
from orrery.host.refusals import Refusal
from orrery.kernel import localized
from orrery.lessons.clusters import cluster_of
from orrery.lessons.format import Exercise
from orrery.records.browser_work import AttemptReportRequest, BrowserTask
from orrery.run.documents import first_error, new_run

LOOK_S = 1.0
REPLAYS = 2  # of one attempt at most: a process may end without the fault of its inputs
ELSEWHERE = localized(
    "this exercise now continues in another browser or on the server: open it again to bring it here",
    "이 실습은 지금 다른 브라우저나 서버에서 이어지고 있습니다. 여기로 가져오려면 다시 여세요.",
)

log = logging.getLogger("orrery.classroom")


class BrowserAttempts:
    def __init__(self, manager: RunManager, desk: ExerciseDesk) -> None:
        self._manager, self._desk, self.are_allowed = manager, desk, desk.in_browsers
        self._shown: Branch | None = None

    async def task(self, key: AttemptKey, holder: str) -> BrowserTask:
        exercise = (await self._desk.catalogue()).exercise(key.exercise)
        text = exercise.model_dump_json(by_alias=True, exclude_defaults=True, exclude={"solutions", "cheats"})
        async with self._desk.turn(key.student):
            self._desk.attempts.check_room(key)
            attempt = self._desk.attempts.get(key)
            if attempt is None or not attempt.folder.path.exists():
                return BrowserTask(exercise=text, attempt="", progress="", is_held=False)
            self._desk.check_saved([attempt])
            return BrowserTask(
                exercise=text, attempt=(await asyncio.to_thread(attempt.handed)).model_dump_json(),
                progress=attempt.progress.model_dump_json(), is_held=attempt.label.holder == holder,
            )

    async def keep(self, student: str, asked: AttemptReportRequest) -> None:
        """Raises Refusal too."""
        try:
            handed = HandedAttempt.model_validate_json(asked.report.attempt)
            claimed = AttemptProgress.model_validate_json(asked.report.progress)
        except ValidationError as error:
            raise Refusal(422, first_error(error), "report") from None
        exercise = (await self._desk.catalogue()).exercise(handed.exercise)
        progress, key = _within(exercise, claimed), AttemptKey(student, exercise.id)
        async with self._desk.turn(student):
            earlier = self._desk.attempts.get(key)
            if earlier is not None and earlier.label.holder == asked.holder:
                await asyncio.to_thread(earlier.note_report, handed, progress)
            elif earlier is None or asked.takes:
                await self._take_over(key, exercise, asked.holder, handed, progress)
            else:
                raise Refusal(409, ELSEWHERE, "holder")

    async def show(self, exercise: str, number: int) -> Branch:
        """A copy of a student's attempt as it was last reported. It replaces the one that was shown before."""
        found = (each for each in self._desk.attempts if each.key[1:] == (exercise, "") and each.key.student)
        attempt = next((each for each in found if each.label.number == number), None)
        if attempt is None:
            raise ValueError(NOT_BEGUN)
        run, seats = await self._desk.replayed(attempt), self._desk.seats
        try:
            if self._shown is not None:
                seats.delete(self._shown.folder)
            owner, label = f"copy of {attempt.key.student}", attempt.label
            shown = self._shown = seats.make(owner, label.name, label.seed, lambda new: new.create(run.document))
            shown.prepared, shown.is_new = run.process, True
            await seats.ready(shown)
        finally:
            run.process.end()
        return shown

    async def run(self) -> None:
        """Checks solved attempts one at a time, until it is cancelled."""
        while True:
            waiting = [each for each in self._desk.attempts if each.check == "waiting"]
            if waiting and self._manager.processes.has_room(0):
                await self._check(min(waiting, key=lambda each: each.opened_s))
            else:
                await asyncio.sleep(LOOK_S)

    async def _check(self, attempt: KeptAttempt) -> None:
        claimed = attempt.progress
        found = await self._replayed(attempt) or AttemptProgress(help=claimed.help)
        if attempt.progress is claimed:
            attempt.check = "differs" if found.passed_at is None else ""
            attempt.note(found)

    async def _replayed(self, attempt: KeptAttempt) -> AttemptProgress | None:
        for _ in range(REPLAYS):
            try:
                run = await self._desk.replayed(attempt)
            except Exception as error:  # no student's inputs may end the server
                if self._desk.attempts.get(attempt.key) is not attempt:
                    break
                log.warning("The attempt of student %d cannot be repeated: %s.", attempt.label.number, error)
            else:
                run.process.end()
                return run.progress
        return None

    async def _take_over(
        self, key: AttemptKey, exercise: Exercise, holder: str, handed: HandedAttempt, progress: AttemptProgress
    ) -> None:
        attempts, store = self._desk.attempts, self._manager.store
        attempts.check_room(key)
        earlier, folder = attempts.get(key), store.new_folder()
        try:
            document = new_run(handed.seed, cluster_of(exercise.start.cluster), handed.epoch_s)
            await asyncio.to_thread(folder.create, document)
            await asyncio.to_thread(KeptAttempt.write_inputs, folder, handed)
            is_resumed = earlier is not None and earlier.label.is_resumed
            made = attempts.add(key, name_of(exercise), folder, AttemptProgress(), is_resumed=is_resumed, holder=holder)
        finally:
            store.release(folder)
        made.note_report(handed, progress)
        if earlier is not None:
            self._desk.seats.drop(earlier)


def _within(exercise: Exercise, claimed: AttemptProgress) -> AttemptProgress:
    """Without goals, points and hints that the exercise does not have."""
    met = [goal for goal in exercise.goals if goal.id in claimed.met]
    hints = tuple(at for at in dict.fromkeys(claimed.help.hints) if 0 <= at < len(exercise.hints))
    return claimed.model_copy(update={
        "met": tuple(goal.id for goal in met), "points": max(0, min(claimed.points, sum(goal.points for goal in met))),
        "help": TakenHelp(hints=hints, aids=tuple(dict.fromkeys(claimed.help.aids))),
    })
