"""Validation of volumes, environment variables and the like: each case has one invalid field, which is reported."""

from typing import Any

import pytest

from orrery.machinery import validation
from orrery.machinery.resources import (
    CONFIGMAPS,
    CSIDRIVERS,
    CSINODES,
    DEPLOYMENTS,
    ENDPOINTS,
    ENDPOINTSLICES,
    EVENTS,
    NODES,
    PERSISTENTVOLUMECLAIMS,
    PODS,
    SECRETS,
    SERVICES,
    VOLUMEATTACHMENTS,
    Resource,
)
from orrery.machinery.writing.defaults import apply_defaults

LABELS = {"app": "a"}
REPORTED = {
    "eventTime": "2026-01-01T00:00:00.000000Z", "involvedObject": {"namespace": "default"}, "action": "Binding",
    "reason": "Scheduled", "reportingComponent": "example.com/a", "reportingInstance": "a-1",
}


def wrong(resource: Resource, obj: dict[str, Any]) -> list[str]:
    metadata = {"name": "x", **({"namespace": "default"} if resource.namespaced else {}), **obj.pop("metadata", {})}
    made = apply_defaults(resource, {"metadata": metadata, **obj})
    return [cause.field for cause in validation.validate_create(resource, made)]


def volume(**source: Any) -> list[str]:
    spec = {"containers": [{"name": "c", "image": "i"}], "volumes": [{"name": "v", **source}]}
    return [field.removeprefix("spec.volumes[0].") for field in wrong(PODS, {"spec": spec})]


def container(**more: Any) -> list[str]:
    spec = {"containers": [{"name": "c", "image": "i", **more}], "volumes": [{"name": "v", "emptyDir": {}}]}
    return [field.removeprefix("spec.containers[0].") for field in wrong(PODS, {"spec": spec})]


@pytest.mark.parametrize(("source", "field"), [
    ({"configMap": {"name": "c", "items": [{"key": "k", "path": "a/../b"}]}}, "configMap.items[0].path"),
    ({"configMap": {"name": "c", "defaultMode": 512}}, "configMap.defaultMode"),
    ({"secret": {}}, "secret.secretName"),
    ({"hostPath": {"path": "/a/.."}}, "hostPath.path"),
    ({"downwardAPI": {"items": [{"path": "p", "fieldRef": {"fieldPath": "status.podIP"}}]}},
     "downwardAPI.fieldRef.fieldPath"),
    ({"projected": {"sources": [{"secret": {"name": "s"}, "configMap": {"name": "c"}}]}},
     "projected.sources[0]"),
    ({"ephemeral": {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}},
     "ephemeral.volumeClaimTemplate.spec.accessModes"),
])
def test_an_invalid_volume_is_reported_at_the_invalid_field(source: dict[str, Any], field: str) -> None:
    assert volume(**source) == [field]


def test_ordinary_volumes_are_valid() -> None:
    assert volume(configMap={"name": "c", "items": [{"key": "k", "path": "a/b"}]}) == []
    assert volume(downwardAPI={"items": [{"path": "labels", "fieldRef": {"fieldPath": "metadata.labels"}}]}) == []


@pytest.mark.parametrize(("more", "field"), [
    ({"env": [{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "metadata.whoops"}}}]},
     "env[0].valueFrom.fieldRef.fieldPath"),
    ({"env": [{"name": "A", "valueFrom": {"resourceFieldRef": {"resource": "limits.gpu"}}}]},
     "env[0].valueFrom.resourceFieldRef.resource"),
    ({"env": [{"name": "A", "valueFrom": {"secretKeyRef": {"name": "s"}}}]}, "env[0].valueFrom.secretKeyRef.key"),
    ({"envFrom": [{"configMapRef": {"name": "$"}}]}, "envFrom[0].configMapRef.name"),
    ({"volumeMounts": [{"name": "v", "mountPath": "/a", "subPath": "../b"}]}, "volumeMounts.subPath"),
    ({"resources": {"requests": {"example.com/gpu": "1"}}}, "resources.limits"),
    ({"terminationMessagePolicy": "Never"}, "terminationMessagePolicy"),
])
def test_an_invalid_container_is_reported_at_the_invalid_field(more: dict[str, Any], field: str) -> None:
    assert container(**more) == [field]


