"""Makes the pictures of the README and of the manual from the running product: `make pictures`."""

import base64
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "support"))

from browser_stage import frame_in
from playwright.sync_api import Browser, Page
from scene_frames import ROOT, LiveServer, open_page, present, teach
from step_films import browser_program

from orrery.bench.chromium import chromium
from orrery.cli.clips.camera import Camera, open_camera
from orrery.cli.clips.encoding import FORMATS, check_ffmpeg, encode

FOLDER = ROOT / "docs" / "pictures"
# The file's name, with the scene and the number of its step; -1: the last.
FRAMES = {"applications": ("network-policy", -1), "present": ("two-writers", 3)}
FPS, LONGEST_S, ENDING_S = 10, 90, 5
CART_HOST = "[...document.querySelectorAll('[data-host]')].find((host) => host.innerText.includes('cart')).dataset.host"
ETCD_LEADER = "document.querySelector('[data-thing=etcd]').dataset.component"
ENDED_STORY = "document.querySelector('[data-ending=true]')?.dataset.story ?? ''"
PRESENT = "document.querySelector('[data-testid=present]').click()"
POD = """
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: web, image: 'nginx:1.27', resources: {requests: {cpu: 500m, memory: 512Mi}}}]}
"""


def save(page: Page, name: str) -> None:
    page.wait_for_timeout(800)
    page.screenshot(path=FOLDER / f"{name}.png")


def wait_for_pods(page: Page, word: str, count: int) -> None:
    page.locator(f"main [data-pod][title$={word}]").nth(count - 1).wait_for()


def save_shop(browser: Browser, state: Path) -> None:
    with closing(LiveServer(state, "--demo", "--no-data")) as server:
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
        page.get_by_test_id("first-pod").wait_for()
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
    pods = page.locator("main [data-pod]")
    earlier = ", ".join(pods.evaluate_all("""(all) => all.map((pod) => `[data-pod="${pod.dataset.pod}"]`)"""))
    host = pods.first.evaluate("(pod) => pod.closest('[data-host]').dataset.host")
    server.post("/api/fault", {"fault": "crash-host", "host": host})
    server.real_time(60)
    pods.nth(3).wait_for()
    wait_for_pods(page, "Running", 3)
    server.post("/api/control", {"action": "pause"})
    page.locator(f"main [data-pod]:not({earlier}) button").first.click()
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


def story_frames(camera: Camera, server: LiveServer) -> Iterator[bytes]:
    """A Pod is created, etcd elects a leader, and a worker crashes. The run's clock and the page's move together."""
    received = {-1}

    def on_frame(event) -> None:
        data, is_text = event["response"]["payloadData"], event["response"]["opcode"] == 1
        received.add(frame_in(data if is_text else base64.b64decode(data)).get("seq", -1))

    def film(seconds: int) -> Iterator[bytes]:
        for _ in range(seconds * FPS):
            seq = server.move_clock(real_s=1 / FPS)["seq"]
            camera.tab.wait_until(lambda seq=seq: max(received) >= seq)
            camera.advance(1000 / FPS)
            yield camera.frame()

    def film_story(path: str, request: dict[str, str]) -> Iterator[bytes]:
        before = camera.run(ENDED_STORY)
        answer = ThreadPoolExecutor().submit(server.post, path, request)  # it comes only once the clock moves
        for _ in range(LONGEST_S):
            yield from film(1)
            if camera.run(ENDED_STORY) not in ("", before):
                assert answer.result()[0] == 200
                yield from film(ENDING_S)
                return
        raise SystemExit(f"The story of {request} did not end within {LONGEST_S} seconds of film.")

    camera.tab.listeners["Network.webSocketFrameReceived"] = on_frame
    server.move_clock(held=True)
    camera.open(f"{server.address}/?lang=en&theme=dark")
    list(film(1))
    camera.run(PRESENT)
    list(film(5))
    yield from film(2)
    yield from film_story("/api/apply", {"text": POD})
    yield from film_story("/api/fault", {"fault": "crash-process", "component": camera.run(ETCD_LEADER)})
    assert server.post("/api/fault", {"fault": "heal-all"})[0] == 200
    list(film(LONGEST_S // 3))
    yield from film_story("/api/fault", {"fault": "crash-host", "host": camera.run(CART_HOST)})


def save_stories(state: Path) -> None:
    """Writes the README's animation."""
    check_ffmpeg(FORMATS[".gif"])
    server = LiveServer(state, "--demo", "--no-data")
    with closing(server), open_camera(browser_program()) as camera:
        encode(story_frames(camera, server), FPS, FOLDER / "stories.gif")


def main() -> int:
    FOLDER.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as state:
        save_stories(Path(state))
    with tempfile.TemporaryDirectory() as state, chromium() as browser:
        save_shop(browser, Path(state))
        server = LiveServer(Path(state), "--no-data")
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
