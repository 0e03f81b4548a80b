"""A static site whose host lacks the modules that come after the start."""

import threading
from collections.abc import Callable
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest
from browser_stage import Stage

from orrery.cli.application import run as orrery

pytestmark = pytest.mark.integration


def test_the_cluster_waits_for_a_missing_pack_and_goes_on(chromium, bundle, tmp_path):
    assert orrery(["site", str(tmp_path), "--prepare", "none"]) == 0
    pack = next(tmp_path.glob("files-*/python/libraries-later.pack"))
    away = pack.rename(tmp_path / "away")
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as host:
        threading.Thread(target=host.serve_forever, daemon=True).start()
        with chromium.new_context(locale="en-US", reduced_motion="reduce", service_workers="block") as context:
            stage = Stage(context.new_page(), None, False)
            stage.page.goto(f"http://127.0.0.1:{host.server_port}/#/present/admission-policy")  # CEL needs a parser
            stage.part("site-loading").wait_for()

            def after_a_key(reached: Callable[[], object]) -> object:
                stage.page.keyboard.press("PageDown")
                stage.time.let_pass(1000)
                return reached()

            stage.wait("it says so", lambda: after_a_key(lambda: "HTTP 404" in stage.shown("site-missing")))
            away.rename(pack)
            stage.part("site-missing").wait_for(state="detached")
            done = stage.page.locator("[data-testid=scene][data-state=done]")
            stage.wait("the scene plays to its end", lambda: after_a_key(done.count))
        host.shutdown()
