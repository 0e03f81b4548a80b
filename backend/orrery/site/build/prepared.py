"""The files from which a site plays lessons and scenes without Python (`frontend/src/backends/site/siteBackend.ts`)."""

from collections.abc import Callable, Iterable, Mapping

import orjson

from orrery.records.lessons import LessonList
from orrery.runner.lessons.section_recorder import SUMMARY
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.script import lesson_view, script_of
from orrery.server.classroom.section_cache import key_of
from orrery.server.classroom.students.courses import course_view
from orrery.server.web.handlers.catalogue import LISTS, as_json
from orrery.site.build.packs import Files
from orrery.teaching.lessons.format import Lesson
from orrery.teaching.lessons.outline import Outline

STEPS = "api/prepared/"

Prepare = Callable[[Iterable[Lesson], int], Iterable[tuple[str, Mapping[str, bytes]]]]


def lesson_files(library: LessonLibrary, ids: Iterable[str], seed: int, prepare: Prepare) -> Files:
    """The lists, and the scripts and steps of the lessons and scenes in `ids`."""
    lessons = {name: library.find(name) for name in ids}
    scripts = {name: script_of(name, each, lambda section: key_of(section, seed)) for name, each in lessons.items()}
    listed = tuple(lesson_view(name, Outline(lesson)) for name, lesson in library.all().items())
    models = {
        "lessons": LessonList(lessons=listed, has_votes=False),
        **{f"lesson/script/{name}": script for name, script in scripts.items()},
    }
    return {
        "api/prepared.json": orjson.dumps({name: [at.key for at in each.sections] for name, each in scripts.items()}),
        "api/courses.json": as_json([course_view(name, course) for name, course in library.courses().items()]),
        **{f"api/{name}.json": as_json(items()) for name, items in LISTS.items()},
        **{f"api/{name}.json": model.model_dump_json().encode() for name, model in models.items()},
        **{f"{STEPS}{key}/{name}.bin": data for key, files in prepare(lessons.values(), seed)
           for name, data in files.items() if name != SUMMARY},
    }
