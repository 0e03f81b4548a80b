"""The Applications show a few applications in full, and many as cards that can be opened."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  replicas: 2
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
"""
GUARDED = """
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {matchLabels: {app: web}}}
"""


@pytest.mark.long
def test_applications_are_drawn_in_full_or_as_cards_that_open(stage: Stage) -> None:
    stage.open()
    stage.page.evaluate("location.hash = '#/applications'")
    stage.control(action="mode", mode="real-time")
    picture, arrows = stage.part("applications"), stage.page.locator("[data-arrow*='services/default/web>pod:']")
    stage.wait("it says what to do", lambda: "Run a Deployment" in picture.inner_text())

    stage.apply(f"{DEPLOYMENT.replace('NAME', 'web')}---{GUARDED}")
    stage.wait("the Service leads to both Pods", lambda: arrows.count() == 2)
    stage.expect(lambda: "allows no incoming traffic" in picture.inner_text())

    stage.apply("---".join(DEPLOYMENT.replace("NAME", name) for name in ("cart", "mail", "shop")))
    stage.wait("four cards", lambda: picture.inner_text().count("2 of 2 ready") == 4)
    stage.expect(lambda: picture.get_attribute("data-shows") == "cards")
    stage.page.get_by_test_id("open-object:object/deployments/default/web").click(position={"x": 12, "y": 12})
    stage.wait("only that application is drawn", lambda: arrows.count() == 2 and "cart" not in picture.inner_text())
    stage.part("applications-all").click()
    stage.wait("the cards are back", lambda: picture.get_attribute("data-shows") == "cards")
