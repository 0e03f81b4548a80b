"""The page fetches the file that a command names, or takes it by hand. A local server stands for every site."""

import base64
import ssl
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from browser_stage import Stage, launch
from chart_certificates import certificate, private_key
from test_browser_terminal import printed, type_line

pytestmark = pytest.mark.integration

NOTE = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\n"
EXAMPLES = "/kubernetes/website/main/content/en/examples"
FILES = {f"{EXAMPLES}/note.yaml": NOTE % "fetched", f"{EXAMPLES}/large.yaml": "#" * (2 << 20)}


class Sites(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.asked.append((self.headers["host"], self.path, self.headers["referer"]))
        body = FILES.get(self.path, "").encode()
        self.send_response(200 if body else 404)
        if self.headers["host"] == "raw.githubusercontent.com":
            self.send_header("access-control-allow-origin", "*")
        self.send_header("content-length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


@pytest.fixture
def sites(tmp_path):
    (pem := tmp_path / "site.pem").write_bytes(base64.b64decode(certificate("local")) + private_key("local"))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pem)
    with ThreadingHTTPServer(("127.0.0.1", 0), Sites) as server:
        server.socket, server.asked = context.wrap_socket(server.socket, server_side=True), []
        server.handle_error = lambda *_: None  # the page stops reading a large file
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture(params=["own_address", "site_address"])
def stage(chromium, headless, sites, request):
    """A site's worker waits for a download in another way than a server does."""
    address = request.getfixturevalue(request.param)
    rules = f"--host-resolver-rules=MAP * 127.0.0.1:{sites.server_port}, EXCLUDE 127.0.0.1"
    browser = launch(chromium.browser_type, headless, rules, "--no-proxy-server")
    stage = Stage(browser.new_page(ignore_https_errors=True), None, False)
    stage.page.goto(f"{address}?lang=en#/terminal")
    stage.wait("the prompt is shown", lambda: "root@cp-1:~#" in printed(stage))
    yield stage
    browser.close()


def test_a_file_is_fetched_after_a_click_or_else_pasted(stage, sites):
    type_line(stage, "kubectl apply -f https://k8s.io/examples/note.yaml")
    stage.expect(lambda: stage.text("download-source") == f"https://raw.githubusercontent.com{EXAMPLES}/note.yaml")
    type_line(stage, "echo typed ahead")
    assert sites.asked == [] and stage.violations("[data-testid=download]") == []
    stage.part("download-fetch").click()
    stage.wait("kubectl goes on", lambda: "fetched created\nroot@cp-1:~# echo typed ahead\ntyped" in printed(stage))
    assert sites.asked == [("raw.githubusercontent.com", f"{EXAMPLES}/note.yaml", None)]

    type_line(stage, "kubectl apply -f https://closed.org/note.yaml")
    stage.part("download-fetch").click()
    stage.expect(lambda: "could not be fetched" in stage.text("download-problem"))
    stage.part("download-text").fill(NOTE % "pasted")
    stage.part("download-continue").click()
    stage.wait("kubectl goes on", lambda: "configmap/pasted created" in printed(stage))

    type_line(stage, "kubectl apply -f https://k8s.io/examples/large.yaml")
    stage.part("download-fetch").click()
    stage.expect(lambda: "larger than 1024 KiB" in stage.text("download-problem"))
    stage.part("download-file").set_input_files({
        "name": "note.yaml", "mimeType": "text/plain", "buffer": (NOTE % "chosen").encode("utf-16"),
    })
    stage.wait("kubectl goes on", lambda: "configmap/chosen created" in printed(stage))

    type_line(stage, "kubectl apply -f https://closed.org/other.yaml")
    stage.part("download-by-hand").click()
    drop(stage, NOTE % "dropped")
    stage.wait("kubectl goes on", lambda: "configmap/dropped created" in printed(stage))

    type_line(stage, "kubectl apply -f https://k8s.io/examples/none.yaml")
    stage.part("download-fetch").click()
    stage.expect(lambda: "404" in stage.text("download-problem"))
    stage.page.keyboard.press("Escape")
    stage.wait("kubectl fails", lambda: "status code=404" in printed(stage).replace("\n", ""))

    type_line(stage, "clear; while true; do kubectl get -f https://k8s.io/examples/note.yaml; done")
    stage.part("download-cancel").click()
    stage.wait("the loop has ended", lambda: printed(stage).rstrip().endswith("^C\nroot@cp-1:~#"))
    type_line(stage, "for verb in get delete; do kubectl $verb -f https://k8s.io/examples/note.yaml; done")
    stage.part("download-more").check()
    stage.part("download-fetch").click()
    stage.wait("one click was enough", lambda: '"fetched" deleted' in printed(stage))

    drop(stage, NOTE % "unasked")
    stage.expect(lambda: stage.part("yaml-text").input_value() == NOTE % "unasked")


def drop(stage, text):
    stage.page.evaluate("""text => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([text], 'note.yaml'));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    }""", text)
