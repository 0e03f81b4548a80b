"""The server over HTTP: the page, its API, the websocket, access checks, and errors for bad input."""

import asyncio
import http.client
import json
import socket
import ssl
import urllib.error
import urllib.request
from contextlib import AsyncExitStack
from typing import Any

import httpx
import pytest
import websockets
from live_server import LiveServer
from waiting import HANG_S, until

HELLO = json.dumps({"type": "hello", "run": None, "seq": None})


@pytest.mark.integration
def test_the_page_loads_and_cannot_be_framed(server: LiveServer) -> None:
    with urllib.request.urlopen(server.address) as response:
        text = response.read().decode()
        assert '<div id="app">' in text
        assert "frame-ancestors 'none'" in response.headers["content-security-policy"]


@pytest.mark.parametrize(
    ("query", "headers", "language", "theme"),
    [
        ("", {}, "en", ""),
        ("", {"accept-language": "ko-KR,ko;q=0.9,en;q=0.8"}, "ko", ""),
        ("", {"accept-language": "ko", "cookie": "orrery=en.light"}, "en", "light"),
        ("?lang=ko&theme=dark", {"cookie": "orrery=en.light"}, "ko", "dark"),
        ("?lang=xx", {"cookie": "orrery=<b>.<i>"}, "en", ""),
    ],
)
def test_the_page_is_served_in_the_selected_language_and_theme(
    server: LiveServer, query: str, headers: dict[str, str], language: str, theme: str
) -> None:
    with urllib.request.urlopen(urllib.request.Request(f"{server.address}/{query}", headers=headers)) as response:
        assert f'<html lang="{language}" data-theme="{theme}">' in response.read().decode()


@pytest.mark.parametrize(
    ("path", "body", "sentence"),
    [
        ("/api/fault", {"fault": "explode"}, "fault"),
        ("/api/fault", {"fault": "crash-process"}, "crash-process needs component"),
        ("/api/fault", {"fault": "crash-process", "component": "cp-9/etcd"}, "there is no component 'cp-9/etcd'"),
        ("/api/fault", {"fault": "cut-link", "host": "cp-1"}, "cut-link needs peer"),
        ("/api/fault", {"fault": "cut-link", "host": "cp-1", "peer": "moon"}, "there is no host 'moon'"),
        ("/api/control", {"action": "factor"}, "factor is missing"),
        ("/api/control", {"action": "factor", "factor": -1}, "factor"),
        ("/api/control", {"action": "fly"}, "action"),
        ("/api/apply", {"text": "a: [1"}, "line"),
        ("/api/apply", {"text": "kind: Pod"}, "document 1 has no apiVersion"),
        ("/api/apply", {"text": 5}, "text"),
        ("/api/apply", {"text": "x", "more": 1}, "more"),
        ("/api/scale", {"namespace": "default", "name": "web", "replicas": -1}, "replicas"),
        ("/api/delete", {"resource": "unicorns", "name": "x"}, "there is no resource 'unicorns'"),
        ("/api/scene", {"id": "nope"}, "there is no scene 'nope'"),
        ("/api/run", {"seed": -1}, "seed"),
        ("/api/raft/timing", {"heartbeat_ms": 0, "election_ms": 1000}, "heartbeat_ms"),
        ("/api/raft/timing", {"heartbeat_ms": 100}, "election_ms"),
        ("/api/raft/timing", {"heartbeat_ms": 100, "election_ms": 1000, "component": "cp-1/kubelet"}, "no etcd member"),
    ],
)
def test_bad_input_is_rejected_in_one_sentence_that_names_the_position(
    server: LiveServer, path: str, body: object, sentence: str
) -> None:
    status, answer = server.post(path, body)
    assert status == 422
    assert sentence in answer["error"]["message"] or sentence in answer["error"]["field"]
    assert "Traceback" not in json.dumps(answer) and "\n" not in answer["error"]["message"]


def test_metrics_are_returned_for_a_time_range_with_the_requested_number_of_points(server: LiveServer) -> None:
    server.advance(10)
    status, answer = server.get("/api/metrics?from_ns=0&points=10")
    assert status == 200 and 0 < len(answer["t_s"]) <= 12
    assert all(len(column) == len(answer["t_s"]) for column in answer["series"].values())
    assert answer["series"]["nodes/True"][-1] == 7, "three control planes and four workers"
    assert server.get("/api/metrics?from_ns=9000000000000&to_ns=9100000000000")[1]["t_s"] == []
    for query in ("points=5", "points=100000", "from_ns=-1", "from_ns=x"):
        assert server.get(f"/api/metrics?{query}")[0] == 422


