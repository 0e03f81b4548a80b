"""A run or a lesson as one HTML file, opened from the disk without a network."""

import json
from functools import partial
from pathlib import Path

import pytest
from browser_stage import Stage
from other_browsers import END, firefox, webkit
from playwright.sync_api import Browser
from saved_files import opened, save
from waiting import until

import classroom
from orrery.teaching.scenes import SCENES

pytestmark = pytest.mark.integration

CLOCK = "Number(document.querySelector('[data-testid=clock]')?.dataset.ns ?? 0)"
MARKUP = "</script><img src=x onerror=alert(1)><!--"
POD = json.dumps({
    "apiVersion": "v1", "kind": "Pod", "metadata": {"name": "solo", "annotations": {"note": MARKUP}},
    "spec": {"containers": [{"name": "web", "image": "nginx:1.27"}]},
})
LESSON = f"""\
format: lesson/1
title: "{MARKUP}"
parts:
- title: Pods
  minutes: 2
  steps:
  - start: {{cluster: small}}
    do: [{{run: kubectl run a --image=nginx:1.27}}, {{wait: apps.a.ready == 1}}]
    say: {{en: A Pod runs., ko: Pod가 실행됩니다.}}
    notes: A private note.
  - question:
      ask: Does it survive?
      options:
      - text: "no"
        right: apps.a.running == 0
        why: The kubelet keeps it.
        instead: {{say: It stops., do: [{{fault: crash-host, host: "worker-*"}}]}}
      - {{text: "yes", right: apps.a.running == 1}}
    do: [{{fault: crash-host, host: "cp-*"}}, {{wait: 2s}}]
    say: It survives.
- title: Table
  minutes: 1
  steps:
  - start: {{cluster: small}}
    say: What works?
    table:
      title: Down
      rows: [{{title: etcd, do: [{{fault: crash-process, component: "*/etcd"}}]}}]
      columns: [{{title: leader, check: "leaders.etcd != ''"}}, {{title: always, check: 1 == 1}}]
"""


def test_a_run_plays_from_its_file_and_can_be_inspected(stage: Stage, chromium: Browser, tmp_path: Path) -> None:
    stage.open()
    stage.server.real_time(5)
    assert stage.server.post("/api/apply", {"text": POD})[0] == 200
    stage.expect(lambda: stage.run_all("solo", 1))
    stage.pause()
    message = next(each for each in stage.messages.values() if each["label"] == "POST pods solo")
    stage.part("share").click()
    digest = stage.text("share-digest")
    path = save(stage, "share-page", tmp_path)
    assert path.stat().st_size < 5_000_000 and "onerror" not in path.read_text()

    file = opened(chromium, path, held=True)
    began_ns = file.wait("the clock is shown", lambda: file.part("clock").count() and file.now_ns())
    file.expect(lambda: file.now_ns() > began_ns, "it plays by itself")
    file.time.release()
    file.page.keyboard.press("End")
    file.go("stage")
    file.part("pod-solo").click()
    file.part("object-yaml").locator("summary").click()
    file.expect(lambda: MARKUP in file.shown("object-yaml"))
    file.page.evaluate("(id) => location.hash = `#/stage?event=${id}`", message["event"])
    file.expect(lambda: MARKUP in file.shown("inspector-body"))
    file.expect(lambda: not any(file.part(name).is_visible() for name in ("run-deployment", "faults", "view-terminal")))
    file.part("saved-badge").click()
    with file.page.expect_download() as document:
        file.part("saved-document").click()
    assert json.loads(document.value.path().read_text())["digest"] == digest
    assert file.errors == []
    file.page.context.set_offline(False)
    asks = "(url) => fetch(url, {mode: 'no-cors'}).then(() => true, () => false)"
    has_reached = file.page.evaluate(asks, f"{stage.server.address}/healthz")
    assert not has_reached, "its policy forbids the network"

    (tmp_path / "cut.html").write_bytes(path.read_bytes()[:-5000])
    opened(chromium, tmp_path / "cut.html").page.get_by_text("This file cannot be read").wait_for()


def test_firefox_and_webkit_play_a_saved_run_from_the_disk(stage: Stage, tmp_path: Path) -> None:
    stage.open()
    assert stage.server.post("/api/apply", {"text": POD})[0] == 200
    stage.advance_until("the Pod runs", lambda: stage.run_all("solo", 1), 3)
    stage.pause()
    stage.part("share").click()
    path = save(stage, "share-page", tmp_path)
    stage.page.close()
    for browser in (firefox, webkit):
        (folder := tmp_path / browser.__name__).mkdir()
        with browser(folder) as window:
            window.open(path.as_uri())
            began_ns = window.wait(CLOCK)
            window.wait(f"{CLOCK} > {began_ns}")
            window.press(END)
            window.read("location.hash = '#/stage'")
            window.wait("document.querySelector('[data-testid=pod-solo]')?.innerText.includes('Running')")
            window.click("[data-testid=pod-solo]")
            window.wait("/scheduler/i.test(document.querySelector('[data-testid=why]')?.innerText)")


