"""``kubectl config set-credentials`` and ``set-cluster``: entries of the kubeconfig."""

from __future__ import annotations

import base64

from orrery.machinery.encoding.byte_text import bytes_of
from orrery.terminal.files import ReadableFiles
from orrery.terminal.kubectl import config as kubeconfig
from orrery.terminal.kubectl import manifests
from orrery.terminal.kubectl.errors import usage
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl, Verb


async def run(kubectl: Kubectl) -> int:
    return await _set(kubectl, "user", ("token", "username", "password"), ("client-certificate", "client-key"))


async def set_cluster(kubectl: Kubectl) -> int:
    fields = ("server", "insecure-skip-tls-verify", "tls-server-name")
    return await _set(kubectl, "cluster", fields, ("certificate-authority",))


async def _set(kubectl: Kubectl, kind: str, fields: tuple[str, ...], files: tuple[str, ...]) -> int:
    """Changes or adds an entry. ``fields`` and ``files`` are names of flags."""
    flags, words = kubectl.flags, kubectl.arguments
    if len(words) != 1:
        raise usage(kubectl.verb.name, f"unexpected args: {words}")
    entries = list(kubectl.config.get(f"{kind}s") or ())
    known = next((entry for entry in entries if entry["name"] == words[0]), None)
    content = dict(known.get(kind) or {}) if known else {}
    for name in files:
        if flags[name]:
            content = {key: value for key, value in content.items() if key not in (name, f"{name}-data")}
            if flags["embed-certs"]:
                text = await manifests.read_text(kubectl.invocation, flags[name])
                content[f"{name}-data"] = base64.b64encode(bytes_of(text)).decode()
            else:
                own = kubectl.invocation.files
                content[name] = own.absolute(flags[name]) if isinstance(own, ReadableFiles) else flags[name]
    content |= {field: flags[field] for field in fields if flags.given(field)}
    entry = {"name": words[0], kind: content}
    entries = [entry if one is known else one for one in entries] if known else [*entries, entry]
    kubeconfig.save(kubectl.invocation, flags, {**kubectl.config, f"{kind}s": entries})
    kubectl.line(f'{kind.capitalize()} "{words[0]}" set.')
    return 0


_EMBED = Flag("embed-certs", False, "Put the content of the files into the kubeconfig, not their paths.", "bool")
SET_CLUSTER = Verb(
    "config set-cluster", "Set a cluster entry in kubeconfig",
    "NAME [--server=server] [--certificate-authority=path/to/certificate/authority]", set_cluster,
    (_EMBED,),
)
VERB = Verb(
    "config set-credentials", "Set a user entry in kubeconfig",
    "NAME [--client-certificate=path/to/certfile] [--client-key=path/to/keyfile] [--token=bearer_token]", run,
    (_EMBED, Flag("username", "", "The name for basic authentication, which API servers ignore."),
     Flag("password", "", "The password for basic authentication.")),
)
