"""Tokens and certificates of the simulated cluster, used by real clients at the Kubernetes port."""

import base64
import json
import re
import ssl
import urllib.error
import urllib.request
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from certificate_requests import KEY, certificate_request
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from live_server import LiveServer
from waiting import HANG_S, until

from orrery.server.branches.branch import BranchUsage
from orrery.server.web.client_certificates import CERTIFICATE
from orrery.server.web.gateway import Gateway
from orrery.server.web.kubeconfig import person_name, token_for
from orrery.server.web.pki import credentials, person_certificate

pytestmark = pytest.mark.integration

ACCOUNT = "/api/v1/namespaces/default/serviceaccounts/default"
REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
Ask = Callable[..., tuple[int, Any]]


def client(server: LiveServer, token: str = "", certificate: Path | None = None) -> Ask:
    context = ssl._create_unverified_context()
    if certificate is not None:
        context.load_cert_chain(certificate)

    def ask(method: str, path: str, body: Any = None) -> tuple[int, Any]:
        headers = {"content-type": "application/json"} | ({"authorization": f"Bearer {token}"} if token else {})
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"https://127.0.0.1:{server.kube_port}{path}", data, headers, method=method)
        try:
            with urllib.request.urlopen(request, context=context, timeout=HANG_S) as answer:
                return answer.status, json.loads(answer.read())
        except urllib.error.HTTPError as error:
            return error.code, json.loads(error.read())

    return ask


def admin(server: LiveServer) -> Ask:
    return client(server, yaml.safe_load(server.kubeconfig.read_text())["users"][0]["user"]["token"])


def whoami(ask: Ask) -> str:
    status, answer = ask("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", {})
    assert status == 201, answer
    return str(answer["status"]["userInfo"]["username"])


def test_a_token_has_the_permissions_of_its_service_account(server: LiveServer) -> None:
    server.real_time()
    token = admin(server)("POST", f"{ACCOUNT}/token", {"spec": {}})[1]["status"]["token"]
    robot = client(server, token)
    assert whoami(robot) == "system:serviceaccount:default:default"
    status, refused = robot("GET", "/api/v1/nodes")
    assert status == 403 and "cannot list resource" in refused["message"]
    assert client(server, f"{token}x")("GET", "/api/v1/nodes")[0] == 401


def test_a_review_of_the_kubeconfigs_token_names_the_administrator_and_is_not_recorded(server: LiveServer) -> None:
    server.real_time()
    token = yaml.safe_load(server.kubeconfig.read_text())["users"][0]["user"]["token"]
    reviews = "/apis/authentication.k8s.io/v1/tokenreviews"
    status = admin(server)("POST", reviews, {"spec": {"token": token}})[1]["status"]
    assert status["user"]["username"] == "kubernetes-admin"
    assert not admin(server)("POST", reviews, {"spec": {"token": "x" * len(token)}})[1]["status"].get("authenticated")
    bodies = re.findall(r'"body": "([^"]*)"', json.dumps(server.get("/api/run/file")[1]))
    recorded = b"".join(map(base64.b64decode, bodies))
    assert b"x" * len(token) in recorded and token.encode() not in recorded


def test_an_issued_certificate_names_its_user(server: LiveServer, tmp_path: Path) -> None:
    server.real_time()
    ask = admin(server)
    spec = {
        "request": certificate_request("jane"), "signerName": "kubernetes.io/kube-apiserver-client",
        "usages": ["client auth"],
    }
    made = ask("POST", REQUESTS, {"metadata": {"name": "jane"}, "spec": spec})[1]
    made["status"] = {"conditions": [{"type": "Approved", "status": "True", "reason": "Test"}]}
    assert ask("PUT", f"{REQUESTS}/jane/approval", made)[0] == 200
    issued = until(lambda: ask("GET", f"{REQUESTS}/jane")[1]["status"].get("certificate"))
    key = KEY.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    file = tmp_path / "jane.pem"
    file.write_bytes(key + base64.b64decode(issued))
    jane = client(server, certificate=file)
    assert whoami(jane) == "jane" and jane("GET", "/api/v1/nodes")[0] == 403


def test_a_foreign_certificate_is_answered_as_by_a_real_api_server(server: LiveServer, tmp_path: Path) -> None:
    server.real_time()
    file = tmp_path / "stranger.pem"
    file.write_bytes(b"".join(reversed(person_certificate(tmp_path / "other-authority", "kubernetes-admin"))))
    status, answer = client(server, certificate=file)("GET", "/api/v1/nodes")
    assert (status, answer["message"], answer["reason"]) == (401, "Unauthorized", "Unauthorized")


def test_in_a_class_credentials_of_a_cluster_count_only_beside_those_of_a_branch(tmp_path: Path) -> None:
    asked: list[dict[str, Any]] = []
    connection = SimpleNamespace(call=lambda operation, arguments, person: asked.append(arguments))
    branch: Any = SimpleNamespace(connection=connection, usage=BranchUsage())
    ours = credentials(tmp_path / "ours", ["localhost"])
    gateway = Gateway(lambda name: branch, ours.token, lambda name: f"owner-of-{name}", ca_pem=ours.ca_pem)

    def ask(token: str = "", certificate: str = "") -> tuple[list[list[str]], str] | None:
        """What the simulated API server gets; None: the request is refused before."""
        headers = [(b"authorization", f"Bearer {token}".encode())] if token else []
        scope = {"path": "/api", "query_string": b"", "headers": headers, CERTIFICATE: certificate}
        if gateway._refusal(scope, "b1", "somebody") is not None:
            return None
        gateway._call("kubernetes", "b1", "somebody", scope)
        return asked[-1]["headers"], asked[-1]["certificate"]

    def certificate(branch: str, folder: str = "ours") -> str:
        name = person_name(branch, f"owner-of-{branch}")
        return person_certificate(tmp_path / folder, name)[0].decode()

    mine, of_cluster = token_for("b1", ours.token, "owner-of-b1"), certificate("b1", "another-authority")
    robot = "eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiJ4In0.c2ln"
    assert ask(mine, certificate("b1")) == ([], ""), "the administrator of the branch"
    assert ask(mine, of_cluster) == ([], of_cluster)
    assert ask(robot, certificate("b1")) == ([["authorization", f"Bearer {robot}"]], "")
    assert [ask(robot), ask("", of_cluster), ask(robot, certificate("b2")), ask(robot, of_cluster)] == [None] * 4


def test_a_class_accepts_only_tokens_of_its_kubeconfigs(tmp_path: Path) -> None:
    """The keys of a cluster follow from the run's seed, which everybody in a class can see."""
    server = LiveServer(tmp_path, "--class")
    try:
        with pytest.raises(urllib.error.HTTPError, match="401"):
            token = "eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiJ4In0.c2ln"
            request = urllib.request.Request(
                f"https://127.0.0.1:{server.kube_port}/api", headers={"authorization": f"Bearer {token}"}
            )
            urllib.request.urlopen(request, context=ssl._create_unverified_context(), timeout=HANG_S)
        assert "Unable to authenticate" not in server.log.read_text()
    finally:
        server.process.terminate()
        server.process.wait(HANG_S)
