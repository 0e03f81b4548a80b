"""Ways to copy a settled cluster, so that each failure starts from the same state."""

import gc
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Protocol

from orrery.check.settled_cluster import ClusterChange, SettledCluster
from orrery.run.trials.failures import TrialFailure
from orrery.run.trials.forks import in_fork, in_forks
from orrery.run.trials.outcome import FailureOutcome


class Copier(Protocol):
    """Does work on copies of a cluster, which itself stays as it is."""

    def outcomes(self, settled: SettledCluster, failures: Sequence[TrialFailure]) -> Iterator[FailureOutcome]:
        """Tries each failure on its own copy and yields the outcomes in any order. Raises CopyLost."""

    def changed[T](self, settled: SettledCluster, change: ClusterChange, work: Callable[[SettledCluster], T]) -> T:
        """Does `work` with a copy in which the change has settled."""


class InCopy(Protocol):
    def __call__[T](self, work: Callable[[], T], /) -> T:
        """Does `work` in a copy of this process. Raises CopyLost."""


class InTurnCopier:
    """Makes one copy at a time."""

    def __init__(self, in_copy: InCopy) -> None:
        self._in_copy = in_copy

    def outcomes(self, settled: SettledCluster, failures: Sequence[TrialFailure]) -> Iterator[FailureOutcome]:
        """Simulates the failures one after another, each in its own copy of the cluster."""
        return (self._in_copy(partial(settled.attempt, failure)) for failure in failures)

    def changed[T](self, settled: SettledCluster, change: ClusterChange, work: Callable[[SettledCluster], T]) -> T:
        """Applies a change to a copy of the cluster, and returns the result of `work` on that copy."""
        def after_change() -> T:
            settled.apply(change)
            return work(settled)

        return self._in_copy(partial(_uncollected, after_change))


class LocalCopier(InTurnCopier):
    """Copies the cluster by forking, with up to `jobs` forks at a time."""

    def __init__(self, jobs: int = 1) -> None:
        super().__init__(in_fork)
        self._jobs = jobs

    def outcomes(self, settled: SettledCluster, failures: Sequence[TrialFailure]) -> Iterator[FailureOutcome]:
        """Simulates the failures in parallel, each in its own forked process."""
        works = [partial(_uncollected, partial(settled.attempt, failure)) for failure in failures]
        return (outcome for _, outcome in in_forks(works, self._jobs))


def _uncollected[T](work: Callable[[], T]) -> T:
    """Does work in a fork without letting the garbage collector touch, and thereby copy, the parent's memory."""
    gc.freeze()
    return work()
