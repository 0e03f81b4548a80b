"""Extenders: called after the filter and score plugins; what happens to Pods when one hangs, fails or returns nonsense.

Source: kube-scheduler ``extender.go``; the documentation page "Scheduler Configuration", Extenders.
"""

from collections.abc import Callable
from typing import Any

import pytest
from scheduler_objects import a_node, a_pod
from scheduler_world import World

from orrery.kernel import SECOND, Call, Process
from orrery.machinery.objects import find_condition
from orrery.machinery.wire import ApiResponse
from orrery.scheduler.config import ExtenderConfig, SchedulerConfig
from orrery.scheduler.extender_client import PROTOCOL

URL = "http://extender:8888/scheduler"
Answer = Callable[[str, Any], object]


class Service:
    """An extender with the given answers; ``asked`` lists the requests it received."""

    def __init__(self, world: World, answer: Answer) -> None:
        self.asked: list[tuple[str, Any]] = []
        self.answer = answer
        world.kernel.add_host("extender", ip="10.0.0.9").add_process("extender", self._main)

    async def _main(self, process: Process) -> None:
        async def handle(call: Call) -> object:
            self.asked.append((call.kind, call.body))
            found = self.answer(call.kind.rpartition("/")[2], call.body)
            if found == "hang":
                await process.event().wait()
            return found if isinstance(found, ApiResponse) else ApiResponse(200, found)

        process.serve(8888, handle, protocol=PROTOCOL)
        await process.event().wait()


def lab(answer: Answer, *nodes: str, **extender: Any) -> tuple[World, Service]:
    config = ExtenderConfig(URL, **({"filter_verb": "filter"} | extender))
    world = World(config=SchedulerConfig(extenders=(config,)))
    service = Service(world, answer)
    world.run_for(1 * SECOND)
    for name in nodes or ("a", "b"):
        world.api.put("nodes", a_node(name))
    return world, service


def message_of(world: World, pod: str = "web") -> str:
    condition = find_condition(world.api.get("pods", f"default/{pod}"), "PodScheduled")
    return str(condition["message"]) if condition else ""


def takes(*names: str, failed: dict[str, str] | None = None) -> Answer:
    return lambda verb, body: {"NodeNames": list(names), "FailedNodes": failed or {}, "Error": ""}


def test_an_extender_filters_the_nodes_that_passed_the_plugins() -> None:
    world, service = lab(takes("b", failed={"a": "too warm"}))
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert world.node_of("web") == "b"
    (kind, body), *_ = service.asked
    assert kind == "POST /scheduler/filter"
    assert [node["metadata"]["name"] for node in body["Nodes"]["items"]] == ["a", "b"]
    assert (body["Pod"]["metadata"]["name"], body["NodeNames"]) == ("web", None)
    refused = next(node for node in world.decisions()[-1].nodes if node.node == "a")
    assert (refused.filters[-1].plugin, refused.filters[-1].reasons) == (URL, ("too warm",))


def test_an_extender_with_a_node_cache_gets_only_node_names() -> None:
    world, service = lab(takes("a"), node_cache_capable=True)
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert (service.asked[0][1]["Nodes"], service.asked[0][1]["NodeNames"]) == (None, ["a", "b"])
    assert world.node_of("web") == "a"


def test_an_extender_can_answer_with_whole_nodes() -> None:
    world, _ = lab(lambda verb, body: {"nodes": {"items": body["Nodes"]["items"][1:]}})
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert world.node_of("web") == "b"


def test_a_pod_refused_by_an_extender_is_retried_after_any_change() -> None:
    world, service = lab(takes(failed={"a": "too warm", "b": "too warm"}))
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert message_of(world) == (
        "0/2 nodes are available: 2 too warm. preemption: 0/2 nodes are available: "
        "2 No preemption victims found for incoming pod."
    )
    service.answer = takes("a")
    world.api.put("pods", a_pod("other", node="b"))
    world.run_for(15 * SECOND)
    assert world.node_of("web") == "a"


