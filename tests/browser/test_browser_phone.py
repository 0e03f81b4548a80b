"""The page on a phone in a classroom's network: without a clipboard, and with a storage that throws."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from browser_stage import VIEWS, Stage
from live_server import LiveServer, PageApi
from playwright.sync_api import Browser
from scene_frames import arrive

pytestmark = pytest.mark.integration

MEASURES = (Path(__file__).parent / "phone_measures.js").read_text()
RESTRICTED = """
delete Navigator.prototype.clipboard;
delete Crypto.prototype.randomUUID;
for (const name of ['localStorage', 'sessionStorage'])
  Object.defineProperty(window, name, {get() { throw new DOMException('denied', 'SecurityError'); }});
"""
NOTE_GLIDES = """() => {
  window.glides = [];
  const { animate } = Element.prototype;
  Element.prototype.animate = function (frames, options) {
    if (options?.id === 'glide') glides.push(...Object.keys(frames[0]).filter((key) => key !== 'offset'));
    return animate.call(this, frames, options);
  };
}"""


@contextmanager
def phone_of(chromium: Browser, server: PageApi) -> Iterator[Stage]:
    size = {"width": 390, "height": 844}
    page = chromium.new_page(viewport=size, is_mobile=True, has_touch=True, reduced_motion="reduce", locale="en-US")
    page.add_init_script(RESTRICTED)
    phone = Stage(page, server, False)
    try:
        page.goto(server.address)
        phone.part("overview").wait_for()
        yield phone
        assert phone.errors == []
    finally:
        page.close()


def faults(phone: Stage, where: str) -> list[str]:
    return [f"{where}: {line}" for line in phone.at_rest(lambda: phone.page.evaluate(MEASURES))]


def test_every_view_and_dialog_fits_a_phone(chromium: Browser, shared_server: PageApi) -> None:
    shared_server.begin_again()
    wrong: list[str] = []
    with phone_of(chromium, shared_server) as phone:
        phone.control(action="pause")
        for width, height in ((390, 844), (844, 390)):
            phone.page.set_viewport_size({"width": width, "height": height})
            for view in VIEWS:
                phone.go(view)
                wrong += faults(phone, f"{width} {view}")
            for buttons in ("paste-yaml", "share", "find", "branches runs", "clock-expand tools faults"):
                for button in buttons.split():
                    phone.part(button).tap()
                    wrong += faults(phone, f"{width} {button}")
                phone.page.keyboard.press("Escape")
        phone.part("share").tap()
        phone.page.get_by_role("button", name="Copy").tap()
        phone.page.get_by_text("Link copied").wait_for()
    assert wrong == [], "\n".join(wrong)


def test_a_scene_has_its_buttons_fades_and_fits_and_an_answer_folds_its_notes(stage: Stage) -> None:
    stage.page.set_viewport_size({"width": 390, "height": 844})
    stage.page.goto(f"{stage.server.address}/?lang=en#/present/cluster-dns")
    arrive(stage.page, 0)
    stage.page.evaluate(NOTE_GLIDES)
    for step in (1, 2):
        stage.part("scene-next").dispatch_event("click")  # a pointer would bring the buttons
        arrive(stage.page, step)
    labels = stage.page.locator("main .fig-label:visible", has_text="NXDOMAIN")
    stage.expect(lambda: labels.count() == 4 and stage.part("figure").get_attribute("data-fits") == "true")
    assert {*stage.page.evaluate("glides")} == {"opacity"}

    stage.page.evaluate("location.hash = '#/study/raft/1/2'")
    stage.part("vote-0").click()
    arrive(stage.page, 2)
    summary = stage.part("scene").locator("summary")
    summary.wait_for()
    stage.expect(stage.part("lesson-notes").is_hidden)
    summary.click()
    stage.part("lesson-notes").wait_for()


def test_a_student_follows_looks_around_and_types_in_their_own_branch(chromium: Browser, tmp_path: Path) -> None:
    server = LiveServer(tmp_path, "--class", "--host", "127.0.0.1")
    presenter = Stage(chromium.new_page(reduced_motion="reduce", locale="en-US"), server, False)
    try:
        secret = re.findall("#present=([\\w-]+)", server.log.read_text())[-1]
        presenter.page.goto(f"{server.address}/#present={secret}")
        presenter.part("invite").wait_for()
        with phone_of(chromium, server) as phone:
            presenter.page.evaluate("location.hash = '#/pictures/request'")
            phone.wait("the phone shows the same picture", lambda: phone.page.url.endswith("#/pictures/request"))
            presenter.page.evaluate("location.hash = '#/present/who-may'")
            presenter.page.locator("[data-testid=scene][data-waits=true]").wait_for()
            phone.wait("and the same caption", lambda: phone.shown("scene-say") == presenter.text("scene-say"))
            phone.expect(lambda: phone.part("scene").get_by_role("button").count() == 0)
            phone.expect(lambda: faults(phone, "following") == [])
            phone.part("look-around").tap()
            phone.go("overview")
            phone.page.locator("[data-testid^='open-']").first.tap()
            assert phone.part("inspector").bounding_box()["width"] == 390 and faults(phone, "sheet") == []
            phone.part("inspector-close").tap()
            presenter.page.keyboard.press("Escape")
            presenter.part("scene-stop").click()
            phone.expect(lambda: phone.part("scene").count() == 0)
            phone.part("follow").tap()
            phone.wait("it has followed to the lessons", lambda: phone.page.url.endswith("#/scenes"))
            phone.part("own-branch").tap()
            phone.part("own-branch-name").fill("Minji")
            phone.part("own-branch-go").tap()
            phone.part("view-terminal").tap()
            _type_with_extra_keys(phone)
    finally:
        presenter.page.close()
        server.close()


def _type_with_extra_keys(phone: Stage) -> None:
    def printed() -> str:
        return re.sub(r"\s", "", phone.shown("terminal"))

    phone.wait("the prompt is shown", lambda: "~#" in printed())
    phone.page.keyboard.insert_text("etcdc")
    phone.part("key-tab").tap()
    phone.wait("Tab completes the word", lambda: "etcdctl" in printed())
    for key in ("minus", "pipe", "left", "slash", "interrupt"):
        phone.part(f"key-{key}").tap()
    phone.wait("the keys are typed, and the line is cancelled", lambda: "etcdctl-/|^C" in printed())
    assert phone.page.evaluate("document.activeElement.className") == "xterm-helper-textarea"
