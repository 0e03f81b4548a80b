"""The explain view schedules the Pods of a cluster file, compares decisions after a change, and suggests fixes."""

import json
import re
from pathlib import Path

import pytest
import yaml
from browser_stage import Stage

pytestmark = pytest.mark.integration

NODE = """apiVersion: v1
kind: Node
metadata: {{name: {name}}}
spec: {{unschedulable: {cordoned}}}
status:
  allocatable: {{cpu: "{cpu}", memory: 8Gi, pods: "110"}}
  images: [{{names: ["{image}"], sizeBytes: 300000000}}]
---
"""
POD = """apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  containers:
  - {{name: app, image: "shop:1", resources: {{requests: {{cpu: "{cpu}", memory: 1Gi}}}}}}
---
"""
CLUSTER = (
    NODE.format(name="large", cordoned="false", cpu="4", image="other:1")
    + NODE.format(name="warm", cordoned="false", cpu="2", image="shop:1")
    + NODE.format(name="shut", cordoned="true", cpu="16", image="other:1")
    + POD.format(name="web", cpu="500m")
    + POD.format(name="giant", cpu="8")
)


def _decided(stage: Stage, position: int, words: str) -> None:
    stage.wait(f"Pod {position} says {words!r}", lambda: words in stage.part("explain-pod").nth(position).inner_text())


def test_decisions_for_a_cluster_file_are_compared_after_a_change(stage: Stage) -> None:
    stage.open()
    stage.go("explain")
    file = {"name": "cluster.yaml", "mimeType": "application/yaml", "buffer": CLUSTER.encode()}
    stage.part("explain-files").set_input_files(files=[file])
    stage.wait("both Pods are in the queue", lambda: "giant" in stage.text("explain-queue"))
    _decided(stage, 1, "nowhere")
    stage.part("explain-pod").first.click()
    stage.part("replay-skip").click()
    chosen = stage.wait("a node is chosen", lambda: stage.part("decision-matrix").locator("tr.winner").all())
    before = chosen[0].locator(".name").inner_text()
    stage.expect(lambda: before == "large" and before in stage.text("explain-why"))
    stage.page.keyboard.press("Home")
    stage.page.keyboard.press(".")
    stage.expect(lambda: stage.part("blank").count() == 0, "in this view the key continues the decision's playback")
    stage.part("explain-tab-weights").click()
    stage.part("weight-ImageLocality").focus()
    for _ in range(9):
        stage.page.keyboard.press("ArrowRight")
    stage.wait("the two decisions differ", lambda: "differ" in stage.text("explain-differs"))
    stage.wait("another node is chosen now", lambda: "now chosen" in stage.text("pair-warm"))
    stage.expect(lambda: stage.part("pair-shut").get_attribute("data-differs") == "false")
    stage.save_screenshots("8-explain-compare")
    stage.part("explain-tab-config").click()
    stage.wait("the configuration contains the plugin", lambda: "ImageLocality" in stage.text("explain-config"))
    stage.part("explain-back").click()
    _decided(stage, 0, "large")

    stage.part("explain-part-play").click()
    stage.part("explain-pod").nth(1).click()
    stage.part("replay-skip").click()
    stage.wait("a fix is suggested", lambda: "Uncordon shut" in stage.text("explain-fixes"))
    stage.save_screenshots("8-explain-fixes")
    stage.part("explain-fix").first.click()
    _decided(stage, 1, "shut")
    stage.expect(lambda: "giant" in stage.text("explain-moves"))

    stage.part("explain-tab-objects").click()
    stage.page.locator("[data-testid='explain-objects'] .cm-line", has_text="kind: Pod").first.click()
    stage.page.keyboard.press("End")
    stage.page.keyboard.insert_text(": no")
    stage.wait("the error names its line", lambda: "line" in stage.text("explain-problems"))
    stage.wait("the editor's margin marks the error", lambda: stage.page.locator(".cm-lint-marker-error").count())


LABELLED = """apiVersion: v1
kind: Node
metadata: {{name: {name}, labels: {{disk: {disk}}}}}
status: {{allocatable: {{cpu: "4", memory: 8Gi, pods: "110"}}}}
---
"""
PICKY = """apiVersion: v1
kind: Pod
metadata: {name: picky}
spec:
  nodeSelector: {disk: ssd}
  containers: [{name: app, image: "shop:1"}]
"""
MINE = LABELLED.format(name="fast", disk="ssd") + LABELLED.format(name="slow", disk="hdd") + PICKY


