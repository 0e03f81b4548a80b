"""Reads kubeadm's ``ClusterConfiguration`` (v1beta2 to v1beta4).

It does not define machines: the default is three control planes and four workers, and a ``Cluster`` document can change
that. Fields for things that are not simulated (certificate files, image repositories) are checked but have no effect.
Where kubeadm only warns, this warns too.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path

from orrery.apiserver.background.coordinated_election import GATE as COORDINATED
from orrery.cluster import scheduling
from orrery.cluster.component_flags import with_api_server_flags, with_manager_flags
from orrery.cluster.config import (
    API_PORT,
    KUBERNETES_VERSION,
    YEAR_NS,
    ClusterConfig,
    HostConfig,
    default_config,
    etcd_hosts,
)
from orrery.cluster.document import Field
from orrery.cluster.etcd_flags import read_flags, with_current_names
from orrery.cluster.feature_flags import feature_flags
from orrery.cluster.flag_files import without_missing_files, without_own_flags
from orrery.cluster.named_files import FilesBeside
from orrery.cluster.subnets import with_subnets
from orrery.cluster.tls_flags import tls_flags
from orrery.kernel import MINUTE, Address
from orrery.machinery.digits import is_decimal
from orrery.machinery.etcd_ports import CLIENT_PORT

GROUP = "kubeadm.k8s.io"
API_VERSIONS = (f"{GROUP}/v1beta2", f"{GROUP}/v1beta3", f"{GROUP}/v1beta4")
KIND = "ClusterConfiguration"
BESIDE = (GROUP, "kubelet.config.k8s.io")  # kubeadm's files have their documents too

_VERSION = re.compile(r"v?1\.(\d+)\.(\d+)([-+][\w.+-]+)?")
_NEWEST = re.compile(r"(?:stable|latest)(?:-1(?:\.(\d+))?)?")
_ENDPOINT = re.compile(r"https?://([^:/]+):(\d+)/?")
_FLAG = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*")
_WITHOUT_EFFECT = ("certificatesDir", "imageRepository", "featureGates", "proxy", "encryptionAlgorithm",
                   "caCertificateValidityPeriod", "useHyperKubeImage")


def apply_cluster_configuration(
    document: Field, base: ClusterConfig | None = None, folder: Path | None = None
) -> ClusterConfig:
    """The cluster of the document, on the machines of ``base``; ``folder`` has the files that it names."""
    config = base or default_config()
    document.ignore("apiVersion", "kind")
    warnings = list(config.warnings)
    metadata = document.get("metadata")
    if metadata is not None:
        warnings.append(f'line {metadata.line}: strict decoding error: unknown field "metadata"')
        name = metadata.get("name")
        if name is not None:
            config = config.replace(name=name.title())
    cluster_name = document.get("clusterName")
    if cluster_name is not None:
        config = config.replace(name=cluster_name.title())
    version = document.get("kubernetesVersion")
    if version is not None:
        config = config.replace(kubernetes_version=_version(version))
    config = _endpoint(document, config)
    config = _etcd(document, config)
    config = _networking(document, config.replace(warnings=()))
    config = _components(document, config, folder)
    warnings += config.warnings
    validity = document.get("certificateValidityPeriod")
    if validity is not None:
        config = config.replace(certificate_validity_ns=validity.span_ns(10 * MINUTE, 10 * YEAR_NS))
    for name_without in _WITHOUT_EFFECT:
        document.get(name_without)
    document.done()
    return config.replace(warnings=tuple(warnings))


def _version(version: Field) -> str:
    text = version.text()
    newest = _NEWEST.fullmatch(text)
    if newest is not None:  # kubeadm asks a server which it is
        return f"v1.{newest[1]}.0" if newest[1] else KUBERNETES_VERSION
    if not _VERSION.fullmatch(text):
        raise version.error(f"{text!r} is not a Kubernetes version; for example, write v1.37.0")
    return text if text.startswith("v") else f"v{text}"


def _endpoint(document: Field, config: ClusterConfig) -> ClusterConfig:
    found = document.get("controlPlaneEndpoint")
    if found is None:
        return config
    host, _, port_text = found.text().partition(":")
    port = int(port_text) if is_decimal(port_text) else API_PORT if not port_text else 0
    if not host or not 0 < port < 65536:
        raise found.error(f"{found.value!r} is not an endpoint; for example, write k8s-api.example.com:6443")
    if any(host in (each.name, each.ip) for each in config.control_planes):
        raise found.error(
            f"{host} is a control plane, but in Orrery the endpoint is always a load balancer; give it a separate "
            f"name, such as k8s-api.example.com:6443"
        )
    balancer = config.load_balancer
    names = [alias for alias in (*balancer.aliases, host) if alias not in (balancer.name, balancer.ip)]
    return config.replace(
        endpoint=Address(host, port), load_balancer=replace(balancer, aliases=tuple(dict.fromkeys(names)))
    )


# -- etcd


def _etcd(document: Field, config: ClusterConfig) -> ClusterConfig:
    etcd = document.get("etcd")
    if etcd is None:
        return config
    local, external = etcd.get("local"), etcd.get("external")
    etcd.done()
    if local is not None and external is not None:
        raise etcd.error("local and external are mutually exclusive; keep one of them")
    if external is None:
        if local is not None:
            arguments = with_current_names(_arguments(local))
            config = config.replace(
                etcd_flags=read_flags(arguments, config.etcd_flags), extra_args=_more_args(config, "etcd", arguments)
            )
            local.ignore("dataDir", "imageRepository", "imageTag", "serverCertSANs", "peerCertSANs", "extraEnvs")
            local.done()
        return config.replace(etcd=())
    for name in ("caFile", "certFile", "keyFile"):
        file = external.get(name)
        if file is not None:
            file.text()
    listed = external.need("endpoints", "https://etcd1.example.com:2379")
    external.done()
    endpoints = listed.list()
    if not endpoints:
        raise listed.error("is empty; list an odd number of members")
    names = [_member(endpoint) for endpoint in endpoints]
    hosts = etcd_hosts([f"etcd{number}" if _is_ip(name) else name for number, name in enumerate(names, start=1)])
    hosts = tuple(replace(host, ip=name) if _is_ip(name) else host for host, name in zip(hosts, names, strict=True))
    shorts = [host.name for host in hosts]
    for endpoint, short in zip(endpoints, shorts, strict=True):
        if shorts.count(short) > 1 or any(short == host.name for host in config.control_planes):
            raise endpoint.error(f"two hosts would be called {short!r}; give each member a unique name")
    return config.replace(etcd=hosts)


def _member(endpoint: Field) -> str:
    match = _ENDPOINT.fullmatch(endpoint.text())
    if match is None:
        raise endpoint.error(
            f"{endpoint.value!r} is not an endpoint; for example, write https://etcd1.example.com:2379"
        )
    if int(match[2]) != CLIENT_PORT:
        raise endpoint.error(f"members listen on port {CLIENT_PORT}, not {match[2]}; write :{CLIENT_PORT}")
    return Field(match[1], endpoint.line, endpoint.path).name()


# -- networks


def _networking(document: Field, config: ClusterConfig) -> ClusterConfig:
    networking = document.get("networking")
    if networking is None:
        return config
    pods, services, domain = (networking.get(name) for name in ("podSubnet", "serviceSubnet", "dnsDomain"))
    networking.done()
    config = with_subnets(config, pods, services)
    if domain is not None:
        config = config.replace(dns_domain=domain.name())
    if IPv4Network(config.pod_subnet).overlaps(IPv4Network(config.service_subnet)):
        both = f"the Pod subnet {config.pod_subnet} and the Service subnet {config.service_subnet}"
        raise networking.error(f"{both} overlap; move one of them")
    return config


# -- components


def _components(document: Field, config: ClusterConfig, folder: Path | None) -> ClusterConfig:
    files = FilesBeside(folder)
    for field_name, component in (
        ("apiServer", "kube-apiserver"),
        ("controllerManager", "kube-controller-manager"),
        ("scheduler", "kube-scheduler"),
    ):
        section = document.get(field_name)
        if section is None:
            continue
        arguments, warnings = without_own_flags(_arguments(section))
        arguments, more = without_missing_files(arguments, files)
        config = config.replace(
            extra_args=_more_args(config, component, arguments), warnings=(*config.warnings, *warnings, *more)
        )
        address = arguments.get("bind-address")
        if address is not None and not _is_ip(address.text()) and address.text() != "::":
            raise address.error(f"{address.value!r} is not an IP address; write 0.0.0.0 for all addresses")
        if component != "kube-apiserver" and COORDINATED in feature_flags(arguments, frozenset()):
            config = config.replace(coordinated=config.coordinated | {component})
        if component == "kube-apiserver":
            if (sealed := arguments.get("encryption-provider-config")) is not None and not files.has(sealed):
                del arguments["encryption-provider-config"]  # its content may be a document of this file
            config = with_api_server_flags(_api_server(section, config), arguments, files)
        elif component == "kube-controller-manager":
            tls_flags(arguments, config.tls)
            config = with_manager_flags(config, arguments)
            if "cluster-signing-duration" in arguments:
                config = config.replace(kubelet_certificate_ns=config.signing_duration_ns)
        else:
            config = scheduling.with_config_file(arguments.get("config"), config, folder)
            config = scheduling.with_flags(config, arguments)
        section.ignore("extraVolumes", "extraEnvs")
        section.done()
    dns = document.get("dns")
    if dns is not None:
        disabled = dns.get("disabled")
        dns.ignore("type", "imageRepository", "imageTag")
        dns.done()
        config = config.replace(dns_installed=disabled is None or disabled.value is not True)
    return config


def _more_args(config: ClusterConfig, component: str, given: dict[str, Field]) -> dict[str, Mapping[str, str]]:
    mine = {**config.extra_args.get(component, {}), **{flag: value.text() for flag, value in given.items()}}
    return {**config.extra_args, component: mine}


def _arguments(section: Field) -> dict[str, Field]:
    """``extraArgs``: a mapping in v1beta3, a list of names and values in v1beta4."""
    found = section.get("extraArgs")
    if found is None:
        return {}
    result: dict[str, Field] = {}
    if isinstance(found.value, list):
        for item in found.list():
            name, value = item.need("name", "audit-log-path"), item.need("value", '"30"')
            item.done()
            if name.text() in result and name.text() == "oidc-required-claim":  # the last one alone would let more in
                raise name.error("can be given only once here")
            result[name.text()] = value
    else:
        result = dict(found.items())
    for flag, value in result.items():
        if not _FLAG.fullmatch(flag):
            raise value.error(f"{flag!r} is not a flag name; omit the leading dashes")
        value.text()
    return result


def _api_server(section: Field, config: ClusterConfig) -> ClusterConfig:
    section.get("timeoutForControlPlane")
    sans = section.get("certSANs")
    if sans is None:
        return config
    names = tuple(item.text() for item in sans.list())
    balancer = config.load_balancer
    for item in sans.list():
        if _is_ip(item.text()) and item.text() != balancer.ip:
            balancer = _moved(balancer, item, config)
            break
    return config.replace(cert_sans=names, load_balancer=balancer)


def _moved(balancer: HostConfig, san: Field, config: ClusterConfig) -> HostConfig:
    """An address among the certificate names is the control-plane endpoint's: the load balancer gets it, if it is
    free."""
    taken = [host.ip for host in (*config.control_planes, *config.etcd, config.client, config.registry)]
    taken += [worker.ip for worker in config.workers]
    return balancer if san.text() in taken else replace(balancer, ip=san.text())


def _is_ip(text: str) -> bool:
    try:
        IPv4Address(text)
    except ValueError:
        return False
    return True
