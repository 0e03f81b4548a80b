"""Gives stopped attempts the rest of the time that their last change has for meeting the goals.

A server stops a cluster to make room for another, after an exam, and when it ends itself. Such an attempt is replayed
up to the end of that time, one attempt at a time. The result counts like an earlier attempt: only if it is better.
"""

import asyncio
import logging

from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.kept import KeptAttempt

LOOK_S = 1.0

log = logging.getLogger("orrery.server.classroom")


class AttemptSettler:
    def __init__(self, manager: RunManager, service: ExerciseService) -> None:
        self._manager, self._service = manager, service
        service.has_settler = True

    async def run(self) -> None:
        """Settles attempts until it is cancelled: those of exams first, then in the order in which they were opened."""
        service = self._service
        while True:
            due = [each for each in service.attempts if each.check == "waiting" and service.branches.is_stopped(each)]
            if due and self._manager.processes.has_room(0):
                await self._settle(min(due, key=lambda each: (not each.key.exam, each.opened_s)))
            else:
                await asyncio.sleep(LOOK_S)

    async def _settle(self, attempt: KeptAttempt) -> None:
        service, key, before = self._service, attempt.key, attempt.progress
        try:
            exercise = (await service.catalogue()).exercise(key.exercise, key.exam)
            handed = await asyncio.to_thread(attempt.until_settled)
            found = await service.prepared.replayed_progress(exercise, handed, before.help, tries_goals=True)
            if service.attempts.get(key) is attempt:
                attempt.note_settled(before, handed, found)
        except Exception as error:  # no student's inputs may end the server
            attempt.failed_to_settle = before
            if service.attempts.get(key) is attempt:
                log.warning(
                    "The last change by student %d in %s could not be checked: %s. The server will try again the next "
                    "time it starts.",
                    attempt.label.number, key.exercise, str(error) or repr(error),
                )
