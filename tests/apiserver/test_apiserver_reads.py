"""Get, list, tables, discovery, health."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest
from apiserver_lab import CONFIGMAPS, PODS, Lab, config_map, pod

from orrery.machinery import resources
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.encoding.protobuf_wire import fields

TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"


@pytest.fixture
def lab() -> Lab:
    lab = Lab()
    for name in ("e", "b", "a", "d", "c"):
        lab.ok("POST", CONFIGMAPS, config_map(name, labels={"vowel": str(name in "ae").lower()}))
    return lab


def names(document: dict) -> list[str]:
    return [item["metadata"]["name"] for item in document["items"]]


def test_a_list_is_sorted_by_name_and_has_a_resource_version(lab: Lab) -> None:
    listed = lab.ok("GET", CONFIGMAPS)
    assert names(listed) == ["a", "b", "c", "d", "e"]
    assert listed["kind"] == "ConfigMapList" and int(listed["metadata"]["resourceVersion"]) > 1


def test_a_limited_list_continues_at_the_same_version(lab: Lab) -> None:
    first = lab.ok("GET", CONFIGMAPS, query={"limit": "2"})
    assert names(first) == ["a", "b"] and first["metadata"]["remainingItemCount"] == 3
    lab.ok("POST", CONFIGMAPS, config_map("bb"))
    query = {"limit": "2", "continue": first["metadata"]["continue"]}
    second = lab.ok("GET", CONFIGMAPS, query=query)
    assert names(second) == ["c", "d"]
    assert second["metadata"]["resourceVersion"] == first["metadata"]["resourceVersion"]
    last = lab.ok("GET", CONFIGMAPS, query={"limit": "2", "continue": second["metadata"]["continue"]})
    assert names(last) == ["e"] and "continue" not in last["metadata"]


def test_a_limited_list_at_a_version_shows_exactly_that_version(lab: Lab) -> None:
    version = lab.ok("GET", CONFIGMAPS)["metadata"]["resourceVersion"]
    lab.ok("POST", CONFIGMAPS, config_map("aa"))
    listed = lab.ok("GET", CONFIGMAPS, query={"limit": "2", "resourceVersion": version})
    assert names(listed) == ["a", "b"] and listed["metadata"]["resourceVersion"] == version
    assert lab.fails("GET", CONFIGMAPS, query={"sendInitialEvents": "true"})[0] == 422


def test_a_limit_counts_only_selected_objects(lab: Lab) -> None:
    first = lab.ok("GET", CONFIGMAPS, query={"limit": "2", "labelSelector": "vowel=false"})
    assert names(first) == ["b", "c"]
    query = {"limit": "2", "labelSelector": "vowel=false", "continue": first["metadata"]["continue"]}
    assert names(lab.ok("GET", CONFIGMAPS, query=query)) == ["d"]


def test_a_continue_token_of_a_compacted_version_is_a_410_with_a_new_token(lab: Lab) -> None:
    first = lab.ok("GET", CONFIGMAPS, query={"limit": "2"})
    lab.ok("POST", CONFIGMAPS, config_map("z"))
    lab.settle(0.1)
    lab.run(_compacted(lab))
    response = lab.call("GET", CONFIGMAPS, query={"limit": "2", "continue": first["metadata"]["continue"]})
    assert (response.code, response.body["reason"]) == (410, "Expired")
    assert response.body["message"].startswith("The provided continue parameter is too old")
    rest = lab.ok("GET", CONFIGMAPS, query={"continue": response.body["metadata"]["continue"]})
    assert names(rest) == ["c", "d", "e", "z"]


async def _compacted(lab: Lab) -> None:
    async def compact() -> None:
        server = lab.server()
        await server.etcd.compact(server.cacher.revision)

    await lab.server().process.spawn(compact(), name="compact").join()


def test_an_invalid_continue_token_is_a_400(lab: Lab) -> None:
    assert lab.fails("GET", CONFIGMAPS, query={"limit": "2", "continue": "!!"})[::2] == (
        400, "continue key is not valid"
    )


def test_the_resource_version_decides_whether_the_cache_or_etcd_answers(lab: Lab) -> None:
    lab.settle(0.1)
    now = lab.ok("GET", CONFIGMAPS)["metadata"]["resourceVersion"]
    assert len(lab.ok("GET", CONFIGMAPS, query={"resourceVersion": "0"})["items"]) == 5
    assert len(lab.ok("GET", CONFIGMAPS, query={"resourceVersion": now})["items"]) == 5
    exact = {"resourceVersion": str(int(now) - 1), "resourceVersionMatch": "Exact"}
    assert len(lab.ok("GET", CONFIGMAPS, query=exact)["items"]) == 4
    code, reason, message = lab.fails("GET", CONFIGMAPS, query={"resourceVersion": "99999"})
    assert (code, reason) == (504, "Timeout") and message.startswith("Timeout: Too large resource version: 99999")
    assert lab.ok("GET", f"{CONFIGMAPS}/a", query={"resourceVersion": "0"})["metadata"]["name"] == "a"


def test_bad_selectors_and_versions_are_400(lab: Lab) -> None:
    assert lab.fails("GET", CONFIGMAPS, query={"labelSelector": "a in"})[0] == 400
    assert lab.fails("GET", PODS, query={"fieldSelector": "spec.color=red"})[2] == (
        "field label not supported: spec.color"
    )
    assert "invalid resource version" in lab.fails("GET", PODS, query={"resourceVersion": "x"})[2]


def test_the_accept_header_can_request_tables(lab: Lab) -> None:
    table = lab.ok("GET", CONFIGMAPS, accept=TABLE)
    assert [column["name"] for column in table["columnDefinitions"]] == ["Name", "Data", "Age"]
    assert [row["cells"][0] for row in table["rows"]] == ["a", "b", "c", "d", "e"]
    assert table["rows"][0]["object"]["kind"] == "PartialObjectMetadata"
    one = lab.ok("GET", f"{CONFIGMAPS}/a", accept=TABLE, query={"includeObject": "Object"})
    assert [row["object"]["kind"] for row in one["rows"]] == ["ConfigMap"]
    assert lab.ok("GET", CONFIGMAPS, accept=TABLE, query={"includeObject": "None"})["rows"][0]["object"] is None
    assert lab.fails("GET", CONFIGMAPS, accept=TABLE, query={"includeObject": "All"})[0] == 400


def test_lists_can_be_metadata_only_and_unsupported_media_types_are_a_406(lab: Lab) -> None:
    accept = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
    listed = lab.ok("GET", CONFIGMAPS, accept=accept)
    assert listed["kind"] == "PartialObjectMetadataList" and "data" not in listed["items"][0]
    assert lab.fails("GET", CONFIGMAPS, accept="text/html")[:2] == (406, "NotAcceptable")


def test_discovery_openapi_and_version(lab: Lab) -> None:
    assert lab.ok("GET", "/version")["gitVersion"] == "v1.37.0"
    assert lab.ok("GET", "/api")["kind"] == "APIVersions"
    aggregated = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
    response = lab.call("GET", "/apis", accept=f"{aggregated},application/json")
    assert response.headers["Content-Type"] == aggregated and response.body["kind"] == "APIGroupDiscoveryList"
    assert lab.ok("GET", "/apis/apps/v1")["kind"] == "APIResourceList"
    assert "apis/apps/v1" in lab.ok("GET", "/openapi/v3")["paths"]
    assert "components" in lab.ok("GET", "/openapi/v3/apis/apps/v1")
    assert "/apis/apps/v1" in lab.ok("GET", "/")["paths"]


def test_health_endpoints_name_what_is_unhealthy(lab: Lab) -> None:
    assert lab.call("GET", "/healthz").body == "ok"
    verbose = lab.call("GET", "/readyz", query={"verbose": ""}).body
    assert verbose.startswith("[+]ping ok\n[+]log ok\n[+]etcd ok\n") and verbose.endswith("readyz check passed\n")
    assert lab.call("GET", "/livez/etcd").body == "ok" and lab.call("GET", "/livez/none").code == 404
    lab.kernel.faults.apply("crash-process", component="etcd-1/etcd")
    lab.settle(5)
    down = lab.call("GET", "/readyz")
    assert down.code == 500 and "[-]etcd failed: reason withheld" in down.body
    assert lab.call("GET", "/readyz", query={"exclude": "etcd"}).code == 200


def test_metrics_count_the_requests(lab: Lab) -> None:
    lines = lab.call("GET", "/metrics").body.splitlines()
    kind = 'group="",resource="configmaps",scope="resource",subresource="",verb="POST",version="v1"'
    assert f'apiserver_request_total{{code="201",component="apiserver",dry_run="",{kind}}} 5' in lines
    assert f'apiserver_request_duration_seconds_count{{component="apiserver",dry_run="",{kind}}} 5' in lines
    assert 'apiserver_resource_objects{group="",resource="configmaps"} 5' in lines


def test_without_etcd_reads_fail_with_etcds_error_but_the_cache_still_answers(lab: Lab) -> None:
    lab.settle(1)
    lab.kernel.faults.apply("crash-process", component="etcd-1/etcd")
    code, reason, message = lab.fails("GET", f"{CONFIGMAPS}/a")
    assert (code, reason) == (500, "") and "code = Unavailable" in message
    assert len(lab.ok("GET", CONFIGMAPS, query={"resourceVersion": "0"})["items"]) == 5
    lab.kernel.faults.apply("restart-process", component="etcd-1/etcd")
    lab.settle(3)
    assert lab.call("POST", PODS, pod()).code == 201


def test_a_404_for_an_unknown_path_has_details_because_clients_read_them_unchecked(lab: Lab) -> None:
    for path in ("/apis/example.org/v1/namespaces/default/jobs", "/api/v1/namespaces/default/pods/web/parts"):
        answer = lab.call("PATCH", path, {})
        assert (answer.code, answer.body["details"]) == (404, {}), path


def test_kubectl_finds_no_custom_resources(lab: Lab) -> None:
    assert lab.ok("GET", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions")["items"] == []


def test_openapi_v2_describes_kinds_as_json_and_as_protobuf(lab: Lab) -> None:
    described = lab.ok("GET", "/openapi/v2")
    pod = described["definitions"]["io.k8s.api.core.v1.Pod"]
    assert pod["properties"]["spec"]["$ref"] == "#/definitions/io.k8s.api.core.v1.PodSpec"
    assert "patch" in described["paths"]["/api/v1/namespaces/{namespace}/pods/{name}"]
    accept = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf"
    answer = lab.call("GET", "/openapi/v2", accept=accept)
    assert "@" not in answer.headers["Content-Type"], "Go's clients cannot parse that"
    message = dict(fields(answer.body))  # Document: 1 is the version of Swagger, 9 the definitions
    assert message[1] == b"2.0"
    names = [dict(fields(entry))[1] for _, entry in fields(message[9])]
    assert names == [name.encode() for name in described["definitions"]]


def test_objects_are_decoded_once_for_all_lists(lab: Lab) -> None:
    storage, cacher = lab.servers[0].storage, lab.servers[0].cacher
    listed = lab.kernel.run(storage.page(resources.CONFIGMAPS, "default"))
    assert [obj["metadata"]["name"] for obj in listed.items] == ["a", "b", "c", "d", "e"]
    cached = cacher.listed(resources.CONFIGMAPS, "default")
    assert all(one is other for one, other in zip(listed.items, cached, strict=True))


def test_the_same_revision_with_another_value_is_decoded_anew(lab: Lab) -> None:
    """After etcd was restored from a snapshot, the watch cache may know another object of the same revision."""
    storage = lab.servers[0].storage
    key = b"/registry/configmaps/default/a"
    stored = lab.kernel.run(lab.servers[0].etcd.range(key)).kvs[0]
    assert "immutable" not in storage.decode_for_list(stored)
    restored = replace(stored, value=stored.value.replace(b'"kind"', b'"immutable":true,"kind"'))
    assert storage.decode_for_list(restored)["immutable"] is True


def test_a_list_continues_after_a_key_that_is_not_utf_8(lab: Lab) -> None:
    key = resources.CONFIGMAPS.key("default", "a").encode() + b"\xb0"
    odd = lab.ok("GET", f"{CONFIGMAPS}/a")
    odd = odd | {"metadata": odd["metadata"] | {"name": text_of(b"a\xb0")}}
    lab.run(lab.server().etcd.put(key, json.dumps(odd).encode()))
    lab.settle()
    first = lab.ok("GET", CONFIGMAPS, query={"limit": "2"})
    rest = lab.ok("GET", CONFIGMAPS, query={"continue": first["metadata"]["continue"]})
    assert (names(first), names(rest)) == (["a", odd["metadata"]["name"]], ["b", "c", "d", "e"])
