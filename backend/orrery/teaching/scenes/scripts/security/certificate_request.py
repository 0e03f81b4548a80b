"""A new user gets a certificate: she asks, an administrator approves, the cluster's authority signs."""

import base64
from typing import Any

from orrery.kernel import localized
from orrery.machinery.kinds.certificatesigningrequests import CLIENT, condition_text
from orrery.machinery.objects import dig
from orrery.machinery.pki import p256, x509
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS, PODS
from orrery.teaching.scenes import api, focus, judged, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

NAME = "jane"
_type = terminal.typed({"approve": f"kubectl certificate approve {NAME}"})


def _request() -> dict[str, Any]:
    asked = x509.request(x509.CertificateSubject(NAME, ("developers",)), p256.key_from(NAME))
    return {
        "apiVersion": CERTIFICATESIGNINGREQUESTS.api_version, "kind": CERTIFICATESIGNINGREQUESTS.kind,
        "metadata": {"name": NAME},
        "spec": {
            "request": base64.b64encode(x509.pem(x509.REQUEST, asked).encode()).decode(), "signerName": CLIENT,
            "usages": ["client auth"], "expirationSeconds": 3600,
        },
    }


def _stored(run: SceneRun) -> dict[str, Any]:
    return state.stored(run, CERTIFICATESIGNINGREQUESTS, NAME) or {}


def _certificate(run: SceneRun) -> x509.X509Certificate:
    text = base64.b64decode(dig(_stored(run), "status", "certificate")).decode()
    return x509.read_certificate(x509.from_pem(x509.CERTIFICATE, text))


def _ask(run: SceneRun) -> None:
    certificate = base64.b64decode(_stored(run)["status"]["certificate"]).decode()
    api.send(run, "jane", "GET", PODS.path("default"), certificate=certificate)


SCENE = Scene(
    id="certificate-request",
    title=localized("A certificate for a new user"),
    text=localized(
        "Kubernetes has no user database. A user can prove their identity with a certificate signed by the cluster's "
        "certificate authority.",
    ),
    steps=(
        START,
        Do("send the request", lambda run: run.actions.apply([_request()])),
        Wait("it is stored", _stored),
        Expect("it waits for approval", lambda run: condition_text(_stored(run)) == "Pending"),
        say("Jane requests a certificate with her name and group. It is not signed until someone approves the request.",
            focus.picture("certificates", f"csr:{NAME}")),
        *_type("approve"),
        Wait("the certificate is issued", lambda run: condition_text(_stored(run)) == "Approved,Issued"),
        Expect("it names the user and the group",
               lambda run: _certificate(run).subject == x509.CertificateSubject(NAME, ("developers",))),
        say("After approval, the cluster's certificate authority signs her certificate, which is valid for an hour.",
            focus.picture("certificates", f"csr:{NAME}")),
        Do("ask with the certificate", _ask),
        Wait("it is answered", lambda run: api.code(run, "jane")),
        say("The API server verifies the signature and reads her name and group from the certificate.",
            focus.picture("authentication", judged.request(user=NAME), focus.step("authentication"))),
        Expect("no role allows it", lambda run: api.code(run, "jane") == 403),
        say("A certificate only proves who she is. Without a RoleBinding, her request is still forbidden.",
            focus.picture("access", judged.request(user=NAME, earlier=True))),
        Do("close the terminal", lambda run: terminal.close(run, "approve")),
    ),
)
