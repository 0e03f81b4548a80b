"""Lessons as a class sees them, at ten frames a second; and the ways to teach one to its end."""

import gzip
import json
import shutil
from pathlib import Path

import httpx
import pytest
from browser_stage import Stage
from playwright.sync_api import expect
from scene_frames import open_page, page_through
from static_host import hosted

import classroom
from orrery.cli.application import run as orrery

pytestmark = pytest.mark.integration

FILM = Path(__file__).with_name("film.js").read_text()
SMALL = str(Path(__file__).parents[1] / "classroom" / "transcripts" / "lesson.yaml")
FRAMES_PLAYING, FRAMES_AT_END = 12, 3  # of each step, before and after it is skipped to its end
# Steps whose picture is too crowded to keep room for all its frames, or has a Pod that moves to its node.
MOST_SHIFTS = {"lecture": 1, "scheduling": 3}


def faults_in(film, server, lesson):
    """A frame must have its step's recording, view and caption."""
    script = server.get(f"/api/lesson/script?id={lesson}")[1]
    faults = sorted(set(film["faults"]))
    for at, step in enumerate(script["steps"]):
        name = f"{script['sections'][step['section']]['key']}/{step['number']}"
        file = httpx.get(f"{server.address}/api/prepared/{name}", trust_env=False)
        view = json.loads(gzip.decompress(file.content))["show"]["view"] or "stage"
        captions = {step["caption"]["en"], step["question"] and step["question"]["ask"]["en"]}
        for caption, prepared, address in {tuple(each) for each in film["steps"][str(at)]}:
            if caption not in captions or prepared != name or (address.removeprefix("#/") or "overview") != view:
                faults.append(f"step {at + 1}: '{caption}' with {prepared} at {address}")
    return faults


def take(page, frames):
    page.wait_for_function("(last) => window.film.frames >= last", arg=page.evaluate("window.film.frames") + frames)


def filmed(chromium, server, lesson):
    """The page keeps its real clock: the server times a class's step, and a page must not end it sooner."""
    page = open_page(chromium)
    page.emulate_media(reduced_motion="no-preference")
    page.goto(f"{server.address}/?lang=en#/teach/{lesson}")
    page.evaluate(FILM)
    for _ in page_through(page, lambda: take(page, FRAMES_PLAYING)):
        take(page, FRAMES_AT_END)
    film = page.evaluate("window.film")
    page.close()
    return film


@pytest.mark.parametrize("lesson", ["scene-first-deployment", "lecture", "raft", "scheduling"])
def test_no_frame_is_empty_or_has_the_picture_of_another_step(chromium, live_server, lesson):
    live_server.begin_again()
    film = filmed(chromium, live_server, lesson)
    assert faults_in(film, live_server, lesson) == [] and film["frames"] > 3 * len(film["steps"])
    assert len(film.get("shifts", ())) <= MOST_SHIFTS.get(lesson, 0), film["shifts"]
    film["steps"]["0"] += film["steps"]["1"][:1]
    assert len(faults_in(film, live_server, lesson)) == 1, "the check finds a frame of the next step"


def to_its_end(page):
    for _ in page_through(page):
        pass
    page.keyboard.press("PageDown")
    page.get_by_test_id("lesson-over").wait_for()


def test_a_lesson_is_exported_as_a_handout_and_as_a_file_that_plays(chromium, tmp_path):
    seed = ["--seed", "7"]
    assert orrery(["lesson", "export", SMALL, str(tmp_path / "out.html"), "--handout", "--lang", "ko", *seed]) == 0
    handout = (tmp_path / "out.html").read_text()
    assert handout.count("<img") == 4 and "worker-1" in handout and 'lang="ko"' in handout
    assert handout.index("What works?") < handout.index("The kubelet keeps it."), "the answers are at the end"
    assert orrery(["lesson", "export", SMALL, str(tmp_path / "out.html"), *seed]) == 0
    page = open_page(chromium)
    page.goto((tmp_path / "out.html").as_uri())
    page.get_by_test_id("saved-teach").click()
    to_its_end(page)


def test_the_lecture_is_taught_to_a_phone_through_a_crash(chromium, tmp_path):
    server = classroom.start(tmp_path)
    try:
        page, phone = open_page(chromium), open_page(chromium, (390, 844))
        page.goto(f"{server.address}/?lang=en#present={classroom.secret_of(server)}")
        page.get_by_test_id("view-scenes").click()
        page.get_by_test_id("teach-lecture").click()
        phone.goto(f"{server.address}/?lang=en")
        for step in page_through(page):
            expect(phone.get_by_test_id("scene-say")).to_have_text(page.get_by_test_id("scene-say").inner_text())
            if step != 11:
                continue
            phone.get_by_test_id("vote-1").click()
            expect(page.get_by_test_id("vote-count")).to_contain_text("1 vote")
            server.process.kill()
            server.process.wait()
            server = classroom.start(tmp_path, earlier=server)
            page.goto(f"{server.address}/?lang=en&again#present={classroom.secret_of(server)}")
            expect(page.get_by_test_id("vote-count")).to_contain_text("1 vote")
            page.keyboard.press("PageDown")
            expect(phone.get_by_test_id("votes-1-0")).to_contain_text("1")
    finally:
        server.close()


def test_the_lecture_is_studied_alone_on_a_site_and_from_a_file(chromium, tmp_path, bundle):
    assert orrery(["site", str(tmp_path / "site"), "--seed", "7", "--prepare", "lecture"]) == 0
    assert orrery(["lesson", "export", "lecture", str(tmp_path / "lecture.html"), "--seed", "7"]) == 0
    for python in (tmp_path / "site").glob("files-*/pyodide"):
        shutil.rmtree(python)
    server = classroom.start(tmp_path)
    try:
        with hosted(tmp_path / "site") as site:
            for address in (f"{server.address}/#/study/lecture", f"{site}#/teach/lecture", ""):
                stage = Stage(open_page(chromium), None, False)
                stage.page.goto(address or (tmp_path / "lecture.html").as_uri())
                if not address:
                    stage.part("saved-teach").click()
                to_its_end(stage.page)
                assert address.startswith(site) or stage.errors == []
                stage.page.close()
    finally:
        server.close()
