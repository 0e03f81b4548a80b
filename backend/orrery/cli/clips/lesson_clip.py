"""Films a range of the steps of a lesson or scene."""

import math
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import click

from orrery.cli.clips.camera import Camera, open_camera
from orrery.cli.clips.encoding import FORMATS, ClipFormat, check_ffmpeg, encode
from orrery.cli.exporting import Source
from orrery.cli.headless import find_browser
from orrery.cli.progress import Progress
from orrery.teaching.lessons.outline import Outline, Section

WARM_UP_FRAMES, WARM_UP_MS = 10, 100  # not filmed: the first picture moves into place


class Look(NamedTuple):
    language: str = "en"
    theme: str = "light"
    scale: float = 1


class Shot(NamedTuple):
    """A step (counted from 0) or one row of its table. It plays for `moving_ms` and lasts `ms` in total."""

    step: int
    moving_ms: float
    ms: float

    def frame_count(self, fps: int) -> int:
        return math.ceil(self.ms * fps / 1000)


class Film:
    """The shots of a range of steps. They must be filmed in order."""

    def __init__(self, camera: Camera, steps: range) -> None:
        self.camera = camera
        planned = camera.run(f"orreryClip.open({steps[0]}, {steps[-1]})")
        self.shots = [Shot(each["step"], each["movingMs"], each["ms"]) for each in planned]
        for _ in range(WARM_UP_FRAMES):
            camera.advance(WARM_UP_MS)

    def frames(self, shot: int, fps: int) -> Iterator[bytes]:
        self.camera.run(f"orreryClip.play({shot})")
        self.camera.tab.evaluate(f"orreryClip.check({shot})")
        for _ in range(self.shots[shot].frame_count(fps)):
            self.camera.advance(1000 / fps)
            yield self.camera.frame()


def step_range(text: str | None, count: int) -> range:
    """Converts step numbers as the page shows them to indexes. Raises ClickException."""
    found = re.fullmatch(r"(\d{1,9})(?:\s*[-–]\s*(\d{0,9}))?", "1-" if text is None else text.strip())
    if not found:
        raise click.ClickException(f"--steps {text!r} is not a step or a range: use the form 8, 8-10 or 8-.")
    first, last = int(found[1]), int(found[1] if found[2] is None else found[2] or count)
    if not (1 <= first <= count and 1 <= last <= count):
        raise click.ClickException(f"--steps {text} is out of range: the steps are numbered from 1 to {count}.")
    if first > last:
        raise click.ClickException(f"--steps {text} runs backwards: use {last}-{first}.")
    return range(first - 1, last)


def sections_of(outline: Outline, steps: range) -> list[Section]:
    """Returns the sections that these steps show, including the rows of their tables."""
    rows = [row for at in steps if outline.captions[at].kind == "table" for row in outline.branches[at]]
    places = dict.fromkeys([*(outline.captions[at].section for at in steps), *rows])
    return [outline.all_sections[place] for place in places if place is not None]


@contextmanager
def open_film(source: Source, steps: range, look: Look, browser: str) -> Iterator[Film]:
    with source.served(sections_of(source.outline, steps)) as page, open_camera(browser, look.scale) as camera:
        camera.open(f"{page}?projector&lang={look.language}&theme={look.theme}#/export/clip/{source.id}")
        camera.tab.reply()
        yield Film(camera, steps)


def check_length(shots: list[Shot], kind: ClipFormat) -> None:
    """Raises ClickException if the clip would be too long, and suggests a range that fits."""
    total_ms, first = 0.0, shots[0].step
    for shot in shots:
        total_ms += shot.ms
        if total_ms > kind.longest_minutes * 60_000:
            advice = f"try --steps {first + 1}-{shot.step}" if shot.step > first else f"shorten step {first + 1}"
            raise click.ClickException(
                f"this clip would last {math.ceil(sum(each.ms for each in shots) / 6000) / 10} minutes, but the limit "
                f"for {kind.name} is {kind.longest_minutes} minutes: {advice}."
            )


def write_clip(source: Source, steps: str | None, look: Look, browser: str | None, output: Path) -> float:
    """Writes an MP4 or a GIF, and returns its length in seconds. Raises ClickException."""
    kind, wanted = FORMATS[output.suffix], step_range(steps, len(source.outline.captions))
    check_ffmpeg(kind)
    with open_film(source, wanted, look, find_browser(browser)) as film, Progress() as progress:
        check_length(film.shots, kind)
        count = sum(shot.frame_count(kind.fps) for shot in film.shots)

        def frames() -> Iterator[bytes]:
            filmed = (frame for shot in range(len(film.shots)) for frame in film.frames(shot, kind.fps))
            for done, frame in enumerate(filmed):
                if not done or progress.is_due():
                    progress.say(f"Rendered {done / kind.fps:.0f} of {count / kind.fps:.0f} seconds ...")
                yield frame
            progress.say(f"Finishing the {kind.name} ...")

        encode(frames(), kind.fps, output)
    return count / kind.fps
