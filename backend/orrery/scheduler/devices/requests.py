"""What a ResourceClaim requests: devices of a class, their number, and what they must have in common."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from orrery.machinery.objects import Document, dig, key_of
from orrery.scheduler.devices.pools import OfferedDevice


@dataclass(frozen=True, slots=True, eq=False)
class DeviceRequest:
    """One way to satisfy a request: its only one, or an alternative (``parent`` is then the name of the request)."""

    fields: Document
    device_class: Document
    own_name: str
    parent: str = ""

    @property
    def name(self) -> str:
        """The name in the result: ``gpu``, or ``gpu/large`` for an alternative."""
        return f"{self.parent}/{self.own_name}" if self.parent else self.own_name

    @property
    def takes_all(self) -> bool:
        return self.fields.get("allocationMode") == "All"

    @property
    def count(self) -> int:
        return int(self.fields.get("count") or 1)

    @property
    def is_admin(self) -> bool:
        """Whether it may use devices that others have, to monitor them."""
        return bool(self.fields.get("adminAccess"))

    def is_one_of(self, names: Sequence[str] | None) -> bool:
        """Whether constraints or configurations for these requests apply to it. None means all."""
        return not names or self.name in names or (self.parent or self.own_name) in names


Requests = Sequence[Sequence[DeviceRequest]]
"""The requests of a claim, each with its alternatives, best first."""


def requests_of(claim: Document, classes: Mapping[str, Document]) -> Requests:
    """The requests of a claim. All their classes must exist."""
    found = []
    for request in dig(claim, "spec", "devices", "requests", default=None) or ():
        name = str(request.get("name"))
        if request.get("exactly") is not None:
            exactly = request["exactly"]
            found.append([DeviceRequest(exactly, classes[exactly["deviceClassName"]], name)])
            continue
        found.append([
            DeviceRequest(each, classes[each["deviceClassName"]], str(each.get("name")), name)
            for each in request.get("firstAvailable") or ()
        ])
    return found


def missing_class(claim: Document, classes: Mapping[str, Document]) -> str:
    """The scheduler's message if a request names a class that does not exist; "" if all do."""
    for request in dig(claim, "spec", "devices", "requests", default=None) or ():
        name = request.get("name")
        options = [(name, request["exactly"])] if request.get("exactly") is not None else [
            (f"{name}/{each.get('name')}", each) for each in request.get("firstAvailable") or ()
        ]
        if not options:
            return f"resource claim {key_of(claim)}, request {name}: unknown request type"
        for label, fields in options:
            if fields.get("deviceClassName") not in classes:
                return f"request {label}: device class {fields.get('deviceClassName')} does not exist"
    return ""


Chosen = tuple[DeviceRequest, OfferedDevice]


def fits_constraints(constraints: Sequence[Document] | None, chosen: Sequence[Chosen], new: Chosen) -> bool:
    """Whether a further device keeps to the claim's constraints: one value for all devices, or a value for each."""
    for constraint in constraints or ():
        if not new[0].is_one_of(constraint.get("requests")):
            continue
        same = constraint.get("matchAttribute")
        attribute = str(same or constraint.get("distinctAttribute"))
        value = _attribute(new[1], attribute)
        if value is None:
            return False
        others = [
            _attribute(device, attribute) for request, device in chosen if request.is_one_of(constraint.get("requests"))
        ]
        if any((other == value) != bool(same) for other in others):
            return False
    return True


def _attribute(device: OfferedDevice, name: str) -> Document | None:
    """An attribute by its full name. The driver's own may be written without their domain."""
    attributes = device.fields.get("attributes") or {}
    found: Document | None = attributes.get(name)
    domain, _, short = name.partition("/")
    return attributes.get(short) if found is None and domain == device.id[0] else found
