"""The page says that a run's budget of objects is used up."""

from contextlib import closing
from pathlib import Path

import pytest
from browser_stage import Stage
from live_server import LiveServer
from playwright.sync_api import Browser

CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 2\nbudget: {pods: 50}\n"
MANY = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: many}
spec:
  replicas: 1000000
  selector: {matchLabels: {app: many}}
  template:
    metadata: {labels: {app: many}}
    spec: {schedulerName: none, containers: [{name: web, image: nginx}]}
"""


@pytest.mark.long
def test_a_notice_names_the_budget_and_its_setting_until_it_is_closed(chromium: Browser, tmp_path: Path) -> None:
    config = tmp_path / "cluster.yaml"
    config.write_text(CLUSTER)
    with closing(LiveServer(tmp_path, "--config", str(config), "--no-data", "--checkpoint-memory", "300Mi")) as server:
        stage = Stage(chromium.new_page(locale="en-US"), server, screenshots=False)
        server.real_time()
        stage.page.goto(f"{server.address}/?lang=en")
        stage.part("narration").wait_for()
        assert server.post("/api/apply", {"text": MANY})[0] == 200
        stage.wait("the page names the budget", lambda: "this run may have 50" in stage.shown("run-budget"))
        stage.expect(lambda: "budget.pods" in stage.shown("run-budget"))
        stage.part("run-budget").get_by_role("button").click()
        stage.wait("the notice is closed", lambda: not stage.part("run-budget").count())
        stage.page.close()
