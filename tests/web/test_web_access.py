"""What each role may do, who is who, and what is logged."""

import asyncio
import json
import logging
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import httpx
import pytest
from fake_network import use_network
from fake_runs import FakeRuns, application, browse
from starlette.requests import HTTPConnection
from starlette.websockets import WebSocket

from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import BranchUsage
from orrery.server.branches.connection import RunLost
from orrery.server.web.access.branch_limits import FOR_PRESENTER, check_branch_limit
from orrery.server.web.access.guard import Guard
from orrery.server.web.access.hosts import HostNames
from orrery.server.web.access.log import outline_of_body, outline_of_command
from orrery.server.web.access.people import MAX_REQUESTS, MAX_SOCKETS, ClassRole, People, Person
from orrery.server.web.gateway import Gateway
from orrery.server.web.handlers.access import qr_code
from orrery.server.web.kubeconfig import token_for
from orrery.server.web.openapi.handlers import handlers_of
from orrery.server.web.routes import ROUTES, Need, page_table, route_of

PUBLIC = "0.0.0.0"
URL = "http://10.0.0.5:8000"
ACTIONS = [path for path, to in ROUTES.items() if path.startswith("POST") and to.need is not Need.LOOK]


class Classroom:
    """An application for a class, with the latest secret for presenters."""

    def __init__(self) -> None:
        self.secrets: list[str] = []
        self.people = People(is_class=True, on_secret=self.secrets.append)
        self.people.begin()
        self.runs = FakeRuns("b1", "b2")
        self.app = application(self.runs, PUBLIC, self.people)


async def become_participant(classroom: Classroom, client: httpx.AsyncClient, branch: str) -> None:
    """Makes the client's person a participant with a branch."""
    await client.get("/")
    person = (await client.get("/api/access")).json()["person"]
    classroom.people.find(client.cookies["orrery-person-8000"], "").role = ClassRole.PARTICIPANT
    classroom.runs.branches[branch].owner = person


def test_the_table_has_every_route_and_no_other() -> None:
    assert {*handlers_of(application(FakeRuns())), "GATEWAY kubernetes", "GATEWAY etcd"} == set(ROUTES)
    assert route_of("POST", "/api/new").need is Need.PRESENT and route_of("HEAD", "/api/info").need is Need.LOOK
    assert (Path(__file__).parents[2] / "frontend/src/generated/routes.ts").read_text() == page_table(), "make types"


@pytest.mark.parametrize("action", ACTIONS)
def test_a_viewer_is_refused_in_one_sentence_that_says_what_to_do(action: str) -> None:
    classroom = Classroom()
    path = action.split()[1]

    async def visit(client: httpx.AsyncClient) -> None:
        refused = await client.post(path, json={"id": "main", "action": "rename"})
        assert refused.status_code == 403
        told = refused.json()["error"]["told"]
        assert "Make my own branch" in told["en"] or "presenter" in told["en"]
        assert told["ko"]

    browse(classroom.app, visit, URL)
    assert classroom.runs.asked == []


def test_a_participant_acts_only_in_a_branch_of_their_own() -> None:
    classroom = Classroom()

    async def visit(client: httpx.AsyncClient) -> None:
        await become_participant(classroom, client, "b1")
        statuses = [(await client.post(f"/api/fault{query}", json={})).status_code for query in (
            "", "?branch=b2", "?branch=b1", "?branch=b1&branch=main", "?branch=main&branch=b1",
        )]
        assert statuses[:3] == [403, 403, 200]
        for name, status in (("main", 403), ("b2", 403)):
            assert (await client.post("/api/branch", json={"id": name, "action": "close"})).status_code == status
        assert (await client.post("/api/branch", json={"id": "b1", "action": "attach"})).status_code == 403
        assert (await client.get("/api/kubeconfig")).status_code == 403
        assert (await client.post("/api/run", json={})).status_code == 403
        assert (await client.get("/api/info")).status_code == 200

    browse(classroom.app, visit, URL)
    acted = {(branch, path) for branch, method, path, _ in classroom.runs.asked if method == "POST"}
    assert acted == {("b1", "/fault")}


def test_a_second_server_on_the_machine_leaves_the_role_alone() -> None:
    first, second = Classroom(), Classroom()

    async def visit(client: httpx.AsyncClient) -> None:
        await client.post("/api/access/presenter", json={"secret": first.secrets[-1]})
        async with httpx.AsyncClient(transport=httpx.ASGITransport(second.app), cookies=client.cookies.jar) as other:
            assert "set-cookie" in (await other.get("http://10.0.0.5:8001/")).headers
        assert (await client.get("/api/access")).json()["role"] == "presenter"

    browse(first.app, visit, URL)