@pytest.mark.integration
def test_a_flow_is_returned_as_a_sequence_that_can_be_continued_from_any_step(server: LiveServer) -> None:
    pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: told}\nspec: {containers: [{name: c, image: 'nginx:1.27'}]}\n"
    _, applied = server.post("/api/apply", {"text": pod})
    status, whole = server.get(f"/api/sequence/{applied['flow']}")
    assert status == 200 and whole["whole"] and whole["flow"]["title"] == "apply pods/told"
    middle = whole["steps"][3]["event"]
    _, rest = server.get(f"/api/sequence/{applied['flow']}?after={middle}")
    assert [step["event"] for step in rest["steps"]][: len(whole["steps"]) - 4] == [
        step["event"] for step in whole["steps"][4:]
    ]
    assert server.get("/api/sequence/1")[0] == 404


def test_missing_resources_give_a_404_with_a_message(server: LiveServer) -> None:
    for path in ("/api/event/999999999", "/api/flow/999999999", "/api/object?resource=pods&name=x", "/api/none"):
        status, answer = server.get(path)
        assert status == 404 and answer["error"]["message"]


def test_changes_are_accepted_only_from_our_own_page(server: LiveServer) -> None:
    status, answer = server.post("/api/control", {"action": "pause"}, origin="http://evil.example")
    assert status == 403 and answer["error"]["field"] == "Origin"
    status, _ = server.post("/api/control", {"action": "play"}, origin=server.address)
    assert status == 200


def test_requests_with_an_unknown_host_name_are_rejected(server: LiveServer) -> None:
    status, answer = server.get("/api/kubeconfig", host="evil.example")
    assert status == 421 and answer["error"]["field"] == "Host"


def test_a_request_that_is_too_large_is_rejected_without_reading_it(server: LiveServer) -> None:
    for length, code, word in (("2097152", 413, "larger"), (None, 411, "its length")):
        connection = http.client.HTTPConnection("127.0.0.1", server.port, timeout=HANG_S)
        connection.putrequest("POST", "/api/apply")
        connection.putheader("content-type", "application/json")
        if length is not None:
            connection.putheader("content-length", length)
        connection.endheaders()
        response = connection.getresponse()
        assert response.status == code and word in json.loads(response.read())["error"]["message"]
        connection.close()


def _url(server: LiveServer) -> str:
    return f"ws://127.0.0.1:{server.port}/ws"


@pytest.mark.integration
def test_the_websocket_sends_a_snapshot_then_batches_and_resumes_without_loss(
    server: LiveServer,
) -> None:
    async def watch() -> None:
        async with websockets.connect(_url(server), origin=server.address, max_size=None) as socket_:
            await socket_.send(HELLO)
            snapshot = json.loads(await socket_.recv())
            assert snapshot["type"] == "snapshot" and len(snapshot["records"]) > 40
            batches = [json.loads(await socket_.recv()) for _ in range(10)]
        assert [b["seq"] for b in batches] == list(range(snapshot["seq"] + 1, snapshot["seq"] + 11))
        server.advance(1)
        async with websockets.connect(_url(server), max_size=None) as socket_:
            await socket_.send(json.dumps({"type": "hello", "run": snapshot["run"]["id"], "seq": batches[4]["seq"]}))
            again = [json.loads(await socket_.recv()) for _ in range(5)]
        assert again == batches[5:], "missed batches are sent again unchanged"

    asyncio.run(watch())


@pytest.mark.integration
def test_three_hundred_viewers_get_the_same_batch(server: LiveServer) -> None:
    async def watch() -> set[str]:
        async with AsyncExitStack() as stack:
            viewers = []
            for _ in range(300):
                joining = websockets.connect(_url(server), max_size=None, max_queue=None, open_timeout=HANG_S)
                viewers.append(await stack.enter_async_context(joining))
                await viewers[-1].send(HELLO)
                await viewers[-1].recv()
            seq = server.move_clock(virtual_s=1)["seq"]
            return {await batch(viewer, seq) for viewer in viewers}

    async def batch(viewer: Any, seq: int) -> str:
        while json.loads(text := await viewer.recv()).get("seq", 0) < seq:
            pass
        return str(text)

    server.move_clock(held=True)
    try:
        (text,) = asyncio.run(watch())
    finally:
        server.move_clock(held=False)
    assert json.loads(text)["type"] == "batch"


