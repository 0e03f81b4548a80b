"""What the API client sends, how it reads answers, and what it counts."""

from typing import Any

import pytest
from scripted_server import ScriptedServer, status

from orrery.client.api import JSON, failure
from orrery.client.metrics import component_metrics
from orrery.client.process_usage import PROCESSES, process_cpu_ns, process_memory_bytes
from orrery.kernel import SECOND, DeadlineExceeded, MessageSent, RpcFailure
from orrery.machinery.resources import PODS
from orrery.machinery.wire import ApiResponse, StatusError

POD = {"metadata": {"name": "web", "namespace": "shop", "uid": "u1"}}
ALL, WEB = "/api/v1/namespaces/shop/pods", "/api/v1/namespaces/shop/pods/web"
OPTIONS = {"kind": "DeleteOptions", "apiVersion": "v1"}
EVICTION = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "web", "namespace": "shop"}}
CALLS: list[tuple[Any, ...]] = [
    (lambda api: api.get(PODS, "web", "shop"), "GET", WEB, {}, None),
    (lambda api: api.list(PODS, "shop", label_selector="a=b"), "GET", ALL, {"labelSelector": "a=b"}, None),
    (lambda api: api.create(PODS, POD, query={"dryRun": "All"}), "POST", ALL, {"dryRun": "All"}, POD),
    (lambda api: api.create(PODS, POD, "other"), "POST", "/api/v1/namespaces/other/pods", {}, POD),
    (lambda api: api.update(PODS, POD, "status"), "PUT", f"{WEB}/status", {}, POD),
    (lambda api: api.patch(PODS, "web", {"a": 1}, "shop"), "PATCH", WEB, {}, {"a": 1}),
    (lambda api: api.delete(PODS, "web", "shop"), "DELETE", WEB, {}, OPTIONS),
    (
        lambda api: api.delete(PODS, "web", "shop", grace_period_s=0, uid="u", resource_version="7", propagation="X"),
        "DELETE", WEB, {},
        {
            **OPTIONS, "gracePeriodSeconds": 0, "preconditions": {"uid": "u", "resourceVersion": "7"},
            "propagationPolicy": "X",
        },
    ),
    (lambda api: api.delete_collection(PODS, "shop"), "DELETE", ALL, {}, {"propagationPolicy": "Background"}),
    (lambda api: api.evict(POD), "POST", f"{WEB}/eviction", {}, EVICTION),
    (
        lambda api: api.evict(POD, grace_period_s=0), "POST", f"{WEB}/eviction", {},
        {**EVICTION, "deleteOptions": {"gracePeriodSeconds": 0}},
    ),
    (
        lambda api: api.watch(PODS, "shop", resource_version="7"), "GET", ALL,
        {"watch": "true", "resourceVersion": "7", "allowWatchBookmarks": "true"}, None,
    ),
    (lambda api: api.ask("GET", "/version"), "GET", "/version", {}, None),
    (lambda api: api.send("GET", "/version"), "GET", "/version", {}, None),
    (lambda api: api.request(api.prepare("GET", "/version")), "GET", "/version", {}, None),
]


@pytest.mark.parametrize(("call", "method", "path", "query", "body"), CALLS)
def test_each_call_sends_its_request_visibly(call: Any, method: str, path: str, query: object, body: object) -> None:
    lab = ScriptedServer()
    lab.run(call(lab.api))
    (sent,) = lab.requests
    assert (sent.method, sent.path, sent.query, sent.body, sent.quiet) == (method, path, query, body, False)
    assert f"{'WATCH' if 'watch' in sent.query else method} {path}" in [each.kind for each in lab.of(MessageSent)]


@pytest.mark.parametrize("accept", [JSON, "a/b", "text/plain"])
@pytest.mark.parametrize("content_type", [JSON, "a/b", "text/plain"])
@pytest.mark.parametrize("body", [None, {}])
def test_a_content_type_is_only_sent_with_a_body(accept: str, content_type: str, body: object) -> None:
    api = ScriptedServer(user_agent="me", headers={"x": "y"}).api
    wanted = {"user-agent": "me", "x": "y", "accept": accept} | ({} if body is None else {"content-type": content_type})
    assert api.prepare("POST", "/", body=body, accept=accept, content_type=content_type).headers == wanted


@pytest.mark.parametrize("code", [403, 405])
def test_only_a_missing_object_is_not_found(code: int) -> None:
    lab = ScriptedServer(lambda request: status(404 if request.path == WEB else code))
    assert lab.run(lab.api.find(PODS, "web", "shop")) is None
    for call in (lab.api.find(PODS, "other", "shop"), lab.api.watch(PODS, resource_version="1")):
        with pytest.raises(StatusError, match="refused"):
            lab.run(call)


@pytest.mark.parametrize("body", ["broken", {"kind": "Pod"}, {"kind": "Table"}])
def test_a_failure_without_a_status_gets_one(body: object) -> None:
    error = failure(ApiResponse(502, body))
    assert (error.code, error.reason, error.message) == (502, "Unknown", str(body))


