"""The lecture's first part with a projector, the presenter's window and two phones; and pictures for slides."""

from pathlib import Path
from xml.etree import ElementTree

import pytest
from browser_stage import Stage, point_at
from playwright.sync_api import Browser, expect
from scene_frames import arrive

import classroom

pytestmark = pytest.mark.integration

PHONE = {"width": 390, "height": 844}
MOST_BYTES = 400_000
VIEW = "**/api/access/view*"


def test_a_class_votes_twice_and_the_run_answers(chromium: Browser, tmp_path: Path) -> None:
    server = classroom.start(tmp_path)
    try:
        laptop = chromium.new_context(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
        projector = Stage(laptop.new_page(), server, False)
        page = projector.page
        page.goto(f"{server.address}/?lang=en#present={classroom.secret_of(server)}")
        with page.expect_response(lambda answer: '"/scenes"' in (answer.request.post_data or "")):
            page.get_by_test_id("view-scenes").click()
        page.route(VIEW, lambda route: route.abort())  # so the server keeps the view from before the lesson
        page.get_by_test_id("teach-lecture").click()
        arrive(page, 0)
        with laptop.expect_page() as opened:
            page.keyboard.press("w")
        desk = opened.value
        expect(desk.get_by_test_id("desk-next")).to_contain_text("Goal 1")
        expect(page.get_by_test_id("lesson-part")).to_have_text("Part 1 of 6")
        for step in (1, 2, 3, 4):
            desk.keyboard.press("PageDown")
            arrive(page, step)

        phones = [chromium.new_page(viewport=PHONE, has_touch=True, reduced_motion="reduce") for _ in range(2)]
        for option, phone in enumerate(phones):
            phone.goto(f"{server.address}/?lang=ko")
            phone.get_by_test_id(f"vote-{option}").tap()
            expect(phone.get_by_test_id(f"option-{option}")).to_have_attribute("data-own", "true")
        loaded = phones[0].evaluate("() => performance.getEntries().map((e) => [e.name, e.transferSize ?? 0])")
        sizes = [size for name, size in loaded if ".woff" not in name and "/prepared/" not in name]
        assert 100_000 < sum(sizes) < MOST_BYTES, loaded
        page.unroute(VIEW)
        assert Stage(phones[0], server, False).violations() == []
        expect(page.get_by_test_id("vote-count")).to_contain_text("2 votes")
        expect(desk.get_by_test_id("split-1-0")).to_have_text("1")
        for screen in (page, phones[0]):
            expect(screen.get_by_test_id("votes-0-0")).to_have_count(0)
        phones[1].reload()
        expect(phones[1].get_by_test_id("option-1")).to_have_attribute("data-own", "true")

        page.keyboard.press("a")
        for phone in phones:
            expect(phone.locator("[data-own=true]")).to_have_count(0)
            phone.get_by_test_id("vote-2").tap()
        expect(desk.get_by_test_id("split-2-1")).to_have_text("2")
        page.keyboard.press("PageDown")
        expect(page.get_by_test_id("votes-0-0")).to_contain_text("1")
        expect(page.get_by_test_id("votes-2-1")).to_contain_text("2")
        page.keyboard.press("PageDown")
        arrive(page, 5)
        for each in (page, *phones):
            expect(each.get_by_test_id("option-2")).to_have_attribute("data-right", "true")
        assert projector.violations() == Stage(desk, server, False).violations() == []

        for kind in ("SVG", "PNG"):
            point_at(page.get_by_test_id("present-save")).click()
            with page.expect_download() as saved:
                page.get_by_text(f"Save the picture as {kind}").click()
            saved.value.save_as(tmp_path / kind)
        texts = [each.text for each in ElementTree.parse(tmp_path / "SVG").iter("{http://www.w3.org/2000/svg}text")]
        assert {"API server", "worker-1"} <= set(texts) and "foreignObject" not in (tmp_path / "SVG").read_text()
        assert (tmp_path / "PNG").read_bytes().startswith(b"\x89PNG") and projector.errors == []
    finally:
        server.close()


def test_hands_are_counted_and_a_step_is_whole_after_going_back_or_a_detour(
    chromium: Browser, own_address: str
) -> None:
    laptop = chromium.new_context(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
    page = laptop.new_page()
    page.goto(f"{own_address}?lang=en#/teach/raft")
    arrive(page, 0)
    for key, step in (("PageDown", 1), ("PageDown", 2), ("PageUp", 1)):
        page.keyboard.press(key)
        arrive(page, step)
    expect(page.get_by_test_id("options")).to_have_attribute("data-phase", "voting")

    with laptop.expect_page() as opened:
        page.keyboard.press("w")
    desk = opened.value
    desk.locator("input[data-hands]").nth(1).fill("12")
    expect(desk.get_by_test_id("desk-votes")).to_contain_text("12 votes")
    desk.keyboard.press("PageDown")
    expect(page.get_by_test_id("votes-1-0")).to_contain_text("12")
    for step in (2, 3, 4):
        page.keyboard.press("PageDown")
        arrive(page, step)
    point_at(page.get_by_test_id("instead-2")).click()
    page.get_by_test_id("lesson-away").wait_for()
    page.keyboard.press("q")
    arrive(page, 4)
    expect(page.get_by_test_id("raft-view")).to_contain_text("vote?")

    point_at(page.get_by_test_id("present-save")).focus()
    page.keyboard.press("PageDown")
    expect(page.get_by_test_id("present-controls")).to_have_count(0)
