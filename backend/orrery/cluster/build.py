"""Builds a cluster from its configuration: the hosts, then their processes, from etcd upwards.

Connections are as kubeadm sets them up: scheduler and controller manager use the API server of their own host;
kubelets, kube-proxies and people go through the load balancer. An API server uses only the etcd member of its own host;
with external etcd, any member.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial

from orrery.apiserver import ApiServer
from orrery.client import ApiClient
from orrery.cluster import program_flags
from orrery.cluster.cloud.manager import add_cloud, manager_image
from orrery.cluster.cloud.nodes import UNINITIALIZED
from orrery.cluster.cluster import Cluster, Component
from orrery.cluster.component_start import add_component
from orrery.cluster.components import api_server, controller_manager, scheduler
from orrery.cluster.config import API_PORT, ClusterConfig, HostConfig, WorkerConfig
from orrery.cluster.etcd_start import etcd_member
from orrery.cluster.feature_flags import gates_in
from orrery.cluster.kubeconfig import ADMIN_PATH, KUBECONFIG_PATH, client_certificate, kubeconfig
from orrery.cluster.kubelet_setup import KubeletSetup, kubelet_client
from orrery.cluster.kubelets import configured, machine_of, settings_for
from orrery.cluster.loadbalancer import LoadBalancer
from orrery.cluster.mounted_files import FilesOfHost
from orrery.cluster.new_workers import PodSubnets
from orrery.cluster.packages import add_repository
from orrery.cluster.program_flags import API_SERVER, CONTROLLER_MANAGER, SCHEDULER
from orrery.cluster.proxying import proxy_image
from orrery.cluster.static_pods import CONTROL_PLANE_LABELS, manifest_text, static_pods
from orrery.images.addons.kube_proxy import ProxyProcess
from orrery.images.addons.scheduler import SchedulerBuild
from orrery.images.apps.calls import call_services
from orrery.images.apps.databases.protocol import COMMAND
from orrery.images.apps.defined import DefinedImages
from orrery.images.catalogue import BUILT_IN, Catalogue
from orrery.kernel import Address, Host, Kernel, LinkProfile, Process
from orrery.machinery.objects import node_name_of
from orrery.machinery.pki.x509 import CertificateSubject
from orrery.machinery.workloads.image_references import parse_reference
from orrery.machinery.workloads.runtimes import CONTAINERD, RUNTIMES, RuntimeKind
from orrery.node.containerd.component_pods import ComponentPod
from orrery.node.containerd.host_root import CONFIGURATION
from orrery.node.containerd.machine import Machine
from orrery.node.containerd.service import Containerd
from orrery.node.containerd.store import install_image
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.kubelet import Kubelet
from orrery.node.kubelet.manifests.manifest_file import static_pod
from orrery.node.kubelet.manifests.static_pods import StaticPod
from orrery.node.kubelet.registration.client_certificate import FILE as CERTIFICATE_FILE
from orrery.node.kubelet.view import all_containers
from orrery.node.policies.kindnetd import Kindnetd
from orrery.node.proxy import KubeProxy
from orrery.node.proxy.command_line import ProxySettings
from orrery.node.proxy.config import KERNELSPACE
from orrery.node.registry import ImageRegistry, RegistryConfig
from orrery.node.traffic.access import NetworkAccess
from orrery.node.traffic.query import query
from orrery.userland.http import CALLS

LOAD_BALANCER = "load-balancer"

_KUBECONFIGS = {
    SCHEDULER: "/etc/kubernetes/scheduler.conf", CONTROLLER_MANAGER: "/etc/kubernetes/controller-manager.conf",
}
_ZONE = "topology.kubernetes.io/zone"
_SYSTEM_ACCOUNTS = "system:serviceaccounts:kube-system"


def build(kernel: Kernel, config: ClusterConfig) -> Cluster:
    """Create the cluster's hosts and processes. ``boot`` then runs the kernel until the cluster is ready."""
    _add_hosts(kernel, config)
    images = (*BUILT_IN, manager_image(config))
    catalogue = Catalogue(
        images, DefinedImages(config.images.catalogue), unknown=config.images.unknown, assumed=config.images.assumed
    )
    cluster = Cluster(kernel, config, catalogue)
    registry = _add_registry(cluster)
    members = [member.name for member in config.etcd_hosts]
    pods = {host.name: {pod.component: pod for pod in static_pods(config, host)} for host in config.control_planes}
    for host in config.etcd:
        _add(cluster, host.name, "etcd", lambda process: etcd_member(cluster, process, members))
    for host in () if config.etcd else config.control_planes:
        add_component(cluster, host.name, pods[host.name]["etcd"],
                      lambda process, start: etcd_member(cluster, process, members, start))
    others = [member.name for member in config.standby]
    for host in config.standby:
        _add(cluster, host.name, "etcd", lambda process: etcd_member(cluster, process, others))
    for host in config.control_planes:
        _add_control_plane(cluster, host, pods[host.name])
    backends = [Address(host.name, API_PORT) for host in config.control_planes]
    if config.cloud is not None:
        add_cloud(cluster, config.cloud)
    _add(cluster, config.load_balancer.name, LOAD_BALANCER,
         lambda process: LoadBalancer(process, config.endpoint.port, backends))
    ipv6 = config.ipv6_pod_cidrs()
    if config.control_plane_nodes:
        for host, pod_cidr in zip(config.control_planes, config.control_plane_cidrs(), strict=True):
            subnets = PodSubnets(pod_cidr, ipv6.get(host.name, "") if pod_cidr else "")
            _add_control_plane_node(cluster, host, subnets, registry, pods[host.name])
    for worker, pod_cidr in zip(config.workers, config.pod_cidrs(), strict=True):
        _add_worker(cluster, worker, PodSubnets(pod_cidr, ipv6.get(worker.name, "")), registry)
    _install_images(cluster)
    if config.is_managed:
        cluster.pods.routers.update(dict.fromkeys(host.name for host in config.control_planes))
    kernel.hosts[config.client.name].add_process("kubectl", lambda process: process.event().wait())
    admin = kubeconfig(kernel, config)
    kernel.hosts[config.client.name].disk.install(KUBECONFIG_PATH, admin)
    for host in config.control_planes:
        kernel.hosts[host.name].disk.install(ADMIN_PATH, admin)
    return cluster


