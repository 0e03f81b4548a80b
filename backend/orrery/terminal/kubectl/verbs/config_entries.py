"""``kubectl config``: ``delete-…``, ``rename-context``, ``set`` and ``unset``."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from orrery.terminal.kubectl import config as kubeconfig
from orrery.terminal.kubectl.errors import error, usage
from orrery.terminal.kubectl.verb import Kubectl, Verb

_TEXT_FIELDS = {
    "cluster": ("server", "tls-server-name"), "context": ("cluster", "user", "namespace"),
    "user": ("token", "client-certificate", "client-key"),
}


def _words(kubectl: Kubectl, count: int) -> list[str]:
    if len(kubectl.arguments) != count:
        raise usage(kubectl.verb.name, f"Unexpected args: [{' '.join(kubectl.arguments)}]")
    return kubectl.arguments


def _path(kubectl: Kubectl) -> str:
    return str(kubectl.flags["kubeconfig"] or kubeconfig.PATH)


def _without(config: dict[str, Any], kind: str, name: str) -> dict[str, Any]:
    return {**config, f"{kind}s": [entry for entry in config.get(f"{kind}s") or () if entry.get("name") != name]}


async def delete(kubectl: Kubectl) -> int:
    (name,), kind = _words(kubectl, 1), kubectl.verb.word.removeprefix("delete-")
    if kubeconfig.named(kubectl.config, f"{kind}s", kind, name) is None:
        raise error(f"cannot delete {kind} {name}, not in {_path(kubectl)}")
    if kind == "context" and name == kubectl.config.get("current-context"):
        kubectl.err('warning: this removed your active context, use "kubectl config use-context" to select a '
                    "different one\n")
    kubeconfig.save(kubectl.invocation, kubectl.flags, _without(kubectl.config, kind, name))
    kubectl.line(f"deleted {kind} {name} from {_path(kubectl)}")
    return 0


async def rename_context(kubectl: Kubectl) -> int:
    (old, new), config = _words(kubectl, 2), deepcopy(kubectl.config)
    entries = {entry.get("name"): entry for entry in config.get("contexts") or ()}
    if old not in entries:
        raise error(f'cannot rename the context "{old}", it\'s not in {_path(kubectl)}')
    if new in entries:
        raise error(f'cannot rename the context "{old}", the context "{new}" already exists in {_path(kubectl)}')
    entries[old]["name"] = new
    if config.get("current-context") == old:
        config["current-context"] = new
    kubeconfig.save(kubectl.invocation, kubectl.flags, config)
    kubectl.line(f'Context "{old}" renamed to "{new}".')
    return 0


def _property(path: str) -> tuple[str, str, str]:
    """The kind, name and field of ``users.jane.token``. A name may have dots. Raises Failure."""
    plural, _, rest = path.partition(".")
    if (kind := plural.removesuffix("s")) not in _TEXT_FIELDS or kind == plural or not rest:
        raise error(f'the property "{path}" is unknown or not simulated')
    name, _, field = rest.rpartition(".")
    is_field = name and (field in _TEXT_FIELDS[kind] or field.startswith(("client-", "certificate-", "insecure-")))
    return (kind, name, field) if is_field else (kind, rest, "")


async def set_property(kubectl: Kubectl) -> int:
    (path, value), config = _words(kubectl, 2), deepcopy(kubectl.config)
    if path == "current-context":
        config[path] = value
    else:
        kind, name, field = _property(path)
        if field not in _TEXT_FIELDS[kind]:
            raise error(f"setting \"{path}\" is not simulated; supported for a {kind}: {', '.join(_TEXT_FIELDS[kind])}")
        content = {**(kubeconfig.named(config, f"{kind}s", kind, name) or {}), field: value}
        config = _without(config, kind, name)
        config[f"{kind}s"].append({"name": name, kind: content})
    kubeconfig.save(kubectl.invocation, kubectl.flags, config)
    kubectl.line(f'Property "{path}" set.')
    return 0


async def unset(kubectl: Kubectl) -> int:
    (path,), config = _words(kubectl, 1), deepcopy(kubectl.config)
    if path in ("current-context", "clusters", "contexts", "users"):
        config[path] = "" if path == "current-context" else None
    else:
        kind, name, field = _property(path)
        if (content := kubeconfig.named(config, f"{kind}s", kind, name)) is None:
            raise error(f"current map key `{name}` is invalid")
        content.pop(field, None)
        config = config if field else _without(config, kind, name)
    kubeconfig.save(kubectl.invocation, kubectl.flags, config)
    kubectl.line(f'Property "{path}" unset.')
    return 0


VERBS = (
    *(Verb(f"config delete-{kind}", f"Delete the specified {kind} from the kubeconfig", "NAME", delete)
      for kind in _TEXT_FIELDS),
    Verb("config rename-context", "Rename a context from the kubeconfig file", "CONTEXT_NAME NEW_NAME", rename_context),
    Verb("config set", "Set an individual value in a kubeconfig file", "PROPERTY_NAME PROPERTY_VALUE", set_property),
    Verb("config unset", "Unset an individual value in a kubeconfig file", "PROPERTY_NAME", unset),
)
