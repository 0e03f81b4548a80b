"""A real Prometheus scrapes the server in both ways that the manual describes."""

import json
import subprocess
import urllib.request
from collections.abc import Callable, Iterator
from urllib.parse import urlencode

import pytest
from live_server import LiveServer
from waiting import HANG_S, until

from orrery.bench.ports import free_port

pytestmark = [pytest.mark.integration, pytest.mark.clients, pytest.mark.needs("prometheus", "promtool")]
JOBS = {
    "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "cadvisor", "kube-proxy",
    "coredns",
}
# The linter dislikes these names of the real components, too.
ODD_NAMES = {
    "etcd_debugging_mvcc_watcher_total", "etcd_disk_wal_write_bytes_total", "etcd_server_learner_promote_successes",
    "etcd_server_proposals_applied_total", "etcd_server_proposals_committed_total",
    "kubelet_certificate_manager_client_expiration_renew_errors", "kubeproxy_sync_proxy_rules_iptables_total",
    "kubeproxy_sync_proxy_rules_no_local_endpoints_total",
}
Query = Callable[[str], dict[str, float]]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveServer]:
    """One control plane and one worker."""
    folder = tmp_path_factory.mktemp("server")
    (folder / "cluster.yaml").write_text("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1}")
    live = LiveServer(folder, "--no-data", "--config", str(folder / "cluster.yaml"))
    yield live
    live.close()


@pytest.fixture(scope="module")
def query(server: LiveServer, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Query]:
    """Evaluates an expression as soon as it has a result, and gives its values by the label `job`."""
    server.real_time(20)
    until(lambda: any(one.get("job") == "coredns" for one in server.get("/api/components")[1]), "CoreDNS runs")
    server.real_time()
    folder, address = tmp_path_factory.mktemp("prometheus"), f"127.0.0.1:{free_port()}"
    jobs = [
        {"job_name": "each", "http_sd_configs": [{"url": f"{server.address}/api/prometheus"}],
         "relabel_configs": [{"target_label": "way", "replacement": "each"}]},
        {"job_name": "all", "honor_labels": True,
         "static_configs": [{"targets": [f"127.0.0.1:{server.port}"], "labels": {"way": "all"}}]},
    ]
    (folder / "config").write_text(json.dumps({"global": {"scrape_interval": "2s"}, "scrape_configs": jobs}))
    with (folder / "log").open("wb") as log:
        process = subprocess.Popen(
            ["prometheus", "--config.file=config", "--storage.tsdb.path=data", f"--web.listen-address={address}"],
            cwd=folder, stdout=log, stderr=subprocess.STDOUT,
        )

    def evaluate(expression: str) -> dict[str, float]:
        found: dict[str, float] = {}

        def ask() -> object:
            assert process.poll() is None, (folder / "log").read_text()
            url = f"http://{address}/api/v1/query?{urlencode({'query': expression})}"
            try:
                with urllib.request.urlopen(url, timeout=HANG_S) as answer:
                    series = json.load(answer)["data"]["result"]
            except OSError:  # it is still starting
                return False
            found.update((one["metric"].get("job", ""), float(one["value"][1])) for one in series)
            return found

        until(ask, expression)
        return found

    yield evaluate
    process.kill()
    process.wait()


def test_every_target_is_scraped(query: Query) -> None:
    query('count(up{way="each"} == 1) == count(up{way="each"})')
    query(f'count(count by (job) (up{{way="each",job=~"{"|".join(JOBS)}"}} == 1)) == {len(JOBS)}')


@pytest.mark.parametrize("way", ["each", "all"])
def test_the_usual_queries_have_answers(query: Query, way: str) -> None:
    of = f'way="{way}"'
    assert query(f"sum by (job) (etcd_server_is_leader{{{of}}}) > 0") == {"etcd": 1}
    assert set(query(f"count by (job) (kubelet_running_pods{{{of}}}) == 2")) == {"kubelet"}
    query(f"sum(leader_election_master_status{{{of}}}) == 2")
    query(f'sum(rate(apiserver_request_total{{{of},code="200"}}[1m])) > 0')
    slow = f'histogram_quantile(0.9, sum by (le) (apiserver_request_duration_seconds_bucket{{{of},verb="PUT"}}))'
    assert 0 < query(slow)[""] < 1
    query(f'container_memory_working_set_bytes{{{of},container="kube-apiserver"}} > 1e8')


@pytest.mark.usefixtures("query")
def test_promtool_accepts_every_page(server: LiveServer) -> None:
    paths = {
        labels["job"]: f"{labels['__metrics_path__']}?page={labels.get('__param_page', '')}"
        for one in server.get("/api/prometheus")[1] for labels in [one["labels"]]
    }
    assert set(paths) == JOBS
    for path in ("/metrics", *paths.values()):
        with urllib.request.urlopen(f"{server.address}{path}", timeout=HANG_S) as answer:
            page = answer.read()
        done = subprocess.run(["promtool", "check", "metrics"], input=page, capture_output=True, check=False)
        remarks = (done.stdout + done.stderr).decode().splitlines()
        assert page and done.returncode in (0, 3), remarks  # 3: it has only remarks about style
        assert [line for line in remarks if line.partition(" ")[0] not in ODD_NAMES] == [], path
