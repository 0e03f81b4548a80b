"""A simulated cluster in which an application has been deployed and has come to rest."""

from dataclasses import dataclass, replace
from typing import NamedTuple

from orrery.check.failed_starts import with_more_stand_ins
from orrery.check.input.application import OwnApplication
from orrery.check.judged_layout import own_part
from orrery.machinery.objects import Object
from orrery.run.trials.failures import TrialFailure
from orrery.run.trials.layout import ClusterLayout
from orrery.run.trials.outcome import FailureOutcome
from orrery.run.trials.testbed import Testbed


class ClusterChange(NamedTuple):
    """Objects to create, patches to apply and nodes to duplicate."""

    created: tuple[Object, ...] = ()
    patches: tuple[Object, ...] = ()
    nodes_like: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Recipe:
    """Everything that a settled cluster depends on."""

    application: OwnApplication
    placement: int
    shortcuts: bool = True
    change: ClusterChange | None = None


class SettledCluster:
    """Boots a cluster and deploys the application. `layout` says where its Pods have ended up."""

    def __init__(self, recipe: Recipe) -> None:
        application, placement, parks = recipe.application, recipe.placement, recipe.shortcuts
        self.recipe = replace(recipe, change=None)
        self.testbed = Testbed(
            placement, application.config_for(placement), application.longest_wait_ns, parks=parks,
            keeps_leases=parks and application.keeps_leases, has_traffic=not (parks and application.has_own_placement),
        )
        self.layout = self._settle(ClusterChange((*application.created_for(placement),)))
        if application.late:
            self.layout = self._settle(ClusterChange((*application.late,)))
        if application.patches or application.nodes_like:
            self.layout = self._settle(ClusterChange((), (*application.patches,), (*application.nodes_like,)))
        if recipe.change is not None:
            self.apply(recipe.change)

    def _settle(self, change: ClusterChange) -> ClusterLayout:
        """Makes a change, waits for the cluster to come to rest, and returns the application's layout."""
        self.testbed.actions.change(*change)
        return own_part(self.testbed.settle(), self.recipe.application)

    def apply(self, change: ClusterChange) -> None:
        """Makes a change and waits until the cluster has settled again."""
        self.recipe, self.layout = replace(self.recipe, change=change), self._settle(change)

    def attempt(self, failure: TrialFailure) -> FailureOutcome:
        """Simulates a failure. This uses up the cluster, so call it on a copy."""
        return self.testbed.attempt(failure, self.layout)


def settle_first_placement(application: OwnApplication, *, shortcuts: bool = True) -> SettledCluster:
    """Deploys the application to empty nodes. A simulated program may fail on a placeholder, ConfigMap or Secret
    although the real one works, so it is tried again as a stand-in. Use the application in the returned cluster's
    recipe."""
    best = last = SettledCluster(Recipe(application, 1, shortcuts))
    while retried := with_more_stand_ins(last.recipe.application, last.layout):
        last = SettledCluster(Recipe(retried, 1, shortcuts))
        if _working(last).intersection(retried.failed_starts) - _working(best):
            best = last
    return best


def _working(settled: SettledCluster) -> set[str]:
    """Returns the workloads that have become ready."""
    return {key for key, each in settled.layout.workloads.items() if not each.problem}


def settle_placement(application: OwnApplication, placement: int) -> SettledCluster:
    """Deploys the application exactly as a check does for the given placement."""
    first = settle_first_placement(application)
    return first if placement == 1 else SettledCluster(Recipe(first.recipe.application, placement))
