"""Presents scenes in Chromium, saves the frame on which each step waits, and measures it: `make frames`.

Frames and contact sheets go to artifacts/frames. With --blind, the frames without their captions and the shuffled
captions go to artifacts/blind, and the right answers to artifacts/blind-answers.json.
"""

import argparse
import html
import json
import random
import shutil
import statistics
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "support"))

from live_server import ROOT, LiveServer, PageApi
from playwright.sync_api import Browser, Page
from waiting import HANG_S

from orrery.bench.chromium import chromium

MEASURES = Path(__file__).with_name("frame_measures.js").read_text()
MOST_WORDS, MOST_CONTROLS = 70, 4
PER_SHEET = 12
# The state of a step, once it is on the screen.
ARRIVED = """(step) => {
  const scene = document.querySelector('[data-testid=scene]');
  if (!scene || Number(scene.dataset.step) < step) return scene?.dataset.state === 'failed' && 'failed';
  return scene.dataset.state !== 'playing' ? scene.dataset.state : scene.dataset.waits === 'true' ? 'waits' : 'plays';
}"""
# Page Down, if it would end the step and not begin the next one.
FINISH = """() => document.querySelector('[data-testid=scene][data-waits=false]') &&
  document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'PageDown', bubbles: true}))"""
SETTLED = """async () => {
  const frame = () => new Promise(requestAnimationFrame);
  for (let calm = 0; calm < 3; calm += 1) {
    await frame();
    const notes = [...document.querySelectorAll('main .empty')];
    const loads = notes.some((note) => note.textContent.includes('…'))
      || document.querySelector('main .figure:not([style])');
    if (loads || document.fonts.status !== 'loaded') calm = -1;
  }
  return true;
}"""


@dataclass
class Frame:
    scene: str
    step: int
    language: str
    caption: str
    words: int
    small: int
    controls: int
    problems: list[str]

    @property
    def name(self) -> str:
        return f"{self.scene}-{self.step}-{self.language}"


def open_page(browser: Browser, size: tuple[int, int] = (1280, 720)) -> Page:
    page = browser.new_page(viewport={"width": size[0], "height": size[1]}, reduced_motion="reduce", bypass_csp=True)
    page.set_default_timeout(HANG_S * 1000)
    return page


def present(
    page: Page, server: PageApi, scene: str, languages: Sequence[str], theme: str = "dark"
) -> Iterator[Frame]:
    """Presents a scene. Each frame is on the page while it is yielded."""
    for step in steps_of(page, server, f"?lang={languages[0]}&theme={theme}#/present/{scene}"):
        yield from _measured(page, scene, step, languages)


def teach(
    page: Page, server: PageApi, lesson: str, languages: Sequence[str], theme: str = "dark"
) -> Iterator[Frame]:
    """Teaches a lesson. Its frames are grouped like those of scenes, six at a time."""
    for step in steps_of(page, server, f"?lang={languages[0]}&theme={theme}#/teach/{lesson}"):
        yield from _measured(page, f"{lesson}-{step // 6 + 1:02}", step, languages)


def steps_of(page: Page, server: PageApi, address: str) -> Iterator[int]:
    page.goto("about:blank")
    server.post("/api/lesson", {"action": "end"})  # or the page shows its steps first
    page.goto(f"{server.address}/{address}")
    yield from page_through(page)
    page.goto("about:blank")
    server.post("/api/lesson", {"action": "end"})


def arrive(page: Page, step: int) -> None:
    """Skips to a step's finished picture."""
    page.locator(f"[data-testid=scene][data-step='{step}']").wait_for()
    page.evaluate(FINISH)
    page.locator(f"[data-testid=scene][data-step='{step}'][data-waits=true]").wait_for()


