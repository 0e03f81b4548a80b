"""Why a well-known server ends at once: it cannot write its folders, it begins as root and may not become another user,
or another container of the Pod has its port. The messages are those of the real programs."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import NamedTuple

from orrery.node.behaviour import Behaviour
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.interface import READ_ONLY
from orrery.userland.image import ImageProfile
from orrery.userland.image_accounts import server_user

_ERRNO = {True: (30, READ_ONLY), False: (13, "Permission denied")}


class _Folder(NamedTuple):
    """``paths``: one of them must be writable. ``for_all``: in the image, every user can write it."""

    paths: tuple[str, ...]
    for_all: bool
    message: str  # with {number} and {problem}


_NEEDED: dict[str, tuple[_Folder, ...]] = {
    "docker.io/library/nginx": (
        _Folder(("/var/cache/nginx", "/var/cache"), False,
                'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed ({number}: {problem})'),
        _Folder(("/run", "/var/run"), False, 'nginx: [emerg] open() "/run/nginx.pid" failed ({number}: {problem})'),
    ),
    "docker.io/nginxinc/nginx-unprivileged": (
        _Folder(("/tmp",), True,
                'nginx: [emerg] mkdir() "/tmp/proxy_temp" failed ({number}: {problem})'),
    ),
    "docker.io/library/httpd": (
        _Folder(("/usr/local/apache2/logs",), False,
                "({number}){problem}: AH00099: could not create /usr/local/apache2/logs/httpd.pid"),
    ),
    "docker.io/library/postgres": (
        _Folder(("/var/run/postgresql", "/var/run", "/run"), True,
                'FATAL:  could not create lock file "/var/run/postgresql/.s.PGSQL.5432.lock": {problem}'),
    ),
    "docker.io/library/mysql": (
        _Folder(("/var/run/mysqld", "/var/run", "/run"), True,
                "[ERROR] [Server] Could not create unix socket lock file /var/run/mysqld/mysqld.sock.lock."),
    ),
    "docker.io/library/mariadb": (
        _Folder(("/run/mysqld", "/run", "/var/run"), True,
                "[ERROR] Can't start server : Bind on unix socket: {problem}"),
    ),
    "docker.io/library/mongo": (
        _Folder(("/tmp",), True,
                'Failed to unlink socket file "/tmp/mongodb-27017.sock": {problem}'),
    ),
}

_NGINX_CHOWN = 'nginx: [emerg] chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)'
_SWITCHES = {
    "docker.io/library/nginx": ("CHOWN", _NGINX_CHOWN),
    **{
        f"docker.io/library/{name}":
            ("SETUID", f"error: failed switching to '{server_user(name)}': operation not permitted")
        for name in ("redis", "postgres", "mysql", "mariadb", "mongo")
    },
}
"""The capability with which each server leaves root, and what it says without it."""


def startup_problem(image: ImageProfile, files: ContainerFiles) -> str:
    """The last words of the image's server; "" if it can start."""
    for folder in _NEEDED.get(image.name, ()):
        if any(_is_writable(files, path, folder) for path in folder.paths):
            continue
        locked = files.refusal(f"{folder.paths[0]}/new") == READ_ONLY
        number, problem = _ERRNO[locked]
        return folder.message.format(number=number, problem=problem)
    capability, words = _SWITCHES.get(image.name, ("", ""))
    return words if words and files.user.uid == 0 and not files.user.can(capability) else ""


_IN_USE = {
    **dict.fromkeys(
        ("docker.io/library/nginx", "docker.io/nginxinc/nginx-unprivileged", "registry.k8s.io/nginx-slim"),
        "nginx: [emerg] bind() to 0.0.0.0:{port} failed (98: Address already in use)",
    ),
    "docker.io/library/httpd":
        "(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:{port}",
    "docker.io/library/redis":
        "Warning: Could not create server TCP listening socket *:{port}: bind: Address already in use",
    "docker.io/library/postgres": 'LOG:  could not bind IPv4 address "0.0.0.0": Address already in use',
    "docker.io/library/mysql":
        "[ERROR] [MY-010262] [Server] Can't start server: Bind on TCP/IP port: Address already in use",
    "docker.io/hashicorp/http-echo": "listen tcp :{port}: bind: address already in use",
    "gcr.io/google-samples/hello-app": "listen tcp :{port}: bind: address already in use",
}
"""What servers say whose ports are known exactly."""


def port_problem(image: ImageProfile, ports: Collection[int], others: Iterable[tuple[ImageProfile, Behaviour]]) -> str:
    """The last words of a server if one of ``others``, in its network namespace, listens at its port; "" if not."""
    if image.name not in _IN_USE:
        return ""
    taken = {port for other, behaviour in others if other.name in _IN_USE for port in behaviour.ports or ()}
    return next((_IN_USE[image.name].format(port=port) for port in ports if port in taken), "")


def _is_writable(files: ContainerFiles, path: str, folder: _Folder) -> bool:
    refusal = files.refusal(f"{path}/new")
    return not refusal or (folder.for_all and refusal != READ_ONLY)

