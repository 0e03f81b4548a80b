"""Scheduling decisions, messages, the clock, the past, reconnection, and settings of the page."""

import re
from typing import Any

import pytest
from browser_stage import Stage
from playwright.sync_api import WebSocketRoute

pytestmark = pytest.mark.integration

BIG = (
    "apiVersion: v1\nkind: Pod\nmetadata: {name: big}\nspec:\n  containers:\n  - name: c\n    image: nginx:1.27\n"
    "    resources: {requests: {cpu: '100'}}\n"
)
ASKING = BIG.replace("big", "asking").replace("100", "1")
SMALL = "apiVersion: v1\nkind: Pod\nmetadata: {name: small}\nspec:\n  containers: [{name: c, image: 'nginx:1.27'}]\n"
FOCUSED = "[data-message][data-focused='true']"

# The decision as shown on the screen: the columns of filters and scores, and the cells of each node.
MATRIX = """
() => {
  const table = document.querySelector("[data-testid='decision-matrix']");
  const [groups, plugins] = [...table.tHead.rows].map((row) => [...row.cells]);
  const filters = groups[1].colSpan;
  const rows = [...table.tBodies[0].rows].filter((row) => row.dataset.testid).map((row) => {
    const cells = [...row.cells].slice(1);
    return {
      node: row.dataset.testid.slice(4), selected: row.dataset.selected === 'true',
      verdicts: cells.slice(0, filters).map((cell) => cell.textContent.trim()),
      scores: cells.slice(filters, -1).map((cell) => Number(cell.querySelector('b')?.innerText ?? 0)),
      total: Number(cells.at(-1).innerText),
    };
  });
  return {filters: plugins.slice(0, filters).map((cell) => cell.textContent.trim()),
          scores: plugins.slice(filters).map((cell) => cell.textContent.trim()), rows};
}
"""


@pytest.mark.long
def test_a_decision_shows_filter_results_scores_and_the_chosen_node(stage: Stage) -> None:
    stage.open()
    stage.apply(ASKING)
    stage.advance_until("the Pod is running", lambda: stage.run_all("asking", 1))
    node = stage.wait("the Pod is shown on its node", lambda: stage.pods("asking")[0]["node"])
    stage.part("pod-asking").click()
    stage.part("open-decision").click()
    stage.part("decision-matrix").wait_for()
    stage.part("replay-skip").click()
    stage.wait("the chosen node is shown", lambda: "→" in stage.text("decision-pod"))
    matrix = stage.page.evaluate(MATRIX)
    _check_matrix(matrix, node)
    stage.expect(lambda: "affinity" in stage.text("idle-plugins"))
    stage.expect(lambda: node in stage.text("decision-pod"))
    stage.save_screenshots("4-decision")


def _check_matrix(matrix: dict[str, Any], winner: str) -> None:
    told = " ".join(matrix["filters"] + matrix["scores"]).replace(" ", "")
    for plugin in ("NodeUnschedulable", "NodeName", "TaintToleration", "NodeResourcesFit",
                   "NodeResourcesBalancedAllocation", "ImageLocality"):
        assert plugin.lower() in told.lower(), told
    assert "NodeAffinity" not in told, "a plugin that does nothing for this Pod is named below the table"
    everyone = {row["node"]: row for row in matrix["rows"]}
    for name in ("cp-1", "cp-2", "cp-3"):
        assert "rejected" in everyone[name]["verdicts"], "the Pod does not tolerate the node's taint"
    rows = {name: row for name, row in everyone.items() if not name.startswith("cp-")}
    assert sorted(rows) == ["worker-1", "worker-2", "worker-3", "worker-4"]
    for row in rows.values():
        assert len(row["verdicts"]) == len(matrix["filters"]) and all(row["verdicts"]), row
        assert len(row["scores"]) == len(matrix["scores"]) and sum(row["scores"]) == row["total"] > 0, row
    assert [row["node"] for row in rows.values() if row["selected"]] == [winner]
    assert rows[winner]["total"] == max(row["total"] for row in rows.values())


@pytest.mark.long
def test_an_unschedulable_pod_shows_the_reason_for_each_node(stage: Stage) -> None:
    stage.open()
    stage.control(action="mode", mode="real-time")
    stage.apply(BIG)
    stage.wait("the Pod is pending", lambda: any("Pending" in pod["said"] for pod in stage.pods("big")))
    stage.go("scheduling")
    stage.part("queued").filter(has_text="big").click()
    stage.wait("the decision is shown", lambda: "big" in stage.text("decision-pod"))
    stage.part("replay-skip").click()
    stage.wait("nodes are grouped by reason", lambda: stage.text("decision-matrix").count("Insufficient cpu") == 1)
    stage.page.get_by_role("checkbox").uncheck()
    stage.wait("each node has its own row", lambda: stage.text("decision-matrix").count("Insufficient cpu") == 4)
    stage.wait("the smallest change that would help is shown", lambda: stage.part("way-in").count())
    stage.expect(lambda: "0/7 nodes are available" in stage.text("scheduling-view"))
    stage.expect(lambda: stage.part("remedy").count() == 7)
    stage.expect(lambda: "96,000m" in stage.text("way-in"))
    stage.save_screenshots("4-unschedulable")


