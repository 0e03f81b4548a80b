"""A large class whose clusters run in the students' browsers (`orrery serve --class --in-browser`).

Scripted students do what a page does: they download Python, follow the lesson, fetch an exercise, and report real
inputs after every action. Three real browsers solve an exercise among them, on the same machine.
"""

import asyncio
import json
import re
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from statistics import median, quantiles
from typing import Any

from orrery.bench.chromium import new_page
from orrery.bench.lesson_votes import Device
from orrery.bench.measure import BenchRow
from orrery.bench.server import PATIENCE_S, Server, server
from orrery.bench.server_processes import ServerProcesses
from orrery.teaching.exercises.checking import play, prepared
from orrery.teaching.exercises.hand_in import handed_attempt
from orrery.teaching.exercises.library import built_in_exercise
from orrery.teaching.exercises.progress import progress_of
from orrery.teaching.lessons.format import LessonAction

STUDENTS, BROWSERS = 300, 3
EXERCISE = "run-this-pod"
ACTIONS, EVERY_S = 24, 5.0  # of each student
ARRIVE_S = 30.0  # within which all open the exercise
MEGABYTES, CORES, ANSWER_MS = 2_000.0, 2.0, 1_000.0
# As "Move to this browser" does: on a busy machine the page would find its start too slow, and use the server.
CHOOSE_BROWSER = "if (location.host) localStorage['orrery-class /'] ??= JSON.stringify({usesServer: false})"
LOOK = LessonAction.model_validate({"run": "kubectl get pods -o wide; kubectl get events | tail"})

Say = Callable[[str], object]
Report = dict[str, str]


class Student(Device):
    def get(self, path: str, *, is_packed: bool = False) -> bytes:
        request = urllib.request.Request(f"{self._address}/{path}", headers={"accept-encoding": "gzip" * is_packed})
        with self._opener.open(request, timeout=PATIENCE_S) as response:
            return bytes(response.read())


def measure(browser: Any, say: Say) -> list[BenchRow]:
    """Raises OSError."""
    say("playing the scripted students' work ...")
    reports = _reports()
    say("starting a server ...")
    arguments = ("--class", "--in-browser", "--host", "127.0.0.1", "--checkpoint-memory", "300Mi")
    with server(arguments=arguments) as running, ThreadPoolExecutor(1) as beside:
        presenter, processes = Student(running.address), ServerProcesses(running)
        presenter.post("access/presenter", {"secret": re.findall(r"#present=([\w-]+)", running.output())[-1]})
        presenter.post("lesson", {"action": "start", "id": "raft"})
        before, begun_s = processes.cpu_s(), time.monotonic()
        scripted = beside.submit(asyncio.run, _class(running, presenter, processes, reports))
        say(f"{STUDENTS} students and {BROWSERS} browsers work ...")
        pages = [_begin(browser, running) for _ in range(BROWSERS)]
        for page in pages:
            _solve(page)
        answers_ms, most_mb = scripted.result()
        cores = processes.cpu_since_s(before) / (time.monotonic() - begun_s)
        for page in pages:
            page.get_by_test_id("debrief").wait_for()
        time.sleep(EVERY_S)
        for page in pages:
            page.close()
        say("the server checks their work ...")
        unchecked = _unchecked(presenter)
        time.sleep(60)
        checked, most_mb = unchecked - _unchecked(presenter), max(most_mb, processes.memory_mb())
    return [
        BenchRow("peak memory of all processes", "MB", MEGABYTES, most_mb, 1.0),
        BenchRow("cores in use while the class works", "", CORES, cores, 1.0),
        BenchRow("accepting a report: median", "ms", ANSWER_MS, median(answers_ms), 1.0),
        BenchRow("accepting a report: 99th percentile", "ms", ANSWER_MS, quantiles(answers_ms, n=100)[-1]),
        BenchRow("solved attempts checked in a minute (class over measured)", "", STUDENTS, checked),
    ]


def _reports() -> list[Report]:
    exercise = built_in_exercise(EXERCISE)
    run, found = prepared(exercise, 1), []
    for actions in (*[(LOOK,)] * (ACTIONS - 1), exercise.solutions[0]):
        play(run, actions, "", exercise.within_ns if actions is exercise.solutions[0] else 0)
        progress = progress_of(run.begun_attempt())
        found.append({"attempt": handed_attempt(run).model_dump_json(), "progress": progress.model_dump_json()})
    return found


def _unchecked(presenter: Student) -> int:
    rows = json.loads(presenter.get("api/roster"))["exercises"][0]["rows"]
    reported = [row for row in rows if row["is_in_browser"] and (row["is_passed"] or row["check"] == "waiting")]
    if len(reported) != STUDENTS + BROWSERS:
        raise OSError("the roster is missing some students' solved attempts")
    return sum(row["check"] == "waiting" for row in rows)


async def _class(
    running: Server, presenter: Student, processes: ServerProcesses, reports: list[Report]
) -> tuple[list[float], float]:
    """How long each report took, and the most memory."""
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(STUDENTS))
    folder = re.findall(r'data-worker="\./([^"]+)"', presenter.get("").decode())[0]
    working = asyncio.gather(*(_student(running, folder, at, reports) for at in range(STUDENTS)))
    most_mb = 0.0
    while not working.done():
        most_mb = max(most_mb, await asyncio.to_thread(processes.memory_mb))
        await asyncio.to_thread(presenter.get, "api/roster")
        await asyncio.sleep(1.5)
    return [each for student in working.result() for each in student], most_mb


async def _student(running: Server, folder: str, at: int, reports: list[Report]) -> list[float]:
    await asyncio.sleep(ARRIVE_S * at / STUDENTS)
    device, holder, took_ms = await asyncio.to_thread(Student, running.address), f"browser {at}", []
    async with device.open_socket() as socket:
        await socket.send(json.dumps({"type": "hello", "is_away": True}))
        await asyncio.to_thread(_download, device, folder)
        await asyncio.to_thread(device.post, "browser/task", {"exercise": EXERCISE, "holder": holder})
        for report in reports:
            begun_s = time.perf_counter()
            await asyncio.to_thread(device.post, "browser/report", {"holder": holder, "takes": True, "report": report})
            took_ms.append(1000 * (time.perf_counter() - begun_s))
            await asyncio.sleep(EVERY_S)
    return took_ms


def _download(device: Student, folder: str) -> None:
    for path in json.loads(device.get(f"{folder}start.json"))["files"]:
        device.get(f"{folder}{path}", is_packed=True)


def _begin(browser: Any, running: Server) -> Any:
    page = new_page(browser)
    page.set_viewport_size({"width": 1280, "height": 720})
    page.add_init_script(CHOOSE_BROWSER)
    page.goto(f"{running.address}/?lang=en#/exercise/{EXERCISE}")
    return page


def _solve(page: Any) -> None:
    pod = page.get_by_test_id("task").get_by_role("button").first.inner_text()
    page.locator("[data-testid=lab][aria-busy=false] [data-testid=terminal-tab] .ready").wait_for()
    page.keyboard.type(f"kubectl set image pod/{pod} {pod}=nginx:1.27\n")
