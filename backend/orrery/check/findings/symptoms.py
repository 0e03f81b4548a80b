"""Gives each outage, and each thing that is stuck, its cause. What no manifest can prevent gets none."""

from collections.abc import Iterator
from typing import NamedTuple

from orrery.check.causes import CAUSES
from orrery.check.input.application import OwnApplication
from orrery.check.report import Occasion, OutageEffect
from orrery.kernel import SECOND
from orrery.machinery.budgets import covers
from orrery.machinery.objects import Object, labels_of, namespace_of
from orrery.machinery.workloads.own_data import has_writable_claim
from orrery.records.checks import Severity
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.failures import FAILURE_KINDS, LOSSES
from orrery.run.trials.layout import ClusterLayout, PlacedWorkload
from orrery.run.trials.nodes import is_control_plane
from orrery.run.trials.outcome import FailureOutcome, OutageStretch, StuckWorkload

BRIEF_NS = 3 * SECOND  # so long an outage costs only a few requests
FOR_EVER_NS = 1 << 62


class Symptom(NamedTuple):
    """`subject`: the object to change; "" for the nodes as a whole. `stretch`: of the Service `service`."""

    cause: str
    subject: str
    workload: str
    occasion: Occasion
    effect: OutageEffect
    service: str = ""
    stretch: OutageStretch | None = None
    stuck: StuckWorkload | None = None
    is_mild: bool = False

    @property
    def severity(self) -> Severity:
        is_brief = self.effect.state == "partly" or (self.effect.state == "down" and length_ns(self.effect) <= BRIEF_NS)
        is_mild = self.is_mild or (is_brief and self.effect.span_ns is not None)
        return "warning" if is_mild else CAUSES[self.cause].severity

    @property
    def weight(self) -> tuple[int, int, int, int]:
        """Among outages that are about as long, that of the likelier failure weighs more."""
        minutes = round(length_ns(self.effect) / (120 * SECOND))
        order = -FAILURE_KINDS.index(self.occasion.failure.kind)
        return ("partly", "stuck", "down").index(self.effect.state), minutes, order, length_ns(self.effect)


def length_ns(effect: OutageEffect) -> int:
    return FOR_EVER_NS if effect.span_ns is None else effect.span_ns


def effect_of(stretch: OutageStretch) -> OutageEffect:
    span_ns = None if stretch.until_ns is None else stretch.until_ns - stretch.from_ns
    return OutageEffect("down" if stretch.is_down else "partly", span_ns)


def budgets_of(workload: PlacedWorkload, layout: ClusterLayout) -> list[Object]:
    namespace, labels = workload.key.partition("/")[0], labels_of(workload.template)
    return [each for each in layout.budgets if namespace_of(each) == namespace and covers(each, labels)]


