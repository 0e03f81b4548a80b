"""Plays scenes without a page, for tests and `orrery atlas`: as fast as possible, or at the page's pace by a simulated
wall clock (`play_paced`)."""

import itertools
import math
from collections.abc import Callable
from dataclasses import dataclass

from orrery.kernel import SECOND
from orrery.records.scenes import SceneFocus, SceneProgress
from orrery.run.pace.controller import PaceController
from orrery.teaching.scenes.player import ScenePlayer
from orrery.teaching.scenes.scene import Scene, SceneFailed
from orrery.teaching.scenes.scene_run import PlayableRun

CHECK_EVERY_NS = SECOND // 20
FRAME_S = 0.1  # the longest frame of the page
LONGEST_S = 300.0


def run_headless(
    scene: Scene, run: PlayableRun, on_caption: Callable[[SceneFocus | None], object] = lambda focus: None
) -> None:
    """Plays a scene as fast as possible. Raises SceneFailed, naming the step."""
    wall = itertools.count(0.0, 1e3)  # captions take no time to read
    player = ScenePlayer(scene, run, lambda: next(wall), animated=False)
    player.on_caption = on_caption
    player.proceed()
    while player.state == "playing":
        run.kernel.run_for(CHECK_EVERY_NS)
        player.proceed()
    if player.failure:
        raise SceneFailed(player.failure)


@dataclass(slots=True)
class PlayResult:
    """How long a scene took in wall time, and why it failed ("": it did not)."""

    seconds: float = 0.0
    failure: str = ""


def play_paced(
    scene: Scene, run: PlayableRun, on_caption: Callable[[SceneFocus | None], object] = lambda focus: None
) -> PlayResult:
    """Plays a scene at the page's pace. `on_caption` is called, with what the page shows, when the steps of a caption
    are over."""
    result = PlayResult()

    def clock() -> float:
        return result.seconds

    pace = PaceController(run.kernel, run.store, run.projections, clock)
    player = ScenePlayer(scene, run, clock, animated=False)
    player.on_caption = on_caption
    while player.state == "playing" and result.seconds < LONGEST_S:
        result.seconds += FRAME_S
        for _ in player.advance(pace, FRAME_S, math.inf):
            pass
    result.failure = player.failure
    return result


def progress_at_pace(scene: Scene, run: PlayableRun, first: int = 0) -> tuple[SceneProgress, float]:
    """Presents a scene from a caption on, and continues at once after each. Returns how it ended, and the wall seconds
    in which its pictures moved."""
    now_s = 0.0
    pace = PaceController(run.kernel, run.store, run.projections, lambda: now_s)
    player = ScenePlayer(scene, run, lambda: now_s, presented=True, animated=False, held_at=first)
    while player.state == "playing":
        now_s += FRAME_S
        for _ in player.advance(pace, FRAME_S, math.inf):
            pass
        if player.pauses_time:
            player.next()
    return player.progress(), now_s
