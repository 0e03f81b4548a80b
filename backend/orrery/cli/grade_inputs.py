"""Finds and reads the hand-ins that `orrery grade` is given: files, links, and the files in folders."""

import os
from collections.abc import Iterator, Sequence
from itertools import islice
from pathlib import Path
from typing import NamedTuple

import click

from orrery.cli.grades import GradedFile, read_source

SUFFIXES = (".json", ".link", ".txt")  # such a file in a folder is meant as a hand-in, even if it cannot be read
MOST_IN_FOLDER = 10_000


class GradeInputs(NamedTuple):
    """`skipped`: the files in folders that are not hand-ins."""

    files: list[GradedFile]
    skipped: list[str]


def read_inputs(sources: Sequence[str], key: bytes | None) -> GradeInputs:
    """Reads the hand-ins, and checks their signatures with the key. Raises ClickException."""
    found = GradeInputs([], [])
    for source in sources:
        if not os.path.isdir(source):
            found.files.append(read_source(source, key))
            continue
        paths, known = [*islice(_files_below(source), MOST_IN_FOLDER + 1)], len(found.files)
        if len(paths) > MOST_IN_FOLDER:
            raise click.ClickException(f"{source} has more than {MOST_IN_FOLDER} files: choose the hand-ins' folder.")
        for path in paths:
            file = read_source(str(path), key)
            if file.hand_in is not None or path.suffix.lower() in SUFFIXES or path.is_dir():
                found.files.append(file)
            else:
                found.skipped.append(str(path))
        if len(found.files) == known:
            found.files.append(GradedFile(source, notes=["this folder has no hand-ins"]))
    return found


def _files_below(root: str) -> Iterator[Path]:
    """Yields the files that are not hidden, and then the folders that cannot be listed."""
    errors: list[OSError] = []
    for folder, folders, names in Path(root).walk(on_error=errors.append):
        folders[:] = sorted(name for name in folders if not name.startswith("."))
        paths = (folder / name for name in sorted(names) if not name.startswith("."))
        yield from (path for path in paths if path.is_file() or path.is_dir())  # a link to a folder is not followed
    yield from (Path(error.filename) for error in errors)
