"""PodSecurity: the Pod Security Standards that the labels of a namespace ask for.

Sources: "Pod Security Standards", "Pod Security Admission" and their tutorials in Kubernetes' documentation.
"""

from typing import Any

import kube
import pytest
from apiserver_lab import DEPLOYMENTS, NAMESPACES, PODS, Lab, deployment, pod

from orrery.machinery.policies.pod_security import SecurityLevel, violations

DEFAULT = f"{NAMESPACES}/default"
MERGE = "application/merge-patch+json"
HARDENED = {
    "allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}, "runAsNonRoot": True,
    "seccompProfile": {"type": "RuntimeDefault"},
}
PORT = [{"containerPort": 80, "hostPort": 80}]
RESTRICTED = (
    '"restricted:latest": allowPrivilegeEscalation != false (container "app" must set '
    'securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "app" must set '
    'securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "app" must set '
    'securityContext.runAsNonRoot=true), seccompProfile (pod or container "app" must set '
    'securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")'
)


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


def warnings(lab: Lab, method: str, path: str, body: object, **options: Any) -> str:
    answer = lab.call(method, path, body, **options)
    assert answer.ok, answer
    return answer.headers.get("Warning", "").replace('\\"', '"')


def ask_for(lab: Lab, **labels: str | None) -> str:
    """Sets the labels of the namespace, and returns the warnings."""
    modes = ("enforce", "enforce-version", "audit", "warn")
    wanted = {f"pod-security.kubernetes.io/{mode}": labels.get(mode.replace("-", "_")) for mode in modes}
    return warnings(lab, "PATCH", DEFAULT, {"metadata": {"labels": wanted}}, content_type=MERGE)


def test_pods_that_violate_the_enforced_level_are_refused(lab: Lab) -> None:
    ask_for(lab, enforce="restricted")
    lab.settle()
    code, reason, message = lab.fails("POST", PODS, pod())
    assert (code, reason) == (403, "Forbidden")
    assert message == f'pods "web" is forbidden: violates PodSecurity {RESTRICTED}'
    lab.ok("POST", PODS, pod("good", spec={"containers": [kube.container("app", securityContext=HARDENED)]}))
    assert f"would violate PodSecurity {RESTRICTED}" in warnings(lab, "POST", DEPLOYMENTS, deployment())


def test_a_level_may_only_warn(lab: Lab) -> None:
    ask_for(lab, warn="baseline", audit="restricted")
    lab.settle()
    assert 'would violate PodSecurity "baseline:latest": host namespaces (hostPID=true)' in warnings(
        lab, "POST", PODS, pod("spy", spec={"hostPID": True})
    )
    assert not warnings(lab, "POST", PODS, pod("plain"))


def test_a_stricter_level_warns_about_the_pods_that_run(lab: Lab) -> None:
    ask_for(lab)
    for name in ("one", "two", "three"):
        lab.ok("POST", PODS, pod(name, spec={"hostIPC": True, "containers": [kube.container(ports=PORT)]}))
    lab.settle()
    found = ask_for(lab, enforce="baseline")
    assert 'existing pods in namespace "default" violate the new PodSecurity enforce level "baseline:latest"' in found
    assert "one (and 2 other pods): host namespaces, hostPort" in found
    assert not ask_for(lab)


def test_labels_must_name_a_level_and_a_version(lab: Lab) -> None:
    labels = {"pod-security.kubernetes.io/enforce": "strict", "pod-security.kubernetes.io/warn-version": "1.30"}
    code, reason, message = lab.fails("POST", NAMESPACES, {"metadata": {"name": "wrong", "labels": labels}})
    assert (code, reason) == (422, "Invalid")
    assert 'Invalid value: "strict": must be one of privileged, baseline, restricted' in message
    assert '[pod-security.kubernetes.io/warn-version]: Invalid value: "1.30": must be "latest" or "v1.x"' in message


