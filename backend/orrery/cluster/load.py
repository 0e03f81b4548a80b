"""Reading a cluster from a file: kubeadm's ``ClusterConfiguration``, Orrery's own ``Cluster``, or both in one file.

``Cluster`` says what kubeadm's document does not: which machines there are, how far apart, and what the registry has.
``keys`` describes each of its keys.
"""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path
from typing import Any

from orrery.cluster import audit_policies, encryption, kubelets, proxying, resource_managers, scheduling
from orrery.cluster.config import (
    MAX_CONTROL_PLANES,
    MAX_ETCD,
    MAX_STANDBY,
    MAX_WORKERS,
    MIN_OBJECTS,
    MIN_PODS,
    NETWORK_PLUGINS,
    BudgetConfig,
    CloudConfig,
    ClusterConfig,
    HostConfig,
    ImagesConfig,
    WorkerConfig,
    control_plane_hosts,
    default_config,
    etcd_hosts,
    standby_hosts,
    worker_hosts,
    worker_ip,
)
from orrery.cluster.document import ConfigError, Field, read_documents
from orrery.cluster.keys import check_keys
from orrery.cluster.kubeadm import (
    API_VERSIONS,
    BESIDE,
    KIND,
    apply_cluster_configuration,
)
from orrery.cluster.subnets import with_subnets
from orrery.images.apps.defined import MAX_DEFINITIONS, read_image
from orrery.images.catalogue import BUILT_IN
from orrery.kernel import MILLISECOND, SECOND
from orrery.machinery import quantity
from orrery.machinery.encoding.text import NotText, read_text
from orrery.machinery.workloads.runtimes import RUNTIMES

API_VERSION = "orrery.dev/v1"
_VERSIONS: dict[str, tuple[str, ...]] = {
    "Cluster": (API_VERSION,), KIND: API_VERSIONS, scheduling.KIND: (),  # () is checked with the rest of the document
    proxying.KIND: (proxying.API_VERSION,), kubelets.KIND: (kubelets.API_VERSION,),
    encryption.KIND: (encryption.API_VERSION,), audit_policies.KIND: (audit_policies.API_VERSION,),
}
EXAMPLES = Path(__file__).parent / "examples"


def load(path: Path) -> ClusterConfig:
    """The cluster in a file. Raises OSError, or ConfigError with the place and the remedy."""
    try:
        return parse(read_text(path), base=path.parent)
    except NotText as error:
        raise ConfigError(str(error)) from None


def parse(text: str, *, base: Path | None = None) -> ClusterConfig:
    """The cluster in a YAML text. ``base``: the folder from which it may name other files; None: it may not."""
    documents = read_documents(text)
    if not documents:
        raise ConfigError(f"the file is empty; write a {KIND} or a Cluster")
    by_kind: dict[str, Field] = {}
    beside = [document for document in documents if _is_beside(document)]
    for document in documents:
        if document in beside:
            continue
        kind = _kind_of(document)
        if kind in by_kind:
            raise document.error(f"a second {kind}; keep one of them")
        by_kind[kind] = document
    flags = [found for document in beside if (found := kubelets.kubelet_flags(document)) is not None]
    config = default_config().replace(warnings=tuple(
        f"line {document.line}: this {document.value['kind'].value} has no effect in the simulation"
        + (", except for its kubeletExtraArgs" if document.has("nodeRegistration") and flags else "")
        for document in beside
    ))
    if scheduling.KIND in by_kind:
        config = config.replace(scheduler=scheduling.checked_document(by_kind[scheduling.KIND]))
    if proxying.KIND in by_kind:
        config = config.replace(proxy=proxying.proxy_config(by_kind[proxying.KIND]))
    for each in (*([by_kind[kubelets.KIND]] if kubelets.KIND in by_kind else []), *flags):
        config = config.replace(kubelet={**config.kubelet, **kubelets.kubelet_settings(each)},
                                kubelet_document={**config.kubelet_document, **each.plain()})
    if "Cluster" in by_kind:
        config = _cluster(by_kind["Cluster"], config, base, alone=KIND not in by_kind)
    if audit_policies.KIND in by_kind:
        policy = audit_policies.audit_policy(by_kind[audit_policies.KIND])
        config = config.replace(audit=replace(config.audit, policy=policy))
    if KIND in by_kind:
        config = apply_cluster_configuration(by_kind[KIND], config, base)
    if encryption.KIND in by_kind:
        config = config.replace(encryption=encryption.encryption_rules(by_kind[encryption.KIND]))
    if proxying.KIND in by_kind:
        proxying.check_release(by_kind[proxying.KIND], config)
    kubelets.check_nodes(config)
    return checked(config)


