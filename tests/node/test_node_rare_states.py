"""Pod statuses and restarts in unusual situations: removed containers, new sandboxes, sidecars that fail."""

from dataclasses import replace
from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab
from node_objects import container, created, exited, has, pod, running, sandbox

from orrery.machinery.objects import find_condition
from orrery.machinery.resources import PODS
from orrery.node.kubelet.pods.actions import PodActions, compute_actions
from orrery.node.kubelet.pods.ending import Ending
from orrery.node.kubelet.pods.status import StatusInputs, pod_status
from orrery.node.kubelet.view import NOTHING, PodRuntime

AROUND = StatusInputs(now="2026-01-01T00:00:00Z", host_ips=("10.0.0.21",), start_time="2026-01-01T00:00:00Z")
PROBE = {"tcpSocket": {"port": 80}}
SETUP = container("setup")
SIDECAR = container("proxy", restartPolicy="Always")
SLOW_SIDECAR = {**SIDECAR, "startupProbe": PROBE}


def status(the_pod: Any, runtime: PodRuntime, verdicts: Any = None, **around: Any) -> Any:
    return pod_status(the_pod, runtime, verdicts or {}, replace(AROUND, **around))


def initialized(found: Any) -> Any:
    return find_condition({"status": found}, "Initialized")


def script(text: str, name: str = "main", **more: Any) -> dict[str, Any]:
    return kube.container(name, image="busybox", command=["sh", "-c", text], **more)


@pytest.fixture
def lab() -> KubeletLab:
    return KubeletLab()


# -- status


def test_containers_are_listed_by_name_and_init_containers_in_their_order() -> None:
    found = status(pod(container("z"), container("a"), init=(container("y"), container("b"))), NOTHING)
    assert [each["name"] for each in (*found["initContainerStatuses"], *found["containerStatuses"])] == [*"ybaz"]


def test_a_pod_on_the_host_network_has_its_address_before_its_sandbox() -> None:
    assert status(kube.pod("web", container(), hostNetwork=True), NOTHING)["podIPs"] == [{"ip": "10.0.0.21"}]


def test_containers_share_12_kib_for_their_termination_messages() -> None:
    wordy = replace(exited("a"), message="x" * 4096)
    found = status(pod(*map(container, "abcd")), has(wordy))
    assert len(found["containerStatuses"][0]["state"]["terminated"]["message"]) == 3072


def test_a_created_container_waits_without_a_reason() -> None:
    assert status(pod(), has(created()))["containerStatuses"][0]["state"] == {"waiting": {}}


def test_a_sidecar_that_has_passed_its_startup_probe_is_not_incomplete() -> None:
    found = status(pod(init=(SLOW_SIDECAR, SETUP)), has(running("proxy")), {("proxy-0", "startup"): True})
    assert initialized(found)["message"] == "containers with incomplete status: [setup]"


def test_a_failed_pod_with_a_sidecar_was_initialized() -> None:
    ended = has(exited("proxy"), exited(code=1), box=sandbox(ready=False))
    found = status(pod(init=(SIDECAR,), policy="Never"), ended, final=True)
    assert (found["phase"], initialized(found)["status"]) == ("Failed", "True")


@pytest.mark.parametrize(("first", "state", "phase"), [
    (SETUP, running("setup", box=1), "Pending"),
    (SETUP, exited("setup", 1, box=1), "Running"),
    (SLOW_SIDECAR, running("proxy", box=1), "Pending"),
])
def test_the_phase_while_init_containers_run_again_in_a_new_sandbox(first: Any, state: Any, phase: str) -> None:
    found = status(pod(init=(first,)), has(state, exited(code=255), box=sandbox(attempt=1)))
    assert (found["phase"], initialized(found)["status"]) == (phase, "True")


def test_an_init_container_without_a_trace_counts_as_completed_once_the_pod_runs() -> None:
    found = status(pod(init=(SETUP,)), has(running()))
    assert (found["phase"], found["initContainerStatuses"][0]["state"]["terminated"]["exitCode"]) == ("Running", 0)


@pytest.mark.parametrize(("code", "state"), [(0, "terminated"), (1, "waiting")])
def test_a_sidecar_shows_its_back_off_only_after_a_failure(code: int, state: str) -> None:
    waiting = {"proxy": ("CrashLoopBackOff", "")}
    found = status(pod(init=(SIDECAR,)), has(exited("proxy", code), running()), waiting=waiting)
    assert [*found["initContainerStatuses"][0]["state"]] == [state]


@pytest.mark.parametrize(("policy", "phase"), [("Always", "Running"), ("Never", "Failed")])
def test_a_running_container_that_vanishes_counts_as_killed(policy: str, phase: str) -> None:
    found = status(pod(policy=policy, **status(pod(), has(running(attempt=2)))), has())
    gone = found["containerStatuses"][0]
    assert (found["phase"], gone["restartCount"]) == (phase, 3)
    assert gone["lastState"]["terminated"]["reason"] == "ContainerStatusUnknown"
    back = status(pod(**{**found, "phase": "Running"}), has(running(attempt=3)))["containerStatuses"][0]
    assert back["lastState"] == gone["lastState"]


