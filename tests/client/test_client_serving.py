"""How a component serves its own clients: TLS, tokens, permissions, and its pages."""

from dataclasses import replace
from typing import Any

import pytest
from scripted_server import ScriptedServer, status

from orrery.client import ApiClient
from orrery.client.component_server import CONTROLLER_MANAGER_PORT, SCHEDULER_PORT, ComponentServer
from orrery.client.delegated_access import AccessReviews, CacheTimes, bearer_token
from orrery.client.events import TlsHandshake
from orrery.client.tls import AlertReceived, TlsEndpoint, Untrusted, client_problem, shake_hands
from orrery.kernel import SECOND, Address, RpcError, RpcFailure
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority, issued, subject_for
from orrery.machinery.pki.handshake import Handshake
from orrery.machinery.pki.tls import ClientHello, TlsPolicy
from orrery.machinery.time import format_time
from orrery.machinery.wire import ApiRequest, ApiResponse

ALICE = {"username": "alice", "groups": ["readers"], "uid": "7", "extra": {"a": ["b"]}}
KEY = p256.key_from(1, "test")


def review(request: ApiRequest) -> ApiResponse:
    """The token "good" is Alice's, and only she may do anything."""
    spec = request.body["spec"]
    if spec.get("token") == "breaks":
        return status(503, "no etcd")
    if "token" in spec:
        return ApiResponse(201, {"status": {"authenticated": True, "user": ALICE}} if spec["token"] == "good" else {})
    return ApiResponse(201, {"status": {"allowed": spec["user"] == "alice"}})


def component(lab: ScriptedServer) -> ComponentServer:
    health = {"healthz": lambda: {"ping": True}, "readyz": lambda: {"a": True, "b": False, "c": True}}
    return ComponentServer(lab.process, lab.api, health=health, metrics={"/metrics": lambda: "up 1"}, configz=dict)


def certificate(lab: ScriptedServer, name: str, purpose: str = x509.CLIENT_AUTH) -> str:
    """Valid for the first hundred seconds."""
    authority = cluster_authority(lab.kernel.seed, lab.kernel.epoch_s)
    return issued(authority, subject_for(name, ["host"], ("team",)), KEY, lab.kernel.epoch_s, 100, purpose)


@pytest.mark.parametrize(
    ("path", "token", "groups", "code", "text"),
    [
        ("/healthz", "", (), 200, "ok"),
        ("/readyz", "", (), 500, "[-]b failed"),
        ("/readyz/a", "good", (), 200, "ok"),
        ("/readyz/c", "good", (), 200, "ok"),
        ("/readyz/b", "good", (), 500, "[-]b failed"),
        ("/readyz/d", "good", (), 404, "page not found"),
        ("/livez", "", (), 404, "page not found"),
        ("/a", "good", (), 404, "page not found"),
        ("/configz", "good", (), 200, "{}"),
        ("/metrics", "good", (), 200, "up 1"),
        ("/metrics", "", (), 403, 'User "system:anonymous" cannot get path "/metrics"'),
        ("/metrics", "", ("others",), 403, 'User "bob" cannot'),
        ("/metrics", "", ("system:masters",), 200, "up 1"),
        ("/healthz", "bad", (), 401, "Unauthorized"),
        ("/metrics", "breaks", (), 500, "no etcd"),
    ],
)
def test_a_page_needs_its_permission(path: str, token: str, groups: tuple[str, ...], code: int, text: str) -> None:
    lab = ScriptedServer(review)
    headers = {"authorization": f"Bearer {token}"} if token else {}
    answer = lab.run(component(lab).answer(ApiRequest("GET", path, {}, headers, None, "bob" * bool(groups), groups)))
    assert answer.code == code and text in str(answer.body)


def test_without_an_api_server_a_page_is_an_internal_error() -> None:
    lab = ScriptedServer(lambda request: None)
    assert lab.run(component(lab).answer(ApiRequest("GET", "/metrics"))).code == 500


@pytest.mark.parametrize(("header", "token"), [("bearer  a ", "a"), ("Basic a", ""), ("Digest a", ""), ("", "")])
def test_only_a_bearer_token_is_a_token(header: str, token: str) -> None:
    assert bearer_token(ApiRequest("GET", "/", headers={"authorization": header})) == token


@pytest.mark.parametrize(
    ("times", "kept_s"), [(CacheTimes(), (10, 10, 10)), (CacheTimes(2 * SECOND, 4 * SECOND, 6 * SECOND), (2, 4, 6))]
)
def test_each_kind_of_answer_is_reused_for_its_time(times: CacheTimes, kept_s: tuple[int, ...]) -> None:
    lab = ScriptedServer(review)
    reviews = AccessReviews(lab.api, times)
    questions: list[tuple[Any, object]] = [
        (lambda: reviews.user_of_token("good"), ALICE), (lambda: reviews.is_allowed(ALICE), True),
        (lambda: reviews.is_allowed({"username": "bob"}), False),
    ]
    for (ask, wanted), seconds in zip(questions, kept_s, strict=True):
        for wait_s, more in ((0, 1), (seconds - 0.5, 0), (0.5, 1)):
            before = len(lab.requests)
            lab.wait(wait_s)
            assert (lab.run(ask()), len(lab.requests) - before) == (wanted, more)
    assert lab.requests[2].body["spec"] == {"user": "alice", "groups": ["readers"], "uid": "7", "extra": {"a": ["b"]}}
    assert lab.requests[4].body["spec"] == {"user": "bob", "groups": [], "uid": "", "extra": {}}


