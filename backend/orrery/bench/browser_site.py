"""A static site in Chromium: its download, its start, a lesson's first step, its speed and its memory."""

import contextlib
import gzip
import json
import mimetypes
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

import psutil

from orrery.bench.browser_pictures import COUNT_FRAMES, FRAMES
from orrery.bench.browser_speed import PAINT, PAINT_MS, deployment
from orrery.bench.chromium import new_page
from orrery.bench.measure import BenchRow
from orrery.bench.server import Server, command_s
from orrery.site.build.building import INDEX, SERVICE_WORKER

Say = Callable[[str], object]

DOWNLOAD_MB = 13.0
LIVE_S = 10.0
LESSON_S, LESSON_MB = 2.0, 1.5
AGAIN_S = 3.0
IDLE_FACTOR = 60.0
MEMORY_MB = 600.0
PODS, PODS_S = 100, 15
SETTLE_S, IDLE_S = 60, 10  # virtual and real seconds
EXERCISE = "run-this-pod"
FIRST_STEP = "() => document.querySelector('main:has([data-testid=scene]) [data-thing]') && performance.now()"

# Notes when the worker says that the cluster is live, and asks it as the page does.
WATCH_WORKER = """
window.Worker = class extends Worker {
  constructor(...given) {
    super(...given);
    const waiting = new Map();
    this.addEventListener('message', ({ data }) => {
      if (['live', 'failed'].includes(data.state?.phase)) window.started ??= { ms: performance.now(), ...data.state };
      waiting.get(data.id)?.([data.status, new TextDecoder().decode(data.body)]);
    });
    window.ask ??= ([method, address, body]) => new Promise((done) => {
      const id = `bench ${waiting.size}`;
      waiting.set(id, done);
      this.postMessage({ kind: 'request', id, method, address, body });
    });
  }
};
"""


class WebHost(NamedTuple):
    """`sent`: the path and the size of each answer."""

    address: str
    sent: list[tuple[str, int]]


class Visit(NamedTuple):
    download_mb: float
    picture_ms: float
    live_s: float
    again_s: float
    exercise_s: float
    lesson_s: float
    lesson_mb: float


class WorkerServer(Server):
    """The server in a page's worker."""

    def __init__(self, page: Any) -> None:
        super().__init__("")
        self._page = page

    def post(self, path: str, body: object) -> Any:
        return json.loads(self._ask("POST", path, json.dumps(body)))

    def text(self, path: str) -> str:
        return self._ask("GET", path, "")

    def _ask(self, method: str, path: str, body: str) -> str:
        status, text = self._page.evaluate("(asked) => window.ask(asked)", [method, f"/api/{path}", body])
        if status >= 400:
            raise OSError(f"the site returned {status} for /api/{path}: {text[:200]}")
        return str(text)


def measure(browser: Any, repetitions: int, say: Say) -> tuple[list[BenchRow], list[BenchRow]]:
    """Rows with a limit, and rows with a minimum. Raises OSError."""
    with _hosted_site(say) as host:
        visit = Visit(*map(median, zip(*(_visit(browser, host, say) for _ in range(repetitions)), strict=True)))
        page = _opened(browser, host, "")
        speeds = [_idle(page, say), _frames(page, say)]
        memory_mb = _memory_mb(browser)
        page.close()
    return [
        BenchRow("download until the cluster is live, compressed", "MB", DOWNLOAD_MB, visit.download_mb, 1.0),
        BenchRow("first picture", "ms", PAINT_MS, visit.picture_ms, 1.0),
        BenchRow("live, first visit", "s", LIVE_S, visit.live_s, 1.0),
        BenchRow("live, after a reload", "s", AGAIN_S, visit.again_s, 1.0),
        BenchRow("an exercise is ready, first visit", "s", LIVE_S, visit.exercise_s),
        BenchRow("the lecture's first step, first visit", "s", LESSON_S, visit.lesson_s, 1.0),
        BenchRow("download until then, compressed, without fonts", "MB", LESSON_MB, visit.lesson_mb, 1.0),
        BenchRow(f"memory of the tab with {PODS} Pods", "MB", MEMORY_MB, memory_mb, 1.0),
    ], speeds


