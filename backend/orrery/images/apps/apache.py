"""Apache's httpd, and the example for autoscaling that runs on it."""

from __future__ import annotations

from html import escape
from urllib.parse import quote

from orrery.images.building import server_image
from orrery.machinery.portable import http_phrase
from orrery.userland.container_image import (
    Answer,
    Imitation,
    NeededFolder,
    ServerContainer,
    ServerUsage,
    StartConditions,
)
from orrery.userland.http import HttpPage, Request
from orrery.userland.web_files import WebServer, path_of, status_text

_ROOT, _PHP_ROOT = "/usr/local/apache2/htdocs", "/var/www/html"
_SERVER = "Apache/{version} (Unix)"
_WHY = {
    403: "You don't have permission to access this resource.", 404: "The requested URL was not found on this server.",
}


def _error(code: int, location: str) -> str:
    why = _WHY.get(code) or f'The document has moved <a href="{escape(location)}">here</a>.'
    return (
        f'<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>{status_text(code)}</title>\n'
        f"</head><body>\n<h1>{http_phrase(code)}</h1>\n<p>{why}</p>\n</body></html>\n"
    )


def _listing(path: str, names: list[str]) -> str:
    title = f"Index of {escape(path.rstrip('/') or '/')}"
    items = "".join(f'<li><a href="{quote(name)}"> {escape(name)}</a></li>\n' for name in names if name[0] != ".")
    return (
        f'<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 3.2 Final//EN">\n<html>\n <head>\n  <title>{title}</title>\n'
        f" </head>\n <body>\n<h1>{title}</h1>\n<ul>{items}</ul>\n</body></html>\n"
    )


def _serving(server: WebServer, root: str) -> Answer:
    def answer(container: ServerContainer, port: int, request: Request) -> HttpPage:
        named = server._replace(name=server.name.format(version=container.image.version_of("httpd")))
        return named.page(container.files, root + path_of(request), request)

    return answer


IMAGES = (
    server_image(
        "httpd", 58, "httpd-foreground", (80,), 400, logs_to_stderr=True, tools=("ab",), tags="2.2.29-34 2.4.10-72",
        log=(f"[{{time}}] [mpm_event:notice] [pid 1] AH00489: {_SERVER} configured -- resuming normal operations",),
        root=_ROOT, own_files={f"{_ROOT}/index.html": "<html><body><h1>It works!</h1></body></html>\n"},
        imitation=Imitation(  # its configuration has "Options Indexes"
            answer=_serving(WebServer(_SERVER, _error, _listing), _ROOT), usage=ServerUsage(12, 5, 1, 250),
            options=("-DFOREGROUND", "-D"), unread_files=("/usr/local/apache2/conf",),
        ),
        conditions=StartConditions(
            (NeededFolder(("/usr/local/apache2/logs",), False,
                          "({number}){problem}: AH00099: could not create /usr/local/apache2/logs/httpd.pid"),),
            port_in_use="(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:{port}",
        ),
    ),
    server_image(
        "registry.k8s.io/hpa-example", 185, "apache2-foreground", (80,), 600, root=_PHP_ROOT,
        own_files={f"{_PHP_ROOT}/index.html": "OK!"},
        imitation=Imitation(answer=_serving(WebServer("", _error), _PHP_ROOT), usage=ServerUsage(12, 5, 1, 60_000)),
    ),
)
