"""Which Secrets the Pods of a ServiceAccount may use, if it limits them: only those that it mentions."""

from __future__ import annotations

from orrery.machinery.objects import Object, annotations_of, dig, name_of
from orrery.machinery.workloads.references import SECRET, config_references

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
    for each in config_references(spec, SECRET):
        if each.path[0] == group and each.name not in known:
            place = f"envVar {dig(spec, *each.path[:4], 'name')}" if each.is_one_variable else "envFrom"
            used = f'{_KINDS[group]} {each.holder["name"]} with {place} referencing secret.secretName="{each.name}"'
            return _why(used, account)
    return ""


def _names(obj: Object, field: str) -> list[str]:
    return [one.get("name", "") for one in obj.get(field) or ()]


def _why(used: str, account: Object, what: str = "secret") -> str:
    return f"{used} is not allowed because service account {name_of(account)} does not reference that {what}"