def checked(config: ClusterConfig) -> ClusterConfig:
    """The configuration, if its hosts' names and addresses are all different; ConfigError if not."""
    names: dict[str, str] = {}
    hosts = [config.load_balancer, config.client, config.registry, *config.control_planes, *config.etcd]
    hosts += config.standby
    for host in [*hosts, *(HostConfig(worker.name, worker.ip) for worker in config.workers)]:
        for name in (host.name, host.ip, *host.aliases):
            if names.get(name, host.name) != host.name:
                raise ConfigError(f"{name} is used by the hosts {names[name]} and {host.name}; change one of them")
            if name in names and name == host.name:
                raise ConfigError(f"two hosts are called {name}; change one of them")
            names[name] = host.name
    return config


def _is_beside(document: Field) -> bool:
    """Whether kubeadm reads this document too, but nothing in it is simulated."""
    if not isinstance(document.value, dict):
        return False
    version, kind = (str(found.value) if (found := document.get(key)) else "" for key in ("apiVersion", "kind"))
    return version.partition("/")[0] in BESIDE and kind not in ("", KIND, kubelets.KIND)


def _kind_of(document: Field) -> str:
    version, kind = document.need("apiVersion", API_VERSION), document.need("kind", "Cluster")
    name = kind.text()
    if name not in _VERSIONS:
        raise kind.error(f"{kind.value} is not read here; a file may hold one of each: {', '.join(_VERSIONS)}")
    if _VERSIONS[name]:
        version.choice(*_VERSIONS[name])
    return name


def _cluster(document: Field, config: ClusterConfig, base: Path | None, *, alone: bool) -> ClusterConfig:
    check_keys(document)
    document.ignore("apiVersion", "kind")
    metadata = document.get("metadata")
    if metadata is not None:
        name = metadata.get("name")
        metadata.done()
        if name is not None:
            config = config.replace(name=name.title())
    control_planes, workers, etcd = (document.get(key) for key in ("controlPlanes", "workers", "etcd"))
    if control_planes is not None:
        config = config.replace(control_planes=_control_planes(control_planes))
    nodes = document.get("controlPlaneNodes")
    if nodes is not None:
        config = config.replace(control_plane_nodes=nodes.flag())
    if workers is not None:
        config = config.replace(workers=_workers(workers))
    if etcd is not None:
        config = _etcd(etcd, config)
    standby = document.get("standbyEtcd")
    if standby is not None:
        config = config.replace(standby=standby_hosts(standby.integer(0, MAX_STANDBY)))
    cloud = document.get("cloud")
    if cloud is not None:
        config = config.replace(cloud=_cloud(cloud))
    budget = document.get("budget")
    if budget is not None:
        config = config.replace(budget=_budget(budget))
    network, images, embedded = (document.get(key) for key in ("network", "images", "kubeadm"))
    if network is not None:
        config = _network(network, config)
    if images is not None:
        config = config.replace(images=_images(images))
    version, sealed = document.get("kubernetesVersion"), document.get("encryptionConfiguration")
    scheduler = document.get("scheduler")
    document.done()
    if scheduler is not None:
        config = scheduling.of_cluster(scheduler, config, base)
    if sealed is not None:
        config = config.replace(encryption=encryption.encryption_rules(sealed))
    if embedded is not None:
        if not alone:
            raise embedded.error(f"the file also contains a separate {KIND}; keep one of them")
        _kind_of(embedded)
        config = apply_cluster_configuration(embedded, config, base)
    if version is not None:
        config = config.replace(kubernetes_version=_full_version(version.text()))
    return config


def _full_version(text: str) -> str:
    """1.36 means v1.36.0."""
    found = re.fullmatch(r"v?(1\.[0-9]+)(\.[0-9]+)?", text)
    return f"v{found[1]}{found[2] or '.0'}" if found else text


def _control_planes(found: Field) -> tuple[HostConfig, ...]:
    if not isinstance(found.value, list):
        return control_plane_hosts(found.integer(1, MAX_CONTROL_PLANES))
    if not 1 <= len(found.list()) <= MAX_CONTROL_PLANES:
        raise found.error(f"a cluster has 1 to {MAX_CONTROL_PLANES} control planes, not {len(found.list())}")
    usual = control_plane_hosts(MAX_CONTROL_PLANES)
    hosts = []
    for item, default in zip(found.list(), usual, strict=False):
        name, ip = item.get("name"), item.get("ip")
        item.done()
        hosts.append(HostConfig(name.name() if name else default.name, ip.ip() if ip else default.ip))
    return tuple(hosts)


