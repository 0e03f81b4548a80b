"""Steps that let time pass, and pictures of the time that has passed during the preparation."""

from orrery.kernel import SECOND
from orrery.records.scenes import SceneFocus
from orrery.teaching.pictures import PICTURES, Asked
from orrery.teaching.scenes.scene import Do, SceneRun, Show, Wait

BEGIN = Do("the pictures begin here", lambda run: run.notes.update(begin_ns=run.kernel.now_ns))


def since_begin(name: str, *subjects: str) -> Show:
    """One of `orrery.teaching.pictures`, with all that has happened since BEGIN, which may stand before START."""
    def show(run: SceneRun) -> SceneFocus:
        asked = Asked(subjects, run.notes["begin_ns"])
        drawn = PICTURES[name].draw(run, asked)
        return SceneFocus(view=f"pictures/{name}", marks=subjects, since_ns=asked.since_ns, figure=drawn)

    return show


def seconds_pass(count: int) -> tuple[Do, Wait]:
    """So that a state takes up room on a time axis."""
    return (
        Do("note the time", lambda run: run.notes.update(until_ns=run.kernel.now_ns + count * SECOND)),
        Wait(f"{count} seconds pass", lambda run: run.kernel.now_ns >= run.notes["until_ns"], (count + 10) * SECOND,
             aside=True),
    )
