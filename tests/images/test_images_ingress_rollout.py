"""ingress-nginx learns of ended Pods a little late."""

import re
from pathlib import Path

import pytest
from terminal_client import TerminalClient

from orrery.cluster import parse
from orrery.run.simulation import Simulation

MANIFEST = Path(__file__).resolve().parents[2] / "examples" / "ingress-nginx.yaml"
CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1"
LOAD = "--image=williamyeh/hey --restart=Never -- -z 20s -c 1 -q 10 http://10.0.0.21:30080/"
PATCH = "kubectl patch deployment shop -p '{spec: {template: {spec: {containers: [{name: nginx, %s}]}}}}'"


def answers_during_rollouts(terminal: TerminalClient, name: str) -> set[str]:
    terminal.run("kubectl rollout status deployment/shop; sleep 5", limit_s=120)
    terminal.run(f"kubectl run {name} {LOAD}")
    terminal.run("sleep 3; kubectl rollout restart deployment/shop; sleep 8; kubectl rollout restart deployment/shop")
    return set(re.findall(r"\[(\d+)\]\s+\d+ responses", terminal.run(f"sleep 15; kubectl logs {name}")))


@pytest.mark.integration
def test_a_rollout_drops_requests_unless_the_pods_wait_before_they_stop() -> None:
    terminal = TerminalClient(Simulation(7, parse(CLUSTER)))
    terminal.simulation.kernel.hosts["cp-1"].disk.write("/root/ingress.yaml", MANIFEST.read_bytes())
    terminal.run("kubectl apply -f ingress.yaml; kubectl create deployment shop --image=nginx:1.27 --port=80")
    terminal.run(PATCH % "readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}")
    terminal.run("kubectl expose deployment shop --port=80")
    terminal.run("kubectl create ingress shop --class=nginx --rule='/*=shop:80'")
    terminal.wait(30)
    assert answers_during_rollouts(terminal, "hasty") == {"200", "502"}
    terminal.run(PATCH % "lifecycle: {preStop: {sleep: {seconds: 3}}}")
    assert answers_during_rollouts(terminal, "patient") == {"200"}
