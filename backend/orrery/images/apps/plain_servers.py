"""Servers that only open their ports, and use as much CPU and memory as the real ones."""

from __future__ import annotations

from dataclasses import replace

from orrery.images.building import anywhere, server_image
from orrery.kernel import MILLISECOND, localized
from orrery.userland.container_image import ContainerImage, Imitation, ServerUsage

_RUN_FLUENTD = """#!/bin/sh
mkdir -p /var/log/journal /var/log/fluentd-buffers
exec fluentd "$@"
"""

_SERVERS = (
    server_image(
        "memcached", 32, "memcached", (11211,), 150, user="memcache", tags="1.4.17-39 1.5.0-22 1.6.0-50",
        account="memcache 11211 11211 /home/memcache /bin/sh",
        imitation=Imitation(speaks_first=True, usage=ServerUsage(4, 2, 1, 50)),
    ),
    server_image(
        "traefik", 55, "traefik", (80, 8080), 600, base="busybox",
        tags="v?1.0-7.0-34 v?2.0-11.0-50 v?3.0-7+.0-12", imitation=Imitation(usage=ServerUsage(40, 20, 2, 200)),
    ),
    server_image(
        "haproxy", 41, "haproxy", (80,), 200, user="haproxy", account="haproxy 99 99 /var/lib/haproxy /bin/false",
        tags="1.4-9.0-32 2.0-9.0-36 3.0-4+.0-25", imitation=Imitation(usage=ServerUsage(20, 8, 1, 100)),
    ),
    server_image(
        "tomcat", 190, "catalina.sh run", (8080,), 4000, stop_ns=700 * MILLISECOND,
        tags="6-8.0.16-53 8.5.0-100 9.0.0-130 10.0.0-27 10.1.0-70 11.0-1+.0-40",
        imitation=Imitation(usage=ServerUsage(220, 90, 3, 1500)),
    ),
    server_image(
        "docker.io/grafana/grafana", 170, "grafana", (3000,), 3000, base="busybox", user="472",
        account="grafana 472 0 /home/grafana /bin/false", tags="2-4.0-6.0-7 5-8.0-5.0-29 9-13+.0-7.0-20",
        imitation=Imitation(usage=ServerUsage(85, 45, 4, 3000)),
    ),
    server_image("registry.k8s.io/fluentd-gcp", 87, "fluentd", (), 2000, own_files={"/run.sh": _RUN_FLUENTD}),
)
_SETTINGS = {  # variables, and folders
    "traefik": (r"TRAEFIK_\w+", "/etc/traefik /config"), "haproxy": ("", "/usr/local/etc/haproxy /etc/haproxy"),
    "tomcat": (r"CATALINA_OPTS|JAVA_OPTS", "/usr/local/tomcat/conf /usr/local/tomcat/webapps"),
    "grafana": (r"GF_\w+", "/etc/grafana"), "fluentd-gcp": (r"FLUENTD_\w+", "/etc/fluentd-config /etc/fluent"),
}


def _imitation(image: ContainerImage) -> Imitation:
    variables, folders = _SETTINGS.get(image.short_name, ("", ""))
    return replace(image.imitation, unread_variables=variables, unread_files=tuple(folders.split()))


IMAGES = (
    *(replace(each, imitation=_imitation(each), note=localized(
        "{name} is not simulated: a stand-in opens its usual ports and does nothing else.", name=each.short_name,
    )) for each in _SERVERS),
    anywhere("etcd", imitation=Imitation(grpc=lambda service: not service)),  # it only knows the server as a whole
)
