"""Errors that the stored object has already do not block an update, as far as Kubernetes tolerates them."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from orrery.machinery import resources as r
from orrery.machinery.resource import Resource
from orrery.machinery.validation import validate_create, validate_status, validate_update
from orrery.machinery.writing.defaults import apply_defaults

WORKLOADS = (r.DEPLOYMENTS, r.DAEMONSETS, r.REPLICASETS)
OLD_TEMPLATES = {
    "huge pages": "{containers: [{name: a, image: b, resources: {limits: {cpu: 1, hugepages-2Mi: 3Mi}}}]}",
    "affinity": "{affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
                "[{topologyKey: zone, labelSelector: {matchLabels: {a: '-b'}}}]}}}",
    "nodes": "{affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
             "{nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In, values: ['-b']}]}]}}}}",
    "spreading": "{topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, "
                 "labelSelector: {matchLabels: {a: '-b'}}}]}",
    "sysctls": "{hostNetwork: true, securityContext: {sysctls: [{name: net.ipv4.a, value: '1'}]}}",
    "capabilities": "{containers: [{name: a, image: b, securityContext: "
                    "{allowPrivilegeEscalation: false, capabilities: {add: [CAP_SYS_ADMIN]}}}]}",
}


def made(kind: Resource, spec: str, **more: Any) -> dict[str, Any]:
    metadata = {"name": "a", **({"namespace": "x"} if kind.namespaced else {}), **more}
    whole = {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": metadata, "spec": yaml.safe_load(spec)}
    return apply_defaults(kind, whole)


def workload(kind: Resource, pod: str, image: str = "b") -> dict[str, Any]:
    found = made(kind, "{selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}}}")
    spec = {"containers": [{"name": "a", "image": image}], **yaml.safe_load(pod)}
    return apply_defaults(kind, {**found, "spec": {**found["spec"], "template": {
        "metadata": {"labels": {"app": "a"}}, "spec": spec,
    }}})


@pytest.mark.parametrize("kind", WORKLOADS, ids=lambda kind: kind.kind)
@pytest.mark.parametrize("pod", OLD_TEMPLATES.values(), ids=OLD_TEMPLATES)
def test_old_pod_templates_can_still_be_updated(kind: Resource, pod: str) -> None:
    old, fine = workload(kind, pod), workload(kind, "{}")
    assert validate_create(kind, old)
    new = {**old, "metadata": {**old["metadata"], "labels": {"b": "c"}}}
    assert validate_update(kind, new, old) == []
    assert validate_update(kind, old, fine) == validate_create(kind, old)


def test_an_old_error_does_not_excuse_another() -> None:
    old, new = workload(r.DEPLOYMENTS, OLD_TEMPLATES["sysctls"]), workload(r.DEPLOYMENTS, OLD_TEMPLATES["spreading"])
    assert [cause.field for cause in validate_update(r.DEPLOYMENTS, new, old)] == [
        "spec.template.spec.topologySpreadConstraints[0].labelSelector.matchLabels"
    ]


def test_a_stateful_set_with_an_invalid_template_can_be_scaled() -> None:
    old = workload(r.STATEFULSETS, "{containers: [{name: A_, image: b}]}")
    old["spec"]["serviceName"] = "No-Name"
    new = {**old, "spec": {**old["spec"], "replicas": 3}}
    assert len(validate_create(r.STATEFULSETS, new)) == 2
    assert validate_update(r.STATEFULSETS, new, old) == []
    new["spec"]["replicas"] = -1
    assert [cause.field for cause in validate_update(r.STATEFULSETS, new, old)] == ["spec.replicas"]


POLICY = "{podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{ipBlock: {cidr: %s}}]}]}"
INGRESS = "{rules: [{host: '%s', http: {paths: [{pathType: Prefix, path: no, backend: {service: " \
          "{name: a, port: {number: 80}}}}]}}]}"


@pytest.mark.parametrize(("kind", "old", "new", "fields"), [
    (r.NETWORKPOLICIES, POLICY % "010.0.0.0/8", POLICY % "010.0.0.0/8", []),
    (r.NETWORKPOLICIES, POLICY % "010.0.0.0/8", POLICY % "011.0.0.0/8", ["spec.ingress[0].from[0].ipBlock.cidr"]),
    (r.INGRESSES, INGRESS % "*.a.org", INGRESS % "*.b.org", []),
    (r.INGRESSES, INGRESS % "c.a.org", INGRESS % "c.a.org", ["spec.rules[0].http.paths[0].path"]),
    (r.PODDISRUPTIONBUDGETS, "{selector: {matchLabels: {a: '-'}}}", "{selector: {matchLabels: {a: '.'}}}", []),
    (r.PODDISRUPTIONBUDGETS, "{selector: {matchLabels: {a: b}}}", "{selector: {matchLabels: {a: '.'}}}",
     ["spec.selector.matchLabels"]),
])
def test_other_kinds_tolerate_old_values_too(kind: Resource, old: str, new: str, fields: list[str]) -> None:
    before, after = made(kind, old), made(kind, new)
    assert [cause.field for cause in validate_update(kind, after, before)] == fields


def test_a_name_from_an_older_release_does_not_block_an_update() -> None:
    old = made(r.CONFIGMAPS, "{}", name="Old_Name")
    assert [cause.field for cause in validate_create(r.CONFIGMAPS, old)] == ["metadata.name"]
    assert validate_update(r.CONFIGMAPS, old, old) == []


def test_the_address_of_an_old_load_balancer_can_stay() -> None:
    old = made(r.INGRESSES, "{}") | {"status": {"loadBalancer": {"ingress": [{"ip": "010.0.0.1"}]}}}
    new = {**old, "status": {"loadBalancer": {"ingress": [{"ip": "10.0.0.2"}, {"ip": "010.0.0.1"}]}}}
    assert validate_status(r.INGRESSES, new, old) == []
    assert [cause.field for cause in validate_status(r.INGRESSES, old, made(r.INGRESSES, "{}"))] == [
        "status.loadBalancer.ingress[0].ip"
    ]
