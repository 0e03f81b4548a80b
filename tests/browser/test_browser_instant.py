"""At a past time, lists and the inspector hide later events or say that they have not happened yet."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

# The last row of a list that has already happened at the time on the screen.
LAST = """
(name) => [...document.querySelectorAll(`[data-testid=${name}] [role=option]:not(.later)`)].at(-1)?.id
"""


def _last(stage: Stage, path: str) -> int:
    rows = stage.server.get(f"/api/{path}?at_ns={stage.now_ns()}")[1]["rows"]
    return int(rows[-1]["event"]) if rows else 0


def test_events_logs_and_responses_match_the_time_on_the_screen(stage: Stage) -> None:
    stage.open()
    stage.run_deployment()
    stage.pause()
    stage.go("events")
    stage.part("event").wait_for()
    stage.part("previous-milestone").click()
    stage.wait("the past is shown", lambda: stage.part("back-to-live").count() == 1)
    stage.wait("events match the time", lambda: stage.page.evaluate(LAST, "event") == f"event-{_last(stage, 'events')}")
    stage.part("events-tab-logs").click()
    stage.wait("logs match the time", lambda: stage.page.evaluate(LAST, "log") == f"log-{_last(stage, 'logs')}")

    stage.part("events-tab-list").click()
    stage.part("events-protocol-api").click()
    stage.part("events-text").fill("POST")
    rows = stage.part("event").get_by_role("option")
    stage.wait("the delayed filter applies", lambda: {"POST" in each for each in rows.all_inner_texts()} == {True})
    stage.wait("the list shows requests", lambda: (stage.page.evaluate(LAST, "event") or "").startswith("event-"))
    last = stage.at_rest(lambda: stage.page.evaluate(LAST, "event"))
    stage.page.locator(f"#{last}").click()
    stage.wait("the response has not happened yet", lambda: "has not happened yet" in stage.text("inspector-answer"))
    answer = stage.part("inspector-answer").locator("[data-event]").get_attribute("data-event")
    assert stage.server.get(f"/api/event/{answer}")[1]["t_ns"] > stage.now_ns()
    stage.save_screenshots("5-still-to-come")
