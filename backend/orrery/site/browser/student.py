"""The server in the browser of a student in a class. It has only that student's branches and attempts: the main run,
the lesson and the exercises are on the class's server, and the page carries what is needed between the two."""

import hashlib
from pathlib import Path

from fastapi import APIRouter

from orrery.records.browser_work import AttemptReport, BrowserTask
from orrery.records.student_work import ExerciseReply, ExerciseRequest
from orrery.records.time import BranchView
from orrery.run.documents import new_run
from orrery.runner.storage.private_files import make_folder, replace_file
from orrery.server.branches.branch import MAIN, Branch, BranchOrigin
from orrery.server.branches.feed import Batches
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.students.catalogue import ExerciseCatalogue
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.kept import AttemptKey
from orrery.server.classroom.students.results import best_confirmed
from orrery.server.web.access.people import ClassRole, People, Person
from orrery.teaching.exercises.hand_in import HandedAttempt
from orrery.teaching.exercises.progress import AttemptProgress
from orrery.teaching.lessons.format import Exercise


class StudentRuns(RunManager):
    """A student's branches. The main one only has the list of the others: it never plays, and no page hears of it."""

    _id_prefix = "own-"  # by which the page tells these branches from the server's

    async def begin(self, seed: int | None = None, epoch_s: int | None = None) -> Branch:
        main = Branch(MAIN, MAIN, self._new_folder(new_run(self._seed, self.config, 0)), self._seed, BranchOrigin())
        main.rest()
        self.branches = {MAIN: main} | self.branches
        self.announce()
        return main

    def wake(self, branch: Branch) -> None:
        if branch.id != MAIN:
            super().wake(branch)

    def views(self) -> tuple[BranchView, ...]:
        return tuple(branch.view(clients=False) for branch in self.branches.values() if branch.id != MAIN)

    def feed(self, branch_id: str) -> Batches | None:
        return super().feed(branch_id) if branch_id in self.branches else None


class OneStudent(People):
    """Takes every request for that of one `student`, given by their id on the class's server."""

    def __init__(self, student: str) -> None:
        super().__init__(is_class=True)
        self._student = Person(student, ClassRole.PARTICIPANT, "", self._clock())

    def find(self, token: str, address: str) -> Person:
        return self._student


class StudentExercises(ExerciseService):
    """The attempts at the exercises that the class's server has given, which are kept in `folder`."""

    def __init__(self, manager: RunManager, lessons: LessonService, student: str, folder: Path) -> None:
        super().__init__(manager, lessons)
        self._student, self._folder = student, folder
        make_folder(folder)
        kept = (Exercise.model_validate_json(path.read_bytes()) for path in sorted(folder.glob("*.json")))
        self._given = {each.id: each for each in kept}

    async def catalogue(self) -> ExerciseCatalogue:
        return ExerciseCatalogue(self._given, {}, frozenset())

    def router(self) -> APIRouter:
        api = APIRouter(prefix="/api/own")

        @api.post("/take")
        async def take(task: BrowserTask) -> ExerciseReply:
            exercise = Exercise.model_validate_json(task.exercise)
            self._given[exercise.id] = exercise
            name = hashlib.sha256(exercise.id.encode()).hexdigest()[:16]
            replace_file(self._folder / f"{name}.json", task.exercise.encode())
            key = AttemptKey(self._student, exercise.id)
            if not task.attempt or (task.is_held and self.attempts.get(key) is not None):
                return ExerciseReply(branch=(await self.open(key, lambda: None)).id)
            handed = HandedAttempt.model_validate_json(task.attempt)
            progress = AttemptProgress.model_validate_json(task.progress)
            async with self.turn(key.student):
                return ExerciseReply(branch=(await self.continue_from(key, handed, progress.help, lambda: None)).id)

        @api.post("/drop")
        async def drop(asked: ExerciseRequest) -> None:
            async with self.turn(self._student):
                if (attempt := self.attempts.get(AttemptKey(self._student, asked.exercise))) is not None:
                    self.branches.drop(attempt)

        @api.get("/attempts")
        async def attempts(resting: bool = False) -> dict[str, str]:
            """For each exercise whose attempt has a branch: a text that changes with every action and goal. `resting`
            adds the attempts without a branch."""
            return {
                each.key.exercise: f"{each.folder.id} {(each.folder.path / 'inputs').stat().st_size} {each.progress!r}"
                for each in (self.attempts.of if resting else self.branches.playing)(self._student)
            }

        @api.get("/report")
        async def report(exercise: str) -> AttemptReport:
            attempt = self._begun(AttemptKey(self._student, exercise))
            inputs, progress = attempt.handed(), attempt.progress
            made = AttemptReport(attempt=inputs.model_dump_json(), progress=progress.model_dump_json())
            best = best_confirmed(attempt.results)
            if best is None or best is attempt.result or (handed := attempt.inputs_of(best)) is None:
                return made
            return made.model_copy(update={
                "best_attempt": handed.model_dump_json(), "best_progress": best.confirmed.model_dump_json(),
            })

        return api
