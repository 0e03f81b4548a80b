"""Answers the call "try-inputs": finds out whether a run's first inputs crash it, without changing its folder.

No page or client takes part, so each trial of the same inputs crashes in the same virtual second. The news "reached"
says how far it has come, in case the process does not survive.
"""

from collections.abc import Callable, Iterator
from itertools import islice
from pathlib import Path

from orrery.run.documents import RunDocument
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.live_run import LiveRun
from orrery.runner.storage.run_folder import RunFolder
from orrery.scheduler.custom.loading import keep


def try_inputs(
    call: OpenCall, boot: Callable[[RunDocument], LiveRun], tell_reached: Callable[[int], object]
) -> Iterator[None]:
    """Replays the first `count` inputs and plays on until `until_ns`. Ends the call with whether that raised an error.
    The error is not logged, because the run's own process has done that."""
    for name, source in call.arguments["plugins"]:
        keep(name, source)
    folder = RunFolder(Path(call.arguments["folder"]))
    try:
        run = boot(folder.outline_with_placements())
        inputs = islice(folder.inputs(), call.arguments["count"])
        for reached_ns in run.replay(inputs, call.arguments["until_ns"], sending=False):
            run.kernel.trace.digest()  # encodes the new events, as each frame does
            tell_reached(reached_ns)
            yield
    except Exception:
        call.end(True)
    else:
        call.end(False)
