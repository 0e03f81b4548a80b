"""How a client and a server agree on a TLS version and a cipher suite, as Go's ``crypto/tls`` does it, and whether a
certificate is accepted, as ``crypto/x509`` decides it. Nothing is encrypted in the simulation.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from ipaddress import ip_address
from typing import NamedTuple

from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.pki.pem_files import certificates_in
from orrery.machinery.time import format_time

UNVERIFIED = "tls: failed to verify certificate"
UNKNOWN_AUTHORITY = "x509: certificate signed by unknown authority"
_SECOND = 10**9
_LONGEST_CHAIN = 8

VERSIONS = ("TLS 1.0", "TLS 1.1", "TLS 1.2", "TLS 1.3")
VERSION_FLAGS = {f"VersionTLS1{number}": version for number, version in enumerate(VERSIONS)}
_NUMBERS = {version: f"{0x0301 + number:x}" for number, version in enumerate(VERSIONS)}

# Of TLS 1.3; the flags cannot choose among them.
NEW_SUITES = ("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256")
# Of earlier versions, in Go's order. By default the last ones, which are weak, are off.
SUITES = tuple(
    f"TLS_ECDHE_{key}_WITH_{cipher}"
    for cipher in (
        "AES_128_GCM_SHA256", "AES_256_GCM_SHA384", "CHACHA20_POLY1305_SHA256", "AES_128_CBC_SHA", "AES_256_CBC_SHA",
    )
    for key in ("ECDSA", "RSA")
)
WEAK_SUITES = (
    "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
    "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA", "TLS_ECDHE_RSA_WITH_RC4_128_SHA", "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
    "TLS_RSA_WITH_AES_128_GCM_SHA256", "TLS_RSA_WITH_AES_256_GCM_SHA384", "TLS_RSA_WITH_AES_128_CBC_SHA",
    "TLS_RSA_WITH_AES_256_CBC_SHA", "TLS_RSA_WITH_AES_128_CBC_SHA256", "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
    "TLS_RSA_WITH_RC4_128_SHA",
)
_ALIASES = ("TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305")
KNOWN_SUITES = (*NEW_SUITES, *SUITES, *_ALIASES, *WEAK_SUITES)


class TlsPolicy(NamedTuple):
    """What a server accepts: --tls-min-version and --tls-cipher-suites. ``suites`` are those of TLS 1.2 and earlier."""

    least: str = "TLS 1.2"
    suites: tuple[str, ...] = SUITES


class ClientHello(NamedTuple):
    """What a client offers, and the host that it wants; by default as Go's clients."""

    host: str = ""
    versions: tuple[str, ...] = VERSIONS[2:]
    suites: tuple[str, ...] = (*NEW_SUITES, *SUITES)


class ServerHello(NamedTuple):
    """What the server has chosen, and its certificate as PEM."""

    version: str
    suite: str
    certificate: str = ""


class TlsAlert(NamedTuple):
    """The server ends the handshake. The client sees only ``text``; ``reason`` is in the server's log."""

    text: str
    reason: str


def choose(policy: TlsPolicy, hello: ClientHello, key_type: str = x509.P256) -> ServerHello | TlsAlert:
    """The newest version that both sides know, and the server's first suite that fits its key and the client."""
    known = VERSIONS[VERSIONS.index(policy.least):]
    common = [version for version in known if version in hello.versions]
    if not common:
        offered = " ".join(_NUMBERS[version] for version in reversed(hello.versions))
        return TlsAlert("protocol version not supported", f"tls: client offered only unsupported versions: [{offered}]")
    version = common[-1]
    fitting = [suite for suite in policy.suites if ("ECDSA" in suite) != (key_type == x509.RSA)]
    mine = NEW_SUITES if version == VERSIONS[-1] else fitting
    suite = next((suite for suite in mine if suite in hello.suites), "")
    if not suite:
        return TlsAlert("handshake failure", "tls: no cipher suite supported by both client and server")
    return ServerHello(version, suite)


def in_order(suites: Sequence[str]) -> tuple[str, ...]:
    """The suites of a flag for TLS 1.2 and earlier, in the order in which a server prefers them."""
    named = [suite.replace("POLY1305_SHA256", "POLY1305") for suite in suites]
    return tuple(suite for suite in (*SUITES, *WEAK_SUITES) if suite.replace("POLY1305_SHA256", "POLY1305") in named)


