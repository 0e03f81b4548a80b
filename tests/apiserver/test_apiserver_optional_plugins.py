"""Admission plugins that --enable-admission-plugins turns on.

Source: "Admission Control in Kubernetes" in its documentation.
"""

from __future__ import annotations

import json
from typing import Any

import kube
from apiserver_lab import PODS, Lab, pod

from orrery.apiserver.admission_config import AdmissionConfig

MERGE = "application/merge-patch+json"
ONE = {"key": "team", "operator": "Equal", "value": "a", "effect": "NoSchedule"}


def lab(*names: str, **settings: Any) -> Lab:
    return Lab(admission=AdmissionConfig(enabled=names, settings=settings))


def namespace(lab: Lab, name: str, **annotations: str) -> str:
    """A new namespace; the path of its Pods."""
    notes = {f"scheduler.alpha.kubernetes.io/{key.replace('_', '-')}": text for key, text in annotations.items()}
    lab.ok("POST", "/api/v1/namespaces", {"metadata": {"name": name, "annotations": notes}})
    account = {"metadata": {"name": "default"}, "automountServiceAccountToken": False}
    lab.ok("POST", f"/api/v1/namespaces/{name}/serviceaccounts", account)
    return f"/api/v1/namespaces/{name}/pods"


def made(name: str, **spec: Any) -> dict[str, Any]:
    new = pod(name)
    new["metadata"].pop("namespace", None)
    new["spec"] |= spec
    return new


def test_images_are_always_pulled_and_devices_tolerated() -> None:
    world = lab("AlwaysPullImages", "ExtendedResourceToleration")
    container = kube.container("a", "nginx:1.27", imagePullPolicy="IfNotPresent")
    container["resources"] = {"limits": {"example.com/gpu": "1"}}
    spec = world.ok("POST", PODS, made("web", containers=[container]))["spec"]
    assert spec["containers"][0]["imagePullPolicy"] == "Always"
    assert {"key": "example.com/gpu", "operator": "Exists"} in spec["tolerations"]


def test_services_get_no_external_addresses_and_pods_no_wide_anti_affinity() -> None:
    world = lab("DenyServiceExternalIPs", "LimitPodHardAntiAffinityTopology")
    service = {"metadata": {"name": "s"}, "spec": {"ports": [{"port": 80}], "externalIPs": ["192.0.2.1"]}}
    code, _, message = world.fails("POST", "/api/v1/namespaces/default/services", service)
    assert code == 403 and message.endswith("Use of external IPs is denied by admission control")
    term = {"topologyKey": "topology.kubernetes.io/zone", "labelSelector": {}}
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    message = world.fails("POST", PODS, made("a", affinity=affinity))[2]
    assert "but only key kubernetes.io/hostname is allowed" in message
    term["topologyKey"] = "kubernetes.io/hostname"
    world.ok("POST", PODS, made("a", affinity=affinity))


def test_missing_namespaces_are_created() -> None:
    config = {"metadata": {"name": "a"}, "data": {}}
    world = lab("NamespaceAutoProvision", "NamespaceExists")
    assert world.fails("DELETE", "/api/v1/namespaces/new/configmaps/a")[0] == 404
    world.ok("POST", "/api/v1/namespaces/new/configmaps", config)
    assert world.ok("GET", "/api/v1/namespaces/new")["status"]["phase"] == "Active"


def test_a_namespace_selects_the_nodes_of_its_pods() -> None:
    plugin = {"podNodeSelectorPluginConfig": {"clusterDefaultNodeSelector": "disk=ssd", "two": "zone=b"}}
    world = lab("PodNodeSelector", PodNodeSelector=plugin)
    assert world.ok("POST", PODS, made("a"))["spec"]["nodeSelector"] == {"disk": "ssd"}
    two = namespace(world, "two", node_selector="zone=b")
    assert world.ok("POST", two, made("a"))["spec"]["nodeSelector"] == {"zone": "b"}
    conflict = "pod node label selector conflicts with its namespace node label selector"
    assert world.fails("POST", two, made("b", nodeSelector={"zone": "a"}))[2].endswith(conflict)
    assert "namespace whitelist" in world.fails("POST", two, made("b", nodeSelector={"disk": "ssd"}))[2]


def test_a_namespace_limits_the_tolerations_of_its_pods() -> None:
    world = lab("PodTolerationRestriction")
    allowed = [ONE, {"key": "node.kubernetes.io/", "operator": "Exists"}]
    pods = namespace(world, "one", defaultTolerations=json.dumps([ONE]))
    assert ONE in world.ok("POST", pods, made("a"))["spec"]["tolerations"]
    pods = namespace(world, "two", tolerationsWhitelist=json.dumps(allowed))
    code, _, message = world.fails("POST", pods, made("a", tolerations=[{**ONE, "value": "b"}]))
    assert code == 500 and message.endswith("conflict with its namespace whitelist")
    pods = namespace(world, "three", defaultTolerations="[" * 5000)
    assert "defaultTolerations: json: " in world.fails("POST", pods, made("a"))[2]


def test_events_are_limited() -> None:
    world = lab("EventRateLimit", EventRateLimit={"limits": [{"type": "Namespace", "qps": 1, "burst": 2}]})
    events = "/api/v1/namespaces/default/events"

    def event(name: str) -> dict[str, Any]:
        about = {"kind": "Pod", "name": "a", "namespace": "default"}
        return {"metadata": {"name": name}, "involvedObject": about, "reason": "Test", "type": "Normal"}

    for name in ("a", "b"):
        world.ok("POST", events, event(name))
    code, reason, message = world.fails("POST", events, event("c"))
    assert (code, reason, message) == (
        429, "TooManyRequests", "limit reached on type Namespace for key default",
    )
    world.settle(1)
    world.ok("POST", events, event("c"))


def test_only_who_may_delete_an_object_changes_its_owners() -> None:
    world = lab("OwnerReferencesPermissionEnforcement")
    rules = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
    role = {"metadata": {"name": "w"}, "rules": [
        {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["create", "update", "patch"]}
    ]}
    world.ok("POST", f"{rules}/roles", role)
    subject = {"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "w"}
    reference = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "w"}
    world.ok("POST", f"{rules}/rolebindings", {"metadata": {"name": "w"}, "roleRef": reference, "subjects": [subject]})
    world.settle()
    owner = {"apiVersion": "v1", "kind": "Pod", "name": "a", "uid": "1", "blockOwnerDeletion": True}
    body = {"metadata": {"name": "a", "ownerReferences": [owner]}}
    code, _, message = world.fails("POST", "/api/v1/namespaces/default/configmaps", body, who=("w", ()))
    assert code == 403 and "cannot set an ownerRef on a resource you can't delete" in message
    world.ok("POST", "/api/v1/namespaces/default/configmaps", body)


def test_the_cluster_may_have_a_default_security_level() -> None:
    settings = {"defaults": {"enforce": "baseline"}, "exemptions": {"namespaces": ["free"]}}
    world = lab(PodSecurity=settings)
    host = made("a", hostNetwork=True)
    code, _, message = world.fails("POST", PODS, host)
    assert code == 403 and 'violates PodSecurity "baseline:latest": host namespaces (hostNetwork=true)' in message
    world.ok("POST", namespace(world, "free"), host)
