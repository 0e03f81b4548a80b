"""`orrery explain` reads files and prints decisions as a table, JSON or YAML; user errors give a one-line message."""

from __future__ import annotations

import io
import json
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from orrery.cli.application import BAD_INPUT, run
from orrery.cli.explain_table import WIDTH

CLUSTER = """
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: small}, status: {allocatable: {cpu: "1", memory: 2Gi, pods: "110"}}}
- apiVersion: v1
  kind: Node
  metadata: {name: cordoned}
  spec: {unschedulable: true}
  status: {allocatable: {cpu: "8", memory: 32Gi, pods: "110"}}
- {apiVersion: v1, kind: Node, metadata: {name: medium}, status: {allocatable: {cpu: "2", memory: 2Gi, pods: "110"}}}
---
apiVersion: v1
kind: Pod
metadata: {name: there}
spec: {nodeName: small, containers: [{name: c, image: i, resources: {requests: {cpu: 500m}}}]}
"""
PODS = """
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: c, image: i, resources: {requests: {cpu: 200m}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: large}
spec: {priority: 7, containers: [{name: c, image: i, resources: {requests: {cpu: "4"}}}]}
"""

Files = tuple[str, str]


@pytest.fixture
def files(tmp_path: Path) -> Files:
    (tmp_path / "cluster.yaml").write_text(CLUSTER)
    (tmp_path / "pods.yaml").write_text(PODS)
    return str(tmp_path / "cluster.yaml"), str(tmp_path / "pods.yaml")


def explained(capsys: pytest.CaptureFixture[str], *arguments: str) -> tuple[int, str, str]:
    code = run(["explain", *arguments])
    return code, *capsys.readouterr()


def test_json_is_a_list_of_decisions_in_queue_order(
    files: Files, capsys: pytest.CaptureFixture[str]
) -> None:
    code, out, err = explained(capsys, "-f", files[0], "-f", files[1], "-o", "json")
    found = json.loads(out)
    assert (code, err) == (0, "")
    assert [(each["pod"], each["selected"]) for each in found] == [("default/large", None), ("default/web", "medium")]
    assert list(found[0]) == [
        "pod", "selected", "filter", "score", "total", "candidates", "preemption", "why", "fixes", "causes",
    ]
    assert found[0]["fixes"][0]["sentence"] == "Uncordon cordoned."


def test_one_f_option_accepts_several_files(files: Files, capsys: pytest.CaptureFixture[str]) -> None:
    each = explained(capsys, "-f", files[0], "-f", files[1], "-o", "json")
    assert explained(capsys, "-o", "json", "-f", *files) == each
    assert explained(capsys, "-f", *files, "-o", "json") == each


def test_yaml_has_the_same_content(files: Files, capsys: pytest.CaptureFixture[str]) -> None:
    as_json = json.loads(explained(capsys, "-f", files[0], "-f", files[1], "-o", "json")[1])
    assert yaml.safe_load(explained(capsys, "-f", files[0], "-f", files[1], "-o", "yaml")[1]) == as_json


def test_the_table_shows_which_plugin_rejected_each_node_and_what_would_help(
    files: Files, capsys: pytest.CaptureFixture[str]
) -> None:
    out = explained(capsys, "-f", files[0], "-f", files[1])[1]
    lines = out.splitlines()
    assert any(line.startswith("default/large → pending") and line.endswith("priority 7   1 of 2") for line in lines)
    assert "  cordoned    ✗  node(s) were unschedulable" in lines
    assert any(line.split() == ["small", "✓", "✓", "✓", "✗", "Insufficient", "cpu"] for line in lines)
    assert "   1 Uncordon cordoned." in lines
    assert "       $ kubectl uncordon cordoned" in lines
    assert "2 Pods, in queue order: 1 scheduled, 1 pending" in lines
    assert "\x1b" not in out
    assert all(len(line) <= WIDTH and line == line.rstrip() for line in lines)


