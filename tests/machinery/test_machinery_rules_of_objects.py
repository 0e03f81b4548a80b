"""Rules for other objects than Pods, each with a specimen that breaks it and all errors that Kubernetes 1.37 lists."""

from __future__ import annotations

import copy
from typing import Any

import pytest
import yaml
from kube import workload

from orrery.machinery import resources as r
from orrery.machinery.objects import Document, put
from orrery.machinery.resource import Resource
from orrery.machinery.validation import validate_create, validate_status, validate_update
from orrery.machinery.validation.warnings import of as warnings_of
from orrery.machinery.writing.defaults import apply_defaults

IMMUTABLE = "field is immutable"
NO_FINALIZER = "name is neither a standard finalizer name nor is it fully qualified"
NO_SELECTOR = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"


def obj(kind: Resource, content: str, name: str = "web") -> Document:
    """An object with defaults, from YAML."""
    metadata = {"name": name, **({"namespace": "demo"} if kind.namespaced else {})}
    given = yaml.safe_load(content) or {}
    return apply_defaults(kind, {**given, "metadata": {**metadata, **given.get("metadata", {})}})


CASES: list[tuple[Resource, str, list[str]]] = [
    # core
    (r.CONFIGMAPS, "{data: {a b: x, c: y}, binaryData: {c: eQ==}}", [
        "data[a b]: Invalid value",
        'data[c]: Invalid value: "c": duplicate of key present in binaryData',
    ]),
    (r.SECRETS, "{type: kubernetes.io/ssh-auth, data: {ssh-privatekey: ''}}", ["data[ssh-privatekey]: Required value"]),
    (r.SECRETS, "{type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: W10=}}", [
        'data[.dockerconfigjson]: Invalid value: "<secret contents redacted>": json: cannot unmarshal array into Go '
        "value of type map[string]interface {}",
    ]),
    (r.NAMESPACES, "{spec: {finalizers: [mine]}}", [f'spec.finalizers: Invalid value: "mine": {NO_FINALIZER}']),
    (r.NODES, "{spec: {taints: [{key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}]}}", [
        'metadata.taints[1]: Duplicate value: {"Key":"a","Value":"","Effect":"NoSchedule","TimeAdded":null}: taints '
        "must be unique by key and effect pair",
    ]),
    (r.LIMITRANGES, "{spec: {limits: [{type: Pod, default: {cpu: 1}}, {type: Container, min: {storage: 1}}]}}", [
        "spec.limits[0].default: Forbidden: may not be specified when `type` is 'Pod'",
        'spec.limits[1].min[storage]: Invalid value: "storage": must be a standard resource for containers',
        'spec.limits[1].defaultRequest[storage]: Invalid value: "storage": must be a standard resource for containers',
    ]),
    (r.RESOURCEQUOTAS, "{spec: {hard: {storage: 1}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, "
                       "operator: In}]}}}", [
        'spec.hard[storage]: Invalid value: "storage": must be a standard resource for quota',
        f"spec.scopeSelector.matchExpressions.values: Required value: {NO_SELECTOR}",
    ]),
    (r.ENDPOINTS, "{subsets: [{ports: [{port: 80}, {port: 81, name: b}]}]}", [
        "subsets[0]: Required value: must specify `addresses` or `notReadyAddresses`",
        "subsets[0].ports[0].name: Required value",
    ]),
    (r.ENDPOINTSLICES, "{addressType: FQDN, endpoints: [{addresses: [host], hints: {forNodes: [{name: a}, {name: a}]}"
                       "}]}", [
        'endpoints[0].addresses[0]: Invalid value: "host": should be a domain with at least two segments separated by '
        "dots",
        'endpoints[0].hints.forNodes[1].name: Duplicate value: "a"',
    ]),
    # networking, autoscaling, policy
    (r.SERVICECIDRS, "{spec: {cidrs: [10.0.0.0/24, 10.1.0.0/24]}}", [
        'spec.cidrs: Invalid value: ["10.0.0.0/24","10.1.0.0/24"]: may specify no more than one IP for each IP family, '
        "i.e 192.168.0.0/24 and 2001:db8::/64",
    ]),
    (r.HORIZONTALPODAUTOSCALERS, "{spec: {minReplicas: 0, scaleTargetRef: {kind: Deployment, name: web}}}", [
        "spec.maxReplicas: Required value: must be set and greater than 0",
        'spec.scaleTargetRef.apiVersion: Invalid value: "": apiVersion must specify API group',
        "spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero "
        "replicas",
    ]),
    (r.HORIZONTALPODAUTOSCALERS, "{spec: {maxReplicas: 2, scaleTargetRef: {kind: ReplicationController, name: web}, "
                                 "metrics: [{type: Pods, "
                                 "pods: {metric: {name: m}, target: {type: Value, value: 0}}}]}}", [
        'spec.metrics[0].pods.target.value: Invalid value: "0": must be positive',
        "spec.metrics[0].pods.target.averageValue: Required value: must specify a positive target averageValue",
    ]),
    (r.PRIORITYLEVELCONFIGURATIONS, "{spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: "
                                    "{queues: 16, handSize: 16}}}}}", [
        "spec.limited.limitResponse.queuing.handSize: Invalid value: 16: required entropy bits of deckSize 16 and "
        "handSize 16 should not be greater than 60",
    ]),
    (r.RESOURCECLAIMTEMPLATES, "{spec: {metadata: {name: a}, spec: {devices: {requests: [{name: gpu, exactly: "
                               "{deviceClassName: gpu, tolerations: [{key: hot, value: 'yes'}]}}]}}}}", [
        "spec.metadata.name: Forbidden: cannot be set",
    ]),
    (r.DEVICETAINTRULES, "{spec: {deviceSelector: {pool: ''}, taint: {key: hot}}}", [
        "spec.deviceSelector.pool: Required value", "spec.taint.effect: Required value",
    ]),
    # storage
    (r.STORAGECLASSES, "{provisioner: a.b, parameters: {'': x}, allowedTopologies: [{matchLabelExpressions: [{key: a, "
                       "values: [b]}]}, {matchLabelExpressions: [{key: a, values: [b]}]}]}", [
        'parameters: Invalid value: "": field can not be empty.',
        'allowedTopologies[1].matchLabelExpressions: Duplicate value: ""',
    ]),
    (r.STORAGECLASSES, "{provisioner: a.b, allowedTopologies: [{matchLabelExpressions: [{key: a, values: [any thing, "
                       "x, x]}, {key: a}]}]}", [
        'allowedTopologies[0].matchLabelExpressions[0].values[2]: Duplicate value: "x"',
        "allowedTopologies[0].matchLabelExpressions[1].values: Required value",
        'allowedTopologies[0].matchLabelExpressions[1].key: Duplicate value: "a"',
    ]),
    (r.CSIDRIVERS, "{spec: {serviceAccountTokenInSecrets: true}}", [
        "spec.serviceAccountTokenInSecrets: Invalid value: true: serviceAccountTokenInSecrets is set but no "
        "tokenRequests are specified",
    ]),
    # admission, certificates, coordination
    (r.VALIDATINGADMISSIONPOLICIES, "{spec: {matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''],"
                                    " apiVersions: [v1], resources: ['*', pods]}]}}}", [
        'spec.matchConstraints.resourceRules[0].resources: Invalid value: ["*","pods"]: if \'*\' is present, must not '
        "specify other resources without subresources",
        "spec.validations: Required value: validations or auditAnnotations must contain at least one item",
        "spec.auditAnnotations: Required value: validations or auditAnnotations must contain at least one item",
    ]),
    (r.LEASES, "{spec: {strategy: Newest, preferredHolder: a}}", [
        'spec.strategy.strategy: Unsupported value: "Newest": supported values: "OldestEmulationVersion"',
    ]),
    (r.CONTROLLERREVISIONS, "{data: [1], revision: 1}", ["data: Required value: data must be a valid JSON object"]),
    (r.RUNTIMECLASSES, "{scheduling: {tolerations: [{operator: Exists}, {operator: Exists}]}}", [
        "handler: Required value",
        'scheduling.tolerations[1]: Duplicate value: {"Key":"","Operator":"Exists","Value":"",'
        '"Effect":"","TolerationSeconds":null}',
    ]),
    (r.LEASECANDIDATES, "{spec: {}}", [
        "spec.leaseName: Required value", "spec.binaryVersion: Required value", "spec.strategy: Required value",
    ]),
    (r.LEASECANDIDATES, "{spec: {leaseName: a, binaryVersion: 1.36.0, emulationVersion: 1.37.0, strategy: b}}", [
        'spec.binaryVersion: Invalid value: "1.36.0": must be greater than or equal to `emulationVersion`',
        'spec.strategy.strategy: Unsupported value: "b": supported values: "OldestEmulationVersion"',
    ]),
    (r.LEASECANDIDATES, "{spec: {leaseName: a, binaryVersion: '1.37', strategy: OldestEmulationVersion}}", [
        'spec.binaryVersion: Invalid value: "1.37": must be a valid semantic version',
        "spec.emulationVersion: Required value: must be specified when `strategy` is 'OldestEmulationVersion'",
    ]),
    # devices
    (r.RESOURCESLICES, "{spec: {driver: a.b, nodeName: n, pool: {name: p, resourceSliceCount: 1}, devices: [{name: d, "
                       "attributes: {a-b: {bool: true}, v: {version: '1'}}, bindingConditions: [a]}]}}", [
        "spec.devices[0].attributes: Invalid value: \"a-b\": a valid C identifier",
        'spec.devices[0].attributes[v].version: Invalid value: "1": must be a string compatible with semver.org spec',
        "spec.devices[0].bindingFailureConditions: Invalid value: []: bindingFailureConditions are required to use",
    ]),
    (r.RESOURCECLAIMS, "{spec: {devices: {requests: [{name: a, exactly: {deviceClassName: c, tolerations: [{operator: "
                       "Equals}]}}], constraints: [{requests: [b], matchAttribute: x}]}}}", [
        'spec.devices.requests[0].exactly.tolerations[0].operator: Unsupported value: "Equals"',
        'spec.devices.constraints[0].requests[0]: Invalid value: "b": must be the name of a request in the claim',
        'spec.devices.constraints[0].matchAttribute: Invalid value: "x": a fully qualified name must be a domain',
    ]),
]


