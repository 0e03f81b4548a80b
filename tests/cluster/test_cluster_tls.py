"""Which TLS version and cipher suite both sides choose, and for which names a certificate is valid."""

import pytest

from orrery.cluster import ConfigError, parse
from orrery.machinery.pki.tls import (
    NEW_SUITES,
    SUITES,
    ClientHello,
    ServerHello,
    TlsAlert,
    TlsPolicy,
    choose,
    wrong_name,
)

OLD = ClientHello(versions=("TLS 1.1", "TLS 1.2"), suites=SUITES)
NAMES = ("cp-1", "kubernetes.default.svc", "*.example.org", "10.96.0.1", "10.0.0.11")


@pytest.mark.parametrize(("policy", "hello", "chosen"), [
    (TlsPolicy(), ClientHello(), ServerHello("TLS 1.3", NEW_SUITES[0])),
    (TlsPolicy(), OLD, ServerHello("TLS 1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")),
    (TlsPolicy(suites=SUITES[2:4]), OLD, ServerHello("TLS 1.2", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384")),
    (TlsPolicy(suites=SUITES[3:4]), OLD, TlsAlert(
        "handshake failure", "tls: no cipher suite supported by both client and server")),
    (TlsPolicy("TLS 1.3"), OLD, TlsAlert(
        "protocol version not supported", "tls: client offered only unsupported versions: [303 302]")),
    (TlsPolicy("TLS 1.3", ()), ClientHello(), ServerHello("TLS 1.3", NEW_SUITES[0])),
])
def test_both_sides_choose_what_they_have_in_common(
    policy: TlsPolicy, hello: ClientHello, chosen: ServerHello | TlsAlert
) -> None:
    assert choose(policy, hello) == chosen


@pytest.mark.parametrize(("host", "problem"), [
    ("cp-1", ""), ("Kubernetes.default.svc.", ""), ("a.example.org", ""), ("10.0.0.11", ""),
    ("a.b.example.org", "x509: certificate is valid for cp-1, kubernetes.default.svc, *.example.org, not "
                        "a.b.example.org"),
    ("10.0.0.12", "x509: certificate is valid for 10.96.0.1, 10.0.0.11, not 10.0.0.12"),
])
def test_a_certificate_is_valid_only_for_its_names(host: str, problem: str) -> None:
    assert wrong_name(NAMES, host) == problem


def _configuration(version: str, suites: str) -> str:
    return f"""
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs:
  - {{name: tls-min-version, value: {version}}}
  - {{name: tls-cipher-suites, value: "{suites}"}}
"""


def test_the_api_servers_flags_make_the_policy() -> None:
    config = parse(_configuration("VersionTLS13", f"{SUITES[3]},{SUITES[1]},TLS_AES_128_GCM_SHA256"))
    assert config.tls == TlsPolicy("TLS 1.3", (SUITES[1], SUITES[3]))


@pytest.mark.parametrize(("version", "suites", "words"), [
    ("TLS13", SUITES[0], "unknown tls version 'TLS13'"),
    ("VersionTLS12", "TLS_NONE", "Cipher suite TLS_NONE not supported or doesn't exist"),
])
def test_unknown_versions_and_suites_are_refused(version: str, suites: str, words: str) -> None:
    with pytest.raises(ConfigError, match=words):
        parse(_configuration(version, suites))