def test_an_extenders_scores_count_ten_times_its_weight() -> None:
    def answer(verb: str, body: Any) -> object:
        return [{"Host": "a", "Score": 1}, {"Host": "b", "Score": 7}]

    world, _ = lab(answer, filter_verb="", prioritize_verb="prioritize", weight=3)
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert world.node_of("web") == "b"
    scores = {node.node: node.scores[-1] for node in world.decisions()[-1].nodes}
    assert {name: (score.plugin, score.raw, score.weighted) for name, score in scores.items()} == {
        "a": (URL, 1, 30), "b": (URL, 7, 210),
    }


@pytest.mark.parametrize("found", ["nonsense", [{"Host": "a", "Score": 11}], [{"Host": "a", "Score": "7"}]])
def test_invalid_scores_of_an_extender_are_ignored(found: object) -> None:
    world, _ = lab(lambda verb, body: found, filter_verb="", prioritize_verb="prioritize")
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert world.node_of("web")


@pytest.mark.parametrize(
    ("found", "words"),
    [
        ("hang", "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"),
        (ApiResponse(500, "oh"), f"failed filter with extender at URL {URL}/filter, code 500"),
        ({"Error": "out of paper"}, "reports an error: out of paper"),
        ({"NodeNames": ["c"]}, 'claims a filtered node "c" which is not found in the input node list'),
        ({"Nodes": {"items": [{}]}}, "answered with nodes that cannot be read"),
        (["a"], "it returned list instead of an object"),
    ],
)
def test_a_failing_extender_is_named_and_the_pod_stays_pending(found: object, words: str) -> None:
    world, service = lab(lambda verb, body: found if body["Pod"]["metadata"]["name"] == "web" else {"NodeNames": ["a"]})
    world.api.put("pods", a_pod("web"))
    world.run_for(7 * SECOND)
    assert world.node_of("web") == ""
    assert words in message_of(world)
    assert URL in message_of(world)
    world.api.put("pods", a_pod("other"))
    world.run_for(15 * SECOND)
    assert world.node_of("other") == "a"  # other Pods are still scheduled
    service.answer = takes("b")
    world.run_for(20 * SECOND)
    assert world.node_of("web") == "b"


def test_a_refused_connection_to_an_extender_is_reported() -> None:
    world = World(config=SchedulerConfig(extenders=(ExtenderConfig("http://api:1234", "filter"),)))
    world.run_for(1 * SECOND)
    world.api.put("nodes", a_node("a"))
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert 'Post "http://api:1234/filter": dial tcp api:1234: connect: connection refused' in message_of(world)


def test_a_failing_extender_that_is_ignorable_is_skipped() -> None:
    world, _ = lab(lambda verb, body: "hang", ignorable=True, timeout_ns=1 * SECOND)
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert world.node_of("web")


def test_an_extender_is_called_only_for_pods_that_request_its_resources() -> None:
    world, service = lab(takes("a"), managed=(("example.com/gpu", True),))
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert service.asked == []
    assert world.node_of("web")


def test_an_extender_can_bind_pods() -> None:
    def answer(verb: str, body: Any) -> object:
        pod = world.api.get("pods", f"default/{body['PodName']}")
        world.api.put("pods", pod | {"spec": pod["spec"] | {"nodeName": body["Node"]}})
        return {"Error": ""}

    world, service = lab(answer, filter_verb="", bind_verb="bind")
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert world.node_of("web") in ("a", "b")
    assert world.api.bindings == []
    assert set(service.asked[0][1]) == {"PodName", "PodNamespace", "PodUID", "Node"}


def test_a_binding_that_an_extender_only_claims_is_reported() -> None:
    world, _ = lab(lambda verb, body: {"Error": ""}, filter_verb="", bind_verb="bind")
    world.api.put("pods", a_pod("web"))
    world.run_for(40 * SECOND)
    assert "reported success, but 30 s later the Pod has no node" in message_of(world)
    assert URL in message_of(world)


