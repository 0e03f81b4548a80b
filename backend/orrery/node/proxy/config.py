"""The part of a KubeProxyConfiguration that has an effect."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any

from orrery.client import LOCAL
from orrery.kernel import SECOND
from orrery.machinery.extract import KUBERNETES_VERSION
from orrery.machinery.time import parse_go_duration
from orrery.node.ignored import other_fields

IPTABLES, IPVS, NFTABLES, USERSPACE, KERNELSPACE = MODES = ("iptables", "ipvs", "nftables", "userspace", "kernelspace")
SCHEDULERS = ("rr", "wrr", "lc", "wlc", "lblc", "lblcr", "sh", "dh", "sed", "nq", "mh")


DEFAULT_PERIOD_NS = 1 * SECOND
SYNC_PERIOD_NS = 30 * SECOND


@dataclass(frozen=True, slots=True)
class ProxyConfig:
    """``mode``: how the rules are applied; ``scheduler``: how IPVS chooses endpoints. Rules are written at most once in
    ``min_sync_period_ns``. ``sync_period_ns``: how often it looks for lost rules (see ``repairs``). Metrics are shown
    at ``metrics_address``. ``masquerade_all``: also the packets of Pods to a cluster IP get the node's address."""

    mode: str = IPTABLES
    scheduler: str = "rr"
    min_sync_period_ns: int = DEFAULT_PERIOD_NS
    cluster_cidr: str = "10.244.0.0/16"
    service_cidr: str = "10.96.0.0/12"
    metrics_address: str = LOCAL
    version: str = f"v{KUBERNETES_VERSION}"
    masquerade_all: bool = False
    sync_period_ns: int = SYNC_PERIOD_NS
    cluster_cidr_ipv6: str = ""
    service_cidr_ipv6: str = ""

    def for_ipv6(self) -> ProxyConfig:
        """The settings for the rules of IPv6. A network that the cluster does not have holds no address."""
        pods, services = (cidr or "::/128" for cidr in (self.cluster_cidr_ipv6, self.service_cidr_ipv6))
        return replace(self, cluster_cidr=pods, service_cidr=services)


def changed_config(old: ProxyConfig, document: Any) -> ProxyConfig:
    """The settings after a user has changed the KubeProxyConfiguration. Raises ValueError in kube-proxy's words."""
    settings = document if isinstance(document, dict) else {}
    mode, ipvs = settings.get("mode") or IPTABLES, settings.get("ipvs") or {}
    if old.mode in (USERSPACE, KERNELSPACE):
        mode = old.mode
    elif mode not in (IPTABLES, IPVS, NFTABLES):
        raise ValueError(
            f'KubeProxyConfiguration.Mode: Invalid value: "{mode}": must be iptables,ipvs,nftables or blank (blank '
            f'means '
            "the best-available proxy [currently iptables])"
        )
    scheduler = ipvs.get("scheduler") or "rr"
    if scheduler not in SCHEDULERS:
        raise ValueError(f"can't set sysctl, kernel module ip_vs_{scheduler} not found")

    def period_ns(name: str) -> int:
        return max(0, parse_go_duration(str((settings.get(mode) or {}).get(name) or "0s")))

    return replace(
        old, mode=mode, scheduler=scheduler, min_sync_period_ns=period_ns("minSyncPeriod") or DEFAULT_PERIOD_NS,
        sync_period_ns=max(SECOND, period_ns("syncPeriod") or SYNC_PERIOD_NS),
        metrics_address=metrics_host(str(settings.get("metricsBindAddress") or "")),
        masquerade_all=(settings.get(masquerade_section(mode)) or {}).get("masqueradeAll") is True,
    )


def not_simulated(document: Mapping[str, Any], config: ProxyConfig) -> Iterator[str]:
    """The settings of a file that have no effect, although they apply to its mode."""
    yield from other_fields(document, (
        "apiVersion kind mode iptables ipvs nftables metricsBindAddress hostnameOverride clientConnection clusterCIDR"
    ))
    yield from other_fields(document.get("clientConnection"), "kubeconfig", "clientConnection.")
    followed = "minSyncPeriod syncPeriod scheduler masqueradeAll"
    yield from other_fields(document.get(config.mode), followed, f"{config.mode}.")
    if re.search(r":(?!10249$)\d+$", str(document.get("metricsBindAddress"))):
        yield "the port in metricsBindAddress"
    if {*str(document.get("clusterCIDR") or "").split(",")} - {"", config.cluster_cidr, config.cluster_cidr_ipv6}:
        yield "clusterCIDR"


def masquerade_section(mode: str) -> str:
    """The section whose ``masqueradeAll`` applies: IPVS masquerades with iptables."""
    return NFTABLES if mode == NFTABLES else IPTABLES


def metrics_host(address: str) -> str:
    """The host in ``metricsBindAddress``, such as ``0.0.0.0:10249``."""
    return address.rpartition(":")[0].strip("[]") or address or LOCAL
