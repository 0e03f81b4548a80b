"""Tests a server of its own with requests that are generated from its /openapi.json.

Each route gets Schemathesis' valid and invalid requests, and `request_examples` in which one value is replaced by a
generated or an extreme one. `make api-fuzz` runs this file; `test_web_generated_requests` runs a sample.
"""

import json
import random
import re
import sys
import tempfile
import threading
from collections import Counter, deque
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote, urlencode

import click
import httpx
import hypothesis
import schemathesis
from live_server import SMALL_CLUSTER, LiveServer
from request_examples import Example, examples_of
from schemathesis import GenerationMode
from schemathesis.errors import FailureGroup
from schemathesis.specs.openapi import checks
from waiting import HANG_S, let_pass, until
from websockets import ConnectionClosed
from websockets.sync.client import ClientConnection, connect

from classroom import Member, start
from orrery.server.web.routes import CHANGE, ROUTES, Need

LEFT_OUT = {
    "it deletes runs": (
        "POST /api/run", "POST /api/runs", "POST /api/branch", "POST /api/access/leave",
    ),
    "it starts a process for a branch": (
        "POST /api/fork", "POST /api/open", "POST /api/access/branch", "POST /api/scene", "POST /api/lesson",
        "POST /api/lesson/copy", "POST /api/exercise", "POST /api/exercises/resume",
        "POST /api/roster/show",
    ),
    "it starts a process that prepares lessons or exercises": (
        "GET /api/lessons", "POST /api/lesson/prepare", "GET /api/prepared/{key}/{name}", "GET /api/exercises",
    ),
    "it starts a process for each request": ("POST /api/explain", "POST /api/check", "GET /api/raft/losses"),
}
# The first of these prints all earlier inputs, which soon takes seconds. The others wait for the simulated API server,
# so they come before the routes that can break it.
FIRST = [f"POST /api/{name}" for name in ("record", "apply", "try", "request", "scale", "delete", "shop")]
EXTREMES = (
    -1, 0, 2**31, 2**63 - 1, 2**63, 2**64, -2**63 - 1, 10**400, 1e308, 5e-324, float("nan"), float("inf"),
    "", " ", "\0", "a\nb", "\ud800", "٣", "²", "한글", "9" * 5000, "../..", "%", "{0}", "a/b/c/d", "*", "(",
    None, True, [], {}, [[]], {"\ud800": 1},
)
BRANCH = ("parameters", "branch")
CHECKS = [
    schemathesis.checks.not_a_server_error, checks.status_code_conformance, checks.content_type_conformance,
    checks.response_schema_conformance,
]
# A ValueError becomes a refusal. These messages show that Python raised it, and not a check of the input.
PYTHONS_WORDS = re.compile(
    r"codec can't|invalid literal|Exceeds the limit|cannot convert|could not convert|embedded null|values to unpack"
    r"|must be in \d|is out of range|validation errors? for|Error serializing|math domain|not in list|empty sequence"
    r"|is not valid UTF-8|surrogates not allowed"
)


class Size(NamedTuple):
    """How many requests a route gets: generated ones in each mode, examples, and examples with an extreme value."""

    generated: int
    examples: int
    extreme: int


SAMPLE, FULL = Size(1, 2, 3), Size(40, 100, 1500)


