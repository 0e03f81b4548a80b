"""metrics-server, ``kubectl top``, and the documentation's "HorizontalPodAutoscaler Walkthrough"."""

import json
from collections.abc import Iterator

import pytest
from addons_lab import small
from terminal_client import TerminalClient

pytestmark = pytest.mark.integration

RELEASES = "https://github.com/kubernetes-sigs/metrics-server/releases"
LOAD = "while sleep 0.01; do wget -q -O- http://php-apache; done"


@pytest.fixture(scope="module")
def terminal() -> Iterator[TerminalClient]:
    terminal = small()
    assert terminal.run("kubectl top nodes") == "error: Metrics API not available\n"
    terminal.run(f"kubectl apply -f {RELEASES}/latest/download/components.yaml")
    terminal.run("kubectl rollout status -n kube-system deployment/metrics-server", limit_s=60)
    terminal.wait(15)
    yield terminal


def rows(terminal: TerminalClient, command: str) -> dict[str, list[str]]:
    return {line.split()[0]: line.split()[1:] for line in terminal.run(f"kubectl {command}").splitlines()[1:]}


def events(terminal: TerminalClient, reason: str) -> list[str]:
    path = f"-o jsonpath='{{range .items[?(@.reason==\"{reason}\")]}}{{.message}}{{\"\\n\"}}{{end}}'"
    return terminal.run(f"kubectl get events {path}").splitlines()


def test_top_shows_the_usage_of_nodes_and_pods(terminal: TerminalClient) -> None:
    nodes = rows(terminal, "top nodes")
    assert list(nodes) == ["cp-1", "worker-1", "worker-2"]
    cpu, share, _, _ = nodes["cp-1"]
    assert int(cpu[:-1]) > 100 and share == f"{int(cpu[:-1]) * 100 // 4000}%"
    assert rows(terminal, "top pods -n kube-system --sort-by=cpu") | {} == rows(terminal, "top pods -n kube-system")
    assert next(iter(rows(terminal, "top pods -n kube-system --sort-by=cpu"))) == "kube-apiserver-cp-1"
    assert terminal.run("kubectl top pods") == "No resources found in default namespace.\n"
    assert 'podmetrics.metrics.k8s.io "default/nobody" not found' in terminal.run("kubectl top pod nobody")


def test_the_walkthrough_scales_up_under_load_and_down_five_minutes_later(terminal: TerminalClient) -> None:
    terminal.run("kubectl apply -f https://k8s.io/examples/application/php-apache.yaml")
    terminal.run("kubectl autoscale deployment php-apache --cpu=50% --min=1 --max=10")
    terminal.wait(45)
    assert rows(terminal, "get hpa")["php-apache"][1:6] == ["cpu:", "0%/50%", "1", "10", "1"]
    terminal.run(f"kubectl run load-generator --image=busybox:1.28 --restart=Never -- /bin/sh -c '{LOAD}'")
    terminal.wait(75)
    status = json.loads(terminal.run("kubectl get hpa php-apache -o json"))["status"]
    used = status["currentMetrics"][0]["resource"]["current"]["averageUtilization"]
    assert 3 <= status["currentReplicas"] <= 8 and used <= 55
    assert {one["type"]: one["reason"] for one in status["conditions"]} == {
        "AbleToScale": "ReadyForNewScale", "ScalingActive": "ValidMetricFound", "ScalingLimited": "DesiredWithinRange",
        "ScaledToZero": "NotScaledToZero",
    }
    assert events(terminal, "SuccessfulRescale")[0].endswith(
        "reason: cpu resource utilization (percentage of request) above target"
    )
    terminal.run("kubectl delete pod load-generator --now")
    terminal.wait(240)
    assert int(rows(terminal, "get hpa")["php-apache"][5]) == status["currentReplicas"]
    terminal.wait(120)
    assert rows(terminal, "get hpa")["php-apache"][5] == "1"
    assert events(terminal, "SuccessfulRescale")[-1] == "New size: 1; reason: All metrics below target"


def test_metrics_server_counts_its_requests_to_kubelets(terminal: TerminalClient) -> None:
    pod = rows(terminal, "get endpoints metrics-server -n kube-system")["metrics-server"][0]
    page = terminal.run(f"ssh worker-1 curl -sk https://{pod}/metrics")
    assert 'metrics_server_storage_points{type="node"} 3\n' in page
    assert 'metrics_server_kubelet_request_duration_seconds_count{node="worker-2"} ' in page


def test_without_metrics_server_the_autoscaler_says_why_it_does_nothing(terminal: TerminalClient) -> None:
    terminal.run("kubectl create deployment web --image=nginx:1.27")
    terminal.run("kubectl autoscale deployment web --cpu=50% --max=2")
    terminal.run("kubectl scale -n kube-system deployment metrics-server --replicas=0")
    terminal.wait(50)
    why = "the server is currently unable to handle the request (get pods.metrics.k8s.io)"
    assert why in terminal.run("kubectl describe hpa web")
    assert "MissingEndpoints" in terminal.run("kubectl get apiservice v1beta1.metrics.k8s.io")
