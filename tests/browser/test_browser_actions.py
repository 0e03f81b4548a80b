"""What a class calls out takes at most three clicks from the map, and a click shows its command and its errors."""

import json
from contextlib import closing

import pytest
from live_server import LiveServer
from test_browser_phone import phone_of
from test_browser_shop import add_shop

pytestmark = pytest.mark.integration

FRONTEND = "open-object:object/services/shop/frontend"
OFFERED = "all => all.map((each) => each.dataset.testid.replace(/^(menu|action)-/, ''))"


def pod(stage, app):
    return stage.page.locator(f"[data-pod][title^={app}-]")


def clicks(stage, *targets, **form):
    """A target is a test id, or "pod:" and an application. With `form`, its fields are filled in and confirmed."""
    assert len(targets) <= 3
    stage.page.mouse.click(600, 2)  # closes what the previous action has left open
    for each in targets:
        (pod(stage, each[4:]).first if each.startswith("pod:") else stage.page.get_by_test_id(each).last).click()
    for name, value in form.items():
        stage.part(f"field-{name}").fill(value)
    if form:
        stage.part("click-confirm").click()


def stored(stage, resource, name, namespace="shop"):
    return stage.server.get(f"/api/object?resource={resource}&namespace={namespace}&name={name}")[1].get("text", "")


def titles(stage, app):
    return " ".join(pod(stage, app).evaluate_all("all => all.map((each) => each.title)"))


def test_a_pod_offers_its_logs_its_faults_and_the_actions_of_its_deployment(stage):
    add_shop(stage)
    clicks(stage, "pod:cart")
    stage.part("menu-owner-scale-up").hover()
    stage.expect(lambda: stage.text("command-preview") == "kubectl -n shop scale deployment/cart --replicas=2")
    stage.expect(lambda: stage.violations("[data-testid=menu]") == [])
    stage.part("menu-owner-scale-up").dblclick()
    stage.expect(lambda: stage.text("menu-owner-scale") == "3")
    clicks(stage, "pod:cart", "menu-owner-scale", replicas="1")
    stage.advance_until("one Pod is left", lambda: pod(stage, "cart").count() == 1)
    clicks(stage, "pod:cart", "menu-crash-container")
    stage.advance_until("it was restarted", lambda: "restartCount: 1" in stored(
        stage, "pods", titles(stage, "cart").split()[0]
    ))
    clicks(stage, "pod:api", "menu-owner-more", "menu-owner-broken-version")
    stage.advance_until("versions differ", lambda: "1.0" in stage.shown("version") and "broken" in titles(stage, "api"))
    clicks(stage, "pod:api", "menu-owner-more", "menu-owner-roll-back")
    stage.advance_until("one version is left", lambda: not stage.part("version").count())
    clicks(stage, "pod:api", "menu-owner-new-version")
    stage.expect(lambda: "api:1.1" in stored(stage, "deployments", "api"))
    clicks(stage, "open-object:object/services/shop/api", "menu-owner-more", "menu-owner-pause-rollout")
    stage.expect(lambda: "Deployment api is paused" in stage.narration())
    clicks(stage, "pod:cart", "menu-owner-more", "menu-owner-expose", name="outside")
    stage.expect(lambda: "targetPort: 8080" in stored(stage, "services", "outside"))
    clicks(stage, "pod:cart", "menu-more-faults", "menu-leak-memory")
    name = titles(stage, "cart").split()[0]
    stage.advance_until("it is killed", lambda: "OOMKilled" in stored(stage, "pods", name), step_s=10)
    stage.expect(lambda: stage.page.locator(".xterm").count() == 0)
    clicks(stage, "pod:frontend", "menu-shell")
    stage.expect(lambda: "exec -it pod/frontend-" in " ".join(stage.page.locator(".xterm").all_inner_texts()))
    clicks(stage, "pod:api", "menu-shell")
    stage.expect(lambda: ["pod/api-" in each for each in stage.page.locator(".xterm").all_inner_texts()] == [True])
    stage.expect(lambda: "api-" in stage.part("terminal-tab").last.inner_text())
    clicks(stage, "pod:frontend", "menu-logs")
    stage.page.get_by_text("GET /").first.wait_for()


