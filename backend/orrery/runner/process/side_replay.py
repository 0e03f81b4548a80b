"""Does an attempt's side work on systems that cannot fork: another process replays the run, which itself plays on."""

from functools import partial

from orrery.run.documents import RunDocument, document_of
from orrery.run.simulation import Simulation
from orrery.runner.process.helper_process import HelperProcess
from orrery.teaching.exercises.exercise_run import ExerciseRun
from orrery.teaching.exercises.side_work import DueWork

LONGEST_S = 600.0  # of wall time
MOST_BYTES = 2 << 30


class SideReplay:
    """Starts side work in a helper process. It is used like a `SideFork`."""

    def __init__(self, run: Simulation, work: DueWork) -> None:
        self._otherwise = work.otherwise
        document = document_of(run.kernel, run.config).model_dump_json()
        self._helper = HelperProcess(partial(_after_replay, document, work), longest_s=LONGEST_S, most_bytes=MOST_BYTES)

    def result(self) -> str | None:
        """Returns the work's result, or None while it is under way."""
        return (self._helper.result or self._otherwise) if self._helper.done.is_set() else None


def _after_replay(text: str, work: DueWork) -> str:
    document = RunDocument.model_validate_json(text)
    run = ExerciseRun(Simulation(
        document.seed, document.cluster(), epoch_s=document.epoch_s, placements=document.to_restore(), has_digest=False
    ))
    run.kernel.inbox.replay(document.taken(), until_ns=document.until_ns, until_steps=document.until_steps)
    run.kernel.now_ns = document.until_ns
    return work(run)
