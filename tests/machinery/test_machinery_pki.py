"""Signed tokens and certificates, checked by another implementation of the same standards."""

from __future__ import annotations

import subprocess
import sys
from ipaddress import ip_network
from typing import Any

import pytest
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa
from cryptography.hazmat.primitives.asymmetric.utils import decode_dss_signature, encode_dss_signature
from cryptography.hazmat.primitives.serialization import Encoding, load_der_public_key, load_pem_private_key
from cryptography.x509 import (
    BasicConstraints,
    CertificateSigningRequestBuilder,
    DNSName,
    IPAddress,
    Name,
    NameAttribute,
    SubjectAlternativeName,
    load_der_x509_certificate,
)
from cryptography.x509.oid import NameOID

from orrery.machinery.pki import der, library, p256, plain, tokens, x509

KEY = p256.key_from(7, "sa.key")


def test_signatures_are_valid_and_always_the_same() -> None:
    other = load_der_public_key(KEY.public.der)
    assert isinstance(other, ec.EllipticCurvePublicKey)
    for message in (b"", b"hello", b"x" * 1000):
        signature = KEY.sign(message)
        assert signature == KEY.sign(message) and KEY.public.verifies(signature, message)
        pair = int.from_bytes(signature[:32], "big"), int.from_bytes(signature[32:], "big")
        other.verify(encode_dss_signature(*pair), message, ec.ECDSA(hashes.SHA256()))


def test_signatures_of_others_are_accepted_only_for_their_message() -> None:
    theirs = ec.derive_private_key(KEY.secret, ec.SECP256R1())
    r, s = decode_dss_signature(theirs.sign(b"hello", ec.ECDSA(hashes.SHA256())))
    signature = r.to_bytes(32, "big") + s.to_bytes(32, "big")
    assert KEY.public.verifies(signature, b"hello")
    assert not KEY.public.verifies(signature, b"hallo")
    assert not p256.key_from(8).public.verifies(signature, b"hello")


def test_a_token_is_valid_only_unchanged_and_with_its_key() -> None:
    token = tokens.signed({"sub": "jane"}, KEY)
    assert tokens.claims_of(token, KEY.public) == {"sub": "jane"}
    head, body, signature = token.split(".")
    forged = tokens.signed({"sub": "root"}, p256.key_from(8)).split(".")[1]
    changed = (f"{head}.{forged}.{signature}", f"{head}.{body}.", f"{head}.{body}")
    for wrong in (*changed, "a.b.c", "", "é.é.é", token * 99):
        with pytest.raises(tokens.InvalidToken):
            tokens.claims_of(wrong, KEY.public)
    with pytest.raises(tokens.InvalidToken):
        tokens.claims_of(token, p256.key_from(8).public)


NOW = 1_767_225_600


def authority() -> bytes:
    return x509.issue(
        x509.CertificateSubject("kubernetes"), KEY.public.der, "kubernetes", KEY, not_before_s=NOW,
        not_after_s=NOW + 10**9, is_authority=True,
    )


def test_certificates_are_valid_for_other_implementations() -> None:
    ca = load_der_x509_certificate(authority())
    subject = x509.CertificateSubject("system:node:a", ("system:nodes", "x"), ("a", "a.local"), ("10.0.0.1", "::1"))
    made = x509.issue(
        subject, p256.key_from(8).public.der, "kubernetes", KEY, not_before_s=NOW, not_after_s=NOW + 60,
        purposes=[x509.CLIENT_AUTH, x509.SERVER_AUTH],
    )
    theirs = load_der_x509_certificate(made)
    theirs.verify_directly_issued_by(ca)
    assert theirs.subject.rfc4514_string() == "CN=system:node:a,O=x,O=system:nodes"
    names = theirs.extensions.get_extension_for_class(SubjectAlternativeName).value
    assert names.get_values_for_type(DNSName) == ["a", "a.local"]
    assert ca.extensions.get_extension_for_class(BasicConstraints).value.ca
    ours = x509.read_certificate(made)
    assert ours.subject == subject and ours.issuer == "kubernetes" and ours.serial == theirs.serial_number
    assert (ours.not_before_s, ours.not_after_s) == (NOW, NOW + 60)
    assert ours.purposes == (x509.CLIENT_AUTH, x509.SERVER_AUTH)
    assert x509.is_issued_with(made, KEY.public.der) and not x509.is_issued_with(made, p256.key_from(8).public.der)


RSA_KEY = rsa.generate_private_key(65537, 2048)
PSS = padding.PSS(padding.MGF1(hashes.SHA256()), padding.PSS.DIGEST_LENGTH)
BAD_ECDSA, BAD_RSA = "x509: ECDSA verification failure", "crypto/rsa: verification error"


