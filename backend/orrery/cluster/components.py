"""Makes the API server, the scheduler and the controller manager of what their manifests say."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from ipaddress import ip_network

from orrery.apiserver import ApiServer, ApiServerConfig
from orrery.apiserver.audit.auditor import STANDARD_OUTPUT
from orrery.apiserver.background.coordinated_election import GATE as COORDINATED
from orrery.client.component_server import ANYWHERE, CONTROLLER_MANAGER_PORT, SCHEDULER_PORT
from orrery.cluster import component_links as links
from orrery.cluster.access_flags import MODES
from orrery.cluster.cloud.manager import CLOUD_POLICY
from orrery.cluster.cluster import Cluster
from orrery.cluster.component_flags import with_api_server_flags, with_manager_flags
from orrery.cluster.component_start import ComponentStart
from orrery.cluster.config import API_PORT, NODE_MASK, default_config
from orrery.cluster.controller_flags import chosen_controllers
from orrery.cluster.feature_flags import feature_flags, other_gates
from orrery.cluster.joining import joining_objects
from orrery.cluster.program_flags import API_SERVER, StartFailure
from orrery.cluster.proxying import proxy_objects
from orrery.cluster.scheduling import scheduler_config
from orrery.cluster.uploads import DEFAULT_STORAGE_CLASS, KUBEADM_POLICY, coredns, kubeadm_config
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.manager import ControllerManager
from orrery.kernel import Process
from orrery.machinery.objects import Document
from orrery.machinery.resources import optional_kinds
from orrery.node.kubelet.volumes.flex_drivers import FlexDrivers
from orrery.node.policies.kindnetd import KINDNET_POLICY
from orrery.node.traffic.proxying import fetch_from_pod
from orrery.scheduler.component import Scheduler

_USUAL = default_config()
_WITHOUT_FLAGS = _USUAL.replace(admission=replace(_USUAL.admission, enabled=()))
_REQUIRED = {
    "etcd-servers": "--etcd-servers must be specified",
    "service-account-issuer": "service-account-issuer is a required flag",
    "service-account-signing-key-file":
        "--service-account-signing-key-file and --service-account-issuer are required flags",
    "service-account-key-file":
        "either `--service-account-key-file` or `--service-account-signing-endpoint` must be set",
}
_MAX_SERVICE_BITS = 20  # of an IPv4 range


def api_server(cluster: Cluster, process: Process, start: ComponentStart) -> ApiServer:
    config = cluster.config
    for flag, problem in _REQUIRED.items():
        if flag not in start.flags.texts:
            raise StartFailure(problem)
    modes = start.value("authorization-mode").split(",")
    if wrong := [mode for mode in modes if mode and mode not in MODES]:
        raise StartFailure(f'authorization-mode "{wrong[0]}" is not a valid mode')
    if start.value("oidc-required-claim").count("=") > 1 and not start.is_usual("oidc-required-claim"):
        raise StartFailure("more than one --oidc-required-claim is not simulated")
    read = with_api_server_flags(_WITHOUT_FLAGS, start.flags, start.files)
    _report_gates(start)
    networks = _networks(start, "service-cluster-ip-range") or "10.0.0.0/24"
    first = ip_network(networks.partition(",")[0])
    if first.version == 4 and 32 - first.prefixlen > _MAX_SERVICE_BITS and networks != config.service_subnets:
        raise StartFailure("specified --service-cluster-ip-range is too large; for 32-bit addresses, the mask must be "
                           f">= {32 - _MAX_SERVICE_BITS}")
    port, address = _port(start, API_PORT)
    if address not in (*ANYWHERE, process.host.ip) and start.is_usual("bind-address"):  # the cluster must boot
        start.ignore(f"--bind-address={address}")
        address = ANYWHERE[0]
    settings = ApiServerConfig(
        port=port, bind_address=address,
        advertise_address=start.value("advertise-address"), service_cidr=networks, version=start.tag,
        audit_log_path=_audit_log(start, read.audit.path), audit_log_bytes=read.audit.max_size_mib << 20,
        audit_log_backups=read.audit.max_backups, audit_log_days=read.audit.max_age_days,
        audit_policy=read.audit.policy, encryption=read.encryption, admission=read.admission, egress=read.egress,
        access=read.access if any(modes) else replace(read.access, modes=("AlwaysAllow",)),
        features=read.features, versions=read.api_versions, requests_in_flight=read.requests_in_flight, tls=read.tls,
        arguments=start.words, certificate=links.certificate(start, "tls-cert-file", "tls-private-key-file"),
        kubelet_certificate=links.certificate(start, "kubelet-client-certificate", "kubelet-client-key"),
        proxy_certificate=links.certificate(start, "proxy-client-cert-file", "proxy-client-key-file"),
        etcd_endpoints=links.etcd_endpoints(config, start),
        node_labels=cluster.node_labels,
        pod_budget=config.pod_budget, object_budget=config.object_budget,
        uploads=_uploads(cluster) if cluster.booted_ns is None else (),
        restored=config.objects if cluster.booted_ns is None else (), calls_endpoints=config.is_managed,
    )
    return ApiServer(process, settings, fetch=partial(fetch_from_pod, cluster.pods))


def _uploads(cluster: Cluster) -> tuple[Document, ...]:
    """These objects are created only once: users may delete them."""
    config = cluster.config
    return (
        *KUBEADM_POLICY, *(KINDNET_POLICY if config.network_plugin == "kindnet" else ()), kubeadm_config(config),
        *proxy_objects(config), *(() if config.is_managed else (DEFAULT_STORAGE_CLASS,)),
        *(CLOUD_POLICY if config.cloud is not None else ()),
        *coredns(config), *joining_objects(cluster.kernel, config),
    )


def _audit_log(start: ComponentStart, path: str) -> str:
    """Without the flag, the log is at its usual place on the host."""
    if path == STANDARD_OUTPUT or not start.value("audit-log-path"):
        return path
    if start.files.is_folder(path):
        raise StartFailure(f"ensureLogFile: open {path}: is a directory")
    if (outside := start.files.writable(path)) != start.files.host_path(path):
        start.process.log(f"[orrery] No hostPath volume covers {path}: the audit log stays in the container", "warning")
    return outside


def scheduler(cluster: Cluster, process: Process, start: ComponentStart) -> Scheduler:
    settings = scheduler_config(start.flags, start.files, start.tag, cluster.config.scheduler_plugins)
    gates, (port, address) = feature_flags(start.flags, frozenset()), _port(start, SCHEDULER_PORT)
    _report_gates(start)
    settings = replace(settings, coordinated_election=COORDINATED in gates, feature_gates=gates)
    part = Scheduler(process, links.api_client(start), settings)
    part.server.listen(port, address)
    return part


def controller_manager(cluster: Cluster, process: Process, start: ComponentStart) -> ControllerManager:
    read, node = with_manager_flags(_WITHOUT_FLAGS, start.flags), cluster.pods.nodes.get(process.host.name)
    server = cluster.parts.get(f"{process.host.name}/{API_SERVER}")
    versions = server.config.versions if isinstance(server, ApiServer) else cluster.config.api_versions
    pods = _networks(start, "cluster-cidr")
    settings = ControllerManagerConfig(
        coordinated_election=COORDINATED in feature_flags(start.flags, frozenset()),
        optional_kinds=optional_kinds(versions)[:1], version=start.tag,
        node_monitor_period_ns=read.node_monitor_period_ns,
        node_monitor_grace_period_ns=read.node_monitor_grace_period_ns,
        cluster_cidr=pods if start.value("allocate-node-cidrs") == "true" else "", node_cidr_mask_size=NODE_MASK,
        service_cidr=_networks(start, "service-cluster-ip-range"), cluster_signing_duration_ns=read.signing_duration_ns,
        terminated_pod_gc_threshold=read.terminated_pod_gc_threshold,
        flex_drivers=None if node is None else partial(FlexDrivers, machine=node.machine),
    )
    _report_gates(start)
    kinds, (port, address) = chosen_controllers(start), _port(start, CONTROLLER_MANAGER_PORT)
    part = ControllerManager(process, links.api_client(start), settings, kinds)
    part.server.listen(port, address)
    return part


def _report_gates(start: ComponentStart) -> None:
    if gates := other_gates(start.flags):
        listed = ",".join(gates)[:1000]
        start.ignore(f"--feature-gates={listed}", f"These feature gates are unknown or not simulated: {listed}")


def _networks(start: ComponentStart, flag: str) -> str:
    """One for each IP family, with a comma."""
    networks = []
    for text in filter(None, start.value(flag).split(",")):
        try:
            networks.append(ip_network(text if "/" in text else "", strict=False))
        except ValueError:
            raise StartFailure(f"--{flag} is not valid: invalid CIDR address: {text}") from None
    if len({each.version for each in networks}) < len(networks):
        raise StartFailure(f"--{flag} must not contain more than one entry of each IP family")
    if not start.is_usual(flag) and any(each.num_addresses < (1 << 32 - NODE_MASK) for each in networks):
        raise StartFailure(f"--{flag} with a network smaller than /{NODE_MASK} is not simulated")
    return ",".join(map(str, networks))


def _port(start: ComponentStart, default: int) -> tuple[int, str]:
    """The port and the address at which the component listens."""
    port, address = int(start.value("secure-port", str(default))), start.value("bind-address", ANYWHERE[0])
    host, failed = start.process.host, f"failed to create listener: failed to listen on {address}:{port}: listen tcp"
    if not 0 < port < 65536:
        raise StartFailure(f"--secure-port {port} must be between 1 and 65535, inclusive")
    if not (address in (*ANYWHERE, *host.ips) or address.startswith("127.") or start.is_usual("bind-address")):
        raise StartFailure(f"{failed} {address}:{port}: bind: cannot assign requested address")
    if port in host.listeners:
        raise StartFailure(f"{failed} {address}:{port}: bind: address already in use")
    return port, address
