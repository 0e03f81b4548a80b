"""Runs the web application inside the browser's worker, which calls `BrowserServer` and passes on its answers."""

import asyncio
import gc
from collections.abc import Coroutine
from functools import cache
from pathlib import Path
from typing import Any, Protocol

import orjson

from orrery.kernel import localized
from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import MAIN
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.section_cache import SectionCache
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.teaching import ClassroomFile
from orrery.server.web.access.hosts import HostNames
from orrery.server.web.access.people import People
from orrery.server.web.app import create_api
from orrery.site.browser.ahead import BootedAhead
from orrery.site.browser.exchanges import HOST, PageSocket, answer
from orrery.site.browser.keeping import KeptFiles
from orrery.site.browser.settings import SiteSettings
from orrery.site.browser.student import OneStudent, StudentExercises, StudentRuns
from orrery.site.browser.tasks import RunTasks

DATA_BYTES = 100 << 20  # the data folder is in the tab's memory
CACHE_BYTES = 30 << 20  # of sections that are prepared here
TAB_BYTES = 4 << 30  # what WebAssembly can address
LOOK_S = 0.05

_ahead = BootedAhead()


class PageEnd(Protocol):
    """What the worker passes on to the page. `number` is that of the page's request or websocket."""

    def restoring(self, share: float) -> None: ...
    def reply(self, number: str, status: int, headers: str, body: bytes) -> None: ...
    def text(self, number: str, text: str) -> None: ...
    def closed(self, number: str, code: int, reason: str) -> None: ...


def boot_ahead(settings: str, folder: str) -> bool:
    """Boots the cluster for a `BrowserServer` with these arguments. False if that of the last call will do."""
    _begin_collecting()
    return _ahead.prepare(SiteSettings.model_validate_json(settings).run, Path(folder))


class BrowserServer:
    """The web application in the worker. `settings`: `SiteSettings` as JSON. `folder` has the files that were kept from
    the last visit. `student`: the person's id, if the page belongs to a class's server."""

    def __init__(self, settings: str, folder: str, page: PageEnd, student: str = "") -> None:
        _begin_collecting()
        given, data = SiteSettings.model_validate_json(settings), Path(folder)
        store = RunStore(data, DATA_BYTES)
        self._page, self._has_main = page, not student
        self._manager = manager = (StudentRuns if student else RunManager)(
            given.run.seed, given.run.cluster(), store, checkpoint_memory=0, processes=RunTasks(_ahead),
            run_memory=TAB_BYTES, demo=given.demo,
        )
        classroom, cache = ClassroomFile(data / "lessons.json"), SectionCache(data.with_name("sections"), CACHE_BYTES)
        library = LessonLibrary(given.lessons, given.ids)
        self._lessons = LessonService(manager, library, classroom, has_class=False, cache=cache)
        own = StudentExercises(manager, self._lessons, student, data / "exercises") if student else None
        self._exercises = own or ExerciseService(manager, self._lessons)
        self._app = create_api(
            manager, hosts=HostNames(HOST), people=OneStudent(student) if student else People(is_class=False),
            kubeconfig=_no_kubeconfig, lessons=self._lessons, exercise_service=self._exercises,
            first=own.router() if own is not None else None,
        )
        self._kept = KeptFiles(data)
        self._sockets: dict[str, PageSocket] = {}
        self._tasks: set[asyncio.Task[None]] = set()

    async def start(self) -> None:
        """Returns when the cluster is live: a new one, or that of the last visit."""
        manager = self._manager
        await manager.start(epoch_s=_ahead.epoch_s)
        while self._has_main and manager.branches[MAIN].state != "ready":
            self._page.restoring(manager.branches[MAIN].status.progress)
            await asyncio.sleep(LOOK_S)
        self._lessons.resume(new=False)
        self._exercises.load()
        self._begin(self._exercises.run())

    def request(self, number: str, method: str, address: str, body: str) -> None:
        async def reply() -> None:
            status, headers, data = await answer(self._app, method, address, body.encode(errors="replace"))
            self._page.reply(number, status, orjson.dumps(headers).decode(), data)

        self._begin(reply())

    def open(self, number: str, address: str) -> None:
        def end(code: int, reason: str) -> None:
            del self._sockets[number]
            self._page.closed(number, code, reason)

        socket = self._sockets[number] = PageSocket(lambda text: self._page.text(number, text), end)
        self._begin(socket.serve(self._app, address))

    def send(self, number: str, text: str) -> None:
        if number in self._sockets:
            self._sockets[number].send(text)

    def close(self, number: str) -> None:
        if number in self._sockets:
            self._sockets[number].close()

    def changes(self) -> dict[str, bytes | None]:
        return self._kept.changes()

    def _begin(self, work: Coroutine[Any, Any, None]) -> None:
        task = asyncio.ensure_future(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)


@cache
def _begin_collecting() -> None:
    """Starts the garbage collector, before the first cluster: one that is frozen would never be freed."""
    gc.freeze()
    gc.enable()
    collect_rarely()
    ignore_ended_clusters()


def _no_kubeconfig(name: str, branch: str) -> str:
    raise Refusal(404, localized(
        "this cluster runs in your browser, where your own kubectl cannot reach it: use the page's terminal. "
        "Alternatively, install Orrery, start 'orrery serve' and open your run or hand-in there",
    ))
