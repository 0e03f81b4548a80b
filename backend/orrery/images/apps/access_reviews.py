"""Servers in containers that decide about users, for the webhooks and OpenID Connect of the API server.

``orrery/access-webhook`` answers a SubjectAccessReview by CEL expressions on its ``spec`` (``--allow=EXPRESSION``,
``--deny=EXPRESSION``), and a TokenReview by a list (``--token=TOKEN=USER,GROUP,...``). ``orrery/oidc-issuer`` publishes
its key, and gives a token to everybody who asks: ``/token?sub=jane&groups=a,b&aud=kubernetes``.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import orjson

from orrery.images.apps.admission import api_extension
from orrery.kernel import SECOND
from orrery.machinery.cel import CelError, program
from orrery.machinery.pki import tokens
from orrery.machinery.pki.p256 import key_from
from orrery.userland.container_image import ServerContainer, names_its_pod
from orrery.userland.http import HttpPage, Request

LIFETIME_S = 3600


def reviewed(arguments: Sequence[str], text: str) -> str | None:
    """The answered review; None if the request is none."""
    try:
        review = orjson.loads(text)
        spec = review["spec"]
        status = _token(arguments, spec["token"]) if review["kind"] == "TokenReview" else _access(arguments, spec)
    except (orjson.JSONDecodeError, KeyError, TypeError):
        return None
    return orjson.dumps({"apiVersion": review["apiVersion"], "kind": review["kind"], "status": status}).decode()


def _given(arguments: Sequence[str], name: str) -> list[str]:
    start = f"--{name}="
    return [word.removeprefix(start) for word in arguments if word.startswith(start)]


def _access(arguments: Sequence[str], spec: dict[str, Any]) -> dict[str, Any]:
    for verdict, name in (("denied", "deny"), ("allowed", "allow")):
        for expression in _given(arguments, name):
            try:
                if program(expression).evaluate({"spec": spec}) is True:
                    return {"allowed": verdict == "allowed", "denied": verdict == "denied", "reason": expression}
            except CelError:
                continue  # a field that this request does not have
    return {"allowed": False, "reason": "no expression matched"}


def _token(arguments: Sequence[str], token: str) -> dict[str, Any]:
    for entry in _given(arguments, "token"):
        known, _, user = entry.partition("=")
        if known == token:
            name, *groups = user.split(",")
            return {"authenticated": True, "user": {"username": name, "groups": groups}}
    return {"authenticated": False, "error": "unknown token"}


def issuer_page(arguments: Sequence[str], path: str, seed: int, now_s: int) -> str:
    """What the issuer answers. ``--url=URL`` is its own address."""
    url = next(iter(_given(arguments, "url")), "")
    key, parts = key_from(seed, url), urlsplit(path)
    if parts.path == "/.well-known/openid-configuration":
        found: dict[str, Any] = {
            "issuer": url, "jwks_uri": f"{url}/keys", "id_token_signing_alg_values_supported": [tokens.ALGORITHM],
        }
        return orjson.dumps(found).decode()
    if parts.path == "/keys":
        return orjson.dumps(tokens.key_set(key.public)).decode()
    asked = dict(parse_qsl(parts.query))
    groups = [group for group in asked.pop("groups", "").split(",") if group]
    claims = {"iss": url, "aud": "kubernetes", "iat": now_s, "exp": now_s + LIFETIME_S, **asked, "groups": groups}
    return tokens.signed(claims, key)


def _webhook(container: ServerContainer, port: int, request: Request) -> HttpPage:
    text = reviewed(container.behaviour.argv, request.body)
    return names_its_pod(container, port, request) if text is None else HttpPage(code=200, text=text)


def _issuer(container: ServerContainer, port: int, request: Request) -> HttpPage:
    seed, now_s = container.host.kernel.seed, container.host.wall_ns() // SECOND
    return HttpPage(code=200, text=issuer_page(container.behaviour.argv, request.path, seed, now_s))


IMAGES = (api_extension("access-webhook", _webhook), api_extension("oidc-issuer", _issuer))
