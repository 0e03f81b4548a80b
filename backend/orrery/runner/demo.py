"""Adds the demo shop to a run."""

from orrery.images.addons import documents
from orrery.kernel import SECOND
from orrery.runner.live_run import LiveRun

LONGEST_START_S = 30


def add_shop(run: LiveRun) -> int:
    """Applies it, as a person would. Returns the flow."""
    return run.actions.apply(documents("shop"))


def begin_with_shop(run: LiveRun) -> None:
    """Adds it to a cluster that has just booted, and runs on until its Pods are ready, or cannot be."""
    add_shop(run)
    for _ in range(LONGEST_START_S):
        for segment in run.pace.replay(run.kernel.now_ns + SECOND, None, paced=False):
            run.batches.send(segment)
        if not run.projections.pending_work.exists():
            break
    run.pace.focus = None
