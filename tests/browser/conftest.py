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
from browser_stage import ARTIFACTS, Stage, launch
from cheap_pages import SharedProfile, paint_only_a_corner
from live_server import ROOT, LiveServer, PageApi
from playwright.sync_api import Browser, Playwright, expect, sync_playwright
from programs import lacks
from shared_site import SharedSite
from static_host import hosted
from waiting import HANG_S

from orrery.cli.application import run as orrery
from orrery.system.browsers import BROWSERS

HEADLESS = "chromium-headless-shell"  # without toolbars, a page opens with half the work
PREPARED = "first-deployment"  # on the site that tests share; its worker simulates the others


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--screenshots", action="store_true", help="keep pictures of what is seen in artifacts/")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "on_site: its `stage` shows a static site instead of a server")


@pytest.fixture(scope="package")
def bundle() -> None:
    """Builds the browser bundle if it is missing; only one of the parallel test processes does so."""
    ARTIFACTS.mkdir(exist_ok=True)
    with (ARTIFACTS / ".building").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (ROOT / "static" / "build" / "manifest.json").is_file():
            subprocess.run([sys.executable, "hatch_build.py", "npm", "run", "build"], cwd=ROOT, check=True)


@pytest.fixture(scope="package")
def playwright() -> Iterator[Playwright]:
    with sync_playwright() as started:
        yield started


@pytest.fixture(scope="package")
def headless(playwright: Playwright) -> str:
    """The path of an installed Chromium, or of the one that `make browser` has downloaded."""
    found = filter(None, map(shutil.which, (HEADLESS, *BROWSERS, playwright.chromium.executable_path)))
    return next(found, None) or lacks("Chromium", "install it, or run `make browser`")


@pytest.fixture(scope="package")
def chromium(playwright: Playwright, headless: str, bundle: None) -> Iterator[Browser]:
    expect.set_options(timeout=HANG_S * 1000)
    with launch(playwright.chromium, headless) as browser:
        yield browser


@pytest.fixture(scope="package")
def running_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveServer]:
    """One server for all tests: starting a new run is faster than starting a new server."""
    server = LiveServer(tmp_path_factory.mktemp("server"))
    yield server
    server.close()


@pytest.fixture
def live_server(running_server: LiveServer) -> Iterator[LiveServer]:
    """Its runs are paused after the test, so that they take no CPU time from the following ones."""
    yield running_server
    running_server.pause_all()


@pytest.fixture(scope="package")
def site_folder(tmp_path_factory: pytest.TempPathFactory, worker_id: str, bundle: None) -> Path:
    """The first of the parallel test processes that needs it builds it for all."""
    shared = tmp_path_factory.getbasetemp()
    host = (shared if worker_id == "master" else shared.parent) / "host"
    host.mkdir(exist_ok=True)
    with (host / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (host / "course" / "index.html").exists():
            assert orrery(["site", str(host / "course"), "--seed", "7", "--empty", "--prepare", PREPARED]) == 0
    return host / "course"


@pytest.fixture(scope="package")
def site_address(site_folder: Path) -> Iterator[str]:
    """A page that opens it starts a Python of its own."""
    with hosted(site_folder) as address:
        yield address


@pytest.fixture(scope="package")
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
    return request.getfixturevalue("site" if request.node.get_closest_marker("on_site") else "live_server")


@pytest.fixture
def own_address(tmp_path: Path) -> Iterator[str]:
    """For a test that cannot share: the address of a new server."""
    with closing(LiveServer(tmp_path, "--no-data")) as server:
        yield f"{server.address}/"


@pytest.fixture(scope="package")
def profile(chromium: Browser) -> SharedProfile:
    return SharedProfile(chromium)


@pytest.fixture(autouse=True)
def _close_pages(chromium: Browser, profile: SharedProfile) -> Iterator[None]:
    """A page that a failed test leaves open would go on watching the shared server, and fail later tests."""
    before = set(chromium.contexts)
    yield
    for context in set(chromium.contexts) - before - SharedSite.contexts - {profile.context}:
        context.close()


@pytest.fixture
def stage(profile: SharedProfile, shared_server: PageApi, request: pytest.FixtureRequest) -> Iterator[Stage]:
    """A page of 1920x1080 pixels that shows a new run."""
    shared_server.begin_again()
    wants_screenshots = request.config.getoption("--screenshots", default=False)
    with profile.new_page(shared_server.address) as page:
        if not wants_screenshots:
            paint_only_a_corner(page)
        opened = Stage(page, shared_server, wants_screenshots)
        yield opened
    assert opened.errors == [], json.dumps(opened.errors)[:2000]
