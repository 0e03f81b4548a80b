"""Walks through an object and gives each value a role. Only a field that Kubernetes defines can be a name."""

import re
from collections.abc import Callable
from typing import Any, Literal

from orrery.check.input.routes import is_route
from orrery.machinery.definitions import (
    META,
    Schema,
    inner_schema,
    reference_of,
    reference_to,
    schema_for,
    type_name,
)
from orrery.machinery.objects import Document, Object

# name: Kubernetes itself reads it, like a label or an image.  text: the simulation reads it.  path: of a URL.
# command: a list of words.  setting: a variable or an entry of a ConfigMap, which something may read.
# reference: a field that Kubernetes does not define, which may name an object.  unread: nothing reads it.
TextRole = Literal["name", "text", "path", "command", "setting", "reference", "unread"]
TextVisitor = Callable[[TextRole, str, Any], Any]  # takes the role, the name of the field or variable, and the value

_DROPPED = ("kubectl.kubernetes.io/last-applied-configuration", "caBundle")  # stand-ins need no certificates
_BY_FIELD: dict[str, TextRole] = {
    "args": "command", "command": "command", "url": "text", "enum": "name",
    **dict.fromkeys((
        "annotations", "userAnnotations", "unverifiedUserAnnotations", "volumeAttributes", "mountOptions", "repository",
        "diskURI", "volumeHandle", "gmsaCredentialSpec", "description", "title", "trustBundle",
    ), "unread"),
}
_BY_TYPE: dict[tuple[str, str], TextRole] = {
    ("EnvVar", "value"): "setting", ("ConfigMap", "data"): "setting", ("ConfigMap", "binaryData"): "unread",
    ("HTTPGetAction", "path"): "path", ("HTTPIngressPath", "path"): "path", ("HTTPHeader", "value"): "unread",
    ("FlexVolumeSource", "options"): "unread", ("FlexPersistentVolumeSource", "options"): "unread",
    ("StorageClass", "parameters"): "unread", ("VolumeAttributesClass", "parameters"): "unread",
    ("JSONSchemaProps", "default"): "text",
}
# The annotations, parameters and headers that are read, by their names.
_READ_AS_NAME = re.compile(
    r"orrery\.dev/.+|(?:helm\.sh|argocd\.argoproj\.io)/hook(?:-delete-policy)?|replication-type|skuName|"
    r"(?:deployment|controller|pv|volumes?|storageclass|ingressclass|scheduler|batch|rbac\.authorization|service|"
    r"(?:container\.)?(?:seccomp|apparmor)\.security)(?:\.alpha)?\.kubernetes\.io/.+|"
    r"(?:pv|volume|storageclass|container\.apparmor\.security)\.beta\.kubernetes\.io/(?!mount-options).+|"
    r"kubernetes\.io/(?:ingress\.class|service-account\.\w+|config\.\w+)|"
    r"kubectl\.kubernetes\.io/(?:default-container|restartedAt)"
)
_READ_AS_TEXT = re.compile(r"(?:nginx\.ingress\.kubernetes|prometheus)\.io/.+|(?i:host|accept|x-forwarded-proto)")
_SWITCHES = ("true", "false", "enabled", "disabled", "ingress")
_NAMES_IN_ROUTES = ("name", "namespace", "kind", "group", "sectionName", "port", "host", "hostname", "hostnames")
_HEADER = {"apiVersion": {"type": "string"}, "kind": {"type": "string"}, "metadata": reference_to(f"{META}ObjectMeta")}


def with_visited_values(obj: Object, visit: TextVisitor) -> Document:
    """Returns a copy of an object in which `visit` has replaced each value. The values of a Secret are left out."""
    fields = {key: value for key, value in obj.items() if obj["kind"] != "Secret" or key not in ("data", "stringData")}
    schema = schema_for(obj["apiVersion"], obj["kind"])
    is_simulated = is_route(obj) or obj["apiVersion"].partition("/")[0].endswith(".k8s.io")

    def undefined(key: str) -> TextRole:
        if schema is not None or not is_simulated:
            return "reference"
        return "name" if key in _NAMES_IN_ROUTES else "text"

    def walk(value: Any, own: Schema | None, owner: str, key: str, role: TextRole | None) -> Any:
        if isinstance(value, dict):
            owner = (reference_of(own or {}) or "").rpartition(".")[2] or owner * (own is schema)
            named = value["name"] if isinstance(value.get("name"), str) and "value" in value else None
            return {
                field: walk(
                    item, inner_schema(own, field), "", named if named and field == "value" else field,
                    role or (owner and (_BY_TYPE.get((owner, field)) or _BY_FIELD.get(field))) or None,
                ) for field, item in value.items() if field not in _DROPPED or key in ("data", "binaryData")
            }
        if isinstance(value, list):
            if role == "command" and all(isinstance(each, str) for each in value):
                return visit(role, key, value)
            return [walk(item, inner_schema(own, 0), "", key, role) for item in value]
        if role is None:
            role = "name" if type_name(own) not in ("", "object", "array") or key.startswith("$") else undefined(key)
        return visit(_refined(role, key, value), key, value)

    copy: Document = walk(fields, schema or {"properties": _HEADER}, obj["kind"], "", None)
    return copy


def _refined(role: TextRole, key: str, value: object) -> TextRole:
    """Returns the role of a single value, given that of the field that contains it."""
    if role != "unread":
        return "unread" if role == "command" else role
    if _READ_AS_NAME.fullmatch(key) or value in _SWITCHES:
        return "name"
    return "text" if _READ_AS_TEXT.fullmatch(key) else role
