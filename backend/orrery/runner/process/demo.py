"""Adds the demo shop to a run."""

from collections.abc import Callable

from orrery.images.addons import documents
from orrery.kernel import SECOND
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES
from orrery.runner.process.live_run import LiveRun

LONGEST_START_S = 30


def add_shop(run: LiveRun) -> int:
    """Applies it, as a person would. Returns the flow."""
    return run.actions.apply(documents("shop"))


def begin_with_shop(run: LiveRun) -> None:
    """Adds it to a cluster that has just booted, and runs on until its Pods are ready, or cannot be."""
    _run_while(run, lambda: _awaits_its_cloud(run))  # or all Pods would land on the first node that opens
    with run.projections.stories.preparation():
        add_shop(run)
        _run_a_second(run)
    _run_while(run, run.projections.pending_work.exists)
    run.pace.focus = None


def _awaits_its_cloud(run: LiveRun) -> bool:
    nodes = (each.document for each in run.projections.objects.all_of(NODES))
    keys = (taint["key"] for node in nodes for taint in dig(node, "spec", "taints", default=[]))
    return any(key.endswith(("/uninitialized", "/network-unavailable")) for key in keys)


def _run_while(run: LiveRun, goes_on: Callable[[], bool]) -> None:
    for _ in range(LONGEST_START_S):
        if not goes_on():
            return
        _run_a_second(run)


def _run_a_second(run: LiveRun) -> None:
    for segment in run.pace.replay(run.kernel.now_ns + SECOND, None, paced=False):
        run.batches.send(segment)
