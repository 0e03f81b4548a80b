"""Controls of the scene that plays, and a lesson from what a person has done."""

from collections.abc import Callable

from orrery.records.lessons import RecordedLesson, RecordRequest
from orrery.records.time import Pace
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun
from orrery.teaching.lessons.recording import lesson_text
from orrery.teaching.scenes import ScenePlayer

routes = Routes()


@routes.post("/scene/next")
def go_on(live_run: LiveRun) -> Pace:
    """Continues to the next caption if a scene is waiting for the presenter."""
    return _tell(live_run, ScenePlayer.next)


@routes.post("/scene/hurry")
def hurry(live_run: LiveRun) -> Pace:
    """Plays the rest of the scene's current step as fast as possible."""
    return _tell(live_run, ScenePlayer.hurry)


@routes.post("/scene/stop")
def stop(live_run: LiveRun) -> Pace:
    """Ends the current scene, removes what it created, and repairs what it broke."""
    return _tell(live_run, ScenePlayer.stop)


@routes.post("/record")
def record(live_run: LiveRun, asked: RecordRequest) -> RecordedLesson:
    """Returns the text of a lesson that repeats what was done in this run."""
    return RecordedLesson(text=lesson_text(live_run, asked))


def _tell(live_run: LiveRun, control: Callable[[ScenePlayer], object]) -> Pace:
    if live_run.player is not None:
        control(live_run.player)
        live_run.poke()
    return live_run.pace_view()
