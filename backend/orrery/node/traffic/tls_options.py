"""curl's options for TLS: versions, ciphers by OpenSSL's names, and certificates."""

from __future__ import annotations

from collections.abc import Callable

from orrery.client.tls import AlertReceived, TlsError, Untrusted
from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.pki.pem_files import is_key_of
from orrery.machinery.pki.tls import NEW_SUITES, SUITES, VERSIONS, ClientHello

LONG = {"tls-max=": "--tls-max", "tlsv1.2": "--tlsv1.2", "tlsv1.3": "--tlsv1.3", "ciphers=": "--ciphers"}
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


class NothingToOffer(TlsError):
    """The options leave no version or no cipher."""


class UnusableFile(TlsError):
    """A file with a certificate or a key. ``exit_code`` is curl's."""

    def __init__(self, exit_code: int, message: str) -> None:
        super().__init__(message)
        self.exit_code = exit_code


def client_hello(get: Callable[[str], str], has: Callable[[str], bool], host: str) -> ClientHello | None:
    """What curl offers with its options; None if there are none for TLS. Raises NothingToOffer."""
    if not any(has(option) for option in (*LONG.values(), "--cacert")):
        return None
    least = VERSIONS[-1] if has("--tlsv1.3") else _LOWEST
    most = f"TLS {get('--tls-max')}" if has("--tls-max") else VERSIONS[-1]
    versions = tuple(version for version in VERSIONS if least <= version <= most)
    if not versions:
        raise NothingToOffer("error:0A0000BF:SSL routines::no protocols available")
    suites = SUITES
    if has("--ciphers"):
        suites = tuple(_OPENSSL[name] for name in get("--ciphers").split(":") if name in _OPENSSL)
        if not suites:
            raise NothingToOffer(f"failed setting cipher list: {get('--ciphers')}")
    return ClientHello(host, versions, (*(NEW_SUITES if VERSIONS[-1] in versions else ()), *suites))


def certificates(get: Callable[[str], str], read: Callable[[str], str | None]) -> tuple[str, str]:
    """The authorities of ``--cacert`` and the client's certificate as PEM, or "". Raises UnusableFile."""
    authority, path = get("--cacert"), get("-E")
    trusted = read(authority) if authority else ""
    if trusted is None:
        raise UnusableFile(77, f"error setting certificate file: {authority}")
    if not path:
        return trusted, ""
    text, key_path = read(path) or "", get("--key") or path
    try:
        shown = x509.read_certificate(x509.from_pem(x509.CERTIFICATE, text))
    except Malformed:
        raise UnusableFile(58, f"could not load PEM client certificate from {path}") from None
    if not is_key_of(shown, read(key_path) or ""):
        raise UnusableFile(58, f"unable to set private key file: '{key_path}' type PEM")
    return trusted, x509.pem(x509.CERTIFICATE, shown.data)


def failure(error: TlsError) -> tuple[int, str]:
    """curl's exit code and message."""
    if isinstance(error, UnusableFile):
        return error.exit_code, str(error).replace("{", "{{").replace("}", "}}")
    if isinstance(error, Untrusted) and "has expired" in str(error):
        return 60, "SSL certificate problem: certificate has expired"
    if isinstance(error, Untrusted):
        return 60, "SSL: no alternative certificate subject name matches target host name '{host}'"
    if isinstance(error, NothingToOffer) and "cipher" in str(error):
        return 59, str(error)
    text = _ALERTS.get(error.alert, error.alert) if isinstance(error, AlertReceived) else ""
    return 35, f"OpenSSL/3.0.13: {f'error:{text}' if text else error}"
