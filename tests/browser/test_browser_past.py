"""The past is shown, played backward and branched, and a run can be shared as a link or a file."""

import json
import re
import zlib
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest
from browser_stage import Stage
from forked_orrery import AS_USERS_DO
from live_server import LiveServer
from playwright.sync_api import WebSocketRoute

from orrery.bench.server_processes import ServerProcesses
from orrery.runner.process.checkpoints import NEEDED_S

pytestmark = pytest.mark.integration


def _ns(stage: Stage) -> float:
    return float(stage.part("clock").get_attribute("data-ns") or 0)


def _host_up(stage: Stage, host: str) -> str | None:
    return stage.part(f"host-{host}").get_attribute("data-up")


def test_the_past_is_shown_as_it_was_and_can_be_branched(stage: Stage) -> None:
    stage.server.advance(30)
    stage.server.real_time()
    stage.server.post("/api/fault", {"fault": "crash-host", "host": "worker-4"})
    stage.open()
    first_ns = stage.wait("the clock is shown", lambda: _ns(stage))  # on a site it has waited for this page
    came_ns = stage.wait("the clock runs", lambda: (now_ns := _ns(stage)) > first_ns + 5e8 and now_ns)
    stage.wait("the host is down", lambda: _host_up(stage, "worker-4") == "false")

    bar = stage.part("time-bar").bounding_box()
    stage.part("previous-milestone").click()
    stage.wait("the time of the fault is shown", lambda: 0 < _ns(stage) < came_ns)
    assert stage.part("time-bar").bounding_box() == bar, "the timeline does not move under the pointer"
    fault_ns = _ns(stage)
    stage.part("play-backward").click()
    stage.wait("time runs backward until the host is up", lambda: _host_up(stage, "worker-4") == "true")
    stage.part("play-backward").click()
    past_ns = stage.at_rest(lambda: _ns(stage))
    assert past_ns < fault_ns
    stage.save_screenshots("6-past")

    stage.part("branch-here").click()
    stage.wait("the branch is shown", lambda: stage.part("back-to-live").count() == 0)
    stage.wait("the branch starts at the time that was shown", lambda: abs(_ns(stage) - past_ns) < 1e6)
    assert _host_up(stage, "worker-4") == "true"
    stage.part("branches").click()
    stage.expect(lambda: stage.part("branch").count() == 2)
    stage.save_screenshots("6-branches")
    stage.page.keyboard.press("Escape")
    stage.part("play-pause").click()
    stage.go("compare")
    stage.wait("the comparison lists the host as different", lambda: "worker-4" in stage.text("compare-host"))
    stage.save_screenshots("6-compare")
    assert stage.errors == []


def test_a_run_opened_from_a_link_has_the_same_digest(stage: Stage) -> None:
    stage.server.post("/api/control", {"action": "pause"})
    stage.open()
    stage.part("share").click()
    stage.part("share-link").wait_for()
    link = stage.part("share-link").input_value()
    digest = stage.text("share-digest")
    stage.save_screenshots("6-share")
    stage.page.goto("about:blank")
    stage.page.goto(link)
    stage.part("run-info").wait_for()
    stage.wait("the run is opened", lambda: stage.part("branches").inner_text().strip() != "main")
    stage.wait("the digest is equal", lambda: digest.startswith(stage.text("run-info").rpartition("· ")[2].strip()))
    assert stage.errors == []


def test_a_run_opened_from_a_file_has_the_same_digest(stage: Stage, tmp_path: Path) -> None:
    stage.server.real_time(10)
    stage.server.post("/api/fault", {"fault": "crash-host", "host": "worker-4"})
    stage.server.post("/api/control", {"action": "pause"})
    stage.open()
    stage.part("share").click()
    stage.part("share-file").wait_for()
    digest = stage.text("share-digest")
    with stage.page.expect_download() as download:
        stage.part("share-file").click()
    file = tmp_path / "run.json"
    download.value.save_as(file)
    stage.page.locator("[data-testid='share-dialog'] input[type=file]").set_input_files(file)
    stage.wait("the file is loaded", lambda: stage.part("share-text").input_value())
    stage.part("share-go").click()
    stage.wait("the run is opened", lambda: not stage.part("share-dialog").is_visible())
    stage.wait("the digest is equal", lambda: digest.startswith(stage.text("run-info").rpartition("· ")[2].strip()))
    assert _host_up(stage, "worker-4") == "false"