@contextlib.contextmanager
def _hosted_site(say: Say) -> Iterator[WebHost]:
    """On loopback, so that the download takes no time; gzipped, as web hosts send it."""
    say("building a site ...")
    with tempfile.TemporaryDirectory() as folder:
        command_s("site", folder, "--prepare", "lecture")
        files = {
            f"/{path.relative_to(folder).as_posix()}": gzip.compress(path.read_bytes(), 6)
            for path in Path(folder).rglob("*") if path.is_file()
        }
    sent: list[tuple[str, int]] = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            path = self.path.partition("?")[0]
            if path not in files:
                self.send_error(404)
                return
            sent.append((path, len(files[path])))
            self.send_response(200)
            self.send_header("content-type", mimetypes.guess_type(path)[0] or "application/octet-stream")
            self.send_header("content-encoding", "gzip")
            self.send_header("cache-control", "max-age=600")  # as on GitHub Pages
            self.send_header("content-length", str(len(files[path])))
            self.end_headers()
            with contextlib.suppress(ConnectionError):  # the page was closed
                self.wfile.write(files[path])

        def log_message(self, format: str, *args: Any) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as host:
        threading.Thread(target=host.serve_forever, daemon=True).start()
        try:
            yield WebHost(f"http://127.0.0.1:{host.server_port}/{INDEX}", sent)
        finally:
            host.shutdown()


def _visit(browser: Any, host: WebHost, say: Say) -> Visit:
    say("visiting the site ...")
    host.sent.clear()
    page = _opened(browser, host, "")
    live_s, picture_ms = _live_s(page), page.evaluate(PAINT)
    page.evaluate("() => navigator.serviceWorker.ready.then(() => true)")
    until_live = [path for path, _ in host.sent].index(f"/{SERVICE_WORKER}")  # the page asks for it then
    download_mb = sum(size for _, size in host.sent[:until_live]) / 1e6
    page.reload()
    again_s = _live_s(page)
    page.close()
    page = _opened(browser, host, f"exercise/{EXERCISE}")
    page.locator("[data-testid=lab][aria-busy=false] [data-testid=task]").wait_for()
    exercise_s = page.evaluate("() => performance.now()") / 1000
    page.close()
    host.sent.clear()
    page = new_page(browser)
    page.goto(f"{host.address}?lang=en&theme=dark#/teach/lecture", wait_until="commit")
    lesson_s = page.wait_for_function(FIRST_STEP).json_value() / 1000
    lesson_mb = sum(size for path, size in host.sent if ".woff" not in path) / 1e6
    page.close()
    return Visit(download_mb, picture_ms, live_s, again_s, exercise_s, lesson_s, lesson_mb)


def _opened(browser: Any, host: WebHost, view: str) -> Any:
    page = new_page(browser)
    page.add_init_script(WATCH_WORKER)
    page.goto(f"{host.address}?lang=en&theme=dark#/{view}")
    _live_s(page)
    return page


def _live_s(page: Any) -> float:
    while not (started := page.evaluate("() => window.started")):
        page.wait_for_timeout(250)
    if started["phase"] != "live":
        raise OSError(f"the site does not start: {started['reason']}")
    return float(started["ms"]) / 1000


def _idle(page: Any, say: Say) -> BenchRow:
    site = WorkerServer(page)
    site.run_until(SETTLE_S, say, "letting the cluster settle")
    begun_s, virtual_s = time.monotonic(), site.now_s()
    page.wait_for_timeout(1000 * IDLE_S)
    factor = (site.now_s() - virtual_s) / (time.monotonic() - begun_s)
    return BenchRow("idle cluster: virtual seconds per second", "", factor, IDLE_FACTOR, 1.0)


def _frames(page: Any, say: Say) -> BenchRow:
    say("starting Pods ...")
    site = WorkerServer(page)
    site.pace("real-time", 1.0)
    page.wait_for_timeout(2000)
    site.post("apply", {"text": deployment("many", PODS)})
    counted = round(page.evaluate(COUNT_FRAMES, PODS_S))
    site.run_until(site.now_s() + SETTLE_S, say, "letting the Pods start")
    return BenchRow(f"frames per second while {PODS} Pods start", "", counted, FRAMES, 1.0)


def _memory_mb(browser: Any) -> float:
    """Of the largest renderer, which has the page and its worker."""
    processes = browser.new_browser_cdp_session().send("SystemInfo.getProcessInfo")["processInfo"]
    renderers = [psutil.Process(each["id"]) for each in processes if each["type"] == "renderer"]
    return float(max(each.memory_info().rss for each in renderers)) / 1e6