def test_heartbeat_and_election_timeout_can_be_changed_while_etcd_runs(server: LiveServer) -> None:
    server.real_time()

    async def read_timing() -> Any:
        """The timing record that a newly opened page receives."""
        async with websockets.connect(_url(server), max_size=None) as socket_:
            await socket_.send(HELLO)
            snapshot = json.loads(await socket_.recv())
        return next(record for record in snapshot["records"] if record["type"] == "timing")

    def become(heartbeat_ms: int, election_ms: int) -> Any:
        status, answer = server.post("/api/raft/timing", {"heartbeat_ms": heartbeat_ms, "election_ms": election_ms})
        assert status == 200 and answer["flow"] > 0
        server.advance(5)
        record = asyncio.run(read_timing())
        assert {member["heartbeat_ns"] for member in record["members"]} == {heartbeat_ms * 1_000_000}
        return record

    bad = become(400, 1000)
    assert "election-below-5-heartbeats" in [problem["code"] for problem in bad["problems"]]
    assert {member["election_ns"] for member in bad["members"]} == {1_000_000_000}
    assert become(100, 1000)["problems"] == []


def test_the_websocket_accepts_only_our_page_and_requires_a_hello(server: LiveServer) -> None:
    async def knock() -> list[int]:
        codes = []
        try:
            async with websockets.connect(_url(server), origin="http://evil.example"):  # type: ignore[arg-type]
                codes.append(0)
        except websockets.exceptions.InvalidStatus as refused:
            codes.append(refused.response.status_code)
        async with websockets.connect(_url(server)) as socket_:
            await socket_.send("nonsense")
            try:
                await socket_.recv()
            except websockets.exceptions.ConnectionClosed as closed:
                codes.append(closed.rcvd.code if closed.rcvd else 0)
        return codes

    assert asyncio.run(knock()) == [403, 1003]


@pytest.mark.integration
def test_viewers_that_flood_stop_reading_or_disappear_do_no_harm(server: LiveServer) -> None:
    async def misbehave() -> None:
        async with websockets.connect(_url(server), max_size=None) as flood:
            await flood.send(HELLO)
            for _ in range(2_000):
                await flood.send("x" * 1_000)
        raw = socket.create_connection(("127.0.0.1", server.port))
        raw.sendall(b"GET /ws HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n")
        raw.close()
        stuck = [await websockets.connect(_url(server), max_size=None, max_queue=1) for _ in range(5)]
        for socket_ in stuck:
            await socket_.send(HELLO)
        server.advance(30)
        for socket_ in stuck:
            socket_.transport.abort()

    asyncio.run(misbehave())
    assert server.get("/healthz") == (200, {"status": "ok"})


def test_an_apply_returns_the_result_for_each_object(server: LiveServer) -> None:
    server.real_time(10)
    text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: told}\ndata: {a: '1'}\n"
    bad = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: Not_A_Name}\n---\napiVersion: x/v1\nkind: Unicorn\n" \
        "metadata: {name: u}\n"
    status, answer = server.post("/api/apply", {"text": text + bad})
    assert status == 200
    results = answer["results"]
    assert [r["verb"] for r in results] == ["created", "failed", "failed"]
    assert "metadata.name" in results[1]["message"] and 'no matches for kind "Unicorn"' in results[2]["message"]
    assert server.post("/api/apply", {"text": text})[1]["results"][0]["verb"] == "unchanged"
    changed = text.replace("'1'", "'2'")
    assert server.post("/api/apply", {"text": changed})[1]["results"][0]["verb"] == "configured"
    status, found = server.get("/api/object?resource=configmaps&namespace=default&name=told")
    assert found["object"]["data"] == {"a": "2"} and "data:" in found["text"]
    status, read_timing = server.get(f"/api/flow/{answer['flow']}")
    assert status == 200 and read_timing["flow"]["kind"] == "request" and len(read_timing["steps"]) > 5


