"""Server-side apply: field ownership, conflicts, and removal of fields that are no longer applied."""

import json
from typing import Any

import kube
import pytest
from apiserver_lab import CONFIGMAPS, DEPLOYMENTS, PODS, Lab, pod

from orrery.machinery.apply.client_apply import LAST_APPLIED, last_applied, with_last_applied

MERGE = "application/merge-patch+json"
APPLY = "application/apply-patch+yaml"


@pytest.fixture
def lab() -> Lab:
    return Lab()


def web(replicas: int | None = 2, image: str = "nginx:1.27", **labels: str) -> dict[str, Any]:
    more = {} if replicas is None else {"replicas": replicas}
    container = kube.container("app", image)
    metadata = {"labels": labels} if labels else {}
    return kube.workload("Deployment", "web", container, namespace="", metadata=metadata, **more)


WEB = f"{DEPLOYMENTS}/web"


def apply_as(manager: str, *, force: bool = False) -> dict[str, Any]:
    """The query and content type of a server-side apply."""
    return {"content_type": APPLY, "query": {"fieldManager": manager, **({"force": "true"} if force else {})}}


def test_an_apply_creates_the_object_and_owns_the_applied_fields(lab: Lab) -> None:
    made = lab.ok("PATCH", WEB, web(), **apply_as("helm"))
    assert made["metadata"]["uid"] and made["spec"]["replicas"] == 2
    (entry,) = made["metadata"]["managedFields"]
    assert (entry["manager"], entry["operation"], entry["apiVersion"]) == ("helm", "Apply", "apps/v1")
    fields = entry["fieldsV1"]["f:spec"]
    assert fields["f:replicas"] == {}
    assert 'k:{"name":"app"}' in fields["f:template"]["f:spec"]["f:containers"]
    again = lab.ok("PATCH", WEB, web(), **apply_as("helm"))
    assert again["metadata"]["resourceVersion"] == made["metadata"]["resourceVersion"]


def test_a_field_of_another_manager_is_a_conflict_unless_forced(lab: Lab) -> None:
    lab.ok("PATCH", WEB, web(replicas=2), **apply_as("helm"))
    code, reason, message = lab.fails("PATCH", WEB, web(replicas=5), **apply_as("me"))
    assert (code, reason) == (409, "Conflict")
    assert message == 'Apply failed with 1 conflict: conflict with "helm": .spec.replicas'
    forced = lab.ok("PATCH", WEB, web(replicas=5), **apply_as("me", force=True))
    assert forced["spec"]["replicas"] == 5
    owners = {entry["manager"]: entry["fieldsV1"] for entry in forced["metadata"]["managedFields"]}
    assert "f:replicas" in owners["me"]["f:spec"]
    assert "f:replicas" not in owners.get("helm", {}).get("f:spec", {})


def test_a_field_applied_by_two_managers_stays_until_both_drop_it(lab: Lab) -> None:
    lab.ok("PATCH", WEB, web(a="1", b="2"), **apply_as("one"))
    lab.ok("PATCH", WEB, web(a="1"), **apply_as("two"))
    dropped = lab.ok("PATCH", WEB, web(), **apply_as("one"))
    assert dropped["metadata"]["labels"] == {"a": "1"}


def test_an_ordinary_write_takes_ownership_of_the_fields_that_it_changes(lab: Lab) -> None:
    lab.ok("PATCH", WEB, web(replicas=2), **apply_as("helm"))
    lab.ok("PATCH", WEB, {"spec": {"replicas": 7}}, content_type=MERGE, query={"fieldManager": "scaler"})
    code, _, message = lab.fails("PATCH", WEB, web(replicas=2), **apply_as("helm"))
    assert code == 409 and '"scaler"' in message
    kept = lab.ok("PATCH", WEB, web(replicas=None, image="nginx:1.28"), **apply_as("helm"))
    assert kept["spec"]["replicas"] == 7
    assert kept["spec"]["template"]["spec"]["containers"][0]["image"] == "nginx:1.28"


