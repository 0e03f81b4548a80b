"""POST /api/explain over HTTP: its answers, the positions of errors, and its limits."""

from typing import Any

import pytest
from live_server import LiveServer

CLUSTER = """
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a}, status: {allocatable: {cpu: "2", memory: 4Gi, pods: "110"}}}
- {apiVersion: v1, kind: Node, metadata: {name: b}, status: {allocatable: {cpu: "4", memory: 4Gi, pods: "110"}}}
- apiVersion: v1
  kind: Node
  metadata: {name: c}
  spec: {unschedulable: true}
  status: {allocatable: {cpu: "16", memory: 4Gi, pods: "110"}}
---
kind: Pod
metadata: {name: web}
spec: {containers: [{resources: {requests: {cpu: 500m}}}]}
---
kind: Pod
metadata: {name: large}
spec: {priority: 3, nodeSelector: {}, containers: [{resources: {requests: {cpu: "8"}}}]}
"""
CONFIG = """
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- schedulerName: default-scheduler
  plugins: {score: {disabled: [{name: "*"}], enabled: [{name: NodeResourcesFit, weight: 7}]}}
"""


def explained(server: LiveServer, objects: str, config: str = "", **more: Any) -> Any:
    status, answer = server.post("/api/explain", {"objects": objects, "config": config, **more})
    assert status == 200, answer
    return answer


def test_every_pending_pod_is_decided_with_all_the_data_that_the_page_needs(server: LiveServer) -> None:
    answer = explained(server, CLUSTER)
    large, web = answer["pods"]
    assert answer["warnings"] == []
    assert (large["pod"], large["selected"], large["priority"]) == ("default/large", None, 3)
    assert {(each["plugin"], each["nodes"]) for each in large["refusals"]} == {
        ("NodeResourcesFit", 2), ("NodeUnschedulable", 1),
    }
    fix = large["fixes"][0]
    assert (fix["kind"], fix["node"], fix["commands"]) == ("uncordon", "c", ["kubectl uncordon c"])
    (edit,) = fix["edits"]
    assert (edit["kind"], edit["name"], edit["old"]["spec"]["unschedulable"]) == ("Node", "c", True)
    assert "unschedulable" not in edit["new"]["spec"]
    assert (web["selected"], web["requests"], web["tied"]) == ("b", {"cpu": "500m"}, [])
    assert web["filters"][0] == "NodeUnschedulable"
    assert web["weights"]["TaintToleration"] == 3
    assert set(web["skipped"]["Filter"]) <= set(web["filters"])
    timed = {(each["point"], each["plugin"]): each for each in web["timings"]}
    assert timed["Filter", "NodeResourcesFit"]["calls"] == 2
    assert all(each["ns"] >= 0 for each in web["timings"])


def test_a_configuration_can_change_the_weights(server: LiveServer) -> None:
    web = explained(server, CLUSTER, CONFIG)["pods"][1]
    assert (web["scorers"], web["weights"]) == (["NodeResourcesFit"], {"NodeResourcesFit": 7})
    assert web["total"]["b"] == 7 * web["score"]["b"]["NodeResourcesFit"]["normalized"]


def test_an_invalid_pod_is_reported_with_its_field_and_the_others_are_decided(server: LiveServer) -> None:
    wrong = "---\nkind: Pod\nmetadata: {name: wrong}\nspec: {containers: [{resources: {requests: {cpu: lots}}}]}"
    pods = {each["pod"]: each for each in explained(server, CLUSTER + wrong)["pods"]}
    assert pods["default/wrong"]["problems"] == [
        'spec.containers[0].resources.requests.cpu: Invalid value: "lots": must be a quantity, such as 500m, 2 or 1Gi',
    ]
    assert (pods["default/web"]["selected"], pods["default/web"]["problems"]) == ("b", [])


@pytest.mark.parametrize(
    ("request_", "field", "message"),
    [
        ({"objects": "kind: [", "config": ""}, "objects", "line 1: "),
        ({"objects": "kind: Node\nmetadata: {name: a}\n---\n- 7"}, "objects",
         "document 2, line 4: a list is not an object"),
        ({"objects": "kind: Node", "config": "kind: x"}, "config", "apiVersion is missing"),
        ({"objects": "kind: Node", "config": "a: ["}, "config", "line 1: "),
        ({"objects": "kind: Node", "config": CONFIG, "scheduler": "mine"}, "scheduler", "has no profile mine"),
        ({"objects": "a: &a [" + "x," * 1000 + "]\nb: &b [" + "*a," * 1000 + "]\nc: [" + "*b," * 1000 + "]"}, "objects",
         "its aliases expand to more than 100,000 values"),
        ({"objects": "[]\n---\n" * 20_001}, "objects", "there are 20,001 objects, but the limit is 20,000"),
        ({"object": ""}, "objects", "Field required"),
    ],
)
def test_unreadable_input_is_rejected_in_one_sentence_with_its_position(
    server: LiveServer, request_: Any, field: str, message: str
) -> None:
    status, answer = server.post("/api/explain", request_)
    assert status in (413, 422)
    assert answer["error"]["field"] == field
    assert message in answer["error"]["message"]


def test_with_many_nodes_only_the_most_relevant_are_listed(server: LiveServer) -> None:
    nodes = "".join(
        f"- {{kind: Node, metadata: {{name: n{i}}}, status: {{allocatable: {{cpu: '{1 + i // 600}', pods: 9}}}}}}\n"
        for i in range(700)
    )
    pod = "---\nkind: Pod\nmetadata: {name: p}\nspec: {containers: [{resources: {requests: {cpu: 1500m}}}]}"
    (told,) = explained(server, f"kind: List\nitems:\n{nodes}{pod}")["pods"]
    assert (told["all_nodes"], told["listed_nodes"], told["feasible"]) == (700, 200, 100)
    assert len(told["filter"]) == 200
    assert told["selected"] in told["filter"]
    assert told["refusals"] == [{
        "plugin": "NodeResourcesFit", "code": "UnschedulableAndUnresolvable", "reasons": ["Insufficient cpu"],
        "nodes": 600,
        "in_advance": False,
    }]


def test_with_too_many_pods_only_the_first_are_decided_and_a_warning_says_so(server: LiveServer) -> None:
    pods = "".join(f"---\nkind: Pod\nmetadata: {{name: p{i}}}\n" for i in range(510))
    answer = explained(server, f"kind: Node\nmetadata: {{name: a}}\n{pods}")
    assert 0 < len(answer["pods"]) <= 500
    told = f"Only the first {len(answer['pods'])} of 510 unscheduled Pods were evaluated"
    assert any(each.startswith(told) for each in answer["warnings"])


def test_an_ignored_extender_gives_a_warning(server: LiveServer) -> None:
    extender = f"{CONFIG}extenders: [{{urlPrefix: 'http://10.0.0.9:80', filterVerb: filter}}]\n"
    answer = explained(server, CLUSTER, extender)
    assert (
        "The extender at http://10.0.0.9:80 is ignored here; 'orrery explain' on the command line calls it."
        in answer["warnings"]
    )
