"""A flow as a sequence diagram: its steps, their causes and outcomes, and the sixteen steps from the lecture."""

from typing import Any

import kube
import pytest
from terminal_client import default_run

from orrery.kernel import SECOND, MessageSent
from orrery.records.base import DisplayText, Words
from orrery.records.sequence import SequenceReply, SequenceStep
from orrery.run.events.history import EventHistory
from orrery.run.narration.sequence import Sequences

pytestmark = pytest.mark.integration

POD = kube.pod("solo", namespace="")
DEPLOYMENT = kube.workload("Deployment", namespace="", replicas=3)


class RunDriver:
    """A cluster with one applied flow, and the replies to requests for its sequence diagram."""

    def __init__(self, *documents: dict[str, Any]) -> None:
        self.world = default_run()
        self.history = EventHistory(self.world.kernel)
        projections = self.world.projections
        self.sequences = Sequences(
            self.world.kernel, self.history, projections.flows, projections.watch_requests, projections.outlines
        )
        self.run(2)
        self.flow = self.world.actions.apply(list(documents))

    def run(self, seconds: float) -> None:
        self.world.kernel.run_for(round(seconds * SECOND))

    def reply(self, after: int = 0) -> SequenceReply:
        return self.sequences.reply(self.flow, after)

    def steps(self) -> dict[int, SequenceStep]:
        reply = self.reply()
        return {step.event: step for step in (*reply.opened, *reply.steps)}

    def sixteen(self, pod: str = "default/solo") -> dict[int, SequenceStep]:
        steps = self.steps()
        found = next(found for found in self.reply().pods if found.pod == pod)
        return {step.number: steps[step.event] for step in found.steps}


@pytest.fixture(scope="module")
def solo() -> RunDriver:
    driver = RunDriver(POD)
    driver.run(20)
    return driver


def _name(component: str) -> str:
    return component.partition("/")[2]


def test_the_steps_are_the_messages_and_actions_of_the_flow(solo: RunDriver) -> None:
    reply = solo.reply()
    sent = [e.id for e in solo.history.all_of_flow(solo.flow) if isinstance(e, MessageSent) and not e.quiet]
    assert [step.event for step in reply.steps if step.message] == sent and len(sent) == reply.flow.steps > 100
    assert [step.t_ns for step in reply.steps] == sorted(step.t_ns for step in reply.steps)
    actions = {step.type for step in reply.steps if step.part == "act"}
    assert {"RequestAuthorized", "SchedulingDecision", "ImagePulled", "ContainerChanged"} <= actions
    assert reply.whole and not reply.more and reply.outcomes == ()


def test_each_step_names_the_step_that_led_to_it(solo: RunDriver) -> None:
    steps = solo.steps()
    for step in solo.reply().steps[1:]:
        if step.cause:
            cause = steps[step.cause]
            assert cause.event < step.event
            assert cause.arrives_ns <= step.t_ns and cause.target == step.source, (cause, step)
    roots = [step for step in solo.reply().steps if not step.cause]
    assert [step.source for step in roots] == ["client/kubectl"], "every step goes back to the kubectl request"


def test_the_sixteen_steps_are_found_with_source_and_target(solo: RunDriver) -> None:
    found = {number: (_name(s.source), _name(s.target), s.part) for number, s in solo.sixteen().items()}
    assert found == {
        1: ("kubectl", "load-balancer", "request"), 2: ("kube-apiserver", "kube-apiserver", "act"),
        3: ("kube-apiserver", "etcd", "request"), 4: ("etcd", "kube-apiserver", "response"),
        5: ("load-balancer", "kubectl", "response"), 6: ("kube-scheduler", "kube-apiserver", "stream"),
        7: ("kube-apiserver", "kube-scheduler", "item"), 8: ("kube-scheduler", "kube-scheduler", "act"),
        9: ("kube-scheduler", "kube-apiserver", "request"), 10: ("kube-apiserver", "etcd", "request"),
        11: ("kubelet", "load-balancer", "stream"), 12: ("load-balancer", "kubelet", "item"),
        13: ("kubelet", "containerd", "request"), 14: ("containerd", "kubelet", "response"),
        15: ("kubelet", "load-balancer", "request"), 16: ("kube-apiserver", "etcd", "request"),
    }


def test_the_watches_were_opened_before_the_flow_began(solo: RunDriver) -> None:
    sixteen = solo.sixteen()
    began = solo.reply().flow.started_ns
    assert sixteen[6].t_ns < began and sixteen[11].t_ns < began
    assert {step.event for step in solo.reply().opened} >= {sixteen[6].event, sixteen[11].event}
    order = [sixteen[number].event for number in (1, 2, 3, 7, 8, 9, 10, 12, 13, 14, 15, 16)]
    assert order == sorted(order)


def test_a_growing_flow_is_read_incrementally() -> None:
    driver = RunDriver(POD)
    merged: list[SequenceStep] = []
    after, numbers = 0, []
    for _ in range(40):
        driver.run(0.1)
        reply = driver.reply(after)
        assert all(step.event > after for step in reply.steps)
        merged += reply.steps
        after = reply.upto
        numbers.append(sum(len(pod.steps) for pod in reply.pods))
    assert merged == list(driver.reply().steps)
    assert numbers == sorted(numbers) and numbers[-1] == 16


def test_every_pod_of_a_deployment_has_its_own_sixteen_steps() -> None:
    driver = RunDriver(DEPLOYMENT)
    driver.run(30)
    pods = [pod.pod for pod in driver.reply().pods]
    assert len(pods) == 3
    for pod in pods:
        sixteen = driver.sixteen(pod)
        assert sorted(sixteen) == list(range(1, 17)), pod
        assert _name(sixteen[1].source) == _name(sixteen[5].target) == "kube-controller-manager"
        assert sixteen[8].label.startswith(pod)
    assert len({driver.sixteen(pod)[3].event for pod in pods}) == 3


def english(text: DisplayText) -> str:
    return text.en if isinstance(text, Words) else text


def test_delayed_messages_are_reported_with_the_reason() -> None:
    driver = RunDriver(POD)
    for worker in range(1, 5):
        driver.world.actions.fault("cut-link", a="lb", b=f"worker-{worker}")
    driver.run(5)
    reply = driver.reply()
    steps = {step.message: step for step in reply.steps}
    held = [outcome for outcome in reply.outcomes if outcome.state == "delayed"]
    assert held and {english(outcome.reason) for outcome in held} <= {"link cut", "queued behind a lost message"}
    assert steps[held[0].message] == driver.sixteen()[12] and held[0].arrives_ns is None
    assert max(driver.sixteen()) == 12, "the kubelet has not received the Pod"
    driver.world.actions.fault("heal-all")
    driver.run(30)
    again = [outcome for outcome in driver.reply().outcomes if english(outcome.reason) == "retransmitted"]
    assert again and again[0].arrives_ns and max(driver.sixteen()) == 16


def test_a_message_to_a_hung_process_waits_at_the_target() -> None:
    driver = RunDriver(POD)
    for worker in range(1, 5):
        driver.world.actions.fault("hang-process", component=f"worker-{worker}/containerd")
    driver.run(2)
    waiting = driver.reply().outcomes
    assert [(outcome.where, outcome.arrives_ns) for outcome in waiting] == [("target", None)]


def test_an_unknown_flow_is_refused() -> None:
    driver = RunDriver(POD)
    driver.run(1)
    with pytest.raises(KeyError):
        driver.sequences.reply(999_999)
