"""Requirements of OWASP ASVS that no other test covers; docs/contributing/asvs.md lists all of them."""

import re
from pathlib import Path

import httpx
import pytest
from apart import booted
from fake_runs import FakeRuns, application, browse
from run_viewer import RunViewer

from orrery.runner.api import ROUTES as RUN_ROUTES
from orrery.runner.refusals import HttpReply
from orrery.server.web.access.people import People
from orrery.server.web.routes import ROUTES, Need

ROOT = Path(__file__).parents[2]
PUBLIC = "0.0.0.0"
URL = "http://10.0.0.5:8000"
HOSTILE = "\"><script>alert(1)</script>\r\n\\"


def test_answers_say_what_they_are_and_cannot_be_read_by_other_websites() -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        for path in ("/", "/healthz", "/static/favicon.svg", "/api/access", "/api/access/code.svg", "/api/kubeconfig",
                     "/api/branches/none"):
            answer = await client.get(path, headers={"origin": "http://evil.example"})
            kind = answer.headers["content-type"]
            assert kind.startswith("application/json") or "charset=utf-8" in kind
            assert answer.headers["x-content-type-options"] == "nosniff"
            assert "default-src 'self'" in answer.headers["content-security-policy"]
            assert not [name for name in answer.headers if name.startswith("access-control-")]

    browse(application(FakeRuns(), PUBLIC), visit, URL)


def test_hostile_text_stays_text_in_answers() -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        refused = await client.get("/api/schema", params={"api_version": "v1", "kind": HOSTILE})
        assert refused.status_code == 404 and HOSTILE in refused.json()["error"]["message"]
        page = await client.get("/", params={"lang": HOSTILE, "theme": HOSTILE})
        assert "alert(1)" not in page.text

    browse(application(FakeRuns()), visit, "http://127.0.0.1:8000")


def test_over_https_the_cookie_is_secure_and_http_is_not_used_again() -> None:
    secrets: list[str] = []
    people = People(is_class=True, on_secret=secrets.append)
    people.begin()

    async def visit(client: httpx.AsyncClient) -> None:
        page = await client.get("/")
        cookie = page.headers["set-cookie"].lower()
        assert cookie.startswith("__host-orrery-person=") and "; secure" in cookie and "path=/" in cookie
        assert "max-age=31536000" in page.headers["strict-transport-security"]
        await client.post("/api/access/presenter", json={"secret": secrets[0]})
        assert (await client.get("/api/access")).json()["role"] == "presenter"
        assert 'lang="ko"' in (await client.get("/", headers={"cookie": "__Host-orrery=ko.dark"})).text

    browse(application(FakeRuns(), PUBLIC, people), visit, "https://10.0.0.5")


def test_only_the_bundle_is_served_as_files() -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        for path in ("../pyproject.toml", "%2e%2e/pyproject.toml", "..%2fpyproject.toml", ".git/config", ""):
            assert (await client.get(f"/static/{path}")).status_code in (404, 405)

    browse(application(FakeRuns()), visit, "http://127.0.0.1:8000")


def test_get_requests_change_nothing() -> None:
    run = booted(RunViewer).live_run
    answered: list[HttpReply] = []
    inputs, events = len(run.kernel.inbox.inputs), run.kernel.trace.count
    paths = [path for method, path in RUN_ROUTES.paths() if method == "GET"]
    for path in paths:
        RUN_ROUTES.answer(run, "GET", re.sub(r"\{\w+\}", "1", path), "", b"", answered.append)
    assert len(answered) == len(paths) > 10 and any(reply.status == 200 for reply in answered)
    assert (len(run.kernel.inbox.inputs), run.kernel.trace.count) == (inputs, events)


def test_only_who_may_act_gets_what_is_secret() -> None:
    secret = {f"GET /api/{path}" for path in (
        "kubeconfig", "runs", "lesson/votes.csv", "roster", "class", "class/codes.csv",
        "class/points.csv", "action/{number}",
    )}
    assert {route for route, to in ROUTES.items() if route.startswith("GET") and to.need is not Need.LOOK} == secret


def test_giving_up_a_role_clears_what_the_browser_has_kept() -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        assert (await client.post("/api/access/leave")).headers["clear-site-data"] == '"cache"'

    browse(application(FakeRuns(), PUBLIC), visit, URL)


def test_the_page_inserts_no_html_and_runs_no_text() -> None:
    sources = [path for path in (ROOT / "frontend" / "src").rglob("*") if path.suffix in (".svelte", ".ts")]
    found = [path.name for path in sources
             if re.search(r"\{@html|innerHTML|insertAdjacentHTML|\beval\(|new Function\(", path.read_text())]
    assert len(sources) > 200 and found == []


def test_no_text_reaches_a_shell_of_this_machine() -> None:
    package = ROOT / "backend" / "orrery"
    texts = {path.relative_to(package): path.read_text() for path in package.rglob("*.py")}
    shells = {str(path) for path, text in texts.items() if re.search(r"os\.(system|popen)|\(.*shell=True", text)}
    images = {"images/apps/stand_in.py", "images/building.py", "userland/tools/system/host_tools.py"}
    assert shells == images, "a simulated image may have a shell; nothing here starts a real one"
    starts = {str(path.parent) for path, text in texts.items() if re.search("import subprocess|create_subproc", text)}
    allowed = {
        "bench", "server/branches", "server/web/handlers", "cli", "cli/clips", "site/build",
        "runner/process", "system",
    }
    assert starts <= allowed, "only for runs and checks, and for the command line"


def _tests() -> set[str]:
    """The names of all tests, and of the files with tests of the page."""
    texts = [path.read_text() for path in (ROOT / "tests").rglob("test_*.py")]
    pages = {path.name for path in (ROOT / "frontend" / "src").rglob("*.test.ts")}
    return pages | {name for text in texts for name in re.findall(r"def (test_\w+)", text)}


@pytest.mark.parametrize("line", [
    line for line in (ROOT / "docs" / "contributing" / "asvs.md").read_text().splitlines()
    if re.match(r"\| \d", line)
])
def test_each_requirement_names_tests_that_exist(line: str) -> None:
    _, number, _, tests, _ = (cell.strip() for cell in line.split("|"))
    assert re.fullmatch(r"\d+\.\d+\.\d+(, \d+\.\d+\.\d+)*", number)
    named = re.findall(r"`([\w.]+)`", tests)
    assert named and not set(named) - _tests()