def test_a_disrupted_pod_gets_its_condition_when_its_containers_have_ended(lab: KubeletLab) -> None:
    uid = lab.pod("slow", script("trap '' TERM; sleep 3600"))["metadata"]["uid"]
    lab.until("slow", "Running")
    lab.kubelet.workers[uid].fail(Ending("Evicted", "No room", disruption="TerminationByKubelet"), 5)
    lab.run(2)
    assert find_condition(lab.see("slow"), "DisruptionTarget") is None
    lab.run(5)
    assert find_condition(lab.see("slow"), "DisruptionTarget") is not None


# -- actions


@pytest.mark.parametrize("main", [(), (running(),)])
@pytest.mark.parametrize("probe", ["liveness", "startup"])
def test_a_sidecar_that_fails_a_probe_is_replaced_at_once(probe: str, main: Any) -> None:
    the_pod = pod(init=({**SIDECAR, f"{probe}Probe": PROBE}, SETUP))
    actions = compute_actions(the_pod, has(running("proxy"), *main), {("proxy-0", probe): False})
    assert [kill.message for kill in actions.kill] == [f"Init container proxy failed {probe} probe"]
    assert actions.start[0] == "proxy"


def test_a_sidecar_gets_a_new_image_when_it_has_started() -> None:
    the_pod, runtime = pod(init=({**SLOW_SIDECAR, "image": "nginx:1.28"},)), has(running("proxy"))
    assert compute_actions(the_pod, runtime, {}) == PodActions()
    actions = compute_actions(the_pod, runtime, {("proxy-0", "startup"): True})
    assert [kill.message for kill in actions.kill] == ["Init container proxy definition changed"]


def test_only_the_last_init_container_decides_whether_the_containers_start() -> None:
    assert compute_actions(pod(init=(container("removed"), SETUP)), has(exited("setup")), {}).start == ["web"]
    crashed = has(exited("proxy", 1), exited("setup"))
    assert compute_actions(pod(init=(SIDECAR, SETUP)), crashed, {}).start == ["proxy", "web"]


def test_sidecars_do_not_keep_a_finished_pod_alive() -> None:
    the_pod = pod(init=(SIDECAR, {**SIDECAR, "name": "logs"}), policy="Never")
    assert compute_actions(the_pod, has(exited("proxy"), running("logs"), exited()), {}) == PodActions(kill_pod=True)


def test_the_pod_ends_when_its_last_container_fails_a_probe_for_good() -> None:
    probed, failed = container(livenessProbe=PROBE), {("web-0", "liveness"): False}
    assert compute_actions(pod(probed, policy="Never"), has(running()), failed) == PodActions(kill_pod=True)
    rules = [{"action": "Restart", "exitCodes": {"operator": "In", "values": [137]}}]
    ruled = pod({**probed, "restartPolicy": "Never", "restartPolicyRules": rules})
    actions = compute_actions(ruled, has(running()), failed)
    assert (actions.kill_pod, actions.start, len(actions.kill)) == (False, [], 1)


def test_containers_that_outlive_their_sandbox_start_again_in_the_next_one() -> None:
    actions = compute_actions(pod(policy="OnFailure"), has(running(), box=sandbox(ready=False)), {})
    assert (actions.kill_pod, actions.create_sandbox, actions.start) == (True, True, ["web"])


def test_restarting_all_containers_removes_them_and_has_no_back_off(lab: KubeletLab) -> None:
    rules = [{"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [88]}}]
    watcher = script("sleep 2; exit 88", "watcher", restartPolicy="Never", restartPolicyRules=rules)
    lab.pod("group", script("sleep 3600"), watcher, initContainers=[script("true", "setup")], restartPolicy="Never")
    lab.run(25)
    main = lab.container("group")
    assert main["restartCount"] >= 4 and main["lastState"]["terminated"]["reason"] == "RestartingAllContainers"
    assert "Killing: killing" in lab.events("group") and "BackOff" not in lab.reasons("group")
    assert initialized(lab.see("group")["status"])["status"] == "True"


def test_a_resize_ends_the_back_off(lab: KubeletLab) -> None:
    lab.pod("crash", script("exit 1", resources={"requests": {"cpu": "100m"}}))
    lab.until("crash", "CrashLoopBackOff")
    lab.run(2)
    patch = {"spec": {"containers": [{"name": "main", "resources": {"requests": {"cpu": "200m"}}}]}}
    lab.do(lab.api.patch(PODS, "crash", patch, "default", type="strategic", subresource="resize"))
    lab.run(2)
    assert lab.container("crash")["restartCount"] == 2
