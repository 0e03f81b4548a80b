"""The kubelet's pure decisions about a Pod at their edges: admission, preemption, actions, and the status."""

from typing import Any

import kube
import pytest
from memory_lab import at
from node_objects import container, created, exited, has, running, sandbox
from node_objects import pod as with_policy
from parts_lab import pod, sized, status

from orrery.machinery.objects import Document, name_of
from orrery.node.cri import EXITED
from orrery.node.kubelet.kubelet import _ended_last
from orrery.node.kubelet.pods import admission, preemption
from orrery.node.kubelet.pods.actions import compute_actions
from orrery.node.kubelet.pods.final_status import with_lost, without_container
from orrery.node.kubelet.pods.status import StatusInputs, pod_status
from orrery.node.kubelet.pods.status_details import user_of, volume_mounts_of
from orrery.node.kubelet.view import PodRuntime, orphan

ROOM = {"cpu": "10", "memory": "100", "pods": "3", "example.com/a": "1"}
NODE = kube.node("n1", metadata={"labels": {"kubernetes.io/os": "linux", "zone": "m"}}, status={"allocatable": ROOM})
CRITICAL = 2_000_000_000
INIT, SIDE = container("init"), container("side", restartPolicy="Always")


def asking(name: str = "a", priority: int | None = None, **requests: Any) -> Document:
    return pod(
        name, sized(requests={key.replace("_", "-"): str(amount) for key, amount in requests.items()}),
        priority=priority
    )


def port(**fields: Any) -> Document:
    return kube.container(ports=[{"containerPort": 1}, {"containerPort": 8, "hostPort": 80, **fields}])


@pytest.mark.parametrize(("one", "others", "reason"), [
    (asking(cpu=6, memory=100), [asking(cpu=4), asking()], None), (asking(cpu="6001m"), [asking(cpu=4)], "OutOfcpu"),
    (asking(), [asking()] * 3, "OutOfpods"),
    (asking(memory=101), [asking()], "OutOfmemory"),
    (asking(cpu=0), [asking(cpu=11)], None), (asking(ephemeral_storage=1), [], "OutOfephemeral-storage"),
    (asking(hugepages_2Mi=1), [], "OutOfhugepages-2Mi"),
    (asking(**{"a.com/unknown": 1, "example.com/a": 2}), [], "OutOfexample.com/a"),
    (asking(**{"a.com/unknown": 1}), [], None),
    *((pod(nodeSelector={"zone": zone}), [], "NodeAffinity") for zone in "az"),
    *((pod(nodeName=name), [], "NodeName") for name in "az"),
    *((pod(os={"name": name}), [], "PodOSNotSupported") for name in "az"),
    (pod(securityContext={"supplementalGroupsPolicy": "Merge"}), [], None),
    *(
        (pod(metadata={"labels": {"kubernetes.io/os": name}}), [], "PodOSSelectorNodeLabelDoesNotMatch")
        for name in "az"
    ),
    (pod("a", port()), [pod("b", initContainers=[port() | {"restartPolicy": "Always"}])], "NodePorts"),
    (pod("a", port()), [pod("b", initContainers=[port()])], None),
    *((pod("a", port(hostIP="10.0.0.5")), [pod("b", port(**other))], reason) for other, reason in (
        ({"hostIP": "10.0.0.5"}, "NodePorts"), ({"hostIP": "0.0.0.0"}, "NodePorts"), ({"hostIP": "10.0.0.4"}, None),
        ({"hostIP": "10.0.0.6"}, None),
        ({"protocol": "UDP"}, None), ({"hostPort": 79}, None), ({"hostPort": 81}, None),
    )),
    (pod("a", sized(requests={"cpu": "11"}), nodeName="z"), [], "OutOfcpu"),
    (pod("a", sized(requests={"cpu": "11"}), nodeName="z", priority=CRITICAL), [], "NodeName"),
])
def test_a_pod_is_admitted_up_to_the_last_unit(one: Document, others: list[Document], reason: str | None) -> None:
    found = admission.refusal(
        one, admission.demand_of(one), [(each, admission.demand_of(each)) for each in others], NODE
    )
    assert (found and (found.reason, found.admitted)) == (reason and (reason, False))


