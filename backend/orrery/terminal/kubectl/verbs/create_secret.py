"""``kubectl create secret``: from data, a certificate, or the credentials of a registry."""

from __future__ import annotations

import base64
import json

from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.objects import Document
from orrery.machinery.resources import SECRETS
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.generators import COMMON, DATA, pairs, runner, text_of

_DOCKER = "https://index.docker.io/v1/"


def _made(name: str, kind: str, data: dict[str, str]) -> Document:
    made: Document = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}}
    if kind:
        made["type"] = kind
    coded = {key: base64.b64encode(bytes_of(value)).decode() for key, value in data.items()}
    return {**made, "data": coded} if coded else made


def _generic(kubectl: Kubectl, name: str) -> Document:
    data: dict[str, str] = {}
    try:
        return _made(name, kubectl.flags["type"], pairs(kubectl, data))
    finally:  # a later source may be faulty
        kubectl.report_secrets(_made(name, "", data))


def _tls(kubectl: Kubectl, name: str) -> Document:
    certificate, key = kubectl.flags["cert"], kubectl.flags["key"]
    if not certificate or not key:
        raise error("key and cert must be specified")
    contents = {}
    for field, path in (("tls.crt", certificate), ("tls.key", key)):
        text = text_of(kubectl, path)
        if text is None:
            raise error(f"Cannot read file {path}, open {path}: no such file or directory")
        contents[field] = text
        kubectl.report_secrets(_made(name, "", contents))
    return _made(name, "kubernetes.io/tls", contents)


def _registry(kubectl: Kubectl, name: str) -> Document:
    flags = kubectl.flags
    user, password, mail = (flags[f"docker-{field}"] for field in ("username", "password", "email"))
    if not user or not password:
        raise error("either --from-file or the combination of --docker-username, --docker-password and --docker-server "
                    "is required")
    entry = {"username": user, "password": password, **({"email": mail} if mail else {}),
             "auth": base64.b64encode(f"{user}:{password}".encode()).decode()}
    content = json.dumps({"auths": {flags["docker-server"]: entry}}, separators=(",", ":"))
    made = _made(name, "kubernetes.io/dockerconfigjson", {".dockerconfigjson": content})
    kubectl.report_secrets(made)
    return made


VERB = Verb("create secret", "Create a secret with specified type", "(docker-registry | generic | tls)", verbs=(
    Verb("create secret docker-registry", "Create a secret for use with a Docker registry",
         "NAME --docker-username=user --docker-password=password --docker-email=email [--docker-server=string]",
         runner(SECRETS, _registry, "create secret docker-registry", "secret docker-registry"),
         (*COMMON, Flag("docker-username", "", "Username for Docker registry authentication"),
          Flag("docker-password", "", "Password for Docker registry authentication"),
          Flag("docker-email", "", "Email for Docker registry"),
          Flag("docker-server", _DOCKER, "Server location for Docker registry")), writes=True),
    Verb("create secret generic", "Create a secret from a local file, directory, or literal value",
         "NAME [--type=string] [--from-file=[key=]source] [--from-literal=key1=value1]",
         runner(SECRETS, _generic, "create secret generic", "secret"),
         (*COMMON, *DATA, Flag("type", "", "The type of secret to create")), writes=True),
    Verb("create secret tls", "Create a TLS secret", "NAME --cert=path/to/cert/file --key=path/to/key/file",
         runner(SECRETS, _tls, "create secret tls", "secret"),
         (*COMMON, Flag("cert", "", "Path to PEM encoded public key certificate."),
          Flag("key", "", "Path to private key associated with given certificate.")), writes=True),
))
