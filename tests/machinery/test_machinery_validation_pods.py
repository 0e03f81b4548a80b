"""The rules for Pods, each with a spec that breaks it. The messages are those of Kubernetes' validation."""

import copy
from typing import Any

import pytest
from kube import container, pod, template, workload

from orrery.machinery import resources as r
from orrery.machinery.validation import validate_create, validate_update
from orrery.machinery.writing.defaults import apply_defaults

Object = dict[str, Any]

MOUNT = {"name": "v", "mountPath": "/v"}
TCP = {"tcpSocket": {"port": 80}}
GPU = "nvidia.com/gpu"


def problems(obj: Object, resource: r.Resource = r.PODS) -> list[str]:
    return [str(cause) for cause in validate_create(resource, apply_defaults(resource, copy.deepcopy(obj)))]


def changes(old: Object, new: Object) -> list[str]:
    old, new = (apply_defaults(r.PODS, copy.deepcopy(each)) for each in (old, new))
    return [str(cause) for cause in validate_update(r.PODS, new, old)]


@pytest.mark.parametrize(("fields", "complaint"), [
    ({"resources": {"requests": {GPU: 1}}}, "resources.limits: Required value: Limit must be set for non overcom"),
    ({"resources": {"limits": {GPU: "500m"}}}, f'resources.limits[{GPU}]: Invalid value: "500m": must be an integer'),
    ({"resources": {"requests": {GPU: 1}, "limits": {GPU: 2}}}, f"must be equal to {GPU} limit of 2"),
    ({"resources": {"requests": {"cpu": 2}, "limits": {"cpu": 1}}}, "must be less than or equal to cpu limit of 1"),
    ({"resources": {"limits": {"gpu": 1}}}, "must be a standard resource type or fully qualified"),
    ({"resources": {"limits": {"pods": 1}}}, "must be a standard resource for containers"),
    ({"resources": {"limits": {"hugepages-2Mi": "3Mi", "cpu": 1}}}, "3Mi is not positive integer multiple of"),
    ({"resources": {"claims": [{"name": "gpu"}]}}, "in pod.spec.resourceClaims which is empty"),
    ({"resizePolicy": [{"resourceName": "disk", "restartPolicy": "NotRequired"}]}, 'Unsupported value: "disk"'),
    ({"env": [{"name": "IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIp"}}}]}, "field label not supported"),
    ({"volumeMounts": [{**MOUNT, "mountPropagation": "Up"}]}, 'mountPropagation: Unsupported value: "Up"'),
    ({"volumeMounts": [{**MOUNT, "mountPropagation": "Bidirectional"}]}, "only to privileged containers"),
    ({"volumeMounts": [{**MOUNT, "recursiveReadOnly": "Enabled"}]}, "may only be specified when readOnly is true"),
    ({"volumeMounts": [MOUNT, MOUNT]}, "volumeMounts[1].mountPath: Invalid value: \"/v\": must be unique"),
    ({"volumeDevices": [{"name": "v", "devicePath": "/dev/v"}]}, "can only use volume source type of"),
    ({"securityContext": {"runAsUser": -1}}, "runAsUser: Invalid value: -1: must be between 0 and 2147483647"),
    ({"securityContext": {"privileged": True, "allowPrivilegeEscalation": False}}, "to false and `privileged` to true"),
    ({"securityContext": {"procMount": "Unmasked"}}, "`hostUsers` must be false to use `Unmasked`"),
    ({"securityContext": {"seccompProfile": {"type": "Localhost"}}}, "localhostProfile: Required value: must be set"),
    ({"securityContext": {"appArmorProfile": {"type": "On"}}}, 'appArmorProfile.type: Unsupported value: "On"'),
    ({"readinessProbe": {**TCP, "terminationGracePeriodSeconds": 5}}, "must not be set for readinessProbes"),
    ({"livenessProbe": {**TCP, "successThreshold": 2}}, "livenessProbe.successThreshold: Invalid value: 2: must be 1"),
    ({"livenessProbe": {"httpGet": {"port": "8080x-"}}}, "must not begin or end with a hyphen"),
    ({"livenessProbe": {"httpGet": {"port": 80, "scheme": "FTP"}}}, 'scheme: Unsupported value: "FTP"'),
    ({"lifecycle": {"preStop": {"sleep": {"seconds": 60}}}}, "less than terminationGracePeriodSeconds (30)"),
    ({"restartPolicy": "Sometimes"}, 'containers[0].restartPolicy: Unsupported value: "Sometimes"'),
    ({"image": " nginx"}, "must not have leading or trailing whitespace"),
])
def test_a_container_is_refused(fields: Object, complaint: str) -> None:
    found = problems(pod("web", container(**fields), volumes=[{"name": "v", "emptyDir": {}}]))
    assert any(complaint in problem for problem in found), found


