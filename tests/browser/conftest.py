"""Fixtures that open the page in a real Chromium."""

import fcntl
import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from browser_stage import ARTIFACTS, Stage
from live_server import ROOT, LiveServer
from playwright.sync_api import Browser, sync_playwright

BROWSERS = ("chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
ARGUMENTS = [
    "--no-sandbox", "--disable-quic", "--no-first-run", "--disable-background-networking",
    "--disable-component-update", "--disable-sync",
]


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--screenshots", action="store_true", help="keep pictures of what is seen in artifacts/")


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        if Path(item.path).parent == Path(__file__).parent:
            item.add_marker(pytest.mark.browser)


@pytest.fixture(scope="session")
def bundle() -> None:
    """Builds the browser bundle if it is missing; only one of the parallel test processes does so."""
    ARTIFACTS.mkdir(exist_ok=True)
    with (ARTIFACTS / ".building").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (ROOT / "static" / "build" / "manifest.json").is_file():
            subprocess.run([sys.executable, "hatch_build.py", "npm", "run", "build"], cwd=ROOT, check=True)


@pytest.fixture(scope="session")
def chromium(bundle: None) -> Iterator[Browser]:
    installed = next((path for name in BROWSERS if (path := shutil.which(name))), None)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=installed, args=ARGUMENTS)
        yield browser
        browser.close()


@pytest.fixture(scope="session")
def shared_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveServer]:
    """One server for all tests: starting a new run is faster than starting a new server."""
    server = LiveServer(tmp_path_factory.mktemp("server"))
    yield server
    server.close()


@pytest.fixture(autouse=True)
def _close_pages(chromium: Browser) -> Iterator[None]:
    """A page that a failed test leaves open would go on watching the shared server, and fail later tests."""
    before = set(chromium.contexts)
    yield
    for context in set(chromium.contexts) - before:
        context.close()


@pytest.fixture
def stage(chromium: Browser, shared_server: LiveServer, request: pytest.FixtureRequest) -> Iterator[Stage]:
    """A page of 1920x1080 pixels that shows a new run."""
    shared_server.begin_again()
    page = chromium.new_page(viewport={"width": 1920, "height": 1080}, locale="en-US")
    opened = Stage(page, shared_server, request.config.getoption("--screenshots", default=False))
    yield opened
    page.close()
    assert opened.errors == [], json.dumps(opened.errors)[:2000]
