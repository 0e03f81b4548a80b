"""Versions of custom resources that a webhook converts, with a function in place of the network."""

from __future__ import annotations

import json
from typing import Any

import pytest
from apiserver_lab import SERVICES, Lab, lab_with_webhook

from orrery.apiserver.extensions.remote import HttpRequest
from orrery.images.apps import admission
from orrery.kernel import ConnectionRefused, Process
from orrery.machinery.wire import ApiResponse

DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
V1, V2 = (f"/apis/example.com/{version}/namespaces/default/servers" for version in ("v1", "v2"))
MERGE = "application/merge-patch+json"
RULES = (
    "--convert=v2={'spec': {'host': object.spec.address.split(':')[0], 'port': object.spec.address.split(':')[1]}}",
    "--convert=v1={'spec': {'address': object.spec.host + ':' + object.spec.port}}",
)


class Webhook:
    """The conversion webhook: ``orrery/admission-webhook`` with ``RULES``."""

    def __init__(self) -> None:
        self.calls: list[tuple[str, list[str]]] = []
        self.down = False
        self.changed: dict[str, Any] = {}

    async def send(self, process: Process, call: HttpRequest) -> ApiResponse:
        if self.down:
            raise ConnectionRefused("connection refused")
        request = json.loads(call.body)["request"]
        names = [obj["metadata"]["name"] for obj in request["objects"]]
        self.calls.append((request["desiredAPIVersion"], names))
        answer = json.loads(admission.reviewed(RULES, call.body) or "")
        if self.changed:
            answer["response"]["convertedObjects"][0]["metadata"] |= self.changed
        return ApiResponse(200, json.dumps(answer))


def definition() -> dict[str, Any]:
    def version(name: str, *fields: str) -> dict[str, Any]:
        spec = {"type": "object", "properties": {field: {"type": "string"} for field in fields}}
        schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
        return {"name": name, "served": True, "storage": name == "v1", "schema": schema}

    client = {"service": {"name": "hook", "namespace": "default", "path": "/convert"}}
    conversion = {"strategy": "Webhook", "webhook": {"clientConfig": client, "conversionReviewVersions": ["v1"]}}
    return {
        "metadata": {"name": "servers.example.com"},
        "spec": {
            "group": "example.com", "scope": "Namespaced", "names": {"plural": "servers", "kind": "Server"},
            "versions": [version("v1", "address"), version("v2", "host", "port")], "conversion": conversion,
        },
    }


def server(name: str = "a", version: str = "v1", **spec: str) -> dict[str, Any]:
    typed = {"apiVersion": f"example.com/{version}", "kind": "Server"}
    return {**typed, "metadata": {"name": name}, "spec": spec or {"address": "db:5432"}}


@pytest.fixture
def lab() -> Lab:
    return lab_with_webhook()


@pytest.fixture
def webhook(lab: Lab) -> Webhook:
    webhook = Webhook()
    lab.server().caller.fetch = webhook.send
    lab.ok("POST", DEFINITIONS, definition())
    lab.settle(1)
    return webhook


def test_reads_and_writes_of_the_other_version_are_converted(lab: Lab, webhook: Webhook) -> None:
    lab.ok("POST", V1, server())
    assert not [call for call in webhook.calls if call[0].endswith("v1")]
    assert lab.ok("GET", f"{V2}/a")["spec"] == {"host": "db", "port": "5432"}
    made = lab.ok("POST", V2, server("b", "v2", host="web", port="80"))
    assert (made["apiVersion"], made["spec"]) == ("example.com/v2", {"host": "web", "port": "80"})
    assert lab.ok("GET", f"{V1}/b")["spec"] == {"address": "web:80"}
    patched = lab.ok("PATCH", f"{V2}/a", {"spec": {"port": "1"}}, content_type=MERGE)
    assert patched["spec"] == {"host": "db", "port": "1"}
    listed = lab.ok("GET", V2)
    assert [item["spec"]["host"] for item in listed["items"]] == ["db", "web"] and listed["kind"] == "ServerList"
    lab.ok("DELETE", f"{V2}/a")
    assert [item["metadata"]["name"] for item in lab.ok("GET", V1)["items"]] == ["b"]


def test_watches_see_converted_objects_and_share_the_calls(lab: Lab, webhook: Webhook) -> None:
    lab.ok("POST", V1, server())
    watches = [lab.watch(V2), lab.watch(V2)]
    before = len(webhook.calls)
    lab.ok("POST", V1, server("b", address="web:80"))
    lab.ok("DELETE", f"{V1}/b")
    for watch in watches:
        assert watch.next()[1]["spec"]["host"] == "db"
        kinds = [watch.next() for _ in range(2)]
        assert [(kind, obj["apiVersion"], obj["spec"]["host"]) for kind, obj in kinds] == [
            ("ADDED", "example.com/v2", "web"), ("DELETED", "example.com/v2", "web"),
        ]
    assert len(webhook.calls) == before + 1
    cached = lab.ok("GET", V2, query={"resourceVersion": "0"})
    assert [item["spec"]["host"] for item in cached["items"]] == ["db"] and len(webhook.calls) == before + 1


def test_without_the_webhook_only_the_stored_version_works(lab: Lab, webhook: Webhook) -> None:
    lab.ok("POST", V1, server())
    watch = lab.watch(V2)
    assert watch.next()[0] == "ADDED"
    webhook.down = True
    assert lab.fails("GET", f"{V2}/a") == (
        500, "", 'conversion webhook for example.com/v1, Kind=Server failed: Post "https://hook.default.svc:443/convert'
        f'?timeout=30s": dial tcp {lab.ok("GET", f"{SERVICES}/hook")["spec"]["clusterIP"]}:443: connect: '
        "connection refused",
    )
    assert lab.ok("GET", f"{V1}/a")["spec"] == {"address": "db:5432"}
    lab.ok("POST", V1, server("b", address="web:80"))
    assert watch.ends()
    assert lab.fails("GET", V2, query={"resourceVersion": "0"})[0] == 429
    webhook.down = False
    lab.settle(5)
    assert len(lab.ok("GET", V2, query={"resourceVersion": "0"})["items"]) == 2


def test_only_labels_and_annotations_of_the_metadata_may_change(lab: Lab, webhook: Webhook) -> None:
    lab.ok("POST", V1, server())
    webhook.changed = {"labels": {"from": "v1"}, "finalizers": ["x.y/z"]}
    metadata = lab.ok("GET", f"{V2}/a")["metadata"]
    assert metadata["labels"] == {"from": "v1"} and "finalizers" not in metadata
    webhook.changed = {"name": "other"}
    assert lab.fails("GET", f"{V2}/a")[2] == (
        "conversion webhook for example.com/v1, Kind=Server returned invalid converted object at index 0: "
        "must have the same name: a != other"
    )
    webhook.changed = {"labels": {"from": "not valid!"}}
    assert "returned invalid metadata" in lab.fails("GET", f"{V2}/a")[2]


def test_a_definition_goes_although_its_webhook_is_gone(lab: Lab, webhook: Webhook) -> None:
    lab.ok("POST", V1, server())
    webhook.down = True
    lab.ok("DELETE", f"{DEFINITIONS}/servers.example.com")
    lab.settle(5)
    assert lab.call("GET", f"{DEFINITIONS}/servers.example.com").code == 404
