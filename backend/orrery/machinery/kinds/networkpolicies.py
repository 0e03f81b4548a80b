"""NetworkPolicies. The node's network plugin enforces them."""

from __future__ import annotations

from collections.abc import Mapping
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Any

from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age, selector_cell
from orrery.machinery.validation import addresses, names
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required
from orrery.machinery.validation.container_fields import PROTOCOLS
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

Network = IPv4Network | IPv6Network

POLICY_TYPES = ("Ingress", "Egress")


def _fill_defaults(policy: Document) -> None:
    """A policy affects ingress always, egress only if it has rules for it."""
    spec = part_of(policy, "spec")
    set_defaults(spec, policyTypes=["Ingress", "Egress"] if spec.get("egress") else ["Ingress"])
    for rule in (*(spec.get("ingress") or ()), *(spec.get("egress") or ())):
        for port in rule.get("ports") or ():
            set_defaults(port, protocol="TCP")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = label_selector(spec.get("podSelector"), "spec.podSelector")
    for direction, peers in (("ingress", "from"), ("egress", "to")):
        for index, rule in enumerate(spec.get(direction) or ()):
            path = f"spec.{direction}[{index}]"
            for at, port in enumerate(rule.get("ports") or ()):
                causes += _port(port, f"{path}.ports[{at}]")
            for at, peer in enumerate(rule.get(peers) or ()):
                causes += _peer(peer, f"{path}.{peers}[{at}]")
    types = spec.get("policyTypes") or ()
    if len(types) > len(POLICY_TYPES):
        return [*causes, invalid("spec.policyTypes", types, "may not specify more than two policyTypes")]
    for index, name in enumerate(types):
        if name not in POLICY_TYPES:
            causes.append(not_supported(f"spec.policyTypes[{index}]", name, POLICY_TYPES))
    return causes


def _port(port: Mapping[str, Any], path: str) -> list[StatusCause]:
    protocol, number, last = port.get("protocol", "TCP"), port.get("port"), port.get("endPort")
    causes = [] if protocol in PROTOCOLS else [not_supported(f"{path}.protocol", protocol, PROTOCOLS)]
    if number is not None:
        problems = names.port_name(number) if isinstance(number, str) else names.port_number(number)
        causes += [invalid(f"{path}.port", number, problem) for problem in problems]
    if last is None:
        return causes
    if not isinstance(number, int):
        why = "not specified" if number is None else "non-numeric"
        return [*causes, invalid(f"{path}.endPort", last, f"may not be specified when `port` is {why}")]
    if last < number:
        causes.append(invalid(f"{path}.endPort", last, "must be greater than or equal to `port`"))
    return causes + [invalid(f"{path}.endPort", last, problem) for problem in names.port_number(last)]


def _peer(peer: Mapping[str, Any], path: str) -> list[StatusCause]:
    selectors = [field for field in ("podSelector", "namespaceSelector") if peer.get(field) is not None]
    causes = [cause for field in selectors for cause in label_selector(peer[field], f"{path}.{field}")]
    block = peer.get("ipBlock")
    if block is not None:
        causes += _ip_block(block, f"{path}.ipBlock")
        if selectors:
            causes.append(forbidden(path, "may not specify both ipBlock and another peer"))
    elif not selectors:
        causes.append(required(path, "must specify a peer"))
    return causes


def _ip_block(block: Mapping[str, Any], path: str) -> list[StatusCause]:
    cidr = block.get("cidr")
    if not cidr:
        return [required(f"{path}.cidr")]
    problems = addresses.network(cidr)
    if problems:
        return [invalid(f"{path}.cidr", cidr, problem) for problem in problems]
    whole, causes = ip_network(cidr, strict=False), list[StatusCause]()
    for index, text in enumerate(block.get("except") or ()):
        field, problems = f"{path}.except[{index}]", addresses.network(text)
        causes += [invalid(field, text, problem) for problem in problems]
        if not problems and not _is_within(ip_network(text, strict=False), whole):
            causes.append(invalid(field, text, "must be a strict subset of `cidr`"))
    return causes


def _is_within(part: Network, whole: Network) -> bool:
    return part.version == whole.version and part.network_address in whole and part.prefixlen > whole.prefixlen


def _cells(policy: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(policy), selector_cell(dig(policy, "spec", "podSelector")), age(policy, now_s)]


_COLUMNS = (NAME, Column("Pod-Selector", "The Pods that the policy applies to."), AGE)


class NetworkPolicyStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)


NETWORKPOLICIES = Resource(
    group="networking.k8s.io",
    version="v1",
    plural="networkpolicies",
    singular="networkpolicy",
    kind="NetworkPolicy",
    namespaced=True,
    short_names=("netpol",),
    defaults=_fill_defaults,
    validate=_validate,
    columns=_COLUMNS,
    cells=_cells,
    strategy=NetworkPolicyStrategy,
)