def _workers(found: Field) -> tuple[WorkerConfig, ...]:
    if not isinstance(found.value, list):
        return worker_hosts(found.integer(1, MAX_WORKERS))
    if not 1 <= len(found.list()) <= MAX_WORKERS:
        raise found.error(f"a cluster has 1 to {MAX_WORKERS} workers, not {len(found.list())}")
    return tuple(_worker(item, number) for number, item in enumerate(found.list(), start=1))


def _worker(item: Field, number: int) -> WorkerConfig:
    values: dict[str, Any] = {"name": f"worker-{number}", "ip": worker_ip(number)}
    name, ip, zone = item.get("name"), item.get("ip"), item.get("zone")
    if name is not None:
        values["name"] = name.name()
    if ip is not None:
        values["ip"] = ip.ip()
    if zone is not None:
        values["zone"] = zone.name()
    system = item.get("os")
    if system is not None:
        values["os"] = system.choice("linux", "windows")
    runtime = item.get("runtime")
    if runtime is not None:
        values["runtime"] = runtime.choice(*RUNTIMES)
    for key in ("cpu", "memory", "storage"):
        amount = item.get(key)
        if amount is not None:
            values[key] = amount.amount()
    labels, taints = item.get("labels"), item.get("taints")
    if labels is not None:
        values["labels"] = {key: label.text() for key, label in labels.items()}
    if taints is not None:
        values["taints"] = kubelets.taints_of(taints)
    kubelet = item.get("kubelet")
    if kubelet is not None:
        values["kubelet"] = kubelets.kubelet_settings(kubelet)
    values |= resource_managers.layout(item)
    item.done()
    return WorkerConfig(**values)


def _etcd(etcd: Field, config: ClusterConfig) -> ClusterConfig:
    external, reads = etcd.get("external"), etcd.get("reads")
    etcd.done()
    if reads is not None:
        lease_reads = reads.choice("quorum", "lease") == "lease"
        config = config.replace(etcd_flags=replace(config.etcd_flags, lease_reads=lease_reads))
    count = external.integer(1, MAX_ETCD) if external is not None else 0
    return config.replace(etcd=etcd_hosts([f"etcd{number}" for number in range(1, count + 1)]))


def _network(network: Field, config: ClusterConfig) -> ClusterConfig:
    latency = config.latency
    for key, attribute in (
        ("latency", "lan_ns"), ("jitter", "lan_jitter_ns"), ("registryLatency", "outside_ns"),
        ("registryJitter", "outside_jitter_ns"),
    ):
        span = network.get(key)
        if span is not None:
            latency = replace(latency, **{attribute: span.span_ns(0, 10 * SECOND)})
    if latency.lan_ns + latency.lan_jitter_ns > 100 * MILLISECOND:
        raise network.error("latency and jitter together must stay below 100ms, because etcd's election timeout is 1s")
    pods, services, plugin = network.get("podSubnet"), network.get("serviceSubnet"), network.get("plugin")
    if plugin is not None:
        config = config.replace(network_plugin=plugin.choice(*NETWORK_PLUGINS))
    config = with_subnets(config, pods, services)
    network.done()
    return config.replace(latency=latency)


def _budget(budget: Field) -> BudgetConfig:
    pods, objects = budget.get("pods"), budget.get("objects")
    budget.done()
    return BudgetConfig(
        pods.integer(MIN_PODS, 1_000_000) if pods is not None else 0,
        objects.integer(MIN_OBJECTS, 10_000_000) if objects is not None else 0,
    )


def _cloud(cloud: Field) -> CloudConfig:
    region = cloud.get("region")
    cloud.done()
    return CloudConfig() if region is None else CloudConfig(region=region.name())


def _images(images: Field) -> ImagesConfig:
    config = ImagesConfig()
    unknown, bandwidth, line = images.get("unknown"), images.get("bandwidth"), images.get("registryBandwidth")
    if unknown is not None:
        config = replace(config, unknown=unknown.choice("pull", "refuse") == "pull")
    if bandwidth is not None:
        config = replace(config, client_bytes_per_s=quantity.units(bandwidth.amount()))
    if line is not None:
        config = replace(config, line_bytes_per_s=quantity.units(line.amount()))
    logins = images.get("logins")
    if logins is not None:
        own_logins = tuple((registry, login.text()) for registry, login in logins.items())
        config = replace(config, logins=(*config.logins, *own_logins))
    catalogue = images.get("catalogue")
    if catalogue is not None:
        known = {each.name: each for each in BUILT_IN}
        defined = [each for item in catalogue.list() for each in read_image(item.need("name", "shop"), item, known)]
        if len(defined) > MAX_DEFINITIONS:
            raise catalogue.error(f"defines {len(defined)} images and tags; keep at most {MAX_DEFINITIONS}")
        config = replace(config, catalogue=tuple(defined))
    images.done()
    return config