def test_every_write_is_tracked_with_its_manager_and_subresource(lab: Lab) -> None:
    made = lab.ok("POST", DEPLOYMENTS, web(replicas=2), query={"fieldManager": "kubectl-create"})
    (entry,) = made["metadata"]["managedFields"]
    assert (entry["manager"], entry["operation"]) == ("kubectl-create", "Update")
    lab.ok("PATCH", f"{WEB}/scale", {"spec": {"replicas": 5}}, content_type=MERGE, query={"fieldManager": "kubectl"})
    code, _, message = lab.fails("PATCH", WEB, web(replicas=2), **apply_as("me"))
    assert code == 409
    assert message == (
        'Apply failed with 1 conflict: conflict with "kubectl" with subresource "scale" using apps/v1: .spec.replicas'
    )
    status = {"status": {"conditions": [{"type": "Available", "status": "True"}]}}
    seen = lab.ok("PATCH", f"{WEB}/status", status, content_type=MERGE, query={"fieldManager": "controller"})
    last = next(each for each in seen["metadata"]["managedFields"] if each["manager"] == "controller")
    assert last["subresource"] == "status"
    assert list(last["fieldsV1"]["f:status"]["f:conditions"]) == [".", 'k:{"type":"Available"}']


def test_who_creates_an_object_owns_also_its_maps_and_lists(lab: Lab) -> None:
    """As a cluster shows it after `kubectl create deployment`. Go's structs are there at once, and have no owner."""
    wanted = web(replicas=2)
    wanted["metadata"]["labels"] = {"app": "web"}
    made = lab.ok("POST", DEPLOYMENTS, wanted, query={"fieldManager": "kubectl-create"})
    (entry,) = made["metadata"]["managedFields"]
    assert entry["fieldsV1"]["f:metadata"] == {"f:labels": {".": {}, "f:app": {}}}
    spec = entry["fieldsV1"]["f:spec"]
    assert spec["f:strategy"] == {"f:rollingUpdate": {".": {}, "f:maxSurge": {}, "f:maxUnavailable": {}}, "f:type": {}}
    assert spec["f:selector"] == {} and "." not in spec
    template = spec["f:template"]
    assert template["f:metadata"] == {"f:labels": {".": {}, "f:app": {}}}
    (container,) = template["f:spec"]["f:containers"].values()
    assert container["."] == container["f:resources"] == {} and "." not in template["f:spec"]


def test_an_update_owns_a_map_only_if_it_was_absent(lab: Lab) -> None:
    lab.ok("POST", CONFIGMAPS, {"metadata": {"name": "plain"}})
    for name in ("one", "two"):
        change = {"data": {name: "1"}}
        seen = lab.ok("PATCH", f"{CONFIGMAPS}/plain", change, content_type=MERGE, query={"fieldManager": name})
    fields = {each["manager"]: each["fieldsV1"] for each in seen["metadata"]["managedFields"]}
    assert fields == {"one": {"f:data": {".": {}, "f:one": {}}}, "two": {"f:data": {"f:two": {}}}}
    gone = lab.ok("PATCH", f"{CONFIGMAPS}/plain", {"data": None}, content_type=MERGE, query={"fieldManager": "two"})
    assert not gone["metadata"].get("managedFields")


def test_a_client_may_convert_and_reset_the_managers(lab: Lab) -> None:
    made = lab.ok("POST", DEPLOYMENTS, web(), query={"fieldManager": "kubectl-client-side-apply"})
    (entry,) = made["metadata"]["managedFields"]
    mine = {"metadata": {"managedFields": [{**entry, "manager": "kubectl", "operation": "Apply"}]}}
    lab.ok("PATCH", WEB, mine, content_type=MERGE)
    assert lab.ok("PATCH", WEB, web(replicas=4), **apply_as("kubectl"))["spec"]["replicas"] == 4
    for ignored in ([], [{"manager": "x"}], [{**entry, "fieldsV1": {"f:spec": 1}}]):
        kept = lab.ok("PATCH", WEB, {"metadata": {"managedFields": ignored}}, content_type=MERGE)
        assert [each["manager"] for each in kept["metadata"]["managedFields"]] == ["kubectl"]
    reset = lab.ok("PATCH", WEB, {"metadata": {"managedFields": [{}]}}, content_type=MERGE)
    assert "managedFields" not in reset["metadata"]


