"""The lessons that come with Orrery. To add one, write a file in `files/`, and add its name to BUILT_IN."""

from functools import cache
from pathlib import Path

from orrery.lessons.format import Lesson
from orrery.lessons.reading import LessonFile, load_built_in

FILES = Path(__file__).parent / "files"
BUILT_IN = ("lecture", "raft", "scheduling")
EXAMPLE = FILES / "example.yaml"


@cache
def built_in(name: str) -> LessonFile:
    return load_built_in(FILES / f"{name}.yaml")


def built_in_exams() -> dict[str, Lesson]:
    """The files exam.yaml and exam-NAME.yaml."""
    paths = (*FILES.glob("exam.yaml"), *sorted(FILES.glob("exam-*.yaml")))
    return {path.stem: built_in(path.stem).lesson for path in paths}
