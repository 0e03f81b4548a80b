"""Every view passes axe's WCAG 2.2 AA checks, and a presenter can work with the keyboard alone."""

from collections.abc import Iterator
from contextlib import suppress

import pytest
from browser_stage import VIEWS, Stage, point_at
from playwright.sync_api import Error as PlaywrightError

pytestmark = pytest.mark.integration

TYPE_PX = "() => parseFloat(getComputedStyle(document.documentElement).fontSize)"


def _opened(stage: Stage) -> Iterator[str]:
    """Opens each dialog, menu and panel in turn, and closes it again."""
    page = stage.page
    for view, button, part in (
        ("stage", "share", "share-dialog"), ("stage", "paste-yaml", "yaml-dialog"), ("stage", "keys", "keys-dialog"),
        ("stage", "branches", "branch-list"), ("stage", "terminal-toggle", "terminal-drawer"),
        ("scheduling", "legacy-open", "legacy"), ("stage", "find", "finder"), ("stage", "tools", "tools-list"),
        ("stage", "view-more", "view-more-list"), ("stage", "step-menu", "step-menu-list"),
    ):
        stage.go(view)
        stage.part(button).click()
        stage.part(part).wait_for()
        yield part
        if part.endswith(("drawer", "list")):
            stage.part(button).click()
        else:
            page.keyboard.press("Escape")
    stage.go("stage")
    stage.part("component-cp-1/etcd").click(button="right")
    stage.part("menu").wait_for()
    yield "menu"
    page.keyboard.press("Escape")
    page.keyboard.press("x")
    stage.part("fault-panel").wait_for()
    yield "fault-panel"
    page.keyboard.press("x")


@pytest.mark.parametrize(("theme", "language"), [("dark", "en"), ("light", "ko")])
def test_every_view_dialog_and_menu_passes_wcag(stage: Stage, theme: str, language: str) -> None:
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.page.emulate_media(reduced_motion="reduce")  # colours must not be measured while they fade in
    stage.open()
    stage.run_deployment()
    stage.server.post("/api/fault", {"fault": "crash-process", "component": "cp-2/etcd"})
    stage.wait("etcd on cp-2 is shown as crashed", lambda: stage.state("cp-2/etcd") == "crashed")
    stage.pause()
    wrong: list[str] = []
    stage.set_appearance((1280, 720), theme, language)
    for number, view in enumerate(VIEWS):
        stage.go(view)
        part = "main" if number else "html"  # the frame around the views is always the same
        wrong += [f"{theme} {view}: {line}" for line in stage.violations(part)]
    for part in _opened(stage):
        wrong += [f"{theme} {part}: {line}" for line in stage.violations(f"[data-testid={part}]")]
    assert wrong == [], "\n".join(wrong)


def test_a_presented_scene_and_a_phone_pass_wcag(stage: Stage) -> None:
    stage.page.emulate_media(reduced_motion="reduce")
    stage.open("")
    wrong: list[str] = []
    for theme in ("dark", "light"):
        stage.set_appearance((390, 844), theme, "en")
        for address in ("", "?host=worker-1", "pictures", "objects", "terminal"):
            stage.page.evaluate("address => location.hash = `#/${address}`", address)
            wrong += [f"{theme} phone #/{address}: {line}" for line in stage.violations()]
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.page.evaluate("location.hash = '#/present/who-may'")
    stage.page.locator("[data-testid=scene][data-waits=true]").wait_for()
    for theme in ("dark", "light"):
        stage.page.keyboard.press("t")
        point_at(stage.part("present-controls"))
        stage.expect(lambda theme=theme: stage.appearance()[0] == theme)
        wrong += [f"{theme} presenting: {line}" for line in stage.violations()]
    assert wrong == [], "\n".join(wrong)


def test_a_presenter_can_work_without_a_mouse(stage: Stage) -> None:
    stage.open()
    keys = stage.page.keyboard
    keys.press(" ")
    before_ns = stage.show_pause()
    keys.press("PageDown")
    stage.wait("a step moves the clock forward", lambda: stage.now_ns() > before_ns)
    stage.show_pause()
    keys.press("PageUp")
    stage.wait("the step is undone", lambda: stage.part("back-to-live").count() == 1)
    keys.press("End")
    stage.wait("the page is live again", lambda: stage.part("back-to-live").count() == 0)
    keys.press("b")
    stage.part("blank").wait_for()
    keys.press("PageDown")
    stage.wait("the screen is no longer blank", lambda: stage.part("blank").count() == 0)
    keys.press("?")
    stage.part("keys-dialog").wait_for()
    stage.save_screenshots("7-keys")
    keys.press("Escape")
    stage.wait("the list of keys is closed", lambda: not stage.part("keys-dialog").is_visible())

    def raft_view() -> bool:
        keys.press("6")
        return bool(stage.part("stage").count() == 0)

    stage.wait("the sixth entry is shown", raft_view)
    keys.press("s")
    stage.wait("the stage is shown beside the view", lambda: stage.part("stage").count() == 1)
    stage.save_screenshots("7-beside")
    keys.press("s")
    keys.press("f")
    stage.wait("the bars are hidden", lambda: stage.part("time-bar").count() == 0)
    stage.expect(lambda: stage.narration())
    keys.press("Escape")
    stage.wait("the bars are back", lambda: stage.part("time-bar").count() == 1)
    keys.press("p")
    stage.wait("presenting uses large type", lambda: stage.page.evaluate(TYPE_PX) > 20)
    stage.save_screenshots("7-presenting")
    keys.press("p")
    keys.press("s")
    stage.wait("the stage is beside the view again", lambda: stage.part("stage").count() == 1)

    def is_tablet() -> bool:
        with suppress(PlaywrightError):  # a window cannot be resized until it has left full screen
            stage.page.set_viewport_size({"width": 1024, "height": 768})
        return bool(stage.page.evaluate("innerWidth") == 1024)

    stage.wait("the window has left full screen and is resized", is_tablet)
    stage.wait("a tablet has no room for both", lambda: stage.part("stage").count() == 0)
    keys.press("s")
    stage.wait("the stage replaces the view on a tablet", lambda: stage.part("stage").count() == 1)
    keys.press("s")
    stage.wait("the view is shown again", lambda: stage.part("raft-view").count() == 1)
