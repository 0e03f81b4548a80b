"""Rules for Pods, templates and volumes, each with a specimen that breaks it and all errors that Kubernetes lists."""

from __future__ import annotations

import copy
from typing import Any

import pytest
from kube import container, pod, thing, workload

from orrery.machinery import resources as r
from orrery.machinery.validation import validate_create, validate_update
from orrery.machinery.writing.defaults import apply_defaults

Object = dict[str, Any]

PORT = {"containerPort": 80}
IMAGE_VOLUME = {"name": "v", "image": {"reference": "models:1"}}
DUPLICATE = "Duplicate value"


def problems(resource: r.Resource, obj: Object) -> list[str]:
    return [str(cause) for cause in validate_create(resource, apply_defaults(resource, copy.deepcopy(obj)))]


def changes(resource: r.Resource, old: Object, new: Object) -> list[str]:
    before, after = (apply_defaults(resource, copy.deepcopy(each)) for each in (old, new))
    return [str(cause) for cause in validate_update(resource, after, before)]


@pytest.mark.parametrize(
    ("fields", "spec", "expected"),
    [
        ({"image": " nginx"}, {}, ["spec.containers[0].image: Invalid value: \" nginx\": must not have leading or "
                                   "trailing whitespace"]),
        ({"volumeMounts": [{"name": "v", "mountPath": "/v", "subPath": "a"}]}, {"volumes": [IMAGE_VOLUME]}, []),
        ({"volumeMounts": [{"name": "v", "mountPath": "/v", "bindMountOptions": ["noexec", "noexec"]}]},
         {"volumes": [{"name": "v"}]},
         ['spec.containers[0].volumeMounts[0].bindMountOptions[1]: Duplicate value: "noexec"']),
        ({"volumeMounts": [{"name": "v", "mountPath": "/v"}]}, {"volumes": [{"name": "v", "hostPath": {"path": ""}}]},
         ["spec.volumes[0].hostPath.path: Required value", 'spec.containers[0].volumeMounts[0].name: Not found: "v"']),
        ({"envFrom": [{}]}, {}, ['spec.containers[0].envFrom: Invalid value: "": must specify one of: `configMapRef` '
                                 "or `secretRef`"]),
        ({"env": [{"name": "A", "valueFrom": {"fileKeyRef": {"key": "A", "path": "env", "volumeName": "v"}}}]},
         {"volumes": [{"name": "v"}]}, []),
        ({"env": [{"name": "A", "valueFrom": {"fileKeyRef": {"key": "A", "path": "env", "volumeName": "v"}}}]}, {},
         ['spec.containers[0].env[0].valueFrom.fileKeyRef.volumeName: Not found: "v"']),
        ({"readinessProbe": {"httpGet": {"port": 80, "scheme": "HTTPS", "protocol": "HTTP2"}}}, {},
         ['spec.containers[0].readinessProbe.httpGet.protocol: Invalid value: "HTTP2": is only supported with HTTP '
          "(H2C)"]),
        ({}, {"resources": {"requests": {"cpu": "1"}}, "containers": [
            container(resources={"requests": {"cpu": "2"}})]},
         ['spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to aggregate container '
          "requests of 2"]),
        ({}, {"dnsConfig": {"searches": ["_tcp.example.com", "."]}}, []),
        ({}, {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [
            {"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a"]}]}]}}}}, []),
        ({"securityContext": {"windowsOptions": {"hostProcess": True}}}, {},
         ["spec.hostNetwork: Invalid value: false: hostNetwork must be true if pod contains any hostProcess "
          "containers"]),
        ({}, {"hostUsers": False, "hostNetwork": True}, ["spec.hostNetwork: Forbidden: when `hostUsers` is false"]),
    ],
)
def test_a_pod_breaks_exactly_these_rules(fields: Object, spec: Object, expected: list[str]) -> None:
    assert problems(r.PODS, pod("web", **{"containers": [container(**fields)], **spec})) == expected


def test_values_of_required_node_affinity_are_values_of_labels() -> None:
    terms = [{"matchExpressions": [{"key": "zone", "operator": "In", "values": ["a b"]}]}]
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
    preferred = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "preference": terms[0]}]}
    assert "values[0]: Invalid value: \"a b\"" in problems(r.PODS, pod(affinity={"nodeAffinity": required}))[0]
    assert problems(r.PODS, pod(affinity={"nodeAffinity": preferred})) == []


def test_errors_are_listed_in_the_order_of_kubernetes() -> None:
    broken = pod(
        "web", container(image="", ports=[{"containerPort": 0}], resources={"limits": {"gpu": 1}}),
        volumes=[{"name": "A"}], dnsPolicy="x", hostname="A", nodeSelector={"a b": ""}, activeDeadlineSeconds=0,
        tolerations=[{"key": "a", "operator": "x"}], priorityClassName="A",
    )
    fields = list(dict.fromkeys(text.partition(": ")[0] for text in problems(r.PODS, broken)))
    assert fields == [
        "spec.volumes[0].name", "spec.containers[0].image", "spec.containers[0].ports[0].containerPort",
        "spec.containers[0].resources.limits[gpu]", "spec.containers[0].resources.requests[gpu]", "spec.dnsPolicy",
        "spec.nodeSelector", "spec.activeDeadlineSeconds", "spec.hostname", "spec.tolerations[0].operator",
        "spec.priorityClassName",
    ]


