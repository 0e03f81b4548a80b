"""curl's options for TLS: versions, ciphers by OpenSSL's names, and certificates."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from orrery.client.tls import AlertReceived, TlsError, Untrusted
from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.pki.pem_files import is_key_of
from orrery.machinery.pki.tls import NEW_SUITES, SUITES, VERSIONS, ClientHello
from orrery.userland.http_client import HttpTarget
from orrery.userland.options import ParsedOptions

OPTIONS = "-k|--insecure --cacert= -E|--cert= --key= --tls-max= --tlsv1.2 --tlsv1.3 --ciphers="
_LOWEST = "TLS 1.2"  # OpenSSL's, at its usual security level
_OPENSSL = {
    suite.removeprefix("TLS_").replace("_WITH_", "_").replace("_CBC_SHA", "_SHA").replace("AES_", "AES")
    .removesuffix("_SHA256" if "CHACHA" in suite else "\0").replace("_", "-"): suite
    for suite in SUITES
}
_ALERTS = {
    "protocol version not supported": "0A00042E:SSL routines::tlsv1 alert protocol version",
    "handshake failure": "0A000410:SSL routines::sslv3 alert handshake failure",
}


class CurlFailure(TlsError):
    """An option or a file that curl cannot use."""

    def __init__(self, exit_code: int, message: str) -> None:
        super().__init__(message)
        self.exit_code = exit_code


def secured(wanted: HttpTarget, given: ParsedOptions, read: Callable[[str], str | None]) -> HttpTarget:
    """The request with the options for TLS. Raises CurlFailure."""
    if wanted.url.scheme != "https":
        return wanted
    checks, authority = "insecure" not in given, given.last("cacert")
    trusted = read(authority) if authority else ""
    if trusted is None:
        raise CurlFailure(77, f"error setting certificate file: {authority}")
    return replace(
        wanted, trusting=not checks or bool(authority), trusted=trusted * checks, checks_name=checks,
        certificate=_certificate(given, read), hello=_client_hello(given, wanted.host),
    )


def _client_hello(given: ParsedOptions, host: str) -> ClientHello | None:
    """What curl offers with its options; None if there are none for that."""
    if not any(option in given for option in ("tls-max", "tlsv1.2", "tlsv1.3", "ciphers", "cacert")):
        return None
    least = VERSIONS[-1] if "tlsv1.3" in given else _LOWEST
    most = f"TLS {given.last('tls-max')}" if "tls-max" in given else VERSIONS[-1]
    versions = tuple(version for version in VERSIONS if least <= version <= most)
    if not versions:
        raise CurlFailure(35, "OpenSSL/3.0.13: error:0A0000BF:SSL routines::no protocols available")
    suites = SUITES
    if "ciphers" in given:
        suites = tuple(_OPENSSL[name] for name in given.last("ciphers").split(":") if name in _OPENSSL)
        if not suites:
            raise CurlFailure(59, f"failed setting cipher list: {given.last('ciphers')}")
    return ClientHello(host, versions, (*(NEW_SUITES if VERSIONS[-1] in versions else ()), *suites))


def _certificate(given: ParsedOptions, read: Callable[[str], str | None]) -> str:
    """The client's as PEM, or ""."""
    if not (path := given.last("cert")):
        return ""
    try:
        shown = x509.read_certificate(x509.from_pem(x509.CERTIFICATE, read(path) or ""))
    except Malformed:
        raise CurlFailure(58, f"could not load PEM client certificate from {path}") from None
    if not is_key_of(shown, read(given.last("key", path)) or ""):
        raise CurlFailure(58, f"unable to set private key file: '{given.last('key', path)}' type PEM")
    return x509.pem(x509.CERTIFICATE, shown.data)


def escaped(error: BaseException) -> str:
    """Its text as a pattern for `str.format`."""
    return str(error).replace("{", "{{").replace("}", "}}")


def failure(error: TlsError) -> tuple[int, str]:
    """curl's exit code, and the pattern of its message."""
    if isinstance(error, CurlFailure):
        return error.exit_code, escaped(error)
    if isinstance(error, Untrusted) and "has expired" in str(error):
        return 60, "SSL certificate problem: certificate has expired"
    if isinstance(error, Untrusted):
        return 60, "SSL: no alternative certificate subject name matches target host name '{host}'"
    text = _ALERTS.get(error.alert, error.alert) if isinstance(error, AlertReceived) else ""
    return 35, f"OpenSSL/3.0.13: {f'error:{text}' if text else escaped(error)}"
