"""EndpointSlices."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.machinery.objects import Document, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, UNSET, Cells, Column, age, at_most
from orrery.machinery.validation import addresses, names
from orrery.machinery.validation.causes import by_rule, duplicate, invalid, named, required, too_many, unchanged
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.validation.services import protocols
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import Strategy

ADDRESS_TYPES = ("FQDN", "IPv4", "IPv6")
_MAX_ADDRESSES, _MAX_ENDPOINTS, _MAX_PORTS, _MAX_HINTS = 100, 1000, 20_000, 8
_SHOWN = 3


def _fill_defaults(endpoint_slice: Document) -> None:
    for port in endpoint_slice.get("ports") or ():
        set_defaults(port, name="", protocol="TCP")
    for endpoint in endpoint_slice.get("endpoints") or ():
        endpoint.pop("deprecatedTopology", None)  # only v1beta1 could write it


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    kind = obj.get("addressType", "")
    causes = choice(kind, ADDRESS_TYPES, "addressType") + _ports(obj.get("ports") or ())
    listed = obj.get("endpoints") or ()
    if len(listed) > _MAX_ENDPOINTS:
        return [*causes, too_many("endpoints", len(listed), _MAX_ENDPOINTS)]
    for index, endpoint in enumerate(listed):
        causes += _endpoint(endpoint, f"endpoints[{index}]", kind)
    return causes


def _ports(ports: Sequence[Mapping[str, Any]]) -> list[StatusCause]:
    if len(ports) > _MAX_PORTS:
        return [too_many("ports", len(ports), _MAX_PORTS)]
    causes: list[StatusCause] = []
    taken: set[str] = set()
    for index, port in enumerate(ports):
        name = port.get("name") or ""
        causes += by_rule(f"ports[{index}].name", name, names.label) if name else []
        causes += [duplicate(f"ports[{index}].name", name)] if name in taken else []
        taken.add(name)
        causes += protocols(port, f"ports[{index}]")
    return causes


def _addresses(texts: Sequence[str], path: str, kind: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    if not texts:
        causes.append(required(path, "must contain at least 1 address"))
    elif len(texts) > _MAX_ADDRESSES:
        causes.append(too_many(path, len(texts), _MAX_ADDRESSES))
    for index, text in enumerate(texts if kind in ADDRESS_TYPES else ()):
        if kind == "FQDN":
            causes += named(f"{path}[{index}]", text, names.full_domain)
        elif not addresses.address(text) and (":" in text) != (kind == "IPv6"):
            causes.append(invalid(path, text, f"must be an {kind} address"))
        else:
            unusual = by_rule(f"{path}[{index}]", text, addresses.canonical_address) if kind == "IPv6" else []
            causes += unusual or by_rule(f"{path}[{index}]", text, addresses.external_address)
    return causes


def _endpoint(endpoint: Mapping[str, Any], path: str, kind: str) -> list[StatusCause]:
    causes = _addresses(endpoint.get("addresses") or (), f"{path}.addresses", kind)
    node, host = endpoint.get("nodeName"), endpoint.get("hostname")
    causes += [] if node is None else by_rule(f"{path}.nodeName", node, names.subdomain)
    causes += [] if host is None else by_rule(f"{path}.hostname", host, names.label)
    for field, rule in (("forZones", names.label_value), ("forNodes", names.subdomain)):
        hints = [each.get("name", "") for each in (endpoint.get("hints") or {}).get(field) or ()]
        where = f"{path}.hints.{field}"
        if len(hints) > _MAX_HINTS:
            return [*causes, too_many(where, len(hints), _MAX_HINTS)]
        for index, hint in enumerate(hints):
            causes += [duplicate(f"{where}[{index}].name", hint)] if hint in hints[:index] else []
            causes += by_rule(f"{where}[{index}].name", hint, rule)
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The address type of a slice never changes."""
    return unchanged(new, old, "addressType")


def _cells(endpoint_slice: Mapping[str, Any], now_s: int) -> Cells:
    ports = [str(port.get("port") or "*") for port in endpoint_slice.get("ports") or ()]
    addresses = [
        address for endpoint in endpoint_slice.get("endpoints") or () for address in endpoint.get("addresses") or ()
    ]
    return [
        name_of(endpoint_slice),
        endpoint_slice.get("addressType", ""),
        at_most(list(dict.fromkeys(ports)), _SHOWN, UNSET),
        at_most(addresses, _SHOWN, UNSET),
        age(endpoint_slice, now_s),
    ]


_COLUMNS = (
    NAME,
    Column("AddressType", "The kind of addresses that the slice holds."),
    Column("Ports", "The ports of every endpoint."),
    Column("Endpoints", "The addresses of the endpoints."),
    AGE,
)


class EndpointSliceStrategy(Strategy):
    """A change of endpoints, ports or labels raises the generation."""

    generation_of = ("endpoints", "ports", "metadata.labels")


ENDPOINTSLICES = Resource(
    group="discovery.k8s.io",
    version="v1",
    plural="endpointslices",
    singular="endpointslice",
    kind="EndpointSlice",
    namespaced=True,
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=EndpointSliceStrategy,
)
