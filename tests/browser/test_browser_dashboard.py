"""Objects sorts and filters, shows a stuck rollout, and logs follow a Pod until the API fails."""

import pytest

pytestmark = pytest.mark.integration

APPS = """
{apiVersion: apps/v1, kind: Deployment, metadata: {name: clock}, spec: {replicas: 2,
  selector: {matchLabels: {app: clock}}, template: {metadata: {labels: {app: clock}}, spec: {containers: [
    {name: main, image: "busybox:1.36", command: [sh, -c, 'seq 40; while true; do echo "<b>tick"; sleep 1; done']},
    {name: side, image: busybox, command: [sh, -c, "echo sidecar; sleep 9999"]}]}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: wrong}, spec: {containers: [
  {name: main, image: busybox, command: [sh, -c, "exit 1"]}]}}
"""


def _open(stage):
    stage.open()
    stage.go("objects")
    stage.server.real_time()
    stage.server.post("/api/apply", {"text": APPS})
    stage.advance(40)
    stage.part("objects-namespace").select_option("default")


def _names(stage):
    return [name.partition("-")[0] for name in stage.page.locator("[data-health] button").all_inner_texts()]


def test_objects_are_sorted_and_filtered_and_a_stuck_rollout_leads_to_its_pods_events(stage):
    _open(stage)
    stage.part("kind-pods").click()
    stage.expect(lambda: _names(stage) == ["wrong", "clock", "clock"] and "worker-" in stage.text("objects-table"))
    stage.part("column-restarts").click()
    stage.expect(lambda: _names(stage) == ["clock", "clock", "wrong"])
    stage.part("objects-search").fill("CrashLoop")
    stage.advance_until("only the crashing Pod is found", lambda: _names(stage) == ["wrong"])
    stage.part("objects-search").fill("app in (clock)")
    stage.expect(lambda: _names(stage) == ["clock", "clock"])
    stage.page.locator("[data-health]").first.click()
    stage.part("relative-deployments-clock").click()
    stage.expect(lambda: "Rollout complete" in stage.shown("rollout"))
    stage.server.post("/api/apply", {"text": APPS.replace("1.36", "typo")})
    stage.advance_until("the rollout is stuck", lambda: "Rollout stuck" in stage.shown("rollout"))
    stage.expect(lambda: "busybox:typo" in stage.text("revision-2") and "2/2" in stage.text("revision-1"))
    stage.expect(lambda: stage.violations("[data-testid=objects-view]") == [])
    stage.part("rollout").locator("[data-testid^=relative-pods]").click()
    stage.expect(lambda: "Warning" in stage.shown("object-events"))


def test_logs_follow_over_any_view_and_say_why_they_end(stage):
    _open(stage)
    stage.part("object-deployments-clock").click(button="right")
    stage.part("menu-more").click()
    stage.part("menu-all-logs").click()
    lines = stage.page.locator("[data-testid=log-lines] [data-pod]")
    count = stage.wait("there are lines", lines.count)
    stage.advance_until("more lines come", lambda: lines.count() > count)
    stage.part("log-lines").evaluate("lines => { lines.scrollTop = 0; }")
    stage.expect(lambda: not stage.part("log-follow").is_checked())
    stage.part("log-follow").check()
    stage.go("overview")
    stage.pause()
    stage.part("log-search").fill("<B>")
    stage.expect(lambda: {*lines.locator("mark").all_inner_texts()} == {"<b>"} and "tick" in lines.first.inner_text())
    stage.part("log-search").fill("")
    stage.part("log-container").select_option("side")
    stage.part("log-previous").check()
    stage.expect(lambda: "no previous container" in stage.shown("log-lines") and not lines.count())
    stage.expect(lambda: stage.text("log-command").endswith("logs deployment/clock --all-pods -c side --previous"))
    stage.part("log-previous").uncheck()
    stage.expect(lambda: stage.text("log-lines").count("sidecar") == 2)
    stage.server.post("/api/fault", {"fault": "crash-host", "host": "lb"})
    stage.expect(lambda: "no response from the API server" in stage.text("log-lines") and lines.count() == 2)
    stage.expect(lambda: stage.violations("[data-testid=log-viewer]") == [])
    stage.part("time-bar").click()
    stage.expect(lambda: stage.shown("log-past") and "API server" not in stage.text("log-lines"))
    stage.part("log-search").press("Escape")
    stage.expect(lambda: not stage.part("log-viewer").count() and len(stage.server.get("/api/branches")[1]) == 1)
