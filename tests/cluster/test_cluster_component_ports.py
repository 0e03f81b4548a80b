"""The ports where kube-scheduler and kube-controller-manager tell their health, their metrics and their settings."""

import json
import re

import pytest
from terminal_client import TerminalClient, fresh

from orrery.cluster import default_config, parse
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

READER = (
    "kubectl create clusterrole reader --verb=get --non-resource-url=/metrics,/metrics/resources,/configz",
    "kubectl create clusterrolebinding reader --clusterrole=reader --serviceaccount=default:default",
)
SCHEDULER, MANAGER = "https://127.0.0.1:10259", "https://127.0.0.1:10257"


def reader(host: str = "cp-1") -> TerminalClient:
    """A terminal on a control plane, whose ServiceAccount may read the metrics."""
    terminal = fresh(host=host)
    for line in READER:
        terminal.run(line)
    return terminal


def read(terminal: TerminalClient, url: str) -> str:
    return terminal.run(f'curl -sk -H "Authorization: Bearer $(kubectl create token default)" {url}')


def leader_of(terminal: TerminalClient, lease: str) -> str:
    holder = terminal.run(f"kubectl get lease -n kube-system {lease} -o jsonpath='{{.spec.holderIdentity}}'")
    return holder.partition("_")[0]


def test_everybody_on_the_machine_may_ask_for_the_health() -> None:
    terminal = fresh(host="cp-1")
    for url in (SCHEDULER, MANAGER):
        assert [terminal.run(f"curl -sk {url}/{kind}") for kind in ("healthz", "livez", "readyz")] == ["ok"] * 3
    assert terminal.run(f"curl -sk '{SCHEDULER}/readyz?verbose'") == (
        "[+]leaderElection ok\n[+]shutdown ok\n[+]sched-handler-sync ok\nreadyz check passed\n"
    )
    assert "self-signed certificate" in terminal.run(f"curl -sS {SCHEDULER}/healthz")
    assert terminal.run("curl -s http://127.0.0.1:10259/healthz") == "Client sent an HTTP request to an HTTPS server.\n"
    terminal.run("ssh worker-1")
    assert "curl: (7)" in terminal.run("curl -skS https://cp-1:10259/healthz"), "the port is on 127.0.0.1"


def test_the_leading_controller_manager_lists_its_controllers() -> None:
    terminal = fresh()
    terminal.run(f"ssh {leader_of(terminal, 'kube-controller-manager')}")
    assert "[+]deployment-controller ok\n" in terminal.run(f"curl -sk '{MANAGER}/healthz?verbose'")


def test_metrics_and_settings_need_a_permission() -> None:
    terminal = fresh(host="cp-1")
    refused = json.loads(terminal.run(f"curl -sk {SCHEDULER}/metrics"))
    assert refused["code"] == 403
    assert refused["message"] == 'forbidden: User "system:anonymous" cannot get path "/metrics"'
    assert json.loads(terminal.run(f'curl -sk -H "Authorization: Bearer x" {MANAGER}/metrics'))["code"] == 401
    assert "system:serviceaccount:default:default" in read(terminal, f"{MANAGER}/configz")
    for line in READER:
        terminal.run(line)
    assert 'leader_election_master_status{name="kube-scheduler"}' in read(terminal, f"{SCHEDULER}/metrics")
    settings = json.loads(read(terminal, f"{MANAGER}/configz"))["kubecontrollermanager.config.k8s.io"]
    assert settings["NodeLifecycleController"]["NodeMonitorGracePeriod"] == "50s"
    assert settings["KubeCloudShared"]["ClusterCIDR"] == "10.244.0.0/16"
    assert read(terminal, f"{MANAGER}/nowhere").startswith("{"), "a path without a permission is forbidden"


def test_a_component_asks_again_for_a_permission_after_ten_seconds() -> None:
    terminal = fresh(host="cp-1")
    asked = f"curl -sk {SCHEDULER}/metrics -o /dev/null -w '%{{http_code}} '"
    grant = "kubectl create clusterrolebinding all --clusterrole=cluster-admin --user=system:anonymous > /dev/null"
    script = f"{asked}; sleep 9.5; {grant}; {asked}; sleep 0.5; {asked}"
    assert terminal.run(script).split() == ["403", "403", "200"]