class ApiTester:
    """Sends the requests. `findings` has one request for each kind of failure, and `statuses` counts the responses."""

    def __init__(self, server: LiveServer, seed: int, size: Size) -> None:
        self.findings: dict[str, str] = {}
        self.statuses: dict[str, Counter[int]] = {}
        self._server, self._seed, self._size = server, seed, size
        self._members = Member(server, presents=True), Member(server)
        self._presenter, self._student = (member.http for member in self._members)
        for client in (self._presenter, self._student):
            client.auth = _WithinRateLimit()
        self._document = self._presenter.get("/openapi.json").json()
        self._schema = schemathesis.openapi.from_dict(self._document)
        self._log = server.log.open(errors="replace")
        self._process = self._presenter.get("/api/info").json()["process"]
        self._repair()

    @contextmanager
    def watching(self) -> Iterator[None]:
        """Keeps a page open, so that the run also sends what the requests have changed."""
        with self._connect("/ws") as page:
            page.send('{"type": "hello", "packs": true}')
            reader = threading.Thread(target=deque, args=(page, 0))
            reader.start()
            yield
            if not reader.is_alive():
                self.findings["the page's websocket was closed"] = str(page.close_reason)
        reader.join()

    def test(self, key: str) -> None:
        if key.startswith("WEBSOCKET"):
            self._test_websocket(key)
        else:
            self._test_http(key)

    def _test_http(self, key: str) -> None:
        method, path = key.split()
        operation, chance = self._schema[path][method], random.Random(f"{self._seed} {key}")
        described = self._document["paths"][path][method.lower()]
        examples = examples_of(key, *self._members)
        generated = [each for mode in GenerationMode for each in self._generate(operation, mode)]
        requests = [
            *_some(examples, self._size.examples, chance),
            # Nearly all generated branches are unknown, so most of these requests go to the main branch.
            *(each if chance.random() < 0.1 else _with(each, BRANCH, None) for each in generated),
            *(_with(chance.choice(examples), *chance.choice(values)) for each in generated
              if (values := [found for found in _values(each) if found[0] != BRANCH])),
            *self._with_extremes(described, examples, chance),
        ]
        self.statuses[key] = Counter()
        for request in {repr(each): each for each in requests}.values():
            self._send(key, operation, request)
        if method == "POST":
            if ROUTES[key].scope is CHANGE:
                self._server_post("clock", virtual_s=2)
            self._repair()
        self._check_run(key, "after all its requests")

    def _test_websocket(self, key: str) -> None:
        """Sends extreme values in the query and in frames. Schemathesis does not know websockets."""
        path, chance = key.split()[1], random.Random(f"{self._seed} {key}")
        described, examples = self._document["paths"][path]["get"], examples_of(key, *self._members)
        self.statuses[key] = Counter()
        for example in (*examples, *self._with_extremes(described, examples, chance)):
            url, frame = _url(path, example.parameters), _body(example.body)
            with self._connect(url) as socket, suppress(ConnectionClosed):
                self.statuses[key][socket.response.status_code] += 1
                socket.send(frame, text=not isinstance(example.body, bytes))
                socket.ping(ack_on_close=True).wait(HANG_S)
            self._check_run(key, f"{url[:300]} {frame[:600]!r}")

    def _connect(self, url: str) -> ClientConnection:
        cookies = "; ".join(f"{name}={value}" for name, value in self._presenter.cookies.items())
        return connect(
            f"ws://127.0.0.1:{self._server.port}{url}", additional_headers={"cookie": cookies}, proxy=None,
            max_size=None, max_queue=None, open_timeout=HANG_S, ping_interval=None,
        )

    def _generate(self, operation: Any, mode: GenerationMode) -> list[Example]:
        found = []

        @hypothesis.seed(self._seed)
        @hypothesis.settings(
            max_examples=self._size.generated + 1, derandomize=False, database=None, deadline=None,
            phases=[hypothesis.Phase.generate], suppress_health_check=list(hypothesis.HealthCheck),
        )
        @hypothesis.given(operation.as_strategy(generation_mode=mode))
        def collect(case: Any) -> None:
            body = case.body if case.media_type == "application/json" else None
            found.append(Example({**case.path_parameters, **case.query}, body))

        try:
            collect()
        except (hypothesis.errors.Unsatisfiable, schemathesis.core.control.SkipTest):
            assert mode is GenerationMode.NEGATIVE  # a route that accepts any text has no invalid requests
        return found[1:]  # the first one is always the simplest

    def _with_extremes(self, described: Any, examples: list[Example], chance: random.Random) -> list[Example]:
        """The first example gets every value in every place. The others only get values that keep their types, because
        the rest would be refused just as early."""
        first, *others = examples
        changes = [(first, place, value) for place in self._places(described, first) for value in EXTREMES]
        changes += [
            (example, place, value) for example in others for place, usual in _values(example) for value in EXTREMES
            if type(value) is type(usual) or {type(value), type(usual)} == {int, float}
        ]
        return [_with(*change) for change in _some(changes, self._size.extreme, chance)]

    def _places(self, described: Any, example: Example) -> list[tuple[Any, ...]]:
        """Returns where an example can have a value, including the parameters and fields that it leaves out."""
        places = [("parameters", each["name"]) for each in described["parameters"]]
        schema = described.get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema")
        if schema is not None:
            model = self._document["components"]["schemas"][schema["$ref"].rpartition("/")[2]]
            places += [("body", name) for name in model["properties"]]
        if example.body is not None:
            places += [("body",), *(place for place, _ in _values(example) if place[0] == "body")]
        return list(dict.fromkeys(places))

    def _send(self, key: str, operation: Any, example: Example) -> None:
        method, path = key.split()
        url, body = _url(path, example.parameters), _body(example.body)
        if url is None:
            return
        client = self._student if ROUTES[key].need is Need.LOOK else self._presenter
        request = f"{method} {url[:300]} {body[:600]!r}"
        try:
            response = client.request(method, url, content=body, headers={"content-type": "application/json"})
        except httpx.TransportError as error:
            self.findings.setdefault(f"{key}: {type(error).__name__}", request)
            return
        self.statuses[key][response.status_code] += 1
        case = operation.Case(path_parameters=dict.fromkeys(re.findall(r"{(\w+)}", path), "1"))  # only for messages
        try:
            case.validate_response(response, checks=CHECKS)
        except FailureGroup as group:
            for failure in group.exceptions:
                self.findings.setdefault(f"{key}: {failure.title}", f"{request}\n{failure.message or response.text}")
        if response.is_client_error and (words := PYTHONS_WORDS.search(response.text)):
            self.findings.setdefault(f"{key}: {words[0]}", f"{request}\n{response.text[:300]}")
        self._check_log(key, request)
        if response.status_code == 503:
            self._check_run(key, request)

    def _check_log(self, key: str, request: str) -> None:
        _, found, traceback = self._log.read().partition("Traceback")
        if found:
            places = re.findall(r'orrery/(\S+)", line (\d+)', traceback)
            self.findings.setdefault(f"{key}: a traceback from {places[-1:]}", f"{request}\n{traceback[-1500:]}")

    def _check_run(self, key: str, request: str) -> None:
        process = until(lambda: (info := self._presenter.get("/api/info")).is_success and info.json())["process"]
        if process != self._process:
            self._process = process
            self.findings.setdefault(f"{key}: the run's process has crashed", request)
            self._repair()
        self._check_log(key, request)

    def _repair(self) -> None:
        """Undoes what would keep later requests from getting far."""
        self._server_post("class/list/remove")
        if self._members[0].lesson is not None:
            self._server_post("lesson", action="end")
        self._server_post("chaos", on=False)
        self._server_post("fault", fault="heal-all")
        self._server_post("control", action="mode", mode="real-time")
        self._server_post("control", action="play")
        self._server_post("clock", held=False)

    def _server_post(self, path: str, **body: Any) -> None:
        self._presenter.post(f"/api/{path}", json=body).raise_for_status()