def _kube(server: LiveServer, path: str, token: str | None) -> tuple[int, Any]:
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    headers = {"authorization": f"Bearer {token}"} if token else {}
    request = urllib.request.Request(f"https://127.0.0.1:{server.kube_port}{path}", headers=headers)
    try:
        with urllib.request.urlopen(request, context=context, timeout=HANG_S) as response:
            return response.status, response.read()
    except urllib.error.HTTPError as error:
        return error.code, json.loads(error.read())


def test_the_kubernetes_gateway_requires_the_kubeconfigs_credentials(server: LiveServer) -> None:
    code, status = _kube(server, "/api/v1/nodes", "wrong")
    assert code == 401 and (status["kind"], status["reason"]) == ("Status", "Unauthorized")


def test_anonymous_clients_may_do_what_the_cluster_allows_them(server: LiveServer) -> None:
    code, status = _kube(server, "/api/v1/nodes", None)
    assert code == 403 and status["message"].startswith('nodes is forbidden: User "system:anonymous" cannot list')
    assert _kube(server, "/livez", None) == (200, b"ok")


@pytest.mark.filterwarnings("ignore:ssl.TLSVersion:DeprecationWarning")
def test_the_kubernetes_port_accepts_only_current_tls(server: LiveServer) -> None:
    for version, accepted in ((ssl.TLSVersion.TLSv1_1, False), (ssl.TLSVersion.TLSv1_2, True)):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        context.set_ciphers("ALL:@SECLEVEL=0")  # this client would take anything
        context.minimum_version = context.maximum_version = version
        with socket.create_connection(("127.0.0.1", server.kube_port)) as plain:
            if accepted:
                with context.wrap_socket(plain) as secured:
                    assert "GCM" in secured.cipher()[0] or "POLY1305" in secured.cipher()[0]
            else:
                with pytest.raises(OSError):
                    context.wrap_socket(plain)


def test_a_websocket_with_wrong_credentials_is_refused(server: LiveServer) -> None:
    tls = ssl._create_unverified_context()
    connection = http.client.HTTPSConnection("127.0.0.1", server.kube_port, context=tls, timeout=HANG_S)
    connection.request("GET", "/api/v1/namespaces/default/pods/web/exec", headers={
        "Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
        "Sec-WebSocket-Key": f"{'A' * 22}==", "Authorization": "Bearer wrong",
    })
    assert connection.getresponse().status == 401
    connection.close()
    assert "ERROR" not in server.log.read_text()


@pytest.mark.integration
def test_a_client_waits_while_the_clock_is_paused_and_is_served_when_it_runs(server: LiveServer) -> None:
    import threading

    import yaml

    token = yaml.safe_load(server.kubeconfig.read_text())["users"][0]["user"]["token"]
    server.post("/api/control", {"action": "pause"})
    answers: list[tuple[int, Any]] = []
    asking = threading.Thread(target=lambda: answers.append(_kube(server, "/api/v1/namespaces", token)))
    asking.start()
    until(lambda: server.post("/api/control", {"action": "focus"})[1]["waiting_requests"] == 1)
    assert not answers
    server.post("/api/control", {"action": "play"})
    asking.join(HANG_S)
    assert answers[0][0] == 200


@pytest.mark.integration
def test_a_new_run_starts_with_a_new_cluster(server: LiveServer) -> None:
    status, run = server.post("/api/run", {"seed": 8})
    assert status == 200 and run["seed"] == 8
    assert server.get("/api/object?resource=nodes&name=worker-1")[0] == 200
    assert server.get("/api/object?resource=configmaps&namespace=default&name=told")[0] == 404


@pytest.mark.integration
def test_a_port_in_use_and_an_invalid_file_give_one_sentence_each(server: LiveServer) -> None:
    for arguments, sentence in (
        (("serve", "--port", str(server.port)), "is in use"),
        (("serve", "--port", "8", "--kube-port", "8"), "cannot share"),
        (("run", "--for", "1s", "--seed", "minus"), "is not a valid integer"),
        (("run", "--for", "1s", "--config", "/does/not/exist"), "cannot be read"),
        (("run", "--for", "never"), "is not a duration"),
        (("kubeconfig", "--port", "1"), "no Orrery server is responding"),
    ):
        result = server.cli(*arguments)
        assert result.returncode == 2 and sentence in result.stderr, (arguments, result.stderr)
        assert "Traceback" not in result.stderr and result.stderr.count("\n") == 1


