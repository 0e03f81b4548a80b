"""The binding cycle: Reserve, Permit and its wait, PreBind, Bind, PostBind, and what happens when a step fails."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from scheduler_objects import a_node, a_pod
from scheduler_world import World

from orrery.kernel import MILLISECOND, SECOND
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import NODES
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.events import BindingEnded, BindingPhase, QueueChanged
from orrery.scheduler.framework import (
    SKIP,
    SUCCESS,
    Attempt,
    BindPlugin,
    Code,
    Framework,
    Handle,
    PermitPlugin,
    Plugin,
    PostBindPlugin,
    PreBindPlugin,
    ReservePlugin,
    Status,
    failure,
    unschedulable,
)
from orrery.scheduler.plugins import PLUGINS
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

Calls = list[str]


def a_world(*plugins: Plugin, nodes: int = 1, cpu: str = "1", **config: Any) -> World:
    """A scheduler with these plugins in addition to the default ones."""

    def profile() -> Framework:
        return Framework([*plugins, *(plugin() for plugin in PLUGINS)])

    world = World(config=SchedulerConfig(profiles=(profile,), leader_elect=False, **config))
    for number in range(1, nodes + 1):
        world.api.put("nodes", a_node(f"n{number}", cpu))
    world.run_for(1 * SECOND)
    return world


def phases(world: World) -> list[tuple[str, str]]:
    return [(event.point, event.code) for event in world.events if isinstance(event, BindingPhase)]


def condition_of(world: World, pod: str = "web") -> tuple[str, str]:
    condition = find_condition(world.api.get("pods", f"default/{pod}"), "PodScheduled") or {}
    return condition.get("reason", ""), condition.get("message", "")


def pods_on_nodes(world: World) -> int:
    """How many Pods the scheduler's cache counts on nodes, assumed ones included."""
    return sum(len(node.pods) for node in world.schedulers["cp-1/kube-scheduler"].cache.snapshot().nodes)


class Keeper(ReservePlugin):
    """Records its calls and returns the given answer."""

    def __init__(self, name: str, calls: Calls, answer: Callable[[], Status] = lambda: SUCCESS) -> None:
        self.name = name
        self.calls = calls
        self.answer = answer

    def reserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> Status:
        self.calls.append(f"{self.name} reserves {pod.name} on {node.name}")
        return self.answer()

    def unreserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> None:
        self.calls.append(f"{self.name} unreserves {pod.name}")


class Gatekeeper(PermitPlugin):
    """Makes Pods wait at Permit; keeps the handle so that a test can allow or reject them."""

    name = "Gatekeeper"
    handle: Handle

    def __init__(self, wait_ns: int = 60 * SECOND, answer: Code = Code.WAIT) -> None:
        self.wait_ns = wait_ns
        self.answer = answer

    def started(self, handle: Handle) -> None:
        self.handle = handle

    def permit(self, pod: PodInfo, node: NodeInfo) -> tuple[Status, int]:
        return Status(self.answer, ("not today",) if self.answer is not Code.WAIT else ()), self.wait_ns


class Preparer(PreBindPlugin):
    """Delays the binding by some seconds."""

    name = "Preparer"

    def __init__(self, answer: Status = SUCCESS, takes_ns: int = 3 * SECOND, concerned: bool = True) -> None:
        self.answer = answer
        self.takes_ns = takes_ns
        self.concerned = concerned

    def has_work(self, pod: PodInfo, node_name: str, attempt: Attempt) -> bool:
        return self.concerned

    async def pre_bind(self, pod: PodInfo, node_name: str, handle: Handle, attempt: Attempt) -> Status:
        await handle.sleep(self.takes_ns)
        return self.answer


class PostBindRecorder(PostBindPlugin):
    name = "PostBindRecorder"

    def __init__(self, calls: Calls) -> None:
        self.calls = calls

    def post_bind(self, pod: PodInfo, node_name: str) -> None:
        self.calls.append(f"{pod.name} is on {node_name}")


def test_extension_points_run_and_are_reported_in_order() -> None:
    calls: Calls = []
    world = a_world(Keeper("Keeper", calls), Gatekeeper(answer=Code.SUCCESS), Preparer(), PostBindRecorder(calls))
    world.api.put("pods", a_pod("web"))
    world.run_for(2 * SECOND)
    assert world.node_of("web") == ""  # the Preparer takes three seconds
    world.run_for(2 * SECOND)
    assert world.node_of("web") == "n1"
    assert calls == ["Keeper reserves web on n1", "web is on n1"]
    assert phases(world) == [
        ("Reserve", "Success"), ("Permit", "Success"), ("PreBind", ""), ("PreBind", "Success"), ("PostBind", "Success"),
    ]


