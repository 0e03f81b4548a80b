"""A class whose clusters run in the students' browsers."""

import json

import pytest
from browser_stage import Stage
from site_visits import until_kept

import classroom
from classroom import Member
from orrery.bench.large_class import CHOOSE_BROWSER
from orrery.teaching.exercises.hand_in import LONGEST_NS
from orrery.teaching.exercises.library import built_in_exercise

pytestmark = pytest.mark.integration
ANDROID = "Mozilla/5.0 (Android 10; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0"
FOUR_CORES_ON_HTTP = """
delete Navigator.prototype.deviceMemory;
Object.defineProperty(Navigator.prototype, 'hardwareConcurrency', {value: 4});
"""
# A tab that the system ends gets no events.
NO_LAST_EVENTS = """
for (const name of ['pagehide', 'visibilitychange']) addEventListener(name, (it) => it.stopImmediatePropagation(), true)
"""


@pytest.fixture(scope="module")
def server(tmp_path_factory, bundle):
    live = classroom.start(tmp_path_factory.mktemp("class"), "--in-browser")
    yield live
    live.close()


@pytest.fixture(scope="module")
def presenter(server):
    return Member(server, presents=True)


def student_at(chromium, server, address: str, script: str = CHOOSE_BROWSER, **options) -> Stage:
    """`script`: runs before the page."""
    context = chromium.new_context(locale="en-US", viewport={"width": 1280, "height": 720}, **options)
    context.add_init_script(script)
    student = Stage(context.new_page(), server, False)
    student.page.goto(f"{server.address}/{address}")
    return student


def type_line(student: Stage, line: str) -> None:
    student.page.locator("[data-testid=lab][aria-busy=false] [data-testid=terminal-tab] .ready").wait_for()
    student.page.locator("[data-testid=lab] .xterm").click()
    student.page.keyboard.type(f"{line}\n")


def row_of(presenter: Member) -> dict:
    return presenter.http.get("/api/roster").json()["exercises"][0]["rows"][-1]


def move(student: Stage, said: str) -> None:
    student.part("tools").click()
    student.page.locator("header [data-testid=move-cluster]").click()
    student.page.get_by_text(said).wait_for()


def test_an_exercise_runs_in_the_browser_moves_and_is_checked(chromium, server, presenter):
    student = student_at(chromium, server, "#/exercise/run-this-pod")
    pod = student.part("task").get_by_role("button").first.inner_text()
    type_line(student, f"kubectl label pod {pod} seen=yes")
    student.expect(lambda: "seen=yes" in student.shown("exercise-undo"))
    assert row_of(presenter)["is_in_browser"] and len(presenter.http.get("/api/branches").json()) == 1

    move(student, "now runs on the server")
    student.expect(lambda: row_of(presenter)["branch"] and "seen=yes" in student.shown("exercise-undo"))
    move(student, "now runs in this browser")
    until_kept(student)
    student.page.reload()
    type_line(student, f"kubectl set image pod/{pod} {pod}=nginx:1.27")
    student.wait("it is solved", lambda: "seen=yes" in student.shown("repair"))
    student.wait("it is checked", lambda: (row := row_of(presenter))["is_passed"] and not row["check"])
    student.part("all-exercises").first.click()
    student.expect(lambda: student.part("exercise-run-this-pod").get_attribute("data-state") == "passed")
    assert student.errors == []


def test_a_branch_of_ones_own_runs_in_the_browser_and_moves(chromium, server, presenter):
    def names() -> list[str]:
        return [each["name"] for each in presenter.http.get("/api/branches").json()]

    student = student_at(chromium, server, "#/stage")
    student.part("own-branch").click()
    student.part("own-branch-name").fill("Team Falcon")
    student.part("own-branch-go").click()
    student.part("run-deployment").click()
    student.wait("a Pod is drawn", student.page.locator("[data-testid^=pod-web]").count)
    assert "Team Falcon" not in names()
    move(student, "now runs on the server")
    student.expect(lambda: "Team Falcon" in names() and student.page.locator("[data-testid^=pod-web]").count())
    assert student.errors == []


