"""The application of a class with a question and an exam, in the test's process and without a cluster."""

import asyncio
from pathlib import Path
from typing import Any

from starlette.testclient import TestClient

from orrery.cluster import default_config
from orrery.run.documents import new_run
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.kept import AttemptKey
from orrery.server.classroom.teaching import ClassroomFile, Teaching
from orrery.server.web.access.hosts import HostNames
from orrery.server.web.access.people import People
from orrery.server.web.app import create_api
from orrery.server.web.handlers.page import add_page
from orrery.server.web.unsaved import UnsavedChanges
from orrery.teaching.exercises.progress import AttemptProgress
from orrery.teaching.lessons.format import Lesson
from orrery.teaching.lessons.reading import read

LESSON = read("""\
format: lesson/1
title: Week 1
parts:
- title: Pods
  minutes: 2
  steps:
  - question: {ask: "How many?", options: [{text: 1/2, right: "false"}, {text: all, right: "true"}]}
    say: All of them.
""").lesson
EXAM = read("""\
format: lesson/1
title: Midterm
exam: true
parts: [{title: Tasks, minutes: 30, steps: [{exercise: blocked-drain}]}]
""").lesson
TASK = "blocked-drain"
CLASS_LIST = "학번,이름\n0071,김하나\n0072,Bo O'Neil\n".encode("cp949")


class Device(TestClient):
    def ask(self, path: str) -> Any:
        return self.get(f"/api/{path}").raise_for_status().json()

    def do(self, path: str, **body: Any) -> Any:
        return self.post(f"/api/{path}", json=body)

    def vote(self, option: int) -> Any:
        return self.do("lesson/vote", question="parts[0].steps[0]", round=1, option=option)

    @property
    def split(self) -> list[int]:
        return self.ask("lesson")["playing"]["desk"]["split"][-1]


class ClassInProcess:
    """A second one with the same folder is the server after a crash. `opens_exam`: unless it was closed before."""

    def __init__(self, folder: Path, exam: Lesson = EXAM, *, opens_exam: bool = True) -> None:
        secrets: list[str] = []
        self.manager = manager = RunManager(7, default_config(), RunStore(folder))
        self.people = People(is_class=True, on_secret=secrets.append, file=folder / "people.json")
        file = ClassroomFile(folder / "lessons.json")
        self.lessons = LessonService(manager, LessonLibrary([exam]), file, has_class=True)
        state = self.lessons.file.state
        state.teaching = state.teaching or Teaching(id="week", lesson=LESSON, alone=False, at=0)
        self.exam = next(iter(self.lessons.library.own()))
        if opens_exam and exam.exam:
            state.open_exams.setdefault(self.exam, True)
        self.exercises = ExerciseService(manager, self.lessons)
        self.exercises.prepared.expect = self.exercises.prepared.expect_any = lambda *_, **__: None  # no clusters
        self.exercises.load()
        self._app = create_api(
            manager, hosts=HostNames("127.0.0.1"), people=self.people, kubeconfig=str.__add__,
            lessons=self.lessons, exercise_service=self.exercises,
        )
        add_page(self._app)
        manager.store.on_open = lambda folder: None  # it needs an event loop
        self.people.begin()
        self.presenter = self.device()
        self.presenter.do("access/presenter", secret=secrets[0]).raise_for_status()
        self.secrets = secrets

    def device(self, cookies: Any = None, *, code: str = "", port: int = 8000) -> Device:
        """It has opened the page."""
        device = Device(self._app, base_url=f"http://127.0.0.1:{port}", cookies=cookies)
        device.get("/")
        if code:
            device.do("access/code", code=code).raise_for_status()
        return device

    def save_again(self) -> None:
        asyncio.run(UnsavedChanges(self.manager, self.people, self.lessons, self.exercises).save())

    def load_list(self, data: bytes = CLASS_LIST) -> list[str]:
        """The codes."""
        students = self.presenter.post("/api/class/list", content=data).raise_for_status().json()["students"]
        return [each["code"] for each in students]

    def begin_exam(self, device: Device, exam: str = "") -> Any:
        return device.do("exercise", action="begin-exam", exam=exam or self.exam)

    def take_exam(self, device: Device, exam: str = "", task: str = TASK) -> None:
        """With one point."""
        self.begin_exam(device, exam).raise_for_status()
        self.add_attempt(device, exam or self.exam, task)
        device.do("exercise", action="end-exam", exam=exam or self.exam).raise_for_status()

    def add_attempt(self, device: Device, exam: str, task: str = TASK) -> None:
        folder = self.manager.store.new_folder()
        folder.create(new_run(7, default_config(), 1))
        self.manager.store.release(folder)
        key = AttemptKey(device.ask("access")["person"], task, exam)
        self.exercises.attempts.add(key, task, folder, AttemptProgress(points=1), is_resumed=False)

    @property
    def roster(self) -> list[str]:
        return [row["name"] for each in self.presenter.ask("roster")["exercises"] for row in each["rows"]]
