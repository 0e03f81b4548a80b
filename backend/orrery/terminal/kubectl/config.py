"""The kubeconfig: the cluster's address and the user's credentials. kubeadm wrote it to the client's disk."""

from __future__ import annotations

import base64
import binascii
import copy
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from orrery.kernel import Address
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.pki.der import Malformed
from orrery.machinery.pki.handshake import readable
from orrery.machinery.pki.x509 import CERTIFICATE, CertificateSubject, from_pem, pem, read_certificate
from orrery.machinery.time import parse_go_duration
from orrery.terminal.command import Invocation
from orrery.terminal.files import ReadableFiles
from orrery.terminal.kubectl.errors import Failure, error
from orrery.terminal.kubectl.flags import Flags
from orrery.terminal.kubectl.output.yaml_text import dump_yaml

PATH = "/root/.kube/config"
NOWHERE = Address("localhost", 8080)


@dataclass(frozen=True, slots=True)
class KubeconfigContext:
    """One context of the kubeconfig, resolved. ``certificate`` is the client's, as PEM; ``headers`` carry a token, and
    the user as whom to act. ``server_name``: for which the server's certificate must be valid; "" if it is not
    checked."""

    server: Address
    user: str
    groups: tuple[str, ...]
    namespace: str
    headers: Mapping[str, str] = field(default_factory=dict)
    certificate: str = ""
    server_name: str = ""
    timeout_ns: int = 0  # of each request; 0: none was given


def load(invocation: Invocation, flags: Flags, *, may_be_new: bool = False) -> dict[str, Any]:
    """The kubeconfig's document; empty if there is none. A file in the flag must exist, unless it may be new."""
    path = str(flags["kubeconfig"])
    if path:
        text = invocation.files.get(path)
        data = text.encode() if text is not None else invocation.process.disk.read(path)
        if data is None and not may_be_new:
            raise error(f"stat {path}: no such file or directory")
    else:
        own = invocation.files.get(PATH)  # a copy in the session's home directory comes first
        data = invocation.process.disk.read(PATH) if own is None else own.encode()
    if data is None:
        return {}
    try:
        document = read_document(data)
    except DocumentError as problem:
        raise error(f"error loading config file \"{path or PATH}\": {problem}") from None
    return document if isinstance(document, dict) else {}


def save(invocation: Invocation, flags: Flags, document: dict[str, Any]) -> None:
    """Replaces the kubeconfig that was loaded."""
    path, text = str(flags["kubeconfig"]), dump_yaml({"apiVersion": "v1", "kind": "Config", **document})
    path = path or PATH
    if (path == PATH and PATH not in invocation.files) or not isinstance(invocation.files, ReadableFiles):
        invocation.process.disk.write(path, text.encode())
        return
    try:
        invocation.files.write(path, text)
    except OSError as problem:
        raise error(f"open {path}: {str(problem).lower()}") from None


def access(config: dict[str, Any], flags: Flags, files: Mapping[str, str]) -> KubeconfigContext:
    """Server and user, according to the current context and the flags."""
    name = flags["context"] or config.get("current-context", "")
    context = named(config, "contexts", "context", name)
    if context is None:
        if flags["context"]:
            raise error(f'context "{name}" does not exist')
        context = {}
    cluster = named(config, "clusters", "cluster", flags["cluster"] or context.get("cluster", ""))
    if cluster is None and flags["cluster"]:
        raise error(f'cluster "{flags["cluster"]}" does not exist')
    # `create rolebinding` has another flag of this name, for its subjects.
    chosen_user = flags["user"] if isinstance(flags["user"], str) else ""
    user_name = chosen_user or context.get("user", "")
    user = named(config, "users", "user", user_name)
    if user is None and chosen_user:
        raise error(f'auth info "{user_name}" does not exist')
    address = flags["server"] or (cluster or {}).get("server", "")
    token = flags["token"] or (user or {}).get("token", "")
    certificate = "" if token else _certificate(user or {}, files)
    subject = _subject(certificate)
    headers = {"authorization": f"Bearer {token}"} if token else {}
    headers |= {
        f"impersonate-{part}": "\n".join(value) if isinstance(value, list) else value
        for part, value in (("user", flags["as"]), ("group", flags["as-group"]), ("uid", flags["as-uid"])) if value
    }
    namespace = flags["namespace"] or context.get("namespace") or "default"
    server, entry = _address(address), cluster or {}
    server_name = str(flags["tls-server-name"] or entry.get("tls-server-name") or server.host)
    if flags["insecure-skip-tls-verify"] or entry.get("insecure-skip-tls-verify"):
        server_name = ""
    return KubeconfigContext(
        server, subject.common_name, subject.organizations, namespace, headers, certificate, server_name,
        _timeout_ns(flags["request-timeout"]),
    )


def _timeout_ns(text: str) -> int:
    try:
        return max(0, parse_go_duration(f"{text}s" if text.isdecimal() else text))
    except ValueError:
        raise error("Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a "
                    "corresponding time unit (e.g. 1s | 2m | 3h)") from None


def named(config: dict[str, Any], plural: str, singular: str, name: str) -> dict[str, Any] | None:
    """An entry of one of the kubeconfig's lists, by its name."""
    for entry in config.get(plural) or ():
        if entry.get("name") == name:
            found: dict[str, Any] = entry.get(singular) or {}
            return found
    return None


def _address(text: str) -> Address:
    if not text:
        return NOWHERE
    scheme, _, rest = text.rpartition("://")
    host, _, port = rest.partition("/")[0].rpartition(":")
    if not host:
        return Address(port, 80 if scheme == "http" else 443)
    if not port.isdecimal():
        raise Failure(f'error: couldn\'t get current server API group list: parse "{text}": invalid port ":{port}"')
    return Address(host, int(port))


def _certificate(user: dict[str, Any], files: Mapping[str, str]) -> str:
    """The client certificate of a user: in the kubeconfig, or in a file that it names."""
    path = str(user.get("client-certificate") or "")
    if path and not user.get("client-certificate-data"):
        text = files.get(path)
        if text is None:
            raise error(f"unable to read client-cert {path} due to open {path}: no such file or directory")
        shown = readable(text)
        return pem(CERTIFICATE, shown.data) if shown else text
    try:
        return base64.b64decode(user.get("client-certificate-data") or "").decode("ascii", "replace")
    except binascii.Error as problem:
        raise error(f"tls: failed to find any PEM data in certificate input: {problem}") from None


def _subject(certificate: str) -> CertificateSubject:
    """The user and groups in a certificate, for what is shown of a request; the API server reads it itself."""
    try:
        return read_certificate(from_pem(CERTIFICATE, certificate)).subject if certificate else CertificateSubject("")
    except Malformed:
        raise error("tls: failed to find any PEM data in certificate input") from None


def redacted(config: dict[str, Any]) -> dict[str, Any]:
    """The kubeconfig as ``config view`` prints it."""
    shown = copy.deepcopy(config)
    for entry in shown.get("clusters") or ():
        if "certificate-authority-data" in entry.get("cluster", {}):
            entry["cluster"]["certificate-authority-data"] = "DATA+OMITTED"
    for entry in shown.get("users") or ():
        user = entry.get("user", {})
        for name in ("client-certificate-data", "client-key-data"):
            if name in user:
                user[name] = "DATA+OMITTED"
        if "token" in user:
            user["token"] = "REDACTED"
    return shown
