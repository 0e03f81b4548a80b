"""`orrery atlas`."""

import inspect
import os
import signal
import sys
import time
import warnings
from collections.abc import Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from typing import TYPE_CHECKING

import click

from orrery.cli.progress import Progress

if TYPE_CHECKING:
    from orrery.scenes import PlayResult

AT_ONCE = 2


@click.command()
@click.option(
    "--only", "only", multiple=True, metavar="ID",
    help="Play this entry only, such as FLOW-01; may be repeated.",
)
@click.option(
    "--paced", is_flag=True,
    help="Play at the page's pace, with a simulated clock, and print how long each scene takes for viewers.",
)
def command(only: tuple[str, ...], paced: bool) -> int:
    """Play every scene of the atlas without a browser, and count them.

    The atlas is the page's index of concepts. Each entry has an id, a text, and a scene that shows the concept and
    checks the result. Results go to stderr; the last line on stdout is the number of entries whose scenes passed, of
    all concepts of the lecture. '205/209' is the best result: four concepts are about the class itself and have no
    scene. The exit code is 1 if a scene failed.
    """
    from orrery.scenes.atlas import ATLAS, TOTAL, by_scene

    for entry_id in only:
        if entry_id not in ATLAS:
            raise click.BadParameter(
                f"there is no entry '{entry_id}'; there are {_ranges(list(ATLAS))}.", param_hint="--only"
            )
    scenes = by_scene([item for item in ATLAS.values() if not only or item.id in only])
    done = 0
    begin_s = time.monotonic()
    with Progress() as progress:
        progress.say(f"playing {len(scenes)} scenes")
        for (scene_id, ids), performance in zip(scenes.items(), _play_all([*scenes], paced=paced), strict=True):
            failure = performance.failure
            done += 0 if failure else len(ids)
            duration = f"{performance.seconds:5.1f} s  " if paced else ""
            progress.tell(f"{'FAILED' if failure else 'ok    '}  {duration}{scene_id:20} {' '.join(ids)}")
            if failure:
                progress.tell(f"        {failure}")
        progress.tell(f"{len(scenes)} scenes in {time.monotonic() - begin_s:.1f} s")
    click.echo(f"{done}/{TOTAL}")
    return 0 if done == sum(map(len, scenes.values())) else 1


def _play_all(scenes: Sequence[str], *, paced: bool) -> Iterator["PlayResult"]:
    """The result of each scene, in order; AT_ONCE scenes are played at the same time, each in its own process."""
    from orrery.scenes import atlas

    play = atlas.play_at_pace if paced else atlas.play
    workers = min(AT_ONCE, os.cpu_count() or 1, len(scenes))
    _ignore_ended_clusters()
    if workers == 1:
        yield from map(play, scenes)
        return
    with ProcessPoolExecutor(workers, initializer=_start_worker) as pool:
        yield from pool.map(play, scenes)


def _start_worker() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    _ignore_ended_clusters()


def _ignore_ended_clusters() -> None:
    """Python closes the coroutines of a cluster that is no longer used. Their clean-up then fails, without a kernel."""
    usual = sys.unraisablehook
    sys.unraisablehook = lambda failure: None if inspect.iscoroutine(failure.object) else usual(failure)
    warnings.filterwarnings("ignore", "coroutine .* was never awaited", RuntimeWarning)


def _ranges(ids: list[str]) -> str:
    """Ids as ranges: API-01 to API-15, CONF-01."""
    groups: dict[str, list[str]] = {}
    for entry_id in ids:
        groups.setdefault(entry_id.partition("-")[0], []).append(entry_id)
    return ", ".join(g[0] if len(g) == 1 else f"{g[0]} to {g[-1]}" for g in groups.values())
