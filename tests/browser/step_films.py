"""Films the steps of lessons and scenes at ten frames a second, and writes strips of eight frames: `make film`.

It saves each step's strip in artifacts/film, and lists the steps whose picture stops moving too early.
"""

import argparse
import io
import math
import shutil
import sys
from collections.abc import Sequence
from itertools import islice, pairwise
from pathlib import Path

import click
from PIL import Image, ImageChops
from playwright.sync_api import sync_playwright

from orrery.cli.clips.lesson_clip import Look, open_film, step_range
from orrery.cli.exporting import find_source
from orrery.cli.headless import find_browser
from orrery.system.browsers import BROWSERS
from orrery.teaching.lessons.library import BUILT_IN

ROOT = Path(__file__).resolve().parents[2]
FPS, SEED = 10, 7
MOST_STILL_S = 2.0
SETTLING_FRAMES = 6  # after a step has ended, its last arrow is still being drawn
STRIP_FRAMES, STRIP_COLUMNS, STRIP_WIDTH = 8, 4, 640
PICTURE_BOX = "document.querySelector('main .place').getBoundingClientRect().toJSON()"


def browser_program() -> str:
    """Returns an installed browser, or the one that `make browser` downloaded."""
    if any(map(shutil.which, BROWSERS)):
        return find_browser(None)
    with sync_playwright() as playwright:
        return playwright.chromium.executable_path


def picture_of(frame: bytes, area: tuple[int, int, int, int]) -> Image.Image:
    return Image.open(io.BytesIO(frame)).convert("RGB").crop(area)


def longest_stillness_s(pictures: Sequence[Image.Image]) -> float:
    """Faint differences do not count."""
    def differ(a, b):
        return ImageChops.difference(a, b).convert("L").getextrema()[1] > 60

    changes = [0, *(at for at, pair in enumerate(pairwise(pictures), 1) if differ(*pair)), len(pictures) - 1]
    return max(later - earlier for earlier, later in pairwise(changes)) / FPS


def strip_of(pictures: Sequence[Image.Image]) -> Image.Image:
    size = (STRIP_WIDTH, pictures[0].height * STRIP_WIDTH // pictures[0].width)
    strip = Image.new("RGB", ((size[0] + 4) * STRIP_COLUMNS, (size[1] + 4) * STRIP_FRAMES // STRIP_COLUMNS), "grey")
    for at in range(STRIP_FRAMES):
        row, column = divmod(at, STRIP_COLUMNS)
        picture = pictures[round(at * (len(pictures) - 1) / (STRIP_FRAMES - 1))]
        strip.paste(picture.resize(size), (column * (size[0] + 4) + 2, row * (size[1] + 4) + 2))
    return strip


def film_steps(name: str, wanted: Sequence[str], folder: Path) -> list[str]:
    """Writes the strips, without captions. Returns the steps that stand still."""
    still, source = [], find_source(Path(name), SEED)
    for steps in wanted:
        numbers = step_range(steps, len(source.outline.captions))
        with open_film(source, numbers, Look(theme="dark"), browser_program()) as film:
            for at, shot in enumerate(film.shots):
                frames = [*islice(film.frames(at, FPS), math.ceil(shot.moving_ms * FPS / 1000) + SETTLING_FRAMES)]
                box = film.camera.run(PICTURE_BOX)
                area = tuple(round(box[side]) for side in ("left", "top", "right", "bottom"))
                decoded = {frame: picture_of(frame, area) for frame in dict.fromkeys(frames)}
                pictures = [decoded[frame] for frame in frames]
                strip_of(pictures).save(folder / f"{Path(name).stem}-{shot.step + 1:02}.png")
                if (still_s := longest_stillness_s(pictures[: 1 - SETTLING_FRAMES])) > MOST_STILL_S:
                    still.append(f"{name}, step {shot.step + 1}: still for {still_s:.1f} of {len(frames) / FPS:.1f} s")
    return still


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=BUILT_IN, help="lessons and scenes (default: built-in lessons)")
    parser.add_argument("--steps", nargs="+", default=["1-"], help="steps or ranges, such as 8 or 8-10")
    options, folder = parser.parse_args(), ROOT / "artifacts" / "film"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    try:
        still = [line for name in options.names for line in film_steps(name, options.steps, folder)]
    except click.ClickException as error:
        raise SystemExit(error.message) from None
    print(*still, f"{len([*folder.iterdir()])} strips are in {folder}; {len(still)} steps stand still.", sep="\n")
    return int(bool(still))


if __name__ == "__main__":
    sys.exit(main())