def test_an_opened_run_accepts_clients(stage: Stage) -> None:
    stage.server.post("/api/open", {"text": json.dumps(stage.server.get("/api/run/file")[1])})
    stage.wait("the run is opened", lambda: stage.server.get("/api/branches")[1][1]["state"] == "ready")
    stage.open()
    stage.part("branches").click()
    first, second = (stage.page.locator(f"[data-testid='branch']:nth-of-type({n})") for n in (1, 2))
    stage.expect(lambda: [each.locator(".tag.blue").count() for each in (first, second)] == [1, 0])
    second.get_by_test_id("branch-attach").click()
    stage.wait("clients are no longer attached to the first run", lambda: first.get_by_test_id("branch-attach").count())
    stage.expect(lambda: second.get_by_test_id("branch-attach").count() == 0)
    _, branches = stage.server.get("/api/branches")
    assert [branch["clients"] for branch in branches] == [False, True]
    stage.save_screenshots("6-clients-moved")


def test_scaling_in_the_past_does_not_change_the_live_run(stage: Stage) -> None:
    stage.open()
    stage.run_deployment()
    stage.advance(60)
    stage.pause()
    stage.page.evaluate("() => { location.hash = '#/stage?object=object/deployments/default/web'; }")
    bar = stage.part("time-bar").bounding_box()
    stage.page.mouse.click(bar["x"] + bar["width"] * 0.88, bar["y"] + bar["height"] / 2)
    stage.wait("the past is shown", stage.part("back-to-live").count)
    stage.part("action-scale-up").click()
    stage.wait("a branch is created", lambda: len(stage.server.get("/api/branches")[1]) == 2)
    stage.advance_until("the branch has one more Pod", lambda: len(stage.pods("web-")) == 4)
    _, live = stage.server.get("/api/object?resource=deployments&namespace=default&name=web")
    assert live["object"]["spec"]["replicas"] == 3


def test_a_branch_that_takes_long_shows_the_time_left_also_on_a_phone(stage: Stage) -> None:
    def keep_making(line: WebSocketRoute) -> None:
        def pass_on(text: str | bytes) -> None:
            frame = json.loads(text if isinstance(text, str) else zlib.decompress(text))
            for branch in (frame.get("branches") or ())[1:]:
                branch |= {"state": "making", "progress": 0.3, "left_s": 42}
            line.send(json.dumps(frame))

        line.connect_to_server().on_message(pass_on)

    stage.page.route_web_socket(re.compile("/ws$"), keep_making)
    stage.open()
    stage.advance(5)
    stage.part("time-bar").focus()
    stage.page.keyboard.press("Home")
    stage.part("branch-here").click()
    stage.wait("the time left is shown", lambda: "About 42 s left." in stage.text("branch-progress"))
    stage.set_appearance((390, 844), "light", "ko")
    title, left = (each.bounding_box() for each in stage.part("branch-progress").locator("span").all())
    assert title["height"] == left["height"], "the title has one line"


@pytest.fixture
def real_server(tmp_path):
    """The processes of a forked server cannot be found by their command lines."""
    with closing(LiveServer(tmp_path, program=AS_USERS_DO)) as server:
        yield server


def test_an_action_in_the_recent_past_does_not_repeat_the_whole_run(chromium, real_server) -> None:
    stage = Stage(chromium.new_page(viewport={"width": 1920, "height": 1080}, locale="en-US"), real_server, False)
    stage.open()
    processes = ServerProcesses(SimpleNamespace(process=stage.server.process.pid))
    before = processes.cpu_s()
    stage.control(action="mode", mode="fastest")
    # Checkpoints are spaced by computing time, so a fast machine needs more virtual time for them.
    stage.wait("the run has several checkpoints", lambda: processes.cpu_since_s(before) > 4 * NEEDED_S)
    stage.control(action="mode", mode="real-time")
    bar = stage.part("time-bar").bounding_box()
    stage.page.mouse.click(bar["x"] + bar["width"] * 0.88, bar["y"] + bar["height"] / 2)
    stage.wait("the past is shown", stage.part("back-to-live").count)
    stage.page.evaluate(
        """() => {
          window.progress = [];
          setInterval(() => {
            const bar = document.querySelector("[data-testid='branch-progress'] progress");
            if (bar) window.progress.push(bar.value);
          }, 20);
        }"""
    )
    stage.part("run-deployment").click()
    stage.wait("the Pods appear in the new branch", lambda: len(stage.pods("web-")) == 3)
    stage.expect(lambda: "branch=b" in stage.page.url)
    progress = stage.page.evaluate("() => window.progress")
    assert all(share == 0 or share > 0.25 for share in progress), f"it was repeated from the beginning: {progress}"
