"""Who sends a request: the credential, what the API server checks it with, and the user that it finds."""

from typing import Any

from orrery.apiserver.authentication.certificates import PROXY_NAME
from orrery.apiserver.identity import AUTHENTICATED
from orrery.kernel import SECOND, localized
from orrery.machinery.pki import tokens
from orrery.machinery.pki.authority import FRONT_PROXY, NAME
from orrery.records.figures import Arrow, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.security.judged import (
    JudgedRequest,
    judged_requests,
    request_subjects,
    status_of,
    user_box,
)
from orrery.teaching.pictures.security.signed import authority_box, duration, subject_lines
from orrery.teaching.pictures.things import component_box, shortened

# By the first words of the verdict.
_METHODS = {
    "client certificate": shared_words.CERTIFICATE,
    "no credentials": localized("no credentials"),
    "ServiceAccount token": localized("signed token"),
    "bootstrap token": localized("bootstrap token"),
    "OIDC token": localized("OIDC token"),
    "token webhook": localized("opaque token"),
    "authenticating proxy": localized("proxy"),
    "bearer token": localized("unknown token"),
}
_SIGNATURE = localized("checks the signature")


def _method(request: JudgedRequest) -> str:
    return next((method for method in _METHODS if request.proof[0].startswith(method)), "")


def method_name(request: JudgedRequest) -> str:
    """The kind of credential, in a word or two."""
    return _METHODS.get(_method(request), shared_words.REFUSED)


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT" for each credential. They are drawn at the API server of the first."""
    requests = judged_requests(run, asked)
    credentials = [_credential(request, f"credential {row}") for row, request in enumerate(requests)]
    users = [_user(request, f"user {row}") for row, request in enumerate(requests)]
    witnesses = {found[0].id: found for found in map(_witness, requests) if found}
    checks = tuple(Line(text=text) for text in dict.fromkeys(text for _, text in witnesses.values()))
    server = component_box(run, requests[0].event.source, id="server", lines=checks)
    arrows = [Arrow(source=server.id, target=box.id, tone=box.tone) for box, _ in witnesses.values()]
    for credential, user in zip(credentials, users, strict=True):
        refused = user.tone == "bad"
        arrows += [
            Arrow(source=credential.id, target=server.id, tone="bad" if refused else "blue"),
            Arrow(source=server.id, target=user.id, tone="bad" if refused else "blue", refused=refused),
        ]
    middle = (*(box for box, _ in witnesses.values()), server)
    return figure(Graph(columns=(tuple(credentials), middle, tuple(users)), arrows=tuple(arrows)))


def _credential(request: JudgedRequest, box_id: str) -> Box:
    """A token itself is a secret, and is never drawn."""
    method, user = _method(request), request.proof[1]
    fields: dict[str, Any] = {"symbol": "key", "lines": (Line(text="••••••••", mono=True),)}
    if method == "client certificate":
        fields = {"symbol": "certificate", "lines": subject_lines(user.name, _groups(request))}
    elif method == "authenticating proxy":
        texts = (f"CN={PROXY_NAME}", f"X-Remote-User: {shortened(request.header('x-remote-user'), 12)}")
        fields = {"symbol": "globe", "lines": tuple(Line(text=text, mono=True) for text in texts)}
    elif method == "no credentials":
        fields = {"missing": True, "tone": "unknown"}
    elif method in ("ServiceAccount token", "OIDC token") and user.name:
        fields["lines"] = _claims(request)
    tone = "orange" if user.name else "bad"
    return Box(**{"id": box_id, "title": method_name(request), "tone": tone, **fields})


def _claims(request: JudgedRequest) -> tuple[Line, ...]:
    """Of a token that the API server has accepted. The cluster's own components send none in the simulation."""
    token = request.header("authorization").partition(" ")[2].strip()
    claims = tokens.unverified_claims(token) if token and request.sent and not request.sent.user else {}
    lines = []
    if "sub" in claims:
        start, colon, name = str(claims["sub"]).rpartition(":")
        lines.append(Line(text=f"sub: {'…' if start else ''}{colon}{shortened(name, 20)}", mono=True))
    if isinstance(groups := claims.get("groups"), list):
        lines.append(Line(text=shortened(f"groups: {', '.join(map(str, groups))}", 24), mono=True))
    if isinstance(claims.get("exp"), int) and isinstance(claims.get("iat"), int):
        time = duration((claims["exp"] - claims["iat"]) * SECOND)
        lines.append(Line(text=localized("valid for {time}", time=time)))
    return tuple(lines)


def _witness(request: JudgedRequest) -> tuple[Box, str] | None:
    """What the API server checks the credential with, and how."""
    method, access, user = _method(request), request.access, request.proof[1]
    if method in ("client certificate", "authenticating proxy"):
        return authority_box(NAME if method == "client certificate" else FRONT_PROXY), _SIGNATURE
    if method == "ServiceAccount token":
        return Box(id="key", kind=localized("public key"), title="sa.pub", symbol="key"), _SIGNATURE
    if method == "OIDC token" and access.oidc is not None:
        return Box(
            id="issuer", kind=localized("Identity provider"), symbol="globe", tone="violet",
            title=shortened(access.oidc.issuer_url.removeprefix("https://"), 28),
        ), localized("gets the public key")
    if method == "token webhook" and access.authenticator is not None:
        return Box(
            id="webhook", kind=shared_words.WEBHOOK, title=shortened(access.authenticator.name, 28),
            symbol="globe", tone="violet",
        ), localized("looks up the user")
    if method == "bootstrap token" and user.name:
        name = f"bootstrap-token-{user.name.rpartition(':')[2]}"
        return Box(id=name, kind="Secret", title=name, symbol="lock", tone="green"), localized("compares")
    return None


def _groups(request: JudgedRequest) -> list[str]:
    return [group for group in request.proof[1].groups if group != AUTHENTICATED]


def _user(request: JudgedRequest, box_id: str) -> Box:
    user = request.proof[1]
    if not user.name:
        return Box(
            id=box_id, title=localized("no user"), symbol="person", tone="bad", missing=True,
            state=status_of(request.code) if request.code else "",
        )
    groups = tuple(Line(text=shortened(group, 24)) for group in _groups(request)[:1])
    return user_box(user.name, id=box_id, tone="ok", state=localized("authenticated"), chips=groups)


PICTURE = Picture(
    shared_words.AUTHENTICATION,
    localized("See how a request's credentials are verified and which user they identify."),
    _draw, request_subjects(),
)
