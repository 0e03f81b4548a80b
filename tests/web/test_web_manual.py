"""The server shows the whole manual, without a broken link, and each view has a page in it."""

import re
from html.parser import HTMLParser
from urllib.parse import urldefrag, urljoin

import pytest
from fake_runs import FakeRuns, application, browse
from manual import DOCS, ROOT

from orrery.server.web.manual.rendering import TEMPLATES, _page, manual_files
from orrery.server.web.manual.sources import address_of

SERVER = "http://127.0.0.1:8000"


class Parsed(HTMLParser):
    def __init__(self, html):
        super().__init__()
        self.links, self.loads, self.ids = [], [], []
        self.feed(html)

    def handle_starttag(self, tag, attrs):
        for name, value in attrs:
            if name in ("href", "src"):
                (self.links if tag == "a" else self.loads).append(value)
            elif name == "id":
                self.ids.append(value)


@pytest.fixture(scope="module")
def pages():
    return {name: Parsed(data.decode()) for name, data in manual_files().items() if name.endswith(".html")}


@pytest.mark.integration
def test_every_link_of_the_served_manual_works(pages):
    addresses = {urljoin(f"{SERVER}/manual/{name}", link) for name, page in pages.items() for link in page.links}
    loaded = {urljoin(f"{SERVER}/manual/{name}", link) for name, page in pages.items() for link in page.loads}
    assert all(each.startswith((SERVER, "data:")) for each in loaded), "the manual must work offline"
    own = [urldefrag(each) for each in sorted(addresses | loaded) if each.startswith(SERVER)]

    async def visit(client):
        for address in {address for address, _ in own}:
            assert (await client.get(address)).status_code == 200, address

    browse(application(FakeRuns()), visit, SERVER)
    anchored = [(address.removeprefix(f"{SERVER}/manual/"), anchor) for address, anchor in own if anchor]
    assert anchored and [(name, anchor) for name, anchor in anchored if anchor not in pages[name].ids] == []
    assert {address_of(page.relative_to(ROOT).as_posix()) for page in DOCS.rglob("*.md")} <= {*pages}


@pytest.mark.integration
def test_only_the_manuals_files_are_served_and_each_with_its_type():
    async def visit(client):
        assert "<h1" in (await client.get("/manual", follow_redirects=True)).text
        for path, kind in [
            ("", "text/html"), ("manual.js", "text/javascript"), ("pictures/why.png", "image/png"),
            ("project/examples/gpu.yaml", "text/plain"), ("decisions/", "text/html"),
        ]:
            assert (await client.get(f"/manual/{path}")).headers["content-type"].startswith(kind)
        for path in ("nothing.html", "project/pyproject.toml", "%2e%2e/pyproject.toml", "start"):
            refused = await client.get(f"/manual/{path}")
            assert refused.status_code == 404 and "first page" in refused.json()["error"]["message"]
        for path in ("nothing.html", "start/", "start/tour/more.html"):
            shown = await client.get(f"/manual/{path}", headers={"accept": "text/html,*/*"})
            links = {urljoin(str(shown.url), link) for link in Parsed(shown.text).links}
            assert shown.status_code == 404 and f"{SERVER}/manual/index.html" in links

    browse(application(FakeRuns()), visit, SERVER)


def test_each_view_has_a_page(pages):
    named = re.findall(r"(?m)^  \w+: '([^'#]+)#?(.*)',$", (ROOT / "frontend/src/actions/manual.ts").read_text())
    assert len(named) >= 20
    assert [(name, anchor) for name, anchor in named if anchor not in ("", *pages[name].ids)] == []


def test_markup_in_a_page_stays_text():
    page = _page("one/two/b.md", "# Title\n\n<!-- a remark -->\n\nIt stays <pending>, see [this](../c.md#d).")
    assert '<p>It stays &lt;pending&gt;, see <a href="../../../project/one/c.html#d">this</a>.</p>' in page.html
    assert "remark" not in page.html and page.links == {"Title": ["one/c.md"]}


def test_the_colours_are_those_of_the_page():
    def colours(path):
        return [{*re.findall(r"--[\w-]+: #\w+", theme)} for theme in path.read_text().split(":root")[1:3]]

    own, of_the_page = colours(TEMPLATES / "manual.css"), colours(ROOT / "frontend/src/style/tokens.css")
    assert all(set() < ours <= theirs for ours, theirs in zip(own, of_the_page, strict=True))
