"""The input and the output file of `orrery lesson export`."""

import difflib
import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import click

from orrery.cli.headless import own_server
from orrery.cli.options import checked_lesson
from orrery.cli.output_files import FileKind
from orrery.cli.preparation import prepare_sections
from orrery.server.classroom.library import id_of
from orrery.teaching.exercises.library import exercise_names
from orrery.teaching.lessons.library import BUILT_IN, COURSE
from orrery.teaching.lessons.outline import SCENE_PREFIX, Outline, Section, scene_lesson
from orrery.teaching.scenes import MERGED, SCENES

# How the page begins a lesson's HTML file (`saved/making/page.ts`) and a handout (`handout.ts`).
_EXPORT = rb'(?s)<!doctype html>.*(<body data-saved="lesson">|</title><style>body \{ max-width: 48rem;)'
EXPORTED_LESSON = FileKind("an exported lesson or handout", re.compile(_EXPORT).match)
CLIPS = {
    ".mp4": FileKind("an MP4 video", lambda start: start[4:8] == b"ftyp"),
    ".gif": FileKind("a GIF", lambda start: start.startswith(b"GIF8")),
}


@dataclass(frozen=True)
class Source:
    """A lesson or scene, with the id under which a server offers it. `file` is None if every server has it."""

    id: str
    outline: Outline
    seed: int
    file: Path | None = None

    @contextmanager
    def served(self, sections: Iterable[Section]) -> Iterator[str]:
        """Prepares the sections, and yields the address of a server that plays them. Raises ClickException."""
        for _ in prepare_sections(sections, self.seed):
            pass
        with own_server([f"--seed={self.seed}", *[f"--lesson={self.file}"] * bool(self.file)]) as page:
            yield page


def find_source(file: Path, seed: int, *, prefers_scene: bool = True) -> Source:
    """`prefers_scene` decides between a scene and an exercise with the same name. Raises ClickException."""
    name, is_file = str(file), file.is_file()
    if not is_file and name not in (*BUILT_IN, COURSE):
        is_exercise = name in exercise_names()
        if name in (*SCENES, *MERGED) and (prefers_scene or not is_exercise):
            return Source(SCENE_PREFIX + name, Outline(scene_lesson(name)), seed)
        if name == file.stem and not is_exercise:
            similar = difflib.get_close_matches(name, [*BUILT_IN, *SCENES], 1)
            advice = f"did you mean {similar[0]}?" if similar else "'orrery lesson names' lists the scenes."
            raise click.ClickException(f"there is no file, lesson or scene named {name}: {advice}")
    lesson = checked_lesson(file, option="")
    if not lesson.is_taught:
        raise click.ClickException(f"{file} is {'an exam' if lesson.exam else 'a course'}, which has no steps to show.")
    if name in BUILT_IN and not is_file:
        return Source(name, Outline(lesson), seed)
    return Source(id_of(lesson), Outline(lesson), seed, file)
