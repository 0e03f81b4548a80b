"""The cluster's certificate authority. Its key follows from the run's seed."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.tls import is_address

NAME = "kubernetes"
FRONT_PROXY = "kubernetes-front-proxy-ca"
YEAR_S = 365 * 24 * 3600
VALID_S = 10 * YEAR_S
BACKDATED_S = 300  # so that a client whose clock is late accepts a new certificate


class Authority(NamedTuple):
    """An authority and its own certificate, in DER."""

    name: str
    key: p256.PrivateKey
    certificate: bytes
    not_after_s: int

    @property
    def pem(self) -> str:
        """Its certificate as text: what clients need to trust it."""
        return x509.pem(x509.CERTIFICATE, self.certificate)

    def sign(
        self, subject: x509.CertificateSubject, key: bytes, now_s: int, lifetime_s: int, purposes: tuple[str, ...],
        key_uses: tuple[str, ...] = x509.KEY_USES,
    ) -> bytes:
        """A certificate for somebody's key, in DER."""
        # A kubelet renews after 70 percent of the whole validity: for a very short one, that must not be in the past.
        backdated_s = min(BACKDATED_S, lifetime_s // 2)
        return x509.issue(
            subject, key, self.name, self.key, not_before_s=now_s - backdated_s,
            not_after_s=min(now_s + lifetime_s, self.not_after_s), purposes=purposes, key_uses=key_uses,
        )


@lru_cache(maxsize=16)
def cluster_authority(seed: int, epoch_s: int, name: str = NAME) -> Authority:
    """The authority of a run that begins at an instant, in unix seconds."""
    key = p256.key_from(seed, f"{name}.key")
    subject, end_s = x509.CertificateSubject(name), epoch_s + VALID_S
    made = x509.issue(
        subject, key.public.der, name, key, not_before_s=epoch_s - BACKDATED_S, not_after_s=end_s, is_authority=True,
    )
    return Authority(name, key, made, end_s)


def subject_for(name: str, hosts: Iterable[str], organizations: tuple[str, ...] = ()) -> x509.CertificateSubject:
    """The subject of a certificate that is valid for these names and addresses."""
    each = dict.fromkeys(hosts)
    addresses = tuple(filter(is_address, each))
    return x509.CertificateSubject(name, organizations, tuple(one for one in each if one not in addresses), addresses)


@lru_cache(maxsize=256)
def issued(
    authority: Authority, subject: x509.CertificateSubject, key: p256.PrivateKey, now_s: int, lifetime_s: int,
    *purposes: str,
) -> str:
    """A certificate of an authority, as PEM."""
    return x509.pem(x509.CERTIFICATE, authority.sign(subject, key.public.der, now_s, lifetime_s, purposes))


def self_signed(seed: int, now_s: int, *hosts: str) -> str:
    """The certificate that a server of Kubernetes makes for itself when it is given none, as PEM."""
    own = cluster_authority(seed, now_s, f"localhost-ca@{now_s}")
    subject = subject_for(f"localhost@{now_s}", ("localhost", "127.0.0.1", *hosts))
    return issued(own, subject, p256.key_from(seed, subject.common_name, *hosts), now_s, YEAR_S, x509.SERVER_AUTH)
