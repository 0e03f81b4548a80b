"""Keeps clients of etcd from storing Kubernetes objects that no API server would have stored.

Go's decoder rejects or completes such an object, and each real component has its own way to fail on the rest. That is
not simulated: the components here rely on valid objects. Other values pass, and the API server cannot read them.
"""

import orjson

from orrery.etcd.errors import INVALID_ARGUMENT, EtcdError
from orrery.machinery.definitions import META
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.resources import RESOURCES, STORAGE_ROOT, by_kind
from orrery.machinery.validation import validate_object, validate_status
from orrery.machinery.wire import StatusError
from orrery.machinery.writing import schema
from orrery.machinery.writing.defaults import apply_status_defaults


def check_put(key: bytes, value: bytes) -> None:
    """Raises EtcdError if the API server would take the value for an object, but it is not a valid one."""
    name = key.decode(errors="replace")
    if not name.startswith(f"{STORAGE_ROOT}/"):
        return
    try:
        obj = orjson.loads(value)
    except orjson.JSONDecodeError:
        return
    if isinstance(obj, dict) and "kind" in obj and "metadata" in obj and (problem := _problem(name, obj)):
        raise EtcdError(
            INVALID_ARGUMENT,
            f"[orrery] storing an invalid object in etcd is not simulated; correct it, or use kubectl: {problem[:300]}",
        )


def _problem(key: str, obj: Document) -> str:
    if not schema.checker(f"{META}ObjectMeta")(obj["metadata"]):
        return "its metadata has an unknown field, an empty field, or a value of the wrong type"
    if not any(key.startswith(each.key_prefix()) for each in RESOURCES):
        return ""  # a custom resource, whose other fields no component relies on
    resource = by_kind(str(obj.get("apiVersion")), str(obj["kind"]))
    if resource is None or key != resource.key(namespace_of(obj), name_of(obj)):
        return "its apiVersion, kind, namespace or name does not match the key"
    try:
        decoded = schema.decode(obj, resource.api_version, resource.kind).document
    except StatusError as error:
        return error.message
    complete = apply_status_defaults(resource, decoded, {})
    for cause in (*validate_object(resource, complete), *validate_status(resource, complete, _as_created(complete))):
        return f"{cause.field}: {cause.message}"
    if complete != obj or _has_null(obj) or not obj["metadata"].get("uid"):
        return "the API server would store it differently: with metadata.uid, defaults, and amounts in canonical form"
    return ""


def _as_created(obj: Document) -> Document:
    """Returns the object before anybody reported its status. Only a Pod's class of service is set from the start."""
    return {**obj, "status": {key: value for key, value in (obj.get("status") or {}).items() if key == "qosClass"}}


def _has_null(value: object) -> bool:
    inner = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return value is None or any(map(_has_null, inner))
