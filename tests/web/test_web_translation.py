"""Times are translated for real clients, whether the cluster's clock was paused, slow or fast."""

import asyncio
import json
from collections.abc import MutableMapping
from datetime import UTC, datetime
from typing import Any

import pytest
from chart_certificates import certificate
from local_run import branch_of

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.machinery.resources import PODCERTIFICATEREQUESTS
from orrery.machinery.time import format_micro_time, format_time, parse_time
from orrery.run.simulation import Simulation
from orrery.runner.clients import wall_time
from orrery.runner.clients.client_times import Translator
from orrery.runner.clients.kubernetes_requests import KubernetesRequests
from orrery.runner.process.live_run import LiveRun
from orrery.server.web.gateway import Gateway

HOUR_S = 3600
JSON = "application/json"


class Cluster:
    """A cluster and a client with independent clocks."""

    def __init__(self) -> None:
        self.live_run = LiveRun(7, default_config(), epoch_s=1_767_225_600)
        self.client_s = 1_900_000_000.0
        self._requests = KubernetesRequests(self.live_run, lambda: self.client_s)

    def ask(
        self, method: str, path: str, body: Any = None, *, kind: str = JSON, accept: str = JSON, user: str = "",
    ) -> Any:
        """The response to a client: a document, or text."""
        path, _, query = path.partition("?")
        data = body if isinstance(body, bytes) else b"" if body is None else json.dumps(body).encode()
        headers = {"authorization": "Bearer secret", "content-type": kind, "accept": accept, "Impersonate-User": user}
        scope = {
            "type": "http", "method": method, "path": path, "query_string": query.encode(),
            "headers": [(key.encode(), value.encode()) for key, value in headers.items()],
        }
        answer = asyncio.run(self._ask(scope, data)).decode()
        return json.loads(answer) if answer.startswith("{") else answer

    async def _ask(self, scope: MutableMapping[str, Any], body: bytes) -> bytes:
        parts: list[bytes] = []
        questions = iter([{"type": "http.request", "body": body}])

        async def receive() -> MutableMapping[str, Any]:
            return next(questions, None) or await asyncio.Event().wait()  # type: ignore[return-value]

        async def send(message: MutableMapping[str, Any]) -> None:
            parts.append(message.get("body", b""))

        branch = branch_of({"kubernetes": self._requests.serve}, asyncio.get_running_loop())
        asking = asyncio.ensure_future(Gateway(lambda _: branch, "secret")(scope, receive, send))
        while not asking.done():
            self.live_run.play(0.01)
            await asyncio.sleep(0)
        return b"".join(parts)

    def age_s(self, timestamp: str) -> float:
        """The age that `kubectl describe` computes from the client's clock."""
        return self.client_s - parse_time(timestamp) / SECOND

    def stored(self, path: str) -> Any:
        """An object as it is stored in the cluster."""
        plural, name = path.split("/")[-2:]
        return next(
            each.document for each in self.live_run.projections.objects.by_key.values()
            if (each.resource.plural, each.name) == (plural, name)
        )


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    return Cluster()


NODES = "/api/v1/nodes"
EVENTS = "/api/v1/namespaces/default/events"
LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
MAPS = "/api/v1/namespaces/default/configmaps"


@pytest.mark.integration
def test_ages_are_correct_whether_the_clusters_clock_was_paused_or_fast(cluster: Cluster) -> None:
    for passed_s, client_s in ((0.0, 0.0), (0.0, 2 * HOUR_S), (HOUR_S / 60, 0.0), (1.0, 1.0)):
        cluster.client_s += client_s
        cluster.live_run.kernel.run_for(round(passed_s * SECOND))
        kernel = cluster.live_run.kernel
        node = cluster.ask("GET", f"{NODES}/worker-1")
        true_s = kernel.epoch_s + kernel.now_ns / SECOND - parse_time(
            cluster.stored("nodes/worker-1")["metadata"]["creationTimestamp"]
        ) / SECOND
        assert true_s - 0.1 <= cluster.age_s(node["metadata"]["creationTimestamp"]) <= true_s + wall_time.STALE_S + 1
        for condition in node["status"]["conditions"]:
            assert cluster.age_s(condition["lastHeartbeatTime"]) >= 0


def test_lists_tables_and_their_objects_are_translated_in_the_same_way(cluster: Cluster) -> None:
    created = cluster.ask("GET", f"{NODES}/worker-1")["metadata"]["creationTimestamp"]
    listed = cluster.ask("GET", NODES)["items"]
    assert created in [item["metadata"]["creationTimestamp"] for item in listed]
    table = cluster.ask("GET", f"{NODES}/worker-1", accept="application/json;as=Table;v=v1;g=meta.k8s.io")
    assert table["kind"] == "Table" and table["rows"][0]["object"]["metadata"]["creationTimestamp"] == created


