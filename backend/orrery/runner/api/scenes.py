"""Controls of the scene that plays, and a lesson from what a person has done."""

from collections.abc import Callable
from time import monotonic

from orrery.kernel import localized
from orrery.records.lessons import RecordedLesson, RecordRequest
from orrery.records.saved import Rehearsal
from orrery.records.time import Pace
from orrery.runner.live_run import LiveRun
from orrery.runner.routes import Routes
from orrery.teaching.lessons.recording import lesson_text
from orrery.teaching.scenes import ScenePlayer

REHEARSED_FRAME_S = 0.05
REHEARSING_S = 0.25  # computing time for one request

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


@routes.post("/scene/rehearse")
def rehearse(live_run: LiveRun) -> Rehearsal:
    """Plays the next part of a presented scene as fast as possible.

    Repeat the request until `is_over` is true. The recording plays back at the normal pace.
    """
    player, until_s = live_run.player, monotonic() + REHEARSING_S
    if player is None:
        raise ValueError(localized("no scene is playing"))
    live_run.pace.play()
    while True:
        now = player.progress()
        is_over = now.state != "playing" or (now.waits and now.step == player.scene.captions - 1)
        if is_over or monotonic() >= until_s:
            return Rehearsal(is_over=is_over, problem=now.reason, results=now.results)
        if now.waits or now.is_held:
            player.next()
        player.redraw_sooner(REHEARSED_FRAME_S)
        live_run.play(REHEARSED_FRAME_S)


@routes.post("/record")
def record(live_run: LiveRun, asked: RecordRequest) -> RecordedLesson:
    """Returns the text of a lesson that repeats what was done in this run."""
    return RecordedLesson(text=lesson_text(live_run, asked))


def _tell(live_run: LiveRun, control: Callable[[ScenePlayer], object]) -> Pace:
    if live_run.player is not None:
        control(live_run.player)
        live_run.poke()
    return live_run.pace_view()
