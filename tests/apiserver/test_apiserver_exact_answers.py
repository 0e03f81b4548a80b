"""Verdicts, field paths and warnings in which the groups core, apps and batch have their own ways."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from apiserver_lab import DEPLOYMENTS, PODS, SERVICES, Body, Lab

from orrery.machinery import quantity, resources, validation
from orrery.machinery.apply.strategic import PatchError, strategic_merge_patch
from orrery.machinery.objects import dig
from orrery.machinery.resource import Resource
from orrery.machinery.writing.defaults import apply_defaults

CORE, APPS, BATCH = (f"/{group}/v1/namespaces/default" for group in ("api", "apis/apps", "apis/batch"))
NODES, VOLUMES, CLAIMS = "/api/v1/nodes", "/api/v1/persistentvolumes", f"{CORE}/persistentvolumeclaims"
MERGE = "application/merge-patch+json"
CONTAINERS = "containers: [{name: c, image: i}]"
WORKLOAD = f"selector: {{matchLabels: {{a: b}}}}, template: {{metadata: {{labels: {{a: b}}}}, spec: {{{CONTAINERS}}}}}"
JOB = f"template: {{spec: {{restartPolicy: Never, {CONTAINERS}}}}}"
VOLUME = "capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}"
CLAIM = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}"
CLASS = "metadata: {annotations: {volume.beta.kubernetes.io/storage-class: a}}"
BALANCER = "type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]"
APPARMOR = "container.apparmor.security.beta.kubernetes.io/c"


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


def read(text: str, name: str = "x") -> Body:
    given = yaml.safe_load(f"{{{text}}}")
    return {**given, "metadata": {"name": name, **given.get("metadata", {})}}


def pod(spec: str) -> str:
    return f"spec: {{{CONTAINERS}, {spec}}}"


def assert_causes(answer: Any, expected: list[str]) -> None:
    found = [] if answer.ok else [f"{one['field']}: {one['message']}" for one in answer.body["details"]["causes"]]
    assert len(found) == len(expected), found
    assert all(part in text for part, text in zip(expected, found, strict=True)), found


def created(lab: Lab, path: str, text: str) -> str:
    body = read(text, "")
    body["metadata"]["generateName"] = "x-"
    return f"{path}/{lab.ok('POST', path, body)['metadata']['name']}"


@pytest.mark.parametrize(("path", "text", "expected"), [
    (f"{CORE}/podtemplates", f"template: {{metadata: {{ownerReferences: [{{}}]}}, {pod('')}}}", []),
    (f"{CORE}/configmaps", "metadata: {ownerReferences: [{apiVersion: a/, kind: A, name: a, uid: a}]}",
     ['ownerReferences[0].apiVersion: Invalid value: "a/": must be <group>/<version> or <version>']),
    (f"{CORE}/configmaps", "metadata: {ownerReferences: [&a {apiVersion: v1, kind: A, name: a, uid: a, "
     "controller: true}, {<<: *a, name: b}]}", ["references for A/a and A/b"]),
    (f"{CORE}/configmaps", 'data: {"a\\x01": b}', ['Invalid value: "a\\x01"']),
    (PODS, pod("volumes: [{name: v, secret: {secretName: a, items: [{key: a, path: ..}]}}]"),
     ["must not contain '..'", "must not start with '..'"]),
    (PODS, pod("initContainers: [{name: i, image: i, restartPolicyRules: [{}]}]"), ["restartPolicy: Required value"]),
    (PODS, pod("volumes: [{name: v, projected: {sources: [{podCertificate: {signerName: a.kubernetes.io/b, "
     "keyType: ED25519, keyPath: k, maxExpirationSeconds: 90000}}]}}]"), ["must be <= 86400"]),
    (PODS, pod(f"volumes: [{{name: v, ephemeral: {{volumeClaimTemplate: {{{CLAIM}, "
     "metadata: {deletionGracePeriodSeconds: 0}}}}]"), ["deletionGracePeriodSeconds: Forbidden"]),
    (SERVICES, "spec: {type: ExternalName, externalName: a, internalTrafficPolicy: ''}", ["Policy: Unsupported"]),
    (SERVICES, "spec: {clusterIP: a}", ["spec.clusterIPs[0]: Invalid value"]),
    (SERVICES, "spec: {ports: [{port: 1}], ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv4, IPv6]}",
     ["spec.ipFamilyPolicy: Invalid", "spec.ipFamilies[1]: Invalid"]),
    (f"{CORE}/endpoints", "subsets: [{addresses: [{ip: a}]}]", ["(e.g. 10.9.8.7", "must be a valid IP address"]),
    (NODES, "spec: {podCIDRs: [10.1.0.0/24, a]}", ["podCIDRs[1]: Invalid", "Internal error", "no more than one"]),
    (VOLUMES, f"spec: {{{VOLUME}, flexVolume: {{}}}}", ["spec.flexVolume.driver: Required value"]),
    (VOLUMES, f"spec: {{{VOLUME}, capacity: {{storage: 1, cpu: 1}}}}", ['value: {"cpu":"1","storage":"1"}']),
    (VOLUMES, f"spec: {{{VOLUME}, local: {{}}}}", ["spec.local: Forbidden"]),
    (f"{BATCH}/jobs", f"spec: {{{JOB}, successPolicy: {{rules: [{{succeededCount: 1}}]}}}}",
     ['{"Rules":[{"SucceededIndexes":null,"SucceededCount":1}]}: requires indexed']),
    (f"{BATCH}/jobs", f"metadata: {{name: {'a' * 64}}}, spec: {{{JOB}}}", ["spec.template.labels: Invalid"] * 2),
    (DEPLOYMENTS, "spec: {selector: {matchExpressions: [{key: a}]}}",
     ["operator: Invalid", '{"matchExpressions":[{"key":"a","operator":""}]}']),
])
def test_a_new_object_gets_these_causes(lab: Lab, path: str, text: str, expected: list[str]) -> None:
    assert_causes(lab.call("POST", path, read(text), query={"dryRun": "All"}), expected)


@pytest.mark.parametrize(("path", "text", "part", "patch", "expected"), [
    (PODS, pod("schedulingGates: [{name: a}], affinity: {podAffinity: {}}"), "", "spec: {affinity: null}",
     ["spec: Forbidden"]),
    (PODS, pod(""), "/ephemeralcontainers", "spec: {ephemeralContainers: [{name: e, image: i, ports: []}]}",
     ["ports: Forbidden"]),
    (PODS, pod(""), "/status", "status: {podIPs: [{ip: 1.1.1.1}, {ip: a}]}",
     ["podIPs[1]: Invalid", "Internal error: failed to check for dual stack", "no more than one"]),
    (SERVICES, "spec: {ports: [{port: 1}]}", "", "spec: {clusterIP: a}", ["must be a valid IP address"]),
    (CLAIMS, f"{CLASS}, {CLAIM}", "", "spec: {storageClassName: b}", ["spec: Forbidden"]),
    (CLAIMS, f"{CLASS}, {CLAIM}", "", "metadata: {annotations: null}, spec: {storageClassName: a}", []),
    (f"{APPS}/statefulsets", f"spec: {{{WORKLOAD}}}", "", "spec: {serviceName: A}", ['"A": field is immutable']),
    (f"{BATCH}/jobs", f"spec: {{{JOB}}}", "/status", "status: {active: -1}", ["status.active: Invalid"]),
    (f"{BATCH}/jobs", f"spec: {{{JOB}, podReplacementPolicy: Failed}}", "", "spec: {podFailurePolicy: {}}",
     ['spec.podFailurePolicy: Invalid value: {"Rules":null}: field is immutable']),
])
def test_a_change_gets_these_causes(lab: Lab, path: str, text: str, part: str, patch: str, expected: list[str]) -> None:
    change = yaml.safe_load(f"{{{patch}}}")
    assert_causes(lab.call("PATCH", created(lab, path, text) + part, change, content_type=MERGE), expected)


@pytest.mark.parametrize(("path", "text", "code", "message"), [
    (PODS, pod("preemptionPolicy: ''"), 403, "the string value of PreemptionPolicy () must not be provided"),
    (f"{APPS}/daemonsets", f"metadata: {{annotations: {{deprecated.daemonset.template.generation: x}}}}, "
     f"spec: {{{WORKLOAD}}}", 400, 'parsing "x": invalid syntax'),
    (SERVICES, f"spec: {{{BALANCER}, healthCheckNodePort: 80}}", 500, "NodePort 80: provided port is not in the valid"),
])
def test_other_refusals(lab: Lab, path: str, text: str, code: int, message: str) -> None:
    found, _, said = lab.fails("POST", path, read(text))
    assert found == code and message in said


def test_a_port_for_health_checks_is_given_once(lab: Lab) -> None:
    text = f"spec: {{{BALANCER}, healthCheckNodePort: 30001}}"
    created(lab, SERVICES, text)
    assert lab.fails("POST", SERVICES, read(text))[2].endswith("NodePort 30001: provided port is already allocated")


@pytest.mark.parametrize(("path", "text", "field"), [
    (NODES, "", "allocatable"), (CLAIMS, CLAIM, "capacity"), (f"{CORE}/resourcequotas", "", "used"),
    (PODS, pod(""), "allocatedResources"),
])
def test_amounts_in_a_status_are_rounded(lab: Lab, path: str, text: str, field: str) -> None:
    patch = {"status": {field: {"cpu": "100u"}}}
    assert lab.ok("PATCH", f"{created(lab, path, text)}/status", patch, content_type=MERGE)["status"][field] == {
        "cpu": "1m"
    }


def test_a_volume_says_since_when_it_is_in_its_phase(lab: Lab) -> None:
    path = created(lab, VOLUMES, f"spec: {{{VOLUME}}}")
    lab.settle(2)
    volume = lab.ok("PATCH", f"{path}/status", {"status": {"phase": "Available"}}, content_type=MERGE)
    assert volume["status"]["lastPhaseTransitionTime"] > volume["metadata"]["creationTimestamp"]


@pytest.mark.parametrize(("path", "text", "status", "field"), [
    (PODS, pod(""), "podIP: '1::A'", "status.podIPs[0].ip"),
    (SERVICES, f"spec: {{{BALANCER}}}", "loadBalancer: {ingress: [{ip: '1::A'}]}", "status.loadBalancer.ingress[0]"),
    (NODES, "spec: {podCIDRs: ['A::/64']}", "", "spec.podCIDRs[0]"),
    (f"{CORE}/endpoints", "subsets: [{addresses: [{ip: '1::A'}]}]", "", "subsets[0].addresses[0].ip"),
    (PODS, f"metadata: {{annotations: {{{APPARMOR}: unconfined}}}}, {pod('')}", "", f"annotations[{APPARMOR}]"),
])
def test_a_warning_names_the_field(lab: Lab, path: str, text: str, status: str, field: str) -> None:
    if status:
        patch = {"status": yaml.safe_load(f"{{{status}}}")}
        answer = lab.call("PATCH", f"{created(lab, path, text)}/status", patch, content_type=MERGE)
    else:
        answer = lab.call("POST", path, read(text), query={"dryRun": "All"})
    assert f"{field}: " in answer.headers["Warning"]


@pytest.mark.parametrize(("text", "stored"), [
    ("12.345M", "12.345M"), ("+1", "+1"), ("1.500", "1.500"), ("1E3", "1E3"), ("01Gi", "01Gi"),
    ("1.5", "1500m"), ("0.500", "500m"), ("1.000", "1"), ("08Gi", "8Gi"), ("1.5Gi", "1536Mi"),
])
def test_a_quantity_that_looks_canonical_is_stored_as_written(text: str, stored: str) -> None:
    assert quantity.stored(text) == stored


def test_another_spelling_of_a_quantity_is_no_change(lab: Lab) -> None:
    def limited(memory: str) -> str:
        return f"spec: {{containers: [{{name: c, image: i, resources: {{limits: {{memory: {memory}}}}}}}]}}"

    path, how = created(lab, PODS, limited("12.345M")), "application/strategic-merge-patch+json"
    after = lab.ok("PATCH", path, yaml.safe_load(limited("12345k")), content_type=how)
    assert dig(after, "spec", "containers", 0, "resources", "limits", "memory") == "12.345M"
    assert lab.fails("PATCH", path, yaml.safe_load(limited("12346k")), content_type=how)[0] == 422


@pytest.mark.parametrize(("spec", "message"), [
    ("volumes: [], $setElementOrder/volumes: [{name: a}]", "no elements in any of the given slices"),
    ("containers: [{name: c}, {$patch: replace}], $setElementOrder/containers: [{name: c}]", "map.name:c. map"),
])
def test_an_order_that_does_not_fit_the_patch_is_refused(spec: str, message: str) -> None:
    with pytest.raises(PatchError, match=message):
        strategic_merge_patch(read(pod("")), read(f"spec: {{{spec}}}"), resources.PODS.schema)


HEALTH = "healthConditions: [{status: Fine, reason: 'a b'}]"
GANG = "scheduling: {schedulingPolicy: {gang: {minCount: 2}}}"


@pytest.mark.parametrize(("kind", "before", "after", "fields"), [
    (resources.PODS, "", pod("volumes: [{name: v, emptyDir: {mode: 1024}}]"), ["spec.volumes[0].emptyDir.mode"]),
    (resources.PODS, "", pod("volumes: [{name: v, emptyDir: {mode: 1023}}]"), []),
    (resources.PODS, pod(""), f"{pod('')}, status: {{volumeHealth: [{{name: v}}]}}", ["status.volumeHealth[0].name"]),
    (resources.PERSISTENTVOLUMECLAIMS, CLAIM, f"{CLAIM}, status: {{healthStatus: {{{HEALTH}}}}}",
     [f"status.healthStatus.healthConditions[0].{field}" for field in ("status", "reason")]),
    (resources.CRONJOBS, "", f"spec: {{schedule: '@daily', jobTemplate: {{spec: {{{JOB}, {GANG}}}}}}}",
     ["spec.jobTemplate.spec.scheduling.schedulingPolicy.gang.minCount"]),
])
def test_fields_of_feature_gates_have_rules(kind: Resource, before: str, after: str, fields: list[str]) -> None:
    old, new = (apply_defaults(kind, read(f"metadata: {{namespace: a}}, {text}")) for text in (before, after))
    found = validation.validate_status(kind, new, old) if before else validation.validate_create(kind, new)
    assert [cause.field for cause in found] == fields


def test_a_job_keeps_its_type_of_scheduling_policy() -> None:
    old, new = (read(f"spec: {{{text}}}") for text in ("scheduling: {schedulingPolicy: {basic: {}}}", GANG))
    assert resources.JOBS.validate_update is not None
    assert [cause.field for cause in resources.JOBS.validate_update(new, old)] == ["spec.scheduling.schedulingPolicy"]
