"""A run refuses objects beyond its budget, and keeps working."""

from collections.abc import Iterator
from typing import Any

import kube
import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.cluster.document import ConfigError
from orrery.cluster.load import parse
from orrery.controllers.workloads import job_plan, job_policies, statefulset_plan
from orrery.kernel import SECOND
from orrery.machinery.workloads.job_indexes import parse_indexes
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\n"
SMALL = f"{CLUSTER}controlPlanes: 1\nworkers: 1\nbudget: {{pods: 50, objects: 1000}}\n"
HUGE = 2_000_000_000


@pytest.fixture(scope="module")
def run() -> Simulation:
    return Simulation(1, parse(SMALL))


@pytest.fixture
def terminal(run: Simulation) -> Iterator[TerminalClient]:
    terminal = TerminalClient(run)
    yield terminal
    terminal.run("kubectl delete deploy --all")


def count(terminal: TerminalClient, kinds: str) -> int:
    return len([line for line in terminal.run(f"kubectl get {kinds} -A -o name").splitlines() if "/" in line])


def unplaceable(kind: str, **spec: Any) -> dict[str, Any]:
    made = kube.workload(kind, "many", kube.container(), **spec)
    made["spec"]["template"]["spec"]["schedulerName"] = "none"
    return made


def test_the_budget_fits_the_workers_and_can_be_set() -> None:
    assert (default_config().pod_budget, default_config().object_budget) == (940, 4880)
    assert parse(f"{CLUSTER}workers: 200").pod_budget == 22_500
    assert parse(f"{CLUSTER}workers: [{{kubelet: {{maxPods: 250}}}}]").pod_budget == 750
    assert parse(f"{CLUSTER}budget: {{pods: 5000}}").object_budget == 13_000
    with pytest.raises(ConfigError, match="budget.pods"):
        parse(f"{CLUSTER}budget: {{pods: 0}}")


def test_a_million_replicas_stop_at_the_budget_and_can_be_scaled_down(
    run: Simulation, terminal: TerminalClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    marks: list[Any] = []
    monkeypatch.setattr(type(run.store), "mark", lambda store, mark: marks.append(mark))
    run.actions.apply([unplaceable("Deployment", replicas=1_000_000)])
    terminal.wait(8)
    assert count(terminal, "pods") == 50
    assert "exceeded quota: orrery-budget, requested: pods=1" in terminal.run("kubectl describe rs")
    assert "limited: pods=50 (the limit of this simulation" in terminal.run("kubectl run one --image=nginx")
    assert [(mark.subject, mark.args) for mark in marks if mark.kind == "budget"] == [("pods", {"limit": 50})]
    assert terminal.run("kubectl run -n kube-system one --image=nginx") == "pod/one created\n"
    assert "AlreadyExists" in terminal.run("kubectl run -n kube-system one --image=nginx")
    terminal.run("kubectl scale deployment many --replicas=1", limit_s=1)
    terminal.wait(5)
    assert terminal.run("kubectl run one --image=nginx") == "pod/one created\n"


def test_other_kinds_have_a_budget_too_but_components_keep_their_events() -> None:
    run = Simulation(1, parse(SMALL))
    terminal = TerminalClient(run)
    for batch in range(10):
        run.actions.apply([
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"c{batch}-{at}"}} for at in range(100)
        ])
        run.kernel.run_for(3 * SECOND)
    assert "limited: objects=1000" in terminal.run("kubectl create secret generic one")
    terminal.run("kubectl delete lease -n kube-node-lease worker-1; kubectl run last --image=nginx")
    terminal.wait(15)
    assert "worker-1" in terminal.run("kubectl get lease -n kube-node-lease -o name")
    assert "Scheduled" in terminal.run("kubectl describe pod last")


def test_large_objects_are_limited_by_their_bytes(run: Simulation, terminal: TerminalClient) -> None:
    results: list[Any] = []
    large = [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"large{at}"}, "data": {"a": "x" * 100_000}}
        for at in range(50)
    ]
    run.actions.on_results(run.actions.apply(large), results.extend)
    terminal.wait(5)
    assert results[0].verb == "created"
    assert "limited: bytes=8601600" in results[-1].message


def test_controllers_do_not_list_all_that_a_huge_workload_wants() -> None:
    made = unplaceable("StatefulSet", replicas=HUGE, podManagementPolicy="Parallel")
    made["metadata"] |= {"uid": "1", "namespace": "default"}
    revision = {"metadata": {"name": "many-1"}, "data": {"spec": {"template": made["spec"]["template"]}}}
    rollout = statefulset_plan.Rollout(revision, revision)
    assert statefulset_plan.to_correct(made, [], rollout, 0) == []
    assert len(statefulset_plan.steps(made, [], rollout, 0).create) == statefulset_plan.BURST
    job = {"metadata": {"name": "many"}, "status": {"completedIndexes": "0"}, "spec": {
        "completions": HUGE, "completionMode": "Indexed", "successPolicy": {"rules": [{"succeededCount": 2}]},
    }}
    assert job_plan.next_indexes(job, job_plan.tally(job, []), 2, 0) == ([1, 2], 0)
    assert job_policies.match_success(job, [0]) == ""
    with pytest.raises(ValueError, match="at most 200000 indexes"):
        parse_indexes(f"0-{HUGE - 1}", HUGE)
