"""Semantic validation: Kubernetes' own message for each error, at the invalid field."""

from __future__ import annotations

import copy
from base64 import b64decode
from collections.abc import Callable
from typing import Any

import pytest
from certificate_requests import certificate_request

from orrery.machinery import resources as r
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.validation import validate_create, validate_update
from orrery.machinery.writing.defaults import apply_defaults

Change = Callable[[dict[str, Any]], object]

POD_SPEC = {"containers": [{"name": "web", "image": "nginx:1.27"}]}
BATCH = {**POD_SPEC, "restartPolicy": "Never"}
JOB_LABELS = {
    "batch.kubernetes.io/controller-uid": "1", "batch.kubernetes.io/job-name": "web", "controller-uid": "1",
    "job-name": "web",
}
RULE = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"]}
WEBHOOK = {
    "name": "web.example.com",
    "clientConfig": {"service": {"name": "web", "namespace": "demo"}},
    "rules": [{**RULE, "resources": ["pods/*"]}],
    "sideEffects": "None",
    "admissionReviewVersions": ["v1"],
}
SPECIMENS: dict[r.Resource, dict[str, Any]] = {
    r.PODS: {"spec": POD_SPEC},
    r.DEPLOYMENTS: {
        "spec": {
            "selector": {"matchLabels": {"app": "web"}},
            "template": {"metadata": {"labels": {"app": "web"}}, "spec": POD_SPEC},
        }
    },
    r.REPLICASETS: {
        "spec": {
            "selector": {"matchLabels": {"app": "web"}},
            "template": {"metadata": {"labels": {"app": "web"}}, "spec": POD_SPEC},
        }
    },
    r.REPLICATIONCONTROLLERS: {
        "spec": {"template": {"metadata": {"labels": {"app": "web"}}, "spec": POD_SPEC}},
    },
    r.DAEMONSETS: {
        "spec": {
            "selector": {"matchLabels": {"app": "web"}},
            "template": {"metadata": {"labels": {"app": "web"}}, "spec": POD_SPEC},
        }
    },
    r.STATEFULSETS: {
        "spec": {
            "selector": {"matchLabels": {"app": "web"}},
            "serviceName": "web",
            "template": {"metadata": {"labels": {"app": "web"}}, "spec": POD_SPEC},
        }
    },
    r.JOBS: {
        "metadata": {"name": "web", "namespace": "demo", "uid": "1"},
        "spec": {
            "selector": {"matchLabels": JOB_LABELS}, "template": {"metadata": {"labels": JOB_LABELS}, "spec": BATCH},
        },
    },
    r.HORIZONTALPODAUTOSCALERS: {
        "spec": {"maxReplicas": 3, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}},
    },
    r.CRONJOBS: {"spec": {"schedule": "@daily", "jobTemplate": {"spec": {"template": {"spec": BATCH}}}}},
    r.CONTROLLERREVISIONS: {"data": {"spec": {}}, "revision": 1},
    r.SERVICES: {"spec": {"ports": [{"port": 80}], "selector": {"app": "web"}}},
    r.ENDPOINTS: {"subsets": [{"addresses": [{"ip": "10.0.0.1"}], "ports": [{"port": 80}]}]},
    r.ENDPOINTSLICES: {"addressType": "IPv4", "endpoints": [{"addresses": ["10.0.0.1"]}], "ports": [{"port": 80}]},
    r.NETWORKPOLICIES: {"spec": {"podSelector": {}, "policyTypes": ["Ingress"]}},
    r.PODDISRUPTIONBUDGETS: {"spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "web"}}}},
    r.PRIORITYCLASSES: {"value": 1000},
    r.CONFIGMAPS: {"data": {"key": "value"}},
    r.SECRETS: {"data": {"key": "dmFsdWU="}},
    r.SERVICEACCOUNTS: {},
    r.NAMESPACES: {},
    r.NODES: {"status": {"capacity": {"cpu": "4"}}},
    r.LEASES: {"spec": {"holderIdentity": "a", "leaseDurationSeconds": 15}},
    r.PERSISTENTVOLUMES: {
        "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/data"}}
    },
    r.PERSISTENTVOLUMECLAIMS: {
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    },
    r.RESOURCEQUOTAS: {"spec": {"hard": {"pods": "5", "requests.cpu": "2"}}},
    r.LIMITRANGES: {"spec": {"limits": [{"type": "Container", "max": {"cpu": "1"}}]}},
    r.STORAGECLASSES: {"provisioner": "csi.example.com"},
    r.CSINODES: {"spec": {"drivers": [{"name": "csi.example.com", "nodeID": "a", "topologyKeys": []}]}},
    r.CSIDRIVERS: {"spec": {}},
    r.CSISTORAGECAPACITIES: {"storageClassName": "fast", "capacity": "10Gi"},
    r.VOLUMEATTACHMENTS: {
        "spec": {"attacher": "csi.example.com", "nodeName": "a", "source": {"persistentVolumeName": "pv"}}
    },
    r.ROLES: {"rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]},
    r.CLUSTERROLES: {"rules": [{"nonResourceURLs": ["/metrics"], "verbs": ["get"]}]},
    r.ROLEBINDINGS: {"roleRef": {"kind": "Role", "name": "reader"}, "subjects": [{"kind": "User", "name": "jane"}]},
    r.CLUSTERROLEBINDINGS: {"roleRef": {"kind": "ClusterRole", "name": "view"}},
    r.INGRESSES: {"spec": {"defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}},
    r.INGRESSCLASSES: {"spec": {"controller": "example.com/ingress"}},
    r.RUNTIMECLASSES: {"handler": "runsc"},
    r.FLOWSCHEMAS: {"spec": {"priorityLevelConfiguration": {"name": "system"}}},
    r.PRIORITYLEVELCONFIGURATIONS: {"spec": {"type": "Limited", "limited": {"limitResponse": {"type": "Reject"}}}},
    r.DEVICECLASSES: {"spec": {"selectors": [{"cel": {"expression": "true"}}]}},
    r.RESOURCECLAIMS: {"spec": {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu"}}]}}},
    r.RESOURCECLAIMTEMPLATES: {
        "spec": {"spec": {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu"}}]}}}
    },
    r.RESOURCESLICES: {
        "spec": {"driver": "gpu.example.com", "nodeName": "a", "pool": {"name": "a", "resourceSliceCount": 1}}
    },
    r.CUSTOMRESOURCEDEFINITIONS: {
        "metadata": {"name": "webs.example.com"},
        "spec": {
            "group": "example.com",
            "scope": "Namespaced",
            "names": {"plural": "webs", "kind": "Web"},
            "versions": [
                {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
            ],
        },
    },
    r.CERTIFICATESIGNINGREQUESTS: {
        "spec": {"request": certificate_request("jane"), "usages": ["client auth"],
                 "signerName": "kubernetes.io/kube-apiserver-client"}
    },
    r.PODCERTIFICATEREQUESTS: {
        "spec": {"signerName": "example.com/pods", "podName": "web", "podUID": "u", "serviceAccountName": "default",
                 "serviceAccountUID": "u", "nodeName": "worker-1", "nodeUID": "u", "maxExpirationSeconds": 86400,
                 "stubPKCS10Request": "".join(b64decode(certificate_request("web")).decode().splitlines()[1:-1])}
    },
    r.STORAGEVERSIONMIGRATIONS: {"spec": {"resource": {"resource": "secrets"}}},
    r.VALIDATINGADMISSIONPOLICIES: {
        "spec": {
            "matchConstraints": {"resourceRules": [{**RULE, "resources": ["pods"]}]},
            "validations": [{"expression": "object.metadata.name != 'web'"}],
        }
    },
    r.MUTATINGADMISSIONPOLICIES: {
        "spec": {
            "matchConstraints": {"resourceRules": [{**RULE, "resources": ["pods"]}]},
            "reinvocationPolicy": "Never",
            "mutations": [
                {"patchType": "ApplyConfiguration", "applyConfiguration": {
                    "expression": "Object{metadata: Object.metadata{labels: {'checked': 'yes'}}}"}},
                {"patchType": "JSONPatch", "jsonPatch": {
                    "expression": "[JSONPatch{op: 'add', path: '/metadata/labels/x', value: 'y'}]"}},
            ],
        },
    },
    r.DEVICETAINTRULES: {"spec": {"deviceSelector": {}, "taint": {"key": "repair", "effect": "NoExecute"}}},
    r.MUTATINGADMISSIONPOLICYBINDINGS: {"spec": {"policyName": "web"}},
    r.PODTEMPLATES: {"template": {"metadata": {"labels": {"app": "web"}}, "spec": POD_SPEC}},
    r.IPADDRESSES: {
        "metadata": {"name": "10.96.0.9"},
        "spec": {"parentRef": {"resource": "services", "namespace": "demo", "name": "web"}},
    },
    r.SERVICECIDRS: {"spec": {"cidrs": ["10.97.0.0/24"]}},
    r.VOLUMEATTRIBUTESCLASSES: {"driverName": "csi.example.com", "parameters": {"iops": "100"}},
    r.CLUSTERTRUSTBUNDLES: {
        "spec": {"trustBundle": cluster_authority(1, 1_800_000_000).pem}
    },
    r.VALIDATINGADMISSIONPOLICYBINDINGS: {"spec": {"policyName": "web", "validationActions": ["Deny"]}},
    r.MUTATINGWEBHOOKCONFIGURATIONS: {"webhooks": [WEBHOOK]},
    r.VALIDATINGWEBHOOKCONFIGURATIONS: {"webhooks": [WEBHOOK]},
    r.APISERVICES: {
        "metadata": {"name": "v1.example.com"},
        "spec": {
            "group": "example.com",
            "version": "v1",
            "groupPriorityMinimum": 100,
            "versionPriority": 10,
            "service": {"name": "web", "namespace": "demo"},
        },
    },
    r.EVENTS: {"involvedObject": {"kind": "Pod", "name": "web", "namespace": "demo"}},
}


def specimen(resource: r.Resource, *changes: Change) -> dict[str, Any]:
    """A valid object of the kind, as it is after defaulting, with some changes."""
    metadata = {"name": "web"} | ({"namespace": "demo"} if resource.namespaced else {})
    document = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata}
    filled = apply_defaults(resource, copy.deepcopy({**document, **SPECIMENS[resource]}))
    filled = copy.deepcopy(filled)
    for change in changes:
        change(filled)
    return filled


def problems(resource: r.Resource, *changes: Change) -> list[str]:
    return [str(cause) for cause in validate_create(resource, specimen(resource, *changes))]


def spec_of(document: dict[str, Any]) -> dict[str, Any]:
    spec: dict[str, Any] = document["spec"]
    return spec


def container_of(document: dict[str, Any]) -> dict[str, Any]:
    container: dict[str, Any] = document["spec"]["containers"][0]
    return container


@pytest.mark.parametrize("resource", list(SPECIMENS), ids=lambda resource: resource.kind)
def test_a_valid_object_of_every_kind_passes_and_can_be_updated(resource: r.Resource) -> None:
    assert set(SPECIMENS) == set(r.RESOURCES)
    assert problems(resource) == []
    assert validate_update(resource, specimen(resource), specimen(resource)) == []


@pytest.mark.parametrize(
    ("change", "complaint"),
    [
        (lambda m: m.pop("name"), "metadata.name: Required value: name or generateName is required"),
        (lambda m: m.update(name="Web"), 'metadata.name: Invalid value: "Web": a lowercase RFC 1123 subdomain must'),
        (lambda m: m.update(name="a" * 254), "must be no more than 253 characters"),
        (lambda m: m.update(namespace="De mo"), 'metadata.namespace: Invalid value: "De mo": a lowercase RFC 1123'),
        (lambda m: m.update(labels={"a b": "c"}), 'metadata.labels: Invalid value: "a b": name part must consist of'),
        (lambda m: m.update(labels={"a": "-"}), 'metadata.labels: Invalid value: "-": a valid label must be an empty'),
        (lambda m: m.update(labels={"/a": ""}), 'metadata.labels: Invalid value: "/a": prefix part must be non-empty'),
        (lambda m: m.update(labels={"x/": ""}), 'metadata.labels: Invalid value: "x/": name part must be non-empty'),
        (
            lambda m: m.update(annotations={"a": "x" * 300_000}),
            "metadata.annotations: Too long: may not be more than 262144 bytes",
        ),
        (
            lambda m: m.update(ownerReferences=[{"apiVersion": "v1", "kind": "Pod", "name": "x"}]),
            'metadata.ownerReferences[0].uid: Required value: must not be empty',
        ),
        (lambda m: m.update(finalizers=["a b"]), 'metadata.finalizers: Invalid value: "a b": name part'),
    ],
)
def test_metadata_is_validated(change: Change, complaint: str) -> None:
    found = problems(r.CONFIGMAPS, lambda document: change(document["metadata"]))
    assert complaint in "\n".join(found)


def test_an_object_can_have_only_one_controller() -> None:
    owner = {"apiVersion": "v1", "kind": "Pod", "name": "x", "uid": "1", "controller": True}
    owners = [owner, owner | {"name": "y"}]
    found = problems(r.CONFIGMAPS, lambda d: d["metadata"].update(ownerReferences=owners))
    assert "Only one reference can have Controller set to true" in found[0]


def test_the_name_of_a_service_is_a_label() -> None:
    assert problems(r.SERVICES, lambda document: document["metadata"].update(name="1web")) == []
    found = problems(r.SERVICES, lambda document: document["metadata"].update(name="a.b"))
    assert found == ['metadata.name: Invalid value: "a.b": must not contain dots']


CONTAINER_PROBLEMS: list[tuple[Change, str]] = [
    (lambda c: c.pop("name"), "spec.containers[0].name: Required value"),
    (lambda c: c.pop("image"), "spec.containers[0].image: Required value"),
    (
        lambda c: c.update(image=" nginx"),
        'spec.containers[0].image: Invalid value: " nginx": must not have leading or trailing whitespace',
    ),
    (
        lambda c: c.update(imagePullPolicy="Sometimes"),
        'spec.containers[0].imagePullPolicy: Unsupported value: "Sometimes": '
        'supported values: "Always", "IfNotPresent", "Never"',
    ),
    (
        lambda c: c.update(ports=[{"containerPort": 99999, "protocol": "TCP"}]),
        "spec.containers[0].ports[0].containerPort: Invalid value: 99999: must be between 1 and 65535, inclusive",
    ),
    (
        lambda c: c.update(ports=[{"containerPort": 80, "protocol": "HTTP"}]),
        'spec.containers[0].ports[0].protocol: Unsupported value: "HTTP": supported values: "SCTP", "TCP", "UDP"',
    ),
    (
        lambda c: c.update(ports=[{"containerPort": 80, "name": "a"}, {"containerPort": 81, "name": "a"}]),
        'spec.containers[0].ports[1].name: Duplicate value: "a"',
    ),
    (
        lambda c: c.update(env=[{"name": "A=B"}]),
        'spec.containers[0].env[0].name: Invalid value: "A=B": a valid environment variable name must consist only '
        "of printable ASCII characters other than '='",
    ),
    (
        lambda c: c.update(volumeMounts=[{"name": "v", "mountPath": "/v"}]),
        'spec.containers[0].volumeMounts[0].name: Not found: "v"',
    ),
    (
        lambda c: c.update(resources={"requests": {"cpu": "2"}, "limits": {"cpu": "1"}}),
        'spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1',
    ),
    (
        lambda c: c.update(resources={"requests": {"cpu": "-1"}}),
        'spec.containers[0].resources.requests[cpu]: Invalid value: "-1": must be greater than or equal to 0',
    ),
    (lambda c: c.update(livenessProbe={}), "spec.containers[0].livenessProbe: Required value: must specify a handler"),
    (
        lambda c: c.update(livenessProbe={"exec": {"command": ["x"]}, "successThreshold": 2}),
        "spec.containers[0].livenessProbe.successThreshold: Invalid value: 2: must be 1",
    ),
    (
        lambda c: c.update(readinessProbe={"httpGet": {"port": 0}}),
        "spec.containers[0].readinessProbe.httpGet.port: Invalid value: 0: must be between 1 and 65535, inclusive",
    ),
]


@pytest.mark.parametrize(("change", "complaint"), CONTAINER_PROBLEMS)
def test_containers_are_validated(change: Change, complaint: str) -> None:
    assert complaint in "\n".join(problems(r.PODS, lambda document: change(container_of(document))))


@pytest.mark.parametrize(
    ("change", "complaint"),
    [
        (lambda s: s.update(containers=[]), "spec.containers: Required value"),
        (
            lambda s: s.update(containers=s["containers"] * 2),
            'spec.containers[1].name: Duplicate value: "web"',
        ),
        (
            lambda s: s.update(restartPolicy="Perhaps"),
            'spec.restartPolicy: Unsupported value: "Perhaps": supported values: "Always", "OnFailure", "Never"',
        ),
        (
            lambda s: s.update(volumes=[{"name": "v", "emptyDir": {}, "hostPath": {"path": "/"}}]),
            "spec.volumes[0].hostPath: Forbidden: may not specify more than 1 volume type",
        ),
        (
            lambda s: s.update(tolerations=[{"key": "a", "operator": "Exists", "tolerationSeconds": 5}]),
            "spec.tolerations[0].effect: Invalid value: \"\": effect must be 'NoExecute' when `tolerationSeconds`",
        ),
        (
            lambda s: s.update(tolerations=[{"operator": "Equal"}]),
            'spec.tolerations[0].operator: Invalid value: "Equal": operator must be Exists when `key` is empty',
        ),
        (
            lambda s: s.update(
                affinity={
                    "nodeAffinity": {
                        "requiredDuringSchedulingIgnoredDuringExecution": {
                            "nodeSelectorTerms": [{"matchExpressions": [{"key": "a", "operator": "In"}]}]
                        }
                    }
                }
            ),
            ".matchExpressions[0].values: Required value: must be specified when `operator` is 'In' or 'NotIn'",
        ),
        (
            lambda s: s.update(initContainers=[{"name": "i", "image": "x", "readinessProbe": {"exec": {}}}]),
            "spec.initContainers[0].readinessProbe: Forbidden: may not be set for init containers without",
        ),
        (lambda s: s.update(activeDeadlineSeconds=0), "must be between 1 and 2147483647, inclusive"),
    ],
)
def test_pods_are_validated(change: Change, complaint: str) -> None:
    assert complaint in "\n".join(problems(r.PODS, lambda document: change(spec_of(document))))


DEPLOYMENT_PROBLEMS: list[tuple[Change, str]] = [
    (lambda s: s.pop("selector"), "spec.selector: Required value"),
    (lambda s: s.pop("template"), "spec.template.spec.containers: Required value"),
    (lambda s: s.update(selector={}), "spec.selector: Invalid value: {}: empty selector is invalid for deployment"),
    (
        lambda s: s.update(selector={"matchLabels": {"app": "api"}}),
        'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
    ),
    (lambda s: s.update(replicas=-1), "spec.replicas: Invalid value: -1: must be greater than or equal to 0"),
    (
        lambda s: s["template"]["spec"].update(restartPolicy="Never"),
        'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
    ),
    (
        lambda s: s.update(strategy={"type": "Rolling"}),
        'spec.strategy: Unsupported value: {"Type":"Rolling","RollingUpdate":null}: supported values: "Recreate", '
        '"RollingUpdate"',
    ),
    (
        lambda s: s["strategy"].update(type="Recreate"),
        "spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'",
    ),
    (
        lambda s: s["strategy"]["rollingUpdate"].update(maxUnavailable=0, maxSurge="0%"),
        "spec.strategy.rollingUpdate.maxUnavailable: Invalid value: 0: may not be 0 when `maxSurge` is 0",
    ),
    (
        lambda s: s["strategy"]["rollingUpdate"].update(maxUnavailable="101%"),
        'spec.strategy.rollingUpdate.maxUnavailable: Invalid value: "101%": must not be greater than 100%',
    ),
    (
        lambda s: s["strategy"]["rollingUpdate"].update(maxSurge="half"),
        "a valid percent string must be a numeric string followed by an ending '%'",
    ),
    (
        lambda s: s.update(minReadySeconds=600),
        "spec.progressDeadlineSeconds: Invalid value: 600: must be greater than minReadySeconds",
    ),
]


@pytest.mark.parametrize(("change", "complaint"), DEPLOYMENT_PROBLEMS)
def test_deployments_are_validated(change: Change, complaint: str) -> None:
    assert complaint in "\n".join(problems(r.DEPLOYMENTS, lambda document: change(spec_of(document))))


@pytest.mark.parametrize(
    ("rolling", "complaint"),
    [
        (
            {"maxUnavailable": 1, "maxSurge": 1},
            "maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero",
        ),
        ({"maxUnavailable": 0, "maxSurge": 0}, "maxUnavailable: Required value: cannot be 0 when maxSurge is 0"),
        ({"maxUnavailable": 0, "maxSurge": "200%"}, 'maxSurge: Invalid value: "200%": must not be greater than 100%'),
        ({"maxUnavailable": 0, "maxSurge": "30%"}, None),
    ],
)
def test_a_daemon_set_uses_either_max_surge_or_max_unavailable(rolling: dict[str, Any], complaint: str | None) -> None:
    found = problems(r.DAEMONSETS, lambda document: spec_of(document)["updateStrategy"].update(rollingUpdate=rolling))
    assert found == ([f"spec.updateStrategy.rollingUpdate.{complaint}"] if complaint else [])


def test_a_daemon_set_is_validated_like_other_workloads() -> None:
    assert problems(r.DAEMONSETS, lambda document: spec_of(document).update(selector={})) == [
        "spec.selector: Invalid value: {}: empty selector is invalid for daemonset"
    ]
    limited = problems(r.DAEMONSETS, lambda d: spec_of(d)["template"]["spec"].update(activeDeadlineSeconds=5))
    assert [text.partition("Forbidden: ")[2] for text in limited] == [
        "activeDeadlineSeconds in DaemonSet is not Supported"
    ]
    assert problems(r.DAEMONSETS, lambda document: spec_of(document).update(updateStrategy={"type": "Recreate"})) == [
        'spec.updateStrategy: Unsupported value: {"Type":"Recreate","RollingUpdate":null}: supported values: '
        '"RollingUpdate", "OnDelete"'
    ]


@pytest.mark.parametrize(
    ("change", "complaint"),
    [
        (lambda s: s.update(ports=[]), "spec.ports: Required value"),
        (lambda s: s.update(ports=[{"port": 1}, {"port": 2, "name": "b"}]), "spec.ports[0].name: Required value"),
        (lambda s: s["ports"][0].update(port=0), "spec.ports[0].port: Invalid value: 0: must be between 1 and 65535"),
        (
            lambda s: s.update(ports=[{"port": 1, "name": "a"}, {"port": 1, "name": "b"}]),
            'spec.ports[1]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":1,"TargetPort":0,'
            '"NodePort":0}',
        ),
        (
            lambda s: s["ports"][0].update(nodePort=30080),
            "spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'",
        ),
        (
            lambda s: s.update(type="Cluster"),
            'spec.type: Unsupported value: "Cluster": '
            'supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"',
        ),
        (lambda s: s.update(type="ExternalName"), "spec.externalName: Required value"),
        (lambda s: s.update(clusterIP="here"), 'spec.clusterIPs[0]: Invalid value: "here": must be a valid IP address'),
        (lambda s: s.update(type="NodePort", clusterIP="None"), "may not be set to 'None' for NodePort services"),
    ],
)
def test_services_are_validated(change: Change, complaint: str) -> None:
    assert complaint in "\n".join(problems(r.SERVICES, lambda document: change(spec_of(document))))


def test_a_headless_service_needs_no_ports() -> None:
    assert problems(r.SERVICES, lambda d: d["spec"].update(clusterIP="None", ports=[])) == []


@pytest.mark.parametrize(
    ("resource", "change", "complaint"),
    [
        (
            r.CONFIGMAPS,
            lambda d: d.update(data={"a b": ""}),
            'data[a b]: Invalid value: "a b": a valid config key must',
        ),
        (r.CONFIGMAPS, lambda d: d.update(data={"..": ""}), "must not be '..'"),
        (
            r.CONFIGMAPS,
            lambda d: d.update(data={"a": "x" * (2**20 + 1)}),
            "Too long: may not be more than 1048576 bytes",
        ),
        (r.CONFIGMAPS, lambda d: d.update(binaryData={"key": ""}), "duplicate of key present in binaryData"),
        (r.SECRETS, lambda d: d.update(data={"a/b": ""}), "a valid config key must consist of"),
        (
            r.NODES,
            lambda d: d.update(spec={"taints": [{"key": "a", "effect": "Sometimes"}]}),
            'metadata.taints[0].effect: Unsupported value: "Sometimes"',
        ),
        (
            r.NODES,
            lambda d: d.update(spec={"taints": [{"key": "a", "effect": "NoSchedule"}] * 2}),
            "taints must be unique by key and effect pair",
        ),
        (r.LEASES, lambda d: d["spec"].update(leaseDurationSeconds=0), "must be greater than 0"),
        (r.ENDPOINTS, lambda d: d["subsets"][0]["addresses"][0].update(ip="x"), "must be a valid IP address"),
        (r.ENDPOINTSLICES, lambda d: d.update(addressType="IPv5"), 'supported values: "FQDN", "IPv4", "IPv6"'),
        (r.ENDPOINTSLICES, lambda d: d["endpoints"][0].update(addresses=[]), "must contain at least 1 address"),
        (r.EVENTS, lambda d: d["involvedObject"].update(namespace="other"), "does not match event.namespace"),
        (r.NAMESPACES, lambda d: d["metadata"].update(name="a.b"), "must not contain dots"),
    ],
)
def test_other_kinds_are_validated(resource: r.Resource, change: Change, complaint: str) -> None:
    assert complaint in "\n".join(problems(resource, change))


def test_an_endpoint_slice_can_be_empty() -> None:
    assert problems(r.ENDPOINTSLICES, lambda d: d.pop("endpoints"), lambda d: d.pop("ports")) == []


def updated(resource: r.Resource, *changes: Change, before: Change = lambda document: None) -> list[str]:
    old, new = specimen(resource, before), specimen(resource, before, *changes)
    return [str(cause) for cause in validate_update(resource, new, old)]


@pytest.mark.parametrize(
    "change",
    [
        lambda d: container_of(d).update(image="nginx:1.28"),
        lambda d: d["spec"].update(activeDeadlineSeconds=60),
        lambda d: d["spec"].update(tolerations=[{"key": "a", "operator": "Exists"}]),
        lambda d: d["metadata"].update(labels={"new": "label"}),
    ],
)
def test_a_few_fields_of_a_pod_can_change(change: Change) -> None:
    assert updated(r.PODS, change) == []


@pytest.mark.parametrize(
    "change",
    [
        lambda d: container_of(d).update(command=["sh"]),
        lambda d: d["spec"].update(nodeName="worker-1"),
        lambda d: d["spec"].update(volumes=[{"name": "v", "emptyDir": {}}]),
    ],
)
def test_all_other_fields_of_a_pod_are_immutable(change: Change) -> None:
    assert updated(r.PODS, change)[0].startswith(
        "spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`"
    )


def test_tolerations_can_only_be_added_to_a_pod() -> None:
    found = updated(
        r.PODS,
        lambda d: d["spec"].update(tolerations=[]),
        before=lambda d: d["spec"].update(tolerations=[{"key": "a", "operator": "Exists"}]),
    )
    assert found[0].startswith("spec.tolerations: Forbidden: existing toleration can not be modified")


@pytest.mark.parametrize(
    ("resource", "before", "change", "complaint"),
    [
        (
            r.DEPLOYMENTS,
            lambda d: None,
            lambda d: (
                d["spec"]["selector"].update(matchLabels={"app": "x"}),
                d["spec"]["template"]["metadata"].update(labels={"app": "x"}),
            ),
            'spec.selector: Invalid value: {"matchLabels":{"app":"x"}}: field is immutable',
        ),
        (r.CONTROLLERREVISIONS, lambda d: None, lambda d: d.update(data={"spec": 1}), "field is immutable"),
        (
            r.SERVICES,
            lambda d: d["spec"].update(clusterIP="10.96.0.9", clusterIPs=["10.96.0.9"]),
            lambda d: d["spec"].update(clusterIP="10.96.0.10", clusterIPs=["10.96.0.10"]),
            'spec.clusterIPs[0]: Invalid value: ["10.96.0.10"]: may not change once set',
        ),
        (
            r.CONFIGMAPS,
            lambda d: d.update(immutable=True),
            lambda d: d.update(data={"key": "other"}),
            "data: Forbidden: field is immutable when `immutable` is set",
        ),
        (
            r.SECRETS,
            lambda d: None,
            lambda d: d.update(type="other"),
            'type: Invalid value: "other": field is immutable',
        ),
        (r.ENDPOINTSLICES, lambda d: None, lambda d: d.update(addressType="IPv6"), "field is immutable"),
        (
            r.NODES,
            lambda d: d.update(spec={"podCIDR": "10.244.1.0/24"}),
            lambda d: d["spec"].update(podCIDR="10.244.2.0/24"),
            "spec.podCIDRs: Forbidden: node updates may not change podCIDR",
        ),
        (
            r.CONFIGMAPS,
            lambda d: d["metadata"].update(uid="1"),
            lambda d: d["metadata"].update(uid="2"),
            'metadata.uid: Invalid value: "2": field is immutable',
        ),
        (
            r.CONFIGMAPS,
            lambda d: d["metadata"].update(deletionTimestamp="2026-01-01T00:00:00Z", finalizers=["a/b"]),
            lambda d: d["metadata"].update(finalizers=["a/b", "c/d"]),
            'found new finalizers []string{"c/d"}',
        ),
    ],
)
def test_immutable_fields_are_named(resource: r.Resource, before: Change, change: Change, complaint: str) -> None:
    assert complaint in "\n".join(updated(resource, change, before=before))


@pytest.mark.parametrize(
    ("spec", "complaint"),
    [
        ({"minAvailable": 1, "maxUnavailable": 1}, "minAvailable and maxUnavailable cannot be both set"),
        ({"minAvailable": -1}, "spec.minAvailable: Invalid value: -1: must be greater than or equal to 0"),
        ({"maxUnavailable": "150%"}, 'spec.maxUnavailable: Invalid value: "150%": must not be greater than 100%'),
        ({"unhealthyPodEvictionPolicy": "Sometimes"}, 'supported values: "AlwaysAllow", "IfHealthyBudget"'),
        ({"selector": {"matchExpressions": [{"key": "a", "operator": "In"}]}}, "values: Required value"),
    ],
)
def test_a_budget_needs_exactly_one_valid_limit(spec: dict[str, Any], complaint: str) -> None:
    (found,) = problems(r.PODDISRUPTIONBUDGETS, lambda document: document.update(spec=spec))
    assert complaint in found


def test_system_priority_names_and_values_are_reserved() -> None:
    too_high = problems(r.PRIORITYCLASSES, lambda document: document.update(value=1_000_000_001))
    assert too_high == ["value: Forbidden: maximum allowed value of a user defined priority is 1000000000"]
    (reserved,) = problems(r.PRIORITYCLASSES, lambda document: document["metadata"].update(name="system-mine"))
    assert reserved.endswith("error: system-mine is not a known system priority class")
    odd = problems(r.PRIORITYCLASSES, lambda document: document.update(preemptionPolicy="Always"))
    assert odd == [
        'preemptionPolicy: Unsupported value: "Always": supported values: "PreemptLowerPriority", "Never"'
    ]


def test_value_and_preemption_policy_of_a_priority_class_are_immutable() -> None:
    new = specimen(r.PRIORITYCLASSES, lambda document: document.update(value=2, preemptionPolicy="Never"))
    found = [str(cause) for cause in validate_update(r.PRIORITYCLASSES, new, specimen(r.PRIORITYCLASSES))]
    assert found == [
        "value: Forbidden: may not be changed in an update.",
        'preemptionPolicy: Invalid value: "Never": field is immutable',
    ]


@pytest.mark.parametrize(
    ("rule", "complaint"),
    [
        ({"from": [{}]}, "spec.ingress[0].from[0]: Required value: must specify a peer"),
        (
            {"from": [{"ipBlock": {"cidr": "10.0.0.0/8"}, "podSelector": {}}]},
            "may not specify both ipBlock and another peer",
        ),
        ({"from": [{"ipBlock": {"cidr": "10.0.0.300/8"}}]}, "from[0].ipBlock.cidr: Invalid value"),
        (
            {"from": [{"ipBlock": {"cidr": "10.0.0.0/8", "except": ["11.0.0.0/16"]}}]},
            'ipBlock.except[0]: Invalid value: "11.0.0.0/16": must be a strict subset of `cidr`',
        ),
        ({"ports": [{"port": 0}]}, "spec.ingress[0].ports[0].port: Invalid value: 0: must be between 1 and 65535"),
        (
            {"ports": [{"port": 80, "endPort": 79}]},
            "endPort: Invalid value: 79: must be greater than or equal to `port`",
        ),
        ({"ports": [{"port": "http", "endPort": 79}]}, "may not be specified when `port` is non-numeric"),
        ({"ports": [{"protocol": "ICMP"}]}, 'ports[0].protocol: Unsupported value: "ICMP"'),
    ],
)
def test_the_rules_of_a_network_policy_are_validated(rule: dict[str, Any], complaint: str) -> None:
    assert complaint in "\n".join(
        problems(r.NETWORKPOLICIES, lambda document: spec_of(document).update(ingress=[rule]))
    )


@pytest.mark.parametrize(
    ("field", "value", "complaint"),
    [
        ("fsGroupPolicy", "Some", 'spec.fsGroupPolicy: Unsupported value: "Some"'),
        ("volumeLifecycleModes", ["Brief"], 'spec.volumeLifecycleModes: Unsupported value: "Brief"'),
        ("tokenRequests", [{"audience": "a"}, {"audience": "a"}], 'tokenRequests[1].audience: Duplicate value: "a"'),
        (
            "tokenRequests",
            [{"audience": "a", "expirationSeconds": 9}],
            "may not specify a duration less than 10 minutes",
        ),
    ],
)
def test_csi_drivers_are_validated(field: str, value: Any, complaint: str) -> None:
    found = problems(r.CSIDRIVERS, lambda document: spec_of(document).update({field: value}))
    assert complaint in "\n".join(found)