@pytest.mark.parametrize(("kind", "content", "expected"), CASES)
def test_an_object_breaks_exactly_these_rules(kind: Resource, content: str, expected: list[str]) -> None:
    """An expected error may be the start of the real one."""
    found = [str(cause) for cause in validate_create(kind, obj(kind, content))]
    assert len(found) == len(expected), found
    for error, start in zip(found, expected, strict=True):
        assert error.startswith(start)


@pytest.mark.parametrize(("kind", "old", "new", "expected"), [
    (r.SECRETS, "{immutable: true, data: {a: eA==}}", "{type: other, data: {a: eQ==}}", [
        f'type: Invalid value: "other": {IMMUTABLE}',
        "immutable: Forbidden: field is immutable when `immutable` is set",
        "data: Forbidden: field is immutable when `immutable` is set",
    ]),
    (r.NODES, "{spec: {providerID: a, podCIDRs: [10.0.0.0/24]}}", "{spec: {providerID: b}}", [
        'spec.podCIDRs: Forbidden: node updates may not change podCIDR except from "" to valid',
        "spec.providerID: Invalid value: null: field cannot be modified once set",
    ]),
    (r.SERVICECIDRS, "{spec: {cidrs: [10.0.0.0/24]}}", "{spec: {cidrs: [10.0.0.0/24, 'fd00::/112']}}", []),
    (r.SERVICECIDRS, "{spec: {cidrs: [10.0.0.0/24]}}", "{spec: {cidrs: [10.1.0.0/24]}}", [
        f'spec.cidrs[0]: Invalid value: "10.1.0.0/24": {IMMUTABLE}',
    ]),
    (r.CSIDRIVERS, "{spec: {}}", "{spec: {attachRequired: false}}", [
        f"spec.attachedRequired: Invalid value: false: {IMMUTABLE}",
    ]),
    (r.EVENTS_V1, "{regarding: {namespace: demo}, note: a}", "{regarding: {namespace: demo}, note: b}", [
        f'message: Invalid value: "b": {IMMUTABLE}',
    ]),
])
def test_an_update_breaks_exactly_these_rules(kind: Resource, old: str, new: str, expected: list[str]) -> None:
    assert [str(cause) for cause in validate_update(kind, obj(kind, new), obj(kind, old))] == expected


