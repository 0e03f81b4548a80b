"""Fixtures that open the page in a real Chromium."""

import fcntl
import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from browser_stage import ARTIFACTS, Stage
from live_server import ROOT, LiveServer, PageApi
from playwright.sync_api import Browser, sync_playwright
from shared_site import SharedSite
from static_host import hosted

from orrery.bench.chromium import ARGUMENTS, BROWSERS
from orrery.cli.application import run as orrery

HEADLESS = "chromium-headless-shell"  # without toolbars, a page opens with half the work
PREPARED = "first-deployment"  # on the site that tests share; its worker simulates the others


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--screenshots", action="store_true", help="keep pictures of what is seen in artifacts/")
    parser.addoption("--site", action="store_true", help="run the browser tests against a static site, not a server")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "needs_server(reason): --site skips this test")
    config.addinivalue_line("markers", "site_sample: `make test` runs it against a site, `make test-long` a server")


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if "shared_server" in metafunc.fixturenames:
        if metafunc.config.getoption("--site", default=False):
            metafunc.parametrize("shared_server", ["site"], indirect=True)
        elif metafunc.definition.get_closest_marker("site_sample"):
            both = [pytest.param("server", marks=pytest.mark.long), "site"]
            metafunc.parametrize("shared_server", both, indirect=True)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        if Path(item.path).parent == Path(__file__).parent:
            item.add_marker(pytest.mark.browser)
            if item.config.getoption("--site", default=False) and (reason := _why_not_on_site(item)):
                item.add_marker(pytest.mark.skip(reason=reason))


def _why_not_on_site(item: pytest.Item) -> str:
    if marker := item.get_closest_marker("needs_server"):
        return f"needs a server: {marker.args[0]}"
    if not {"shared_server", "own_address"} & set(item.fixturenames):
        return "the same without --site: it has its own server (for a class, a proxy, a restart) or site, or needs none"
    return ""


@pytest.fixture(scope="session")
def bundle() -> None:
    """Builds the browser bundle if it is missing; only one of the parallel test processes does so."""
    ARTIFACTS.mkdir(exist_ok=True)
    with (ARTIFACTS / ".building").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (ROOT / "static" / "build" / "manifest.json").is_file():
            subprocess.run([sys.executable, "hatch_build.py", "npm", "run", "build"], cwd=ROOT, check=True)


@pytest.fixture(scope="session")
def headless() -> str | None:
    """The installed browser; None: Playwright's own."""
    return next((path for name in (HEADLESS, *BROWSERS) if (path := shutil.which(name))), None)


@pytest.fixture(scope="session")
def chromium(bundle: None, headless: str | None) -> Iterator[Browser]:
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=headless, args=ARGUMENTS)
        yield browser
        browser.close()


@pytest.fixture(scope="session")
def live_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveServer]:
    """One server for all tests: starting a new run is faster than starting a new server."""
    server = LiveServer(tmp_path_factory.mktemp("server"))
    yield server
    server.close()


@pytest.fixture(scope="session")
def site_folder(tmp_path_factory: pytest.TempPathFactory, bundle: None) -> Path:
    folder = tmp_path_factory.mktemp("host") / "course"
    assert orrery(["site", str(folder), "--seed", "7", "--empty", "--prepare", PREPARED]) == 0
    return folder


@pytest.fixture(scope="session")
def site_address(site_folder: Path) -> Iterator[str]:
    """A page that opens it starts a Python of its own."""
    with hosted(site_folder) as address:
        yield address


@pytest.fixture(scope="session")
def shared_site(chromium: Browser, site_folder: Path, site_address: str) -> Iterator[SharedSite]:
    with closing(SharedSite(chromium, site_folder, site_address)) as site:
        yield site


@pytest.fixture
def site(shared_site: SharedSite) -> Iterator[SharedSite]:
    with shared_site.in_use():
        yield shared_site


@pytest.fixture
def shared_server(request: pytest.FixtureRequest) -> PageApi:
    """The server that tests share, or the static site in its place."""
    return request.getfixturevalue("site" if getattr(request, "param", "") == "site" else "live_server")


@pytest.fixture
def own_address(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """For a test that cannot share: the address of a new server, or with --site that of the site."""
    if request.config.getoption("--site", default=False):
        yield request.getfixturevalue("site_address")
    else:
        with closing(LiveServer(tmp_path, "--no-data", "--checkpoint-memory", "300Mi")) as server:
            yield f"{server.address}/"


@pytest.fixture(autouse=True)
def _close_pages(chromium: Browser) -> Iterator[None]:
    """A page that a failed test leaves open would go on watching the shared server, and fail later tests."""
    before = set(chromium.contexts)
    yield
    for context in set(chromium.contexts) - before - SharedSite.contexts:
        context.close()


@pytest.fixture
def stage(chromium: Browser, shared_server: PageApi, request: pytest.FixtureRequest) -> Iterator[Stage]:
    """A page of 1920x1080 pixels that shows a new run."""
    shared_server.begin_again()
    page = chromium.new_page(viewport={"width": 1920, "height": 1080}, locale="en-US")
    opened = Stage(page, shared_server, request.config.getoption("--screenshots", default=False))
    yield opened
    page.close()
    assert opened.errors == [], json.dumps(opened.errors)[:2000]
