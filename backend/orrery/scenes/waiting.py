"""Steps that let time pass."""

from orrery.kernel import SECOND
from orrery.scenes.scene import Do, Wait


def seconds_pass(count: int) -> tuple[Do, Wait]:
    """So that a state takes up room on a time axis. The page may play it fast."""
    return (
        Do("note the time", lambda run: run.notes.update(until_ns=run.kernel.now_ns + count * SECOND)),
        Wait(f"{count} seconds pass", lambda run: run.kernel.now_ns >= run.notes["until_ns"], (count + 10) * SECOND,
             aside=True),
    )