def test_devices_from_a_claim_need_no_room_and_a_resize_may_take_the_whole_node() -> None:
    for name, is_admitted in (("main", True), ("a", False), ("z", False)):
        mappings = [{"containerName": name, "resourceName": "example.com/a"}]
        one = {
            **asking(**{"example.com/a": 2}), "status": {"extendedResourceClaimStatus": {"requestMappings": mappings}}
        }
        assert (admission.refusal(one, admission.demand_of(one), [], NODE) is None) == is_admitted
    assert [
        admission.beyond_capacity(demand, NODE)[34:37]
        for demand in ({"cpu": 10000, "memory": 100}, {"cpu": 10001}, {"cpu": 10001, "memory": 101})
    ] == ["", "cpu", "mem"]
    assert admission.port_mappings(
        pod("a", port(), port(hostIP="10.0.0.5", protocol="UDP"))
    ) == {":80/TCP": 8, "10.0.0.5:80/UDP": 8}


def guaranteed(name: str, cpu: int, memory: int) -> Document:
    return pod(name, sized(**dict.fromkeys(("requests", "limits"), {"cpu": str(cpu), "memory": str(memory)})))


@pytest.mark.parametrize(("wanted", "others", "ended"), [
    ({"cpu": 2}, [asking("a", cpu=5), asking("b", cpu=4)], "b"),
    ({"cpu": 6}, [asking("a", cpu=5), asking("b", cpu=4)], "a"),
    ({"cpu": 7}, [asking("a", cpu=4), asking("b", cpu=5)], "ba"),
    ({"cpu": 1}, [asking("a", cpu=5), asking("b", cpu=4)], ""), ({"cpu": 11}, [asking("a", cpu=5)], ""),
    ({"cpu": 2}, [asking("a", cpu=4, memory=2), asking("b", cpu=5, memory=1)], "b"),
    ({"cpu": 2}, [asking("a", cpu=4, memory=1), asking("b", cpu=5)], "b"),
    ({"cpu": 2}, [guaranteed("a", 1, 1), asking("b", cpu=8)], "b"),
    ({"cpu": 9}, [guaranteed("a", 5, 1), asking("b", cpu=1), asking("c", cpu=1)], "ba"),
    ({}, [guaranteed("a", 1, 1), asking("b", cpu=1), asking("c")], "c"),
    ({"cpu": 5}, [asking("a"), asking("b", cpu=6), asking("c")], "b"),
    (
        {"cpu": 4, "memory": 40},
        [asking("a", cpu=6, memory=10), asking("b", cpu=3, memory=30), asking("c", cpu=1, memory=60)], "ab"
    ),
    ({"cpu": 5}, [asking("a", CRITICAL, cpu=6)], "a"), ({"cpu": 5}, [asking("a", CRITICAL + 1, cpu=6)], ""),
    ({"cpu": 5}, [asking("a", CRITICAL + 2, cpu=6)], ""),
])
def test_a_critical_pod_ends_as_few_and_as_unimportant_pods_as_possible(
    wanted: Document, others: list[Document], ended: str
) -> None:
    one, there = asking("new", CRITICAL + 1, **wanted), [(each, admission.demand_of(each)) for each in others]
    assert sorted(map(name_of, preemption.make_room(one, admission.demand_of(one), there, ROOM))) == sorted(ended)
    assert preemption.make_room(asking(**wanted), admission.demand_of(one), there, ROOM) == []


def test_a_rejected_critical_pod_learns_what_is_missing_without_the_pods_that_it_may_end() -> None:
    others = [(asking("a", CRITICAL, cpu=6), {"cpu": 6000}), (asking("b", cpu=3), {"cpu": 3000})]
    found = preemption.no_room(asking("new", CRITICAL), {"cpu": 5000}, others, ROOM)
    assert found.message.endswith("[(res: cpu, q: 1000), ]") and not found.admitted


DEAD = sandbox(attempt=2, ready=False)


