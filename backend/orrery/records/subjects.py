"""What the map draws only for the subject of a story or for the selected object."""

from typing import Literal

from orrery.records.base import DisplayText, Model


class Reconciliation(Model):
    """A controller's decision in three short phrases."""
    controller: DisplayText     # "Deployment controller"
    wants: DisplayText
    sees: DisplayText
    does: DisplayText


class ReconciliationRecord(Model):
    """What a controller has last decided about a thing, for as long as it stands behind that."""
    type: Literal["reconciliation"] = "reconciliation"
    id: str                     # "reconciliation/host:worker-1"
    decision: Reconciliation


class ResourceUse(Model):
    """CPU in thousandths of a core, or memory in MiB. A request or a limit of 0 is not set."""
    used: int
    request: int
    limit: int


class UsageRecord(Model):
    """What the containers of a Pod really use together."""
    type: Literal["usage"] = "usage"
    id: str                     # "usage/<uid>"
    cpu: ResourceUse | None     # None: its kubelet has not measured it yet
    memory: ResourceUse
    is_killed: bool = False     # for lack of memory, and not started again yet


class AutoscalerRecord(Model):
    """A HorizontalPodAutoscaler with the metric that asks for most Pods, or else with its first."""
    type: Literal["autoscaler"] = "autoscaler"
    id: str                     # "autoscaler/shop/web"
    address: str
    workload: str               # the id of its `AppRecord`
    least: int
    most: int
    metric: str                 # "cpu"
    value: str                  # "145%"; "": nothing is measured
    target: str


class BudgetRecord(Model):
    """A PodDisruptionBudget."""
    type: Literal["budget"] = "budget"
    id: str                     # "budget/shop/cart"
    address: str
    name: str
    needed: int
    healthy: int
    allowed: int
    pods: tuple[str, ...]       # the uids of the first Pods that it covers
    refused: tuple[str, ...]    # and of those whose eviction it is refusing


class VolumeRecord(Model):
    """Where the volume of a claim is. The claim itself has an `AppRecord`."""
    type: Literal["volume"] = "volume"
    id: str                     # "volume/shop/data-db-0", after its claim
    attached: tuple[str, ...]   # nodes; none if its kind of volume is never attached
    attaching: tuple[str, ...]
    places: tuple[str, ...]     # the zones or nodes from which alone it can be reached