@pytest.mark.parametrize(
    ("address", "reached"),
    [("127.0.0.1", [True, False]), ("0.0.0.0", [True, True]), ("10.0.0.2", [True, True]), ("10.9.9.9", [False, False])],
)
def test_the_bind_address_decides_who_can_connect(address: str, reached: list[bool]) -> None:
    assert (SCHEDULER_PORT, CONTROLLER_MANAGER_PORT) == (10259, 10257)
    lab = ScriptedServer(review)
    component(lab).listen(SCHEDULER_PORT, address)

    async def reaches(api: ApiClient) -> bool:
        try:
            return (await api.send("GET", "/healthz")).ok
        except RpcError:
            return False

    clients = [ApiClient(process, Address("client", SCHEDULER_PORT), user="") for process in (lab.process, lab.server)]
    assert [lab.run(reaches(api)) for api in clients] == reached


def test_a_client_checks_the_version_and_the_certificate_of_a_server() -> None:
    lab = ScriptedServer(review)
    component(lab).listen(SCHEDULER_PORT)
    channel = lab.process.dial(Address("client", SCHEDULER_PORT), protocol="api")
    with pytest.raises(Untrusted, match="unknown authority"):
        lab.run(shake_hands(lab.process, channel, ClientHello("localhost")))
    answer = lab.run(shake_hands(lab.process, channel, ClientHello("localhost"), verify=False))
    assert x509.certificate_in(answer.certificate).subject.common_name == f"localhost@{lab.kernel.epoch_s + 1}"
    with pytest.raises(AlertReceived, match="remote error: tls: protocol version not supported"):
        lab.run(shake_hands(lab.process, channel, ClientHello(versions=("TLS 1.0",))))
    *_, good, bad = lab.of(TlsHandshake)
    assert (good.version, good.cipher, good.refused) == ("TLS 1.3", "TLS_AES_128_GCM_SHA256", "")
    assert (good.client, good.authority, good.expires) == ("", "", "")
    assert (bad.version, bad.cipher) == ("", "") and lab.log() == [f"http: TLS handshake error: {bad.refused}"]


def test_a_server_is_trusted_for_its_names_until_its_certificate_expires() -> None:
    lab = ScriptedServer()
    endpoint = TlsEndpoint(lab.process, lambda: certificate(lab, "server", x509.SERVER_AUTH))
    for _ in range(2):
        endpoint.check_trust("peer", "host")
        with pytest.raises(RpcFailure, match="valid for host, not other"):
            endpoint.check_trust("peer", "other")
    lab.wait(99)
    endpoint.check_trust("peer", "host")
    for _ in range(2):
        lab.wait(1)
        with pytest.raises(RpcFailure, match="has expired"):
            endpoint.check_trust("peer", "host")
    assert len(lab.of(TlsHandshake)) == len(lab.log()) == 2, "a verdict is only reported once"


def test_a_certificate_names_its_user_until_it_expires() -> None:
    lab = ScriptedServer()
    endpoint, cause = TlsEndpoint(lab.process), lab.kernel.cause
    request = ApiRequest("GET", "/", user="claimed", groups=("claimed",), certificate=certificate(lab, "carol"))
    for _ in range(2):
        assert endpoint.identified("peer", request) == replace(request, user="carol", groups=("team",))
    assert lab.kernel.cause == cause and lab.log() == []
    lab.wait(100)
    assert endpoint.identified("peer", request) == replace(request, user="", groups=())
    good, bad = lab.of(TlsHandshake)
    assert (good.client, good.authority, good.refused) == ("carol", "kubernetes", "")
    assert good.expires == format_time((lab.kernel.epoch_s + 100) * SECOND)
    assert "has expired" in bad.refused and "Unable to authenticate" in lab.log()[0]
    assert endpoint.refusal("peer", "garbage") == "x509: malformed certificate" and len(lab.of(TlsHandshake)) == 2
    assert endpoint.refusal("peer", "") == "" and len(lab.of(TlsHandshake)) == 3


def test_a_client_certificate_needs_a_name_and_its_purpose() -> None:
    lab = ScriptedServer()
    assert client_problem(lab.process, certificate(lab, "")).endswith("failed: x509: certificate has no common name")
    assert client_problem(lab.process, certificate(lab, "carol", x509.SERVER_AUTH)).endswith("incompatible key usage")


def test_each_request_is_linked_to_the_handshake_of_what_its_client_showed() -> None:
    lab = ScriptedServer()
    endpoint = TlsEndpoint(lab.process, policy=TlsPolicy("TLS 1.3"))
    shown = ["", certificate(lab, "carol"), x509.CertificateSubject("dave")]
    ids = [endpoint.handshake_of("peer", each) for each in shown * 2]
    assert ids == [event.id for event in lab.of(TlsHandshake)] * 2
    assert [event.client for event in lab.of(TlsHandshake)] == ["", "carol", "dave"]
    for peer in ("greeter", "carol"):
        endpoint.answer(ClientHello(), peer)
    greeting = lab.of(TlsHandshake)[-2].id
    assert [endpoint.handshake_of(peer, "") for peer in ("peer", "greeter", "greeter")] == [ids[0], greeting, ids[0]]
    assert endpoint.handshake_of("carol", shown[1]) == ids[1]
    assert endpoint.answer(ClientHello(versions=("TLS 1.2",))).text == "protocol version not supported"


def test_calls_are_traced_once_until_256_others_have_been_remembered() -> None:
    lab = ScriptedServer()
    endpoint = TlsEndpoint(lab.process)
    for number in (0, 0, *range(1, 256), 0, 256, 0):
        endpoint.trace_call(Handshake("", hello=ClientHello(str(number))))
    assert [int(event.server) for event in lab.of(TlsHandshake)] == [*range(257), 0]