def test_an_object_can_be_written_back_later_without_changing_it(cluster: Cluster) -> None:
    path = f"{NODES}/worker-2"
    patch = {"spec": {"taints": [{"key": "a", "effect": "PreferNoSchedule", "timeAdded": _text(cluster.client_s)}]}}
    tainted = cluster.ask("PATCH", path, patch, kind="application/merge-patch+json")
    assert tainted["spec"]["taints"][0]["timeAdded"] == _text(cluster.client_s)
    before = cluster.stored("nodes/worker-2")["spec"]
    cluster.client_s += HOUR_S  # the cluster's clock is slow, or was paused
    again = cluster.ask("PUT", path, {**tainted, "metadata": {**tainted["metadata"], "resourceVersion": ""}})
    assert again["kind"] == "Node", again
    assert cluster.stored("nodes/worker-2")["spec"] == before


def test_a_client_reads_back_its_own_lease_times_unchanged(cluster: Cluster) -> None:
    written = format_micro_time(int(cluster.client_s * SECOND) + 123_456_000)
    spec = {"holderIdentity": "me", "leaseDurationSeconds": 15, "renewTime": written, "acquireTime": written}
    lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "mine"}, "spec": spec}
    assert cluster.ask("POST", LEASES, lease)["spec"] == spec
    cluster.client_s += HOUR_S
    for found in (cluster.ask("GET", f"{LEASES}/mine"), cluster.ask("GET", LEASES)["items"][0]):
        assert found["spec"] == spec, "clients waiting for this lease must see that it is no longer renewed"
    node = cluster.ask("GET", "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/worker-1")
    assert 0 <= cluster.age_s(node["spec"]["renewTime"]) < 20


def test_an_event_created_by_a_client_gets_the_clusters_current_time(cluster: Cluster) -> None:
    now = _text(cluster.client_s)
    event = {
        "apiVersion": "v1", "kind": "Event", "metadata": {"name": "news", "namespace": "default"}, "type": "Normal",
        "involvedObject": {"kind": "Node", "name": "worker-1", "namespace": "default"}, "reason": "Told",
        "message": f"at {now}", "firstTimestamp": now, "lastTimestamp": now,
    }
    assert cluster.ask("POST", EVENTS, event)["lastTimestamp"] == now
    kernel, stored = cluster.live_run.kernel, cluster.stored("events/news")
    assert stored["message"] == f"at {now}", "a time inside a message is not translated"
    assert abs(parse_time(stored["lastTimestamp"]) / SECOND - kernel.epoch_s - kernel.now_ns / SECOND) < 5
    operations = [{"op": "replace", "path": "/lastTimestamp", "value": now}]
    told = cluster.ask("PATCH", f"{EVENTS}/news", operations, kind="application/json-patch+json")
    assert told["lastTimestamp"] == now


def test_times_inside_text_are_never_translated(cluster: Cluster) -> None:
    time = _text(cluster.client_s)
    data = {"creationTimestamp": time, "text": f"restartedAt: {time}"}
    annotations = {"kubectl.kubernetes.io/restartedAt": time}
    document = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "times", "annotations": annotations}}
    made = cluster.ask("POST", MAPS, {**document, "data": data})
    assert (made["data"], made["metadata"]["annotations"]) == (data, annotations)
    assert cluster.stored("configmaps/times")["data"] == data


def test_a_container_that_never_started_keeps_the_year_1970() -> None:
    ended = {"startedAt": "1970-01-01T00:00:00Z", "finishedAt": "2026-01-01T00:00:00Z"}
    status = {"containerStatuses": [{"state": {"terminated": ended}}]}
    moved = wall_time.answer({"apiVersion": "v1", "kind": "Pod", "status": status}, 60)
    assert moved["status"]["containerStatuses"][0]["state"]["terminated"] == {
        **ended, "finishedAt": "2026-01-01T00:01:00Z"
    }


def test_log_requests_and_timestamps_use_the_clients_clock(cluster: Cluster) -> None:
    translator = Translator(cluster.live_run, lambda: cluster.client_s)
    since = {"sinceTime": _text(cluster.client_s - 90), "timestamps": "true"}
    asked = translator.question("GET", "/api/v1/namespaces/default/pods/a/log", since, {}, b"")
    assert asked.query == {"sinceSeconds": "90", "timestamps": "true"}
    kernel = cluster.live_run.kernel
    now_ns = kernel.epoch_s * SECOND + kernel.now_ns
    line = f"{format_time(now_ns)[:-1]}.123456789Z said at {format_time(now_ns)}\n"
    stamp, _, rest = str(translator.answer(line, stamped=True)).partition(" ")
    assert 0 <= cluster.age_s(stamp) < 5 and stamp.endswith(".123456789Z")
    assert rest == f"said at {format_time(now_ns)}\n"
    assert translator.answer(line, stamped=False) == line