def test_without_binding_plugins_only_the_binding_is_reported() -> None:
    world = a_world()
    world.api.put("pods", a_pod("web"))
    world.run_for(1 * SECOND)
    assert (world.node_of("web"), phases(world)) == ("n1", [])
    assert sum(isinstance(event, BindingEnded) for event in world.events) == 1


def test_a_failed_reserve_unreserves_in_reverse_order_and_the_pod_waits_for_that_plugin() -> None:
    calls: Calls = []
    refusing = Keeper("Refusing", calls, lambda: unschedulable("node(s) had no more licences"))
    world = a_world(Keeper("First", calls), refusing, Keeper("Never", calls))
    world.api.put("pods", a_pod("web"))
    world.run_for(1 * SECOND)
    assert calls == [
        "First reserves web on n1", "Refusing reserves web on n1",
        "Never unreserves web", "Refusing unreserves web", "First unreserves web",
    ]
    assert condition_of(world) == ("Unschedulable", "0/1 nodes are available: 1 node(s) had no more licences.")
    assert pods_on_nodes(world) == 0
    [waiting] = [event for event in world.events if isinstance(event, QueueChanged)][-1].unschedulable
    assert waiting.refused_by == ("Refusing",)
    world.run_for(60 * SECOND)
    assert len(world.decisions()) == 1


def raising() -> Status:
    raise KeyError("no such licence")


@pytest.mark.parametrize("answer", [lambda: failure("the licence server is down"), raising])
def test_an_error_in_reserve_names_the_plugin_and_the_pod_backs_off(answer: Callable[[], Status]) -> None:
    calls: Calls = []
    answers = [answer]
    world = a_world(Keeper("Keeper", calls, lambda: answers.pop()() if answers else SUCCESS))
    world.api.put("pods", a_pod("web"))
    world.run_for(500 * MILLISECOND)
    reason, message = condition_of(world)
    assert reason == "SchedulerError"
    assert message in ('running Reserve plugin "Keeper": the licence server is down',
                       "running Reserve plugin \"Keeper\": KeyError: 'no such licence'")
    assert (pods_on_nodes(world), calls[-1]) == (0, "Keeper unreserves web")
    world.run_for(2 * SECOND)
    assert world.node_of("web") == "n1"


def test_a_waiting_pod_is_bound_after_every_permit_plugin_allows_it() -> None:
    gatekeeper = Gatekeeper()
    world = a_world(gatekeeper)
    world.api.put("pods", a_pod("web", "1"))
    world.api.put("pods", a_pod("next", "1"))
    world.run_for(1 * SECOND)
    assert (world.node_of("web"), pods_on_nodes(world)) == (
        "",
        1,
    )  # assumed: it uses the node's resources while it waits
    assert world.api.get("pods", "default/web")["status"]["nominatedNodeName"] == "n1"
    reason, message = condition_of(world, "next")
    assert reason == "Unschedulable" and message.startswith("0/1 nodes are available: 1 Insufficient cpu.")
    shown = [event for event in world.events if isinstance(event, QueueChanged)][-1].permits
    assert [(each.pod, each.node, each.until_ns[0][0]) for each in shown] == [("default/web", "n1", "Gatekeeper")]
    [waiting] = gatekeeper.handle.waiting()
    assert (waiting.pod.name, waiting.pending) == ("web", ("Gatekeeper",))
    waiting.allow("Somebody")
    waiting.allow("Gatekeeper")
    world.run_for(1 * SECOND)
    assert world.node_of("web") == "n1"
    assert phases(world)[:2] == [("Permit", "Wait"), ("WaitOnPermit", "Success")]
    assert [event for event in world.events if isinstance(event, QueueChanged)][-1].permits == ()


def test_a_permit_timeout_rejects_the_pod_and_frees_its_resources() -> None:
    calls: Calls = []
    world = a_world(Gatekeeper(90 * SECOND), Keeper("Keeper", calls))
    world.api.put("pods", a_pod("web", "1"))
    world.api.put("pods", a_pod("next", "1"))
    world.run_for(89 * SECOND)
    assert [each.pod for each in world.decisions()] == ["default/web", "default/next"]
    world.run_for(2 * SECOND)
    message = "rejected due to timeout after waiting 1m30s at plugin Gatekeeper"
    assert condition_of(world) == ("Unschedulable", f"0/1 nodes are available: 1 {message}.")
    assert world.api.get("pods", "default/web")["status"].get("nominatedNodeName") is None
    assert "Keeper unreserves web" in calls
    assert world.decisions()[-1].pod == "default/next"  # requeued because resources became free
    assert world.decisions()[-1].selected == "n1"


