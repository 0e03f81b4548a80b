"""Defaults that the API server fills in, always without changing its input."""

from __future__ import annotations

import copy
import json
from typing import Any

import pytest

from orrery.machinery.resources import (
    DAEMONSETS,
    DEPLOYMENTS,
    LEASES,
    NAMESPACES,
    NETWORKPOLICIES,
    NODES,
    PODS,
    REPLICASETS,
    RESOURCES,
    SECRETS,
    SERVICES,
)
from orrery.machinery.writing import schema
from orrery.machinery.writing.defaults import (
    add_default_service_account,
    add_default_tolerations,
    apply_defaults,
    pull_policy,
    with_implied_requests,
)


def test_a_minimal_pod_gets_the_defaults_that_kubectl_shows() -> None:
    pod = {"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"name": "a", "image": "nginx"}]}}
    before = copy.deepcopy(pod)
    assert apply_defaults(PODS, pod)["spec"] == {
        "containers": [
            {
                "name": "a",
                "image": "nginx",
                "imagePullPolicy": "Always",
                "resources": {},
                "terminationMessagePath": "/dev/termination-log",
                "terminationMessagePolicy": "File",
            }
        ],
        "restartPolicy": "Always",
        "terminationGracePeriodSeconds": 30,
        "dnsPolicy": "ClusterFirst",
        "securityContext": {},
        "schedulerName": "default-scheduler",
        "enableServiceLinks": True,
    }
    assert pod == before


@pytest.mark.parametrize(
    ("image", "policy"),
    [
        ("nginx", "Always"),
        ("nginx:latest", "Always"),
        ("nginx:1.27", "IfNotPresent"),
        ("registry:5000/nginx", "Always"),
        ("registry:5000/nginx:1.27", "IfNotPresent"),
        (f"nginx@sha256:{'a' * 64}", "IfNotPresent"),
        (f"nginx:latest@sha256:{'a' * 64}", "Always"),
        ("Not an image", "IfNotPresent"),
    ],
)
def test_the_pull_policy_is_always_for_images_without_a_fixed_tag(image: str, policy: str) -> None:
    assert pull_policy(image) == policy


def pod_with(**container: Any) -> dict[str, Any]:
    spec: dict[str, Any] = {"containers": [{"name": "a", "image": "a:1", **container}]}
    found: dict[str, Any] = apply_defaults(PODS, {"spec": spec})["spec"]["containers"][0]
    return found


def test_missing_requests_default_to_the_limits() -> None:
    container = pod_with(resources={"limits": {"cpu": "1", "memory": "1Gi"}, "requests": {"cpu": "500m"}})
    assert container["resources"]["requests"] == {"cpu": "500m", "memory": "1Gi"}


@pytest.mark.parametrize(("whole", "containers", "filled"), [
    ({"limits": {"memory": "1Gi"}}, [{"requests": {"memory": "1Mi", "cpu": "1"}}],
     {"limits": {"memory": "1Gi"}, "requests": {"memory": "1Mi", "cpu": "1"}}),
    ({"limits": {"memory": "1Gi"}}, [{}], {"limits": {"memory": "1Gi"}, "requests": {"memory": "1Gi"}}),
    ({"requests": {"cpu": "3"}}, [{"limits": {"cpu": "1"}}, {"limits": {"cpu": "1"}}],
     {"limits": {"cpu": "3"}, "requests": {"cpu": "3"}}),
    ({"requests": {"cpu": "1"}}, [{"limits": {"cpu": "1"}}, {}], {"requests": {"cpu": "1"}}),
    ({"requests": {"cpu": "1"}}, [{"limits": {"hugepages-2Mi": "4Mi"}}],
     {"limits": {"hugepages-2Mi": "4Mi"}, "requests": {"cpu": "1", "hugepages-2Mi": "4Mi"}}),
])
def test_resources_of_whole_pods_follow_from_their_containers(
    whole: dict[str, Any], containers: list[dict[str, Any]], filled: dict[str, Any]
) -> None:
    spec = {"resources": whole, "containers": [{"name": "c", "resources": each} for each in containers]}
    pod = PODS.strategy(PODS).prepare_for_create({"metadata": {"name": "a"}, "spec": spec})
    assert pod["spec"]["resources"] == filled


def test_only_implied_requests_and_host_ports_are_added() -> None:
    def listening(port: dict[str, int]) -> dict[str, Any]:
        return {"spec": {"hostNetwork": True, "containers": [{"name": "c", "ports": [port]}]}}

    said = listening({"containerPort": 80, "hostPort": 80})
    assert with_implied_requests(said) is said
    assert with_implied_requests(listening({"containerPort": 80})) == said


def test_probes_ports_and_references_get_defaults() -> None:
    container = pod_with(
        livenessProbe={"httpGet": {"port": 80}},
        readinessProbe={"grpc": {"port": 9}, "periodSeconds": 3},
        ports=[{"containerPort": 80}],
        env=[{"name": "IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}],
        lifecycle={"preStop": {"httpGet": {"port": 80}}},
    )
    assert container["livenessProbe"] == {
        "httpGet": {"port": 80, "path": "/", "scheme": "HTTP"},
        "timeoutSeconds": 1,
        "periodSeconds": 10,
        "successThreshold": 1,
        "failureThreshold": 3,
    }
    assert container["readinessProbe"]["grpc"] == {"port": 9, "service": ""}
    assert container["readinessProbe"]["periodSeconds"] == 3
    assert container["ports"] == [{"containerPort": 80, "protocol": "TCP"}]
    assert container["env"][0]["valueFrom"]["fieldRef"]["apiVersion"] == "v1"
    assert container["lifecycle"]["preStop"]["httpGet"]["scheme"] == "HTTP"


def test_with_host_network_the_host_port_defaults_to_the_container_port() -> None:
    spec = {"hostNetwork": True, "containers": [{"name": "a", "image": "a:1", "ports": [{"containerPort": 80}]}]}
    filled = apply_defaults(PODS, {"spec": spec})
    assert filled["spec"]["containers"][0]["ports"][0]["hostPort"] == 80


def test_volumes_get_defaults() -> None:
    volumes = [{"name": "a"}, {"name": "b", "configMap": {"name": "c"}}, {"name": "c", "hostPath": {"path": "/"}}]
    filled = apply_defaults(PODS, {"spec": {"volumes": volumes}})["spec"]["volumes"]
    assert filled == [
        {"name": "a", "emptyDir": {}},
        {"name": "b", "configMap": {"name": "c", "defaultMode": 420}},
        {"name": "c", "hostPath": {"path": "/", "type": ""}},
    ]


def test_a_deployment_defaults_to_25_percent_surge_and_its_template_gets_defaults_too() -> None:
    spec = apply_defaults(DEPLOYMENTS, {"spec": {"template": {"spec": {"containers": []}}}})["spec"]
    assert spec["replicas"] == 1
    assert spec["strategy"] == {
        "type": "RollingUpdate",
        "rollingUpdate": {"maxUnavailable": "25%", "maxSurge": "25%"},
    }
    assert (spec["revisionHistoryLimit"], spec["progressDeadlineSeconds"]) == (10, 600)
    assert spec["template"]["spec"]["restartPolicy"] == "Always"


def test_defaults_that_apply_only_to_pods_are_not_added_to_templates() -> None:
    container = {"name": "a", "image": "a:1", "resources": {"limits": {"cpu": "1"}}, "ports": [{"containerPort": 80}]}
    written = {"hostNetwork": True, "containers": [container], "resources": {"limits": {"memory": "1Gi"}}}
    for resource in (DEPLOYMENTS, REPLICASETS, DAEMONSETS):
        spec = apply_defaults(resource, {"spec": {"template": {"spec": written}}})["spec"]["template"]["spec"]
        assert spec["containers"][0]["resources"] == {"limits": {"cpu": "1"}}
        assert spec["containers"][0]["ports"] == [{"containerPort": 80, "protocol": "TCP"}]
        assert spec["resources"] == {"limits": {"memory": "1Gi"}} and "enableServiceLinks" not in spec
        pod = apply_defaults(PODS, {"spec": spec})["spec"]
        assert pod["containers"][0]["resources"]["requests"] == {"cpu": "1"}
        assert pod["containers"][0]["ports"][0]["hostPort"] == 80 and pod["enableServiceLinks"] is True


def test_a_daemon_set_defaults_to_one_unavailable_node_at_a_time() -> None:
    spec = apply_defaults(DAEMONSETS, {"spec": {"template": {"spec": {"containers": []}}}})["spec"]
    rolling = {"maxUnavailable": 1, "maxSurge": 0}
    assert spec["updateStrategy"] == {"type": "RollingUpdate", "rollingUpdate": rolling}
    assert spec["revisionHistoryLimit"] == 10 and spec["template"]["spec"]["restartPolicy"] == "Always"
    on_delete = apply_defaults(DAEMONSETS, {"spec": {"updateStrategy": {"type": "OnDelete"}}})["spec"]
    assert on_delete["updateStrategy"] == {"type": "OnDelete"}


def test_zero_replicas_are_not_replaced_by_the_default() -> None:
    assert apply_defaults(DEPLOYMENTS, {"spec": {"replicas": 0}})["spec"]["replicas"] == 0


def test_a_deployment_with_strategy_recreate_gets_no_rolling_update() -> None:
    spec = apply_defaults(DEPLOYMENTS, {"spec": {"strategy": {"type": "Recreate"}}})["spec"]
    assert spec["strategy"] == {"type": "Recreate"}


def test_the_target_port_defaults_to_the_service_port() -> None:
    spec = apply_defaults(SERVICES, {"spec": {"ports": [{"port": 80}]}})["spec"]
    assert spec["ports"] == [{"port": 80, "protocol": "TCP", "targetPort": 80}]
    assert (spec["type"], spec["sessionAffinity"], spec["internalTrafficPolicy"]) == ("ClusterIP", "None", "Cluster")
    assert "externalTrafficPolicy" not in spec


def test_a_node_port_service_gets_an_external_traffic_policy_and_an_external_name_gets_no_ip_family() -> None:
    assert apply_defaults(SERVICES, {"spec": {"type": "NodePort"}})["spec"]["externalTrafficPolicy"] == "Cluster"
    external = apply_defaults(SERVICES, {"spec": {"type": "ExternalName", "externalName": "example.com"}})
    assert "ipFamilies" not in external["spec"]


def test_string_data_of_a_secret_is_encoded_and_overrides_data() -> None:
    secret = apply_defaults(SECRETS, {"data": {"a": "eA==", "b": "eA=="}, "stringData": {"a": "hello"}})
    assert secret == {"type": "Opaque", "data": {"a": "aGVsbG8=", "b": "eA=="}}


def test_a_namespace_gets_a_label_with_its_name() -> None:
    namespace = apply_defaults(NAMESPACES, {"metadata": {"name": "demo"}})
    assert namespace["metadata"]["labels"] == {"kubernetes.io/metadata.name": "demo"}
    assert namespace["status"] == {"phase": "Active"}


def test_allocatable_defaults_to_the_nodes_capacity() -> None:
    capacity = {"cpu": "4", "pods": "110"}
    assert apply_defaults(NODES, {"status": {"capacity": capacity}})["status"]["allocatable"] == capacity
    told = {"capacity": capacity, "allocatable": {"cpu": "3"}}
    assert apply_defaults(NODES, {"status": told})["status"]["allocatable"] == {"cpu": "3"}


def test_pods_of_one_template_share_their_spec_but_nothing_with_what_was_written() -> None:
    spec = {"containers": [{"name": "c", "image": "a:1"}]}
    written = {"kind": "Pod", "spec": spec, "metadata": {"labels": {"a": "b"}}}
    given = copy.deepcopy(written)
    first = apply_defaults(PODS, given)
    told = json.dumps(first)
    assert list(first) == list(given) and given == written
    second = apply_defaults(PODS, copy.deepcopy(written))
    assert second["spec"] is first["spec"]
    given["spec"]["containers"][0]["name"] = "d"
    given["metadata"]["labels"]["a"] = "c"
    assert json.dumps(first) == told
    assert json.dumps(apply_defaults(PODS, copy.deepcopy(written))) == told


def test_a_pod_with_an_out_of_range_number_still_gets_its_defaults() -> None:
    pod = apply_defaults(PODS, {"spec": {"priority": 1 << 70}})
    assert (pod["spec"]["priority"], pod["spec"]["dnsPolicy"]) == (1 << 70, "ClusterFirst")


def test_an_object_without_defaults_is_not_copied() -> None:
    lease = {"spec": {"holderIdentity": "a"}}
    assert apply_defaults(LEASES, lease) is lease


def test_pods_tolerate_an_unreachable_node_for_five_minutes_by_default() -> None:
    tolerations = add_default_tolerations({"spec": {}})["spec"]["tolerations"]
    assert tolerations == [
        {"key": f"node.kubernetes.io/{key}", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}
        for key in ("not-ready", "unreachable")
    ]


def test_an_explicit_toleration_is_kept() -> None:
    own = {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "tolerationSeconds": 5}
    pod = {"spec": {"tolerations": [own]}}
    tolerations = add_default_tolerations(pod)["spec"]["tolerations"]
    assert [t["key"].rpartition("/")[2] for t in tolerations] == ["not-ready", "unreachable"]
    assert tolerations[0] == own
    everything = {"spec": {"tolerations": [{"operator": "Exists"}]}}
    assert add_default_tolerations(everything) == everything


def test_pods_use_the_default_service_account_unless_they_name_one() -> None:
    assert add_default_service_account({"spec": {}})["spec"] == {
        "serviceAccountName": "default",
        "serviceAccount": "default",
    }
    named = {"spec": {"serviceAccountName": "mine"}}
    assert add_default_service_account(named) == named


@pytest.mark.parametrize("resource", RESOURCES, ids=lambda resource: resource.kind)
def test_defaults_match_the_schema_and_are_idempotent(resource: Any) -> None:
    bare = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": "x"}}
    once = apply_defaults(resource, bare)
    assert schema.decode(once, resource.api_version, resource.kind).document == once
    assert apply_defaults(resource, once) == once


def test_policy_types_of_a_network_policy_follow_from_its_rules() -> None:
    bare = apply_defaults(NETWORKPOLICIES, {"spec": {"podSelector": {}}})
    assert bare["spec"]["policyTypes"] == ["Ingress"]
    both = apply_defaults(NETWORKPOLICIES, {"spec": {"podSelector": {}, "egress": [{"ports": [{"port": 53}]}]}})
    assert both["spec"]["policyTypes"] == ["Ingress", "Egress"]
    assert both["spec"]["egress"] == [{"ports": [{"port": 53, "protocol": "TCP"}]}]
