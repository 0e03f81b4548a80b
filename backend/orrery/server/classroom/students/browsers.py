"""Attempts that run in students' browsers. The server keeps their inputs, so that they can continue anywhere, and
checks their `claims` by repeating them. Exams always run on the server. Requests raise ValueError."""

import asyncio
from contextlib import closing

from pydantic import ValidationError

from orrery.kernel import localized
from orrery.records.browser_work import AttemptReportRequest, BrowserTask
from orrery.run.documents import first_error, new_run
from orrery.runner.refusals import Refusal
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.branch import Branch
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students.claims import ClaimChecker
from orrery.server.classroom.students.exercise_service import NOT_BEGUN, ExerciseService
from orrery.server.classroom.students.kept import AttemptKey, KeptAttempt
from orrery.server.classroom.students.results import AttemptResult
from orrery.teaching.exercises.hand_in import HandedAttempt
from orrery.teaching.exercises.progress import AttemptProgress, TakenHelp
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.format import Exercise

ELSEWHERE = localized("this exercise has moved to another browser or to the server: reopen it to continue here")


class BrowserAttempts:
    def __init__(self, manager: RunManager, service: ExerciseService) -> None:
        self._service, self.are_allowed = service, service.in_browsers
        self._checker = ClaimChecker(manager, service)
        self._shown: Branch | None = None

    async def task(self, key: AttemptKey, holder: str) -> BrowserTask:
        exercise = await self._service.exercise_for(key)
        text = exercise.model_dump_json(by_alias=True, exclude_defaults=True, exclude={"solutions", "cheats"})
        async with self._service.turn(key.student):
            self._service.attempts.check_room(key)
            attempt = self._service.attempts.get(key)
            if attempt is None or not attempt.folder.path.exists():
                return BrowserTask(exercise=text, attempt="", progress="", is_held=False)
            self._service.check_saved([attempt])
            return BrowserTask(
                exercise=text, attempt=(await asyncio.to_thread(attempt.handed)).model_dump_json(),
                progress=attempt.progress.model_dump_json(), is_held=attempt.label.holder == holder,
            )

    async def keep(self, student: str, asked: AttemptReportRequest) -> None:
        """Stores a browser's report. Raises Refusal if the attempt continues elsewhere; its points still count."""
        report = asked.report
        handed, claimed = _parsed(report.attempt, report.progress)
        replaced = [_parsed(report.best_attempt, report.best_progress)] if report.best_attempt else []
        if any(each.exercise != handed.exercise for each, _ in replaced):
            raise Refusal(422, localized("all attempts in a report must belong to the same exercise"), "report")
        exercise = await self._service.exercise_for(AttemptKey(student, handed.exercise))
        progress, key = _within(exercise, claimed), AttemptKey(student, exercise.id)
        async with self._service.turn(student):
            attempt = self._service.attempts.get(key)
            if attempt is None or (asked.takes and attempt.label.holder != asked.holder):
                attempt = await self._take_over(key, exercise, asked.holder, handed)
            if attempt.label.holder == asked.holder:
                await attempt.note_report(handed, progress)
            else:
                replaced.append((handed, claimed))
            for inputs, claim in replaced:
                result = AttemptResult(is_resumed=attempt.label.is_resumed).with_claim(_within(exercise, claim))
                attempt.earlier.keep(result, inputs)
            if attempt.label.holder != asked.holder:
                raise Refusal(409, ELSEWHERE, "holder")

    async def show(self, exercise: str, number: int) -> Branch:
        """Opens a copy of a student's attempt as it was last reported, instead of the one that was shown before."""
        found = (each for each in self._service.attempts if each.key[1:] == (exercise, "") and each.key.student)
        attempt = next((each for each in found if each.label.number == number), None)
        if attempt is None:
            raise ValueError(NOT_BEGUN)
        service, label = self._service, attempt.label
        known, handed = (await service.catalogue()).exercise(exercise), await asyncio.to_thread(attempt.handed)
        with closing(await service.prepared.resumed(known, handed, attempt.progress.help)) as run:
            if self._shown is not None:
                service.branches.delete(self._shown.folder)
            owner = f"copy of {attempt.key.student}"
            shown = self._shown = service.branches.make(owner, label.name, run.copy(), TakenHelp())
            await service.branches.ready(shown)
        return shown

    async def run(self) -> None:
        await self._checker.run()

    async def _take_over(self, key: AttemptKey, exercise: Exercise, holder: str, handed: HandedAttempt) -> KeptAttempt:
        def write(folder: RunFolder) -> None:
            folder.create(new_run(handed.seed, cluster_of(exercise.start.cluster), handed.epoch_s))
            KeptAttempt.write_inputs(folder, handed)

        self._service.attempts.check_room(key)
        earlier = self._service.attempts.get(key)
        is_resumed = earlier is not None and earlier.label.is_resumed
        return await self._service.store(key, exercise, write, AttemptProgress(), is_resumed=is_resumed, holder=holder)


def _parsed(attempt: str, progress: str) -> tuple[HandedAttempt, AttemptProgress]:
    try:
        return HandedAttempt.model_validate_json(attempt), AttemptProgress.model_validate_json(progress)
    except ValidationError as error:
        raise Refusal(422, first_error(error), "report") from None


def _within(exercise: Exercise, claimed: AttemptProgress) -> AttemptProgress:
    """Removes the goals, points and hints that the exercise does not have."""
    met = [goal for goal in exercise.graded if goal.id in claimed.met]
    hints = tuple(at for at in dict.fromkeys(claimed.help.hints) if 0 <= at < exercise.hint_count)
    return claimed.model_copy(update={
        "met": tuple(goal.id for goal in met), "points": max(0, min(claimed.points, sum(goal.points for goal in met))),
        "help": TakenHelp(hints=hints, aids=tuple(dict.fromkeys(claimed.help.aids)), earlier=claimed.help.earlier),
        "unchecked": (),
    })
