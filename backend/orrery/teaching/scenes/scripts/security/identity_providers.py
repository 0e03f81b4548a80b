"""Users from elsewhere: an OpenID Connect issuer, a webhook that knows tokens, and a proxy that names the user."""

from typing import Any

from orrery.apiserver.access_config import AccessConfig, OidcConfig, WebhookService
from orrery.apiserver.authentication.certificates import PROXY_AUTHORITY, PROXY_NAME
from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import SECOND, localized
from orrery.machinery.kinds.secrets import BOOTSTRAP_TOKEN
from orrery.machinery.objects import dig
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.resources import SECRETS
from orrery.teaching.scenes import api, focus, judged, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Show, Wait, say
from orrery.teaching.scenes.terminal import finished, output

ISSUER, WEBHOOK = "issuer", "authn"
URL = f"https://{ISSUER}.default.svc"
LOGIN = f"/api/v1/namespaces/default/pods/https:{ISSUER}:8443/proxy/token"
TOKEN_ID, TOKEN_SECRET = "abcdef", "0123456789abcdef"
REVIEWS = "/apis/authentication.k8s.io/v1/selfsubjectreviews"


def _config() -> ClusterConfig:
    oidc = OidcConfig(URL, "kubernetes", username_prefix="oidc:", groups_claim="groups")
    return default_config().replace(access=AccessConfig(authenticator=WebhookService(WEBHOOK), oidc=oidc))


def _server(name: str, image: str, argument: str) -> list[dict[str, Any]]:
    container = {"args": [argument], "readinessProbe": {"tcpSocket": {"port": 8443}, "periodSeconds": 1}}
    service = manifests.service(name, port=443)
    service["spec"]["ports"][0]["targetPort"] = 8443
    return [manifests.pod(name, image=f"orrery/{image}:v1.0.0", container=container), service]


def _start(run: SceneRun) -> None:
    run.actions.apply([
        *_server(ISSUER, "oidc-issuer", f"--url={URL}"),
        *_server(WEBHOOK, "access-webhook", "--token=badge-4711=lee,operators"),
    ])


def _create_bootstrap_token(run: SceneRun) -> None:
    data = {"token-id": TOKEN_ID, "token-secret": TOKEN_SECRET, "usage-bootstrap-authentication": "true"}
    secret = {"metadata": {"name": f"bootstrap-token-{TOKEN_ID}"}, "type": BOOTSTRAP_TOKEN, "stringData": data}
    api.send(run, "secret", "POST", SECRETS.path("kube-system"), secret)


def _log_in(run: SceneRun) -> None:
    api.send(run, "login", "GET", LOGIN, query={"sub": "jane", "groups": "developers"})


def _who(run: SceneRun, note: str, token: str) -> None:
    terminal.type_line(run, note, f"kubectl auth whoami --token={token}")


def _ask_over_proxy(run: SceneRun) -> None:
    """A request as an authenticating proxy sends it: with its certificate, and the user in headers."""
    kernel = run.kernel
    authority = cluster_authority(kernel.seed, kernel.epoch_s, PROXY_AUTHORITY)
    key, now_s = p256.key_from(PROXY_NAME).public.der, kernel.epoch_s + kernel.now_ns // SECOND
    made = authority.sign(x509.CertificateSubject(PROXY_NAME), key, now_s, 3600, (x509.CLIENT_AUTH,))
    review = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
    api.send(
        run, "proxied", "POST", REVIEWS, review, certificate=x509.pem(x509.CERTIFICATE, made),
        headers={"x-remote-user": "kim", "x-remote-group": "sales"},
    )


def _authentication(*users: str) -> Show:
    requests = (judged.request(user=user, path=REVIEWS) for user in users)
    return focus.picture("authentication", *requests, focus.step("authentication"))


SCENE = Scene(
    id="identity-providers",
    title=localized("External users"),
    text=localized(
        "Most companies already have a user directory. The API server can authenticate those users through OpenID "
        "Connect, a webhook or a proxy.",
    ),
    config=_config,
    steps=(
        Do("start the servers", _start),
        Do("create a bootstrap token", _create_bootstrap_token),
        Wait("they are reachable", lambda run: all(state.is_reachable(run, name) for name in (ISSUER, WEBHOOK))),
        START,
        Do("log in", _log_in),
        Wait("she has a token", lambda run: api.code(run, "login") == 200),
        Do("ask with the token", lambda run: _who(run, "oidc", api.answer(run, "login").body)),
        Wait("it is answered", lambda run: finished(run, "oidc")),
        Expect("the token names her", lambda run: "oidc:jane" in output(run, "oidc")),
        Expect("and her group", lambda run: "developers" in output(run, "oidc")),
        say("Jane's OIDC token contains her name and group. The API server verifies it with her provider's public key.",
            _authentication("oidc:jane")),
        Do("ask with a badge", lambda run: _who(run, "webhook", "badge-4711")),
        Do("ask with a wrong badge", lambda run: _who(run, "wrong", "badge-0000")),
        Wait("both are answered", lambda run: finished(run, "webhook") and finished(run, "wrong")),
        Expect("the webhook knows the badge", lambda run: "lee" in output(run, "webhook")),
        Expect("but not the other", lambda run: "You must be logged in" in output(run, "wrong")),
        say("Opaque tokens are checked by a webhook. The webhook accepts Lee's token but rejects a second token.",
            _authentication("lee", "")),
        Do("ask over a proxy", _ask_over_proxy),
        Wait("it is answered", lambda run: api.code(run, "proxied") == 201),
        Expect("it is Kim", lambda run: dig(
            api.answer(run, "proxied").body, "status", "userInfo", "username") == "kim"),
        say("A proxy presents its own certificate and passes Kim's name in the X-Remote-User header.",
            _authentication("kim")),
        Do("ask with the bootstrap token", lambda run: _who(run, "joining", f"{TOKEN_ID}.{TOKEN_SECRET}")),
        Wait("it is answered", lambda run: finished(run, "joining")),
        Expect("it may join", lambda run: "system:bootstrappers" in output(run, "joining")),
        say("A new node has no certificate yet. It sends a bootstrap token, which is checked against a Secret.",
            _authentication(f"system:bootstrap:{TOKEN_ID}")),
        Do("close the terminals", lambda run: terminal.close(run, "oidc", "webhook", "wrong", "joining")),
    ),
)
