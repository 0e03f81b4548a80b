"""kube-proxy's ``KubeProxyConfiguration``, a document next to the cluster's own: the mode, IPVS' scheduler, and how
often rules are written. Also the objects that install kube-proxy."""

from __future__ import annotations

import re
from typing import Any

import yaml

from orrery.cluster.config import ClusterConfig
from orrery.cluster.document import Field
from orrery.images.addons import documents, kube_proxy
from orrery.kernel import HOUR, MINUTE, SECOND
from orrery.machinery.policies.rbac import GROUP as RBAC
from orrery.machinery.time import go_duration
from orrery.node.proxy import MODES, SCHEDULERS, ProxyConfig
from orrery.node.proxy.command_line import CONFIG_FILE, CONFIG_MAP, FOLDER, KUBECONFIG_FILE
from orrery.node.proxy.config import IPTABLES, KERNELSPACE, USERSPACE, masquerade_section, metrics_host
from orrery.node.proxy.health import METRICS_PORT

GROUP = "kubeproxy.config.k8s.io"
API_VERSION = f"{GROUP}/v1alpha1"
KIND = "KubeProxyConfiguration"

_WITHOUT_EFFECT = (
    "apiVersion", "kind", "featureGates", "clientConnection", "logging", "hostnameOverride", "bindAddress",
    "healthzBindAddress", "bindAddressHardFail", "enableProfiling", "showHiddenMetricsForVersion",
    "winkernel", "detectLocalMode", "detectLocal", "clusterCIDR", "nodePortAddresses", "oomScoreAdj", "conntrack",
    "configSyncPeriod", "portRange", "windowsRunAsService", "udpIdleTimeout",
)
_USERSPACE_UNTIL = 26  # the first minor version without it


def proxy_config(document: Field) -> ProxyConfig:
    """The settings in a document. Raises ConfigError."""
    document.ignore(*_WITHOUT_EFFECT)
    mode, config = document.get("mode"), ProxyConfig()
    chosen = mode.choice("", *MODES) if mode is not None else ""
    if mode is not None and chosen == KERNELSPACE:
        raise mode.error("kernelspace is for Windows nodes, which use it anyway; add workers: [{os: windows}]")
    chosen = chosen or IPTABLES
    periods, resyncs, masquerades = {}, {}, False
    for section in ("iptables", "ipvs", "nftables"):
        found = document.get(section)
        if found is None:
            continue
        period = found.get("minSyncPeriod")
        if period is not None:
            periods[section] = period.span_ns(0, 10 * MINUTE)
        period = found.get("syncPeriod")
        if period is not None:
            resyncs[section] = period.span_ns(0, 24 * HOUR)
        every = found.get("masqueradeAll") if section == masquerade_section(chosen) else None
        if every is not None:
            masquerades = every.flag()
        scheduler = found.get("scheduler") if section == "ipvs" else None
        if scheduler is not None and scheduler.value:
            config = ProxyConfig(scheduler=scheduler.choice(*SCHEDULERS))
    metrics = document.get("metricsBindAddress")
    document.done()
    period_ns = periods.get(chosen) or config.min_sync_period_ns
    return ProxyConfig(
        mode=chosen, scheduler=config.scheduler, min_sync_period_ns=period_ns, masquerade_all=masquerades,
        sync_period_ns=max(SECOND, resyncs.get(chosen) or config.sync_period_ns),
        metrics_address=metrics_host(str(metrics.value or "") if metrics is not None else ""),
    )


def check_release(document: Field, config: ClusterConfig) -> None:
    """Raises ConfigError if the cluster's version does not have the mode any more."""
    minor = re.match(r"v1\.(\d+)", config.kubernetes_version)
    if config.proxy.mode == USERSPACE and minor is not None and int(minor[1]) >= _USERSPACE_UNTIL:
        raise document.error(
            f"userspace mode was removed in Kubernetes 1.{_USERSPACE_UNTIL}; add kubernetesVersion: v1.25.0 to the "
            f"cluster, or use iptables"
        )


def proxy_image(config: ClusterConfig) -> str:
    return f"{kube_proxy.REPOSITORY}:{config.kubernetes_version}"


def _kubeconfig(config: ClusterConfig) -> str:
    secrets, usual = "/var/run/secrets/kubernetes.io/serviceaccount", {"name": "default"}
    server = f"https://{config.endpoint.host}:{config.endpoint.port}"
    return yaml.safe_dump({
        "apiVersion": "v1", "kind": "Config", "current-context": "default",
        "clusters": [{**usual, "cluster": {"certificate-authority": f"{secrets}/ca.crt", "server": server}}],
        "contexts": [{**usual, "context": dict.fromkeys(("cluster", "namespace", "user"), "default")}],
        "users": [{**usual, "user": {"tokenFile": f"{secrets}/token"}}],
    })


def proxy_objects(config: ClusterConfig) -> tuple[dict[str, Any], ...]:
    """kube-proxy's ConfigMap, the permission to read it, and its DaemonSet."""
    settings, name = config.proxy, {"name": CONFIG_MAP, "namespace": "kube-system"}
    document: dict[str, Any] = {
        "apiVersion": API_VERSION, "kind": KIND, "clusterCIDR": config.pod_subnets, "mode": settings.mode,
        "ipvs": {"scheduler": settings.scheduler}, "metricsBindAddress": f"{settings.metrics_address}:{METRICS_PORT}",
        "clientConnection": {"kubeconfig": f"{FOLDER}/{KUBECONFIG_FILE}"},
    }
    document.setdefault(settings.mode, {}).update(
        minSyncPeriod=go_duration(settings.min_sync_period_ns), syncPeriod=go_duration(settings.sync_period_ns)
    )
    if settings.masquerade_all:
        document.setdefault(masquerade_section(settings.mode), {})["masqueradeAll"] = True
    account = {"kind": "ServiceAccount", "name": CONFIG_MAP, "namespace": "kube-system"}
    return (
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {**name, "labels": {"app": CONFIG_MAP}},
         "data": {CONFIG_FILE: yaml.safe_dump(document, sort_keys=True), KUBECONFIG_FILE: _kubeconfig(config)}},
        {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": name, "rules": [
            {"apiGroups": [""], "resources": ["configmaps"], "resourceNames": [CONFIG_MAP], "verbs": ["get"]}]},
        {"apiVersion": f"{RBAC}/v1", "kind": "RoleBinding", "metadata": name, "subjects": [account],
         "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": CONFIG_MAP}},
        *(documents("kube-proxy", {"PROXY_IMAGE": proxy_image(config)}) if config.has_proxy_pods else ()),
    )