def test_an_impersonated_user_has_only_that_users_permissions(cluster: Cluster) -> None:
    review = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
    for user in ("jane", "system:serviceaccount:default:robot"):
        refused = cluster.ask("GET", "/api/v1/namespaces/default/pods", user=user)
        assert refused["code"] == 403 and f'User "{user}" cannot list resource "pods"' in refused["message"]
        told = cluster.ask("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", review, user=user)
        assert told["status"]["userInfo"]["username"] == user
    assert told["status"]["userInfo"]["groups"] == [
        "system:serviceaccounts", "system:serviceaccounts:default", "system:authenticated",
    ]


def test_exec_attach_and_port_forward_need_a_websocket(cluster: Cluster) -> None:
    for way in ("exec?command=date", "attach", "portforward"):
        pod = "/api/v1/namespaces/kube-system/pods/etcd-cp-1"
        assert cluster.ask("POST", f"{pod}/{way}")["message"] == "Upgrade request required"
        assert cluster.ask("POST", f"{pod}x/{way}")["message"] == 'pods "etcd-cp-1x" not found'


@pytest.mark.parametrize("body", [
    b"[]", b"7", b'"2026-01-01T00:00:00Z"', b"[" * 500 + b"]" * 500, b"a: 2026-01-01T00:00:00Z",
    b'{"metadata": "2026-01-01T00:00:00Z"}', b'{"metadata": {"uid": ["2026-01-01T00:00:00Z"]}}',
])
def test_an_invalid_body_is_rejected_by_the_api_server(cluster: Cluster, body: bytes) -> None:
    assert cluster.ask("POST", MAPS, body)["code"] in (400, 422)


@pytest.mark.integration
def test_a_webhooks_certificate_that_was_just_made_outside_is_valid(cluster: Cluster) -> None:
    cluster.client_s += 30
    now = datetime.fromtimestamp(int(cluster.client_s), UTC)
    data = {"tls.crt": certificate("shop-ca", "hook.default.svc", begin=now), "tls.key": ""}
    cluster.ask("POST", "/api/v1/namespaces/default/secrets", {"metadata": {"name": "hook"}, "data": data})
    container = {
        "name": "hook", "image": "orrery/admission-webhook", "args": ["--label=checked=yes"],
        "volumeMounts": [{"name": "tls", "mountPath": "/tls"}],
    }
    spec = {"containers": [container], "volumes": [{"name": "tls", "secret": {"secretName": "hook"}}]}
    named = {"name": "hook", "labels": {"app": "hook"}}
    cluster.ask("POST", "/api/v1/namespaces/default/pods", {"metadata": named, "spec": spec})
    service = {"selector": {"app": "hook"}, "ports": [{"port": 443, "targetPort": 8443}]}
    cluster.ask("POST", "/api/v1/namespaces/default/services", {"metadata": named, "spec": service})
    hooks = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations"
    cluster.ask("POST", hooks, {"metadata": named, "webhooks": [{
        "name": "hook.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"],
        "clientConfig": {
            "service": {"name": "hook", "namespace": "default"}, "caBundle": certificate("shop-ca", begin=now),
        },
        "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}],
    }]})
    cluster.live_run.kernel.run_for(15 * SECOND)
    made = cluster.ask("POST", MAPS, {"metadata": {"name": "checked"}})
    cluster.ask("DELETE", f"{hooks}/hook")
    assert made["metadata"].get("labels") == {"checked": "yes"}, made


def test_the_dates_that_a_signer_copies_from_its_certificate_are_not_shifted() -> None:
    before, after = "2026-01-01T00:00:00Z", "2026-01-01T00:00:30Z"
    dates = dict.fromkeys(("notBefore", "notAfter", "beginRefreshAt"), before)
    within = wall_time.fields(PODCERTIFICATEREQUESTS.api_version, PODCERTIFICATEREQUESTS.kind, "default")
    moved = wall_time.moved({"status": {**dates, "conditions": [{"lastTransitionTime": before}]}}, within, 30)
    assert moved == {"status": {**dates, "conditions": [{"lastTransitionTime": after}]}}


@pytest.mark.integration
def test_a_run_with_real_clients_can_be_replayed_exactly(cluster: Cluster) -> None:
    kernel = cluster.live_run.kernel
    again = Simulation(7, default_config(), epoch_s=kernel.epoch_s)
    again.kernel.inbox.replay(kernel.inbox.inputs, until_ns=kernel.now_ns)
    assert again.kernel.trace.digest() == kernel.trace.digest()


def _text(unix_s: float) -> str:
    return f"{datetime.fromtimestamp(int(unix_s), UTC):%Y-%m-%dT%H:%M:%S}Z"


def test_the_deprecated_path_of_a_watch_opens_a_stream(cluster: Cluster) -> None:
    event = cluster.ask("GET", "/api/v1/watch/namespaces/default?timeoutSeconds=1")
    assert (event["type"], event["object"]["metadata"]["name"]) == ("ADDED", "default")