def test_etcd_members_expose_their_metrics(server: LiveServer) -> None:
    with urllib.request.urlopen(f"{server.address}/api/etcd/cp-1/metrics", timeout=HANG_S) as answer:
        text = answer.read().decode()
    assert "etcd_server_has_leader 1\n" in text and "\netcd_mvcc_db_total_size_in_bytes " in text
    assert server.get("/api/etcd/nobody/metrics")[0] == 404


def wait_for_coredns(server: LiveServer) -> None:
    until(
        lambda: any(one.get("job") == "coredns" for one in server.get("/api/components")[1]),
        between=lambda: server.advance(1),
    )


@pytest.mark.integration
def test_prometheus_finds_the_metrics_of_every_component(server: LiveServer) -> None:
    wait_for_coredns(server)
    _, targets = server.get("/api/prometheus")
    paths = {(one["labels"]["job"], one["labels"]["instance"]): one["labels"]["__metrics_path__"] for one in targets}
    assert {one["targets"][0] for one in targets} == {server.address.removeprefix("http://")}
    for job, host, sample in (
        ("kube-apiserver", "cp-1", 'apiserver_request_total{code="200",component="apiserver",dry_run="",group="",'),
        ("kube-scheduler", "cp-1", 'scheduler_pending_pods{queue="active"} '),
        ("kube-controller-manager", "cp-1", 'leader_election_master_status{name="kube-controller-manager"} '),
        ("kubelet", "worker-1", 'kubelet_runtime_operations_total{operation_type="list_podsandbox"} 1'),
        ("kube-proxy", "worker-1", "kubeproxy_sync_proxy_rules_duration_seconds_count{"),
        ("etcd", "cp-1", "etcd_server_has_leader 1"),
    ):
        with urllib.request.urlopen(f"{server.address}{paths[job, host]}", timeout=HANG_S) as answer:
            assert answer.headers["content-type"].startswith("text/plain; version=0.0.4")
            assert f"\n{sample}" in answer.read().decode(), job
    labels = next(one["labels"] for one in targets if one["labels"]["job"] == "cadvisor")
    containers = f"{server.address}{labels['__metrics_path__']}?page={labels['__param_page']}"
    with urllib.request.urlopen(containers, timeout=HANG_S) as answer:
        samples = [line for line in answer.read().decode().splitlines() if line.startswith("container_memory_working")]
    assert samples and all(len(line.rpartition("}")[2].split()) == 1 for line in samples), "without simulated times"
    assert server.get("/api/components/cp-1/nothing/metrics")[0] == 404
    dns = next(path for (job, _), path in paths.items() if job == "coredns")
    with urllib.request.urlopen(f"{server.address}{dns}", timeout=HANG_S) as answer:
        assert "\ncoredns_build_info{" in answer.read().decode()


@pytest.mark.integration
def test_one_page_has_the_metrics_of_all_components(server: LiveServer) -> None:
    wait_for_coredns(server)
    with urllib.request.urlopen(f"{server.address}/metrics", timeout=HANG_S) as answer:
        lines = answer.read().decode().splitlines()
    series = [line.rpartition(" ")[0] for line in lines if not line.startswith("# HELP")]
    assert len(series) == len({*series}), "Prometheus refuses a family or a series that comes twice"
    assert 'etcd_server_has_leader{instance="cp-1",job="etcd"} 1' in lines
    assert any(line.startswith("coredns_panics_total{") and 'job="coredns",pod="coredns-' in line for line in lines)


def test_the_pages_code_is_sent_compressed(server: LiveServer) -> None:
    page = httpx.get(server.address, trust_env=False).text
    script = page.partition('type="module" src="')[2].partition('"')[0] or "./static/theme.js"
    packed, plain = (
        httpx.get(httpx.URL(server.address).join(script), headers={"accept-encoding": name}, trust_env=False)
        for name in ("gzip", "identity")
    )
    assert packed.headers["content-encoding"] == "gzip" and packed.content == plain.content