def page_through(page: Page, while_it_plays: Callable[[], None] | None = None) -> Iterator[int]:
    """Goes through a lesson or scene with Page Down, and stops at the end of each step."""
    steps = int(page.locator("[data-testid=scene][data-steps]").get_attribute("data-steps") or 0)
    for step in range(steps):
        if page.wait_for_function(ARRIVED, arg=step, polling=30).json_value() == "failed":
            raise AssertionError(f"{page.url}, step {step + 1}: {page.get_by_test_id('scene-reason').inner_text()}")
        if while_it_plays and page.evaluate(ARRIVED, step) == "plays":
            while_it_plays()
        page.evaluate(FINISH)
        page.locator("[data-testid=scene][data-waits=true]").wait_for()
        for row in page.locator("[data-testid^=row-]:not(:has([data-result]))").element_handles():
            page.keyboard.press("PageDown")
            row.wait_for_selector("[data-result]")
        yield step
        if step + 1 < steps:
            page.keyboard.press("PageDown")


def _measured(page: Page, scene: str, step: int, languages: Sequence[str]) -> Iterator[Frame]:
    for language in languages if step % 2 == 0 else languages[::-1]:
        if page.evaluate("document.documentElement.lang") != language:
            page.keyboard.press("l")
        page.wait_for_function(SETTLED)
        caption = page.get_by_test_id("scene-say").inner_text()
        yield Frame(scene, step + 1, language, caption, **page.evaluate(MEASURES))


def faults_of(frames: Sequence[Frame]) -> list[str]:
    """Where frames miss the targets."""
    found = [f"{frame.name}: {problem}" for frame in frames for problem in frame.problems[:3]]
    found += [f"{frame.name}: {frame.small} words are under 17 px" for frame in frames if frame.small]
    for language in dict.fromkeys(frame.language for frame in frames):
        words, controls, _ = summary([frame for frame in frames if frame.language == language])
        if words > MOST_WORDS or controls > MOST_CONTROLS:
            found.append(f"{language}: above {MOST_WORDS} words or {MOST_CONTROLS} controls")
    return found


def summary(frames: Sequence[Frame]) -> tuple[float, float, float]:
    """The median of words and of controls, and the share of words under 17 px."""
    return (
        statistics.median(frame.words for frame in frames), statistics.median(frame.controls for frame in frames),
        sum(frame.small for frame in frames) / sum(frame.words for frame in frames),
    )


def save_sheet(page: Page, pictures: Sequence[tuple[Path, str]], path: Path, columns: int = 3) -> None:
    cells = "".join(f'<p>{html.escape(title)}<img src="{file.as_uri()}"></p>' for file, title in pictures)
    with tempfile.NamedTemporaryFile("w", suffix=".html", encoding="utf-8") as file:
        file.write(
            '<meta charset="utf-8"><style>body { margin: 0; background: #555; color: #fff; font: 16px sans-serif }'
            f"main {{ display: grid; grid: auto / repeat({columns}, 1fr); gap: 6px; width: {columns * 646}px }}"
            f"p {{ margin: 0 }} img {{ display: block; width: 100% }}</style><main>{cells}</main>"
        )
        file.flush()
        page.goto(Path(file.name).as_uri())
        page.locator("main").screenshot(path=path)


def save_sheets(page: Page, frames: Sequence[Frame], folder: Path) -> None:
    for language in dict.fromkeys(frame.language for frame in frames):
        own = [frame for frame in frames if frame.language == language]
        pictures = [(folder / f"{frame.name}.png", f"{frame.name}, {frame.words} words") for frame in own]
        for number, start in enumerate(range(0, len(pictures), PER_SHEET), 1):
            save_sheet(page, pictures[start : start + PER_SHEET], folder / f"sheet-{language}-{number:02}.png")


