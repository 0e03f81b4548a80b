"""Processes that wait with a prepared exercise. An attempt is a copy of one, and so begins within moments.

Each student gets one with a new seed. Only when a class opens an exercise together, its members share VARIANTS of
them. A further process waits with a booted small cluster, which most exercises need.
"""

import asyncio
import os
import secrets
import time
from typing import NamedTuple

from orrery.branches.branch_starter import RunCopy
from orrery.branches.connection import RunCallFailed, RunLost
from orrery.branches.run_manager import RunManager
from orrery.branches.run_process import ProcessLink
from orrery.exercises.hand_in import HandedAttempt
from orrery.exercises.progress import AttemptProgress, TakenHelp
from orrery.kernel import localized
from orrery.lessons.clusters import cluster_of
from orrery.lessons.format import Exercise
from orrery.run.documents import RunDocument, new_run

VARIANTS = 8
MOST_KEPT = 10
KEPT_S = 300.0  # without being used or expected
AT_ONCE = max(2, (os.cpu_count() or 1) // 2)
SPARE_CLUSTER = "small"


class PreparedRun(NamedTuple):
    process: ProcessLink
    document: RunDocument
    progress: AttemptProgress

    def copy(self) -> RunCopy:
        return RunCopy(self.document.seed, lambda new: new.create(self.document), prepared=self.process)

    def close(self) -> None:
        self.process.end()


class PreparedCluster:
    """`seed`: None while it may be any. `uses`: by how many students."""

    def __init__(self, exercise: Exercise, seed: int | None, task: "asyncio.Task[PreparedRun]") -> None:
        self.exercise, self.task, self._seed = exercise, task, seed
        self.uses = 0
        self.needed_s = time.monotonic()

    @property
    def run(self) -> PreparedRun | None:
        task = self.task
        return task.result() if task.done() and not task.cancelled() and task.exception() is None else None

    @property
    def seed(self) -> int | None:
        return self.run.document.seed if self.run is not None else self._seed

    def end(self) -> None:
        self.task.cancel()
        if self.run is not None:
            self.run.close()


class PreparedClusters:
    def __init__(self, manager: RunManager) -> None:
        self._manager = manager
        self._kept: list[PreparedCluster] = []
        self._turns = asyncio.Semaphore(AT_ONCE)
        self._resuming = asyncio.Semaphore(AT_ONCE)
        self._expected: tuple[Exercise, int] | None = None
        self._spare: asyncio.Task[ProcessLink] | None = None
        self._spare_needed_s = -KEPT_S

    def expect_any(self) -> None:
        """Somebody looks at the exercises."""
        self._spare_needed_s = time.monotonic()
        self.tidy()

    def expect(self, exercise: Exercise, students: int = 1) -> None:
        """It is prepared when nothing else is, unless another one is expected by then."""
        self._expected = (exercise, students)
        for each in self._of(exercise):
            each.needed_s = time.monotonic()
        self.tidy()

    async def take(self, exercise: Exercise, seed: int | None = None) -> tuple[PreparedCluster, PreparedRun]:
        """Raises ValueError."""
        own = [each for each in self._of(exercise) if seed in (None, each.seed)]
        found = min(own, key=lambda each: (each.uses, not each.task.done()), default=None)
        if found is None or (seed is None and found.uses and len(own) < VARIANTS):
            found = self._begin(exercise, seed)
        found.uses, found.needed_s = found.uses + 1, time.monotonic()
        self._spare_needed_s = found.needed_s
        return found, await asyncio.shield(found.task)

    async def resumed(self, exercise: Exercise, handed: HandedAttempt, taken: TakenHelp) -> PreparedRun:
        """A few at a time. The caller ends its process. Raises ValueError."""
        async with self._resuming:
            return await self.replayed(exercise, handed, taken)

    async def replayed(
        self, exercise: Exercise, handed: HandedAttempt, taken: TakenHelp, *, tries_goals: bool = False
    ) -> PreparedRun:
        """Like `resumed`, but at once. `tries_goals`: it ends with the trials that are open, as grading does."""
        return await self._prepare(exercise, handed.seed, handed, taken, tries_goals=tries_goals)

    def tidy(self) -> None:
        """Ends what is not needed or does not fit, and begins what is expected."""
        processes = self._manager.processes
        now_s, has_memory = time.monotonic(), processes.prepares_ahead and processes.has_room(MOST_KEPT // 2)
        done = sorted((each for each in self._kept if each.task.done()), key=lambda each: -each.needed_s)
        for at, each in enumerate(done):
            kept_s = KEPT_S if has_memory and at < MOST_KEPT else 1.0  # until its copy is made
            if each.run is None or each.run.process.connection.is_lost or now_s - each.needed_s > kept_s:
                self._kept.remove(each)
                each.end()
        wants_spare = has_memory and now_s - self._spare_needed_s < KEPT_S
        if not wants_spare:
            self._end_spare()
        if not has_memory or not all(each.task.done() for each in self._kept):
            return
        if self._expected is not None:
            (exercise, students), self._expected = self._expected, None
            own = self._of(exercise)
            if len(own) < VARIANTS and sum(not each.uses for each in own) < students:
                self._begin(exercise, None)
                return
        if wants_spare and self._spare is None:
            self._spare = asyncio.ensure_future(self._boot(new_run(_new_seed(), cluster_of(SPARE_CLUSTER), _now_s())))
            self._spare.add_done_callback(lambda task: task.cancelled() or task.exception())

    def close(self) -> None:
        self._end_spare()
        while self._kept:
            self._kept.pop().end()

    def _of(self, exercise: Exercise) -> list[PreparedCluster]:
        usable = (each for each in self._kept if each.run is not None or not each.task.done())
        return [each for each in usable if each.exercise == exercise]

    def _begin(self, exercise: Exercise, seed: int | None) -> PreparedCluster:
        async def prepare() -> PreparedRun:
            async with self._turns:
                try:
                    return await self._prepare(exercise, seed)
                finally:
                    made.needed_s = time.monotonic()

        made = PreparedCluster(exercise, seed, asyncio.ensure_future(prepare()))
        made.task.add_done_callback(lambda task: task.cancelled() or task.exception())  # nobody may wait for it
        self._kept.append(made)
        return made

    async def _prepare(
        self, exercise: Exercise, seed: int | None, handed: HandedAttempt | None = None, taken: TakenHelp | None = None,
        *, tries_goals: bool = False,
    ) -> PreparedRun:
        process = None
        try:
            if seed is None and exercise.start.cluster == SPARE_CLUSTER:
                process = await self._take_spare()
            if process is None:
                epoch_s, config = _now_s() if handed is None else handed.epoch_s, cluster_of(exercise.start.cluster)
                process = await self._boot(new_run(_new_seed() if seed is None else seed, config, epoch_s))
            document, progress = await process.connection.ask("prepare", {
                "exercise": exercise.model_dump_json(by_alias=True, exclude_defaults=True), "tries_goals": tries_goals,
                "handed": handed and handed.model_dump_json(), "help": taken and taken.model_dump_json(),
            })
        except BaseException as error:
            if process is not None:
                process.watchdog.end_now()  # it reads its connection only when it has finished
                process.end()
            if not isinstance(error, RunLost | RunCallFailed):
                raise
            raise ValueError(localized(
                "the exercise '{name}' could not be prepared: {reason}", "{name} 실습을 준비하지 못했습니다: {reason}",
                name=exercise.id, reason=str(error),
            )) from None
        return PreparedRun(
            process, RunDocument.model_validate_json(document), AttemptProgress.model_validate_json(progress)
        )

    async def _boot(self, document: RunDocument) -> ProcessLink:
        process = await self._manager.processes.start()
        process.watchdog.limit_memory(self._manager.run_bytes)
        try:
            await process.connection.ask("boot", {"document": document.model_dump_json()})
        except BaseException:
            process.end()
            raise
        return process

    async def _take_spare(self) -> ProcessLink | None:
        spare, self._spare = self._spare, None
        try:
            process = await spare if spare is not None else None
        except (RunLost, RunCallFailed):
            return None
        return None if process is None or process.connection.is_lost else process

    def _end_spare(self) -> None:
        spare, self._spare = self._spare, None
        if spare is not None and not spare.cancel() and not spare.cancelled() and spare.exception() is None:
            spare.result().end()


def _new_seed() -> int:
    return secrets.randbelow(1 << 31)


def _now_s() -> int:
    return int(time.time())
