"""Which metadata a write to ``status`` changes."""

from __future__ import annotations

from typing import Any

import pytest
from apiserver_lab import DEPLOYMENTS, NAMESPACES, PODS, Lab, deployment, pod

MERGE = "application/merge-patch+json"
NODES = "/api/v1/nodes"
CLAIMS = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims"
OWNER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "a", "uid": "1"}
CHANGES = {"labels": {"new": "yes"}, "annotations": {"new": "yes"}, "ownerReferences": [OWNER]}


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


@pytest.mark.parametrize(("path", "body", "changed"), [
    (NODES, {"metadata": {"name": "web"}}, ["labels", "annotations", "ownerReferences"]),
    (PODS, pod(), ["labels", "annotations"]),
    (DEPLOYMENTS, deployment(), ["annotations", "ownerReferences"]),
    (CLAIMS, {"metadata": {"name": "web"}, "spec": {}}, []),
])
def test_it_depends_on_the_kind(lab: Lab, path: str, body: dict[str, Any], changed: list[str]) -> None:
    old = lab.ok("POST", path, body)["metadata"]
    new = lab.ok("PATCH", f"{path}/web/status", {"metadata": CHANGES}, content_type=MERGE)["metadata"]
    assert [field for field in CHANGES if new.get(field) != old.get(field)] == changed


@pytest.mark.parametrize("metadata", [
    {"labels": {"a b": "c"}}, {"annotations": {"a b": "c"}}, {"ownerReferences": [OWNER | {"uid": ""}]},
    {"finalizers": ["a b"]},
])
def test_it_is_validated(lab: Lab, metadata: dict[str, Any]) -> None:
    code, _, message = lab.fails("PATCH", f"{NAMESPACES}/default/status", {"metadata": metadata}, content_type=MERGE)
    assert code == 422 and f"metadata.{next(iter(metadata))}" in message


def test_a_namespace_keeps_the_label_with_its_name(lab: Lab) -> None:
    forged = {"metadata": {"labels": {"kubernetes.io/metadata.name": "kube-system", "team": "a"}}}
    labels = lab.ok("PATCH", f"{NAMESPACES}/default/status", forged, content_type=MERGE)["metadata"]["labels"]
    assert labels == {"kubernetes.io/metadata.name": "default", "team": "a"}


def test_who_applies_a_label_with_the_status_owns_it(lab: Lab) -> None:
    lab.ok("POST", NODES, {"metadata": {"name": "applied"}})
    how: dict[str, Any] = {"content_type": "application/apply-patch+yaml", "query": {"fieldManager": "agent"}}
    for labels in ({"a": "1", "b": "2"}, {"a": "1"}):
        body = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "applied", "labels": labels}}
        assert lab.ok("PATCH", f"{NODES}/applied/status", body, **how)["metadata"]["labels"] == labels


def test_a_kubelet_sets_no_reserved_labels_through_a_status() -> None:
    lab = Lab()
    lab.ok("POST", NODES, {"metadata": {"name": "worker-1"}})
    lab.ok("POST", PODS, pod(spec={"nodeName": "worker-1"}))
    how: dict[str, Any] = {"content_type": MERGE, "who": ("system:node:worker-1", ("system:nodes",))}
    reserved, free = ({"metadata": {"labels": {key: "a"}}} for key in ("node-restriction.kubernetes.io/pool", "disk"))
    assert "not allowed to modify labels" in lab.fails("PATCH", f"{NODES}/worker-1/status", reserved, **how)[2]
    assert lab.ok("PATCH", f"{NODES}/worker-1/status", free, **how)["metadata"]["labels"] == {"disk": "a"}
    assert "cannot update labels through pod status" in lab.fails("PATCH", f"{PODS}/web/status", free, **how)[2]
