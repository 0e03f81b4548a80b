"""OpenID Connect: tokens of an issuer that runs as a Service. The server reads the issuer's keys, and checks signature,
audience and expiry itself."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

import orjson

from orrery.apiserver.access_config import OidcConfig
from orrery.apiserver.authentication.accounts import Invalid
from orrery.apiserver.extensions.remote import CallFailed, RemoteCaller, document_in
from orrery.apiserver.identity import AUTHENTICATED, User
from orrery.kernel import SECOND, Process
from orrery.machinery.pki import tokens
from orrery.machinery.pki.p256 import PublicKey
from orrery.machinery.time import format_time

DISCOVERY = "/.well-known/openid-configuration"


class OidcTokens:
    """Checks the tokens of one issuer."""

    def __init__(self, process: Process, caller: RemoteCaller, config: OidcConfig) -> None:
        self._process = process
        self._caller = caller
        self._config = config
        self._keys: tuple[PublicKey, ...] = ()

    def is_from_issuer(self, token: str) -> bool:
        """Whether a token says that it comes from this issuer."""
        try:
            return tokens.unverified_claims(token).get("iss") == self._config.issuer_url
        except tokens.InvalidToken:
            return False

    async def user_of(self, token: str) -> User:
        """Verifies an ID token and returns the user that its claims name. Raises Invalid."""
        config, claims = self._config, await self._verified(token)
        audience = claims.get("aud")
        if config.client_id not in (audience if isinstance(audience, list) else [audience]):
            raise Invalid(f'oidc: verify token: oidc: expected audience "{config.client_id}" got {[audience]}')
        expires_ns = int(claims.get("exp") or 0) * SECOND
        if expires_ns < self._process.wall_ns():
            raise Invalid(f"oidc: verify token: oidc: token is expired (Token Expiry: {format_time(expires_ns)})")
        name = claims.get(config.username_claim)
        if not isinstance(name, str) or not name:
            raise Invalid(f'oidc: parse username claims "{config.username_claim}": claim not present')
        if config.username_claim == "email" and claims.get("email_verified", True) is not True:
            raise Invalid("oidc: email not verified")
        self._check_required(claims)
        groups = claims.get(config.groups_claim) if config.groups_claim else None
        listed = groups if isinstance(groups, list) else [groups] if groups else []
        return User(
            f"{self._prefix()}{name}", (*(f"{config.groups_prefix}{group}" for group in listed), AUTHENTICATED)
        )

    def _check_required(self, claims: tokens.Claims) -> None:
        claim, _, wanted = self._config.required_claim.partition("=")
        if claim and claim not in claims:
            raise Invalid(f"oidc: required claim {claim} not present in ID token")
        if claim and claims[claim] != wanted:
            raise Invalid(f"oidc: required claim {claim} value does not match. Got = {claims[claim]}, want = {wanted}")

    def _prefix(self) -> str:
        """Without a prefix, names other than email addresses begin with the issuer; ``-`` means none."""
        given, claim = self._config.username_prefix, self._config.username_claim
        return "" if given == "-" or (not given and claim == "email") else given or f"{self._config.issuer_url}#"

    async def _verified(self, token: str) -> tokens.Claims:
        for is_new in (False, True):
            if is_new or not self._keys:
                self._keys = await self._fetch_keys()
            for key in self._keys:
                try:
                    return tokens.claims_of(token, key)
                except tokens.InvalidToken:
                    continue
        raise Invalid("oidc: verify token: failed to verify signature: failed to verify id token signature")

    async def _fetch_keys(self) -> tuple[PublicKey, ...]:
        found = await self._read(self._config.issuer_url.rstrip("/") + DISCOVERY)
        listed = (await self._read(str(found.get("jwks_uri")))).get("keys")
        return tuple(key for one in listed or () if (key := _key(one)) is not None)

    async def _read(self, url: str) -> Mapping[str, Any]:
        parts = urlsplit(url)
        name, _, rest = (parts.hostname or "").partition(".")
        service = {"name": name, "namespace": rest.partition(".")[0], "port": parts.port or 443}
        try:
            answer = await self._caller.call_service(service, "GET", parts.path or "/", direct=True)
            found = document_in(answer)
        except CallFailed as error:
            raise Invalid(f"oidc: authenticator not initialized: {error}") from None
        except orjson.JSONDecodeError:
            found = None
        if not isinstance(found, Mapping):
            raise Invalid(f"oidc: authenticator not initialized: {url} is not a JSON document")
        return found


def _key(document: Any) -> PublicKey | None:
    """An elliptic key of a key set; other kinds are not supported."""
    try:
        x, y = (int.from_bytes(base64.urlsafe_b64decode(f"{document[part]}==="), "big") for part in ("x", "y"))
        return PublicKey(x, y) if document.get("crv") == "P-256" else None
    except (KeyError, TypeError, ValueError, AttributeError):
        return None
