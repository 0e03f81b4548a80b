"""Autoscalers and disruption budgets, as they are stored."""

from collections.abc import Callable

from orrery.apiserver.subresources.reasons import EvictionRefused
from orrery.client.events import WaitReported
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
            key = f"autoscaler/{either.namespace}/{either.name}"
            self._store.touch(event.time_ns, key, lambda: _autoscaler(key, after) if after else None)
        elif either.resource is PODDISRUPTIONBUDGETS:
            self._touch_budget(either.namespace, either.name)
        elif either.resource is NODES:  # a refusal ends with the cordon
            for report in self._reports.current(EvictionRefused):
                self._touch_budgets(report.about.namespace, report.reason)

    def _reported(self, event: WaitReported) -> None:
        if isinstance(event.reason, EvictionRefused):
            self._touch_budgets(event.about.namespace, event.reason)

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


def _autoscaler(key: str, stored: Stored) -> AutoscalerRecord:
    spec = stored.document.get("spec") or {}
    wanted = _source(dig(spec, "metrics", 0))
    current = _source(dig(stored.document, "status", "currentMetrics", 0)).get("current") or {}
    field = next((each for each in _UNITS if each in (wanted.get("target") or {})), "")
    ref = spec.get("scaleTargetRef") or {}
    return AutoscalerRecord(
        id=key, address=f"object:{stored.id}", workload=f"app/{stored.namespace}/{ref.get('kind')}/{ref.get('name')}",
        least=spec.get("minReplicas", 1), most=spec.get("maxReplicas", 1),
        metric=wanted.get("name") or dig(wanted, "metric", "name", default=""),
        value=f"{current[field]}{_UNITS[field]}" if field in current else "",
        target=f"{wanted['target'][field]}{_UNITS[field]}" if field else "",
    )


def _source(metric: Object | None) -> Object:
    """Returns the part of a metric that its type names."""
    kind = dig(metric, "type", default="")
    source: Object = dig(metric, kind[:1].lower() + kind[1:], default={})
    return source
