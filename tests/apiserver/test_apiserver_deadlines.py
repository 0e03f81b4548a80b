"""How long the server works on a request, with webhooks that never answer."""

from typing import Any

import pytest
from apiserver_lab import CONFIGMAPS, Lab, config_map, lab_with_webhook

from orrery.apiserver.extensions import remote
from orrery.apiserver.flow_control.level import PriorityLevel
from orrery.kernel import HOUR, SECOND, sleep

HANDLER = "Timeout: request did not complete within requested timeout - context deadline exceeded"
FILTER = "Timeout: request did not complete within the allotted timeout"
MERGE = "application/merge-patch+json"


@pytest.fixture(scope="module")
def prepared() -> Lab:
    """Each write of a ConfigMap waits 25 seconds for each of three webhooks, whose failures are ignored."""
    lab = lab_with_webhook()
    lab.ok("POST", CONFIGMAPS, config_map("old"))
    lab.ok("POST", "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations", {
        "metadata": {"name": "slow"},
        "webhooks": [{
            "name": f"{name}.example.com", "clientConfig": {"service": {"name": "hook", "namespace": "default"}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["*"], "resources": ["configmaps"]}],
            "sideEffects": "None", "admissionReviewVersions": ["v1"], "timeoutSeconds": 25, "failurePolicy": "Ignore",
        } for name in "abc"],
    })
    lab.settle()
    return lab


@pytest.fixture
def lab(prepared: Lab, monkeypatch: pytest.MonkeyPatch) -> Lab:
    async def never_answers(*_: object, **__: object) -> None:
        await sleep(HOUR)

    monkeypatch.setattr(remote.RemoteCaller, "fetch_in_cluster", never_answers)
    return prepared


@pytest.mark.parametrize(("method", "path", "body", "query", "seconds", "message"), [
    ("POST", CONFIGMAPS, config_map("new"), {}, 34, HANDLER),
    ("POST", CONFIGMAPS, config_map("new"), {"timeout": "5m"}, 34, HANDLER),
    ("POST", CONFIGMAPS, config_map("new"), {"timeout": "3s"}, 3, FILTER),
    ("PUT", f"{CONFIGMAPS}/old", config_map("old", {"a": "b"}), {}, 34, HANDLER),
    ("PATCH", f"{CONFIGMAPS}/old", {"data": {"a": "b"}}, {}, 34, HANDLER),
    ("DELETE", f"{CONFIGMAPS}/old", None, {}, 34, HANDLER),
    ("DELETE", CONFIGMAPS, None, {}, 60, FILTER),
])
def test_a_write_ends_at_its_deadline_and_changes_nothing(
    lab: Lab, method: str, path: str, body: Any, query: dict[str, str], seconds: int, message: str
) -> None:
    before, began_ns = lab.ok("GET", CONFIGMAPS)["items"], lab.kernel.now_ns
    kind = MERGE if method == "PATCH" else ""
    assert lab.fails(method, path, body, query=query, content_type=kind) == (504, "Timeout", message)
    assert (lab.kernel.now_ns - began_ns) / SECOND == pytest.approx(seconds, abs=0.1)
    lab.settle(80)
    assert lab.ok("GET", CONFIGMAPS)["items"] == before


def test_long_running_requests_ignore_the_timeout(lab: Lab) -> None:
    for text in ("1ns", "soon"):
        assert lab.watch(CONFIGMAPS, query={"timeout": text}).take(1) == [("ADDED", "old")]
        assert lab.fails("GET", "/api/v1/namespaces/default/pods/none/log", query={"timeout": text})[0] == 404


def test_a_request_waits_in_a_queue_for_a_quarter_of_its_time(monkeypatch: pytest.MonkeyPatch) -> None:
    lab = Lab(requests_in_flight=1)
    monkeypatch.setattr(PriorityLevel, "leave", lambda *_: None)  # seats stay taken
    monkeypatch.setattr("orrery.apiserver.flow_control.lending.lend", lambda *_: False)
    for query, seconds in (({"timeout": "8s"}, 2), ({}, 15)):
        for _ in range(50):
            began_ns = lab.kernel.now_ns
            code = lab.call("GET", CONFIGMAPS, query=query).code
            if code != 200:
                break
        assert code == 429 and (lab.kernel.now_ns - began_ns) / SECOND == pytest.approx(seconds, abs=0.1)
