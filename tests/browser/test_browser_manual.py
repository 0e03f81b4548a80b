"""A view's help opens its page of the manual, on a server and on a static site without a network."""

import pytest
from browser_stage import AXE, WCAG
from site_visits import visitor

pytestmark = pytest.mark.integration

GROUND = "() => getComputedStyle(document.body).backgroundColor"


def open_help(stage, button="manual"):
    with stage.page.context.expect_page() as opened:
        stage.part(button).click()
    opened.value.wait_for_load_state()
    return opened.value


def test_the_help_of_a_view_opens_its_page_in_the_chosen_theme(stage):
    stage.open()
    stage.go("sequence")
    grounds = set()
    for theme in ("light", "dark"):
        stage.set_appearance((1280, 720), theme, "en")
        manual = open_help(stage)
        manual.get_by_role("heading", name="Flows").wait_for()
        manual.locator(f"html[data-theme={theme}]").wait_for()
        grounds.add(manual.evaluate(GROUND))
        manual.set_viewport_size({"width": 390, "height": 844})
        manual.evaluate(f"() => {{ {AXE.read_text()} }}")
        assert manual.evaluate(WCAG, "html") == []
        manual.close()
    assert len(grounds) == 2


def test_a_page_is_printed_without_menus_and_is_legible_in_either_theme(stage):
    stage.open()
    for theme in ("light", "dark"):
        stage.set_appearance((1280, 720), theme, "en")
        manual = open_help(stage)
        manual.get_by_role("link", name="Install", exact=True).first.click()
        manual.get_by_role("heading", name="Windows").wait_for()
        manual.emulate_media(media="print")
        manual.locator("nav").wait_for(state="hidden")
        manual.evaluate(f"() => {{ {AXE.read_text()} }}")
        assert manual.evaluate(WCAG, "html") == []
        manual.close()


def test_the_help_in_a_lesson_opens_its_keys(stage):
    stage.open()
    stage.page.evaluate("location.hash = '#/study/lecture'")
    stage.part("lesson-more").click()
    open_help(stage, "lesson-manual").locator(":target", has_text="During the lesson").wait_for()
    stage.page.keyboard.press("?")
    open_help(stage, "keys-manual").locator(":target", has_text="During the lesson").wait_for()


def test_a_site_in_a_subfolder_has_the_manual_offline(chromium, site_address):
    stage = visitor(chromium, site_address)
    stage.page.goto(site_address)
    stage.page.evaluate("navigator.serviceWorker.ready.then(() => true)")
    for name in ("start/tour.html", "pictures/why.png", "project/examples/gpu.yaml"):
        assert stage.page.evaluate("name => caches.match(name).then(Boolean)", f"manual/{name}"), name
    stage.page.context.set_offline(True)
    manual = open_help(stage)
    assert manual.url == f"{site_address}manual/start/tour.html"
    assert manual.evaluate("() => document.images.length > 0 && [...document.images].every((one) => one.naturalWidth)")
    manual.goto(f"{site_address}manual/")
    manual.locator("main").get_by_role("link", name="Troubleshooting").click()
    manual.get_by_role("heading", name="Phones cannot join").wait_for()
    stage.page.context.close()