@pytest.mark.parametrize(("key", "how", "problem"), [
    (ec.derive_private_key(77, ec.SECP256R1()), {"algorithm": hashes.SHA256()}, BAD_ECDSA),
    (ec.derive_private_key(77, ec.SECP384R1()), {"algorithm": hashes.SHA384()}, BAD_ECDSA),
    (RSA_KEY, {"algorithm": hashes.SHA256()}, BAD_RSA), (RSA_KEY, {"algorithm": hashes.SHA512()}, BAD_RSA),
    (RSA_KEY, {"algorithm": hashes.SHA256(), "rsa_padding": PSS}, BAD_RSA),
    (ed25519.Ed25519PrivateKey.generate(), {"algorithm": None}, "x509: Ed25519 verification failure"),
])
def test_requests_of_openssl_are_read_checked_and_signed(key: Any, how: dict[str, Any], problem: str) -> None:
    name = Name([NameAttribute(NameOID.ORGANIZATION_NAME, "team"), NameAttribute(NameOID.COMMON_NAME, "jane")])
    builder = CertificateSigningRequestBuilder().subject_name(name)
    builder = builder.add_extension(SubjectAlternativeName([DNSName("a.local")]), critical=False)
    data = builder.sign(key, **how).public_bytes(Encoding.DER)
    found = x509.read_request(data)
    assert found.is_valid and found.subject == x509.CertificateSubject("jane", ("team",), ("a.local",))
    assert x509.read_request(data.replace(b"jane", b"june")).problem == problem
    made = x509.issue(found.subject, found.key, "kubernetes", KEY, not_before_s=NOW, not_after_s=NOW + 60)
    assert load_der_x509_certificate(made).public_key() == key.public_key()
    assert library.read_request(data) == plain.read_request(data)
    assert plain.certificate(x509.read_certificate(made), KEY.secret) == made
    assert x509.from_pem(x509.REQUEST, x509.pem(x509.REQUEST, data)) == data


def test_damaged_certificates_are_rejected() -> None:
    data = authority()
    for wrong in (b"", b"0", data[:-1], data[:50], data + b"\0", b"\x30\x03\x02\x01\x01", b"\x30\x80"):
        for read in (x509.read_certificate, x509.read_request):
            with pytest.raises(der.Malformed):
                read(wrong)


def test_a_request_for_a_whole_network_is_rejected() -> None:
    names = SubjectAlternativeName([IPAddress(ip_network("10.0.0.0/8"))])
    builder = CertificateSigningRequestBuilder(Name([])).add_extension(names, critical=False)
    with pytest.raises(der.Malformed):
        x509.read_request(builder.sign(RSA_KEY, hashes.SHA256()).public_bytes(Encoding.DER))


def test_private_keys_can_be_used_by_openssl() -> None:
    text = x509.pem(x509.PRIVATE_KEY, x509.private_key_der(KEY))
    loaded = load_pem_private_key(text.encode(), None)
    assert isinstance(loaded, ec.EllipticCurvePrivateKey) and loaded.private_numbers().private_value == KEY.secret


@pytest.mark.parametrize("subject", [
    x509.CertificateSubject(""), x509.CertificateSubject("지수", ("a", "b"), ("*.a.b", "c"), ("10.0.0.1", "::1")),
    x509.CertificateSubject("system:node:" + "n" * 63, ("system:nodes",)),
])
def test_the_library_and_plain_python_write_and_read_the_same(subject: x509.CertificateSubject) -> None:
    for number, purposes in enumerate([(), (x509.CLIENT_AUTH,), (x509.SERVER_AUTH, x509.CLIENT_AUTH)]):
        secret = p256.key_from(number).secret
        key, asked = library.public_key(secret), library.request(subject, secret)
        assert (key, asked) == (plain.public_key(secret), plain.request(subject, secret))
        assert library.sign(secret, asked) == plain.sign(secret, asked)
        wanted = x509.X509Certificate(subject, "ca", 200 + number, NOW, NOW + number * 10**9, purposes, key, not number)
        made = library.certificate(wanted, KEY.secret)
        assert made == plain.certificate(wanted, KEY.secret)
        for one in (library, plain):
            assert one.read_certificate(made) == wanted._replace(data=made)
            assert one.is_certificate_signed(made, KEY.public.der) and not one.is_certificate_signed(made, key)
            assert one.is_request_signed(asked, key) and not one.is_request_signed(asked, KEY.public.der)


BOOT = """
import sys
if sys.argv[1] == "without":
    sys.modules["cryptography"] = None
from orrery.cluster import build, parse
from orrery.kernel import Kernel
from orrery.machinery.pki.engine import engine
kernel = Kernel(seed=1)
kernel.trace.subscribe(lambda event: None)
build(kernel, parse("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1}")).boot()
print(engine().__name__.rpartition(".")[2], kernel.trace.count, kernel.trace.digest())
"""


@pytest.mark.integration
def test_a_run_is_the_same_without_the_library() -> None:
    first, second = (
        subprocess.check_output([sys.executable, "-c", BOOT, choice], text=True).split()
        for choice in ("with", "without")
    )
    assert (first[0], second[0]) == ("library", "plain")
    assert first[1:] == second[1:] and int(first[1]) > 1000
