"""Files at public addresses: the page is asked, and its answer is an input of the run."""

import pytest
from terminal_client import TerminalClient, default_run

from orrery.cluster import default_config
from orrery.run.simulation import Simulation
from orrery.terminal.downloads import MAX_DOWNLOAD
from orrery.terminal.public_files import is_public, sources_of

RAW = "https://raw.githubusercontent.com"
SITE = f"{RAW}/kubernetes/website"
EXAMPLE = "https://k8s.io/examples/pods/note.yaml"
NOTE = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: note}\ndata: {word: 한글}\n"
METRICS = "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml"


class Page(TerminalClient):
    def __init__(self):
        super().__init__(default_run(), page=True, downloads=True)

    def asked(self, line):
        self.stream(line, 1)
        return self.editor[-1]

    def answer(self, text="", status=200):
        self.simulation.terminal.give_download(self.session, self.editor[-1]["id"], status, text)
        self.wait(1)
        return self.printed


@pytest.mark.parametrize(
    ("url", "sources"),
    [
        (EXAMPLE, [f"{SITE}/main/content/en/examples/pods/note.yaml"]),
        (
            "http://kubernetes.io/ko/examples/a.yaml#x",
            [f"{SITE}/main/content/{each}/examples/a.yaml" for each in ("ko", "en")],
        ),
        ("https://v1-33.docs.kubernetes.io/examples/a.yaml", [f"{SITE}/release-1.33/content/en/examples/a.yaml"]),
        ("https://github.com/me/app/raw/refs/heads/main/a.yaml", [f"{RAW}/me/app/refs/heads/main/a.yaml"]),
        ("https://github.com/me/app/blob/v1/a.yaml?raw=true", [f"{RAW}/me/app/v1/a.yaml"]),
        ("https://gist.github.com/me/1f/raw/a.yaml", ["https://gist.githubusercontent.com/me/1f/raw/a.yaml"]),
        ("http://cdn.jsdelivr.net/gh/me/app@1/a.yaml?v=2", ["https://cdn.jsdelivr.net/gh/me/app@1/a.yaml?v=2"]),
        ("https://github.com/me/app/releases/download/v1/a.yaml", []),
        ("https://github.com/me/app/blob/v1/a.yaml", []),
    ],
)
def test_a_browser_asks_where_it_may_read(url, sources):
    assert is_public(url) and list(sources_of(url)) == sources


@pytest.mark.parametrize("url", [
    "http://worker-1/a", "https://10.0.0.1/a", "https://[::1]/a", "https://localhost/a", "https://nas.local/a",
    "https://web.default.svc/a", "https://shop.example.com/a", "https://site.org:8443/a", "https://me:pw@site.org/a",
    "https://2130706433/a", "https://127.1/a", "https://site.org/\x1b[2J", "https://[/a", "ftp://site.org/a",
])
def test_other_addresses_are_not_offered(url):
    assert not is_public(url)


def test_kubectl_goes_on_with_the_text_and_a_replay_needs_no_page():
    page = Page()
    assert page.asked(f"kubectl apply -f {EXAMPLE}; echo after")["url"] == EXAMPLE
    assert page.answer(NOTE) == "configmap/note created\nafter\n" and page.editor[-1]["type"] == "download-closed"
    kernel, copy = page.simulation.kernel, Simulation(7, default_config())
    copy.kernel.inbox.replay(list(kernel.inbox.inputs), until_ns=kernel.now_ns)
    assert copy.kernel.trace.digest() == kernel.trace.digest()


def test_an_error_a_refusal_and_ctrl_c_end_the_command():
    page = Page()
    page.asked(f"kubectl create -f {EXAMPLE}")
    assert "server reported 404 Not Found, status code=404" in page.answer(status=404)
    page.asked(f"kubectl create -f {EXAMPLE}")
    assert page.answer(status=0).endswith("lookup k8s.io: no such host\n")
    late = page.asked(f"kubectl create -f {EXAMPLE}")
    page.interrupt()
    assert (page.kind, page.editor[-1]["type"]) == ("ready", "download-closed")
    page.asked(f"kubectl create -f {EXAMPLE}")
    page.simulation.terminal.give_download(page.session, late["id"], 200, NOTE)
    with pytest.raises(ValueError, match="at most 1024 KiB"):
        page.answer("x" * (MAX_DOWNLOAD + 1))
    page.wait(1)
    assert page.kind == "busy"


def test_curl_and_wget_save_files_one_after_the_other():
    page = Page()
    assert page.run(f"curl -sI -XGET {EXAMPLE} | head -1").startswith("HTTP/1.1 301"), "as the real one, it needs -L"
    page.asked(f"curl -sLO {EXAMPLE} & wget -q {RAW}/me/app/main/b.txt; wait; cat note.yaml b.txt")
    for _ in range(2):
        page.answer(NOTE if page.editor[-1]["url"].endswith(".yaml") else "b\n")
    assert page.printed.endswith(f"{NOTE}b\n")


def test_add_ons_front_pages_and_names_of_the_cluster_need_no_fetch():
    page = Page()
    assert "metrics-server" in page.run(f"curl -sL {METRICS} | head -1")
    assert "<title>" in page.run("curl -s https://github.com")
    assert "Could not resolve host" in page.run("curl http://shop.company.com/cart")
    page.run("echo 10.0.0.21 shop.company.com >> /etc/hosts")
    assert "Failed to connect to shop.company.com port 443" in page.run("curl https://shop.company.com/cart")
    assert page.editor == []


def test_a_session_that_cannot_fetch_does_not_wait():
    """Such are those of earlier releases, of lessons, and of programs that use the websocket."""
    assert "no such host" in TerminalClient(default_run(), page=True).run(f"kubectl apply -f {EXAMPLE}")
