"""Counts how many Pods of each PodDisruptionBudget may be evicted now.

    disruptionsAllowed = currentHealthy - desiredHealthy, at least 0

Healthy Pods are Ready, not being deleted, and not about to be deleted by an eviction (those in ``disruptedPods``, for
at most two minutes). The desired number follows from ``minAvailable`` or ``maxUnavailable``; percentages, and
``maxUnavailable``, refer to the replicas of the Pods' controllers. If a Pod with the condition DisruptionTarget still
runs two minutes later, the condition becomes False.

Source: Kubernetes, pkg/controller/disruption.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import SelectorIndex, selected
from orrery.controllers.common.scales import discover, scale_path
from orrery.controllers.controller import Controller, cached
from orrery.controllers.workloads import reasons
from orrery.kernel import SECOND, localized
from orrery.machinery.budgets import allowed_condition, selector_of
from orrery.machinery.objects import (
    Document,
    condition_is_true,
    conditions_of,
    controller_of,
    dig,
    find_condition,
    is_deleting,
    meta,
    name_of,
    namespace_of,
    pod_is_ready,
    pod_is_terminal,
    set_condition,
    transition_ns,
    uid_of,
)
from orrery.machinery.resources import (
    DEPLOYMENTS,
    PODDISRUPTIONBUDGETS,
    PODS,
    REPLICASETS,
    REPLICATIONCONTROLLERS,
    STATEFULSETS,
    by_kind,
)
from orrery.machinery.selectors import go_text
from orrery.machinery.time import parse_time
from orrery.machinery.wire import StatusError

DELETION_TIMEOUT_NS = 120 * SECOND
STALE_TIMEOUT_NS = 120 * SECOND
_SCALED = (REPLICASETS, DEPLOYMENTS, STATEFULSETS, REPLICATIONCONTROLLERS)
_BY_KUBELET = "TerminationByKubelet"
_BUDGETS = SelectorIndex(selector_of)


class NoController(Exception):
    """A Pod's controller has no number of replicas."""

    def __init__(self, pod: Document, message: str) -> None:
        super().__init__(message)
        self.pod = name_of(pod)


