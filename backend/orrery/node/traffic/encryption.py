"""Which servers in containers speak TLS."""

from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.images.apps import access_reviews, admission, extension
from orrery.images.apps.nginx import is_nginx, site_at
from orrery.userland.image import parse_reference

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Running

_IMAGES = tuple(
    f"orrery/{name}" for name in (access_reviews.ISSUER, access_reviews.WEBHOOK, admission.IMAGE, extension.IMAGE)
)
_PROGRAMS, _INGRESS, _INGRESS_PORTS = ("kube-scheduler", "metrics-server"), "nginx-ingress-controller", (443, 8443)
_FLAGS = ("--tls-cert-file", "--auto-generate-certificates")  # of agnhost and the dashboard


def speaks_tls(running: Running, port: int) -> bool | None:
    """Whether the server at a port speaks TLS. None: its program is not known, and answers either way."""
    image, behaviour = running.interior.image, running.behaviour
    if is_nginx(image):
        site = site_at(running.interior.files, port)
        return site is not None and site.ports.get(port, False)
    if any(word.startswith(_FLAGS) for word in behaviour.argv):
        return True
    if behaviour.program:
        name = behaviour.program[0]
        return name in _PROGRAMS or (name == _INGRESS and port in _INGRESS_PORTS)
    if parse_reference(running.launch.image).repository in _IMAGES:
        return True
    return False if port in running.scripts or (image.described and image.server) else None
