"""The lessons that come with Orrery. To add one, write a file in `files/`, and add its name to BUILT_IN."""

from functools import cache
from pathlib import Path

from orrery.lessons.reading import LessonFile, load

FILES = Path(__file__).parent / "files"
BUILT_IN = ("lecture", "raft", "scheduling")
EXAMPLE = FILES / "example.yaml"


@cache
def built_in(name: str) -> LessonFile:
    return load(FILES / f"{name}.yaml")