def preempting(answer: Any, *pods: Any, **extender: Any) -> tuple[World, Any]:
    """Two full nodes, a Pod that preempts others, and an extender for preemption; returns the request it received."""
    asked: list[Any] = []

    def keep(verb: str, body: Any) -> object:
        asked.append(body)
        return answer(body)

    world, _ = lab(keep, filter_verb="", preempt_verb="preempt", **extender)
    for pod in pods or (a_pod("low-a", cpu="4", node="a"), a_pod("low-b", cpu="4", node="b")):
        world.api.put("pods", pod)
    world.run_for(1 * SECOND)
    world.api.put("pods", a_pod("web", cpu="3", priority=10))
    world.kernel.run_for(2 * SECOND)  # this small API server does not delete the victims
    return world, asked[0]


def victims_of(world: World) -> tuple[str, list[str]]:
    preemption = next(each.preemption for each in world.decisions() if each.preemption is not None)
    return preemption.node, [victim.pod.removeprefix("default/") for victim in preemption.victims]


def test_an_extender_can_exclude_nodes_from_preemption() -> None:
    def only_b(body: Any) -> object:
        return {"NodeNameToMetaVictims": {"b": body["NodeNameToMetaVictims"]["b"]}}

    world, asked = preempting(only_b, node_cache_capable=True)
    assert sorted(asked["NodeNameToMetaVictims"]) == ["a", "b"] and asked["NodeNameToVictims"] is None
    assert victims_of(world) == ("b", ["low-b"])


def test_an_extender_without_a_node_cache_gets_whole_victim_pods() -> None:
    def those_of_a(body: Any) -> object:
        uid = body["NodeNameToVictims"]["a"]["Pods"][0]["metadata"]["uid"]
        return {"NodeNameToMetaVictims": {"a": {"Pods": [{"UID": uid}], "NumPDBViolations": 0}}}

    world, asked = preempting(those_of_a)
    assert asked["NodeNameToMetaVictims"] is None
    assert asked["NodeNameToVictims"]["a"]["Pods"][0]["spec"]["nodeName"] == "a"
    assert victims_of(world) == ("a", ["low-a"])


def test_the_preemption_node_is_chosen_by_the_extenders_victims() -> None:
    # On node a, the less important Pod would be the victim; the extender picks the more important one instead.
    pods = [
        a_pod("small", cpu="3", node="a", priority=1), a_pod("large", cpu="1", node="a", priority=7),
        a_pod("other", cpu="4", node="b", priority=3),
    ]

    def another(body: Any) -> object:
        victims = body["NodeNameToMetaVictims"]
        return {"NodeNameToMetaVictims": victims | {"a": {"Pods": [{"UID": "default/large"}]}}}

    for pod in pods:
        pod["metadata"]["uid"] = f"default/{pod['metadata']['name']}"
    world, asked = preempting(another, *pods, node_cache_capable=True)
    assert asked["NodeNameToMetaVictims"]["a"]["Pods"] == [{"UID": "default/small"}]
    assert victims_of(world) == ("b", ["other"])


@pytest.mark.parametrize(
    ("answer", "said"),
    [
        ({"NodeNameToMetaVictims": {}}, "preemption: no candidate node for preemption"),
        ({"NodeNameToMetaVictims": {"a": {"Pods": []}}}, 'was expected to name at least one victim pod on node "a"'),
        (
            {"NodeNameToMetaVictims": {"a": {"Pods": [{"UID": "gone"}]}}},
            "claims to preempt pod (UID: gone) on node: a, but the pod is not found on that node",
        ),
    ],
)
def test_invalid_victims_of_an_extender_stop_the_preemption(answer: Any, said: str) -> None:
    world, _ = preempting(lambda body: answer)
    assert said in message_of(world)
    assert not any(each.preemption for each in world.decisions())


def test_runs_with_extenders_are_deterministic() -> None:
    def digest() -> str:
        world, _ = lab(takes("a", "b", "c"), "a", "b", "c")
        for number in range(5):
            world.api.put("pods", a_pod(f"p{number}"))
        world.run_for(10 * SECOND)
        return str(world.kernel.trace.digest())

    assert digest() == digest()
