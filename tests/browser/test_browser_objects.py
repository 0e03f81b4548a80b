"""Objects are found, edited and applied in the page, and its list of events is filtered and stepped through."""

import pytest
from browser_stage import Stage

from orrery.cluster import parse
from orrery.run.documents import new_run, to_text

pytestmark = pytest.mark.integration

WEB = (
    "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}\nspec:\n  replicas: 1\n"
    "  selector: {matchLabels: {app: shop}}\n  template:\n    metadata: {labels: {app: shop}}\n"
    "    spec: {containers: [{name: c, image: 'nginx:1.27'}]}\n"
)
EDITOR = "[data-testid='yaml-editor']"
SMALL = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\nbudget: {pods: 50}\n"
LINES = """cell => {
  const range = document.createRange();
  range.selectNodeContents(cell);
  return range.getClientRects().length;
}"""


def _replicas(stage: Stage, text: str) -> None:
    """Types another number of replicas into the editor."""
    stage.page.locator(f"{EDITOR} .cm-line", has_text="replicas: ").first.click()
    for key in ("End", "Shift+Home"):
        stage.page.keyboard.press(key)
    stage.page.keyboard.insert_text(f"replicas: {text}")


def test_an_object_is_found_edited_and_applied_and_its_history_is_shown(stage: Stage) -> None:
    stage.open()
    stage.go("objects")
    stage.control(action="mode", mode="real-time")
    stage.control(action="factor", factor=5)
    assert stage.server.post("/api/apply", {"text": WEB})[0] == 200
    stage.part("objects-search").fill("deploy shop")
    stage.part("object-deployments-shop").click()
    stage.wait("the Deployment is ready", lambda: "1/1 ready" in stage.text("object-detail"))
    stage.expect(
        lambda: "SuccessfulCreate" in stage.text("object-detail") or "ScalingReplicaSet" in stage.text("object-events")
    )
    stage.expect(lambda: "deployment" in stage.text("object-observed") and "Pod" in stage.text("object-owners"))
    stage.part("object-tab-yaml").click()
    stage.wait("its YAML is shown", lambda: "replicas: 1" in stage.text("yaml-editor"))
    _replicas(stage, "-1")
    stage.page.keyboard.press("Control+s")
    stage.wait("the refusal names the field and its line", lambda: stage.part("object-wrong").count())
    stage.expect(lambda: "line" in stage.text("object-wrong") and "spec.replicas" in stage.text("object-wrong"))
    _replicas(stage, "2")
    stage.page.keyboard.press("Control+s")
    stage.wait("the changes are shown before they are applied", lambda: stage.part("object-apply").count())
    stage.save_screenshots("6-object-difference")
    stage.part("object-apply").click()
    stage.wait("the change is applied", lambda: "2/2 ready" in stage.text("object-detail"))
    stage.part("object-tab-history").click()
    stage.wait("the history names who wrote each version", lambda: "kubectl-apply" in stage.text("object-history"))
    stage.wait("changed lines are marked", lambda: stage.page.locator("[data-testid='diff'] .cm-changedLine").count())
    stage.expect(lambda: "shop" in stage.page.url, "the URL names the object")


def test_a_used_up_budget_is_shown_and_its_cause_can_be_read_and_deleted(stage: Stage) -> None:
    run = to_text(new_run(7, parse(SMALL), 1_700_000_000))
    branch = stage.server.post("/api/open", {"text": run})[1]["id"]
    real_time = {"action": "mode", "mode": "real-time"}
    stage.wait("the run is open", lambda: stage.server.post(f"/api/control?branch={branch}", real_time)[0] == 200)
    stage.server.post(f"/api/control?branch={branch}", {"action": "play"})
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.page.goto(f"{stage.server.address}/?lang=en&branch={branch}#/objects")
    stage.part("objects-search").fill("deploy shop")
    stage.expect(lambda: not stage.shown("run-budget"))
    unplaced = WEB.replace("replicas: 1", "replicas: 1000000").replace("spec: {c", "spec: {schedulerName: none, c")
    assert stage.server.post(f"/api/apply?branch={branch}", {"text": unplaced})[0] == 200
    stage.wait("the notice names the limit", lambda: "run has reached its limit of 50" in stage.shown("run-budget"))
    stage.part("object-deployments-shop").click()
    stage.wait("the refusal is shown", lambda: "orrery-budget" in stage.shown("object-standing"))
    count = stage.part("object-standing").get_by_role("cell", name="1000000", exact=True).first
    lines, notice, search = count.evaluate(LINES), stage.part("run-budget"), stage.part("objects-search")
    is_above = notice.bounding_box()["y"] + notice.bounding_box()["height"] <= search.bounding_box()["y"]
    assert (lines, is_above) == (1, True), "the count is on one line, and the notice covers nothing"
    for each in ("action-more", "action-delete-object", "click-confirm"):
        stage.part(each).click()
    stage.wait("the Deployment is deleted", lambda: not stage.part("object-deployments-shop").count())
    notice.get_by_role("button").click()
    stage.expect(lambda: not notice.count())


def test_events_are_filtered_and_stepped_through(stage: Stage) -> None:
    stage.open()
    stage.go("events")
    stage.control(action="mode", mode="real-time")
    assert stage.server.post("/api/apply", {"text": WEB})[0] == 200
    rows = stage.page.locator("[id^='event-']")
    stage.wait("new events are listed automatically", lambda: rows.count() > 5)
    stage.part("events-protocol-etcd").click()
    stage.part("events-object").fill("shop")
    stage.wait("only matches remain", lambda: rows.count() and all("shop" in text for text in rows.all_inner_texts()))
    chosen = stage.page.locator("[role='option'][aria-selected='true']")

    def choose() -> str:
        if not chosen.count():
            rows.last.click()  # new rows may move it away from the pointer
        return str(chosen.evaluate_all("rows => rows[0]?.id ?? ''"))

    first = stage.wait("an event is selected", choose)
    stage.part("inspector-layers").wait_for()
    at_ns = stage.now_ns()

    def goes_back() -> bool:
        stage.page.keyboard.press("ArrowUp")  # several events may have the same time
        return stage.now_ns() < at_ns

    stage.wait("the timeline follows the selected event", goes_back)
    stage.expect(lambda: chosen.get_attribute("id") != first)
    stage.save_screenshots("6-events")
    stage.part("events-tab-logs").click()
    stage.part("logs-of-cp-1/kube-apiserver").click()
    stage.wait("its log is shown", lambda: "Serving securely" in stage.text("log"))
