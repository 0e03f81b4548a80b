"""Draining a node: a disruption budget blocks only its own Pods, and kubectl reports it."""

import re

import pytest
from terminal_client import fresh

BUDGET = """cat > pdb.yaml <<EOF
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: guarded}
spec: {minAvailable: 4, selector: {matchLabels: {app: guarded}}}
EOF"""


@pytest.mark.integration
def test_a_drain_evicts_unprotected_pods_and_reports_blocked_ones() -> None:
    terminal = fresh()
    for name in ("guarded", "free"):
        terminal.run(f"kubectl create deployment {name} --image=nginx:1.27 --replicas=4")
        terminal.run(f"kubectl rollout status deployment/{name}")
    for line in BUDGET.splitlines():
        terminal.run(line)
    terminal.run("kubectl apply -f pdb.yaml")
    terminal.run("sleep 5")
    said = terminal.run("kubectl drain worker-1 --ignore-daemonsets --timeout=20s")
    assert "Cannot evict pod as it would violate the pod's disruption budget" in said
    assert re.search(r"^pod/free-\S+ evicted$", said, re.MULTILINE), said
    assert "pod/guarded" not in said
    assert "global timeout reached: 20s" in said
    assert "SchedulingDisabled" in terminal.run("kubectl get node worker-1")
    assert terminal.run("kubectl uncordon worker-1").strip() == "node/worker-1 uncordoned"
