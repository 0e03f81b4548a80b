"""Details of answers on which people and tools rely."""

from __future__ import annotations

from typing import Any

import pytest
from apiserver_lab import ADMIN, CONFIGMAPS, DEPLOYMENTS, PODS, SERVICES, Lab, config_map, deployment, pod

from orrery.machinery.encoding.bodies import decode_body, encode_body
from orrery.machinery.encoding.protobuf import MEDIA_TYPE as PROTOBUF
from orrery.machinery.wire import ApiRequest, ApiResponse

MERGE, APPLY = "application/merge-patch+json", "application/apply-patch+yaml"
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"
KUBELET = ("system:node:worker-1", ("system:nodes", "system:authenticated"))
NODES = "/api/v1/nodes"


@pytest.fixture
def lab() -> Lab:
    return Lab()


def test_a_dry_run_in_the_body_deletes_nothing(lab: Lab) -> None:
    options = {"kind": "DeleteOptions", "apiVersion": "v1", "dryRun": ["All"]}
    lab.ok("POST", CONFIGMAPS, config_map())
    assert lab.ok("DELETE", f"{CONFIGMAPS}/settings", options)["status"] == "Success"
    lab.ok("DELETE", CONFIGMAPS, options)
    lab.ok("POST", PODS, pod())
    lab.ok("POST", f"{PODS}/web/eviction", {"metadata": {"name": "web"}, "deleteOptions": options})
    assert "deletionTimestamp" not in lab.ok("GET", f"{PODS}/web")["metadata"]
    assert lab.ok("GET", f"{CONFIGMAPS}/settings")
    assert 'supported values: "All"' in lab.fails("DELETE", f"{CONFIGMAPS}/settings", {**options, "dryRun": ["x"]})[2]


def test_a_scale_has_columns_of_its_own(lab: Lab) -> None:
    lab.ok("POST", DEPLOYMENTS, deployment(replicas=2))
    table = lab.ok("GET", f"{DEPLOYMENTS}/web/scale", accept=TABLE)
    assert [column["name"] for column in table["columnDefinitions"]] == ["Name", "Desired", "Available", "Age"]
    assert table["rows"][0]["cells"][:3] == ["web", 2, 0]


@pytest.mark.parametrize("media_type", ["application/yaml", PROTOBUF])
def test_clients_choose_the_media_type_of_answers(lab: Lab, media_type: str) -> None:
    lab.ok("POST", CONFIGMAPS, config_map(data={"a": "b"}))
    for path in (f"{CONFIGMAPS}/settings", CONFIGMAPS, f"{CONFIGMAPS}/lost"):
        answer = lab.call("GET", path, accept=f"{media_type},application/json")
        assert answer.headers["Content-Type"] == media_type
        assert decode_body(media_type, encode_body(answer.body, media_type))["kind"] == answer.body["kind"]
    metadata = lab.call("GET", CONFIGMAPS, accept=f"{media_type};as=PartialObjectMetadataList;v=v1;g=meta.k8s.io")
    assert b"settings" in encode_body(metadata.body, media_type)


def test_yaml_cannot_be_watched(lab: Lab) -> None:
    response = lab.watch(CONFIGMAPS, accept="application/yaml").response
    assert response.code == 406
    assert "application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch" in str(response.body)
    assert lab.watch(CONFIGMAPS, accept=PROTOBUF).response.headers["Content-Type"] == f"{PROTOBUF};stream=watch"


def test_the_last_label_leaves_no_empty_map(lab: Lab) -> None:
    lab.ok("POST", CONFIGMAPS, config_map(labels={"a": "b"}))
    left = lab.ok("PATCH", f"{CONFIGMAPS}/settings", {"metadata": {"labels": {"a": None}}}, content_type=MERGE)
    assert "labels" not in left["metadata"]
    query, path = {"fieldManager": "me"}, f"{CONFIGMAPS}/other"
    wanted: dict[str, Any] = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "other"}}
    labelled = {**wanted, "metadata": {"name": "other", "labels": {"a": "b"}}}
    lab.ok("PATCH", path, labelled, query=query, content_type=APPLY)
    assert "labels" not in lab.ok("PATCH", path, wanted, query=query, content_type=APPLY)["metadata"]