class _WithinRateLimit(httpx.Auth):
    """Waits and sends a request again if the person has sent too many."""

    def auth_flow(self, request: httpx.Request) -> Any:
        while (yield request).status_code == 429:
            let_pass(0.2)


def tested_routes() -> list[str]:
    """Returns the routes in the order of their tests. Reading comes last, when the cluster has the longest history."""
    left_out = {key for keys in LEFT_OUT.values() for key in keys}
    keys = [key for key in ROUTES if not key.startswith("GATEWAY") and key not in left_out]
    return sorted(keys, key=lambda key: (key not in FIRST, key.startswith("GET")))


def _some(items: list[Any], most: int, chance: random.Random) -> list[Any]:
    """Returns a random choice of the items, in their order."""
    return [items[at] for at in sorted(chance.sample(range(len(items)), min(most, len(items))))]


def _values(value: Any, place: tuple[Any, ...] = ()) -> Iterator[tuple[tuple[Any, ...], Any]]:
    """Yields each parameter and each part of the body of an example, with its place."""
    if isinstance(value, Example):
        yield from ((("parameters", name), each) for name, each in value.parameters.items())
        yield from _values(value.body, ("body",))
    elif isinstance(value, dict | list):
        for name, each in value.items() if isinstance(value, dict) else enumerate(value):
            yield (*place, name), each
            yield from _values(each, (*place, name))


def _with(whole: Any, place: tuple[Any, ...], value: Any) -> Any:
    """Returns a copy that has the value at this place."""
    if not place:
        return value
    name, rest = place[0], place[1:]
    if isinstance(whole, Example):
        return whole._replace(**{name: _with(getattr(whole, name), rest, value)})
    if isinstance(name, int):
        items = whole if isinstance(whole, list) and whole else [None]
        return [_with(items[0], rest, value), *items[1:]]
    fields = whole if isinstance(whole, dict) else {}
    return fields | {name: _with(fields.get(name), rest, value)}


def _url(path: str, parameters: dict[str, Any]) -> str | None:
    """Returns None if a value would turn the path into that of a different route."""
    query = {name: value for name, value in parameters.items() if value is not None}
    for name in re.findall(r"{(\w+)}", path):
        text = str(query.pop(name, ""))
        if text in ("", ".", "..") or ("/" in text and name != "path"):
            return None
        path = path.replace(f"{{{name}}}", quote(text, safe="", errors="surrogatepass"))
    return f"{path}?{urlencode(query, doseq=True, errors='surrogatepass')}"


def _body(body: Any) -> bytes:
    """Unlike an HTTP library, this also writes NaN and lone surrogates."""
    return b"" if body is None else body if isinstance(body, bytes) else json.dumps(body).encode()


def start_server(folder: Path, *arguments: str) -> LiveServer:
    """Starts a class's server, which has the most routes and checks."""
    return start(folder, SMALL_CLUSTER, "--demo", *arguments)


@click.command()
@click.option("--seed", type=int, default=lambda: random.randrange(10**9), help="The default is a new one.")
@click.option("--only", default="", help="Test only the routes that match this regular expression.")
def main(seed: int, only: str) -> None:
    print(f"Seed {seed}", flush=True)
    with tempfile.TemporaryDirectory() as folder:
        server = start_server(Path(folder), "--in-browser")
        try:
            tester = ApiTester(server, seed, FULL)
            with tester.watching():
                for key in filter(re.compile(only).search, tested_routes()):
                    known = len(tester.findings)
                    tester.test(key)
                    print(key, dict(sorted(tester.statuses[key].items())), flush=True)
                    for finding, request in list(tester.findings.items())[known:]:
                        print(f"FAILED {finding}\n{request}\n", flush=True)
        finally:
            server.process.terminate()
            server.process.wait()
    print(f"{sum(each.total() for each in tester.statuses.values()):,} requests, {len(tester.findings)} failures")
    sys.exit(bool(tester.findings))


if __name__ == "__main__":
    main()