def _add(
    cluster: Cluster, host: str, name: str, make: Callable[[Process], Component], *, start: bool = True
) -> Process:
    async def main(process: Process) -> None:
        part = cluster.parts[process.id] = make(process)
        await part.run()

    return cluster.kernel.hosts[host].add_process(name, main, start=start)


def join_etcd(cluster: Cluster, host: HostConfig) -> Process:
    """Add a host with etcd that joins the existing cluster (--initial-cluster-state existing). It retries until the
    cluster knows it (`etcdctl member add`)."""
    added = _add_host(cluster.kernel, host, "etcd")
    added.announce()
    members = [*(member.name for member in cluster.config.etcd_hosts), host.name]
    process = _add(cluster, host.name, "etcd",
                   lambda process: etcd_member(cluster, process, members), start=False)
    process.start()
    return process


def join_worker(cluster: Cluster, worker: WorkerConfig, subnets: PodSubnets, ip6: str = "") -> None:
    """Add a worker to a cluster that runs."""
    kernel, config = cluster.kernel, cluster.config
    host = kernel.add_host(worker.name, ip=worker.ip, role="worker")
    if ip6:
        host.add_ipv6(ip6)
    host.announce()
    add_repository(config, host)
    outside = LinkProfile(config.latency.outside_ns, config.latency.outside_jitter_ns)
    kernel.network.set_profile(worker.name, config.registry.name, outside)
    cluster.joined[worker.name] = worker
    cluster.pods.remove(subnets.reused_from)
    _add_worker(cluster, worker, subnets, _registry_of(config))


def _install_images(cluster: Cluster) -> None:
    """A node has the images of the Pods that it runs from the start."""
    for pod in cluster.config.objects:
        node = cluster.pods.nodes.get(node_name_of(pod)) if pod["kind"] == "Pod" else None
        for container in all_containers(dict(pod)) if node is not None else ():
            with suppress(ValueError):  # the kubelet tells about a wrong reference
                reference = parse_reference(container.get("image", ""))
                assert node is not None
                for each in (parse_reference(cluster.images.sandbox), reference):
                    install_image(node.host.disk, each, cluster.images.find(each).size_bytes)


