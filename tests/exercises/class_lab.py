"""A class's exercises without HTTP. Attempts and replays run in real processes."""

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import cache
from pathlib import Path

from exercise_lab import types
from waiting import until_async

from orrery.records.browser_work import AttemptReport, AttemptReportRequest
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.students.browsers import BrowserAttempts
from orrery.server.classroom.students.class_list import ListedStudent
from orrery.server.classroom.students.exam_service import ExamService
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.kept import AttemptKey
from orrery.server.classroom.students.overview import list_for, roster_of
from orrery.server.classroom.teaching import ClassroomFile
from orrery.teaching.exercises.checking import prepared
from orrery.teaching.exercises.hand_in import handed_attempt
from orrery.teaching.exercises.progress import progress_of
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.reading import read

TEXT = """
format: exercise/1
id: scale
title: Two replicas
task: Scale web.
start: {cluster: small, do: [{run: kubectl create deployment web --image=nginx:1.27 --replicas=0}]}
goals:
- {id: one, text: One replica, check: "objects['deployments/web'].spec.replicas >= 1"}
- {id: two, text: Two replicas, check: "objects['deployments/web'].spec.replicas >= 2", points: 2}
hints: [{text: Use kubectl scale.}]
"""
LESSON = read(TEXT).lesson
STUDENTS = ("ann", "bob", "cat")


@cache
def played():
    """One attempt with its progress: at its start, with one replica, and with two."""
    run, found = prepared(next(iter(LESSON.exercises.values())), 5), []
    for replicas in range(3):
        if replicas:
            types(run, f"kubectl scale deployment web --replicas={replicas}", then_s=2)
        found.append((handed_attempt(run), progress_of(run.attempt)))
    return found


def anywhere():
    """Every student has a place for a branch."""


class Class:
    def __init__(self, folder: Path, lesson=LESSON) -> None:
        store = RunStore(folder, 1 << 30)
        self.manager = RunManager(1, cluster_of("small"), store, checkpoint_memory=0)
        shelf = LessonLibrary((lesson, lesson.model_copy(update={"exam": True})))
        lessons = LessonService(self.manager, shelf, ClassroomFile(None), has_class=True)
        self.state = lessons.file.state
        self.exercises = ExerciseService(self.manager, lessons, in_browsers=True)
        self.browsers = BrowserAttempts(self.manager, self.exercises)
        self.exams = ExamService(self.manager, self.exercises, lambda: False)
        self.exercises.load()

    async def begin(self) -> None:
        self.catalogue = await self.exercises.catalogue()
        self.exam = next(iter(self.catalogue.own_exams))
        self.state.set_open(self.exam, True)

    def card(self, student="ann", *, in_exam=False):
        listed = list_for(self.exercises, self.catalogue, student, has_name=True)
        card = (listed.exams[0] if in_exam else listed).exercises[0]
        return card.state, card.earned

    def row(self, student="ann"):
        roster = roster_of(self.exercises, self.catalogue, {each: ListedStudent("", each) for each in STUDENTS})
        return next((row for each in roster.exercises for row in each.rows if row.name == student), None)

    async def scale(self, key: AttemptKey, replicas: int) -> None:
        branch = await self.exercises.open(key, anywhere)
        body = json.dumps({"namespace": "default", "name": "web", "replicas": replicas}).encode()
        reply = await branch.connection.request("POST", "/scale", body=body)
        assert reply.status < 300, reply
        await until_async(lambda: len(self.exercises.attempts.get(key).progress.met) == replicas)

    async def report(self, handed, progress, student="ann", holder="laptop", *, takes=False, **more) -> None:
        report = AttemptReport(attempt=handed.model_dump_json(), progress=progress.model_dump_json(), **more)
        await self.browsers.keep(student, AttemptReportRequest(holder=holder, takes=takes, report=report))

    def checking(self):
        return running(self.browsers.run())

    async def checked(self, student="ann"):
        async with self.checking():
            await until_async(lambda: self.row(student).check != "waiting")
        return self.row(student)


@asynccontextmanager
async def running(work) -> AsyncIterator[None]:
    task = asyncio.ensure_future(work)
    try:
        yield
        assert not task.done()
    finally:
        task.cancel()
        await asyncio.wait((task,))


@asynccontextmanager
async def a_class(folder: Path, lesson=LESSON) -> AsyncIterator[Class]:
    made = Class(folder, lesson)
    try:
        await made.begin()
        yield made
    finally:
        made.exercises.prepared.close()
        made.manager.close()
