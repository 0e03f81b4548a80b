"""Tries the failures of `orrery check` on the machines of a Ray cluster."""

from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Executor, as_completed
from dataclasses import replace

from orrery.check.copiers import LocalCopier
from orrery.check.settled_cluster import ClusterChange, Recipe, SettledCluster
from orrery.run.trials.failures import TrialFailure
from orrery.run.trials.outcome import FailureOutcome
from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters


class RemoteCopier:
    """Each of `jobs` processes settles the cluster again, and tries a share of the failures."""

    def __init__(self, executor: Executor, jobs: int) -> None:
        self._executor, self._jobs = executor, jobs

    def outcomes(self, settled: SettledCluster, failures: Sequence[TrialFailure]) -> Iterator[FailureOutcome]:
        shares = [failures[first :: self._jobs] for first in range(min(self._jobs, len(failures)))]
        futures = [self._executor.submit(_outcomes_of, settled.recipe, share) for share in shares]
        return (outcome for future in as_completed(futures) for outcome in future.result())

    def changed[T](self, settled: SettledCluster, change: ClusterChange, work: Callable[[SettledCluster], T]) -> T:
        return work(SettledCluster(replace(settled.recipe, change=change)))  # an executor does not survive a fork


def _outcomes_of(recipe: Recipe, failures: Sequence[TrialFailure]) -> list[FailureOutcome]:
    collect_rarely()
    ignore_ended_clusters()
    return [*LocalCopier().outcomes(SettledCluster(recipe), failures)]
