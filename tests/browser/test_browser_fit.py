"""At every size, the Overview shows every worker and every Pod that is not healthy, and the map all applications."""

import json
from contextlib import closing
from pathlib import Path

import pytest
from browser_stage import Stage
from live_server import LiveServer

pytestmark = pytest.mark.integration

PROBLEMS = Path(__file__).with_name("fit_measures.js").read_text()
SIZES = ((1024, 600), (1280, 720), (1920, 1080), (390, 844))
NAME = "recommendation-service-of-the-shop"
CALLS = {
    "loadgenerator": "frontend", "frontend": "ads cart catalogue checkout currency recommendations shipping",
    "checkout": "cart catalogue currency email payment shipping", "recommendations": "catalogue", "cart": "redis",
    **dict.fromkeys(("ads", "catalogue", "currency", "email", "payment", "redis", "shipping"), ""),
}


def application(name, replicas=1, calls=""):
    variables = [{"name": f"{other.upper()}_ADDR", "value": f"{other}:80"} for other in calls.split()]
    spec = {"containers": [{"name": "c", "image": "nginx:1.27", "env": variables}]}
    template = {"metadata": {"labels": {"app": name}}, "spec": spec}
    return "\n---\n".join(json.dumps({"metadata": {"name": name}, **each}) for each in (
        {"apiVersion": "apps/v1", "kind": "Deployment",
         "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}},
        {"apiVersion": "v1", "kind": "Service", "spec": {"selector": {"app": name}, "ports": [{"port": 80}]}},
    ))


def host_name(number):
    return f"ip-10-0-{100 + number}-217.eu-central-1.compute.internal"


def check_all_sizes(stage, sizes=SIZES, more=lambda: True):
    for size in sizes:
        for language in ("en", "ko") if size == SIZES[0] else ("ko" if size == SIZES[-1] else "en",):
            stage.set_appearance(size, "dark", language)
            stage.wait(
                lambda shown=(size, language): f"all fits {shown}: {stage.page.evaluate(PROBLEMS)[:8]}",
                lambda: stage.page.evaluate(PROBLEMS) == [] and more(),
            )


@pytest.mark.parametrize(("workers", "pods"), [(4, 40), (20, 400)])
def test_a_crashed_worker_and_its_pods_are_wholly_visible(chromium, tmp_path, workers, pods):
    cluster = {
        "apiVersion": "orrery.dev/v1",
        "kind": "Cluster",
        "workers": [{"name": host_name(n)} for n in range(workers)],
    }
    (tmp_path / "cluster.json").write_text(json.dumps(cluster))
    arguments = ("--config", str(tmp_path / "cluster.json"), "--no-data")
    with closing(LiveServer(tmp_path, *arguments, "--pace", "real-time")) as server:
        stage = Stage(
            chromium.new_page(viewport={"width": 1280, "height": 720}, reduced_motion="reduce"), server, False
        )
        server.real_time(10)
        assert server.post("/api/apply", {"text": application(NAME, pods)})[0] == 200
        stage.page.goto(f"{server.address}/?lang=en&theme=dark")
        stage.wait("all Pods run", lambda: f"{pods} of {pods}" in stage.shown("service-row"))
        server.real_time()
        assert server.post("/api/fault", {"fault": "crash-host", "host": host_name(workers - 1)})[0] == 200
        stage.part("open-problems").wait_for()
        stage.control(action="pause")
        dead = stage.page.locator(f"[data-host='{host_name(workers - 1)}'] [data-pod][data-tone=bad]")
        hosts = stage.page.locator("main [data-host] > button")
        count = stage.wait("its Pods are drawn as dead", dead.count)
        stage.expect(lambda: f"{pods - count} of {pods}" in stage.shown("service-row"))
        check_all_sizes(stage, more=lambda: (dead.count(), hosts.count()) == (count, workers))
        stage.page.set_viewport_size({"width": 1280, "height": 720})
        hosts.last.press("Enter")
        stage.part("menu-inspect").click()
        stage.part("inspector").wait_for()
        check_all_sizes(stage, more=lambda: (dead.count(), hosts.count()) == (count, workers))
        stage.page.keyboard.press("Escape")
        stage.page.set_viewport_size({"width": 1024, "height": 600})
        stage.go("stage")
        name = stage.part(f"host-{host_name(1)}").locator(".name")
        stage.expect(lambda: name.inner_text() == "101", "Machines has short names")
        stage.expect(lambda: stage.errors == [])


def test_an_outage_spreads_along_the_map(stage):
    stage.open()
    stage.server.real_time(10)
    text = "\n---\n".join(application(name, calls=calls) for name, calls in CALLS.items())
    assert stage.server.post("/api/apply", {"text": text})[0] == 200
    stage.go("applications")
    boxes = stage.part("application-map").locator(".fig-box")
    stage.wait("all run", lambda: boxes.and_(stage.page.locator("[data-tone=ok]")).count() == len(CALLS))
    stage.expect(
        lambda: stage.page.locator("[data-arrow]").count() == sum(len(each.split()) for each in CALLS.values())
    )
    left = {name: boxes.filter(has_text=name).first.bounding_box()["x"] for name in CALLS}
    stage.expect(lambda: all(left[name] < left[other] for name, calls in CALLS.items() for other in calls.split()))
    check_all_sizes(stage, SIZES[:3])
    assert stage.server.post("/api/scale", {"namespace": "default", "name": "redis", "replicas": 0})[0] == 200
    broken = boxes.and_(stage.page.locator("[data-tone=bad]")).locator(".fig-title")
    stage.expect(lambda: {*broken.all_inner_texts()} == {"redis", "cart", "checkout", "frontend", "loadgenerator"})
    stage.page.set_viewport_size({"width": 390, "height": 844})
    stage.expect(lambda: [each for each in stage.page.evaluate(PROBLEMS) if not each.startswith("outside")] == [])
