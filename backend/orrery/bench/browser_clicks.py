"""How soon the page acknowledges a click, and how soon Objects sorts or filters many Pods.

The time runs from a real input event to the end of the first frame that shows its effect, while the cluster plays.
To measure another click, add a line to `IN_SHOP` or `WITH_MANY_PODS`.
"""

from collections.abc import Sequence
from statistics import median
from typing import Any, NamedTuple

from orrery.bench.browser_speed import Say, deployment
from orrery.bench.chromium import new_page
from orrery.bench.measure import BenchRow
from orrery.bench.server import Server, server

LIMIT_MS = 100.0
PODS = 1_500
CLUSTER = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 15}"
MOST_START_S = 600  # of virtual time
AIM_MS = 300  # for which the pointer rests on its target


class TimedClick(NamedTuple):
    """Each name is the beginning of a test id, and means the first such element.
    `before` are clicked first. The time ends when `effect` appears or changes, so that element must not
    change by itself. With `text`, entering that text into the target is measured."""

    title: str
    view: str
    target: str
    effect: str
    before: tuple[str, ...] = ()
    text: str = ""


IN_SHOP = (
    TimedClick("a column header", "objects", "column-name", "column-name"),
    TimedClick("a row of Objects", "objects", "object-deployments-", "object-name"),
    TimedClick("a Pod on the map", "overview", "open-pod:", "menu"),
    TimedClick("More in its menu", "overview", "menu-more", "menu-describe", ("open-pod:",)),
    TimedClick("an action in its menu", "overview", "menu-owner-scale-up", "click", ("open-pod:",)),
    TimedClick("Run a Deployment", "overview", "run-deployment", "click"),
)
WITH_MANY_PODS = (
    TimedClick("choose a kind", "objects", "kind-pods", "column-node"),
    TimedClick("sort by node", "objects", "column-node", "object-pods-", ("kind-pods",)),
    TimedClick("sort by age", "objects", "column-age", "column-age", ("kind-pods",)),
    TimedClick("filter by words", "objects", "objects-search", "kind-pods", ("kind-pods",), "Running worker-7"),
    TimedClick("filter by label", "objects", "objects-search", "kind-pods", ("kind-pods",), "app!=crowd"),
    TimedClick("open a row", "objects", "object-pods-", "object-name", ("kind-pods",)),
)

# A frame has been drawn when the next one begins.
WATCH = """
([selector, type]) => {
  const read = () => document.querySelector(selector)?.outerHTML;
  window.acknowledged = new Promise((done, fail) => addEventListener(type, ({timeStamp}) => {
    const before = read();
    setTimeout(() => fail(new Error(`${selector} did not change`)), 10000);
    requestAnimationFrame(function look() {
      requestAnimationFrame(read() === before ? look : () => done(performance.now() - timeStamp));
    });
  }, {once: true, capture: true}));
}
"""


def with_shop(browser: Any, repetitions: int, say: Say) -> list[BenchRow]:
    """Measures `IN_SHOP` on the demo cluster."""
    with server(arguments=["--demo"]) as started:
        return _measure(browser, started, IN_SHOP, repetitions, say)


def with_many_pods(browser: Any, repetitions: int, say: Say) -> list[BenchRow]:
    """Measures `WITH_MANY_PODS`. Raises OSError if the Pods do not start."""
    with server(CLUSTER) as started:
        started.post("apply", {"text": deployment("crowd", PODS)})
        while [row["health"] for row in started.get("objects?resource=deployments&search=crowd")["rows"]] != ["ok"]:
            if started.now_s() > MOST_START_S:
                raise OSError(f"{PODS} Pods were not ready after {MOST_START_S} virtual seconds")
            started.run_until(started.now_s() + 10, say, f"starting {PODS} Pods")
        started.pace("real-time", 1)
        return _measure(browser, started, WITH_MANY_PODS, repetitions, say)


def _measure(
    browser: Any, started: Server, clicks: Sequence[TimedClick], repetitions: int, say: Say
) -> list[BenchRow]:
    rows, page = [], new_page(browser)
    for click in clicks:
        say(f"{click.title} ...")
        taken_ms = [_first_click_ms(page, started, click) for _ in range(repetitions)]
        rows.append(BenchRow(click.title, "ms", LIMIT_MS, median(taken_ms), 1.0))
    page.close()
    return rows


def _first_click_ms(page: Any, started: Server, click: TimedClick) -> float:
    """The page is loaded again, so that code which the click has to load counts too."""
    page.goto("about:blank")
    page.goto(f"{started.address}/?lang=en&theme=dark#/{click.view}")
    for name in click.before:
        _click(page, name)
    target = page.locator(_selector(click.target)).first
    target.hover()
    page.wait_for_timeout(AIM_MS)
    page.evaluate(WATCH, [_selector(click.effect), "input" if click.text else "pointerdown"])
    if click.text:
        target.fill(click.text)
    else:
        _click(page, click.target)
    return float(page.evaluate("() => window.acknowledged"))


def _click(page: Any, name: str) -> None:
    page.locator(_selector(name)).first.click()


def _selector(name: str) -> str:
    return f"[data-testid^='{name}']"