class DisruptionController(Controller):
    """Keys are budgets, and Pods with the condition DisruptionTarget: both are synced for any such name."""

    name = "disruption"
    resource = PODDISRUPTIONBUDGETS
    compares = localized("healthy Pods vs. the minimum required by a disruption budget")
    component = "controllermanager"
    workers = 1

    def start(self) -> None:
        self._budgets = self.informers.of(PODDISRUPTIONBUDGETS)
        self._pods = self.informers.of(PODS)
        self._owners = {each.kind: self.informers.of(each) for each in _SCALED}
        self._budgets.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self.enqueue)
        self._pods.add_handlers(self._pod_changed, lambda _, new: self._pod_changed(new), self._pod_changed)

    def _pod_changed(self, pod: Document) -> None:
        budget = self._budget_of(pod)
        if budget is not None:
            self.enqueue(budget)
        if is_stale_candidate(pod):
            self.enqueue(pod)

    def _budget_of(self, pod: Document) -> Document | None:
        return next(iter(_BUDGETS.selecting(self._budgets.cache, pod)), None)

    async def sync(self, key: str) -> None:
        budget = cached(self._budgets.cache, key)
        if budget is not None:
            await self._sync_budget(key, budget)
        pod = cached(self._pods.cache, key)
        if pod is not None and is_stale_candidate(pod):
            await self._reset_target_condition(key, pod)

    async def _sync_budget(self, key: str, budget: Document) -> None:
        pods = selected(self._pods.cache, namespace_of(budget), selector_of(budget))
        about = ObjectRef.of(PODDISRUPTIONBUDGETS, budget)
        if not pods:
            self.recorder.event(budget, "Normal", "NoPods", "No matching pods found")
        try:
            expected, desired = await self._expected_counts(budget, pods)
        except NoController as error:
            self.waits(key, about, reasons.BudgetUncountable(error.pod, brief(error)))
            await self._fail_safe(key, budget, str(error))
            return
        now_ns = self.process.wall_ns()
        disrupted = still_disrupted(budget, pods, now_ns)
        healthy = sum(1 for pod in pods if pod_is_ready(pod) and not is_deleting(pod) and name_of(pod) not in disrupted)
        allowed = max(healthy - desired, 0) if expected > 0 else 0
        counted = reasons.BudgetCounted(len(pods), healthy, desired, allowed, _setting_of(budget))
        self.waits(key, about, reasons.NoPodsExpected(counted.setting) if pods and not expected else counted)
        generation = meta(budget).get("generation", 0)
        counts = {
            "currentHealthy": healthy, "desiredHealthy": desired, "expectedPods": expected,
            "disruptionsAllowed": allowed, "observedGeneration": generation,
        }
        await self._write(key, budget, counts, disrupted, allowed_condition(allowed, generation))
        if disrupted:
            oldest_ns = min(parse_time(since) for since in disrupted.values())
            self.queue.add_after(key, max(oldest_ns + DELETION_TIMEOUT_NS - now_ns, 0) + 1)

    async def _expected_counts(self, budget: Document, pods: list[Document]) -> tuple[int, int]:
        """The expected number of Pods, and how many of them must be healthy. Raises NoController."""
        spec = budget.get("spec") or {}
        most, least = spec.get("maxUnavailable"), spec.get("minAvailable")
        if most is not None:
            expected = await self._expected(budget, pods)
            return expected, max(expected - scaled(most, expected), 0)
        if isinstance(least, str):
            expected = await self._expected(budget, pods)
            return expected, scaled(least, expected)
        return (len(pods), least) if least is not None else (0, 0)

    async def _expected(self, budget: Document, pods: list[Document]) -> int:
        """The total replicas of these Pods' controllers."""
        scales: dict[str, int] = {}
        alone: list[str] = []
        for pod in pods:
            owner = controller_of(pod)
            if owner is None:
                alone.append(name_of(pod))
            elif owner["uid"] not in scales:
                uid, scale = await self._scale_of(pod, owner)
                scales[uid] = scale
                scales.setdefault(owner["uid"], 0)
        if alone:
            selector = go_text(dig(budget, "spec", "selector"))
            self.recorder.event(
                budget, "Warning", "UnmanagedPods",
                f"Pods selected by this PodDisruptionBudget (selector: {selector}) were found to "
                "be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in "
                'undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an '
                "integer value.",
            )
        return sum(scales.values())

    async def _scale_of(self, pod: Document, owner: Document) -> tuple[str, int]:
        """(uid, replicas) of the Pod's controller, or of the Deployment that owns its ReplicaSet."""
        is_cached = owner["kind"] in self._owners and by_kind(owner.get("apiVersion", ""), owner["kind"]) is not None
        found = self._owner(pod, owner) if is_cached else await self._read_scale(pod, owner)
        if found is None:
            raise NoController(pod, f'found no controllers for pod "{name_of(pod)}"')
        above = controller_of(found)
        if above is not None and above["kind"] == "Deployment":
            found = self._owner(pod, above) or found
        return uid_of(found), int(dig(found, "spec", "replicas", default=0))

    async def _read_scale(self, pod: Document, reference: Document) -> Document | None:
        """The scale of a controller of any other kind, such as a custom resource; None if it is gone."""
        version = reference["apiVersion"]
        try:
            plural, has_scale = await discover(self.api, version, reference["kind"])
        except StatusError as error:
            raise NoController(pod, str(error)) from None
        if not has_scale:
            name = f"{plural}.{version.rpartition('/')[0]}".removesuffix(".")
            raise NoController(pod, f"{name} does not implement the scale subresource")
        try:
            scale: Document = await self.api.ask("GET", await scale_path(self.api, namespace_of(pod), reference))
        except StatusError as error:
            if error.code != 404:
                raise NoController(pod, str(error)) from None
            return None
        return scale if uid_of(scale) == reference["uid"] else None

    def _owner(self, pod: Document, reference: Document) -> Document | None:
        """The object that the reference names, if it is of a kind with replicas."""
        informer = self._owners.get(reference["kind"])
        found = informer.cache.get(namespace_of(pod), reference["name"]) if informer is not None else None
        return found if found is not None and uid_of(found) == reference["uid"] else None

    async def _fail_safe(self, key: str, budget: Document, why: str) -> None:
        """If the count fails, no disruption is allowed."""
        self.recorder.event(
            budget, "Warning", "CalculateExpectedPodCountFailed",
            f"Failed to calculate the number of expected pods: {why}",
        )
        status = budget.get("status") or {}
        condition = {
            "type": "DisruptionAllowed", "status": "False", "reason": "SyncFailed", "message": why,
            "observedGeneration": status.get("observedGeneration", 0),
        }
        counts = {name: value for name, value in status.items() if name not in ("conditions", "disruptedPods")}
        disrupted = status.get("disruptedPods") or {}
        await self._write(key, budget, {**counts, "disruptionsAllowed": 0}, disrupted, condition)

    async def _write(
        self, key: str, budget: Document, counts: dict[str, int], disrupted: dict[str, str], condition: Document
    ) -> None:
        old = budget.get("status") or {}
        new: Document = dict(counts)
        if disrupted:
            new["disruptedPods"] = disrupted
        new["conditions"] = set_condition(conditions_of(budget), condition, self.process.timestamp())
        if new == old:
            return
        now, before = counts["disruptionsAllowed"], old.get("disruptionsAllowed", 0)
        self.acted(
            key,
            observed=localized(
                "{healthy} of {all} Pods are healthy; the minimum is {needed}",
                healthy=counts.get("currentHealthy", 0), all=counts.get("expectedPods", 0),
                needed=counts.get("desiredHealthy", 0),
            ),
            difference=reports.STATUS_IS_OLD if now == before
            else localized(
                "the number of allowed evictions is now {now}, but the status still shows {before}",
                now=now, before=before,
            ),
            actions=[reports.WROTE_STATUS],
        )
        await self.api.update(PODDISRUPTIONBUDGETS, {**budget, "status": new}, "status")

    async def _reset_target_condition(self, key: str, pod: Document) -> None:
        """Resets DisruptionTarget on a Pod that was not deleted after all."""
        condition = find_condition(pod, "DisruptionTarget")
        assert condition is not None
        due_ns = transition_ns(condition) + STALE_TIMEOUT_NS
        if due_ns > self.process.wall_ns():
            self.queue.add_after(key, due_ns - self.process.wall_ns())
            return
        self.acted(
            key,
            observed=localized(
                "the Pod is still running two minutes after being marked as a DisruptionTarget ({reason})",
                reason=condition.get("reason", ""),
            ),
            difference=localized("it was not disrupted"),
            actions=[localized("set the condition to False")],
        )
        off = {"type": "DisruptionTarget", "status": "False"}
        conditions = set_condition(conditions_of(pod), off, self.process.timestamp())
        patch = {"metadata": {"uid": uid_of(pod)}, "status": {"conditions": conditions}}
        try:
            await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="strategic", subresource="status")
        except StatusError as error:
            if error.code != 404:
                raise