@pytest.mark.parametrize(("kind", "old", "new", "expected"), [
    (r.DEPLOYMENTS, "{collisionCount: 2}", "{replicas: 1, readyReplicas: 2}", [
        "status.collisionCount: Invalid value: 0: cannot be decremented",
        "status.readyReplicas: Invalid value: 2: cannot be greater than status.replicas",
    ]),
    (r.DAEMONSETS, "{}", "{numberReady: -1}", [
        "status.numberReady: Invalid value: -1: must be greater than or equal to 0",
    ]),
    (r.NAMESPACES, "{phase: Active}", "{phase: Terminating}", [
        'status.Phase: Invalid value: "Terminating": may only be \'Active\' if `deletionTimestamp` is empty',
    ]),
    (r.PODS, "{qosClass: Burstable}", "{qosClass: Guaranteed, podIP: 10.0.0.1, podIPs: [{ip: 10.0.0.1}, {ip: "
                                     "10.0.0.2}]}", [
        f'status.qosClass: Invalid value: "Guaranteed": {IMMUTABLE}',
        'status.podIPs: Invalid value: [{"IP":"10.0.0.1"},{"IP":"10.0.0.2"}]: may specify no more than one IP for '
        "each IP family",
    ]),
    (r.PODDISRUPTIONBUDGETS, "{}", "{conditions: [{type: A, status: 'True', reason: 1a, lastTransitionTime: now}]}", [
        'status.conditions[0].reason: Invalid value: "1a": a condition reason must start with alphabetic character',
    ]),
    (r.PODS, "{}", "{extendedResourceClaimStatus: {resourceClaimName: a, requestMappings: [{containerName: b, "
                   "resourceName: x.org/y, requestName: r}]}, observedGeneration: -1}", [
        "status.observedGeneration: Invalid value: -1: must be a non-negative integer",
        'status.extendedResourceClaimStatus.requestMappings[0].containerName: Invalid value: "b": must match the name',
    ]),
    (r.FLOWSCHEMAS, "{}", "{conditions: [{type: A}, {type: A}, {status: 'True'}]}", [
        'status.conditions[1].type: Duplicate value: "A"', "status.conditions[2].type: Required value",
    ]),
    (r.PRIORITYLEVELCONFIGURATIONS, "{}", "{conditions: [{status: 'True'}]}", [
        "status.conditions[0].type: Required value",
    ]),
    (r.APISERVICES, "{}", "{conditions: [{type: Available, status: 'Yes'}]}", [
        'status.conditions[0].status: Unsupported value: "Yes": supported values: "True", "False", "Unknown"',
    ]),
    (r.DEVICETAINTRULES, "{}", "{conditions: [{type: A, status: 'True', reason: B}]}", [
        "status.conditions[0].lastTransitionTime: Required value: must be set",
    ]),
    (r.VALIDATINGADMISSIONPOLICIES, "{}",
     "{typeChecking: {expressionWarnings: [{fieldRef: 'spec.a[0'}, {warning: b}]}}", [
        "status.typeChecking.expressionWarnings[0].warning: Required value",
        'status.typeChecking.expressionWarnings[0].fieldRef: Invalid value: "spec.a[0": invalid JSONPath: ',
        "status.typeChecking.expressionWarnings[1].fieldRef: Required value",
    ]),
    (r.CUSTOMRESOURCEDEFINITIONS, "{}", "{acceptedNames: {plural: A_, kind: Thing, listKind: Thing}}", [
        'status.acceptedNames.plural: Invalid value: "A_"',
        'status.acceptedNames.listKind: Invalid value: "Thing": kind and listKind may not be the same',
    ]),
    (r.RESOURCECLAIMS, "{}", "{reservedFor: [{resource: pods, name: a, uid: u}]}", [
        "status.reservedFor: Forbidden: may not be specified when `allocated` is not set",
    ]),
    (r.JOBS, "{failed: 2}", "{failed: 1, conditions: [{type: Complete, status: 'True'}], active: 1}", [
        "status.conditions: Invalid value: cannot set Complete=True condition without the SuccessCriteriaMet=true",
        "status.completionTime: Required value: completionTime is required for Complete jobs",
        "status.active: Invalid value: 1: active>0 is invalid for finished job",
        "status.startTime: Required value: startTime is required for finished job",
        "status.failed: Invalid value: 1: cannot decrease the failed counter",
    ]),
])
def test_a_status_breaks_exactly_these_rules(kind: Resource, old: str, new: str, expected: list[str]) -> None:
    before, after = ({**obj(kind, ""), "status": yaml.safe_load(text)} for text in (old, new))
    found = [str(cause) for cause in validate_status(kind, after, before)]
    assert len(found) == len(expected), found
    assert all(error.startswith(start) for error, start in zip(found, expected, strict=True)), found