@pytest.mark.parametrize(("one", "runtime", "wanted"), [
    (with_policy(), PodRuntime(), "box0 +web"), (with_policy(), has(running(), box=DEAD), "kill box3 +web"),
    (with_policy(policy="Never"), has(box=DEAD), "kill box3 +web"),
    (with_policy(policy="Never"), has(created(), box=DEAD), "kill"),
    (with_policy(policy="OnFailure"), has(exited(), box=DEAD), "kill"),
    (with_policy(policy="OnFailure"), has(running(), box=DEAD), "kill box3 +web"),
    (with_policy(init=(INIT, SIDE)), PodRuntime(), "box0 +init"),
    (with_policy(), PodRuntime((sandbox(), sandbox(attempt=1)), (running(),)), "kill box2 +web"),
    (with_policy(), has(running(), box=sandbox(ip="")), "kill box1 +web"),
    (with_policy(), PodRuntime((sandbox(ready=False), sandbox(attempt=1)), (running(box=1),)), ""),
    (with_policy(policy="Never"), has(created()), "+web"),
    (with_policy(init=(INIT, SIDE)), has(), "+init"), (with_policy(init=(INIT, SIDE)), has(running("init")), ""),
    (with_policy(init=(INIT, SIDE)), has(exited("init")), "+side"),
    (with_policy(init=(INIT, SIDE), policy="Never"), has(exited("init", -1)), "kill"),
    (with_policy(init=(INIT, SIDE), policy="Never"), has(created("init")), "+init"),
    (with_policy(init=(SIDE, INIT)), has(exited("side"), running("init")), "+side"),
    (with_policy(init=(SIDE, INIT)), has(exited("side")), "+side"),
    (with_policy(init=(INIT, container("b"), SIDE)), has(exited("init"), exited("b")), "+side"),
    (with_policy(init=(INIT, container("b"), SIDE)), has(exited("init")), "+b"),
    (with_policy(init=({**SIDE, "image": "a"},)), has(running("side"), running()), "-side +side"),
    (with_policy(container(image="z"), policy="Never"), has(running()), "-web +web"),
    (with_policy(init=({**SIDE, "image": "a", "startupProbe": {"a": 1}},)), has(running("side")), ""),
    (with_policy(init=(SIDE,), policy="Never"), has(running("side"), exited()), "kill"),
])
def test_the_next_steps_for_a_pod(one: Document, runtime: PodRuntime, wanted: str) -> None:
    found = compute_actions(one, runtime, {})
    words = ["kill"] * found.kill_pod + [f"box{found.attempt}"] * found.create_sandbox
    assert " ".join(
        [*words, *(f"-{each.container.name}" for each in found.kill), *(f"+{name}" for name in found.start)]
    ) == wanted


def shown(one: Document, *containers: Any, **around: Any) -> Document:
    return pod_status(one, has(*containers), {}, StatusInputs(at(0), ("10.0.0.21", "fd00::1"), at(0), **around))


TWO = container(), container("b")


@pytest.mark.parametrize(("one", "containers", "phase"), [
    (with_policy(*TWO), [running()], "Pending"), (with_policy(*TWO), [running(), exited("b")], "Running"),
    (with_policy(*TWO), [exited(), exited("b")], "Running"),
    (with_policy(*TWO, policy="Never"), [exited(), exited("b")], "Succeeded"),
    (with_policy(*TWO, policy="Never"), [exited(code=-1), exited("b")], "Failed"),
    (with_policy(*TWO, policy="OnFailure"), [exited(), exited("b", 1)], "Running"),
    (with_policy(init=(INIT,), policy="Never"), [exited("init", 1)], "Failed"),
    (with_policy(init=(SIDE, INIT), policy="Never"), [running("side"), exited("init", 1)], "Failed"),
    (with_policy(init=(INIT,)), [exited("init", 1)], "Pending"),
    (with_policy(init=(INIT,)), [exited("init"), running("init", attempt=1), running()], "Pending"),
    (with_policy(init=(INIT,)), [running()], "Running"),
    (with_policy(init=(SIDE,)), [running()], "Pending"),
    (with_policy(init=(SIDE,), policy="Never"), [running("side"), exited()], "Running"),
    (with_policy(init=(SIDE,), policy="Never"), [exited("side", 1), exited()], "Succeeded"),
    (with_policy(init=({**SIDE, "startupProbe": {"a": 1}},)), [running("side"), running()], "Running"),
    (with_policy(phase="Failed"), [running()], "Failed"),
])
def test_the_phase_of_a_pod(one: Document, containers: list[Any], phase: str) -> None:
    found = shown(one, *containers)
    assert (found["phase"], found["hostIP"]) == (phase, "10.0.0.21")
    assert shown(one, *containers, final=True)["phase"] in ("Succeeded", "Failed")


