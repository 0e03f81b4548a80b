"""Which Secrets the Pods of a ServiceAccount may use, if it limits them: only those that it mentions."""

from __future__ import annotations

from collections.abc import Iterator

from orrery.machinery.objects import Object, annotations_of, dig, name_of

_LIMITED = "kubernetes.io/enforce-mountable-secrets"
_KINDS = {
    "initContainers": "init container", "containers": "container", "ephemeralContainers": "ephemeral container",
}


def are_limited(account: Object) -> bool:
    """Whether the account says so."""
    return annotations_of(account).get(_LIMITED) in ("1", "t", "T", "true", "True", "TRUE")


def refusal(spec: Object, account: Object) -> str:
    """Why a new Pod may not use one of its Secrets; ``""`` if it may use all."""
    known = _names(account, "secrets")
    for volume in spec.get("volumes") or ():
        secret = dig(volume, "secret", "secretName")
        if secret and secret not in known:
            return _why(f'volume with secret.secretName="{secret}"', account)
    for group in ("initContainers", "containers"):
        if why := container_refusal(spec, account, group):
            return why
    for index, secret in enumerate(_names(spec, "imagePullSecrets")):
        if secret not in _names(account, "imagePullSecrets"):
            return _why(f'imagePullSecrets[{index}].name="{secret}"', account, "imagePullSecret")
    return ""


def container_refusal(spec: Object, account: Object, group: str) -> str:
    """The error if a container in ``spec[group]`` has variables from a Secret that the account does not list, else
    ""."""
    known = _names(account, "secrets")
    for container in spec.get(group) or ():
        for place, secret in _in_environment(container):
            if secret not in known:
                used = f'{_KINDS[group]} {container["name"]} with {place} referencing secret.secretName="{secret}"'
                return _why(used, account)
    return ""


def _in_environment(container: Object) -> Iterator[tuple[str, str]]:
    for variable in container.get("env") or ():
        reference = dig(variable, "valueFrom", "secretKeyRef")
        if reference is not None:
            yield f"envVar {variable['name']}", reference.get("name", "")
    for source in container.get("envFrom") or ():
        if source.get("secretRef") is not None:
            yield "envFrom", source["secretRef"].get("name", "")


def _names(obj: Object, field: str) -> list[str]:
    return [one.get("name", "") for one in obj.get(field) or ()]


def _why(used: str, account: Object, what: str = "secret") -> str:
    return f"{used} is not allowed because service account {name_of(account)} does not reference that {what}"
