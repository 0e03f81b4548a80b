"""Fields whose feature gate is off are dropped, unless the stored object has them."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from orrery.machinery import resources as r
from orrery.machinery.resource import Resource
from orrery.machinery.writing.gated_fields import GATES, without_disabled

POD = """
evictionResponders: [{name: a.org/b}]
schedulingGroup: {podGroupName: g}
volumes:
- {name: a, emptyDir: {mode: 511, medium: Memory}}
- {name: b, secret: {secretName: s, defaultUser: 1, items: [{key: k, path: p, user: 2}]}}
- {name: c, projected: {defaultUser: 1, sources: [{serviceAccountToken: {path: t, user: 3}}]}}
containers:
- name: main
  lifecycle: {stopSignal: SIGUSR1}
  volumeMounts: [{name: a, mountPath: /a, bindMountOptions: [noexec]}]
  readinessProbe: {httpGet: {port: 80, protocol: H2C}}
  livenessProbe: {grpc: {port: 80, mode: TLS}}
- {name: other, lifecycle: {stopSignal: SIGUSR1, preStop: {httpGet: {port: 80, protocol: H2C}}}}
"""
PLAIN_POD = """
volumes:
- {name: a, emptyDir: {medium: Memory}}
- {name: b, secret: {secretName: s, items: [{key: k, path: p}]}}
- {name: c, projected: {sources: [{serviceAccountToken: {path: t}}]}}
containers:
- name: main
  volumeMounts: [{name: a, mountPath: /a}]
  readinessProbe: {httpGet: {port: 80}}
  livenessProbe: {grpc: {port: 80}}
- {name: other, lifecycle: {preStop: {httpGet: {port: 80}}}}
"""
SLICE = "{devices: [{name: a, attributes: {x: {ints: [1]}, y: {int: 1}}}, {name: b, nodeAllocatableResources: {c: 1}}]}"


def at(path: str, content: str) -> dict[str, Any]:
    """A document with this YAML at a path."""
    whole = yaml.safe_load(content)
    for step in reversed(path.split(".")):
        whole = {step: whole}
    return dict(whole)


CASES = [
    (r.PODS, "spec", POD, PLAIN_POD),
    (r.DEPLOYMENTS, "spec.template.spec", POD, PLAIN_POD),
    (r.CRONJOBS, "spec.jobTemplate.spec.template.spec", POD, PLAIN_POD),
    (r.PODTEMPLATES, "template.spec", POD, PLAIN_POD),
    (r.JOBS, "spec", "{parallelism: 2, scheduling: {}}", "{parallelism: 2}"),
    (r.PODS, "status", "{phase: Running, volumeHealth: [{name: a}]}", "{phase: Running}"),
    (r.NODES, "spec", "{podPreemptionPolicy: {}, unschedulable: true}", "{unschedulable: true}"),
    (r.LEASES, "spec", "{holderIdentity: a, strategy: x, preferredHolder: b}", "{holderIdentity: a}"),
    (r.RESOURCESLICES, "spec", SLICE, "{devices: [{name: a, attributes: {x: {}, y: {int: 1}}}, {name: b}]}"),
]


@pytest.mark.parametrize(("kind", "path", "sent", "kept"), CASES, ids=lambda value: getattr(value, "kind", None))
def test_a_gate_decides_about_its_fields(kind: Resource, path: str, sent: str, kept: str) -> None:
    wanted, plain = at(path, sent), at(path, kept)
    assert without_disabled(kind, wanted, None) == plain
    assert without_disabled(kind, wanted, plain) == plain
    assert without_disabled(kind, wanted, wanted) == wanted
    assert without_disabled(kind, wanted, None, GATES) == wanted
    assert without_disabled(kind, plain, None) == plain


def test_a_gate_that_is_in_use_keeps_all_its_fields_and_no_others() -> None:
    old = at("spec", "{containers: [{name: main, lifecycle: {stopSignal: SIGTERM}}]}")
    found = without_disabled(r.PODS, at("spec", POD), old)
    expected = at("spec", PLAIN_POD)
    main, other = expected["spec"]["containers"]
    main["lifecycle"] = {"stopSignal": "SIGUSR1"}
    other["lifecycle"]["stopSignal"] = "SIGUSR1"
    assert found == expected


def test_the_fields_of_a_coordinated_lease_count_one_by_one() -> None:
    old, new = at("spec", "{strategy: x}"), at("spec", "{strategy: y, preferredHolder: b}")
    assert without_disabled(r.LEASES, new, old) == at("spec", "{strategy: y}")


def test_removed_fields_have_no_gate() -> None:
    node = at("spec", "{configSource: {configMap: {}}}")
    assert without_disabled(r.NODES, node, None, GATES) == at("spec", "{}")
    assert without_disabled(r.NODES, node, node) is node
