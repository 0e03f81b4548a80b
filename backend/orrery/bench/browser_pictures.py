"""The three pictures of a cluster: what each costs while nothing happens, and its frames while a Deployment scales."""

import time
from collections.abc import Callable
from typing import Any

from orrery.bench.browser_speed import deployment
from orrery.bench.chromium import new_page
from orrery.bench.measure import BenchRow
from orrery.bench.server import Server

Say = Callable[[str], object]

PICTURES = {"Overview": "", "Machines": "stage", "Applications": "applications"}
IDLE_PERCENT, SHOP_PERCENT = 20.0, 25.0
FRAMES = 60.0
SETTLE_S = 30  # the page first shows how CoreDNS starts
RESTS_S, IDLE_S = 8, 15
BUSY_S = 6

# Frames a second, as many as the browser can draw while the page does its work.
COUNT_FRAMES = """
(seconds) => new Promise((done) => requestAnimationFrame((begun) => {
  let frames = 0;
  requestAnimationFrame(function count(now) {
    frames += 1;
    if (now - begun < 1000 * seconds) requestAnimationFrame(count); else done(1000 * frames / (now - begun));
  });
}))
"""


def idle(browser: Any, server: Server, say: Say) -> list[BenchRow]:
    """The CPU time of all of Chromium's processes while its only tab shows a cluster in which nothing happens."""
    rows: list[BenchRow] = []
    for name, view in PICTURES.items():
        say(f"watching an idle cluster: {name} ...")
        page = _open(browser, server, view)
        percent = _percent_of_a_core(browser, page, RESTS_S if rows else SETTLE_S)
        rows.append(BenchRow(f"an idle tab, {name}: share of one core", "%", IDLE_PERCENT, percent, 1.0))
        page.close()
    return rows


def with_shop(browser: Any, server: Server, say: Say) -> tuple[list[BenchRow], list[BenchRow]]:
    """The same at 1280x720 while the demo shop has visitors; and the frames."""
    server.pace("real-time", 1.0)
    server.post("shop", {})
    costs, counts = [], []
    for name in ("Overview", "Applications"):
        say(f"watching the shop: {name} ...")
        page = _open(browser, server, PICTURES[name])
        page.set_viewport_size({"width": 1280, "height": 720})
        percent = _percent_of_a_core(browser, page, 2 * RESTS_S)
        costs.append(BenchRow(f"a tab with the shop, {name}: share of one core", "%", SHOP_PERCENT, percent, 1.0))
        counted = round(page.evaluate(COUNT_FRAMES, BUSY_S))
        counts.append(BenchRow(f"frames per second: {name}, with the shop", "", counted, FRAMES, 1.0))
        page.close()
    return costs, counts


def _percent_of_a_core(browser: Any, page: Any, after_s: int) -> float:
    tools = browser.new_browser_cdp_session()

    def used_s() -> float:
        return float(sum(process["cpuTime"] for process in tools.send("SystemInfo.getProcessInfo")["processInfo"]))

    page.wait_for_timeout(1000 * after_s)
    begun_s, before_s = time.monotonic(), used_s()
    page.wait_for_timeout(1000 * IDLE_S)
    return 100 * (used_s() - before_s) / (time.monotonic() - begun_s)


def frames(browser: Any, server: Server, say: Say) -> list[BenchRow]:
    """A Deployment grows and shrinks every second, in real time."""
    server.pace("real-time", 1.0)
    rows = []
    for name, view in PICTURES.items():
        say(f"watching frames: {name} ...")
        page = _open(browser, server, view)
        page.evaluate(f"(seconds) => void (window.counted = ({COUNT_FRAMES})(seconds))", BUSY_S)
        for second in range(BUSY_S):
            server.post("apply", {"text": deployment("busy", 4 + 4 * (second % 3))})
            page.wait_for_timeout(1_000)
        counted = round(page.evaluate("() => window.counted"))
        rows.append(BenchRow(f"frames per second: {name}, while Pods come and go", "", counted, FRAMES, 1.0))
        page.close()
    return rows


def _open(browser: Any, server: Server, view: str) -> Any:
    page = new_page(browser)
    page.goto(f"{server.address}/?lang=en&theme=dark#/{view}")
    page.wait_for_function("() => Number(document.querySelector('[data-testid=clock]')?.dataset.ns) > 0")
    page.wait_for_timeout(1_000)
    return page