class FailureDiagnosis:
    """Of one failure."""

    def __init__(
        self, application: OwnApplication, layout: ClusterLayout, outcome: FailureOutcome, placement: int
    ) -> None:
        self._application, self._layout, self._outcome = application, layout, outcome
        self._failure = outcome.failure
        self._occasion = Occasion(outcome.failure, placement)
        self._stuck = {each.workload: each for each in outcome.stuck if each.obstacle != "not-evicted"}

    def symptoms(self) -> Iterator[Symptom]:
        layout = self._layout
        if self._failure.stops_control_plane:
            node = next(name for name in self._failure.targets if is_control_plane(labels_of(layout.nodes[name])))
            yield Symptom("control-plane", f"/Node/{node}", "", self._occasion, OutageEffect("stuck", None))
        for service, stretches in self._outcome.stretches.items():
            for stretch in stretches if not layout.services[service].problem else ():
                for key in (each for each in stretch.workloads if each in layout.workloads):
                    if cause := self._cause_of(service, stretch, layout.workloads[key]):
                        effect, stuck = effect_of(stretch), self._stuck.get(key)
                        yield Symptom(cause, key, key, self._occasion, effect, service, stretch, stuck)
        for stuck in self._outcome.stuck if not self._failure.stops_control_plane else ():
            if stuck.workload in layout.workloads and (
                found := self._obstacle(stuck, layout.workloads[stuck.workload])
            ):
                is_mild = self._is_mild(found[0], layout.workloads[stuck.workload])
                effect = OutageEffect("stuck", None)
                yield Symptom(*found, stuck.workload, self._occasion, effect, stuck=stuck, is_mild=is_mild)
        for key in filter(self._is_preempted, layout.workloads):
            effect = OutageEffect("stuck", None) if key in self._stuck else OutageEffect("partly", 0)
            yield Symptom("preempted", key, key, self._occasion, effect, stuck=self._stuck.get(key))

    def _is_mild(self, cause: str, workload: PlacedWorkload) -> bool:
        """A Pod waits for its node while its Services answer; or it may be Orrery's fault that it is not ready."""
        is_doubtful = bool(workload.problem) and not self._application.has_own_placement
        return is_doubtful or (cause == "pinned" and self._failure.kind != "upgrade")

    def _is_preempted(self, key: str) -> bool:
        return any(step.kind == "preempted" for step in self._outcome.steps.get(key, ()))

    def _cause_of(self, service: str, stretch: OutageStretch, workload: PlacedWorkload) -> str:
        failure, layout = self._failure, self._layout
        if stretch.gap == "starting":
            return "no-readiness-probe"
        if not stretch.is_down:
            return "no-prestop" if stretch.gap == "stopping" and failure.kind not in LOSSES else ""
        if self._is_preempted(workload.key):
            return "preempted"
        if layout.services[service].member:
            return "named-pod"
        if failure.kind in (*LOSSES, "drain") and self._is_spared(service):
            return "probe-follows" if any(node not in failure.targets for node in workload.nodes) else ""
        if workload.is_pod:
            return "bare-pod"
        pods = sum(len(layout.workloads[key].nodes) for key in layout.services[service].workloads)
        if failure.kind == "rollout":
            if workload.key != failure.name:
                return "no-recovery"
            is_chosen = workload.kind == "Deployment" and (pods > 1 or not has_writable_claim(workload.document))
            return "rollout-strategy" if is_chosen or pods > 1 else "one-replica"
        is_tied = failure.kind != "upgrade" and all(node in failure.targets for node in workload.allowed)
        has_disks = bool(has_writable_claim(workload.document))
        if workload.kind == "DaemonSet" or (is_tied and len(layout.nodes) > 1 and (pods > 1 or not has_disks)):
            return "pinned"
        if pods == 1:
            return "one-replica"
        if failure.kind in LOSSES:
            return "not-spread"
        return "" if workload.key in self._stuck else "no-budget"  # what keeps its Pods away is a symptom of its own

    def _is_spared(self, key: str) -> bool:
        """Whether enough Pods of a Service were on other nodes."""
        service = self._layout.services[key]
        nodes = (node for name in service.workloads for node in self._layout.workloads[name].nodes)
        return sum(node not in self._failure.targets for node in nodes) >= service.least_ready

    def _obstacle(self, stuck: StuckWorkload, workload: PlacedWorkload) -> tuple[str, str] | None:
        """The cause and its subject."""
        key, is_rolled = workload.key, self._failure.kind == "rollout" and self._failure.name == workload.key
        if workload.is_pod and stuck.obstacle != "not-evicted":
            return "bare-pod", key
        if stuck.blockage is not None and stuck.blockage.kind == "webhook":
            return "webhook-deadlock", configuration_of(self._application, stuck.blockage.name) or key
        if stuck.obstacle == "not-evicted":
            budgets = budgets_of(workload, self._layout)
            if key in self._stuck and not workload.is_pod:
                return None  # the budget waits for a new Pod that is stuck
            return ("budget-blocks", key_with_kind(budgets[0])) if budgets and stuck.message else ("no-recovery", key)
        if stuck.is_blocked_by("disk-attached"):
            return None if self._failure.kind in LOSSES else ("volume-deadlock", key)
        if stuck.obstacle == "not-replaced":
            return None if workload.kind == "StatefulSet" or len(self._layout.nodes) == 1 else ("no-recovery", key)
        if is_rolled and (stuck.obstacle == "no-node" or stuck.is_blocked_by("quota")):
            return "rollout-blocked", key
        if stuck.obstacle == "no-node":
            return self._without_node(stuck, workload)
        return None if self._waits_for_a_lost_service(key) else ("no-recovery", key)

    def _without_node(self, stuck: StuckWorkload, workload: PlacedWorkload) -> tuple[str, str] | None:
        failure = self._failure
        has_disk_elsewhere = stuck.is_refused_by("VolumeBinding")
        is_tied = all(node in failure.targets for node in workload.allowed) and failure.kind != "upgrade"
        if has_disk_elsewhere and failure.kind == "lose-zone":
            return None  # no rule can move a disk
        if stuck.is_refused_by("NodeResourcesFit") and not is_tied:
            return ("capacity", "") if self._application.has_own_nodes else None
        if is_tied or has_disk_elsewhere:
            return None if self._is_down(workload.key) and failure.kind != "upgrade" else ("pinned", workload.key)
        return "no-place", workload.key

    def _is_down(self, key: str) -> bool:
        """Then the outage has a symptom of its own."""
        stretches = (each for found in self._outcome.stretches.values() for each in found)
        return any(each.is_down and key in each.workloads for each in stretches)

    def _waits_for_a_lost_service(self, key: str) -> bool:
        """A Pod may refuse to start without a Service that stays down; that one has the finding."""
        return any(
            each.is_down and each.until_ns is None and key not in each.workloads
            for found in self._outcome.stretches.values() for each in found
        )


def configuration_of(application: OwnApplication, webhook: str) -> str:
    found = (obj for obj in application.late if any(each.get("name") == webhook for each in obj.get("webhooks") or ()))
    return next(map(key_with_kind, found), "")
