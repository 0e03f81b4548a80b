"""Adapts the replicas of a workload to its metrics, every 15 seconds.

``metrics`` reads them, ``plan`` calculates the number of replicas, ``behavior`` limits how fast it changes.
Source: Kubernetes, pkg/controller/podautoscaler.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.autoscaling import behavior, reasons
from orrery.controllers.autoscaling.plan import NoProposal
from orrery.controllers.autoscaling.proposals import MetricProposal, ScaleTarget, propose
from orrery.controllers.autoscaling.reasons import MetricReading
from orrery.controllers.autoscaling.reports import asked_for, measured, obstacle, reading_of
from orrery.controllers.common.lookups import selected
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.common.scales import scale_path
from orrery.controllers.controller import Controller, cached
from orrery.kernel import SECOND, RpcError, localized
from orrery.machinery.objects import (
    Document,
    conditions_of,
    dig,
    find_condition,
    key_of,
    labels_of,
    meta,
    namespace_of,
    set_condition,
)
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS, PODS
from orrery.machinery.selectors import LabelSelector, parse_label_selector
from orrery.machinery.wire import StatusError

PERIOD_NS = 15 * SECOND  # --horizontal-pod-autoscaler-sync-period
_CONFLICTS = 5  # attempts to change the scale while others change it too
_COUNTED_WITHOUT_PODS = ("Object", "External")
_SCALED_TO_ZERO = ("True", "ScaledToZero", "the HPA controller scaled the workload to zero")
_NOT_SCALED_TO_ZERO = ("False", "NotScaledToZero", "the HPA controller did not scale the workload to zero")
_TOO_FEW = "Current number of replicas below Spec.MinReplicas"


class _Stopped(Exception):
    """The replicas cannot be calculated; the status says why."""

    def __init__(self, reason: Reason) -> None:
        self.reason = reason


class HorizontalPodAutoscalerController(Controller):
    """Keys are HorizontalPodAutoscalers. Each is looked at when it is new or its spec changes, and every 15 seconds."""

    name = "horizontal-pod-autoscaler"
    resource = HORIZONTALPODAUTOSCALERS
    compares = localized("a workload's metrics vs. their targets")
    component = "horizontal-pod-autoscaler"
    account = "horizontal-pod-autoscaler"

    def start(self) -> None:
        self._autoscalers = self.informers.of(HORIZONTALPODAUTOSCALERS)
        self._pods = self.informers.of(PODS)
        self._written = OwnWrites(self._autoscalers)
        self._histories: dict[str, behavior.ScalingHistory] = {}
        self._selectors: dict[str, LabelSelector] = {}
        self._autoscalers.add_handlers(self.enqueue, self._updated, self._deleted)

    def _updated(self, old: Document, new: Document) -> None:
        if meta(old).get("generation") != meta(new).get("generation"):
            self.enqueue(new)

    def _deleted(self, autoscaler: Document) -> None:
        self._histories.pop(key_of(autoscaler), None)
        self._selectors.pop(key_of(autoscaler), None)
        self.withdraw(autoscaler)

    async def sync(self, key: str) -> None:
        autoscaler = cached(self._autoscalers.cache, key)
        if autoscaler is None:
            return
        if not self._written.are_seen(key):
            self.look_again(key)
            return
        self.queue.add_after(key, PERIOD_NS)
        kind = HORIZONTALPODAUTOSCALERS
        typed = {"apiVersion": kind.api_version, "kind": kind.kind, **autoscaler}
        status = await _Review(self, key, typed).run()
        if status != autoscaler.get("status"):
            try:
                written = await self.api.update(kind, {**autoscaler, "status": status}, "status")
            except (StatusError, RpcError) as error:
                self.recorder.event(typed, "Warning", "FailedUpdateStatus", str(error))
                raise
            self._written.note(key, written)

    def history(self, key: str, replicas: int, now_ns: int) -> behavior.ScalingHistory:
        """What the autoscaler has done so far. It begins with the number of replicas that it found."""
        known = self._histories.get(key)
        if known is None:
            known = self._histories[key] = behavior.ScalingHistory([(now_ns, replicas)])
        return known

    def pods_of(self, key: str, namespace: str, selector: LabelSelector) -> tuple[list[Document], list[str]]:
        """The Pods that a selector matches, and the autoscalers that control any of them."""
        self._selectors[key] = selector
        pods = selected(self._pods.cache, namespace, selector)
        rivals = [
            other for other, wanted in self._selectors.items()
            if other.startswith(f"{namespace}/") and any(wanted.matches(labels_of(pod)) for pod in pods)
        ]
        return pods, rivals


class _Review:
    """One look at one autoscaler and its workload."""

    def __init__(self, controller: HorizontalPodAutoscalerController, key: str, autoscaler: Document) -> None:
        self._controller = controller
        self._key = key
        self._begun_ns = controller.process.now_ns  # windows count from here, however long the metrics take
        self._autoscaler = autoscaler
        self._spec = autoscaler["spec"]
        self._status: Document = dict(autoscaler.get("status") or {})
        self._asked_for: int | None = None  # the replicas that the metrics ask for, if they could be read
        self._reason: Reason | None = None

    async def run(self) -> Document:
        """Scales the workload if necessary. Gives the new status."""
        try:
            path, scale = await self._scale()
            self._status["observedGeneration"] = meta(self._autoscaler).get("generation", 0)
            current = int(dig(scale, "spec", "replicas", default=0))
            self._status["currentReplicas"] = current
            await self._decide(path, scale, current)
        except _Stopped as stopped:
            self._reason = stopped.reason
        self._controller.waits(self._key, ObjectRef.of(HORIZONTALPODAUTOSCALERS, self._autoscaler), self._reason)
        return self._status

    def _report(self, why: str, action: str) -> None:
        has_values = self._asked_for is not None
        statuses = self._status["currentMetrics"] if has_values else []
        parts = [*([] if self._asked_for is None else [asked_for(self._asked_for)]), *([why] if why else [])]
        self._controller.acted(
            self._key,
            observed=measured(self._status.get("currentReplicas", 0), self._spec["metrics"], statuses),
            difference=localized("{why}", why=parts),
            actions=[action],
            reason=self._reason,
        )

    async def _scale(self) -> tuple[str, Document]:
        """The path and contents of the workload's subresource ``scale``."""
        target, api = self._spec["scaleTargetRef"], self._controller.api
        try:
            path = await scale_path(api, namespace_of(self._autoscaler), target)
            scale = await api.ask("GET", path)
        except StatusError as error:
            self._event("Warning", "FailedGetScale", str(error))
            message = f"the HPA controller was unable to get the target's current scale: {error}"
            self._set("AbleToScale", "False", "FailedGetScale", message)
            raise _Stopped(reasons.TargetUnusable(brief(error))) from None
        message = "the HPA controller was able to get the target's current scale"
        self._set("AbleToScale", "True", "SucceededGetScale", message)
        return path, scale

    async def _decide(self, path: str, scale: Document, current: int) -> None:
        least, most = int(self._spec.get("minReplicas", 1)), int(self._spec["maxReplicas"])
        history = self._controller.history(self._key, current, self._begun_ns)
        zero = find_condition({"status": self._status}, "ScaledToZero") or {}
        returns = zero.get("status") == "True" and (least != 0 or self._counts_without_pods)
        if current <= 0 and not returns:  # somebody else has scaled it to zero
            message = "scaling is disabled since the replica count of the target is zero"
            self._set("ScalingActive", "False", "ScalingDisabled", message)
            self._reason = reasons.ScalingDisabled()
            self._status |= {"desiredReplicas": 0}
            self._status.pop("currentMetrics", None)
        elif current > most:
            self._reason = reasons.ReplicasLimited(None, "maxReplicas", most)
            self._status.pop("currentMetrics", None)
            await self._rescale(path, scale, current, most, "Current number of replicas above Spec.MaxReplicas")
        elif 0 < current < least:
            self._reason = reasons.ReplicasLimited(None, "minReplicas", least)
            self._status.pop("currentMetrics", None)
            await self._rescale(path, scale, current, least, _TOO_FEW)
        else:
            best, reading = await self._best(scale, current)
            self._asked_for = asked = best.count.replicas
            why = "All metrics below target" if asked < current else f"{best.name} above target"
            rules, now_ns = self._spec.get("behavior"), self._begun_ns
            limited = behavior.limited(history, rules, current, asked, least, most, now_ns)
            self._set("AbleToScale", "True", *limited.able)
            self._set("ScalingLimited", str(limited.is_limited), *limited.limit)
            wanted = limited.replicas
            if current == 0 and wanted < least:
                wanted, why = least, why if asked > 0 else _TOO_FEW
            self._reason = behavior.why(history, rules, reading, wanted, least, most)
            if wanted != current:
                await self._rescale(path, scale, current, wanted, why)
            else:
                self._status["desiredReplicas"] = current

    @property
    def _counts_without_pods(self) -> bool:
        """Whether a metric has a value while there are no Pods."""
        return any(metric["type"] in _COUNTED_WITHOUT_PODS for metric in self._spec["metrics"])

    async def _best(self, scale: Document, current: int) -> tuple[MetricProposal, MetricReading]:
        """The proposal with the most replicas. Metrics that cannot be read only prevent a reduction."""
        target = self._target(scale, current)
        found: list[tuple[MetricProposal, Document]] = []
        statuses: list[Document] = []
        failures: list[tuple[str, str, str]] = []
        for metric in self._spec["metrics"]:
            try:
                proposal = await propose(self._controller.api, target, metric)
                found.append((proposal, metric))
                statuses.append(proposal.status)
            except NoProposal as error:
                kind, why = metric["type"], str(error)
                reason = f"FailedGet{kind}Metric"
                self._event("Warning", reason, why)
                failures.append((reason, why, _prefixed(metric, why)))
                statuses.append({"type": ""})
        self._status["currentMetrics"] = statuses
        best, decisive = max(found, key=lambda one: one[0].count.replicas, default=(None, {}))
        if failures:
            reason, why, first = failures[0]
            text = f"{len(failures)} invalid out of {len(self._spec['metrics'])}), first error is: {first}"
            if best is None or best.count.replicas < current:
                self._set("ScalingActive", "False", reason, f"the HPA was unable to compute the replica count: {why}")
                self._event("Warning", "FailedComputeMetricsReplicas", f"invalid metrics ({text}")
                raise _Stopped(reasons.MetricsMissing(brief(why)))
        assert best is not None
        message = f"the HPA was able to successfully calculate a replica count from {best.name}"
        self._set("ScalingActive", "True", "ValidMetricFound", message)
        return best, reading_of(decisive, best.status, best.count)

    def _target(self, scale: Document, current: int) -> ScaleTarget:
        """The workload's Pods. _Stopped if its selector is missing, or another autoscaler has the same Pods."""
        text, namespace = str(dig(scale, "status", "selector", default="")), namespace_of(self._autoscaler)
        self._status.pop("currentMetrics", None)
        if not text:
            self._event("Warning", "SelectorRequired", "selector is required")
            self._set("ScalingActive", "False", "InvalidSelector", "the HPA target's scale is missing a selector")
            self._event("Warning", "FailedComputeMetricsReplicas", "selector is required")
            raise _Stopped(reasons.TargetUnusable("selector is required"))
        pods, rivals = self._controller.pods_of(self._key, namespace, parse_label_selector(text))
        if len(rivals) > 1:
            message = f"pods by selector {text} are controlled by more than one HPA (e.g. [{' '.join(rivals[:2])}])"
            self._event("Warning", "AmbiguousSelector", message)
            self._set("ScalingActive", "False", "AmbiguousSelector", message)
            self._event("Warning", "FailedComputeMetricsReplicas", message)
            raise _Stopped(reasons.TargetUnusable(brief(message)))
        replicas = int(dig(scale, "status", "replicas", default=0))
        return ScaleTarget(
            namespace, text, pods, current, replicas, self._controller.process.wall_ns(),
            behavior.tolerances(self._spec.get("behavior")),
        )

    async def _rescale(self, path: str, scale: Document, current: int, wanted: int, why: str) -> None:
        controller = self._controller
        limit = (obstacle(self._status) or {}).get("message", "") if wanted != self._asked_for else ""
        action = localized("scale to {count}", count=wanted)
        self._report(why if self._asked_for is None else limit, action)
        try:
            await self._put(path, scale, wanted)
        except (StatusError, RpcError) as error:
            self._event("Warning", "FailedRescale", f"New size: {wanted}; reason: {why}; error: {error}")
            message = f"the HPA controller was unable to update the target scale: {error}"
            self._set("AbleToScale", "False", "FailedUpdateScale", message)
            self._reason = reasons.TargetUnusable(brief(error))
            return
        message = f"the HPA controller was able to update the target scale to {wanted}"
        self._set("AbleToScale", "True", "SucceededRescale", message)
        self._event("Normal", "SuccessfulRescale", f"New size: {wanted}; reason: {why}")
        is_own = current > 0 == wanted == self._spec.get("minReplicas", 1) and self._counts_without_pods
        self._set("ScaledToZero", *(_SCALED_TO_ZERO if is_own else _NOT_SCALED_TO_ZERO))
        rules = self._spec.get("behavior")
        controller.history(self._key, current, self._begun_ns).note_change(self._begun_ns, current, wanted, rules)
        self._status |= {"desiredReplicas": wanted, "lastScaleTime": controller.process.timestamp()}

    async def _put(self, path: str, scale: Document, wanted: int) -> None:
        """Sets the number of replicas, also if others change the workload at the same time."""
        api = self._controller.api
        for left in reversed(range(_CONFLICTS)):
            try:
                await api.ask("PUT", path, body={**scale, "spec": {"replicas": wanted}})
                return
            except StatusError as error:
                if error.reason != "Conflict" or not left:
                    raise
            scale = await api.ask("GET", path)

    def _event(self, kind: str, reason: str, message: str) -> None:
        self._controller.recorder.event(self._autoscaler, kind, reason, message)

    def _set(self, kind: str, value: str, reason: str, message: str) -> None:
        condition = {"type": kind, "status": value, "reason": reason, "message": message}
        known = conditions_of({"status": self._status})
        self._status["conditions"] = set_condition(known, condition, self._controller.process.timestamp())


def _prefixed(metric: Document, why: str) -> str:
    """The message of a failed metric in the summary of all."""
    match metric["type"]:
        case "Resource":
            return f"failed to get {metric['resource']['name']} resource metric value: {why}"
        case "ContainerResource":
            return f"failed to get {metric['containerResource']['container']} container metric value: {why}"
        case "External":
            name, wanted = metric["external"]["metric"]["name"], metric["external"]["target"]
            title = f"external metric {name}" if wanted.get("averageValue") is None else f"{name} external metric"
            return f"failed to get {name} external metric value: failed to get {title}: {why}"
        case "Object" if metric["object"]["target"].get("averageValue") is not None:
            return f"failed to get object metric value: failed to get {metric['object']['metric']['name']} " \
                f"object metric: {why}"
        case kind:
            return f"failed to get {kind.lower()} metric value: {why}"
