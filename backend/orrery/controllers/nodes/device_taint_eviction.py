"""Evicts Pods whose claims have devices with NoExecute taints that the claims do not tolerate, or no longer.

A driver taints a broken device in its ResourceSlice; an administrator taints devices with a DeviceTaintRule, whose
status says what it does (``device_taint_rules``). Source: Kubernetes, pkg/controller/devicetainteviction; the
documentation page "Device Taints and Tolerations".
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import NamedTuple

from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.controllers.nodes.device_taint_rules import KIND, RuleEffect, condition_of
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import (
    Document,
    conditions_of,
    dig,
    find_condition,
    is_deleting,
    meta,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_terminal,
    set_condition,
    uid_of,
)
from orrery.machinery.resources import DEVICETAINTRULES, PODS, RESOURCECLAIMS, RESOURCESLICES
from orrery.machinery.time import parse_time
from orrery.machinery.workloads.resource_claims import (
    Device,
    consumers_of,
    created_claims,
    device_of,
    is_reserved_for,
    results_of,
    rule_selects,
)
from orrery.machinery.workloads.tolerations import NO_EXECUTE, tolerates

RULE = "rule:"


class _Eviction(NamedTuple):
    """When a taint evicts a Pod, and the name of the rule that it comes from, if any."""

    at_ns: int
    rule: str


class DeviceTaintEvictionController(Controller):
    """Keys are Pods, and rules with the prefix ``rule:``. ``_tainted``: the devices with NoExecute taints, by
    ResourceSlice; ``_due``: the UIDs of Pods that will be evicted; ``_evicted``: how many Pods each rule has evicted.
    """

    name = "device-taint-eviction"
    compares = localized("device taints vs. the tolerations in ResourceClaims")

    def start(self) -> None:
        self._pods = self.informers.of(PODS)
        self._claims = self.informers.of(RESOURCECLAIMS)
        self._rules = self.informers.of(DEVICETAINTRULES)
        self._slices = self.informers.of(RESOURCESLICES)
        self._tainted: dict[str, dict[Device, list[Document]]] = {}
        self._due: dict[str, None] = {}
        self._evicted: dict[str, int] = {}
        self._slices.add_handlers(self._slice_changed, lambda old, new: self._slice_changed(new), self._slice_deleted)
        self._rules.add_handlers(self._rule_changed, self._rule_updated, self._rule_changed)
        self._claims.add_handlers(self._claim_changed, lambda old, new: self._claim_changed(new))
        self._pods.add_handlers(on_delete=self._pod_deleted)

    def _slice_changed(self, resource_slice: Document) -> None:
        before, now = self._tainted.pop(name_of(resource_slice), {}), tainted_devices(resource_slice)
        if now:
            self._tainted[name_of(resource_slice)] = now
        if now != before:
            self._enqueue_users({**before, **now}.__contains__)

    def _slice_deleted(self, resource_slice: Document) -> None:
        self._enqueue_users(self._tainted.pop(name_of(resource_slice), {}).__contains__)

    def _rule_updated(self, old: Document, new: Document) -> None:
        if old["spec"] != new["spec"]:
            self._rule_changed(old)
            self._rule_changed(new)

    def _rule_changed(self, rule: Document) -> None:
        self._enqueue_users(lambda device: rule_selects(rule, device))
        self.queue.add(RULE + name_of(rule))

    def _enqueue_users(self, concerns: Callable[[Device], bool]) -> None:
        for claim in self._claims.cache.list():
            if any(concerns(device_of(result)) for result in results_of(claim)):
                self._enqueue_consumers(claim)

    def _claim_changed(self, claim: Document) -> None:
        if (self._tainted or len(self._rules.cache)) and any(True for _ in self._evictions(claim)):
            self._enqueue_consumers(claim)

    def _enqueue_consumers(self, claim: Document) -> None:
        for each in consumers_of(claim):
            self.queue.add(f"{namespace_of(claim)}/{each['name']}")

    def _pod_deleted(self, pod: Document) -> None:
        if uid_of(pod) in self._due:
            del self._due[uid_of(pod)]
            for rule in self._rules.cache.list():
                self.queue.add(RULE + name_of(rule))

    def _evictions(self, claim: Document, trial: Document | None = None) -> Iterator[_Eviction]:
        """For each taint that the claim does not tolerate for ever. ``trial``: a rule that counts as NoExecute."""
        for result in results_of(claim):
            device = device_of(result)
            found = [(taint, "") for devices in self._tainted.values() for taint in devices.get(device, ())]
            for rule in self._rules.cache.list():
                taint = _dated(rule["spec"]["taint"], rule)
                if rule is trial:
                    taint = {**taint, "effect": NO_EXECUTE}
                if taint["effect"] == NO_EXECUTE and rule_selects(rule, device):
                    found.append((taint, name_of(rule)))
            for taint, source in found:
                covering = [each for each in result.get("tolerations") or () if tolerates(each, taint)]
                limits = [each.get("tolerationSeconds") for each in covering]
                if None not in limits:
                    yield _Eviction(parse_time(taint["timeAdded"]) + max([0, *limits]) * SECOND, source)

    def _evictions_of(self, pod: Document, trial: Document | None = None) -> list[_Eviction]:
        claims = [self._claims.cache.get(namespace_of(pod), name) for name in created_claims(pod)]
        return [
            each for claim in claims if claim and is_reserved_for(claim, pod) for each in self._evictions(claim, trial)
        ]

    async def sync(self, key: str) -> None:
        if key.startswith(RULE):
            rule = self._rules.cache.get("", key.removeprefix(RULE))
            if rule is not None:
                await self._report(rule)
            return
        pod = cached(self._pods.cache, key)
        if pod is None or is_deleting(pod) or pod_is_terminal(pod) or not node_name_of(pod):
            return
        evictions = self._evictions_of(pod)
        if not evictions:
            if uid_of(pod) in self._due:
                del self._due[uid_of(pod)]
                self.recorder.event(pod, "Normal", "DeviceTaintManagerEviction", "Cancelling deletion")
            return
        self._due[uid_of(pod)] = None
        left_ns = min(evictions).at_ns - self.process.wall_ns()
        if left_ns > 0:
            self.queue.add_after(key, left_ns)
            return
        await self._evict(pod, key)
        for name in {each.rule: None for each in evictions if each.rule}:
            self._evicted[name] = self._evicted.get(name, 0) + 1

    async def _evict(self, pod: Document, key: str) -> None:
        self.acted(
            key,
            observed=localized("it uses a device that is tainted NoExecute"),
            difference=localized("its claim does not tolerate the taint"),
            actions=[reports.DELETED_IT],
        )
        self.recorder.event(pod, "Normal", "DeviceTaintManagerEviction", "Marking for deletion")
        conditions = set_condition(conditions_of(pod), {
            "type": "DisruptionTarget", "status": "True", "reason": "DeletionByDeviceTaintManager",
            "message": "Device Taint manager: deleting due to NoExecute taint",
        }, self.process.timestamp())
        patch = {"metadata": {"uid": uid_of(pod)}, "status": {"conditions": conditions}}
        await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="strategic", subresource="status")
        await self.api.delete(PODS, name_of(pod), namespace_of(pod), uid=uid_of(pod))

    async def _report(self, rule: Document) -> None:
        """Updates the rule's condition."""
        trial = rule if dig(rule, "spec", "taint", "effect") == "None" else None
        old = find_condition(rule, KIND) or {}
        if trial is not None and old.get("observedGeneration") == meta(rule).get("generation"):
            return  # a trial is evaluated once
        pods = [
            pod for pod in self._pods.cache.list() if dig(pod, "spec", "resourceClaims") and not is_deleting(pod)
            and any(each.rule == name_of(rule) for each in self._evictions_of(pod, trial))
        ]
        published = [
            (str(dig(each, "spec", "driver")), str(dig(each, "spec", "pool", "name")), str(device["name"]))
            for each in self._slices.cache.list() for device in dig(each, "spec", "devices", default=None) or ()
        ]
        allocated = [device_of(result) for claim in self._claims.cache.list() for result in results_of(claim)]
        counts = [sum(rule_selects(rule, device) for device in devices) for devices in (published, allocated)]
        new = condition_of(rule, RuleEffect(pods, self._evicted.get(name_of(rule), 0), *counts))
        if any(old.get(field) != value for field, value in new.items()):
            conditions = set_condition(conditions_of(rule), new, self.process.timestamp())
            await self.api.patch(
                DEVICETAINTRULES, name_of(rule), {"status": {"conditions": conditions}}, subresource="status"
            )


def tainted_devices(resource_slice: Document) -> dict[Device, list[Document]]:
    """The devices of a slice with NoExecute taints, and those."""
    spec, found = resource_slice.get("spec") or {}, {}
    for device in spec.get("devices") or ():
        taints = [_dated(each, resource_slice) for each in device.get("taints") or () if each["effect"] == NO_EXECUTE]
        if taints:
            found[str(spec["driver"]), str(dig(spec, "pool", "name")), str(device["name"])] = taints
    return found


def _dated(taint: Document, source: Document) -> Document:
    """The taint with the time since when it is there."""
    return {"timeAdded": meta(source)["creationTimestamp"], **taint}
