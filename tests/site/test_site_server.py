"""The server of a static site, here in CPython: its runs are tasks, and its files continue them."""

import asyncio
import json
import shutil
from pathlib import Path

import pytest
import site_locks
from waiting import until_async

from orrery.run.documents import new_run, to_text
from orrery.runner.process.live_run import boot
from orrery.server.branches.run_store import RunStore
from orrery.server.branches.server_state import BranchState, ServerState
from orrery.site.browser.server import BrowserServer, boot_ahead
from orrery.site.browser.settings import SiteSettings, lesson_json
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.format import Lesson
from orrery.teaching.lessons.library import FILES
from orrery.teaching.lessons.reading import load, read

pytestmark = pytest.mark.integration

EXERCISE = """
format: exercise/1
id: label
title: A label
task: Label cp-1.
start: {cluster: small}
goals: [{id: has, text: It has the label, check: "'done' in objects['nodes/cp-1'].metadata.labels"}]
"""
SETTINGS = SiteSettings(run=new_run(3, cluster_of("small"), 0), lessons=(read(EXERCISE).lesson,)).text()


class Page:
    def __init__(self, folder, student=""):
        self.replies, self.frames, self.ends = {}, {}, {}
        self.server = BrowserServer(SETTINGS, str(folder), self, student)

    def restoring(self, share):
        pass

    def reply(self, number, status, headers, body):
        self.replies[number] = status, json.loads(body)

    def text(self, number, text):
        self.frames.setdefault(number, []).append(text)

    def closed(self, number, code, reason):
        self.ends[number] = code

    async def ask(self, address, body=None):
        self.server.request("asked", "GET" if body is None else "POST", address, json.dumps(body) if body else "")
        return await until_async(lambda: self.replies.pop("asked", None))

    def leave(self, *found):
        self.server._manager.close()
        return found

    async def has_passed(self):
        return await self.state() == "passed"

    async def state(self):
        _, listed = await self.ask("/api/exercises")
        return next(each["state"] for each in listed["exercises"] if each["id"] == "label")


def test_an_exercise_is_solved_and_the_kept_files_continue_everything(tmp_path, monkeypatch):
    folder, boots = tmp_path / "data", []
    monkeypatch.setattr("orrery.site.browser.ahead.boot", lambda document: boots.append(document) or boot(document))

    async def first_visit():
        assert boot_ahead(SETTINGS, str(folder))
        page = Page(folder)
        await page.server.start()
        assert len(boots) == 1
        branch = (await page.ask("/api/exercise", {"action": "open", "exercise": "label"}))[1]["branch"]
        page.server.open("terminal", f"/ws/terminal?branch={branch}")
        page.server.send("terminal", json.dumps({"type": "line", "text": "kubectl label node cp-1 done=yes"}))
        await until_async(lambda: "node/cp-1 labeled" in "".join(page.frames.get("terminal", ())))
        await until_async(page.has_passed)
        page.server.close("terminal")
        await until_async(lambda: page.ends)
        assert (await page.ask("/api/exercise", {"action": "restart", "exercise": "label"}))[0] == 200
        status, refusal = await page.ask("/api/kubeconfig")
        assert status == 404 and "orrery serve" in refusal["error"]["message"]
        status, refusal = await page.ask("/api/open", {"text": "{kind: Cluster}", "is_cluster": True})
        assert status == 422 and "apiVersion is missing" in refusal["error"]["message"]
        return page.leave((await page.ask("/api/info"))[1]["id"], page.server.changes())

    async def second_visit():
        boots.clear()
        assert [boot_ahead(SETTINGS, str(folder)) for _ in range(2)] == [True, False]
        page = Page(folder)
        await page.server.start()
        assert len(boots) == 1
        return page.leave((await page.ask("/api/info"))[1]["id"], await page.state())

    run, kept = asyncio.run(first_visit())
    shutil.rmtree(folder)
    for name, data in kept.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_bytes(data)
    assert not [name for name in kept if "recording" in name]
    assert asyncio.run(second_visit()) == (run, "passed")


def test_the_lock_files_are_excerpts_of_those_of_the_project():
    assert {path.name: path.read_text() for path in site_locks.FOLDER.iterdir()} == site_locks.locks(), "make lock"


def test_built_in_lessons_are_the_same_as_json():
    for path in FILES.rglob("*.yaml"):
        lesson = load(path).lesson
        assert Lesson.model_validate_json(lesson_json(lesson)) == lesson, path.name


def test_a_students_branches_with_the_long_ids_of_earlier_releases_open_as_own_ones(tmp_path):
    store, document = RunStore(tmp_path / "data"), new_run(3, cluster_of("small"), 0)
    parents = {"main": None, "b1000001": None, "b1000010": "b1000001"}
    folders = {name: store.new_folder() for name in parents}
    for folder in folders.values():
        folder.create(document)
    stored = tuple(BranchState(id=name, run=folders[name].id, name=name, parent=parents[name]) for name in parents)
    store.keep_server(folders["main"], ServerState(seed=3, address="", clients="main", branches=stored))
    store.close()

    async def visit():
        page = Page(tmp_path / "data", "ann")
        await page.server.start()
        _, listed = await page.ask("/api/branches")
        await page.ask("/api/open", {"text": to_text(document)})
        manager = page.server._manager
        manager.wake(manager.branches["own-10"])
        await until_async(lambda: manager.branches["own-10"].state == "ready")
        manager.processes.close()  # as a closed tab does: server.json stays
        manager._is_stopping = True
        manager.store.close()
        return [(each["id"], each["name"], each["parent"]) for each in listed]

    earlier = [("own-1", "b1000001", None), ("own-10", "b1000010", "own-1")]
    assert asyncio.run(visit()) == earlier
    assert asyncio.run(visit()) == [*earlier, ("own-11", "seed 3", None)]