def _pasted(stage: Stage, text: str) -> None:
    """Replaces the editor's text with text from the clipboard."""
    stage.page.evaluate("text => navigator.clipboard.writeText(text)", text)
    stage.page.locator("[data-testid='explain-objects'] .cm-content").click()
    stage.page.keyboard.press("Control+a")
    stage.page.keyboard.press("Control+v")


def test_a_pasted_or_dropped_cluster_replaces_the_example_and_edits_are_compared(stage: Stage) -> None:
    stage.page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    stage.open()
    stage.go("explain")
    stage.part("explain-example").select_option("packed")
    stage.wait("the example's Pods are scheduled", lambda: "new-3" in stage.text("explain-queue"))
    _pasted(stage, MINE)
    _decided(stage, 0, "fast")
    stage.expect(lambda: stage.part("explain-pod").count() == 1)
    stage.expect(lambda: stage.part("explain-example").input_value() == "", "no example is selected any more")
    stage.part("explain-tab-config").click()
    stage.expect(
        lambda: "MostAllocated" not in stage.text("explain-config"), "the example's configuration is removed, too"
    )
    stage.part("explain-part-compare").click()
    stage.expect(
        lambda: stage.part("explain-keep").is_disabled(), "a pasted cluster cannot be compared with the example"
    )

    stage.part("explain-tab-objects").click()
    line = stage.page.locator("[data-testid='explain-objects'] .cm-line", has_text="disk: hdd")
    line.get_by_text("hdd").dblclick()
    stage.page.keyboard.type("ssd")
    stage.wait("the node accepts the Pod now", lambda: stage.part("pair-slow").get_attribute("data-differs") == "true")
    halves = [half.inner_text() for half in stage.part("pair-slow").locator("td.half").all()]
    assert "didn't match" in halves[0] and "didn't match" not in halves[1]
    stage.save_screenshots("8-explain-label")

    dropped = MINE.replace("picky", "dropped")
    data = stage.page.evaluate_handle("""text => {
        const data = new DataTransfer();
        data.items.add(new File([text], 'cluster.yaml', {type: 'application/yaml'}));
        return data;
    }""", dropped)
    place = stage.page.locator("[data-testid='explain-objects'] .cm-content")
    place.dispatch_event("dragover", {"dataTransfer": data})
    place.dispatch_event("drop", {"dataTransfer": data})
    stage.wait("the file's Pod is scheduled", lambda: "dropped" in stage.text("explain-queue"))
    stage.expect(lambda: "picky" not in stage.text("explain-objects"), "only the objects of the file are there")
    stage.part("explain-part-compare").click()
    stage.expect(lambda: stage.part("explain-keep").is_disabled())


def test_an_invalid_pod_is_marked_at_its_field_and_the_others_are_scheduled(stage: Stage) -> None:
    stage.page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    stage.open()
    stage.go("explain")
    _pasted(stage, CLUSTER + POD.format(name="wrong", cpu="lots"))
    stage.wait("the error is shown", lambda: '"lots": must be a quantity' in stage.text("explain-problems"))
    stage.wait("the editor's margin marks the error", lambda: stage.page.locator(".cm-lint-marker-error").count())
    _decided(stage, 0, "large")
    _decided(stage, 2, "nowhere")


def test_a_json_file_is_fixed_restored_and_chosen_again(stage: Stage, tmp_path: Path) -> None:
    node = next(yaml.safe_load_all(NODE.format(name="gpu", cordoned="false", cpu="4", image="shop:1")))
    node["spec"] = {"taints": [{"key": "gpu", "effect": "NoSchedule"}]}
    pod = next(yaml.safe_load_all(POD.format(name="web", cpu="1")))
    file = tmp_path / "cluster.json"

    def choose(text: str) -> None:
        file.write_text(text, encoding="utf-16")  # as PowerShell does
        with stage.page.expect_file_chooser() as chooser:
            stage.page.get_by_role("button", name="Files").click()
        stage.expect(lambda: stage.part("explain-files").input_value() == "", "the same file counts as a new choice")
        chooser.value.set_files(file)

    stage.open()
    stage.go("explain")
    choose(json.dumps({"apiVersion": "v1", "kind": "List", "items": [node, pod]}, indent=4))
    stage.part("explain-fixes").locator("li", has_text="oleration").get_by_test_id("explain-fix").click()
    stage.expect(lambda: "gpu" in stage.text("explain-moves") and stage.part("explain-problems").count() == 0)
    stage.part("explain-back").click()
    stage.expect(lambda: stage.part("explain-back").is_disabled())

    choose(yaml.safe_dump(node) + yaml.safe_dump(pod))
    said = stage.wait("the new text is judged", lambda: stage.text("explain-problems"))
    assert "missing ---" in said and len(re.findall(r"line \d+", said)) == 1, said
