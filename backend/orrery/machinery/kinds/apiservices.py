"""APIServices: which server answers for each API group and version."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, dig, find_condition, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import invalid, not_supported, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy

AVAILABLE = "Available"
_STATUSES = ("True", "False", "Unknown")


def _fill_defaults(service: Document) -> None:
    reference = dig(service, "spec", "service")
    if reference is not None:
        set_defaults(reference, port=443)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    group, version = spec.get("group") or "", spec.get("version") or ""
    causes: list[StatusCause] = []
    if name_of(obj) != f"{version}.{group}":
        why = f'must be `spec.version+"."+spec.group`: "{version}.{group}"'
        causes.append(invalid("metadata.name", name_of(obj), why))
    if not group and version != "v1":
        causes.append(required("spec.group", "only v1 may have an empty group and it better be legacy kube"))
    if group:
        causes += [invalid("spec.group", group, problem) for problem in names.subdomain(group)]
    causes += [invalid("spec.version", version, problem) for problem in names.dns_1035(version)]
    for field, most in (("groupPriorityMinimum", 20000), ("versionPriority", 1000)):
        value = spec.get(field, 0)
        if not 0 < value <= most:
            causes.append(invalid(f"spec.{field}", value, f"must be positive and less than {most}"))
    service = spec.get("service")
    if service is None:
        if spec.get("caBundle"):
            size = f"{len(base64.b64decode(spec['caBundle']))} bytes"
            causes.append(invalid("spec.caBundle", size, "local APIServices may not have a caBundle"))
        if spec.get("insecureSkipTLSVerify"):
            why = "local APIServices may not have insecureSkipTLSVerify"
            causes.append(invalid("spec.insecureSkipTLSVerify", True, why))
        return causes
    causes += [required(f"spec.service.{field}") for field in ("namespace", "name") if not service.get(field)]
    port = service.get("port", 443)
    causes += [invalid("spec.service.port", port, f"port is not valid: {why}") for why in names.port_number(port)]
    if spec.get("insecureSkipTLSVerify") and spec.get("caBundle"):
        causes.append(invalid("spec.insecureSkipTLSVerify", True, "may not be true if caBundle is present"))
    return causes


def _cells(service: Mapping[str, Any], now_s: int) -> Cells:
    reference, condition = dig(service, "spec", "service"), find_condition(service, AVAILABLE) or {}
    where = "Local" if reference is None else f"{reference.get('namespace')}/{reference.get('name')}"
    status = condition.get("status", "Unknown")
    shown = status if status == "True" else f"{status} ({condition['reason']})" if condition.get("reason") else status
    return [name_of(service), where, shown, age(service, now_s)]


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return [
        not_supported(f"status.conditions[{index}].status", condition.get("status") or "", _STATUSES)
        for index, condition in enumerate(dig(new, "status", "conditions", default=()))
        if condition.get("status") not in _STATUSES
    ]


class ApiServiceStrategy(Strategy):
    """A group and version that the API server itself serves is available at once."""

    unconditional_update = False
    kept_by_status = ALL_METADATA

    def initial_status(self, obj: Document) -> Document:
        return super().initial_status(obj) if _is_remote(obj) else _available(obj)

    def with_identity(self, obj: Document) -> Document:
        return obj if _is_remote(obj) else _available(obj)  # the time is known now


def _is_remote(service: Document) -> bool:
    return dig(service, "spec", "service") is not None


def _available(service: Document) -> Document:
    since = service["metadata"].get("creationTimestamp")
    condition = {"type": AVAILABLE, "status": "True", "lastTransitionTime": since, "reason": "Local",
                 "message": "Local APIServices are always available"}
    return {**service, "status": {"conditions": [condition]}}


APISERVICES = Resource(
    group="apiregistration.k8s.io",
    version="v1",
    plural="apiservices",
    singular="apiservice",
    kind="APIService",
    namespaced=False,
    storage_prefix="apiregistration.k8s.io/apiservices",
    categories=("api-extensions",),
    subresources=(status_of("APIService"),),
    name_rule=names.path_segment,
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=_validate_status,
    columns=(
        NAME,
        Column("Service", "The Service that serves this API; Local means the API server itself."),
        Column("Available", "Whether it answers."),
        AGE,
    ),
    cells=_cells,
    strategy=ApiServiceStrategy,
)
