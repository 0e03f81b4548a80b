"""Whom a component of the control plane connects to, and with which certificates, by its flags and files. All functions
raise StartFailure or ConfigError."""

from __future__ import annotations

import base64
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from orrery.client import ApiClient
from orrery.cluster import pki_files
from orrery.cluster.component_start import ComponentStart
from orrery.cluster.config import ClusterConfig
from orrery.cluster.kubeconfig import kubeconfig_entry
from orrery.cluster.program_flags import ETCD, StartFailure
from orrery.etcd.server.membership import LOOPBACK
from orrery.etcd.server.tls import certificate_of
from orrery.kernel import Address, Host, Unreachable
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.etcd_ports import CLIENT_PORT, PEER_PORT
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.pki.handshake import readable
from orrery.machinery.pki.pem_files import is_key_of

_URL = re.compile(r"(?:(https?)://)?([^:/\s]+)(?::([0-9]{1,5}))?/?")
_NO_STORAGE = "Error creating leases: error creating storage factory: context deadline exceeded"
_NO_CONFIGURATION = (
    "invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable"
)
_UNTRUSTED = "tls: failed to verify certificate: x509: certificate signed by unknown authority"


def certificate(start: ComponentStart, flag: str, key_flag: str) -> str:
    """The certificate that a flag names, as PEM; "" without the flag."""
    path, key_path = start.value(flag), start.value(key_flag)
    if not path:
        return ""
    text = start.files.read(path)
    if (shown := readable(text)) is None:
        raise StartFailure(f"--{flag}={path}: tls: failed to find any PEM data in certificate input")
    is_usual = start.is_usual(flag) and start.is_usual(key_flag)
    if not is_usual and not (key_path and is_key_of(shown, start.files.read(key_path))):
        raise StartFailure(f"--{flag}={path}, --{key_flag}={key_path}: tls: private key does not match public key")
    return text


def etcd_endpoints(config: ClusterConfig, start: ComponentStart) -> tuple[Address, ...]:
    """The members that the API server can use. It waits for one that is down, but gives up if all are wrong."""
    process, authority = start.process, start.value("etcd-cafile")
    own = pki_files.issue(config, process.host, "etcd/ca.crt", 0)
    process.certificate = certificate_of(certificate(start, "etcd-certfile", "etcd-keyfile"), own)
    is_trusted = own.strip() in start.files.read(authority) if authority else False
    found, complaints = [], []
    for url in start.value("etcd-servers").split(","):
        parts = _URL.fullmatch(url.strip())
        name, port = (parts[2], int(parts[3] or 443)) if parts else (url, 0)
        host = _resolve(process.host, name)
        if host is None or not _serves_etcd(host, port):
            why = f"dial tcp {name}:{port}: connect: connection refused" if host else f"lookup {name}: no such host"
            problem = f"transport: Error while dialing: {why}"
        elif parts and parts[1] == "http":
            problem = "error reading server preface: EOF"
        elif not is_trusted or not process.certificate.pem:
            why = "remote error: tls: certificate required" if is_trusted else _UNTRUSTED
            problem = f"transport: authentication handshake failed: {why}"
        else:
            found.append(Address(host.name, port))
            continue
        complaints.append(f'grpc: addrConn.createTransport failed to connect to {{Addr: "{name}:{port}"}}. '
                          f'Err: connection error: desc = "{problem}"')
    if not found:
        raise StartFailure(_NO_STORAGE, line=_NO_STORAGE, code=255, retries=complaints[0])
    for complaint in complaints[:10]:
        process.log(complaint, "warning")
    return tuple(found)


def _resolve(here: Host, name: str) -> Host | None:
    with suppress(Unreachable):
        return here if name in LOOPBACK else here.kernel.network.resolve(name)
    return None


def _serves_etcd(host: Host, port: int) -> bool:
    member, listener = host.processes.get(ETCD), host.listeners.get(port)
    is_other = listener is not None and listener.process is member and port not in (PEER_PORT, PEER_PORT + 1)
    return member is not None and (port == CLIENT_PORT or is_other)


def api_client(start: ComponentStart) -> ApiClient:
    """The client of the scheduler or the controller manager, with the server and the certificate of its kubeconfig."""
    process, path = start.process, start.value("kubeconfig")
    try:
        document = read_document(start.files.read(path).encode(errors="replace")) if path else None
    except DocumentError as error:
        raise StartFailure(f'error loading config file "{path}": {error}') from None
    if not isinstance(document, dict) or not document.get("current-context"):
        raise StartFailure(_NO_CONFIGURATION)
    context = kubeconfig_entry(document, "context", document["current-context"])
    cluster, user = (kubeconfig_entry(document, kind, context.get(kind)) for kind in ("cluster", "user"))
    url = start.value("master") or str(cluster.get("server"))
    if (server := _URL.fullmatch(url)) is None or server[1] != "https":
        raise StartFailure(f'host must be a URL such as https://HOST:PORT: "{url}"')
    authority = cluster_authority(process.kernel.seed, process.kernel.epoch_s).pem.strip()
    if not cluster.get("insecure-skip-tls-verify") and authority not in _pem(start, cluster, "certificate-authority"):
        raise StartFailure(_UNTRUSTED)
    text = _pem(start, user, "client-certificate")
    if (shown := readable(text)) is None or "PRIVATE KEY-----" not in _pem(start, user, "client-key"):
        raise StartFailure(f"tls: failed to find any PEM data in {'key' if shown else 'certificate'} input")
    address = Address(process.host.name if server[2] in LOOPBACK else server[2], int(server[3] or 443))
    subject = shown.subject
    api = ApiClient(process, address, user=subject.common_name, groups=subject.organizations, user_agent=process.name)
    api.certificate = text
    return api


def _pem(start: ComponentStart, entry: Mapping[str, Any], key: str) -> str:
    """Text that a kubeconfig contains, or whose file it names."""
    if entry.get(key) and not entry.get(f"{key}-data"):
        return start.files.read(str(entry[key]))
    try:
        return base64.b64decode(str(entry.get(f"{key}-data") or "")).decode("ascii", "replace")
    except ValueError:
        raise StartFailure(f"illegal base64 data in {key}-data") from None
