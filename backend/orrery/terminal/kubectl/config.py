"""The kubeconfig: the cluster's address and the user's credentials. kubeadm wrote it to the client's disk."""

from __future__ import annotations

import base64
import copy
import posixpath
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache, partial
from typing import Any

from orrery.kernel import Address
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.pki.der import Malformed
from orrery.machinery.pki.handshake import readable
from orrery.machinery.pki.pem_files import is_key_of
from orrery.machinery.pki.x509 import CERTIFICATE, CertificateSubject, from_pem, pem, read_certificate
from orrery.machinery.time import parse_go_duration
from orrery.terminal.command import Invocation
from orrery.terminal.files import ReadableFiles
from orrery.terminal.kubectl.errors import Failure, error
from orrery.terminal.kubectl.flags import Flags
from orrery.terminal.kubectl.output.yaml_text import dump_yaml
from orrery.terminal.machine_files import KUBECONFIG

PATH = KUBECONFIG
NOWHERE = Address("localhost", 8080)
_LISTS = ("clusters", "contexts", "users")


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
    authority: str = ""  # whom the client trusts, as PEM; "" if it names nobody


def load(invocation: Invocation, flags: Flags, *, may_be_new: bool = False) -> dict[str, Any]:
    """The kubeconfig's document; empty if there is none. A file in the flag must exist, unless it may be new. Of a
    list of files, as in KUBECONFIG, the first one that has an entry counts."""
    paths = _paths(flags)
    if len(paths) == 1:
        if (document := _read(invocation, paths[0])) is None and flags["kubeconfig"] and not may_be_new:
            raise error(f"stat {paths[0]}: no such file or directory")
        return document or {}
    merged: dict[str, Any] = {}
    for document in (_read(invocation, path) or {} for path in reversed(paths)):
        lists = {key: {**_entries(merged, key), **_entries(document, key)} for key in _LISTS}
        merged |= {key: value for key, value in document.items() if value}
        merged |= {key: [entries[name] for name in sorted(entries)] for key, entries in lists.items()}
    return merged


def _paths(flags: Flags) -> list[str]:
    return list(dict.fromkeys(filter(None, str(flags["kubeconfig"]).split(":")))) or [PATH]


def _entries(document: Mapping[str, Any], key: str) -> dict[str, Any]:
    return {str(entry["name"]): entry for entry in document.get(key) or ()}


def _read(invocation: Invocation, path: str) -> dict[str, Any] | None:
    text = invocation.files.get(path)  # a copy in the session's home directory comes first
    data = invocation.process.disk.read(path) if text is None else bytes_of(text)
    if data is None:
        return None
    try:
        document = read_document(data)
    except DocumentError as problem:
        raise error(f'error loading config file "{path}": {problem}') from None
    document = document if isinstance(document, dict) else {}
    for key in _LISTS:
        entries = document.get(key) or []
        if not isinstance(entries, list) or not all(
            isinstance(entry, dict) and "name" in entry and isinstance(entry.get(key[:-1]) or {}, dict)
            for entry in entries
        ):
            raise error(f'error loading config file "{path}": {key} must be a list, each with a name and a {key[:-1]}')
    return document


def save(invocation: Invocation, flags: Flags, document: dict[str, Any]) -> None:
    """Replaces the kubeconfig that was loaded. With several files, an entry stays in its own, and the rest goes to the
    first that exists."""
    paths = _paths(flags)
    if len(paths) == 1:
        _save(invocation, paths[0], document)
        return
    old = {path: found for path in paths if (found := _read(invocation, path)) is not None} or {paths[-1]: {}}
    new = copy.deepcopy(old)
    first = next(iter(new.values()))
    if document.get("current-context") != load(invocation, flags).get("current-context"):
        first["current-context"] = document.get("current-context")
    for key in _LISTS:
        wanted = _entries(document, key)
        for name in {**_entries(load(invocation, flags), key), **wanted}:
            owner = next((each for each in new.values() if name in _entries(each, key)), first)
            entries = {**_entries(owner, key), name: wanted.get(name)}
            owner[key] = [entry for entry in entries.values() if entry]
    for path, changed in new.items():
        if changed != old[path]:
            _save(invocation, path, changed)


