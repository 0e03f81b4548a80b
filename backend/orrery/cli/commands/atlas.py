"""`orrery atlas`."""

import time

import click

from orrery.cli.players import play_all
from orrery.cli.progress import Progress


@click.command()
@click.option(
    "--only", "only", multiple=True, metavar="ID",
    help="Play only this entry, such as FLOW-01. May be repeated.",
)
@click.option(
    "--paced", is_flag=True,
    help="Play at the page's pace, with a simulated clock, and print how long each scene takes for viewers.",
)
def command(only: tuple[str, ...], paced: bool) -> int:
    """Play every atlas scene without a browser, and count how many pass.

    The atlas is the page's index of concepts. Each entry has an id, a description, and a scene that shows the concept
    and checks the result. Results go to stderr; the last line on stdout shows how many of the lecture's concepts
    passed. Four concepts concern the class itself and are checked by playing the lecture. The exit code is 1 if
    anything failed.
    """
    from orrery.teaching.lessons.class_concepts import IDS
    from orrery.teaching.scenes.atlas import ATLAS, TOTAL, by_scene, play, play_at_pace

    for entry_id in only:
        if entry_id not in (*ATLAS, *IDS):
            raise click.BadParameter(
                f"there is no entry '{entry_id}'; choose from {_ranges([*ATLAS, *IDS])}.", param_hint="--only"
            )
    scenes = by_scene([item for item in ATLAS.values() if not only or item.id in only])
    about_class = [entry_id for entry_id in IDS if not only or entry_id in only]
    done = 0
    begin_s = time.monotonic()
    with Progress() as progress:
        progress.say(f"playing {len(scenes)} scenes")
        performances = play_all(play_at_pace if paced else play, [*scenes])
        for (scene_id, ids), performance in zip(scenes.items(), performances, strict=True):
            failure = performance.failure
            done += 0 if failure else len(ids)
            duration = f"{performance.seconds:5.1f} s  " if paced else ""
            progress.tell(f"{'FAILED' if failure else 'ok    '}  {duration}{scene_id:20} {' '.join(ids)}")
            if failure:
                progress.tell(f"        {failure}")
        failures = _class_failures(progress) if about_class else {}
        for entry_id in about_class:
            done += not failures[entry_id]
            progress.tell(f"{'FAILED' if failures[entry_id] else 'ok    '}  {'the lesson':20} {entry_id}")
            if failures[entry_id]:
                progress.tell(f"        {failures[entry_id]}")
        progress.tell(f"{len(scenes)} scenes in {time.monotonic() - begin_s:.1f} s")
    click.echo(f"{done}/{TOTAL}")
    return 0 if done == sum(map(len, scenes.values())) + len(about_class) else 1


def _class_failures(progress: Progress) -> dict[str, str]:
    from orrery.cli.lesson_check import check_lesson
    from orrery.teaching.lessons.class_concepts import failures
    from orrery.teaching.lessons.library import built_in
    from orrery.teaching.scenes.atlas import SEED

    read = built_in("lecture")
    report = check_lesson(read.lesson, [SEED], progress)
    return failures(read.lesson, [read.mistake(*each).sentence for each in report.mistakes])


def _ranges(ids: list[str]) -> str:
    """Ids as ranges: API-01 to API-15, CONF-01."""
    groups: dict[str, list[str]] = {}
    for entry_id in ids:
        groups.setdefault(entry_id.partition("-")[0], []).append(entry_id)
    return ", ".join(g[0] if len(g) == 1 else f"{g[0]} to {g[-1]}" for g in groups.values())
