"""The lessons that come with Orrery. To add one, write a file in `files/`, and add its name to BUILT_IN."""

from functools import cache
from pathlib import Path

from orrery.teaching.lessons.format import Lesson
from orrery.teaching.lessons.reading import LessonFile, load_built_in

FILES = Path(__file__).parent / "files"
BUILT_IN = ("lecture", "raft", "scheduling")
COURSE = "course"
EARLIER_EXAM = "earlier-exam"  # the practice exam of earlier releases, for their sittings and hand-ins
CHAPTERS = FILES / COURSE
EXAMPLE = FILES / "example.yaml"


@cache
def built_in(name: str) -> LessonFile:
    return load_built_in(FILES / f"{name}.yaml")


def exam_names() -> list[str]:
    return [path.stem for path in (*FILES.glob("exam.yaml"), *sorted(FILES.glob("exam-*.yaml")))]


def built_in_exams() -> dict[str, Lesson]:
    return {name: built_in(name).lesson for name in exam_names()}
