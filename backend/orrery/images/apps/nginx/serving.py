"""How nginx answers a request: with a fixed answer, with that of another server, or with a file."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from html import escape
from http import HTTPStatus
from posixpath import normpath
from urllib.parse import quote

from orrery.images.apps.nginx.sites import Location, Site, site_at
from orrery.kernel import SECOND
from orrery.machinery.ip_families import without_port
from orrery.userland.container_image import ServerContainer
from orrery.userland.files.container import ContainerFiles
from orrery.userland.http import HttpPage, Request
from orrery.userland.web_files import WebServer, path_of, status_text

_CODES = frozenset(str(each.value) for each in HTTPStatus if each >= 200)
_MAX_REDIRECTS = 10  # inside nginx


def _error(code: int, location: str) -> str:
    status = status_text(code)
    return (
        f"<html>\n<head><title>{status}</title></head>\n<body>\n<center><h1>{status}</h1></center>\n"
        "<hr><center>nginx</center>\n</body>\n</html>\n"
    )


def _listing(path: str, names: list[str]) -> str:
    items = "".join(f'<a href="{quote(name)}">{escape(name)}</a>\n' for name in names if name[0] != ".")
    return (
        f"<html>\n<head><title>Index of {escape(path)}</title></head>\n<body>\n<h1>Index of {escape(path)}</h1><hr>"
        f'<pre><a href="../">../</a>\n{items}</pre><hr></body>\n</html>\n'
    )


_NGINX = WebServer("nginx", _error)


def answer(container: ServerContainer, port: int, request: Request) -> HttpPage:
    """Also writes the access log."""
    site = site_at(container.files, port, container.behaviour.argv)
    site = site or Site({}, (Location("/", root=container.image.root),))
    page = _page(container.files, site, request, _MAX_REDIRECTS)
    now = datetime.fromtimestamp(container.host.wall_ns() // SECOND, UTC)
    container.log.write(
        f'{without_port(request.source)} - - [{now:%d/%b/%Y:%H:%M:%S} +0000] "{request.method} {request.path} '
        f'HTTP/1.1" {page.code} {len(page.text)} "-" "{request.agent or "-"}" "-"\n'
    )
    return page


def _page(files: ContainerFiles, site: Site, request: Request, redirects: int) -> HttpPage:
    path = path_of(request)
    place = site.location(path)
    if place.passes_to:
        url = place.passes_to if place.passes_to.count("/") > 2 else f"{place.passes_to}{request.path}"
        further = (word for name, value in request.headers for word in ("-H", f"{name}: {value}"))
        asks = ("curl", "-s", "-g", "-k", "-H", f"Host: {request.host}", *further, url)
        return HttpPage(code=200, text="", server="nginx", asks=asks)
    if place.answer and place.answer[0] in _CODES:
        code, text = int(place.answer[0]), "".join(place.answer[1:2])
        moved = text if 300 <= code < 400 else ""
        return HttpPage(code=code, text="" if moved else text.replace("\\n", "\n"), server="nginx", location=moved)
    if place.tries:
        *tried, last = (each.replace("$uri", path) for each in place.tries)
        found = next((each for each in tried if _is_there(files, place.file(each))), "")
        if not found and last.startswith("="):
            return _NGINX.refusal(int(last[1:]) if last[1:] in _CODES else 500)
        if not found:
            again = replace(request, path=quote(last, safe="/?"))
            return _page(files, site, again, redirects - 1) if redirects else _NGINX.refusal(500)
        path = path if found.rstrip("/") == path.rstrip("/") else found
    server = _NGINX._replace(no_index=_listing) if place.lists else _NGINX
    return server.page(files, place.file(path), request, place.indexes)


def _is_there(files: ContainerFiles, path: str) -> bool:
    """For ``try_files``: a folder if the path ends with a slash, otherwise a file."""
    return files.exists(normpath(path)) and files.is_folder(normpath(path)) == path.endswith("/")
