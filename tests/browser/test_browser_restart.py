"""Runs outlast the server: a lecture continues after `kill -9`, and earlier runs can be opened from the page."""

import os
import signal
import subprocess
from contextlib import suppress
from pathlib import Path

import pytest
from browser_stage import Stage
from live_server import LiveServer
from own_applications import budget, text_of, workload
from playwright.sync_api import Browser

pytestmark = pytest.mark.integration


def test_a_lecture_continues_after_the_server_was_killed(chromium: Browser, tmp_path: Path) -> None:
    killed = LiveServer(tmp_path)
    try:
        live, past = (Stage(chromium.new_page(locale="en-US"), killed, screenshots=False) for _ in range(2))
        killed.real_time(10)
        live.open()
        live.part("run-deployment").click()
        live.wait("the Pods are running", lambda: live.run_all("web-", 3))
        killed.real_time()
        past.open()
        past.part("previous-milestone").click()
        past.wait("the past is shown", past.part("back-to-live").count)
        seen_ns, before_ns = past.at_rest(past.now_ns), live.now_ns()
    finally:
        killed.process.kill()
        killed.process.wait()
    live.wait("the page says that the server is gone", live.part("connection-lost").count)

    again = LiveServer(tmp_path, earlier=killed)
    try:
        for stage in (live, past):
            stage.wait("the run continues", lambda at=stage: "resumed where it left off" in at.shown("run-change"))
        assert past.now_ns() == seen_ns, "who looks at the past keeps their place"
        assert live.run_all("web-", 3) and live.now_ns() >= before_ns
        live.act("cp-1/kubelet", "crash-process")
        live.wait("people can act again", lambda: live.state("cp-1/kubelet") != "running")
    finally:
        live.page.close()
        past.page.close()
        again.close()


def test_a_blocked_drain_can_be_stopped_after_the_server_was_killed(chromium: Browser, tmp_path: Path) -> None:
    killed = LiveServer(tmp_path)
    try:
        stage = Stage(chromium.new_page(locale="en-US"), killed, screenshots=False)
        killed.real_time()
        web = workload("web", pod={"nodeSelector": {"kubernetes.io/hostname": "worker-1"}})
        killed.post("/api/apply", {"text": text_of(web, budget("web", minAvailable=1))})
        stage.open()
        stage.go("overview")
        stage.advance_until("the Pod is running", lambda: stage.page.locator("[data-pod][title^=web-]").count())
        stage.advance(10)
        stage.part("open-host:worker-1").click()
        stage.part("menu-drain").click()
        stage.expect(lambda: "disruption budget" in stage.shown("click-output"))
    finally:
        killed.process.kill()
        killed.process.wait()
    stage.wait("the page says that the server is gone", stage.part("connection-lost").count)

    again = LiveServer(tmp_path, earlier=killed)
    try:
        stage.wait("the run continues", lambda: stage.shown("run-change") or stage.shown("run-problem"))
        stage.part("click-stop").wait_for()
        stage.page.reload()  # the node's menu still has it
        stage.part("open-host:worker-1").click()
        stage.part("menu-stop-1").click()
        stage.expect(lambda: again.get("/api/action/1")[1]["status"] == 130)
    finally:
        stage.page.close()
        again.close()


@pytest.mark.needs("pgrep")
def test_the_page_says_that_a_run_does_not_answer(stage: Stage) -> None:
    stage.open()
    first = _children(stage.server.process.pid)
    runs = [run for each in first for run in _children(each)]
    for run in runs:
        os.kill(run, signal.SIGSTOP)
    try:
        stage.wait("the page says so", stage.part("run-silent").count)
    finally:
        for run in runs:
            with suppress(ProcessLookupError):
                os.kill(run, signal.SIGCONT)
    stage.wait("the run answers again", lambda: stage.part("run-silent").count() == 0)


def _children(process: int) -> list[int]:
    found = subprocess.run(["pgrep", "-P", str(process)], capture_output=True, text=True, check=False)
    return list(map(int, found.stdout.split()))


def test_a_new_run_asks_first_and_the_earlier_one_can_be_opened_and_deleted(stage: Stage, chromium: Browser) -> None:
    stage.open()
    earlier = stage.server.get("/api/runs")[1]["runs"][0]["id"]
    row = stage.page.locator(f"[data-run='{earlier}']")
    other = Stage(chromium.new_page(locale="en-US"), stage.server, False)
    other.open()
    stage.part("branches").click()
    stage.part("runs").click()
    stage.part("run-seed").fill("8")
    stage.part("run-begin").click()
    stage.wait("it says who else watches", lambda: "1 other page" in stage.text("run-warning"))
    stage.save_screenshots("runs")
    stage.part("run-begin").click()
    stage.wait("the new run is shown", lambda: "seed 8" in stage.text("run-info"))

    other.wait("the other page says so", lambda: "A new run has begun" in other.text("run-change"))
    other.part("run-earlier").click()
    other.wait("the earlier run continues there", lambda: "seed 7" in other.text("run-info"))
    branch = next(each for each in stage.server.get("/api/branches")[1] if each["id"] != "main")
    other.expect(lambda: f"branch={branch['id']}" in other.page.url)
    other.page.close()
    stage.server.post("/api/branch", {"id": branch["id"], "action": "close"})

    stage.part("branches").click()
    stage.part("runs").click()
    row.get_by_test_id("run-rename").click()
    stage.page.keyboard.type("Monday")
    stage.page.keyboard.press("Enter")
    stage.wait("the run has a name", lambda: "Monday" in row.inner_text())
    row.get_by_test_id("run-delete").click()
    # As in Safari, where pressing a button takes the focus away from it.
    stage.page.evaluate("addEventListener('mousedown', (event) => event.defaultPrevented || event.target.blur())")
    row.get_by_test_id("run-delete-sure").click()
    stage.wait("the run is deleted", lambda: row.count() == 0)
