"""Rules of Kubernetes' validation that depend on several fields: operating systems, restarts, metrics, quota scopes."""

from __future__ import annotations

from typing import Any

import pytest

from orrery.machinery import resources as r
from orrery.machinery.validation import validate_create
from orrery.machinery.writing.defaults import apply_defaults

LINUX, WINDOWS = {"os": {"name": "linux"}}, {"os": {"name": "windows"}}


def causes(kind: r.Resource, **content: Any) -> list[str]:
    metadata = {"name": "web", **({"namespace": "demo"} if kind.namespaced else {})}
    return [str(cause) for cause in validate_create(kind, apply_defaults(kind, {"metadata": metadata, **content}))]


def pod(container: dict[str, Any], **spec: Any) -> list[str]:
    return causes(r.PODS, spec={"containers": [{"name": "web", "image": "nginx", **container}], **spec})


@pytest.mark.parametrize(
    ("container", "spec", "problem"),
    [
        ({"lifecycle": {"stopSignal": "SIGUSR1"}}, LINUX, ""),
        ({"lifecycle": {"stopSignal": "SIGTERM"}}, {}, "stopSignal: Forbidden: may not be set for containers"),
        ({"lifecycle": {"stopSignal": "SIGUSR1"}}, WINDOWS, '"SIGUSR1": supported values: "SIGKILL", "SIGTERM"'),
        ({"securityContext": {"runAsUser": 1}}, WINDOWS, "runAsUser: Forbidden: cannot be set for a windows pod"),
        ({}, {**WINDOWS, "hostPID": True}, "spec.hostPID: Forbidden: cannot be set for a windows pod"),
        ({"securityContext": {"windowsOptions": {"runAsUserName": "a\\b"}}}, WINDOWS, ""),
        ({"securityContext": {"windowsOptions": {"runAsUserName": "a"}}}, LINUX, "cannot be set for a linux pod"),
        ({"securityContext": {"windowsOptions": {"runAsUserName": ""}}}, {}, "runAsUserName cannot be an empty string"),
        ({"restartPolicyRules": [{"action": "Restart", "exitCodes": {"operator": "In", "values": [42]}}]}, {},
         "restartPolicy: Required value: must specify restartPolicy when restart rules are used"),
        ({"restartPolicy": "Never", "restartPolicyRules": [{"action": "Restart"}]}, {}, "exitCodes: Required value"),
        ({"envFrom": [{"prefix": "a=", "configMapRef": {"name": "a"}}]}, {}, "envFrom[0].prefix: Invalid value"),
        ({}, {"hostnameOverride": "a.b"}, ""),
        ({}, {"hostnameOverride": "a", "hostNetwork": True}, "hostnameOverride: Forbidden"),
        ({}, {"volumes": [{"name": "v", "image": {}}]}, "image.reference: Required value"),
    ],
)
def test_fields_of_a_pod_must_fit_each_other(container: dict[str, Any], spec: dict[str, Any], problem: str) -> None:
    found = pod(container, **spec)
    assert any(problem in one for one in found) if problem else not found


@pytest.mark.parametrize(
    ("metric", "problem"),
    [
        ({"type": "Pods", "pods": {
            "metric": {"name": "x"}, "target": {"type": "AverageValue", "averageValue": "1"}}}, ""),
        ({"type": "Pods", "pods": {"metric": {"name": "x"}, "target": {"type": "Value", "value": "1"}}},
         "target.averageValue: Required value: must specify a positive target averageValue"),
        ({"type": "External", "external": {"metric": {}, "target": {"type": "Value", "value": "1"}}},
         "metric.name: Required value: must specify a metric name"),
        ({"type": "Resource", "resource": {"name": "cpu", "target": {
            "type": "Utilization", "averageUtilization": 50, "averageValue": "1"}}},
         "target.averageValue: Forbidden: may not set both a target raw value and a target utilization"),
        ({"type": "ContainerResource", "containerResource": {"name": "cpu", "target": {
            "type": "Utilization", "averageUtilization": 50}}}, "container: Required value: must specify a container"),
    ],
)
def test_a_metric_has_the_target_of_its_type(metric: dict[str, Any], problem: str) -> None:
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    found = causes(r.HORIZONTALPODAUTOSCALERS, spec={"maxReplicas": 3, "scaleTargetRef": target, "metrics": [metric]})
    assert any(problem in one for one in found) if problem else not found


@pytest.mark.parametrize(
    ("spec", "problem"),
    [
        ({"scopes": ["BestEffort"], "hard": {"pods": "1"}}, ""),
        ({"scopes": ["BestEffort"], "hard": {"cpu": "1"}}, "spec.scopes: Invalid value"),
        ({"scopes": ["VolumeAttributesClass"], "hard": {"requests.storage": "1Gi"}}, ""),
        ({"scopes": ["VolumeAttributesClass"], "hard": {"pods": "1"}}, "unsupported scope applied to resource"),
        ({"scopeSelector": {"matchExpressions": [{"scopeName": "PriorityClass", "operator": "In"}]}},
         "at least one value"),
        ({"scopeSelector": {"matchExpressions": [{"scopeName": "Terminating", "operator": "DoesNotExist"}]}},
         "must be 'Exists'"),
    ],
)
def test_a_quota_has_scopes_for_its_resources(spec: dict[str, Any], problem: str) -> None:
    found = causes(r.RESOURCEQUOTAS, spec=spec)
    assert any(problem in one for one in found) if problem else not found


def test_a_quota_for_volume_attributes_counts_their_claims() -> None:
    from orrery.machinery.policies.quotas import matches

    term = {"scopeName": "VolumeAttributesClass", "operator": "In", "values": ["gold"]}
    quota = {"spec": {"hard": {"persistentvolumeclaims": "1"}, "scopeSelector": {"matchExpressions": [term]}}}
    for name, counted in (("gold", True), ("silver", False), (None, False)):
        assert matches(quota, r.PERSISTENTVOLUMECLAIMS, {"spec": {"volumeAttributesClassName": name}}) is counted
    changing = {"spec": {}, "status": {"modifyVolumeStatus": {"targetVolumeAttributesClassName": "gold"}}}
    assert matches(quota, r.PERSISTENTVOLUMECLAIMS, changing) and not matches(quota, r.PODS, {"spec": {}})


@pytest.mark.parametrize(
    ("expression", "problem"),
    [
        ('device.attributes["gpu.example.com"].model == "a" && device.driver != ""', ""),
        ("device.drive == 'x'", "compilation failed: ERROR: <input>:1:7: undefined field 'drive'"),
        ("device.driver", "must evaluate to bool or the unknown type, not string"),
    ],
)
def test_selectors_of_devices_are_compiled(expression: str, problem: str) -> None:
    found = causes(r.DEVICECLASSES, spec={"selectors": [{"cel": {"expression": expression}}]})
    assert any(problem in one for one in found) if problem else not found
