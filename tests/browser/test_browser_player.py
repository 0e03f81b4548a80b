"""Within a prepared step: moving, repeating, going live while somebody types, links, and the browser's Back."""

from pathlib import Path

import pytest
from browser_stage import point_at
from live_server import AS_USERS_DO
from playwright.sync_api import expect

import classroom

pytestmark = pytest.mark.integration

FILM = Path(__file__).with_name("film.js").read_text()


def held(page, address):
    """Requests to this address wait until the test continues them."""
    routes = []
    page.route(address, lambda route: routes.append(route))
    return routes


def test_a_step_is_scrubbed_and_repeated_and_keys_wait_for_its_terminal(stage):
    page, scene = stage.page, stage.part("scene")
    copies = held(page, "**/api/lesson/copy")
    page.goto(f"{stage.server.address}/?lang=en#/present/first-deployment/2")
    expect(scene).to_have_attribute("data-state", "playing")
    point_at(stage.part("step-scrubber"))
    arrows, slider = page.locator("main [data-arrow]"), stage.part("step-scrubber")
    slider.fill(slider.get_attribute("max"))
    expect(scene).to_have_attribute("data-waits", "true")
    stage.expect(lambda: arrows.count() > 0)
    slider.fill("0")
    expect(scene).to_have_attribute("data-waits", "false")
    stage.keeps(lambda: slider.input_value() == "0", "the step stands where it was put")
    stage.part("step-repeat").click()
    stage.expect(lambda: slider.input_value() != "0")
    slider.fill("0")
    stage.part("scene-say").click()
    page.keyboard.press("End")
    expect(scene).to_have_attribute("data-waits", "true")

    slider.focus()
    for cancel in ("q", "PageDown"):
        page.keyboard.press("q")
        expect(stage.part("lesson-preparing")).to_be_visible()
        page.keyboard.press(cancel)
        expect(stage.part("lesson-preparing")).to_have_count(0)

    stage.part("scene-say").click()
    page.set_viewport_size({"width": 1280, "height": 720})
    page.keyboard.type("`kubectl get nodes\n")
    expect(stage.part("lesson-preparing")).to_be_visible()
    assert stage.appearance()[1] == "en", "L was for the terminal"
    stage.expect(lambda: len(copies) > 0)
    page.unroute("**/api/lesson/copy")
    expect(stage.part("terminal")).to_contain_text("control-plane")
    kubelet = page.locator("[data-component='worker-1/kubelet']")
    stage.expect(lambda: kubelet.bounding_box()["y"] + 100 < stage.part("terminal").bounding_box()["y"])  # for Pods


def test_links_and_back_keep_a_caption_with_its_picture(stage):
    page, scene, link = stage.page, stage.part("scene"), "#/study/scene-first-deployment/1/%d"
    page.goto(f"{stage.server.address}/?lang=en{link % 2}")
    expect(scene).to_have_attribute("data-step", "1")
    own = page.url
    page.evaluate(FILM)
    for number in (2, 1, 2):
        page.evaluate("link => { location.hash = link }", link % number)
        expect(scene).to_have_attribute("data-step", str(number - 1))
        stage.time.let_pass(300)
    stage.keeps(lambda: page.evaluate("film.faults") == [] and page.url == own, "no frame was empty")

    page.keyboard.press("v")
    stage.expect(lambda: page.url != own)
    page.go_back()
    stage.expect(lambda: page.url == own)
    stage.keeps(scene.count, "the lesson goes on")
    page.go_back()
    expect(stage.part("lessons")).to_be_visible()  # on a site, Python first reads the lessons
    expect(scene).to_have_count(0)


def test_a_student_studies_any_lesson_but_the_one_that_is_taught(chromium, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    server = classroom.start(tmp_path, program=AS_USERS_DO)  # a forked one prepares nothing in advance
    try:
        presenter, student = chromium.new_page(), chromium.new_page()
        presenter.goto(f"{server.address}/?lang=en#present={classroom.secret_of(server)}")
        presenter.get_by_test_id("view-scenes").click()
        presenter.get_by_test_id("teach-raft").click()
        progress = presenter.get_by_test_id("lesson-prepared")
        expect(progress).to_be_visible()
        expect(progress).not_to_have_attribute("title", progress.get_attribute("title"))
        student.goto(f"{server.address}/?lang=en#/study/raft")
        expect(student.get_by_text("this lesson is being taught now")).to_be_visible()
        student.goto(f"{server.address}/?lang=en&again#/study/scheduling")
        expect(student.get_by_test_id("lesson-notes")).to_be_visible()
    finally:
        server.close()
