"""Endpoints, the older form of EndpointSlices."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.ip_families import with_port
from orrery.machinery.objects import Document, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, NONE, Cells, Column, age, at_most
from orrery.machinery.validation import addresses, names
from orrery.machinery.validation.causes import by_rule, invalid, named, required
from orrery.machinery.validation.services import protocols
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import Strategy

_SHOWN = 3


def _fill_defaults(endpoints: Document) -> None:
    for subset in endpoints.get("subsets") or ():
        for port in subset.get("ports") or ():
            set_defaults(port, protocol="TCP")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes: list[StatusCause] = []
    for at, subset in enumerate(obj.get("subsets") or ()):
        path, ports = f"subsets[{at}]", subset.get("ports") or ()
        if not subset.get("addresses") and not subset.get("notReadyAddresses"):
            causes.append(required(path, "must specify `addresses` or `notReadyAddresses`"))
        for group in ("addresses", "notReadyAddresses"):
            for index, address in enumerate(subset.get(group) or ()):
                causes += _address(address, f"{path}.{group}[{index}]")
        for index, port in enumerate(ports):
            where, number = f"{path}.ports[{index}]", port.get("port") or 0
            if port.get("name") or len(ports) > 1:
                causes += named(f"{where}.name", port.get("name") or "", names.label)
            causes += [invalid(f"{where}.port", number, problem) for problem in names.port_number(number)]
            causes += protocols(port, where)
    return causes


def _address(address: Mapping[str, Any], path: str) -> list[StatusCause]:
    host, node = address.get("hostname"), address.get("nodeName")
    causes = by_rule(f"{path}.ip", address.get("ip") or "", addresses.address)
    causes += by_rule(f"{path}.hostname", host, names.label) if host else []
    causes += [] if node is None else by_rule(f"{path}.nodeName", node, names.subdomain)
    return causes + by_rule(f"{path}.ip", address.get("ip") or "", addresses.reachable)


def _cells(endpoints: Mapping[str, Any], now_s: int) -> Cells:
    listed: list[str] = []
    for subset in endpoints.get("subsets") or ():
        addresses = [str(address.get("ip", "")) for address in subset.get("addresses") or ()]
        ports = subset.get("ports") or ()
        if not ports:
            listed += addresses
        for port in ports:
            listed += [with_port(address, port.get("port")) for address in addresses]
    return [name_of(endpoints), at_most(listed, _SHOWN, NONE), age(endpoints, now_s)]


_COLUMNS = (NAME, Column("Endpoints", "Addresses and ports that are ready."), AGE)


class EndpointsStrategy(Strategy):
    """Endpoints, which EndpointSlices have replaced."""

    create_on_update = True
    warning = "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"


ENDPOINTS = Resource(
    group="",
    version="v1",
    plural="endpoints",
    singular="endpoints",
    kind="Endpoints",
    namespaced=True,
    storage_prefix="services/endpoints",
    short_names=("ep",),
    defaults=_fill_defaults,
    validate=_validate,
    columns=_COLUMNS,
    cells=_cells,
    strategy=EndpointsStrategy,
)
