"""The settings of a kubelet as it shows them at ``/configz``: those that have an effect."""

from __future__ import annotations

from operator import attrgetter
from typing import Any

from orrery.kernel import SECOND
from orrery.machinery.quantity import format_bytes
from orrery.machinery.time import go_duration
from orrery.node.kubelet.config import KubeletConfig

VERIFY, NEVER_VERIFY = "NeverVerifyPreloadedImages", "NeverVerify"
GATES = {
    "ContainerStopSignals": "stop_signals", "CPUManagerPolicyAlphaOptions": "managers.alpha_options",
    "PodLevelResourceManagers": "managers.pod_level",
}
"""The feature gates that have an effect, all off by default, and their fields of ``KubeletConfig``."""


def written_configuration(config: KubeletConfig) -> dict[str, Any]:
    """A ``KubeletConfiguration``."""
    token, allowed, denied = map(go_duration, config.access_times)
    managers = config.managers
    spans = {
        "evictionPressureTransitionPeriod": config.eviction_transition_ns, "imageMaximumGCAge": config.image_most_ns,
        "imageMinimumGCAge": config.image_least_ns, "nodeStatusReportFrequency": config.report_interval_ns,
        "nodeStatusUpdateFrequency": config.status_interval_ns, "shutdownGracePeriod": config.shutdown_ns,
        "shutdownGracePeriodCriticalPods": config.critical_ns, "syncFrequency": config.sync_interval_ns,
        "runtimeRequestTimeout": config.runtime_timeout_ns, "containerLogMonitorInterval": config.log_check_ns,
        "cpuManagerReconcilePeriod": managers.reconcile_ns,
    }
    optional = {
        "allowedUnsafeSysctls": list(config.unsafe_sysctls), "evictionSoft": dict(config.eviction_soft),
        "evictionSoftGracePeriod": {name: go_duration(span_ns) for name, span_ns in config.eviction_soft_ns.items()},
        "evictionMaxPodGracePeriod": config.eviction_grace_s, "evictionMinimumReclaim": dict(config.eviction_reclaim),
        "kubeReserved": dict(config.kube_reserved), "reservedSystemCPUs": config.reserved_cpus,
        "seccompDefault": config.seccomp_default, "systemReserved": dict(config.system_reserved),
        "maxParallelImagePulls": config.pulls_most, "podsPerCore": config.pods_per_core,
        "cpuManagerPolicyOptions": dict.fromkeys(managers.cpu_options, "true"),
        "reservedMemory": [
            {"numaNode": node, "limits": {"memory": format_bytes(size)}} for node, size in managers.reserved_memory
        ],
        "featureGates": {gate: True for gate, name in GATES.items() if attrgetter(name)(config)},
        "registerWithTaints": [dict(taint) for taint in config.taints],
        "shutdownGracePeriodByPodPriority": [
            {"priority": priority, "shutdownGracePeriodSeconds": span_ns // SECOND}
            for priority, span_ns in config.shutdown_periods
        ],
    }
    return {
        "kind": "KubeletConfiguration", "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "clusterDNS": [*filter(None, [config.dns.server])], "clusterDomain": config.dns.domain,
        "maxPods": config.pods_most, "staticPodPath": config.static_pod_path, "failSwapOn": config.fail_swap_on,
        "containerRuntimeEndpoint": config.runtime_endpoint,
        "podPidsLimit": config.pids_most or -1, "nodeLeaseDurationSeconds": config.lease_duration_s,
        "serializeImagePulls": config.serialize_image_pulls, "evictionHard": dict(config.eviction_hard),
        "containerLogMaxSize": format_bytes(config.log_bytes), "containerLogMaxFiles": config.log_files,
        "imageGCHighThresholdPercent": config.image_high_percent,
        "imageGCLowThresholdPercent": config.image_low_percent,
        "cpuCFSQuota": config.cpu_quota, "enableDebuggingHandlers": config.debugging,
        "nodeStatusMaxImages": config.status_images,
        "cpuManagerPolicy": managers.cpu_policy, "memoryManagerPolicy": managers.memory_policy,
        "topologyManagerPolicy": managers.policy, "topologyManagerScope": managers.scope,
        "crashLoopBackOff": {"maxContainerRestartPeriod": go_duration(config.restart_most_ns)},
        "imagePullCredentialsVerificationPolicy": VERIFY if config.verifies_pulls else NEVER_VERIFY,
        "authentication": {"anonymous": {"enabled": config.anonymous}, "webhook": {"enabled": True, "cacheTTL": token},
                           "x509": {"clientCAFile": config.client_ca_file}},
        "authorization": {"mode": "AlwaysAllow" if config.allows_all else "Webhook",
                          "webhook": {"cacheAuthorizedTTL": allowed, "cacheUnauthorizedTTL": denied}},
        **{name: go_duration(span_ns) for name, span_ns in spans.items()},
        **{name: value for name, value in optional.items() if value},
    }