def test_services_nodes_zones_and_the_cluster_have_their_actions(stage):
    add_shop(stage)
    clicks(stage, FRONTEND, "menu-request")
    stage.expect(lambda: stage.shown("request-path").count("200 OK") == 3 and stage.part("hop").count() == 3)
    clicks(stage, FRONTEND, "menu-more", "menu-traffic", visitors="6")
    stage.advance_until("the map counts them", lambda: "6 Pods" in stage.shown("service-row"))
    clicks(stage, "add-worker")
    stage.advance_until("it has joined", lambda: "type: Ready" in stored(stage, "nodes", "worker-5", ""))
    clicks(stage, "open-host:worker-5", "menu-taint", key="gpu")
    stage.expect(lambda: "key: gpu" in stored(stage, "nodes", "worker-5", ""))
    clicks(stage, "open-host:worker-5", "menu-more", "menu-label", value="fast")
    stage.expect(lambda: "disktype: fast" in stored(stage, "nodes", "worker-5", ""))
    clicks(stage, "open-host:worker-5", "menu-more-faults")
    stage.expect(lambda: stage.part("menu-fill-disk").count() == 1 and stage.part("menu-break-gpu").count() == 0)
    clicks(stage, "cluster-menu", "menu-run-too-big")
    stage.advance_until("it waits", lambda: "Pending" in titles(stage, "too-big"))
    clicks(stage, "zone-zone-b", "menu-crash-zone")
    stage.expect(lambda: all("Start" in stage.part(f"power-worker-{n}").get_attribute("title") for n in (3, 4)))
    clicks(stage, "faults", "fault-lose-quorum")
    stage.expect(lambda: stage.part("broken-crash-process").count() == 2)
    stage.page.keyboard.press("Control+z")
    stage.expect(lambda: stage.part("broken-crash-process").count() == 0)
    clicks(stage, "open-component:cp-2/kube-scheduler", "menu-crash-all")
    stage.expect(lambda: stage.part("broken-crash-process").count() == 3)
    clicks(stage, "add-worker")
    stage.page.keyboard.press("Control+z")
    stage.page.get_by_text("There is nothing to undo").wait_for()
    clicks(stage, "tools", "start-over")
    stage.part("run-begin").wait_for()


def test_a_form_explains_an_amount_and_keeps_a_text_that_is_too_long(stage):
    stage.open()
    stage.go("overview")
    clicks(stage, "cluster-menu", "menu-run-custom")
    stage.part("field-memory").fill("512")
    stage.expect(lambda: "512 means 512 bytes" in stage.shown("form-remark"))
    stage.part("field-memory").fill("1\u00a0GB")
    stage.expect(lambda: "enter 1G or 1Gi" in stage.shown("form-problem") and not stage.part("form-remark").count())
    stage.part("field-name").fill("a" * 301)
    stage.expect(lambda: stage.shown("form-problem") == "Name: enter at most 300 characters; this text has 301")
    for name, value in (("name", "huge"), ("memory", "99999999T")):
        stage.part(f"field-{name}").fill(value)
    stage.expect(lambda: not stage.part("form-problem").count())
    stage.part("click-confirm").click()
    stage.advance_until("it waits", lambda: "99999999T of memory" in stage.narration())


def test_objects_named_like_javascripts_own_properties_are_shown_in_korean(stage):
    name = "constructor"
    pod = {"metadata": {"labels": {name: name, "app": name}}, "spec": {"containers": [{"name": name, "image": name}]}}
    objects = [
        ("v1", "Namespace", {}), ("v1", "ConfigMap", {"data": {"__proto__": "a", name: "b"}}),
        ("v1", "Service", {"spec": {"selector": {name: name}, "ports": [{"name": name, "port": 80}]}}),
        ("apps/v1", "Deployment", {"spec": {"selector": {"matchLabels": {name: name}}, "template": pod}}),
    ]
    stage.open(language="ko")
    stage.server.post("/api/apply", {"text": "\n---\n".join(
        json.dumps({"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": name}, **rest})
        for version, kind, rest in objects
    )})
    stage.go("overview")
    stage.advance_until("it runs", lambda: "readyReplicas: 1" in stored(stage, "deployments", name, name))
    stage.expect(lambda: name in stage.narration())
    for view in ("stage", "applications", "sequence", "scheduling", "objects"):
        stage.go(view)
        stage.expect(lambda: name in stage.page.locator("main").inner_html())