def test_the_scheduler_counts_what_it_does() -> None:
    terminal = reader()
    terminal.run("kubectl create deployment web --image=nginx --replicas=3")
    terminal.run("kubectl run big --image=nginx --overrides='{\"spec\": {\"containers\": [{\"name\": \"big\", "
                 "\"image\": \"nginx\", \"resources\": {\"requests\": {\"cpu\": \"64\"}}}]}}'")
    terminal.wait(10)
    terminal.run(f"ssh {leader_of(terminal, 'kube-scheduler')}")
    text = read(terminal, f"{SCHEDULER}/metrics")

    def value(series: str) -> float:
        found = re.search(rf"^{re.escape(series)} (\S+)$", text, re.MULTILINE)
        assert found is not None, series
        return float(found[1])

    scheduled = value('scheduler_schedule_attempts_total{profile="default-scheduler",result="scheduled"}')
    assert scheduled >= 3
    assert value('scheduler_schedule_attempts_total{profile="default-scheduler",result="unschedulable"}') >= 1
    assert value('scheduler_pod_scheduling_sli_duration_seconds_count{attempts="1"}') <= scheduled
    assert value("scheduler_pod_scheduling_attempts_count") == scheduled
    assert value("scheduler_scheduling_algorithm_duration_seconds_count") >= scheduled + 1
    assert value('scheduler_pending_pods{queue="unschedulable"}') == 1
    assert value('scheduler_unschedulable_pods{plugin="NodeResourcesFit",profile="default-scheduler"}') == 1
    resources = read(terminal, f"{SCHEDULER}/metrics/resources")
    labels = 'namespace="default",node="",pod="big",priority="0",resource="cpu",scheduler="default-scheduler"'
    assert f'kube_pod_resource_request{{{labels},unit="cores"}} 64\n' in resources


def test_a_bind_address_opens_the_port_to_other_machines() -> None:
    config = parse("""
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controllerManager: {extraArgs: [{name: bind-address, value: 0.0.0.0}]}
""")
    terminal = TerminalClient(Simulation(7, config), host="worker-1")
    assert terminal.run("curl -sk https://cp-1:10257/healthz") == "ok"
    assert "curl: (7)" in terminal.run("curl -skS https://cp-1:10259/healthz")
    probe = terminal.run("kubectl get pod -n kube-system kube-controller-manager-cp-1 -o jsonpath="
                         "'{.spec.containers[0].livenessProbe.httpGet}'")
    assert "host" not in json.loads(probe), "kubeadm lets the kubelet ask the machine's own address"


def test_the_settings_of_the_scheduler_are_those_of_its_configuration() -> None:
    document = {
        "apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
        "podMaxBackoffSeconds": 30, "profiles": [{
            "schedulerName": "packed", "plugins": {"score": {"disabled": [{"name": "ImageLocality"}]}},
            "pluginConfig": [{"name": "NodeResourcesFit", "args": {"scoringStrategy": {"type": "MostAllocated"}}}],
        }],
    }
    terminal = TerminalClient(Simulation(7, default_config().replace(scheduler=document)), host="cp-1")
    for line in READER:
        terminal.run(line)
    settings = json.loads(read(terminal, f"{SCHEDULER}/configz"))["componentconfig"]
    profile = settings["profiles"][0]
    arguments = {each["name"]: each["args"] for each in profile["pluginConfig"]}
    assert (settings["podMaxBackoffSeconds"], profile["schedulerName"]) == (30, "packed")
    assert arguments["NodeResourcesFit"]["scoringStrategy"]["type"] == "MostAllocated"
    assert arguments["VolumeBinding"]["bindTimeoutSeconds"] == 600
    assert "ImageLocality" not in [each["name"] for each in profile["plugins"]["multiPoint"]["enabled"]]
