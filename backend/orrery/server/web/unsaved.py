"""Saves what the server has accepted while the disk was full, and keeps the runs within the data limit."""

import asyncio
from contextlib import suppress
from typing import NamedTuple

from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.web.access.people import People

AGAIN_S = 1.0


class UnsavedChanges(NamedTuple):
    manager: RunManager
    people: People
    lessons: LessonService
    exercises: ExerciseService

    async def run(self) -> None:
        """Until it is cancelled."""
        while True:
            await asyncio.sleep(AGAIN_S)
            await self.save()
            with suppress(OSError):
                await asyncio.to_thread(self.manager.store.trim)

    async def save(self) -> None:
        self.people.save_again()
        self.manager.save_state()
        self.manager.save_actions()
        for attempt in self.exercises.attempts:
            attempt.save_again()
        await self.exercises.clocks.save_again()
        if self.lessons.file.problem:
            await self.lessons.save()