def test_errors_appear_at_the_click_and_a_form_keeps_its_values(stage):
    add_shop(stage)
    clicks(stage, "pod:cart", "menu-owner-scale", replicas="2; reboot")
    stage.expect(lambda: "Replicas: enter a whole number" in stage.shown("form-problem"))
    clicks(stage, "pod:cart", "menu-owner-more", "menu-owner-expose", name="api")
    stage.expect(lambda: "already exists" in stage.shown("click-output"))
    stage.expect(lambda: stage.part("field-name").input_value() == "api")
    stage.expect(lambda: stage.violations("[data-testid=click]") == [])
    clicks(stage, "pod:cart", "menu-owner-more", "menu-owner-budget", available="1")
    stage.expect(lambda: stored(stage, "poddisruptionbudgets", "cart"))
    node = stored(stage, "pods", titles(stage, "cart").split()[0]).split("  nodeName: ")[1].split()[0]
    clicks(stage, f"open-host:{node}", "menu-drain")
    stage.expect(lambda: "disruption budget" in stage.shown("click-output"))
    stage.part("click-stop").click()
    stage.expect(lambda: stage.part("click").get_attribute("data-state") == "failed")
    clicks(stage, f"open-host:{node}", "menu-drain")
    stage.expect(lambda: "disruption budget" in stage.shown("click-output"))
    stage.server.post("/api/action", {"action": "uncordon", "of": f"host/{node}"})
    stage.expect(lambda: stage.part("click").get_attribute("data-state") == "failed")


def test_the_menu_the_panel_objects_and_the_search_offer_the_same_by_keyboard(stage):
    def offered(prefix):
        stage.part(f"{prefix}-owner-scale").wait_for()
        return stage.page.locator(f"[data-testid=actions] [data-testid^={prefix}-]").evaluate_all(OFFERED)

    add_shop(stage)
    keys = stage.page.keyboard
    pod(stage, "cart").locator("button").press("Enter")
    in_menu = offered("menu")
    keys.press("Enter")
    stage.expect(lambda: ["inspect", *offered("action")] == in_menu)
    stage.go("objects")
    stage.part("object-name").wait_for()
    stage.expect(lambda: ["inspect", *offered("action")] == in_menu)
    keys.press("Control+k")
    stage.part("finder-text").fill("set the image deployment cart")
    stage.expect(lambda: "set image deployment/cart" in "".join(stage.part("finding").all_inner_texts()[:1]))
    keys.press("Enter")
    stage.page.locator("[data-testid=field-image]:focus").wait_for()
    keys.type("example.com/shop/cart:5\n")
    stage.expect(lambda: "cart:5" in stored(stage, "deployments", "cart"))


def test_while_presenting_the_first_click_counts_and_more_opens_beside_the_menu(stage):
    add_shop(stage)
    clicks(stage, "cluster-menu", "menu-more", "menu-install-metrics")
    stage.part("click-confirm").click()
    stage.advance_until("there are two add-ons", lambda: "×2" in stage.page.locator("[data-thing=addons]").inner_text())
    clicks(stage)
    stage.page.keyboard.press("f")
    stage.expect(lambda: not stage.page.locator("nav").count())
    stage.page.locator("[data-thing=addons]").hover()
    stage.expect(lambda: not stage.page.locator("[data-thing] button").count(), "the pointer rests")
    stage.page.mouse.down()
    stage.page.mouse.up()
    stage.part("menu-of-coredns").click()
    stage.part("menu-of-metrics-server").click()
    stage.expect(lambda: "Deployment metrics-server" in stage.shown("menu"))
    before = stage.at_rest(stage.part("menu").bounding_box)
    stage.part("menu-owner-more").click()
    stage.expect(lambda: "Placement" in stage.shown("more-actions") and stage.violations("[data-testid=menu]") == [])
    stage.expect(lambda: stage.part("menu").bounding_box() == before)
    stage.part("menu-owner-restart").click()
    stage.expect(lambda: "restartedAt" in stored(stage, "deployments", "metrics-server", "kube-system"))


def test_a_phone_runs_commands_and_forms_by_touch(chromium, tmp_path):
    with closing(LiveServer(tmp_path, "--demo")) as server, phone_of(chromium, server) as phone:
        pod(phone, "cart").tap()
        for each in ("menu-owner-more", "menu-owner-set-env", "click-confirm"):
            phone.part(each).tap()
        phone.expect(lambda: "LOG_LEVEL" in stored(phone, "deployments", "cart"))