def test_the_private_address_makes_a_presenter_once() -> None:
    classroom = Classroom()

    async def visit(client: httpx.AsyncClient) -> None:
        await client.get("/")
        before = client.cookies["orrery-person-8000"]
        assert (await client.get("/api/access")).json()["role"] == "viewer"
        assert (await client.post("/api/access/presenter", json={"secret": "guess"})).status_code == 403
        secret = classroom.secrets[-1]
        made = await client.post("/api/access/presenter", json={"secret": secret})
        assert made.json()["role"] == "presenter"
        assert "httponly" in made.headers["set-cookie"].lower() and "samesite=lax" in made.headers["set-cookie"].lower()
        assert client.cookies["orrery-person-8000"] != before and not classroom.people.knows(before)
        assert (await client.post("/api/fault", json={})).status_code == 200
        assert (await client.post("/api/access/presenter", json={"secret": secret})).status_code == 403
        assert len(classroom.secrets) == 2 and classroom.secrets[1] != secret
        token = client.cookies["orrery-person-8000"]
        assert (await client.post("/api/access/leave")).json()["role"] == "viewer"
        assert not classroom.people.knows(token)
        assert (await client.post("/api/fault", json={})).status_code == 403

    browse(classroom.app, visit, URL)
    assert "presenter 10.0.0." not in classroom.runs.asked[0][3] and "presenter" in classroom.runs.asked[0][3]


def test_without_a_class_everybody_may_do_everything() -> None:
    runs = FakeRuns()
    app = application(runs)

    async def visit(client: httpx.AsyncClient) -> None:
        assert "set-cookie" not in (await client.get("/")).headers
        assert (await client.post("/api/fault", json={})).status_code == 200
        assert (await client.get("/api/access")).json()["is_class"] is False
        view = {"branch": "main", "route": "", "t_ns": None}
        assert (await client.post("/api/access/view", json=view)).status_code == 404
        for _ in range(MAX_REQUESTS + 10):
            assert (await client.get("/healthz")).status_code == 200

    browse(app, visit, "http://127.0.0.1:8000")
    (branch, method, path, person), = runs.asked
    assert (branch, method, path) == ("main", "POST", "/fault") and person.endswith(" presenter 127.0.0.1")


def test_too_many_requests_of_one_person_are_refused_for_a_moment() -> None:
    now_s = [0.0]
    app = application(FakeRuns(), PUBLIC, People(clock=lambda: now_s[0]))

    async def visit(client: httpx.AsyncClient) -> None:
        codes = [(await client.get("/healthz")).status_code for _ in range(MAX_REQUESTS + 1)]
        assert codes[-2:] == [200, 429]
        now_s[0] += 1
        assert (await client.get("/healthz")).status_code == 200

    browse(app, visit, URL)


def _socket(path: str, query: bytes = b"") -> WebSocket:
    scope: dict[str, Any] = {
        "type": "websocket", "path": path, "query_string": query, "headers": [(b"host", b"10.0.0.5:8000")],
        "server": ("10.0.0.5", 8000), "client": ("10.0.0.9", 1), "scheme": "ws",
    }

    async def nothing(*_: Any) -> Any:
        raise AssertionError

    return WebSocket(scope, nothing, nothing)


def test_viewers_open_pages_but_no_terminals_and_not_too_many() -> None:
    people = People(is_class=True)
    guard = Guard(HostNames(PUBLIC), people, lambda branch: "")
    person = guard.check_socket(_socket("/ws"))
    with pytest.raises(Refusal, match="Make my own branch"):
        guard.check_socket(_socket("/ws/terminal"))
    person.sockets = MAX_SOCKETS
    with pytest.raises(Refusal, match="too many pages"):
        guard.check_socket(_socket("/ws"))


SECRET_OBJECT = "{apiVersion: v1, kind: Secret, metadata: {name: database}, stringData: {password: hunter2}}"


@pytest.mark.parametrize(("line", "logged"), [
    ("kubectl create secret generic db --from-literal=password=hunter2", "kubectl create secret generic db"),
    ("kubectl -n shop get pods", "kubectl"),
    ("kubectl exec web -- sh -c 'login hunter2'", "kubectl exec web"),
    ("kubectl set env deployment/web PASSWORD=hunter2", "kubectl set env deployment/web"),
    ("etcdctl put /password hunter2", "etcdctl put"),
    ("echo hunter2", "echo"),
    ("PASSWORD=hunter2 login", ""),
    ("", ""),
])
def test_a_typed_command_is_logged_without_its_values(line: str, logged: str) -> None:
    assert outline_of_command(line) == logged


