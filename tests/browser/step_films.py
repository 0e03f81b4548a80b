"""Films the steps of lessons and scenes at ten frames a second, and writes strips of eight frames: `make film`.

It saves each step's frames in artifacts/film, and lists the steps whose picture stops moving too early.
"""

import argparse
import base64
import io
import shutil
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from itertools import pairwise
from pathlib import Path

from PIL import Image, ImageChops
from playwright.sync_api import Page
from scene_frames import ARRIVED, ROOT, LiveServer, open_page

from orrery.bench.chromium import chromium

FRAME_S = 0.1
MOST_STILL_S = 2.0
SETTLING_FRAMES = 6  # after a step has ended, its last arrow is still being drawn
STRIP_FRAMES, STRIP_COLUMNS, STRIP_WIDTH = 8, 4, 640
LESSONS = ("lecture", "raft", "scheduling")


def film(page: Page, action: Callable[[], object], *, format: str = "jpeg") -> list[bytes]:
    """The screen during an action, a frame for every FRAME_S. The browser sends only those that differ."""
    session, sent = page.context.new_cdp_session(page), [(0.0, page.screenshot())]
    begun_s = time.time()

    def take(frame):
        sent.append((frame["metadata"]["timestamp"] - begun_s, base64.b64decode(frame["data"])))
        session.send("Page.screencastFrameAck", {"sessionId": frame["sessionId"]})

    session.on("Page.screencastFrame", take)
    session.send("Emulation.setDeviceMetricsOverride", {**page.viewport_size, "deviceScaleFactor": 1, "mobile": False})
    session.send("Page.startScreencast", {"format": format})
    action()
    count = round((time.time() - begun_s) / FRAME_S)
    session.remove_listener("Page.screencastFrame", take)
    session.send("Page.stopScreencast")
    return [next(data for at_s, data in reversed(sent) if at_s <= number * FRAME_S) for number in range(count + 1)]


def picture_of(frame: bytes, area: tuple[int, int, int, int] | None = None) -> Image.Image:
    return Image.open(io.BytesIO(frame)).convert("RGB").crop(area)


def longest_stillness_s(pictures: Sequence[Image.Image]) -> float:
    """Differences that compression makes do not count."""
    def differ(a, b):
        return ImageChops.difference(a, b).convert("L").getextrema()[1] > 60

    changes = [0, *(at for at, pair in enumerate(pairwise(pictures), 1) if differ(*pair)), len(pictures) - 1]
    return max(later - earlier for earlier, later in pairwise(changes)) * FRAME_S


def strip_of(pictures: Sequence[Image.Image]) -> Image.Image:
    size = (STRIP_WIDTH, pictures[0].height * STRIP_WIDTH // pictures[0].width)
    strip = Image.new("RGB", ((size[0] + 4) * STRIP_COLUMNS, (size[1] + 4) * STRIP_FRAMES // STRIP_COLUMNS), "grey")
    for at in range(STRIP_FRAMES):
        row, column = divmod(at, STRIP_COLUMNS)
        picture = pictures[round(at * (len(pictures) - 1) / (STRIP_FRAMES - 1))]
        strip.paste(picture.resize(size), (column * (size[0] + 4) + 2, row * (size[1] + 4) + 2))
    return strip


def film_steps(page: Page, server: LiveServer, name: str, wanted: Sequence[int], folder: Path) -> list[str]:
    """Writes the strips, without captions. Returns the steps that stand still."""
    still, lesson = [], name if name in LESSONS else f"scene-{name}"
    status, script = server.get(f"/api/lesson/script?id={lesson}")
    if status != 200:
        raise SystemExit(f"There is no built-in lesson or scene {name}; docs/reference/scenes.md lists the scenes.")
    places = {
        link["at"] + 1: {"number": part, "step": number}
        for part, links in enumerate(script["links"])
        for number, link in enumerate(links) if link["section"] is None
    }  # a part's opening and summary have no link, and nothing that moves
    for step, place in places.items():
        if wanted and step not in wanted:
            continue
        assert server.post("/api/lesson", {"action": "start", "id": lesson, **place})[0] == 200
        if page.url == "about:blank":
            page.goto(f"{server.address}/?lang=en&theme=dark")
            page.keyboard.press("p")
        page.wait_for_function(ARRIVED, arg=step - 1, polling=30)
        page.get_by_test_id("scene-starting").wait_for(state="detached")
        assert server.post("/api/lesson", {"action": "seek", "ms": 0, "plays": True})[0] == 200
        page.wait_for_timeout(100)
        box = page.locator("main .place").first.bounding_box()
        area = tuple(map(round, (box["x"], box["y"], box["x"] + box["width"], box["y"] + box["height"])))
        end = page.locator(f"[data-testid=scene][data-step='{step - 1}'][data-waits=true]")
        frames = film(page, lambda end=end: (end.wait_for(), page.wait_for_timeout(SETTLING_FRAMES * FRAME_S * 1000)))
        decoded = {frame: picture_of(frame, area) for frame in dict.fromkeys(frames)}
        pictures = [decoded[frame] for frame in frames]
        strip_of(pictures).save(folder / f"{name}-{step:02}.png")
        if (still_s := longest_stillness_s(pictures[: 1 - SETTLING_FRAMES])) > MOST_STILL_S:
            still.append(f"{name}, step {step}: still for {still_s:.1f} of {len(frames) * FRAME_S:.1f} s")
    page.goto("about:blank")
    server.post("/api/lesson", {"action": "end"})
    return still


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=LESSONS, help="lessons and scenes; without any, the three lessons")
    parser.add_argument("--steps", type=int, nargs="+", default=(), help="only these, counted from 1")
    options, folder = parser.parse_args(), ROOT / "artifacts" / "film"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    with tempfile.TemporaryDirectory() as state, chromium() as browser:
        server, page = LiveServer(Path(state), "--no-data", "--checkpoint-memory", "300Mi"), open_page(browser)
        page.emulate_media(reduced_motion="no-preference")
        try:
            still = [line for name in options.names for line in film_steps(page, server, name, options.steps, folder)]
        finally:
            server.close()
    print(*still, f"{len([*folder.iterdir()])} strips are in {folder}; {len(still)} steps stand still.", sep="\n")
    return int(bool(still))


if __name__ == "__main__":
    sys.exit(main())
