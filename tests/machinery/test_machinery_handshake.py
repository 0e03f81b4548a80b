"""The messages of a handshake follow from the certificates and the policy; chains of certificates are checked."""

import pytest
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from orrery.machinery.pki import p256, tls, x509
from orrery.machinery.pki.authority import Authority, cluster_authority, issued, subject_for
from orrery.machinery.pki.handshake import Handshake

NOW = 1_767_225_600
ROOT, WEB = cluster_authority(1, NOW), subject_for("web", ["web"])


@pytest.mark.parametrize(("key", "kind", "algorithm"), [
    (ec.derive_private_key(7, ec.SECP256R1()), "ECDSA", "ecdsa_secp256r1_sha256"),
    (ec.derive_private_key(7, ec.SECP384R1()), "ECDSA", "ecdsa_secp384r1_sha384"),
    (ed25519.Ed25519PrivateKey.generate(), "ECDSA", "ed25519"),
    (rsa.generate_private_key(65537, 1024), "RSA", "rsa_pss_rsae_sha256"),
])
def test_suite_and_signature_fit_the_servers_key(key: rsa.RSAPrivateKey, kind: str, algorithm: str) -> None:
    public = key.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    shown = x509.pem(x509.CERTIFICATE, ROOT.sign(WEB, public, NOW, 60, ()))
    old = {one.name: one.content for one in Handshake(shown, hello=tls.ClientHello(versions=("TLS 1.2",))).messages}
    assert old["ServerHello"] == ("version: TLS 1.2", f"cipher_suite: TLS_ECDHE_{kind}_WITH_AES_128_GCM_SHA256")
    assert f"algorithm: {algorithm}" in old["ServerKeyExchange"] and "CertificateVerify" not in old
    new = {one.name: one.content for one in Handshake(shown).messages}
    assert new["CertificateVerify"] == (f"algorithm: {algorithm}",) and "ServerKeyExchange" not in new


def test_go_gives_hints_about_an_authority_of_the_same_name_and_a_certificate_without_names() -> None:
    leaf = issued(ROOT, x509.CertificateSubject("web"), p256.key_from("web"), NOW, 60)
    assert tls.problem(leaf, cluster_authority(2, NOW, ROOT.name).pem, NOW * 10**9, x509.SERVER_AUTH) == (
        'x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while '
        f'trying to verify candidate authority certificate "{ROOT.name}")'
    )
    assert "relies on legacy Common Name" in tls.problem(leaf, ROOT.pem, NOW * 10**9, x509.SERVER_AUTH, "web")


@pytest.mark.parametrize(("is_authority", "problem"), [(True, ""), (False, tls.UNKNOWN_AUTHORITY)])
def test_only_an_authority_may_stand_between(is_authority: bool, problem: str) -> None:
    key = p256.key_from("between")
    between = Authority("between", key, x509.issue(
        x509.CertificateSubject("between"), key.public.der, ROOT.name, ROOT.key, not_before_s=NOW,
        not_after_s=NOW + 60, is_authority=is_authority,
    ), NOW + 60)
    leaf, bundle = issued(between, WEB, p256.key_from("web"), NOW, 60), cluster_authority(2, NOW).pem + ROOT.pem
    assert tls.problem(leaf + between.pem, bundle, NOW * 10**9, x509.SERVER_AUTH, "web") == problem
    assert tls.problem(leaf, bundle, NOW * 10**9, x509.SERVER_AUTH, "web") == tls.UNKNOWN_AUTHORITY
