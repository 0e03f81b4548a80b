"""Finds devices for the claims of a Pod on a node.

Requests are satisfied in order, each with the first devices that fit; if a later one cannot be satisfied, earlier
choices are revised. So a solution is found if there is one, and the first alternative of ``firstAvailable`` that is
possible is used. Source: ``dynamic-resource-allocation/structured`` (allocator).
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, key_of, name_of
from orrery.machinery.workloads.resource_claims import MAX_DEVICES, Device, keeps_pods_away
from orrery.scheduler.devices.pools import OfferedDevice, Pool
from orrery.scheduler.devices.requests import Chosen, DeviceRequest, Requests, fits_constraints, requests_of
from orrery.scheduler.devices.selectors import select
from orrery.scheduler.state.nodeinfo import NodeInfo

MAX_STEPS = 20_000
"""A search that looks at more devices is given up. Kubernetes has a time limit of 10 s instead."""


class AllocationError(Exception):
    """A claim that cannot be allocated anywhere as it is; the message is the scheduler's."""


class TimedOut(Exception):
    """The search took too many steps."""


class Allocator:
    """Finds devices on one node after the other. ``taken``: devices that other claims have."""

    def __init__(
        self, claims: Sequence[Document], classes: Mapping[str, Document], pools: Sequence[Pool],
        taken: Container[Device]
    ) -> None:
        self.claims = claims
        self.requests = [requests_of(claim, classes) for claim in claims]
        self.pools = pools
        self.taken = taken
        self._selected: dict[tuple[DeviceRequest, Device], bool] = {}

    def allocate(self, node: NodeInfo) -> list[Document] | None:
        """The allocation of each claim; None if there are not enough devices. Raises AllocationError, SelectorError and
        TimedOut."""
        search = _Search(self, [(pool, [each for each in pool.devices if each.is_on(node)]) for pool in self.pools])
        if not search.next_request(0, 0):
            return None
        return [
            _allocation(claim, requests, chosen)
            for claim, requests, chosen in zip(self.claims, self.requests, search.chosen, strict=True)
        ]

    def selects(self, claim: Document, request: DeviceRequest, device: OfferedDevice) -> bool:
        """Whether the device meets the selectors of the request and its class."""
        key = request, device.id
        if key not in self._selected:
            device_class = request.device_class
            self._selected[key] = select(
                dig(device_class, "spec", "selectors"), device, f"class {name_of(device_class)}"
            ) and select(request.fields.get("selectors"), device, f"claim {key_of(claim)}")
        return self._selected[key]


@dataclass(slots=True)
class _Search:
    """``offers``: the devices on the node, by pool; ``chosen``: the devices of each claim so far."""

    allocator: Allocator
    offers: list[tuple[Pool, list[OfferedDevice]]]
    chosen: list[list[Chosen]] = field(default_factory=list)
    steps: int = 0

    def __post_init__(self) -> None:
        self.chosen = [[] for _ in self.allocator.claims]

    def next_request(self, claim: int, request: int) -> bool:
        """Satisfies this request and all that follow."""
        if claim == len(self.allocator.claims):
            return True
        requests = self.allocator.requests[claim]
        if request == len(requests):
            return self.next_request(claim + 1, 0)
        return any(self._satisfy(claim, request, option) for option in requests[request])

    def _satisfy(self, claim: int, number: int, request: DeviceRequest) -> bool:
        candidates = self._candidates(claim, request)
        count = len(candidates) if request.takes_all else request.count
        if not count or count > len(candidates) or len(self.chosen[claim]) + count > MAX_DEVICES:
            return False
        return self._take(claim, request, candidates, 0, count, lambda: self.next_request(claim, number + 1))

    def _candidates(self, claim: int, request: DeviceRequest) -> list[tuple[Pool, OfferedDevice]]:
        """The devices that the request selects; for a request of all, those in use too."""
        document, found = self.allocator.claims[claim], []
        for pool, devices in self.offers:
            if pool.problem and devices and request.takes_all:
                raise AllocationError(
                    f"claim {key_of(document)}, request {request.own_name}: asks for all devices, but resource pool "
                    f"{pool.name} is currently {pool.problem}"
                )
            found += [
                (pool, device) for device in devices
                if not pool.problem and (request.takes_all or self._is_free(claim, request, device))
                and self.allocator.selects(document, request, device)
            ]
        return found

    def _is_free(self, claim: int, request: DeviceRequest, device: OfferedDevice) -> bool:
        if request.is_admin:
            return all(device.id != other.id for _, other in self.chosen[claim])
        return device.id not in self.allocator.taken and all(
            device.id != other.id for chosen in self.chosen for _, other in chosen
        )

    def _take(
        self, claim: int, request: DeviceRequest, candidates: list[tuple[Pool, OfferedDevice]], first: int, left: int,
        go_on: Callable[[], bool],
    ) -> bool:
        """Takes ``left`` of the candidates from ``first`` on, in their order, and goes on."""
        if not left:
            return go_on()
        chosen = self.chosen[claim]
        for place in range(first, len(candidates) - left + 1):
            self.steps += 1
            if self.steps > MAX_STEPS:
                raise TimedOut
            pool, device = candidates[place]
            if self._may_take(claim, request, pool, device):
                chosen.append((request, device))
                if self._take(claim, request, candidates, place + 1, left - 1, go_on):
                    return True
                chosen.pop()
        return False

    def _may_take(self, claim: int, request: DeviceRequest, pool: Pool, device: OfferedDevice) -> bool:
        if not self._is_free(claim, request, device):
            return False
        if keeps_pods_away(device.fields.get("taints"), request.fields.get("tolerations")):
            return False
        if not self._counters_suffice(pool, device):
            return False
        document = self.allocator.claims[claim]
        constraints = dig(document, "spec", "devices", "constraints")
        if fits_constraints(constraints, self.chosen[claim], (request, device)):
            return True
        if request.takes_all:
            raise AllocationError(
                f"claim {key_of(document)}, request {request.own_name}: cannot add device {'/'.join(device.id)} "
                "because a claim constraint would not be satisfied"
            )
        return False

    def _counters_suffice(self, pool: Pool, device: OfferedDevice) -> bool:
        """Whether the shared counters of the pool have enough left for this partition."""
        if not device.fields.get("consumesCounters"):
            return True
        chosen = {other.id: None for each in self.chosen for _, other in each}
        used: dict[tuple[str, str], int] = {}
        for other in pool.devices:
            if other is device or other.id in self.allocator.taken or other.id in chosen:
                for counter, amount in _consumed(other):
                    used[counter] = used.get(counter, 0) + amount
        return all(
            amount <= quantity.nano(str(dig(pool.counters, *counter, "value", default="0")))
            for counter, amount in used.items()
        )


