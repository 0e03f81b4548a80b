"""Controls of the scene that plays, and a lesson from what a person has done."""

from collections.abc import Callable

from orrery.host.api.aids import need_shown
from orrery.host.live_run import LiveRun
from orrery.host.routes import Routes
from orrery.lessons.recording import lesson_text
from orrery.records.lessons import RecordedLesson, RecordRequest
from orrery.records.time import Pace
from orrery.scenes import ScenePlayer

routes = Routes()


@routes.post("/scene/next")
def go_on(live_run: LiveRun) -> Pace:
    """Goes on to the next caption, if a scene waits for the presenter."""
    return _tell(live_run, ScenePlayer.next)


@routes.post("/scene/hurry")
def hurry(live_run: LiveRun) -> Pace:
    """Plays the rest of the current step as fast as possible."""
    return _tell(live_run, ScenePlayer.hurry)


@routes.post("/scene/stop")
def stop(live_run: LiveRun) -> Pace:
    """Ends the scene, if one plays, removes what it created and repairs what it broke."""
    return _tell(live_run, ScenePlayer.stop)


@routes.post("/record")
def record(live_run: LiveRun, asked: RecordRequest) -> RecordedLesson:
    need_shown(live_run, 0)  # a lesson begins with all earlier actions
    return RecordedLesson(text=lesson_text(live_run, asked))


def _tell(live_run: LiveRun, control: Callable[[ScenePlayer], object]) -> Pace:
    if live_run.player is not None:
        control(live_run.player)
        live_run.poke()
    return live_run.pace.view(live_run.waiting_requests)
