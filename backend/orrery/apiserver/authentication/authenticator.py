"""Who sends a request: the first method that recognizes the client decides. A wrong token is refused, not anonymous."""

from __future__ import annotations

from functools import lru_cache

from orrery.apiserver.access_config import AccessConfig
from orrery.apiserver.authentication import bootstrap_tokens, certificates
from orrery.apiserver.authentication.accounts import AccountTokens, Invalid
from orrery.apiserver.authentication.oidc import OidcTokens
from orrery.apiserver.authentication.token_webhook import TokenWebhook
from orrery.apiserver.extensions.remote import RemoteCaller
from orrery.apiserver.identity import ACCOUNT_PREFIX, ANONYMOUS, AUTHENTICATED, UNAUTHENTICATED, User, names_certificate
from orrery.apiserver.metrics import ServerMetrics
from orrery.apiserver.requests import header
from orrery.apiserver.storage.cacher import Cacher
from orrery.client.tls import TlsEndpoint
from orrery.kernel import Process, localized
from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.wire import ApiRequest, StatusError

MAX_KNOWN = 1024  # certificates that need not be checked again
NOBODY = User(ANONYMOUS, (UNAUTHENTICATED,))

_NO_CERTIFICATE = localized("no client certificate")
_CERTIFICATE = localized("client certificate")
_ANONYMOUS = localized("no credentials")
_ACCOUNT = localized("ServiceAccount token")
_BOOTSTRAP = localized("bootstrap token")
_UNKNOWN_TOKEN = localized("bearer token")
_PROXY = localized("authenticating proxy (X-Remote-User header)")


def certificate(request: ApiRequest) -> str:
    """What the TLS handshake showed about the client, in words."""
    if request.certificate:
        subject = _subject(request.certificate)
        return _shown(subject.common_name, tuple(subject.organizations)) if subject else _CERTIFICATE
    return _shown(request.user, tuple(request.groups)) if names_certificate(request.user) else _NO_CERTIFICATE


@lru_cache(maxsize=MAX_KNOWN)
def _shown(name: str, groups: tuple[str, ...]) -> str:
    subject = f"CN={name}" + "".join(f", O={group}" for group in groups if group != AUTHENTICATED)
    return localized("client certificate {subject}", subject=subject)


@lru_cache(maxsize=MAX_KNOWN)
def _subject(pem: str) -> x509.CertificateSubject | None:
    try:
        return x509.read_certificate(x509.from_pem(x509.CERTIFICATE, pem)).subject
    except Malformed:
        return None


def _token(request: ApiRequest) -> str:
    scheme, _, token = header(request, "authorization").partition(" ")
    return token if scheme.lower() == "bearer" else ""


@lru_cache(maxsize=MAX_KNOWN)
def _known_user(name: str, groups: tuple[str, ...]) -> User:
    return User(name, groups if AUTHENTICATED in groups else (*groups, AUTHENTICATED))


class Authenticator:
    """The authentication of one API server."""

    def __init__(
        self, process: Process, config: AccessConfig, cacher: Cacher, accounts: AccountTokens, caller: RemoteCaller,
        tls: TlsEndpoint, metrics: ServerMetrics,
    ) -> None:
        self._process, self._config, self._cacher = process, config, cacher
        self._tls, self._metrics = tls, metrics
        self.accounts = accounts
        self._certificates: dict[str, certificates.KnownUser] = {}
        self._oidc = OidcTokens(process, caller, config.oidc) if config.oidc is not None else None
        self._webhook = TokenWebhook(process, caller, config.authenticator) if config.authenticator else None

    async def authenticate(self, request: ApiRequest) -> User:
        """The user who sends a request. Raises StatusError 401 if the credentials are wrong."""
        if request.certificate:
            known = self._certificates.get(request.certificate)
            if known is None or not known.is_valid(self._process):
                known = self._known_user(request)
            if known.until_ns:  # it is not the certificate of a proxy
                self._metrics.count_certificate(known.left_ns(self._process))
            return known.user
        if request.user and request.user != ANONYMOUS:
            return _known_user(request.user, tuple(request.groups))
        token = _token(request)
        if not token:
            if not self._config.anonymous:
                raise StatusError.unauthorized()
            return NOBODY
        try:
            return await self.user_of(token.strip())
        except Invalid as error:
            raise self._refused(f"[invalid bearer token, {error}]") from None

    def method(self, request: ApiRequest) -> str:
        """Which method decides about a request's credentials, in words."""
        if request.certificate:
            subject = _subject(request.certificate)
            is_proxy = subject is not None and subject.common_name == certificates.PROXY_NAME
            return _PROXY if is_proxy and header(request, "x-remote-user") else _CERTIFICATE
        if request.user and request.user != ANONYMOUS:
            return _ACCOUNT if request.user.startswith(ACCOUNT_PREFIX) else _CERTIFICATE
        token, config = _token(request).strip(), self._config
        if not token:
            return _ANONYMOUS
        if self.accounts.is_own(token):
            return _ACCOUNT
        if bootstrap_tokens.user_of(self._process, self._cacher, token) is not None:
            return _BOOTSTRAP
        if config.oidc is not None and self._oidc is not None and self._oidc.is_from_issuer(token):
            return localized("OIDC token from {issuer}", issuer=config.oidc.issuer_url)
        if config.authenticator is not None:
            return localized("token webhook {name}", name=config.authenticator.name)
        return _UNKNOWN_TOKEN

    def _known_user(self, request: ApiRequest) -> certificates.KnownUser:
        """The user of a certificate that is new here. Raises StatusError."""
        try:
            found = certificates.user_of(self._process, request)
        except Invalid as error:
            self._tls.trace(request.certificate, str(error))
            raise self._refused(str(error)) from None
        self._tls.trace(request.certificate)
        if found.is_valid(self._process):
            if len(self._certificates) >= MAX_KNOWN:
                self._certificates.clear()
            self._certificates[request.certificate] = found
        return found

    def _refused(self, why: str) -> StatusError:
        """The client learns nothing more; the server's log has the reason, and so has the error's note."""
        self._process.log(f'"Unable to authenticate the request" err="{why}"', "error")
        error = StatusError.unauthorized()
        error.add_note(why)
        return error

    async def user_of(self, token: str) -> User:
        """The user of a bearer token. Raises Invalid."""
        if self.accounts.is_own(token):
            return self.accounts.user_of(token)[0]
        user = bootstrap_tokens.user_of(self._process, self._cacher, token)
        if user is not None:
            return user
        if self._oidc is not None and self._oidc.is_from_issuer(token):
            return await self._oidc.user_of(token)
        if self._webhook is not None:
            return await self._webhook.user_of(token)
        raise Invalid("token lookup failed")
