"""Controls of the scene that plays."""

from orrery.host.live_run import LiveRun
from orrery.host.routes import Routes
from orrery.records import Pace

routes = Routes()


@routes.post("/scene/next")
def go_on(live_run: LiveRun) -> Pace:
    """Goes on to the next caption, if a scene waits for the presenter."""
    if live_run.player is not None:
        live_run.player.next()
        live_run.poke()
    return live_run.pace.view(live_run.waiting_requests)


@routes.post("/scene/hurry")
def hurry(live_run: LiveRun) -> Pace:
    """Plays the rest of the current step as fast as possible."""
    if live_run.player is not None:
        live_run.player.hurry()
        live_run.poke()
    return live_run.pace.view(live_run.waiting_requests)


@routes.post("/scene/stop")
def stop(live_run: LiveRun) -> Pace:
    """Ends the scene, if one plays, removes what it created and repairs what it broke."""
    if live_run.player is not None:
        live_run.player.stop()
        live_run.poke()
    return live_run.pace.view(live_run.waiting_requests)