def job(**spec: Any) -> Document:
    """A Job as the API server completes it."""
    made = copy.deepcopy(workload("Job", "web"))
    made["spec"] |= {"manualSelector": True, **spec}
    made["spec"]["template"]["spec"] = {**made["spec"]["template"]["spec"], "restartPolicy": "Never"}
    return apply_defaults(r.JOBS, made)


def test_what_says_where_pods_run_may_change_while_a_job_is_suspended() -> None:
    old = job(suspend=True)
    pod = ("spec", "template", "spec")
    moved = put(put(old, *pod, "nodeSelector", value={"a": "b"}), *pod[:2], "metadata", "annotations", value={"a": "b"})
    assert validate_update(r.JOBS, moved, old) == []
    renamed = put(old, *pod, "hostname", value="a")
    assert [cause.field for cause in validate_update(r.JOBS, renamed, old)] == ["spec.template.spec"]
    running = {**old, "status": {"active": 1}}
    assert [cause.field for cause in validate_update(r.JOBS, moved, running)] == ["spec.template"]


def test_definitions_with_formats_that_nothing_checks_are_warned_of() -> None:
    schema = {"type": "object", "properties": {"format": {"type": "string", "format": "colour"},
                                               "count": {"type": "integer", "format": "int64"}}}
    version = {"name": "v1", "schema": {"openAPIV3Schema": schema}}
    definition = {"kind": "CustomResourceDefinition", "metadata": {}, "spec": {"versions": [version]}}
    assert warnings_of(definition) == ['unrecognized format "colour"']
    assert warnings_of(definition, definition) == []


def test_an_autoscaler_that_was_stored_without_the_group_of_its_target_can_be_changed() -> None:
    kind = r.HORIZONTALPODAUTOSCALERS
    old = obj(kind, "{spec: {maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: web}}}")
    assert validate_update(kind, put(old, "spec", "maxReplicas", value=3), old) == []
    other = put(old, "spec", "scaleTargetRef", "apiVersion", value="v1")
    assert [cause.field for cause in validate_update(kind, other, old)] == ["spec.scaleTargetRef.apiVersion"]


def test_a_new_allocation_must_name_requests_of_its_claim_and_whole_devices() -> None:
    old = obj(r.RESOURCECLAIMS, "{spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}}")
    good = {"request": "gpu", "driver": "example.com", "pool": "rack/one", "device": "gpu-0"}
    results = [good, {**good, "request": "nic"}, {**good, "pool": ""}]
    new = put(old, "status", "allocation", "devices", "results", value=results)
    assert [cause.field for cause in validate_status(r.RESOURCECLAIMS, new, old)] == [
        "status.allocation.devices.results[1].request", "status.allocation.devices.results[2].pool",
    ]