def test_a_plugin_can_reject_a_waiting_pod() -> None:
    gatekeeper = Gatekeeper()
    world = a_world(gatekeeper)
    world.api.put("pods", a_pod("web"))
    world.run_for(1 * SECOND)
    gatekeeper.handle.waiting()[0].reject("Gatekeeper", "the others did not come")
    world.run_for(1 * SECOND)
    assert condition_of(world) == ("Unschedulable", "0/1 nodes are available: 1 the others did not come.")
    assert (gatekeeper.handle.waiting(), pods_on_nodes(world)) == ((), 0)


def test_deleting_a_waiting_pod_frees_its_resources_for_pending_pods() -> None:
    calls: Calls = []
    gatekeeper = Gatekeeper()
    world = a_world(gatekeeper, Keeper("Keeper", calls))
    world.api.put("pods", a_pod("web", "1"))
    world.api.put("pods", a_pod("next", "1"))
    world.run_for(1 * SECOND)
    world.api.delete("pods", "default/web")
    world.run_for(2 * SECOND)
    assert [(each.pod, each.selected) for each in world.decisions()][-1] == ("default/next", "n1")
    assert "Keeper unreserves web" in calls
    assert [each.pod.name for each in gatekeeper.handle.waiting()] == ["next"]


def test_a_pod_rejected_at_once_keeps_no_nominated_node() -> None:
    world = a_world(Gatekeeper(1))
    world.api.put("pods", a_pod("web"))
    world.run_for(2 * SECOND)
    assert (
        condition_of(world)[1]
        == "0/1 nodes are available: 1 rejected due to timeout after waiting 1ns at plugin Gatekeeper."
    )
    assert world.api.get("pods", "default/web")["status"].get("nominatedNodeName") is None


class PairPermit(PermitPlugin):
    """Binds Pods with the same label in pairs: the first waits for the second."""

    name = "PairPermit"
    handle: Handle

    def started(self, handle: Handle) -> None:
        self.handle = handle

    def permit(self, pod: PodInfo, node: NodeInfo) -> tuple[Status, int]:
        others = [each for each in self.handle.waiting() if each.pod.labels == pod.labels]
        for other in others:
            other.allow(self.name)
        return (SUCCESS, 0) if others else (Status(Code.WAIT), 60 * SECOND)


def test_paired_pods_are_bound_together() -> None:
    world = a_world(PairPermit(), nodes=2)
    world.api.put("pods", a_pod("one", "1", labels={"pair": "a"}))
    world.run_for(30 * SECOND)
    assert world.node_of("one") == ""
    world.api.put("pods", a_pod("two", "1", labels={"pair": "a"}))
    world.run_for(1 * SECOND)
    assert sorted([world.node_of("one"), world.node_of("two")]) == ["n1", "n2"]


def test_a_plugin_can_activate_an_unschedulable_pod() -> None:
    gatekeeper = Gatekeeper(answer=Code.SUCCESS)
    world = a_world(gatekeeper)
    world.api.put("pods", a_pod("big", "4"))
    world.run_for(5 * SECOND)
    assert gatekeeper.handle.activate("uid-big")
    assert not gatekeeper.handle.activate("uid-unknown")
    world.run_for(1 * SECOND)
    assert [each.attempts for each in world.decisions()] == [1, 2]


def test_a_pod_refused_at_permit_is_unschedulable() -> None:
    world = a_world(Gatekeeper(answer=Code.UNSCHEDULABLE))
    world.api.put("pods", a_pod("web"))
    world.run_for(1 * SECOND)
    assert condition_of(world) == ("Unschedulable", "0/1 nodes are available: 1 not today.")
    assert (phases(world), pods_on_nodes(world)) == ([("Permit", "Unschedulable")], 0)


def test_a_permit_answer_other_than_success_refusal_or_wait_is_an_error() -> None:
    world = a_world(Gatekeeper(answer=Code.SKIP))
    world.api.put("pods", a_pod("web"))
    world.run_for(500 * MILLISECOND)
    assert condition_of(world) == ("SchedulerError", 'running Permit plugin "Gatekeeper": not today')


