"""The rules that a packet matches on a node, in the order in which it meets them, as the mode's tools print them."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from typing import NamedTuple

from orrery.node.proxy import hns, iptables, ipvs, ipvs_iptables, nft, walk_nft
from orrery.node.proxy.config import IPTABLES, IPVS, KERNELSPACE, NFTABLES, USERSPACE, ProxyConfig
from orrery.node.proxy.ipsets import members
from orrery.node.proxy.iptables import Tables
from orrery.node.proxy.rules import Destination, Jump, RuleTable, ServiceRules, is_in, table_of
from orrery.node.proxy.walk import ESTABLISHED, NEW, PacketWalk, travel
from orrery.node.proxy.walk_iptables import IptablesWalker

_LONGEST = 300  # a map of nftables lists every endpoint
_FEW = 8  # endpoints whose rules are printed once for all packets


class RoutedPacket(NamedTuple):
    """``jump``: the endpoint that the kernel chose, or has ``kept`` for this client; None if there is none.
    ``tracked``: where its conntrack entry leads, if it has one; ``answered``: that entry has seen an answer."""

    client_ip: str
    to: Destination
    jump: Jump | None = None
    kept: bool = False
    tracked: Destination | None = None
    answered: bool = False


def iptables_of(table: RuleTable, node_ip: str, config: ProxyConfig) -> Tables:
    """The rules of iptables in one of the modes that have some."""
    if config.mode == USERSPACE:
        return iptables.userspace_tables(table, node_ip)
    return (ipvs_iptables.tables if config.mode == IPVS else iptables.tables)(table, node_ip, config)


class NodeRules:
    """The printed rules of a node, ready to be compared with packets."""

    def __init__(self, table: RuleTable, node: str, node_ip: str, config: ProxyConfig) -> None:
        self._table = table
        self._node_ip = node_ip
        self._config = config
        self._ruleset = walk_nft.read(nft.ruleset(table, node, node_ip, config) if config.mode == NFTABLES else "")
        self._tables = {} if config.mode in (NFTABLES, KERNELSPACE) else iptables_of(table, node_ip, config)
        self._sets = members(table, node_ip) if config.mode == IPVS else {}
        self._own = dict.fromkeys([node_ip, *(table.addresses if config.mode == IPVS else ())])

    def walk(self, packet: RoutedPacket) -> PacketWalk:
        """Sends a packet through them."""
        mode, client = self._config.mode, packet.client_ip
        walk = PacketWalk(
            client, packet.to, self._own, is_in(client, self._config.cluster_cidr), packet.jump, packet.kept,
            packet.tracked, ESTABLISHED if packet.answered else NEW,
        )
        if mode == KERNELSPACE:
            self._windows(walk)
        elif mode == NFTABLES:
            travel(walk, walk_nft.NftWalker(walk, self._ruleset).apply)
        else:
            walker = IptablesWalker(walk, self._tables, self._sets)
            travel(walk, walker.apply, lambda: mode == IPVS and self._ipvs(walk))
        return walk

    def _look_up(self, walk: PacketWalk) -> tuple[ServiceRules, str] | None:
        walk.steps += 1
        return self._table.match(*walk.to, at_node=walk.to.ip == self._node_ip)

    def _ipvs(self, walk: PacketWalk) -> bool:
        found = self._look_up(walk)
        if found is None:
            return False
        walk.matched.append(" ".join(ipvs.virtual_server(walk.to, found[0], self._config.scheduler).split()))
        if walk.jump is None:
            walk.refusal = "DROP" if ipvs.real_servers(*found) else "REJECT"
            return False
        walk.matched.append(f"-> {walk.jump.endpoint} Masq 1")
        walk.translate(walk.jump.endpoint.ip, walk.jump.endpoint.port)
        return True

    def _windows(self, walk: PacketWalk) -> None:
        found = self._look_up(walk)
        if found is not None and walk.jump is not None:
            endpoint = walk.jump.endpoint
            rows = hns.balancer_row(*found, walk.to.ip, self._node_ip), hns.endpoint_row(endpoint.ip, self._node_ip)
            walk.matched += (" ".join(row.split()) for row in rows)
            walk.translate(endpoint.ip, endpoint.port)


def matched_rules(
    service: ServiceRules | None, node: str, node_ip: str, config: ProxyConfig, packet: RoutedPacket
) -> tuple[str, ...]:
    """Returns the rules that a packet matches. ``service`` has the packet's address. The rules of other Services do not
    match, and in iptables neither do those of other endpoints, so they are not printed in the first place."""
    if service is not None and config.mode == IPTABLES and len(service.cluster) > _FEW:
        service = replace(service, cluster=_chosen(service.cluster, packet), local=_chosen(service.local, packet))
    return _matched(service, node, node_ip, config, packet)


def _chosen(jumps: tuple[Jump, ...], packet: RoutedPacket) -> tuple[Jump, ...]:
    """Returns the packet's endpoint, or else any one: a chain without endpoints has other rules."""
    chain = packet.jump.chain if packet.jump is not None else ""
    return tuple([jump for jump in jumps if jump.chain == chain]) or jumps[:1]


@lru_cache(maxsize=1024)
def _matched(
    service: ServiceRules | None, node: str, node_ip: str, config: ProxyConfig, packet: RoutedPacket
) -> tuple[str, ...]:
    lines = _with_only(service, node, node_ip, config).walk(packet).matched
    return tuple(line if len(line) <= _LONGEST else f"{line[:_LONGEST]}…" for line in lines)


@lru_cache(maxsize=256)
def _with_only(service: ServiceRules | None, node: str, node_ip: str, config: ProxyConfig) -> NodeRules:
    return NodeRules(table_of([service] if service else []), node, node_ip, config)
