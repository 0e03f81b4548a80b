"""Messages, the clock, the past, reconnection, and settings of the page."""

import re

import pytest
from browser_stage import Stage
from playwright.sync_api import WebSocketRoute

pytestmark = pytest.mark.integration

SMALL = "apiVersion: v1\nkind: Pod\nmetadata: {name: small}\nspec:\n  containers: [{name: c, image: 'nginx:1.27'}]\n"
FOCUSED = "[data-message][data-focused='true']"


def test_the_clock_pauses_steps_and_changes_speed_and_a_message_is_inspected(stage: Stage) -> None:
    stage.open(held=True)
    stage.apply(SMALL)
    stage.wait("the dialog closes", lambda: not stage.part("yaml-dialog").is_visible())
    stage.wait("a message moves", lambda: stage.page.locator(FOCUSED).count())
    pause = stage.part("play-pause")
    pause.click()
    at_ns = stage.show_pause()
    assert stage.step() > at_ns
    stage.keeps(lambda: pause.get_attribute("data-paused") == "true", "it pauses after one step")
    _read_a_message(stage)
    pause.click()
    stage.part("speed-mode").select_option("real-time")
    stage.part("speed-factor").select_option(label="×10")
    stage.wait("time runs ten times as fast", lambda: 9.5 <= stage.rate() <= 10.5)
    stage.part("speed-factor").select_option(label="×0.1")
    stage.wait("time runs at a tenth of the speed", lambda: 0.08 <= stage.rate() <= 0.12)


def _read_a_message(stage: Stage) -> None:
    message = stage.stop_at_a_message()
    number = int(message.get_attribute("data-message") or 0)
    spot = message.evaluate("shadow => shadow.spot")
    box = stage.page.locator("[data-testid='stage']").bounding_box()
    stage.page.mouse.click(box["x"] + spot["x"], box["y"] + spot["y"])
    stage.part("inspector-ends").wait_for()
    chosen = stage.messages[int(re.search(r"message=(\d+)", stage.page.url)[1])]  # type: ignore[index]
    stage.expect(
        lambda: number == chosen["id"] or stage.page.locator(FOCUSED).count() > 1, "the wrong message is selected"
    )
    stage.part("inspector-why").wait_for()
    source, _, target = stage.text("inspector-ends").partition("→")
    for said, component in ((source, chosen["source"]), (target, chosen["target"])):
        assert said.strip() and component.partition("/")[0] in said + component, (said, component)
    for part in ("inspector-why", "inspector-answer", "inspector-effects"):
        stage.expect(lambda part=part: stage.text(part).strip())
    stage.expect(lambda: chosen["label"] in stage.text("inspector-title"))
    _, event = stage.server.get(f"/api/event/{chosen['event']}")
    if event["fields"].get("body"):
        stage.part("inspector-body").wait_for()
        stage.expect(lambda: stage.part("inspector-body").locator("pre").inner_text().strip())
    for brief in event["causes"][:3]:
        stage.expect(
            lambda brief=brief: stage.part("inspector-why").locator(f"[data-event='{brief['event']}']").count() == 1
        )
    stage.save_screenshots("5-message")


def test_the_timeline_shows_the_past_and_returns_to_live(stage: Stage) -> None:
    stage.open()
    stage.advance(30)
    stage.apply(SMALL)
    stage.advance_until("the Pod is running", lambda: stage.run_all("small", 1))
    now_ns = stage.pause()
    bar = stage.part("time-bar")
    box = bar.bounding_box()
    middle = box["y"] + box["height"] / 2
    stage.page.mouse.move(box["x"] + box["width"] * 0.5, middle)
    stage.page.mouse.down()
    stage.page.mouse.move(box["x"] + box["width"] * 0.3, middle, steps=4)
    stage.page.mouse.up()
    stage.wait("an earlier time is shown", lambda: 0 < stage.now_ns() < now_ns)
    bar.focus()
    stage.page.keyboard.press("Home")
    stage.wait("the Pod does not exist yet", lambda: stage.pods("small") == [])
    stage.save_screenshots("5-past")
    stage.part("back-to-live").click()
    stage.wait("the Pod is running again", lambda: stage.run_all("small", 1))
    assert stage.now_ns() >= now_ns


def test_a_dropped_connection_is_reopened_without_losing_changes(stage: Stage) -> None:
    lines: list[WebSocketRoute] = []

    def carry(line: WebSocketRoute) -> None:
        if len(lines) in (1, 2):  # the first attempts after the drop fail
            lines.append(line)
            line.close(code=1012)
            return
        lines.append(line)
        line.connect_to_server()

    stage.page.route_web_socket(re.compile("/ws$"), carry)
    stage.open()
    stage.server.real_time()
    lines[0].close(code=1012)
    stage.wait("the lost connection is reported", lambda: stage.part("connection-lost").count())
    stage.save_screenshots("5-connection-lost")
    stage.server.post("/api/apply", {"text": SMALL})
    stage.wait("the connection is back", lambda: not stage.part("connection-lost").count())
    assert len(lines) == 4
    stage.advance_until("the Pod created meanwhile is running", lambda: stage.run_all("small", 1))


def test_language_theme_and_run_can_be_changed(stage: Stage) -> None:
    stage.open()
    ground = "() => getComputedStyle(document.body).backgroundColor"
    dark = stage.page.evaluate(ground)
    stage.part("language").click()
    stage.wait("the page is in Korean", lambda: "클러스터" in stage.text("view-cluster"))
    assert stage.appearance() == ("dark", "ko")
    stage.part("theme").click()
    stage.wait("the theme has changed", lambda: stage.page.evaluate(ground) != dark)
    stage.page.goto(f"{stage.server.address}/#/stage")
    stage.part("narration").wait_for()
    assert stage.appearance() == ("light", "ko"), "theme and language are remembered"
    stage.part("language").click()
    stage.wait("the page is in English", lambda: "Cluster" in stage.text("view-cluster"))
    assert stage.server.post("/api/run", {"seed": 9})[0] == 200
    stage.wait("the new run is shown", lambda: "seed 9" in stage.text("run-info"))
    stage.wait("the new run's cluster is drawn", lambda: stage.page.locator("[data-testid^='component-']").count() > 15)