def _add_hosts(kernel: Kernel, config: ClusterConfig) -> None:
    latency = config.latency
    kernel.network.default_profile = LinkProfile(latency.lan_ns, latency.lan_jitter_ns)
    _add_host(kernel, config.client, "client")
    _add_host(kernel, config.load_balancer, "load-balancer")
    for host in config.control_planes:
        _add_host(kernel, host, "control-plane")
    for host in config.etcd:
        _add_host(kernel, host, "etcd")
    for host in config.standby:
        _add_host(kernel, host, "etcd")
    for worker in config.workers:
        kernel.add_host(worker.name, ip=worker.ip, role="worker")
    _add_host(kernel, config.registry, "outside")
    if config.cloud is not None:
        _add_host(kernel, config.cloud.host, "outside")
    for name in (config.client.name, *config.node_names):
        add_repository(config, kernel.hosts[name])
    for each in kernel.hosts.values():
        if each.role != "outside" and (ip6 := config.machine_ipv6(each.ip)):
            each.add_ipv6(ip6)
    outside = LinkProfile(latency.outside_ns, latency.outside_jitter_ns)
    for name in config.node_names:
        kernel.network.set_profile(name, config.registry.name, outside)


def _add_host(kernel: Kernel, host: HostConfig, role: str) -> Host:
    added = kernel.add_host(host.name, ip=host.ip, role=role)
    for alias in host.aliases:
        kernel.network.alias(alias, host.name)
    return added


def _registry_of(config: ClusterConfig) -> RegistryConfig:
    images = config.images
    return RegistryConfig(
        host=config.registry.name, logins=images.logins,
        line_bytes_per_s=images.line_bytes_per_s, client_bytes_per_s=images.client_bytes_per_s,
    )


def _add_registry(cluster: Cluster) -> RegistryConfig:
    registry = _registry_of(cluster.config)
    _add(cluster, registry.host, "registry", lambda process: ImageRegistry(process, cluster.images, registry))
    return registry


def _add_control_plane(cluster: Cluster, host: HostConfig, pods: Mapping[str, StaticPod]) -> None:
    config, disk = cluster.config, cluster.kernel.hosts[host.name].disk
    for component, file in _KUBECONFIGS.items():
        subject = CertificateSubject(f"system:{component}")
        disk.install(file, kubeconfig(cluster.kernel, config, subject, Address(host.name, API_PORT)))
    for pod in pods.values():
        for path, text in pod.files:
            disk.install(path, text.encode(errors="replace"))

    def file_changed(path: str) -> None:
        part = cluster.parts.get(f"{host.name}/{API_SERVER}")
        if isinstance(part, ApiServer) and part.process.alive:
            part.static_manifests.file_changed(path)

    for prefix in (f"{CONFIGURATION}/", *(folder.prefix for folder in config.admission.manifest_folders.values())):
        disk.watch(prefix, file_changed)
    for name, make in ((API_SERVER, api_server), (SCHEDULER, scheduler), (CONTROLLER_MANAGER, controller_manager)):
        add_component(cluster, host.name, pods[name], partial(make, cluster))


def _add_control_plane_node(
    cluster: Cluster, host: HostConfig, subnets: PodSubnets, registry: RegistryConfig, pods: Mapping[str, StaticPod]
) -> None:
    """A control plane is a Node with a taint, and its components are static Pods."""
    config = cluster.config
    kubelet_config = KubeletConfig(
        node_name=host.name, pod_cidr=subnets.ipv4, labels=dict.fromkeys(CONTROL_PLANE_LABELS, ""),
        taints=({"key": CONTROL_PLANE_LABELS[0], "effect": "NoSchedule"},), version=config.kubernetes_version,
        dns=config.dns, pod_cidr_ipv6=subnets.ipv6,
    )
    _add_node(cluster, kubelet_config, registry)
    machine = cluster.pods.nodes[host.name].machine
    files = FilesOfHost(config, machine.host, machine)
    for name, pod in pods.items():
        text = manifest_text(pod).encode()
        machine.host.disk.install(pod.path, text)
        component = ComponentPod(machine.host.processes[name], machine.logs, files.mount_problem)
        component.assign(static_pod(text, pod.path, host.name))
        component.obstacle = None  # kubeadm has started it already
        machine.components[name] = component


def _add_worker(cluster: Cluster, worker: WorkerConfig, subnets: PodSubnets, registry: RegistryConfig) -> None:
    zone = {_ZONE: worker.zone} if worker.zone and cluster.config.cloud is None else {}
    kubelet_config = KubeletConfig(
        node_name=worker.name, pod_cidr=subnets.ipv4, pod_cidr_ipv6=subnets.ipv6,
        labels={**zone, **worker.labels}, taints=worker.taints, version=cluster.config.kubernetes_version,
        os=worker.os, dns=cluster.config.dns, runtime_version=RUNTIMES[worker.runtime].reported,
    )
    _add_node(cluster, machine_of(worker, kubelet_config), registry, runtime=RUNTIMES[worker.runtime])


