"""A lecturer loads a class list and holds an exam; a student enters their code on a phone."""

import re
from pathlib import Path

import pytest
from browser_stage import Stage
from live_server import ROOT
from playwright.sync_api import Browser, expect

import classroom

pytestmark = pytest.mark.integration

EXAM = """\
format: lesson/1
title: Midterm
exam: true
parts: [{title: Tasks, minutes: 30, steps: [{exercise: blocked-drain}]}]
"""
HELD = """\
format: exercise/1
id: held
title: Held
task: Label cp-1.
start: {cluster: small}
goals: [{id: has, text: It has the label, check: "'done' in objects['nodes/cp-1'].metadata.labels", holds: 4s}]
"""


def test_a_student_enters_their_code_and_the_lecturer_opens_and_closes_the_exam(chromium: Browser, tmp_path: Path):
    (tmp_path / "exam.yaml").write_text(EXAM)
    (tmp_path / "list.csv").write_text("학번;이름\n0071;김하나\n0072;Bo O'Neil\n", encoding="cp949")
    server = classroom.start(tmp_path, "--lesson", str(tmp_path / "exam.yaml"))
    laptop = chromium.new_context(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
    phone = chromium.new_page(viewport={"width": 390, "height": 844}, reduced_motion="reduce")
    try:
        desk = laptop.new_page()
        secret = {"secret": classroom.secret_of(server)}
        assert laptop.request.post(f"{server.address}/api/access/presenter", data=secret).ok
        desk.goto(f"{server.address}/?lang=en#/presenter")
        desk.get_by_test_id("class-list-file").set_input_files(tmp_path / "list.csv")
        with desk.expect_download() as saved:
            desk.get_by_test_id("codes-csv").click()
        code = saved.value.path().read_text(encoding="utf-8-sig").splitlines()[1].removeprefix("'0071,김하나,")

        phone.goto(f"{server.address}/?lang=ko#/exercises")
        phone.locator("a.button[data-testid^=exam-]").first.click()
        phone.get_by_test_id("enter-code").click()
        phone.get_by_test_id("code").fill("wrong")
        phone.get_by_test_id("code-go").click()
        expect(phone.get_by_test_id("code-dialog")).to_contain_text("이 수업의 코드가 아닙니다")
        phone.get_by_test_id("code").fill(code.lower())
        phone.get_by_test_id("code-go").click()
        expect(phone.get_by_test_id("signed-in")).to_contain_text("0071 김하나")
        expect(phone.get_by_test_id("exam-not-open")).to_be_visible()

        desk.get_by_test_id("exam-toggle").first.click()
        phone.get_by_test_id("exam-begin").click()
        expect(desk.get_by_test_id("exam-count")).to_have_text("1 started · 1 still working")
        desk.get_by_test_id("exam-count").click()
        expect(desk.get_by_test_id("class-list")).to_contain_text(code)
        assert Stage(desk, server, False).violations() == []
        desk.get_by_test_id("exam-toggle").first.click()
        desk.get_by_test_id("class-yes").click()
        expect(phone.get_by_test_id("exam-ended")).to_be_visible()
        phone.get_by_test_id("sign-out").click()
        phone.get_by_test_id("sign-out-yes").click()
        expect(phone.get_by_test_id("enter-code")).to_be_visible()
        expect(desk.get_by_test_id("exams")).to_contain_text("0071 김하나")
        with desk.expect_download() as saved:
            desk.get_by_test_id("points-csv").click()
        assert "'0071,김하나,Midterm,0,3" in saved.value.path().read_text(encoding="utf-8-sig")

        (tmp_path / "shorter.csv").write_text("id,name\n71,김하나\n", encoding="utf-8")
        desk.get_by_test_id("class-list-file").set_input_files(tmp_path / "shorter.csv")
        dropped = desk.get_by_test_id("class-dropped")
        expect(dropped).to_contain_text("1 student from the previous list (0072 Bo O'Neil)")
    finally:
        laptop.close()
        phone.close()
        server.close()


def test_a_vote_counts_once_its_student_has_entered_the_code(chromium: Browser, tmp_path: Path):
    (tmp_path / "list.csv").write_text("id,name\n0071,김하나\n", encoding="utf-8")
    server = classroom.start(tmp_path, "--lesson", str(ROOT / "tests" / "compat" / "94ab0748" / "week.yaml"))
    laptop = chromium.new_context(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
    phone = chromium.new_page(viewport={"width": 390, "height": 844}, reduced_motion="reduce")
    try:
        secret = {"secret": classroom.secret_of(server)}
        assert laptop.request.post(f"{server.address}/api/access/presenter", data=secret).ok
        desk = laptop.new_page()
        desk.goto(f"{server.address}/?lang=en#/presenter")
        desk.get_by_test_id("class-list-file").set_input_files(tmp_path / "list.csv")
        with desk.expect_download() as saved:
            desk.get_by_test_id("codes-csv").click()
        code = saved.value.path().read_text(encoding="utf-8-sig").split(",")[-1].strip()
        presenter = classroom.Member(server, presents=True)
        presenter.send("start", id=presenter.http.get("/api/lessons").json()["lessons"][0]["id"])
        presenter.arrive(0)
        presenter.send("next")
        presenter.arrive(1)

        phone.goto(f"{server.address}/?lang=ko")
        phone.get_by_test_id("vote-1").click()
        phone.get_by_test_id("code").fill(code)
        phone.get_by_test_id("code-go").click()
        expect(phone.get_by_test_id("option-1")).to_have_attribute("data-own", "true")
        expect(desk.get_by_test_id("desk-votes")).to_contain_text("1 vote")

        with chromium.new_page(reduced_motion="reduce") as tablet:
            tablet.goto(server.address)
            tablet.get_by_test_id("vote-0").click()
            tablet.get_by_test_id("code").fill(code)
            tablet.get_by_test_id("code-go").click()
            expect(tablet.get_by_test_id("option-0")).to_have_attribute("data-own", "true")
        phone.evaluate("dispatchEvent(new Event('focus'))")
        expect(phone.get_by_test_id("option-0")).to_have_attribute("data-own", "true")
        expect(desk.get_by_test_id("desk-votes")).to_contain_text("1 vote")

        desk.get_by_test_id("vote-reset").click()
        expect(desk.get_by_test_id("desk-votes")).to_contain_text("1 vote")
        desk.get_by_test_id("vote-reset-yes").click()
        expect(desk.get_by_test_id("desk-votes")).to_contain_text("0 votes")
    finally:
        laptop.close()
        phone.close()
        server.close()


def test_a_student_gets_back_to_their_task_after_a_new_code_and_sees_it_solved(chromium: Browser, tmp_path: Path):
    (tmp_path / "held.yaml").write_text(HELD)
    server = classroom.start(tmp_path, "--lesson", str(tmp_path / "held.yaml"))
    page = chromium.new_page(viewport={"width": 1280, "height": 720}, reduced_motion="reduce", locale="en-US")

    def enter(listed) -> None:
        page.get_by_test_id("code").fill(listed.raise_for_status().json()["students"][0]["code"])
        with page.expect_navigation():
            page.get_by_test_id("code-go").click()
        page.get_by_test_id("lab").wait_for()

    try:
        presenter = classroom.Member(server, presents=True).http
        listed = presenter.post("/api/class/list", content="id,name\n0071,Hana\n")
        page.goto(f"{server.address}/#/exercise/held")
        enter(listed)
        expect(page).to_have_url(re.compile("branch="))
        with chromium.new_page() as other:
            other.goto(page.url)
            expect(other.get_by_test_id("code-dialog")).to_be_visible()
            expect(other).to_have_url(f"{server.address}/#/exercise/held")

        enter(presenter.post("/api/class/code", json={"student_id": "0071"}))
        expect(page.locator(".xterm-rows")).to_contain_text("root@cp-1")
        page.locator(".xterm").click()
        page.keyboard.type("kubectl label node cp-1 done=yes\n")
        expect(page.locator(".xterm-rows")).to_contain_text("labeled")
        page.get_by_test_id("all-exercises").click()
        expect(page.get_by_test_id("exercise-held")).to_have_attribute("data-state", "passed")
    finally:
        page.close()
        server.close()
