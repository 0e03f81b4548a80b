"""A static site on nginx as Debian installs it, and on hosts whose answers go wrong."""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from real_nginx import hosted_by_nginx
from site_visits import until_live, visitor
from waiting import HANG_S

from orrery.server.web.page import bundle, static_folder

pytestmark = pytest.mark.integration

WASM = "pyodide.asm.wasm"

# Gives the content type and the bytes to send instead of the file's. The header still has the file's length.
Fault = Callable[[bytes], tuple[str, bytes]]


@contextmanager
def faulty_host(folder: Path, name: str, faults: list[Fault]) -> Iterator[str]:
    """Each request for a file with `name` in its own uses the next of the `faults`; the last one stays."""

    class Handler(SimpleHTTPRequestHandler):
        def do_GET(self) -> None:
            path = Path(self.translate_path(self.path))
            with suppress(ConnectionError):
                if name not in path.name:
                    return super().do_GET()
                kind, sent = (faults.pop(0) if len(faults) > 1 else faults[0])(data := path.read_bytes())
                self.send_response(200)
                self.send_header("content-type", kind)
                self.send_header("content-length", str(len(data)))
                self.end_headers()
                self.wfile.write(sent)

        def log_message(self, *_: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), partial(Handler, directory=folder)) as host:
        threading.Thread(target=host.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{host.server_port}/"
        finally:
            host.shutdown()


def broken_off(data: bytes) -> tuple[str, bytes]:
    return "application/wasm", data[: len(data) // 2]


def without_type(data: bytes) -> tuple[str, bytes]:
    return "application/octet-stream", data


@pytest.mark.needs("nginx")
def test_a_site_goes_live_on_nginx_with_its_default_types(chromium, site_folder, tmp_path):
    with hosted_by_nginx(site_folder, tmp_path) as address:
        stage = visitor(chromium, address, service_workers="block")
        stage.page.goto(address)
        until_live(stage)
        assert stage.errors == []


@pytest.mark.parametrize(("name", "fault", "told"), [
    (WASM, broken_off, f"{WASM}: the download was interrupted"),
    (WASM, lambda data: ("application/wasm", bytes(len(data))), f"{WASM}: the file is incomplete or damaged"),
    ("pyodide-lock", lambda data: ("text/plain", data[:99].ljust(len(data))), "lock.json: the file is incomplete"),
    ("worker-", without_type, "the web host serves the file as application/octet-stream"),
], ids=["broken-off", "damaged", "half-json", "script-without-type"])
def test_a_start_that_cannot_succeed_ends_with_its_cause(chromium, site_folder, name, fault, told):
    with faulty_host(site_folder, name, [fault]) as address:
        stage = visitor(chromium, address, service_workers="block")
        stage.page.goto(address)
        stage.wait("the start ends", lambda: stage.shown("site-ended"))
        stage.expect(lambda: told in stage.shown("site-ended") and "Try again" in stage.shown("site-ended"))


def test_a_start_ends_if_the_browser_cannot_compile_python(chromium, site_folder):
    def without_webassembly(route) -> None:
        refusal = "WebAssembly.instantiateStreaming = async () => { throw new WebAssembly.CompileError('too new') };"
        route.fulfill(response=(answer := route.fetch()), body=refusal + answer.text())

    with faulty_host(site_folder, WASM, [without_type]) as address:
        stage = visitor(chromium, address, service_workers="block")
        stage.page.context.route("**/pyodide.js", without_webassembly)
        stage.page.goto(address)
        stage.wait("the start ends", lambda: "too new" in stage.shown("site-ended"))


def test_a_download_is_repeated_and_needs_no_content_type(chromium, site_folder):
    is_over = threading.Event()

    def stalled(data: bytes) -> tuple[str, bytes]:
        is_over.wait(HANG_S)
        return broken_off(data)

    with faulty_host(site_folder, WASM, [stalled, broken_off, without_type]) as address:
        stage = visitor(chromium, address, service_workers="block")
        stage.page.goto(address)
        stage.wait("it says so", lambda: f"{WASM}: no data is arriving" in stage.shown("site-missing"))
        until_live(stage)
        is_over.set()


def test_the_pages_own_code_is_fetched_again_and_then_named(chromium, site_folder):
    def script(share: float) -> Fault:
        return lambda data: ("text/javascript", data[: int(len(data) * share)])

    entry = Path(bundle(static_folder())["script"]).name
    with faulty_host(site_folder, entry, [script(0.5), script(0.5), script(1)]) as address:
        stage = visitor(chromium, address, service_workers="block")
        page = stage.page
        page.goto(f"{address}#/exercises", wait_until="commit")
        page.get_by_role("alert").get_by_role("button", name="Try again").click()
        page.get_by_test_id("site-loading").wait_for()
        stage.expect(lambda: page.url.endswith("#/exercises") and page.locator("#unloaded").count() == 0)


def test_a_style_sheet_that_breaks_off_is_fetched_again(chromium, site_folder):
    faults: list[Fault] = [lambda data: ("text/css", data[:100]), lambda data: ("text/css", data)]
    with faulty_host(site_folder, Path(bundle(static_folder())["styles"][0]).name, faults) as address:
        stage = visitor(chromium, address, service_workers="block")
        stage.page.goto(address, wait_until="commit")
        stage.page.wait_for_function("() => document.body && getComputedStyle(document.body).marginTop === '0px'")
        assert len(faults) == 1, "the first answer was the broken one"


@pytest.mark.parametrize("name", ["style sheet", "theme.js"])
@pytest.mark.parametrize("is_stalled", [False, True])
def test_a_first_file_that_never_arrives_is_noticed(chromium, site_folder, name, is_stalled):
    is_over = threading.Event()

    def never(data: bytes) -> tuple[str, bytes]:
        is_over.wait(HANG_S * is_stalled)
        return "text/css", b""

    file = Path(bundle(static_folder())["styles"][0]).name if name == "style sheet" else name
    with faulty_host(site_folder, file, [never]) as address, chromium.new_page(service_workers="block") as page:
        page.add_init_script("{ const set = setTimeout; setTimeout = (run, ms) => set(run, ms >= 2e4 ? ms / 20 : ms) }")
        page.route("**/start.json", lambda route: route.abort())
        page.goto(address, wait_until="commit")
        try:
            is_needed = is_stalled or name == "style sheet"
            page.locator("#unloaded button" if is_needed else "[data-testid=site-loading]").wait_for()
        finally:
            is_over.set()


def test_a_part_of_the_page_that_cannot_be_loaded_is_named(chromium, site, site_address):
    stage = visitor(chromium, site_address, site)
    stage.page.route("**/TerminalDrawer-*.js", lambda route: route.abort())
    stage.page.goto(f"{site_address}#/stage")
    stage.part("run-deployment").wait_for()
    stage.page.keyboard.press("`")
    stage.expect(stage.page.get_by_text("Part of this page could not be loaded").count)
