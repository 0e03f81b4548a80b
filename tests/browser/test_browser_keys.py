"""Keyboard shortcuts and a presenter's clicker work after the mouse was used, and the page works by keyboard alone."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration


def press(stage: Stage, *keys: str) -> None:
    for key in keys:
        stage.page.keyboard.press(key)


def check_clicker_keys(stage: Stage) -> None:
    """Page Up steps back, Page Down steps forward, B blanks the screen, F hides everything but the view."""
    before_ns = stage.now_ns()
    press(stage, "PageUp")
    past_ns = stage.wait("the clock steps back", lambda: stage.now_ns() < before_ns and stage.now_ns())
    press(stage, "PageDown")
    stage.wait("the clock steps forward", lambda: stage.now_ns() > past_ns)
    press(stage, "b")
    stage.wait("the screen is blank", stage.part("blank").count)
    press(stage, "PageDown")
    stage.wait("the screen is no longer blank", lambda: not stage.part("blank").count())
    press(stage, "f")
    stage.wait("only the view is shown", lambda: not stage.part("view-cluster").count())
    press(stage, "f")
    stage.wait("the bars are shown again", stage.part("view-cluster").count)


def a_lecture(stage: Stage) -> None:
    """A paused run with some messages to step through."""
    stage.open()
    stage.run_deployment()
    stage.pause()


def test_a_clicker_works_after_a_click_on_the_timeline_a_select_or_a_checkbox(stage: Stage) -> None:
    a_lecture(stage)
    bar = stage.part("time-bar")
    box = bar.bounding_box()
    before_ns = stage.now_ns()
    head_x = bar.locator(".head").bounding_box()["x"]  # a short run does not fill the bar
    stage.page.mouse.click(box["x"] + (head_x - box["x"]) * 0.6, box["y"] + box["height"] / 2)
    stage.wait("the past is shown", lambda: stage.now_ns() < before_ns)
    check_clicker_keys(stage)

    stage.part("faults").click()
    target = stage.part("fault-target")
    target.click()
    target.click()  # opens and closes the list; a headless browser cannot click its options
    target.select_option("cp-2")
    check_clicker_keys(stage)
    stage.keeps(lambda: target.input_value() == "cp-2", "the keys did not change the selection")

    wild = stage.part("fault-panel").locator("input[type=checkbox]")
    wild.click()
    check_clicker_keys(stage)
    stage.keeps(wild.is_checked, "the keys did not change the checkbox")


def test_arrow_keys_move_the_focused_timeline(stage: Stage) -> None:
    stage.open()
    stage.advance(20)
    stage.pause()
    bar = stage.part("time-bar")
    bar.click()
    stage.part("back-to-live").wait_for()
    past_ns = stage.at_rest(stage.now_ns)
    press(stage, "ArrowLeft")
    shown_s = float(bar.get_attribute("aria-valuemax")) - float(bar.get_attribute("aria-valuemin"))
    stepped_ns = stage.wait("the clock has moved back", lambda: past_ns - stage.now_ns())
    assert stepped_ns / 1e9 == pytest.approx(max(shown_s, 20) * 1.06 / 200, rel=0.1), "not one message"


def test_a_select_reached_by_keyboard_keeps_its_own_keys(stage: Stage) -> None:
    stage.open()
    stage.part("play-pause").focus()
    for _ in range(30):
        press(stage, "Tab")
        if stage.page.evaluate("() => document.activeElement.dataset.testid") == "speed-mode":
            break
    press(stage, "f")
    stage.expect(lambda: stage.part("speed-mode").input_value() == "fastest" and stage.part("view-cluster").count())


def test_hosts_are_split_into_groups_by_keyboard(stage: Stage) -> None:
    stage.open()
    press(stage, "x")
    stage.part("split-hosts").locator("summary").focus()
    press(stage, "Enter")
    stage.expect(lambda: stage.part("split").is_disabled())
    for host in ("cp-1", "worker-1"):
        stage.part(f"side-{host}-A").focus()
        press(stage, "ArrowRight")
        stage.expect(lambda host=host: stage.part(f"side-{host}-B").is_checked())
    stage.save_screenshots("8-split-hosts")
    stage.part("split").focus()
    press(stage, "Enter")
    stage.wait("the hosts are split", stage.part("broken-partition").count)
    stage.advance_until("the majority has a leader", lambda: stage.leader() in ("cp-2/etcd", "cp-3/etcd"))
    stage.save_screenshots("8-split")
    press(stage, "Control+z")
    stage.wait("the hosts are connected again", lambda: not stage.part("broken-partition").count())


def test_the_fault_panel_is_opened_used_and_closed_by_keyboard(stage: Stage) -> None:
    stage.open()
    stage.part("component-cp-2/etcd").focus()
    press(stage, "x")
    stage.part("fault-panel").wait_for()
    press(stage, "Tab", "Tab")
    assert stage.page.evaluate("document.activeElement.dataset.testid") == "fault-target", "the focus is in the panel"
    press(stage, "Escape")
    stage.wait("the panel is closed", lambda: not stage.part("fault-panel").count())
    assert stage.page.evaluate("document.activeElement.dataset.testid") == "component-cp-2/etcd", "the focus returns"