def test_fields_of_an_object_without_managers_conflict_at_its_first_apply_unless_forced(lab: Lab) -> None:
    lab.ok("POST", CONFIGMAPS, {"metadata": {"name": "old"}, "data": {"a": "1", "b": "2"}})
    target = f"{CONFIGMAPS}/old"
    lab.ok("PATCH", target, {"metadata": {"managedFields": [{}]}}, content_type=MERGE)
    config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "old"}, "data": {"a": "9"}}
    code, _, message = lab.fails("PATCH", target, config, **apply_as("me"))
    assert code == 409 and '"before-first-apply"' in message
    assert lab.ok("PATCH", target, config, **apply_as("me", force=True))["data"] == {"a": "9", "b": "2"}


def test_more_than_ten_managers_that_update_are_merged(lab: Lab) -> None:
    lab.ok("POST", CONFIGMAPS, {"metadata": {"name": "busy"}, "data": {"first": "1"}})
    for number in range(20):
        change = {"data": {f"key-{number}": "1"}}
        busy = lab.ok("PATCH", f"{CONFIGMAPS}/busy", change, content_type=MERGE, query={"fieldManager": f"m{number}"})
    managers = [each["manager"] for each in busy["metadata"]["managedFields"]]
    assert len(managers) == 10 and "ancient-changes" in managers
    assert sorted(key for keys in owners(busy).values() for key in keys) == sorted(busy["data"])


def test_an_apply_without_a_manager_or_with_another_name_is_rejected(lab: Lab) -> None:
    assert lab.fails("PATCH", WEB, web(), content_type=APPLY)[0] == 422
    assert lab.fails("PATCH", f"{DEPLOYMENTS}/other", web(), **apply_as("me"))[0] == 400


def data(**values: str) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "shared"}, "data": values}


def owners(obj: dict[str, Any]) -> dict[str, list[str]]:
    """The keys of `data` that each manager owns."""
    entries = obj["metadata"]["managedFields"]
    return {
        each["manager"]: sorted(key[2:] for key in each["fieldsV1"].get("f:data", {}) if key != ".") for each in entries
    }


def test_a_forced_apply_takes_only_what_it_changes(lab: Lab) -> None:
    path = f"{CONFIGMAPS}/shared"
    lab.ok("PATCH", path, data(a="1", b="1"), **apply_as("one"))
    taken = lab.ok("PATCH", path, data(a="1", b="2"), **apply_as("two", force=True))
    assert owners(taken) == {"one": ["a"], "two": ["a", "b"]}
    assert lab.ok("PATCH", path, data(b="2"), **apply_as("two"))["data"] == {"a": "1", "b": "2"}


def test_a_field_that_someone_removed_can_be_applied_again(lab: Lab) -> None:
    path = f"{CONFIGMAPS}/shared"
    lab.ok("PATCH", path, data(a="1"), **apply_as("one"))
    lab.ok("PATCH", path, {"data": None}, content_type="application/merge-patch+json", query={"fieldManager": "edit"})
    assert lab.ok("PATCH", path, data(a="2"), **apply_as("one"))["data"] == {"a": "2"}


def test_a_field_that_is_no_longer_applied_gets_its_default(lab: Lab) -> None:
    lab.ok("PATCH", WEB, web(replicas=3), **apply_as("helm"))
    left = web()
    del left["spec"]["replicas"]
    assert lab.ok("PATCH", WEB, left, **apply_as("helm"))["spec"]["replicas"] == 1


