"""A static site, served from a subfolder by Python's own web server."""

import json

import pytest
from browser_stage import Stage
from site_visits import until_live, visitor

from orrery.cli.application import run as orrery

pytestmark = pytest.mark.integration


def test_an_exercise_is_solved_on_a_phone_and_graded_outside(chromium, site, site_address, tmp_path, capsys):
    stage = visitor(chromium, site_address, site, viewport={"width": 390, "height": 844})
    stage.page.goto(f"{site_address}#/exercise/run-this-pod")
    pod = stage.part("task").get_by_role("button").first.inner_text()
    stage.page.locator("[data-testid=lab][aria-busy=false]").wait_for()
    stage.part("lab-tab-terminal").click()
    stage.page.locator("[data-testid=terminal-tab] .ready").wait_for(state="attached")
    stage.page.keyboard.type(f"kubectl set image pod/{pod} {pod}=nginx:1.27\n")
    stage.part("debrief").wait_for()
    stage.part("exercise-more").click()
    stage.part("hand-in").click()
    stage.part("hand-in-name").fill("Team Falcon")
    with stage.page.expect_download() as saved:
        stage.part("hand-in-file").click()
    assert orrery(["grade", str(saved.value.path()), "--csv", str(tmp_path / "grades.csv")]) == 0
    printed = capsys.readouterr().out
    assert printed.splitlines()[1].split()[:3] == ["Team", "Falcon", "1"] and "another release" not in printed
    assert stage.errors == []


def test_a_run_continues_offline_and_has_the_digest_of_cpython(chromium, site_address, capsys):
    stage = visitor(chromium, site_address)
    stage.page.goto(f"{site_address}#/stage")
    stage.wait("the recording is shown", lambda: stage.page.locator("main [data-component]").count() > 15)
    until_live(stage)
    stage.part("run-deployment").click()
    stage.wait("a Pod is drawn", stage.page.locator("[data-testid^=pod-web]").count)
    stage.page.evaluate("navigator.serviceWorker.ready.then(() => true)")
    stage.page.context.set_offline(True)
    stage.page.reload()
    until_live(stage)
    stage.expect(stage.page.locator("[data-testid^=pod-web]").count)
    stage.part("share").click()
    with stage.page.expect_download() as saved:
        stage.part("share-file").click()
    capsys.readouterr()
    assert orrery(["replay", str(saved.value.path())]) == 0
    assert json.loads(saved.value.path().read_text())["digest"] in capsys.readouterr().out

    other = Stage(stage.page.context.new_page(), None, False)
    other.page.goto(site_address)
    stage.wait("the first tab stops", lambda: "another tab" in stage.shown("site-ended"))
    assert stage.errors == []


def test_an_embedded_scene_waits_for_a_click_and_gives_the_keys_back(chromium, site_address):
    stage = visitor(chromium, site_address)
    stage.page.goto(f"{site_address}service-worker.js")
    stage.page.set_content(f'<iframe src="{site_address}#/present/leader-crash" width=1200 height=680></iframe>')
    frame = stage.page.frame_locator("iframe")
    frame.get_by_test_id("site-start").click()
    frame.locator("[data-testid=scene][data-state=playing]").wait_for()

    def has_keys() -> bool:
        stage.page.keyboard.press("PageDown")
        stage.time.let_pass(300)
        return stage.page.evaluate("document.activeElement.tagName") != "IFRAME"

    stage.wait("the slides have the keys", has_keys)
    stage.expect(lambda: frame.get_by_test_id("scene").get_attribute("data-state") == "done")
    assert stage.errors == []
