"""What a student asks about exercises. Requests raise ValueError; those of one student are answered one by one."""

import asyncio
import logging
import time
from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import asynccontextmanager, closing, suppress
from functools import cached_property
from typing import Any

from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.records.chapters import StepRequest
from orrery.records.exercises import Aid
from orrery.run.documents import RunDocument
from orrery.runner.refusals import NO_HELP_IN_EXAM, cannot_answer
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.branch import Branch, BranchOrigin
from orrery.server.branches.branch_starter import RunCopy
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.run_manager import NotReady, RunManager
from orrery.server.classroom.hand_in_key import own_key
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.students.attempt_branches import MOST_PLAYING, PRIVATE_TASK, AttemptBranches, student_in
from orrery.server.classroom.students.catalogue import ExerciseCatalogue, catalogue_of
from orrery.server.classroom.students.exam_files import ExamFiles
from orrery.server.classroom.students.exams import ExamClocks
from orrery.server.classroom.students.kept import AttemptKey, KeptAttempt, KeptAttempts
from orrery.server.classroom.students.prepared import VARIANTS, PreparedCluster, PreparedClusters
from orrery.teaching.exercises.hand_in import HandedAttempt
from orrery.teaching.exercises.progress import AttemptProgress, TakenHelp
from orrery.teaching.exercises.variants import seed_unlike
from orrery.teaching.lessons.format import Exercise, Lesson, in_both
from orrery.teaching.lessons.library import exam_names

TIDY_EVERY_S = 1.0
MOST_WAITING = 4  # requests of one student
NOT_BEGUN = localized("you have not started this exercise: open it first")
SECTIONS_AHEAD = 3  # of the lesson, with the current one: their exercises are prepared
IN_A_BROWSER = localized("this exercise runs in your browser: choose 'Move to the server' on the page")
NOT_PREPARED = localized(
    "this task could not be prepared: tell your lecturer, who can read the reason in the server's output",
)

log = logging.getLogger("orrery.server.classroom")


