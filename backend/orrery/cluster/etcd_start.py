"""Makes an etcd member at each start of its process: from its manifest on a control plane, else from the cluster's
configuration. All functions raise StartFailure or ConfigError."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import partial
from ipaddress import ip_address

from orrery.cluster import pki_files
from orrery.cluster.cluster import Cluster
from orrery.cluster.component_links import certificate
from orrery.cluster.component_start import ComponentStart
from orrery.cluster.etcd_flags import TUNING_FLAGS, EtcdFlags, read_flags
from orrery.cluster.program_flags import StartFailure
from orrery.etcd.member import EtcdMember
from orrery.etcd.server.membership import CLUSTER_TOKEN, LOOPBACK, address_of
from orrery.etcd.server.tls import MemberTls, certificate_of
from orrery.etcd.startup import ANY_ADDRESS, MemberStartup, ports_of
from orrery.etcd.version import VERSION
from orrery.kernel import Process
from orrery.machinery.etcd_ports import CLIENT_PORT, PEER_PORT
from orrery.machinery.pki.handshake import readable

ETCD_ENVIRONMENT = "/etc/default/etcd"  # etcd's settings on its host, read when it starts
_VARIABLES = ("ETCD_FORCE_NEW_CLUSTER", "ETCD_INITIAL_CLUSTER_STATE")
_URL = re.compile(r"(https?)://([\w.-]+|\[[\da-f:]+\]):([1-9]\d{0,4})")
_MOST_URLS = 16  # in one flag


def etcd_member(
    cluster: Cluster, process: Process, members: list[str], start: ComponentStart | None = None
) -> EtcdMember:
    """With an empty disk it creates the cluster during the boot. Later it does what its manifest says; without one it
    joins the existing cluster."""
    config, has_booted = cluster.config, cluster.booted_ns is not None
    process.certificate = own = pki_files.for_etcd(config, process.host, "etcd/peer.crt")
    trust = MemberTls(own.trusted, own.trusted, partial(pki_files.current, config, process.host, "etcd/server.crt"))
    options, startup = replace(config.etcd_flags, existing=has_booted), MemberStartup()
    variables = (process.disk.read(ETCD_ENVIRONMENT) or b"").decode("utf-8", "replace")
    if start is not None:
        options, startup, trust = _options(start, config.etcd_flags), _startup(start), _trust(start, trust)
        variables += _variables(start)
        _check_ports(start, startup, options)
        if not start.has_usual_image and start.tag.removeprefix("v").partition("-")[0] != VERSION:
            start.ignore(f"image tag {start.tag}", f"etcd {start.tag} is not simulated; this member runs {VERSION}")
        if not has_booted:  # all members create the cluster together
            options, startup = replace(options, existing=False), replace(startup, initial_cluster="")
    timing = cluster.etcd_timings.get(process.id, options.timing())
    options = replace(options, heartbeat_ns=timing.heartbeat_ns, election_ns=timing.election_ns, trust=trust)
    return EtcdMember(process, members, options=options.with_environment(variables), startup=startup)


def _options(start: ComponentStart, configured: EtcdFlags) -> EtcdFlags:
    given = {flag: start.flags[flag] for flag in TUNING_FLAGS if flag in start.flags}
    if not all(map(start.is_usual, TUNING_FLAGS)):
        configured = read_flags(given, configured.without_flags())
    state = start.value("initial-cluster-state", "new")
    if state not in ("new", "existing"):
        raise StartFailure(f'invalid value "{state}" for flag -initial-cluster-state: invalid value "{state}"')
    is_forced = start.value("force-new-cluster").lower() in ("true", "t", "1")
    return replace(configured, existing=state == "existing", force_new_cluster=is_forced)


def _variables(start: ComponentStart) -> str:
    """Those of the container, as lines of an environment file."""
    for name in start.environment:
        if name.startswith("ETCD_") and name not in _VARIABLES:
            raise StartFailure(f"the variable {name} is not simulated; use its flag")
    return "".join(f"\n{name}={start.environment[name]}" for name in _VARIABLES if name in start.environment)


def _startup(start: ComponentStart) -> MemberStartup:
    name = start.value("name", "default")
    directory = start.files.writable(start.value("data-dir") or f"{name}.etcd").rstrip("/")
    peers = _urls(start, "initial-advertise-peer-urls", f"http://localhost:{PEER_PORT}")
    if "listen-client-urls" in start.flags and "advertise-client-urls" not in start.flags:
        raise StartFailure("--advertise-client-urls is required when --listen-client-urls is set explicitly")
    return MemberStartup(
        directory=directory, name=name, initial_peer_urls=peers,
        initial_cluster=start.value("initial-cluster") or ",".join(f"{name}={url}" for url in peers),
        initial_token=start.value("initial-cluster-token", CLUSTER_TOKEN),
        client_urls=_urls(start, "advertise-client-urls", f"http://localhost:{CLIENT_PORT}"),
        listen_client_urls=_listen_urls(start, "listen-client-urls", CLIENT_PORT),
        listen_peer_urls=_listen_urls(start, "listen-peer-urls", PEER_PORT),
    )


def _urls(start: ComponentStart, flag: str, default: str) -> tuple[str, ...]:
    urls = tuple(url.strip() for url in start.value(flag, default).split(","))
    for url in urls:
        if (parts := _URL.fullmatch(url)) is None or int(parts[3]) > 65535:
            has_scheme = url.startswith(("http://", "https://"))
            why = 'URL address does not have the form "host:port"' if has_scheme else "URL scheme must be http, https"
            raise StartFailure(f'invalid value "{url}" for flag -{flag}: {why}: {url}')
    if len(urls) > _MOST_URLS:
        raise StartFailure(f"more than {_MOST_URLS} URLs in --{flag} are not simulated")
    return urls


def _listen_urls(start: ComponentStart, flag: str, port: int) -> tuple[str, ...]:
    urls = _urls(start, flag, f"http://localhost:{port}")
    for url in () if start.is_usual(flag) else urls:
        name, number = address_of(url)
        if name not in ANY_ADDRESS and name.strip("[]") not in (*LOOPBACK, *start.process.host.ips):
            try:
                ip_address(name.strip("[]"))
            except ValueError:
                raise StartFailure(f"expected IP in URL for binding ({url})") from None
            raise StartFailure(f"listen tcp {name}:{number}: bind: cannot assign requested address")
        if url.startswith("http:") and (port == CLIENT_PORT or flag in start.flags):
            raise StartFailure(f"etcd without TLS is not simulated; write https URLs in --{flag}")
    return urls


def _check_ports(start: ComponentStart, startup: MemberStartup, options: EtcdFlags) -> None:
    metrics = ports_of(tuple(options.metrics_urls.split(",")), 0)
    ports = [*ports_of(startup.listen_client_urls, 0), *ports_of(startup.listen_peer_urls, 0), *metrics]
    for port in ports:
        if ports.count(port) > 1 or port in start.process.host.listeners:
            raise StartFailure(f"listen tcp {start.process.host.ip}:{port}: bind: address already in use")


def _trust(start: ComponentStart, usual: MemberTls) -> MemberTls:
    """Also sets the certificate that the member shows to its peers."""
    clients = _authority(start, "trusted-ca-file", usual.clients)
    peers = _authority(start, "peer-trusted-ca-file", usual.peers)
    own, serving = certificate(start, "peer-cert-file", "peer-key-file"), certificate(start, "cert-file", "key-file")
    if not own or not serving:
        raise StartFailure("cannot listen on TLS: KeyFile and CertFile are not presented")
    start.process.certificate = certificate_of(own, peers)
    return MemberTls(clients, peers, usual.serving if start.is_usual("cert-file") else lambda: serving)


def _authority(start: ComponentStart, flag: str, usual: str) -> str:
    path = start.value(flag)
    if start.is_usual(flag):
        return usual
    if not path:
        raise StartFailure(f"etcd without --{flag} is not simulated")
    if readable(text := start.files.read(path)) is None:
        raise StartFailure(f"--{flag}={path}: x509: malformed certificate")
    return text
