"""Pictures of the live cluster."""

from itertools import islice
from typing import Annotated

from pydantic import Field

from orrery.kernel import localized
from orrery.records.figures import Figure, PictureSubject, PictureView
from orrery.records.locks import OPEN, WHY, refusal_of
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import Refusal
from orrery.teaching.pictures import PICTURES, TOPICS, Asked, NothingToDraw

MOST_SUBJECTS = 60
LOCKS = {"story": WHY}  # besides the lock of the route

routes = Routes()


@routes.get("/pictures")
def pictures(live_run: LiveRun, name: str = "") -> list[PictureView]:
    """Lists the pictures that GET /api/picture can draw.

    `name`: The picture whose subjects are listed too.
    """
    return [_view(live_run, found, topic.title, found == name) for topic in TOPICS for found in topic.pictures]


def _view(live_run: LiveRun, name: str, topic: str, with_subjects: bool) -> PictureView:
    picture = PICTURES[name]
    subjects = islice(picture.subjects(live_run) if with_subjects else (), MOST_SUBJECTS)
    return PictureView(
        name=name, topic=topic, title=picture.title, text=picture.text,
        subjects=tuple(PictureSubject(id=subject, title=title) for subject, title in subjects),
    )


@routes.get("/picture")
def picture(live_run: LiveRun, name: str, subjects: Annotated[str, Field(max_length=2_000)] = "") -> Figure:
    """Draws a picture of the cluster as it is now.

    `name`: The picture's name, from GET /api/pictures.
    `subjects`: The ids of the things to draw, separated by spaces.
    403: The picture draws a story, and the exercise has not unlocked *Why?*.
    404: There is no such picture, or it has nothing to draw.
    """
    if refusal := refusal_of(LOCKS.get(name, OPEN), live_run.exercise.closed):
        raise Refusal(403, refusal, "aid")
    if name not in PICTURES:
        raise Refusal(404, localized(
            "There is no picture '{name}'. Available pictures: {names}.", name=name, names=list(PICTURES),
        ))
    try:
        return PICTURES[name].draw(live_run, Asked(tuple(subjects.split())))
    except NothingToDraw as nothing:
        raise Refusal(404, nothing.args[0]) from None
