"""CustomResourceDefinitions and their objects in a running API server."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from apiserver_lab import Lab

DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
CRONTABS = "/apis/example.com/v1/namespaces/default/crontabs"
MERGE = "application/merge-patch+json"
APPLY = "application/apply-patch+yaml"


def definition(plural: str = "crontabs", kind: str = "CronTab", short: str = "ct") -> dict[str, Any]:
    fields = {"replicas": {"type": "integer", "default": 1, "maximum": 9}, "when": {"type": "string"}}
    rule = {"rule": "self.replicas != 7", "message": "seven is taken"}
    spec = {"type": "object", "properties": fields, "x-kubernetes-validations": [rule]}
    status = {"type": "object", "properties": {"replicas": {"type": "integer"}}}
    schema = {"type": "object", "properties": {"spec": spec, "status": status}}
    scale = {"specReplicasPath": ".spec.replicas", "statusReplicasPath": ".status.replicas"}
    version = {"schema": {"openAPIV3Schema": schema}, "subresources": {"status": {}, "scale": scale}, "served": True}
    return {
        "metadata": {"name": f"{plural}.example.com"},
        "spec": {
            "group": "example.com", "scope": "Namespaced",
            "names": {"plural": plural, "kind": kind, "shortNames": [short]},
            "versions": [{"name": "v1", "storage": True, **version}, {"name": "v1beta1", "storage": False, **version}],
        },
    }


def crontab(name: str, **spec: Any) -> dict[str, Any]:
    return {"apiVersion": "example.com/v1", "kind": "CronTab", "metadata": {"name": name}, "spec": spec}


@pytest.fixture
def lab() -> Iterator[Lab]:
    lab = Lab(servers=2)
    lab.ok("POST", DEFINITIONS, definition())
    lab.settle(1)
    yield lab


def conditions(lab: Lab, name: str) -> dict[str, tuple[str, str]]:
    found = lab.ok("GET", f"{DEFINITIONS}/{name}")["status"]["conditions"]
    return {one["type"]: (one["status"], one["reason"]) for one in found}


def test_every_server_serves_the_kind_once_its_names_are_accepted(lab: Lab) -> None:
    assert conditions(lab, "crontabs.example.com") == {
        "NamesAccepted": ("True", "NoConflicts"), "Established": ("True", "InitialNamesAccepted"),
    }
    made = lab.ok("POST", CRONTABS, crontab("a", when="now"))
    assert (made["spec"], made["metadata"]["generation"]) == ({"replicas": 1, "when": "now"}, 1)
    assert lab.ok("GET", f"{CRONTABS}/a", server=2) == made
    other = lab.ok("GET", f"{CRONTABS.replace('v1', 'v1beta1')}/a")
    assert other == {**made, "apiVersion": "example.com/v1beta1"}


def test_invalid_objects_and_unknown_fields_are_refused(lab: Lab) -> None:
    assert lab.fails("POST", CRONTABS, crontab("a", replicas=10)) == (
        422, "Invalid",
        'CronTab.example.com "a" is invalid: spec.replicas: Invalid value: 10: '
        "spec.replicas in body should be less than or equal to 9",
    )
    assert lab.fails("POST", CRONTABS, crontab("a", replicas=7))[2].endswith("seven is taken")
    strict = {"fieldValidation": "Strict"}
    assert 'unknown field "spec.x"' in lab.fails("POST", CRONTABS, crontab("a", x=1), query=strict)[2]
    answer = lab.call("POST", CRONTABS, crontab("a", x=1))
    assert answer.ok and 'unknown field \\"spec.x\\"' in answer.headers["Warning"]


def test_status_and_scale_are_subresources(lab: Lab) -> None:
    lab.ok("POST", CRONTABS, {**crontab("a"), "status": {"replicas": 5}})
    assert "status" not in lab.ok("GET", f"{CRONTABS}/a")
    changed = {"status": {"replicas": 4}, "spec": {"replicas": 8}}
    after = lab.ok("PATCH", f"{CRONTABS}/a/status", changed, content_type=MERGE)
    assert (after["spec"], after["status"], after["metadata"]["generation"]) == ({"replicas": 1}, {"replicas": 4}, 1)
    scaled = lab.ok("PATCH", f"{CRONTABS}/a/scale", {"spec": {"replicas": 3}}, content_type=MERGE)
    assert (scaled["kind"], scaled["spec"], scaled["status"]["replicas"]) == ("Scale", {"replicas": 3}, 4)
    assert lab.ok("GET", f"{CRONTABS}/a")["metadata"]["generation"] == 2


def test_watch_apply_and_deletion_of_a_collection(lab: Lab) -> None:
    watch = lab.watch(CRONTABS)
    query = {"fieldManager": "me"}
    lab.ok("PATCH", f"{CRONTABS}/a", crontab("a", when="now"), query=query, content_type=APPLY)
    conflict = lab.fails(
        "PATCH", f"{CRONTABS}/a", crontab("a", when="later"), query={"fieldManager": "you"}, content_type=APPLY
    )
    assert conflict[1] == "Conflict" and ".spec.when" in conflict[2]
    lab.ok("DELETE", CRONTABS)
    assert watch.take(2) == [("ADDED", "a"), ("DELETED", "a")]


def test_custom_resources_have_no_protobuf_form(lab: Lab) -> None:
    message = "only the following media types are accepted: application/json, application/yaml"
    assert lab.fails("GET", CRONTABS, accept="application/vnd.kubernetes.protobuf")[2] == message
    fallback = lab.call("GET", CRONTABS, accept="application/vnd.kubernetes.protobuf,application/json")
    assert "Content-Type" not in fallback.headers


def test_a_definition_whose_names_are_taken_is_not_served(lab: Lab) -> None:
    lab.ok("POST", DEFINITIONS, definition("others", "CronTab", "ot"))
    lab.settle(1)
    assert conditions(lab, "others.example.com") == {
        "NamesAccepted": ("False", "ListKindConflict"), "Established": ("False", "NotAccepted"),
    }
    assert lab.call("GET", "/apis/example.com/v1/others").code == 404


def test_a_deleted_definition_goes_after_its_objects(lab: Lab) -> None:
    lab.ok("POST", CRONTABS, {**crontab("a"), "metadata": {"name": "a", "finalizers": ["example.com/wait"]}})
    lab.ok("DELETE", f"{DEFINITIONS}/crontabs.example.com")
    lab.settle(3)
    assert lab.ok("GET", f"{CRONTABS}/a")["metadata"]["deletionTimestamp"]
    assert "terminating" in lab.fails("POST", CRONTABS, crontab("b"))[2]
    lab.ok("PATCH", f"{CRONTABS}/a", {"metadata": {"finalizers": None}}, content_type=MERGE)
    lab.settle(3)
    assert lab.call("GET", f"{DEFINITIONS}/crontabs.example.com").code == 404
    assert lab.call("GET", CRONTABS).code == 404


def test_a_server_that_starts_again_serves_custom_resources(lab: Lab) -> None:
    lab.ok("POST", CRONTABS, crontab("a"))
    lab.kernel.faults.apply("crash-process", component="cp-1/kube-apiserver")
    lab.kernel.faults.apply("restart-process", component="cp-1/kube-apiserver")
    lab.settle(5)
    assert lab.ok("GET", CRONTABS)["items"][0]["metadata"]["name"] == "a"


def with_spec(spec: dict[str, Any]) -> dict[str, Any]:
    """The definition of bees, whose spec has this schema."""
    made = definition("bees", "Bee", "b")
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
    made["spec"]["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
    return made


def bee(spec: Any) -> dict[str, Any]:
    return {"apiVersion": "example.com/v1", "kind": "Bee", "metadata": {"name": "maya"}, "spec": spec}


def test_schemas_in_lists_and_maps_are_checked_like_all_others(lab: Lab) -> None:
    for spec, code in (
        ({"type": "array", "items": "string"}, 400),
        ({"type": "array", "items": {"type": "object", "required": 1}}, 400),
        ({"type": "object", "additionalProperties": {"type": "string", "enum": 1}}, 400),
        ({"type": "array", "x-kubernetes-list-type": "set", "default": [1], "items": [{"type": "string"}]}, 422),
    ):
        assert lab.fails("POST", DEFINITIONS, with_spec(spec))[0] == code


def test_items_with_a_default_key_can_be_applied_again_and_rules_survive_wrong_formats(lab: Lab) -> None:
    born = {"type": "string", "format": "date", "x-kubernetes-validations": [{"rule": "self.getFullYear() > 2000"}]}
    item = {"type": "object", "properties": {"wing": {"type": "string", "default": "left"}, "born": born}}
    keyed = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["wing"]}
    lab.ok("POST", DEFINITIONS, with_spec({"type": "array", "maxItems": 2, "items": item, **keyed}))
    lab.settle(1)
    path, how = "/apis/example.com/v1/namespaces/default/bees/maya", {"fieldManager": "keeper"}
    for day in ("2020-01-01", "2021-01-01"):
        made = lab.ok("PATCH", path, bee([{"born": day}]), content_type=APPLY, query=how)
        assert made["spec"] == [{"wing": "left", "born": day}]
    assert "must be of type date" in lab.fails("PATCH", path, bee([{"born": "once"}]), content_type=MERGE)[2]
    old = lab.fails("PATCH", path, bee([{"born": "1912-01-01"}]), content_type=MERGE)[2]
    assert 'spec[0].born: Invalid value: "1912-01-01": failed rule' in old


def test_an_update_names_its_version_and_a_status_changes_no_metadata(lab: Lab) -> None:
    lab.ok("POST", CRONTABS, crontab("a"))
    assert lab.fails("PUT", f"{CRONTABS}/a", crontab("a"))[2].endswith("must be specified for an update")
    patch = {"metadata": {"finalizers": ["example.com/hold"]}, "status": {"replicas": 1}}
    changed = lab.ok("PATCH", f"{CRONTABS}/a/status", patch, content_type=MERGE)
    assert changed["status"] == {"replicas": 1} and "finalizers" not in changed["metadata"]


def test_a_custom_resource_must_name_its_kind_and_version(lab: Lab) -> None:
    for field, why in (("kind", "Object 'Kind' is missing in '{"), ("apiVersion", "the API version in the data ()")):
        code, _, message = lab.fails("POST", CRONTABS, {k: v for k, v in crontab("a").items() if k != field})
        assert code == 400 and why in message
    lab.ok("POST", CRONTABS, crontab("a"))
    assert lab.watch("/apis/example.com/v1/watch/crontabs").take(1) == [("ADDED", "a")]


def test_conditions_that_a_client_writes_may_lack_fields(lab: Lab) -> None:
    status = {"conditions": [{"type": "Established", "status": "True"}, {"status": "True"}]}
    lab.ok("PATCH", f"{DEFINITIONS}/crontabs.example.com/status", {"status": status}, content_type=MERGE)
    lab.settle(1)
    found = lab.ok("GET", f"{DEFINITIONS}/crontabs.example.com")["status"]["conditions"]
    assert [one.get("type") for one in found if "lastTransitionTime" in one] == ["NamesAccepted", "Established"]
