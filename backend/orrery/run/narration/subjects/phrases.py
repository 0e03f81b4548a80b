"""A controller's reason as what it wants, sees and does. Each phrase has to fit a third of the controller's box."""

from orrery.client.reasons import Reason
from orrery.controllers.autoscaling import reasons as autoscaling
from orrery.controllers.common.reports import has_pods
from orrery.controllers.nodes import reasons as nodes
from orrery.controllers.storage import reasons as storage
from orrery.controllers.workloads import reasons as workloads
from orrery.kernel import localized
from orrery.records.subjects import Reconciliation
from orrery.records.texts import localize
from orrery.run.words.names import NODE_CONTROLLER, TAINT_EVICTION, controller_name, cut

# The reasons that have phrases. If an object has several, the last one is shown.
PHRASED: tuple[type[Reason], ...] = (
    workloads.RolloutHeld, workloads.OldPodsAwaited, workloads.RolloutPaused, workloads.CreationRefused,
    workloads.PodEndAwaited, workloads.PodInTurn, workloads.BudgetCounted, storage.VolumeHeld, nodes.TaintTolerated,
    nodes.EvictionAwaited, nodes.EvictionsStopped, autoscaling.MetricsFollowed, autoscaling.ReplicasLimited,
    autoscaling.ScalingSlowed, autoscaling.ReplicasStabilized, autoscaling.MetricsMissing,
)
LONGEST_NAME = 12
AUTOSCALER = controller_name("horizontal-pod-autoscaler")
WAITS = localized("waits")
NOTHING = localized("nothing")
READY_NODE = localized("a Ready node")
HEARTBEATS = localized("heartbeats")
_NO_HEARTBEAT = localized("silence")
_OLD_POD_GONE = localized("old Pod gone")
_NEW_PODS = localized("new Pods")


def decided(controller: str, wants: str, sees: str, does: str) -> Reconciliation:
    return Reconciliation(
        controller=localize(controller), wants=localize(wants), sees=localize(sees), does=localize(does)
    )


def counted(kind: str, wanted: int, found: int, changed: int) -> Reconciliation:
    """Returns the decision of a controller that has too few or too many Pods."""
    does = localized("creates {count}", count=changed) if found < wanted else deletes(changed)
    return decided(controller_name(kind.lower()), has_pods(wanted), has_pods(found), does)


def deletes(count: int) -> str:
    return localized("deletes {count}", count=count)


def heartbeat_missed(does: str) -> Reconciliation:
    return decided(NODE_CONTROLLER, HEARTBEATS, _NO_HEARTBEAT, does)


def waits_for(seconds: int) -> str:
    if seconds >= 120 and seconds % 60 == 0:
        return localized("waits {count} min", count=seconds // 60)
    return localized("waits {count} s", count=seconds)


def ready_too_briefly(seconds: int) -> Reconciliation:
    """Returns the decision of a Deployment controller whose new Pod has not been ready for minReadySeconds."""
    wants = localized("ready for {count} s", count=seconds)
    return decided(controller_name("deployment"), wants, localized("just ready"), WAITS)


def scales_to(count: int) -> str:
    return localized("scales to {count}", count=count)


def measured(reading: autoscaling.MetricReading, does: str) -> Reconciliation:
    """Returns an autoscaler's decision."""
    name = "CPU" if reading.metric == "cpu" else cut(reading.metric, LONGEST_NAME)
    unit = "%" if reading.is_percent else ""
    return decided(AUTOSCALER, f"{name} {reading.target}{unit}", f"{reading.value}{unit}", does)


def reconciliation_of(kind: str, reason: Reason) -> Reconciliation | None:
    """Returns the decision behind a reason about an object of this kind, if there are phrases for it."""
    if found := _of_workload(reason):
        return decided(controller_name(kind.lower()), *found)
    return _of_node(reason) or _of_autoscaler(reason) or _of_budget_or_volume(reason)


def _ready(count: int) -> str:
    return localized("{count} ready", count=count)


def _of_workload(reason: Reason) -> tuple[str, str, str] | None:
    match reason:
        case workloads.RolloutHeld(_, new, available, old):
            return (
                localized("{count} new ready", count=new), _ready(available),
                localized("keeps {count} old", count=old),
            )
        case workloads.OldPodsAwaited():
            return localized("no old Pod"), localized("some left"), WAITS
        case workloads.RolloutPaused():
            return _NEW_PODS, "paused", NOTHING
        case workloads.CreationRefused(child):
            return cut(child, LONGEST_NAME), localized("a refusal"), localized("retries")
        case workloads.PodEndAwaited():
            return _OLD_POD_GONE, "Terminating", WAITS
        case workloads.PodInTurn():
            return localized("Pods in order"), localized("1 not ready"), WAITS
    return None


def _of_node(reason: Reason) -> Reconciliation | None:
    match reason:
        case nodes.EvictionAwaited(_, taint, seconds):
            return _tainted(taint, waits_for(seconds))
        case nodes.TaintTolerated(_, taint):
            return _tainted(taint, localized("never evicts"))
        case nodes.EvictionsStopped(_, not_ready, count):
            return decided(
                NODE_CONTROLLER, localized("Ready nodes"),
                localized("{lost} of {count} lost", lost=not_ready, count=count),
                localized("evicts none"),
            )
    return None


def _tainted(taint: str, does: str) -> Reconciliation:
    if "unreachable" in taint or "not-ready" in taint:
        return decided(TAINT_EVICTION, READY_NODE, "NotReady", does)
    return decided(TAINT_EVICTION, localized("no taint"), "NoExecute", does)


def _of_autoscaler(reason: Reason) -> Reconciliation | None:
    match reason:
        case autoscaling.MetricsFollowed(reading):
            keeps = localized("keeps {count}", count=reading.replicas)
            return measured(reading, keeps if reading.replicas == reading.pods else scales_to(reading.replicas))
        case autoscaling.ReplicasLimited(autoscaling.MetricReading() as reading, setting, count):
            at_most = localized("stops at max {count}", count=count)
            at_least = localized("keeps min {count}", count=count)
            return measured(reading, at_most if setting.startswith("max") else at_least)
        case autoscaling.ScalingSlowed(reading, count) | autoscaling.ReplicasStabilized(reading, count):
            return measured(reading, localized("{count} for now", count=count))
        case autoscaling.MetricsMissing():
            return decided(AUTOSCALER, localized("metrics"), localized("no metrics"), NOTHING)
    return None


def _of_budget_or_volume(reason: Reason) -> Reconciliation | None:
    match reason:
        case workloads.BudgetCounted(_, healthy, needed, allowed):
            does = (
                localized("lets {count} go", count=allowed)
                if allowed
                else localized("lets none go")
            )
            return decided(controller_name("disruption"), _ready(needed), _ready(healthy), does)
        case storage.VolumeHeld(_, node):
            held = localized("on {node}", node=cut(node, LONGEST_NAME))
            return decided(controller_name("attachdetach"), localized("a free volume"), held, WAITS)
    return None
