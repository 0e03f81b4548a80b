"""The page shows a sentence in the place of a view that an exercise or an exam has locked."""

import pytest
from browser_stage import Stage
from test_browser_exercises import type_line

pytestmark = pytest.mark.integration


def test_explain_counts_as_a_hint_and_an_exam_closes_it(stage: Stage) -> None:
    def go(place: str) -> None:
        stage.page.evaluate("place => (location.hash = place)", f"#/{place}")

    stage.page.goto(f"{stage.server.address}/?lang=en#/exercise/pending-pods")
    type_line(stage, "echo PRACTICE")
    go("explain")
    stage.expect(lambda: "counts as a hint" in stage.shown("closed-view"))
    stage.part("take-why").click()
    stage.part("closed-view").wait_for(state="detached")

    go("exercises/exam")
    stage.part("exam-begin").wait_for()
    stage.page.keyboard.press("Control+k")
    stage.part("finder").get_by_role("combobox").fill("Machines")
    view = stage.part("finder").get_by_role("option", name="Machines")
    stage.expect(view.count, "the view is offered before the exam")
    stage.part("exam-begin").dispatch_event("click")  # the exam begins behind the open search
    try:
        stage.expect(lambda: not view.count(), "the open search follows the exam")
        stage.part("finder").get_by_role("combobox").fill("Roll back")
        stage.expect(lambda: "Roll back a bad release" in stage.shown("finder"), "the exam's tasks are offered")
        for closed in ("Machines", "Make this Pod run"):
            stage.part("finder").get_by_role("combobox").fill(closed)
            stage.time.settle()
            offered = stage.part("finder").get_by_role("option", name=closed)
            stage.keeps(lambda offered=offered: not offered.count(), f"{closed} is not offered")
        stage.page.keyboard.press("Escape")
        stage.part("finder").wait_for(state="detached")
        for place in ("explain", "course", "exercise/pending-pods"):
            go(place)
            stage.expect(lambda: "An exam is in progress" in stage.shown("closed-view"), place)
    finally:
        go("exercises/exam")
        stage.page.reload()  # closes any dialog: an exam that went on would lock the server for all later tests
        stage.part("exam-end").click()
        stage.part("exam-end-yes").click()
    stage.part("exam-ended").wait_for()
    go("course")
    stage.part("closed-view").wait_for(state="detached")
