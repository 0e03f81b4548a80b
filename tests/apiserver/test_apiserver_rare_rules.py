"""Rare rules and defaults of the groups core, apps and batch, through the whole API server."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from apiserver_lab import DEPLOYMENTS, Body, Lab

from orrery.machinery import quantity
from orrery.machinery.apply.strategic import PatchError, strategic_merge_patch
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import dig
from orrery.machinery.patch import STRATEGIC_MERGE_PATCH

CORE, APPS = "/api/v1/namespaces/default", "/apis/apps/v1/namespaces/default"
PODS, SERVICES, NODES, VOLUMES = f"{CORE}/pods", f"{CORE}/services", "/api/v1/nodes", "/api/v1/persistentvolumes"
APPLY, MERGE = "application/apply-patch+yaml", "application/merge-patch+json"
OLD = "scheduler.alpha.kubernetes.io"
TEMPLATE = "template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}"
WORKLOAD = f"selector: {{matchLabels: {{a: b}}}}, {TEMPLATE}"
VOLUME = "capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce]"
CLAIM = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}"


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


def read(text: str, name: str = "x") -> Body:
    given = yaml.safe_load(f"{{{text}}}")
    return {**given, "metadata": {"name": name, **given.get("metadata", {})}}


def pod(container: str = "", spec: str = "") -> str:
    return f"spec: {{containers: [{{name: c, image: i, {container}}}], {spec}}}"


def annotated(key: str, value: str) -> str:
    return f"metadata: {{annotations: {{{key}: '{value}'}}}}, "


def causes(lab: Lab, method: str, path: str, body: Body, **options: Any) -> list[str]:
    answer: Any = lab.call(method, path, body, query={"dryRun": "All"}, **options)
    return [] if answer.ok else [f"{each['field']}: {each['message']}" for each in answer.body["details"]["causes"]]


@pytest.mark.parametrize(("path", "text", "expected"), [
    (f"{CORE}/configmaps", "metadata: {generation: -1}", ["metadata.generation: Invalid value: -1"]),
    (f"{CORE}/configmaps", "data: {../a: b}", ["a valid config key", "must not start with '..'"]),
    (f"{CORE}/events", "metadata: {name: 'a:B', finalizers: [short]}", []),
    (PODS, annotated(f"{OLD}/tolerations", "x") + pod(), ["invalid character 'x' looking for beginning of value"]),
    (PODS, annotated(f"{OLD}/tolerations", '[{"key":"a","effect":"X"}]') + pod(), ["tolerations[0].effect: Unsupp"]),
    (PODS, annotated(f"{OLD}/tolerations", '[{"key":1}]') + pod(), ["cannot unmarshal number"]),
    (PODS, pod("env: [{name: ..a, valueFrom: {fieldRef: {fieldPath: spec.host}}}]"), []),
    (PODS, pod("envFrom: [{secretRef: {name: a-}}]"), []),
    (PODS, pod("env: [{name: A, valueFrom: {fieldRef: {fieldPath: \"spec.nodeName['a']\"}}}]"), ["support subscript"]),
    (PODS, pod("resources: {limits: {cpu: 1, hugepages-x: 2}}"), ["multiple of hugepages-x"] * 2),
    (PODS, pod("restartPolicy: ''"), ['supported values: "Always", "Never", "OnFailure"']),
    (PODS, pod(spec="volumes: [{name: v, azureDisk: {diskName: a, diskURI: b}}]"), ["diskURI: Unsupported value"]),
    (PODS, pod(spec="volumes: [{name: v, emptyDir: {}, nfs: {}}]"), ["may not specify more than 1 volume type"]),
    (f"{CORE}/podtemplates", f"template: {{{pod(spec='runtimeClassName: !!str ')}}}", ["runtimeClassName: Invalid"]),
    (NODES, annotated(f"{OLD}/taints", '[{"key":"a"}]'), ["taints[0].effect: Required value"]),
    (NODES, annotated(f"{OLD}/preferAvoidPods", '{"preferAvoidPods":[{}]}'), ["[0].PodSignature: Required value"]),
    (NODES, annotated(f"{OLD}/preferAvoidPods", "x"), ["metadata.annotations.AvoidPods: Invalid value"]),
    (NODES, "spec: {podCIDR: a}", ['spec.podCIDRs[0]: Invalid value: "a"']),
    (VOLUMES, annotated("volume.beta.kubernetes.io/mount-options", "a") + f"spec: {{{VOLUME}, hostPath: {{path: /a}}}}",
     ["may not specify mount options for this volume type"]),
    (SERVICES, "spec: {type: ExternalName, externalName: a, clusterIPs: [10.96.0.9]}", ["clusterIPs: Forbidden"]),
    (SERVICES, "spec: {ports: [{port: 1}], ipFamilies: [IPv4, IPv6]}", ["when multiple IP families are specified"]),
    (SERVICES, "spec: {ports: [{port: 1}], ipFamilies: [IPv4, IPv6], ipFamilyPolicy: PreferDualStack}",
     ['spec.ipFamilies[1]: Invalid value: "IPv6": not configured on this cluster']),
    (SERVICES, "spec: {ports: [{port: 1}], clusterIP: 'fd00::1'}", ["IPv6 is not configured on this cluster"]),
    (f"{CORE}/replicationcontrollers", "spec: {}", ["spec.selector: Required value", "spec.template: Required value"]),
    (DEPLOYMENTS, f"spec: {{{WORKLOAD}, strategy: {{rollingUpdate: {{maxSurge: 00%, maxUnavailable: 0}}}}}}",
     ["may not be 0 when `maxSurge` is 0"]),
    (DEPLOYMENTS, f"spec: {{selector: {{matchExpressions: [{{key: a, operator: X}}]}}, {TEMPLATE}}}",
     ["not a valid selector operator", "invalid label selector"]),
    (f"{PODS}/x/binding", "target: {name: A}", ['target.name: Invalid value: "A"']),
])
def test_a_new_object_has_exactly_these_errors(lab: Lab, path: str, text: str, expected: list[str]) -> None:
    found = causes(lab, "POST", path, read(text))
    assert len(found) == len(expected), found
    assert all(part in cause for part, cause in zip(expected, found, strict=True)), found


@pytest.mark.parametrize(("path", "text", "field", "value"), [
    (PODS, pod(spec="terminationGracePeriodSeconds: -5"), "spec.terminationGracePeriodSeconds", 1),
    (PODS, pod("resources: {limits: {cpu: 100u}}"), "spec.containers.0.resources.requests.cpu", "1m"),
    (PODS, pod("resources: {limits: {cpu: ' 2 '}}"), "spec.containers.0.resources.limits.cpu", "2"),
    (PODS, pod(spec="volumes: [{name: v, rbd: {monitors: [m], image: i}}]"), "spec.volumes.0.rbd.pool", "rbd"),
    (PODS, pod(spec="volumes: [{name: v, downwardAPI: {items: [{path: p, fieldRef: {fieldPath: metadata.uid}}]}}]"),
     "spec.volumes.0.downwardAPI.items.0.fieldRef.apiVersion", "v1"),
    (PODS, annotated("container.apparmor.security.beta.kubernetes.io/c", "localhost/p") + pod(),
     "spec.containers.0.securityContext.appArmorProfile", {"type": "Localhost", "localhostProfile": "p"}),
    (NODES, "spec: {podCIDRs: [10.9.0.0/24]}", "spec.podCIDR", "10.9.0.0/24"),
    (NODES, "spec: {podCIDR: 10.8.0.0/24, podCIDRs: [10.9.0.0/24]}", "spec.podCIDRs", ["10.8.0.0/24"]),
    (SERVICES, "spec: {ports: [{port: 1}]}", "spec.ipFamilies", ["IPv4"]),
    (SERVICES, "spec: {clusterIP: None}", "spec.ipFamilies", ["IPv4", "IPv6"]),
    (SERVICES, "spec: {clusterIP: None, selector: {a: b}}", "spec.ipFamilyPolicy", "SingleStack"),
    (f"{CORE}/serviceaccounts", "secrets: [{name: a, namespace: b}]", "secrets", [{"name": "a"}]),
    (f"{APPS}/statefulsets",
     f"spec: {{{WORKLOAD}, volumeClaimTemplates: [{{kind: X, metadata: {{name: v}}, {CLAIM}}}]}}",
     "spec.volumeClaimTemplates.0.kind", "PersistentVolumeClaim"),
])
def test_a_new_object_is_stored_with_this_value(lab: Lab, path: str, text: str, field: str, value: Any) -> None:
    stored = lab.ok("POST", path, read(text), query={"dryRun": "All"})
    assert dig(stored, *(int(step) if step.isdecimal() else step for step in field.split("."))) == value


def test_a_status_is_checked_and_completed(lab: Lab) -> None:
    lab.ok("POST", NODES, read("", "n"))
    lab.ok("POST", PODS, read(pod(), "p"))
    found = causes(lab, "PATCH", f"{NODES}/n/status", {"status": {"allocatable": {"cpu": "-1"}}}, content_type=MERGE)
    assert found == ['status.allocatable.cpu: Invalid value: "-1": must be greater than or equal to 0']
    found = causes(lab, "PATCH", f"{PODS}/p/status", read(annotated("kubernetes.io/config.mirror", "a"), "p"),
                   content_type=MERGE)
    assert "may not add mirror pod annotation" in found[0]
    stored = lab.ok("PATCH", f"{PODS}/p/status", {"status": {"podIPs": [{"ip": "10.1.1.1"}]}}, content_type=MERGE)
    assert stored["status"]["podIP"] == "10.1.1.1"


def test_a_replaced_service_keeps_what_was_allocated(lab: Lab) -> None:
    balancer = "type: LoadBalancer, externalTrafficPolicy: Local"
    ports = "ports: [{name: a, port: 53}, {name: b, port: 53, protocol: UDP}]"
    first = lab.ok("POST", SERVICES, read(f"spec: {{{balancer}, ipFamilyPolicy: PreferDualStack, {ports}}}"))["spec"]
    second = lab.ok("PUT", f"{SERVICES}/x", read(f"spec: {{{balancer}, ports: [{{name: a, port: 54}}]}}"))["spec"]
    assert first["ports"][0]["nodePort"] == first["ports"][1]["nodePort"] == second["ports"][0]["nodePort"]
    assert second["healthCheckNodePort"] == first["healthCheckNodePort"]
    assert second["ipFamilyPolicy"] == "PreferDualStack"


def test_an_update_ignores_the_namespace_of_an_object_that_has_none(lab: Lab) -> None:
    lab.ok("POST", NODES, read("", "placed"))
    assert "namespace" not in lab.ok("PUT", f"{NODES}/placed", read("metadata: {namespace: a}", "placed"))["metadata"]


@pytest.mark.parametrize(("plural", "text", "warning"), [
    ("secrets", "type: kubernetes.io/tls, stringData: {tls.crt: a, tls.key: b}", "any PEM data in certificate input"),
    ("podtemplates", f"template: {{{pod(spec='imagePullSecrets: [{}]')}}}", "invalid empty name"),
])
def test_a_new_object_is_accepted_with_a_warning(lab: Lab, plural: str, text: str, warning: str) -> None:
    answer = lab.call("POST", f"{CORE}/{plural}", read(text))
    assert answer.ok and warning in answer.headers["Warning"]


def apply(lab: Lab, name: str, manager: str, text: str, **query: str) -> Any:
    body = {"apiVersion": "apps/v1", "kind": "Deployment", **read(text, name)}
    query = {"fieldManager": manager, **query}
    return lab.call("PATCH", f"{DEPLOYMENTS}/{name}", body, content_type=APPLY, query=query).body


def test_an_applied_false_conflicts_with_true_and_replaces_it_by_force(lab: Lab) -> None:
    apply(lab, "paused", "one", f"spec: {{{WORKLOAD}, paused: true}}")
    assert apply(lab, "paused", "two", "spec: {paused: false}")["message"].endswith('"one": .spec.paused')
    forced = apply(lab, "paused", "two", "spec: {paused: false}", force="true")
    managers = forced["metadata"]["managedFields"]
    owners = [each["manager"] for each in managers if "f:paused" in each["fieldsV1"]["f:spec"]]
    assert "paused" not in forced["spec"] and owners == ["two"]


def test_the_owner_of_an_empty_map_keeps_it_when_another_fills_it(lab: Lab) -> None:
    apply(lab, "empty", "one", f"spec: {{{WORKLOAD}}}".replace("image: i", "image: i, resources: {}"))
    limited = read(f"spec: {{template: {{{pod('resources: {limits: {cpu: 1}}')}}}}}", "empty")
    patched = lab.ok("PATCH", f"{DEPLOYMENTS}/empty", limited, content_type=STRATEGIC_MERGE_PATCH)
    one = patched["metadata"]["managedFields"]
    assert one[0]["fieldsV1"]["f:spec"]["f:template"]["f:spec"]["f:containers"]['k:{"name":"c"}']["f:resources"] == {}


def test_scaling_does_not_take_replicas_that_nobody_owns(lab: Lab) -> None:
    apply(lab, "scaled", "one", f"spec: {{{WORKLOAD}}}")
    lab.ok("PATCH", f"{DEPLOYMENTS}/scaled/scale", {"spec": {"replicas": 3}}, content_type=MERGE)
    assert apply(lab, "scaled", "one", f"spec: {{{WORKLOAD}, replicas: 2}}")["spec"]["replicas"] == 2


def test_directives_need_something_to_work_on() -> None:
    assert strategic_merge_patch({}, {"a": {"$patch": "replace", "b": 1}}, None) == {}
    with pytest.raises(PatchError):
        strategic_merge_patch({"a": {}}, {"a": {"$patch": "merge"}}, None)


@pytest.mark.parametrize(("text", "canonical"), [("Mi", "0"), ("-.", "0"), ("9Ei", "9223372036854775807")])
def test_quantities_at_the_edges(text: str, canonical: str) -> None:
    assert quantity.canonical(text) == canonical


@pytest.mark.parametrize(("second", "ready", "shown"), [
    ({"terminated": {"exitCode": 1, "reason": "Error"}}, "False", "Error"),
    ({"terminated": {"exitCode": 1, "reason": "Error"}}, "True", "Running"),
    ({"waiting": {"reason": "CrashLoopBackOff"}}, "False", "NotReady"),
])
def test_the_status_of_a_pod_whose_first_container_completed(second: Body, ready: str, shown: str) -> None:
    states = [{"terminated": {"exitCode": 0, "reason": "Completed"}}, second, {"running": {}}]
    status = {
        "conditions": [{"type": "Ready", "status": ready}],
        "containerStatuses": [{"state": state, "ready": "running" in state} for state in states],
    }
    assert pod_status({"metadata": {}, "status": status}) == shown
