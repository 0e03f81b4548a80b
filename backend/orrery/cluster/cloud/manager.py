"""cloud-controller-manager: runs the controllers that need the cloud's API; of several instances, the leader does."""

from __future__ import annotations

from typing import Any

from orrery.client import ApiClient
from orrery.cluster.cloud.nodes import CloudNodeController, CloudNodeLifecycleController
from orrery.cluster.cloud.provider import PROCESS, Cloud
from orrery.cluster.cloud.routes import RouteController
from orrery.cluster.cloud.services import ServiceController
from orrery.cluster.cluster import Cluster
from orrery.cluster.config import API_PORT, YEAR_NS, CloudConfig, ClusterConfig
from orrery.cluster.kubeconfig import client_certificate
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.manager import ControllerManager
from orrery.images.building import anywhere
from orrery.kernel import Address, Fatal, Process
from orrery.machinery.pki.x509 import CertificateSubject
from orrery.machinery.policies.rbac import GROUP
from orrery.userland.container_image import ContainerImage, Executable
from orrery.userland.program import Launch

NAME = "cloud-controller-manager"
USER = f"system:{NAME}"
PROVIDER = "orrery"  # the simulated cloud's name in --cloud-provider

CLOUD_POLICY: tuple[dict[str, Any], ...] = (
    {
        "apiVersion": f"{GROUP}/v1", "kind": "ClusterRole", "metadata": {"name": USER},
        "rules": [
            {"apiGroups": [""], "resources": ["events"], "verbs": ["create", "patch", "update"]},
            {"apiGroups": [""], "resources": ["nodes", "services"], "verbs": ["*"]},
            {"apiGroups": [""], "resources": ["nodes/status", "services/status"], "verbs": ["patch", "update"]},
            {"apiGroups": ["coordination.k8s.io"], "resources": ["leases"], "verbs": ["create", "get", "update"]},
        ],
    },
    {
        # Not named after its role: manifests that install a manager create a binding of that name.
        "apiVersion": f"{GROUP}/v1", "kind": "ClusterRoleBinding", "metadata": {"name": f"orrery:{NAME}"},
        "roleRef": {"apiGroup": GROUP, "kind": "ClusterRole", "name": USER},
        "subjects": [{"apiGroup": GROUP, "kind": "User", "name": USER}],
    },
)
"""What it may do."""

_CONTROLLERS = (CloudNodeController, CloudNodeLifecycleController, ServiceController, RouteController)


def add_cloud(cluster: Cluster, settings: CloudConfig) -> None:
    """Adds the cloud's API, and a cloud-controller-manager to each control plane."""
    cloud, hosts = Cloud(cluster.config, settings, cluster.pods), cluster.kernel.hosts
    cluster.cloud = cloud
    hosts[settings.host.name].add_process(PROCESS, cloud.run)

    async def main(process: Process) -> None:
        api = ApiClient(process, Address(process.host.name, API_PORT), user=USER, user_agent=NAME)
        # kubeadm does not renew it, so it does not have kubeadm's lifetime.
        api.certificate, _ = client_certificate(process.kernel, YEAR_NS, CertificateSubject(USER))
        manager = ControllerManager(process, api, ControllerManagerConfig(lease_name=NAME), _CONTROLLERS)
        cluster.parts[process.id] = manager
        await manager.run()

    for host in cluster.config.control_planes:
        hosts[host.name].add_process(NAME, main)


def manager_image(config: ClusterConfig) -> ContainerImage:
    """cloud-controller-manager as a program in a container. It has the permissions of its Pod's ServiceAccount, and
    joins the election of those on the control planes."""

    async def main(process: Process, launch: Launch) -> int:
        provider, failed = launch.flag("cloud-provider"), "Cloud provider could not be initialized"
        if not provider:
            raise Fatal("--cloud-provider cannot be empty")
        if provider != PROVIDER:
            raise Fatal(f'{failed}: unknown cloud provider "{provider}"')
        if config.cloud is None:
            raise Fatal(f'{failed}: could not init cloud provider "{provider}": this machine is not in a cloud')
        api = launch.client(process, NAME)
        await ControllerManager(process, api, ControllerManagerConfig(lease_name=NAME), _CONTROLLERS).run()
        return 1  # its lease was lost

    return anywhere(NAME, executable=Executable(NAME, main, (10258,)))