@pytest.mark.parametrize(("resource", "obj", "field"), [
    (SECRETS, {"type": "kubernetes.io/tls", "data": {"tls.crt": "YQ=="}}, "data[tls.key]"),
    (SECRETS, {"type": "kubernetes.io/dockercfg", "data": {".dockercfg": "YQ=="}}, "data[.dockercfg]"),
    (SERVICES, {"spec": {"ports": [{"port": 80}], "externalIPs": ["127.0.0.1"]}}, "spec.externalIPs[0]"),
    (SERVICES, {"spec": {"ports": [{"port": 80}], "loadBalancerSourceRanges": ["10.0.0.0/8"]}},
     "spec.LoadBalancerSourceRanges"),
    (NODES, {"spec": {"podCIDRs": ["10.0.0.0/24", "10.0.1.0/24"]}}, "spec.podCIDRs"),
    (ENDPOINTS, {"subsets": [{"addresses": [{"ip": "10.0.0.1"}], "ports": [{"port": 1}, {"name": "b", "port": 2}]}]},
     "subsets[0].ports[0].name"),
    (PERSISTENTVOLUMECLAIMS, {"spec": {
        "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}},
        "selector": {"matchExpressions": [{"key": "a", "operator": "Is"}]},
    }}, "spec.selector.matchExpressions[0].operator"),
    (CONFIGMAPS, {"metadata": {"finalizers": ["hold"]}}, "metadata.finalizers[0]"),
    (CONFIGMAPS, {"metadata": {"finalizers": ["orphan", "foregroundDeletion"]}}, "metadata.finalizers"),
    (CONFIGMAPS, {"metadata": {"ownerReferences": [{"apiVersion": "v1", "kind": "Event", "name": "e", "uid": "u"}]}},
     "metadata.ownerReferences[0]"),
    (DEPLOYMENTS, {"spec": {"selector": {"matchLabels": LABELS}, "template": {
        "metadata": {"labels": LABELS, "annotations": {"-": ""}}, "spec": {"containers": [{"name": "c", "image": "i"}]},
    }}}, "spec.template.annotations"),
    (ENDPOINTS, {"subsets": [{"addresses": [{"ip": "169.254.1.1"}]}]}, "subsets[0].addresses[0].ip"),
    (ENDPOINTSLICES, {"addressType": "IPv6", "endpoints": [{"addresses": ["10.0.0.1"]}]}, "endpoints[0].addresses"),
    (ENDPOINTSLICES, {"addressType": "IPv4", "endpoints": [
        {"addresses": ["10.0.0.1"], "hints": {"forZones": [{"name": "a"}, {"name": "a"}]}},
    ]}, "endpoints[0].hints.forZones[1].name"),
    (ENDPOINTSLICES, {"addressType": "IPv4", "endpoints": [], "ports": [{"name": "A"}]}, "ports[0].name"),
    (EVENTS, {**REPORTED, "action": ""}, "action"),
    (EVENTS, {**REPORTED, "message": "m" * 1025}, "message"),
    (CSIDRIVERS, {"spec": {"nodeAllocatableUpdatePeriodSeconds": 9}}, "spec.nodeAllocatableUpdatePeriodSeconds"),
    (CSINODES, {"spec": {"drivers": [{"name": "a.b", "nodeID": "n", "topologyKeys": ["z", "z"]}]}},
     "spec.drivers[0]"),
    (VOLUMEATTACHMENTS, {"spec": {"attacher": "a b", "nodeName": "n", "source": {"persistentVolumeName": "v"}}},
     "spec.attacher"),
])
def test_other_objects_are_reported_at_the_invalid_field(resource: Resource, obj: dict[str, Any], field: str) -> None:
    assert wrong(resource, obj) == [field]


def test_a_mirror_pod_needs_a_node_name() -> None:
    metadata = {"annotations": {"kubernetes.io/config.mirror": "a"}}
    fields = wrong(PODS, {"metadata": metadata, "spec": {"containers": [{"name": "c", "image": "i"}]}})
    assert fields == ["metadata.annotations[kubernetes.io/config.mirror]"]