BASELINE = [
    ({"hostNetwork": True, "hostIPC": True}, {}, "host namespaces (hostNetwork=true, hostIPC=true)"),
    ({"volumes": [{"name": "a", "hostPath": {"path": "/"}}]}, {}, 'hostPath volumes (volume "a")'),
    ({}, {"ports": [{"hostPort": 80}, {"hostPort": 8080}]}, 'hostPort (containers "a", "b" use hostPorts 80, 8080)'),
    ({}, {"livenessProbe": {"httpGet": {"host": "x.org"}}},
     'probe or lifecycle host (containers "a", "b" use probe or lifecycle host "x.org")'),
    ({}, {"securityContext": {"privileged": True}},
     'privileged (containers "a", "b" must not set securityContext.privileged=true)'),
    ({}, {"securityContext": {"capabilities": {"add": ["NET_ADMIN", "CHOWN"]}}},
     'non-default capabilities (containers "a", "b" must not include "NET_ADMIN" in securityContext.capabilities.add)'),
    ({"securityContext": {"seccompProfile": {"type": "Unconfined"}}}, {},
     'seccompProfile (pod must not set securityContext.seccompProfile.type to "Unconfined")'),
    ({"securityContext": {"appArmorProfile": {"type": "Unconfined"}}}, {},
     'forbidden AppArmor profile (pod must not set AppArmor profile type to "Unconfined")'),
    ({"securityContext": {"seLinuxOptions": {"type": "spc_t", "user": "root"}}}, {},
     'seLinuxOptions (pod set forbidden securityContext.seLinuxOptions: type "spc_t"; user may not be set)'),
    ({"securityContext": {"sysctls": [{"name": "kernel.msgmax"}, {"name": "net.ipv4.tcp_syncookies"}]}}, {},
     "forbidden sysctls (kernel.msgmax)"),
    ({}, {"securityContext": {"procMount": "Unmasked"}},
     'procMount (containers "a", "b" must not set securityContext.procMount to "Unmasked")'),
    ({"securityContext": {"windowsOptions": {"hostProcess": True}}}, {},
     "hostProcess (pod must not set securityContext.windowsOptions.hostProcess=true)"),
]


def found(spec: dict[str, Any], container: dict[str, Any], policy: SecurityLevel) -> list[str]:
    containers = [{"name": name, **container} for name in "ab"]
    return [str(each) for each in violations({"metadata": {}, "spec": {"containers": containers, **spec}}, policy)]


@pytest.mark.parametrize(("spec", "container", "expected"), BASELINE, ids=[row[2].split(" (")[0] for row in BASELINE])
def test_each_control_of_baseline(spec: dict[str, Any], container: dict[str, Any], expected: str) -> None:
    assert found(spec, container, SecurityLevel("baseline")) == [expected]
    assert found({}, {}, SecurityLevel("baseline")) == []


def test_restricted_replaces_controls_and_knows_versions() -> None:
    volume = {"name": "a", "hostPath": {"path": "/"}}
    spec = {"volumes": [volume], "securityContext": {"runAsUser": 0, "runAsNonRoot": False}}
    context = {**HARDENED, "runAsNonRoot": None, "capabilities": {"drop": ["ALL"], "add": ["BPF"]}}
    assert found(spec, {"securityContext": context}, SecurityLevel("restricted")) == [
        'unrestricted capabilities (containers "a", "b" must not include "BPF" in securityContext.capabilities.add)',
        'restricted volume types (volume "a" uses restricted volume type "hostPath")',
        "runAsNonRoot != true (pod must not set securityContext.runAsNonRoot=false)",
        "runAsUser=0 (pod must not set runAsUser=0)",
    ]
    root = {"securityContext": {**HARDENED, "runAsUser": 0}}
    assert found({}, root, SecurityLevel("restricted", 22)) == []
    assert found({"hostUsers": False}, root, SecurityLevel("restricted")) == []