class ExerciseService:
    """Starts, resumes and ends the students' attempts at exercises. `in_browsers`: most attempts run elsewhere.
    `has_settler`: stopped attempts are run on here. A `check_place` raises an error if no branch may be added."""

    def __init__(self, manager: RunManager, lessons: LessonService, *, in_browsers: bool = False) -> None:
        self.in_browsers, self.has_settler = in_browsers, False
        self._expected = VARIANTS if lessons.has_class and not in_browsers else 1
        self._manager, self._lessons = manager, lessons
        self.attempts = KeptAttempts(manager.store)
        self.branches = AttemptBranches(manager, self.attempts)
        self.prepared = PreparedClusters(manager)
        self._turns: dict[str, asyncio.Lock] = {}
        self._waiting = Counter[str]()
        self._reading, self._has_read = asyncio.Lock(), False

    @cached_property
    def clocks(self) -> ExamClocks:
        return ExamClocks(self._manager.store.root)

    @cached_property
    def exam_files(self) -> ExamFiles:
        return ExamFiles(self._manager.store.root)

    def signing_key(self) -> bytes | None:
        """Returns the key for exam hand-ins; None without a class, where everybody is a presenter. Raises OSError."""
        return own_key(self._manager.store.root) if self._lessons.has_class else None

    def load(self) -> None:
        """Finds the attempts of earlier servers, and the branches that they have again after a crash."""
        with suppress(OSError):  # the first hand-in tries again
            self.signing_key()
        self.attempts.load()
        begun = {exam: set[str]() for exam in sorted(self.clocks.begun(self.clocks.students()) - set(exam_names()))}
        for key in (each.key for each in self.attempts if each.key.exam in begun):
            begun[key.exam].add(key.exercise)
        self.exam_files.load(begun, self._lessons.library.own_exams())
        branches = {branch.folder.id: branch for branch in self._manager.branches.values()}
        for attempt in self.attempts:
            if attempt.folder.id in branches:
                self.branches.assign(attempt, branches[attempt.folder.id], self.ends_s(attempt.key))

    async def run(self) -> None:
        """Lets attempts rest, and prepares the lesson's next exercise, until it is cancelled."""
        try:
            while True:
                await asyncio.sleep(TIDY_EVERY_S)
                self.branches.tidy()
                if (exercise := self._next_of_lesson()) is not None:
                    self.prepared.expect(exercise, self._expected)
                self.prepared.tidy()
        finally:
            self.prepared.close()

    async def catalogue(self) -> ExerciseCatalogue:
        async with self._reading:
            if not self._has_read:
                await asyncio.to_thread(catalogue_of, self._lessons, self.exam_files)
                self._has_read = True
        return catalogue_of(self._lessons, self.exam_files)

    async def catalogue_for(self, student: str) -> ExerciseCatalogue:
        """Leaves out the exercises that are still withheld from a student."""
        whole = await self.catalogue()
        return whole.for_student(lambda name: self.attempts.get(AttemptKey(student, name))) if student else whole

    async def exercise_for(self, key: AttemptKey) -> Exercise:
        """Finds an exercise that the student may begin. The errors do not show whether a private one exists."""
        catalogue = await self.catalogue_for(key.student)
        self._check_time(key)
        return catalogue.exercise(key.exercise, key.exam)

    async def courses(self) -> dict[str, Lesson]:
        return await asyncio.to_thread(self._lessons.library.courses)

    # -- attempts

    async def expect(self, key: AttemptKey) -> None:
        exercise = await self.exercise_for(key)
        if self.attempts.get(key) is None:
            self.prepared.expect(exercise, seed=self._first_seed(key, exercise))

    async def open(self, key: AttemptKey, check_place: Callable[[], object]) -> Branch:
        async with self.turn(key.student):
            attempt = self.attempts.get(key)
            if attempt is not None and not attempt.folder.path.exists():  # another server has replaced it
                self.attempts.load()
                attempt = self.attempts.get(key)
            if attempt is None or not attempt.folder.path.exists():
                return await self._begin(key, None, check_place)
            if attempt.label.holder:
                handed = await asyncio.to_thread(attempt.handed)
                return await self.continue_from(key, handed, attempt.progress.help, check_place)
            if (known := self.branches.branch_of(attempt)) is not None and known.state == "failed" and not known.pages:
                self._manager.remove(known.id)  # to try again
            self._make_room(key.student, attempt, check_place)
            branch = self._wake(attempt)
            try:
                await self.branches.ready(branch)
            except ValueError:
                if branch.state != "failed" or branch.feed is None:  # else its past is shown, for an undo
                    raise
            self._follow(attempt, None)
            return branch

    async def continue_from(
        self, key: AttemptKey, handed: HandedAttempt, taken: TakenHelp, check_place: Callable[[], object]
    ) -> Branch:
        """Moves an attempt here by its inputs. The caller has the student's turn."""
        exercise, earlier = (await self.catalogue()).exercise(key.exercise), self.attempts.get(key)
        self._make_room(key.student, earlier, check_place)
        is_resumed = earlier is not None and earlier.label.is_resumed
        with closing(await self.prepared.resumed(exercise, handed, taken)) as run:
            return await self._replace(key, _name_of(exercise), run.copy(), earlier, is_resumed=is_resumed)

    async def restart(self, key: AttemptKey, check_place: Callable[[], object], *, varies: bool = False) -> Branch:
        if varies and key.exam:
            raise ValueError(localized("an exam task has only one variant"))
        async with self.turn(key.student):
            return await self._begin(key, self.attempts.get(key), check_place, varies=varies)

    async def undo(self, key: AttemptKey, t_ns: int, check_place: Callable[[], object]) -> Branch:
        async with self.turn(key.student):
            earlier = self._begun(key)
            self._check_time(key)
            source, folder = self.branches.branch_of(earlier), earlier.folder
            self._make_room(key.student, earlier, check_place)
            until_ns = max(t_ns - 1, earlier.progress.begun_ns)
            if until_ns > (await asyncio.to_thread(folder.outline)).until_ns:
                raise ValueError(localized("this attempt has not reached that point in time yet"))
            name, prepared = earlier.label.name, earlier.prepared.run if earlier.prepared is not None else None
            copy = RunCopy(
                earlier.label.seed, lambda new: new.create_until(folder, until_ns, name),
                BranchOrigin(source.id if source is not None else None, until_ns),
                prepared.process if prepared is not None and prepared.document.until_ns <= until_ns else None,
            )
            return await self._replace(key, name, copy, earlier, earlier.prepared, is_resumed=earlier.label.is_resumed)

    async def copy(self, key: AttemptKey, goal: str, check_place: Callable[[], object]) -> Branch:
        async with self.turn(key.student):
            attempt = self._begun(key)
            check_place()
            source = self._wake(attempt)
            await self.branches.ready(source)
            found = await _ask(source, "failed-copy", goal=goal)
            if found is None:
                raise ValueError(localized("no failed test of this goal is available to open"))
            document = await asyncio.to_thread(RunDocument.model_validate_json, found[0])
            name = f"{attempt.label.name[:50]} ({goal[:20]})"
            failed = RunCopy(document.seed, lambda new: new.create(document), BranchOrigin(source.id, found[1] - 1))
            copy = self.branches.make(key.student, name, failed, attempt.progress.help)
            self.branches.show_copy(attempt, copy)
            await self.branches.ready(copy)
            return copy

    async def help(self, branch: Branch, aid: Aid | None) -> None:
        """Gives an aid, or else the next hint. An aid in the copy of an attempt counts in the attempt."""
        attempt = self.branches.attempt_in(branch, or_copy=aid is not None)
        if attempt is None:
            raise ValueError(localized(
                "hints and other help are only available inside your attempt: open it under Exercises",
            ))
        if attempt.key.exam:
            raise ValueError(NO_HELP_IN_EXAM)
        async with self.turn(attempt.key.student):
            attempt = self._begun(attempt.key)
            own = self._wake(attempt)
            await self.branches.ready(own)
            progress = await _ask(own, "help", aid=aid)
            if progress is None:
                raise ValueError(localized("there are no more hints for the cluster's current state"))
            attempt.note(AttemptProgress.model_validate_json(progress))
            if branch is not own and self.branches.attempt_in(branch, or_copy=True) is attempt:
                await _ask(branch, "help", aid=aid)

    async def step(self, branch: Branch, asked: StepRequest) -> None:
        attempt = self.branches.attempt_in(branch)
        if attempt is None:
            raise ValueError(localized("to continue this chapter, open your own attempt under Course"))
        async with self.turn(attempt.key.student):
            await self.branches.ready(branch)
            if problem := await _ask(branch, "step", asked=asked.model_dump_json()):
                raise ValueError(problem)

    def for_clients(self, branch_id: str) -> Branch:
        """Finds a branch for a real client, also by the alias for a student's last attempt. Raises LookupError."""
        student = student_in(branch_id)
        if student is None:
            return self._manager.for_clients(branch_id)
        own = self.attempts.of(student)
        if not own:
            raise LookupError("no exercise is open: open one on the page")
        try:
            return self._manager.for_clients(self._wake(own[-1]).id)
        except (OSError, ValueError) as error:
            raise NotReady(error_message(error)) from None

    # -- details

    def check_saved(self, attempts: Iterable[KeptAttempt]) -> None:
        for branch in filter(None, map(self.branches.branch_of, attempts)):
            if branch.status.problem:
                raise ValueError(localized(
                    "your latest actions are not saved yet: {problem}", problem=branch.status.problem,
                ))

    async def store(
        self, key: AttemptKey, exercise: Exercise, write: Callable[[RunFolder], object], progress: AttemptProgress, *,
        is_resumed: bool, holder: str = "",
    ) -> KeptAttempt:
        """Replaces the student's attempt by one without a branch, whose folder `write` fills."""
        earlier, folder = self.attempts.get(key), self._manager.store.new_folder()
        try:
            await asyncio.to_thread(write, folder)
            await self._keep_result(earlier)
            made = self.attempts.add(key, _name_of(exercise), folder, progress, is_resumed=is_resumed, holder=holder)
        finally:
            self._manager.store.release(folder)
        if earlier is not None:
            self.branches.drop(earlier)
        return made

    async def _keep_result(self, replaced: KeptAttempt | None) -> None:
        """Keeps a replaced attempt's points. If its actions are not on the disk, they could not be handed in."""
        if replaced is not None:
            self.check_saved([replaced] if replaced.progress.points else [])
            await replaced.keep_result()

    @asynccontextmanager
    async def turn(self, student: str) -> AsyncIterator[None]:
        if self._waiting[student] >= MOST_WAITING:
            raise ValueError(localized("your earlier requests are still in progress: wait a moment"))
        self._waiting[student] += 1
        try:
            async with self._turns.setdefault(student, asyncio.Lock()):
                yield
        finally:
            self._waiting[student] -= 1
            if not self._waiting[student]:
                del self._waiting[student], self._turns[student]

    async def _begin(
        self, key: AttemptKey, earlier: KeptAttempt | None, check_place: Callable[[], object], *, varies: bool = False
    ) -> Branch:
        exercise = await self.exercise_for(key)
        is_private = (await self.catalogue()).is_private(key.exercise, key.exam)
        name = PRIVATE_TASK if is_private else _name_of(exercise)
        self.attempts.check_room(key)
        seed = earlier.label.seed if earlier is not None else self._first_seed(key, exercise)
        if varies and seed is not None:
            seed = seed_unlike(exercise, [seed])
        try:
            prepared, run = await self.prepared.take(exercise, seed)
        except ValueError as error:
            if not (is_private and key.student):
                raise
            log.error("A student could not open a task: %s", error)  # the reason may quote its setup
            raise ValueError(NOT_PREPARED) from None
        self._make_room(key.student, earlier, check_place)
        taken = TakenHelp(earlier=help_of(earlier).count) if varies else None
        return await self._replace(key, name, run.copy(), earlier, prepared, taken, is_resumed=False)

    def _first_seed(self, key: AttemptKey, exercise: Exercise) -> int | None:
        """In the practice exam, one that the student has had neither in practice nor in the last sitting."""
        sitting = self.clocks.sittings(key.student).get(key.exam) if key.exam in exam_names() else None
        if sitting is None:
            return None
        practised = self.attempts.get(key._replace(exam=""))
        known, last = [practised.label.seed] if practised is not None else [], list[int]()
        salt = sum(key.student.encode()) % VARIANTS
        for number in range(sitting.number):
            last = [seed_unlike(exercise, [*last, *known], salt + number * VARIANTS)]
        return last[0]

    async def _replace(
        self, key: AttemptKey, name: str, copy: RunCopy, earlier: KeptAttempt | None,
        prepared: PreparedCluster | None = None, taken: TakenHelp | None = None, *, is_resumed: bool,
    ) -> Branch:
        """Makes a copy of a run the student's attempt. The earlier attempt stays if the new branch fails."""
        branch = self.branches.make(
            key.student, name, in_real_time(copy), taken or help_of(earlier), self.ends_s(key),
            is_replacement=self.branches.branch_of(earlier) is not None,
        )
        try:
            await self.branches.ready(branch)
            await self._keep_result(earlier)
            if earlier is not None:
                self._check_time(key)
            progress = branch.exercise.progress or AttemptProgress()
            attempt = self.attempts.add(key, branch.name, branch.folder, progress, is_resumed=is_resumed)
        except BaseException:
            self.branches.delete(branch.folder)
            raise
        attempt.prepared = prepared
        branch.change_origin(parent=None, forked_ns=None)
        self.branches.assign(attempt, branch, self.ends_s(key))  # the exam may have been closed meanwhile
        self._follow(attempt, earlier)
        if earlier is not None:
            self.branches.drop(earlier)
        return branch

    def _follow(self, attempt: KeptAttempt, earlier: KeptAttempt | None) -> None:
        """Points the student's kubeconfig at the attempt. Without a class, all real clients follow."""
        attempt.opened_s = time.time()
        attempt.note(attempt.progress)
        branch, before = self.branches.branch_of(attempt), self.branches.branch_of(earlier)
        had_clients = before is not None and self._manager.has_clients(before)
        if branch is not None and branch.state == "ready" and (had_clients or not self._lessons.has_class):
            self._manager.attach(branch.id)
        self._manager.announce()

    def _wake(self, attempt: KeptAttempt) -> Branch:
        if attempt.label.holder:
            raise ValueError(IN_A_BROWSER)
        try:
            return self.branches.wake(attempt, self.ends_s(attempt.key))
        except LookupError:
            raise ValueError(localized("this attempt's files are missing: restart the exercise")) from None

    def _make_room(self, student: str, attempt: KeptAttempt | None, check_place: Callable[[], object]) -> None:
        if self.branches.branch_of(attempt) is None:
            self.branches.make_room(student)
            if not 0 < len(self.branches.playing(student)) < MOST_PLAYING:
                check_place()

    def _begun(self, key: AttemptKey) -> KeptAttempt:
        attempt = self.attempts.get(key)
        if attempt is None:
            raise ValueError(NOT_BEGUN)
        if attempt.label.holder:
            raise ValueError(IN_A_BROWSER)
        return attempt

    def _check_time(self, key: AttemptKey) -> None:
        if key.exam:
            self.clocks.check_running(key.student, key.exam)

    def ends_s(self, key: AttemptKey) -> float:
        """When its exam ends; 0 for practice."""
        if not key.exam:
            return 0.0
        sitting = self.clocks.sittings(key.student).get(key.exam)
        return sitting.end_s if sitting is not None else time.time()

    def _next_of_lesson(self) -> Exercise | None:
        teaching = self._lessons.teaching
        ahead = teaching.outline.sections[teaching.caption.section :][:SECTIONS_AHEAD] if teaching else ()
        return next(filter(None, (section.steps[0].step.exercise for section in ahead)), None)


def _name_of(exercise: Exercise) -> str:
    title = in_both(exercise.title)
    return exercise.id if "${{" in title.en + title.ko else " / ".join(dict.fromkeys((title.ko, title.en)))[:80]


def help_of(attempt: KeptAttempt | None) -> TakenHelp:
    return attempt.progress.help if attempt is not None else TakenHelp()


def in_real_time(copy: RunCopy) -> RunCopy:
    def write(folder: RunFolder) -> None:
        copy.write(folder)
        if (position := folder.position()) is not None:
            folder.write_position(position._replace(mode="real-time", paused=False))

    return copy._replace(write=write)


async def _ask(branch: Branch, operation: str, **arguments: object) -> Any:
    try:
        return await branch.connection.ask(operation, arguments)
    except (RunLost, RunCallFailed) as error:
        raise ValueError(cannot_answer(error)) from None