@pytest.mark.parametrize(("change", "code", "says"), [
    ({"apiVersion": ""}, 400, "Specified patch version: , expected: apps/v1"),
    ({"spec": {"foo": 1}}, 500, "(default/web; apps/v1, Kind=Deployment): .spec.foo: field not declared in schema"),
    ({"spec": {"foo": 1, "bar": 1}}, 500, ": errors:\n  .spec.foo: field not declared in schema\n  .spec.bar: field"),
    ({"spec": {"template": {"spec": {"containers": [{"name": "c", "env": [{"name": "Y"}, {"name": "Y"}]}]}}}}, 500,
     '.spec.template.spec.containers[name="c"].env: duplicate entries for key [name="Y"]'),
    ({"metadata": {"name": "web", "uid": "abc"}}, 409, "uid mismatch: the provided object specified uid abc"),
])
def test_an_apply_is_checked_against_the_schema(lab: Lab, change: dict[str, Any], code: int, says: str) -> None:
    found, _, message = lab.fails("PATCH", WEB, {**web(), **change}, **apply_as("me"))
    assert found == code and says in message


def test_the_options_of_a_patch_are_checked(lab: Lab) -> None:
    lab.ok("PATCH", WEB, web(), **apply_as("me"))
    forced = lab.fails("PATCH", WEB, {}, content_type=MERGE, query={"force": "true"})
    assert forced[2].endswith("force: Forbidden: may not be specified for non-apply patch")
    assert "fieldManager: Too long" in lab.fails("PATCH", WEB, web(), **apply_as("x" * 129))[2]


def test_a_status_can_be_applied_and_has_managers_of_its_own(lab: Lab) -> None:
    lab.ok("PATCH", WEB, web(), **apply_as("me"))
    status = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
              "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
    applied = lab.ok("PATCH", f"{WEB}/status", {**status, "spec": {"replicas": 9}}, **apply_as("me"))
    assert applied["spec"]["replicas"] == 2 and applied["status"]["conditions"][0]["type"] == "Ready"
    parts = {each.get("subresource", ""): each for each in applied["metadata"]["managedFields"]}
    assert sorted(parts) == ["", "status"] and list(parts["status"]["fieldsV1"]) == ["f:status"]
    lab.ok("PATCH", f"{WEB}/status", {**status, "status": {}}, **apply_as("me"))
    assert not lab.ok("GET", WEB)["status"].get("conditions")


def scale(replicas: int, **more: Any) -> dict[str, Any]:
    return {"apiVersion": "autoscaling/v1", "kind": "Scale", "spec": {"replicas": replicas, **more}}


def test_a_scale_can_be_applied_and_then_owns_the_replicas(lab: Lab) -> None:
    lab.ok("PATCH", WEB, web(replicas=2), **apply_as("helm"))
    code, _, message = lab.fails("PATCH", f"{WEB}/scale", scale(4), **apply_as("scaler"))
    assert code == 409
    assert message == 'Apply failed with 1 conflict: conflict with "helm": .spec.replicas'
    scaled = lab.ok("PATCH", f"{WEB}/scale", scale(4), **apply_as("scaler", force=True))
    assert (scaled["kind"], scaled["spec"]) == ("Scale", {"replicas": 4})
    managers = {one["manager"]: one for one in lab.ok("GET", WEB)["metadata"]["managedFields"]}
    assert managers["scaler"] == {
        "apiVersion": "apps/v1", "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {"f:replicas": {}}},
        "manager": "scaler", "operation": "Apply", "subresource": "scale",
    }
    assert "f:replicas" not in managers["helm"]["fieldsV1"]["f:spec"]
    lab.ok("PATCH", f"{WEB}/scale", scale(4), **apply_as("other"))  # the same value: they share the field
    assert len(lab.ok("GET", WEB)["metadata"]["managedFields"]) == 3


def test_an_applied_scale_must_be_one(lab: Lab) -> None:
    lab.ok("PATCH", WEB, web(replicas=2), **apply_as("helm"))
    code, _, message = lab.fails("PATCH", f"{WEB}/scale", scale(4, foo=1), **apply_as("scaler"))
    assert code == 500 and message.endswith("autoscaling/v1, Kind=Scale): .spec.foo: field not declared in schema")
    assert lab.fails("PATCH", f"{WEB}/scale", web(), **apply_as("scaler"))[0] == 400
    assert lab.fails("PATCH", f"{WEB}/scale", scale(4), content_type=APPLY)[0] == 422