def save_blind(page: Page, frames: Sequence[Frame], folder: Path) -> None:
    """One sheet for each scene: its frames with letters in a random order, without the strip with the caption."""
    answers, captions = {}, []
    for number, scene in enumerate(dict.fromkeys(frame.scene for frame in frames), 1):
        own = [frame for frame in frames if frame.scene == scene and frame.language == frames[0].language]
        shown, listed = random.sample(own, len(own)), random.sample(own, len(own))
        letters = {frame.name: chr(ord("A") + place) for place, frame in enumerate(shown)}
        pictures = [(folder.with_name("frames") / f"{frame.name}-bare.png", letters[frame.name]) for frame in shown]
        save_sheet(page, pictures, folder / f"{number:02}.png", columns=2 if len(own) <= 6 else 3)
        captions += [f"## {number:02}", *(f"{place}. {frame.caption}" for place, frame in enumerate(listed, 1)), ""]
        answers |= {f"{number:02}{letters[frame.name]}": [place, frame.name] for place, frame in enumerate(listed, 1)}
    (folder / "captions.md").write_text("\n".join(captions))
    folder.with_name("blind-answers.json").write_text(json.dumps(answers, indent=0))


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scenes", nargs="*", help="ids of scenes or chapters; without any: all")
    parser.add_argument("--lesson", action="append", default=[], help="a built-in lesson instead of scenes")
    parser.add_argument("--sample", type=int, help="so many of them, chosen at random")
    parser.add_argument("--languages", default="en,ko")
    parser.add_argument("--size", default="1280x720")
    parser.add_argument("--theme", default="dark")
    parser.add_argument("--blind", action="store_true", help="also prepare a blind reading")
    parser.add_argument("--out", type=Path, default=ROOT / "artifacts")
    return parser.parse_args()


def collect(
    browser: Browser, server: LiveServer, asked: argparse.Namespace, folder: Path
) -> tuple[list[Frame], list[str]]:
    """The frames, and the errors of scenes and of the page."""
    known = server.get("/api/scenes")[1]
    scenes = [each["id"] for each in known if not asked.scenes or {each["id"], each["chapter"]} & {*asked.scenes}]
    names = {each[field] for each in known for field in ("id", "chapter")}
    errors = [f"there is no scene or chapter {name}" for name in asked.scenes if name not in names]
    width, height = map(int, asked.size.split("x"))
    page, frames = open_page(browser, (width, height)), []
    page.on("pageerror", lambda error: errors.append(f"the page failed: {error}"))
    for scene in asked.lesson or (random.sample(scenes, asked.sample) if asked.sample else scenes):
        try:
            play = teach if asked.lesson else present
            for frame in play(page, server, scene, asked.languages.split(","), asked.theme):
                page.screenshot(path=folder / f"{frame.name}.png")
                if asked.blind:
                    above = {"x": 0, "y": 0, "width": width, "height": page.get_by_test_id("scene").bounding_box()["y"]}
                    page.screenshot(path=folder / f"{frame.name}-bare.png", clip=above)
                frames.append(frame)
        except AssertionError as error:
            errors.append(str(error))
        print(scene, *(frame.words for frame in frames if frame.scene.startswith(scene)), flush=True)
    page.close()
    return frames, errors


def main() -> int:
    asked = arguments()
    folder = asked.out.resolve() / "frames"
    for each in (folder, *[folder.with_name("blind")] * asked.blind):
        shutil.rmtree(each, ignore_errors=True)
        each.mkdir(parents=True)
    with tempfile.TemporaryDirectory() as state, chromium() as browser:
        server = LiveServer(Path(state), "--no-data")
        try:
            frames, errors = collect(browser, server, asked, folder)
        finally:
            server.close()
        save_sheets(open_page(browser), frames, folder)
        if asked.blind:
            save_blind(open_page(browser), frames, folder.with_name("blind"))
    (folder / "measures.json").write_text(json.dumps([asdict(frame) for frame in frames], indent=1, ensure_ascii=False))
    for language in dict.fromkeys(frame.language for frame in frames):
        own = [frame for frame in frames if frame.language == language]
        words, controls, small = summary(own)
        print(f"{language}: {len(own)} frames, median {words:g} words, {controls:g} controls, {small:.1%} under 17 px")
    faults = errors + faults_of(frames)
    print(*faults, f"frames and sheets: {folder}", sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
