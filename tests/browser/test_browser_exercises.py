"""Exercises: a student solves one, and the presenter sees the class's progress."""

import re
from pathlib import Path

import pytest
from browser_stage import Stage
from live_server import LiveServer
from playwright.sync_api import Browser

pytestmark = pytest.mark.integration


def begin(student: Stage) -> str:
    """Opens the first exercise from the list, and returns the name of its Pod."""
    student.page.goto(f"{student.server.address}/?lang=en#/exercises")
    student.part("exercise-run-this-pod").click()
    pod: str = student.part("task").get_by_role("button").first.inner_text()
    return pod


def type_line(student: Stage, line: str) -> None:
    student.page.locator("[data-testid=lab][aria-busy=false] [data-testid=terminal-tab] .ready").wait_for()
    student.page.keyboard.type(f"{line}\n")


def test_a_student_solves_an_exercise_with_a_hint_and_an_undo(stage: Stage) -> None:
    pod = begin(stage)
    stage.expect(lambda: "nginx:1.277" in stage.shown("found"))
    stage.part("next-hint").click()
    stage.expect(lambda: f"kubectl describe pod {pod}" in stage.shown("hint"))
    type_line(stage, f"kubectl delete pod {pod}")
    stage.expect(lambda: "kubectl delete pod" in stage.shown("exercise-undo"))
    stage.expect(lambda: "nginx:1.277" not in stage.shown("found"))
    stage.part("exercise-undo").click()
    stage.expect(lambda: "nginx:1.277" in stage.shown("found"), "the Pod is back")

    stage.part("exercise-pictures").click()
    stage.expect(lambda: stage.part("speed-mode").is_visible() and not stage.part("heal-all").is_visible())
    stage.part("exercise-back").click()
    stage.page.reload()
    type_line(stage, f"kubectl set image pod/{pod} {pod}=nginx:1.27")
    stage.part("exercise-wait").click()
    stage.expect(lambda: "1 hint used" in stage.shown("debrief"))
    stage.expect(lambda: "kubectl set image" in stage.shown("repair") and "kubectl delete" not in stage.shown("repair"))
    stage.expect(lambda: "Met: The Pod" in stage.part("goal-news").text_content())
    stage.part("all-exercises").first.click()
    stage.expect(lambda: stage.part("exercise-run-this-pod").get_attribute("data-state") == "passed")


def test_the_presenter_shows_a_students_cluster_without_the_name(chromium: Browser, tmp_path: Path) -> None:
    server = LiveServer(tmp_path, "--class", "--host", "127.0.0.1")
    try:
        student = Stage(chromium.new_page(), server, False)
        begin(student)
        student.part("exercise-more").click()
        student.part("hand-in").click()
        student.part("hand-in-name").fill("Team Falcon")
        with student.page.expect_download() as saved:
            student.part("hand-in-file").click()
        assert saved.value.suggested_filename == "Team-Falcon.hand-in.json"

        presenter = chromium.new_context()
        projector, desk = (Stage(presenter.new_page(), server, False) for _ in range(2))
        secret = re.findall(r"#present=([\w-]+)", server.log.read_text())[-1]
        projector.page.goto(f"{server.address}/?lang=en#present={secret}")
        projector.part("invite").wait_for()
        desk.page.goto(f"{server.address}/?lang=en#/presenter")
        desk.expect(lambda: "Team Falcon" in desk.shown("roster-row") and "0/1" in desk.shown("class-goal-runs"))
        desk.expect(desk.part("class-progress").is_visible)

        desk.part("roster-show").click()
        projector.expect(lambda: "Make this Pod run" in projector.shown("exercise-bar"))
        assert "Falcon" not in projector.page.content()
        desk.part("roster-back").click()
        projector.expect(lambda: projector.part("invite").is_visible() and not projector.part("exercise-bar").count())
        assert student.errors == projector.errors == desk.errors == []
    finally:
        server.close()


def test_back_and_forward_leave_and_reopen_an_exercise(stage):
    pod = begin(stage)
    stage.page.go_back()
    stage.part("exercise-run-this-pod").wait_for()
    stage.page.go_forward()
    stage.expect(lambda: pod in stage.shown("task"))