def test_a_body_is_outlined_without_values_and_in_moments() -> None:
    text = "kind: Secret\nstringData: {name: hunter2}\nmetadata: {name: db}\n---\nkind: Pod\nmetadata:\n  name: web"
    assert outline_of_body(json.dumps({"text": text}).encode()) == "Secret/db, Pod/web"
    assert outline_of_body(b'{"values": {"value": "pw"}}') == ""
    assert outline_of_body(b"[" * 3000 + b"]" * 3000) == ""
    assert outline_of_body(b"kind a " * 100_000) == ""  # a pattern that searched on from each kind would take seconds


def test_the_log_says_who_did_what_without_secrets(caplog: pytest.LogCaptureFixture) -> None:
    classroom = Classroom()

    async def visit(client: httpx.AsyncClient) -> None:
        await client.post("/api/access/presenter", json={"secret": classroom.secrets[0]})
        await client.post("/api/fault", content=b'{"fault":\n"crash-host"}')
        await client.post("/api/apply", json={"text": SECRET_OBJECT})
        await client.get("/api/info")

    with caplog.at_level(logging.INFO, "orrery.access"):
        browse(classroom.app, visit, URL)
    lines = [record.getMessage() for record in caplog.records]
    assert [line.split("] ")[1] for line in lines] == [
        "POST /api/access/presenter 200", 'POST /api/fault 200 {"fault": "crash-host"}',
        "POST /api/apply 200 Secret/database",
    ]
    assert "presenter" in lines[1] and "127.0.0.1" in lines[1] and classroom.secrets[0] not in "".join(lines)


def test_the_qr_code_leads_to_the_address_that_others_use() -> None:
    classroom = Classroom()

    async def visit(client: httpx.AsyncClient) -> None:
        assert (await client.get("/api/access")).json()["address"] == URL
        picture = await client.get("/api/access/code.svg")
        assert picture.headers["content-type"].startswith("image/svg+xml") and "<path" in picture.text

    browse(classroom.app, visit, URL)


def test_only_the_presenter_can_pick_another_address_of_this_machine(monkeypatch: pytest.MonkeyPatch) -> None:
    use_network(monkeypatch, {"eth0": "10.1.1.1", "wlan0": "10.0.0.5"})
    classroom, other = Classroom(), "http://10.1.1.1:8000"

    async def visit(client: httpx.AsyncClient) -> None:
        assert other not in (await client.get("/api/access")).text
        assert (await client.get("/api/access/code.svg", params={"address": other})).status_code == 404
        view = (await client.post("/api/access/presenter", json={"secret": classroom.secrets[-1]})).json()
        assert view["addresses"] == [{"url": URL, "interface": "wlan0"}, {"url": other, "interface": "eth0"}]
        assert (await client.get("/api/access/code.svg", params={"address": other})).content == qr_code(other)
        assert (await client.get("/api/access/code.svg?address=http://example.org")).status_code == 404

    browse(classroom.app, visit, "http://127.0.0.1:8000")


def test_pages_that_reconnect_after_a_restart_stay_separate_people_when_they_reload() -> None:
    classroom = Classroom()

    def reconnect(token: str) -> Person:
        headers = [(b"host", b"10.0.0.5:8000"), (b"cookie", f"orrery-person-8000={token}".encode())]
        scope = {"type": "websocket", "path": "/ws", "query_string": b"", "server": ("10.0.0.5", 8000)}
        return classroom.app.state.guard.check_socket(HTTPConnection({**scope, "headers": headers}))

    first, second = reconnect("forgotten-1"), reconnect("forgotten-2")
    assert first is not second and first.role is ClassRole.VIEWER

    async def reload(client: httpx.AsyncClient) -> None:
        cookie = {"cookie": "orrery-person-8000=forgotten-1"}
        assert "orrery-person-8000" not in (await client.get("/", headers=cookie)).cookies
        assert (await client.get("/api/access", headers=cookie)).json()["person"] == first.id

    browse(classroom.app, reload, URL)