def _save(invocation: Invocation, path: str, document: dict[str, Any]) -> None:
    text = dump_yaml({"apiVersion": "v1", "kind": "Config", **document})
    if path == PATH and not (isinstance(invocation.files, ReadableFiles) and invocation.files.has_own(PATH)):
        invocation.process.disk.write(path, text.encode())
    else:
        write_file(invocation, path, text)


def write_file(invocation: Invocation, path: str, text: str) -> None:
    """Raises Failure."""
    if not isinstance(invocation.files, ReadableFiles):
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
    pem_of = partial(_pem, flags, files)
    certificate = "" if token else _certificate(pem_of(user, "client-certificate"), pem_of(user, "client-key"))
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
        _timeout_ns(flags["request-timeout"]), pem_of(cluster, "certificate-authority") if server_name else "",
    )


def _timeout_ns(text: str) -> int:
    try:
        return max(0, parse_go_duration(f"{text}s" if is_decimal(text) else text))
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
    if not is_decimal(port):
        raise Failure(f'error: couldn\'t get current server API group list: parse "{text}": invalid port ":{port}"')
    return Address(host, int(port))


def _pem(flags: Flags, files: Mapping[str, str], entry: dict[str, Any] | None, name: str) -> str:
    """A certificate or key: in the file of a flag, in the kubeconfig, or in a file that it names. Raises Failure."""
    data, path = (entry or {}).get(f"{name}-data"), (entry or {}).get(name)
    if flags[name] or (path and not data):
        path = flags[name] or posixpath.join(posixpath.dirname(_paths(flags)[0]), str(path))
        if (text := files.get(path)) is None:
            what = name.replace("client-certificate", "client-cert")
            raise error(f"unable to read {what} {path} due to open {path}: no such file or directory")
        return text
    try:
        return base64.b64decode(str(data or "")).decode("ascii", "replace")
    except ValueError as problem:
        raise error(f"tls: failed to find any PEM data in {name}-data: {problem}") from None


@lru_cache(maxsize=16)
def _certificate(text: str, key: str) -> str:
    """The client's certificate alone. Raises Failure if the key is not its own."""
    if (shown := readable(text)) is None:
        return text
    if not key:
        raise error("client-key-data or client-key must be specified to use the clientCert authentication method")
    if not is_key_of(shown, key):
        raise error("tls: private key does not match public key")
    return pem(CERTIFICATE, shown.data)


def _subject(certificate: str) -> CertificateSubject:
    """The user and groups in a certificate, for what is shown of a request; the API server reads it itself."""
    try:
        return read_certificate(from_pem(CERTIFICATE, certificate)).subject if certificate else CertificateSubject("")
    except Malformed:
        raise error("tls: failed to find any PEM data in certificate input") from None


def flattened(config: dict[str, Any], flags: Flags, files: Mapping[str, str]) -> dict[str, Any]:
    """The kubeconfig with the content of the files that it names. Raises Failure."""
    shown = copy.deepcopy(config)
    for content in (entry.get(kind) or {} for kind in ("cluster", "user") for entry in shown.get(f"{kind}s") or ()):
        for name in ("certificate-authority", "client-certificate", "client-key"):
            if content.get(name):
                content[f"{name}-data"] = base64.b64encode(bytes_of(_pem(flags, files, content, name))).decode()
                del content[name]
    return shown


def redacted(config: dict[str, Any]) -> dict[str, Any]:
    """The kubeconfig as ``config view`` prints it."""
    shown = copy.deepcopy(config)
    for entry in shown.get("clusters") or ():
        if "certificate-authority-data" in (entry.get("cluster") or {}):
            entry["cluster"]["certificate-authority-data"] = "DATA+OMITTED"
    for entry in shown.get("users") or ():
        user = entry.get("user") or {}
        for name in ("client-certificate-data", "client-key-data"):
            if name in user:
                user[name] = "DATA+OMITTED"
        if "token" in user:
            user["token"] = "REDACTED"
    return shown
