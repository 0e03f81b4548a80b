"""A click on a Pod shows what it does: which policy dropped its connection, and which names CoreDNS has answered."""

import pytest
from browser_stage import Stage
from live_server import ROOT

pytestmark = pytest.mark.integration

OBJECTS = """
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {containers: [{name: web, image: "nginx:1.27"}]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-https}
spec: {podSelector: {matchLabels: {app: web}}, ingress: [{ports: [{port: 443}]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: guest}
spec:
  containers:
    - {name: guest, image: curlimages/curl, command: [sh, -c, "while true; do curl -m 1 http://web; sleep 1; done"]}
"""


def test_the_panel_of_a_pod_shows_drops_and_answers(stage: Stage) -> None:
    stage.open()
    stage.server.real_time(10)
    assert stage.server.post("/api/apply", {"text": OBJECTS})[0] == 200
    stage.wait("both run", lambda: stage.run_all("guest", 1) and stage.run_all("web", 1))
    stage.page.locator("[data-testid^='pod-coredns']").first.click()
    stage.wait("the question and who asked", lambda: "queried by guest" in stage.text("inspector"))
    stage.expect(lambda: "web.default.svc.cluster.local" in stage.text("inspector"))
    stage.part("pod-guest").click()
    stage.wait("the rule", lambda: "default/only-https: rule 1 is for other ports" in stage.text("inspector"))
    stage.part("inspector").get_by_role("button", name="only-https", exact=True).click()
    stage.wait("the policy is chosen", lambda: stage.part("inspector").get_attribute("data-kind") == "object")
    gone = {"resource": "networkpolicies", "namespace": "default", "name": "only-https"}
    assert stage.server.post("/api/delete", gone)[0] == 200
    stage.part("pod-guest").click()
    stage.wait("the drop has no link", lambda: "policy only-https has since been deleted" in stage.text("inspector"))
    stage.expect(lambda: stage.part("inspector").get_by_role("button", name="only-https", exact=True).count() == 0)
    stage.expect(lambda: stage.part("pod-devices").count() == 0)
    assert stage.server.post("/api/apply", {"text": (ROOT / "examples/gpu.yaml").read_text()})[0] == 200
    stage.wait("it runs", lambda: stage.run_all("trainer", 1))
    stage.part("pod-trainer").click()
    stage.wait("its GPU", lambda: "healthy" in stage.shown("pod-devices").split())


def test_an_unknown_image_says_so_and_is_defined_from_its_pods_panel(stage: Stage) -> None:
    pod = "{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {containers: [{name: c, image: 'own/cart:v2'}]}}"
    stage.open()
    stage.server.real_time(10)
    assert stage.server.post("/api/apply", {"text": pod % "before"})[0] == 200
    stage.wait("it runs", lambda: stage.run_all("before", 1))
    stage.part("pod-before").click()
    stage.wait("the panel says it", lambda: "own/cart are not simulated" in stage.shown("pod-stand-in"))
    stage.part("pod-stand-in").get_by_role("button").click()
    stage.expect(lambda: '"own/cart:v2"' in stage.part("yaml-text").input_value())
    stage.part("yaml-apply").click()
    stage.wait("it is defined", lambda: not stage.part("yaml-text").is_visible())
    assert stage.server.post("/api/apply", {"text": pod % "after"})[0] == 200
    stage.wait("another one runs", lambda: stage.run_all("after", 1))
    stage.part("pod-after").click()
    stage.wait("it has no stand-in", lambda: "after" in stage.text("inspector") and not stage.shown("pod-stand-in"))
    tuned = pod.replace("'own/cart:v2'", "'redis:7', args: [--maxmemory, 1mb]") % "tuned"
    assert stage.server.post("/api/apply", {"text": tuned})[0] == 200
    stage.wait("Redis runs", lambda: stage.run_all("tuned", 1))
    stage.part("pod-tuned").click()
    stage.expect(lambda: stage.text("ignored-settings").endswith("misspelt): maxmemory"))