def problem(shown: str, trusted: str, now_ns: int, purpose: str, host: str = "", *, outside_ahead_ns: int = 0) -> str:
    """Why a certificate is not accepted, in Go's words; ``""`` if it is. ``shown``: it and its intermediate
    authorities, ``trusted``: the accepted authorities, both as PEM. ``host``: the name that it must be valid for.
    A certificate that was made outside the run is checked by the clock there, which is ``outside_ahead_ns`` ahead."""
    try:
        (leaf, *between), roots = certificates_in(shown), certificates_in(trusted)
    except Malformed:
        return "x509: malformed certificate"

    def time_ns(certificate: x509.X509Certificate) -> int:
        return now_ns + x509.clock_ahead_ns(certificate, outside_ahead_ns)

    why = _outside_validity(leaf, time_ns(leaf)) or (_wrong_subject(leaf.subject, host) if host else "")
    if why:
        return why
    last = leaf
    for signer in between[:_LONGEST_CHAIN]:
        if _signer(last, roots, time_ns) or not signer.is_authority or not _signer(last, (signer,), time_ns):
            break
        last = signer
    is_trusted_itself = any(root.data == leaf.data for root in roots)
    if not is_trusted_itself and not _signer(last, roots, time_ns):
        return UNKNOWN_AUTHORITY + _namesake(last, roots)
    if leaf.purposes and purpose not in leaf.purposes:  # one that names no purpose is good for all
        return "x509: certificate specifies an incompatible key usage"
    return ""


def _signer(
    shown: x509.X509Certificate, among: Sequence[x509.X509Certificate], time_ns: Callable[[x509.X509Certificate], int]
) -> bool:
    """Whether one of these has signed it, and has not expired."""
    return any(time_ns(one) <= one.not_after_s * _SECOND and x509.is_issued_with(shown.data, one.key) for one in among)


def _namesake(shown: x509.X509Certificate, roots: Sequence[x509.X509Certificate]) -> str:
    """Go's hint where an authority has the issuer's name but another key, as that of another cluster does."""
    for root in roots:
        if root.subject.common_name == shown.issuer and not x509.is_issued_with(shown.data, root.key):
            why, candidate = x509.wrong_signature(root.key), f'candidate authority certificate "{shown.issuer}"'
            return f' (possibly because of "{why}" while trying to verify {candidate})'
    return ""


def _wrong_subject(subject: x509.CertificateSubject, host: str) -> str:
    if not subject.hosts and subject.common_name.lower() == host.lower().rstrip("."):
        return "x509: certificate relies on legacy Common Name field, use SANs instead"
    return wrong_name(subject.hosts, host)


def _outside_validity(shown: x509.X509Certificate, now_ns: int) -> str:
    start_ns, end_ns = shown.not_before_s * _SECOND, shown.not_after_s * _SECOND
    if start_ns <= now_ns <= end_ns:
        return ""
    limit = f"before {format_time(start_ns)}" if now_ns < start_ns else f"after {format_time(end_ns)}"
    return f"x509: certificate has expired or is not yet valid: current time {format_time(now_ns)} is {limit}"


def wrong_name(names: Sequence[str], host: str) -> str:
    """Why a certificate with these names is not valid for a host, in Go's words; ``""`` if it is."""
    addresses = [name for name in names if is_address(name)]
    others = [name for name in names if name not in addresses]
    if is_address(host):
        if host in addresses:
            return ""
        if not addresses:
            return f"x509: cannot validate certificate for {host} because it doesn't contain any IP SANs"
        return f"x509: certificate is valid for {', '.join(addresses)}, not {host}"
    wanted = host.lower().rstrip(".")
    if any(wanted == name or (name[:2] == "*." and wanted.partition(".")[2] == name[2:]) for name in others):
        return ""
    if not others:
        return f"x509: certificate is not valid for any names, but wanted to match {host}"
    return f"x509: certificate is valid for {', '.join(others)}, not {host}"


def is_address(name: str) -> bool:
    """Whether a name in a certificate is an IP address."""
    try:
        ip_address(name)
    except ValueError:
        return False
    return True