def test_the_clock_pauses_steps_and_changes_speed_and_a_message_is_inspected(stage: Stage) -> None:
    stage.open(held=True)
    stage.apply(SMALL)
    stage.wait("the dialog closes", lambda: not stage.part("yaml-dialog").is_visible())
    stage.wait("a message moves", lambda: stage.page.locator(FOCUSED).count())
    pause = stage.part("play-pause")
    pause.click()
    at_ns = stage.show_pause()
    assert stage.step() > at_ns
    stage.keeps(lambda: pause.get_attribute("data-paused") == "true", "it pauses after one step")
    _read_a_message(stage)
    pause.click()
    stage.part("speed-mode").select_option("real-time")
    stage.part("speed-factor").select_option(label="×10")
    stage.wait("time runs ten times as fast", lambda: 9.5 <= stage.rate() <= 10.5)
    stage.part("speed-factor").select_option(label="×0.1")
    stage.wait("time runs at a tenth of the speed", lambda: 0.08 <= stage.rate() <= 0.12)


def _read_a_message(stage: Stage) -> None:
    message = stage.stop_at_a_message()
    number = int(message.get_attribute("data-message") or 0)
    spot = message.evaluate("shadow => shadow.spot")
    box = stage.page.locator("[data-testid='stage']").bounding_box()
    stage.page.mouse.click(box["x"] + spot["x"], box["y"] + spot["y"])
    stage.part("inspector-ends").wait_for()
    chosen = stage.messages[int(re.search(r"message=(\d+)", stage.page.url)[1])]  # type: ignore[index]
    stage.expect(
        lambda: number == chosen["id"] or stage.page.locator(FOCUSED).count() > 1, "the wrong message is selected"
    )
    stage.part("inspector-why").wait_for()
    source, _, target = stage.text("inspector-ends").partition("→")
    for said, component in ((source, chosen["source"]), (target, chosen["target"])):
        assert said.strip() and component.partition("/")[0] in said + component, (said, component)
    for part in ("inspector-why", "inspector-answer", "inspector-effects"):
        stage.expect(lambda part=part: stage.text(part).strip())
    stage.expect(lambda: chosen["label"] in stage.text("inspector-title"))
    _, event = stage.server.get(f"/api/event/{chosen['event']}")
    if event["fields"].get("body"):
        stage.part("inspector-body").wait_for()
        stage.expect(lambda: stage.part("inspector-body").locator("pre").inner_text().strip())
    for brief in event["causes"][:3]:
        stage.expect(
            lambda brief=brief: stage.part("inspector-why").locator(f"[data-event='{brief['event']}']").count() == 1
        )
    stage.save_screenshots("5-message")


@pytest.mark.long
def test_the_timeline_shows_the_past_and_returns_to_live(stage: Stage) -> None:
    stage.open()
    stage.advance(30)
    stage.apply(SMALL)
    stage.advance_until("the Pod is running", lambda: stage.run_all("small", 1))
    now_ns = stage.pause()
    bar = stage.part("time-bar")
    box = bar.bounding_box()
    middle = box["y"] + box["height"] / 2
    stage.page.mouse.move(box["x"] + box["width"] * 0.5, middle)
    stage.page.mouse.down()
    stage.page.mouse.move(box["x"] + box["width"] * 0.3, middle, steps=4)
    stage.page.mouse.up()
    stage.wait("an earlier time is shown", lambda: 0 < stage.now_ns() < now_ns)
    bar.focus()
    stage.page.keyboard.press("Home")
    stage.wait("the Pod does not exist yet", lambda: stage.pods("small") == [])
    stage.save_screenshots("5-past")
    stage.part("back-to-live").click()
    stage.wait("the Pod is running again", lambda: stage.run_all("small", 1))
    assert stage.now_ns() >= now_ns


def test_a_dropped_connection_is_reopened_without_losing_changes(stage: Stage) -> None:
    lines: list[WebSocketRoute] = []

    def carry(line: WebSocketRoute) -> None:
        if len(lines) in (1, 2):  # the first attempts after the drop fail
            lines.append(line)
            line.close(code=1012)
            return
        lines.append(line)
        line.connect_to_server()

    stage.page.route_web_socket(re.compile("/ws$"), carry)
    stage.open()
    stage.server.real_time()
    lines[0].close(code=1012)
    stage.wait("the lost connection is reported", lambda: stage.part("connection-lost").count())
    stage.save_screenshots("5-connection-lost")
    stage.server.post("/api/apply", {"text": SMALL})
    stage.wait("the connection is back", lambda: not stage.part("connection-lost").count())
    assert len(lines) == 4
    stage.advance_until("the Pod created meanwhile is running", lambda: stage.run_all("small", 1))


def test_language_theme_and_run_can_be_changed(stage: Stage) -> None:
    stage.open()
    ground = "() => getComputedStyle(document.body).backgroundColor"
    dark = stage.page.evaluate(ground)
    stage.part("language").click()
    stage.wait("the page is in Korean", lambda: "클러스터" in stage.text("view-cluster"))
    assert stage.appearance() == ("dark", "ko")
    stage.part("theme").click()
    stage.wait("the theme has changed", lambda: stage.page.evaluate(ground) != dark)
    stage.page.goto(f"{stage.server.address}/#/stage")
    stage.part("narration").wait_for()
    assert stage.appearance() == ("light", "ko"), "theme and language are remembered"
    stage.part("language").click()
    stage.wait("the page is in English", lambda: "Cluster" in stage.text("view-cluster"))
    assert stage.server.post("/api/run", {"seed": 9})[0] == 200
    stage.wait("the new run is shown", lambda: "seed 9" in stage.text("run-info"))
    stage.wait("the new run's cluster is drawn", lambda: stage.page.locator("[data-testid^='component-']").count() > 15)