def test_reason_and_message_stay_only_with_their_phase_and_messages_share_twelve_kibibytes() -> None:
    assert [
        shown(with_policy(phase=phase, reason="Why"), running()).get("reason")
        for phase in ("Pending", "Running", "Unknown")
    ] == [None, "Why", None]
    ended = shown(
        pod("a", *TWO, initContainers=[INIT]), status("web", EXITED, message="x" * 5000)
    )["containerStatuses"][1]["state"]["terminated"]
    assert len(ended["message"]) == 4096


@pytest.mark.parametrize(("state", "restarting", "deleting", "count", "last"), [
    ("running", False, False, 3, "ContainerStatusUnknown"), ("running", False, True, 2, "ContainerStatusUnknown"),
    ("running", True, False, 3, "RestartingAllContainers"),
    ("waiting", True, False, 2, None), ("terminated", False, False, 2, "Own"),
    ("terminated", True, False, 3, "RestartingAllContainers"),
])
def test_a_container_that_the_runtime_has_lost(
    state: str, restarting: bool, deleting: bool, count: int, last: str | None
) -> None:
    found = without_container(
        {"state": {state: {"reason": "Own", "exitCode": 137}}, "restartCount": 2, "containerID": "id"}, {},
        restarting=restarting, deleting=deleting
    )
    ended = found["lastState"].get("terminated", {})
    assert (
        found["restartCount"], ended.get("reason"), ended.get("exitCode"), "containerID" in found
    ) == (count, last, last and 137, last in (None, "Own"))


@pytest.mark.parametrize(
    ("inits", "main", "wanted"),
    [("www", "w", "tww w"), ("trw", "w", "ttw w"), ("tt", "w", "tt t"), ("", "w", " t"), ("ww", "r", "tw t")]
)
def test_at_the_end_only_containers_whose_turn_had_come_count_as_lost(inits: str, main: str, wanted: str) -> None:
    states = {"w": "waiting", "r": "running", "t": "terminated"}
    found = with_lost(
        *(
            [
                {"state": {states[letter]: {}}, "lastState": {}, "ready": letter == "t", "started": letter == "r"}
                for letter in group
            ] for group in (inits, main)
        )
    )
    assert " ".join("".join(next(iter(each["state"]))[0] for each in group) for group in found) == wanted
    assert not any(
        each["started"] or each["ready"] and each["state"]["terminated"] for group in found for each in group
    )


def test_the_status_names_the_user_and_the_mounts() -> None:
    assert user_of(status(user=(1, 3, 2))) == {"user": {"linux": {"uid": 1, "gid": 3, "supplementalGroups": [2, 3]}}}
    assert user_of(status()) == {}
    mounts = [{}, {"readOnly": True}, {"readOnly": True, "recursiveReadOnly": "IfPossible"}]
    found = volume_mounts_of({"volumeMounts": mounts})["volumeMounts"]
    assert [
        (each.get("readOnly"), each.get("recursiveReadOnly")) for each in found
    ] == [(None, None), (True, "Disabled"), (True, "Enabled")]


def test_the_previous_container_is_the_one_before_the_newest_or_the_one_that_the_status_names() -> None:
    first, second, third = (exited(attempt=number) for number in range(3))
    runtime = has(third, first, running("a"), running("z"), second)
    assert (
        runtime.before("web"), runtime.before("a"), has(first, second).before("web"), runtime.superseded
    ) == (second, None, first, [first, second])
    for last, wanted in (({"terminated": {"containerID": second.uri}}, second), ({}, None)):
        assert _ended_last({"containerStatuses": [{"name": "web", "lastState": last}]}, "web", runtime) == wanted
    assert [each["name"] for each in orphan(runtime)["spec"]["containers"]] == ["web", "a", "z"]
    assert orphan(PodRuntime()) is None