def test_a_cluster_in_the_browser_is_closed_during_an_exam(chromium, server):
    student = student_at(chromium, server, "#/exercise/run-this-pod")
    student.part("task").wait_for()
    until_kept(student)
    practice = student.page.url
    student.page.goto(f"{server.address}/#/exercises/exam")
    student.part("exam-begin").click()
    student.part("exam-end").wait_for()
    student.page.goto(practice)
    student.expect(lambda: "own-" not in student.page.url and student.part("closed-view").count())
    student.keeps(lambda: not student.part("branches").count(), "no menu can open it without a connection")


def test_a_run_link_is_not_replayed_in_the_browser_during_an_exam(chromium, server, presenter):
    student = student_at(chromium, server, "#/exercises/exam")
    student.part("exam-begin").click()
    student.part("exam-end").wait_for()
    with student.page.expect_response("**/api/open") as answer:
        student.page.goto(f"{server.address}/?lang=en#run={presenter.http.get('/api/run').json()['code']}")
    assert answer.value.status == 403 and student.page.workers == []


def runs_on_the_server(student: Stage, presenter: Member) -> None:
    student.part("task").wait_for()
    assert row_of(presenter)["branch"] and not row_of(presenter)["is_in_browser"]


def test_the_presenter_sees_a_reported_goal_as_not_checked(chromium, server, presenter):
    attempt = {"exercise": "bad-rollout", "seed": 1, "epoch_s": 1, "inputs": [], "until_steps": 0}
    progress = {"met": [goal.id for goal in built_in_exercise("bad-rollout").goals], "passed_at": [1, 1, 1]}
    report = {"attempt": json.dumps(attempt | {"until_ns": LONGEST_NS}), "progress": json.dumps(progress)}
    told = Member(server).http.post("/api/browser/report", json={"holder": "laptop", "takes": True, "report": report})
    told.raise_for_status()
    context, cookies = chromium.new_context(), presenter.http.cookies.items()
    context.add_cookies([{"name": name, "value": value, "url": server.address} for name, value in cookies])
    desk = Stage(context.new_page(), server, False)
    desk.page.goto(f"{server.address}/?lang=en#/presenter")
    desk.part("roster").get_by_role("combobox").select_option("bad-rollout")
    desk.expect(lambda: desk.shown("roster-check") == "not checked yet" and "0 solved" in desk.shown("class-progress"))
    desk.expect(lambda: "1 more not checked" in desk.shown("class-progress") and "?" in desk.shown("roster-row"))
    assert desk.errors == []


@pytest.mark.parametrize("name", ["start.json", "pyodide.asm.wasm"])
def test_the_server_steps_in_for_a_browser_that_cannot_load_python(chromium, server, presenter, name):
    student = student_at(chromium, server, "#/exercises")
    student.page.context.route(f"**/{name}", lambda route: route.abort())
    student.part("exercise-run-this-pod").click()
    student.page.get_by_text(f"{name}: no connection").wait_for()
    runs_on_the_server(student, presenter)


def test_a_weak_phone_that_does_not_tell_its_memory_uses_the_server(chromium, server, presenter):
    student = student_at(chromium, server, "#/exercise/run-this-pod", FOUR_CORES_ON_HTTP, user_agent=ANDROID)
    runs_on_the_server(student, presenter)
    assert student.page.workers == []


def test_the_server_steps_in_after_the_system_has_ended_the_tab(chromium, server, presenter):
    student = student_at(chromium, server, "#/exercise/run-this-pod", NO_LAST_EVENTS)
    student.part("site-loading").wait_for()
    student.page.reload()
    student.page.get_by_text("probably because it ran out of memory").wait_for()
    runs_on_the_server(student, presenter)


def test_an_attempt_continues_on_the_server_after_the_system_has_ended_the_tab(chromium, server, presenter):
    student = student_at(chromium, server, "#/exercise/run-this-pod", f"{CHOOSE_BROWSER}; {NO_LAST_EVENTS}")
    pod = student.part("task").get_by_role("button").first.inner_text()
    with student.page.expect_response(lambda answer: "seen=yes" in (answer.request.post_data or "")):
        type_line(student, f"kubectl label pod {pod} seen=yes")
    student.page.reload()
    student.page.get_by_text("probably because it ran out of memory").wait_for()
    runs_on_the_server(student, presenter)
    student.expect(lambda: "seen=yes" in student.shown("exercise-undo") and student.page.workers == [])
