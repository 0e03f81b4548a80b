"""Pictures of the live cluster."""

from itertools import islice
from typing import Annotated

from pydantic import Field

from orrery.host.live_run import LiveRun
from orrery.host.refusals import Refusal
from orrery.host.routes import Routes
from orrery.kernel import localized
from orrery.pictures import PICTURES, Asked, NothingToDraw
from orrery.records.figures import Figure, PictureSubject, PictureView

MOST_SUBJECTS = 60

routes = Routes()


@routes.get("/pictures")
def pictures(live_run: LiveRun, name: str = "") -> list[PictureView]:
    """All pictures; the one called `name` with its subjects."""
    return [
        PictureView(name=found, title=picture.title, text=picture.text, subjects=tuple(
            PictureSubject(id=subject, title=title)
            for subject, title in islice(picture.subjects(live_run) if found == name else (), MOST_SUBJECTS)
        ))
        for found, picture in PICTURES.items()
    ]


@routes.get("/picture")
def picture(live_run: LiveRun, name: str, subjects: Annotated[str, Field(max_length=2_000)] = "") -> Figure:
    """A picture of the cluster as it is now. `subjects` are separated by spaces."""
    if name not in PICTURES:
        raise Refusal(404, localized(
            "There is no picture '{name}'. There are: {names}.", "{name} 그림이 없습니다. 있는 그림: {names}.",
            name=name, names=list(PICTURES),
        ))
    try:
        return PICTURES[name].draw(live_run, Asked(tuple(subjects.split())))
    except NothingToDraw as nothing:
        raise Refusal(404, nothing.args[0]) from None
