"""Autoscalers and disruption budgets, as they are stored, with their latest readings and refusals."""

from collections.abc import Callable

from orrery.apiserver.subresources.reasons import EvictionRefused
from orrery.client.events import WaitReported
from orrery.controllers.autoscaling import reasons as autoscaling
from orrery.etcd.events import EtcdApplied
from orrery.machinery.budgets import selector_of
from orrery.machinery.objects import Object, dig, labels_of, uid_of
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS, NODES, PODDISRUPTIONBUDGETS, PODS
from orrery.records.subjects import AutoscalerRecord, BudgetRecord
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.nodes import refusal_of
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.reports import Reports
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.record_store import RecordStore

MOST_COVERED = 100  # Pods of one budget
_UNITS = {"averageUtilization": "%", "averageValue": "", "value": ""}
_MEASURED = (
    autoscaling.MetricsFollowed, autoscaling.ReplicasLimited, autoscaling.ScalingSlowed, autoscaling.ReplicasStabilized,
)


class WorkloadPolicies:
    def __init__(
        self, store: RecordStore, objects: Objects, reports: Reports, inquire: Callable[[], WhyInquiry]
    ) -> None:
        self._store, self._objects, self._reports, self._inquire = store, objects, reports, inquire
        objects.watch(self._changed)

    def handlers(self) -> Handlers:
        return {WaitReported: self._reported}

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is HORIZONTALPODAUTOSCALERS:
            self._touch_autoscaler(either.namespace, either.name)
        elif either.resource is PODDISRUPTIONBUDGETS:
            self._touch_budget(either.namespace, either.name)
        elif either.resource is NODES:  # a refusal ends with the cordon
            for report in self._reports.current(EvictionRefused):
                self._touch_budgets(report.about.namespace, report.reason)

    def _reported(self, event: WaitReported) -> None:
        if isinstance(event.reason, EvictionRefused):
            self._touch_budgets(event.about.namespace, event.reason)
        elif event.about.kind == HORIZONTALPODAUTOSCALERS.kind:
            self._touch_autoscaler(event.about.namespace, event.about.name)

    def _touch_autoscaler(self, namespace: str, name: str) -> None:
        key = f"autoscaler/{namespace}/{name}"

        def record() -> AutoscalerRecord | None:
            if (stored := self._objects.get(HORIZONTALPODAUTOSCALERS, namespace, name)) is None:
                return None
            report = self._inquire().report(stored.document, *_MEASURED)
            return _autoscaler(key, stored, getattr(report and report.reason, "reading", None))

        self._store.touch(self._store.clock(), key, record)

    def _touch_budgets(self, namespace: str, refusal: EvictionRefused) -> None:
        for name in refusal.budgets:
            self._touch_budget(namespace, name)

    def _touch_budget(self, namespace: str, name: str) -> None:
        self._store.touch(self._store.clock(), f"budget/{namespace}/{name}", lambda: self._budget(namespace, name))

    def _budget(self, namespace: str, name: str) -> BudgetRecord | None:
        if (stored := self._objects.get(PODDISRUPTIONBUDGETS, namespace, name)) is None:
            return None
        status, inquiry = stored.document.get("status") or {}, self._inquire()
        pods = self._covered(stored)
        return BudgetRecord(
            id=f"budget/{namespace}/{name}", address=f"object:{stored.id}", name=name,
            needed=status.get("desiredHealthy", 0), healthy=status.get("currentHealthy", 0),
            allowed=status.get("disruptionsAllowed", 0), pods=tuple(map(uid_of, pods[:MOST_COVERED])),
            refused=tuple(uid_of(pod) for pod in pods if refusal_of(inquiry, pod))[:MOST_COVERED],
        )

    def _covered(self, budget: Stored) -> list[Object]:
        matches = selector_of(budget.document).matches
        pods = (each.document for each in self._objects.all_of(PODS) if each.namespace == budget.namespace)
        return [pod for pod in pods if matches(labels_of(pod))]


def _autoscaler(key: str, stored: Stored, reading: autoscaling.MetricReading | None) -> AutoscalerRecord:
    spec = stored.document.get("spec") or {}
    ref = spec.get("scaleTargetRef") or {}
    if reading is not None:
        unit = "%" if reading.is_percent else ""
        metric, value, target = reading.metric, reading.value + unit, reading.target + unit
    else:
        value, (metric, target) = "", _wanted(dig(spec, "metrics", 0))
    return AutoscalerRecord(
        id=key, address=f"object:{stored.id}", workload=f"app/{stored.namespace}/{ref.get('kind')}/{ref.get('name')}",
        least=spec.get("minReplicas", 1), most=spec.get("maxReplicas", 1), metric=metric, value=value, target=target,
    )


def _wanted(metric: Object | None) -> tuple[str, str]:
    """Returns the name and the target of a metric in an autoscaler's spec."""
    kind = dig(metric, "type", default="")
    source = dig(metric, kind[:1].lower() + kind[1:], default={})
    targets = (f"{value}{_UNITS[field]}" for field, value in (source.get("target") or {}).items() if field in _UNITS)
    return source.get("name") or dig(source, "metric", "name", default=""), next(targets, "")
