"""``port-forward`` reaches databases and the control plane, and says so if it cannot carry a protocol."""

from __future__ import annotations

import struct
from functools import lru_cache
from typing import Any

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.encoding.streams import CLOSE, ERROR, STDIN
from orrery.run.actions.client_streams import StreamListener
from orrery.run.actions.user_actions import ADMIN, ADMIN_GROUPS
from orrery.run.simulation import Simulation

GET = b"GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n"


@lru_cache(maxsize=1)
def terminal() -> TerminalClient:
    client = TerminalClient(Simulation(7, default_config()))
    client.run(
        "kubectl run cache --image=redis:7; kubectl run sql --image=postgres:17 --env=POSTGRES_PASSWORD=a; "
        "kubectl run documents --image=mongo:7; "
        "kubectl run my --image=mysql:8 --env=MYSQL_ROOT_PASSWORD=a; kubectl wait --for=condition=Ready pod --all"
    )
    client.wait(15)
    return client


def exchange(pod: str, port: int, *pieces: bytes, namespace: str = "default", ends: bool = False) -> dict[int, bytes]:
    """Sends each piece by itself, and with `ends` a half-close; returns what came back on each channel."""
    client, items = terminal(), list[Any]()
    streams = client.simulation.client_streams
    path, listener = f"/api/v1/namespaces/{namespace}/pods/{pod}/portforward", StreamListener(id, items.append, list)
    number = streams.open("GET", path, {}, [], {}, (ADMIN, ADMIN_GROUPS), listener)
    client.wait(0.1)
    streams.send(number, {"connection": 1, "port": port})
    for piece in pieces:
        streams.send(number, {"connection": 1, "channel": STDIN, "data": text_of(piece)})
    if ends:
        streams.send(number, {"connection": 1, "channel": CLOSE, "half": True})
    client.wait(0.2)
    streams.close(number)
    answers: dict[int, bytes] = {}
    for item in items:
        answers[item["channel"]] = answers.get(item["channel"], b"") + bytes_of(item["data"])
    return answers


@pytest.mark.integration
def test_redis_answers_commands_that_arrive_in_any_pieces() -> None:
    sent = b"*3\r\n$3\r\nSET\r\n$1\r\na\r\n$4\r\n\xff\r\nb\r\nget a\r\nget b\r\nrpush l x\r\nlrange l 0 -1\r\nget l\r\n"
    answers = exchange("cache", 6379, *(sent[at : at + 3] for at in range(0, len(sent), 3)))
    assert answers[STDIN].startswith(b"+OK\r\n$4\r\n\xff\r\nb\r\n$-1\r\n:1\r\n*1\r\n$1\r\nx\r\n-WRONGTYPE")
    assert terminal().run("kubectl exec cache -- redis-cli lpop l") == "x\n"
    assert exchange("cache", 6379, b"hello 3\r\nget b\r\n")[STDIN].endswith(b"\r\n_\r\n")
    assert exchange("cache", 6379, b"*x\r\n")[STDIN] == b"-ERR Protocol error: invalid multibulk length\r\n"
    assert exchange("cache", 6379, GET) == {CLOSE: b""}


@pytest.mark.integration
def test_a_client_that_ends_its_input_gets_its_answers_and_then_the_end() -> None:
    assert exchange("cache", 6379, b"ping\r\n") == {STDIN: b"+PONG\r\n"}
    assert exchange("cache", 6379, b"ping\r\n", ends=True) == {STDIN: b"+PONG\r\n", CLOSE: b""}


def test_mongodb_answers_a_greeting_and_a_ping() -> None:
    def command(kind: int, begin: bytes, name: bytes) -> bytes:
        body = begin + struct.pack("<i", len(name) + 11) + b"\x10" + name + b"\0\1\0\0\0\0"
        return struct.pack("<iiii", 16 + len(body), 9, 0, kind) + body

    greeting = exchange("documents", 27017, command(2004, bytes(4) + b"admin.$cmd\0" + bytes(8), b"isMaster"))[STDIN]
    assert struct.unpack_from("<iiii", greeting) == (len(greeting), 9, 9, 1) and b"\x08ismaster\0\1" in greeting
    ping = command(2013, bytes(5), b"ping")
    assert exchange("documents", 27017, ping[:7], ping[7:20], ping[20:])[STDIN][21:] == b"\x0d\0\0\0\x10ok\0\1\0\0\0\0"
    assert b"no such command: 'find'" in exchange("documents", 27017, command(2013, bytes(5), b"find"))[STDIN]
    assert exchange("documents", 27017, GET) == {CLOSE: b""}


def test_a_redirection_says_where_it_leads() -> None:
    site = "server { listen 80; location / { return 301 http://example.com/new; } }"
    start = f'echo "{site}" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"'
    terminal().run(f"kubectl run moved --image=nginx -- sh -c '{start}'; kubectl wait --for=condition=Ready pod/moved")
    terminal().wait(2)
    assert b"\r\nLocation: http://example.com/new\r\n" in exchange("moved", 80, GET)[STDIN]


def message(kind: bytes, body: bytes) -> bytes:
    return kind + (len(body) + 4).to_bytes(4) + body


def test_postgres_answers_simple_queries() -> None:
    def login(user: bytes) -> bytes:
        return message(b"", (3 << 16).to_bytes(4) + b"user\0" + user + b"\0\0")

    query = message(b"Q", b"create table t (name text); insert into t values ('fig'); select * from t\0")
    asks_for_tls = message(b"", (80877103).to_bytes(4))
    answer = exchange("sql", 5432, asks_for_tls, login(b"postgres"), query[:7], query[7:])[STDIN]
    assert answer.startswith(b"NR") and b"INSERT 0 1\0" in answer
    assert answer.endswith(message(b"D", b"\0\1\0\0\0\3fig") + message(b"C", b"SELECT 1\0") + message(b"Z", b"I"))
    assert b'role "bob" does not exist' in exchange("sql", 5432, login(b"bob"))[STDIN]
    assert b"not prepared statements" in exchange("sql", 5432, login(b"postgres"), message(b"P", b""))[STDIN]
    assert exchange("sql", 5432, GET) == {CLOSE: b""}


def test_the_control_plane_answers_plain_http() -> None:
    assert b'{"health":"true"' in exchange("etcd-cp-1", 2381, GET, namespace="kube-system")[STDIN]
    assert b"to an HTTPS server" in exchange("kube-scheduler-cp-1", 10259, GET, namespace="kube-system")[STDIN]


@pytest.mark.parametrize(("pod", "namespace", "port", "sent", "why"), [
    ("my", "default", 3306, b"", b"mysql uses its own protocol"),
    ("etcd-cp-1", "kube-system", 2379, b"\x16\x03\x01", b"the client speaks TLS"),
    ("etcd-cp-1", "kube-system", 81, GET, b"connection refused"),
])
def test_a_connection_that_cannot_work_ends_with_the_reason(
    pod: str, namespace: str, port: int, sent: bytes, why: bytes
) -> None:
    answers = exchange(pod, port, sent, namespace=namespace)
    assert why in answers[ERROR] and CLOSE in answers
