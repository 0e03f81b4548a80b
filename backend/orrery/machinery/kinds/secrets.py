"""Secrets."""

from __future__ import annotations

import base64
import re
from collections.abc import Mapping
from typing import Any

from orrery.machinery.encoding.go_json_errors import object_problem
from orrery.machinery.fields import readers
from orrery.machinery.kinds.configmaps import KEYS, LIMIT_BYTES, DataStrategy, decoded_bytes, immutable_update
from orrery.machinery.objects import Document, annotations_of, name_of
from orrery.machinery.policies import account_secrets
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, invalid, required, too_long, unchanged
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults

_KEYS = {
    "dockercfg": (".dockercfg",), "dockerconfigjson": (".dockerconfigjson",), "ssh-auth": ("ssh-privatekey",),
    "tls": ("tls.crt", "tls.key"),
}


BOOTSTRAP_TOKEN = "bootstrap.kubernetes.io/token"  # a type of Secret
BOOTSTRAP_GROUP = re.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]")


def _fill_defaults(secret: Document) -> None:
    set_defaults(secret, type="Opaque")
    plain = secret.pop("stringData", None)
    for key, text in (plain or {}).items():
        part_of(secret, "data")[key] = base64.b64encode(text.encode()).decode()


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes: list[StatusCause] = []
    data = obj.get("data") or {}
    for key in data:
        causes += by_rule(f"data[{key}]", key, names.config_key)
    if sum(map(decoded_bytes, data.values())) > LIMIT_BYTES:
        causes.append(too_long("data", LIMIT_BYTES))
    if obj.get("type") == account_secrets.TYPE and not annotations_of(obj).get(account_secrets.ACCOUNT):
        causes.append(required(f"metadata.annotations[{account_secrets.ACCOUNT}]"))
    return causes + _of_type(str(obj.get("type") or ""), data)


def _of_type(kind: str, data: Mapping[str, str]) -> list[StatusCause]:
    """The required keys of Kubernetes' own Secret types."""
    kind = kind.removeprefix("kubernetes.io/")
    if kind == "basic-auth" and not {"username", "password"} & data.keys():
        return [required("data[username]"), required("data[password]")]
    causes = [required(f"data[{key}]") for key in _KEYS.get(kind, ()) if key not in data]
    if kind == "ssh-auth" and data.get(_KEYS[kind][0]) == "":
        return [required(f"data[{_KEYS[kind][0]}]")]
    if kind.startswith("dockerc") and not causes:
        key = _KEYS[kind][0]
        problem = object_problem(base64.b64decode(data[key]).decode(errors="replace"))
        causes += [invalid(f"data[{key}]", "<secret contents redacted>", problem)] if problem else []
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The type is immutable."""
    return unchanged(new, old, "type") + immutable_update(new, old)


def _cells(secret: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(secret), secret.get("type", ""), len(secret.get("data") or ()), age(secret, now_s)]


_COLUMNS = (NAME, Column("Type", "What the secret is for."), KEYS, AGE)


SECRETS = Resource(
    group="",
    version="v1",
    plural="secrets",
    singular="secret",
    kind="Secret",
    namespaced=True,
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    selectable_fields=readers("type"),
    strategy=DataStrategy,
)
