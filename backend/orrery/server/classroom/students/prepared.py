"""Processes that wait with a prepared exercise. An attempt is a copy of one, and so begins within moments.

Each student gets one with a new seed. Only when a class opens an exercise together, its members share VARIANTS of
them. A further process waits with a booted small cluster, which most exercises need.
"""

import asyncio
import secrets
import time
from collections.abc import Awaitable
from contextlib import closing, suppress
from typing import Any, NamedTuple

from orrery.cluster import ClusterConfig
from orrery.kernel import localized
from orrery.run.documents import RunDocument, new_run
from orrery.runner.process.cores import usable_cores
from orrery.server.branches.branch_starter import RunCopy
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_process import ProcessLink
from orrery.teaching.exercises.hand_in import HandedAttempt
from orrery.teaching.exercises.progress import AttemptProgress, TakenHelp
from orrery.teaching.exercises.variants import FIRST_VARIANT_SEED
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.format import Exercise

VARIANTS = 8
MOST_KEPT = 10
KEPT_S = 300.0  # without being used or expected
AT_ONCE = max(2, usable_cores() // 2)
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
    """A place in the pool. Without an `exercise`, it is the spare: a cluster that has only booted."""

    def __init__(self, exercise: Exercise | None, seed: int | None, preparing: Awaitable[PreparedRun]) -> None:
        self.exercise, self.task, self._seed = exercise, asyncio.ensure_future(preparing), seed
        self.uses = 0  # by how many students
        self.keep()
        self.task.add_done_callback(lambda task: task.cancelled() or task.exception())  # nobody may wait for it

    def keep(self) -> None:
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
    """The server's pool of processes that are kept ready."""

    def __init__(self, manager: RunManager) -> None:
        self._manager = manager
        self._kept: list[PreparedCluster] = []
        self._turns = asyncio.Semaphore(AT_ONCE)
        self._resuming = asyncio.Semaphore(AT_ONCE)
        self._expected: tuple[Exercise, int, int | None] | None = None
        self._spare_needed_s = -KEPT_S

    def expect_any(self) -> None:
        """Keeps a spare ready, because somebody looks at the exercises."""
        self._spare_needed_s = time.monotonic()
        self.tidy()

    def expect(self, exercise: Exercise, students: int = 1, seed: int | None = None) -> None:
        """Prepares the exercise when nothing else is being prepared, unless another one is expected by then."""
        self._expected = (exercise, students, seed)
        for each in self._of(exercise):
            each.keep()
        self.tidy()

    async def take(self, exercise: Exercise, seed: int | None = None) -> tuple[PreparedCluster, PreparedRun]:
        """Finds or prepares a run to copy. It stays in the pool. Raises ValueError."""
        own = self._with_seed(exercise, seed)
        found = min(own, key=lambda each: (each.uses, not each.task.done()), default=None)
        if found is None or (seed is None and found.uses and len(own) < VARIANTS):
            found = self._begin(exercise, seed)
        found.keep()
        found.uses, self._spare_needed_s = found.uses + 1, found.needed_s
        return found, await asyncio.shield(found.task)

    async def resumed(self, exercise: Exercise, handed: HandedAttempt, taken: TakenHelp) -> PreparedRun:
        """Replays an attempt, a few at a time. The caller closes the run. Raises ValueError."""
        async with self._resuming:
            return await self._prepare(exercise, handed.seed, handed, taken)

    async def replayed_progress(
        self, exercise: Exercise, handed: HandedAttempt, taken: TakenHelp, *, tries_goals: bool = False
    ) -> AttemptProgress:
        """Replays an attempt at once. `tries_goals`: it ends with the trials that are open, as grading does."""
        with closing(await self._prepare(exercise, handed.seed, handed, taken, tries_goals=tries_goals)) as run:
            return run.progress

    def tidy(self) -> None:
        """Ends what is not needed or does not fit, and begins what is expected."""
        processes = self._manager.processes
        now_s, has_memory = time.monotonic(), processes.prepares_ahead and processes.has_room(MOST_KEPT // 2)
        wants_spare = has_memory and now_s - self._spare_needed_s < KEPT_S
        prepared = [each for each in self._kept if each.exercise is not None]
        done = sorted((each for each in prepared if each.task.done()), key=lambda each: -each.needed_s)
        for at, each in enumerate(done):
            kept_s = KEPT_S if has_memory and at < MOST_KEPT else 1.0  # until its copy is made
            if each.run is None or each.run.process.connection.is_lost or now_s - each.needed_s > kept_s:
                self._remove(each).end()
        if self._spare is not None and not wants_spare:
            self._remove(self._spare).end()
        if not has_memory or len(done) < len(prepared):
            return
        if self._expected is not None:
            (exercise, students, seed), self._expected = self._expected, None
            own = self._with_seed(exercise, seed)
            if len(own) < VARIANTS and sum(seed is not None or not each.uses for each in own) < students:
                self._begin(exercise, seed)
                return
        if wants_spare and self._spare is None:
            self._kept.append(PreparedCluster(None, None, self._boot(cluster_of(SPARE_CLUSTER))))

    def close(self) -> None:
        while self._kept:
            self._kept.pop().end()

    @property
    def _spare(self) -> PreparedCluster | None:
        return next((each for each in self._kept if each.exercise is None), None)

    def _remove(self, cluster: PreparedCluster) -> PreparedCluster:
        self._kept.remove(cluster)
        return cluster

    def _of(self, exercise: Exercise) -> list[PreparedCluster]:
        usable = (each for each in self._kept if each.run is not None or not each.task.done())
        return [each for each in usable if each.exercise == exercise]

    def _with_seed(self, exercise: Exercise, seed: int | None) -> list[PreparedCluster]:
        """None stands for the seed of any first attempt."""
        own = self._of(exercise)
        return [each for each in own if each.seed == seed or (seed is None and (each.seed or 0) < FIRST_VARIANT_SEED)]

    def _begin(self, exercise: Exercise, seed: int | None) -> PreparedCluster:
        async def prepare() -> PreparedRun:
            async with self._turns:
                run = await self._prepare(exercise, seed)
            made.keep()
            return run

        self._kept.append(made := PreparedCluster(exercise, seed, prepare()))
        return made

    async def _prepare(
        self, exercise: Exercise, seed: int | None, handed: HandedAttempt | None = None, taken: TakenHelp | None = None,
        *, tries_goals: bool = False,
    ) -> PreparedRun:
        try:
            booted = None
            if seed is None and exercise.start.cluster == SPARE_CLUSTER and self._spare is not None:
                with suppress(RunLost, RunCallFailed):
                    booted = await self._remove(self._spare).task
            if booted is None or booted.process.connection.is_lost:
                booted = await self._boot(cluster_of(exercise.start.cluster), seed, handed.epoch_s if handed else None)
            document, progress = await _ask(booted.process, "prepare", {
                "exercise": exercise.model_dump_json(by_alias=True, exclude_defaults=True), "tries_goals": tries_goals,
                "handed": handed and handed.model_dump_json(), "help": taken and taken.model_dump_json(),
            })
        except (RunLost, RunCallFailed) as error:
            raise ValueError(localized(
                "the exercise '{name}' could not be prepared: {reason}", name=exercise.id, reason=str(error),
            )) from None
        return PreparedRun(
            booted.process, RunDocument.model_validate_json(document), AttemptProgress.model_validate_json(progress)
        )

    async def _boot(self, config: ClusterConfig, seed: int | None = None, epoch_s: int | None = None) -> PreparedRun:
        seed = secrets.randbelow(FIRST_VARIANT_SEED) if seed is None else seed
        document = new_run(seed, config, int(time.time()) if epoch_s is None else epoch_s)
        process = await self._manager.processes.start()
        process.watchdog.limit_memory(self._manager.run_bytes)
        await _ask(process, "boot", {"document": document.model_dump_json()})
        return PreparedRun(process, document, AttemptProgress())


async def _ask(process: ProcessLink, operation: str, arguments: dict[str, object]) -> Any:
    """Calls an operation, and ends the process if that fails or is cancelled."""
    try:
        return await process.connection.ask(operation, arguments)
    except BaseException:
        process.watchdog.end_now()  # it reads its connection only when it has finished
        process.end()
        raise
