"""A static site says when the browser will lose an exercise, and offers the file."""

import json

import pytest
from site_visits import visitor

pytestmark = pytest.mark.integration

NAME = "crash-loop"  # the shared site keeps its attempts, and these tests leave theirs paused
EXERCISE = f"#/exercise/{NAME}"
SAFARI = (
    "Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 "
    "Mobile/15E148 Safari/604.1"
)


def handed_in(page, frame) -> dict:
    frame.get_by_test_id("site-save").click()
    frame.get_by_test_id("hand-in-name").fill("Team Falcon")
    with page.expect_download() as saved:
        frame.get_by_test_id("hand-in-file").click()
    return json.loads(saved.value.path().read_text())


def test_safari_is_told_of_the_seven_days_in_an_exercise(chromium, site, site_address):
    stage = visitor(chromium, site_address, site, user_agent=SAFARI, viewport={"width": 390, "height": 844})
    stage.page.goto(f"{site_address}{EXERCISE}")
    stage.part("task").wait_for()
    stage.expect(lambda: "seven days" in stage.shown("site-unsaved"))
    assert NAME in json.dumps(handed_in(stage.page, stage.page))
    assert stage.errors == []


def test_an_embedded_exercise_says_that_a_reload_loses_it(chromium, site, site_address):
    stage = visitor(chromium, site_address, site)
    stage.page.goto(f"{site_address}service-worker.js")
    stage.page.set_content(f'<iframe src="{site_address}{EXERCISE}" width=1200 height=680></iframe>')
    frame = stage.page.frame_locator("iframe")
    frame.get_by_test_id("site-start").click()
    frame.get_by_test_id("task").wait_for()
    frame.get_by_test_id("site-unsaved").filter(has_text="lost when you reload").wait_for()
    assert NAME in json.dumps(handed_in(stage.page, frame))
    assert stage.errors == []


def test_safari_is_told_once_the_visitor_has_changed_the_cluster(chromium, site, site_address):
    site.begin_again()
    stage = visitor(chromium, site_address, site, user_agent=SAFARI)
    stage.page.goto(f"{site_address}#/stage")
    stage.part("host-worker-1").wait_for()
    stage.keeps(lambda: stage.shown("site-unsaved") == "", "there is nothing to lose yet")
    stage.part("run-deployment").click()
    stage.expect(lambda: "seven days" in stage.shown("site-unsaved"))
    stage.part("site-save").click()
    stage.part("share-file").wait_for()
    assert stage.errors == []
