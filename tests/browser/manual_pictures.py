"""Makes the pictures of the README and of the manual from the running product: `make pictures`."""

import sys
import tempfile
from contextlib import closing
from pathlib import Path

from PIL import Image
from playwright.sync_api import Browser, Page
from scene_frames import ROOT, LiveServer, open_page, present, teach
from step_films import FRAME_S, film, picture_of

from orrery.bench.chromium import chromium

FOLDER = ROOT / "docs" / "pictures"
# The file's name, with the scene and the number of its step; -1: the last.
FRAMES = {"applications": ("network-policy", -1), "present": ("two-writers", 3)}
SPEED = 2


def save(page: Page, name: str) -> None:
    page.wait_for_timeout(800)
    page.screenshot(path=FOLDER / f"{name}.png")


def wait_for_pods(page: Page, word: str, count: int) -> None:
    page.locator(f"main [data-pod][title$={word}]").nth(count - 1).wait_for()


def save_shop(browser: Browser, state: Path) -> None:
    with closing(LiveServer(state, "--demo", "--no-data", "--checkpoint-memory", "300Mi")) as server:
        phone = open_page(browser, (390, 844))
        phone.goto(f"{server.address}/?lang=ko&theme=light")
        phone.get_by_test_id("first-pod").wait_for()
        phone.wait_for_timeout(3000)
        save(phone, "phone")
        phone.close()

        page = open_page(browser)
        page.goto(f"{server.address}/?lang=en&theme=dark")
        page.get_by_test_id("first-pod").click()
        page.mouse.move(0, 0)
        page.get_by_test_id("etcd-entry").get_by_text("Running").wait_for()
        page.get_by_test_id("show-again").wait_for()
        save(page, "overview")
        page.keyboard.press("v")
        page.get_by_test_id("stage").wait_for()
        save(page, "machines")
        page.close()


def save_why(browser: Browser, server: LiveServer) -> None:
    page = open_page(browser)
    page.goto(f"{server.address}/?lang=en&theme=dark")
    server.real_time(5)
    page.get_by_test_id("run-deployment").click()
    wait_for_pods(page, "Running", 3)
    server.post("/api/fault", {"fault": "crash-host", "host": "worker-1"})
    server.real_time(60)
    page.locator("main [data-pod]").nth(3).wait_for()
    wait_for_pods(page, "Running", 3)
    server.post("/api/control", {"action": "pause"})
    page.locator("[data-host='worker-2'] [data-pod] button").first.click()
    page.get_by_test_id("menu-inspect").click()
    page.get_by_test_id("story-line").first.wait_for()
    save(page, "why")
    page.close()


def save_question(page: Page, server: LiveServer) -> None:
    """The lecture's first question, with the hands of a class of 24 in two rounds."""
    for frame in teach(page, server, "lecture", ["en"]):
        if frame.step == 5:
            for asked in ({"action": "hands", "hands": [9, 8, 7]}, {"action": "again"},
                          {"action": "hands", "hands": [3, 5, 16]}, {"action": "next"}):
                server.post("/api/lesson", asked)
        elif frame.step == 6:
            return save(page, "question")


def save_crash(browser: Browser, state: Path) -> None:
    """The README's animation: a worker of the shop crashes. It plays SPEED times as fast as the page."""
    with closing(LiveServer(state, "--demo", "--no-data", "--checkpoint-memory", "300Mi")) as server:
        page = open_page(browser)
        page.emulate_media(reduced_motion="no-preference")
        page.goto(f"{server.address}/?lang=en&theme=dark")
        page.mouse.move(0, 0)
        host = page.locator("[data-host]", has_text="cart").get_attribute("data-host")
        page.wait_for_timeout(3000)

        def crash() -> None:
            page.wait_for_timeout(4000)
            server.post("/api/fault", {"fault": "crash-host", "host": host})
            page.get_by_test_id("narration").get_by_text("was down").wait_for()
            page.wait_for_timeout(5000)

        frames = [picture_of(frame) for frame in film(page, crash, format="png")[:: 2 * SPEED]]
        page.close()
    sample = Image.new("RGB", (frames[0].width, frames[0].height * 3))
    for at, frame in enumerate((frames[0], frames[len(frames) // 2], frames[-1])):
        sample.paste(frame, (0, at * frame.height))
    palette = sample.quantize(96, Image.Quantize.FASTOCTREE)
    first, *others = (frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in frames)
    lengths_ms = [*[round(2000 * FRAME_S)] * len(others), 4000]
    first.save(FOLDER / "crash.gif", save_all=True, append_images=others, duration=lengths_ms, loop=0, optimize=True)


def main() -> int:
    FOLDER.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as state, chromium() as browser:
        save_crash(browser, Path(state))
        save_shop(browser, Path(state))
        server = LiveServer(Path(state), "--no-data", "--checkpoint-memory", "300Mi")
        try:
            save_why(browser, server)
            page = open_page(browser)
            for name, (scene, step) in FRAMES.items():
                for frame in present(page, server, scene, ["en"]):
                    if step in (frame.step, -1):
                        save(page, name)
            save_question(page, server)
        finally:
            server.close()
    return 0


if __name__ == "__main__":
    sys.exit(main())