@pytest.mark.parametrize(
    ("code", "headers", "tries"), [(429, True, 10), (429, False, 1), (503, True, 1), (428, True, 1)]
)
def test_only_a_429_with_a_time_is_repeated_and_only_ten_times(code: int, headers: bool, tries: int) -> None:
    lab = ScriptedServer(lambda request: ApiResponse(code, "", {"Retry-After": "2"} if headers else {}))
    assert lab.run(lab.api.send("GET", "/")).code == code
    assert lab.pauses_s() == [2] * (tries - 1)
    assert lab.api.answered == {(str(code), "GET"): tries}


def test_requests_and_watches_give_up_after_32_seconds() -> None:
    lab = ScriptedServer(lambda request: None)
    for call in (lab.api.get(PODS, "web", "shop"), lab.api.watch(PODS, resource_version="1")):
        begun_ns = lab.kernel.now_ns
        with pytest.raises(DeadlineExceeded):
            lab.run(call)
        assert round((lab.kernel.now_ns - begun_ns) / SECOND) == 32


@pytest.mark.parametrize(
    ("code", "name"), [("TLS handshake failed", "Untrusted"), ("A", "RpcFailure"), ("Z", "RpcFailure")]
)
def test_a_rejected_certificate_is_told_apart_from_other_failures(code: str, name: str) -> None:
    def fail(request: object) -> None:
        raise RpcFailure(code, "why")

    lab = ScriptedServer(fail)
    for call in (lab.api.get(PODS, "web", "shop"), lab.api.watch(PODS, resource_version="1")):
        with pytest.raises(Exception, match="why") as caught:
            lab.run(call)
        assert type(caught.value).__name__ == name


def test_each_warning_is_reported_once() -> None:
    warnings: list[str] = []
    headers = [{"Warning": r'299 - "a \"b\"", 299 - "c\\d"'}, {}, {"Warning": r'299 - "c\\d", 299 - "e"'}]
    lab = ScriptedServer(lambda request: ApiResponse(200, {}, headers.pop(0)), on_warning=warnings.append)
    for _ in range(3):
        lab.run(lab.api.ask("GET", "/"))
    assert warnings == ['a "b"', "c\\d", "e"]


def test_a_service_account_has_its_own_identity() -> None:
    api = ScriptedServer().api
    api.certificate = "of the component"
    request = api.as_service_account("shop", "robot").prepare("GET", "/")
    assert (request.user, request.certificate) == ("system:serviceaccount:shop:robot", "")
    assert request.groups == ("system:serviceaccounts", "system:serviceaccounts:shop") and api.user == "tester"


def test_the_metrics_show_the_process_its_requests_and_its_leases() -> None:
    lab = ScriptedServer()
    metrics = component_metrics(lab.process, lab.api, lambda: {"mine": True, "other": False}, "v1.37.0")
    lab.wait(9)
    lab.run(lab.api.ask("GET", "/"))
    values = dict(line.rsplit(" ", 1) for line in metrics.text().splitlines() if not line.startswith("#"))
    assert values['rest_client_requests_total{code="200",host="server:6443",method="GET"}'] == "1"
    assert 0 < float(values['rest_client_request_duration_seconds_sum{host="server:6443",verb="GET"}']) < 0.1
    bounds = " ".join(name.split('"')[-2] for name in values if "_bucket" in name)
    assert bounds == "0.005 0.025 0.1 0.25 0.5 1 2 4 8 15 30 60 +Inf"  # as in client-go
    assert [values[f'leader_election_master_status{{name="{name}"}}'] for name in ("mine", "other")] == ["1", "0"]
    assert [value for name, value in values.items() if 'git_version="v1.37.0"' in name] == ["1"]
    assert float(values["process_start_time_seconds"]) == lab.kernel.epoch_s + 1
    millicores, mebibytes = PROCESSES["kube-scheduler"]
    assert float(values["process_cpu_seconds_total"]) == pytest.approx(millicores / 100, rel=0.01)
    assert int(values["process_resident_memory_bytes"]) == mebibytes * 2**20
    plain = component_metrics(lab.process, lab.api).text()
    assert "leader_election" not in plain and "build_info" not in plain


def test_only_known_processes_that_run_use_resources() -> None:
    lab = ScriptedServer()
    host = lab.process.host
    lab.process.restart()
    lab.wait(20)
    running_ns = lab.kernel.now_ns - lab.process.started_ns
    assert process_cpu_ns(host, "kube-scheduler") == running_ns * PROCESSES["kube-scheduler"][0] // 1000 > 0
    host.add_process("other", lambda process: process.event().wait())
    lab.process.crash()
    lab.wait(1)
    assert [process_cpu_ns(host, name) for name in ("kube-scheduler", "etcd", "other")] == [0, 0, 0]
    assert process_memory_bytes("other") == 0
