"""Small objects that the API server accepts, for people who compose a request."""

from __future__ import annotations

import base64
from typing import Any

from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.pki.tls import is_address
from orrery.machinery.resources import Resource

PATCH_EXAMPLE = {"metadata": {"labels": {"tried": "yes"}}}

_CONTAINERS = {"containers": [{"name": "main", "image": "nginx:1.27"}]}
_LABELS = {"app": "example"}
_WORKLOAD = {"selector": {"matchLabels": _LABELS}, "template": {"metadata": {"labels": _LABELS}, "spec": _CONTAINERS}}
_ROLE = "rbac.authorization.k8s.io"
_JOB = {"template": {"spec": {**_CONTAINERS, "restartPolicy": "Never"}}}
_VOLUME = {"accessModes": ["ReadWriteOnce"]}
_BINDING = {
    "roleRef": {"apiGroup": _ROLE, "kind": "ClusterRole", "name": "view"},
    "subjects": [{"apiGroup": _ROLE, "kind": "User", "name": "jane"}],
}
_READ_PODS = {"resourceAttributes": {"verb": "list", "resource": "pods"}}
_CLAIM = {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu.example.com"}}]}}
_CONFIG_MAPS = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
# Only labelled objects, so that an example does not disturb the cluster.
_MATCH = {"resourceRules": [_CONFIG_MAPS], "objectSelector": {"matchLabels": _LABELS}}
_DOMAIN = "example.com"
_NEW_YEAR_S = 1_767_225_600  # 2026
_FIELDS: dict[str, dict[str, Any]] = {
    "Pod": {"spec": _CONTAINERS},
    "Deployment": {"spec": _WORKLOAD},
    "ReplicaSet": {"spec": _WORKLOAD},
    "DaemonSet": {"spec": _WORKLOAD},
    "StatefulSet": {"spec": {"serviceName": "example", **_WORKLOAD}},
    "ReplicationController": {"spec": {**_WORKLOAD, "selector": _LABELS}},
    "Job": {"spec": _JOB},
    "CronJob": {"spec": {"schedule": "0 3 * * *", "jobTemplate": {"spec": _JOB}}},
    "HorizontalPodAutoscaler": {
        "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "example"}, "maxReplicas": 3}
    },
    "Ingress": {"spec": {"defaultBackend": {"service": {"name": "example", "port": {"number": 80}}}}},
    "RuntimeClass": {"handler": "runc"},
    "StorageClass": {"provisioner": "kubernetes.io/no-provisioner"},
    "PersistentVolume": {"spec": {**_VOLUME, "capacity": {"storage": "1Gi"}, "hostPath": {"path": "/mnt/example"}}},
    "ConfigMap": {"data": {"key": "value"}},
    "Secret": {"stringData": {"password": "example"}},
    "Service": {"spec": {"selector": _LABELS, "ports": [{"port": 80}]}},
    "PersistentVolumeClaim": {"spec": {**_VOLUME, "resources": {"requests": {"storage": "1Gi"}}}},
    "Role": {"rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]},
    "ClusterRole": {"rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]},
    "RoleBinding": _BINDING,
    "ClusterRoleBinding": _BINDING,
    "Binding": {"target": {"apiVersion": "v1", "kind": "Node", "name": "worker-1"}},
    "PodTemplate": {"template": _WORKLOAD["template"]},
    "ControllerRevision": {"revision": 1, "data": {"spec": {"replicas": 1}}},
    "EndpointSlice": {"addressType": "IPv4", "endpoints": [{"addresses": ["192.0.2.1"]}], "ports": [{"port": 80}]},
    "IPAddress": {"spec": {"parentRef": {"group": _DOMAIN, "resource": "gateways", "name": "example"}}},
    "ServiceCIDR": {"spec": {"cidrs": ["10.112.0.0/24"]}},
    "IngressClass": {"spec": {"controller": f"{_DOMAIN}/ingress-controller"}},
    "NetworkPolicy": {"spec": {"podSelector": {"matchLabels": _LABELS}, "policyTypes": ["Ingress"]}},
    "PodDisruptionBudget": {"spec": {"selector": {"matchLabels": _LABELS}, "maxUnavailable": 1}},
    "PriorityClass": {"value": 1000},
    "CSIDriver": {"spec": {"attachRequired": False}},
    "CSINode": {"spec": {"drivers": [{"name": f"csi.{_DOMAIN}", "nodeID": "example"}]}},
    "CSIStorageCapacity": {"storageClassName": "example", "capacity": "10Gi"},
    "VolumeAttachment": {
        "spec": {"attacher": f"csi.{_DOMAIN}", "nodeName": "worker-1", "source": {"persistentVolumeName": "example"}}
    },
    "VolumeAttributesClass": {"driverName": f"csi.{_DOMAIN}", "parameters": {"iops": "3000"}},
    "FlowSchema": {"spec": {"priorityLevelConfiguration": {"name": "global-default"}, "rules": [{
        "subjects": [{"kind": "User", "user": {"name": "jane"}}],
        "nonResourceRules": [{"verbs": ["get"], "nonResourceURLs": ["/version"]}],
    }]}},
    "PriorityLevelConfiguration": {
        "spec": {"type": "Limited", "limited": {"nominalConcurrencyShares": 5, "limitResponse": {"type": "Reject"}}}
    },
    "DeviceClass": {"spec": {"selectors": [{"cel": {"expression": f"device.driver == 'gpu.{_DOMAIN}'"}}]}},
    "ResourceClaim": {"spec": _CLAIM},
    "ResourceClaimTemplate": {"spec": {"spec": _CLAIM}},
    "ResourceSlice": {"spec": {
        "driver": f"fpga.{_DOMAIN}", "allNodes": True, "devices": [{"name": "fpga-0"}],
        "pool": {"name": "example", "generation": 1, "resourceSliceCount": 1},
    }},
    "DeviceTaintRule": {"spec": {
        "deviceSelector": {"driver": f"fpga.{_DOMAIN}"}, "taint": {"key": f"{_DOMAIN}/broken", "effect": "NoSchedule"},
    }},
    "StorageVersionMigration": {"spec": {"resource": {"group": "", "resource": "configmaps"}}},
    "ValidatingAdmissionPolicy": {"spec": {
        "matchConstraints": _MATCH, "validations": [{"expression": "has(object.data)", "message": "it needs data"}],
    }},
    "ValidatingAdmissionPolicyBinding": {"spec": {"policyName": "example", "validationActions": ["Warn"]}},
    "MutatingAdmissionPolicy": {"spec": {"matchConstraints": _MATCH, "reinvocationPolicy": "Never", "mutations": [{
        "patchType": "ApplyConfiguration",
        "applyConfiguration": {"expression": "Object{metadata: Object.metadata{labels: {'seen': 'yes'}}}"},
    }]}},
    "MutatingAdmissionPolicyBinding": {"spec": {"policyName": "example"}},
    "TokenReview": {"spec": {"token": "paste-a-token-here"}},
    "SelfSubjectAccessReview": {"spec": _READ_PODS},
    "SelfSubjectRulesReview": {"spec": {"namespace": "default"}},
    "SubjectAccessReview": {"spec": {"user": "jane", **_READ_PODS}},
}


def example_of(kind: Resource, name: str = "", namespace: str = "") -> dict[str, Any]:
    """A small object of a kind; for one that is not listed here its name alone. A name is completed or replaced where
    the kind prescribes its form."""
    name = _name(kind.kind, name or "example")
    about = {"apiVersion": kind.api_version, "kind": kind.kind}
    metadata = {} if kind.kind.endswith("Review") and kind.custom is None else {"metadata": {"name": name}}
    fields = _fields(kind, name, namespace or "default") if kind.custom is None else {}
    return {**about, **metadata, **fields}


def _name(kind: str, name: str) -> str:
    if kind == "IPAddress":
        return name if is_address(name) else "192.0.2.1"
    if kind == "CustomResourceDefinition" and "." not in name:
        return f"{name}.{_DOMAIN}"
    return f"v1.{name}.{_DOMAIN}" if kind == "APIService" and "." not in name else name


def _fields(kind: Resource, name: str, namespace: str) -> dict[str, Any]:
    """Also those that depend on the name or the namespace, or need a key."""
    first, _, group = name.partition(".")
    pod = {"apiVersion": "v1", "kind": "Pod", "namespace": namespace, "name": "example"}
    match kind.kind:
        case "CustomResourceDefinition":
            schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
            return {"spec": {
                "group": group, "scope": "Namespaced", "names": {"plural": first, "kind": first.title()},
                "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
            }}
        case "APIService":
            return {"spec": {"group": group, "version": first, "groupPriorityMinimum": 100, "versionPriority": 10}}
        case "Event" if kind.group:
            return {
                "regarding": pod, "type": "Normal", "reason": "Tried", "action": "Try", "note": "An example",
                "eventTime": "2026-01-01T00:00:00.000000Z", "reportingController": f"{_DOMAIN}/example",
                "reportingInstance": "example",
            }
        case "Event":
            return {"involvedObject": pod, "type": "Normal", "reason": "Tried", "message": "An example"}
        case "LocalSubjectAccessReview":
            attributes = {**_READ_PODS["resourceAttributes"], "namespace": namespace}
            return {"spec": {"user": "jane", "resourceAttributes": attributes}}
        case "CertificateSigningRequest":
            request = base64.b64encode(x509.pem(x509.REQUEST, _request()).encode()).decode()
            signer = "kubernetes.io/kube-apiserver-client"
            return {"spec": {"signerName": signer, "usages": [x509.CLIENT_AUTH], "request": request}}
        case "PodCertificateRequest":
            return {"spec": {
                "signerName": f"{_DOMAIN}/signer", "podName": "example", "podUID": "pod-uid", "nodeName": "worker-1",
                "nodeUID": "node-uid", "serviceAccountName": "default", "serviceAccountUID": "account-uid",
                "stubPKCS10Request": base64.b64encode(_request()).decode(),
            }}
        case "ClusterTrustBundle":
            return {"spec": {"trustBundle": cluster_authority(0, _NEW_YEAR_S, "example-ca").pem}}
    return _FIELDS.get(kind.kind, {})


def _request() -> bytes:
    return x509.request(x509.CertificateSubject("jane"), p256.key_from("example"))
