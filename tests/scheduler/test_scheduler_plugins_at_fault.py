"""Plugins that raise or return invalid values at each extension point: only that Pod waits, and the plugin is named."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

import pytest
from scheduler_objects import a_node, a_pod, decide
from scheduler_world import World

from orrery.kernel import SECOND
from orrery.machinery.objects import find_condition
from orrery.scheduler.changes import NODE, Action
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.events import PreemptionPhase, QueueChanged
from orrery.scheduler.framework import (
    SKIP,
    SUCCESS,
    Attempt,
    BindPlugin,
    EventHint,
    FilterCheck,
    FilterPlugin,
    Framework,
    Handle,
    Nomination,
    PermitPlugin,
    Plugin,
    PostBindPlugin,
    PostFilterPlugin,
    PreBindPlugin,
    ReservePlugin,
    ScorePlugin,
    Scorer,
    Status,
    failure,
    unresolvable,
    unschedulable,
)
from orrery.scheduler.plugins import PLUGINS
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot


def a_bug(pod: PodInfo | None = None) -> None:
    if pod is None or pod.name == "bad":
        raise ZeroDivisionError("a bug")


class RaisingCheck(FilterCheck):
    def __init__(self, pod: PodInfo) -> None:
        self.pod = pod

    def filter(self, node: NodeInfo) -> Status:
        a_bug(self.pod)
        return SUCCESS


class RaisingScorer(Scorer):
    def __init__(self, pod: PodInfo, point: str) -> None:
        self.pod = pod
        self.point = point

    def score(self, node: NodeInfo) -> int:
        if self.point == "Score":
            a_bug(self.pod)
        return 1

    def normalize(self, scores: list[int]) -> list[int]:
        if self.point == "NormalizeScore":
            a_bug(self.pod)
        return scores


class AtPreFilter(FilterPlugin):
    name = "Faulty"

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        a_bug(pod)
        return SKIP


class AtFilter(FilterPlugin):
    name = "Faulty"

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        return RaisingCheck(pod)


class AtPreScore(ScorePlugin):
    name = "Faulty"

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        a_bug(pod)
        return SKIP


class AtScore(ScorePlugin):
    name = "Faulty"

    def __init__(self, point: str) -> None:
        self.point = point

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        return RaisingScorer(pod, self.point)


class AtReserve(ReservePlugin):
    name = "Faulty"

    def reserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> Status:
        a_bug(pod)
        return SUCCESS

    def unreserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> None:
        a_bug(pod)


class AtPermit(PermitPlugin):
    name = "Faulty"

    def permit(self, pod: PodInfo, node: NodeInfo) -> tuple[Status, int]:
        a_bug(pod)
        return SUCCESS, 0


class AtPreFlight(PreBindPlugin):
    name = "Faulty"

    def has_work(self, pod: PodInfo, node_name: str, attempt: Attempt) -> bool:
        a_bug(pod)
        return False


class AtPreBind(PreBindPlugin):
    name = "Faulty"

    async def pre_bind(self, pod: PodInfo, node_name: str, handle: Handle, attempt: Attempt) -> Status:
        a_bug(pod)
        return SUCCESS


class AtBind(BindPlugin):
    name = "Faulty"

    async def bind(self, pod: PodInfo, node_name: str, handle: Handle) -> Status:
        a_bug(pod)
        return SKIP


def a_world(*plugins: Plugin) -> World:
    def profile() -> Framework:
        return Framework([*plugins, *(plugin() for plugin in PLUGINS)])

    world = World(config=SchedulerConfig(profiles=(profile,), leader_elect=False))
    world.api.put("nodes", a_node("a", "2"))
    world.api.put("nodes", a_node("b", "2"))
    world.run_for(1 * SECOND)
    return world


def condition_of(world: World, pod: str) -> dict[str, Any]:
    return find_condition(world.api.get("pods", f"default/{pod}"), "PodScheduled") or {}


BUG = "ZeroDivisionError: a bug"
FAULTS: list[tuple[Callable[[], Plugin], str]] = [
    (AtPreFilter, f'running PreFilter plugin "Faulty": {BUG}'),
    (AtFilter, f'running "Faulty" filter plugin: {BUG}'),
    (AtPreScore, f'running PreScore plugin "Faulty": {BUG}'),
    (lambda: AtScore("Score"), f'running Score plugins: plugin "Faulty" failed with: {BUG}'),
    (lambda: AtScore("NormalizeScore"), f'running Normalize on Score plugins: plugin "Faulty" failed with: {BUG}'),
    (AtReserve, f'running Reserve plugin "Faulty": {BUG}'),
    (AtPermit, f'running Permit plugin "Faulty": {BUG}'),
    (AtPreFlight, f'running PreBindPreFlight "Faulty": {BUG}'),
    (AtPreBind, f'running PreBind plugin "Faulty": {BUG}'),
    (AtBind, f'running Bind plugin "Faulty": {BUG}'),
]


@pytest.mark.parametrize(("make", "message"), FAULTS, ids=[message for _, message in FAULTS])
def test_a_plugin_that_raises_is_named_and_blocks_only_its_pod(
    make: Callable[[], Plugin], message: str
) -> None:
    world = a_world(make())
    world.api.put("pods", a_pod("bad"))
    world.api.put("pods", a_pod("good"))
    world.run_for(3 * SECOND)
    condition = condition_of(world, "bad")
    assert (condition["reason"], condition["message"]) == ("SchedulerError", message)
    assert (world.node_of("bad"), world.node_of("good") in ("a", "b")) == ("", True)
    assert sum(len(node.pods) for node in world.schedulers["cp-1/kube-scheduler"].cache.snapshot().nodes) == 1


class Quitting(FilterPlugin):
    name = "Quitting"

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        raise SystemExit("enough")


def test_a_plugin_cannot_end_the_process() -> None:
    decision = decide(a_pod(), [a_node("n")], framework=Framework([Quitting()]))
    assert (decision.failed, decision.message) == (True, 'running PreFilter plugin "Quitting": SystemExit: enough')


class Gate(Plugin):
    name = "Gate"

    def pre_enqueue(self, pod: PodInfo) -> Status:
        a_bug(pod)
        return SUCCESS


def test_an_error_in_pre_enqueue_is_reported_and_keeps_the_pod_out_of_the_queue() -> None:
    world = a_world(Gate())
    world.api.put("pods", a_pod("bad"))
    world.api.put("pods", a_pod("good"))
    world.run_for(1 * SECOND)
    assert condition_of(world, "bad")["message"] == f'running PreEnqueue plugin "Gate": {BUG}'
    assert [each.pod for each in world.decisions()] == ["default/good"]
    [waiting] = [event for event in world.events if isinstance(event, QueueChanged)][-1].unschedulable
    assert waiting.refused_by == ("Gate",)


def test_only_the_leader_reports_an_error_in_pre_enqueue() -> None:
    def profile() -> Framework:
        return Framework([Gate(), *(plugin() for plugin in PLUGINS)])

    world = World(schedulers=3, config=SchedulerConfig(profiles=(profile,)))
    world.api.put("nodes", a_node("a"))
    world.api.put("pods", a_pod("bad"))
    world.run_for(10 * SECOND)
    [event] = [each for each in world.api.all("events") if each["reason"] == "FailedScheduling"]
    assert (event["count"], condition_of(world, "bad")["message"]) == (1, f'running PreEnqueue plugin "Gate": {BUG}')


class Unready(PermitPlugin):
    name = "Unready"

    def started(self, handle: Handle) -> None:
        a_bug()

    def permit(self, pod: PodInfo, node: NodeInfo) -> tuple[Status, int]:
        return SUCCESS, 0


def test_an_error_while_starting_a_plugin_is_only_logged() -> None:
    world = a_world(Unready())
    world.api.put("pods", a_pod("web"))
    world.run_for(1 * SECOND)
    assert world.node_of("web")
    output = world.kernel.hosts["cp-1"].processes["kube-scheduler"].output
    assert [text for _, text in output] == [f'starting plugin "Unready": {BUG}']


class AtPostBind(PostBindPlugin):
    name = "AtPostBind"

    def post_bind(self, pod: PodInfo, node_name: str) -> None:
        a_bug()


def test_an_error_in_post_bind_is_only_logged() -> None:
    world = a_world(AtPostBind())
    world.api.put("pods", a_pod("web"))
    world.run_for(1 * SECOND)
    assert world.node_of("web")
    output = world.kernel.hosts["cp-1"].processes["kube-scheduler"].output
    assert [text for _, text in output] == [f'running PostBind plugin "AtPostBind": {BUG}']


class RaisingHint(FilterPlugin):
    """Refuses every Pod, and raises in its event hint."""

    name = "RaisingHint"

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        return unresolvable("never")

    def hints(self) -> Sequence[EventHint]:
        def cures(pod: PodInfo, event: object) -> bool:
            raise LookupError

        return (EventHint(NODE, Action.ADD, cures),)


def test_an_event_hint_that_raises_requeues_the_pod() -> None:
    world = a_world(RaisingHint())
    world.api.put("pods", a_pod("web"))
    world.run_for(2 * SECOND)
    world.api.put("nodes", a_node("c"))
    world.run_for(2 * SECOND)
    assert [each.attempts for each in world.decisions()] == [1, 2]
    assert condition_of(world, "web")["message"].startswith("0/3 nodes are available: never.")


class Nonsense(FilterPlugin):
    name = "Nonsense"

    def __init__(self, answer: Any) -> None:
        self.answer = answer

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        return self.answer  # type: ignore[no-any-return]


class NoStatus(FilterCheck):
    def filter(self, node: NodeInfo) -> Status:
        return None  # type: ignore[return-value]


@pytest.mark.parametrize(("answer", "message"), [
    (None, 'running PreFilter plugin "Nonsense": it returned neither a check nor a verdict but NoneType'),
    (NoStatus(), "running \"Nonsense\" filter plugin: AttributeError: 'NoneType' object has no attribute 'code'"),
])
def test_a_plugin_that_returns_none_gets_an_error(answer: Any, message: str) -> None:
    decision = decide(a_pod(), [a_node("n")], framework=Framework([Nonsense(answer)]))
    assert (decision.failed, decision.message) == (True, message)


class Preempting(PostFilterPlugin):
    """Nominates node a, with all Pods there as victims."""

    name = "Preempting"

    def __init__(self, answer: Callable[[Snapshot], Nomination | Status], outcome: Status = SUCCESS) -> None:
        self.answer = answer
        self.outcome = outcome
        self.failed: dict[str, str] = {}

    def post_filter(self, pod: PodInfo, snapshot: Snapshot, attempt: Attempt) -> Nomination | Status:
        self.failed = {node: status.plugin for node, status in attempt.failed.items()}
        return self.answer(snapshot)

    async def carry_out(self, pod: PodInfo, nomination: Nomination, handle: Handle) -> Status:
        await handle.sleep(5 * SECOND)
        return self.outcome


def evict_all_from_a(snapshot: Snapshot) -> Nomination:
    node = snapshot.node("a")
    assert node is not None
    return Nomination("a", tuple(node.pods.values()), reprieved=())


def fill_nodes(world: World) -> World:
    for node in ("a", "b"):
        world.api.put("pods", a_pod(f"on-{node}", "2", node=node))
    world.run_for(1 * SECOND)
    return world


def test_a_nominated_pod_is_retried_only_after_the_preemption_ends() -> None:
    preempting = Preempting(evict_all_from_a)
    world = fill_nodes(a_world(preempting))
    world.api.put("pods", a_pod("web", "2", priority=5))
    world.run_for(1 * SECOND)
    assert preempting.failed == {"a": "NodeResourcesFit", "b": "NodeResourcesFit"}
    [decision] = world.decisions()
    assert decision.preemption is not None
    assert (decision.nominated, [victim.pod for victim in decision.preemption.victims]) == ("a", ["default/on-a"])
    assert world.api.get("pods", "default/web")["status"]["nominatedNodeName"] == "a"
    assert [event for event in world.events if isinstance(event, QueueChanged)][-1].nominated == (("a", "default/web"),)
    world.api.delete("pods", "default/on-a")  # the resources are free, but the plugin has not finished
    world.run_for(2 * SECOND)
    assert len(world.decisions()) == 1
    world.run_for(3 * SECOND)
    assert (world.node_of("web"), world.decisions()[-1].evaluated) == ("a", 1)
    assert [event.state for event in world.events if isinstance(event, PreemptionPhase)] == ["begun", "done"]
    assert [event for event in world.events if isinstance(event, QueueChanged)][-1].nominated == ()


def test_resources_freed_by_preemption_are_not_used_by_a_pod_of_lower_priority() -> None:
    world = fill_nodes(a_world(Preempting(evict_all_from_a)))
    world.api.put("pods", a_pod("web", "2", priority=5))
    world.run_for(1 * SECOND)
    world.api.delete("pods", "default/on-a")
    world.api.put("pods", a_pod("thief", "2", priority=1))
    world.run_for(10 * SECOND)
    assert (world.node_of("web"), world.node_of("thief")) == ("a", "")


def test_deleting_a_nominated_pod_lets_the_pods_that_yielded_be_scheduled() -> None:
    world = fill_nodes(a_world(Preempting(evict_all_from_a)))
    world.api.put("pods", a_pod("web", "2", priority=5))
    world.run_for(7 * SECOND)
    world.api.put("pods", a_pod("next", "2", priority=5, preemptionPolicy="Never"))
    world.api.delete("pods", "default/on-a")
    world.api.delete("pods", "default/web")
    world.run_for(10 * SECOND)
    assert world.node_of("next") == "a"


@pytest.mark.parametrize("outcome", [failure("the API server is away"), None])
def test_a_pod_is_retried_after_a_failed_preemption(outcome: Status | None) -> None:
    world = fill_nodes(a_world(Preempting(evict_all_from_a, outcome or SUCCESS)))
    if outcome is None:
        async def carry_out(pod: PodInfo, nomination: Nomination, handle: Handle) -> Status:
            raise ConnectionError("gone")

        plugin = world.schedulers["cp-1/kube-scheduler"].profiles["default-scheduler"].post_filters[0]
        plugin.carry_out = carry_out  # type: ignore[method-assign]
    world.api.put("pods", a_pod("web", "2", priority=5))
    world.run_for(8 * SECOND)
    assert len(world.decisions()) >= 2
    reasons = {event.reason for event in world.events if isinstance(event, PreemptionPhase) and event.state == "failed"}
    assert reasons == {"the API server is away" if outcome else "ConnectionError: gone"}


@pytest.mark.parametrize(("answer", "nominated", "after"), [
    (lambda snapshot: unschedulable("preemption: no victims"), None, " preemption: no victims"),
    (lambda snapshot: Nomination("", reasons=("preemption: nothing helps",)), "", " preemption: nothing helps"),
    (lambda snapshot: failure("cannot list"), None, " cannot list"),
    (lambda snapshot: a_bug(), None, f' running PostFilter plugin "Preempting": {BUG}'),
    (lambda snapshot: 7, None, ' running PostFilter plugin "Preempting": it returned int'),
])
def test_the_message_of_post_filter_follows_the_reasons(answer: Any, nominated: str | None, after: str) -> None:
    others = ("DefaultPreemption", "DynamicResources")
    framework = Framework([Preempting(answer), *(plugin() for plugin in PLUGINS if plugin.name not in others)])
    decision = decide(a_pod("web", "4"), [a_node("a", "2")], framework=framework)
    assert decision.message == f"0/1 nodes are available: 1 Insufficient cpu.{after}"
    assert (decision.nominated, decision.preemption, decision.failed) == (nominated, None, False)


class Times:
    """A clock that advances by one each time it is read."""

    def __init__(self) -> None:
        self.now = 0

    def __call__(self) -> int:
        self.now += 1
        return self.now


def test_plugin_durations_are_recorded_only_with_a_clock() -> None:
    nodes = [a_node("a"), a_node("b"), a_node("small", "1")]
    assert decide(a_pod("web", "2"), nodes).timings == ()
    timed = decide(a_pod("web", "2"), nodes, clock=Times())
    spent = {(each.point, each.plugin): (each.ns, each.calls) for each in timed.timings}
    assert spent["PreFilter", "NodeResourcesFit"] == (1, 1)
    assert spent["Filter", "NodeResourcesFit"] == (3, 3)
    assert spent["PreScore", "NodeResourcesFit"] == (1, 1)
    assert spent["Score", "NodeResourcesFit"] == (2, 2)
    assert spent["NormalizeScore", "TaintToleration"] == (1, 1)
    assert decide(a_pod("web", "2"), nodes).nodes == timed.nodes
