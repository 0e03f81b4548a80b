"""All controllers of the manager, one line each, in the order in which they start."""

from __future__ import annotations

from orrery.controllers.api.policy_status import PolicyStatusController
from orrery.controllers.api.resource_quota import ResourceQuotaController
from orrery.controllers.api.storage_migration import StorageMigrationController
from orrery.controllers.autoscaling.horizontal_pod_autoscaler import HorizontalPodAutoscalerController
from orrery.controllers.controller import Controller
from orrery.controllers.garbage.garbage_collector import GarbageCollector
from orrery.controllers.garbage.namespace import NamespaceController
from orrery.controllers.garbage.pod_gc import PodGarbageCollector
from orrery.controllers.identity.account_secrets import AccountSecrets
from orrery.controllers.identity.bootstrap_signer import BootstrapSigner
from orrery.controllers.identity.certificate_approval import CertificateApprover, CertificateCleaner
from orrery.controllers.identity.certificates import CertificateSigner
from orrery.controllers.identity.clusterrole_aggregation import ClusterRoleAggregationController
from orrery.controllers.identity.pod_certificates import PodCertificateCleaner
from orrery.controllers.identity.root_ca import RootCaPublisher
from orrery.controllers.identity.serviceaccount import ServiceAccountController
from orrery.controllers.identity.token_cleaner import TokenCleaner
from orrery.controllers.network.endpoints import EndpointsController
from orrery.controllers.network.endpointslice import EndpointSliceController
from orrery.controllers.network.endpointslice_mirroring import EndpointSliceMirroringController
from orrery.controllers.nodes.device_taint_eviction import DeviceTaintEvictionController
from orrery.controllers.nodes.node_ipam import NodeIpamController
from orrery.controllers.nodes.node_lifecycle import NodeLifecycleController
from orrery.controllers.nodes.node_ttl import NodeTtlController
from orrery.controllers.nodes.resource_claims import ResourceClaimController
from orrery.controllers.nodes.taint_eviction import TaintEvictionController
from orrery.controllers.storage.attach_detach import AttachDetachController
from orrery.controllers.storage.ephemeral_volumes import EphemeralVolumeController
from orrery.controllers.storage.persistent_volumes import PersistentVolumeBinder
from orrery.controllers.storage.volume_expansion import VolumeExpansionController
from orrery.controllers.storage.volume_protection import VolumeProtection
from orrery.controllers.workloads.cronjob import CronJobController
from orrery.controllers.workloads.daemonset import DaemonSetController
from orrery.controllers.workloads.deployment import DeploymentController
from orrery.controllers.workloads.disruption import DisruptionController
from orrery.controllers.workloads.job import JobController
from orrery.controllers.workloads.replicaset import ReplicaSetController, ReplicationController
from orrery.controllers.workloads.statefulset import StatefulSetController
from orrery.controllers.workloads.ttl_after_finished import TtlAfterFinishedController

CONTROLLERS: tuple[type[Controller], ...] = (
    DeploymentController,
    ReplicaSetController,
    ReplicationController,
    DaemonSetController,
    StatefulSetController,
    JobController,
    CronJobController,
    TtlAfterFinishedController,
    HorizontalPodAutoscalerController,
    EndpointsController,
    EndpointSliceController,
    EndpointSliceMirroringController,
    NamespaceController,
    ResourceQuotaController,
    ServiceAccountController,
    AccountSecrets,
    TokenCleaner,
    BootstrapSigner,
    RootCaPublisher,
    ClusterRoleAggregationController,
    CertificateApprover,
    CertificateSigner,
    CertificateCleaner,
    NodeIpamController,
    NodeLifecycleController,
    NodeTtlController,
    TaintEvictionController,
    DeviceTaintEvictionController,
    DisruptionController,
    PersistentVolumeBinder,
    AttachDetachController,
    EphemeralVolumeController,
    ResourceClaimController,
    VolumeProtection,
    PodGarbageCollector,
    GarbageCollector,
    PolicyStatusController,
    StorageMigrationController,
    PodCertificateCleaner,
    VolumeExpansionController,
)
