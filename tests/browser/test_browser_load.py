"""What the page says while the server starts, and when the machine is too slow."""

import asyncio
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import expect
from starlette.responses import HTMLResponse

from orrery.bench.ports import free_port
from orrery.server.web.entrance import Entrance
from orrery.server.web.starting_page import StartingPage

pytestmark = pytest.mark.integration


@pytest.fixture
def starting():
    """Returns the address of a server that has not started yet, its entrance, and a function that calls its loop."""
    entrance, port, loop = Entrance(StartingPage(has_shop=True)), free_port(), asyncio.new_event_loop()
    with ThreadPoolExecutor(1) as thread:
        thread.submit(loop.run_until_complete, entrance.open("127.0.0.1", port, free_port(), "", ())).result()
        thread.submit(loop.run_until_complete, entrance.serving)
        yield f"http://127.0.0.1:{port}/", entrance, loop.call_soon_threadsafe
        entrance.server.should_exit = True
    entrance.kube_sockets[0].close()
    loop.close()


def test_the_starting_page_follows_the_steps_and_makes_way_for_the_page_at_the_same_address(chromium, starting):
    address, entrance, call = starting
    page = chromium.new_page()
    page.goto(f"{address}?lang=en#/raft")
    expect(page.locator("[aria-current=step]")).to_have_text("Loading the simulator")
    entrance.starting.reach("shop")
    expect(page.locator("[aria-current=step]")).to_have_text("Starting the demo shop")
    call(entrance.app.open, HTMLResponse("<h1>Ready</h1>"))
    expect(page.get_by_role("heading")).to_have_text("Ready")
    expect(page).to_have_url(f"{address}?lang=en#/raft")


def test_the_starting_page_says_when_its_server_has_stopped(chromium, starting):
    address, entrance, _ = starting
    page = chromium.new_page()
    page.goto(f"{address}?lang=en")
    entrance.server.should_exit = True
    expect(page.get_by_role("alert")).to_contain_text("its terminal says why")
    expect(page.get_by_role("heading")).to_have_text("The server has stopped")


def test_the_page_says_that_the_machine_cannot_keep_up_and_pause_still_works(stage):
    stage.open()
    stage.server.real_time(1000)
    stage.expect(lambda: stage.shown("overloaded").startswith("Can’t keep up"))
    stage.part("play-pause").click()
    stage.show_pause()
    stage.expect(lambda: not stage.part("overloaded").count() and stage.shown("rate") == "paused")
    stage.part("play-pause").click()
    stage.page.keyboard.press("p")
    stage.expect(lambda: stage.part("overloaded").is_visible() and not stage.part("present-controls").count())
