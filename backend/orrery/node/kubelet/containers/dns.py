"""A Pod's host name, and its resolv.conf from ``dnsPolicy`` and ``dnsConfig`` (``pkg/kubelet/network/dns``)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orrery.machinery.objects import name_of, namespace_of
from orrery.userland.dns import MACHINE_SERVER

Pod = Mapping[str, Any]

MAX_SERVERS, MAX_SEARCHES = 3, 32
NO_SERVER = ('kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. '
             'Falling back to "Default" policy.')
_MAX_HOSTNAME = 64  # of Linux


@dataclass(frozen=True, slots=True)
class ClusterDns:
    """The kubelet's settings ``clusterDNS`` and ``clusterDomain``."""

    server: str = "10.96.0.10"
    domain: str = "cluster.local"


def hostname(pod: Pod, domain: str) -> str:
    """The host name of the Pod's containers; ``domain``: the cluster's."""
    spec = pod.get("spec") or {}
    if spec.get("hostnameOverride"):
        return str(spec["hostnameOverride"])
    if spec.get("hostNetwork"):
        return str(spec.get("nodeName"))
    return domain_name(pod, domain) if spec.get("setHostnameAsFQDN") and spec.get("subdomain") else _short_name(pod)


def hostname_problem(pod: Pod, domain: str) -> str:
    """Why the Pod cannot have its host name; "" if it can."""
    name = hostname(pod, domain)
    if len(name) <= _MAX_HOSTNAME or name != domain_name(pod, domain):
        return ""
    return (
        f"failed to construct FQDN from pod hostname and cluster domain, FQDN {name} is too long "
        f"({_MAX_HOSTNAME} characters is the max, {len(name)} characters requested)"
    )


def _short_name(pod: Pod) -> str:
    return str((pod.get("spec") or {}).get("hostname") or name_of(pod))[:63].rstrip("-.")


def domain_name(pod: Pod, domain: str) -> str:
    """The Pod's name in the cluster's domain; "" if it has none."""
    subdomain = (pod.get("spec") or {}).get("subdomain")
    return f"{_short_name(pod)}.{subdomain}.{namespace_of(pod)}.svc.{domain}" if subdomain else ""


def resolv_conf(pod: Pod, cluster: ClusterDns) -> str:
    """The text of the file."""
    servers, searches, options = _settings(pod, cluster)
    lines = [f"search {' '.join(searches[:MAX_SEARCHES])}"] if searches else []
    lines += [f"nameserver {server}" for server in servers[:MAX_SERVERS]]
    if options:
        words = [f"{name}:{value}" if value else name for name, value in options.items()]
        lines.append(f"options {' '.join(words)}")
    return "".join(f"{line}\n" for line in lines)


def omissions(pod: Pod, cluster: ClusterDns) -> list[str]:
    """The warnings about what does not fit into the file."""
    servers, searches, _ = _settings(pod, cluster)
    found = []
    if len(servers) > MAX_SERVERS:
        found.append("Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line "
                     f"is: {' '.join(servers[:MAX_SERVERS])}")
    if len(searches) > MAX_SEARCHES:
        found.append("Search Line limits were exceeded, some search paths have been omitted, the applied search line "
                     f"is: {' '.join(searches[:MAX_SEARCHES])}")
    return found


def _asks_the_cluster(pod: Pod) -> bool:
    spec = pod.get("spec") or {}
    policy = spec.get("dnsPolicy") or "ClusterFirst"
    return policy == "ClusterFirstWithHostNet" or (policy == "ClusterFirst" and not spec.get("hostNetwork"))


def lacks_server(pod: Pod, cluster: ClusterDns) -> bool:
    """Whether the Pod gets the node's name server because the kubelet has no ``clusterDNS``."""
    return not cluster.server and _asks_the_cluster(pod)


def _settings(pod: Pod, cluster: ClusterDns) -> tuple[list[str], list[str], dict[str, str | None]]:
    """Name servers, search domains and options."""
    spec = pod.get("spec") or {}
    policy, more = spec.get("dnsPolicy") or "ClusterFirst", spec.get("dnsConfig") or {}
    servers, searches, options = list[str](), list[str](), dict[str, str | None]()
    if _asks_the_cluster(pod) and cluster.server:
        domain = cluster.domain
        servers = [cluster.server]
        searches = [f"{namespace_of(pod) or 'default'}.svc.{domain}", f"svc.{domain}", domain]
        options = {"ndots": "5"}
    elif policy != "None":
        servers = [MACHINE_SERVER]
    servers = [*dict.fromkeys([*servers, *(more.get("nameservers") or ())])]
    searches = [*dict.fromkeys([*searches, *(more.get("searches") or ())])]
    options |= {str(one["name"]): one.get("value") for one in more.get("options") or ()}
    return servers, searches, options
