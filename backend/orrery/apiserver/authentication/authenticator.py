"""Who sends a request: the first method that recognizes the client decides. A wrong token is refused, not anonymous."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING

from orrery.apiserver.authentication import bootstrap_tokens, certificates, handshake
from orrery.apiserver.authentication.accounts import AccountTokens, Invalid
from orrery.apiserver.authentication.oidc import OidcTokens
from orrery.apiserver.authentication.token_webhook import TokenWebhook
from orrery.apiserver.identity import ACCOUNT_PREFIX, ANONYMOUS, AUTHENTICATED, UNAUTHENTICATED, User
from orrery.apiserver.requests import header
from orrery.machinery.wire import ApiRequest, StatusError

if TYPE_CHECKING:
    from orrery.apiserver.server import ApiServer

MAX_KNOWN = 1024  # certificates that need not be checked again
NOBODY = User(ANONYMOUS, (UNAUTHENTICATED,))


def certificate(request: ApiRequest) -> str:
    """What the TLS handshake showed about the client, in words."""
    if not request.user or request.user == ANONYMOUS or request.user.startswith(ACCOUNT_PREFIX):
        return "no client certificate"
    organisations = "".join(f", O={group}" for group in request.groups if group != AUTHENTICATED)
    return f"client certificate CN={request.user}{organisations}"


@lru_cache(maxsize=MAX_KNOWN)
def _known_user(name: str, groups: tuple[str, ...]) -> User:
    return User(name, groups if AUTHENTICATED in groups else (*groups, AUTHENTICATED))


class Authenticator:
    """The authentication of one API server."""

    def __init__(self, server: ApiServer) -> None:
        self._server = server
        self.accounts = AccountTokens(server)
        self._certificates: dict[str, certificates.KnownUser] = {}
        config = server.config.access
        self._oidc = OidcTokens(server, config.oidc) if config.oidc is not None else None
        self._webhook = TokenWebhook(server, config.authenticator) if config.authenticator is not None else None

    async def authenticate(self, request: ApiRequest) -> User:
        """The user who sends a request. Raises StatusError 401 if the credentials are wrong."""
        if request.certificate:
            known = self._certificates.get(request.certificate)
            if known is None or not known.is_valid(self._server.process.wall_ns()):
                known = self._known_user(request)
            if known.until_ns:  # it is not the certificate of a proxy
                self._server.metrics.count_certificate(known.until_ns)
            return known.user
        if request.user and request.user != ANONYMOUS:
            return _known_user(request.user, tuple(request.groups))
        scheme, _, token = header(request, "authorization").partition(" ")
        if not token or scheme.lower() != "bearer":
            if not self._server.config.access.anonymous:
                raise StatusError.unauthorized()
            return NOBODY
        try:
            return await self.user_of(token.strip())
        except Invalid as error:
            raise self._refused(f"[invalid bearer token, {error}]") from None

    def _known_user(self, request: ApiRequest) -> certificates.KnownUser:
        """The user of a certificate that is new here. Raises StatusError."""
        try:
            found = certificates.user_of(self._server.process, request)
        except Invalid as error:
            handshake.trace(self._server, request.certificate, str(error))
            raise self._refused(str(error)) from None
        handshake.trace(self._server, request.certificate)
        if found.is_valid(self._server.process.wall_ns()):
            if len(self._certificates) >= MAX_KNOWN:
                self._certificates.clear()
            self._certificates[request.certificate] = found
        return found

    def _refused(self, why: str) -> StatusError:
        """The client learns nothing more; the server's log has the reason."""
        self._server.process.log(f'"Unable to authenticate the request" err="{why}"', "error")
        return StatusError.unauthorized()

    async def user_of(self, token: str) -> User:
        """The user of a bearer token. Raises Invalid."""
        if self.accounts.is_own(token):
            return self.accounts.user_of(token)[0]
        user = bootstrap_tokens.user_of(self._server, token)
        if user is not None:
            return user
        if self._oidc is not None and self._oidc.is_from_issuer(token):
            return await self._oidc.user_of(token)
        if self._webhook is not None:
            return await self._webhook.user_of(token)
        raise Invalid("token lookup failed")
