"""What a server costs on a laptop: after a long run, with a class, and after a crash.

Virtual time passes at full speed, and websockets stand for pages. Durations are the CPU time of all the server's
processes, which is the time that people wait on a machine that does nothing else.
"""

import asyncio
import contextlib
import json
import tempfile
import time
from collections.abc import Awaitable, Callable, Iterator
from functools import partial
from statistics import fmean

import psutil

from orrery.bench.lesson_votes import Device
from orrery.bench.measure import BenchRow
from orrery.bench.server import PATIENCE_S, Server, server
from orrery.bench.server_processes import ServerProcesses
from orrery.bench.server_speed import fork
from orrery.bench.server_viewers import decoded

Say = Callable[[str], object]
Control = Callable[[object], Awaitable[None]]

HOUR_S = 3600
ROLLOUT_EVERY_S = 300
AGO_S = (10, 100, 200, 300, 400, 500, 590)
WATCHED_S = 30.0  # real time in which a class's CPU time is measured
SETTLED_S = 120  # virtual time that each student's branch runs before that, so that its memory is its own
AT_ONCE = 10  # students who join
LOOK_S = 0.25
CLASS = ("--class", "--host", "127.0.0.1")


def deployment(replicas: int, version: int = 0) -> dict[str, str]:
    """What the page sends to apply a Deployment; another `version` starts a rollout."""
    container = {"name": "web", "image": "nginx:1.27", "env": [{"name": "VERSION", "value": str(version)}]}
    labels = {"app": "web"}
    return {"text": json.dumps({
        "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
        "spec": {"replicas": replicas, "selector": {"matchLabels": labels},
                 "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}}},
    })}


def long_run(scale: float, say: Say) -> Iterator[BenchRow]:
    with server() as running:
        processes, most_mb = ServerProcesses(running), 0.0
        begun_s, rollouts = running.now_s(), max(2, round(scale * HOUR_S / ROLLOUT_EVERY_S))
        for version in range(rollouts):
            running.post("apply", deployment(40, version))
            running.run_until(begun_s + (version + 1) * ROLLOUT_EVERY_S, say, "40 Pods and their rollouts")
            most_mb = max(most_mb, processes.memory_mb())
        running.post("control", {"action": "pause"})
        yield BenchRow(f"all processes, peak across {rollouts} rollouts", "MB", 1500, most_mb, 1)
        taken_s = []
        for ago_s in AGO_S:
            say(f"a branch from {ago_s} s ago ...")
            before = processes.cpu_s()
            branch = fork(running, running.now_s() - ago_s, LOOK_S)
            taken_s.append(processes.cpu_since_s(before))
            running.post("branch", {"id": branch, "action": "close"})
        yield BenchRow("a branch from the last ten minutes, the slowest", "s", 2, max(taken_s), 1)


def whole_class(scale: float, say: Say) -> Iterator[BenchRow]:
    people = max(2, round(40 * scale))
    with server(arguments=CLASS) as running:
        memory_mb, _, cores = asyncio.run(_hold_class(running, people, WATCHED_S, say))
    yield BenchRow(f"{people} people: all processes", "MB", 3000, memory_mb, 1)
    title = "share of a core per student, including the web server and the main run"
    yield BenchRow(title, "%", 3, 100 * cores / people, 1 if scale == 1 else None)


def little_memory(scale: float, say: Say) -> Iterator[BenchRow]:
    people = max(2, round(30 * scale))
    with server(arguments=(*CLASS, "--checkpoint-memory", "500Mi")) as running:
        memory_mb, checkpoints_mb, _ = asyncio.run(_hold_class(running, people, 6.0, say))
    title = f"{people} branches: checkpoints (all processes: {memory_mb:,.0f} MB)"
    yield BenchRow(title, "MB", (500 << 20) / 1e6, checkpoints_mb, 1)


def after_crash(scale: float, say: Say) -> Iterator[BenchRow]:
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as data:
        arguments = ("--data", data, "--seed", "1")
        with server(arguments=arguments) as running:
            running.post("apply", deployment(100))
            running.run_until(running.now_s() + scale * HOUR_S, say, "100 Pods")
            running.post("control", {"action": "pause"})
            reached_s = running.now_s()
            psutil.Process(running.process).kill()
        with server(arguments=arguments) as running:
            while (main := running.get("branches")[0])["state"] == "making":
                say(f"continuing: {main['progress']:.0%}, about {main['left_s'] or '?'} s left ...")
                time.sleep(LOOK_S)
            taken_s = ServerProcesses(running).cpu_since_s({})
            if running.now_s() < reached_s:
                raise OSError(f"the run was not resumed: {running.output()}")
    yield BenchRow(f"from the start of the server until {60 * scale:.0f} minutes are replayed", "s", 45, taken_s, 1)


async def _hold_class(running: Server, people: int, watched_s: float, say: Say) -> tuple[float, float, float]:
    """The MB of all processes and of the checkpoints, and the cores that are busy, while each student looks at a branch
    with a Deployment."""
    processes = ServerProcesses(running)
    async with contextlib.AsyncExitStack() as pages:
        joined: list[tuple[asyncio.Task[None], Control]] = []
        while len(joined) < people:
            say(f"{len(joined)} of {people} students have a branch ...")
            joined += await asyncio.gather(*(_join(running, pages) for _ in range(min(AT_ONCE, people - len(joined)))))
        reading = [task for task, _ in joined]
        await asyncio.gather(*(control({"action": "play"}) for _, control in joined))
        await asyncio.sleep(2.0)
        say(f"{people} students watch their branches ...")
        begun_s, before = await asyncio.to_thread(_mean_now_s, running), processes.cpu_s()
        await asyncio.sleep(watched_s)
        taken_s = processes.cpu_since_s(before)
        cores = taken_s / min(watched_s, await asyncio.to_thread(_mean_now_s, running) - begun_s)
        if any(task.done() for task in reading):
            raise OSError("the server closed a student's connection")
        found = processes.memory_mb(), processes.checkpoints_mb(), cores
        for task in reading:
            task.cancel()
    return found


async def _join(running: Server, pages: contextlib.AsyncExitStack) -> tuple[asyncio.Task[None], Control]:
    """A student makes a branch and deploys three replicas; returns the task of their page, which stays open, and the
    controls of the branch, which is paused."""
    student = await asyncio.to_thread(Device, running.address)
    branch = (await asyncio.to_thread(student.post, "access/branch", {"name": "student"}))["id"]

    async def post(path: str, body: object) -> None:
        await asyncio.to_thread(student.post, f"{path}?branch={branch}", body)

    while await asyncio.to_thread(_is_making, running, branch):
        await asyncio.sleep(LOOK_S)
    socket = await pages.enter_async_context(student.open_socket())
    await socket.send(json.dumps({"type": "hello", "branch": branch, "packs": True}))
    settled = asyncio.Event()

    async def read() -> None:
        until_ns = None
        async for message in socket:
            if not settled.is_set() and (stretch := decoded(message).get("stretch")) is not None:
                until_ns = until_ns or stretch["to_ns"] + SETTLED_S * 10**9
                if stretch["to_ns"] >= until_ns:
                    settled.set()

    reading = asyncio.create_task(read())
    await post("control", {"action": "mode", "mode": "fastest"})
    await post("control", {"action": "play"})
    await post("apply", deployment(3))
    await asyncio.wait_for(settled.wait(), AT_ONCE * PATIENCE_S)
    await post("control", {"action": "pause"})
    await post("control", {"action": "mode", "mode": "cinematic"})
    return reading, partial(post, "control")


def _mean_now_s(running: Server) -> float:
    """The virtual time of all branches. A busy machine lets less of it pass, which would save CPU time."""
    return fmean(each["now_ns"] for each in running.get("branches")) / 1e9


def _is_making(running: Server, branch: str) -> bool:
    return any(each["id"] == branch and each["state"] == "making" for each in running.get("branches"))


SITUATIONS: dict[str, Callable[[float, Say], Iterator[BenchRow]]] = {
    "The default server with 40 Pods and a rollout every five minutes": long_run,
    "A class in which each student has an open page and a branch with a Deployment": whole_class,
    "The same with --checkpoint-memory 500Mi": little_memory,
    "Resuming a run with 100 Pods after a crash": after_crash,
}
