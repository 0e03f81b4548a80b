"""kube-apiserver's flag ``egress-selector-config-file``, from kubeadm's extraArgs."""

from __future__ import annotations

import re
from collections.abc import Mapping

from orrery.apiserver.extensions.egress import GRPC, HTTP_CONNECT, EgressConfig
from orrery.cluster.document import ConfigError, Field, read_documents
from orrery.cluster.named_files import NamedFiles

KIND = "EgressSelectorConfiguration"
VERSIONS = ("apiserver.k8s.io/v1beta1", "apiserver.k8s.io/v1alpha1")
_URL = re.compile(r"https?://([-.a-z0-9]+):([0-9]{1,5})/?")


def egress_flags(
    arguments: Mapping[str, Field], before: EgressConfig | None, files: NamedFiles
) -> EgressConfig | None:
    """How the API servers reach the cluster; None: directly. ``files`` has the file. Raises ConfigError."""
    flag = arguments.get("egress-selector-config-file")
    if flag is None:
        return before
    text = files.text(flag)
    try:
        return _selections(next(iter(read_documents(text)), Field({})))
    except ConfigError as error:
        raise flag.error(f"in {flag.value}, {error}") from None


def _selections(document: Field) -> EgressConfig | None:
    document.need("apiVersion", VERSIONS[0]).choice(*VERSIONS)
    document.need("kind", KIND).choice(KIND)
    listed = document.need("egressSelections", "[{name: cluster, connection: {...}}]")
    document.done()
    found: dict[str, EgressConfig | None] = {}
    for item in listed.list():
        name, connection = item.need("name", "cluster"), item.need("connection", "{proxyProtocol: Direct}")
        item.done()
        if name.choice("cluster", "controlplane", "etcd") in found:
            raise name.error(f"{name.value} appears twice; remove one of them")
        found[name.text()] = _connection(connection)
        if found[name.text()] is not None and name.text() != "cluster":
            raise connection.error("only the traffic to the cluster can use a proxy here; write proxyProtocol: Direct")
    return found.get("cluster")


def _connection(connection: Field) -> EgressConfig | None:
    protocol = connection.need("proxyProtocol", GRPC).choice(GRPC, HTTP_CONNECT, "Direct")
    if protocol == "Direct":
        connection.done()
        return None
    transport = connection.need("transport", "{uds: {udsName: /etc/kubernetes/konnectivity-server/socket}}")
    connection.done()
    uds, tcp = transport.get("uds"), transport.get("tcp")
    transport.done()
    if uds is not None and tcp is None and (socket := uds.need("udsName", "/run/konnectivity.socket").text()):
        return EgressConfig(protocol, socket)
    if tcp is None or uds is not None or protocol == GRPC:
        raise transport.error(f"needs either uds with a udsName or, with {HTTP_CONNECT}, tcp")
    url = tcp.need("url", "https://127.0.0.1:8131")
    parts = _URL.fullmatch(url.text())
    if parts is None:
        raise url.error("must have a host and a port; for example, write https://127.0.0.1:8131")
    return EgressConfig(protocol, host=parts[1], port=int(parts[2]))
