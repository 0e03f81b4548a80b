"""The demo shop, and what a crash does to it: requests, lanes, the narration, and a second try."""

from contextlib import closing

import pytest
from browser_stage import Stage
from live_server import LiveServer
from static_host import hosted

from orrery.cli.application import run as orrery

pytestmark = pytest.mark.integration

# Counts the dots that begin to travel.
COUNT_TRAVELS = """() => {
  const animate = Element.prototype.animate;
  window.travels = 0;
  Element.prototype.animate = function (...all) {
    window.travels += Number(this.dataset.testid === 'traveller');
    return animate.apply(this, all);
  };
}"""


def is_up(stage):
    return all(count in stage.shown("service-row") for count in ("visitors", "3 of 3", "2 of 2", "1 of 1"))


def add_shop(stage, *, held=False):
    stage.open(held=held)
    stage.go("overview")
    stage.wait("the standing watches are drawn", lambda: stage.page.locator("[data-watch]").count() == 6)
    stage.server.real_time()
    stage.part("add-shop").click()
    stage.advance_until("the shop is up", lambda: is_up(stage), 2)


def last_state_in(stage, lane):
    """Earlier ones may be moments of the shop's start."""
    return (
        stage.part(f"lane-{lane}")
        .get_by_test_id("downtime")
        .evaluate_all("all => all.slice(-1).map((each) => each.dataset.state)")
    )


def test_requests_fail_after_a_crash_and_a_line_says_why(stage):
    add_shop(stage, held=True)
    stage.page.evaluate(COUNT_TRAVELS)
    stage.wait("requests travel", lambda: stage.page.evaluate("travels") > 2)

    stage.part("lanes-toggle").click()
    stage.expect(stage.part("first-crash").is_visible)
    stage.part("first-crash").click()
    stage.expect(lambda: "is off, and the only cart Pod runs there" in stage.shown("narration"))
    stage.expect(lambda: "node-monitor-grace-period=50s" in stage.shown("worker-wait"))
    stage.expect(lambda: stage.page.locator("[data-watch]").count() == 5)
    stage.expect(lambda: "requests failed" in stage.part("lane-shop/cart").get_attribute("aria-label"))
    stage.expect(lambda: last_state_in(stage, "shop/cart") == ["down"])
    stage.expect(lambda: last_state_in(stage, "shop/frontend") == ["failing"])
    stage.expect(stage.part("summary-lane").locator(".bad").count)
    stage.time.release()
    stage.expect(lambda: stage.violations() == [])


def test_the_list_of_problems_repairs_a_fault_and_keeps_what_an_edit_has_broken(stage):
    add_shop(stage)
    stage.apply("""{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: shop},
        spec: {podSelector: {matchLabels: {app: cart}}, policyTypes: [Ingress]}}""")
    for host in ("worker-1", "worker-2"):  # harmless, wherever the Pods run
        assert stage.server.post("/api/fault", {"fault": "slow-disk", "host": host, "extra_ms": 5})[0] == 200
    stage.expect(lambda: stage.shown("outage-notice") == "The shop application is down.")
    stage.part("open-problems").click()
    for left in (1, 0):
        stage.part("problem-repair").first.click()
        stage.expect(lambda left=left: stage.part("problem-repair").count() == left)
    stage.expect(lambda: "is down: the NetworkPolicy deny blocks connections to cart." in stage.shown("problems"))
    stage.expect(lambda: "unreachable" in stage.shown("service-row"))
    stage.part("problem-why").click()
    stage.expect(lambda: "applied NetworkPolicy deny" in " ".join(stage.shown("why-history").split()))


def test_a_deleted_service_keeps_its_box_its_story_and_its_place_on_the_map(stage):
    add_shop(stage)
    assert stage.server.post("/api/delete", {"resource": "services", "namespace": "shop", "name": "cart"})[0] == 200
    box = stage.part("open-object:object/services/shop/cart")
    stage.expect(lambda: "the Service cart does not exist" in stage.shown("narration"))
    stage.expect(lambda: "does not exist" in stage.shown("service-row"))
    stage.go("applications")
    stage.expect(lambda: stage.part("service-row").count() == 0 and box.count() == 1)
    box.click()
    stage.expect(lambda: "deleted Service cart" in stage.shown("why-history"))


