"""Alerts and rules of kubernetes-mixin find their series: those that need kube-state-metrics or node-exporter aside."""

import re

import pytest
from terminal_client import fresh

pytestmark = pytest.mark.integration

SERIES = {
    "kube-apiserver": (
        "aggregator_unavailable_apiservice", "apiserver_client_certificate_expiration_seconds_bucket",
        "apiserver_request_duration_seconds_bucket", "apiserver_request_sli_duration_seconds_bucket",
        "apiserver_request_total", "kubernetes_build_info", "process_cpu_seconds_total",
        "process_resident_memory_bytes",
    ),
    "kube-controller-manager": (
        "kubernetes_build_info", "process_cpu_seconds_total", "rest_client_request_duration_seconds_bucket",
        "rest_client_requests_total", "workqueue_adds_total", "workqueue_depth",
        "workqueue_queue_duration_seconds_bucket",
    ),
    "kube-scheduler": (
        "kubernetes_build_info", "process_resident_memory_bytes", "rest_client_requests_total",
        "scheduler_pod_scheduling_sli_duration_seconds_bucket",
        "scheduler_scheduling_algorithm_duration_seconds_bucket",
        "scheduler_scheduling_attempt_duration_seconds_bucket",
    ),
    "kube-proxy": (
        "kubeproxy_network_programming_duration_seconds_bucket", "kubeproxy_sync_proxy_rules_duration_seconds_bucket",
        "kubernetes_build_info", "rest_client_requests_total",
    ),
    "kubelet": (
        "kubelet_certificate_manager_client_expiration_renew_errors", "kubelet_certificate_manager_client_ttl_seconds",
        "kubelet_node_name", "kubelet_pleg_relist_duration_seconds_bucket",
        "kubelet_pod_worker_duration_seconds_bucket",
        "kubelet_running_containers", "kubelet_running_pods", "kubelet_runtime_operations_duration_seconds_bucket",
        "kubelet_runtime_operations_total", "kubernetes_build_info", "rest_client_requests_total",
    ),
}


def test_the_mixin_finds_its_series() -> None:
    terminal = fresh()
    terminal.run("kubectl create deployment web --image=nginx --replicas=8")
    terminal.run("kubectl expose deployment web --port=80")
    terminal.run("kubectl rollout status deployment/web", limit_s=60)
    parts = terminal.simulation.cluster.parts
    for component, names in SERIES.items():
        pages = [part.metrics.text() for key, part in parts.items() if key.endswith(f"/{component}")]  # type: ignore[attr-defined]
        found = {name for page in pages for name in re.findall(r"^(\w+)(?:\{| )", page, re.MULTILINE)}
        assert found >= {*names}, f"{component} lacks {sorted({*names} - found)}"


def test_an_api_that_does_not_answer_and_requests_beyond_the_limit_are_counted() -> None:
    terminal = fresh()
    terminal.run("""kubectl apply -f - <<EOF
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.nobody.example.com}
spec: {group: nobody.example.com, version: v1, groupPriorityMinimum: 1000, versionPriority: 15,
       service: {name: nobody, namespace: default}}
EOF""")
    terminal.wait(10)
    text = terminal.run("kubectl get --raw /metrics")
    assert 'aggregator_unavailable_apiservice{name="v1.nobody.example.com"} 1\n' in text
    assert 'aggregator_unavailable_apiservice{name="v1.apps"} 0\n' in text


def test_every_component_counts_its_health_checks() -> None:
    terminal = fresh(host="cp-1")
    terminal.run("kubectl create clusterrole m --verb=get --non-resource-url=/metrics/slis")
    terminal.run("kubectl create clusterrolebinding m --clusterrole=m --serviceaccount=default:default")
    for port, kind, name in ((10257, "healthz", "leaderElection"), (10259, "livez", "ping"), (6443, "readyz", "etcd")):
        url = f"https://127.0.0.1:{port}"
        for _ in range(2):
            assert terminal.run(f"curl -sk {url}/{kind}") == "ok"
        page = terminal.run(f'curl -sk -H "Authorization: Bearer $(kubectl create token default)" {url}/metrics/slis')
        assert f'kubernetes_healthcheck{{name="{name}",type="{kind}"}} 1\n' in page
        series = f'kubernetes_healthchecks_total{{name="{name}",status="success",type="{kind}"}}'
        total = re.search(rf"^{re.escape(series)} (\d+)$", page, re.MULTILINE)
        assert total is not None and int(total[1]) >= 2, "the load balancer asks too"


def test_series_have_the_labels_of_the_real_components() -> None:
    terminal = fresh()
    terminal.wait(10)
    parts = terminal.simulation.cluster.parts
    text = "".join(part.metrics.text() for key, part in parts.items() if key.endswith(("apiserver", "manager")))  # type: ignore[attr-defined]
    for series in (
        'apiserver_storage_objects{resource="deployments.apps"} 1',
        'apiserver_storage_objects{resource="services"} 2',
        'apiserver_longrunning_requests{component="apiserver",group="",resource="pods",scope="cluster",subresource="",'
        'verb="WATCH",version="v1"} ',
        'apiserver_request_total{code="200",component="",dry_run="",group="",resource="",scope="",subresource="/readyz"',
        'workqueue_depth{name="endpoint_slice"} 0',
    ):
        assert f"\n{series}" in text
    executing = 'apiserver_flowcontrol_current_executing_requests{flow_schema="[a-z-]+",priority_level="[a-z-]+"} 1\n'
    assert re.search(executing, terminal.run("kubectl get --raw /metrics")), "this request itself"


def test_lost_nodes_and_finished_jobs_are_counted() -> None:
    terminal = fresh()
    terminal.run("kubectl create job quick --image=busybox -- true")
    terminal.run("kubectl wait --for=condition=Complete job/quick")
    terminal.run("ssh worker-1 systemctl stop kubelet")
    terminal.wait(70)
    parts = terminal.simulation.cluster.parts
    text = "".join(part.metrics.text() for key, part in parts.items() if key.endswith("manager"))  # type: ignore[attr-defined]
    assert 'job_pods_finished_total{completion_mode="NonIndexed",result="succeeded"} 1\n' in text
    assert 'jobs_finished_total{completion_mode="NonIndexed",reason="CompletionsReached",result="succeeded"} 1' in text
    for name, count in (("zone_size", 7), ("unhealthy_nodes_in_zone", 1), ("evictions_total", 1)):
        assert sum(map(int, re.findall(rf"^node_collector_{name}{{.*}} (\d+)$", text, re.MULTILINE))) == count