def _consumed(device: OfferedDevice) -> Iterator[tuple[tuple[str, str], int]]:
    for each in device.fields.get("consumesCounters") or ():
        for name, counter in (each.get("counters") or {}).items():
            yield (str(each.get("counterSet")), name), quantity.nano(str(counter.get("value") or "0"))


def _allocation(claim: Document, requests: Requests, chosen: Sequence[Chosen]) -> Document:
    """The ``status.allocation`` of a claim."""
    results = []
    for request, device in chosen:
        driver, pool, name = device.id
        result: Document = {"request": request.name, "driver": driver, "pool": pool, "device": name}
        if request.is_admin:
            result["adminAccess"] = True
        if request.fields.get("tolerations"):
            result["tolerations"] = request.fields["tolerations"]
        results.append(result)
    devices: Document = {"results": results}
    if configuration := _configuration(claim, requests, [request for request, _ in chosen]):
        devices["config"] = configuration
    selector = _node_selector([device.place for _, device in chosen])
    return {"devices": devices, **({"nodeSelector": selector} if selector else {})}


def _configuration(claim: Document, requests: Requests, chosen: Sequence[DeviceRequest]) -> list[Document]:
    """The parameters for drivers: those of the classes first, then those of the claim."""
    used = list(dict.fromkeys(chosen))
    found: list[Document] = []
    for device_class in {id(each.device_class): each.device_class for each in used}.values():
        names = [each.name for each in used if each.device_class is device_class]
        for each in dig(device_class, "spec", "config", default=None) or ():
            found.append({"source": "FromClass", **_for_requests(names, len(requests)), **each})
    for each in dig(claim, "spec", "devices", "config", default=None) or ():
        if any(request.is_one_of(each.get("requests")) for request in used):
            found.append({"source": "FromClaim", **each})
    return found


def _for_requests(names: list[str], every: int) -> dict[str, Any]:
    return {} if len(names) == every else {"requests": names}


def _node_selector(places: Sequence[Document]) -> Document | None:
    """The nodes on which all these devices can be used; None for all nodes."""
    merged: dict[str, list[Document]] = {}
    for place in places:
        if place.get("nodeName"):
            field_ = {"key": "metadata.name", "operator": "In", "values": [place["nodeName"]]}
            return {"nodeSelectorTerms": [{"matchFields": [field_]}]}
        for term in dig(place, "nodeSelector", "nodeSelectorTerms", default=None) or ():
            for kind in ("matchFields", "matchExpressions"):
                known = merged.setdefault(kind, []) if term.get(kind) else []
                known += [each for each in term.get(kind) or () if each not in known]
    return {"nodeSelectorTerms": [merged]} if merged else None