def test_the_table_shows_evicted_pods_and_why_not_others(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    there = CLUSTER + "---\nkind: Pod\nmetadata: {name: two}\n" + (
        "spec: {nodeName: medium, priority: 3, containers: [{resources: {requests: {cpu: 1500m}}}]}\n"
    )
    pod = "---\nkind: Pod\nmetadata: {name: p}\nspec: {priority: 9, containers: [{resources: {requests: {cpu: '1'}}}]}"
    (tmp_path / "all.yaml").write_text(there + pod)
    lines = explained(capsys, "-f", str(tmp_path / "all.yaml"))[1].splitlines()
    assert lines[0].startswith("default/p → evicts for small")
    at = lines.index("  EVICTS  the cheapest way to make room")
    assert lines[at + 1 : at + 3] == [
        "  small   default/there (0)",
        "  medium  default/two (3) — not chosen: evicts a higher-priority Pod",
    ]


def test_a_shared_domain_is_omitted_from_node_names_except_in_commands(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    nodes = "".join(
        f"kind: Node\nmetadata: {{name: ip-10-0-{i}-7.eu-central-1.compute.internal}}\n"
        f"spec: {{unschedulable: {str(i == 3).lower()}}}\nstatus: {{allocatable: {{cpu: '{i}', pods: '9'}}}}\n---\n"
        for i in (1, 2, 3)
    )
    pods = "---\n".join(
        f"kind: Pod\nmetadata: {{name: p{cpu}}}\n"
        f"spec: {{containers: [{{resources: {{requests: {{cpu: '{cpu}'}}}}}}]}}\n"
        for cpu in (1, 3)
    )
    (tmp_path / "all.yaml").write_text(nodes + pods)
    lines = explained(capsys, "-f", str(tmp_path / "all.yaml"))[1].splitlines()
    assert lines[0].startswith("default/p1 → ip-10-0-2-7 ")
    assert "   1 Uncordon ip-10-0-3-7." in lines
    assert "       $ kubectl uncordon ip-10-0-3-7.eu-central-1.compute.internal" in lines
    assert any(line.split()[2:] == ["0", "—", "pending", "Uncordon", "ip-10-0-3-7."] for line in lines)
    assert "All node names share this suffix, which is omitted: .eu-central-1.compute.internal" in lines


def test_the_table_stays_short_and_narrow_with_many_nodes(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    name = "a-node-with-quite-a-long-name.in.some.region.example.com-{}"
    nodes: list[Any] = [
        {"kind": "Node", "metadata": {"name": name.format(i)},
         "spec": {"unschedulable": i % 2 == 0}, "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "9"}}}
        for i in range(300)
    ]
    pod = {"kind": "Pod", "metadata": {"name": "p"}, "spec": {"containers": []}}
    (tmp_path / "all.json").write_text(json.dumps({"kind": "List", "items": [*nodes, pod]}))
    lines = explained(capsys, "-f", str(tmp_path))[1].splitlines()
    assert len(lines) < 60
    assert all(len(line) <= WIDTH for line in lines)
    assert any("and 149 more" in line for line in lines)


BUSY = """
kind: Pod
metadata: {{name: {name}, labels: {{app: w}}}}
spec:
  nodeSelector: {{there: "yes"}}
  volumes: [{{name: v, persistentVolumeClaim: {{claimName: c}}}}]
  topologySpreadConstraints:
  - {{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {{matchLabels: {{app: w}}}}}}
  - {{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {{matchLabels: {{app: w}}}}}}
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {{weight: 90, preference: {{matchExpressions: [{{key: rank, operator: Gt, values: ["1"]}}]}}}}
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {{weight: 90, podAffinityTerm: {{topologyKey: zone, labelSelector: {{matchLabels: {{app: w}}}}}}}}
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - {{topologyKey: host, labelSelector: {{matchLabels: {{app: w}}}}}}
  containers: [{{image: i, ports: [{{hostPort: 80}}], resources: {{requests: {{cpu: 100m, memory: 10Mi}}}}}}]
"""


def test_a_pod_that_involves_all_plugins_fits_into_the_table(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    nodes: list[Any] = [
        {"kind": "Node", "metadata": {"name": f"a-node-with-a-rather-long-name-{i}", "labels": {
            "zone": f"z{i % 3}", "host": str(i), "there": "yes", "rank": str(i),
        }}, "status": {"allocatable": {"cpu": f"{3 + i}", "memory": "8Gi", "pods": "110"}}}
        for i in range(6)
    ]
    bound = {"pv.kubernetes.io/bind-completed": "yes"}
    claim = {"kind": "PersistentVolumeClaim", "metadata": {"name": "c", "annotations": bound},
             "spec": {"volumeName": "v"}}
    volume = {"kind": "PersistentVolume", "metadata": {"name": "v"}, "spec": {"capacity": {"storage": "1Gi"}}}
    (tmp_path / "1.json").write_text(json.dumps({"kind": "List", "items": [*nodes, claim, volume]}))
    names = [f"a-pod-with-a-rather-long-name-{i}" * 2 for i in (1, 2)]
    (tmp_path / "2.yaml").write_text("---".join(BUSY.format(name=name) for name in names))
    lines = explained(capsys, "-f", str(tmp_path))[1].splitlines()
    assert all(len(line) <= WIDTH for line in lines), max(lines, key=len)
    assert any("every node passes: " in line for line in lines)


def test_a_file_can_be_standard_input(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO((CLUSTER + "---\n" + PODS).encode())))
    code, out, _ = explained(capsys, "-f", "-", "-o", "json")
    assert (code, len(json.loads(out))) == (0, 2)


def test_the_configuration_and_scheduler_options_choose_the_profile(
    files: Files, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    config = tmp_path / "scheduler.conf"
    config.write_text(
        "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, "
        "profiles: [{schedulerName: mine}]}"
    )
    out = explained(capsys, "-f", files[0], "-f", files[1], "--config", str(config), "-o", "json")[1]
    assert all(each["selected"] is None and "is no scheduler named" in each["why"] for each in json.loads(out))
    arguments = ("-f", files[0], "-f", files[1], "--scheduler", "mine", "--config", str(config), "-o", "json")
    handed_over = json.loads(explained(capsys, *arguments)[1])  # no Pod names this scheduler, so it decides about all
    assert len(handed_over) == 2 and all("is no scheduler named" not in each["why"] for each in handed_over)
    own = tmp_path / "own.yaml"
    own.write_text("{kind: Pod, metadata: {name: own}, spec: {schedulerName: mine, containers: [{name: c}]}}")
    assert [each["pod"] for each in json.loads(explained(capsys, *arguments, str(own))[1])] == ["default/own"]


RESTING = """
from orrery.scheduler.framework import SUCCESS, FilterCheck, FilterPlugin, unresolvable

class Resting(FilterPlugin):
    def pre_filter(self, pod, snapshot):
        return Check()

class Check(FilterCheck):
    def filter(self, node):
        if node.name == "small":
            raise RuntimeError("no idea")
        return unresolvable("node(s) rest")
"""


def test_a_custom_plugin_affects_the_decision(files: Files, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    plugin = tmp_path / "mine.py"
    plugin.write_text(RESTING)
    arguments = ("-f", files[0], "-f", files[1], "--scheduler-plugin", str(plugin), "-o", "json")
    (large, web) = json.loads(explained(capsys, *arguments)[1])
    assert '"Resting"' in web["why"] and "no idea" in web["why"]
    assert (large["selected"], web["selected"]) == (None, None)
    plugin.write_text(RESTING.replace('"small"', '"nobody"'))
    (_, web) = json.loads(explained(capsys, *arguments)[1])
    assert web["filter"]["medium"]["Resting"]["reasons"] == ["node(s) rest"]
    assert web["fixes"] == []
    plugin.write_text("x = (")
    code, _, err = explained(capsys, *arguments)
    assert (code, "mine.py, line 1" in err) == (BAD_INPUT, True)


SMALLEST_FIRST = """
from orrery.scheduler.framework import QueueSortPlugin

class SmallestFirst(QueueSortPlugin):
    def rank(self, pod, since_ns):
        if pod.name == "broken":
            raise RuntimeError("no idea")
        return pod.requests.get("cpu", 0), since_ns
"""


def test_a_custom_queue_sort_plugin_orders_the_pods(
    files: Files, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    plugin = tmp_path / "sort.py"
    plugin.write_text(SMALLEST_FIRST)
    (tmp_path / "broken.yaml").write_text("kind: Pod\nmetadata: {name: broken}\nspec: {priority: 9}")
    arguments = ("-f", *files, str(tmp_path / "broken.yaml"), "--scheduler-plugin", str(plugin), "-o", "json")
    _, out, err = explained(capsys, *arguments)
    assert [each["pod"] for each in json.loads(out)] == ["default/broken", "default/web", "default/large"]
    assert 'running QueueSort plugin "SmallestFirst": RuntimeError: no idea' in err


def test_warnings_are_written_to_standard_error(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "a.yaml").write_text("kind: ConfigMap\nmetadata: {name: x}")
    code, out, err = explained(capsys, "-f", str(tmp_path / "a.yaml"))
    assert (code, out) == (0, "There are no Pods without a node.\n")
    assert err.endswith("line 1: ConfigMap x is ignored: the scheduler does not use that kind.\n")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("a: [", "bad.yaml: line 1: "),
        ("", "there are no objects in the input"),
        ("- 1\n- 2", "bad.yaml, line 1: a list is not an object: it must have apiVersion, kind and metadata."),
        ("kind: List\nitems:\n- kind: Node\n  metadata: {name: a}\n- metadata: {}",
         "bad.yaml, line 5, items[1]: the object has no kind."),
        ("a: &a [*a]", "bad.yaml: line 1"),
        ("a: \x01", "bad.yaml: line 1"),
    ],
)
def test_an_unreadable_file_is_named_with_the_position(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], text: str, message: str
) -> None:
    (tmp_path / "bad.yaml").write_text(text)
    code, out, err = explained(capsys, "-f", str(tmp_path / "bad.yaml"))
    assert (code, out) == (BAD_INPUT, "")
    assert message in err
    assert err.count("\n") == 1


def test_an_invalid_pod_stays_pending_and_the_others_are_decided(
    files: Files, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    wrong = "kind: Pod\nmetadata: {name: wrong}\nspec: {containers: [{resources: {requests: {cpu: lots}}}]}"
    (tmp_path / "wrong.yaml").write_text(wrong)
    code, out, err = explained(capsys, "-f", files[0], str(tmp_path / "wrong.yaml"), files[1], "-o", "json")
    found = {each["pod"]: each for each in json.loads(out)}
    assert (code, err) == (0, "")
    assert found["default/web"]["selected"] == "medium"
    assert found["default/wrong"]["selected"] is None
    assert 'spec.containers[0].resources.requests.cpu: Invalid value: "lots"' in found["default/wrong"]["why"]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([], "Missing option '-f'"),
        (["-f", "nowhere.yaml"], "-f nowhere.yaml cannot be read: No such file or directory."),
        (["-f", "{folder}"], "the folder has no files ending in .yaml, .yml, .json."),
        (["-f", "-", "--config", "nowhere"], "--config nowhere cannot be read: No such file or directory."),
        (["-f", "-", "--config", "{config}"], "profiles: must be a list, not a number"),
        (["-f", "-", "--config", "{config2}", "--scheduler", "x"], "--scheduler x: the configuration has no profile x"),
        (["-f", "-", "-o", "wide"], "'wide' is not one of"),
    ],
)
def test_an_invalid_argument_is_reported(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], arguments: list[str], message: str
) -> None:
    head = "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration"
    (tmp_path / "empty").mkdir()
    (tmp_path / "config").write_text(head + ", profiles: 5}")
    (tmp_path / "config2").write_text(head + "}")
    places = {"folder": tmp_path / "empty", "config": tmp_path / "config", "config2": tmp_path / "config2"}
    code, out, err = explained(capsys, *[each.format(**places) if "{" in each else each for each in arguments])
    assert (code, out) == (BAD_INPUT, "")
    assert message in err


def test_for_a_new_manifest_the_pods_that_it_will_create_are_decided(
    files: Files, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    deployment = {
        "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "shop"},
        "spec": {
            "replicas": 3, "selector": {"matchLabels": {"app": "shop"}}, "template": {
                "metadata": {"labels": {"app": "shop"}},
                "spec": {"containers": [{"name": "c", "image": "i", "resources": {"requests": {"cpu": "1"}}}]},
            },
        },
    }
    manifest = tmp_path / "shop.yaml"
    manifest.write_text(yaml.safe_dump(deployment))
    code, out, err = explained(capsys, "-f", files[0], "-f", str(manifest), "-o", "json")
    assert (code, err) == (0, "")
    assert [(each["pod"], each["selected"]) for each in json.loads(out)] == [
        ("default/shop-1", "medium"), ("default/shop-2", "medium"), ("default/shop-3", None),
    ]
    deployment["metadata"] = {"name": "shop", "uid": "1"}  # from a cluster, so the files would have its Pods
    manifest.write_text(yaml.safe_dump(deployment))
    code, out, err = explained(capsys, "-f", files[0], "-f", str(manifest), "-o", "json")
    assert json.loads(out) == [] and err == ""
