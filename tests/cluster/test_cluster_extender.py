"""An extender in a container, called by the control plane's scheduler over the cluster's network."""

import pytest

from orrery.cluster import parse
from orrery.kernel import SECOND
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import manifests, state

pytestmark = pytest.mark.integration

CLUSTER = """
apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers:
  - {name: worker-1, labels: {example.com/rank: "2"}}
  - {name: worker-2, labels: {example.com/rank: "9", disk: ssd}}
  - {name: worker-3, labels: {disk: ssd}}
scheduler:
  apiVersion: kubescheduler.config.k8s.io/v1
  kind: KubeSchedulerConfiguration
  extenders:
    - urlPrefix: http://worker-1:8888/scheduler
      filterVerb: filter
      prioritizeVerb: prioritize
      weight: 5
      httpTimeout: 2s
"""


def extender(*arguments: str) -> dict[str, object]:
    """The extender's Pod. It has a node already, because the scheduler that needs it cannot place it."""
    container = {"command": ["scheduler-extender", "--port=8888", *arguments]}
    return manifests.pod("extender", nodeName="worker-1", hostNetwork=True, container=container)


def placed(*arguments: str) -> tuple[Simulation, str]:
    """The node of a Pod; "" while it is pending."""
    world = Simulation(5, parse(CLUSTER).replace(dns_installed=False))
    world.actions.apply([extender(*arguments)])
    world.kernel.run_for(15 * SECOND)
    world.actions.apply([manifests.pod("web")])
    world.kernel.run_for(15 * SECOND)
    assert not world.kernel.faults.bugs
    assert [message for message in world.store.drain().messages if message.protocol == "traffic"]
    return world, state.node_of(state.pods(world, "web")[0])


def test_an_extender_filters_and_scores() -> None:
    world, node = placed("--only=disk=ssd", "--prefer=example.com/rank")
    assert node == "worker-2"
    log = [text for _, text in world.kernel.process("worker-1/extender").output if "kube-proxy" not in text]
    assert log == ["listening on :8888", "POST /scheduler/filter for default/web",
                   "POST /scheduler/prioritize for default/web"]


def test_an_extender_that_hangs_or_answers_nonsense_is_named_in_the_pods_events() -> None:
    for arguments, words in (("--badly=hang", "context deadline exceeded"), ("--badly=lie", "node-that-nobody-knows")):
        world, node = placed(arguments)
        assert node == ""
        messages = [event["message"] for event in state.events_about(world, "web", "FailedScheduling")]
        assert any(words in message and "http://worker-1:8888/scheduler" in message for message in messages)