def test_the_captions_of_a_scene_play_and_can_be_stepped(stage: Stage, chromium: Browser, tmp_path: Path) -> None:
    stage.open()
    branch = stage.server.post("/api/scene", {"id": "rest-api", "presented": True})[1]["id"]
    for number in range(SCENES["rest-api"].captions):
        if number:
            stage.server.post(f"/api/scene/next?branch={branch}", {})
        stage.page.locator(f'[data-testid=scene][data-step="{number}"][data-waits=true]').wait_for()
    last = stage.at_rest(lambda: stage.text("scene-say"))
    stage.part("share").click()
    file = opened(chromium, save(stage, "share-page", tmp_path))

    def step() -> int:
        return int(file.part("scene").get_attribute("data-step") or 0)

    file.wait("the first caption stays", lambda: file.part("scene").get_attribute("data-waits") == "true")
    file.keeps(lambda: step() == 0, "it can be read", 1500)
    file.wait("the next one follows", lambda: step() == 1)
    file.wait("the clicker reaches the end", lambda: file.shown("scene-say") == last or file.page.keyboard.press(
        "PageDown"))
    before = step()
    file.page.keyboard.press("PageUp")
    file.expect(lambda: step() == before - 1)
    assert file.errors == []


def test_a_lesson_is_taught_from_its_file(stage: Stage, chromium: Browser, tmp_path: Path) -> None:
    lesson = stage.server.post("/api/lessons", {"text": LESSON})[1]["id"]
    stage.open()
    stage.go("scenes")
    file = opened(chromium, save(stage, f"save-{lesson}", tmp_path))
    assert file.page.title() == MARKUP

    def arrive(caption: str, key: str = "") -> None:
        if key:
            file.page.keyboard.press(key)
        waits = partial(file.part("scene").get_attribute, "data-waits")
        file.wait(caption, lambda: (file.shown("scene-say"), waits()) == (caption, "true"))

    file.part("saved-teach").click()
    arrive("A Pod runs.")
    with file.page.expect_popup() as popup:
        file.page.keyboard.press("w")
    desk = popup.value
    file.expect(lambda: desk.get_by_test_id("desk-notes").inner_text() == "A private note.")
    desk.keyboard.press("PageDown")
    arrive("Does it survive?")
    file.keeps(lambda: file.part("option-1").get_attribute("data-right") is None, "the answer is not shown yet")
    desk.locator("[data-hands]").first.fill("7")
    file.expect(lambda: "7 votes" in desk.get_by_test_id("desk-votes").inner_text())
    file.page.keyboard.press("PageDown")
    file.expect(lambda: file.shown("votes-0-0").strip() == "7")
    arrive("It survives.", "PageDown")
    file.expect(lambda: file.part("option-1").get_attribute("data-right") == "true")
    file.expect(lambda: "keeps it" in file.text("option-0"))
    desk.get_by_role("button", name="When would this be right?").click()
    arrive("It stops.")
    arrive("It survives.", "PageDown")
    arrive("What works?", "PageDown")
    file.page.keyboard.press("PageDown")
    file.expect(lambda: [each.get_attribute("data-result") for each in file.part("row-0").locator("td").all()] == [
        "false", "true"])
    arrive("It survives.", "PageUp")
    arrive("Does it survive?", "PageUp")
    arrive("A Pod runs.", "PageUp")
    arrive("Pod가 실행됩니다.", "l")
    assert file.errors == []


def test_a_viewer_of_a_class_saves_the_run(chromium: Browser, tmp_path: Path) -> None:
    server = classroom.start(tmp_path)
    try:
        viewer = Stage(chromium.new_page(locale="en-US"), server, False)
        viewer.page.goto(f"{server.address}/?lang=en#/stage")  # `open` would move the clock, which a viewer may not
        viewer.expect(lambda: viewer.page.locator("main [data-component]").count() > 15)
        viewer.part("share").click()
        file = opened(chromium, save(viewer, "share-page", tmp_path))
        file.expect(lambda: file.page.locator("main [data-component]").count() > 5)
        http = classroom.Member(server).http
        answers = until(lambda: http.post("/api/answers", json={"paths": ["/run/file"]}).json())
        assert answers[0][0] == 404, "the bulk route is no way around the rules for a run's document"
        assert file.errors == []
    finally:
        server.close()