@pytest.mark.parametrize(("spec", "complaint"), [
    ({"dnsPolicy": "None"}, "spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None"),
    ({"dnsConfig": {"nameservers": ["1.1.1.1"] * 4}}, "must not have more than 3 nameservers"),
    ({"dnsConfig": {"nameservers": ["dns"]}}, "nameservers[0]: Invalid value: \"dns\": must be a valid IP address"),
    ({"hostAliases": [{"ip": "one", "hostnames": ["a"]}]}, "spec.hostAliases[0].ip: Invalid value"),
    ({"subdomain": "a.b"}, "spec.subdomain: Invalid value: \"a.b\": must not contain dots"),
    ({"preemptionPolicy": "Always"}, 'spec.preemptionPolicy: Unsupported value: "Always"'),
    ({"readinessGates": [{"conditionType": "a b"}]}, "spec.readinessGates[0].conditionType: Invalid value"),
    ({"schedulingGates": [{"name": "a"}, {"name": "a"}]}, 'spec.schedulingGates[1]: Duplicate value: "a"'),
    ({"schedulingGates": [{"name": "a"}], "nodeName": "w"}, "until all schedulingGates have been cleared"),
    ({"resourceClaims": [{"name": "gpu"}]}, "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`"),
    ({"overhead": {"cpu": "-1"}}, "spec.overhead.limits[cpu]: Invalid value: \"-1\": must be greater"),
    ({"resources": {"limits": {"hugepages-2Mi": "2Mi", "cpu": 1}}, "containers": [container(resources={"limits": {
        "hugepages-2Mi": "4Mi", "cpu": 1}})]}, "must be greater than or equal to aggregate container limits of 4Mi"),
    ({"resources": {"limits": {"cpu": 1}}, "os": {"name": "windows"}}, "resources: Forbidden: may not be set for a wi"),
    ({"securityContext": {"windowsOptions": {"runAsUserName": "a:b\\c"}}}, "match the NetBios nor the DNS format"),
    ({"tolerations": [{"key": "a", "operator": "Gt", "value": "1"}]}, 'values: "Equal", "Exists", "Lt", "Gt"'),
    ({"os": {"name": "beos"}}, 'spec.os: Unsupported value: "beos"'),
    ({"hostUsers": False, "hostNetwork": True}, "spec.hostNetwork: Forbidden: when `hostUsers` is false"),
    ({"securityContext": {"sysctls": [{"name": "Net"}]}}, "must have at most 253 characters and match regex"),
    ({"securityContext": {"fsGroupChangePolicy": "Never"}}, 'fsGroupChangePolicy: Unsupported value: "Never"'),
    ({"ephemeralContainers": [container("debug")]}, "spec.ephemeralContainers: Forbidden: cannot be set on create"),
    ({"initContainers": [container("main")]}, 'spec.initContainers[0].name: Duplicate value: "main"'),
])
def test_a_pod_is_refused(spec: Object, complaint: str) -> None:
    found = problems(pod("web", **spec))
    assert any(complaint in problem for problem in found), found


def test_on_the_hosts_network_a_host_port_is_the_containers_port() -> None:
    there = pod("web", container(ports=[{"containerPort": 80, "hostPort": 81}]), hostNetwork=True)
    assert "must match `containerPort` when `hostNetwork` is true" in problems(there)[0]


@pytest.mark.parametrize(("cost", "accepted"), [("10", True), ("-7", True), ("+10", False), ("007", False)])
def test_a_pods_deletion_cost_is_a_number(cost: str, accepted: bool) -> None:
    annotations = {"controller.kubernetes.io/pod-deletion-cost": cost}
    assert (problems(pod("web", metadata={"annotations": annotations})) == []) is accepted


@pytest.mark.parametrize(("before", "after", "complaint"), [
    ({"activeDeadlineSeconds": 60}, {"activeDeadlineSeconds": 90}, "must be less than or equal to previous value"),
    ({"activeDeadlineSeconds": 60}, {}, "must not update from a positive integer to nil value"),
    ({}, {"schedulingGates": [{"name": "a"}]}, "only deletion is allowed, but found new scheduling gate 'a'"),
    ({}, {"nodeSelector": {"a": "b"}}, "pod updates may not change fields other than"),
    ({"schedulingGates": [{"name": "a"}], "nodeSelector": {"a": "b"}}, {}, "only additions to spec.nodeSel"),
])
def test_an_update_is_refused(before: Object, after: Object, complaint: str) -> None:
    found = changes(pod("web", **before), pod("web", **after))
    assert any(complaint in problem for problem in found), found


def test_a_pod_with_gates_may_choose_its_nodes_more_narrowly() -> None:
    gates = [{"name": "a"}]
    assert changes(pod("web", schedulingGates=gates), pod("web", schedulingGates=gates, nodeSelector={"a": "b"})) == []


def test_templates_have_no_ephemeral_containers() -> None:
    there = workload("Deployment")
    there["spec"]["template"] = template()
    there["spec"]["template"]["spec"]["ephemeralContainers"] = [container("debug")]
    assert "ephemeral containers not allowed in pod template" in problems(there, r.DEPLOYMENTS)[0]