def _setting_of(budget: Document) -> str:
    spec = budget.get("spec") or {}
    return next((f"{name}={spec[name]}" for name in ("maxUnavailable", "minAvailable") if name in spec), "")


def is_stale_candidate(pod: Document) -> bool:
    """Whether the Pod has had DisruptionTarget for too long without being deleted."""
    if is_deleting(pod) or pod_is_terminal(pod) or not condition_is_true(pod, "DisruptionTarget"):
        return False
    condition = find_condition(pod, "DisruptionTarget")
    return condition is not None and condition.get("reason") != _BY_KUBELET


def still_disrupted(budget: Document, pods: list[Document], now_ns: int) -> dict[str, str]:
    """The Pods that an eviction is about to delete: not being deleted yet, and evicted less than two minutes ago."""
    noted: dict[str, str] = dig(budget, "status", "disruptedPods", default=None) or {}
    waiting = {name_of(pod) for pod in pods if not is_deleting(pod)}
    return {
        name: since for name, since in noted.items()
        if name in waiting and parse_time(since) + DELETION_TIMEOUT_NS >= now_ns
    }


def scaled(share: int | str, whole: int) -> int:
    """A number, or a percentage of the whole, rounded up."""
    if isinstance(share, int):
        return share
    return -(-int(share.removesuffix("%")) * whole // 100)