def with_container(**fields: Any) -> dict[str, Any]:
    return kube.workload("Deployment", "web", {**kube.container("app"), **fields}, namespace="")


def container_after(lab: Lab, manager: str, **fields: Any) -> Any:
    applied = lab.ok("PATCH", WEB, with_container(**fields), **apply_as(manager))
    return applied["spec"]["template"]["spec"]["containers"][0]


def test_a_field_that_is_no_longer_applied_goes_with_the_defaults_in_it(lab: Lab) -> None:
    probed = container_after(lab, "helm", livenessProbe={"httpGet": {"port": 80}}, env=[{"name": "A"}])
    assert probed["livenessProbe"]["periodSeconds"] == 10
    assert not {"livenessProbe", "env"} & set(container_after(lab, "helm"))


def test_applied_items_get_the_applied_order_and_others_keep_their_place(lab: Lab) -> None:
    def order_after(manager: str, names: str) -> str:
        return "".join(each["name"] for each in container_after(lab, manager, env=[{"name": n} for n in names])["env"])

    assert [order_after("one", "AC"), order_after("two", "X"), order_after("one", "ABC")] == ["AC", "ACX", "ABCX"]
    assert order_after("one", "CBA") == "CXBA"


def test_kubectl_takes_over_from_its_client_side_apply_without_conflicts(lab: Lab) -> None:
    lab.ok("POST", DEPLOYMENTS, with_last_applied(web()), query={"fieldManager": "kubectl-client-side-apply"})
    lab.ok("PATCH", WEB, {"spec": {"replicas": 5}}, content_type=MERGE, query={"fieldManager": "scaler"})
    assert lab.fails("PATCH", WEB, web(3, "nginx:1.28"), **apply_as("other"))[2].splitlines() == [
        'Apply failed with 2 conflicts: conflicts with "kubectl-client-side-apply" using apps/v1:',
        '- .spec.template.spec.containers[name="app"].image',
        'conflicts with "scaler" using apps/v1:',
        "- .spec.replicas",
    ]
    assert lab.fails("PATCH", WEB, web(3, "nginx:1.28"), **apply_as("kubectl"))[2] == (
        'Apply failed with 1 conflict: conflict with "scaler" using apps/v1: .spec.replicas'
    )
    assert last_applied(lab.ok("PATCH", WEB, web(5, "nginx:1.28"), **apply_as("kubectl"))) == web(5, "nginx:1.28")


@pytest.mark.parametrize("last", [{"metadata": {"labels": 3}, "spec": [1]}, {"metadata": {}, "spec": {"template": {
    "spec": {"containers": 7}}}}, {"metadata": None}])
def test_an_annotation_that_makes_no_sense_avoids_no_conflict(lab: Lab, last: dict[str, Any]) -> None:
    made = web()
    made["metadata"]["annotations"] = {LAST_APPLIED: json.dumps({"apiVersion": "apps/v1", **last})}
    lab.ok("POST", DEPLOYMENTS, made)
    assert lab.fails("PATCH", WEB, web(3, "nginx:1.28"), **apply_as("kubectl"))[0] == 409


def test_a_resize_can_be_applied(lab: Lab) -> None:
    def sized(cpu: str) -> dict[str, Any]:
        return pod(spec={"containers": [{**kube.container("app"), "resources": {"requests": {"cpu": cpu}}}]})

    lab.ok("POST", PODS, sized("1"))
    resized = lab.ok("PATCH", f"{PODS}/web/resize", sized("2"), **apply_as("vpa", force=True))
    assert resized["spec"]["containers"][0]["resources"] == {"requests": {"cpu": "2"}}


def test_a_pod_with_tolerations_can_be_applied_again(lab: Lab) -> None:
    tolerant = pod(spec={"tolerations": [{"key": "gpu", "operator": "Exists"}]})
    first, second = (lab.ok("PATCH", f"{PODS}/web", tolerant, **apply_as("helm")) for _ in range(2))
    assert len(first["spec"]["tolerations"]) == 3 and second == first