def test_viewers_are_forgotten_before_presenters(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("orrery.server.web.access.people.MAX_PEOPLE", 3)
    secrets: list[str] = []
    people = People(is_class=True, on_secret=secrets.append)
    people.begin()
    token = people.present(people.find("", "10.0.0.1"), secrets[0])
    assert token is not None
    others = [people.admit(f"10.0.0.{number}") for number in range(5)]
    assert people.knows(token) and people.knows(others[-1]) and not people.knows(others[0])


def test_people_keep_their_roles_when_the_server_continues_after_a_crash(tmp_path: Path) -> None:
    file = tmp_path / "class.json"
    secrets: list[str] = []
    people = People(is_class=True, on_secret=secrets.append, file=file)
    people.begin()
    presenter = people.present(people.find("", "10.0.0.1"), secrets[0]) or ""
    student, viewer = people.admit("10.0.0.2"), people.admit("10.0.0.3")
    people.join(people.find(student, ""), "Minji")
    assert presenter not in file.read_text() and file.stat().st_mode & 0o077 == 0
    again = People(is_class=True, file=file)
    assert again.find(presenter, "").role is ClassRole.PRESENTER
    assert str(again.find(student, "")) == str(people.find(student, ""))
    assert not again.knows(viewer)
    assert again.find("", "10.0.0.9").id != people.find("", "10.0.0.1").id
    again.close()
    assert not People(is_class=True, file=file).knows(presenter)
    file.write_text("damaged")
    assert not People(is_class=True, file=file).knows(presenter)


def test_one_person_cannot_take_all_places_of_the_kubernetes_port(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("orrery.server.web.gateway.CLIENTS_OF_ONE", 1)
    asked: list[str] = []

    def call(operation: str, arguments: Any, person: str) -> Any:
        asked.append(person)
        raise RunLost("the run has ended")

    branch: Any = SimpleNamespace(connection=SimpleNamespace(call=call), usage=BranchUsage())
    gateway = Gateway(lambda name: branch, "token")

    async def request(address: str) -> int:
        transport = httpx.ASGITransport(gateway, client=(address, 1))
        async with httpx.AsyncClient(transport=transport, base_url="https://10.0.0.5:6443") as client:
            return (await client.get("/api/v1/pods", headers={"authorization": "Bearer token"})).status_code

    async def visit() -> None:
        assert await request("10.0.0.7") == 503, "its run has ended, and the request is over"
        assert await request("10.0.0.7") == 503
        gateway._clients["kubeconfig 10.0.0.7", ""] += 1
        assert [await request("10.0.0.7"), await request("10.0.0.8")] == [429, 503]

    asyncio.run(visit())
    assert asked == ["kubeconfig 10.0.0.7", "kubeconfig 10.0.0.7", "kubeconfig 10.0.0.8"] and branch.usage.is_used


def test_a_request_in_somebodys_branch_is_theirs() -> None:
    people = People(is_class=True)
    student = people.find(people.admit("10.0.0.7"), "")
    people.join(student, "Minji")
    branch: Any = SimpleNamespace()
    gateway = Gateway(lambda name: branch, "token", {"b1": student.id, "": ""}.__getitem__, people.shown)
    scope = {"client": ("10.0.0.9", 1)}
    assert gateway._person(scope, "b1") == str(student) and "Minji" in str(student)
    assert gateway._person(scope, "") == "kubeconfig 10.0.0.9"


def test_whoever_gives_up_a_role_cannot_go_on_in_an_open_terminal() -> None:
    people = People(is_class=True)
    token = people.admit("10.0.0.7")
    student = people.find(token, "")
    people.join(student, "Minji")
    guard = Guard(HostNames(PUBLIC), people, {"b1": student.id, "": ""}.get)
    guard.check_branch(student, "b1")
    with pytest.raises(Refusal, match="only do this in your own branch"):
        guard.check_branch(student, "")
    people.leave(token)
    with pytest.raises(Refusal, match="Make my own branch"):
        guard.check_branch(student, "b1")


def test_a_kubeconfig_is_not_valid_for_the_branch_of_a_later_class() -> None:
    assert token_for("b1", "secret", "p3-9f2a") != token_for("b1", "secret", "p3-77c0") != token_for("b1", "secret")
    branch: Any = SimpleNamespace()
    gateway = Gateway(lambda name: branch, "secret", lambda name: "p3-77c0")
    known = [gateway._is_known(f"Bearer {token}".encode(), "b1") for token in (
        "secret", token_for("b1", "secret", "p3-77c0"), token_for("b1", "secret", "p3-9f2a"), token_for("b2", "secret"),
    )]
    assert known == [True, True, False, False]


def test_everybody_can_have_one_branch_before_others_have_several() -> None:
    eager, late = (Person(name, ClassRole.PARTICIPANT, "10.0.0.1", 0.0) for name in ("eager", "late"))
    presenter = Person("presenter", ClassRole.PRESENTER, "10.0.0.1", 0.0)
    runs: Any = FakeRuns("b1", "b2", "b3")
    vars(runs.branches["b1"]).update(owner="eager", is_in_use=True)
    runs.branches["b1"].usage.give_to("eager", eager.address)
    runs.branches["b1"].usage.note_use()
    runs.most = 8 + FOR_PRESENTER
    check_branch_limit(runs, eager)
    runs.most = 8
    with pytest.raises(Refusal, match="close yours before"):
        check_branch_limit(runs, eager)
    runs.most = 5 + FOR_PRESENTER
    check_branch_limit(runs, late)
    runs.most = 4 + FOR_PRESENTER
    with pytest.raises(Refusal, match="ask the presenter"):
        check_branch_limit(runs, late)
    check_branch_limit(runs, presenter)
