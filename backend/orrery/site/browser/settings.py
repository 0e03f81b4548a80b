"""What `orrery site` tells the server in the browser."""

from orrery.records.base import Model
from orrery.run.documents import RunDocument
from orrery.teaching.lessons.format import Lesson


class SiteSettings(Model):
    """A site's settings. `run`: the seed and cluster with which a visitor begins. `lessons`: besides built-in ones."""

    run: RunDocument
    lessons: tuple[Lesson, ...] = ()

    def text(self) -> str:
        return f'{{"run":{self.run.model_dump_json()},"lessons":[{",".join(map(lesson_json, self.lessons))}]}}'


def lesson_json(lesson: Lesson) -> str:
    return lesson.model_dump_json(by_alias=True, exclude_defaults=True)