def test_a_failed_pre_bind_unreserves_and_the_pod_is_retried_after_backoff() -> None:
    calls: Calls = []
    world = a_world(Keeper("Keeper", calls), Preparer(failure("the volume is lost"), takes_ns=0))
    world.api.put("pods", a_pod("web"))
    world.run_for(500 * MILLISECOND)
    assert condition_of(world) == ("SchedulerError", 'running PreBind plugin "Preparer": the volume is lost')
    assert (calls[-1], pods_on_nodes(world), world.api.bindings) == ("Keeper unreserves web", 0, [])
    world.run_for(2 * SECOND)
    assert len(world.decisions()) == 2


def test_a_pre_bind_plugin_without_work_is_skipped_and_no_node_is_nominated() -> None:
    world = a_world(Preparer(failure("never"), concerned=False))
    world.api.put("pods", a_pod("web"))
    world.run_for(1 * SECOND)
    assert world.node_of("web") == "n1"
    assert "nominatedNodeName" not in world.api.get("pods", "default/web")["status"]


def test_other_pods_are_scheduled_while_one_is_being_bound() -> None:
    world = a_world(Preparer(takes_ns=30 * SECOND), nodes=2)
    world.api.put("pods", a_pod("web", "1"))
    world.api.put("pods", a_pod("next", "1"))
    world.run_for(1 * SECOND)
    assert sorted(str(each.selected) for each in world.decisions()) == ["n1", "n2"]


class PartialBinder(BindPlugin):
    """Binds some Pods itself and skips the others."""

    name = "PartialBinder"

    def __init__(self, calls: Calls) -> None:
        self.calls = calls

    async def bind(self, pod: PodInfo, node_name: str, handle: Handle) -> Status:
        if pod.name != "mine":
            return SKIP
        self.calls.append(f"{handle.now_ns // SECOND}s: {pod.name}, {len(handle.watch(NODES))} node")
        await handle.api.bind(pod.object, node_name)
        return SUCCESS


def test_the_first_bind_plugin_that_does_not_skip_binds_the_pod() -> None:
    calls: Calls = []
    world = a_world(PartialBinder(calls))
    world.api.put("pods", a_pod("mine"))
    world.api.put("pods", a_pod("other"))
    world.run_for(1 * SECOND)
    assert (world.node_of("mine"), world.node_of("other"), calls) == ("n1", "n1", ["1s: mine, 1 node"])


class WaitForSecondNode(PreBindPlugin):
    """Waits until there is a second node."""

    name = "WaitForSecondNode"

    async def pre_bind(self, pod: PodInfo, node_name: str, handle: Handle, attempt: Attempt) -> Status:
        nodes = handle.watch(NODES)
        there = await handle.until(lambda: len(nodes) > 1, 10 * SECOND)
        return SUCCESS if there else failure("timed out waiting for another node")


def test_a_pre_bind_plugin_can_wait_for_a_watched_object() -> None:
    world = a_world(WaitForSecondNode())
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert world.node_of("web") == ""
    world.api.put("nodes", a_node("n2"))
    world.run_for(1 * SECOND)
    assert world.node_of("web") == "n1"


def test_a_pre_bind_plugin_that_waits_too_long_times_out() -> None:
    world = a_world(WaitForSecondNode())
    world.api.put("pods", a_pod("web"))
    world.run_for(11 * SECOND)
    assert condition_of(world)[1] == 'running PreBind plugin "WaitForSecondNode": timed out waiting for another node'


def test_each_pod_is_scheduled_by_the_profile_it_names() -> None:
    calls: Calls = []

    def second() -> Framework:
        return Framework([Keeper("Keeper", calls), *(plugin() for plugin in PLUGINS)], profile="second")

    def first() -> Framework:
        return Framework([plugin() for plugin in PLUGINS])

    world = World(config=SchedulerConfig(profiles=(first, second), leader_elect=False))
    world.api.put("nodes", a_node("n"))
    world.api.put("pods", a_pod("web"))
    world.api.put("pods", a_pod("special", schedulerName="second"))
    world.api.put("pods", a_pod("foreign", schedulerName="somebody-else"))
    world.run_for(1 * SECOND)
    assert {each.pod: each.profile for each in world.decisions()} == {
        "default/web": "default-scheduler", "default/special": "second",
    }
    assert calls == ["Keeper reserves special on n"]
    assert world.node_of("foreign") == ""
    reporters = {each["involvedObject"]["name"]: each["reportingComponent"] for each in world.api.all("events")}
    assert reporters == {"web": "default-scheduler", "special": "second"}
