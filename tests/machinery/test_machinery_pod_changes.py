"""What may change in a Pod through ``resize`` and ``status``."""

import pytest
import yaml

from orrery.machinery import resources as r
from orrery.machinery.validation import resizing, validate_status

PLAIN = "[{name: a, resources: {requests: {cpu: 1}}}, {name: b}]"


@pytest.mark.parametrize(("old", "new", "expected"), [
    (f"containers: {PLAIN}", "containers: [{name: a, resources: {requests: {cpu: 2}}}, {name: b}]", []),
    (f"containers: {PLAIN}", "containers: [{name: a}]", [
        "spec: Invalid value: \"Burstable\": Pod QOS Class may not change as a result of resizing",
        "spec.containers: Forbidden: containers may not be added or removed on resize",
    ]),
    (f"containers: {PLAIN}", "containers: [{name: a, resources: {requests: {cpu: 1}}}, {name: c}]", [
        "spec.containers[1].name: Forbidden: containers may not be renamed or reordered on resize",
    ]),
    (f"containers: {PLAIN}", "containers: [{name: a, resources: {requests: {memory: 1, x.org/y: 1}}}, {name: b}]", [
        "spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed",
        "spec: Forbidden: only cpu and memory resources are mutable",
    ]),
    (f"{{containers: {PLAIN}, initContainers: [{{name: i}}]}}",
     f"{{containers: {PLAIN}, initContainers: [{{name: i, resources: {{requests: {{cpu: 1}}}}, resizePolicy: []}}]}}", [
        "spec.initContainers[0]: Forbidden: only cpu and memory resources for init or sidecar containers are mutable",
    ]),
    (f"{{containers: {PLAIN}, resources: {{requests: {{cpu: 2}}}}}}",
     f"{{containers: {PLAIN}, resources: {{requests: {{memory: 2, hugepages-2Mi: 2Mi}}}}}}", [
        "spec.resources.requests: Forbidden: pod-level resource requests cannot be removed",
        "spec: Forbidden: only cpu and memory resources are mutable at pod-level",
    ]),
])
def test_only_cpu_and_memory_can_be_resized(old: str, new: str, expected: list[str]) -> None:
    before, after = ({"spec": yaml.safe_load(text)} for text in (old, new))
    assert [str(cause) for cause in resizing.check(after, before)] == expected


ENDED = "{containerStatuses: [{name: a, state: {terminated: {exitCode: 1}}}]}"
RUNS = "{containerStatuses: [{name: a, state: {running: {}}}]}"
STAYS = ["status.containerStatuses[0].state: Forbidden: may not be transitioned to non-terminated state"]


@pytest.mark.parametrize(("spec", "old", "new", "expected"), [
    ("{containers: [{name: a}]}", ENDED, RUNS, []),
    ("{restartPolicy: OnFailure, containers: [{name: a}]}", ENDED, RUNS, []),
    ("{restartPolicy: Never, containers: [{name: a}]}", ENDED, RUNS, STAYS),
    ("{containers: [{name: a, restartPolicy: Never}]}", ENDED, RUNS, STAYS),
    ("{restartPolicy: Never, containers: [{name: a, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, "
     "values: [1]}}]}]}", ENDED, RUNS, []),
    ("{restartPolicy: Never, containers: [{name: a}, {name: b, restartPolicyRules: [{action: RestartAllContainers}]}]}",
     ENDED, RUNS, []),
    ("{}", "{}", "{podIP: 10.0.0.1, hostIP: 10.0.0.9, hostIPs: [{ip: 10.0.0.8}]}", [
        "status.podIPs: Invalid value: []: podIP and podIPs must either both be set or both be unset",
        'status.hostIPs[0].ip: Invalid value: "10.0.0.8": must be equal to `hostIP`',
    ]),
    ("{resourceClaims: [{name: gpu}]}", "{}", "{resourceClaimStatuses: [{name: gpu}, {name: tpu}]}", [
        'status.resourceClaimStatuses[1].name: Invalid value: "tpu": must match the name of an entry in '
        "`spec.resourceClaims`",
    ]),
    ("{containers: [{name: a, resources: {claims: [{name: gpu}]}}]}", "{}",
     "{containerStatuses: [{name: a, user: {linux: {uid: -1}}, allocatedResourcesStatus: [{name: 'claim:gpu', resources"
     ": [{resourceID: x, health: Fine}, {resourceID: x, health: Healthy}]}, {name: cpu}]}]}", [
        "status.containerStatuses[0].user.linux.uid: Invalid value: -1: must be between 0 and 4294967295, inclusive",
        'status.containerStatuses[0].allocatedResourcesStatus[0].resources[0].health: Unsupported value: "Fine": '
        'supported values: "Healthy", "Unhealthy", "Unknown"',
        'status.containerStatuses[0].allocatedResourcesStatus[0].resources[1].resourceID: Duplicate value: "x"',
        'status.containerStatuses[0].allocatedResourcesStatus[1].name: Invalid value: "cpu": must match one of the '
        "container's resource requests",
    ]),
])
def test_a_status_fits_the_pod(spec: str, old: str, new: str, expected: list[str]) -> None:
    before, after = ({"metadata": {"name": "web"}, "spec": yaml.safe_load(spec), "status": yaml.safe_load(text)}
                     for text in (old, new))
    assert [str(cause) for cause in validate_status(r.PODS, after, before)] == expected


def test_a_client_that_does_not_know_parts_of_a_status_keeps_them() -> None:
    strategy = r.PODS.strategy(r.PODS)
    claims = [{"name": "a", "resourceClaimName": "b"}]
    conditions = [{"type": "Ready", "observedGeneration": 2}, {"type": "Own", "observedGeneration": 3}]
    status = {"observedGeneration": 4, "resourceClaimStatuses": claims, "conditions": conditions, "phase": "Pending"}
    old = {"metadata": {"name": "a"}, "spec": {}, "status": status}
    sent = {"phase": "Running", "conditions": [{"type": "Own"}, {"type": "Ready", "observedGeneration": 5}]}
    assert strategy.prepare_for_status({**old, "status": sent}, old)["status"] == {
        "phase": "Running", "observedGeneration": 4, "resourceClaimStatuses": claims,
        "conditions": [{"type": "Own", "observedGeneration": 3}, {"type": "Ready", "observedGeneration": 5}],
    }