def _add_node(
    cluster: Cluster, kubelet_config: KubeletConfig, registry: RegistryConfig, runtime: RuntimeKind = CONTAINERD
) -> None:
    """The processes of a Node: container runtime, kubelet, kube-proxy, and the network plugin's."""
    if cluster.config.cloud is not None:  # as with kubelet --cloud-provider=external
        kubelet_config = replace(kubelet_config, taints=(*kubelet_config.taints, UNINITIALIZED))
    config, name, pod_cidr = cluster.config, kubelet_config.node_name, kubelet_config.pod_cidr
    pod_cidr_ipv6 = kubelet_config.pod_cidr_ipv6
    cluster.node_labels.update((name, key) for key in kubelet_config.labels)
    bare = replace(kubelet_config, runtime_endpoint=runtime.endpoint)
    kubelet_config = configured(bare, settings_for(config.replace(workers=cluster.workers), name))
    machine = Machine(cluster.kernel.hosts[name], cluster.images)
    setup = KubeletSetup(config, machine, bare, kubelet_config) if kubelet_config.os == "linux" else None
    cluster.pods.overlay = config.network_plugin == "flannel"
    machine.hardware = kubelet_config.hardware
    machine.system = kubelet_config.os
    machine.pod_cidr_ipv6 = pod_cidr_ipv6
    machine.network_storage = cluster.network_storage
    flags_in = partial(program_flags.read_command, program_flags.SCHEDULER)
    built = SchedulerBuild(config.kubernetes_version, config.scheduler_plugins, gates_in, flags_in)
    machine.parts.add(config.endpoint, cluster.pods, built)
    machine.commands[COMMAND] = query(cluster.pods)
    machine.commands[CALLS] = call_services
    machine.network_stack = partial(NetworkAccess, cluster.pods, machine.host)
    node = cluster.pods.add(machine, pod_cidr)

    subject = CertificateSubject(f"system:node:{name}", ("system:nodes",))
    certificate, key = client_certificate(cluster.kernel, config.kubelet_certificate_ns, subject)
    machine.host.disk.install(CERTIFICATE_FILE, (certificate + key).encode())

    def kubelet(process: Process) -> Kubelet:
        api, settings = setup.launch(process) if setup else (kubelet_client(process, config.endpoint), kubelet_config)
        return Kubelet(process, api, machine, settings)

    mode = config.proxy.mode if kubelet_config.os == "linux" else KERNELSPACE
    proxy_settings = replace(
        config.proxy, mode=mode, cluster_cidr=config.pod_subnet, service_cidr=config.service_subnet,
        cluster_cidr_ipv6=config.pod_subnet_ipv6, service_cidr_ipv6=config.service_subnet_ipv6,
        version=config.kubernetes_version,
    )

    def client(process: Process, account: str) -> ApiClient:
        user, groups = f"system:serviceaccount:kube-system:{account}", ("system:serviceaccounts", _SYSTEM_ACCOUNTS)
        return ApiClient(process, config.endpoint, user=user, groups=groups, user_agent=process.name)

    def proxy(process: Process, api: ApiClient, read: ProxySettings) -> KubeProxy:
        part = KubeProxy(process, api, read.node_name, node.netfilter, read.config, node.netfilter6)
        cluster.parts[process.id] = part
        return part

    def plugin(process: Process) -> Kindnetd:
        machine.cni.restore()
        node.plugin = Kindnetd(process, client(process, "kindnet"))
        return node.plugin

    _add(cluster, name, runtime.process,
         lambda process: Containerd(process, machine, pod_cidr=pod_cidr, registry=registry, kind=runtime))
    _add(cluster, name, "kubelet", kubelet)
    if setup is not None:
        machine.parts.add(setup, setup.systemd)
        machine.cni.install(config.network_plugin, [cidr for cidr in (pod_cidr, pod_cidr_ipv6) if cidr])
        for service in (runtime.process, "kubelet"):
            setup.systemd.manage(machine.host.processes[service])
    machine.parts.add(ProxyProcess(machine, ProxySettings(proxy_settings, config.endpoint, name), proxy))
    if config.has_proxy_pods and kubelet_config.os == "linux":
        for image in (cluster.images.sandbox, proxy_image(config)):
            install_image(machine.host.disk, parse_reference(image), machine.image(image).size_bytes)
    if config.network_plugin == "kindnet":
        _add(cluster, name, "kindnetd", plugin)
