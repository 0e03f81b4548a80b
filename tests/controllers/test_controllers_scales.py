"""Autoscalers and disruption budgets work with every workload that has the subresource `scale`."""

from __future__ import annotations

import kube
import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.cluster.config import control_plane_hosts
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

DEFINITION = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: herds.farm.example}
spec:
  group: farm.example
  scope: Namespaced
  names: {kind: Herd, plural: herds}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
"""


def create(terminal: TerminalClient, manifest: object) -> None:
    assert "created" in terminal.run(f"kubectl create -f - <<'EOF'\n{manifest}\nEOF")


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    terminal = TerminalClient(Simulation(7, default_config().replace(control_planes=control_plane_hosts(1))))
    create(terminal, DEFINITION)
    terminal.wait(3)
    return terminal


def test_an_autoscaler_scales_a_custom_resource(terminal: TerminalClient) -> None:
    create(terminal, kube.thing("Herd", "goats", version="farm.example/v1", spec={"size": 1}))
    target = {"apiVersion": "farm.example/v1", "kind": "Herd", "name": "goats"}
    spec = {"minReplicas": 3, "maxReplicas": 5, "scaleTargetRef": target}
    create(terminal, kube.thing("HorizontalPodAutoscaler", "goats", version="autoscaling/v2", spec=spec))
    terminal.wait(16)
    assert terminal.run("kubectl get herd goats -o jsonpath={.spec.size}").strip() == "3"


def test_a_budget_expects_the_replicas_of_a_custom_resource(terminal: TerminalClient) -> None:
    create(terminal, kube.thing("Herd", "sheep", version="farm.example/v1", spec={"size": 4}))
    uid = terminal.run("kubectl get herd sheep -o jsonpath={.metadata.uid}").strip()
    owner = {"apiVersion": "farm.example/v1", "kind": "Herd", "name": "sheep", "uid": uid, "controller": True}
    create(terminal, kube.pod(metadata={"labels": {"herd": "sheep"}, "ownerReferences": [owner]}))
    terminal.run("kubectl create pdb sheep --selector=herd=sheep --max-unavailable=1; sleep 2")
    counts = terminal.run("kubectl get pdb sheep -o jsonpath='{.status.expectedPods} {.status.desiredHealthy}'")
    assert counts.split() == ["4", "3"]


def test_a_budget_says_that_a_job_has_no_scale(terminal: TerminalClient) -> None:
    terminal.run("kubectl create job once --image=busybox -- sleep 99")
    terminal.run("kubectl create pdb once --selector=job-name=once --max-unavailable=1; sleep 2")
    assert "jobs.batch does not implement the scale subresource" in terminal.run("kubectl describe pdb once")