def test_a_changed_cluster_ip_is_named_in_the_error(lab: Lab) -> None:
    lab.ok("POST", SERVICES, {"metadata": {"name": "web"}, "spec": {"ports": [{"port": 80}]}})
    change = {"spec": {"clusterIP": "10.96.0.99"}}
    assert 'Invalid value: ["10.96.0.99"]' in lab.fails("PATCH", f"{SERVICES}/web", change, content_type=MERGE)[2]


def test_a_kubelet_may_not_choose_the_labels_that_separate_nodes(lab: Lab) -> None:
    node = {"metadata": {"name": "worker-1", "labels": {"kubernetes.io/hostname": "worker-1"}}}
    lab.ok("POST", NODES, node, who=KUBELET)
    for key, allowed in (
        ("node-restriction.kubernetes.io/x", False), ("kubernetes.io/role", False), ("example.com/x", True),
        ("node.kubernetes.io/x", True),
    ):
        change = {"metadata": {"labels": {key: "y"}}}
        if allowed:
            lab.ok("PATCH", f"{NODES}/worker-1", change, content_type=MERGE, who=KUBELET)
        else:
            message = lab.fails("PATCH", f"{NODES}/worker-1", change, content_type=MERGE, who=KUBELET)[2]
            assert message == f'nodes "worker-1" is forbidden: is not allowed to modify labels: {key}'


def test_questionable_objects_are_accepted_with_a_warning(lab: Lab) -> None:
    answer = lab.call("POST", PODS, pod(spec={"nodeSelector": {"beta.kubernetes.io/os": "linux"}}))
    assert answer.code == 201 and "deprecated since v1.14" in answer.headers["Warning"]


@pytest.mark.parametrize("method", ["POST", "PUT", "PATCH", "DELETE"])
def test_a_misspelt_dry_run_changes_nothing(lab: Lab, method: str) -> None:
    lab.ok("POST", CONFIGMAPS, config_map())
    path, body = (CONFIGMAPS, config_map("new")) if method == "POST" else (f"{CONFIGMAPS}/settings", config_map())
    code, _, message = lab.fails(method, path, body, query={"dryRun": "all"}, content_type=MERGE * (method == "PATCH"))
    assert code == 422 and 'dryRun: Unsupported value: ["all"]: supported values: "All"' in message
    assert len(lab.ok("GET", CONFIGMAPS)["items"]) == 1


def test_a_load_balancer_can_do_without_node_ports(lab: Lab) -> None:
    spec = {"type": "LoadBalancer", "allocateLoadBalancerNodePorts": False}
    ports = [{"name": "a", "port": 80}, {"name": "b", "port": 81, "nodePort": 30081}]
    made = lab.ok("POST", SERVICES, {"metadata": {"name": "web"}, "spec": {**spec, "ports": ports}})
    assert [port.get("nodePort") for port in made["spec"]["ports"]] == [None, 30081]


def test_an_update_creates_a_missing_lease_but_names_the_version_of_an_old_one(lab: Lab) -> None:
    path, lease = "/apis/coordination.k8s.io/v1/namespaces/default/leases/mine", {"metadata": {"name": "mine"}}
    assert lab.call("PUT", path, lease).code == 201
    assert "must be specified for an update" in lab.fails("PUT", path, lease)[2]


def test_repeated_fields_are_refused_or_warned_of(lab: Lab) -> None:
    body = b'{"metadata": {"name": "a", "name": "b"}, "data": {"x": "1", "x": "2"}}'
    refused = lab.fails("POST", CONFIGMAPS, body, query={"fieldValidation": "Strict"})[2]
    assert refused.endswith('strict decoding error: duplicate field "metadata.name", duplicate field "data.x"')
    answer = lab.call("POST", CONFIGMAPS, body)
    assert answer.code == 201 and 'duplicate field \\"metadata.name\\"' in answer.headers["Warning"]


def test_discovery_is_sent_only_if_it_has_changed(lab: Lab) -> None:
    accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
    first = lab.call("GET", "/apis", accept=accept)
    headers = {"Accept": accept, "If-None-Match": first.headers["ETag"]}
    again: ApiResponse = lab.run(lab.clients[0].request(ApiRequest("GET", "/apis", {}, headers, None, *ADMIN)))
    assert (again.code, again.body) == (304, "")
