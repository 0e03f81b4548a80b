"""Students share a computer. Signing out loses none of their work, and leaves nothing of it in the browser."""

import json

import pytest
from browser_stage import Stage
from playwright.sync_api import Page, expect
from site_visits import until_kept
from waiting import until

import classroom
from classroom import Member
from orrery.bench.large_class import CHOOSE_BROWSER

pytestmark = pytest.mark.integration

EXERCISE = """\
format: exercise/1
id: label
title: Label
task: Label cp-1.
start: {cluster: small}
goals: [{id: has, text: It has the label, check: "'done' in objects['nodes/cp-1'].metadata.labels"}]
"""
PROGRESS = {"format": "progress/1", "done": ["hanas-chapter"], "missed": []}
STORED = "async () => JSON.stringify([{...localStorage}, {...sessionStorage}, await indexedDB.databases()])"


@pytest.fixture
def server_options() -> list[str]:
    return []


@pytest.fixture
def server(tmp_path, bundle, server_options):
    (tmp_path / "label.yaml").write_text(EXERCISE)
    live = classroom.start(tmp_path, *server_options, "--lesson", str(tmp_path / "label.yaml"))
    yield live
    live.close()


@pytest.fixture
def presenter(server):
    return Member(server, presents=True).http


@pytest.fixture
def codes(presenter) -> list[str]:
    listed = presenter.post("/api/class/list", content="id,name\n71,Hana\n72,Bo\n73,Chi\n").raise_for_status()
    return [each["code"] for each in listed.json()["students"]]


def computer(chromium, server, code: str, script: str = "") -> Page:
    context = chromium.new_context(locale="en-US", viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
    context.add_init_script(script)
    page = context.new_page()
    page.goto(f"{server.address}/#/exercises")
    page.get_by_test_id("enter-code").click()
    enter(page, code)
    return page


def enter(page: Page, code: str) -> None:
    page.get_by_test_id("code").fill(code)
    with page.expect_navigation():
        page.get_by_test_id("code-go").click()
    expect(page.get_by_test_id("signed-in")).to_be_visible()


def type_in_exercise(page: Page, line: str, answer: str) -> None:
    page.evaluate("location.hash = '#/exercise/label'")
    page.locator("[data-testid=lab][aria-busy=false] [data-testid=terminal-tab] .ready").wait_for()
    page.locator("[data-testid=lab] .xterm").click()
    page.keyboard.type(f"{line}\n")
    expect(page.locator(".xterm-rows")).to_contain_text(answer)


def saved(page: Page, name: str) -> str:
    with page.expect_download() as download:
        page.get_by_test_id(f"save-{name}").click()
    return download.value.path().read_text("utf-8")


def new_code(presenter, student_id: str) -> str:
    students = presenter.post("/api/class/code", json={"student_id": student_id}).json()["students"]
    return next(each["code"] for each in students if each["student_id"] == student_id)


def test_the_next_student_finds_nothing_in_any_tab(chromium, server, presenter, codes):
    page = computer(chromium, server, codes[0])
    page.evaluate("text => localStorage['orrery-course'] = text", json.dumps(PROGRESS))
    page.evaluate("localStorage['a-key-added-later'] = 'Hana'; localStorage['orrery-drawer'] = '0.42'")
    page.reload()
    terminal, away, manual = (page.context.new_page() for _ in range(3))
    for tab, path, name in ((terminal, "#/exercises", "pod"), (away, "#/exercises", "old"), (manual, "manual/", "job")):
        tab.goto(f"{server.address}/{path}")
        tab.evaluate("name => sessionStorage['orrery-drafts'] = JSON.stringify([[name, `hanas-${name}`]])", name)
    away.goto(f"{server.address}/healthz")
    terminal.get_by_test_id("signed-in").wait_for()
    type_in_exercise(terminal, "echo hanas-$((6 * 7))", "hanas-42")
    terminal.evaluate("delete localStorage['orrery-terminal']")  # as in an exam, only the tab's memory has the command
    terminal.get_by_test_id("tools").click()
    terminal.get_by_test_id("paste-yaml").click()
    terminal.get_by_test_id("yaml-text").fill("hanas-yaml")

    page.bring_to_front()
    page.get_by_test_id("sign-out").click()
    expect(page.get_by_test_id("sign-out-yes")).to_be_enabled()
    assert json.loads(saved(page, "orrery-progress.json")) == PROGRESS
    parts = ("Commands =====\necho hanas-", "pod =====\nhanas-pod", "job =====\nhanas-job", "JSON =====\nhanas-yaml")
    until(lambda: all(map(saved(page, "orrery-texts.txt").count, parts)))
    page.route("**/api/access/leave", lambda route: route.abort(), times=1)
    page.get_by_test_id("sign-out-yes").click()
    expect(page.get_by_test_id("not-signed-out")).to_be_visible()
    assert "hanas-chapter" in page.evaluate(STORED)

    page.get_by_test_id("sign-out-yes").click()
    away.go_back()
    for tab in (page, terminal, away):
        expect(tab.get_by_test_id("enter-code")).to_be_visible()
        assert "hana" not in (tab.evaluate(STORED) + tab.content()).lower()
    until(lambda: "hana" not in manual.evaluate(STORED).lower())
    for tab in (terminal, away, manual):
        tab.close()
    assert page.evaluate("localStorage['orrery-drawer']") == "0.42"

    # A new code locks the page. Its student keeps the work, and any other student does not get it.
    page.get_by_test_id("enter-code").click()
    enter(page, codes[1])
    page.evaluate("localStorage['orrery-terminal'] = JSON.stringify(['echo bos-command'])")
    for code, is_kept in ((lambda new: new, True), (lambda _: codes[0], False)):
        new = new_code(presenter, "72")
        expect(page.get_by_test_id("code-dialog")).to_contain_text("You were signed out")
        page.keyboard.press("Escape")
        expect(page.get_by_test_id("exercises-view")).to_be_hidden()
        expect(page.locator("[data-testid^=save-orrery]")).to_have_count(0)
        enter(page, code(new))
        assert ("bos-command" in page.evaluate(STORED)) == is_kept


@pytest.mark.parametrize("server_options", [["--in-browser"]], ids=["in-browser"])
def test_work_in_the_browsers_cluster_is_sent_before_it_is_removed(chromium, server, presenter, codes):
    def is_passed() -> bool:
        rows = (row for each in presenter.get("/api/roster").json()["exercises"] for row in each["rows"])
        return any(row["name"] == "Chi" and (row["met"] or row["claimed"]) for row in rows)

    page = computer(chromium, server, codes[2], CHOOSE_BROWSER)
    type_in_exercise(page, "echo $((6 * 7))", "42")
    page.route("**/api/browser/report", lambda route: route.abort())
    type_in_exercise(page, "kubectl label node cp-1 done=yes", "labeled")
    page.get_by_test_id("debrief").wait_for()
    page.get_by_test_id("all-exercises").first.click()
    until_kept(Stage(page, server, False))

    code = new_code(presenter, "73")
    page.get_by_test_id("code-dialog").wait_for()
    page.reload()
    enter(page, code)
    page.get_by_test_id("sign-out").click()
    expect(page.get_by_test_id("not-sent")).to_be_visible()
    assert "done=yes" in saved(page, "orrery.hand-in.json")
    assert not is_passed() and page.evaluate("indexedDB.databases()")

    page.unroute("**/api/browser/report")
    page.get_by_test_id("send-again").click()
    page.get_by_test_id("sign-out-yes").click()
    expect(page.get_by_test_id("enter-code")).to_be_visible()
    assert is_passed() and page.evaluate("indexedDB.databases()") == []
