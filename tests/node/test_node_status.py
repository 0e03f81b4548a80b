"""The status of a Pod."""

from typing import Any

import pytest
from node_objects import container, exited, has, pod, running, sandbox

from orrery.machinery.objects import find_condition
from orrery.node.kubelet.pods.status import StatusInputs, pod_status
from orrery.node.kubelet.pods.status_manager import status_patch
from orrery.node.kubelet.view import NOTHING, PodRuntime

NOW = "2026-01-01T00:01:00Z"


def status(the_pod: Any, runtime: PodRuntime, verdicts: Any = None, **waiting: tuple[str, str]) -> Any:
    around = StatusInputs(now=NOW, host_ips=("10.0.0.21",), start_time="2026-01-01T00:00:00Z", waiting=waiting)
    return pod_status(the_pod, runtime, verdicts or {}, around)


@pytest.mark.parametrize(
    ("policy", "states", "phase"),
    [
        ("Always", [], "Pending"),
        ("Always", [running("a")], "Pending"),
        ("Always", [running("a"), running("b")], "Running"),
        ("Always", [exited("a"), exited("b")], "Running"),
        ("OnFailure", [exited("a"), exited("b")], "Succeeded"),
        ("OnFailure", [exited("a"), exited("b", 1)], "Running"),
        ("Never", [exited("a"), exited("b", 1)], "Failed"),
        ("Never", [exited("a"), exited("b")], "Succeeded"),
        ("Never", [exited("a", 1), running("b")], "Running"),
    ],
)
def test_the_phase_depends_on_the_containers(policy: str, states: list[Any], phase: str) -> None:
    assert status(pod(container("a"), container("b"), policy=policy), has(*states))["phase"] == phase


SIDECAR = container("side", restartPolicy="Always")


@pytest.mark.parametrize(
    ("policy", "states", "phase"),
    [
        ("Never", [running("side"), exited("a")], "Running"),
        ("Never", [exited("side"), exited("a")], "Succeeded"),
        ("Never", [exited("side", 1), exited("a")], "Succeeded"),
        ("Always", [exited("side"), running("a")], "Running"),
        ("Always", [exited("side")], "Pending"),
    ],
)
def test_a_terminated_sidecar_does_not_affect_the_phase(policy: str, states: list[Any], phase: str) -> None:
    assert status(pod(container("a"), init=(SIDECAR,), policy=policy), has(*states))["phase"] == phase


@pytest.mark.parametrize(("code", "phase"), [(0, "Succeeded"), (1, "Failed")])
def test_a_deleted_pod_ends_although_its_containers_would_be_restarted(code: int, phase: str) -> None:
    deleted = pod(container("a"))
    deleted["metadata"]["deletionTimestamp"] = NOW
    assert status(deleted, has(exited("a", code)))["phase"] == phase


def test_a_readiness_gate_keeps_the_pod_unready_until_its_condition_is_true() -> None:
    def ready(**conditions: str) -> Any:
        gated = pod(container("a"), conditions=[{"type": kind, "status": value} for kind, value in conditions.items()])
        gated["spec"]["readinessGates"] = [{"conditionType": "lb"}]
        found = status(gated, has(running("a")))
        assert (find_condition({"status": found}, "ContainersReady") or {})["status"] == "True"
        return find_condition({"status": found}, "Ready")

    missing = ready()
    assert (missing["status"], missing["reason"]) == ("False", "ReadinessGatesNotReady")
    assert missing["message"] == 'corresponding condition of pod readiness gate "lb" does not exist.'
    assert ready(lb="False")["message"] == 'the status of pod readiness gate "lb" is not "True", but False'
    assert ready(lb="True")["status"] == "True"


def test_a_final_phase_never_changes() -> None:
    assert status(pod(phase="Succeeded"), has(running()))["phase"] == "Succeeded"


def test_containers_are_reported_as_creating_before_they_run() -> None:
    result = status(pod(), NOTHING)
    assert result["containerStatuses"][0]["state"] == {"waiting": {"reason": "ContainerCreating"}}
    assert find_condition({"status": result}, "Ready")["reason"] == "ContainersNotReady"  # type: ignore[index]
    assert find_condition({"status": result}, "PodReadyToStartContainers")["status"] == "False"  # type: ignore[index]


def test_a_running_pod_is_ready_and_has_an_address() -> None:
    result = status(pod(), has(running()))
    assert (result["podIP"], result["hostIP"]) == ("10.244.1.2", "10.0.0.21")
    assert [c["type"] for c in result["conditions"] if c["status"] == "True"] == [
        "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled",
    ]


def test_a_container_with_a_readiness_probe_is_ready_when_the_probe_succeeds() -> None:
    probed = pod(container(readinessProbe={"httpGet": {"port": 80}}))
    assert not status(probed, has(running()))["containerStatuses"][0]["ready"]
    assert status(probed, has(running()), {("web-0", "readiness"): True})["containerStatuses"][0]["ready"]


def test_a_container_that_has_not_passed_its_startup_probe_is_not_started() -> None:
    probed = pod(container(startupProbe={"httpGet": {"port": 80}}))
    assert not status(probed, has(running()))["containerStatuses"][0]["started"]
    assert status(probed, has(running()), {("web-0", "startup"): True})["containerStatuses"][0]["started"]


def test_a_container_in_back_off_is_waiting_and_reports_its_last_termination() -> None:
    result = status(pod(), has(exited(code=1)), web=("CrashLoopBackOff", "back-off 10s"))["containerStatuses"][0]
    assert result["state"] == {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off 10s"}}
    assert result["lastState"]["terminated"]["exitCode"] == 1
    assert not result["ready"]


def test_a_restarted_container_reports_its_restart_count_and_last_termination() -> None:
    result = status(pod(), has(exited(code=2), running(attempt=1)))["containerStatuses"][0]
    assert result["restartCount"] == 1
    assert "running" in result["state"]
    assert result["lastState"]["terminated"]["exitCode"] == 2


def test_conditions_keep_their_last_transition_time() -> None:
    before = status(pod(), has(running()))
    later = pod(**before)
    again = pod_status(later, has(running()), {}, StatusInputs("2026-01-01T09:00:00Z", ("10.0.0.21",), NOW))
    assert {c["lastTransitionTime"] for c in again["conditions"]} == {NOW}


def test_a_completed_pod_reports_the_reason_completed() -> None:
    result = status(pod(policy="Never"), has(exited(), box=sandbox(ready=False)))
    assert find_condition({"status": result}, "Ready") == {
        "type": "Ready", "status": "False", "reason": "PodCompleted", "lastTransitionTime": NOW,
    }


def test_a_patch_contains_only_what_differs() -> None:
    reported = status(pod(), NOTHING)
    wanted = status(pod(**reported), has(running()))
    patch = status_patch(reported, wanted)
    assert "hostIP" not in patch
    assert patch["phase"] == "Running"
    assert [c["type"] for c in patch["conditions"]] == ["PodReadyToStartContainers", "Ready", "ContainersReady"]
    assert status_patch(wanted, wanted) == {}


def test_a_condition_that_lost_its_reason_has_a_null_in_the_patch() -> None:
    reported = {"conditions": [{"type": "Ready", "status": "False", "reason": "ContainersNotReady", "message": "m"}]}
    wanted = {"conditions": [{"type": "Ready", "status": "True"}]}
    assert status_patch(reported, wanted)["conditions"][0] == {
        "type": "Ready", "status": "True", "reason": None, "message": None, "lastProbeTime": None,
    }
