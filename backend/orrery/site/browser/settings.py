"""What `orrery site` tells the server in the browser."""

from orrery.records.base import Model
from orrery.run.documents import RunDocument
from orrery.teaching.lessons.format import Lesson


class SiteSettings(Model):
    """A site's settings. `run`: the seed and cluster with which a visitor begins. `lessons`: besides built-in ones.
    `ids`: their ids, which are those of the whole lessons. `demo`: that cluster has the shop."""

    run: RunDocument
    lessons: tuple[Lesson, ...] = ()
    ids: tuple[str, ...] = ()
    demo: bool = False

    def text(self) -> str:
        lessons = ",".join(map(lesson_json, self.lessons))
        return f'{self.model_dump_json(exclude={"lessons"}).removesuffix("}")},"lessons":[{lessons}]}}'


def lesson_json(lesson: Lesson) -> str:
    return lesson.model_dump_json(by_alias=True, exclude_defaults=True)