@pytest.mark.parametrize(
    ("annotations", "spec", "expected"),
    [
        ({"container.apparmor.security.beta.kubernetes.io/x": "unconfined"}, {}, 'Invalid value: "x": container not f'),
        ({"seccomp.security.alpha.kubernetes.io/pod": "strict"}, {}, "must be a valid seccomp profile"),
        ({"seccomp.security.alpha.kubernetes.io/pod": "unconfined"},
         {"securityContext": {"seccompProfile": {"type": "RuntimeDefault"}}},
         "spec.securityContext.seccompProfile.type: Forbidden: seccomp type in annotation and field must match"),
    ],
)
def test_annotations_of_pods_are_checked(annotations: Object, spec: Object, expected: str) -> None:
    [found] = problems(r.PODS, pod(metadata={"annotations": annotations}, **spec))
    assert expected in found


def test_a_workload_without_a_selector_gets_both_of_kubernetes_errors() -> None:
    deployment = workload("Deployment")
    del deployment["spec"]["selector"]
    assert problems(r.DEPLOYMENTS, deployment) == [
        "spec.selector: Required value",
        'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    ]


CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Gi"}}}


def claim(phase: str = "", capacity: str = "", **spec: Any) -> Object:
    status = {"phase": phase, "capacity": {"storage": capacity}} if phase else None
    return thing("PersistentVolumeClaim", "data", spec={**CLAIM, **spec}, status=status)


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (claim("Bound", "2Gi"), claim("Bound", "2Gi", resources={"requests": {"storage": "3Gi"}}), []),
        (claim("Bound", "1Gi"), claim("Bound", "1Gi", resources={"requests": {"storage": "1Gi"}}),
         ["spec.resources.requests.storage: Forbidden: field can not be less than status.capacity"]),
        (claim(), claim(resources={"requests": {"storage": "3Gi"}}), ["spec: Forbidden: spec is immutable after"]),
        (claim(), claim(storageClassName="fast", volumeName="pv"), []),
        (claim(storageClassName=""), claim(storageClassName="fast"), ["spec: Forbidden: spec is immutable after"]),
        (claim("Bound", "2Gi", volumeAttributesClassName="gold"), claim("Bound", "2Gi"), []),
        ({**claim("Bound", volumeAttributesClassName="gold"), "status": {"currentVolumeAttributesClassName": "gold"}},
         claim("Bound"), ["spec.volumeAttributesClassName: Forbidden: update to nil is forbidden when status.current"]),
    ],
)
def test_a_claim_changes_only_in_what_kubernetes_allows(old: Object, new: Object, expected: list[str]) -> None:
    found = changes(r.PERSISTENTVOLUMECLAIMS, old, new)
    assert len(found) == len(expected) and all(one.startswith(text) for one, text in zip(found, expected, strict=True))


def volume(**spec: Any) -> Object:
    return thing("PersistentVolume", "v", namespace="", spec={
        "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, **spec})


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"csi": {"driver": "d", "volumeHandle": "h"}, "volumeAttributesClassName": "gold"}, []),
        ({"nfs": {"server": "a", "path": "/"}, "volumeAttributesClassName": "gold"},
         ["spec.csi: Required value: has to be specified when using volumeAttributesClassName"]),
        ({"local": {"path": "/a"}}, ["spec.nodeAffinity: Required value: Local volume requires node affinity"]),
        ({"hostPath": {"path": "//"}, "persistentVolumeReclaimPolicy": "Recycle"},
         ["spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount of '/'"]),
        ({"nfs": {"server": "a", "path": "/"}, "csi": {"driver": "d", "volumeHandle": "h"}},
         ["spec.csi: Forbidden: may not specify more than 1 volume type"]),
        ({"iscsi": {"targetPortal": "a", "iqn": "iqn.2001-04.com.example"}},
         ['spec.iscsi.iqn: Invalid value: "iqn.2001-04.com.example": must be valid format']),
    ],
)
def test_a_volume_breaks_exactly_these_rules(spec: Object, expected: list[str]) -> None:
    assert problems(r.PERSISTENTVOLUMES, volume(**spec)) == expected


def test_node_affinity_of_a_volume_may_only_change_to_todays_labels() -> None:
    def placed(key: str) -> Object:
        terms = [{"matchExpressions": [{"key": key, "operator": "In", "values": ["a"]}]}]
        return volume(nfs={"server": "a", "path": "/"}, nodeAffinity={"required": {"nodeSelectorTerms": terms}})

    old = placed("failure-domain.beta.kubernetes.io/zone")
    assert changes(r.PERSISTENTVOLUMES, old, placed("topology.kubernetes.io/zone")) == []
    [found] = changes(r.PERSISTENTVOLUMES, old, placed("zone"))
    assert found.endswith("field is immutable, except for updating from beta label to GA")
