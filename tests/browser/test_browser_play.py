"""Faults are injected by drawing a line across links, with sliders or from context menus, and can be undone."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

# As when the role on a card changes under the finger.
REDRAW_TEXT = """([x, y]) => {
  const text = document.elementFromPoint(x, y);
  if (text.tagName !== 'SPAN') throw new Error(`${text.tagName} is under the finger`);
  text.replaceWith(text.cloneNode(true));
}"""


def middle(stage: Stage, test_id: str) -> tuple[float, float]:
    box = stage.at_rest(stage.part(test_id).bounding_box)
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def test_drawing_a_line_cuts_links_and_sliders_add_faults_to_a_host(stage: Stage) -> None:
    stage.server.real_time()
    stage.open()
    partition = stage.page.locator("[data-testid^='partition-']")
    ground, worker = stage.part("stage").bounding_box(), stage.part("host-worker-1").bounding_box()
    stage.page.keyboard.press("c")
    stage.part("cut-overlay").wait_for()
    y = worker["y"] - 8  # between the API and the workers
    stage.page.mouse.move(ground["x"] + 4, y)
    stage.page.mouse.down()
    stage.page.mouse.move(ground["x"] + ground["width"] / 2, y, steps=4)
    stage.page.mouse.move(ground["x"] + ground["width"] - 4, y, steps=4)
    stage.page.mouse.up()
    stage.wait("the hosts are partitioned", partition.count)
    stage.expect(lambda: stage.part("cut-overlay").count() == 0)
    stage.part("undo-fault").first.wait_for()
    stage.save_screenshots("7-cut-drawn")
    stage.page.keyboard.press("Control+z")  # the notification may already have closed
    stage.wait("the partition is undone", lambda: partition.count() == 0)

    stage.page.keyboard.press("x")
    stage.part("fault-target").select_option("worker-1")
    for fault in ("slow-link", "drop-link", "skew-clock", "slow-disk"):
        part = stage.part(f"slide-{fault}")
        healthy = part.get_attribute("aria-valuetext")
        part.focus()
        stage.page.keyboard.press("ArrowRight")
        stage.wait(f"{fault} is listed", stage.part(f"broken-{fault}").count)
        stage.wait("the slider has a new value", lambda was=healthy, at=part: at.get_attribute("aria-valuetext") != was)
    stage.save_screenshots("7-sliders")
    while stage.part("undo").count():
        before = stage.part("undo").count()
        stage.part("undo").first.click()
        stage.wait("one fault less is listed", lambda was=before: stage.part("undo").count() < was)
    stage.expect(
        lambda: stage.part("slide-slow-link").input_value() == stage.part("slide-drop-link").input_value() == "0"
    )


def test_a_long_press_opens_the_context_menu(stage: Stage) -> None:
    stage.server.real_time()
    stage.open(held=True)
    touch = stage.page.context.new_cdp_session(stage.page)
    x, y = middle(stage, "component-cp-1/kube-scheduler")
    touch.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [{"x": x, "y": y}]})
    stage.page.evaluate(REDRAW_TEXT, [x, y])
    stage.wait("the menu is open", stage.part("menu").count)
    touch.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
    stage.keeps(stage.part("menu").is_visible, "the menu stays open when the finger is lifted")
    x, y = middle(stage, "menu-crash-process")
    touch.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [{"x": x, "y": y}]})
    touch.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
    stage.wait("the tapped action is executed", lambda: stage.state("cp-1/kube-scheduler") == "crashed")
    stage.expect(lambda: stage.part("menu").count() == 0)


def test_a_right_click_opens_the_menu_of_messages_links_and_objects(stage: Stage) -> None:
    stage.open(held=True)
    stage.control(action="mode", mode="cinematic", every_message=True)
    stage.part("run-deployment").click()
    moving = stage.stop_at_a_message()
    ground, worker = stage.part("stage").bounding_box(), stage.part("host-worker-1").bounding_box()

    def menu_at(x: float, y: float) -> str:
        stage.page.mouse.click(x, y, button="right")
        stage.part("menu").get_by_role("menuitem").nth(1).wait_for()
        said: str = stage.text("menu")
        stage.page.keyboard.press("Escape")
        return said

    spot = moving.evaluate("shadow => shadow.spot")
    assert "Follow this flow" in menu_at(ground["x"] + spot["x"], ground["y"] + spot["y"])
    wire = stage.page.evaluate(
        """([left, right, y]) => {
          for (let x = left; x < right; x += 2)
            if (document.elementFromPoint(x, y)?.closest('[data-link]')) return x;
        }""",
        [worker["x"], worker["x"] + worker["width"], worker["y"] - 12],
    )
    assert "Cut link" in menu_at(wire, worker["y"] - 12)
    stage.time.release()
    stage.advance(5)
    stage.go("objects")
    row = stage.part("object-deployments-web")
    row.wait_for()
    middle_x, middle_y = middle(stage, "object-deployments-web")
    assert all(word in menu_at(middle_x, middle_y) for word in ("Deployment web", "New version"))
