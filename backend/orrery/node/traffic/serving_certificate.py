"""The TLS handshake with a server in a container, such as an admission webhook or the server of an aggregated API.

Its certificate is in a file that the Pod mounts, as a rule from a Secret. Without one, Orrery's own images have a
certificate of the cluster's authority, and the programs that it simulates sign one themselves. What other images do is
not known; they are trusted.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.apiserver.extensions.remote import PUBLIC_AUTHORITIES
from orrery.client.tls import certificate_problem
from orrery.kernel import Process
from orrery.machinery.pki import p256, tls, x509
from orrery.machinery.pki.authority import FRONT_PROXY, VALID_S, cluster_authority, issued, self_signed, subject_for
from orrery.machinery.pki.handshake import CLIENT, Handshake, readable

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Running

_FILES = ("tls.crt", "server.crt", "cert.pem", "cert")


def shake_hands(client: Process, running: Running, host: str, trusted: str, proxy: str) -> Handshake:
    """The client trusts the authorities in ``trusted``, and is a front proxy with the certificate ``proxy``, which the
    server checks. Both are PEM, or ""."""
    shown, kernel = _certificate(running, host), client.kernel
    handshake = Handshake(shown, proxy, FRONT_PROXY if proxy else "", hello=tls.ClientHello(host))
    if trusted == PUBLIC_AUTHORITIES:
        return handshake._replace(refused=tls.UNKNOWN_AUTHORITY, refuser=CLIENT)
    if shown and readable(trusted):  # charts have placeholders, which another program replaces
        why = certificate_problem(client.host, shown, trusted, x509.SERVER_AUTH, host)
        if why:
            return handshake._replace(refused=why, refuser=CLIENT)
    if not proxy:
        return handshake
    authority = cluster_authority(kernel.seed, kernel.epoch_s, FRONT_PROXY)
    return handshake._replace(refused=certificate_problem(running.host, proxy, authority.pem, x509.CLIENT_AUTH))


def _certificate(running: Running, host: str) -> str:
    """As PEM; "" if it is not known."""
    text = next((text for path, text in running.launch.files.items() if path.rpartition("/")[2] in _FILES), "")
    seed, epoch_s = running.host.kernel.seed, running.host.kernel.epoch_s
    if not text and running.image.has_certificate:
        authority, key = cluster_authority(seed, epoch_s), p256.key_from(seed, host)
        return issued(authority, subject_for(host, (host,)), key, epoch_s, VALID_S, x509.SERVER_AUTH)
    return text or (self_signed(seed, epoch_s) if running.behaviour.program else "")
