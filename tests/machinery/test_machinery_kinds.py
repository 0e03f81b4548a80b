"""Checks that every kind is complete: run this after adding one to `machinery/kinds` and `terminal/kinds`."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import get_args

import pytest

from orrery.machinery.definitions import Schema, reference_of, resolve, schema_of
from orrery.machinery.resources import LEASECANDIDATES, RESOURCES, Resource
from orrery.machinery.serving.columns import name_and_age
from orrery.records.objects import StatusRow
from orrery.terminal.kinds import DISPLAYS
from orrery.terminal.kubectl.describe.generic import describe_generic

TEXTS = Path(__file__).resolve().parents[2] / "frontend/src/text"

# The kinds for which kubectl has its own description (`describerMap` in k8s.io/kubectl/pkg/describe).
DESCRIBED_BY_KUBECTL = (
    "CSINode", "CertificateSigningRequest", "ClusterRole", "ClusterRoleBinding", "ConfigMap", "CronJob",
    "DaemonSet", "Deployment", "EndpointSlice", "Endpoints", "HorizontalPodAutoscaler", "IPAddress", "Ingress",
    "IngressClass", "Job", "LimitRange", "Namespace", "NetworkPolicy", "Node", "PersistentVolume",
    "PersistentVolumeClaim", "Pod", "PodDisruptionBudget", "PriorityClass", "ReplicaSet", "ReplicationController",
    "ResourceQuota", "Role", "RoleBinding", "Secret", "Service", "ServiceAccount", "ServiceCIDR", "StatefulSet",
    "StorageClass", "VolumeAttributesClass",
)

# What some kinds may lack, and why.
NOT_NEEDED = {
    "VolumeAttachment": {"defaults": "they are those of inline volumes, which no driver attaches here"},
    "Namespace": {"validation": "its name rule is all there is"},
    "Ingress": {"defaults": "admission sets the class"},
    "RuntimeClass": {"defaults": "only tolerations have one, which stays implicit"},
    "DeviceClass": {"columns": "Kubernetes prints no more"},
    "DeviceTaintRule": {"columns": "Kubernetes prints no more"},
    "ResourceClaimTemplate": {"columns": "Kubernetes prints no more"},
    "ServiceAccount": {"validation": "its metadata is all there is"},
}


def documented_defaults(schema: Schema, path: str = "", within: tuple[str, ...] = ()) -> Iterator[str]:
    """The fields, apart from metadata and status, whose description mentions a default value."""
    name = reference_of(schema)
    if name is not None and name in within:
        return
    within = (*within, name) if name is not None else within
    schema = resolve(schema)
    for field, inner in schema.get("properties", {}).items():
        if field not in ("metadata", "status"):
            if re.search(r"[Dd]efaults? (to|is|value)", inner.get("description", "")):
                yield f"{path}.{field}"
            yield from documented_defaults(inner, f"{path}.{field}", within)
    if "items" in schema:
        yield from documented_defaults(schema["items"], f"{path}[]", within)


def missing_parts(kind: Resource) -> dict[str, str]:
    schema = schema_of(kind.group, kind.version, kind.kind)
    if schema is None:
        return {"schema": f"none is published for {kind.kind} in {kind.api_version}"}
    lacks: dict[str, str] = {}
    if kind.cells is name_and_age:
        lacks["columns"] = "`kubectl get` prints nothing but the name and the age"
    if len(kind.columns) != len(kind.cells({"metadata": {"name": "x"}}, 0)):
        lacks["cells"] = "there must be one for each column"
    defaults = [] if kind.defaults else list(documented_defaults(schema))
    if defaults:
        lacks["defaults"] = f"the schema documents some: {', '.join(defaults[:3])}"
    if kind.validate is None:
        lacks["validation"] = "only schema and metadata are checked"
    display = DISPLAYS.get(kind.group_resource)
    if display is None:
        return {**lacks, "display": "it has no module in terminal/kinds"}
    if display.describe is describe_generic and kind.kind in DESCRIBED_BY_KUBECTL:
        lacks["describe"] = "kubectl has a description of its own for it"
    if display.status_rows is None and kind.subresource("status") is not None:
        lacks["status rows"] = "it has a status that the page does not show"
    return {what: why for what, why in lacks.items() if what not in NOT_NEEDED.get(kind.kind, {})}


@pytest.mark.parametrize("kind", (*RESOURCES, LEASECANDIDATES), ids=lambda kind: kind.kind)
def test_every_kind_is_complete(kind: Resource) -> None:
    assert missing_parts(kind) == {}


def test_missing_parts_of_a_new_kind_are_reported() -> None:
    """This shows that the test above reports what is missing."""
    new = Resource("scheduling.k8s.io", "v1alpha3", "newkinds", "newkind", "PodGroup", namespaced=True)
    assert set(missing_parts(new)) == {"columns", "validation", "defaults", "display"}


@pytest.mark.parametrize("language", ["en", "ko"])
def test_every_status_row_has_a_text(language: str) -> None:
    written = (TEXTS / language / "objects.ts").read_text()
    keys = get_args(StatusRow.model_fields["key"].annotation)
    assert [key for key in keys if f"'objectStatus.key.{key}':" not in written] == []
