"""The contract between the page and its three backends: a server, a static site's worker, and a saved file.

All other tests of the page use only one of them.
"""

import json
from types import SimpleNamespace
from urllib.parse import quote

import httpx
import pytest
from browser_stage import Stage
from request_examples import SLOW, examples_of
from saved_files import opened, save

from orrery.cli.application import run as orrery
from orrery.server.web.routes import CHANGE, CLOCK, READ, ROUTES

pytestmark = pytest.mark.integration

# Those that read come first, so that both runs are still in the same state.
ROUTES_OF_A_RUN = [
    key
    for scope in (READ, CLOCK, CHANGE)
    for key, rule in ROUTES.items()
    if rule.scope is scope and key.startswith(("GET /api/", "POST /api/")) and key not in SLOW
]
MOST_EXAMPLES = 2  # of each route
POD = "{apiVersion: v1, kind: Pod, metadata: {name: solo}, spec: {containers: [{name: web, image: 'nginx:1.27'}]}}"


def with_shop(backend):
    """Start the demo shop in a new run, and return an HTTP client for that backend."""

    def answer(request):
        address, headers = request.url.raw_path.decode(), {"content-type": "application/json"}
        status, body = backend.ask_for_bytes(request.method, address, request.content.decode(), headers)
        return httpx.Response(status, content=body)

    backend.begin_again()
    backend.real_time(5)
    assert backend.post("/api/shop", {})[0] == 200
    backend.advance(30)
    backend.real_time(1)
    return SimpleNamespace(http=httpx.Client(transport=httpx.MockTransport(answer), base_url="http://127.0.0.1"))


def answers(key, person):
    """Send a route's examples, and return the status and the form of each answer."""
    method, path = key.split()
    found = []
    for parameters, body in examples_of(key, person, person)[:MOST_EXAMPLES]:
        in_path = {name: quote(str(value), safe="") for name, value in parameters.items() if f"{{{name}}}" in path}
        query = {name: value for name, value in parameters.items() if name not in in_path}
        sent = body or {} if method == "POST" else None
        answer = person.http.request(method, path.format_map(in_path), params=query, json=sent)
        found.append((answer.status_code, form_of(answer.content)))
    if method == "POST":  # later routes need a cluster that works and plays
        person.http.post("/api/fault", json={"fault": "heal-all"}).raise_for_status()
        person.http.post("/api/control", json={"action": "play"}).raise_for_status()
    return found


def form_of(content):
    """Return the fields of a JSON object, or else the type of the content. Values depend on when a run began."""
    try:
        value = json.loads(content)
    except ValueError:
        return "text"
    return sorted(value) if isinstance(value, dict) else type(value).__name__


def test_a_site_answers_the_routes_of_a_run_as_a_server_does(live_server, site):
    on_server, on_site = with_shop(live_server), with_shop(site)
    expected = {key: answers(key, on_server) for key in ROUTES_OF_A_RUN}
    assert [key for key, found in expected.items() if not any(status == 200 for status, _ in found)] == []
    assert {key: answers(key, on_site) for key in ROUTES_OF_A_RUN} == expected


def test_a_run_from_a_site_has_the_same_digest_in_cpython(site, tmp_path, capsys):
    client = with_shop(site).http
    client.post("/api/fault", json={"fault": "crash-host", "host": "worker-1"}).raise_for_status()
    site.advance(10)
    saved = client.get("/api/run/file", params={"secrets": "include"})
    (tmp_path / "run.json").write_bytes(saved.content)
    assert orrery(["replay", str(tmp_path / "run.json")]) == 0
    assert saved.json()["digest"] in capsys.readouterr().out


@pytest.mark.parametrize("backend", ["live_server", "site", "file"])
def test_the_page_shows_a_pod_with_its_reason_its_yaml_and_its_request(backend, chromium, tmp_path, request):
    server = request.getfixturevalue("site" if backend == "site" else "live_server")
    server.begin_again()
    stage = Stage(chromium.new_page(viewport={"width": 1280, "height": 720}, locale="en-US"), server, False)
    stage.open()
    assert server.post("/api/apply", {"text": POD})[0] == 200
    stage.advance_until("the Pod runs", lambda: stage.run_all("solo", 1), 3)
    stage.pause()
    sent = next(each for each in stage.messages.values() if each["label"] == "POST pods solo")
    if backend == "file":
        stage.part("share").click()
        stage = opened(chromium, save(stage, "share-page", tmp_path))
        stage.part("clock").wait_for()
        stage.page.keyboard.press("End")
        stage.go("stage")

    stage.part("pod-solo").click()
    stage.expect(lambda: "scheduler" in stage.shown("why").lower())
    stage.part("object-yaml").locator("summary").click()
    stage.expect(lambda: "nginx:1.27" in stage.shown("object-yaml"))
    stage.page.keyboard.press("l")
    stage.expect(lambda: "왜" in stage.shown("why"))
    stage.page.evaluate("(id) => location.hash = `#/stage?event=${id}`", sent["event"])
    stage.expect(lambda: "nginx:1.27" in stage.shown("inspector-body"))
    assert stage.errors == []
