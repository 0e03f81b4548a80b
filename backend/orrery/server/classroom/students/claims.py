"""Checks the goals that browsers report as met, by replaying their attempts.

Two replays run at a time, a short one and a long one, so that long attempts hold up only each other. The student whose
replays have taken the least time is next. A replay that does not finish refutes nothing: its claim is "unchecked".
"""

import asyncio
import logging
import math
from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass
from weakref import WeakKeyDictionary

from orrery.kernel import MINUTE
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.kept import KeptAttempt
from orrery.server.classroom.students.results import AttemptResult
from orrery.teaching.exercises.progress import AttemptProgress

LOOK_S = 1.0
SHORT_S, LONG_S = 20.0, 120.0  # for one replay; a short one that needs more begins again as a long one
LONG_FROM_NS = 30 * MINUTE  # of the cluster's time
BUDGET_S, BUDGET_EVERY_S = 300.0, 3600.0  # for the replays of one student
MOST_FAILURES, RETRY_S = 3, 600.0

log = logging.getLogger("orrery.server.classroom")


@dataclass(slots=True)
class _Tries:
    is_long: bool = False
    failures: int = 0
    next_s: float = 0.0


def _now_s() -> float:
    """The clock that the replays' time-outs read."""
    return asyncio.get_running_loop().time()


class ClaimChecker:
    def __init__(self, manager: RunManager, service: ExerciseService) -> None:
        self._manager, self._service = manager, service
        self._tries = WeakKeyDictionary[AttemptResult, _Tries]()
        self._used_s, self._used_since_s = defaultdict[str, float](float), -math.inf

    async def run(self) -> None:
        await asyncio.gather(self._check_all(is_long=False), self._check_all(is_long=True))

    async def _check_all(self, *, is_long: bool) -> None:
        while True:
            if _now_s() - self._used_since_s >= BUDGET_EVERY_S:
                self._used_s.clear()
                self._used_since_s = _now_s()
            due = [
                (attempt, result) for attempt in self._service.attempts for result in attempt.results
                if result.is_open and self._is_due(attempt, result, is_long=is_long)
            ]
            if due and self._manager.processes.has_room(0):
                await self._check(*min(due, key=lambda each: (self._used_s[each[0].key.student], each[0].opened_s)))
            else:
                await asyncio.sleep(LOOK_S)

    def _is_due(self, attempt: KeptAttempt, result: AttemptResult, *, is_long: bool) -> bool:
        tries = self._tries.setdefault(result, _Tries())
        is_first = result.check == "waiting"
        may_repeat = tries.failures < MOST_FAILURES and _now_s() >= tries.next_s and self._has_budget(attempt)
        return tries.is_long == is_long and (is_first or may_repeat)

    def _has_budget(self, attempt: KeptAttempt) -> bool:
        return self._used_s[attempt.key.student] < BUDGET_S

    async def _check(self, attempt: KeptAttempt, result: AttemptResult) -> None:
        if self._has_budget(attempt):
            begun_s = _now_s()
            await self._replay(attempt, result)
            self._used_s[attempt.key.student] += _now_s() - begun_s
        else:
            result.check = "unchecked"
        if (current := self._service.attempts.get(attempt.key)) is not None:
            with suppress(OSError):  # the next server checks it again
                current.save_check(result)

    async def _replay(self, attempt: KeptAttempt, result: AttemptResult) -> None:
        tries, claim = self._tries[result], result.unconfirmed
        try:
            found = await self._progress_of(attempt, result)
        except Exception as error:  # no student's inputs may end the server
            self._fail(attempt, result, str(error) or repr(error), repeats=not tries.failures)
            return
        if found is None and not tries.is_long:
            tries.is_long = True
        elif found is None:
            self._fail(attempt, result, f"its replay takes more than {LONG_S:g} seconds", repeats=False)
        elif found.unchecked and not found.includes(claim):
            result.confirmed = found
            self._fail(attempt, result, f"the goal {found.unchecked[0]} is uncertain", repeats=not tries.failures)
        else:
            result.confirmed, result.check = found, "" if found.includes(claim) else "differs"

    async def _progress_of(self, attempt: KeptAttempt, result: AttemptResult) -> AttemptProgress | None:
        """Replays an attempt for its progress; None if that needs more time."""
        is_long = self._tries[result].is_long
        exercise = (await self._service.catalogue()).exercise(attempt.key.exercise)
        handed = await asyncio.to_thread(attempt.inputs_of, result)
        if handed is None:
            raise ValueError("its inputs are lost")
        if handed.until_ns >= LONG_FROM_NS and not is_long:
            return None
        try:
            async with asyncio.timeout(LONG_S if is_long else SHORT_S):
                return await self._service.prepared.replayed_progress(exercise, handed, result.unconfirmed.help)
        except TimeoutError:
            return None

    def _fail(self, attempt: KeptAttempt, result: AttemptResult, reason: str, *, repeats: bool) -> None:
        """Counts a failed replay. `repeats`: try again at once, because the inputs may not be the cause."""
        tries = self._tries[result]
        tries.failures += 1
        if not repeats:
            result.check, tries.next_s = "unchecked", _now_s() + RETRY_S
            log.warning(
                "The attempt of student %d at %s could not be checked: %s.", attempt.label.number,
                attempt.key.exercise, reason,
            )
