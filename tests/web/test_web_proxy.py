"""The server behind a proxy, which sends the server's own address as Host, and may remove the path or leave it."""

import re
from typing import Any
from urllib.parse import urljoin

import httpx
import pytest
from fake_runs import FakeRuns, application, browse
from starlette.testclient import TestClient
from starlette.websockets import WebSocketDisconnect

from orrery.cli.start_message import own_page, tell_addresses, tell_presenter
from orrery.runner.refusals import HttpReply
from orrery.server.web.access.people import People
from orrery.server.web.access.public_url import PublicUrl
from orrery.server.web.handlers.access import qr_code
from orrery.server.web.server import ServerOptions

ORIGIN, PREFIX = "https://hub.example", "/user/kim%20a/proxy/8000"
URL, OWN = f"{ORIGIN}{PREFIX}/", "http://127.0.0.1:8000"
either_proxy = pytest.mark.parametrize("left", ["", PREFIX], ids=["path removed", "path left"])


def a_class(runs: FakeRuns, url: str = URL) -> tuple[Any, str]:
    """The application, and the presenter's secret."""
    secrets: list[str] = []
    people = People(is_class=True, on_secret=secrets.append)
    people.begin()
    return application(runs, people=people, public_url=url), secrets[0]


@either_proxy
@pytest.mark.parametrize("host", ["127.0.0.1:8000", "hub.example"])
def test_a_presenter_acts_through_a_proxy(left: str, host: str) -> None:
    runs = FakeRuns()
    app, secret = a_class(runs)

    async def visit(client: httpx.AsyncClient) -> None:
        client.headers.update({"host": host, "origin": ORIGIN})
        assert (await client.post(f"{left}/api/scale", json={})).json()["error"]["field"] == "role"
        assert (await client.post(f"{left}/api/access/presenter", content=b" " * (2 << 20))).status_code == 413
        answer = await client.post(f"{left}/api/access/presenter", json={"secret": secret})
        cookie, *attributes = answer.headers["set-cookie"].split("; ")
        assert cookie.startswith("__Secure-orrery-person=") and {"Secure", f"Path={PREFIX}/"} <= {*attributes}
        assert answer.json()["address"] == URL and "strict-transport-security" in answer.headers
        assert (await client.post(f"{left}/api/scale", json={}, headers={"cookie": cookie})).status_code == 200
        assert (await client.get(f"{left}/api/access/code.svg")).content == qr_code(URL)

    browse(app, visit, OWN)
    assert [asked[:3] for asked in runs.asked] == [("main", "POST", "/scale")]


@either_proxy
def test_the_page_leads_only_to_addresses_below_its_own(left: str) -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        page = (await client.get(f"{left}/")).text
        named = [urljoin(URL, path) for path in re.findall(r'(?:src|href)="([^"#]+)"', page)]
        assert named and all(address.startswith(URL) for address in named)
        assert (await client.get(f"{left}/static/favicon.svg")).status_code == 200
        assert urljoin(f"{URL}explain", (await client.get(f"{left}/explain")).headers["location"]) == f"{URL}#/explain"
        assert (await client.get(f"{PREFIX}?lang=ko")).headers["location"] == f"{PREFIX}/?lang=ko"

    browse(application(FakeRuns(), public_url=URL), visit, OWN)


@either_proxy
def test_websockets_are_accepted_only_from_the_public_page(left: str) -> None:
    client, path = TestClient(a_class(FakeRuns())[0]), f"ws://127.0.0.1:8000{left}/ws/terminal"
    with client.websocket_connect(path, headers={"origin": ORIGIN}) as socket:
        assert "you are watching" in socket.receive()["reason"]
    with pytest.raises(WebSocketDisconnect), client.websocket_connect(path, headers={"origin": "https://a.example"}):
        pass


def test_other_pages_and_names_are_still_refused() -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        for origin in ("https://a.example", "http://hub.example", f"{ORIGIN}:8443", "null", OWN):
            refused = await client.post("/api/access/leave", json={}, headers={"origin": origin})
            assert refused.status_code == 403 and URL in refused.json()["error"]["message"], origin
        assert (await client.get("/", headers={"host": "a.example"})).status_code == 421
        rewritten = {"origin": OWN, "x-forwarded-host": "hub.example"}
        assert (await client.post("/api/access/leave", json={}, headers=rewritten)).status_code == 200

    browse(a_class(FakeRuns())[0], visit, OWN)


def test_without_the_option_the_refusal_names_it() -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        refused = await client.post("/api/scale", json={}, headers={"origin": ORIGIN})
        assert refused.status_code == 403 and "--public-url" in refused.json()["error"]["message"]

    browse(application(FakeRuns()), visit, OWN)


@pytest.mark.parametrize(("url", "name", "is_secure"), [
    (ORIGIN, "__Host-orrery-person", True), ("http://hub.example:81/a", "orrery-person-81", False),
])
def test_cookies_are_made_for_the_public_address(url: str, name: str, is_secure: bool) -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        cookie = (await client.get("/")).headers["set-cookie"]
        assert cookie.startswith(f"{name}=") and ("; Secure" in cookie) is is_secure

    browse(application(FakeRuns(), public_url=url), visit, OWN)


def test_clients_get_the_address_that_they_have_used() -> None:
    async def components(*_: object, **__: object) -> HttpReply:
        return HttpReply(b'[{"host": "cp-1", "name": "etcd"}]')

    async def visit(client: httpx.AsyncClient) -> None:
        assert (await client.get("/api/kubeconfig")).text == "for 127.0.0.1"
        assert (await client.get("/api/prometheus")).json()[0]["targets"] == ["127.0.0.1:8000"]
        client.headers["x-forwarded-for"] = "10.0.0.7"
        assert (await client.get("/api/kubeconfig")).text == "for hub.example"
        (found,) = (await client.get("/api/prometheus")).json()
        assert (found["labels"]["__scheme__"], found["targets"]) == ("https", ["hub.example"])
        assert found["labels"]["__metrics_path__"] == "/a/api/components/cp-1/etcd/metrics"

    runs = FakeRuns()
    runs.branches["main"].connection.request = components
    browse(application(runs, public_url=f"{ORIGIN}/a"), visit, OWN)


def test_the_public_address_is_printed(capsys: pytest.CaptureFixture[str]) -> None:
    options = ServerOptions(is_class=True, public_url=PublicUrl.parse(URL))
    tell_addresses(options, 0)
    assert own_page(options.host, options.port, options.public_url) == URL and URL in capsys.readouterr().err
    assert tell_presenter(options, "s3cret") == f"{URL}#present=s3cret"


@pytest.mark.parametrize(("text", "written"), [
    ("HTTPS://Hub.Example:443", "https://hub.example/"), ("http://[::1]:81/a b/", "http://[::1]:81/a%20b/"),
    ("https://bücher.example/user/a@b", "https://xn--bcher-kva.example/user/a@b/"),
])
def test_an_address_is_written_as_browsers_do(text: str, written: str) -> None:
    assert str(PublicUrl.parse(text)) == written


@pytest.mark.parametrize("text", [
    "hub.example", "ftp://hub.example", "https://", "https://hub.example:x", "https://[", "https://a@hub.example",
    "https://hub.example/?a=1", "https://hub.example//a", "https://hub.example/a/../b", "https://hub.example/api/a",
])
def test_a_wrong_address_is_refused_with_a_remedy(text: str) -> None:
    with pytest.raises(ValueError, match="write it as|choose another"):
        PublicUrl.parse(text)
