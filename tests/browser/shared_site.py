"""A static site in the place of the server that tests share.

Starting Python takes many seconds, so only one page does it, as a visitor's would, and then lends its worker. The
pages of tests get a relay in place of their own worker; the messages (`backends/site/messages.ts`) pass through
this process. So a reload does not restart Python here: test_browser_site.py tests that.
"""

import base64
import itertools
import json
import queue
import shutil
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, ClassVar

from live_server import PageApi
from playwright.sync_api import Browser, BrowserContext, Page
from waiting import HANG_S
from websockets.exceptions import ConnectionClosed
from websockets.sync.server import ServerConnection, serve

RELAY = Path(__file__).with_name("site_relay.js")

KEEP_WORKER = """
window.Worker = class extends Worker {
  sockets = [];
  constructor(...given) {
    super(...given);
    window.lend = (relay) => this.lend(relay);
    this.addEventListener('message', ({data}) => data.kind === 'state' && (window.siteState = data.state));
  }
  postMessage(message) {
    if (message.kind === 'open') this.sockets.push(message.id);
    super.postMessage(message);
  }
  lend([script, name]) {
    const relay = new (Object.getPrototypeOf(Worker))(script, {name});
    this.sockets.forEach((id) => super.postMessage({kind: 'close', id}));
    this.postMessage = window.requestAnimationFrame = () => {};
    document.body.hidden = true;
    relay.onmessage = ({data}) => super.postMessage(data);
    this.onmessage = ({data}) => relay.postMessage(data);
  }
};
"""
# Without the service worker, which would download the whole site for every test, and without the recording that plays
# until the worker answers: a test would take it for its run.
BORROW_WORKER = """([script, name]) => {
  delete Navigator.prototype.serviceWorker;
  const ask = fetch;
  window.fetch = (url, ...rest) => (`${url}`.endsWith('/opening.json') ? new Promise(() => {}) : ask(url, ...rest));
  window.Worker = class extends Worker {
    constructor(...given) {
      if (given[0].includes('checkWorker')) return new (Object.getPrototypeOf(Worker))(...given);
      super(script, {name});
    }
    postMessage(message) {
      if (message.kind === 'start') this.onmessage({data: {kind: 'state', state: {phase: 'live'}}});
      else super.postMessage(message);
    }
  };
}"""
# A class keeps its tabs open for hours, and a clock with 32 bits of microseconds lasts only 36 minutes.
AGE_TWO_HOURS = """() => {
  const now = performance.now.bind(performance);
  performance.now = () => now() + 2 * 60 * 60 * 1000;
}"""

Message = dict[str, Any]


class SharedSite(PageApi):
    contexts: ClassVar[set[BrowserContext]] = set()  # these outlast a test

    def __init__(self, chromium: Browser, folder: Path, address: str) -> None:
        self.address = address.rstrip("/")
        shutil.copy(RELAY, folder)
        self._chromium = chromium
        self._numbers = itertools.count()
        self._borrowers: dict[str, Callable[[Message], object]] = {}
        self._lenders: queue.Queue[ServerConnection] = queue.Queue()
        self._problems: list[str] = []
        self._said: list[str] = []
        self._page: Page | None = None
        self._hub = serve(self._serve, "127.0.0.1", 0, compression=None, max_size=None, ping_interval=None)
        threading.Thread(target=self._hub.serve_forever, daemon=True).start()

    @contextmanager
    def in_use(self) -> Iterator[None]:
        """For one test, which fails if the worker reports an error. The next test then gets a new worker."""
        if self._page is None:
            self._start()
        try:
            yield
            self.pause_all()  # they would slow down the following tests
            self._page.evaluate("0")  # delivers its console's messages
            assert not self._problems, "\n".join([*self._problems, "The console:", *self._said])
        except BaseException:
            self._stop()
            raise

    def lend_worker(self, page: Page) -> None:
        page.add_init_script(f"({BORROW_WORKER})({json.dumps(self._relay('borrow'))})")

    def ask_for_bytes(self, method: str, path: str, body: str, headers: dict[str, str]) -> tuple[int, bytes]:
        assert headers.keys() <= {"content-type"}, "a site's requests have no headers"
        replies: queue.Queue[Message] = queue.Queue()
        with self._borrow(replies.put) as send:
            send({"kind": "request", "id": "", "method": method, "address": path, "body": body})
            try:
                reply = replies.get(timeout=HANG_S)
            except queue.Empty:
                raise AssertionError(f"the worker does not answer {path}: {self._problems}") from None
        return reply["status"], base64.b64decode(reply["body"])

    def close(self) -> None:
        self._stop()
        self._hub.shutdown()

    def _start(self) -> None:
        self._page = page = self._chromium.new_page(
            viewport={"width": 390, "height": 844}, reduced_motion="reduce", service_workers="block"
        )
        self.contexts.add(page.context)
        self._problems = problems = []
        self._said = said = []
        page.on("console", lambda m: said.append(m.text))
        page.on("console", lambda m: (m.type == "error" or "Traceback" in m.text) and problems.append(m.text))
        page.on("pageerror", lambda error: problems.append(str(error)))
        own = (f"{self.address}/", "blob:", "data:")
        page.on("request", lambda asked: asked.url.startswith(own) or problems.append(asked.url))
        page.add_init_script(KEEP_WORKER)
        page.goto(f"{self.address}/")
        page.locator("[data-testid=site-loading]").wait_for()
        page.locator("[data-testid=site-loading]").wait_for(state="detached")
        assert page.evaluate("siteState") == {"phase": "live"}, problems
        page.workers[0].evaluate(AGE_TWO_HOURS)
        page.evaluate("relay => lend(relay)", self._relay("lend"))
        self._worker = self._lenders.get(timeout=HANG_S)

    def _stop(self) -> None:
        if self._page is not None:
            self.contexts.remove(self._page.context)
            self._page.close()
            self._page = None

    def _relay(self, role: str) -> list[str]:
        return [f"{self.address}/{RELAY.name}", f"ws://127.0.0.1:{self._hub.socket.getsockname()[1]}/{role}"]

    @contextmanager
    def _borrow(self, take: Callable[[Message], object]) -> Iterator[Callable[[Message], None]]:
        """Gives a function that sends to the worker. Each borrower has ids of its own; its websockets end with it."""
        name, sockets = f"test-{next(self._numbers)}", []
        self._borrowers[name] = take

        def send(message: Message) -> None:
            if message["kind"] == "open":
                sockets.append(message["id"])
            self._worker.send(json.dumps(message | {"id": f"{name} {message['id']}"}))

        try:
            yield send
        finally:
            del self._borrowers[name]
            for id in sockets:
                send({"kind": "close", "id": id})

    def _serve(self, relay: ServerConnection) -> None:
        with suppress(ConnectionClosed):
            if relay.request.path == "/lend":
                self._lenders.put(relay)
                for text in relay:
                    self._from_worker(json.loads(text))
            else:
                with self._borrow(lambda message: relay.send(json.dumps(message))) as send:
                    for text in relay:
                        send(json.loads(text))

    def _from_worker(self, message: Message) -> None:
        name, _, id = message.get("id", "").partition(" ")
        if message["kind"] == "blocked":
            return
        if not name:  # it has ended, or cannot keep its files
            self._problems.append(json.dumps(message))
        elif take := self._borrowers.get(name):
            with suppress(ConnectionClosed):
                take(message | {"id": id})
