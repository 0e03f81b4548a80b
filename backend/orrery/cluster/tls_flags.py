"""--tls-min-version and --tls-cipher-suites, from kubeadm's extraArgs."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.cluster.document import Field
from orrery.machinery.pki import tls


def tls_flags(arguments: Mapping[str, Field], base: tls.TlsPolicy) -> tls.TlsPolicy:
    """The policy with these flags. Raises ConfigError."""
    least, suites = arguments.get("tls-min-version"), arguments.get("tls-cipher-suites")
    if least is not None:
        if least.text() not in tls.VERSION_FLAGS:
            known = ", ".join(tls.VERSION_FLAGS)
            raise least.error(f"unknown tls version {least.value!r}; write one of {known}")
        base = base._replace(least=tls.VERSION_FLAGS[least.text()])
    if suites is not None:
        named = [name.strip() for name in suites.text().split(",")]
        for name in named:
            if name not in tls.KNOWN_SUITES:
                example = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"
                raise suites.error(f"Cipher suite {name} not supported or doesn't exist; for example, write {example}")
        base = base._replace(suites=tls.in_order(named))
    return base
