"""The devices that drivers offer, by pool.

Only the slices of a pool's newest generation count. While some of them are missing, or if two devices have the same
name, nothing is allocated from the pool. Source: ``dynamic-resource-allocation/structured``, GatherPools.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from orrery.machinery.objects import Document, dig
from orrery.machinery.workloads.resource_claims import Device, rule_selects
from orrery.scheduler.pod_requirements.node_selector import term_matches
from orrery.scheduler.state.nodeinfo import NodeInfo


@dataclass(frozen=True, slots=True, eq=False)
class OfferedDevice:
    """``place`` has the fields that say on which nodes the device is: the spec of its slice, or the device itself."""

    id: Device
    fields: Document
    place: Document

    def is_on(self, node: NodeInfo) -> bool:
        """Whether Pods on the node can use the device."""
        if self.place.get("nodeName"):
            return bool(self.place["nodeName"] == node.name)
        if self.place.get("allNodes"):
            return True
        terms = dig(self.place, "nodeSelector", "nodeSelectorTerms", default=None) or ()
        return any(term_matches(term, node.name, node.labels) for term in terms)


@dataclass(slots=True, eq=False)
class Pool:
    """``problem``: why nothing can be allocated from it now, "" if that is possible. ``counters``: the shared counters
    of each counter set, from which partitions of a device take their part."""

    name: str
    generation: int = 0
    slices: list[Document] = field(default_factory=list)
    devices: list[OfferedDevice] = field(default_factory=list)
    counters: dict[str, Document] = field(default_factory=dict)
    problem: str = ""

    def add(self, spec: Document) -> None:
        """Adds a slice, unless it is outdated."""
        generation = dig(spec, "pool", "generation", default=0)
        if generation > self.generation:
            self.generation, self.slices = generation, []
        if generation == self.generation:
            self.slices.append(spec)

    def finish(self, rules: Sequence[Document]) -> None:
        """Lists the devices, once all slices are known, with the taints of DeviceTaintRules."""
        for spec in self.slices:
            driver, pool = str(spec.get("driver")), str(dig(spec, "pool", "name"))
            for device in spec.get("devices") or ():
                place = device if spec.get("perDeviceNodeSelection") else spec
                key = driver, pool, str(device.get("name"))
                if taints := [rule["spec"]["taint"] for rule in rules if rule_selects(rule, key)]:
                    device = {**device, "taints": [*(device.get("taints") or ()), *taints]}
                self.devices.append(OfferedDevice(key, device, place))
            for counters in spec.get("sharedCounters") or ():
                self.counters[counters["name"]] = counters.get("counters") or {}
        if len(self.slices) != dig(self.slices[0], "pool", "resourceSliceCount", default=1):
            self.problem = "being updated"
        elif len({device.id for device in self.devices}) < len(self.devices):
            self.problem = "invalid"


def pools_of(slices: Iterable[Document], rules: Sequence[Document] = ()) -> list[Pool]:
    """The pools of these ResourceSlices. ``rules``: DeviceTaintRules."""
    pools: dict[tuple[str, str], Pool] = {}
    for each in slices:
        spec = each.get("spec") or {}
        key = str(spec.get("driver")), str(dig(spec, "pool", "name"))
        pools.setdefault(key, Pool("/".join(key))).add(spec)
    for pool in pools.values():
        pool.finish(rules)
    return list(pools.values())
