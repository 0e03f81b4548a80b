"""Which endpoints of a Service a node sends traffic to (``pkg/proxy/topology.go``)."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from orrery.machinery.ip_families import IPV4, with_port
from orrery.machinery.objects import Object


class Endpoint(NamedTuple):
    """One Pod behind a Service's port."""

    ip: str
    port: int
    node: str

    def __str__(self) -> str:
        return with_port(self.ip, self.port)


class Place(NamedTuple):
    """The node and the IP family that the rules are for."""

    node: str
    zone: str = ""
    family: str = IPV4


class CandidateEndpoint(NamedTuple):
    """An endpoint that can answer. ``ready`` False: it is terminating, but still serves. ``nodes`` and ``zones``: for
    which clients the EndpointSlice's hints recommend it."""

    endpoint: Endpoint
    ready: bool
    nodes: tuple[str, ...]
    zones: tuple[str, ...]


class UsableEndpoints(NamedTuple):
    """The endpoints for the traffic policies Cluster and Local; ``exist``: whether there are any in the cluster.
    ``serving``: all that can answer, whether they get new connections or not. ``on_node``: all on
    the node, even those that cannot answer."""

    cluster: list[Endpoint]
    local: list[Endpoint]
    exist: bool
    serving: list[Endpoint]
    on_node: list[Endpoint]


def usable(slices: Iterable[Object], port_name: str, protocol: str, place: Place) -> UsableEndpoints:
    """The endpoints of one port. Terminating ones count only where none is ready."""
    of_family = (one for one in slices if one.get("addressType", IPV4) == place.family)
    found, silent = _candidates(of_family, port_name, protocol, place.node)
    near = _preferred([each for each in found if each.ready], place)
    cluster = near or [each for each in found if not each.ready]
    here = [each for each in found if each.endpoint.node == place.node]
    on_node = [*(each.endpoint for each in here), *silent]
    here = [each for each in here if each.ready] or here
    return UsableEndpoints(
        sorted((each.endpoint for each in cluster), key=str), sorted((each.endpoint for each in here), key=str),
        bool(found), [each.endpoint for each in found], on_node,
    )


def _preferred(ready: list[CandidateEndpoint], place: Place) -> list[CandidateEndpoint]:
    """The endpoints that are recommended for the node, or else for its zone; all of them if any has no hint."""
    for_node = [each for each in ready if place.node in each.nodes]
    if for_node and all(each.nodes for each in ready):
        return for_node
    for_zone = [each for each in ready if place.zone in each.zones]
    return for_zone if for_zone and all(each.zones for each in ready) else ready


def _candidates(
    slices: Iterable[Object], port_name: str, protocol: str, node: str
) -> tuple[list[CandidateEndpoint], list[Endpoint]]:
    """The endpoints that can answer, and those on the node that cannot. An address and port count once, even if several
    slices list them: as on this node, if one says so."""
    found: dict[tuple[str, int], CandidateEndpoint] = {}
    silent: list[Endpoint] = []
    for item in slices:
        for port in item.get("ports") or ():
            if str(port.get("name") or "") != port_name or str(port.get("protocol") or "TCP") != protocol:
                continue
            if port.get("port") is None:
                continue
            for entry in item.get("endpoints") or ():
                conditions, hints = entry.get("conditions") or {}, entry.get("hints") or {}
                ready = conditions.get("ready") is not False
                if not ready and not (conditions.get("serving") is not False and conditions.get("terminating")):
                    if entry.get("nodeName") == node:
                        silent += (Endpoint(ip, int(port["port"]), node) for ip in (entry.get("addresses") or ())[:1])
                    continue
                nodes, zones = (tuple(str(one.get("name")) for one in hints.get(key) or ())
                                for key in ("forNodes", "forZones"))
                for address in (entry.get("addresses") or ())[:1]:  # the others have no defined meaning
                    endpoint = Endpoint(str(address), int(port["port"]), str(entry.get("nodeName") or ""))
                    known = found.get(endpoint[:2])
                    if known is None or (endpoint.node == node, ready) >= (known.endpoint.node == node, known.ready):
                        found[endpoint[:2]] = CandidateEndpoint(endpoint, ready, nodes, zones)
    return [*found.values()], silent
