"""The settings of a controller manager as it shows them at ``/configz``: those that have an effect."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from orrery.client.election import LEASE_DURATION_NS, RENEW_DEADLINE_NS, RETRY_PERIOD_NS
from orrery.controllers.autoscaling.horizontal_pod_autoscaler import PERIOD_NS
from orrery.controllers.autoscaling.plan import CPU_INITIALIZATION_NS, READINESS_DELAY_NS, TOLERANCE
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.controller import Controller
from orrery.machinery.time import go_duration

GROUP = "kubecontrollermanager.config.k8s.io"
# By the name of a controller: its section, and the setting for the number of its workers.
_WORKERS = {
    "cronjob": ("CronJobController", "ConcurrentCronJobSyncs"),
    "daemonset": ("DaemonSetController", "ConcurrentDaemonSetSyncs"),
    "deployment": ("DeploymentController", "ConcurrentDeploymentSyncs"),
    "endpoints": ("EndpointController", "ConcurrentEndpointSyncs"),
    "endpointslice": ("EndpointSliceController", "ConcurrentServiceEndpointSyncs"),
    "garbage-collector": ("GarbageCollectorController", "ConcurrentGCSyncs"),
    "horizontal-pod-autoscaler": ("HPAController", "ConcurrentHorizontalPodAutoscalerSyncs"),
    "job": ("JobController", "ConcurrentJobSyncs"),
    "namespace": ("NamespaceController", "ConcurrentNamespaceSyncs"),
    "replicaset": ("ReplicaSetController", "ConcurrentRSSyncs"),
    "replication": ("ReplicationController", "ConcurrentRCSyncs"),
    "resourcequota": ("ResourceQuotaController", "ConcurrentResourceQuotaSyncs"),
    "statefulset": ("StatefulSetController", "ConcurrentStatefulSetSyncs"),
    "ttl-after-finished": ("TTLAfterFinishedController", "ConcurrentTTLSyncs"),
}


def written_configuration(config: ControllerManagerConfig, kinds: Sequence[type[Controller]]) -> dict[str, Any]:
    """Each section by the name of its controller, as Go writes the type without JSON names."""
    sections: dict[str, dict[str, Any]] = {
        "Generic": {"LeaderElection": {
            "LeaderElect": True, "LeaseDuration": go_duration(LEASE_DURATION_NS),
            "RenewDeadline": go_duration(RENEW_DEADLINE_NS), "RetryPeriod": go_duration(RETRY_PERIOD_NS),
            "ResourceLock": "leases", "ResourceName": config.lease_name, "ResourceNamespace": config.lease_namespace,
        }},
        "KubeCloudShared": {
            "AllocateNodeCIDRs": bool(config.cluster_cidr), "ClusterCIDR": config.cluster_cidr,
            "NodeMonitorPeriod": go_duration(config.node_monitor_period_ns),
        },
        "CSRSigningController": {"ClusterSigningDuration": go_duration(config.cluster_signing_duration_ns)},
        "HPAController": {
            "HorizontalPodAutoscalerSyncPeriod": go_duration(PERIOD_NS),
            "HorizontalPodAutoscalerTolerance": TOLERANCE,
            "HorizontalPodAutoscalerCPUInitializationPeriod": go_duration(CPU_INITIALIZATION_NS),
            "HorizontalPodAutoscalerInitialReadinessDelay": go_duration(READINESS_DELAY_NS),
        },
        "NodeIPAMController": {"NodeCIDRMaskSize": config.node_cidr_mask_size},
        "NodeLifecycleController": {
            "NodeStartupGracePeriod": go_duration(config.node_startup_grace_period_ns),
            "NodeMonitorGracePeriod": go_duration(config.node_monitor_grace_period_ns),
        },
        "PodGCController": {"TerminatedPodGCThreshold": config.terminated_pod_gc_threshold},
    }
    for kind in kinds:
        if kind.name in _WORKERS:
            section, setting = _WORKERS[kind.name]
            sections.setdefault(section, {})[setting] = kind.workers
    return sections
