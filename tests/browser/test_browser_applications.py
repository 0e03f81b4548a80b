"""The Applications show applications as columns, and those that do not fit as cards that open."""

import pytest
from browser_stage import Stage
from scene_frames import MEASURES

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
AROUND_FRONTEND = """
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: frontend, namespace: shop}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: frontend}, minReplicas: 3, maxReplicas: 3}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: frontend, namespace: shop}
spec: {minAvailable: 2, selector: {matchLabels: {app: frontend}}}
"""
NEW_FRONTEND = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: frontend, namespace: shop}
spec:
  replicas: 3
  minReadySeconds: 5
  selector: {matchLabels: {app: frontend}}
  template:
    metadata: {labels: {app: frontend}}
    spec: {containers: [{name: frontend, image: "example.com/shop/frontend:1.1"}]}
"""
PLACES = """() => Object.fromEntries([...document.querySelectorAll('main [data-thing]')].map((thing) => (
  [thing.dataset.thing, JSON.stringify(thing.getBoundingClientRect())]
)))"""
COLOURS = """() => Object.fromEntries([...document.querySelectorAll('main [data-pod]')].map((pod) => (
  [pod.dataset.pod, getComputedStyle(pod).getPropertyValue('--app')]
)))"""


def test_applications_are_drawn_in_full_or_as_cards_that_open(stage: Stage) -> None:
    stage.open()
    stage.page.evaluate("location.hash = '#/applications'")
    stage.control(action="mode", mode="real-time")
    picture, arrows = stage.part("applications"), stage.page.locator("[data-arrow*='services/default/web>pod:']")
    stage.wait("it says what to do", lambda: "Run a Deployment" in picture.inner_text())

    stage.apply(f"{DEPLOYMENT.replace('NAME', 'web')}---{GUARDED}")
    stage.wait("one application has a column", lambda: "ReplicaSet" in picture.inner_text())
    stage.part("open-object:object/services/default/web").click()
    stage.wait("the Service leads to both Pods", lambda: arrows.count() == 2)
    stage.expect(lambda: "allows no incoming traffic" in picture.inner_text())

    stage.part("applications-all").click()
    stage.page.set_viewport_size({"width": 800, "height": 900})
    stage.apply("---".join(DEPLOYMENT.replace("NAME", name) for name in ("cart", "mail", "shop")))
    stage.wait("four cards", lambda: picture.inner_text().count("2 of 2 ready") == 4)
    stage.expect(lambda: picture.get_attribute("data-shows") == "cards")
    stage.page.get_by_test_id("open-object:object/deployments/default/web").click(position={"x": 12, "y": 12})
    stage.wait("only that application is drawn", lambda: arrows.count() == 2 and "cart" not in picture.inner_text())
    stage.part("applications-all").click()
    stage.wait("the cards are back", lambda: picture.get_attribute("data-shows") == "cards")


def test_the_shop_is_opened_in_the_colours_of_the_map_and_holds_still_during_a_rollout(stage: Stage) -> None:
    page, picture = stage.page, stage.part("applications")
    page.emulate_media(reduced_motion="reduce")
    stage.open("")
    stage.server.real_time()
    assert stage.server.post("/api/shop", {})[0] in (200, 202)
    stage.apply(AROUND_FRONTEND)
    stage.advance(40)
    stage.pause()
    on_the_map = page.evaluate(COLOURS)
    stage.go("applications")
    frontend = page.locator("[data-application$='/frontend']")
    stage.expect(lambda: all(words in frontend.inner_text() for words in ("3–3 Pods", "1 eviction allowed")))
    colours = page.evaluate(COLOURS)
    assert colours.items() <= on_the_map.items() and len({*colours.values()}) == 4

    places = page.evaluate(PLACES)

    def has_rolled_out(counts: str) -> bool:
        for thing, place in page.evaluate(PLACES).items():
            assert places.setdefault(thing, place) == place, f"{thing} has moved"
        return counts in " ".join(frontend.inner_text().split())

    stage.apply(NEW_FRONTEND)
    stage.advance_until("both versions run", lambda: has_rolled_out("1.1 2/2"))
    stage.pause()
    first = page.viewport_size
    for size, shows in (((1280, 720), "columns"), ((1920, 1080), "columns"), ((390, 844), "map")):
        for language in ("ko", "en"):
            stage.set_appearance(size, "dark", language)
            stage.expect(lambda wanted=shows: picture.get_attribute("data-shows") == wanted)
            assert stage.at_rest(lambda: page.evaluate(MEASURES, {"within": "[data-testid=figure]"})["problems"]) == []
    page.set_viewport_size(first)
    places = stage.at_rest(lambda: page.evaluate(PLACES))
    stage.advance_until("the old version is gone", lambda: has_rolled_out("1.0 0/0"))

    stage.part("open-object:object/services/shop/cart").click()
    stage.expect(lambda: "200 OK" in picture.inner_text(), "a Service opens into its requests")