def test_an_outage_tells_its_story_when_it_is_over(stage):
    add_shop(stage)
    stage.part("first-crash").click()
    stage.part("open-problems").wait_for()
    stage.expect(lambda: not is_up(stage))
    stage.advance_until("it is over", lambda: is_up(stage), 10)
    stage.expect(lambda: "came back after 5 min" in stage.shown("narration"))
    stage.part("lanes-toggle").click()
    stage.part("lane-shop/frontend").locator("[data-state=failing]").first.click()
    stage.expect(lambda: stage.shown("downtime-length").split()[:2] in (["5", "min"], ["6", "min"]))
    stage.expect(lambda: "tolerationSeconds=300" in stage.shown("why-history"))
    stage.expect(lambda: "depends on cart" in stage.shown("why-history"))
    stage.part("downtime-begin").click()
    stage.expect(lambda: "no Pod responds" in stage.shown("service-row"))
    stage.expect(lambda: "min" in stage.shown("lane-shop/cart").split(), "the lanes still show the whole run")


def test_a_second_try_with_two_replicas_stands_below_the_first(stage):
    add_shop(stage)
    stage.part("first-crash").click()
    stage.part("try-again").click()
    stage.wait("the crash is repeated", lambda: "no Service is down" in stage.shown("timeline-step"))
    stage.expect(lambda: last_state_in(stage, "earlier-shop/cart") == ["down"])
    stage.expect(lambda: last_state_in(stage, "shop/cart") == ["partly"])


def test_with_demo_the_first_screen_has_the_shop_and_with_reduced_motion_nothing_travels(chromium, tmp_path):
    with closing(LiveServer(tmp_path, "--demo", "--no-data")) as server:
        stage = Stage(chromium.new_page(reduced_motion="reduce"), server, False)
        stage.page.goto(f"{server.address}/?lang=en")
        stage.expect(lambda: is_up(stage))
        stage.page.evaluate(COUNT_TRAVELS)
        stage.keeps(lambda: stage.page.evaluate("travels") == 0, "nothing travels", 3000)
        link = server.get("/api/run")[1]["code"]
        opened = server.post("/api/open", {"text": link})[1]["id"]
        stage.wait("its link gives the same run", lambda: any(
            each["id"] == opened and each["same"] for each in server.get("/api/branches")[1]
        ))


def test_a_site_opens_with_the_shop(chromium, tmp_path, bundle):
    assert orrery(["site", str(tmp_path / "site"), "--prepare", "none"]) == 0
    with hosted(tmp_path / "site") as address:
        stage = Stage(chromium.new_page(), None, False)
        stage.page.goto(f"{address}?lang=en")
        stage.expect(lambda: is_up(stage))
        stage.part("first-crash").click()
        stage.wait("it is live", lambda: "the only cart Pod runs there" in stage.shown("narration"))


def test_an_answer_with_a_deadline_says_what_time_it_is(stage):
    add_shop(stage)
    stage.go("applications")
    stage.part("open-object:object/deployments/shop/cart").click()
    stage.expect(lambda: "nothing to do" in stage.shown("why-answer") and "The clock is at" not in stage.shown("why"))
    broken = """{apiVersion: apps/v1, kind: Deployment, metadata: {name: cart, namespace: shop},
        spec: {selector: {matchLabels: {app: cart}}, template: {metadata: {labels: {app: cart}},
        spec: {containers: [{name: cart, image: "example.com/shop/cart:broken"}]}}}}"""
    assert stage.server.post("/api/apply", {"text": broken})[0] == 200
    stage.advance_until("a deadline is named", lambda: "The clock is at 00:" in stage.shown("why"))
