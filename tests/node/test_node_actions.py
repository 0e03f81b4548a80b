"""Which actions the kubelet takes for a Pod, depending on its current state."""

from typing import Any

import pytest
from node_objects import container, created, exited, has, pod, running, sandbox

from orrery.node.kubelet.pods.actions import PodActions, compute_actions
from orrery.node.kubelet.view import NOTHING, PodRuntime

PROBED = container(livenessProbe={"httpGet": {"port": 80}})
SIDECAR = container("proxy", restartPolicy="Always")


def decide(the_pod: Any, runtime: Any, verdicts: Any = None) -> PodActions:
    return compute_actions(the_pod, runtime, verdicts or {})


def test_a_new_pod_gets_a_sandbox_and_all_its_containers_are_started() -> None:
    actions = decide(pod(container("a"), container("b")), NOTHING)
    assert actions == PodActions(create_sandbox=True, attempt=0, start=["a", "b"])


def test_a_new_pod_with_init_containers_starts_only_the_first_one() -> None:
    actions = decide(pod(init=(container("first"), container("second"))), NOTHING)
    assert actions.start == ["first"]


def test_a_running_pod_needs_no_action() -> None:
    assert decide(pod(), has(running())) == PodActions()


@pytest.mark.parametrize(
    ("policy", "code", "starts", "kills_pod"),
    [
        ("Always", 0, True, False),
        ("Always", 1, True, False),
        ("OnFailure", 0, False, True),
        ("OnFailure", 1, True, False),
        ("Never", 0, False, True),
        ("Never", 1, False, True),
    ],
)
def test_the_restart_policy_applies_to_exited_containers(policy: str, code: int, starts: bool, kills_pod: bool) -> None:
    actions = decide(pod(policy=policy), has(exited(code=code)))
    assert (actions.start == ["web"], actions.kill_pod) == (starts, kills_pod)


@pytest.mark.parametrize("policy", ["Always", "OnFailure", "Never"])
def test_a_container_with_a_changed_image_is_restarted_whatever_the_policy(policy: str) -> None:
    changed = container(image="nginx:1.28")
    actions = decide(pod(changed, policy=policy), has(running()))
    assert [kill.message for kill in actions.kill] == ["Container web definition changed, will be restarted"]
    assert actions.start == ["web"]
    spelt_out = container(image="docker.io/library/nginx:1.27")
    assert decide(pod(spelt_out, policy=policy), has(running())) == actions


def test_a_terminated_container_does_not_affect_the_others() -> None:
    actions = decide(pod(container("a"), container("b"), policy="Never"), has(exited("a"), running("b")))
    assert actions == PodActions()


def test_a_lost_sandbox_is_replaced_and_all_containers_are_started_again() -> None:
    actions = decide(pod(), has(exited(code=255), box=sandbox(ready=False)))
    assert (actions.kill_pod, actions.create_sandbox, actions.attempt, actions.start) == (True, True, 1, ["web"])


def test_a_lost_sandbox_is_not_replaced_if_the_pod_never_restarts() -> None:
    actions = decide(pod(policy="Never"), has(exited(code=255), box=sandbox(ready=False)))
    assert not actions.create_sandbox


def test_the_next_init_container_starts_after_the_previous_one_has_succeeded() -> None:
    the_pod = pod(init=(container("first"), container("second")))
    assert decide(the_pod, has(running("first"))).start == []
    assert decide(the_pod, has(exited("first"))).start == ["second"]
    assert decide(the_pod, has(exited("first"), exited("second"))).start == ["web"]


def test_terminated_sidecars_are_restarted_in_order_while_others_start() -> None:
    one, two, three = (container(name, restartPolicy="Always") for name in ("one", "two", "three"))
    the_pod = pod(init=(one, two, three))
    assert decide(the_pod, has(exited("one"), running("two"))).start == ["one", "three"]
    assert decide(the_pod, has(running("one"))).start == ["two"]


def test_a_failed_init_container_is_restarted_or_fails_the_pod() -> None:
    init = (container("first"),)
    assert decide(pod(init=init), has(exited("first", 1))).start == ["first"]
    assert decide(pod(init=init, policy="Never"), has(exited("first", 1))).kill_pod


def test_init_containers_do_not_run_again_after_initialization() -> None:
    the_pod = pod(init=(container("first"),))
    assert decide(the_pod, has(exited("first"), exited(code=1))).start == ["web"]


def test_the_next_containers_start_as_soon_as_a_sidecar_has_started() -> None:
    assert decide(pod(init=(SIDECAR,)), has(running("proxy"))).start == ["web"]


def test_a_terminated_sidecar_is_restarted_while_the_containers_run() -> None:
    assert decide(pod(init=(SIDECAR,)), has(exited("proxy", 1), running())).start == ["proxy"]


def test_a_container_that_fails_its_liveness_probe_is_killed() -> None:
    actions = decide(pod(PROBED), has(running()), {("web-0", "liveness"): False})
    assert [kill.message for kill in actions.kill] == ["Container web failed liveness probe, will be restarted"]


def test_a_created_container_is_started() -> None:
    assert decide(pod(), has(created())).start == ["web"]


@pytest.mark.parametrize("boxes", [(sandbox(attempt=1, ip=""),), (sandbox(), sandbox(attempt=1))])
def test_a_sandbox_without_an_address_or_beside_another_ready_one_is_replaced(boxes: Any) -> None:
    actions = decide(pod(), PodRuntime(boxes, (running(box=1),)))
    assert actions == PodActions(kill_pod=True, create_sandbox=True, attempt=2, start=["web"])
